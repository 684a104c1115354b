package jsonlike_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

func TestSQLite(t *testing.T) {
	t.Parallel()
	storetest.Suite(t, storetest.SQLiteCopies(t), suite)
}

func TestPostgres(t *testing.T) {
	t.Parallel()
	storetest.Suite(t, pgtest.Copies(t, store.Migrate), suite)
}

var suite = map[string]func(*testing.T, storetest.Bundle){
	"Patterns":        testPatterns,
	"LatenessDerived": testLatenessDerived,
	"Indexes":         testIndexes,
}

// example is a pattern with a value that matches it and one that does not. A constant is given as literal, and the
// result of a function as argument.
type example struct {
	literal, argument string
	match, other      any
}

func (e example) finds(t *testing.T, b storetest.Bundle, value any) bool {
	t.Helper()
	text, err := db.Encode(value)
	require.NoError(t, err)

	if e.literal != "" {
		return storetest.Like(t, b, text, e.literal)
	}
	return storetest.Like(t, b, text, "$2", e.argument)
}

// examples are keyed by the name of the pattern, which may be followed by a slash and what is special about the row.
var examples = map[string]example{
	"CaseSuspended": {
		literal: jsonlike.CaseSuspended,
		match:   record.Case{Suspended: &procedure.Suspension{}},
		other:   record.Case{Title: `"suspended":{`},
	},
	"CaseWasLate": {
		literal: jsonlike.CaseWasLate,
		match:   record.Case{WasLate: true},
		other:   record.Case{},
	},
	"CaseHeld": {
		literal: jsonlike.CaseHeld,
		match:   record.Case{Correction: &procedure.PendingCorrection{Holds: true}},
		other:   record.Case{Correction: &procedure.PendingCorrection{}},
	},
	"SettlementDisputed": {
		literal: jsonlike.SettlementDisputed,
		match:   record.Settlement{Dispute: &record.SettlementDispute{}},
		other:   record.Settlement{Note: `"dispute":{`},
	},
	"TaskLapsed": {
		literal: jsonlike.TaskLapsed,
		match:   record.Task{Lapsed: 1},
		other:   record.Task{},
	},
	"TaskUnmanned": {
		literal: jsonlike.TaskUnmanned,
		match:   record.Task{Unmanned: true},
		other:   record.Task{},
	},
	"TaskAllRecused": {
		literal: jsonlike.TaskAllRecused,
		match:   record.Task{AllRecused: true},
		other:   record.Task{Recused: &procedure.Recused{}},
	},
	"TaskWithRecusal/one holder": {
		literal: jsonlike.TaskWithRecusal,
		match:   record.Task{Recused: &procedure.Recused{}},
		other:   record.Task{},
	},
	"TaskWithRecusal/all holders": {
		literal: jsonlike.TaskWithRecusal,
		match:   record.Task{AllRecused: true},
		other:   record.Task{Unmanned: true},
	},
	"TaskWithoutPost": {
		literal: jsonlike.TaskWithoutPost,
		match:   record.Task{Holder: procedure.NoPost("XW", procedure.StreetFinance)},
		other:   record.Task{Holder: procedure.Holder{Unit: "XW-01", Role: procedure.StreetFinance}},
	},
	"TaskOfFailedChild": {
		literal: jsonlike.TaskOfFailedChild,
		match:   record.Task{Stage: "vote" + procedure.ChildFailedSuffix},
		other:   record.Task{Stage: "vote" + procedure.ChildFailedSuffix + "-again"},
	},
	"OptionPays": {
		literal: jsonlike.OptionPays,
		match:   []procedure.Option{{Pays: true}},
		other:   []procedure.Option{{}},
	},
	"OptionPaid": {
		literal: jsonlike.OptionPaid,
		match:   []procedure.Option{{Answer: procedure.Paid}},
		other:   []procedure.Option{{Answer: procedure.Agree}},
	},
	"TaskBackdated": {
		literal: jsonlike.TaskBackdated,
		match:   record.Task{HappenedOn: calendar.DateOf(time.Unix(0, 0))},
		other:   record.Task{},
	},
	"TaskReturned": {
		literal: jsonlike.TaskReturned,
		match:   record.Task{ReturnedAt: &time.Time{}},
		other:   record.Task{},
	},
	"OptionForResident": {
		literal: jsonlike.OptionForResident,
		match:   []procedure.Option{{}, {Resident: "满意"}},
		other:   []procedure.Option{{}},
	},
	"TaskOfStage": {
		argument: jsonlike.TaskOfStage("review"),
		match:    record.Task{Stage: "review"},
		other:    record.Task{Stage: "review2"},
	},
	"TaskOfStage/escaped in JSON": {
		argument: jsonlike.TaskOfStage("a&b"),
		match:    record.Task{Stage: "a&b"},
		other:    record.Task{Stage: "a<b"},
	},
	"DeadlineStopped": {
		literal: jsonlike.DeadlineStopped,
		match:   record.Deadline{State: "stopped"},
		other:   record.Deadline{State: "paused"},
	},
	"WaitOutside": {
		literal: jsonlike.WaitOutside,
		match:   record.Wait{Outside: true},
		other:   record.Wait{},
	},
	"WaitWithCode": {
		argument: jsonlike.WaitWithCode("notice"),
		match:    record.Wait{What: "notice"},
		other:    record.Wait{What: "notice-2"},
	},
	"WaitWithCode/prefix": {
		argument: jsonlike.WaitWithCode("notice*"),
		match:    record.Wait{What: "notice-2"},
		other:    record.Wait{What: "second-notice"},
	},
	"NoticeCorrects": {
		literal: jsonlike.NoticeCorrects,
		match:   record.Notice{Corrects: "n1"},
		other:   record.Notice{CorrectedBy: []string{"n1"}},
	},
	"NoticeCorrectedBy": {
		literal: strings.Replace(jsonlike.NoticeCorrectedBy, "notices.id", "'n2'", 1),
		match:   record.Notice{CorrectedBy: []string{"n1", "n2"}},
		other:   record.Notice{ID: "n2", CorrectedBy: []string{"n21"}},
	},
	"CommandDoubted": {
		literal: jsonlike.CommandDoubted,
		match:   record.Command{Warnings: []procedure.Finding{{}, {Doubt: true}}},
		other:   record.Command{Warnings: []procedure.Finding{{}}},
	},
	"CommandAmends": {
		argument: jsonlike.CommandAmends(),
		match:    record.Command{Command: procedure.Command{Amended: &procedure.Amended{}}},
		other:    record.Command{},
	},
	"CommandFiles": {
		argument: jsonlike.CommandFiles("election"),
		match:    record.Command{Filing: &procedure.Filing{Kind: "election"}},
		other:    record.Command{Filing: &procedure.Filing{Kind: "election-void"}},
	},
	"ActorIsDeputy": {
		literal: jsonlike.ActorIsDeputy,
		match:   procedure.Actor{User: "li", For: "wang"},
		other:   procedure.Actor{User: "li", Name: `"for":`},
	},
	"ActorRepresents": {
		argument: jsonlike.ActorRepresents("li", "wang"),
		match:    procedure.Actor{User: "li", For: "wang"},
		other:    procedure.Actor{User: "wang", For: "li"},
	},
	"ActorIsOperator": {
		literal: jsonlike.ActorIsOperator,
		match:   procedure.Actor{Role: procedure.Operator},
		other:   procedure.Actor{User: string(procedure.Operator), Role: procedure.StreetFinance},
	},
	"ActorIsService": {
		literal: jsonlike.ActorIsService,
		match:   procedure.Actor{Role: procedure.Service},
		other:   procedure.Actor{User: "service", Role: procedure.StreetFinance},
	},
	"EventWithFile": {
		argument: jsonlike.EventWithFile("f2"),
		match:    procedure.Event{Files: []string{"f1", "f2"}}.Files,
		other:    procedure.Event{Files: []string{"f1"}}.Files,
	},
	"DraftWithFile": {
		literal: strings.Replace(jsonlike.DraftWithFile, "attachments.id", "'f2'", 1),
		match:   record.Draft{Files: []string{"f1", "f2"}}.Files,
		other:   record.Draft{Files: []string{"f1"}}.Files,
	},
	"FormNamesUnit": {
		argument: jsonlike.FormNamesUnit("XW-01"),
		match:    map[string]any{"streets": []string{"XW-02", "XW-01"}},
		other:    map[string]any{"community": "XW-01-03"},
	},
	"ProposalOfRules": {
		argument: jsonlike.ProposalOfRules(),
		match:    record.Watched{Rules: &record.RuleVersion{}},
		other:    record.Watched{User: "rules"},
	},
	"ChoiceWithURL": {
		literal: jsonlike.ChoiceWithURL,
		match:   notify.Choice{URL: "https://example.org"},
		other:   notify.Choice{},
	},
	"ChoiceWithSecret": {
		literal: jsonlike.ChoiceWithSecret,
		match:   notify.Choice{Secret: "s"},
		other:   notify.Choice{},
	},
	"ChoiceWithAddress": {
		literal: jsonlike.ChoiceWithAddress,
		match:   notify.Choice{Address: "clerk@example.org"},
		other:   notify.Choice{},
	},
	"ChoiceWithPhone": {
		literal: jsonlike.ChoiceWithPhone,
		match:   notify.Choice{Phone: "13800000000"},
		other:   notify.Choice{},
	},
}

