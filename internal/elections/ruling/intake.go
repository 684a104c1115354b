package ruling

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// This file is the entry point through which the server validates and starts two kinds of case: a complaint about an
// election's result, and an annulment, which declares an election wholly or partly void.

type intake struct {
	committee.Reads
	definition func() procedure.Procedure
}

// ComplaintIntake returns the functions that validate and file complaints, and that write their notices.
func ComplaintIntake(r elections.Reads) hook.Intake { return intake{r, Complaints}.asIntake() }

// AnnulmentIntake returns the functions that validate and file annulments, and that write their notices.
func AnnulmentIntake(r elections.Reads) hook.Intake { return intake{r, Annulments}.asIntake() }

func (i intake) asIntake() hook.Intake {
	return hook.Intake{
		Check:       hook.CheckParsed(Parse, i.Check),
		File:        hook.FileParsed(Parse, i.File),
		Inherit:     i.Inherit,
		Parties:     i.Parties,
		Announce:    hook.AnnounceParsed(Facts.announce),
		MarkNotices: hook.KeepAllNotices,
		WriteNotice: i.WriteNotice,
		Suppose:     i.Suppose,
		Corrections: corrections(),
		DraftNotice: hook.DraftParsed(Facts.redraftNotice),
		Matter:      describeMatter,
		Brief:       i.brief,
	}
}

// Check validates the form at its stage: the filing, what is declared void, or the day of the repeated election.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	ch := checker{
		Form:     form,
		reads:    i.Reads,
		who:      who,
		now:      now,
		today:    calendar.DateOf(now),
		proposed: map[string]any{},
	}

	var err error
	if ch.pack, ch.cal, err = procedure.LoadLaw(ctx, i, who, election.PackID); err != nil {
		return hook.Check{}, err
	}

	switch who.Stage {
	case "":
		err = ch.checkFiling(ctx, i.definition().Kind == elections.Complaint)
	case Street.Reseat.Name, District.Reseat.Name:
		err = ch.checkReseating(ctx)
	case Repeat.Name:
		err = ch.checkRepeatDay(ctx)
	default:
		err = ch.checkAnnulment(ctx)
	}

	return hook.Check{Findings: ch.Findings, Proposed: ch.proposed, Derived: ch.derived, Plan: ch.plan}, err
}

// Inherit copies into a request for review the complaint's Accused and AgainstStreet, and its complainant unless
// raw names another.
func (i intake) Inherit(ctx context.Context, raw []byte) ([]byte, error) {
	f, err := Parse(raw)
	if err != nil || f.Round != Appeal {
		return raw, err
	}
	first, err := findComplaint(ctx, i, f.Appeals)
	if err != nil {
		return nil, err
	}
	f.Accused, f.AgainstStreet = first.Accused, first.AgainstStreet
	if isBlank(f.By) || f.By == first.By {
		f.By, f.Phone = first.By, cmp.Or(f.Phone, first.Phone)
	}
	return json.Marshal(f)
}

// findComplaint returns the form of the complaint with this case number, or the zero Form if there is
// no such complaint.
func findComplaint(ctx context.Context, cases procedure.Cases, number string) (Form, error) {
	filed, err := cases.Filed(ctx, number)
	if err != nil || filed == nil || filed.Kind != elections.Complaint {
		return Form{}, err
	}
	return Parse(filed.Form)
}

// File returns the filing and the title of a complaint or an annulment, as a child of the election that it is about.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	held, err := election.FindHeld(ctx, i, form.Election)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	currentProcedure := i.definition()
	facts := Facts{
		Title:     held.Title + "：" + currentProcedure.Name,
		Community: form.Community,
		Election:  form.Election,
		Name:      held.Title,
		Appeal:    form.Round == Appeal,
		District:  form.AgainstStreet || who.Actor.Role == procedure.GovernmentOffice,
		Received:  form.Received,
		Scope:     form.Scope,
		Offices:   form.Offices,
		Ground:    form.Ground,
		Day:       form.Day,
		Partial:   held.Asked.Partial || form.Scope != elections.Whole,
		Term:      held.Asked.Term,
		Chooser:   held.Asked.Chooser,
	}

	if form.Round == Own {
		facts.Own, facts.Title = true, held.Title+"：更正选举结果"
	}

	facts.SameWinners = len(form.Reseated) == 0 && (form.Voters > 0 || form.Erratum != "")
	if form.Voters > 0 {
		rulings, err := election.RulingsOn(ctx, i, form.Election)
		if err != nil {
			return procedure.Filing{}, "", err
		}
		earlier := slices.DeleteFunc(rulings, func(r elections.Ruling) bool { return r.Case == who.Case })
		facts.Announced, facts.Voters = earlier.TrueVoters(held.State().LastCount().Voters), form.Voters
	}

	if facts.Appeal {
		facts.Title = held.Title + "：申诉复核"
		if facts.Above, err = i.isDistrictLevel(ctx, form.Appeals); err != nil {
			return procedure.Filing{}, "", err
		}
		rulings, err := election.RulingsOn(ctx, i, form.Election)
		if err != nil {
			return procedure.Filing{}, "", err
		}
		facts.AfterAnnulment = slices.ContainsFunc(rulings, func(r elections.Ruling) bool {
			return r.Case == form.Appeals && r.Scope != ""
		})
	}

	if who.Case != "" { // the level was settled at the filing
		if facts.District, err = i.isDistrictLevel(ctx, who.Case); err != nil {
			return procedure.Filing{}, "", err
		}
	}

	hosts, err := committee.HostsOf(ctx, i, form.Community, who, now)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	facts.Host = hosts.Office
	if facts.District {
		if facts.Host, err = governmentName(ctx, i, who.District); err != nil {
			return procedure.Filing{}, "", err
		}
	}

	filing, err := currentProcedure.File(who, facts)
	filing.Parent = &procedure.Parent{Case: form.Election}
	return filing, facts.Title, err
}

// governmentName returns the name with which a district's government signs notices.
func governmentName(ctx context.Context, units procedure.Units, district string) (string, error) {
	names, err := units.UnitNames(ctx, district)
	if err != nil || strings.HasSuffix(names[0], "街道") { // a street without a district is its own
		return "上级人民政府", err
	}
	return names[0] + "人民政府", nil
}

// isDistrictLevel reports whether the district, not the street, is the deciding authority of a case, even if it
// has not decided yet.
func (i intake) isDistrictLevel(ctx context.Context, number string) (bool, error) {
	s, err := procedure.ReadState(ctx, i, number, Fold)
	return s.District, err
}

// Parties returns the parties to the case: the candidates, the winners, the accused and the community. Each person is
// recused whether their post is in the community, in its street or in the unit that filed the case.
func (i intake) Parties(ctx context.Context, raw []byte) ([]procedure.Party, error) {
	f, err := Parse(raw)
	if err != nil {
		return nil, err
	}

	held, err := election.FindHeld(ctx, i, f.Election)
	if err != nil {
		return nil, err
	}
	named := slicex.Filter(held.Asked.Parties(), func(p procedure.Party) bool { return p.Kind == election.Candidate })
	for _, m := range held.Winners {
		named = append(named, procedure.Party{Kind: election.Candidate, Name: m.Name, Why: "在本次选举中当选"})
	}

	for _, name := range f.Accused {
		named = append(named, procedure.Party{Kind: Accused, Name: name, Why: "是被申诉人"})
	}

	parties := procedure.ElectingIn(f.Community)
	for _, unit := range slices.Compact([]string{"", held.Unit, f.Community}) {
		for _, p := range named {
			p.Unit = unit
			parties = append(parties, p)
		}
	}

	return parties, nil
}
