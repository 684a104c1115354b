package cases

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestAChangedListNamesOnlyTheItemsThatDiffer(t *testing.T) {
	t.Parallel()
	filing := FilingView{
		Schema: []byte(`{"properties":{"people":{"title":"候选人"},"scan":{"title":"户口簿"}}}`),
		UI:     []byte(`{"widgets":{"scan":"file"}}`),
	}

	loaded := Loaded{Who: &access.Principal{}, Proc: procedure.Procedure{Schema: filing.Schema, UI: filing.UI}}
	for _, c := range []struct{ field, was, now, wantWas, wantNow string }{
		{"people", `[{"name":"甲"},{"name":"乙","sex":"male"}]`, `[{"name":"甲"}]`, "乙", "删除（其余 1 项不变）"},
		{"people", `["甲"]`, `["甲","乙","丙"]`, "", "增加 乙、丙（其余 1 项不变）"},
		{"scan", `["f1"]`, `["f2"]`, "1 份", "1 份（已更换文件）"},
	} {
		got := loaded.describeReplacement(readFormLayout(filing), c.field, json.RawMessage(c.was),
			json.RawMessage(c.now))
		require.Len(t, got, 1)
		require.Equal(t, []string{c.wantWas, c.wantNow}, []string{got[0].Was, got[0].Now})
	}
}

func TestADerivedBriefHasTheApplicationAndWhatIsNewToTheHolder(t *testing.T) {
	t.Parallel()
	loaded := Loaded{
		Proc: procedure.Procedure{
			Schema: []byte(`{"properties":{"what":{},"visit":{},"cost":{}}}`),
			Stages: []procedure.Stage{
				{Name: "visit", Editing: procedure.Editing{Asks: []string{"visit"}}},
				{Name: "cost", Editing: procedure.Editing{Asks: []string{"cost"}}},
			},
		},
	}

	filing := FilingView{Form: []byte(`{"what":"a","visit":"b","cost":3}`)}
	filing.Versions = []record.FormVersion{
		{Form: []byte(`{"what":"a"}`)},
		{Seq: 5, Form: []byte(`{"what":"a","visit":"b"}`)},
		{Seq: 9, Form: filing.Form},
	}
	require.Equal(t, []string{"cost", "visit", "what"}, loaded.listUnseenFields(filing, 0))
	require.Equal(t, []string{"cost", "what"}, loaded.listUnseenFields(filing, 5))
}

func TestWhatANewRoundClearsIsNoChange(t *testing.T) {
	t.Parallel()
	loaded := Loaded{
		Proc: procedure.Procedure{
			Stages: []procedure.Stage{
				{Name: "notice", Editing: procedure.Editing{Writes: []string{"ceiling"}}},
				{Name: "opening", Editing: procedure.Editing{Asks: []string{"bidders"}, Anew: true}},
			},
		},
	}
	was := DecodeFields([]byte(`{"bidders":["甲"],"ceiling":1}`))
	require.Equal(t, []string{"ceiling"}, loaded.listReplacedFields(record.FormVersion{Stage: "notice"}, was, nil))
	require.Equal(t, []string{"bidders", "ceiling"},
		loaded.listReplacedFields(record.FormVersion{Correction: true}, was, nil))
}

func TestADecisionChangesNeitherTheOrderOfASetNorWhatItFillsIn(t *testing.T) {
	t.Parallel()
	filing := FilingView{Schema: []byte(`{"properties":{"places":{"title":"涉及社区","uniqueItems":true}}}`)}
	decision := procedure.Stage{Name: "decision", Editing: procedure.Editing{Asks: []string{"reports"}, Decides: true}}
	loaded := Loaded{
		Who:  &access.Principal{},
		Proc: procedure.Procedure{Schema: filing.Schema, Stages: []procedure.Stage{decision}},
	}

	was := DecodeFields([]byte(`{"places":["甲","乙"]}`))
	now := DecodeFields([]byte(`{"places":["乙","甲"],"reports":"final","fen":100}`))
	require.Equal(t, []string{"fen"}, loaded.listReplacedFields(record.FormVersion{Stage: "decision"}, was, now))

	replaced := loaded.describeReplacement(readFormLayout(filing), "places", was["places"], []byte(`["丙","甲"]`))
	want := procedure.ChangedValue{Field: "places", Title: "涉及社区", Was: "乙", Now: "丙（保留 甲）"}
	require.Equal(t, []procedure.ChangedValue{want}, replaced)
}

func TestWhichNewValuesCountAsAChange(t *testing.T) {
	t.Parallel()
	versionOf := func(was string, isCorrection bool) sampleRule[bool] {
		return ruleOf(t, func(s *sample) bool {
			version := record.FormVersion{Stage: "review", At: noonOf(14), Correction: isCorrection}
			before, after := DecodeFields([]byte(was)), DecodeFields([]byte(`{"amount":2}`))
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

func TestAPostHasSeenTheChangesUpToItsLastAnswer(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) []bool {
		changes := markSeen([]FormChange{{seq: 2}, {seq: 3}}, s.LastAnswerOf(casestest.StreetOffice()))
		return slicex.Map(changes, func(c FormChange) bool { return c.Seen })
	}, officeAgreed, headAgreed)
	neither := []bool{false, false}

	rule.gives([]bool{true, false}, "it has answered in the second event")
	rule.gives(neither, "it has taken its answer back", taskReopened)
	rule.gives(neither, "that was another unit", func(s *sample) { s.task.Holder.Unit = "next street" })
	rule.gives(neither, "that was one person", func(s *sample) { s.task.Holder.User = "li" })
}
