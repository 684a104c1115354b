package cases

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

func TestWhoDecidesAnAmendment(t *testing.T) {
	t.Parallel()
	amendment := func(s *sample) {
		s.stage.Amends = &procedure.Amendment{}
		s.stage.Seat.Where = procedure.AtStreets
		s.amendState.units = []string{"street"}
	}
	// A deputy acts for the absent person only if that one decides.
	rule := ruleOf(t, func(s *sample) string { return s.amendmentActor("review").For }, amendment)
	moved := func(s *sample) { s.amendState.street.Code = "next street" }
	rule.gives("li", "the deciding post", asDeputy)
	rule.gives("", "another post", asHead, asDeputy)
	rule.gives("zhao", "the fallback", asHead, asDeputy, func(s *sample) { s.stage.Fallback = procedure.StreetHead })
	rule.gives("zhao", "a further seat", asHead, asDeputy, func(s *sample) {
		s.stage.Amends.Also = []procedure.Seat{{Role: procedure.StreetHead}}
	})
	rule.gives("", "the community has left the street", asDeputy, moved)
	rule.gives("li", "the seat does not follow the community", asDeputy, moved, func(s *sample) {
		s.stage.Seat.Where = procedure.AtTarget
	})
	rule.gives("li", "the filer's present street", asDeputy, func(s *sample) {
		s.amendState = amendmentState{filersStreet: "street"}
	})
	rule.gives("", "the filer", asFiler, asDeputy)
	rule.gives("sun", "the filer's own amendment", asFiler, asDeputy, func(s *sample) {
		s.stage.Seat.Where = procedure.AtFiler
	})

	agent := asUser("he", "bureau", procedure.PurchaseAgent)
	rule.gives("", "a purchase agent", agent, asDeputy)
	rule.gives("he", "an amendment for agents", agent, asDeputy, func(s *sample) { s.stage.Amends.ByAgent = true })
}

func TestAHeadAmendsForAnOfficeOnlyWhileItIsEmpty(t *testing.T) {
	t.Parallel()
	office := procedure.OfficeRole(procedure.Street, "财政所")
	staffed := func(w *workplace) {
		w.Appoint("wang", "street", procedure.StreetOffice)
		w.Posts[len(w.Posts)-1].Office = "财政所"
	}
	by := func(user string) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			action, err := w.load(t, user).findAmendmentAction("change")
			return codeOrNone(action.refusal), err
		}, func(w *workplace) {
			change := casestest.StageOf("change", office)
			change.Amends = &procedure.Amendment{During: []string{"review"}}
			w.Grant.Stages, w.service.Lists = append(w.Grant.Stages, change), waitingLists{}
		})
	}
	ruledOut := func(w *workplace) {
		w.SetIntake(func(intake *hook.Intake) {
			intake.RefusedAnswers = func(context.Context, string, string, time.Time,
			) (map[procedure.Answer]*procedure.Error, error) {
				return map[procedure.Answer]*procedure.Error{procedure.Submit: {Code: "amend.signed"}}, nil
			}
		})
	}

	by("zhao").gives(casestest.Accepted, "the head of an empty office")
	by("zhao").gives("amend.not_decider", "not once it has a member", staffed)
	by("wang").gives(casestest.Accepted, "that member", staffed)
	by("wang").gives("amend.signed", "unless the case rules it out", staffed, ruledOut)
	by("li").gives("amend.not_decider", "not another post")
	by("zhao").gives("amend.not_decider", "not in a unit without a part in the case", func(w *workplace) {
		w.Review().Holder.Unit = "bureau"
	})
}

func TestTheOpenTaskOfAStageIsNotOneThatWasAdded(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (string, error) {
		return w.service.findOpenTask(t.Context(), nil, casestest.GrantNumber, "review")
	})

	rule.gives("G-1.1", "the open one")
	rule.gives("", "not an added signer's", reviewIsAdded)
	rule.gives("", "not an answered one", reviewIsDone)
	rule.gives("", "not another stage's", func(w *workplace) { w.Review().Stage = "decide" })
}

func TestTheStreetThatACommunityBelongsToTodayDecidesItsAmendment(t *testing.T) {
	t.Parallel()
	by := func(user string) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			action, err := w.load(t, user).findAmendmentAction("change")
			return action.WhyNot, err
		}, func(w *workplace) {
			change := casestest.StageOf("change", procedure.StreetHead)
			change.Seat.Where, change.Amends = procedure.AtStreets, &procedure.Amendment{During: []string{"review"}}
			w.Grant.Stages, w.service.Lists = append(w.Grant.Stages, change), waitingLists{}
			w.Units["west"] = record.Unit{Code: "west", Name: "西街", Level: procedure.Street, District: "district"}
			w.Units["park"] = record.Unit{Code: "park", Level: procedure.Community, Parent: "west"}
			w.Appoint("wu", "west", procedure.StreetHead)
		})
	}
	aboutPark := func(w *workplace) {
		filing := procedure.Filing{Facts: []byte(`{"community":"park"}`)}
		w.Events[0].Data = eventWithData(t, procedure.CaseStarted, procedure.Started{Filing: filing}).Data
	}
	head := procedure.StreetHead.Title()

	by("zhao").gives("", "a street that has taken part")
	by("wu").gives("「change」由本办件的"+head+"决定。", "not another street")
	by("wu").gives("", "the street of the community that has filed it", func(w *workplace) { w.Case.Unit = "park" })
	by("wu").gives("", "the street of the community that it is about", aboutPark)
	by("zhao").gives("「change」由社区当前所属的西街决定，请联系其"+head+"。", "and no longer its former street", aboutPark)
}

func TestOnlyTheResultOfAStageOvertakesAnAmendment(t *testing.T) {
	t.Parallel()
	ifPassed := flow.Answer{Answer: procedure.Submit, When: []flow.Test{{Of: "vote", Is: []string{"agree"}}}}
	d := flow.Definition{Order: []flow.Line{{Name: "change", Ask: &flow.Stage{Answers: []flow.Answer{ifPassed}}}}}
	var s Service
	s.Definitions = oneDefinition{definition: &d}
	p := procedure.Procedure{Stages: []procedure.Stage{{Name: "change", Amends: &procedure.Amendment{}}}}
	p.Definition = "sample"

	isBlockedBy := func(objection record.Task) bool {
		objection.Stage = "vote"
		objection.Answer = procedure.Object
		blockers := map[procedure.Answer]Blocker{}
		tasks := []record.Task{objection}
		require.NoError(t, s.blockOvertakenAnswers(t.Context(), p, tasks, record.Task{Stage: "change"}, blockers))
		return len(blockers) > 0
	}
	require.True(t, isBlockedBy(record.Task{Lane: "1"}))
	require.False(t, isBlockedBy(record.Task{Lane: "1", Sign: procedure.ByQuorum}), "one seat of a vote")
	require.False(t, isBlockedBy(record.Task{Lane: "1", Sign: procedure.Collect}), "one of several opinions")
	require.False(t, isBlockedBy(record.Task{Lane: "1.2"}), "one of several lanes")
}
