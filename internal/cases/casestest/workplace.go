package casestest

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/clock"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
)

const (
	// GrantNumber is the number of the case of a Workplace.
	GrantNumber = "G-1"

	// Accepted is the code of no refusal.
	Accepted = ""
)

// Workplace is a district with one case in memory. The bureau's clerk sun has applied for a grant. The street's office
// (li) has the open task of the stage "review", and the street's head (zhao) would decide afterwards. It is Thursday,
// 15 October 2026.
type Workplace struct {
	Access  *access.Directory
	Intakes map[procedure.Kind]hook.Intake
	Now     time.Time

	Grant     procedure.Procedure
	Intake    hook.Intake
	Case      record.Case
	Tasks     []record.Task
	Form      json.RawMessage
	Events    []procedure.Event
	Files     []record.Attachment
	Deadlines []record.Deadline

	Units    record.Tree
	Posts    []record.Post
	Disabled []string // logins
	Controls []record.Control

	Effects         schedule.Effects // of any correction
	SimulationError error

	EngineError error            // with which the engine answers every command
	Sent        []record.Command // to the engine
	Stored      map[string]record.Command
	Drafts      []record.Command
	Settlement  *record.Settlement
	IsDebtless  bool
}

// NewWorkplace returns a Workplace as its comment describes it.
func NewWorkplace() *Workplace {
	w := &Workplace{
		Now:    InOctober(15).Start().Add(9 * time.Hour),
		Form:   json.RawMessage(`{"amount":200000,"phone":"5550100"}`),
		Stored: map[string]record.Command{},
		Units: record.TreeOf([]record.Unit{
			{Code: "district", Level: procedure.District, Path: "/district/"},
			{Code: "bureau", Level: procedure.Department, District: "district", Path: "/district/bureau/"},
			{Code: "street", Level: procedure.Street, District: "district", Path: "/district/street/"},
		}),
	}
	w.Grant = procedure.Procedure{
		Kind:      "grant",
		Initiator: procedure.DepartmentClerk,
		Schema:    []byte(`{"properties":{"amount":{},"phone":{}}}`),
		UI:        []byte(`{}`),
		Stages: []procedure.Stage{
			StageOf("review", procedure.StreetOffice),
			StageOf("decide", procedure.StreetHead),
		},
	}
	w.Case = record.Case{
		Number:        GrantNumber,
		Kind:          "grant",
		State:         procedure.Running,
		District:      "district",
		Unit:          "bureau",
		Initiator:     "sun",
		InitiatorRole: procedure.DepartmentClerk,
		StartedAt:     InOctober(12).Start(),
	}
	w.Tasks = make([]record.Task, 0, 8) // so that pointers to tasks stay valid
	w.Log(procedure.CaseStarted, w.Case.Filer(), procedure.Started{Filing: procedure.Filing{Initiator: w.Case.Filer()}})
	w.Open("review", StreetOffice())

	w.Appoint("sun", "bureau", procedure.DepartmentClerk)
	w.Appoint("li", "street", procedure.StreetOffice)
	w.Appoint("zhao", "street", procedure.StreetHead)

	w.Intakes = map[procedure.Kind]hook.Intake{"grant": {}}
	accounts := workplaceAccounts{w: w}
	w.Access = &access.Directory{Reader: accounts, Controls: accounts, Catalog: w.Catalog, Clock: w.Clock()}
	return w
}

// Catalog returns the grant as the only procedure.
func (w *Workplace) Catalog() []procedure.Procedure { return []procedure.Procedure{w.Grant} }

// Clock returns a clock that shows w.Now.
func (w *Workplace) Clock() clock.Clock {
	return clock.Clock{
		Engine:  func() time.Time { return w.Now },
		Mapping: func() procedure.Clock { return procedure.Clock{} },
	}
}

// InOctober returns a day of October 2026.
func InOctober(day int) calendar.Date { return calendar.Date{Year: 2026, Month: 10, Day: day} }

// StageOf returns a stage that one post answers.
func StageOf(name string, role procedure.Role) procedure.Stage {
	return procedure.Stage{
		Name:    name,
		Title:   name,
		Sign:    procedure.Single,
		Seat:    procedure.Seat{Role: role},
		Options: Options(),
	}
}

// StreetOffice returns the post of li.
func StreetOffice() procedure.Holder {
	return procedure.Holder{Unit: "street", Role: procedure.StreetOffice}
}

