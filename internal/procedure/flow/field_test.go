package flow_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

const (
	cardX     = "11010519491231002X" // the example of GB 11643
	typedCard = " １１０１０５ 19491231 002x"
)

type object = map[string]any

func household() *flow.Definition {
	d := flowtest.Undeclared(library.Template("simple"))
	d.Form = append(
		d.Form,
		flow.Field{Name: "card", Title: "身份证号码", Type: procedure.FieldID, Only: []string{"review"}},
		flow.Field{
			Name:   "area",
			Title:  "面积",
			Type:   procedure.FieldNumber,
			Places: 2,
			Unit:   "平方米",
			Least:  100,
			Most:   50_000,
		},
		flow.Field{
			Name:    "needs",
			Title:   "困难",
			Type:    procedure.FieldChoices,
			Most:    2,
			Choices: []flow.Choice{{"重病", "健康"}, {"残疾", "健康"}, {"失业", ""}},
		},
		flow.Field{
			Name:  "illness",
			Title: "病种",
			Type:  procedure.FieldText,
			When:  []flow.Test{{Of: "needs", Is: []string{"重病"}}},
		},
		flow.Field{
			Name:  "members",
			Title: "家庭成员",
			Type:  procedure.FieldRows,
			Most:  3,
			Only:  []string{"review"},
			Columns: []flow.Field{
				{Name: "matter", Title: "姓名", Type: procedure.FieldText},
				{Name: "card", Title: "号码", Type: procedure.FieldID, Optional: true},
				{Name: "income", Title: "月收入", Type: procedure.FieldMoney},
			},
		},
	)
	return d
}

func householdForm(changes object) []byte {
	form := object{
		"matter": "救助",
		"reason": "困难",
		"card":   typedCard,
		"area":   8650,
		"needs":  []string{"失业"},
		"members": []object{
			{"matter": "甲", "card": typedCard, "income": 120_050},
			{"matter": "乙", "income": 0},
			{"matter": " "},
			{},
		},
	}

	maps.Copy(form, changes)
	raw, _ := json.Marshal(form)
	return raw
}

func publishedHousehold(t testing.TB) *flow.Published {
	require.Empty(t, checker.Check(household()).Flaws)
	p, err := flow.Publish(household().Text(), "XW", "xw-own", 1)
	require.NoError(t, err)
	return p
}

func TestTheIntakeNamesWhatIsWrongWithAField(t *testing.T) {
	t.Parallel()
	in, one := publishedHousehold(
		t,
	).Intake(flowtest.SampleDistrict{}),
		object{
			"matter": "甲",
			"card":   cardX,
			"income": 1,
		}
	for want, changes := range map[string]object{
		"": nil,
		"card 「身份证号码」校验未通过":            {"card": "110105194912310021"},
		"card 「身份证号码」为 15 位":           {"card": "110105491231002"},
		"card 「身份证号码」应为 18 位，当前为 17 位": {"card": cardX[:17]},
		"card 「身份证号码」仅可包含数字":           {"card": "11O10519491231002X"},
		"card 「身份证号码」有隐去的数位":           {"card": "110105********002X"},
		"card 「身份证号码」第 7 至 14 位不是出生日期": {"card": "11010519490230002X"},
		"card 「身份证号码」中的出生日期晚于今天": {
			"card": identity.NewCard("110105", calendar.DateOf(flowtest.Friday).AddDays(1), 1),
		},
		"area 「面积」不得少于 1.00 平方米":            {"area": 99},
		"area 「面积」应在 1.00 平方米 至 500.00 平方米": {"area": 50_001},
		"needs 请填写":                             {"needs": []string{}},
		"needs 「困难」最多选择 2 项":                    {"needs": []string{"重病", "残疾", "失业"}, "illness": "癌症"},
		"needs 「困难」仅可选择所列":                      {"needs": []string{"健康"}},
		"needs 「困难」仅可选择所列选项，且不得重复":              {"needs": []string{"失业", "失业"}},
		"illness 请填写":                           {"needs": []string{"失业", "重病"}},
		"members 请填写":                           {"members": []object{{}}},
		"members 「家庭成员」最多 3 行":                  {"members": []object{one, one, one, one}},
		"members.0.matter 「家庭成员」第 1 行：本行为空":     {"members": []object{{}, one}},
		"members.1.income 「家庭成员」第 2 行：请填写「月收入」": {"members": []object{one, {"matter": "乙"}}},
		"members.1.card 「家庭成员」第 2 行：「号码」与第 1 行重复": {
			"members": []object{one, {"matter": "乙", "card": typedCard, "income": 0}},
		},
	} {
		check, err := in.Check(t.Context(), householdForm(changes), procedure.Filer{}, flowtest.Friday)
		require.NoError(t, err, want)
		require.Len(t, check.Findings, slicex.CountTrue(want != ""), want)
		for _, f := range check.Findings {
			require.Contains(t, f.Field+" "+f.Message, want)
		}
	}

	for _, changes := range []object{
		{"area": 86.5},
		{"needs": "失业"},
		{"members": []object{{"other": 1}}},
		{"members": []object{{"income": "1"}}},
	} {
		_, err := in.Check(t.Context(), householdForm(changes), procedure.Filer{}, flowtest.Friday)
		require.Equal(t, flow.ErrMalformed.Code, procedure.AsError(err).Code, changes)
	}
}

