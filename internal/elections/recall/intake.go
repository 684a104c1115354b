package recall

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// This file is the entry point through which the server validates the form of a recall (a vote to remove committee
// members) and starts a case from it.

type intake struct{ committee.Reads }

// Intake returns the functions that validate, file and plan recalls, and that write their notices.
func Intake(r elections.Reads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		// These fields change in the normal course of a recall: the day can move, and a repeated vote has its own.
		StepRules:      procedure.StepRules{Fields: []string{"day", "next", "hours"}},
		Check:          hook.CheckParsed(Parse, i.Check),
		File:           hook.FileParsed(Parse, i.File),
		WarnsOnly:      warnedStages(),
		Parties:        i.Parties,
		Announce:       hook.AnnounceParsed(Facts.announce),
		MarkNotices:    markNotices,
		WriteNotice:    i.WriteNotice,
		PlanDays:       i.PlanDays,
		Suppose:        i.Suppose,
		Corrections:    corrections(Hooks(r)),
		DraftNotice:    hook.DraftParsed(Facts.redraftNotice),
		Matter:         describeMatter,
		ApprovalForm:   approvalFormFields,
		Brief:          i.brief,
		FindGone:       i.findGone,
		RefusedAnswers: i.refuseWithLeavers,
	}
}

// Hooks returns the functions with which the elections module reads a recall's ballot, hours, documents and
// remaining members.
func Hooks(r elections.Reads) elections.Hooks {
	return elections.Hooks{
		Elect:       readElection,
		Hours:       pollingHours,
		Record:      documentRecord,
		MembersLeft: intake{r}.membersLeft,
	}
}

func pollingHours(raw []byte) (string, error) {
	f, err := Parse(raw)
	return f.Hours, err
}

// Check validates the form at its stage against the committee and earlier recalls, and proposes values for empty
// fields. It declares a claims.Claim on the committee. For a new filing it also requires the community or its street
// as filer, and plans the timetable.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	if election.IsIncident(who.Stage) {
		return form.polling().CheckIncident(ctx, i, who, now)
	}

	var against Context
	var err error
	if against.Context, err = committee.LoadContext(ctx, i, form.Community, who, now); err != nil {
		return hook.Check{}, err
	}

	if form.Community != "" {
		if against.Earlier, err = i.listEarlierRecalls(ctx, form.Community, who.Case, against.Figures); err != nil {
			return hook.Check{}, err
		}
	}

	check := hook.Check{Findings: Examine(form, who.Stage, against)}
	if propose := rulesByStage[who.Stage].propose; propose != nil {
		check.Proposed = propose(form, against.Context)
	}
	if who.Stage == Call.Name {
		check.Derived = committee.DeriveVoters(form.Mode, form.Representatives)
	}
	if who.Stage == Again.Name && !form.Next.IsZero() && !form.Next.After(against.Today) {
		check.Outdated = []string{"next"}
	}

	if who.Case != "" { // it is under way: the plan is known
		return check, nil
	}
	if err := against.CheckFiler(ctx, i, &check, form.Community, who); err != nil {
		return check, err
	}

	check.Plan, err = i.timetable(ctx, form, who, against.Context, now)
	return check, err
}

// proposeFiling returns suggested values for the filing's empty fields: the member count, and the size of the
// group that signed.
func proposeFiling(f Form, c committee.Context) map[string]any {
	all := map[string]any{}
	if c.Committee.Known() && f.Serving == 0 {
		all["serving"] = len(c.Committee.Members)
	}
	if voters := c.Rolls[f.By].Voters; voters > 0 && f.All == 0 {
		all["all"] = voters
	}
	return all
}

// proposeCall returns suggested values for the empty fields of the stage Call: the last election's mode and
// representatives, and the known number of voters.
func proposeCall(f Form, c committee.Context) map[string]any {
	all := map[string]any{}
	if c.Committee.Known() && f.Mode == "" {
		all["mode"] = c.Committee.Mode
	}

	mode := cmp.Or(f.Mode, c.Committee.Mode)
	if voters, _ := f.knownVoters(mode, c.Rolls); voters > 0 && f.Voters == 0 {
		all["voters"] = voters
	}
	if listed := c.Rolls[mode].Representatives; len(listed) > 0 && len(f.Representatives) == 0 {
		all["representatives"] = listed
	}
	return all
}

