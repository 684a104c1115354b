package formdiff

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestAChangedListNamesOnlyTheItemsThatDiffer(t *testing.T) {
	t.Parallel()
	form := procedure.Procedure{
		Schema: []byte(`{"properties":{"people":{"title":"候选人"},"scan":{"title":"户口簿"}}}`),
		UI:     []byte(`{"widgets":{"scan":"file"}}`),
	}

	comparer := comparerOf(form)
	for _, c := range []struct{ field, was, now, wantWas, wantNow string }{
		{"people", `[{"name":"甲"},{"name":"乙","sex":"male"}]`, `[{"name":"甲"}]`, "乙", "删除（其余 1 项不变）"},
		{"people", `["甲"]`, `["甲","乙","丙"]`, "", "增加 乙、丙（其余 1 项不变）"},
		{"scan", `["f1"]`, `["f2"]`, "1 份", "1 份（已更换文件）"},
	} {
		got := comparer.DescribeReplacement(ReadLayout(form.Schema, form.UI), c.field, json.RawMessage(c.was),
			json.RawMessage(c.now))
		require.Len(t, got, 1)
		require.Equal(t, []string{c.wantWas, c.wantNow}, []string{got[0].Was, got[0].Now})
	}
}

func TestWhatANewRoundClearsIsNoChange(t *testing.T) {
	t.Parallel()
	comparer := Comparer{
		Proc: procedure.Procedure{
			Stages: []procedure.Stage{
				{Name: "notice", Editing: procedure.Editing{Writes: []string{"ceiling"}}},
				{Name: "opening", Editing: procedure.Editing{Asks: []string{"bidders"}, Anew: true}},
			},
		},
	}
	was := decodeFields([]byte(`{"bidders":["甲"],"ceiling":1}`))
	require.Equal(t, []string{"ceiling"}, comparer.listReplacedFields(record.FormVersion{Stage: "notice"}, was, nil))
	require.Equal(t, []string{"bidders", "ceiling"},
		comparer.listReplacedFields(record.FormVersion{Correction: true}, was, nil))
}

func TestADecisionChangesNeitherTheOrderOfASetNorWhatItFillsIn(t *testing.T) {
	t.Parallel()
	form := procedure.Procedure{Schema: []byte(`{"properties":{"places":{"title":"涉及社区","uniqueItems":true}}}`)}
	decision := procedure.Stage{Name: "decision", Editing: procedure.Editing{Asks: []string{"reports"}, Decides: true}}
	comparer := comparerOf(procedure.Procedure{Schema: form.Schema, Stages: []procedure.Stage{decision}})

	was := decodeFields([]byte(`{"places":["甲","乙"]}`))
	now := decodeFields([]byte(`{"places":["乙","甲"],"reports":"final","fen":100}`))
	require.Equal(t, []string{"fen"}, comparer.listReplacedFields(record.FormVersion{Stage: "decision"}, was, now))

	replaced := comparer.DescribeReplacement(
		ReadLayout(form.Schema, form.UI),
		"places",
		was["places"],
		[]byte(`["丙","甲"]`),
	)
	want := procedure.ChangedValue{Field: "places", Title: "涉及社区", Was: "乙", Now: "丙（保留 甲）"}
	require.Equal(t, []procedure.ChangedValue{want}, replaced)
}

