package corrections

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// A case was filed, reviewed twice and decided once. Now the stage "decide" is answered again, with a changed form.
// Each row lists the earlier entries whose rules that form must still meet, the latest first. The first review never
// counts, because the second has replaced it. Nor does the earlier decision, whose stage is the one being answered.
func TestWhoseRulesAnAnswerMustStillMeet(t *testing.T) {
	t.Parallel()
	// These are the numbers of the entries' events in the case's log. The sample already has the filing.
	const (
		filing int64 = iota + 1
		firstReview
		secondReview
		earlierDecision
	)
	rule := ruleOf(t, func(s *sample) []int64 {
		s.casePast.Entries = append(s.casePast.Entries,
			cases.Entry{Event: procedure.Event{Seq: firstReview}, Task: *s.task},
			cases.Entry{Event: procedure.Event{Seq: secondReview}, Task: *s.task},
			cases.Entry{Event: procedure.Event{Seq: earlierDecision}, Task: *s.other},
		)
		return slicex.Map(s.entriesWithRules("decide"), func(e cases.Entry) int64 { return e.Seq })
	})
	reviewStartsEmptyEachRound := func(s *sample) { s.stage.Anew = true }
	reviewIsOfUnknownStage := func(s *sample) { s.task.Stage = "former" }
	hasParentCase := func(s *sample) { s.Progress.Pinned.Parent = &procedure.Parent{} }

	rule.gives([]int64{secondReview, filing}, "the last review and the filing")
	rule.gives([]int64{filing}, "not a review that records only its own round", reviewStartsEmptyEachRound)
	rule.gives([]int64{filing}, "not a review at a stage that the procedure lacks", reviewIsOfUnknownStage)
	rule.gives([]int64{secondReview, filing}, "also the filing of a child case whose form was typed", hasParentCase)
}

// A reviewer raises the amount to 9,000 yuan (900000 fen), which a rule of the filing forbids. Each row lists the
// fields at which his form then shows an error. Today is 15 October, and the case was filed on an earlier day.
func TestAChangedValueMustStillMeetTheRulesOfTheFiling(t *testing.T) {
	t.Parallel()
	filingBlocks := func(field string, isBlocked func(amount string, now time.Time) bool) func(*workplace) {
		return intakeFinds(func(amount string, who procedure.Filer, now time.Time) (found procedure.Findings) {
			if who.Stage == "" && isBlocked(amount, now) {
				found.Block("limit", field, "超过限额")
			}
			return found
		})
	}
	raised := func(amount string, _ time.Time) bool { return amount == "900000" }
	raisedWhen := func(isToday bool) func(*workplace) {
		return filingBlocks("amount", func(amount string, now time.Time) bool {
			return raised(amount, now) && (calendar.DateOf(now) == casestest.InOctober(15)) == isToday
		})
	}
	rule := serviceRuleOf(t, func(w *workplace) (fields []string, _ error) {
		check, err := w.core.CheckTaskForm(w.As(t, "li"), w.Review().ID, []byte(`{"amount":900000}`), nil)
		require.NoError(t, err)
		for _, finding := range check.Findings {
			fields = append(fields, finding.Field)
		}
		assert.Equal(t, fields == nil, check.OK)
		return fields, nil
	}, reviewAsks(procedure.Editing{Writes: []string{"amount"}}), filingBlocks("amount", raised))

	rule.gives([]string{"amount"}, "the new amount breaks one")
	rule.gives([]string{"amount"}, "it is shown where it can be mended", filingBlocks("phone", raised))
	rule.gives(nil, "the old one broke it too", filingBlocks("amount", func(string, time.Time) bool { return true }))
	rule.gives(nil, "it breaks it only today", raisedWhen(true))
	rule.gives(nil, "only on the day of the filing", raisedWhen(false))
	rule.gives(nil, "the rule holds for that step alone", func(w *workplace) {
		w.SetIntake(func(intake *hook.Intake) { intake.StepRules.Codes = []string{"limit"} })
	})
}

func TestFindingsDoNotQuoteHiddenFields(t *testing.T) {
	var found procedure.Findings
	found.Warn("a", "title", "标题很长")
	found.Warn("b", "offers", "甲公司报价 100 元")
	found.Block("c", "offers.0.price", "甲公司报价 100 元，高于限价")

	masked := maskFindings(found, []string{"offers"})
	require.Len(t, masked, 2)
	require.Equal(t, found[0], masked[0])
	require.True(t, cases.IsBlocking(masked[1]))
	require.NotContains(t, masked[1].Message, "100")
}
