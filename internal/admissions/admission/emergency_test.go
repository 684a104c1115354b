package admission

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/test/findingtest"
)

// emergencyOn returns an emergency of one day.
func emergencyOn(text string) Form {
	return changed(func(f *Form) {
		f.Urgent, f.Declaration = true, "临政发7号"
		f.Start, f.End = day(text), day(text)
	})
}

func TestAnEmergencyKeepsItsTrueDates(t *testing.T) {
	t.Parallel()
	over := emergencyOn("2026-10-31")
	for _, found := range objections(Check(over, district())) {
		require.Regexp(t, "^warn admission.(begun|urgent)", found)
	}
	require.Empty(t, objections(CheckDecision(over, over.Facts(""), day(today))))
	require.Equal(t, NoReports, proposeReports(over, day(today)))
	requireObjections(t, "block form.date_far start 开始日期过早，请核对年份", Check(emergencyOn("2024-12-31"), district()),
		"a mistyped year")
	require.NotContains(t, codes(Check(emergencyOn("2025-12-31"), district())), "form.date_far")
	over.End = day("2026-10-30")
	require.Contains(t, codes(Check(over, district())), "form.end_before_start")
}

func TestTheTimetableOfAnEmergencyEndsWithItsLapse(t *testing.T) {
	t.Parallel()
	f := emergencyOn(today)
	var days []string
	for _, step := range (records{}).check(t, encode(f), clerk()).Plan {
		days = append(days, step.DueDay[5:])
	}
	require.Equal(t, []string{"11-05", "11-12", "11-12", "11-13", "11-16", "11-16", "11-23"}, days)
}

func TestAnInterruptedCaseOwesOnlyForEmergencyWorkThatHasBegun(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		urgent bool
		start  string
		fen    int64
		owes   bool
	}{
		"an emergency on its first day":       {true, "2026-11-10", 50000, true},
		"an emergency before its first day":   {true, "2026-11-11", 50000, false},
		"an emergency without money":          {true, "2026-11-10", 0, false},
		"ordinary work waits for its funding": {false, "2026-11-10", 50000, false},
	} {
		form := emergencyOn(row.start)
		form.Urgent, form.Fen = row.urgent, row.fen
		r := records{cases: []procedure.Filed{filed("1", procedure.Terminated, form)}}

		debt, err := Intake(r).FindDebt(t.Context(), hook.Interruption{Case: "1", Day: day("2026-11-10")})

		require.NoError(t, err, name)
		require.Equal(t, row.owes, debt != nil, name)
	}
}

func TestAnEmergencyIsFinishedAfterItsLastDay(t *testing.T) {
	t.Parallel()
	require.True(t, emergencyOn("2026-11-01").isFinishedEmergency(day(today)))
	require.False(t, emergencyOn(today).isFinishedEmergency(day(today)))
	require.False(t, Form{Urgent: true, Term: LongTerm}.isFinishedEmergency(day(today)))
	require.False(t, application().isFinishedEmergency(day("2027-01-01")))
}

func TestAnEmergencyThatBeginsAfterItsPublicationIsFundedByItsStart(t *testing.T) {
	t.Parallel()
	plan := records{}.check(t, encode(emergencyOn("2026-11-17")), clerk()).Plan
	require.Equal(t, "2026-11-17", plan[len(plan)-1].DueDay)
}

func TestEmergencyWorkIsOwedUntilTheLastCommunityHasConfirmed(t *testing.T) {
	t.Parallel()
	r := records{
		cases: []procedure.Filed{filed("1", procedure.Terminated, emergencyOn(today))},
		events: []procedure.Event{
			event(procedure.TaskAnswered, procedure.Answered{Stage: Handover.Name, Answer: procedure.Received}),
		},
	}
	for open, owes := range map[string]bool{Funding.Name: true, Handover.Name: true, Publication.Name: false} {
		debt, err := Intake(r).FindDebt(t.Context(), hook.Interruption{
			Case:    "1",
			Day:     day(today),
			Dropped: []string{open},
		})
		require.NoError(t, err, open)
		require.Equal(t, owes, debt != nil, open)
	}
}

func TestAnEmergencyLapsesOnlyIfItsClockRunsOut(t *testing.T) {
	t.Parallel()
	clock := procedure.Clocked{
		Clock:    EmergencyClock,
		Deadline: calendar.Deadline{Day: day("2026-11-16"), Due: day("2026-11-17").Start()},
	}

	briefOn := func(on string, changes ...procedure.EventType) []procedure.Finding {
		events := []procedure.Event{event(procedure.ClockStarted, clock)}
		for _, change := range changes {
			events = append(events, procedure.NewEvent(change, day(on).Start(), procedure.SystemEngine, "", clock))
		}
		var b hook.Brief
		require.NoError(t, warnOfLapse(&b, events))
		return b.Findings
	}

	findingtest.Require(t, briefOn(today), "warn admission.lapse: 应于2026年11月16日")
	findingtest.Require(t, briefOn("2026-11-17", procedure.ClockStopped), "warn admission.lapse: 已失效")
	require.Empty(t, briefOn("2026-11-16", procedure.ClockStopped))
	require.Empty(t, briefOn("2026-11-17", procedure.ClockPaused))
	require.Empty(t, briefOn("2026-11-17", procedure.ClockPaused, procedure.ClockStopped))
}

func TestAWithdrawnEmergencyThatHasClosedItselfOwesNothing(t *testing.T) {
	t.Parallel()
	closed := procedure.Closed{Outcome: procedure.Outcome{State: procedure.Cancelled}}
	for command, owes := range map[string]bool{"": false, "the withdrawal of an earlier release": true} {
		r := records{
			cases: []procedure.Filed{filed("1", procedure.Cancelled, emergencyOn(today))},
			events: []procedure.Event{
				event(procedure.TaskAnswered, procedure.Answered{Stage: Handover.Name, Answer: procedure.Received}),
				procedure.NewEvent(procedure.CaseClosed, day(today).Start(), procedure.SystemEngine, command, closed),
			},
		}

		end := hook.Interruption{Case: "1", Day: day(today), Dropped: []string{Funding.Name}}
		debt, err := Intake(r).FindDebt(t.Context(), end)

		require.NoError(t, err)
		require.Equal(t, owes, debt != nil, command)
	}
}
