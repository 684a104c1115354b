package cases

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/clock"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

const (
	grantNumber = "G-1"

	// accepted is the code of no refusal.
	accepted = ""
)

// workplace is a Service with one case in memory. The bureau's clerk sun has applied for a grant. The street's office
// (li) has the open task of the stage "review", and the street's head (zhao) would decide afterwards. It is Thursday,
// 15 October 2026.
type workplace struct {
	service *Service
	now     time.Time

	grant     procedure.Procedure
	intake    procedure.Intake
	kase      record.Case
	tasks     []record.Task
	form      json.RawMessage
	events    []procedure.Event
	files     []record.Attachment
	deadlines []record.Deadline

	units    record.Tree
	posts    []record.Post
	disabled []string // logins
	controls []record.Control

	effects         procedure.Effects // of any correction
	simulationError error

	engineError error            // with which the engine answers every command
	sent        []record.Command // to the engine
	stored      map[string]record.Command
	drafts      []record.Command
	settlement  *record.Settlement
	isDebtless  bool
}

func newWorkplace() *workplace {
	w := &workplace{
		now:    inOctober(15).Start().Add(9 * time.Hour),
		form:   json.RawMessage(`{"amount":200000,"phone":"5550100"}`),
		stored: map[string]record.Command{},
		units: record.TreeOf([]record.Unit{
			{Code: "district", Level: procedure.District, Path: "/district/"},
			{Code: "bureau", Level: procedure.Department, District: "district", Path: "/district/bureau/"},
			{Code: "street", Level: procedure.Street, District: "district", Path: "/district/street/"},
		}),
	}
	w.grant = procedure.Procedure{
		Kind:      "grant",
		Initiator: procedure.DepartmentClerk,
		Schema:    []byte(`{"properties":{"amount":{},"phone":{}}}`),
		UI:        []byte(`{}`),
		Stages: []procedure.Stage{
			stageOf("review", procedure.StreetOffice),
			stageOf("decide", procedure.StreetHead),
		},
	}
	w.kase = record.Case{
		Number:        grantNumber,
		Kind:          "grant",
		State:         procedure.Running,
		District:      "district",
		Unit:          "bureau",
		Initiator:     "sun",
		InitiatorRole: procedure.DepartmentClerk,
		StartedAt:     inOctober(12).Start(),
	}
	w.tasks = make([]record.Task, 0, 8) // so that pointers to tasks stay valid
	w.log(procedure.CaseStarted, w.kase.Filer(), procedure.Started{Filing: procedure.Filing{Initiator: w.kase.Filer()}})
	w.open("review", streetOffice())

	w.appoint("sun", "bureau", procedure.DepartmentClerk)
	w.appoint("li", "street", procedure.StreetOffice)
	w.appoint("zhao", "street", procedure.StreetHead)
	w.service = w.newService()
	return w
}

func (w *workplace) newService() *Service {
	catalog := func() []procedure.Procedure { return []procedure.Procedure{w.grant} }
	now := clock.Clock{
		Engine:  func() time.Time { return w.now },
		Mapping: func() procedure.Clock { return procedure.Clock{} },
	}
	accounts := workplaceAccounts{w: w}

	return &Service{
		Access:    &access.Directory{Reader: accounts, Controls: accounts, Catalog: catalog, Clock: now},
		Reader:    workplaceReader{w: w},
		People:    workplacePeople{w: w},
		Lists:     workplaceLists{w: w},
		Commands:  workplaceCommands{w: w},
		Drafts:    workplaceDrafts{w: w},
		Engine:    workplaceEngine{w: w},
		Simulator: workplaceEngine{w: w},
		Catalog:   catalog,
		Intakes:   map[procedure.Kind]procedure.Intake{"grant": {}},
		Clock:     now,
		Logger:    slog.New(slog.DiscardHandler),
	}
}

func stageOf(name string, role procedure.Role) procedure.Stage {
	return procedure.Stage{
		Name:    name,
		Title:   name,
		Sign:    procedure.Single,
		Seat:    procedure.Seat{Role: role},
		Options: casestest.Options(),
	}
}

func streetOffice() procedure.Holder {
	return procedure.Holder{Unit: "street", Role: procedure.StreetOffice}
}

func streetHead() procedure.Holder {
	return procedure.Holder{Unit: "street", Role: procedure.StreetHead}
}

func (w *workplace) stage(name string) *procedure.Stage {
	return &w.grant.Stages[slices.IndexFunc(w.grant.Stages, func(s procedure.Stage) bool { return s.Name == name })]
}

// review returns the task that is open at first.
func (w *workplace) review() *record.Task { return &w.tasks[0] }

// log adds an event of yesterday to the case.
func (w *workplace) log(kind procedure.EventType, by procedure.Actor, payload any) *procedure.Event {
	w.kase.Seq++
	event := procedure.NewEvent(kind, inOctober(14).Start(), by, "", payload)
	event.Seq = w.kase.Seq
	w.events = append(w.events, event)
	return &w.events[len(w.events)-1]
}

