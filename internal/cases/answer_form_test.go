package cases

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// reviewAsks lets the review edit the form. The intake blocks an amount of 0, and takes the form as the facts.
func reviewAsks(editing procedure.Editing) func(*workplace) {
	return func(w *workplace) {
		editing.EditsForm = true
		w.Stage("review").Editing = editing
		w.Grant.Schema = []byte(`{"properties":{"amount":{},"phone":{},"note":{}}}`)
		w.SetIntake(func(intake *hook.Intake) {
			intake.Corrections.Clerical = []string{"phone"}
			intake.Check = func(_ context.Context, form []byte, _ procedure.Filer, _ time.Time,
			) (hook.Check, error) {
				var found procedure.Findings
				if string(DecodeFields(form)["amount"]) == "0" {
					found.Block("amount.zero", "amount", "金额不能为零")
				}
				return hook.Check{OK: len(found) == 0, Findings: found}, nil
			}
			intake.File = func(_ context.Context, form []byte, _ procedure.Filer, _ time.Time,
			) (procedure.Filing, string, error) {
				return procedure.Filing{Facts: form}, "补助", nil
			}
		})
	}
}

func TestWhichFormsAnAnswerMayBring(t *testing.T) {
	t.Parallel()
	const (
		same      = `{"amount":200000,"phone":"5550100"}`
		noted     = `{"amount":200000,"note":"已核","phone":"5550100"}`
		lowered   = `{"amount":100,"phone":"5550100"}`
		zero      = `{"amount":0,"phone":"5550100"}`
		unchanged = "unchanged"
	)
	sends := func(form string) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			loaded := w.load(t, "li")
			action := loaded.answerAction(*w.Review(), w.Review().Options[0])
			edited, err := w.service.checkAnswerForm(w.As(t, "li"), loaded, *w.Review(), action, []byte(form))
			switch {
			case err != nil:
				return casestest.RefusalCode(t, err), nil
			case edited.amended == nil:
				return unchanged, nil
			}
			assert.Equal(t, "补助", edited.amended.Title)
			assert.JSONEq(t, string(edited.form), string(edited.amended.Facts))
			return string(edited.form), nil
		})
	}
	note, amount := []string{"note"}, []string{"amount"}
	asksNote, writesAmount := reviewAsks(procedure.Editing{Asks: note}), reviewAsks(procedure.Editing{Writes: amount})
	decides := reviewAsks(procedure.Editing{Asks: note, Writes: amount, Decides: true})
	amends := func(w *workplace) {
		w.Stage("review").Amends, w.service.Lists = &procedure.Amendment{}, waitingLists{}
	}
	blocked := procedure.AsError(BlockedFilingError(hook.Check{
		Findings: []procedure.Finding{{Level: procedure.Block, Code: "amount.zero"}},
	})).Code

	sends("").gives(unchanged, "a stage without a form")
	sends(same).gives("form.unexpected", "takes none")
	sends(noted).gives(noted, "a stage asks a field", asksNote)
	sends(same).gives(same, "which may stay empty", asksNote)
	sends(noted).gives("form.unexpected", "but not of an added signer", asksNote, reviewIsAdded)
	sends("").gives(unchanged, "who needs no form", asksNote, reviewIsAdded)
	sends("").gives(same, "an absent form is one with nothing entered", asksNote)
	sends("null").gives(same, "so is null", asksNote)
	sends("").gives(noted, "it keeps what an earlier round has entered", asksNote, withForm(noted))
	sends("").gives(same, "unless the stage asks anew", withForm(noted),
		reviewAsks(procedure.Editing{Asks: note, Anew: true}))
	sends("").gives(blocked, "it is checked like any other", asksNote, withForm(zero))
	sends("").gives(same, "a stage that computes anew", reviewAsks(procedure.Editing{Recomputes: true}))
	sends(same).gives(same, "stores even the same form", reviewAsks(procedure.Editing{Recomputes: true}))

	sends(lowered).gives(lowered, "a stage may change a field", writesAmount)
	sends(same).gives(unchanged, "or leave it", writesAmount)
	sends("").gives(unchanged, "or send nothing", writesAmount)
	sends(zero).gives(blocked, "the new value is checked", writesAmount)
	sends("").gives(blocked, "so is the stored one", writesAmount, withForm(zero))
	sends("").gives(unchanged, "not by a stage that writes nothing", reviewAsks(procedure.Editing{}), withForm(zero))
	sends("").gives(unchanged, "nor by a supplement", withForm(zero),
		reviewAsks(procedure.Editing{Writes: []string{procedure.Application}}))
	sends("").gives(blocked, "an amendment needs its form", writesAmount, amends)
	sends(lowered).gives(lowered, "with a change", writesAmount, amends)

	sends(noted).gives(noted, "a plain consent fills in its own field", decides)
	sends(lowered).gives("form.unexpected", "but does not change the application", decides)
	sends("").gives(same, "and needs no form", decides)
}

