package cases

import (
	"context"
	"strings"
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// desksReader has other cases than the workplace's own, by number.
type desksReader struct {
	Reader
	desks map[string]record.Desk
}

func (r desksReader) CaseDesk(_ context.Context, _ record.Scope, number string) (record.Desk, error) {
	desk, isKnown := r.desks[number]
	if !isKnown {
		return desk, procedure.ErrNotFound
	}
	return desk, nil
}

func TestWhichRepliesAResidentIsGiven(t *testing.T) {
	t.Parallel()
	reply := func(text string, day int) record.Task {
		return record.Task{
			State:    record.TaskDone,
			Options:  []procedure.Option{{Answer: procedure.Agree, Told: true}},
			Answer:   procedure.Agree,
			Opinion:  text,
			ClosedAt: new(noonOf(day)),
		}
	}
	leads := map[string]record.Desk{
		"lead":  {Case: record.Case{JoinedTo: "first"}, Tasks: []record.Task{reply("并案前", 11), reply("并案时", 12)}},
		"first": {Tasks: []record.Task{reply("再并案", 15), {State: record.TaskOpen}}},
	}
	joined := func(w *workplace) { w.Case.JoinedTo, w.Case.JoinedAt = "lead", new(noonOf(12)) }
	rule := serviceRuleOf(t, func(w *workplace) (string, error) {
		replies, err := w.service.loadReplies(t.Context(), Loaded{Case: w.Case, Tasks: w.Tasks})
		return strings.Join(slicex.Map(replies, func(r Reply) string { return r.Text }), " "), err
	}, func(w *workplace) { w.Tasks[0], w.service.Reader = reply("本件", 13), desksReader{desks: leads} })

	rule.gives("本件", "an answer that is meant for him")
	rule.gives("", "not an internal one", func(w *workplace) { w.Review().Options[0].Told = false })
	rule.gives("", "nor that of an added signer", reviewIsAdded)
	rule.gives("", "nor one that was taken back", func(w *workplace) { w.Review().State = record.TaskClosed })
	rule.gives("并案时 本件 再并案", "those of the lead cases since the joining, oldest first", joined)
	rule.gives("并案时 本件 再并案", "also after his case is completed", joined, grantIsCompleted)
	rule.gives("本件", "but not after it is withdrawn", joined, func(w *workplace) { w.Case.State = procedure.Withdrawn })
}
