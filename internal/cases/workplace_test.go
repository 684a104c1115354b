package cases

import (
	"context"
	"encoding/json"
	"log/slog"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// workplace is a casestest.Workplace with its Service.
type workplace struct {
	*casestest.Workplace
	service *Service
}

// workplaceStore is the store and the engine of a workplace. A method that no test has needed yet panics.
type workplaceStore struct {
	casestest.Store
	missingMethods
}

type missingMethods struct {
	Reader
	People
	Lists
	Commands
	Drafts
	Engine
}

func newWorkplace() *workplace {
	w := casestest.NewWorkplace()
	store := workplaceStore{Store: casestest.Store{W: w}}
	service := &Service{
		Access:   w.Access,
		Reader:   store,
		People:   store,
		Lists:    store,
		Commands: store,
		Drafts:   store,
		Engine:   store,
		Assessor: noAssessment{},
		Catalog:  w.Catalog,
		Intakes:  w.Intakes,
		Clock:    w.Clock(),
		Logger:   slog.New(slog.DiscardHandler),
	}
	return &workplace{Workplace: w, service: service}
}

// act sends a user's action on a task, with the same idempotency key each time.
func (w *workplace) act(t *testing.T, user string, task *record.Task, action TaskAction) (*ActionResult, error) {
	t.Helper()
	request, err := json.Marshal(action)
	require.NoError(t, err)
	call := idempotency.Call{User: user, Key: "key", Digest: string(request)}
	return w.service.ActOnTask(w.As(t, user), call, task.ID, action)
}

func agreement() TaskAction { return TaskAction{Action: procedure.ActAnswer, Answer: procedure.Agree} }

func transferTo(target Target) TaskAction {
	return TaskAction{Action: procedure.ActTransfer, Target: &target, Opinion: "请办理"}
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
func (w *workplace) load(t *testing.T, user string) Loaded {
	t.Helper()
	loaded, err := w.service.Load(w.As(t, user), casestest.GrantNumber)
	require.NoError(t, err)
	return loaded
}

func withForm(form string) func(*workplace) {
	return func(w *workplace) { w.Form = json.RawMessage(form) }
}

func withLayout(layout string) func(*workplace) {
	return func(w *workplace) { w.Grant.UI = json.RawMessage(layout) }
}

func reviewIsDone(w *workplace)     { w.Agreed(w.Review(), "li") }
func reviewIsAdded(w *workplace)    { w.Review().Added = "before" }
func reviewIsHelpers(w *workplace)  { w.Review().Owner = new(casestest.StreetHead()) }
func grantIsCompleted(w *workplace) { w.Case.State = procedure.Completed }

// oneDefinition publishes the same definition as every version of every procedure.
type oneDefinition struct {
	Definitions
	definition *flow.Definition
}

func (d oneDefinition) Published(context.Context, procedure.Kind, int) (*flow.Published, error) {
	return &flow.Published{Definition: d.definition}, nil
}

// noAssessment is an Assessor that finds nothing.
type noAssessment struct{}

func (noAssessment) Reassess(context.Context, Loaded, record.Task, *Prepared) error { return nil }

func (noAssessment) FindBrokenRules(
	context.Context, Loaded, hook.Intake, record.Task, json.RawMessage, json.RawMessage,
) ([]procedure.Finding, error) {
	return nil, nil
}