func TestWhichNewValuesCountAsAChange(t *testing.T) {
	t.Parallel()
	versionOf := func(was string, isCorrection bool) sampleRule[bool] {
		return ruleOf(t, func(s *sample) bool {
			version := record.FormVersion{Stage: "review", At: noonOf(14), Correction: isCorrection}
			before, after := decodeFields([]byte(was)), decodeFields([]byte(`{"amount":2}`))
			return len(s.listReplacedFields(version, before, after)) > 0
		})
	}
	replaced := versionOf(`{"amount":1}`, false)
	filled := versionOf(`{}`, false)
	corrected := versionOf(`{}`, true)
	asks := stageAsks("amount")
	decides := func(s *sample) { s.stage.Decides = true }
	anew := func(s *sample) { s.stage.Anew = true }
	computed := func(s *sample) { s.Proc.Computed = []string{"amount"} }
	secondTask := func(stage string, day int) func(*sample) {
		return func(s *sample) {
			s.other.Stage = stage
			s.other.Round = 2
			s.other.OpenedAt = noonOf(day)
		}
	}
	round := func(stage string, n, day int) func(*sample) {
		return func(s *sample) { s.Stages = []record.Stage{{Stage: stage, Round: n, Entered: noonOf(day)}} }
	}

	replaced.gives(true, "a value is replaced")
	replaced.gives(false, "a computed one", computed)
	replaced.gives(true, "a computed one of a definition", computed, ofDefinition)
	replaced.gives(false, "the stage asks it for the first time", asks)
	replaced.gives(true, "for the second time", asks, secondTask("review", 14))
	replaced.gives(false, "its second task came later", asks, secondTask("review", 15))
	replaced.gives(false, "another stage was repeated", asks, secondTask("decide", 14), round("decide", 2, 14))
	replaced.gives(true, "the tasks of its second round are superseded", asks, round("review", 2, 14))
	replaced.gives(false, "its second round came later", asks, round("review", 2, 15))
	replaced.gives(false, "it is in its first round", asks, round("review", 1, 14))
	replaced.gives(false, "each round records another meeting", asks, secondTask("review", 14), anew)
	replaced.gives(true, "but not in a definition", asks, secondTask("review", 14), anew, ofDefinition)
	replaced.gives(true, "a decision replaces what it asks", asks, decides)
	filled.gives(false, "an empty field is filled in")
	filled.gives(true, "by a decision", decides)
	filled.gives(false, "by a decision that asks it", decides, asks)
	filled.gives(true, "by a supplement", func(s *sample) { s.stage.Writes = []string{procedure.Application} })
	filled.gives(true, "by an amendment that asks it", asks, func(s *sample) { s.stage.Optional = true })
	corrected.gives(true, "by a correction", asks)
}

func comparerOf(p procedure.Procedure) Comparer {
	describe := func(before, after json.RawMessage) []procedure.ChangedValue {
		return p.DescribeChanges(before, after, func(code string) string { return code })
	}
	return Comparer{Proc: p, Describe: describe}
}

// sample is a case whose stage "review" is in its first round. other is the task of the stage "decide".
type sample struct {
	Comparer
	stage *procedure.Stage
	other *record.Task
}

func newSample() *sample {
	s := &sample{}
	s.Proc.Schema = []byte(`{"properties":{"amount":{}}}`)
	s.Proc.Stages = []procedure.Stage{{Name: "review"}, {Name: "decide"}}
	s.Tasks = []record.Task{{Stage: "review", Round: 1}, {Stage: "decide", Round: 1}}
	s.stage, s.other = &s.Proc.Stages[0], &s.Tasks[1]
	return s
}

// sampleRule is the table of one rule.
type sampleRule[T any] struct {
	t      *testing.T
	decide func(*sample) T
	common []func(*sample)
}

// ruleOf returns a table whose rows all begin with the common changes.
func ruleOf[T any](t *testing.T, decide func(*sample) T, common ...func(*sample)) sampleRule[T] {
	return sampleRule[T]{t, decide, common}
}

// gives is one row: it changes a new sample, and checks what the rule decides for it. The row is a subtest with
// its name, so -run 'TestWhichNewValuesCountAsAChange/a_computed_one$' runs it alone.
func (r sampleRule[T]) gives(want T, name string, changes ...func(*sample)) {
	r.t.Helper()
	r.t.Run(name, func(t *testing.T) {
		t.Helper()
		s := newSample()
		for _, change := range slices.Concat(r.common, changes) {
			change(s)
		}

		assert.Equal(t, want, r.decide(s))
	})
}

func ofDefinition(s *sample) { s.Proc.Definition = "digest" }

func stageAsks(field string) func(*sample) {
	return func(s *sample) { s.stage.EditsForm, s.stage.Asks = true, []string{field} }
}

// noonOf returns noon of a day of October 2026.
func noonOf(day int) time.Time { return casestest.InOctober(day).Start().Add(12 * time.Hour) }
