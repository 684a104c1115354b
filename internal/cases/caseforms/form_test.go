package caseforms

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

func TestATableIsPrintedWithItsTotals(t *testing.T) {
	t.Parallel()
	d := library.Template("simple")
	d.Form = []flow.Field{{
		Name:  "homes",
		Title: "住户",
		Type:  procedure.FieldRows,
		Columns: []flow.Field{
			{Name: "area", Title: "面积", Type: procedure.FieldNumber, Places: 2, Unit: "平方米"},
			{Name: "share", Title: "分摊", Type: procedure.FieldMoney},
		},
	}}

	p, err := flow.Publish(d.Text(), "XW", "xw-lift", 1)
	require.NoError(t, err)
	f, err := newFormFormatter(cases.FilingView{Schema: p.Procedure.Schema, UI: p.Procedure.UI}, nil, nil)
	require.NoError(t, err)
	require.Equal(t, []line{
		{"住户（1）", "面积：86.50 平方米；分摊：1,000.50 元"}, {"住户（2）", "面积：0.05 平方米；分摊：2.00 元"}, {"住户合计", "分摊：1,002.50 元"},
	}, f.formatFields([]byte(`{"homes":[{"area":8650,"share":100050},{"area":5,"share":200}]}`)))
}
