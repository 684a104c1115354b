package corrections

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

func TestACorrectionNamesTheStepsThatItDropsAndAdds(t *testing.T) {
	t.Parallel()
	var a assessment
	a.Proc.Stages = []procedure.Stage{{Name: "head", Title: "负责人审批"}, {Name: "safety", Title: "安全审核"}}
	a.Progress.Entries = []procedure.StageEntry{{Entered: procedure.Entered{Stage: "head"}}}
	a.Rework = &procedure.Rework{Lines: []string{"head", "jump", "safety"}}
	a.describeSteps(nil)
	require.Equal(t, []string{"不再办理「负责人审批」", "补办「安全审核」"}, a.steps)
}

func TestOnlyAFindingThatDiffersIsNew(t *testing.T) {
	t.Parallel()
	old := procedure.Finding{Level: procedure.Warn, Code: "high", Field: "amount", Message: "偏高"}
	others := slices.Repeat([]procedure.Finding{old}, 4)
	others[0].Level = procedure.Block
	others[1].Code = "low"
	others[2].Field = "total"
	others[3].Message = "很高"
	was := checkedEntry{check: hook.Check{Findings: []procedure.Finding{old}}}
	is := checkedEntry{check: hook.Check{Findings: append([]procedure.Finding{old}, others...)}}

	assert.Equal(t, others, is.newFindings(was))
	assert.Equal(t, []bool{true, false, false, true}, slicex.Map(others, func(f procedure.Finding) bool {
		return cases.HasBlockLike(others[:1], f)
	}), "a block is known by its code and its field")
	assert.False(t, cases.HasBlockLike(was.check.Findings, old), "a warning is no block")
}

func TestACorrectionThatBreaksItsOwnEntryIsRefusedAndALaterEntryFails(t *testing.T) {
	t.Parallel()
	type outcome struct {
		isRefused          bool
		failures, warnings int
	}
	finding := func(level procedure.Weight) sampleRule[outcome] {
		return ruleOf(t, func(s *sample) outcome {
			err := s.noteFindings([]procedure.Finding{{Level: level, Code: "high"}})
			return outcome{isRefused: err != nil, failures: len(s.failures), warnings: len(s.warnings)}
		}, func(s *sample) { s.current = s.slip.entry })
	}

	finding(procedure.Block).gives(outcome{isRefused: true}, "the corrected entry is invalid")
	finding(procedure.Block).gives(outcome{failures: 1}, "a later one is", func(s *sample) { s.current.Seq = 5 })
	finding(procedure.Block).gives(outcome{failures: 1}, "only its opinion is corrected", func(s *sample) {
		s.slip.field, s.slip.entry.IsOpinion = "", true
	})
	finding(procedure.Warn).gives(outcome{warnings: 1}, "a warning is passed on")
	finding(procedure.Fine).gives(outcome{}, "a remark is not")
}

func TestAPastDayIsNotCorrectedToADayAfterItsEntry(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name, was, is string
		isRefused     bool
	}{
		{"to the day of the entry", "2026-10-09", "2026-10-12", false},
		{"to the day after it", "2026-10-09", "2026-10-13", true},
		{"to today", "2026-10-09", "2026-10-15", true},
		{"a day to come is left to the stage's rules", "2026-10-09", "2026-10-16", false},
		{"a planned day is brought forward", "2026-10-14", "2026-10-13", false},
		{"an empty field is filled in", "", "2026-10-13", false},
	} {
		s := newSample()
		s.Stored, s.Progress.Today = []procedure.Event{{At: noonOf(12)}}, casestest.InOctober(15)
		s.was.form, s.is.form = []byte(`{"held":"`+test.was+`"}`), []byte(`{"held":"`+test.is+`"}`)

		assert.Equal(t, test.isRefused, len(s.findDaysAfterEntry(s.casePast.Entries[0])) == 1, test.name)
	}
}

func TestWhatIsDoneAgainAfterACorrection(t *testing.T) {
	t.Parallel()
	rework := procedure.Rework{
		Stages:  []string{"decide"},
		Notices: []string{"roll", "result"},
		Lines:   []string{"line"},
		Loops:   []string{"loop"},
	}
	consequences := []procedure.Consequence{{}, {Rework: &rework, Steps: "改为公开招标"}}
	displayed := func(what string, least *calendar.Period) (notice procedure.PostedNotice) {
		notice.What = what
		notice.Title = what
		notice.Least = least
		return notice
	}
	s := newSample()
	s.section = []string{"review", "decide"}
	s.failures = []failure{{entry: cases.Entry{Task: *s.task}}}
	week := &calendar.Period{N: 7, Unit: calendar.Day}
	s.Progress.Notices = []procedure.PostedNotice{
		displayed("roll", week),
		displayed("result", nil),
		displayed("plan", week),
	}

	require.NoError(t, s.planRework(consequences))
	s.describeSteps(consequences)

	want := rework
	want.Stages = []string{"review", "decide"}
	assert.Equal(t, &want, s.Rework)
	assert.Equal(t, []string{"roll"}, s.displays, "only a notice with a period is displayed again")
	assert.Equal(t, []string{"改为公开招标", "重新公示"}, s.steps)
	assert.False(t, s.AffectsResult)
}

func TestADefinitionSaysWhatFollowsFromACorrection(t *testing.T) {
	t.Parallel()
	s := newSample()
	sequel := procedure.Sequel{
		Letters:   []procedure.IssuedLetter{{Title: "证明"}},
		Copies:    []procedure.Copied{{Why: "备案"}},
		Lanes:     []procedure.LaneFacts{{}},
		Withdrawn: []procedure.Registered{{Register: "名册"}},
		Risk:      "证明会失效",
		Section:   []string{"review"},
		Rework:    &procedure.Rework{Lines: []string{"review"}},
	}
	s.Intake.Corrections.Trace = func(context.Context, procedure.Comparison) (procedure.Sequel, error) {
		return sequel, nil
	}
	s.slip.entry.Task.Set.Unit = "east"
	s.slips = append(s.slips, slip{field: "payee"}, slip{entry: cases.Entry{IsOpinion: true}})
	s.slips[2].entry.Task.Set.Unit = "west"

	consequences, err := s.traceDefinition(t.Context())

	require.NoError(t, err)
	assert.Equal(t, []procedure.Consequence{{Rework: sequel.Rework}}, consequences)
	assert.Equal(t, procedure.Correction{
		Letters: sequel.Letters,
		Copies:  sequel.Copies,
		Lanes:   sequel.Lanes,
		Entries: sequel.Withdrawn,
		Units:   []string{"east"},
	}, s.Correction)
	warning := procedure.Finding{Level: procedure.Warn, Code: "correction.lapses", Message: "证明会失效"}
	assert.Equal(t, []procedure.Finding{warning}, s.warnings)
	assert.Equal(t, "证明会失效", s.risk)
	assert.Equal(t, sequel.Section, s.section)
}
