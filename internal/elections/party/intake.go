package party

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file is the entry point through which the server validates the form of a Party election and starts a case from
// it.

type intake struct{ elections.Reads }

// Intake returns the functions that validate and file elections of a Party organisation, and that write their notices.
func Intake(r elections.Reads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		StepRules:    procedure.StepRules{Fields: []string{"day", "unfit", "withdrawn", "deceased", "unseated"}},
		Check:        hook.CheckParsed(Parse, i.Check),
		File:         hook.FileParsed(Parse, i.File),
		Parties:      i.Parties,
		WarnsOnly:    warnedStages(),
		Announce:     hook.AnnounceParsed(Facts.announce),
		MarkNotices:  markNotices,
		WriteNotice:  i.WriteNotice,
		Suppose:      i.Suppose,
		Corrections:  corrections(),
		DraftNotice:  hook.DraftParsed(Facts.redraftNotice),
		Matter:       describeMatter,
		ApprovalForm: approvalFormFields,
		Brief:        brief,
		FindGone:     i.findGone,
		LockedFields: i.listLockedFields,
	}
}

// Check validates the form at its stage, and proposes the rows of a count sheet. For a new filing it also runs
// checkMayStart and plans the timetable.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	pack, err := who.Load(PackID)
	if err != nil {
		return hook.Check{}, err
	}

	var s State
	if who.Case != "" {
		if s, err = procedure.ReadState(ctx, i, who.Case, Fold); err != nil {
			return hook.Check{}, err
		}
		_, s.isPast = procedure.PastOf(ctx, who.Case)
	}

	completed, knownCells, err := i.withKnownCards(ctx, form, who.Stage, s)
	if err != nil {
		return hook.Check{}, err
	}

	check := hook.Check{Findings: Check(completed, who.Stage, pack.Values(), calendar.DateOf(now), s)}
	check.Findings = append(check.Findings, knownCells...)
	if check.Proposed, err = i.proposeValues(ctx, form, who, s, pack.Values(), calendar.DateOf(now)); err != nil {
		return check, err
	}

	if who.Stage == Request.Name && !form.Day.IsZero() && !form.Day.After(calendar.DateOf(now)) {
		check.Outdated = []string{"day"}
	}

	if who.Stage == Reply.Name {
		if err := i.offerDepartments(ctx, &check, form, who.District, calendar.DateOf(now)); err != nil {
			return check, err
		}
	}

	if who.Stage == Assembly.Name {
		check.Refuses = form.refuseNoQuorum(pack.Values())
	}

	check.Next = form.describeNext(who.Stage, pack.Values())
	if derive := rulesByStage[who.Stage].derive; derive != nil {
		check.Derived = derive(form)
	}
	if who.Case != "" {
		return check, nil
	}

	against, err := i.checkMayStart(ctx, form, who, now)
	if err != nil {
		return check, err
	}
	check.Findings = append(check.Findings, against...)
	check.Plan, err = i.planTimetable(ctx, pack, who, form, now)
	return check, err
}

// Parties returns the parties to the case: the candidates, the write-ins and the community that elects.
func (intake) Parties(_ context.Context, raw []byte) ([]procedure.Party, error) {
	f, err := Parse(raw)
	names := slices.Clone(f.People)
	for _, v := range slices.Concat(f.Votes, f.More, f.Refill) {
		if indexOfName(names, v.Name) < 0 {
			names = append(names, v.Name)
		}
	}

	var parties []procedure.Party
	for _, name := range names {
		parties = append(parties, procedure.Party{
			Kind: Candidate,
			Name: name,
			Unit: f.Community,
			Why:  "是本次选举的候选人",
		})
	}

	return append(parties, procedure.ElectingIn(f.Community)...), err
}

func (f Form) electingCommunity(filer string) string { return cmp.Or(f.Community, filer) }

// checkMayStart returns the findings that block a new election: only the community or its street may open it, and only
// one runs at a time. It calls claims.ClaimUnit, so that two concurrent filings for a community cannot both pass.
func (i intake) checkMayStart(
	ctx context.Context, f Form, who procedure.Filer, now time.Time,
) ([]procedure.Finding, error) {
	home := f.electingCommunity(who.Actor.Unit)
	if home != who.Actor.Unit {
		above, err := i.Holders(ctx, procedure.HolderQuery{
			District:    who.District,
			Communities: []string{home},
			Seat:        street,
			Day:         calendar.DateOf(now).String(),
		})
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(above, func(h procedure.Holder) bool { return h.Unit == who.Actor.Unit }) {
			return []procedure.Finding{{
				Level:   procedure.Block,
				Code:    "party.community",
				Field:   "community",
				Message: "该社区不属于本街道管辖，请由其所在街道部署",
			}}, nil
		}
	}

	if err := claims.ClaimUnit(ctx, Kind, home); err != nil {
		return nil, err
	}
	running, err := i.Running(ctx, who.District, Kind)
	if err != nil {
		return nil, err
	}

	merged, err := i.MergedInto(ctx, home)
	if err != nil {
		return nil, err
	}
	field := "term"
	if f.Community != "" {
		field = "community"
	}

	var found procedure.Findings
	for _, r := range running {
		switch other, err := Parse(r.Form); {
		case err != nil || len(found) > 0:
		case other.electingCommunity(r.Unit) == home:
			found.Block("party.running", field, "本社区党组织的换届 %s 尚未办结", r.Number)
		case slices.Contains(merged, other.electingCommunity(r.Unit)):
			found.Block("party.running", field,
				"被合并社区的党组织换届办件 %s 尚未办结，请先终止该办件，再办理合并后的换届", r.Number)
		}
	}

	return found, nil
}

