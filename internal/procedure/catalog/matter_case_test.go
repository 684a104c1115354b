package catalog

import (
	"context"
	"encoding/json"
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// This file has the stored case on which matter_test.go plays its changes.

const playedNumber = "XW-001"

// object is a form, or a part of one.
type object = map[string]any

// playedCase is one case with all that the server has stored about it. It implements the reads that a matter needs.
type playedCase struct {
	Reads

	t      *testing.T
	kind   procedure.Kind
	state  procedure.CaseState
	form   object
	events []procedure.Event
	today  calendar.Date
	book   *purchases.ContractBook
	ruling *playedCase // a case that judges this one

	entered  []string
	leftOn   map[string]calendar.Date
	closedOn calendar.Date
}

func newPlayedCase(t *testing.T, kind procedure.Kind, form object) *playedCase {
	c := &playedCase{
		t:      t,
		kind:   kind,
		state:  procedure.Running,
		form:   maps.Clone(form),
		leftOn: map[string]calendar.Date{},
	}
	return c.on("2027-03-01")
}

// on sets the day of the events that follow.
func (c *playedCase) on(day string) *playedCase {
	var err error
	c.today, err = calendar.ParseDate(day)
	require.NoError(c.t, err)
	return c
}

// set changes the form in force, as an answer or a correction does.
func (c *playedCase) set(fields object) *playedCase {
	maps.Copy(c.form, fields)
	return c
}

func (c *playedCase) enter(stage string) *playedCase {
	c.entered = append(c.entered, stage)
	delete(c.leftOn, stage)
	return c.record(procedure.StageEntered, procedure.Entered{Stage: stage}, nil)
}

// pass enters a stage, and submits it with the fields.
func (c *playedCase) pass(stage string, fields object) *playedCase {
	c.enter(stage).set(fields)
	c.leftOn[stage] = c.today
	return c.record(procedure.StageLeft, procedure.Left{Stage: stage, Answer: procedure.Submit}, nil)
}

// post publishes a notice that states the facts.
func (c *playedCase) post(notice procedure.Posted, facts any) *playedCase {
	return c.record(procedure.NoticePosted, notice, procedure.NoticeRecord{Facts: c.encode(facts)})
}

func (c *playedCase) withdraw() *playedCase {
	c.state, c.closedOn = procedure.Withdrawn, c.today
	return c
}

// terminateContract ends the contract in the ledger only. The case learns of that later.
func (c *playedCase) terminateContract() *playedCase {
	c.book = &purchases.ContractBook{TerminatedOn: c.today}
	return c
}

func (c *playedCase) record(what procedure.EventType, payload, fields any) *playedCase {
	e := procedure.Event{
		Case: playedNumber,
		Seq:  int64(len(c.events) + 1),
		Type: what,
		At:   c.today.Start(),
		Data: c.encode(payload),
	}
	if fields != nil {
		e.Fields = c.encode(fields)
	}

	c.events = append(c.events, e)
	return c
}

func (c *playedCase) encode(value any) json.RawMessage {
	raw, err := json.Marshal(value)
	require.NoError(c.t, err)
	return raw
}

// readHead returns the line and the facts at the top of the case's page, each fact as "|title text|".
func (c *playedCase) readHead() string {
	p, _ := Find(c.kind)
	source, err := p.ReadMatterSource(c.encode(c.form), func(code string) string { return code + "社区" })
	require.NoError(c.t, err)
	source.Case, source.Applicant = playedNumber, "湖滨街道"
	source.Entered, source.LeftOn = c.entered, c.leftOn
	source.ClosedOn = c.closedOn

	matter, err := Intakes(c)[c.kind].Matter(c.t.Context(), source)
	require.NoError(c.t, err)

	parts := []string{matter.Line}
	for _, fact := range matter.Facts {
		parts = append(parts, fact.Title+" "+fact.Text)
	}
	return strings.Join(parts, "|") + "|"
}

func (c *playedCase) Filed(_ context.Context, number string) (*procedure.Filed, error) {
	return &procedure.Filed{Number: number, Kind: c.kind, State: c.state, Form: c.encode(c.form)}, nil
}

func (*playedCase) Mentioning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	return nil, nil
}

func (c *playedCase) RulingsIn(ctx context.Context, _ string) (elections.Rulings, error) {
	if c.ruling == nil {
		return nil, nil
	}
	filed, _ := c.ruling.Filed(ctx, "XW-002")
	ruling, err := elections.ReadRuling(*filed, c.ruling.events)
	return elections.Rulings{ruling}, err
}

func (c *playedCase) Events(_ context.Context, _ string, _ int64, _ int) ([]procedure.Event, error) {
	return c.events, nil
}

func (c *playedCase) ContractBook(context.Context, string) (*purchases.ContractBook, error) {
	return c.book, nil
}

func (*playedCase) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}
