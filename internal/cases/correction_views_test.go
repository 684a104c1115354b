package cases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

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
	}, asFiler, func(s *sample) { s.hidden = []string{"phone"} })
	clerk := procedure.DepartmentClerk.Title()

	rule.gives("amount payee", "the filer's own, without the hidden one")
	rule.gives("amount payee phone", "also one that he has left empty", func(s *sample) { s.hidden = nil })
	rule.gives("amount:"+clerk+" payee:"+clerk, "another post is told whom to ask", asHead)
	rule.gives("amount payee:nobody", "an erased value", func(s *sample) { s.erased = []string{"payee"} })
	rule.gives("amount", "not the column of a table", func(s *sample) {
		s.Proc.Tables = []procedure.Table{{Fields: []string{"payee"}}}
	})
	rule.gives("amount payee", "the entry that has written a value owns it", func(s *sample) {
		s.stage.EditsForm, s.stage.Writes = true, []string{"amount"}
		s.entries = append(s.entries, entry{Event: procedure.Event{Seq: 2, Fields: s.casePast.form}, task: *s.task})
	})
	rule.gives("payee", "not one that a later stage will ask", stageAsks("amount"))
	rule.gives("payee amount:"+procedure.StreetOffice.Title(), "in the order of the entries", stageAsks("amount"),
		func(s *sample) {
			s.entries = append(s.entries, entry{Event: procedure.Event{Seq: 2, Fields: s.casePast.form}, task: *s.task})
		})
}

func TestThePreviewOfACorrectionListsWhatIsWrittenAnew(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	loaded := w.load(t, "sun")
	loaded.stages = []record.Stage{{Stage: "review", Title: "初审"}, {Stage: "check", Title: "核查"}}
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
		Again:         []StageRef{{Stage: "review", Title: "初审"}},
		Steps:         []string{"重新公示"},
		Evidence:      "会议纪要",
		Notices:       []CorrectionNoticePreview{},
		Reissued:      []string{"台账「名册」", "台账「名册」（撤回一条记录）", "《证明》", "给东街的抄送", "回执", "重新公示《名单》"},
		AffectsResult: true,
	}, preview)
}

func TestTheFormBeforeAnEventLacksWhatThatEventBrought(t *testing.T) {
	t.Parallel()
	filing := record.Filing{Versions: []record.FormVersion{{Seq: 1, Form: []byte("1")}, {Seq: 4, Form: []byte("4")}}}

	assert.Equal(t, "1", string(formBefore(filing, 4)))
	assert.Equal(t, "4", string(formBefore(filing, 5)))
}

func TestWhichEntriesAreBehindAField(t *testing.T) {
	t.Parallel()
	entered := func(filed, reviewed string) func(*sample) {
		return func(s *sample) {
			s.entries[0].Fields = []byte(filed)
			answer := procedure.Event{Seq: 2, Fields: []byte(reviewed)}
			s.entries = append(s.entries, entry{Event: answer, task: *s.task})
		}
	}
	rule := ruleOf(t, func(s *sample) []int64 {
		return slicex.Map(s.entriesOf("amount"), func(e entry) int64 { return e.Seq })
	}, func(s *sample) { s.stage.EditsForm, s.stage.Writes = true, []string{"amount"} })

	rule.gives([]int64{1}, "the one that has written it", entered(`{"amount":1}`, `{"amount":1}`))
	rule.gives([]int64{2, 1}, "the latest of several first", entered(`{"amount":1}`, `{"amount":2}`))
	rule.gives([]int64{1, 2}, "those that could have, the earliest first", entered(`{}`, `{}`))
}
