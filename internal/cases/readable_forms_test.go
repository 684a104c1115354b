package cases

import (
	"context"
	"encoding/json"
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// batchLists reads the workplace's case as a batch.
type batchLists struct{ workplaceLists }

func (l batchLists) CurrentForms(context.Context, []string) (map[string]json.RawMessage, error) {
	return map[string]json.RawMessage{grantNumber: l.w.form}, nil
}

func (l batchLists) FirstEvents(context.Context, []string) (map[string]procedure.Event, error) {
	return map[string]procedure.Event{grantNumber: l.w.events[0]}, nil
}

func (l batchLists) TasksOfCases(context.Context, []string) (map[string][]record.Task, error) {
	return map[string][]record.Task{grantNumber: l.w.tasks}, nil
}

func (batchLists) CasesWithClerks(context.Context, []string) ([]string, error) { return nil, nil }

func TestAnExportWithholdsAPrivateReply(t *testing.T) {
	t.Parallel()
	replyFor := func(user string) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (text string, _ error) {
			err := w.service.EachShownForm(w.as(t, user), []record.Case{w.kase}, func(shown ShownForm) error {
				text = shown.Replies[0].Text
				return nil
			})
			return text, err
		}, reviewIsDone, func(w *workplace) {
			told := []procedure.Option{{Answer: procedure.Agree, Told: true}}
			w.stage("review").Options = told
			w.review().Options, w.review().Opinion = told, "患病"
			w.grant.Withheld.Opinions = []procedure.PrivateOpinion{{Stage: "review"}}
			w.service.Lists = batchLists{workplaceLists{w: w}}
		})
	}

	replyFor("li").gives("患病", "its author")
	replyFor("zhao").gives(withheldOpinion, "another post")
}