func TestAFormIsStoredInOneSpellingAndReadsAsText(t *testing.T) {
	t.Parallel()
	p := publishedHousehold(t)
	stored := p.Procedure.Normalized(householdForm(nil))
	require.JSONEq(t, string(householdForm(object{
		"card":    cardX,
		"members": []object{{"matter": "甲", "card": cardX, "income": 120_050}, {"matter": "乙", "income": 0}},
	})), string(stored))
	w, err := p.Procedure.Write("review", stored, householdForm(nil))
	require.NoError(t, err)
	require.Empty(t, w.Refused)
	require.False(t, w.Changed)

	r, err := flow.FormIntake{Reads: flowtest.SampleDistrict{}, Published: p}.ReadForm(
		t.Context(),
		p.Procedure.Normalized(
			householdForm(object{"needs": []string{"残疾", "失业"}}),
		),
		procedure.Filer{},
		flowtest.Friday,
	)
	require.NoError(t, err)
	require.Equal(t, "86.50 平方米 残疾、失业\n1. 姓名：甲；号码："+cardX+"；月收入：1,200.50 元\n2. 姓名：乙；月收入：0.00 元",
		r.Values.Fill("{area} {needs}\n{members}"))
	require.EqualValues(t, 120_050, r.Values.Get("members").Sum("income"))
	require.True(t, r.Values.Hold([]flow.Test{
		{Of: "needs", Is: []string{"健康"}},
		{Of: "needs", Is: []string{"失业"}},
		flowtest.Not(flow.Test{Of: "needs", Is: []string{"重病"}}),
	}))
	require.Equal(
		t,
		"「面积」达到 86.50 平方米并且「困难」不含重病、残疾",
		p.Definition.DescribeTests(
			[]flow.Test{flowtest.Reaches("area", 8650), flowtest.Not(flow.Test{Of: "needs", Is: []string{"重病", "残疾"}})},
		),
	)
}

func TestTheCheckerRefusesFieldsThatCannotWork(t *testing.T) {
	t.Parallel()
	used := flow.Field{Name: "used", Title: "已用", Type: procedure.FieldNumber, Places: 2, Within: "area"}
	for want, change := range map[string]func(d *flow.Definition){
		"小数最多 4 位":      func(d *flow.Definition) { d.Field("area").Places, d.Field("used").Within = 5, "" },
		"仅数字字段可设置":      func(d *flow.Definition) { d.Field("illness").Unit = "个" },
		"不得大于上限 500.00": func(d *flow.Definition) { d.Field("area").Least = 50_001 },
		"仅有 3 个选项":      func(d *flow.Definition) { d.Field("needs").Least, d.Field("needs").Most = 4, 0 },
		"两者的小数位数须一致":    func(d *flow.Definition) { d.Field("used").Places = 1 },
		"本字段无法通过校验":     func(d *flow.Definition) { d.Field("used").Least = 101 },
		"须保密":           func(d *flow.Definition) { d.Field("card").Only = nil },
		"的表格须保密":        func(d *flow.Definition) { d.Field("members").Only = nil },
		"须有 1 至 12 列":   func(d *flow.Definition) { d.Field("members").Columns = nil },
		"「姓名」列：列的类型仅限":  func(d *flow.Definition) { d.Field("members").Columns[0].Type = procedure.FieldRows },
		"请在表格字段上统一设置":   func(d *flow.Definition) { d.Field("members").Columns[0].At = "review" },
		"代码 card 重复":    func(d *flow.Definition) { d.Field("members").Columns[0].Name = "card" },
		"填写条件仅可引用排序在前的必填单选、多选或勾选字段": func(d *flow.Definition) { d.Field("illness").When[0].Not = true },
		"本字段为保密字段": func(d *flow.Definition) { d.Line("done").End.Text = "{members}" },
		"小数位数须一致": func(d *flow.Definition) {
			share := &flow.Share{Of: "area"}
			share.Num, share.Den = 1, 2
			d.Field("used").Places, d.Field("used").Within = 0, ""
			flowtest.AskIf(d, "x", flow.Test{Of: "used", Share: share})
		},
	} {
		d := household()
		d.Form = append(d.Form, used)
		change(d)
		flaws := checker.Check(d).Flaws
		require.Len(t, flaws, 1, want)
		require.Contains(t, flaws[0].Message, want)
	}

	require.Equal(
		t,
		[]string{"order.unreachable x"},
		flowtest.Codes(
			checker.Check(flowtest.AskIf(household(), "x", flowtest.Not(flowtest.Reaches("area", 100)))).Flaws,
		),
	)
	require.Empty(t, checker.Check(flowtest.AskIf(household(), "x", flowtest.Not(flowtest.Reaches("area", 101)))).Flaws)
}

