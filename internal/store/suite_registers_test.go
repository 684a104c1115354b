package store_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
)

// enter records a case that writes one row on a day of September.
func enter(t *testing.T, b storetest.Bundle, district, unit string, day int, state, form string) *storetest.Script {
	t.Helper()
	s := storetest.File(t, b.Store, storetest.Kind, district, unit, storetest.Now.AddDate(0, 0, day-1), form).
		Enters(state)
	storetest.AppendAll(t, b, s)
	return s
}

// rowsOf says each row that a filter leaves in one line.
func rowsOf(t *testing.T, b storetest.Bundle, f record.RegisterFilter) []string {
	t.Helper()
	f.District = "XW"
	f.Register = storetest.Partners
	f.Limit = 2
	whole, err := b.WholeRegister(t.Context(), f)
	require.NoError(t, err)

	var lines []string
	for {
		page, err := b.RegisterRows(t.Context(), storetest.Everything, f)
		require.NoError(t, err)
		for _, row := range page.Items {
			require.Equal(t, row.Cells, whole[len(lines)].Cells)
			line := row.Unit + " " + string(row.Name.Value) + " " + row.State
			for _, cell := range row.Cells {
				line += " " + cell.Title + "=" + string(cell.Value)
			}
			lines = append(lines, line)
		}
		f.After = page.Next
		if f.After == "" {
			require.Len(t, whole, len(lines))
			return lines
		}
	}
}

// A unit has one row of a name, however it is typed. Later cases bring it up to date and leave alone
// what they do not say.
func testRegisterRows(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	ctx := t.Context()
	// The later case is recorded first: it is the time of the events that counts.
	second := enter(t, bundle, "XW", "0101", 3, "", `{"name":"示例 ＡＢ医院","contact":"示例-李","fund":null}`)
	first := enter(t, bundle, "XW", "0101", 1, "结对中", `{"name":"示例ab医院","contact":"示例-王","fund":50000}`)
	enter(t, bundle, "XW", "0201", 2, "结对中", `{"name":"示例AB医院","contact":" "}`)
	enter(t, bundle, "XW", "0102", 4, "结对中", `{"name":"100%小学"}`)
	enter(t, bundle, "XW", "0102", 5, "已解除", `{"name":"100%小学"}`)
	enter(t, bundle, "LH", "LH-CZ", 6, "结对中", `{"name":"外区银行"}`)
	hospital := `0101 "示例 ＡＢ医院" 结对中 联系人="示例-李" 经费=50000`
	other := `0201 "示例AB医院" 结对中`
	school := `0102 "100%小学" 已解除`

	look := func() {
		require.Equal(t, []string{school, hospital, other}, rowsOf(t, bundle, record.RegisterFilter{}))
		require.Equal(t, []string{school, hospital}, rowsOf(t, bundle, record.RegisterFilter{Unit: "XW-01"}))
		require.Equal(t, []string{hospital, other}, rowsOf(t, bundle, record.RegisterFilter{State: "结对中"}),
			"the state of now")
		for text, want := range map[string][]string{
			"a Ｂ":        {hospital, other},
			"示例-王":       {hospital},
			"%":          {school},
			first.Number: {hospital},
			"50000":      nil,
			"外区":         nil,
		} {
			require.Equal(t, want, rowsOf(t, bundle, record.RegisterFilter{Text: text}), text)
		}
	}
	look()
	_, err := bundle.RegisterRows(ctx, storetest.Everything, record.RegisterFilter{Text: "\x00"})
	storetest.Refused(t, err, db.CodeText)
	before := storetest.Dump(t, bundle, "register_entries")
	storetest.Exec(t, bundle, "UPDATE register_entries SET seq = seq + 100")
	rebuild(t, bundle)
	require.NoError(t, bundle.Refold(ctx, first.Number))
	storetest.SameDump(t, before, storetest.Dump(t, bundle, "register_entries"))
	look()

	// Everybody reads the row; its cases have titles only for whoever sees them.
	f := record.RegisterFilter{District: "XW", Register: storetest.Partners, Unit: "0101"}
	for path, title := range map[string]string{"/T/XW/XW-01/": "结对共建", "/T/XW/XW-02/": ""} {
		page, err := bundle.RegisterRows(ctx, record.Scope{{Paths: []string{path}}}, f)
		require.NoError(t, err)
		entries := page.Items[0].Entries
		require.Len(t, entries, 2)
		require.Equal(t, record.RegisterEntry{
			Case:      first.Number,
			CaseTitle: title,
			Visible:   title != "",
			At:        first.Events[1].At,
			State:     "结对中",
		}, entries[0])
		require.Equal(t, second.Number, entries[1].Case)
		require.Len(t, entries[1].Replaced, 1)
		require.Equal(t, []string{hospital}, rowsOf(t, bundle, record.RegisterFilter{ID: page.Items[0].ID}))
	}

	// Another procedure brings another column, and has its own word for the name.
	more := storetest.File(t, bundle.Store, otherKind, "XW", "0101", storetest.Now.AddDate(0, 0, 9),
		`{"who":"示例ab医院","beds":0}`)
	storetest.AppendAll(t, bundle, more.Add(procedure.RegisterEntered, procedure.SystemEngine, "", procedure.Registered{
		Register: storetest.Partners,
		Columns: []procedure.Column{
			{Title: "结对单位", Field: "who", Type: procedure.FieldText},
			{Title: "床位", Field: "beds", Type: procedure.FieldNumber},
		},
	}))
	list, err := bundle.Registers(ctx, record.RegisterReader{}, "XW")
	require.NoError(t, err)
	require.Equal(t, []record.Register{{
		Title:  storetest.Partners,
		Rows:   3,
		States: []string{"结对中", "已解除"},
		Columns: []record.RegisterColumn{
			{Title: "单位名称", Type: "text"},
			{Title: "联系人", Type: "text"},
			{Title: "经费", Type: "money"},
			{Title: "床位", Type: "number"},
		},
	}}, list)
	require.Equal(t, []string{`0101 "示例ab医院" 结对中 联系人="示例-李" 经费=50000 床位=0`},
		rowsOf(t, bundle, record.RegisterFilter{Unit: "0101"}))
}

