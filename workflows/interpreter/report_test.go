package interpreter_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	wt "gongzhi/workflows/workflowtest"
)

func stagesEntered(events []procedure.Event) []string {
	return wt.Moments(events, procedure.StageEntered, func(p procedure.Entered) string { return p.Stage })
}

func reportScript(class string, state procedure.CaseState, scenes ...wt.Scene) wt.Script {
	return wt.Script{
		Start:  "2026-09-07 09:00",
		Filing: reportFiling("某事", class),
		State:  state,
		Street: "XW-01",
		Scenes: scenes,
	}
}

func revises(moment, stage string, by procedure.Actor, class, community string) wt.Scene {
	form := flow.Values{{Name: "topic", Is: "另一类", Group: class}, unitsValue("community", community)}
	return wt.Does(moment, stage, procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   by,
		Answer:  "revise",
		Amended: &procedure.Amended{Title: "另一类", Facts: flowFacts(library.Template("report"), "0101", form)},
	})
}

func TestReport_AnEmergencyRisesPastEverySilentLevel(t *testing.T) {
	t.Parallel()
	refuses := wt.Says("2026-09-08 10:00", "dispatch", procedure.Refuse, hotline)
	events := family.Perform(t, reportScript("紧急", procedure.Refused, wt.Passes("2026-09-08 09:30"), refuses)).Events
	require.Equal(t, []string{
		"09-07 09:00 grid", "09-07 11:00 local", "09-07 15:00 street", "09-08 03:00 dispatch",
	}, stagesEntered(events))
	require.Contains(t, wt.Moments(events, procedure.TaskReminded, func(p procedure.Reminded) string {
		return string(p.Rung)
	}), "09-08 05:00 escalate")
	require.Equal(t, []string{"09-08 09:00 supervision"},
		wt.Moments(events, procedure.CaseCopied, func(p procedure.Copied) string { return string(p.To.Role) }))

	events = family.Perform(t, reportScript(
		"日常",
		procedure.Completed,
		wt.Passes("2026-09-30 09:00"),
		wt.Says("2026-09-30 10:00", "local", "solved", wt.Director("0101")),
		wt.Says("2026-09-30 11:00", "callback", procedure.Satisfied, hotline),
	)).Events
	require.Equal(t, []string{
		"09-07 09:00 grid", "09-10 00:00 local", "09-30 10:00 callback",
	}, stagesEntered(events), "an ordinary one stays")
}

func TestReport_TheGridAndTheCommunityHaveTheirWorkingDaysWithinThePromise(t *testing.T) {
	t.Parallel()
	for _, d := range []*flow.Definition{library.Template("report"), library.StreetTemplate("report")} {
		script := reportScript("一般", procedure.Terminated, wt.Does("2026-11-25 10:00", "", procedure.Command{
			Action: procedure.ActTerminate,
			Actor:  wt.Person("白运", "XW", procedure.Operator),
		}))
		script.Start, script.Filing = "2026-11-20 18:10", reportFilingOf(d, "某事", "一般") // a Friday

		events := family.Perform(t, script).Events
		days := wt.Moments(events, procedure.TaskOpened, func(p procedure.Opened) string {
			return p.Stage + " " + p.Day
		})
		require.Equal(t, []string{"11-20 18:10 grid 2026-11-24", "11-25 00:00 local 2026-11-27"}, days)
	}
}

func TestReport_ARevisionHasItsConsequences(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, reportScript("一般", procedure.Refused,
		revises("2026-09-07 10:00", "grid", gridWorker, "紧急", "0102"),
		wt.Passes("2026-09-07 12:30"),
		revises("2026-09-07 13:00", "local", wt.Director("0102"), "投诉", "0102"),
		wt.Says("2026-09-07 14:00", "dispatch", procedure.Refuse, hotline)))
	require.Equal(t, []string{"09-07 09:00 0101", "09-07 10:00 0102", "09-07 12:00 0102", "09-07 13:00 XW-CY"},
		wt.Moments(c.Events, procedure.TaskOpened, func(p procedure.Opened) string { return p.Holder.Unit }))
	require.Equal(t,
		[]string{"09-07 10:00 total 2026-09-08", "09-07 13:00 total 2026-09-14"},
		wt.Moments(c.Events, procedure.ClockRedated, func(p procedure.Clocked) string {
			return p.Clock + " " + p.Deadline.Day.String()
		}),
	)
}

