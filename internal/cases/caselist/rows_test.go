package caselist

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestTheRowOfACaseWithoutTasksNamesItsWait(t *testing.T) {
	t.Parallel()
	type next struct{ title, who, day, left string }
	waitsFor := func(party string, until *time.Time) func(*workplace) {
		wait := record.Wait{
			Case:         casestest.GrantNumber,
			What:         "display",
			For:          "公示期满",
			AwaitedParty: party,
			Until:        until,
		}
		return func(w *workplace) { w.service.Lists = waitingLists{waits: []record.Wait{wait}} }
	}
	rule := serviceRuleOf(t, func(w *workplace) (next, error) {
		rows, err := w.list().Rows(t.Context(), []record.Case{w.Case})
		require.NoError(t, err)
		shown := next{title: rows[0].NextTitle, who: rows[0].NextWho, day: rows[0].NextDay}
		if rows[0].Left != nil {
			shown.left = rows[0].Left.Text
		}
		return shown, nil
	}, waitsFor("法院", nil))

	rule.gives(next{title: "公示期满", who: "法院"}, "an outside party")
	rule.gives(next{title: "公示期满", who: "公示期满", day: "2026-10-18", left: "剩余 3 日"}, "a period",
		waitsFor(procedure.Time, new(casestest.InOctober(18).End())))
	rule.gives(next{title: "提出异议", who: "居民"}, "a party that the procedure names", func(w *workplace) {
		w.Grant.Awaits = map[string]procedure.AwaitedParty{"display": {Who: "居民", Does: "提出异议"}}
	})
	rule.gives(next{title: "开始投票", who: "法院"}, "a beginning", func(w *workplace) {
		w.Grant.Beginnings = map[string]string{"display": "开始投票"}
	})
	rule.gives(next{}, "the case has a task", func(w *workplace) { w.Case.OpenTasks = 1 })
	rule.gives(next{}, "it has ended", func(w *workplace) { w.Case.ClosedAt = new(noonOf(14)) })
}

func TestARowNamesTheStateOfItsCaseAndWhyItIsStuck(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	w.service.Lists = waitingLists{stuck: []record.Focus{record.FocusFault}}
	named := w.Case
	named.StateName = w.Grant.StateName(procedure.Running)

	rows, err := w.list().Rows(t.Context(), []record.Case{w.Case})

	require.NoError(t, err)
	fault := record.FocusFault
	assert.Equal(t, []CaseRow{{Case: named, Stuck: []string{fault.Title()}, StuckCauses: []record.Focus{fault}}}, rows)
}

func TestWhyACaseIsStuck(t *testing.T) {
	t.Parallel()
	unmanned := func(w *workplace) { w.Case.Unmanned = true }
	suspended := func(w *workplace) { w.Case.Suspended = &procedure.Suspension{} }
	caseEnded := func(w *workplace) { w.Case.State = procedure.Completed }
	own := serviceRuleOf(t, func(w *workplace) ([]record.Focus, error) { return stuckCauses(w.Case, nil), nil })
	failed := serviceRuleOf(t, func(w *workplace) ([]record.Focus, error) {
		return stuckCauses(w.Case, []record.Focus{record.FocusFault}), nil
	})

	own.gives(nil, "nothing holds it")
	own.gives([]record.Focus{record.FocusUnmanned}, "a post is vacant", unmanned)
	own.gives([]record.Focus{record.FocusSuspended}, "it is suspended", suspended)
	failed.gives([]record.Focus{record.FocusFault}, "an incident holds it")
	failed.gives(nil, "it has ended", unmanned, caseEnded)
}
