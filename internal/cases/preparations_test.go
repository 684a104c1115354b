package cases

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestADeputySubmitsAPreparedAnswerButNoFiling(t *testing.T) {
	t.Parallel()
	may := func(task string) sampleRule[bool] {
		prepared := record.Preparation{Unit: "street", Role: procedure.StreetHead, Task: task}
		return ruleOf(t, func(s *sample) bool { return preparations.CanSubmit(s.Who, prepared) })
	}
	may("").gives(true, "the signer files", asHead)
	may("").gives(false, "his deputy files", asHead, asDeputy)
	may("decide").gives(true, "his deputy answers", asHead, asDeputy)
	may("decide").gives(false, "another post answers")
}

// preparationStore keeps the preparations of a workplace.
type preparationStore struct {
	Reader
	Drafts
	all []record.Preparation
}

func (s *preparationStore) Preparations(context.Context, []string, time.Time) ([]record.Preparation, error) {
	return slices.Clone(s.all), nil
}

func (s *preparationStore) SavePreparation(ctx context.Context, p record.Preparation) (record.Preparation, error) {
	err := s.DeletePreparation(ctx, p.ID)
	s.all = append(s.all, p)
	return p, err
}

func (s *preparationStore) DeletePreparation(_ context.Context, id string) error {
	s.all = slices.DeleteFunc(s.all, func(p record.Preparation) bool { return p.ID == id })
	return nil
}

func (*preparationStore) Visible(context.Context, record.Scope, []string) (map[string]bool, error) {
	return map[string]bool{casestest.GrantNumber: true}, nil
}

// answerIsPrepared gives the street two assistants, he and lin. The first has prepared the office's answer.
func answerIsPrepared(w *workplace) {
	w.Appoint("he", "street", procedure.Assistant)
	w.Appoint("lin", "street", procedure.Assistant)
	store := &preparationStore{Reader: w.service.Reader, Drafts: w.service.Drafts}
	store.all = []record.Preparation{{
		ID:      preparations.IDOfTask(w.Review().ID),
		Version: 3,
		State:   record.PreparationWaiting,
		Unit:    "street",
		Role:    procedure.StreetOffice,
		Kind:    "grant",
		Case:    casestest.GrantNumber,
		Task:    w.Review().ID,
		By:      "he",
		ByName:  "he",
		Content: record.PreparedContent{Answer: procedure.Agree, Opinion: "拟同意"},
	}}
	w.service.Reader = store
	w.service.Drafts = store
	w.service.Lists = taskLists{w: w}
}

func (w *workplace) preparations() []record.Preparation {
	return w.service.Drafts.(*preparationStore).all
}
func (w *workplace) prepared() *record.Preparation { return &w.preparations()[0] }

func preparationIs(state record.PreparationState) func(*workplace) {
	return func(w *workplace) { w.prepared().State = state }
}

func TestWhoReadsAPreparation(t *testing.T) {
	t.Parallel()
	authorMovesTo := func(unit string, role procedure.Role) func(*workplace) {
		return func(w *workplace) {
			w.Dismiss("he")
			w.Appoint("he", unit, role)
		}
	}
	returned := preparationIs(record.PreparationReturned)
	rule := serviceRuleOf(t, func(w *workplace) ([]string, error) {
		return slicex.Filter([]string{"he", "lin", "li", "zhao"}, func(user string) bool {
			_, err := w.service.Preparation(w.As(t, user), w.prepared().ID)
			return casestest.RefusalCode(t, err) == casestest.Accepted
		}), nil
	}, answerIsPrepared)

	rule.gives([]string{"he", "li"}, "its author and its signer")
	rule.gives([]string{"he"}, "only its author once it is returned", returned)
	rule.gives([]string{"li"}, "not an author who has left the unit", authorMovesTo("bureau", procedure.Assistant))
	rule.gives([]string{"li"}, "nor one in another post", authorMovesTo("street", procedure.StreetCounsel))
	rule.gives([]string{"he"}, "but one who now signs", returned, authorMovesTo("street", procedure.StreetOffice))
}

func TestWhenAPreparedAnswerLeavesTheWorkbench(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (bool, error) {
		desk, err := w.service.PreparationDesk(w.As(t, "he"))
		require.NoError(t, err)
		for _, item := range desk.Items {
			assert.Zero(t, item.Content, "a list has no contents")
		}
		return len(desk.Items) == 0, nil
	}, answerIsPrepared)

	rule.gives(false, "its task is open")
	rule.gives(true, "its task is answered", reviewIsDone)
	rule.gives(true, "its task has moved", func(w *workplace) { w.Review().Holder = casestest.StreetHead() })
	rule.gives(false, "it was the answer", reviewIsDone, preparationIs(record.PreparationSubmitted))
	rule.gives(false, "a filing has no task", func(w *workplace) { w.prepared().Task = "" })
}