func joinSignals(t *testing.T, s wt.Script) (events []procedure.Event, sent []string) {
	c := family.Perform(t, s)
	return c.Events, c.JoinsSent
}

func joinNews(moment, from string, change procedure.JoinChange) wt.Scene {
	return wt.Scene{
		At:     moment,
		Signal: procedure.JoinSignal,
		News:   procedure.JoinNews{Case: from, Event: change},
		Acts:   wt.Passes("").Acts,
	}
}

func TestReport_AJoinedCaseWaitsForItsLead(t *testing.T) {
	t.Parallel()
	joins := func(moment, lead string) wt.Scene {
		return wt.Does(moment, "grid", procedure.Command{
			Action: procedure.ActAnswer,
			Actor:  gridWorker,
			Answer: "join",
			Join:   lead,
		})
	}

	separates := wt.Does("2026-09-07 11:00", "", procedure.Command{
		Action: procedure.ActSeparate,
		Actor:  procedure.ResidentOf("0101"),
	})
	early := separates
	early.At, early.Refused = "2026-09-07 09:30", "join.none"

	events, sent := joinSignals(t, reportScript("日常", procedure.Completed, early,
		joins("2026-09-07 10:00", "A"), separates,
		joins("2026-09-07 12:00", "gone"),
		joins("2026-09-07 13:00", "A"), joinNews("2026-09-07 14:00", "A", procedure.JoinReleased),
		joins("2026-09-07 15:00", "B"), joinNews("2026-09-07 16:00", "A", procedure.JoinCompleted),
		joinNews("2026-11-02 10:00", "B", procedure.JoinCompleted)))
	require.Equal(t, []string{
		"09-07 09:00 grid", "09-07 11:00 grid", "09-07 12:00 grid", "09-07 14:00 grid",
	}, stagesEntered(events))
	require.Equal(t, []string{"11-02 10:00 completed"},
		wt.Moments(events, procedure.CaseClosed, func(p procedure.Closed) string { return string(p.Outcome.State) }))
	require.False(t, slices.ContainsFunc(events, func(e procedure.Event) bool {
		return e.Type == procedure.TaskReminded || e.Type == procedure.CaseCopied
	}))
	require.Equal(t, []string{
		"case:A added", "case:A removed", "case:gone added", "case:gone removed", "case:A added", "case:A removed",
		"case:B added",
	}, sent)
}

func TestReport_ALeadTellsThoseJoinedToIt(t *testing.T) {
	t.Parallel()
	_, sent := joinSignals(t, reportScript("日常", procedure.Completed,
		joinNews("2026-09-07 10:00", "A", procedure.JoinAdded),
		revises("2026-09-07 11:00", "grid", gridWorker, "一般", "0101"),
		joinNews("2026-09-07 11:01", "A", procedure.JoinRemoved),
		joinNews("2026-09-07 12:00", "B", procedure.JoinAdded),
		wt.Says("2026-09-07 13:00", "grid", "solved", gridWorker),
		wt.Says("2026-09-07 14:00", "callback", procedure.Satisfied, hotline)))
	require.Equal(t, []string{"case:A released", "case:B completed"}, sent)

	_, sent = joinSignals(t, reportScript(
		"日常",
		procedure.Terminated,
		joinNews("2026-09-07 10:00", "A", procedure.JoinAdded),
		wt.Does("2026-09-07 11:00", "", procedure.Command{
			Action: procedure.ActTerminate,
			Actor:  wt.Person("白运", "XW", procedure.Operator),
		}),
	))
	require.Equal(t, []string{"case:A released"}, sent)
}
