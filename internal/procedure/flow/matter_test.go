package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestTheMatterOfADefinitionIsDerivedFromItsPublicFields(t *testing.T) {
	t.Parallel()
	d := Definition{
		Summary: "办理救助。",
		Form: []Field{
			{Name: "illness", Title: "病情", Type: procedure.FieldLong, Only: []string{"check"}},
			{Name: "name", Title: "姓名", Type: procedure.FieldText, Only: []string{"check"}},
			{Name: "phone", Title: "电话", Type: procedure.FieldPhone},
			{Name: "area", Title: "面积", Type: procedure.FieldNumber, Places: 2, Unit: "平方米"},
			{Name: "why", Title: "原因", Type: procedure.FieldLong},
			{Name: "amount", Title: "金额", Type: procedure.FieldMoney},
		},
	}

	p := procedure.Procedure{Schema: objectSchema("救助", d.Form), UI: MustMarshal(d.layoutHints())}
	describe := func(form string) procedure.Matter {
		source, err := p.ReadMatterSource([]byte(form), nil)
		require.NoError(t, err)
		source.Applicant = "槐荫社区"
		matter, err := (&Published{Definition: &d}).Intake(nil).Matter(t.Context(), source)
		require.NoError(t, err)
		return matter
	}

	matter := describe(
		`{"illness": "重病", "name": "王芳", "phone": "13900000000", "area": 8650, "why": "房屋漏雨", "amount": 300000}`,
	)
	require.Equal(t, "房屋漏雨", matter.Line)
	texts := slicex.Map(matter.Facts, func(f procedure.MatterFact) string { return f.Text })
	require.Equal(t, []string{"3,000 元", "86.50 平方米", "槐荫社区"}, texts)
	require.Empty(t, describe(`{"illness": "重病"}`).Line, "the summary describes no case")
}

func TestTheMatterLeadsWithWhoHowMuchAndWhen(t *testing.T) {
	t.Parallel()
	d := Definition{
		Form: []Field{
			{Name: "sort", Title: "假别", Type: procedure.FieldChoice},
			{Name: "first", Title: "开始日期", Type: procedure.FieldDate},
			{Name: "last", Title: "结束日期", Type: procedure.FieldDate},
			{
				Name:     "days",
				Title:    "天数",
				Type:     procedure.FieldNumber,
				Computed: &Computed{Op: OpDays, Of: []string{"first", "last"}},
			},
			{Name: "half", Title: "半天", Type: procedure.FieldChoice},
			{Name: "urgent", Title: "加急", Type: procedure.FieldYes},
			{Name: "fare", Title: "路费", Type: procedure.FieldMoney},
			{Name: "wage", Title: "工资", Type: procedure.FieldMoney, Only: []string{"check"}},
			{Name: "advance", Title: "预支", Type: procedure.FieldMoney, Within: "wage"},
		},
	}
	require.Equal(t, map[string]string{"last": "first"}, d.layoutHints()["follows"])

	p := Published{
		Definition: &d,
		Procedure:  procedure.Procedure{Schema: objectSchema("请假", d.Form), UI: MustMarshal(d.layoutHints())},
	}

	by := procedure.Actor{User: "ding", Name: "丁一", Role: procedure.Member}
	for _, c := range []struct {
		form, gist string
		facts      []string
	}{
		{
			form:  `{"sort": "病假", "first": "2026-09-08", "last": "2026-09-08", "days": 1, "half": "上午", "urgent": false}`,
			gist:  "丁一，2026年9月8日，上午",
			facts: []string{"丁一", "2026年9月8日", "上午", "病假"},
		},
		{
			form:  `{"first": "2026-09-08", "last": "2026-09-10", "days": 3, "fare": 30000, "urgent": true}`,
			gist:  "丁一，2026年9月8日至9月10日，路费 300 元",
			facts: []string{"丁一", "300 元", "2026年9月8日至9月10日", "3", "是"},
		},
		{
			form:  `{"first": "2026-09-08", "wage": 500000, "advance": 10000}`,
			gist:  "丁一，开始日期 2026年9月8日",
			facts: []string{"丁一", "100 元", "2026年9月8日"},
		},
	} {
		require.Equal(t, c.gist, p.Gist("请假", by, []byte(c.form)))
		source, err := p.Procedure.ReadMatterSource([]byte(c.form), nil)
		require.NoError(t, err)
		source.FiledBy = by
		matter, err := p.Intake(nil).Matter(t.Context(), source)
		require.NoError(t, err)
		require.Equal(t, c.facts, slicex.Map(matter.Facts, func(f procedure.MatterFact) string { return f.Text }))
	}
}

func TestTheGistHasNoRateWithoutItsTotal(t *testing.T) {
	t.Parallel()
	d := Definition{
		Form: []Field{
			{Name: "heads", Title: "人数", Type: procedure.FieldNumber},
			{Name: "rate", Title: "标准", Type: procedure.FieldMoney},
			{
				Name:     "total",
				Title:    "合计",
				Type:     procedure.FieldMoney,
				Computed: &Computed{Op: OpProduct, Of: []string{"rate", "heads"}},
			},
		},
	}

	p := Published{
		Definition: &d,
		Procedure:  procedure.Procedure{Schema: objectSchema("补助", d.Form), UI: MustMarshal(d.layoutHints())},
	}
	form := []byte(`{"heads": 2, "rate": 30000, "total": 60000}`)
	require.Equal(t, "标准 300 元，合计 600 元", p.Gist("补助", procedure.Actor{}, form))

	d.Field("heads").Only = []string{"check"}
	require.Empty(t, p.Gist("补助", procedure.Actor{}, form))
}
