package corrections

import (
	"fmt"
	"testing"

	"gongzhi/internal/procedure"
)

func TestOnlyReadableValuesAreCorrected(t *testing.T) {
	t.Parallel()
	table := func(s *sample) {
		s.Hidden = []string{"phone", "reports"}
		s.Proc.Tables = []procedure.Table{{Name: "reports", Stage: "review"}}
		s.task.Set.Unit = "street"
	}

	correct := func(values string) sampleRule[string] {
		return ruleOf(t, func(s *sample) string {
			return codeOrNone(procedure.AsError(s.requireReadable([]byte(values))))
		}, table, officeAgreed)
	}

	rowOf := func(unit string) string { return fmt.Sprintf(`{"reports":[{%q:%q}]}`, procedure.UnitColumn, unit) }
	const hidden = "correction.not_yours"
	correct(`{"amount":2}`).gives("", "a public field")
	correct(`{"amount":2}`).gives("correction.final", "an erased field", func(s *sample) {
		s.Erased = []string{"amount"}
	})
	correct(`{"phone":"1"}`).gives(hidden, "a hidden field")
	correct(rowOf("elsewhere")).gives(hidden, "another unit's row")
	rule := correct(rowOf("street"))
	rule.gives("", "his own row")
	rule.gives(hidden, "not handed in", taskReopened)
	rule.gives(hidden, "another post", asHead)
	rule.gives(hidden, "recused", userIsParty)
	rule.gives(hidden, "another stage's table", func(s *sample) { s.Proc.Tables[0].Stage = "decide" })
}

func TestTheProposingPostWithdrawsACorrection(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		_, no := withdrawalOfCorrection(s.assessment.casePast.CasePast.Loaded)
		return no == nil
	})
	proposes := func(s *sample) { s.Case.Correction = &procedure.PendingCorrection{By: s.Who.Actor()} }
	member := asUser("sun", "bureau", procedure.Member)
	rule.gives(false, "none is pending")
	rule.gives(true, "a colleague in the post", asFiler, proposes, asFilersColleague)
	rule.gives(false, "another post", asFiler, proposes, asHead)
	rule.gives(true, "a member of staff himself", member, proposes)
	rule.gives(false, "another member", member, proposes, asUser("qian", "bureau", procedure.Member))
}
