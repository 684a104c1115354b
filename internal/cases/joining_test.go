package cases

import (
	"context"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

func TestWhoSeparatesAJoinedCase(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		actions := s.WithSnapshot().separateActions()
		return len(actions) == 1 && actions[0].Allowed
	}, officeAgreed, func(s *sample) { s.Case.JoinedTo = "earlier" })
	rule.gives(true, "who has handled it")
	rule.gives(true, "an operator", asOperator)
	rule.gives(false, "another post", asFiler)
	rule.gives(true, "the post that pauses clocks", asFiler, func(s *sample) {
		s.Proc.Pauses = procedure.DepartmentClerk
	})
	rule.gives(false, "it has ended", caseEnded)
	rule.gives(false, "it is not joined", func(s *sample) { s.Case.JoinedTo = "" })
}

func TestACaseJoinsOnlyAnEarlierOne(t *testing.T) {
	t.Parallel()
	ordered := []record.Case{
		{Number: "3", StartedAt: casestest.InOctober(12).Start()},
		{Number: "1", StartedAt: casestest.InOctober(13).Start()},
		{Number: "2", StartedAt: casestest.InOctober(13).Start()},
	}
	for i, a := range ordered {
		for j, b := range ordered {
			require.Equal(t, i < j, isFiledBefore(a, b), "%s before %s", a.Number, b.Number)
		}
	}
}

func TestTitlesAreAsSimilarAsTheirPairsOfCharacters(t *testing.T) {
	t.Parallel()
	for title, want := range map[string]int{"路灯 坏": 100, "路灯暗": 50, "灯坏": 66, "漏水": 0} {
		require.Equal(t, want, similarity("路灯坏", title), title)
	}
	require.Zero(t, similarity("", ""))
}

// reports are the workplace's case and the earlier case "lead", both of a definition whose cases can be joined.
type reports struct {
	Reader
	Lists
	lead     record.Desk
	leadForm string
}

func (r *reports) CaseDesk(_ context.Context, _ record.Scope, number string) (record.Desk, error) {
	if number != r.lead.Case.Number {
		return record.Desk{}, procedure.ErrNotFound
	}
	return r.lead, nil
}

func (r *reports) CaseForm(ctx context.Context, number string) (json.RawMessage, error) {
	if number == r.lead.Case.Number {
		return []byte(r.leadForm), nil
	}
	return r.Reader.CaseForm(ctx, number)
}

func (r *reports) Cases(context.Context, record.Scope, record.CaseFilter) (record.Page[record.Case], error) {
	return record.Page[record.Case]{Items: []record.Case{r.lead.Case}}, nil
}

func reportedTwice(w *workplace) {
	const form = `{"community":"east"}`
	w.service.Definitions = oneDefinition{definition: &flow.Definition{
		Form:      []flow.Field{{Name: "community"}, {Name: "class"}},
		Concerned: "community",
		Discreet:  []flow.Test{{Of: "class", Is: []string{"投诉"}}},
		Urgent:    []flow.Test{{Of: "class", Is: []string{"险情"}}},
		Order:     []flow.Line{{Ask: &flow.Stage{Answers: []flow.Answer{{Joins: true}}}}},
	}}
	w.Form, w.Case.Title = []byte(form), "路灯坏"
	w.Review().Options = []procedure.Option{{Answer: "join", Joins: true}}

	lead := record.Case{Number: "lead", Kind: "grant", Title: "路灯灭", State: procedure.Running, StartedAt: noonOf(9)}
	store := &reports{Reader: w.service.Reader, Lists: w.service.Lists, lead: record.Desk{Case: lead}, leadForm: form}
	w.service.Reader, w.service.Lists = store, store
}

func changeLead(change func(*record.Desk)) func(*workplace) {
	return func(w *workplace) { change(&w.service.Reader.(*reports).lead) }
}

func leadHasForm(form string) func(*workplace) {
	return func(w *workplace) { w.service.Reader.(*reports).leadForm = form }
}

func TestToWhichCaseACaseMayBeJoined(t *testing.T) {
	t.Parallel()
	const complaint, urgent = `{"community":"east","class":"投诉"}`, `{"community":"east","class":"险情"}`
	choosing := func(number string, joins bool) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			var answer Action
			answer.Needs.Join = joins
			loaded := Loaded{Who: &access.Principal{}, Case: w.Case}
			return casestest.RefusalCode(t, w.service.checkJoin(t.Context(), loaded, answer, number)), nil
		}, reportedTwice)
	}
	leadHasTask := func(state record.TaskState, resident string) func(*workplace) {
		task := record.Task{State: state, Options: []procedure.Option{{Resident: resident}}}
		return changeLead(func(d *record.Desk) { d.Tasks = []record.Task{task} })
	}
	rule := choosing("lead", true)

	choosing("", false).gives(casestest.Accepted, "another answer names no case")
	choosing("lead", false).gives("join.unexpected", "and may name none")
	choosing("", true).gives("join.choice", "none is chosen")
	choosing("unknown", true).gives("join.choice", "one that he does not see")
	rule.gives(casestest.Accepted, "an earlier one that is being handled", leadHasTask(record.TaskOpen, ""))
	rule.gives("join.choice", "of another procedure", changeLead(func(d *record.Desk) { d.Case.Kind = "leave" }))
	rule.gives("join.later", "a later one", changeLead(func(d *record.Desk) { d.Case.StartedAt = noonOf(14) }))
	rule.gives("join.answered", "an ended one", changeLead(func(d *record.Desk) { d.Case.State = procedure.Completed }))
	rule.gives("join.answered", "one whose resident is being called back", leadHasTask(record.TaskOpen, "满意"))
	rule.gives(casestest.Accepted, "one that is handled again after that", leadHasTask(record.TaskDone, "满意"))
	rule.gives("join.joined", "one that is joined", changeLead(func(d *record.Desk) { d.Case.JoinedTo = "first" }))
	rule.gives("join.version", "one of a version that cannot join", func(w *workplace) {
		w.service.Definitions = oneDefinition{definition: &flow.Definition{}}
	})
	rule.gives("join.complaint", "a complaint joins none", withForm(complaint))
	rule.gives("join.complaint", "and none joins a complaint", leadHasForm(complaint))
	rule.gives("join.community", "one in another community", leadHasForm(`{"community":"west"}`))
	rule.gives("join.urgent", "an urgent case does not join a plain one", withForm(urgent))
	rule.gives(casestest.Accepted, "but another urgent one", withForm(urgent), leadHasForm(urgent))
}

func TestWhoIsOfferedTheDuplicatesOfACase(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) ([]DuplicateCase, error) {
		return w.service.Duplicates(w.As(t, "li"), w.Review().ID)
	}, reportedTwice)

	rule.gives([]DuplicateCase{{Number: "lead", Title: "路灯灭", StartedAt: noonOf(9), Likely: true}},
		"the holder: half of the title is alike")
	rule.gives([]DuplicateCase{{Number: "lead", Title: "路灯不亮", StartedAt: noonOf(9), Joined: 1}}, "less is alike",
		changeLead(func(d *record.Desk) { d.Case.Title, d.Case.Joined = "路灯不亮", []string{"third"} }))
	rule.gives(nil, "not one that would be refused", leadHasForm(`{"community":"west"}`))
	rule.gives(nil, "not another post", func(w *workplace) { w.Review().Holder = casestest.StreetHead() })
	rule.gives(nil, "not after his answer", reviewIsDone)
	rule.gives(nil, "not without an answer that joins", func(w *workplace) { w.Review().Options[0].Joins = false })
}