// membersLeft counts the current members of the committee. Recalled members no longer count once the vote is confirmed.
func (i intake) membersLeft(ctx context.Context, number string, raw []byte) (elections.Remaining, error) {
	f, err := Parse(raw)
	if err != nil {
		return elections.Remaining{}, err
	}
	return committee.CountRemaining(ctx, i, committee.Stated{Community: f.Community, Case: number, Serving: f.Serving})
}

// listEarlierRecalls returns the community's open or failed recalls, except the case self. It declares a
// claims.Claim on the committee.
func (i intake) listEarlierRecalls(
	ctx context.Context, community, self string, figures map[string]int64,
) ([]Earlier, error) {
	cases, err := committee.ClaimAndListCases(ctx, i, community, Kind)
	if err != nil {
		return nil, err
	}

	var out []Earlier
	for _, c := range cases {
		if c.Number == self {
			continue
		}
		f, err := Parse(c.Form)
		if err != nil {
			return nil, err
		}
		e := Earlier{Number: c.Number, People: f.memberNames()}
		if !c.State.Open() {
			if e, err = i.narrowToFailed(ctx, e, figures); err != nil {
				return nil, err
			}
		}
		if len(e.People) > 0 {
			out = append(out, e)
		}
	}

	return out, nil
}

// narrowToFailed returns an ended recall with only the members who were voted on and not recalled, and with Again set
// to the last day on which a new recall on the same facts is barred.
func (i intake) narrowToFailed(ctx context.Context, e Earlier, figures map[string]int64) (Earlier, error) {
	s, err := procedure.ReadState(ctx, i, e.Number, Fold)
	people := e.People
	e.People = nil
	for _, v := range s.Votes {
		if v.State == rules.ElectionVoid || (v.State == rules.ElectionTooFew && figures["recall_again_few"] == 0) {
			continue
		}
		e.People = slices.DeleteFunc(slices.Clone(people), func(name string) bool {
			return slices.Contains(v.Recalled, name)
		})
		e.Again = v.On.AddMonths(int(figures["recall_again"]))
	}
	return e, err
}

// timetable returns the steps of the case with their due days if every stage uses its full period.
func (i intake) timetable(
	ctx context.Context, f Form, who procedure.Filer, c committee.Context, now time.Time,
) ([]schedule.PlanStep, error) {
	if f.Community == "" {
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

	at := t.Stage(ctx, Check, now)
	t.Stage(ctx, Defence, at)
	by := "居民委员会召集"
	if f.Facts("", "", c.Figures).Chief {
		by = "街道召集"
	}

	if latest := f.lastVotingDay(c.Figures); !latest.IsZero() {
		t.Plan = append(t.Plan, schedule.PlanStep{
			Stage:  Count.Name,
			Title:  "投票表决",
			Who:    []string{by},
			DueDay: latest.String(),
			Basis:  Call.Basis,
		})
		t.Stage(ctx, Change, latest.Start().Add(20*time.Hour))
	}

	return t.Plan, t.Err
}

// File returns the filing and the title of a recall, with the current number of members and any decision about
// polling stations.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	h, err := committee.HostsOf(ctx, i, form.Community, who, now)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	facts := form.Facts(h.Community, h.Office, h.Figures)
	stated := committee.Stated{Community: form.Community, Case: who.Case, Serving: form.Serving}
	left, err := committee.CountRemaining(ctx, i, stated, form.memberNames()...)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	if left.Known { // others may have left since it was filed
		facts.Serving = left.Members + int64(len(form.People))
	}
	rolls, err := committee.RollsOf(ctx, i, i, form.Community)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	if len(rolls) > 0 && rolls[form.By].Voters != form.All {
		facts.Unconfirmed = form.All
	}

	facts.Decided, err = form.polling().Decide(ctx, i, who, now, election.Heading{
		Title:     facts.Title,
		Community: h.Community,
		Street:    h.Office,
	})
	if err != nil {
		return procedure.Filing{}, "", err
	}

	filing, err := Procedure().File(who, facts)
	return filing, facts.Title, err
}