// open adds an open task.
func (w *workplace) open(stage string, holder procedure.Holder) *record.Task {
	declared, _ := w.grant.Stage(stage)
	w.tasks = append(w.tasks, record.Task{
		ID:       fmt.Sprintf("%s.%d", grantNumber, len(w.tasks)+1),
		Case:     grantNumber,
		Kind:     "grant",
		Stage:    stage,
		Title:    stage,
		Round:    1,
		State:    record.TaskOpen,
		Sign:     declared.Sign,
		Options:  declared.Options,
		Holder:   holder,
		OpenedAt: inOctober(12).Start(),
	})

	w.log(procedure.StageEntered, procedure.SystemEngine, procedure.Entered{Stage: stage})
	return &w.tasks[len(w.tasks)-1]
}

// agreed records that a user agreed to a task yesterday.
func (w *workplace) agreed(task *record.Task, user string) {
	by := procedure.Actor{User: user, Unit: task.Holder.Unit, Role: task.Holder.Role}
	answer := procedure.Answered{Task: task.ID, Stage: task.Stage, Holder: task.Holder, Answer: procedure.Agree}
	w.log(procedure.TaskAnswered, by, answer).Note = "情况属实"

	task.State = record.TaskDone
	task.Answer = procedure.Agree
	task.ActorUser = user
	task.Seq, task.ClosedAt = w.kase.Seq, new(inOctober(14).Start())
}

// cosign makes the review a co-signing of the street's office and its head, and returns the head's task.
func (w *workplace) cosign() *record.Task {
	w.stage("review").Sign, w.review().Sign = procedure.All, procedure.All
	return w.open("review", streetHead())
}

func (w *workplace) appoint(user, unit string, role procedure.Role) {
	post := record.Post{ID: user + string(role), User: user, Unit: unit, Role: role, From: "2026-01-01"}
	w.posts = append(w.posts, post)
}

// dismiss ends a user's posts as of yesterday.
func (w *workplace) dismiss(user string) {
	for i := range w.posts {
		if w.posts[i].User == user {
			w.posts[i].To = "2026-10-14"
		}
	}
}

// setIntake changes the grant's intake.
func (w *workplace) setIntake(change func(*procedure.Intake)) {
	change(&w.intake)
	w.service.Intakes["grant"] = w.intake
}

// nameParty lets the form name a party, whom every stage excludes.
func (w *workplace) nameParty(party procedure.Party) {
	party.Kind = "payee"
	for i := range w.grant.Stages {
		w.grant.Stages[i].Excludes = []procedure.PartyKind{party.Kind}
	}
	w.setIntake(func(intake *procedure.Intake) {
		intake.Parties = func(context.Context, []byte) ([]procedure.Party, error) {
			return []procedure.Party{party}, nil
		}
	})
}

// as returns the context of a user's request.
func (w *workplace) as(t *testing.T, user string) context.Context {
	t.Helper()
	w.service.Access.InvalidateCache()
	who, err := w.service.Access.Principal(t.Context(), user, access.AnyPost)
	require.NoError(t, err)
	require.NotNil(t, who, "%s holds no post", user)
	return access.NewContext(t.Context(), who)
}

// act sends a user's action on a task, with the same idempotency key each time.
func (w *workplace) act(t *testing.T, user string, task *record.Task, action TaskAction) (*ActionResult, error) {
	t.Helper()
	request, err := json.Marshal(action)
	require.NoError(t, err)
	call := idempotency.Call{User: user, Key: "key", Digest: string(request)}
	return w.service.ActOnTask(w.as(t, user), call, task.ID, action)
}

func agreement() TaskAction { return TaskAction{Action: procedure.ActAnswer, Answer: procedure.Agree} }

func transferTo(target Target) TaskAction {
	return TaskAction{Action: procedure.ActTransfer, Target: &target, Opinion: "请办理"}
}

// refusalCode returns the code of a refusal, or accepted. Any other error ends the test.
func refusalCode(t *testing.T, err error) string {
	t.Helper()
	if refusal := procedure.AsError(err); refusal != nil {
		return refusal.Code
	}
	require.NoError(t, err)
	return accepted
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
	loaded, err := w.service.Load(w.as(t, user), grantNumber)
	require.NoError(t, err)
	return loaded
}

func withForm(form string) func(*workplace) {
	return func(w *workplace) { w.form = json.RawMessage(form) }
}

func withLayout(layout string) func(*workplace) {
	return func(w *workplace) { w.grant.UI = json.RawMessage(layout) }
}

func reviewIsDone(w *workplace)     { w.agreed(w.review(), "li") }
func reviewIsAdded(w *workplace)    { w.review().Added = "before" }
func reviewIsHelpers(w *workplace)  { w.review().Owner = new(streetHead()) }
func grantIsCompleted(w *workplace) { w.kase.State = procedure.Completed }
