package corrections

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestWhichFieldsAreOfferedForCorrection(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) string {
		return strings.Join(slicex.Map(s.correctableFields(), func(f CorrectableField) string {
			assert.Equal(t, f.Allowed, f.WhyNot == "", "a refusal says why")
			switch {
			case f.Allowed:
				return f.Field
			case f.Owner != nil:
				return f.Field + ":" + f.Owner.RoleName
			}
			return f.Field + ":nobody"
		}), " ")
	}, asFiler, func(s *sample) { s.Hidden = []string{"phone"} })
	clerk := procedure.DepartmentClerk.Title()

	rule.gives("amount payee", "the filer's own, without the hidden one")
	rule.gives("amount payee phone", "also one that he has left empty", func(s *sample) { s.Hidden = nil })
	rule.gives("amount:"+clerk+" payee:"+clerk, "another post is told whom to ask", asHead)
	rule.gives("amount payee:nobody", "an erased value", func(s *sample) { s.Erased = []string{"payee"} })
	rule.gives("amount", "not the column of a table", func(s *sample) {
		s.Proc.Tables = []procedure.Table{{Fields: []string{"payee"}}}
	})
	rule.gives("amount payee", "the entry that has written a value owns it", func(s *sample) {
		s.stage.EditsForm, s.stage.Writes = true, []string{"amount"}
		s.casePast.Entries = append(
			s.casePast.Entries,
			cases.Entry{Event: procedure.Event{Seq: 2, Fields: s.casePast.Form}, Task: *s.task},
		)
	})
	rule.gives("payee", "not one that a later stage will ask", stageAsks("amount"))
	rule.gives("payee amount:"+procedure.StreetOffice.Title(), "in the order of the entries", stageAsks("amount"),
		func(s *sample) {
			s.casePast.Entries = append(
				s.casePast.Entries,
				cases.Entry{Event: procedure.Event{Seq: 2, Fields: s.casePast.Form}, Task: *s.task},
			)
		})
}

func TestThePreviewOfACorrectionListsWhatIsWrittenAnew(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	loaded := w.load(t, "sun")
	loaded.Stages = []record.Stage{{Stage: "review", Title: "初审"}, {Stage: "check", Title: "核查"}}
	warning := procedure.Finding{Level: procedure.Warn, Code: "high"}
	assessed := impact{
		form:           w.Form,
		opinionChanges: []procedure.ChangedValue{{Title: "意见"}},
		steps:          []string{"重新公示"},
		evidence:       "会议纪要",
		displays:       []string{"名单"},
		warnings:       []procedure.Finding{warning},
		Correction: procedure.Correction{
			Rework:        &procedure.Rework{Stages: []string{"review", "decide"}},
			Entries:       []procedure.Registered{{Register: "名册"}, {Register: "名册", Withdrawn: true}},
			Letters:       []procedure.IssuedLetter{{Title: "证明"}},
			Copies:        []procedure.Copied{{To: procedure.Holder{UnitName: "东街"}}},
			Receipt:       &procedure.Issued{},
			AffectsResult: true,
		},
	}

	preview, err := w.service.previewImpact(t.Context(), loaded, assessed, nil)

	require.NoError(t, err)
	assert.Equal(t, &CorrectionPreview{
		OK:            true,
		Findings:      []procedure.Finding{warning},
		Changes:       assessed.opinionChanges,
		Confirmers:    []procedure.Confirmer{},
		GoesBack:      true,
		Again:         []cases.StageRef{{Stage: "review", Title: "初审"}},
		Steps:         []string{"重新公示"},
		Evidence:      "会议纪要",
		Notices:       []CorrectionNoticePreview{},
		Reissued:      []string{"台账「名册」", "台账「名册」（撤回一条记录）", "《证明》", "给东街的抄送", "回执", "重新公示《名单》"},
		AffectsResult: true,
	}, preview)
}