func TestAnAmendmentMustChangeSomething(t *testing.T) {
	t.Parallel()
	finds := func(form string) workplaceRule[[]string] {
		return serviceRuleOf(t, func(w *workplace) ([]string, error) {
			check, err := w.service.CheckTaskForm(w.As(t, "li"), w.Review().ID, []byte(form), nil)
			require.NoError(t, err)
			assert.Equal(t, len(check.Findings) == 0, check.OK)
			return slicex.Map(check.Findings, func(f procedure.Finding) string { return f.Code }), nil
		}, reviewAsks(procedure.Editing{Writes: []string{"amount"}}), func(w *workplace) {
			w.Stage("review").Amends, w.service.Lists = &procedure.Amendment{}, waitingLists{}
		})
	}

	finds(`{"amount":200000}`).gives([]string{"amend.unchanged"}, "nothing is changed")
	finds(`{"amount":0}`).gives([]string{"amount.zero"}, "the change is invalid")
}

func TestWhichAnswersAskAnotherPostForASupplement(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		return s.requestsSupplement(*s.task, s.task.Options[1])
	}, func(s *sample) { s.task.Options[1].Then, s.Proc.Stages[1].EditsForm = []string{"decide"}, true })

	rule.gives(true, "an opinion that leads to another post's form")
	rule.gives(false, "that of an added signer", taskOfSigner)
	rule.gives(false, "an answer without an opinion", func(s *sample) { s.task.Options[1].Opinion = false })
	rule.gives(false, "the next stage has no form", func(s *sample) { s.Proc.Stages[1].EditsForm = false })
	rule.gives(false, "it decides", func(s *sample) { s.Proc.Stages[1].Decides = true })
	rule.gives(false, "it revises", func(s *sample) { s.Proc.Stages[1].Options[0].Revises = true })
	rule.gives(false, "it is the same post's", func(s *sample) { s.Proc.Stages[1].Seat = s.stage.Seat })
}

func TestWhoFillsInTheFormOfATask(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool { return s.canFillForm(*s.task) }, stageAsks("amount"))

	rule.gives(true, "its holder")
	rule.gives(false, "not another post", asHead)
	rule.gives(false, "not after his answer", officeAgreed)
	rule.gives(false, "not a helper", taskOfHelper)
}

func TestWhenACaseHasReachedAStage(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) time.Time { return s.stageReachedAt(*s.other) }, func(s *sample) {
		s.task.OpenedAt = noonOf(12)
		s.other.Stage, s.other.OpenedAt = "review", noonOf(14)
	})

	rule.gives(noonOf(12), "consecutive rounds count as one")
	rule.gives(noonOf(14), "another stage came before", func(s *sample) { s.task.Stage = "check" })
	rule.gives(noonOf(14), "another subject", func(s *sample) { s.task.Subject = "申诉" })
	rule.gives(noonOf(14), "another lane", func(s *sample) { s.task.Lane = "west" })
	rule.gives(casestest.InOctober(9).End().Add(-time.Second), "the step before was dated back", func(s *sample) {
		s.task.Reached = casestest.InOctober(9)
	})
}

func TestDerivedFieldsAreSetOrRemoved(t *testing.T) {
	t.Parallel()
	form, err := WithDerivedFields([]byte(`{"amount":1,"tier":2,"total":3}`), map[string]any{"tier": nil, "total": 4})

	require.NoError(t, err)
	assert.JSONEq(t, `{"amount":1,"total":4}`, string(form))
}

