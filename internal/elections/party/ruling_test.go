package party

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// recorded is a case's record.
type recorded struct {
	elections.Reads
	events []procedure.Event
}

func (r recorded) Events(context.Context, string, int64, int) ([]procedure.Event, error) {
	return r.events, nil
}

func (recorded) Residents(context.Context, string, []string) (elections.Residents, error) {
	return elections.Residents{}, nil
}

func (recorded) Concerning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	return nil, nil
}

func (recorded) UnitNames(context.Context, ...string) ([]string, error) {
	return []string{"槐荫社区"}, nil
}

func event(kind procedure.EventType, payload any) procedure.Event {
	return procedure.NewEvent(kind, today.Start(), procedure.SystemEngine, "", payload)
}

func ruled(a procedure.Answer) procedure.Event {
	return event(procedure.TaskAnswered, procedure.Answered{Stage: Base.Name, Answer: a})
}

// met is a meeting for five seats to which 37 of 46 came: 24 votes elect, 19 to 23 only by the street's ruling.
func met(n ...int64) Form {
	return Form{
		Version: versions.Latest(),
		Term:    5,
		Seats:   5,
		People:  six,
		Meeting: Meeting{Held: today, Due: 46, Present: 37, Issued: 37, Returned: 37, Votes: votes(n...)},
	}
}

func vote(name string, n int64) Vote { return Vote{name, &n} }

func encoded(t *testing.T, f Form) []byte {
	t.Helper()
	raw, err := json.Marshal(f)
	require.NoError(t, err)
	return raw
}

// blocked are the codes with which a form is refused at a stage, after some events.
func blocked(t *testing.T, f Form, stage string, events ...procedure.Event) (codes []string) {
	t.Helper()
	check, err := Intake(recorded{events: events}).Check(t.Context(), encoded(t, f),
		procedure.Filer{Case: "XW-DZ-2026-001", Stage: stage}, today.Start().Add(10*time.Hour))
	require.NoError(t, err)
	for _, found := range check.Findings {
		if found.Level == procedure.Block {
			codes = append(codes, found.Code)
		}
	}
	return codes
}

func result(t *testing.T, f Form, events ...procedure.Event) string {
	t.Helper()
	text, err := intake{}.WriteNotice(procedure.Posted{What: NoticeResult}, encoded(t, f), events)
	require.NoError(t, err)
	return text.Body.String()
}

// committee returns the first line of the result's notice, which names the members and their leaders.
func committee(t *testing.T, f Form, events ...procedure.Event) string {
	t.Helper()
	line, _, _ := strings.Cut(result(t, f, events...), "\n")
	return line
}

func TestTheRulingDecidesWhoSits(t *testing.T) {
	t.Parallel()
	f := met(35, 34, 33, 30, 22, 10)
	f.Secretary = "戊 "
	require.Empty(t, blocked(t, f, Session.Name, ruled(procedure.Agree)))
	require.Equal(t, "委员：甲、乙、丙、丁、戊；书记：戊", committee(t, f, ruled(procedure.Agree)))
	require.Equal(t, []string{"party.leader"}, blocked(t, f, Session.Name, ruled(procedure.Object)))

	f.Secretary, f.Deputies = "甲", []string{"戊"}
	require.Equal(t, []string{"party.leader"}, blocked(t, f, Session.Name, ruled(procedure.Object)))
	f.Deputies = []string{"甲　"}
	require.Equal(t, []string{"party.name"}, blocked(t, f, Session.Name, ruled(procedure.Object)))
	f.Deputies = []string{"乙"}
	require.Empty(t, blocked(t, f, Session.Name, ruled(procedure.Object)))
	require.Equal(t, "委员：甲、乙、丙、丁；书记：甲；副书记：乙", committee(t, f, ruled(procedure.Object)))
}

func TestATieUnderTheRulingNeedsARunoff(t *testing.T) {
	t.Parallel()
	f, agreed := met(35, 34, 33, 30, 20, 20), ruled(procedure.Agree)
	require.Empty(t, blocked(t, f, Assembly.Name))
	facts, err := f.Facts(rules.District{}, "槐荫社区", "0101")
	require.NoError(t, err)
	require.Equal(t, int64(4), facts.Elected)
	require.Equal(t, int64(0), facts.Confirm)
	require.True(t, facts.Tied)

	f.Secretary, f.RunoffMeeting = "己", RunoffMeeting{today, 37, 37, 37}
	require.Equal(t, []string{"party.leader"}, blocked(t, f, Session.Name, agreed), "neither sits before the runoff")
	require.Equal(t, []string{"party.open"}, blocked(t, f, Runoff.Name, agreed))
	f.Again = []Vote{vote("戊", 18), vote("甲", 19)}
	require.Equal(t, []string{"party.votes"}, blocked(t, f, Runoff.Name, agreed), "only the tied stand")
	f.Again = []Vote{vote("戊", 18), vote("己", 18)}
	require.Equal(t, []string{"party.open"}, blocked(t, f, Runoff.Name, agreed))
	f.Again = append(f.Again, vote("戊", 15), vote("己 ", 22))
	require.Empty(t, blocked(t, f, Runoff.Name, agreed))
	require.Empty(t, blocked(t, f, Assembly.Name), "it can be held on the spot")
	require.Equal(t, "委员：甲、乙、丙、丁、己；书记：己", committee(t, f, agreed))
	require.Contains(t, result(t, f, agreed), "戊 18 票、己 18 票、己 22 票、戊 15 票", "the two votes are not mixed")
	require.Equal(t, []string{"party.leader"}, blocked(t, f, Session.Name, ruled(procedure.Object)))
}

