package cases

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
)

func TestWhichExtrasThePageOfACaseOffers(t *testing.T) {
	t.Parallel()
	type extras struct{ lists, compares, planned bool }
	hasPlan := func(w *workplace) {
		w.SetIntake(func(intake *hook.Intake) {
			intake.PlanDays = func(schedule.Planning) (plan schedule.DayPlan, _ error) { return plan, nil }
		})
	}
	rule := serviceRuleOf(t, func(w *workplace) (extras, error) {
		head := w.service.procedureHead(w.As(t, "li"), w.load(t, "li"))
		return extras{lists: head.Lists, compares: head.Compares, planned: head.Planned}, nil
	})

	rule.gives(extras{}, "none")
	rule.gives(extras{planned: true}, "a plan of days", hasPlan)
	rule.gives(extras{}, "a board has its own", hasPlan, func(w *workplace) { w.Grant.Board = procedure.Elections })
	rule.gives(extras{compares: true}, "similar cases", func(w *workplace) {
		w.SetIntake(func(intake *hook.Intake) {
			intake.Alike = func(context.Context, string) ([]hook.AlikeCase, error) { return nil, nil }
		})
	})
}

func TestAnAbridgedCaseKeepsOnlyTheRoundsOfItsCurrentTasks(t *testing.T) {
	t.Parallel()
	loaded := newSample().WithSnapshot()
	loaded.superseded = []int{0}

	current := loaded.withoutSuperseded()

	assert.Equal(t, "decide", joinTaskIDs(current.Tasks))
	assert.Empty(t, current.superseded)
	assert.Nil(t, current.Snapshot, "it must be built from the remaining tasks")
	assert.False(t, current.hasNoTask(record.Stage{Stage: "decide", Round: 1}))
	assert.True(t, current.hasNoTask(record.Stage{Stage: "decide", Round: 2}))
	assert.True(t, current.hasNoTask(record.Stage{Stage: "review", Round: 1}))
}

// noticeReader has the notices of the workplace's case.
type noticeReader struct {
	Reader
	notices []record.Notice
	kase    record.Case
}

func (r noticeReader) CaseNotices(context.Context, string) ([]record.Notice, error) {
	return r.notices, nil
}

func (r noticeReader) Case(context.Context, record.Scope, string) (record.Case, error) {
	return r.kase, nil
}

func (noticeReader) EventsOfTypes(context.Context, string, int64, []procedure.EventType) ([]procedure.Event, error) {
	return nil, nil
}

func (noticeReader) Visible(_ context.Context, _ record.Scope, numbers []string) (map[string]bool, error) {
	return map[string]bool{casestest.GrantNumber: slices.Contains(numbers, casestest.GrantNumber)}, nil
}

func TestUntilWhenANoticeTakesObjections(t *testing.T) {
	t.Parallel()
	type display struct {
		isOpen, mayObject bool
		left              string
	}
	objectionsUntil := func(day string) func(*workplace) {
		notice := record.Notice{Case: casestest.GrantNumber, From: noonOf(12), Until: "2026-10-20", Objections: day}
		return func(w *workplace) {
			w.service.Reader = noticeReader{Reader: w.service.Reader, notices: []record.Notice{notice}, kase: w.Case}
		}
	}
	defined := func(w *workplace) { w.Grant.Definition = "digest" }
	running := display{isOpen: true, mayObject: true, left: "今天到期"}
	rule := serviceRuleOf(t, func(w *workplace) (display, error) {
		page := detailBuilder{service: w.service, loaded: Loaded{Proc: w.Grant, Case: w.Case}, detail: &CaseDetail{}}
		require.NoError(t, page.addNotices(w.As(t, "li")))
		notice := page.detail.Notices[0]
		assert.True(t, notice.CaseVisible)

		shown := display{isOpen: notice.Open, mayObject: notice.MayObject}
		if notice.ObjectLeft != nil {
			shown.left = notice.ObjectLeft.Text
		}
		return shown, nil
	}, objectionsUntil("2026-10-15"))

	rule.gives(running, "on the last day", defined)
	rule.gives(display{isOpen: true}, "not after it", objectionsUntil("2026-10-14"))
	rule.gives(running, "after the end of a built-in case", grantIsCompleted)
	rule.gives(display{}, "not after the end of a defined one", defined, grantIsCompleted)
	rule.gives(display{isOpen: true}, "whose other notices stay", defined, grantIsCompleted, objectionsUntil(""))
}
