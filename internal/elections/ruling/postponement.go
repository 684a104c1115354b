package ruling

import (
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
)

// This file declares the procedure that postpones the regular elections of communities, and so extends the terms of
// their committees (换届延期). The street (the subdistrict office) applies, and the district's government decides.
// An approval also moves the days of running elections, each by an amendment (变更) of that election's case.

//go:embed postponement.json
var postponementSchema []byte

//go:embed postponement_ui.json
var postponementUI []byte

// partyKind is the election of a community's Party organisation. The step that moves its day has the same name as in
// the election of a residents' committee.
const partyKind procedure.Kind = "party"

// The stages of a postponement. Follow is reached only if the day of a running election could not be moved.
var (
	Approve = procedure.Stage{
		Name:       "approve",
		Title:      "批复",
		Segment:    "批复",
		Does:       "批复街道延期换届的请示",
		Shows:      []string{"communities", "until", "reason", "day", "party_day"},
		Seat:       district,
		EscalateTo: district,
		Basis:      procedure.DefaultBasis("postponement_approval", "延期换届由街道请示，区政府批准"),
		Within:     procedure.Workdays("postponement_reply"),
		RemindDays: 2,
		Options: []procedure.Option{
			{
				Answer:  procedure.Agree,
				Label:   "批准延期，公布",
				Said:    "批准",
				Effect:  procedure.Forward,
				Opinion: true,
				After:   "任期随即延长，在办选举改至新的日期",
			},
			{
				Answer:  procedure.Object,
				Label:   "不批准，按期换届",
				Said:    "不批准",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
	Follow = procedure.Stage{
		Name:    "follow",
		Title:   "另定日期",
		Segment: "批复",
		Does:    "为改期失败的选举另定日期",
		Shows:   []string{"communities", "until"},
		Undated: "在原定的投票日前办理",
		Seat:    procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtInitiator},
		Basis:   election.MoveDay.Basis,
		Options: []procedure.Option{{
			Answer:  procedure.Submit,
			Label:   "均已处理，写明情况",
			Said:    "已处理",
			Effect:  procedure.Forward,
			Opinion: true,
			Last:    true,
		}},
	}
)

// Postponements returns the procedure that postpones regular elections (换届延期).
func Postponements() procedure.Procedure {
	return procedure.Procedure{
		Kind:      elections.Postponement,
		Version:   1,
		Name:      "换届延期",
		Prefix:    "YQ",
		Pack:      election.PackID,
		Summary:   "一个或多个社区无法在任期届满前换届的，由街道请示，区政府批准。在任期内改期的，请在选举办件中变更选举日。",
		Duration:  "区政府 10 个工作日内批复",
		Prepare:   []string{"延期的社区及理由", "延期截止日期", "在办选举的新选举日"},
		Decides:   []string{"区政府批准"},
		Initiator: procedure.StreetOffice,
		Pauses:    procedure.GovernmentOffice,
		Withdrawal: procedure.Withdrawal{
			Sealed:    Approve.Name,
			SealedWhy: "延期已批复，无法撤销。可以提前换届的，照常部署或变更选举日。",
		},
		Stages: []procedure.Stage{Approve, Follow},
		Graph:  postponementFlowchart,
		Schema: postponementSchema,
		UI:     postponementUI,
	}
}

// Request is the application of a postponement.
type Request struct {
	Communities []string      `json:"communities"`
	Until       calendar.Date `json:"until"` // the new end of the term
	Reason      string        `json:"reason"`
	// The new days of the elections that are running.
	Day      calendar.Date `json:"day,omitzero"`
	PartyDay calendar.Date `json:"party_day,omitzero"`
}

// Postponing holds what the workflow of a postponement decides on.
type Postponing struct {
	Title       string        `json:"title"`
	Communities []string      `json:"communities"`
	Names       []string      `json:"names"` // the names of the communities
	Host        string        `json:"host"`
	Until       calendar.Date `json:"until"`
}

// Notice returns the notice that the postponement is approved.
func (p Postponing) Notice() procedure.Posted {
	return procedure.Posted{
		What:   elections.NoticePostponed,
		Title:  p.Title + "公告",
		Signed: p.Host,
		Text: fmt.Sprintf(
			"经批准，%s的居民委员会延期换届，最迟于%s举行选举。新一届居民委员会产生前，现任居民委员会继续履行职责。",
			strings.Join(p.Names, "、"), p.Until.Long(),
		),
	}
}

// postponer implements the intake of a postponement, which checks its form and files the case.
type postponer struct{ committee.Reads }

// PostponementIntake returns the functions that validate and file postponements, and that write their notice.
func PostponementIntake(r elections.Reads) hook.Intake {
	i := postponer{r}
	return hook.Intake{
		Check:          hook.CheckParsed(procedure.Decode[Request], i.Check),
		File:           hook.FileParsed(procedure.Decode[Request], i.File),
		RefusedAnswers: i.RefusedAnswers,
		Announce:       hook.AnnounceParsed(Postponing.announce),
		MarkNotices:    hook.KeepAllNotices,
		WriteNotice:    i.WriteNotice,
		Corrections:    postponementCorrections(),
		DraftNotice: hook.DraftParsed(func(p Postponing, _ procedure.Posted) procedure.Posted {
			return p.Notice()
		}),
		Matter: describePostponement,
	}
}

// PostponementHooks returns the function with which the elections module finds the elections that a
// postponement moves.
func PostponementHooks(r elections.Reads) elections.Hooks {
	return elections.Hooks{Moves: postponer{r}.listMoves}
}

// Check validates the reason and dates of a request, and each community's term and running elections. It also
// plans the timetable.
func (i postponer) Check(ctx context.Context, f Request, who procedure.Filer, now time.Time) (hook.Check, error) {
	var found procedure.Findings
	today := calendar.DateOf(now)
	if isBlank(f.Reason) {
		found.Block("form.required", "reason", "请写明延期的理由，理由将随公告公布")
	}
	if !f.Until.After(today) {
		found.Block("postponement.until", "until", "请选择延期截止日期，须晚于今天")
	}

	for _, d := range []struct {
		field string
		day   calendar.Date
	}{{"day", f.Day}, {"party_day", f.PartyDay}} {
		if !d.day.IsZero() && (!d.day.After(today) || d.day.After(f.Until)) {
			found.Block("postponement.day", d.field, "新的日期须晚于今天，且不晚于延期截止日期")
		}
	}

	own, err := i.CommunitiesOf(ctx, who.Actor.Unit)
	if err != nil {
		return hook.Check{}, err
	}

	n := len(f.Communities)
	if n == 0 || len(slices.Compact(slices.Sorted(slices.Values(f.Communities)))) < n ||
		slices.ContainsFunc(f.Communities, func(c string) bool { return !slices.Contains(own, c) }) {
		found.Block("election.community", "communities", "请选择本街道的社区，且不得重复")
		return hook.Check{Findings: found}, nil
	}

	names, err := i.UnitNames(ctx, f.Communities...)
	if err != nil {
		return hook.Check{}, err
	}
	for n, name := range names {
		if err := i.checkCommunity(ctx, &found, f, f.Communities[n], name); err != nil {
			return hook.Check{}, err
		}
	}

	pack, cal, err := procedure.LoadLaw(ctx, i, who, election.PackID)
	if err != nil {
		return hook.Check{}, err
	}
	t := schedule.Timetable{Seats: i, Calendar: cal, Who: who, Figures: pack.Values(), Sources: pack.Local}
	t.Stage(ctx, Approve, now)
	return hook.Check{Findings: found, Plan: t.Plan}, t.Err
}

// checkCommunity adds to found the conflicts of request f with one community's term, pending postponements and
// running elections.
func (i postponer) checkCommunity(ctx context.Context, found *procedure.Findings, f Request, code, name string) error {
	ends, err := i.TermEnds(ctx, code)
	if err != nil {
		return err
	}

	if !f.Until.IsZero() && !ends.IsZero() && !f.Until.After(ends) {
		found.Block("postponement.within_term", "until",
			"%s的任期至%s届满，无需延期。在任期内改期的，请在选举办件中办理「变更选举日」", name, ends.Long())
	}

	rulings, err := i.RulingsIn(ctx, code)
	for _, r := range rulings {
		if r.Kind == elections.Postponement && r.Pending {
			found.Block("postponement.pending", "communities", "%s的延期请示 %s 尚未批复，请等待批复或先行撤销",
				name, r.Case)
		}
	}

	if err != nil {
		return err
	}

	running, err := i.listRunningElections(ctx, code)
	for _, r := range running {
		switch {
		case r.kind == partyKind && f.PartyDay.IsZero():
			found.Warn("postponement.party_day", "party_day",
				"%s的党组织换届 %s 正在办理；如不填写新日期，将按原定日期进行", name, r.number)
		case r.kind == partyKind:
		case r.whyTooLate() != "":
			found.Block("postponement.voted", "communities", "%s的%s", name, r.whyTooLate())
		case f.Day.IsZero():
			found.Block("form.required", "day", "%s的选举 %s 正在办理，请填写新的选举日", name, r.number)
		case !f.Day.After(r.day):
			found.Warn("postponement.day", "day", "%s的选举日为%s，不早于所填日期，不作变更", name, r.day.Long())
		case r.repeats:
			found.Warn("postponement.repeat", "day",
				"%s的 %s 是选举无效后的重新选举，本应在认定后的期限内举行：批准后将一并改至新的日期，请在理由中写明无法按期举行的原因",
				name, r.number)
		}
	}

	return err
}

// runningElection is an open election of a committee or a Party organisation.
type runningElection struct {
	number  string
	kind    procedure.Kind
	day     calendar.Date
	repeats bool // the election repeats a void one
	voted   bool // the election has a winner
	polling bool // a ballot is open
}

// whyTooLate returns the Chinese reason why the election can no longer be postponed, or "" if it still can.
func (r runningElection) whyTooLate() string {
	switch {
	case r.voted:
		return "选举 " + r.number + " 已产生当选人，无法延期"
	case r.polling:
		return "选举 " + r.number + " 已到投票日，无法延期。当天无法投票的，请在选举办件中办理「" +
			election.SuspendPoll.Title + "」，再确定重新投票的日期"
	}
	return ""
}

// RefusedAnswers refuses the approval while an election in one of the communities has a winner or an open ballot.
func (i postponer) RefusedAnswers(
	ctx context.Context, number, stage string, _ time.Time,
) (map[procedure.Answer]*procedure.Error, error) {
	filed, err := i.Filed(ctx, number)
	if err != nil || filed == nil || stage != Approve.Name {
		return nil, err
	}

	f, err := procedure.Decode[Request](filed.Form)
	if err != nil {
		return nil, err
	}

	for _, community := range f.Communities {
		running, err := i.listRunningElections(ctx, community)
		if err != nil {
			return nil, err
		}
		for _, r := range running {
			if why := r.whyTooLate(); why != "" {
				return map[procedure.Answer]*procedure.Error{
					procedure.Agree: procedure.Errorf(procedure.Conflict, "postponement.voted",
						"%s。其他社区仍需延期的，请街道撤销本请示，移除该社区后重新请示。", why),
				}, nil
			}
		}
	}

	return nil, nil
}

// listRunningElections returns a community's open committee elections, and its open Party elections whose meeting has
// not been held. It declares a claims.Claim on the community's committee.
func (i postponer) listRunningElections(ctx context.Context, community string) (all []runningElection, err error) {
	filed, err := i.Concerning(ctx, community, partyKind) // one that the community filed itself does not name it
	if err != nil {
		return nil, err
	}

	named, err := committee.ClaimAndListCases(ctx, i, community, election.Kind, partyKind)
	for _, f := range append(filed, named...) {
		var form struct {
			Day     calendar.Date
			Repeats string
			Held    calendar.Date // the day of the members' meeting
		}

		if !f.State.Open() || slices.ContainsFunc(all, func(r runningElection) bool { return r.number == f.Number }) {
			continue
		}
		if err := json.Unmarshal(f.Form, &form); err != nil {
			return nil, fmt.Errorf("the form of %s: %w", f.Number, err)
		}

		r := runningElection{number: f.Number, kind: f.Kind, day: form.Day, repeats: form.Repeats != ""}
		if f.Kind == partyKind && !form.Held.IsZero() {
			continue
		}

		if f.Kind == election.Kind {
			held, err := election.ReadHeld(ctx, i, f)
			if err != nil {
				return nil, err
			}
			poll, err := i.LastPoll(ctx, f.Number)
			if err != nil {
				return nil, err
			}
			r.voted, r.polling = len(held.Winners) > 0, poll.Ballot > 0 && !held.Confirmed(poll.Ballot)
		}

		all = append(all, r)
	}

	return all, err
}

// listMoves returns an amendment for each running election without a winner to which the postponement (number, raw)
// gives a later day.
func (i postponer) listMoves(ctx context.Context, number string, raw []byte) (moves []elections.Move, err error) {
	f, err := procedure.Decode[Request](raw)
	if err != nil {
		return nil, err
	}

	for _, community := range f.Communities {
		running, err := i.listRunningElections(ctx, community)
		if err != nil {
			return nil, err
		}
		for _, r := range running {
			day := f.Day
			if r.kind == partyKind {
				day = f.PartyDay
			}
			if day.After(r.day) && !r.voted {
				moves = append(moves, elections.Move{
					Case:   r.number,
					Stage:  election.MoveDay.Name,
					Day:    day,
					Reason: "换届经批准延期（" + number + "）：" + f.Reason,
				})
			}
		}
	}

	return moves, nil
}

// File returns the filing and the title of a postponement.
func (i postponer) File(
	ctx context.Context, f Request, who procedure.Filer, _ time.Time,
) (procedure.Filing, string, error) {
	facts := Postponing{Communities: f.Communities, Until: f.Until}
	var err error
	if facts.Names, err = i.UnitNames(ctx, f.Communities...); err != nil {
		return procedure.Filing{}, "", err
	}
	if facts.Host, err = governmentName(ctx, i, who.District); err != nil {
		return procedure.Filing{}, "", err
	}

	facts.Title = facts.Names[0]
	if len(facts.Names) > 1 {
		facts.Title += fmt.Sprintf("等 %d 个社区", len(facts.Names))
	}
	facts.Title += "换届延期"
	filing, err := Postponements().File(who, facts)
	return filing, facts.Title, err
}

// announce returns the notice of the postponement if the answer approves it, and otherwise nil.
func (p Postponing) announce(stage string, answer procedure.Answer, _ hook.NoticeInputs) []procedure.Posted {
	if stage != Approve.Name || answer != procedure.Agree {
		return nil
	}
	return []procedure.Posted{p.Notice()}
}

// WriteNotice returns the reason for the postponement, to be appended to the notice.
func (postponer) WriteNotice(_ procedure.Posted, raw []byte, _ []procedure.Event) (procedure.Content, error) {
	f, err := procedure.Decode[Request](raw)
	return procedure.Content{Body: blocks.Pair("理由", f.Reason)}, err
}