func TestARunoffIsAMeetingWithAQuorum(t *testing.T) {
	t.Parallel()
	f := met(35, 34, 33, 30, 20, 20)
	f.Again = []Vote{vote("戊", 20), vote("己", 10)}
	for name, c := range map[string]struct {
		meeting RunoffMeeting
		code    string
	}{
		"four fifths attend":        {RunoffMeeting{today, 37, 37, 36}, ""},
		"one fewer":                 {RunoffMeeting{today, 36, 36, 36}, "party.invalid"},
		"more returned than issued": {RunoffMeeting{today, 38, 37, 38}, "party.invalid"},
		"more votes than ballots":   {RunoffMeeting{today, 37, 37, 19}, "party.votes"},
		"more marks than ballots":   {RunoffMeeting{today, 37, 37, 29}, "party.votes"},
		"as many marks as ballots":  {RunoffMeeting{today, 37, 37, 30}, ""},
		"more present than due":     {RunoffMeeting{today, 47, 37, 37}, "party.votes"},
		"before the first meeting":  {RunoffMeeting{today.AddDays(-1), 37, 37, 37}, "party.held"},
		"no attendance":             {RunoffMeeting{RunoffHeld: today}, "form.required"},
	} {
		f.RunoffMeeting = c.meeting
		require.Equal(t, c.code, strings.Join(blocked(t, f, Runoff.Name, ruled(procedure.Agree)), ","), name)
	}
}

func TestTheMeetingFollowsTheDisplay(t *testing.T) {
	t.Parallel()
	f := met(35, 34, 33, 30, 25, 10)
	display := event(procedure.NoticePosted, procedure.Posted{
		What:  NoticeCandidates,
		Until: today.AddDays(-5).String(),
	})
	failed := event(procedure.TaskAnswered, procedure.Answered{Stage: Assembly.Name, Amends: &procedure.Amends{}})
	failed.Fields = encoded(t, Form{Meeting: Meeting{Held: today.AddDays(-2)}})

	isIrregular := func() bool {
		check := checkAt(t, recorded{events: []procedure.Event{display}}, Assembly.Name, string(encoded(t, f)))
		return slices.ContainsFunc(check.Findings, procedure.Finding.IsIrregular)
	}

	f.Held = today.AddDays(-5)
	require.Empty(t, blocked(t, f, Assembly.Name, display))
	require.True(t, isIrregular())
	f.Held = today.AddDays(-4)
	require.False(t, isIrregular())
	require.Equal(t, []string{"party.held"}, blocked(t, f, Assembly.Name, display, failed))
	f.Held = today.AddDays(-2)
	require.Empty(t, blocked(t, f, Assembly.Name, display, failed))
}

func TestTheSheetIsComparedWithTheCandidates(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*Form)
		code   string
	}{
		"a name with a space": {func(f *Form) { f.Votes[0].Name = " 甲" }, ""},
		"a write-in":          {func(f *Form) { f.Votes = append(f.Votes, vote("庚", 3)) }, ""},
		"a candidate has two rows": {
			func(f *Form) { f.Votes = append(f.Votes, vote("己 ", 3)) },
			rules.CodeSheetNames,
		},
		"a vote for no open seat":    {func(f *Form) { f.More = []Vote{vote("己", 30)} }, "party.votes"},
		"a runoff without a tie":     {func(f *Form) { f.Again = []Vote{vote("戊", 10), vote("己", 20)} }, "party.votes"},
		"more agree than were there": {func(f *Form) { f.Fewer = 38 }, "party.fewer"},
	} {
		f := met(35, 34, 33, 30, 25, 10)
		c.change(&f)
		require.Equal(t, c.code, append(blocked(t, f, Assembly.Name), "")[0], name)
	}
}

func TestAMeetingThatElectsNobodyIsHeldAgain(t *testing.T) {
	t.Parallel()
	f := met(18, 17, 16, 15, 14, 13)
	f.Fewer = 30
	require.Empty(t, blocked(t, f, Assembly.Name))
	facts, err := f.Facts(rules.District{}, "槐荫社区", "0101")
	require.NoError(t, err)
	require.False(t, facts.Valid)
}