// StreetHead returns the post of zhao.
func StreetHead() procedure.Holder {
	return procedure.Holder{Unit: "street", Role: procedure.StreetHead}
}

// Stage returns a stage of the grant.
func (w *Workplace) Stage(name string) *procedure.Stage {
	return &w.Grant.Stages[slices.IndexFunc(w.Grant.Stages, func(s procedure.Stage) bool { return s.Name == name })]
}

// Review returns the task that is open at first.
func (w *Workplace) Review() *record.Task { return &w.Tasks[0] }

// Log adds an event of yesterday to the case.
func (w *Workplace) Log(kind procedure.EventType, by procedure.Actor, payload any) *procedure.Event {
	w.Case.Seq++
	event := procedure.NewEvent(kind, InOctober(14).Start(), by, "", payload)
	event.Seq = w.Case.Seq
	w.Events = append(w.Events, event)
	return &w.Events[len(w.Events)-1]
}

// Open adds an open task.
func (w *Workplace) Open(stage string, holder procedure.Holder) *record.Task {
	declared, _ := w.Grant.Stage(stage)
	w.Tasks = append(w.Tasks, record.Task{
		ID:       fmt.Sprintf("%s.%d", GrantNumber, len(w.Tasks)+1),
		Case:     GrantNumber,
		Kind:     "grant",
		Stage:    stage,
		Title:    stage,
		Round:    1,
		State:    record.TaskOpen,
		Sign:     declared.Sign,
		Options:  declared.Options,
		Holder:   holder,
		OpenedAt: InOctober(12).Start(),
	})

	w.Log(procedure.StageEntered, procedure.SystemEngine, procedure.Entered{Stage: stage})
	return &w.Tasks[len(w.Tasks)-1]
}

// Agreed records that a user agreed to a task yesterday.
func (w *Workplace) Agreed(task *record.Task, user string) {
	by := procedure.Actor{User: user, Unit: task.Holder.Unit, Role: task.Holder.Role}
	answer := procedure.Answered{Task: task.ID, Stage: task.Stage, Holder: task.Holder, Answer: procedure.Agree}
	w.Log(procedure.TaskAnswered, by, answer).Note = "情况属实"

	task.State = record.TaskDone
	task.Answer = procedure.Agree
	task.ActorUser = user
	task.Seq, task.ClosedAt = w.Case.Seq, new(InOctober(14).Start())
}

// Cosign makes the review a co-signing of the street's office and its head, and returns the head's task.
func (w *Workplace) Cosign() *record.Task {
	w.Stage("review").Sign, w.Review().Sign = procedure.All, procedure.All
	return w.Open("review", StreetHead())
}

// Appoint gives a user a post.
func (w *Workplace) Appoint(user, unit string, role procedure.Role) {
	post := record.Post{ID: user + string(role), User: user, Unit: unit, Role: role, From: "2026-01-01"}
	w.Posts = append(w.Posts, post)
}

// Dismiss ends a user's posts as of yesterday.
func (w *Workplace) Dismiss(user string) {
	for i := range w.Posts {
		if w.Posts[i].User == user {
			w.Posts[i].To = "2026-10-14"
		}
	}
}

// SetIntake changes the grant's intake.
func (w *Workplace) SetIntake(change func(*hook.Intake)) {
	change(&w.Intake)
	w.Intakes["grant"] = w.Intake
}

// NameParty lets the form name a party, whom every stage excludes.
func (w *Workplace) NameParty(party procedure.Party) {
	party.Kind = "payee"
	for i := range w.Grant.Stages {
		w.Grant.Stages[i].Excludes = []procedure.PartyKind{party.Kind}
	}
	w.SetIntake(func(intake *hook.Intake) {
		intake.Parties = func(context.Context, []byte) ([]procedure.Party, error) {
			return []procedure.Party{party}, nil
		}
	})
}

// As returns the context of a user's request.
func (w *Workplace) As(t *testing.T, user string) context.Context {
	t.Helper()
	w.Access.InvalidateCache()
	who, err := w.Access.Principal(t.Context(), user, access.AnyPost)
	require.NoError(t, err)
	require.NotNil(t, who, "%s holds no post", user)
	return access.NewContext(t.Context(), who)
}

// RefusalCode returns the code of a refusal, or Accepted. Any other error ends the test.
func RefusalCode(t *testing.T, err error) string {
	t.Helper()
	if refusal := procedure.AsError(err); refusal != nil {
		return refusal.Code
	}
	require.NoError(t, err)
	return Accepted
}