// announce returns the notice that an answer publishes: of the vote, a station incident, a repeated vote, the
// result or the vacancy.
func (f Facts) announce(stage string, answer procedure.Answer, on hook.NoticeInputs) []procedure.Posted {
	street := on.Signed != "" && on.Signed == f.Street
	switch {
	case election.IsIncident(stage):
		return f.Decided.Notices(answer)
	case stage == Call.Name && answer == procedure.Submit && !f.Day.IsZero():
		return []procedure.Posted{f.Notice(NoticeVote, "", f.Chief || calendar.DateOf(on.Now).After(f.CallBy))}
	case stage == MoveDay.Name && answer == procedure.Submit:
		return []procedure.Posted{f.Notice(NoticeMoved, "", true)}
	case stage == Witnesses.Name && answer == procedure.Agree:
		return []procedure.Posted{f.Notice(elections.NoticeResult, on.Tally, street)}
	case stage == Again.Name && answer == procedure.Submit && !f.Next.IsZero():
		return []procedure.Posted{f.Notice(NoticeAgain, "", street)}
	case stage == Change.Name && answer == procedure.Publish:
		return []procedure.Posted{
			f.Notice(committee.NoticeChange, committee.VacancyNote(f.Serving-on.Counted.Filled, on.Figures), false),
		}
	}
	return nil
}

// WriteNotice returns the part of a notice that the workflow does not know: members, reasons, defence,
// polling places or votes.
func (intake) WriteNotice(notice procedure.Posted, raw []byte, before []procedure.Event) (procedure.Content, error) {
	f, err := Parse(raw)
	if err != nil {
		return procedure.Content{}, err
	}
	s, err := Fold(before)
	return procedure.Content{Body: f.noticeBody(notice, s)}, err
}

// noticeBody returns the names and details that follow the text of notice, or nil if it has none.
func (f Form) noticeBody(notice procedure.Posted, s State) blocks.Body {
	if election.IsIncident(notice.What) {
		return f.polling().NoticeBody(notice, s.State)
	}
	switch notice.What {
	case NoticeVote:
		said := f.Defence
		if strings.TrimSpace(said) == "" {
			said = "未提出"
		}
		voters := fmt.Sprintf("%d 人", f.Voters)
		if note := strings.TrimSpace(f.RollNote); note != "" {
			voters += "（" + note + "）"
		}
		return blocks.Join(
			blocks.Pair("被提出罢免的成员", f.describePeople()),
			blocks.Pair("事实和理由", f.Reasons),
			blocks.Pair("本人申辩", said),
			blocks.Pair("有权投票", voters),
			election.Places(f.Hours, f.Stations),
		)
	case NoticeMoved:
		reason := blocks.Pair("理由", s.LastOpinion(MoveDay))
		return blocks.Join(s.FormerDayRow(MoveDay.Name), reason, election.Places(f.Hours, f.Stations))
	case NoticeAgain:
		return election.Places(f.Hours, f.Stations)
	case elections.NoticeResult:
		return election.Result(s.State)
	case elections.NoticeReopened, elections.NoticeSetAside:
		return election.ReopeningBody(notice.What, s.State)
	case committee.NoticeChange:
		if last := len(s.Votes) - 1; last >= 0 {
			return blocks.Names(s.Votes[last].Recalled)
		}
	}
	return nil
}

// PlanDays returns the schedule of a recall, whose only step is the vote. It warns if a first vote is
// after the legal limit.
func (intake) PlanDays(in schedule.Planning) (schedule.DayPlan, error) {
	f, err := Parse(in.Form)
	if err != nil {
		return schedule.DayPlan{}, err
	}

	vote := schedule.DayStep{
		Key:    timetable.Vote,
		Title:  "投票表决",
		Stage:  Witnesses.Name,
		Day:    f.Day,
		Chosen: true,
		Latest: f.lastVotingDay(in.Filed.Figures),
		Basis:  Call.Under(in.Filed.Sources).Basis,
	}

	if f.Day.IsZero() {
		vote.Day = vote.Latest
		vote.Chosen = false
		vote.Title = "投票表决的最后一天"
	}
	if !f.Next.IsZero() {
		vote.Day = f.Next
	}
	if !in.Other.IsZero() {
		vote.Day = in.Other
	}

	findings := procedure.Findings{}
	if vote.Day.After(vote.Latest) && f.Next.IsZero() {
		findings.Warn("recall.late", vote.Key, "应在%s以前投票（%s）。",
			vote.Latest.Long(), in.Filed.Sources.Citation("recall_vote"))
	}

	return schedule.DayPlan{Steps: []schedule.DayStep{vote}, Findings: findings}, nil
}