func TestCandidatesAreParties(t *testing.T) {
	t.Parallel()
	f := met(35, 34, 33, 30, 25, 10)
	f.Votes = append(f.Votes, vote("庚", 3))
	parties, err := intake{}.Parties(t.Context(), encoded(t, f))
	require.NoError(t, err)
	var names []string
	for _, p := range parties {
		if p.Kind == Candidate {
			names = append(names, p.Name)
		}
	}
	require.Equal(t, slices.Concat(six, []string{"庚"}), names)
}

func TestNobodyOfTheCommunityRulesOnItsRequest(t *testing.T) {
	t.Parallel()
	parties, err := intake{}.Parties(t.Context(), encoded(t, Form{Community: "0101"}))
	require.NoError(t, err)
	recused := func(s procedure.Stage, units ...string) bool {
		return procedure.NewRecusal(procedure.Actor{Unit: "01"}, false, s.Excludes, parties).
			Reason(procedure.Person{User: "wu", Units: units}, "01") != ""
	}
	for _, s := range []procedure.Stage{Reply, Vetting, Approve, Base, Approval} {
		require.True(t, recused(s, "01", "0101"), s.Name)
		require.False(t, recused(s, "01", "0102"), s.Name)
	}
	require.False(t, recused(Request, "01", "0101"))
}

func TestRulingSaysWhomItConcernsAndWhatFollows(t *testing.T) {
	t.Parallel()
	next := func(f Facts) []string {
		base, _ := Procedure().Stage(Base.Name)
		stage, subject := f.RulingStage(base), f.RulingSubject()
		require.Equal(t, "应到 46 人，实到 37 人：得票不少于 19 票、不足 24 票的人是否当选", subject)
		return []string{strings.Join(stage.Options[0].Then, ""), strings.Join(stage.Options[1].Then, "")}
	}

	// An answer that names no stage leaves that to the flowchart.
	require.Equal(t, []string{"runoff", "session"}, next(Facts{Due: 46, Present: 37, Elected: 4, Tied: true}))
	require.Equal(t, []string{"", "meeting"}, next(Facts{Due: 46, Present: 37, Confirm: 5}))
	require.Equal(t, []string{"", "session"}, next(Facts{Due: 46, Present: 37, Elected: 4, Confirm: 1}))
	require.Equal(t, []string{"", "refill"}, next(Facts{Due: 46, Present: 37, Elected: 4, Confirm: 1, Unfilled: true}))
}

// The console shows the values of a form without resolving references in its schema.
func TestSchemaHasNoReferences(t *testing.T) {
	t.Parallel()
	require.NotContains(t, string(Procedure().Schema), "$ref")
}

func TestADisplayBeforeTheRecommendationOfItsListIsIrregular(t *testing.T) {
	t.Parallel()
	filed := event(procedure.CaseStarted, procedure.Started{})
	filed.At = today.AddDays(-40).Start()
	answered := func(stage procedure.Stage, daysAgo int) procedure.Event {
		return event(procedure.TaskAnswered, procedure.Answered{
			Stage:    stage.Name,
			Answer:   procedure.Submit,
			Happened: &procedure.Happened{Day: today.AddDays(-daysAgo)},
		})
	}
	posted := func(daysAgo int) procedure.Event {
		display := PaperDisplay{Posted: today.AddDays(-daysAgo), Last: today.AddDays(7 - daysAgo)}
		return event(procedure.NoticePosted, Facts{}.PaperNotice(display, true))
	}
	shownHere := event(procedure.NoticePosted, procedure.Posted{
		What:  NoticeCandidates,
		Until: today.AddDays(-1).String(),
	})

	for name, c := range map[string]struct {
		events      []procedure.Event
		isIrregular bool
	}{
		"on the day of the recommendation": {[]procedure.Event{filed, answered(Recommend, 20), posted(20)}, false},
		"a day before it":                  {[]procedure.Event{filed, answered(Recommend, 20), posted(21)}, true},
		"before a second recommendation": {
			[]procedure.Event{filed, answered(Recommend, 30), answered(Recommend, 20), posted(21)}, true,
		},
		"after a request with the list": {[]procedure.Event{filed, answered(Request, 50), posted(45)}, false},
		"after a filing with the list":  {[]procedure.Event{filed, posted(40)}, false},
		"before that filing":            {[]procedure.Event{filed, posted(41)}, true},
		"displayed again since":         {[]procedure.Event{filed, posted(41), shownHere}, false},
	} {
		form := string(encoded(t, met(35, 34, 33, 30, 25, 10)))
		found := checkAt(t, recorded{events: c.events}, Assembly.Name, form).Findings
		require.Equal(t, c.isIrregular, slices.ContainsFunc(found, procedure.Finding.IsIrregular), name)
	}
}
