package procedure

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/slicex"
)

func correctableProcedure() Procedure {
	return Procedure{
		Schema: []byte(
			`{"properties":{
			"note":{"type":"string","title":"说明","maxLength":4}, "fen":{"type":"integer","title":"金额"},
			"day":{"type":"string","format":"date","title":"日期"}, "urgent":{"type":"boolean","title":"紧急"},
			"where":{"type":"string","title":"社区"}, "mode":{"type":"string","title":"方式","oneOf":[{"const":"paper","title":"纸质"}]},
			"votes":{"type":"array","title":"得票","items":{"properties":{"name":{"type":"string","title":"姓名"},"for":{"type":"integer","title":"票数"}}}}}}`,
		),
		UI: []byte(`{"widgets":{"fen":"money","where":"unit"}}`),
	}
}

func TestWithValues(t *testing.T) {
	t.Parallel()
	p, form := correctableProcedure(), []byte(`{"note":"甲","fen":7}`)
	edited, found, err := p.WithValues(form, []byte(`{"note":null,"fen":70}`))
	require.NoError(t, err)
	require.Empty(t, found)
	require.JSONEq(t, `{"fen":70}`, string(edited))

	_, found, err = p.WithValues(form, []byte(`{"note":"一二三四五"}`))
	require.NoError(t, err)
	require.Len(t, found, 1)
	for _, values := range []string{`[]`, `null`, `{"unknown":1}`} {
		_, _, err := p.WithValues(form, []byte(values))
		require.Equal(t, "form.malformed", AsError(err).Code, values)
	}
}

func TestSpreadNames(t *testing.T) {
	t.Parallel()
	rules := CorrectionRules{Names: []string{"people", "votes.name", "chair"}}
	const votes, before = `"votes":[{"name":"甲"},{"name":"乙"}]`,
		`{"people":["甲","乙"],"votes":[{"name":"甲"},{"name":"乙"}],"chair":"甲","note":"甲"}`
	for name, c := range map[string]struct{ after, want string }{
		"a misspelt name": {
			`{"people":["申","乙"],` + votes + `,"chair":"甲","note":"甲"}`,
			`{"people":["申","乙"],"votes":[{"name":"申"},{"name":"乙"}],"chair":"申","note":"甲"}`,
		},
		"swapped rows":     {after: `{"people":["乙","甲"],` + votes + `,"chair":"甲","note":"甲"}`},
		"another person":   {after: `{"people":["甲","乙"],` + votes + `,"chair":"乙","note":"甲"}`},
		"no list of names": {after: `{"people":["甲","乙"],` + votes + `,"chair":"甲","note":"申"}`},
	} {
		if c.want == "" {
			c.want = c.after
		}
		require.JSONEq(t, c.want, string(rules.SpreadNames([]byte(before), []byte(c.after))), name)
	}
}

func TestWithFocusedValuesTakesOnlyTheNamedFields(t *testing.T) {
	t.Parallel()
	got := correctableProcedure().WithFocusedValues(
		"",
		Set{},
		[]byte(`{"fen":7,"note":"甲","day":"x"}`),
		[]byte(`{"fen":70,"day":"y"}`),
		[]string{"fen", "note"},
	)
	require.JSONEq(t, `{"fen":70,"day":"x"}`, string(got))
}

func TestDescribeChanges(t *testing.T) {
	t.Parallel()
	changes := correctableProcedure().DescribeChanges(
		[]byte(`{"fen":700,"day":"2026-11-02","where":"a","votes":[{"name":"甲","for":7}]}`),
		[]byte(`{"fen":700000,"day":"2026-11-20","where":"b","votes":[{"name":"甲","for":70}],"urgent":true,"mode":"paper"}`),
		strings.ToUpper,
	)
	require.Equal(t, []string{
		"日期：2026年11月2日 → 2026年11月20日", "金额：7.00 元 → 7,000.00 元", "方式：（未填写） → 纸质", "紧急：（未填写） → 是",
		"得票 · 甲 · 票数：7 → 70", "社区：A → B",
	}, slicex.Map(changes, func(c ChangedValue) string { return c.Title + "：" + c.Was + " → " + c.Now }))
}

func TestOnlyARepeatedRoundIsNumbered(t *testing.T) {
	t.Parallel()
	require.Empty(t, RoundNote("vetting", 1))
	require.Equal(t, "（第 2 轮）", RoundNote("vetting", 2))
	require.Empty(t, RoundNote(ConfirmationStage, 2))
}

// FuzzChangesOfAnyShape: two forms of any shape can be compared without a panic.
func FuzzChangesOfAnyShape(f *testing.F) {
	f.Add(`{"a":1,"r":[{"name":"甲","n":1}]}`, `{"a":2,"r":[{"name":"甲","n":2}]}`)
	f.Add(`{"a":{"b":[1,2]}}`, `{"a":[{"b":1}]}`)
	f.Add(`{"a":[1,[2]]}`, `{"a":[{"b":1},null]}`)
	f.Add(`{"a":[1]}`, `{"a":{"0":1}}`)
	f.Add(`{"a":1}`, `{}`)

	f.Fuzz(func(t *testing.T, before, after string) {
		for _, text := range []string{before, after} {
			if !json.Valid([]byte(text)) || jsontree.AsObject(jsontree.Decode([]byte(text))) == nil {
				t.Skip()
			}
		}

		Procedure{}.DescribeChanges([]byte(before), []byte(after), strings.ToUpper)
		CorrectionRules{Names: []string{"a", "r.name"}}.SpreadNames([]byte(before), []byte(after))
	})
}
