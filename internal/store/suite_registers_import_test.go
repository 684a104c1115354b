package store_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// An imported row merges with those of cases, survives a rebuild, and is gone once its import is withdrawn.
func testRegisterImports(t *testing.T, b storetest.Bundle) {
	ctx, p := t.Context(), storetest.PartnersRow("").WithDefaults()
	enter(t, b, "XW", "0101", 1, "结对中", `{"name":"示例医院","contact":"示例-甲"}`)
	row := func(name, contact string) record.ImportedRow {
		return record.ImportedRow{
			Unit: "0101",
			Values: map[string]json.RawMessage{
				"name":    json.RawMessage(`"` + name + `"`),
				"contact": json.RawMessage(`"` + contact + `"`),
			},
		}
	}
	contacts := func() (all []string) {
		rows, err := b.Store.WholeRegister(ctx, record.RegisterFilter{
			Reader:   record.AllEntries,
			District: "XW",
			Register: storetest.Partners,
		})
		require.NoError(t, err)
		for _, r := range rows {
			all = append(all, string(r.Cells[0].Value))
		}
		return all
	}
	head := record.RegisterImport{
		Kind: storetest.Kind,
		Unit: "0101",
		File: "a.xlsx",
		By:   "示例-经办",
		At:   storetest.Now.AddDate(0, 0, 5),
	}
	rows := []record.ImportedRow{row("示例医院", "示例-乙"), row("示例学校", "示例-丙")}
	done, err := b.Store.ImportRegister(ctx, "XW", p, head, 0, rows)
	require.NoError(t, err)
	imported, err := b.Store.CountImportedRows(ctx, done.Kind)
	require.NoError(t, err)
	require.Equal(t, len(rows), imported)
	_, err = b.Store.ImportRegister(ctx, "XW", p, head, 0, rows)
	require.Equal(t, "register.moved", procedure.AsError(err).Code)
	_, err = b.Store.Rebuild(ctx)
	require.NoError(t, err)
	require.ElementsMatch(t, []string{`"示例-乙"`, `"示例-丙"`}, contacts())

	for range 2 {
		require.NoError(t, b.Store.WithdrawRegisterImport(ctx, done.ID, "示例-主任", storetest.Now.AddDate(0, 0, 6)))
	}
	require.Equal(t, []string{`"示例-甲"`}, contacts())
	list, err := b.Store.RegisterImports(ctx, storetest.Partners, []string{"0101"})
	require.NoError(t, err)
	require.Equal(t, "示例-主任", list[0].WithdrawnBy)
}
