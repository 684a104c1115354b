package caselist

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/cases/workplacetest"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// waitingLists has the open waits and the incidents of cases.
type waitingLists struct {
	cases.Lists
	waits []record.Wait
	stuck []record.Focus // of every case that is asked for
}

func (l waitingLists) OpenWaits(_ context.Context, numbers []string) ([]record.Wait, error) {
	return slicex.Filter(l.waits, func(w record.Wait) bool { return slices.Contains(numbers, w.Case) }), nil
}

func (l waitingLists) StuckCauses(_ context.Context, numbers []string) (map[string][]record.Focus, error) {
	causes := map[string][]record.Focus{}
	for _, number := range numbers {
		causes[number] = l.stuck
	}
	return causes, nil
}

// noonOf returns noon of a day of October 2026.
func noonOf(day int) time.Time { return casestest.InOctober(day).Start().Add(12 * time.Hour) }

// workplace is a casestest.Workplace with its Service.
type workplace struct {
	*casestest.Workplace
	service *cases.Service
}

func newWorkplace() *workplace {
	w := casestest.NewWorkplace()
	return &workplace{Workplace: w, service: workplacetest.NewService(w)}
}

// workplaceRule is the table of one rule that needs the service.
type workplaceRule[T any] struct {
	t      *testing.T
	decide func(*workplace) (T, error)
	common []func(*workplace)
}

// serviceRuleOf returns a table whose rows all begin with the common changes.
func serviceRuleOf[T any](
	t *testing.T, decide func(*workplace) (T, error), common ...func(*workplace),
) workplaceRule[T] {
	return workplaceRule[T]{t, decide, common}
}

// gives is one row: it changes a new workplace, and checks what the service decides there. The row is a subtest
// with its name, so -run can select it.
func (r workplaceRule[T]) gives(want T, name string, changes ...func(*workplace)) {
	r.t.Helper()
	r.t.Run(name, func(t *testing.T) {
		t.Helper()
		w := newWorkplace()
		for _, change := range slices.Concat(r.common, changes) {
			change(w)
		}

		got, err := r.decide(w)
		require.NoError(t, err)
		assert.Equal(t, want, got)
	})
}

func (w *workplace) list() Service {
	return Service{Cases: w.service, Reader: w.service.Reader, Lists: w.service.Lists, Clock: w.service.Clock}
}
