package money

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

func sampleProcedure() procedure.Procedure {
	approval := func(name string) procedure.Stage {
		return procedure.Stage{
			Name:    name,
			Seat:    procedure.Seat{Role: procedure.StreetHead},
			Editing: procedure.Editing{Writes: []string{"sum"}},
			Options: []procedure.Option{
				{Answer: procedure.Agree, Effect: procedure.Forward},
				{Answer: procedure.Object, Effect: procedure.Stop},
			},
		}
	}

	p := procedure.Procedure{
		Initiator: procedure.CommunityDirector,
		Schema:    json.RawMessage(`{}`),
		Stages: []procedure.Stage{
			{Name: "work"},
			approval("first"),
			approval("last"),
			{Name: "pay", Options: []procedure.Option{{Answer: procedure.Paid}}},
		},
		FieldRules: procedure.FieldRules{
			Amounts:       []string{"sum", "total"},
			Payees:        []string{"account"},
			MoneyInputs:   []string{"rows"},
			AmountSources: map[string][]string{"total": {"rows"}},
		},
	}

	p.Definition = "sample"
	return p
}

func person(user string) procedure.Actor {
	return procedure.Actor{User: user, Name: user, Role: procedure.StreetOffice}
}

func event(kind procedure.EventType, user string, payload any, form string) procedure.Event {
	e := procedure.NewEvent(kind, time.Time{}, person(user), "", payload)
	e.Fields = json.RawMessage(form)
	return e
}

func answer(user, stage, form string) procedure.Event {
	return event(procedure.TaskAnswered, user, procedure.Answered{
		Task:   stage,
		Stage:  stage,
		Answer: procedure.Agree,
		Amends: &procedure.Amends{},
	}, form)
}

// filed returns the events of a case that the user "filer" has filed with a form.
func filed(form string, later ...procedure.Event) []procedure.Event {
	events := append([]procedure.Event{event(procedure.CaseStarted, "filer", nil, form)}, later...)
	for i := range events {
		events[i].Seq = int64(i + 1)
	}
	return events
}

const linkedNumber = "XW-1"

// linkedCase returns the events with which a linked case opens and is completed.
func linkedCase(key string) (opened, ended procedure.Event) {
	child := procedure.Child{Key: key, Case: linkedNumber}
	opened = event(procedure.ChildOpened, "filer", child, "")
	child.Outcome = &procedure.Outcome{State: procedure.Completed}
	return opened, event(procedure.ChildEnded, "", child, "")
}

const five, nine = `{"sum":500}`, `{"sum":900}`

func TestWhoIsRecusedAsAnAuthor(t *testing.T) {
	t.Parallel()
	drafted := answer("a", "work", nine)
	drafted.Actor.For, drafted.Actor.Preparer = "b", "c"
	proposed := event(procedure.CorrectionProposed, "a", nil, "")
	confirmed := event(procedure.CaseCorrected, "b", procedure.Corrected{Proposal: 2}, nine)
	for name, c := range map[string]struct {
		events []procedure.Event
		want   string
	}{
		"an answer leaves the amount": {filed(five, answer("a", "work", five)), "filer"},
		"it changes the amount":       {filed(five, answer("a", "work", nine)), "a"},
		"it adds a payee":             {filed(five, answer("a", "work", `{"sum":500,"account":"1"}`)), "a filer"},
		"for somebody, from a draft":  {filed(five, drafted), "a b c"},
		"a confirmed correction":      {filed(five, proposed, confirmed), "a"},
		"an approver lowers it":       {filed(nine, answer("a", "first", five)), "filer"},
		"an approver raises it":       {filed(five, answer("a", "first", nine)), "a filer"},
		"he is asked again":           {filed(five, answer("a", "last", nine)), "filer"},
		"a table gains a row":         {filed(`{"rows":[1]}`, answer("a", "work", `{"rows":[1,2]}`)), "a filer"},
	} {
		p := sampleProcedure()
		var recused []string
		for _, a := range Read(p, c.events).Authors {
			if a.IsRecusedFrom(p, p.Stages[2]) {
				recused = append(recused, a.Users()...)
			}
		}
		slices.Sort(recused)
		require.Equal(t, c.want, strings.Join(recused, " "), name)
	}
}

