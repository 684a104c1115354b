package flowchart

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// sample is a small case for the tables of rules. The clerk sun has filed it. The user li works in the street's
// office, which has the open task of the stage "review".
type sample struct {
	cases.CasePast
	stage *procedure.Stage // "review"
	task  *record.Task     // of that stage
	other *record.Task     // of the street's head in the stage "decide"; it was closed without an answer
}

func newSample() *sample {
	s := &sample{}
	s.Now = casestest.InOctober(15).Start().Add(9 * time.Hour)
	s.Case = record.Case{
		Kind:          "grant",
		State:         procedure.Running,
		Unit:          "bureau",
		Initiator:     "sun",
		InitiatorRole: procedure.DepartmentClerk,
	}
	s.Proc = procedure.Procedure{
		Kind:      "grant",
		Initiator: procedure.DepartmentClerk,
		Schema:    []byte(`{"properties":{"amount":{},"payee":{},"phone":{}}}`),
		UI:        []byte(`{"only":{"phone":["review"]}}`),
		Stages: []procedure.Stage{
			{
				Name:    "review",
				Sign:    procedure.Single,
				Seat:    procedure.Seat{Role: procedure.StreetOffice},
				Options: casestest.Options(),
			},
			{
				Name:    "decide",
				Sign:    procedure.Single,
				Seat:    procedure.Seat{Role: procedure.StreetHead},
				Options: casestest.Options(),
			},
		},
	}
	for _, stage := range s.Proc.Stages {
		s.Loaded.Tasks = append(s.Loaded.Tasks, record.Task{
			ID:       stage.Name,
			Stage:    stage.Name,
			Round:    1,
			State:    record.TaskOpen,
			Sign:     stage.Sign,
			Options:  stage.Options,
			Holder:   procedure.Holder{Unit: "street", Role: stage.Seat.Role},
			OpenedAt: casestest.InOctober(12).Start(),
		})
	}
	s.stage = &s.Proc.Stages[0]
	s.task = &s.Loaded.Tasks[0]
	s.other = &s.Loaded.Tasks[1]
	s.other.State = record.TaskClosed
	asUser("li", "street", procedure.StreetOffice)(s)

	s.Form = []byte(`{"amount":1,"payee":"甲"}`)
	s.Entries = []cases.Entry{{Event: procedure.Event{Seq: 1, Actor: s.Case.Filer(), Fields: s.Form}}}
	return s
}

// sampleRule is the table of one rule.
type sampleRule[T any] struct {
	t      *testing.T
	decide func(*sample) T
	common []func(*sample)
}

// ruleOf returns a table whose rows all begin with the common changes.
func ruleOf[T any](t *testing.T, decide func(*sample) T, common ...func(*sample)) sampleRule[T] {
	return sampleRule[T]{t, decide, common}
}

// gives is one row: it changes a new sample, and checks what the rule decides for it. The row is a subtest with
// its name, so -run can select it.
func (r sampleRule[T]) gives(want T, name string, changes ...func(*sample)) {
	r.t.Helper()
	r.t.Run(name, func(t *testing.T) {
		t.Helper()
		s := newSample()
		for _, change := range slices.Concat(r.common, changes) {
			change(s)
		}

		assert.Equal(t, want, r.decide(s))
	})
}

func eventWithData(t *testing.T, kind procedure.EventType, payload any) procedure.Event {
	t.Helper()
	data, err := json.Marshal(payload)
	require.NoError(t, err)
	return procedure.Event{Type: kind, Data: data}
}

func asUser(id, unit string, role procedure.Role) func(*sample) {
	return func(s *sample) {
		post := record.Post{Unit: unit, Role: role}
		s.Who = &access.Principal{
			User:     record.User{ID: id},
			Active:   post,
			Posts:    []record.Post{post},
			District: "district",
		}
	}
}

func (s *sample) agree(t *record.Task, user string) {
	t.State = record.TaskDone
	t.Answer = procedure.Agree
	t.ActorUser = user
	t.Seq = int64(len(s.Progress.Answers) + 2)
	var answer procedure.TaskAnswer
	answer.Task, answer.Seq = t.ID, t.Seq
	answer.Actor = procedure.Actor{User: user, Unit: t.Holder.Unit, Role: t.Holder.Role}
	s.Progress.Answers = append(s.Progress.Answers, answer)
}

func officeAgreed(s *sample) { s.agree(s.task, "li") }

func taskOfSigner(s *sample) { s.task.Added = "before" }

// noonOf returns noon of a day of October 2026.
func noonOf(day int) time.Time { return casestest.InOctober(day).Start().Add(12 * time.Hour) }
