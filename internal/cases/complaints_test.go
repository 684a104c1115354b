package cases

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestWhoLearnsWhichCommunityHasComplained(t *testing.T) {
	t.Parallel()
	complaint := eventWithData(t, procedure.CaseComplained, procedure.Complained{Unit: "杏花社区"})
	complaint.Actor = procedure.Actor{User: "xinghua", Name: "杏花主任", Unit: "杏花社区"}
	complaint.Note = "杏花社区被要求每天报表"
	complaint.Files = []string{"screenshot"}

	hidesWords := ruleOf(t, func(s *sample) bool {
		read, err := json.Marshal(s.EventWithoutWithheld(complaint))
		require.NoError(t, err)
		return !strings.Contains(string(read), "杏花") && !strings.Contains(string(read), "xinghua")
	})
	hidesFiles := ruleOf(t, func(s *sample) bool { return len(s.WithheldEventFiles(complaint, nil)) > 0 })
	hidesInBrief := ruleOf(t, func(s *sample) bool { return s.briefing(FilingView{}, "", nil).IsHidden(complaint) })

	for _, rule := range []sampleRule[bool]{hidesWords, hidesFiles, hidesInBrief} {
		rule.gives(true, "the applicant", asFiler)
		rule.gives(true, "the applicant's colleague", asFilersColleague)
		rule.gives(false, "the street", asHead)
		rule.gives(false, "a colleague in the admission office", asUser("qian", "bureau", procedure.AdmissionOffice))
		rule.gives(false, "a colleague who supervises", asUser("qian", "bureau", procedure.Supervision))
	}
}
