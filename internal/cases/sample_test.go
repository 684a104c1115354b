package cases

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// sample is a small case for the tables of rules. The clerk sun has filed it. The user li works in the street's
// office, which has the open task of the stage "review".
type sample struct {
	CasePast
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
	s.Entries = []Entry{{Event: procedure.Event{Seq: 1, Actor: s.Case.Filer(), Fields: s.Form}}}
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

// codeOrNone returns the code of a refusal, or "" if there is none.
func codeOrNone(no *procedure.Error) string {
	if no == nil {
		return ""
	}
	return no.Code
}

func joinTaskIDs(tasks []record.Task) string {
	return strings.Join(slicex.Map(tasks, func(t record.Task) string { return t.ID }), " ")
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

func asFiler(s *sample)           { asUser("sun", "bureau", procedure.DepartmentClerk)(s) }
func asFilersColleague(s *sample) { asUser("qian", "bureau", procedure.DepartmentClerk)(s) }
func asHead(s *sample)            { asUser("zhao", "street", procedure.StreetHead)(s) }
func asAuditor(s *sample)         { asUser("zhou", "district", procedure.Auditor)(s) }
func asOperator(s *sample)        { asUser("feng", "district", procedure.Operator)(s) }
func asOutsider(s *sample)        { asUser("wu", "elsewhere", procedure.StreetOffice)(s) }

// asDeputy replaces the user by an outsider who represents him.
func asDeputy(s *sample) {
	absent := access.Delegated{Delegation: record.Delegation{From: s.Who.User.ID}, Posts: s.Who.Posts}
	asOutsider(s)
	s.Who.Represents = []access.Delegated{absent}
}

func asSystem(scopes ...string) func(*sample) {
	return func(s *sample) {
		account := record.ServiceAccount{Code: "hotline", Scopes: scopes, Kinds: []procedure.Kind{s.Proc.Kind}}
		asUser(account.User(), "bureau", procedure.Service)(s)
		s.Who.Service = &account
	}
}

// userIsParty names the present user in the form, as a party whom the review excludes.
func userIsParty(s *sample) {
	s.Parties = []procedure.Party{{Kind: "payee", User: s.Who.User.ID}}
	s.stage.Excludes = []procedure.PartyKind{"payee"}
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
func headAgreed(s *sample)   { s.agree(s.other, "zhao") }
func taskOfSigner(s *sample) { s.task.Added = "before" }
func taskOfHelper(s *sample) { s.task.Owner = &s.other.Holder }

func taskHandedOn(s *sample) {
	s.task.Seat = &procedure.Holder{Unit: "next street", Role: procedure.StreetOffice}
}

func taskReopened(s *sample) { s.task.State = record.TaskOpen }
func ofDefinition(s *sample) { s.Proc.Definition = "digest" }
func caseEnded(s *sample)    { s.Case.State = procedure.Completed }

func answerIs(answer procedure.Answer) func(*sample) {
	return func(s *sample) { s.task.Answer = answer }
}

func stageAsks(field string) func(*sample) {
	return func(s *sample) { s.stage.EditsForm, s.stage.Asks = true, []string{field} }
}

func caseIs(state procedure.CaseState) func(*sample) {
	return func(s *sample) { s.Case.State = state }
}

// noonOf returns noon of a day of October 2026.
func noonOf(day int) time.Time { return casestest.InOctober(day).Start().Add(12 * time.Hour) }
