package flow_test

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
)

func TestADecisionIsReadFromItsWords(t *testing.T) {
	t.Parallel()
	for want, texts := range map[flow.Meaning][]string{
		flow.MeansConsent: {
			"批准通知书", "准予行政许可决定书", "您的申请经审核，予以同意。", "申请已经批准，补贴将于下月发放。", "经研究，同意你单位的申请。", "您的申请已通过审核。",
			"决定给予救助 500 元。如有虚报，不予发放。", "已批准", "发放中", "审批通过", "你单位的活动已予备案。", "兹证明该同志居住在本辖区。", "你的孩子已被录取，请按时报到。",
		},
		flow.MeansRefusal: {
			"不予批准告知书", "不予受理通知书", "您的申请不符合救助条件。", "申请未获批准，如有异议，可以申请复议。", "未通过", "申请未获同意", "退件通知", "材料退回，本次不作安排。",
			"经研究，暂不考虑你的申请。",
		},
		"": {
			"受理通知书", "施工许可证受理回执", "同意受理", "社区已同意，报街道审批。", "经初审，同意。", "拟批准下列申请。", "批准后另行通知。", "待批准", "材料不实的，不予批准。",
			"不予公开答复书", "同意第一项；第二项不予批准。", "已通过短信告知", "审批结果将另行通知。", "已停发", "行政许可决定书", "逾期不予办理。",
		},
	} {
		for _, text := range texts {
			require.Equal(t, want, flow.ReadDecision(text), text)
		}
	}
	require.Equal(t, flow.MeansRefusal, flow.ReadDecision("告知书", "不予批准。"), "the text counts if the title says nothing")
}

func TestAVoidingLetterKeepsPrivateWhatWasPrivate(t *testing.T) {
	t.Parallel()
	d := flowtest.NewApplication()
	grant := procedure.IssuedLetter{
		Line:      "letter",
		Title:     "批准书",
		To:        "{name}",
		Applicant: true,
		Private:   []string{"name", "card"},
		Values:    map[string]string{"name": "〔姓名〕", "card": "〔身份证号码〕"},
	}

	refused := flow.Values{{Name: "review", Is: "object"}}
	letter := d.VoidingLetter(grant, *d.Line("rejected"), refused)
	require.Equal(t, []string{"name"}, letter.Private)
	require.True(t, letter.Applicant)
	require.Contains(t, letter.Text, flow.DefaultAppeal)
}

func TestAVoidingLetterQuotesOnlyAnOpinionThatItsAddresseeMayRead(t *testing.T) {
	t.Parallel()
	const opinion, ending = "{review.opinion}", "申请未获同意"
	for _, c := range []struct {
		applicant, internal, told bool
		want                      string
	}{
		{applicant: true, want: ending},
		{applicant: true, told: true, want: opinion},
		{want: opinion},
		{internal: true, want: ending},
	} {
		d := flowtest.NewApplication()
		d.Stage("review").Internal, d.Stage("review").Answers[1].Told = c.internal, c.told
		letter := d.VoidingLetter(procedure.IssuedLetter{Applicant: c.applicant}, *d.Line("rejected"),
			flow.Values{{Name: "review", Is: "object"}})
		require.Contains(t, letter.Text, "理由："+c.want, "%+v", c)
	}
}

