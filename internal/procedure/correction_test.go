package procedure

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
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

func TestListDifferences(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ before, after, want string }{
		"a changed sentence": {"标题\n甲得 7 票。乙得 9 票。", "标题\n甲得 70 票。乙得 9 票。", "原为：甲得 7 票\n现为：甲得 70 票"},
		"an added one":       {"甲。", "甲。乙。", "原为：（无此项）\n现为：乙"},
		"a removed one":      {"甲。甲。乙。", "甲。乙。", "原为：甲\n现为：（删去）"},
	} {
		require.Equal(t, c.want+"\n其余内容不变。", ListDifferences(c.before, c.after).String(), name)
	}
}

// FuzzListDifferences: every sentence that is new is in the list.
func FuzzListDifferences(f *testing.F) {
	f.Add("甲。乙。", "甲。丙。丁")
	f.Add("", "甲\n乙")
	f.Fuzz(func(t *testing.T, before, after string) {
		list := ListDifferences(before, after).String()
		for _, sentence := range splitSentences(after) {
			if !strings.Contains(before, sentence) {
				require.Contains(t, list, sentence)
			}
		}
	})
}

func TestCorrectionNoticeHasTheReadersOfItsNoticeAndNoPeriod(t *testing.T) {
	t.Parallel()
	from := time.Date(2026, 11, 2, 9, 0, 0, 0, calendar.Zone)
	got := CorrectionNotice(Posted{
		Notice:     "N.n3",
		Title:      "名单",
		From:       from,
		Local:      true,
		Signed:     "街道",
		Until:      "2026-11-09",
		Objections: "2026-11-09",
	})
	require.Equal(t, Posted{
		What:     NoticeOfCorrection,
		Corrects: "N.n3",
		Title:    "更正公告：名单",
		Text:     "2026年11月2日发布的《名单》，现作如下修改。",
		Local:    true,
		Signed:   "街道",
	}, got)
}

func TestOnlyARepeatedRoundIsNumbered(t *testing.T) {
	t.Parallel()
	require.Empty(t, RoundNote("vetting", 1))
	require.Equal(t, "（第 2 轮）", RoundNote("vetting", 2))
	require.Empty(t, RoundNote(ConfirmationStage, 2))
}
