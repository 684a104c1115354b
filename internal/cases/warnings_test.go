package cases

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

func TestKeptWarnings(t *testing.T) {
	t.Parallel()
	var found procedure.Findings
	found.Warn("public", "title", "相近")
	found.Warn("private", "people.0.card", "号码重复")
	found.Warn("general", "", "请核对")
	found.Fine("fine", "title", "没有找到")

	codes := func(p procedure.Procedure) (kept []string) {
		for _, f := range warningsToStore(p, found) {
			kept = append(kept, f.Code)
		}
		return kept
	}

	private := []byte(`{"only":{"people":["review"]}}`)
	require.Equal(t, []string{"public", "private", "general"}, codes(procedure.Procedure{}))
	require.Equal(t, []string{"public"}, codes(procedure.Procedure{UI: private}))
	require.Empty(t, codes(procedure.Procedure{UI: private, Origin: procedure.Origin{Definition: "digest"}}))
	require.NotNil(t, warningsToStore(procedure.Procedure{}, nil), "no warning is not the same as none kept")
}

func TestAnApprovalIsCheckedAgainstTodaysFacts(t *testing.T) {
	t.Parallel()
	finds := func(level procedure.Weight) func(*workplace) {
		return func(w *workplace) {
			w.SetIntake(func(intake *hook.Intake) {
				intake.Recheck = func(context.Context, string, string) (procedure.Findings, error) {
					return procedure.Findings{{Level: level, Code: "list.taken"}}, nil
				}
			})
		}
	}
	doing := func(action procedure.Action, answer procedure.Answer) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			command := procedure.Command{Action: action, Answer: answer}
			return casestest.RefusalCode(t, w.service.recheckApproval(t.Context(), *w.Review(), command)), nil
		}, finds(procedure.Block))
	}
	shown := serviceRuleOf(t, func(w *workplace) ([]procedure.Finding, error) {
		return w.service.loadWarnings(t.Context(), w.load(t, "li"), record.Filing{})
	}, finds(procedure.Block))

	doing(procedure.ActAnswer, procedure.Agree).gives("list.taken", "a blocking finding refuses a consent")
	doing(procedure.ActAnswer, procedure.Agree).gives(casestest.Accepted, "a warning does not", finds(procedure.Warn))
	doing(procedure.ActAnswer, procedure.Object).gives(casestest.Accepted, "an objection stays possible")
	doing(procedure.ActTransfer, procedure.Agree).gives(casestest.Accepted, "so does a transfer")
	shown.gives([]procedure.Finding{{Level: procedure.Warn, Code: "list.taken"}}, "the page warns of it")
	shown.gives(nil, "only while the task is open", reviewIsDone)
}

func TestTheWarningsAreThoseOfTheLastWholeApplication(t *testing.T) {
	t.Parallel()
	loaded := newSample().Loaded
	loaded.Proc.Stages[0].Writes = []string{procedure.Application}
	last := func(versions ...record.FormVersion) string {
		return loaded.lastApplicationCommand(record.Filing{Command: "filing", Versions: versions})
	}
	supplement := record.FormVersion{Stage: "review", Command: "supplement"}

	assert.Equal(t, "supplement", last(record.FormVersion{}, supplement, record.FormVersion{Stage: "decide"}))
	assert.Equal(t, "filing", last(supplement), "the first version is the filing")
}