func TestWhoSeesTheFormWithHisUnsentInput(t *testing.T) {
	t.Parallel()
	by := func(user string) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			typed, err := w.service.TypedForm(w.As(t, user), casestest.GrantNumber, "review", []byte(`{"amount":0}`))
			return casestest.RefusalCode(t, err) + string(typed.Form), nil
		}, reviewAsks(procedure.Editing{Writes: []string{"amount"}}))
	}

	by("li").gives(`{"amount":0,"phone":"5550100"}`, "the holder, unchecked")
	by("zhao").gives(procedure.NotHolder(casestest.StreetOffice()).Code, "not another post")
	by("li").gives("task.not_open", "not after his answer", reviewIsDone)
	by("li").gives("task.not_open", "not an added signer", reviewIsAdded)
	by("li").gives("task.not_open", "not at another stage", func(w *workplace) { w.Review().Stage = "decide" })
	by("li").gives("form.unexpected", "not a helper", reviewIsHelpers)
}

func TestWhatTheWorkflowLearnsOfAChangedForm(t *testing.T) {
	t.Parallel()
	type change struct {
		isClerical bool
		keptFrom   string
	}
	sends := func(form string) workplaceRule[change] {
		return serviceRuleOf(t, func(w *workplace) (change, error) {
			edited, err := w.service.checkEditedForm(w.As(t, "li"), w.load(t, "li"), *w.Review(), []byte(form))
			require.NoError(t, err)
			assert.Equal(t, procedure.Emergency, edited.amended.Urgency)
			return change{isClerical: edited.amended.Clerical, keptFrom: edited.amended.KeptFrom}, nil
		}, reviewAsks(procedure.Editing{Writes: []string{"amount", "phone"}, Recomputes: true}), func(w *workplace) {
			w.SetIntake(func(intake *hook.Intake) {
				intake.File = func(context.Context, []byte, procedure.Filer, time.Time,
				) (procedure.Filing, string, error) {
					return procedure.Filing{Urgency: procedure.Emergency, KeptFrom: "east"}, "", nil
				}
			})
		})
	}
	lowered := sends(`{"amount":100,"phone":"5550100"}`)

	lowered.gives(change{}, "a new amount matters")
	sends(`{"amount":200000,"phone":"5550199"}`).gives(change{isClerical: true}, "a new telephone does not")
	sends(`{"amount":200000,"phone":"5550100"}`).gives(change{isClerical: true}, "nor does the same form")
	lowered.gives(change{keptFrom: "east"}, "only a revision changes from whom the case is kept", func(w *workplace) {
		w.Stage("review").Options[0].Revises = true
	})
}

func TestAFormIsCheckedInTheNameOfTheUnitThatFiledIt(t *testing.T) {
	t.Parallel()
	s := newSample()

	filer := s.formFiler(*s.task)
	s.happened = &procedure.Happened{Day: casestest.InOctober(13)}

	assert.Equal(t, []string{"li", "bureau"}, []string{filer.Actor.User, filer.Actor.Unit})
	assert.Zero(t, filer.Typed)
	assert.Equal(t, s.Now, s.formFiler(*s.task).Typed, "an answer with an earlier day says when it was typed")
}

// intakeFinds replaces the checks of the intake.
func intakeFinds(find func(amount string, who procedure.Filer, now time.Time) procedure.Findings) func(*workplace) {
	return func(w *workplace) {
		w.SetIntake(func(intake *hook.Intake) {
			intake.Check = func(_ context.Context, form []byte, who procedure.Filer, now time.Time,
			) (hook.Check, error) {
				return hook.Check{Findings: find(string(DecodeFields(form)["amount"]), who, now)}, nil
			}
		})
	}
}

func TestAHolderIsToldIfAnEarlierDayWouldLiftABlock(t *testing.T) {
	t.Parallel()
	blockedFrom := func(day int) func(*workplace) {
		return intakeFinds(func(_ string, _ procedure.Filer, now time.Time) (found procedure.Findings) {
			if !now.Before(casestest.InOctober(day).Start()) {
				found.Block("too_late", "note", "已经过期")
			}
			return found
		})
	}
	rule := serviceRuleOf(t, func(w *workplace) (string, error) {
		check, err := w.service.CheckTaskForm(w.As(t, "li"), w.Review().ID, w.Form, nil)
		require.NoError(t, err)
		return check.Findings[0].Message, nil
	}, reviewAsks(procedure.Editing{Asks: []string{"note"}}), blockedFrom(13))

	rule.gives("已经过期。"+earlierDayHint, "the form was valid when the task opened")
	rule.gives("已经过期", "it was not", blockedFrom(12))
	rule.gives("已经过期", "the task has opened today", func(w *workplace) { w.Review().OpenedAt = w.Now })
}
