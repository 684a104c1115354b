package debts

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// newDebtor returns a workplace whose case was withdrawn today. Its end has dropped the review, in which the bureau's
// clerk would have paid. Like a deposit, the money is due within five working days.
func newDebtor() *casestest.Workplace {
	w := casestest.NewWorkplace()
	w.Case.State = procedure.Withdrawn
	w.Case.ClosedAt = new(w.Now)
	w.Case.ChangedAt = w.Now
	w.Review().State, w.Review().DropCause = record.TaskClosed, procedure.DropCaseEnded
	w.SetIntake(func(intake *hook.Intake) {
		intake.FindDebt = func(_ context.Context, end hook.Interruption) (*hook.Debt, error) {
			if len(end.Dropped) == 0 {
				return nil, nil
			}
			return &hook.Debt{Role: procedure.DepartmentClerk, Workdays: 5, Stages: []string{"review"}}, nil
		}
	})
	return w
}

// workplaceStore is the store of a workplace, in which no test disputes a settlement.
type workplaceStore struct{ casestest.Store }

func (workplaceStore) DisputeSettlement(context.Context, string, record.Settlement) error {
	return assert.AnError
}

func serviceOf(w *casestest.Workplace) Service {
	store := workplaceStore{casestest.Store{W: w}}
	return Service{
		Access:  w.Access,
		Reader:  store,
		Lists:   store,
		Writer:  store,
		Intakes: w.Intakes,
		Clock:   w.Clock(),
		HasDebt: &casecache.Cache[bool]{},
	}
}

// listDebts returns what the desk lists, which must be what the case's page shows.
func listDebts(t *testing.T, w *casestest.Workplace) []awaited.Duty {
	t.Helper()
	source := serviceOf(w).Source()
	listed, err := source.List(t.Context(), awaited.DutyFilter{})
	require.NoError(t, err)
	ofCase, err := source.OfCase(t.Context(), w.Case)
	require.NoError(t, err)
	require.ElementsMatch(t, listed, ofCase)
	return listed
}

func TestWhichEndsLeaveADebt(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		change func(*casestest.Workplace)
		owes   bool
	}{
		{name: "a withdrawn case owes", change: func(*casestest.Workplace) {}, owes: true},
		{
			name:   "a terminated case owes",
			change: func(w *casestest.Workplace) { w.Case.State = procedure.Terminated },
			owes:   true,
		},
		{
			name:   "a completed case does not",
			change: func(w *casestest.Workplace) { w.Case.State = procedure.Completed },
			owes:   false,
		},
		{
			name:   "a case that had paid does not",
			change: func(w *casestest.Workplace) { w.Review().DropCause = "" },
			owes:   false,
		},
		{
			name: "a procedure without debts does not",
			change: func(w *casestest.Workplace) {
				w.SetIntake(func(intake *hook.Intake) { intake.FindDebt = nil })
			},
			owes: false,
		},
		{
			name:   "a settled debt is not listed",
			change: func(w *casestest.Workplace) { w.Settlement = &record.Settlement{} },
			owes:   false,
		},
		{
			name:   "a debt is still listed after ten years",
			change: func(w *casestest.Workplace) { w.Now = w.Now.AddDate(10, 0, 0) },
			owes:   true,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newDebtor()
			c.change(w)

			assert.Equal(t, c.owes, len(listDebts(t, w)) == 1)
		})
	}
}

func TestOnlyACaseThatIsKnownToOweNothingIsNotReadAgain(t *testing.T) {
	t.Parallel()
	hasPaid := func(w *casestest.Workplace) { w.Review().DropCause = "" }
	lost := damage.Of(casestest.GrantNumber, assert.AnError)
	isUnreadable := func(w *casestest.Workplace) {
		w.Case.State = procedure.Terminated
		w.SetIntake(func(intake *hook.Intake) {
			intake.FindDebt = func(context.Context, hook.Interruption) (*hook.Debt, error) {
				return nil, lost
			}
		})
	}

	for _, c := range []struct {
		name     string
		change   func(*casestest.Workplace)
		user     string
		failure  error
		isMarked bool
	}{
		{name: "a sweep marks a case that has paid", change: hasPaid, isMarked: true},
		{name: "a desk writes nothing", change: hasPaid, user: "sun"},
		{name: "a debt stays", change: func(*casestest.Workplace) {}},
		{name: "an unreadable case stays", change: isUnreadable, failure: lost},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newDebtor()
			c.change(w)

			_, err := serviceOf(w).Source().List(t.Context(), awaited.DutyFilter{User: c.user})

			require.ErrorIs(t, err, c.failure)
			assert.Equal(t, c.isMarked, w.IsDebtless)
		})
	}
}

