package reporting_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/servertest"
)

func TestARegisterShowsDecimalsChoicesAndRows(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	d, only := library.Template("simple"), []string{"review"}
	card := flow.Field{Name: "card", Title: "号码", Type: procedure.FieldID}

	d.Form = []flow.Field{
		{Name: "matter", Title: "申请人", Type: procedure.FieldText},
		{Name: "card", Title: "身份证号码", Type: procedure.FieldID, Only: only},
		{Name: "area", Title: "面积", Type: procedure.FieldNumber, Places: 2, Unit: "平方米"},
		{
			Name:    "needs",
			Title:   "困难",
			Type:    procedure.FieldChoices,
			Choices: []flow.Choice{{Title: "重病"}, {Title: "失业"}},
		},
		{Name: "members", Title: "成员", Type: procedure.FieldRows, Only: only, Columns: []flow.Field{card}},
	}

	e := flow.Entry{
		Register: "临时救助",
		Fields:   []string{"matter", "area", "needs", "members"},
		Key:      procedure.KeyField,
		KeyField: "card",
	}

	d.Order = append([]flow.Line{{Name: "row", Enter: &e}}, d.Order...)
	require.Empty(t, checker.Check(d).Flaws)
	w.Defines("xw-relief", d, true)

	for range 2 {
		s := storetest.File(t, w.Store, "xw-relief", "XW", "0101", storetest.Now,
			`{"matter":"示例-王伟","card":"11010519491231002X","area":8650,"needs":["重病","失业"],"members":[{"card":"11010519491231002X"}]}`)
		w.AppendScript(s.Add(procedure.RegisterEntered, procedure.SystemEngine, "", d.Row(e)))
	}

	p := &payments{World: w}
	require.Equal(t, []string{"86.50 平方米"}, p.column("street", "面积", "&text=86.5"))
	require.Equal(t, []string{"1. 号码：11010519491231002X"}, p.column("director", "成员", ""))
	require.Contains(t, p.workbook("street"), "面积（平方米）")
	require.Contains(t, p.workbook("street"), "示例-王伟 86.5 重病、失业 （保密）")
}