// The event takes the values of its columns, and no others, from the form as it is at that moment; it is recorded once.
func testRegisterRecorded(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	ctx := t.Context()
	s := storetest.File(t, b.Store, storetest.Kind, "XW", "0101", storetest.Now,
		`{"name":"示例医院","contact":"示例-王","secret":"不记入"}`).Enters("结对中")
	c := record.Command{Request: "again", Fields: json.RawMessage(`{"name":"示例医院","contact":"示例-李","secret":"不记入"}`)}
	c.ID = "again"
	c.Case = s.Number
	c.Action = procedure.ActAnswer
	c.Actor = storetest.Initiator
	storetest.Submit(t, b, c)
	corrected := storetest.Answered(s.Task(storetest.Office, 3))
	corrected.Amends = &procedure.Amends{Version: 2, Title: "结对共建"}
	s.Add(procedure.TaskAnswered, storetest.Initiator, c.ID, corrected).Enters("")
	storetest.AppendAll(t, b, s)
	before := storetest.Dump(t, b, everyTable...)
	storetest.AppendAll(t, b, s)
	storetest.SameDump(t, before, storetest.Dump(t, b, everyTable...))

	list, err := b.Events(ctx, s.Number, 0, 0)
	require.NoError(t, err)
	require.JSONEq(t, `{"name":"示例医院","contact":"示例-王"}`, string(list[1].Fields))
	require.JSONEq(t, `{"name":"示例医院","contact":"示例-李"}`, string(list[4].Fields))
	text, _ := wording.EventText(list[1])
	require.Equal(t, "记入台账「驻区单位」：示例医院（结对中）。", text)
	require.Empty(t, verifyCase(t, b, s.Number).Broken)

	// Without a name there is no row, and the case goes on.
	nameless := enter(t, b, "XW", "0101", 2, "结对中", `{"name":"　","contact":"示例-赵"}`)
	list, err = b.Events(ctx, nameless.Number, 0, 0)
	require.NoError(t, err)
	text, _ = wording.EventText(list[1])
	require.Equal(t, "未记入台账「驻区单位」：未填写「单位名称」。", text)
	require.Equal(t, []string{`0101 "示例医院" 结对中 联系人="示例-李"`}, rowsOf(t, b, record.RegisterFilter{}))

	// Nor does a name stop it that no index could hold.
	var long strings.Builder
	for r := range rune(3000) {
		long.WriteRune(0x4e00 + r*7)
	}
	enter(t, b, "XW", "0101", 3, "", `{"name":"`+long.String()+`"}`)
	require.Len(t, rowsOf(t, b, record.RegisterFilter{}), 2)
}

// Nobody is asked twice: a form finds the row of its own unit, or else the newest of its district, and never one of
// another district.
func testRegisterKnown(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	ctx := t.Context()
	enter(t, b, "XW", "0101", 1, "", `{"name":"示例（东区）医院","contact":"示例-王","fund":100}`)
	own := enter(t, b, "XW", "0101", 2, "", `{"name":"示例（东区）医院","contact":"示例-李"}`)
	newest := enter(t, b, "XW", "0201", 3, "", `{"name":"示例(东区)医院","contact":"示例-赵"}`)
	enter(t, b, "XW", "0201", 4, "", `{"name":"示例小学","contact":"医院路的示例-钱"}`)
	enter(t, b, "LH", "LH-CZ", 5, "", `{"name":"示例（东区）医院","contact":"示例-孙"}`)

	row, err := b.Registered(ctx, "XW", procedure.Actor{Unit: "0101"}, storetest.Partners, " 示例 (东区) 医院")
	require.NoError(t, err)
	require.Equal(t, &procedure.KnownRow{
		Case: own.Number,
		Values: map[string]json.RawMessage{
			"单位名称": json.RawMessage(`"示例（东区）医院"`), "联系人": json.RawMessage(`"示例-李"`), "经费": json.RawMessage(`100`),
		},
	}, row)
	row, err = b.Registered(ctx, "XW", procedure.Actor{Unit: "0102"}, storetest.Partners, "示例（东区）医院")
	require.NoError(t, err)
	require.Equal(t, newest.Number, row.Case)
	for _, none := range [][3]string{
		{"XW", storetest.Partners, "示例"},
		{"XW", storetest.Partners, ""},
		{"XW", "资源清单", "示例小学"},
		{"LH", storetest.Partners, "示例小学"},
	} {
		row, err = b.Registered(ctx, none[0], procedure.Actor{Unit: "0101"}, none[1], none[2])
		require.NoError(t, err)
		require.Nil(t, row, none)
	}

	names := func(district, unit, text string) []string {
		list, err := b.RegisterNames(ctx, record.RegisterReader{}, district, unit, storetest.Partners, text)
		require.NoError(t, err)
		return list
	}
	require.Equal(t, []string{"示例（东区）医院", "示例小学"}, names("XW", "0101", ""), "one's own first")
	require.Equal(t, []string{"示例小学", "示例(东区)医院"}, names("XW", "0102", "示例"))
	require.Equal(t, []string{"示例(东区)医院"}, names("XW", "0102", "医 院"), "names only")
	require.Empty(t, names("LH", "LH-CZ", "小学"))
}