func testPatterns(t *testing.T, b storetest.Bundle) {
	for name, e := range examples {
		t.Run(name, func(t *testing.T) {
			require.True(t, e.finds(t, b, e.match), "the pattern misses its field")
			require.False(t, e.finds(t, b, e.other), "the pattern matches another value")
		})
	}
}

// The field is the store's own, so the store has to write the value that matches. An earlier release wrote a
// record.Case without it.
func testLatenessDerived(t *testing.T, b storetest.Bundle) {
	storetest.AppendAll(t, b, storetest.Full("XW-ZR-2026-001"))
	bodies := storetest.QueryRows(t, b.Raw(t), "SELECT body FROM cases")
	require.Len(t, bodies, 1)
	require.True(t, storetest.Like(t, b, bodies[0], jsonlike.CaseLatenessDerived))

	former, err := db.Decode[record.Case](bodies[0])
	require.NoError(t, err)
	require.False(t, example{literal: jsonlike.CaseLatenessDerived}.finds(t, b, former))
}

func testIndexes(t *testing.T, b storetest.Bundle) {
	for index, pattern := range map[string]string{
		"cases_suspended":        jsonlike.CaseSuspended,
		"cases_held":             jsonlike.CaseHeld,
		"cases_without_lateness": jsonlike.CaseLatenessDerived,
		"tasks_undated":          jsonlike.TaskLapsed,
		"tasks_unmanned":         jsonlike.TaskUnmanned,
		"tasks_recused":          jsonlike.TaskWithRecusal,
		"tasks_without_post":     jsonlike.TaskWithoutPost,
		"tasks_failed_child":     jsonlike.TaskOfFailedChild,
		"tasks_paying":           jsonlike.OptionPays,
		"tasks_returned":         jsonlike.TaskReturned,
		"deadlines_unstopped":    jsonlike.DeadlineStopped,
		"commands_doubted":       jsonlike.CommandDoubted,
		"events_of_services":     jsonlike.ActorIsService,
	} {
		require.Contains(t, storetest.IndexDefinition(t, b, index), pattern)
	}
}