func TestWhenADebtIsDue(t *testing.T) {
	t.Parallel()
	endOf := func(day int) *time.Time { return new(casestest.InOctober(day).End()) }
	for _, c := range []struct {
		name    string
		dropped func(*record.Task)
		want    calendar.Date
	}{
		{
			name:    "it is due five working days after the end",
			dropped: func(*record.Task) {},
			want:    casestest.InOctober(22),
		},
		{
			name:    "an earlier day of the dropped task stands",
			dropped: func(task *record.Task) { task.Due = endOf(21) },
			want:    casestest.InOctober(21),
		},
		{
			name: "a later day of that task gives no more time",
			dropped: func(task *record.Task) {
				task.Due = endOf(23)
			},
			want: casestest.InOctober(22),
		},
		{
			name: "the day of another stage does not count",
			dropped: func(task *record.Task) {
				task.Stage, task.Due = "decide", endOf(16)
			},
			want: casestest.InOctober(22),
		},
		{
			name: "a day that was missed and then extended stands",
			dropped: func(task *record.Task) {
				task.Due, task.Missed = endOf(20), &record.Missed{Due: *endOf(13)}
			},
			want: casestest.InOctober(13),
		},
		{
			name: "a day that an earlier holder has missed stands",
			dropped: func(task *record.Task) {
				task.Due, task.Overdue = endOf(20), &procedure.Overdue{Due: *endOf(12)}
			},
			want: casestest.InOctober(12),
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newDebtor()
			c.dropped(w.Review())

			debts := listDebts(t, w)

			require.Len(t, debts, 1)
			assert.Equal(t, c.want, debts[0].Day)
			assert.True(t, debts[0].HasDeadline)
		})
	}
}

func TestWhoSettlesADebt(t *testing.T) {
	t.Parallel()
	const note = "10 月 15 日退还，凭证 12 号"
	for _, c := range []struct {
		name       string
		user, note string
		change     func(*casestest.Workplace)
		want       string
	}{
		{
			name:   "the paying post does",
			user:   "sun",
			note:   note,
			change: func(*casestest.Workplace) {},
			want:   casestest.Accepted,
		},
		{
			name: "his successor does",
			user: "qian",
			note: note,
			change: func(w *casestest.Workplace) {
				w.Appoint("qian", "bureau", procedure.DepartmentClerk)
			},
			want: casestest.Accepted,
		},
		{
			name:   "another post does not",
			user:   "li",
			note:   note,
			change: func(*casestest.Workplace) {},
			want:   "settlement.forbidden",
		},
		{
			name:   "he must say how it was paid",
			user:   "sun",
			note:   " ",
			change: func(*casestest.Workplace) {},
			want:   "settlement.note",
		},
		{
			name: "a completed case has nothing to settle",
			user: "sun",
			note: note,
			change: func(w *casestest.Workplace) {
				w.Case.State = procedure.Completed
			},
			want: "settlement.nothing_owed",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newDebtor()
			c.change(w)

			_, err := serviceOf(w).Settle(w.As(t, c.user), casestest.GrantNumber, c.note)

			require.Equal(t, c.want, casestest.RefusalCode(t, err))
			require.Equal(t, c.want == casestest.Accepted, w.Settlement != nil)
			if c.want == casestest.Accepted {
				assert.Equal(t, c.user, w.Settlement.By.User)
				assert.Equal(t, note, w.Settlement.Note)
			}
		})
	}
}
