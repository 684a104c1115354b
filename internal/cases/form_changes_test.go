package cases

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestAChangedListNamesOnlyTheItemsThatDiffer(t *testing.T) {
	t.Parallel()
	filing := FilingView{
		Schema: []byte(`{"properties":{"people":{"title":"候选人"},"scan":{"title":"户口簿"}}}`),
		UI:     []byte(`{"widgets":{"scan":"file"}}`),
	}

	loaded := Loaded{who: &access.Principal{}, proc: procedure.Procedure{Schema: filing.Schema, UI: filing.UI}}
	for _, c := range []struct{ field, was, now, wantWas, wantNow string }{
		{"people", `[{"name":"甲"},{"name":"乙","sex":"male"}]`, `[{"name":"甲"}]`, "乙", "删去（其余 1 项不变）"},
		{"people", `["甲"]`, `["甲","乙","丙"]`, "", "增加 乙、丙（其余 1 项不变）"},
		{"scan", `["f1"]`, `["f2"]`, "1 份", "1 份（换了文件）"},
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
		proc: procedure.Procedure{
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
		proc: procedure.Procedure{
			Stages: []procedure.Stage{
				{Name: "notice", Editing: procedure.Editing{Writes: []string{"ceiling"}}},
				{Name: "opening", Editing: procedure.Editing{Asks: []string{"bidders"}, Anew: true}},
			},
		},
	}
	was := decodeFields([]byte(`{"bidders":["甲"],"ceiling":1}`))
	require.Equal(t, []string{"ceiling"}, loaded.listReplacedFields(record.FormVersion{Stage: "notice"}, was, nil))
	require.Equal(t, []string{"bidders", "ceiling"},
		loaded.listReplacedFields(record.FormVersion{Correction: true}, was, nil))
}

func TestADecisionChangesNeitherTheOrderOfASetNorWhatItFillsIn(t *testing.T) {
	t.Parallel()
	filing := FilingView{Schema: []byte(`{"properties":{"places":{"title":"涉及社区","uniqueItems":true}}}`)}
	decision := procedure.Stage{Name: "decision", Editing: procedure.Editing{Asks: []string{"reports"}, Decides: true}}
	loaded := Loaded{
		who:  &access.Principal{},
		proc: procedure.Procedure{Schema: filing.Schema, Stages: []procedure.Stage{decision}},
	}

	was := decodeFields([]byte(`{"places":["甲","乙"]}`))
	now := decodeFields([]byte(`{"places":["乙","甲"],"reports":"final","fen":100}`))
	require.Equal(t, []string{"fen"}, loaded.listReplacedFields(record.FormVersion{Stage: "decision"}, was, now))

	replaced := loaded.describeReplacement(readFormLayout(filing), "places", was["places"], []byte(`["丙","甲"]`))
	want := procedure.ChangedValue{Field: "places", Title: "涉及社区", Was: "乙", Now: "丙（其余 1 项不变）"}
	require.Equal(t, []procedure.ChangedValue{want}, replaced)
}
