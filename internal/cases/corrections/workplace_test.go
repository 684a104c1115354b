package corrections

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
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// reviewAsks lets the review edit the form. The intake blocks an amount of 0, and takes the form as the facts.
func reviewAsks(editing procedure.Editing) func(*workplace) {
	return func(w *workplace) {
		editing.EditsForm = true
		w.Stage("review").Editing = editing
		w.Grant.Schema = []byte(`{"properties":{"amount":{},"phone":{},"note":{}}}`)
		w.SetIntake(func(intake *hook.Intake) {
			intake.Corrections.Clerical = []string{"phone"}
			intake.Check = func(_ context.Context, form []byte, _ procedure.Filer, _ time.Time,
			) (hook.Check, error) {
				var found procedure.Findings
				if string(cases.DecodeFields(form)["amount"]) == "0" {
					found.Block("amount.zero", "amount", "金额不能为零")
				}
				return hook.Check{OK: len(found) == 0, Findings: found}, nil
			}
			intake.File = func(_ context.Context, form []byte, _ procedure.Filer, _ time.Time,
			) (procedure.Filing, string, error) {
				return procedure.Filing{Facts: form}, "补助", nil
			}
		})
	}
}

// intakeFinds replaces the checks of the intake.
func intakeFinds(find func(amount string, who procedure.Filer, now time.Time) procedure.Findings) func(*workplace) {
	return func(w *workplace) {
		w.SetIntake(func(intake *hook.Intake) {
			intake.Check = func(_ context.Context, form []byte, who procedure.Filer, now time.Time,
			) (hook.Check, error) {
				return hook.Check{Findings: find(string(cases.DecodeFields(form)["amount"]), who, now)}, nil
			}
		})
	}
}

// doubtLog is a Reader with the doubts of the workplace's case.
type doubtLog struct {
	cases.Reader
	entries []record.DoubtedAnswer
}

func (l doubtLog) DoubtedAnswers(context.Context, string) ([]record.DoubtedAnswer, error) {
	return slices.Clone(l.entries), nil
}

func (w *workplace) doubted(entries ...record.DoubtedAnswer) {
	w.core.Reader = doubtLog{Reader: w.core.Reader, entries: entries}
}

func begunEarly() (found procedure.Findings) {
	found.Irregular("begun", "amount", "服务先于合同签订开始")
	return found
}

// workplace is a casestest.Workplace with its Service.
type workplace struct {
	*casestest.Workplace
	core    *cases.Service
	service *Service
}

func newWorkplace() *workplace {
	w := casestest.NewWorkplace()
	core := workplacetest.NewService(w)
	service := New(core, core.Reader, core.People, casestest.Store{W: w}, core.Clock, core.Logger)
	core.Assessor = service
	return &workplace{Workplace: w, core: core, service: service}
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

// load returns the case as a user sees it.
func (w *workplace) load(t *testing.T, user string) cases.Loaded {
	t.Helper()
	loaded, err := w.core.Load(w.As(t, user), casestest.GrantNumber)
	require.NoError(t, err)
	return loaded
}