func TestWhichTasksAnAssistantIsOffered(t *testing.T) {
	t.Parallel()
	unprepared := func(w *workplace) { w.prepared().Task = "G-1.9" }
	returned := preparationIs(record.PreparationReturned)
	asksPhone := func(w *workplace) { w.Stage("review").Asks = []string{"phone"} }
	rule := serviceRuleOf(t, func(w *workplace) (bool, error) {
		tasks, err := w.service.preparableTasks(w.As(t, "he"))
		return len(tasks) == 1, err
	}, answerIsPrepared)

	rule.gives(true, "one that nobody has prepared", unprepared)
	rule.gives(false, "one whose preparation waits")
	rule.gives(false, "one that was returned to him", returned)
	rule.gives(true, "one that was returned to another", returned, func(w *workplace) { w.prepared().By = "lin" })
	rule.gives(true, "one that is open again", preparationIs(record.PreparationSubmitted))
	rule.gives(false, "an answered one", unprepared, reviewIsDone)
	rule.gives(false, "one that names a person", unprepared, func(w *workplace) { w.Review().Holder.User = "li" })
	rule.gives(false, "one of another unit", unprepared, func(w *workplace) { w.Review().Holder.Unit = "bureau" })
	rule.gives(false, "one of a case that he does not see", unprepared, func(w *workplace) { w.Review().Case = "G-2" })
	rule.gives(false, "his own", unprepared, func(w *workplace) { w.Appoint("he", "street", procedure.StreetOffice) })
	rule.gives(true, "one that asks a public field", unprepared, asksPhone)
	rule.gives(false, "one that asks a private field", unprepared, asksPhone,
		withLayout(`{"only":{"phone":["review"]}}`))
}

func TestWhoWithdrawsAPreparation(t *testing.T) {
	t.Parallel()
	by := func(user string) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			err := w.service.WithdrawPreparation(w.As(t, user), w.prepared().ID)
			assert.Equal(t, err == nil, len(w.preparations()) == 0, "it is deleted unless that is refused")
			return casestest.RefusalCode(t, err), nil
		}, answerIsPrepared)
	}

	by("he").gives(casestest.Accepted, "its author")
	by("he").gives("preparation.submitted", "not after it is signed", preparationIs(record.PreparationSubmitted))
	by("li").gives("preparation.not_own", "not its signer")
	by("lin").gives("preparation.not_found", "not another assistant")
}

func TestWhoReturnsAPreparation(t *testing.T) {
	t.Parallel()
	by := func(user, reason string) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			want := *w.prepared()
			err := w.service.Preparations().Return(w.As(t, user), want.ID, reason)
			if err == nil {
				want.State = record.PreparationReturned
				want.Signer = user
				want.Reason = "请补依据"
				want.At = w.Now
			}
			assert.Equal(t, want, *w.prepared())
			return casestest.RefusalCode(t, err), nil
		}, answerIsPrepared)
	}

	by("li", " 请补依据 ").gives(casestest.Accepted, "its signer")
	by("li", " ").gives("opinion.required", "not without a reason")
	by("he", "请补依据").gives("preparation.not_signer", "not its author")
	by("li", "请补依据").gives("preparation.not_signer", "not after he has signed his own",
		preparationIs(record.PreparationSubmitted), func(w *workplace) { w.prepared().By = "li" })
}

func TestWhoPreparesAnAnswer(t *testing.T) {
	t.Parallel()
	objection := TaskAction{Action: procedure.ActAnswer, Answer: procedure.Object, Opinion: "拟不同意"}
	withFields := objection
	withFields.Fields = []byte(`{}`)
	by := func(user string, action TaskAction) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			want := *w.prepared()
			_, err := w.service.PrepareAnswer(w.As(t, user), w.Review().ID, action)
			if err == nil {
				want.State = record.PreparationWaiting
				want.By = user
				want.ByName = user
				want.At = w.Now
				want.Title = "补助：review"
				want.Content = record.PreparedContent{Answer: procedure.Object, Opinion: "拟不同意"}
			}
			assert.Equal(t, []record.Preparation{want}, w.preparations())
			assert.Empty(t, w.Sent, "the case learns nothing of it")
			return casestest.RefusalCode(t, err), nil
		}, answerIsPrepared, func(w *workplace) { w.Review().CaseTitle = "补助" })
	}

	by("he", objection).gives(casestest.Accepted, "an assistant replaces his own")
	by("lin", objection).gives("preparation.taken", "not another's that waits")
	by(
		"lin",
		objection,
	).gives(casestest.Accepted, "but one that was returned", preparationIs(record.PreparationReturned))
	by("zhao", objection).gives("preparation.not_assistant", "another post prepares nothing")
	by("he", transferTo(Target{})).gives("preparation.action", "a transfer is not prepared")
	by("he", withFields).gives("preparation.action", "nor are extra fields")
}

