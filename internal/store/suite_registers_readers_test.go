package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// A restricted entry adds nothing to a shared row for others: no value, no state, no search hit.
func testRegisterReaders(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	enter(t, b, "XW", "0101", 1, "结对中", `{"name":"示例医院","contact":"示例-王"}`)
	restricted := storetest.PartnersRow("已解除")
	restricted.Readers, restricted.Posts = procedure.ReadersPosts, []procedure.Role{procedure.StreetHead}
	s := storetest.File(t, b.Store, storetest.Kind, "XW", "0101", storetest.Now.AddDate(0, 0, 2),
		`{"name":"示例医院","contact":"示例-李"}`)
	storetest.AppendAll(t, b, s.Add(procedure.RegisterEntered, procedure.SystemEngine, "", restricted))
	post := func(role procedure.Role, path string) record.RegisterReader {
		return record.RegisterReader{Posts: []record.ReadingPost{{Role: role, Path: path}}}
	}

	look := func() {
		for _, r := range []record.RegisterReader{
			{Scope: record.Scope{{Paths: []string{"/T/XW/XW-01/"}}}},
			post(procedure.StreetHead, "/T/XW/XW-01/"),
		} {
			f := record.RegisterFilter{Reader: r, Text: "李", State: "已解除"}
			require.Equal(t, []string{`0101 "示例医院" 已解除 联系人="示例-李"`}, rowsOf(t, b, f))
		}
		for _, r := range []record.RegisterReader{
			{Scope: record.Scope{{Paths: []string{"/T/XW/XW-02/"}}}},
			post(procedure.StreetHead, "/T/XW/XW-02/"),
			post(procedure.StreetOffice, "/T/XW/"),
		} {
			require.Equal(t, []string{`0101 "示例医院" 结对中 联系人="示例-王"`}, rowsOf(t, b, record.RegisterFilter{Reader: r}))
			require.Empty(t, rowsOf(t, b, record.RegisterFilter{Reader: r, Text: "李"}))
			require.Empty(t, rowsOf(t, b, record.RegisterFilter{Reader: r, State: "已解除"}))
		}
	}

	look()
	before := storetest.Dump(t, b, "register_entries")
	storetest.Exec(t, b, "UPDATE register_entries SET readers = ''")
	require.NoError(t, b.UpgradeRegisters(t.Context()))
	storetest.SameDump(t, before, storetest.Dump(t, b, "register_entries"))
}
