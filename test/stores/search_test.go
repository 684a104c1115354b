package stores

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// Search finds words in any order in the current form, and never in a private field. Appending, indexing at start-up
// and rebuilding give the same rows.
func testSearchWords(t *testing.T, all bundle) {
	ctx, unaware := t.Context(), all.Bundle
	bundle := unaware.Reopen(t, storetest.WithCatalog(purchase.Procedure()))
	storetest.SaveTree(t, bundle)
	listed := func(s record.Scope, f record.CaseFilter) []record.Case {
		page, err := bundle.Cases(ctx, s, f)
		require.NoError(t, err)
		return page.Items
	}
	script := storetest.File(t,
		bundle.Store,
		purchase.Kind,
		"XW",
		"0101",
		storetest.Now,
		`{"need":"人口变动抽样住址核对，ＡＰＰ 100%","channel":"talks",
		"budget":960000,"communities":["0201"],"asked":["明德社工"],"judges":[{"name":"评委甲"}],"bidders":[{"name":"密封公司"}],"unknown":"表外文字"}`,
	)
	storetest.AppendAll(t, bundle, script)
	finds := func(text string) bool {
		return len(listed(storetest.Everything, record.CaseFilter{Text: text})) == 1
	}
	for text, want := range map[string]bool{
		"住址 核对":                     true,
		`"住址"`:                      true,
		"“住址”「核对」":                  true,
		"核对　住址":                     true,
		"核对，抽样、人口":                  true,
		"结对 桂花 住址 " + script.Number: true,
		"app 100%":                  true,
		"竞争性磋商":                     true,
		"明德":                        true,
		"住址 没有":                     false,
		"1%0":                       false,
		"talks":                     false,
		"need":                      false,
		"，，":                        false,
		"评委甲":                       false,
		"密封公司":                      false,
		"住址 密封":                     false,
		"表外文字":                      false,
		"政府购买服务 住址":                 true,
		"9600":                      true,
		"9,600.00":                  true,
		"960000":                    false,
		"石榴社区":                      true,
		"银杏社区":                      false,
	} {
		require.Equal(t, want, finds(text), text)
	}
	require.Empty(t, listed(record.Scope{{Paths: []string{"/T/XW/XW-02/"}}}, record.CaseFilter{Text: "住址"}),
		"another street")

	for phrase, want := range map[string]int{script.Number: 1, script.Number + " " + script.Number: 0, "住址": 0} {
		require.Len(t, listed(storetest.Everything, record.CaseFilter{Phrase: phrase}), want, phrase)
	}

	require.NoError(t, bundle.ChangeUnit(ctx, "0201", record.UnitChange{Name: new("改名社区")}))
	require.True(t, finds("改名社区"))

	c := record.Command{Request: "again", Fields: json.RawMessage(`{"need":"独居老人探访","judges":[{"name":"评委乙"}]}`)}
	c.ID = "again"
	c.Case = script.Number
	c.Action = procedure.ActAnswer
	c.Actor = storetest.Initiator
	storetest.Submit(t, bundle, c)
	corrected := storetest.Answered(script.Task(storetest.Office, 3))
	corrected.Amends = &procedure.Amends{Version: 2, Title: "结对共建"}
	storetest.AppendAll(t, bundle, script.Add(procedure.TaskAnswered, storetest.Initiator, "again", corrected))
	script.Task(storetest.Office, 3)
	storetest.AppendAll(t, bundle, script)
	require.Equal(t, []bool{true, false, false, false}, []bool{
		finds("探访 独居"), finds("改名社区"), finds("住址"), finds("评委乙"),
	})

	// A store that does not know the procedure indexes nothing, like an earlier release.
	storetest.AppendAll(t,
		unaware,
		storetest.File(t, bundle.Store, purchase.Kind, "XW", "0102", storetest.Now,
			`{"need":"楼道堆物清理","judges":[{"name":"评委丙"}]}`),
	)
	require.False(t, finds("堆物"))
	require.NoError(t, bundle.IndexForms(ctx))
	require.Equal(t, []bool{true, false}, []bool{finds("堆物"), finds("评委丙")})

	before := storetest.Dump(t, bundle, "case_words")
	require.Len(t, before, 2)
	for name, redo := range map[string]func() error{
		"start-up": func() error { return bundle.IndexForms(ctx) },
		"rebuild": func() error {
			_, err := bundle.Rebuild(ctx)
			return err
		},
	} {
		storetest.Exec(t, bundle, "DELETE FROM case_words")
		require.NoError(t, redo(), name)
		storetest.SameDump(t, before, storetest.Dump(t, bundle, "case_words"))
	}
	require.NoError(t, bundle.Refold(ctx, script.Number))
	storetest.SameDump(t, before, storetest.Dump(t, bundle, "case_words"))
}
