package cases

import (
	"testing"
)

func TestAPartyDoesNotIntervene(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) string { return codeOrNone(s.checkImpartial()) })
	rule.gives("", "an operator", asOperator)
	rule.gives("case.recused", "whom the form names", asOperator, userIsParty)
	rule.gives("case.recused", "the applicant", asFiler)
	rule.gives("", "his colleague", asFilersColleague)
}
