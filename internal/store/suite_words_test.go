package store_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// listed returns the numbers of the cases that a filter selects.
func listed(t *testing.T, b storetest.Bundle, s record.Scope, f record.CaseFilter) (numbers []string) {
	t.Helper()
	page, err := b.Cases(t.Context(), s, f)
	require.NoError(t, err)
	return numbersOf(page.Items)
}

// The private fields of a district's own procedure are those of the version under which the case was filed,
// whoever published it.
func testSearchDefined(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	other, text := b.Reopen(t, storetest.WithCatalog(admission.Procedure())), library.Template("report")
	d := record.Definition{Kind: "xw-report", District: "XW", Draft: text.Text()}
	require.NoError(t, b.SaveDefinition(t.Context(), d, nil, record.AuditEntry{}))

	d.Revision = 1
	d.Version = 1
	d.Draft = nil
	require.NoError(t, b.SaveDefinition(t.Context(), d, &record.DefinitionVersion{
		By:   "甲",
		At:   storetest.Now,
		Text: text.Text(),
	}, record.AuditEntry{}))

	form := map[string]string{}
	for _, f := range text.Form {
		form[f.Name] = "路灯不亮"
		if len(f.Only) > 0 {
			form[f.Name] = "13900001111"
		}
	}

	raw, err := json.Marshal(form)
	require.NoError(t, err)
	require.Contains(t, string(raw), "13900001111")
	storetest.AppendAll(t, b, storetest.File(t, b.Store, d.Kind, "XW", "0101", storetest.Now, string(raw)))
	storetest.AppendAll(t, other,
		storetest.File(t, b.Store, d.Kind, "XW", "0101", storetest.Now.Add(time.Minute), string(raw)))
	require.Len(t, listed(t, b, storetest.Everything, record.CaseFilter{Text: "不亮 路灯"}), 2)
	require.Empty(t, listed(t, b, storetest.Everything, record.CaseFilter{Text: "13900001111"}))
}

// A case that has ended has the amount of the payments that it has made.
func testAmountAtTheEnd(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	d := record.Definition{Kind: "xw-relief", District: "XW", Draft: library.Template("relief").Text()}
	require.NoError(t, b.SaveDefinition(t.Context(), d, nil, record.AuditEntry{}))
	version := &record.DefinitionVersion{By: "甲", At: storetest.Now, Text: d.Draft}
	d.Revision, d.Version = 1, 1
	d.Draft = nil
	require.NoError(t, b.SaveDefinition(t.Context(), d, version, record.AuditEntry{}))

	script := storetest.File(t, b.Store, d.Kind, "XW", "0101", storetest.Now, `{"advanced":200,"remainder":600}`)
	payer := procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}
	script.Says("advance", 1, payer, "", procedure.Paid)
	script.OpenTask("pay", payer, nil)
	storetest.AppendAll(t, b, script)
	amounts, err := b.CaseAmounts(t.Context(), []string{script.Number})
	require.NoError(t, err)
	require.Empty(t, amounts)

	storetest.AppendAll(t, b, script.Ends(procedure.Rejected))
	amounts, err = b.CaseAmounts(t.Context(), []string{script.Number})
	require.NoError(t, err)
	require.Len(t, amounts, 1)
	require.EqualValues(t, 200, amounts[script.Number].Fen)
}
