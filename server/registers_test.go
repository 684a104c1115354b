package server

import (
	"bytes"
	"fmt"
	"net/http"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/storetest"
)

var ofPartners = "?register=" + url.QueryEscape(storetest.Partners)

func registerSamples() map[string]sample {
	const sheet = `{"version":0,"systems":[{"title":"组织","indicators":[{"title":"办结","source":{"way":"cases","kind":"admission"},"target":1,"weight":1}]}]}`
	return map[string]sample{
		"registers":     {path: "/registers?district=XW", by: "street"},
		"registerRows":  {path: "/registers/rows" + ofPartners + "&district=XW", by: "street"},
		"registerNames": {path: "/registers/names" + ofPartners, by: "street"},
		"registerXLSX": {path: "/registers.xlsx" + ofPartners + "&district=XW", by: "street",
			prepare: func(w *world) { w.pairs(1, "结对中", `{"name":"示例医院"}`) }},
		"indicators":         {path: "/indicators?unit=0101", by: "street"},
		"indicatorItems":     {path: "/indicators/items?unit=0101&indicator=" + url.QueryEscape("结对的驻区单位"), by: "street"},
		"indicatorSheet":     {path: "/indicators/sheets/XW", by: "admin"},
		"saveIndicatorSheet": {path: "/indicators/sheets/XW", by: "admin", body: sheet, status: 204},
	}
}

// pairs has the community complete a case that writes a row, some minutes into September.
func (w *world) pairs(minute int, state, form string) string {
	w.t.Helper()
	s := storetest.File(w.t, w.Store, "admission", "XW", "0101", storetest.Now.Add(time.Duration(minute)*time.Minute), form)
	_, err := w.Store.Append(w.t.Context(), s.Number, s.Enters(state).Ends(procedure.Completed).Events)
	require.NoError(w.t, err)
	return s.Number
}

// The whole district reads a row, and nobody beyond it but its city. The cases behind it stay with those who see them.
func TestRegisters(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.hires("city", "示例-市", "YT", procedure.Auditor)
	first := w.pairs(1, "结对中", `{"name":"示例医院","contact":"示例-王","fund":123450}`)
	second := w.pairs(2, "", `{"name":"示例医院","contact":"示例-李"}`)
	rows := func(login, query string) []RegisterRowView {
		var page record.Page[RegisterRowView]
		w.shows(login, "/registers/rows"+ofPartners+query, &page)
		return page.Items
	}
	row := rows("street", "")[0]
	require.Equal(t, []string{"示例医院", "槐荫社区", "结对中"}, []string{row.Name, row.UnitName, row.State})
	require.Equal(t, map[string]string{"联系人": "示例-李", "经费": "1,234.50 元"}, row.Values)
	require.Equal(t, []record.DeedChange{{Name: "联系人", Before: "示例-王", After: "示例-李"}}, row.Entries[0].Changes)
	require.Equal(t, []any{second, first, true, "结对共建"}, []any{row.Entries[0].Case, row.Entries[1].Case, row.Entries[0].Visible, row.Entries[0].Title})
	beside := rows("street2", "")[0]
	require.Equal(t, row.Values, beside.Values)
	require.Equal(t, []any{second, false, ""}, []any{beside.Entries[0].Case, beside.Entries[0].Visible, beside.Entries[0].Title})
	for _, query := range []string{"&unit=XW-02", "&state=x", "&text=x-y", "&row=x"} {
		require.Empty(t, rows("street", query), query)
	}

	require.Empty(t, rows("stranger", ""))
	require.Len(t, rows("city", "&district=XW"), 1)
	for _, path := range []string{"/registers?", "/registers/rows" + ofPartners + "&", "/registers.xlsx" + ofPartners + "&"} {
		refusedWith(t, w.as("stranger").do(http.MethodGet, path+"district=XW", nil), 404, "district.not_found")
		require.Equal(t, http.StatusOK, w.as("clerk").do(http.MethodGet, path+"district=XW", nil).Code)
	}
	var list RegisterList
	w.shows("city", "/registers", &list)
	require.Equal(t, []string{"HC", "XW"}, list.Districts)
	w.shows("director", "/registers", &list)
	require.Equal(t, []string{"XW"}, list.Districts)
	require.Equal(t, 1, list.Items[0].Rows)

	for login, want := range map[string][]string{"street2": {"示例医院"}, "stranger": {}} {
		var names []string
		w.shows(login, "/registers/names"+ofPartners, &names)
		require.Equal(t, want, names)
	}
}

func TestRegisterWorkbook(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	street := w.as("street")
	refusedWith(t, street.do(http.MethodGet, "/registers.xlsx"+ofPartners, nil), 404, "register.not_found")
	for i := range 200 { // more than a page
		w.pairs(i, "已解除", fmt.Sprintf(`{"name":"单位%d"}`, i))
	}
	number := w.pairs(200, "结对中", `{"name":"=1+1","contact":"0012","fund":123450}`)
	open := func(query string) (*excelize.File, [][]string) {
		book, err := excelize.OpenReader(bytes.NewReader(street.do(http.MethodGet, "/registers.xlsx"+ofPartners+query, nil).Body.Bytes()))
		require.NoError(t, err)
		t.Cleanup(func() { require.NoError(t, book.Close()) })
		rows, err := book.GetRows("台账")
		require.NoError(t, err)
		return book, rows
	}
	_, rows := open("")
	require.Len(t, rows, 202)
	book, rows := open("&state=" + url.QueryEscape("结对中"))
	require.Equal(t, [][]string{
		{"单位名称", "联系人", "经费（元）", "记入单位", "状态", "最近记入", "来源办件"},
		{"'=1+1", "0012", "1234.5", "槐荫社区", "结对中", "2026-09-01", number},
	}, rows)
	formula, err := book.GetCellFormula("台账", "A2")
	require.NoError(t, err)
	require.Empty(t, formula)
}

func TestRegisterCells(t *testing.T) {
	t.Parallel()
	units := map[string]record.Unit{"0101": {Name: "槐荫社区"}, "0102": {Name: "石榴巷社区"}}
	for _, c := range []struct {
		of          procedure.FieldType
		value, want string
	}{
		{procedure.FieldYes, `true`, "是"}, {procedure.FieldYes, `false`, "否"}, {procedure.FieldNumber, `12`, "12"}, {procedure.FieldUnit, `"0101"`, "槐荫社区"},
		{procedure.FieldUnits, `["0101","0102"]`, "槐荫社区、石榴巷社区"}, {procedure.FieldText, `"0101"`, "0101"}, {procedure.FieldMoney, `"面议"`, "面议"},
	} {
		require.Equal(t, c.want, cellText(record.RegisterCell{RegisterColumn: record.RegisterColumn{Type: c.of}, Value: []byte(c.value)}, units))
	}
}