func TestManyOptionsWithAFieldEachAreChecked(t *testing.T) {
	t.Parallel()
	d := flowtest.WithFields(flow.Field{Name: "needs", Type: procedure.FieldChoices})
	for i := range 40 {
		title := fmt.Sprint("o", i)
		d.Field("needs").Choices = append(d.Field("needs").Choices, flow.Choice{Title: title})
		d.Form = append(d.Form, flow.Field{
			Name:  title,
			Title: title,
			Type:  procedure.FieldText,
			When:  []flow.Test{{Of: "needs", Is: []string{title}}},
		})
	}

	flowtest.AskIf(d, "both", flow.Test{Of: "needs", Is: []string{"o1"}}, flow.Test{Of: "needs", Is: []string{"o39"}})
	require.Empty(t, checker.Check(d).Flaws)
	d.Field("needs").Most = 1
	require.Equal(t, []string{"order.unreachable both"}, flowtest.Codes(checker.Check(d).Flaws))
}

func TestAChangedColumnIsListed(t *testing.T) {
	t.Parallel()
	d := household()
	d.Field("members").Columns[2].Optional = true
	require.Equal(t, []flow.Difference{{What: "字段「家庭成员」的「月收入」列", Before: "月收入，金额", After: "月收入，金额，选填"}},
		flow.Differences(household(), d))
}

func TestAFileWritesDecimalsAsIntegers(t *testing.T) {
	t.Parallel()
	const file = "form:\n- {name: r, title: 户, type: 表格, columns: [{name: a, title: 钱, type: 金额}]}\n" +
		"- {name: a, title: 面积, type: 整数, places: 2}\norder:\n- {go: x, when: [{of: a, at_least: 86.5}]}\n"
	_, err := yamlfile.Read([]byte(file))
	require.ErrorContains(t, err, "86.50 应填写为 8650")
}

// FuzzHousehold checks that a form which passes still does once it is normalised.
func FuzzHousehold(f *testing.F) {
	p := publishedHousehold(f)
	f.Add(typedCard, `[{"matter":"甲","card":"11010519491231002x","income":1},null,{"card":" "}]`)
	f.Add("×", `[[],1]`)

	f.Fuzz(func(t *testing.T, card, rows string) {
		if !json.Valid([]byte(rows)) {
			return
		}
		form := householdForm(object{"card": card, "members": json.RawMessage(rows)})
		passes := func(form []byte) bool {
			check, err := p.Intake(flowtest.SampleDistrict{}).
				Check(t.Context(), form, procedure.Filer{}, flowtest.Friday)
			return err == nil && len(check.Findings) == 0
		}
		if passes(form) {
			require.True(t, passes(p.Procedure.Normalized(form)))
		}
	})
}

func TestAnAmountChoosesItsApprovals(t *testing.T) {
	t.Parallel()
	d := library.Template("claim").Expand()
	published := &flow.Published{Definition: d}
	require.Equal(t, []string{"deputy_approves"}, published.StagesForAmount([]byte(`{"total":200000}`), nil))
	require.Equal(t, []string{"chief_approves"}, published.StagesForAmount([]byte(`{"total":200001}`), nil))
}

func TestADefinitionSaysWhereItsInvoicesAre(t *testing.T) {
	t.Parallel()
	d := library.Template("claim")
	require.Equal(t, []finance.InvoiceField{{Table: "receipts", Number: "number", Code: "code"}}, d.InvoiceFields())

	earlier := flowtest.TemplateOfFormat10("claim")
	require.Equal(t, []finance.InvoiceField{{Table: "receipts", Number: "number"}}, earlier.InvoiceFields())
	earlier.Format = flow.Format
	require.Empty(t, earlier.InvoiceFields(), "today's format declares them")
	earlier = flowtest.TemplateOfFormat10("claim")
	earlier.Stage("pay").Answers = nil
	require.Empty(t, earlier.InvoiceFields(), "it pays nothing")
}
