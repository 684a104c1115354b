package reporting_test

import (
	"fmt"
	"net/http"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/reporting"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

// The whole district reads a row, and nobody beyond it but its city. The cases behind it stay with those who see them.
func TestRegisters(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("city", "示例-市", "YT", procedure.Auditor)
	first := w.Pairs(1, "结对中", `{"name":"示例医院","contact":"示例-王","fund":123450}`)
	second := w.Pairs(2, "", `{"name":"示例医院","contact":"示例-李"}`)
	rows := func(login, query string) []reporting.RegisterRowView {
		var page record.Page[reporting.RegisterRowView]
		shows(w, login, "/registers/rows"+servertest.OfPartners+query, &page)
		return page.Items
	}
	row := rows("street", "")[0]
	require.Equal(t, []string{"示例医院", "槐荫社区", "结对中"}, []string{row.Name, row.UnitName, row.State})
	require.Equal(t, map[string]string{"联系人": "示例-李", "经费": "1,234.50 元"}, row.Values)
	require.Equal(t, []record.AuditChange{{Name: "联系人", Before: "示例-王", After: "示例-李"}}, row.Entries[0].Changes)
	require.Equal(t, second, row.Entries[0].Case)
	require.Equal(t, first, row.Entries[1].Case)
	require.True(t, row.Entries[0].Visible)
	require.Equal(t, "结对共建", row.Entries[0].Title)
	beside := rows("street2", "")[0]
	require.Equal(t, row.Values, beside.Values)
	require.Equal(t, second, beside.Entries[0].Case)
	require.False(t, beside.Entries[0].Visible)
	require.Empty(t, beside.Entries[0].Title)
	for _, query := range []string{"&unit=XW-02", "&state=x", "&text=x-y", "&row=x"} {
		require.Empty(t, rows("street", query), query)
	}

	require.Empty(t, rows("stranger", ""))
	require.Len(t, rows("city", "&district=XW"), 1)
	for _, path := range []string{
		"/registers?",
		"/registers/rows" + servertest.OfPartners + "&",
		"/registers.xlsx" + servertest.OfPartners + "&",
	} {
		servertest.RefusedWith(t, w.As("stranger").Do(http.MethodGet, path+"district=XW", nil), 404,
			"district.not_found")
		require.Equal(t, http.StatusOK, w.As("clerk").Do(http.MethodGet, path+"district=XW", nil).Code)
	}
	var list reporting.RegisterList
	shows(w, "city", "/registers", &list)
	require.Equal(t, []string{"HC", "XW"}, list.Districts)
	shows(w, "director", "/registers", &list)
	require.Equal(t, []string{"XW"}, list.Districts)
	require.Equal(t, 1, list.Items[0].Rows)

	for login, want := range map[string][]string{"street2": {"示例医院"}, "stranger": {}} {
		var names []string
		shows(w, login, "/registers/names"+servertest.OfPartners, &names)
		require.Equal(t, want, names)
	}
}

func TestRegisterWorkbook(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	street := w.As("street")
	servertest.RefusedWith(t, street.Do(http.MethodGet, "/registers.xlsx"+servertest.OfPartners, nil), 404,
		"register.not_found")
	for i := range 200 { // more than a page
		w.Pairs(i, "已解除", fmt.Sprintf(`{"name":"单位%d"}`, i))
	}

	number := w.Pairs(200, "结对中", `{"name":"=1+1","contact":"0012","fund":123450}`)
	open := func(query string) (*excelize.File, [][]string) {
		book := filetest.OpenWorkbook(t,
			street.Do(http.MethodGet, "/registers.xlsx"+servertest.OfPartners+query, nil).Body.Bytes())
		return book, filetest.Rows(t, book, "台账")
	}

	_, rows := open("")
	require.Len(t, rows, 202)
	book, rows := open("&state=" + url.QueryEscape("结对中"))
	require.Equal(t, [][]string{
		{"单位名称", "联系人", "经费（元）", "记入单位", "状态", "最近记入", "来源办件"},
		{"=1+1", "0012", "1234.5", "槐荫社区", "结对中", "2026-09-01", number},
	}, rows)

	formula, err := book.GetCellFormula("台账", "A2")
	require.NoError(t, err)
	require.Empty(t, formula)
}
