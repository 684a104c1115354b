package burden_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/burden"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func day(text string) calendar.Date {
	d, err := calendar.ParseDate(text)
	if err != nil {
		panic(err)
	}
	return d
}

func answered(stage procedure.Stage, unit string, answer procedure.Answer) record.TaskProgress {
	task := record.TaskProgress{Stage: stage.Name, State: record.TaskDone, Answer: answer}
	task.Holder.Unit = unit
	task.OpenedAt = day("2026-06-01").Start()
	task.ClosedAt = task.OpenedAt
	if answer == procedure.NoAnswer {
		task.State = record.TaskOpen
	}
	return task
}

// on moves a task to a day.
func on(text string, task record.TaskProgress) record.TaskProgress {
	task.OpenedAt = day(text).Start()
	task.ClosedAt = task.OpenedAt
	return task
}

const correctionSeq = 10

// story is an admission of 0.1 person-days and 100 fen for each of the communities a and b, from Wednesday 3 June to
// Wednesday 10 June 2026.
type story struct {
	state  procedure.CaseState
	closed string
	urgent bool
	tasks  []record.TaskProgress
	events []procedure.Event
	// corrected is the amount for each community from the event correctionSeq on.
	corrected int64

	owes, settled bool
}

func (s story) EventsOfTypes(context.Context, string, int64, []procedure.EventType) ([]procedure.Event, error) {
	return s.events, nil
}

func (s story) CaseFiling(context.Context, string) (record.Filing, error) {
	return record.Filing{Versions: []record.FormVersion{
		{Form: json.RawMessage(`{"fen":100}`)},
		{Form: fmt.Appendf(nil, `{"fen":%d}`, s.corrected), Seq: correctionSeq},
	}}, nil
}

func (s story) HasLeftDebt(context.Context, record.Case) (bool, error) { return s.owes, nil }

func (s story) read(t *testing.T) *burden.Matter {
	t.Helper()
	form, err := json.Marshal(burden.Terms{
		Term:        admissions.Term{Start: day("2026-06-03"), End: day("2026-06-10"), Urgent: s.urgent},
		Communities: []string{"a", "b"},
		PersonDays:  0.1,
		Fen:         cmp.Or(s.corrected, 100),
	})
	require.NoError(t, err)

	c := record.Case{Number: "1", Unit: "bureau", State: s.state}
	if s.closed != "" {
		c.ClosedAt = new(day(s.closed).Start())
	}
	if s.corrected != 0 {
		c.Correctors = []procedure.Corrector{{Fields: []string{"fen"}}}
	}
	source := burden.Source{Hooks: admission.Hooks(), Events: s, Debts: s}
	m, err := source.Read(t.Context(), record.CaseProgress{Case: c, Form: form, Tasks: s.tasks}, s.settled)
	require.NoError(t, err)
	return m
}

func compute(year int, units record.Tree, matters ...*burden.Matter) burden.Ledger {
	return burden.Compute(matters, burden.Selection{
		Year:     year,
		Today:    day("2026-06-08"),
		Units:    units,
		Includes: func(_, _ string) bool { return true },
	})
}

var (
	agreed   = answered(admission.Decision, "", procedure.Agree)
	listed   = answered(admission.Publication, "", procedure.Publish)
	unpaid   = answered(admission.Funding, "", "")
	paid     = answered(admission.Funding, "", procedure.Paid)
	received = answered(admission.Handover, "a", procedure.Received)
)

func TestWhatAMatterAddsToTheTotal(t *testing.T) {
	t.Parallel()
	type tasks = []record.TaskProgress
	advice := agreed
	advice.Added = "before"

	for name, test := range map[string]struct {
		story
		want burden.Figures
	}{
		"an added signer only advises": {story: story{state: procedure.Running, tasks: tasks{advice}}},
		"a correction has sent it back to the review": {
			story: story{state: procedure.Running, tasks: tasks{agreed, answered(admission.JointReview, "", "")}},
		},
		"withdrawn after it was sent back": {
			story: story{state: procedure.Withdrawn, closed: "2026-05-01", tasks: tasks{agreed}},
		},
		"lapsed without payment": {
			story: story{state: procedure.Lapsed, closed: "2026-06-11", tasks: tasks{agreed}},
			want:  burden.Figures{Admitted: 1},
		},
		"ended after one community had begun": {
			story: story{state: procedure.Cancelled, closed: "2026-06-05", tasks: tasks{agreed, paid, received}},
			want:  burden.Figures{Admitted: 1, PersonDays: 0.1, PromisedFen: 200, PaidFen: 200, ConfirmedFen: 100},
		},
		"ended after the payment and before the first day": {
			story: story{state: procedure.Cancelled, closed: "2026-06-02", tasks: tasks{agreed, paid, received}},
			want:  burden.Figures{Admitted: 1, PromisedFen: 200, PaidFen: 200, ConfirmedFen: 100},
		},
		"paid after the communities were first asked": {
			story: story{state: procedure.Running, tasks: tasks{agreed, answered(admission.Handover, "a", ""), paid,
				answered(admission.Handover, "a", "")}},
			want: burden.Figures{Admitted: 1, PersonDays: 0.2, PromisedFen: 200, PaidFen: 200},
		},
		"a rejected emergency that one community has not begun": {
			story: story{state: procedure.Running, urgent: true, tasks: tasks{
				answered(admission.Decision, "", procedure.Object),
				on("2026-06-05", paid),
				answered(admission.Handover, "a", ""),
				answered(admission.Handover, "b", admission.NotBegun),
			}},
			want: burden.Figures{Refused: 1, PersonDays: 0.1, PromisedFen: 200, PaidFen: 200},
		},
		"delisted with its payment due": {
			story: story{state: procedure.Terminated, closed: "2026-06-05", owes: true, tasks: tasks{agreed, unpaid}},
			want:  burden.Figures{Admitted: 1, PromisedFen: 200},
		},
		"a settlement pays every community that has worked": {
			story: story{
				state:   procedure.Terminated,
				closed:  "2026-06-05",
				urgent:  true,
				owes:    true,
				settled: true,
				tasks:   tasks{agreed, listed, unpaid, answered(admission.Handover, "b", admission.NotBegun)},
			},
			want: burden.Figures{Admitted: 1, PersonDays: 0.1, PromisedFen: 100, PaidFen: 100},
		},
		"a community that was removed from an emergency is paid": {
			story: story{state: procedure.Running, urgent: true, tasks: tasks{
				agreed,
				listed,
				paid,
				answered(admission.Handover, "c", procedure.Received),
			}},
			want: burden.Figures{Admitted: 1, PersonDays: 0.3, PromisedFen: 300, PaidFen: 300, ConfirmedFen: 100},
		},
	} {
		require.Equal(t, test.want, compute(2026, nil, test.read(t)).Total, name)
		require.Zero(t, compute(2027, nil, test.read(t)).Total, name)
	}
}