func TestOnlyALetterOfGrantCanBeVoided(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		title, text, before, unapproved string
		want                            bool
	}{
		{title: "施工许可证", before: "done", want: true},
		{title: "告知书", text: "申请已经批准，请按时缴费。", before: "done", want: true},
		{title: "施工许可证现场勘察通知", before: "done"},
		{title: "材料领取通知书", before: "done"},
		{title: "同意延期通知书", before: "done"},
		{title: "施工许可证办理结果告知书", text: "不予批准。", before: "done"},
		{title: "施工许可证办理结果告知书", before: "rejected"},
		{title: "批准通知书", before: "done", unapproved: "先行救助"},
	} {
		d := flowtest.NewApplication()
		l := flow.Line{Name: "letter", Issue: &flow.Issue{Title: c.title, Text: c.text}, Unapproved: c.unapproved}
		flowtest.Insert(d, c.before, l)
		require.Equal(t, c.want, d.Grants(l), "%+v", c)

		declared := d.WithLettersDeclared()
		require.Equal(t, c.want, declared.Grants(*declared.Line("letter")), "%+v", c)
		for _, means := range []flow.Meaning{flow.MeansConsent, flow.MeansRefusal, flow.MeansDone} {
			l.Issue.Means = means
			require.Equal(t, means == flow.MeansConsent && c.unapproved == "", d.Grants(l), "%s: %+v", means, c)
		}
	}
	d, l := flowtest.NewApplication(), flow.Line{Name: "letter", Issue: &flow.Issue{Title: "发放通知"}}
	flowtest.Insert(d, "done", flow.Line{Name: "monthly", Every: &flow.Every{Times: 3, Do: []flow.Line{l}}})
	require.False(t, d.Grants(l), "the letter of a period stands")

	d = flowtest.NewApplication()
	l = flow.Line{
		Name:  "letter",
		Issue: &flow.Issue{Title: "批准通知书"},
		When:  []flow.Test{{Of: "review", Is: []string{"agree"}}},
	}
	flowtest.Insert(d, "rejected", l)
	d.Line("rejected").When = []flow.Test{{Of: "review", Is: []string{"object"}}}
	require.True(t, d.Grants(l), "the refusal that follows is for other cases")
}

func TestJointApproversSignUnlessAStageHasChosenTheLetter(t *testing.T) {
	t.Parallel()
	district, work := flowtest.NewApproval("district"), flowtest.NewWork("work")
	district.Ask.Who = flow.Who{Role: procedure.Hotline, At: "district"}
	work.Ask.Answers = append(
		work.Ask.Answers,
		flow.Answer{Answer: "stop", Label: "终止调解", Means: flow.MeansDone, Then: "letter"},
	)
	both := flow.Line{
		Name: "both",
		Side: []flow.Lane{{[]flow.Line{flowtest.NewApproval("first")}}, {[]flow.Line{district}}},
	}
	l := flow.Line{Name: "letter", Issue: &flow.Issue{Title: "告知书", Signed: flow.VariableFor(flow.CaseApprover)}}
	row := flow.Line{Name: "row", Enter: &flow.Entry{Approver: true}}
	d := flowtest.NewSpending(nil, both, work, l, row)
	for answer, want := range map[string]string{"done": "{first.unit}、{district.unit}", "stop": "{work.unit}"} {
		values := flow.Values{{Name: "first", Is: "agree"}, {Name: "district", Is: "agree"}, {Name: "work", Is: answer}}
		require.Equal(t, want,
			d.Letter(flow.Line{Name: l.Name, Issue: d.NameJointApprovers(l, values, &flow.Track{})}, values).Signed)
		require.Equal(t, "first+district.approver", d.PeopleColumns(row, values)[0].Field)
	}
}

