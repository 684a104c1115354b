package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestTheMatterOfADefinitionIsDerivedFromItsPublicFields(t *testing.T) {
	t.Parallel()
	d := Definition{Summary: "办理救助。", Form: []Field{
		{Name: "illness", Title: "病情", Type: procedure.FieldLong, Only: []string{"check"}},
		{Name: "name", Title: "姓名", Type: procedure.FieldText, Only: []string{"check"}},
		{Name: "phone", Title: "电话", Type: procedure.FieldPhone},
		{Name: "area", Title: "面积", Type: procedure.FieldNumber, Places: 2, Unit: "平方米"},
		{Name: "why", Title: "原因", Type: procedure.FieldLong},
		{Name: "amount", Title: "金额", Type: procedure.FieldMoney},
	}}
	p := procedure.Procedure{Schema: objectSchema("救助", d.Form), UI: mustMarshal(d.layoutHints())}
	describe := func(form string) procedure.Matter {
		source, err := p.ReadMatterSource([]byte(form), nil)
		require.NoError(t, err)
		source.Applicant = "槐荫社区"
		matter, err := (&Published{Definition: &d}).Intake(nil).Matter(t.Context(), source)
		require.NoError(t, err)
		return matter
	}
	matter := describe(`{"illness": "重病", "name": "王芳", "phone": "13900000000", "area": 8650, "why": "房屋漏雨", "amount": 300000}`)
	require.Equal(t, "房屋漏雨", matter.Line)
	texts := procedure.Map(matter.Facts, func(f procedure.MatterFact) string { return f.Text })
	require.Equal(t, []string{"3,000 元", "86.50 平方米", "槐荫社区"}, texts)
	require.Equal(t, "办理救助。", describe(`{"illness": "重病"}`).Line)
}
