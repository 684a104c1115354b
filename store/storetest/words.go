package storetest

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/catalog"
	"gongzhi/procedure/flow"
	"gongzhi/procedure/purchase"
	"gongzhi/store"
)

// withCatalog opens the database of a test again, knowing the program's procedures.
func withCatalog(t *testing.T, b Bundle) Bundle {
	t.Helper()
	o := options()
	o.URL, o.Catalog = b.URL, catalog.All()
	s, err := store.Open(t.Context(), o)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	require.NoError(t, s.SealWith(t.Context(), SealKey))
	return Bundle{Store: s, URL: b.URL}
}

// listed returns the numbers of the cases that a filter selects.
func listed(t *testing.T, b Bundle, s record.Scope, f record.CaseFilter) (numbers []string) {
	t.Helper()
	page, err := b.Cases(t.Context(), s, f)
	require.NoError(t, err)
	for _, c := range page.Items {
		numbers = append(numbers, c.Number)
	}
	return numbers
}

// Search finds words in any order in the current form, and never in a private field. Appending, indexing at start-up and rebuilding give
// the same rows.
func testSearchWords(t *testing.T, b Bundle) {
	SaveTree(t, b)
	ctx, unaware := t.Context(), b
	b = withCatalog(t, b)
	s := File(t, b.Store, purchase.Kind, "XW", "0101", Now, `{"need":"人口变动抽样住址核对，ＡＰＰ 100%","channel":"talks",
		"budget":960000,"communities":["0201"],"asked":["明德社工"],"judges":[{"name":"评委甲"}],"bidders":[{"name":"密封公司"}],"unknown":"表外文字"}`)
	AppendAll(t, b, s)
	finds := func(text string) bool { return len(listed(t, b, Everything, record.CaseFilter{Text: text})) == 1 }
	for text, want := range map[string]bool{
		"住址 核对": true, `"住址"`: true, "“住址”「核对」": true, "核对　住址": true, "核对，抽样、人口": true, "结对 桂花 住址 " + s.Number: true, "app 100%": true, "竞争性磋商": true, "明德": true,
		"住址 没有": false, "1%0": false, "talks": false, "need": false, "，，": false, "评委甲": false, "密封公司": false, "住址 密封": false, "表外文字": false,
		"政府购买服务 住址": true, "9600": true, "9,600.00": true, "960000": false, unitOf(t, b, "0201").Name: true, unitOf(t, b, "0102").Name: false,
	} {
		require.Equal(t, want, finds(text), text)
	}
	require.Empty(t, listed(t, b, record.Scope{{Paths: []string{"/T/XW/XW-02/"}}}, record.CaseFilter{Text: "住址"}), "another street")

	for phrase, want := range map[string]int{s.Number: 1, s.Number + " " + s.Number: 0, "住址": 0} {
		require.Len(t, listed(t, b, Everything, record.CaseFilter{Phrase: phrase}), want, phrase)
	}

	require.NoError(t, b.ChangeUnit(ctx, "0201", record.UnitChange{Name: new("改名社区")}))
	require.True(t, finds("改名社区"))

	c := record.Command{Request: "again", Fields: json.RawMessage(`{"need":"独居老人探访","judges":[{"name":"评委乙"}]}`)}
	c.ID, c.Case, c.Action, c.Actor = "again", s.Number, procedure.ActAnswer, Initiator
	_, _, err := b.SubmitCommand(ctx, c)
	require.NoError(t, err)
	corrected := answered(s.Task(Office, 3))
	corrected.Amends = &procedure.Amends{Version: 2, Title: "结对共建"}
	more(t, b, s.Add(procedure.TaskAnswered, Initiator, "again", corrected))
	s.Task(Office, 3)
	more(t, b, s)
	require.Equal(t, []bool{true, false, false, false}, []bool{finds("探访 独居"), finds("改名社区"), finds("住址"), finds("评委乙")})

	// A store that does not know the procedure indexes nothing, like an earlier release.
	AppendAll(t, unaware, File(t, b.Store, purchase.Kind, "XW", "0102", Now, `{"need":"楼道堆物清理","judges":[{"name":"评委丙"}]}`))
	require.False(t, finds("堆物"))
	require.NoError(t, b.IndexForms(ctx))
	require.Equal(t, []bool{true, false}, []bool{finds("堆物"), finds("评委丙")})

	before := Dump(t, b, "case_words")
	require.Len(t, before, 2)
	for name, redo := range map[string]func() error{
		"start-up": func() error { return b.IndexForms(ctx) },
		"rebuild":  func() error { _, err := b.Rebuild(ctx); return err },
	} {
		_, err := b.Raw(t).ExecContext(ctx, "DELETE FROM case_words")
		require.NoError(t, err)
		require.NoError(t, redo(), name)
		SameDump(t, before, Dump(t, b, "case_words"))
	}
	require.NoError(t, b.Refold(ctx, s.Number))
	SameDump(t, before, Dump(t, b, "case_words"))
}

// The private fields of a district's own procedure are those of the version under which the case was filed, whoever published it.
func testSearchDefined(t *testing.T, b Bundle) {
	SaveTree(t, b)
	other, text := withCatalog(t, b), flow.Template("report")
	d := record.Definition{Kind: "xw-report", District: "XW", Draft: text.Text()}
	require.NoError(t, b.SaveDefinition(t.Context(), d, nil, record.AuditEntry{}))
	d.Revision, d.Version, d.Draft = 1, 1, nil
	require.NoError(t, b.SaveDefinition(t.Context(), d, &record.DefinitionVersion{By: "甲", At: Now, Text: text.Text()}, record.AuditEntry{}))
	form := map[string]string{}
	for _, f := range text.Form {
		if form[f.Name] = "路灯不亮"; len(f.Only) > 0 {
			form[f.Name] = "13900001111"
		}
	}
	raw, err := json.Marshal(form)
	require.NoError(t, err)
	require.Contains(t, string(raw), "13900001111")
	AppendAll(t, b, File(t, b.Store, d.Kind, "XW", "0101", Now, string(raw)))
	AppendAll(t, other, File(t, b.Store, d.Kind, "XW", "0101", Now.Add(time.Minute), string(raw)))
	require.Len(t, listed(t, b, Everything, record.CaseFilter{Text: "不亮 路灯"}), 2)
	require.Empty(t, listed(t, b, Everything, record.CaseFilter{Text: "13900001111"}))
}
