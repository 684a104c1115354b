package departure

import (
	"context"
	"encoding/json"
	"time"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
)

// This file is the entry point through which the server validates the form of a departure (a member leaves the
// committee during its term) and starts a case from it.

type intake struct{ committee.Reads }

// Intake returns the functions that validate and file departures, and that write their notice.
func Intake(r elections.Reads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		Check:        hook.CheckParsed(Parse, i.Check),
		File:         hook.FileParsed(Parse, i.File),
		Parties:      i.Parties,
		Announce:     hook.AnnounceParsed(Facts.announce),
		MarkNotices:  hook.KeepAllNotices,
		WriteNotice:  i.WriteNotice,
		Suppose:      i.Suppose,
		Corrections:  corrections(),
		DraftNotice:  hook.DraftParsed(Facts.redraftNotice),
		Matter:       describeMatter,
		ApprovalForm: approvalFormFields,
		Brief:        brief,
	}
}

// Hooks returns the functions with which the elections module reads a departure's member, meeting and
// remaining members.
func Hooks(r elections.Reads) elections.Hooks {
	return elections.Hooks{Leaves: findLeaver, Meetings: listMeetings, MembersLeft: intake{r}.membersLeft}
}

// Check validates the form at its stage against the current committee, on which it declares a claims.Claim.
// For a new filing it also checks that the filer is the community or its street, proposes the member count and
// plans the timetable.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	var against Context
	var err error
	if against.Context, err = committee.LoadContext(ctx, i, form.Community, who, now); err != nil {
		return hook.Check{}, err
	}

	if form.Community != "" && who.Case == "" {
		others, err := committee.ClaimAndListCases(ctx, i, form.Community, Kind)
		if err != nil {
			return hook.Check{}, err
		}
		if against.Running, err = openDeparturesByMember(others, who.Case); err != nil {
			return hook.Check{}, err
		}
	}

	check := hook.Check{Findings: Examine(form, who.Stage, against)}
	if who.Case != "" { // it is under way: the plan is known
		check.Next = form.describeNext(who.Stage)
		return check, nil
	}

	if n := len(against.Committee.Members); n > 0 && form.Serving == 0 {
		check.Proposed = map[string]any{"serving": n}
	}
	if err := against.CheckFiler(ctx, i, &check, form.Community, who); err != nil {
		return check, err
	}

	check.Plan, err = i.timetable(ctx, form, who, against.Context, now)
	return check, err
}

// timetable returns the case's steps with their due days if every stage uses its full period; nil without a
// community or a cause.
func (i intake) timetable(
	ctx context.Context, f Form, who procedure.Filer, c committee.Context, now time.Time,
) ([]schedule.PlanStep, error) {
	if f.Community == "" || causes[f.Cause] == "" {
		return nil, nil
	}

	cal, err := i.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	t := schedule.Timetable{
		Seats:       i,
		Calendar:    cal,
		Who:         who,
		Figures:     c.Figures,
		Sources:     c.Sources,
		Communities: []string{f.Community},
		Differences: election.MidtermVersions.Of(f.Version),
	}

	first := Verify
	if f.Cause == Resignation {
		first = Adopt
	}
	at := t.Stage(ctx, first, now)
	if deemed := f.Facts("", "", c.Figures).Deemed; t.Err == nil && !deemed.IsZero() {
		t.Plan[0].DueDay, at = deemed.String(), deemed.End()
	}

	t.Stage(ctx, Change, at)
	return t.Plan, t.Err
}

// File returns the filing and the title of a departure, with the current number of members and what the
// street must verify.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	h, err := committee.HostsOf(ctx, i, form.Community, who, now)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	facts := form.Facts(h.Community, h.Office, h.Figures)
	stated := committee.Stated{Community: form.Community, Case: who.Case, Serving: form.Serving}
	left, err := committee.CountRemaining(ctx, i, stated, form.Name)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	if left.Known { // others may have left since it was filed
		facts.Serving = left.Members + 1
	}
	facts.Vacancy = committee.VacancyNote(facts.Serving-1, h.Figures)
	against, err := committee.LoadContext(ctx, i, form.Community, who, now)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	facts.Doubt = form.doubt(who.Stage, Context{Context: against})
	filing, err := Procedure().File(who, facts)
	return filing, facts.Title, err
}

// announce returns the notice that the seat is vacant if the answer publishes the change, and otherwise nil.
func (f Facts) announce(stage string, answer procedure.Answer, on hook.NoticeInputs) []procedure.Posted {
	if stage != Change.Name || answer != procedure.Publish {
		return nil
	}
	return []procedure.Posted{f.Notice(committee.VacancyNote(f.Serving-1, on.Figures))}
}

// redraftNotice returns the only notice of a departure.
func (f Facts) redraftNotice(procedure.Posted) procedure.Posted { return f.Notice(f.Vacancy) }

// WriteNotice returns the name of the member who has left, to be appended to the notice.
func (intake) WriteNotice(notice procedure.Posted, raw []byte, _ []procedure.Event) (procedure.Content, error) {
	f, err := Parse(raw)
	return procedure.Content{Body: blocks.Text(f.Name)}, err
}

// membersLeft counts the committee's members other than the one who leaves. It declares a claims.Claim
// on the committee.
func (i intake) membersLeft(ctx context.Context, number string, raw []byte) (elections.Remaining, error) {
	f, err := Parse(raw)
	if err != nil {
		return elections.Remaining{}, err
	}
	return committee.CountRemaining(ctx, i, committee.Stated{
		Community: f.Community,
		Case:      number,
		Serving:   f.Serving,
	}, f.Name)
}

// Parties returns the member who leaves as the only party to the case.
func (intake) Parties(_ context.Context, raw []byte) ([]procedure.Party, error) {
	f, err := Parse(raw)
	return []procedure.Party{
		{Kind: committee.Concerned, Name: f.Name, Unit: f.Community, Why: "是辞职或职务终止的当事人"},
	}, err
}

// findLeaver returns the member who leaves.
func findLeaver(raw []byte) (elections.Leaver, error) {
	f, err := Parse(raw)
	return elections.Leaver{Community: f.Community, Name: f.Name, HasDied: f.Cause == Death}, err
}

// listMeetings returns the meeting that has dealt with the resignation, if one has.
func listMeetings(raw []byte) ([]elections.Met, error) {
	f, err := Parse(raw)
	if err != nil || f.Held.IsZero() {
		return nil, err
	}

	var entered struct{ Yes *int64 }
	if err := json.Unmarshal(raw, &entered); err != nil {
		return nil, err
	}
	return []elections.Met{{About: Adopt.Title, Held: f.Held, Meeting: f.Meeting, YesIsBlank: entered.Yes == nil}}, nil
}