func TestDoubtsAboutAPayment(t *testing.T) {
	t.Parallel()
	const computed, account = `{"rows":[1],"total":500}`, `{"sum":500,"account":"1"}`
	approved, redirected := answer("head", "first", ""), answer("a", "work", `{"sum":500,"account":"2"}`)

	raised, swapped := answer("a", "last", nine), answer("a", "last", `{"sum":500,"account":"2"}`)
	opened, ended := linkedCase("vote-1")
	joined, left := linkedCase(linkedNumber)
	for name, test := range map[string]struct {
		events []procedure.Event
		want   string
	}{
		"approved":      {filed(five, approved), ""},
		"by its author": {filed(five, answer("filer", "first", "")), CodeUnapproved},
		"and taken back": {
			filed(five, approved, event(procedure.TaskReopened, "head", procedure.Tasked{Task: "first"}, "")),
			CodeUnapproved,
		},
		"by an added signer": {
			filed(five,
				event(procedure.TaskOpened, "a", procedure.Opened{Task: "first", Added: "before"}, ""), approved),
			CodeUnapproved,
		},
		"raised afterwards":       {filed(five, approved, answer("a", "work", nine)), CodeAboveApproval},
		"approved by the payer":   {filed(five, answer("payer", "first", "")), CodeOwnApproval},
		"and by another":          {filed(five, approved, answer("payer", "last", "")), ""},
		"lowered by the payer":    {filed(nine, approved, answer("payer", "last", five)), CodeOwnApproval},
		"before another approves": {filed(nine, answer("payer", "first", five), answer("head", "last", "")), ""},
		"raised by its formula":   {filed(computed, approved, answer("a", "work", `{"rows":[1],"total":900}`)), ""},
		"raised by its source": {
			filed(computed, approved, answer("a", "work", `{"rows":[2],"total":900}`)),
			CodeAboveApproval,
		},
		"a new account":            {filed(account, approved, redirected), CodeNewPayee},
		"after an empty one":       {filed(account, approved, answer("a", "work", five), redirected), CodeNewPayee},
		"that its author approves": {filed(account, approved, redirected, answer("a", "last", "")), CodeNewPayee},
		"that another approves":    {filed(account, approved, redirected, answer("head", "last", "")), ""},

		"raised by its only approver": {filed(five, raised), CodeUnapproved},
		"who is asked again":          {filed(five, raised, answer("a", "last", "")), CodeUnapproved},
		"raised by the last approver": {filed(five, approved, raised), CodeAboveApproval},
		"through its source": {
			filed(computed, approved, answer("a", "last", `{"rows":[2],"total":900}`)),
			CodeAboveApproval,
		},
		"raised by the first approver": {filed(five, answer("a", "first", nine), answer("head", "last", "")), ""},
		"lowered through its source":   {filed(computed, answer("a", "last", `{"rows":[2],"total":100}`)), ""},
		"first set by the approver":    {filed(`{}`, answer("a", "last", account)), ""},
		"the last approver's account":  {filed(account, approved, swapped), CodeNewPayee},
		"the only approver's account":  {filed(account, swapped), CodeNewPayee},
		"approved by a linked case":    {filed(five, opened, ended), ""},
		"raised while that runs": {
			filed(five, opened, answer("a", "work", nine), ended, answer("a", "work", nine)),
			CodeAboveApproval,
		},
		"a case that somebody has added": {filed(five, joined, left), CodeUnapproved},
	} {
		p := sampleProcedure()
		doubts := NewPayment(p, hook.Intake{}, test.events, p.Stages[3],
			procedure.Set{}, person("payer"), nil).Doubts()
		require.Equal(t, test.want,
			strings.Join(slicex.Map(doubts, func(f procedure.Finding) string { return f.Code }), " "), name)
	}
}

func TestADoubtQuotesNoHiddenAmount(t *testing.T) {
	t.Parallel()
	p := sampleProcedure()
	payment := NewPayment(p, hook.Intake{}, filed(five), p.Stages[3],
		procedure.Set{}, person("payer"), json.RawMessage(nine))
	require.Contains(t, payment.Doubts()[0].Message, "9.00")
	payment.Hidden = []string{"sum"}
	require.NotContains(t, payment.Doubts()[0].Message, "9.00")
}

func TestWhichPaymentIsAnAdvance(t *testing.T) {
	t.Parallel()
	paid := event(procedure.TaskAnswered, "payer", procedure.Answered{Stage: "pay", Answer: procedure.Paid}, "")
	approved := answer("head", "first", "")
	opened, ended := linkedCase("vote-1")
	for name, c := range map[string]struct {
		events []procedure.Event
		want   bool
	}{
		"before the approval":        {filed(five, paid, approved, paid), true},
		"after it":                   {filed(five, approved, paid), false},
		"without an amount":          {filed(`{}`, approved, paid), false},
		"after a linked case":        {filed(five, opened, ended, paid), false},
		"after the payer's consent":  {filed(five, answer("payer", "first", ""), paid), true},
		"after the author's consent": {filed(five, answer("head", "work", nine), approved, paid), true},
	} {
		require.Equal(t, c.want, Read(sampleProcedure(), c.events).Advance != nil, name)
	}
}
