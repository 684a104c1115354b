package stores

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/payments/money"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// The total covers all the cases of a filter that the reader sees, and adds no lot to its own purchase.
func testCaseAmounts(t *testing.T, all bundle) {
	ctx := t.Context()
	bundle := all.Reopen(t, storetest.WithCatalog(purchase.Procedure()))
	storetest.SaveTree(t, bundle)
	at := storetest.Now
	file := func(unit, form string) string {
		at = at.Add(time.Minute)
		script := storetest.File(t, bundle.Store, purchase.Kind, "XW", unit, at, form)
		storetest.AppendAll(t, bundle, script)
		return script.Number
	}
	whole := file("0101", `{"need":"助餐","budget":900}`)
	lot := file("0101", fmt.Sprintf(`{"need":"助餐配送","budget":300,"origin":{"case":%q,"lot":1}}`, whole))
	unknown := file("0101", `{"need":"托育"}`)
	other := file("0201", `{"need":"顾问","budget":500}`)

	total := func(s record.Scope, text string) money.CaseTotal {
		total, err := bundle.CaseTotal(ctx, s, record.CaseFilter{Text: text, Limit: 1})
		require.NoError(t, err)
		return total
	}
	want := money.CaseTotal{Cases: 4, Open: 4, WithAmount: 3, Parts: 1, Fen: new(int64(1400))}
	require.Equal(t, want, total(storetest.Everything, ""))
	require.EqualValues(t, 300, *total(storetest.Everything, "配送").Fen, "a lot without its purchase")
	require.EqualValues(t, 500, *total(record.Scope{{Paths: []string{"/T/XW/XW-02/"}}}, "").Fen)
	require.Equal(t, money.CaseTotal{Cases: 1, Open: 1}, total(storetest.Everything, "托育"), "unknown is not 0")
	require.Zero(t, total(nil, ""))

	var sorted []string
	for f := (record.CaseFilter{Sort: "amount", Limit: 3}); ; {
		page, err := bundle.Cases(ctx, storetest.Everything, f)
		require.NoError(t, err)
		for _, c := range page.Items {
			sorted = append(sorted, c.Number)
		}
		if f.After = page.Next; f.After == "" {
			break
		}
	}
	require.Equal(t, []string{whole, other, lot, unknown}, sorted)

	// An earlier release has stored the words without the amounts.
	storetest.Exec(t, bundle, "UPDATE case_words SET fen = NULL, amount_title = NULL, part_of = ''")
	require.NoError(t, bundle.IndexForms(ctx))
	require.Equal(t, want, total(storetest.Everything, ""))

	amounts, err := bundle.CaseAmounts(ctx, []string{lot, unknown})
	require.NoError(t, err)
	require.Len(t, amounts, 1)
	require.Equal(t, whole, amounts[lot].PartOf)

	storetest.Exec(t, bundle, "UPDATE case_words SET fen = NULL, amount_title = NULL")
	storetest.Exec(t, bundle, "UPDATE cases SET body = '[]' WHERE number = '"+other+"'")
	require.NoError(t, bundle.IndexForms(ctx), "an unreadable case stops only itself")
	require.EqualValues(t, 900, *total(storetest.Everything, "").Fen)
}
