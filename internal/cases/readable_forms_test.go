package cases

import (
	"context"
	"encoding/json"
	"testing"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// batchLists reads the workplace's case as a batch.
type batchLists struct{ workplaceStore }

func (l batchLists) CurrentForms(context.Context, []string) (map[string]json.RawMessage, error) {
	return map[string]json.RawMessage{casestest.GrantNumber: l.W.Form}, nil
}

func (l batchLists) FirstEvents(context.Context, []string) (map[string]procedure.Event, error) {
	return map[string]procedure.Event{casestest.GrantNumber: l.W.Events[0]}, nil
}

func (l batchLists) TasksOfCases(context.Context, []string) (map[string][]record.Task, error) {
	return map[string][]record.Task{casestest.GrantNumber: l.W.Tasks}, nil
}

func (batchLists) CasesWithClerks(context.Context, []string) ([]string, error) { return nil, nil }

func TestAnExportWithholdsAPrivateReply(t *testing.T) {
	t.Parallel()
	replyFor := func(user string) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (text string, _ error) {
			err := w.service.EachShownForm(w.As(t, user), []record.Case{w.Case}, func(shown ShownForm) error {
				text = shown.Replies[0].Text
				return nil
			})
			return text, err
		}, reviewIsDone, func(w *workplace) {
			told := []procedure.Option{{Answer: procedure.Agree, Told: true}}
			w.Stage("review").Options = told
			w.Review().Options, w.Review().Opinion = told, "患病"
			w.Grant.Withheld.Opinions = []procedure.PrivateOpinion{{Stage: "review"}}
			w.service.Lists = batchLists{workplaceStore{Store: casestest.Store{W: w.Workplace}}}
		})
	}

	replyFor("li").gives("患病", "its author")
	replyFor("zhao").gives(withheldOpinion, "another post")
}