func TestARefusalCountsInTheYearOfTheRefusal(t *testing.T) {
	t.Parallel()
	m := story{state: procedure.Refused, closed: "2025-12-30"}.read(t)

	require.Equal(t, burden.Figures{Refused: 1}, compute(2025, nil, m).Total)
	require.Zero(t, compute(2026, nil, m).Total)
}

func TestMergedCommunitiesHaveOneRowWithBothShares(t *testing.T) {
	t.Parallel()
	m := story{state: procedure.Executing, tasks: []record.TaskProgress{agreed, paid, received}}.read(t)
	both := burden.Figures{Admitted: 1, Running: 1, PersonDays: 0.2, PromisedFen: 200, PaidFen: 200, ConfirmedFen: 200}

	ledger := compute(2026, record.Tree{"b": {MergedInto: "a"}}, m)
	require.Equal(t, map[string]burden.Figures{"a": both}, ledger.Communities)
}

func applicationFrom(start string) *burden.Matter {
	terms := burden.Terms{Term: admissions.Term{Start: day(start)}, Communities: []string{"a"}}
	return &burden.Matter{Number: "2", Terms: terms}
}

func TestAStoppedEmergencyIsNoLoadWhileItAwaitsItsPayment(t *testing.T) {
	t.Parallel()
	type tasks = []record.TaskProgress
	const stop = "2026-06-05"
	begun := tasks{agreed, listed, paid, received}
	revocation := on(stop, answered(admission.Inquiry, "", procedure.Revoke))
	withdrawal := procedure.NewEvent(procedure.CaseWithdrawn, day(stop).Start(), procedure.Actor{}, "",
		procedure.Closed{Outcome: procedure.Outcome{State: procedure.Cancelled}})

	for name, test := range map[string]struct {
		story
		matters int
	}{
		"going on":  {story: story{state: procedure.Executing, tasks: begun}, matters: 1},
		"withdrawn": {story: story{state: procedure.Executing, tasks: begun, events: []procedure.Event{withdrawal}}},
		"revoked":   {story: story{state: procedure.Executing, tasks: append(begun, revocation)}},
		"lapsed":    {story: story{state: procedure.Running, tasks: tasks{agreed, on(stop, unpaid)}}},
	} {
		test.urgent = true
		m := test.read(t)
		total := compute(2026, nil, m).Total
		loads := burden.LoadsBeside(applicationFrom("2026-06-08"), []*burden.Matter{m}, nil, day("2026-06-08"))

		require.Equal(t, test.matters, total.Running, name)
		require.Equal(t, test.matters, loads[0].Matters, name)
		require.EqualValues(t, 200, total.PromisedFen, name)
	}
}

func TestWorkThatIsPublishedLateStartsWithItsPublication(t *testing.T) {
	t.Parallel()
	late := story{state: procedure.Running, tasks: []record.TaskProgress{agreed, on("2026-06-08", listed)}}
	require.Equal(t, day("2026-06-08"), late.read(t).Start)

	late.urgent = true
	require.Equal(t, day("2026-06-03"), late.read(t).Start)
}

func TestLoadsCountTheMattersOfTheSameWeeks(t *testing.T) {
	t.Parallel()
	carried := story{state: procedure.Running, tasks: []record.TaskProgress{agreed}}.read(t)

	for _, test := range []struct {
		start, end string
		matters    int
	}{
		{"2026-05-20", "2026-05-31", 0},
		{"2026-05-20", "2026-06-01", 1},
		{"2026-06-14", "2026-06-20", 1},
		{"2026-06-15", "2026-06-20", 0},
		{"2026-01-01", "", 1},
	} {
		applied := applicationFrom(test.start)
		if test.end != "" {
			applied.End = day(test.end)
		}
		loads := burden.LoadsBeside(applied, []*burden.Matter{carried}, nil, day("2026-05-01"))
		require.Len(t, loads, 1)
		require.Equal(t, test.matters, loads[0].Matters, test)
	}
}
