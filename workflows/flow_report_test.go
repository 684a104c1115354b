package workflows

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// moments lists when the events of a type happened, with what says tells of each; an empty text leaves one out.
func moments[T any](events []procedure.Event, kind procedure.EventType, says func(T) string) (all []string) {
	for _, e := range events {
		if e.Type == kind && says(payload[T](e)) != "" {
			all = append(all, e.At.In(calendar.Zone).Format("01-02 15:04 ")+says(payload[T](e)))
		}
	}
	return all
}

func stagesEntered(events []procedure.Event) []string {
	return moments(events, procedure.StageEntered, func(p procedure.Entered) string { return p.Stage })
}

func reportScript(class string, state procedure.CaseState, scenes ...scene) script {
	return script{start: "2026-09-07 09:00", filing: reportFiling("某事", class), state: state, street: "XW-01", scenes: scenes}
}

func revises(moment, stage string, by procedure.Actor, class, community string) scene {
	form := flow.Values{{Name: "topic", Is: "另一类", Group: class}, unitsValue("community", community)}
	return does(moment, stage, procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: "revise",
		Amended: &procedure.Amended{Title: "另一类", Facts: flowFacts(flow.Template("report"), "0101", form)}})
}

func TestReport_AnEmergencyRisesPastEverySilentLevel(t *testing.T) {
	t.Parallel()
	refuses := says("2026-09-08 10:00", "dispatch", procedure.Refuse, hotline)
	events := flowFamily.perform(t, reportScript("紧急", procedure.Refused, passes("2026-09-08 09:30"), refuses)).events
	require.Equal(t, []string{"09-07 09:00 grid", "09-07 11:00 local", "09-07 15:00 street", "09-08 03:00 dispatch"}, stagesEntered(events))
	require.Contains(t, moments(events, procedure.TaskReminded, func(p procedure.Reminded) string { return string(p.Rung) }), "09-08 05:00 escalate")
	require.Equal(t, []string{"09-08 09:00 supervision"}, moments(events, procedure.CaseCopied, func(p procedure.Copied) string { return string(p.To.Role) }))

	events = flowFamily.perform(t, reportScript("日常", procedure.Completed, passes("2026-09-30 09:00"), says("2026-09-30 10:00", "local", "solved", director("0101")),
		says("2026-09-30 11:00", "callback", procedure.Satisfied, hotline))).events
	require.Equal(t, []string{"09-07 09:00 grid", "09-08 09:00 local", "09-30 10:00 callback"}, stagesEntered(events), "an ordinary one stays")
}

func TestReport_ARevisionHasItsConsequences(t *testing.T) {
	t.Parallel()
	c := flowFamily.perform(t, reportScript("一般", procedure.Refused,
		revises("2026-09-07 10:00", "grid", gridWorker, "紧急", "0102"),
		passes("2026-09-07 12:30"),
		revises("2026-09-07 13:00", "local", director("0102"), "投诉", "0102"),
		says("2026-09-07 14:00", "dispatch", procedure.Refuse, hotline)))
	require.Equal(t, []string{"09-07 09:00 0101", "09-07 10:00 0102", "09-07 12:00 0102", "09-07 13:00 XW-CY"},
		moments(c.events, procedure.TaskOpened, func(p procedure.Opened) string { return p.Holder.Unit }))
	require.Equal(t, []string{"09-07 10:00 total 2026-09-08", "09-07 13:00 total 2026-09-14"},
		moments(c.events, procedure.ClockRedated, func(p procedure.Clocked) string { return p.Clock + " " + p.Deadline.Day.String() }))
}

// hearJoin takes a join signal that the case sends. The case named "gone" has ended.
func (c *harness) hearJoin(_, id, _, _ string, news any) error {
	c.joinsSent = append(c.joinsSent, fmt.Sprint(id, " ", news.(procedure.JoinNews).Event))
	if id == "case:gone" {
		return errors.New("not found")
	}
	return nil
}

func joinSignals(t *testing.T, s script) (events []procedure.Event, sent []string) {
	c := flowFamily.perform(t, s)
	return c.events, c.joinsSent
}

func joinNews(moment, from string, change procedure.JoinChange) scene {
	return scene{at: moment, signal: procedure.JoinSignal, news: procedure.JoinNews{Case: from, Event: change}, acts: passes("").acts}
}

func TestReport_AJoinedCaseWaitsForItsLead(t *testing.T) {
	t.Parallel()
	joins := func(moment, lead string) scene {
		return does(moment, "grid", procedure.Command{Action: procedure.ActAnswer, Actor: gridWorker, Answer: "join", Join: lead})
	}
	separates := does("2026-09-07 11:00", "", procedure.Command{Action: procedure.ActSeparate, Actor: procedure.ResidentOf("0101")})
	early := separates
	early.at, early.refused = "2026-09-07 09:30", "join.none"
	events, sent := joinSignals(t, reportScript("日常", procedure.Completed, early,
		joins("2026-09-07 10:00", "A"), separates,
		joins("2026-09-07 12:00", "gone"),
		joins("2026-09-07 13:00", "A"), joinNews("2026-09-07 14:00", "A", procedure.JoinReleased),
		joins("2026-09-07 15:00", "B"), joinNews("2026-09-07 16:00", "A", procedure.JoinCompleted),
		joinNews("2026-11-02 10:00", "B", procedure.JoinCompleted)))
	require.Equal(t, []string{"09-07 09:00 grid", "09-07 11:00 grid", "09-07 12:00 grid", "09-07 14:00 grid"}, stagesEntered(events))
	require.Equal(t, []string{"11-02 10:00 completed"}, moments(events, procedure.CaseClosed, func(p procedure.Closed) string { return string(p.Outcome.State) }))
	require.False(t, slices.ContainsFunc(events, func(e procedure.Event) bool {
		return e.Type == procedure.TaskReminded || e.Type == procedure.CaseCopied
	}))
	require.Equal(t, []string{"case:A added", "case:A removed", "case:gone added", "case:gone removed", "case:A added", "case:A removed", "case:B added"}, sent)
}

func TestReport_ALeadTellsThoseJoinedToIt(t *testing.T) {
	t.Parallel()
	_, sent := joinSignals(t, reportScript("日常", procedure.Completed,
		joinNews("2026-09-07 10:00", "A", procedure.JoinAdded),
		revises("2026-09-07 11:00", "grid", gridWorker, "一般", "0101"),
		joinNews("2026-09-07 11:01", "A", procedure.JoinRemoved),
		joinNews("2026-09-07 12:00", "B", procedure.JoinAdded),
		says("2026-09-07 13:00", "grid", "solved", gridWorker),
		says("2026-09-07 14:00", "callback", procedure.Satisfied, hotline)))
	require.Equal(t, []string{"case:A released", "case:B completed"}, sent)

	_, sent = joinSignals(t, reportScript("日常", procedure.Terminated, joinNews("2026-09-07 10:00", "A", procedure.JoinAdded),
		does("2026-09-07 11:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: person("白运", "XW", procedure.Operator)})))
	require.Equal(t, []string{"case:A released"}, sent)
}
