package admission

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestTheRecordOfADecisionHasTheDayOfTheMeeting(t *testing.T) {
	t.Parallel()
	met := &procedure.Happened{Day: calendar.Date{Year: 2026, Month: 11, Day: 20}}
	entered := time.Date(2026, 11, 25, 9, 0, 0, 0, calendar.Zone)
	var events []procedure.Event
	add := func(kind procedure.EventType, payload any) {
		e := procedure.NewEvent(kind, entered, procedure.Actor{}, "", payload)
		e.Seq = int64(len(events) + 1)
		events = append(events, e)
	}

	add(procedure.TaskAnswered, procedure.Answered{
		Task:     "own",
		Stage:    Decision.Name,
		Answer:   procedure.Agree,
		Holder:   procedure.Holder{Unit: "meeting"},
		Happened: met,
	})
	add(procedure.TaskOpened, procedure.Opened{Task: "added", Stage: Decision.Name, Added: "after"})
	add(procedure.TaskAnswered, procedure.Answered{Task: "added", Stage: Decision.Name, Answer: procedure.Agree})
	add(procedure.StageLeft, procedure.Left{Stage: Decision.Name, Answer: procedure.Agree})

	r, err := ReadRecord([]byte(`{}`), events)
	require.NoError(t, err)
	require.Equal(t, met.Day, calendar.DateOf(r.Admission.At))
	require.Equal(t, "meeting", r.Admission.Unit, "an added signer does not issue the reply")
	require.Nil(t, r.Publication)
	require.Nil(t, r.End)
}

func TestTheRecordHasPeriodicReportsOnlyForWorkOfSeveralPeriods(t *testing.T) {
	t.Parallel()
	start := calendar.Date{Year: 2026, Month: 11, Day: 20}
	for name, c := range map[string]struct {
		form   Form
		months int
	}{
		"no choice, as in earlier releases": {Form{Start: start, End: start.AddDays(90)}, 1},
		"long-term":                         {Form{Start: start, Reports: MonthlyReports}, 1},
		"one day":                           {Form{Start: start, End: start, Reports: MonthlyReports}, 0},
		"final":                             {Form{Start: start, End: start.AddDays(90), Reports: FinalReport}, 0},
	} {
		work := c.form.paperWork(nil)
		require.True(t, work.HasReports, name)
		require.Equal(t, c.months, work.ReportMonths, name)
	}
}

func TestTheRecordOfALatePublicationKeepsTheDecidedStart(t *testing.T) {
	t.Parallel()
	form := application()
	published := form.Start.AddDays(2)
	var events []procedure.Event
	add := func(kind procedure.EventType, payload any) {
		e := procedure.NewEvent(kind, published.Start(), procedure.Actor{}, "", payload)
		e.Seq = int64(len(events) + 1)
		events = append(events, e)
	}

	add(procedure.StageLeft, procedure.Left{Stage: Decision.Name, Answer: procedure.Agree})
	add(procedure.TaskAnswered, procedure.Answered{Task: "a", Stage: Publication.Name, Answer: procedure.Publish})
	add(procedure.StageLeft, procedure.Left{Stage: Publication.Name, Answer: procedure.Publish})
	add(procedure.ListPublished, procedure.Published{Changes: []procedure.ListChange{{Op: "add"}}})
	add(procedure.CaseClosed, procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Cancelled, Cause: procedure.FinishedEarly},
	})

	r, err := ReadRecord(encode(form), events)
	require.NoError(t, err)
	require.Equal(t, form.Start, r.Work.Start)
	require.Equal(t, published, r.FirstDay)
	require.Equal(t, procedure.FinishedEarly, r.End.Cause)
}

func TestAReassignedActRemainsThatOfTheOffice(t *testing.T) {
	t.Parallel()
	office, other := procedure.Holder{Unit: "office"}, procedure.Holder{Unit: "other"}
	var events []procedure.Event
	add := func(kind procedure.EventType, payload any) {
		e := procedure.NewEvent(kind, time.Time{}, procedure.Actor{}, "", payload)
		e.Seq = int64(len(events) + 1)
		events = append(events, e)
	}

	stage := FormalReview.Name
	add(procedure.TaskOpened, procedure.Opened{Task: "t", Stage: stage, Holder: office})
	add(procedure.TaskMoved, procedure.Moved{Task: "t", How: procedure.ActTransfer, Holder: other, Seat: &office})
	add(procedure.TaskAnswered, procedure.Answered{Task: "t", Stage: stage, Answer: procedure.Refuse, Holder: other})
	add(procedure.StageLeft, procedure.Left{Stage: stage, Answer: procedure.Refuse})

	r, err := ReadRecord([]byte(`{}`), events)
	require.NoError(t, err)
	require.Equal(t, "office", r.Refusal.Unit)
}