func TestASignedPreparationNamesItsAuthorAndIsErased(t *testing.T) {
	t.Parallel()
	signs := func(version int64) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			want, answer := *w.prepared(), agreement()
			answer.Preparation = &PreparationRef{ID: want.ID, Version: version}
			if _, err := w.act(t, "li", w.Review(), answer); err != nil {
				return casestest.RefusalCode(t, err), nil
			}

			want.State = record.PreparationSubmitted
			want.Signer = "li"
			want.At = w.Now
			want.Content = record.PreparedContent{}
			assert.Equal(t, want, *w.prepared())
			return "prepared by " + w.Sent[0].Actor.Preparer, nil
		}, answerIsPrepared)
	}

	signs(3).gives("prepared by he", "the version that the signer has read")
	signs(3).gives("prepared by ", "he has written it himself", func(w *workplace) { w.prepared().By = "li" })
	signs(2).gives("preparation.stale", "it has changed since")
	signs(3).gives("preparation.not_found", "of another task", func(w *workplace) { w.prepared().Task = "G-1.9" })
}

func TestWhichPreparedFilingsAreRefused(t *testing.T) {
	t.Parallel()
	files := func(user string, version int64) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			in := CaseInput{Kind: "grant", Preparation: &PreparationRef{ID: w.prepared().ID, Version: version}}
			_, err := w.service.startPrepared(w.As(t, user), idempotency.Call{User: user}, in)
			return casestest.RefusalCode(t, err), nil
		}, answerIsPrepared, func(w *workplace) { w.prepared().Task = "" })
	}
	const unknown = "preparation.not_found"

	files("li", 2).gives("preparation.stale", "it has changed since the signer read it")
	files("he", 3).gives(unknown, "its author files it")
	files("li", 3).gives(unknown, "it is an answer", func(w *workplace) { w.prepared().Task = "G-1.1" })
	files("li", 3).gives(unknown, "it is of another procedure", func(w *workplace) { w.prepared().Kind = "leave" })
	files("li", 3).gives(unknown, "it was returned", preparationIs(record.PreparationReturned))
}

func TestWhenTheSignerIsShownAPreparedAnswer(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (string, error) {
		view, err := w.service.loadPreparedAnswer(w.As(t, "li"), w.load(t, "li"), *w.Review())
		if view == nil {
			return "", err
		}
		return string(view.Content.Form), err
	}, answerIsPrepared, func(w *workplace) { w.prepared().Content.Form = []byte(`{"amount":1}`) })
	phoneWasHidden := func(w *workplace) { w.prepared().Content.Hidden = []string{"phone"} }

	rule.gives(`{"amount":1}`, "while it waits")
	rule.gives(`{"amount":1,"phone":"5550100"}`, "with what its author could not read", phoneWasHidden)
	rule.gives(`{"amount":1}`, "unless he cannot either", phoneWasHidden, withLayout(`{"only":{"phone":["decide"]}}`))
	rule.gives("", "not after the task was handed to him by name", func(w *workplace) { w.Review().Holder.User = "li" })
	rule.gives("", "not his own that is signed", preparationIs(record.PreparationSubmitted), func(w *workplace) {
		w.prepared().By = "li"
	})
}

func TestANewPreparationClearsOnlyTheObsoleteOnes(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (int, error) {
		_, err := w.service.Preparations().SaveForSigner(w.As(t, "he"), record.Preparation{ID: "filing", Kind: "grant"})
		return len(w.preparations()), err
	}, answerIsPrepared)

	rule.gives(2, "the other one's task is open")
	rule.gives(1, "it is answered", reviewIsDone)
}

func TestWhatAnAssistantCannotReadKeepsItsStoredValue(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	answerIsPrepared(w)
	withLayout(`{"only":{"phone":["review"]}}`)(w)
	loaded := w.load(t, "he")

	form, hidden, err := w.service.restoreHiddenFields(t.Context(), loaded, *w.Review(), []byte(`{"phone":"1"}`))
	require.NoError(t, err)
	assert.JSONEq(t, `{"phone":"5550100"}`, string(form))
	assert.Equal(t, []string{"phone"}, hidden)

	form, _, err = w.service.restoreHiddenFields(t.Context(), loaded, *w.Review(), nil)
	require.NoError(t, err)
	assert.Empty(t, form, "an answer without a form gets none")
}