// planTimetable returns the timetable of an election filed now, if every stage uses its full period.
func (i intake) planTimetable(
	ctx context.Context, pack rules.Pack, who procedure.Filer, f Form, now time.Time,
) ([]schedule.PlanStep, error) {
	cal, err := i.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	home := f.electingCommunity(who.Actor.Unit)
	t := schedule.Timetable{
		Seats:       i,
		Calendar:    cal,
		Who:         who,
		Figures:     pack.Values(),
		Sources:     pack.Local,
		Communities: []string{home},
		Differences: versions.Of(f.Version),
	}

	at := t.Stage(ctx, withoutPartyOffice(Reply), now) // the timetable names the street, which may have no Party office
	at = t.Stage(ctx, Recommend, at)
	at = t.Period(Vetting.Title, "街道选定的部门", *Vetting.Within, Vetting.Basis, at)
	at = t.Stage(ctx, withoutPartyOffice(Approve), at)
	at = t.Period("人选公示", "在社区公示", *procedure.Workdays("display"), Display, at)
	at = t.Stage(ctx, Assembly, at)
	at = t.Stage(ctx, withoutPartyOffice(Recheck), at)
	if f.Has(SecretaryByTask) {
		at = t.Stage(ctx, Session, at)
	}

	at = t.Stage(ctx, withoutPartyOffice(Approval), at)
	if f.Has(HandoverByTask) {
		t.Stage(ctx, Handover, at)
	}
	return t.Plan, t.Err
}

// File returns the filing and the title of a Party election.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, _ time.Time,
) (procedure.Filing, string, error) {
	home := form.electingCommunity(who.Actor.Unit)
	names, err := i.UnitNames(ctx, home)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	facts, err := form.Facts(who, names[0], home)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	filing, err := Procedure().File(who, facts)
	return filing, facts.Title, err
}

// Facts counts the form's votes and returns the facts for the workflow. community is the community's name, and
// code its unit code.
func (f Form) Facts(r procedure.Rules, community, code string) (Facts, error) {
	pack, err := r.Load(PackID)
	if err != nil {
		return Facts{}, err
	}

	t := f.countVotes(pack.Values(), f.Due)
	facts := Facts{
		Version:          f.Version,
		Title:            fmt.Sprintf("%s第 %d 届党组织换届选举", community, f.Term),
		Community:        code,
		Host:             cmp.Or(strings.TrimSpace(f.Organisation), community+"党组织"),
		Seats:            f.Seats,
		Departments:      f.Departments,
		Valid:            t.valid,
		Elected:          int64(len(t.elected)),
		Confirm:          int64(len(t.confirm)),
		Tied:             len(t.tied) > 0,
		Due:              f.Due,
		Present:          f.Present,
		Doubts:           f.findDoubts(),
		TooFewCandidates: len(f.droppedOut()) > 0 && !f.hasEnoughCandidates(),
		Unseated:         int64(len(f.Unseated)),
		LeaderLeft:       f.hasUnseatedLeader(),
	}

	facts.Listed = !f.Has(CandidatesByTask) && f.hasEnoughCandidates()
	facts.Led = !f.Has(SecretaryByTask) && t.isClear() && len(without(f.leaders(), without(t.elected, f.Unseated))) == 0
	if !f.Has(NoRefill) {
		facts.Unfilled = t.valid && int64(len(t.elected)) < f.Seats && !f.hasConsentToFewer()
		facts.Revoted, facts.Refilled = len(f.Refill) > 0, int64(len(f.listRefilled(pack.Values(), t.elected)))
	}

	return facts, nil
}

// findGone returns the news that the community has been merged, until the result is approved.
func (i intake) findGone(ctx context.Context, number string) (*procedure.Gone, error) {
	return elections.FindMerged(ctx, i, number, Approval.Name)
}

// WriteNotice returns the part of a notice that the workflow does not know: the new day, the
// candidates, or who was elected.
func (intake) WriteNotice(notice procedure.Posted, raw []byte, before []procedure.Event) (procedure.Content, error) {
	f, err := Parse(raw)
	if err != nil {
		return procedure.Content{}, err
	}

	s, err := Fold(before)
	if err != nil {
		return procedure.Content{}, err
	}

	switch notice.What {
	case NoticeMoved:
		days := blocks.Join(s.FormerDayRow(MoveDay.Name), blocks.Pair("新的日期", f.Day.Long()))
		return procedure.Content{Body: blocks.Join(days, blocks.Pair("理由", s.LastOpinion(MoveDay)))}, nil
	case NoticeCandidates:
		body := blocks.Join(blocks.Names(f.standing()), blocks.Text("按姓氏笔画排列。"))
		if contact := strings.TrimSpace(f.Contact); contact != "" {
			body = blocks.Join(body, blocks.Pair("受理意见", contact))
		}
		return procedure.Content{Body: body}, nil
	case NoticeLeavers:
		return procedure.Content{Body: f.describeLeavers()}, nil
	case NoticeResult:
		pack, err := s.Pinned.Load(PackID)
		if err != nil {
			return procedure.Content{}, err
		}
		members := f.electedMembers(pack.Values(), s.Ruling)
		text := "委员：" + strings.Join(members, "、") + "；书记：" + listedSpelling(members, f.Secretary)
		deputies := slicex.Map(f.Deputies, func(name string) string { return listedSpelling(members, name) })
		if len(deputies) > 0 {
			text += "；副书记：" + strings.Join(deputies, "、")
		}
		if len(f.Unseated) > 0 {
			text += "；当选后不列入委员会，名额空缺：" + strings.Join(f.describeUnseated(s), "、")
		}
		return procedure.Content{Body: blocks.Join(blocks.Text(text), f.describeMeetings())}, nil
	}

	return procedure.Content{}, nil
}
