package cases

import (
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhoRepliesToObjections(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		_, may := s.ReplyTask()
		return may
	}, func(s *sample) { s.Proc.Investigations = []string{"review"} })
	rule.gives(true, "the investigator")
	rule.gives(false, "another post", asHead)
	rule.gives(false, "another stage", func(s *sample) { s.task.Stage = "decide" })
	rule.gives(false, "recused", userIsParty)
	rule.gives(false, "after his answer", officeAgreed)
	rule.gives(false, "an added signer", taskOfSigner)
	rule.gives(false, "a helper", taskOfHelper)
}

func TestWhoHasAnInterestInACase(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool { return s.HasOwnInterest() })
	moved := asUser("sun", "street", procedure.StreetOffice)
	rule.gives(false, "the reviewer")
	rule.gives(false, "his deputy", asDeputy)
	rule.gives(true, "a party", userIsParty)
	rule.gives(true, "the filing post", asFilersColleague)
	rule.gives(true, "the filer in a new post", moved)
	rule.gives(true, "his deputy there", moved, asDeputy)
	rule.gives(false, "he has filed for a resident", asFiler, func(s *sample) { s.Proc.Public = true })
}

func TestOnlyADefinitionsNoticeThatTakesObjectionsHasAPageForThem(t *testing.T) {
	t.Parallel()
	pageUntil := func(day string) sampleRule[string] {
		notice := record.Notice{ID: "n1", Objections: day}
		return ruleOf(t, func(s *sample) string { return ObjectionPage(s.Proc, notice) })
	}

	pageUntil("2026-10-20").gives("/bs?notice=n1", "of a definition", ofDefinition)
	pageUntil("2026-10-20").gives("", "of a built-in procedure")
	pageUntil("").gives("", "it takes none", ofDefinition)
}
