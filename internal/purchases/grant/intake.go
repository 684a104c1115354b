package grant

import (
	"context"
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// This file is the entry point through which the server validates the form of a call for grant proposals and starts a
// case from it.

type intake struct{ purchases.Reads }

// Intake returns the functions that validate and file calls for proposals, and that write their notices.
func Intake(r purchases.Reads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		StepRules:   procedure.StepRules{Fields: []string{"proposals"}},
		Check:       i.checkEncoded,
		File:        hook.FileParsed(Parse, i.File),
		NameSubject: i.NameSubject,
		Announce:    hook.AnnounceParsed(Facts.announce),
		MarkNotices: markNotices,
		WriteNotice: i.WriteNotice,
		Suppose:     i.Suppose,
		Corrections: i.correctionRules(),
		DraftNotice: hook.DraftParsed(func(f Facts, notice procedure.Posted) procedure.Posted {
			return f.Notice(notice.What)
		}),
		Matter:       describeMatter,
		ApprovalForm: approvalFormFields,
		Brief:        brief,
		WarnsOnly:    purchase.NoticeWarnings(),
	}
}

// checkEncoded is Check for an encoded form, in which an omitted amount can be told from 0.
func (i intake) checkEncoded(
	ctx context.Context, raw []byte, who procedure.Filer, now time.Time,
) (hook.Check, error) {
	check, err := hook.CheckParsed(Parse, i.Check)(ctx, raw, who, now)
	if err == nil && who.Stage == Selection.Name {
		check.Findings = append(check.Findings, requireAmounts(raw)...)
	}
	return check, err
}

// NameSubject returns the organisation, title and amount of the proposal that a task of Succession is about. It returns
// "" at other stages.
func (i intake) NameSubject(ctx context.Context, number, stage, subject string) (string, error) {
	if stage != Succession.Name {
		return "", nil
	}

	f, err := Read(ctx, i, number)
	if err != nil || f == nil {
		return "", err
	}
	s, err := procedure.ReadState(ctx, i, number, Fold)
	if err != nil {
		return "", err
	}

	place := 0
	for _, t := range s.Tasks {
		if t.Stage == stage && t.Subject == subject {
			place = purchases.OrdinalOf(t.Opened)
		}
	}

	p, found := f.ProposalAt(place)
	if !found {
		return "", nil
	}
	return fmt.Sprintf("%s《%s》，%s 元", f.label(p), p.Title, rules.Yuan(p.Price)), nil
}

// Check validates a form at the filer's stage. For a new filing it also suggests the unit's last contact person, adds
// the timetable, and warns if the projects would begin before the grants are published.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	c := Context{Now: now, Today: calendar.DateOf(now)}
	var err error
	if c.Pack, c.Calendar, err = procedure.LoadLaw(ctx, i, who, PackID); err != nil {
		return hook.Check{}, err
	}
	if c.Communities, err = i.CommunitiesOf(ctx, who.Actor.Unit); err != nil {
		return hook.Check{}, err
	}

	if load := stageChecks[who.Stage].load; load != nil {
		if err := load(i, ctx, form, who.Case, &c); err != nil {
			return hook.Check{}, err
		}
	}

	check := Check(form, who.Stage, c)
	if who.Case != "" {
		return check, nil
	}
	check.Proposed, err = purchase.ProposeContact(ctx, i, who.Actor.Unit, check.Proposed, Kind, purchase.Kind)
	if err != nil {
		return hook.Check{}, err
	}

	check.Plan, err = i.buildTimetable(ctx, form, c, who, now)
	if n := len(check.Plan); n > 0 && !form.From.IsZero() && form.From.String() < check.Plan[n-1].DueDay {
		check.Findings = append(check.Findings, procedure.Finding{
			Level:   procedure.Warn,
			Code:    "grant.early",
			Field:   "from",
			Message: "如各环节均在期限届满时完成，项目开始时资助名单尚未公布",
		})
	}

	return check, err
}

// Records is the read access needed for the proposals of a call.
type Records interface {
	procedure.Cases
	purchases.Offers
}

// Read returns the current form of a call, with the credit codes of the proposals that came online; nil if
// there is no such call.
func Read(ctx context.Context, r Records, number string) (*Form, error) {
	f, err := purchases.ReadForm[Form](ctx, r, number, Kind)
	if err != nil || f == nil {
		return nil, err
	}
	offers, err := listOnlineProposals(ctx, r, *f, number)
	for _, o := range offers {
		if i := f.rowOf(o); i >= 0 && f.Proposals[i].Code == "" {
			f.Proposals[i].Code = o.Code
		}
	}
	return f, err
}

// listOnlineProposals returns each organisation's latest online proposal from all rounds: an extension keeps
// the earlier ones.
func listOnlineProposals(
	ctx context.Context, i Records, f Form, number string,
) (all []purchases.OpenedOffer, err error) {
	s, err := procedure.ReadState(ctx, i, number, Fold)
	if err != nil {
		return nil, err
	}

	t := f.toTender(s)
	at, rounds := map[string]int{}, t.Rounds
	for n := range rounds {
		t.Rounds = rounds[:n+1]
		offers, err := i.OpenedOffers(ctx, number, t)
		if err != nil {
			return nil, err
		}
		for _, o := range offers {
			if place, there := at[o.Code+o.Name]; there {
				all[place] = o
				continue
			}
			at[o.Code+o.Name] = len(all)
			all = append(all, o)
		}
	}

	return all, nil
}

// buildTimetable returns the call's schedule from now until the grants are published, if each stage
// takes its full period.
func (i intake) buildTimetable(
	ctx context.Context, f Form, c Context, who procedure.Filer, now time.Time,
) ([]schedule.PlanStep, error) {
	t := schedule.Timetable{Seats: i, Calendar: c.Calendar, Who: who, Figures: c.Pack.Values(), Sources: c.Pack.Local}
	t.Differences = Versions.Of(f.Version)
	at := now
	stages := []procedure.Stage{Approval, Notice, Screening, Review, Selection, Decision, Objections}
	if f.Has(ResultApart) {
		stages = append(stages, Result)
	}

	for _, s := range stages {
		switch s.Name { // what passes before it
		case Screening.Name:
			at = t.Period("社会组织申报", "社会组织", procedure.Span{Figure: "window", Unit: calendar.Day},
				Notice.Basis, at)
		case Objections.Name:
			at = t.Period("拟资助名单公示", "街道", Display, Shown, at)
		}
		at = t.Stage(ctx, s, at)
	}
	return t.Plan, t.Err
}

// File returns the filing and the title of a call.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, _ time.Time,
) (procedure.Filing, string, error) {
	names, err := i.UnitNames(ctx, append([]string{who.Actor.Unit}, form.Communities()...)...)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	filing, err := Procedure().File(who, form.Facts(names[0], names[1:]))
	return filing, form.Title, err
}