func TestTheUnitsOfAnEachSignTogether(t *testing.T) {
	t.Parallel()
	local := flowtest.NewApproval("local")
	second := flowtest.NewApproval("second")
	adviser := flowtest.NewApproval("adviser")
	named := flowtest.NewApproval("named")
	local.Ask.Who.At = flow.Unit
	second.Ask.Who.At = flow.Unit
	adviser.Ask.Who.At = flow.Unit
	named.Ask.Who.At = "chosen"
	adviser.Nonbinding = "供参考"
	l := flow.Line{Name: "letter", Issue: &flow.Issue{Title: "告知书", Signed: flow.VariableFor(flow.CaseApprover)}}
	d := flowtest.NewSpending(nil, flowtest.NewApproval("first"), flow.Line{
		Name: "all",
		Each: &flow.Each{Do: []flow.Line{local, second, adviser, named, flowtest.NewApproval("street")}},
	}, flowtest.NewApproval("last"), l)
	first := flow.Values{{Name: "first", Is: "agree"}}

	// A lane has only the values that a correction leaves it: its unit, its answers and whom they have named.
	lane := func(at int, unit string, stages ...string) *flow.Track {
		known := first.With(flow.UnitValue(procedure.Holder{Unit: unit, UnitName: unit}),
			flow.Value{Name: "chosen", Holders: []procedure.Holder{{UnitName: unit + "所"}}})
		for _, stage := range stages {
			known = known.With(flow.Value{Name: stage, Is: "agree"})
		}
		return &flow.Track{Walk: flow.Walk{At: at, Known: known}}
	}
	for name, c := range map[string]struct {
		lanes []*flow.Track
		later flow.Values
		want  string
	}{
		"two units":             {[]*flow.Track{lane(5, "甲", "local"), lane(5, "乙", "local")}, nil, "甲、乙"},
		"one unit":              {[]*flow.Track{lane(5, "甲", "local")}, nil, "甲"},
		"at different stages":   {[]*flow.Track{lane(5, "甲", "local"), lane(5, "乙", "second")}, nil, "甲、乙"},
		"one was cut off":       {[]*flow.Track{lane(1, "甲", "local"), lane(5, "乙", "second")}, nil, "乙"},
		"no name was kept":      {[]*flow.Track{lane(5, "", "local")}, nil, "{local.unit}"},
		"a name with braces":    {[]*flow.Track{lane(5, "{matter}", "local")}, nil, "｛matter}"},
		"one body for all":      {[]*flow.Track{lane(5, "甲", "street"), lane(5, "乙", "street")}, nil, "{street.unit}"},
		"each has named a body": {[]*flow.Track{lane(5, "甲", "named"), lane(5, "乙", "named")}, nil, "甲所、乙所"},
		"they only advise": {
			[]*flow.Track{lane(5, "甲", "adviser"), lane(5, "乙", "adviser")},
			nil,
			"{first.unit}",
		},
		"advice follows consent": {[]*flow.Track{lane(5, "甲", "local", "adviser"), lane(5, "乙", "adviser")}, nil, "甲"},
		"no units":               {nil, nil, "{first.unit}"},
		"a later stage decides": {
			[]*flow.Track{lane(5, "甲", "local")},
			flow.Values{{Name: "last", Is: "agree"}},
			"{last.unit}",
		},
	} {
		values, track := first.With(c.later...), &flow.Track{Done: []flow.Done{{Line: "all", Inner: c.lanes}}}
		issue := cmp.Or(d.NameJointApprovers(l, values, track), l.Issue)
		require.Equal(t, c.want, d.Letter(flow.Line{Name: l.Name, Issue: issue}, values).Signed, name)
	}
}

func TestTheUnitsOfAnotherLaneDoNotSign(t *testing.T) {
	t.Parallel()
	local := flowtest.NewApproval("local")
	local.Ask.Who.At = flow.Unit
	letter := func(name string) flow.Line {
		return flow.Line{Name: name, Issue: &flow.Issue{Title: "告知书", Signed: flow.VariableFor(flow.CaseApprover)}}
	}
	lanes := []flow.Lane{
		{[]flow.Line{{Name: "all", Each: &flow.Each{Do: []flow.Line{local}}}, letter("behind")}},
		{[]flow.Line{letter("beside")}},
	}
	d := flowtest.NewSpending(nil, flowtest.NewApproval("first"), flow.Line{Name: "both", Side: lanes}, letter("after"))
	values := flow.Values{{Name: "first", Is: "agree"}}
	known := values.With(
		flow.UnitValue(procedure.Holder{Unit: "0101", UnitName: "甲"}),
		flow.Value{Name: "local", Is: "agree"},
	)
	units := &flow.Track{Done: []flow.Done{{Line: "all", Inner: []*flow.Track{{Walk: flow.Walk{At: 1, Known: known}}}}}}

	track := &flow.Track{Done: []flow.Done{{Line: "both", Inner: []*flow.Track{units, {}}}}}
	for name, want := range map[string]string{"behind": "甲", "beside": "{first.unit}", "after": "甲"} {
		l := *d.Line(name)
		l.Issue = cmp.Or(d.NameJointApprovers(l, values, track), l.Issue)
		require.Equal(t, want, d.Letter(l, values).Signed, name)
	}
}
