package cases

import (
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhichTaskOfACaseIsUrged(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) string {
		id, refusal := s.WithSnapshot().findTaskToUrge()
		return id + codeOrNone(refusal)
	}, asFiler)

	rule.gives("review", "the open one")
	rule.gives("decide", "not one that is answered", officeAgreed, func(s *sample) { s.other.State = record.TaskOpen })
	rule.gives("urge.nobody", "none is open", officeAgreed)
	rule.gives(procedure.CaseOver().Code, "the case has ended", officeAgreed, caseEnded)
	rule.gives("post.read_only", "a reader urges nobody", asUser("he", "street", procedure.UnitReader))
}
