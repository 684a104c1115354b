package admission

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func day(text string) calendar.Date {
	d, err := calendar.ParseDate(text)
	if err != nil {
		panic(err)
	}
	return d
}

// today is a Monday. The 30th working day after it is 14 December.
const today = "2026-11-02"

// application returns a form without a fault, whose work begins on the first day that keeps the lead time.
func application() Form {
	return Form{
		Title:       "协助燃气安全入户宣传",
		Legal:       "燃气管理条例",
		Need:        "社区熟悉住户",
		Content:     "带路并发放告知书",
		Term:        Temporary,
		Start:       day("2026-12-14"),
		End:         day("2026-12-31"),
		Communities: []string{"0101", "0102"},
		PersonDays:  5,
		Fen:         1200_00,
		Payer:       "区城管局",
		Exit:        "到期退出",
		Contact:     "孙老师",
		Version:     versions.Latest(),
	}
}

func changed(change func(*Form)) Form {
	f := application()
	change(&f)
	return f
}

func district() Context {
	return Context{
		Today:       day(today),
		Calendar:    calendar.Official(),
		Communities: []string{"0101", "0102", "0201"},
		Figures:     map[string]int64{FilingLead: 30, Regularisation: 10, Reapplications: 1},
	}
}

// objections returns the blocks and the warnings, each as its level, code, field and message.
func objections(found []procedure.Finding) (out []string) {
	for _, f := range found {
		if f.Level != procedure.Fine {
			out = append(out, fmt.Sprintf("%s %s %s %s", f.Level, f.Code, f.Field, f.Message))
		}
	}
	return out
}

// notes returns the messages of the findings that object to nothing.
func notes(found []procedure.Finding) (out []string) {
	for _, f := range found {
		if f.Level == procedure.Fine {
			out = append(out, f.Message)
		}
	}
	return out
}

// requireObjections compares the objections among found with want, which has one on each line.
func requireObjections(t *testing.T, want string, found []procedure.Finding, name string) {
	t.Helper()
	require.Equal(t, want, strings.Join(objections(found), "\n"), name)
}

// formCase is a change of application(), and the objections to it.
type formCase struct {
	change func(*Form)
	want   string
}

func checkForms(t *testing.T, c Context, cases map[string]formCase) {
	t.Helper()
	for name, tc := range cases {
		requireObjections(t, tc.want, Check(changed(tc.change), c), name)
	}
}

const notOnAList = "按文字比对，清单中未找到相同事项。系统无法识别表述不同的事项，以准入办审查为准"

func TestASoundApplicationIsToldItsLeadTimeAndItsTotal(t *testing.T) {
	t.Parallel()
	found := Check(application(), district())
	require.Empty(t, objections(found))
	require.Equal(t, []string{
		"已提前 30 个工作日申请",
		"每社区 1,200.00 元，合计 2,400.00 元",
		notOnAList,
	}, notes(found))
	require.NotContains(t, notes(Check(Form{Title: " "}, district())), notOnAList, "nothing was looked up")
}

func TestTheTextsOfAnApplication(t *testing.T) {
	t.Parallel()
	checkForms(t, district(), map[string]formCase{
		"a blank text":         {func(f *Form) { f.Legal = " " }, "block form.required legal 请填写依据"},
		"a title of two lines": {func(f *Form) { f.Title += "\n第二行" }, "block form.one_line title 事项不得换行"},
		"a text of two lines":  {func(f *Form) { f.Content += "\n第二行" }, ""},
		"texts at their limits": {
			func(f *Form) { f.Payer, f.Impact = strings.Repeat("局", 80), strings.Repeat("无", 4000) },
			"",
		},
		"a line too long": {
			func(f *Form) { f.Payer = strings.Repeat("局", 81) },
			"block form.too_long payer 经费承担最多 80 字，当前 81 字",
		},
		"a text too long": {
			func(f *Form) { f.Impact = strings.Repeat("无", 4001) },
			"block form.too_long impact 居民影响最多 4000 字，当前 4001 字",
		},
	})
}

func TestTheDatesOfAnApplication(t *testing.T) {
	t.Parallel()
	const tooSoon = "warn admission.short_lead start 申请距开始日期不足 30 个工作日，审批可能晚于开始日期。准入并公布前，社区不开展该项工作"
	const urgent = "warn admission.urgent urgent 紧急事项先行开展并登记，须在 10 个工作日内补办手续，逾期失效"

	checkForms(t, district(), map[string]formCase{
		"no term": {func(f *Form) { f.Term = "" }, "block form.term term 请选择临时或长期"},
		"temporary without an end": {
			func(f *Form) { f.End = calendar.Date{} },
			"block form.end_missing end 临时事项须有结束日期",
		},
		"long-term with an end": {
			func(f *Form) { f.Term = LongTerm },
			"block form.end_of_long_term end 长期事项无需填写结束日期",
		},
		"long-term": {func(f *Form) { f.Term, f.End = LongTerm, calendar.Date{} }, ""},
		"no start": {
			func(f *Form) { f.Start = calendar.Date{} },
			"block form.start_missing start 请填写开始日期",
		},
		"an end on the first day": {func(f *Form) { f.End = f.Start }, ""},
		"a start yesterday": {
			func(f *Form) { f.Start = day("2026-11-01") },
			"warn form.start_past start 该项工作未经准入，已于 2026年11月1日（周日）开始。准入自公布之日起生效，此前社区可以拒绝",
		},
		"a start today":            {func(f *Form) { f.Start = day(today) }, tooSoon},
		"a start one day too soon": {func(f *Form) { f.Start = day("2026-12-13") }, tooSoon},
		"the last possible days":   {func(f *Form) { f.Start, f.End = day("2031-12-31"), day("2036-12-31") }, ""},
		"a start in the sixth year": {
			func(f *Form) { f.Start, f.End = day("2032-01-01"), day("2032-02-01") },
			"block form.date_far start 开始日期过晚，最迟为 2031 年 12 月 31 日，请核对年份",
		},
		"an end in the 11th year": {
			func(f *Form) { f.End = day("2037-01-01") },
			"block form.date_far end 结束日期过晚，最迟为 2036 年 12 月 31 日；无结束日期的请选择长期",
		},
		"an emergency": {
			func(f *Form) {
				f.Start = day(today)
				f.Urgent = true
				f.Declaration = "临政发7号"
			},
			urgent,
		},
		"an undeclared emergency": {
			func(f *Form) { f.Urgent = true },
			"block form.declaration declaration 请填写宣布突发事件的文号；电话或口头通知的，请填写通知的单位、人员和日期\n" + urgent,
		},
	})

	later := district()
	later.Today = day("2030-03-01")
	checkForms(t, later, map[string]formCase{
		"a year without holidays": {
			func(f *Form) { f.Start, f.End = day("2030-09-02"), day("2030-10-31") },
			"warn admission.lead_provisional start 已提前 30 个工作日申请（暂定：所涉年度尚未公布放假安排）",
		},
	})
}

func TestTheFundsTheWorkloadAndTheDemandsOfAnApplication(t *testing.T) {
	t.Parallel()
	const money = "block form.money fen 每社区经费须在 0 至 1 亿元之间"
	const workload = "block form.person_days person_days 请填写每社区工作量（人·天），1 至 100000"
	demand := func(field, name string) string {
		return "warn admission.demand demands." + field + " 要求社区" + name + "属于加重负担，会审时须说明理由"
	}

	checkForms(t, district(), map[string]formCase{
		"the least":      {func(f *Form) { f.Fen, f.PersonDays = 1, 1 }, ""},
		"the most":       {func(f *Form) { f.Fen, f.PersonDays = 100_000_000_00, 100_000 }, ""},
		"no funds":       {func(f *Form) { f.Fen = 0 }, "warn admission.unfunded fen 本事项无经费，不设拨付环节。请核对是否符合费随事转的要求"},
		"negative funds": {func(f *Form) { f.Fen = -1 }, money},
		"a fen too many": {func(f *Form) { f.Fen = 100_000_000_01 }, money},
		"no workload":    {func(f *Form) { f.PersonDays = 0 }, workload},
		"a day too many": {func(f *Form) { f.PersonDays = 100_001 }, workload},
		"a plaque":       {func(f *Form) { f.Demands.Plaque = true }, demand("plaque", "挂牌")},
		"a body":         {func(f *Form) { f.Demands.Body = true }, demand("body", "设立机构")},
		"a ledger":       {func(f *Form) { f.Demands.Ledger = true }, demand("ledger", "另建台账")},
		"an appraisal":   {func(f *Form) { f.Demands.Appraisal = true }, demand("appraisal", "考核排名")},
	})
}

func TestTheCommunitiesOfAnApplication(t *testing.T) {
	t.Parallel()
	c := district()
	for n := range 198 {
		c.Communities = append(c.Communities, fmt.Sprint("9", n))
	}

	checkForms(t, c, map[string]formCase{
		"none": {func(f *Form) { f.Communities = nil }, "block form.communities communities 请选择涉及的社区"},
		"twice": {
			func(f *Form) { f.Communities = []string{"0101", "0101"} },
			"block form.community_twice communities 社区 0101 重复",
		},
		"unknown": {
			func(f *Form) { f.Communities = []string{"0301"} },
			"block form.community_unknown communities 本区未找到社区 0301",
		},
		"200": {func(f *Form) { f.Communities = c.Communities[:200] }, ""},
		"201": {
			func(f *Form) { f.Communities = c.Communities },
			"block form.communities_many communities 一次最多选择 200 个社区",
		},
	})
}

func TestARenewalNamesWorkThatHasBegun(t *testing.T) {
	t.Parallel()
	c := district()
	c.Earlier = map[string]Earlier{
		"ZR-1": {State: procedure.Executing},
		"ZR-2": {State: procedure.Completed},
		"ZR-3": {State: procedure.Running},
	}
	checkForms(t, c, map[string]formCase{
		"executing": {func(f *Form) { f.Renews = "ZR-1" }, ""},
		"completed": {func(f *Form) { f.Renews = "ZR-2" }, ""},
		"undecided": {func(f *Form) { f.Renews = "ZR-3" }, "warn admission.renews_state renews 续期的办件 ZR-3 并非正在执行或已办结，请核对编号"},
		"unknown":   {func(f *Form) { f.Renews = "ZR-4" }, "block admission.renews_unknown renews 未找到本单位的办件 ZR-4"},
	})
}

func TestAnOpenApplicationForTheSameWorkIsWarnedOf(t *testing.T) {
	t.Parallel()
	for state, label := range map[procedure.CaseState]string{procedure.Running: "办理中", procedure.Executing: "执行中"} {
		c := Context{Running: []Running{{Number: "ZR-1", Department: "区应急局", State: state, Form: application()}}}
		for name, tc := range map[string]formCase{
			"the same": {
				func(*Form) {},
				"warn admission.running title 区应急局已申请相同的工作：ZR-1（" + label + "）。请先核对该办件，避免社区重复承担",
			},
			"its renewal":       {func(f *Form) { f.Renews = "ZR-1" }, ""},
			"its reapplication": {func(f *Form) { f.Reapplies = "ZR-1" }, ""},
			"other communities": {func(f *Form) { f.Communities = []string{"0201"} }, ""},
		} {
			var ch checker
			ch.warnOfDuplicates(changed(tc.change), c)
			requireObjections(t, tc.want, ch.Findings, name)
		}
	}
}

func TestWorkOnTheNegativeListIsRefusedUnlessItIsOnlyMentioned(t *testing.T) {
	t.Parallel()
	c := district()
	c.Items = []rules.Item{{No: "7", Title: "招商引资", Kind: rules.Negative, Keywords: []string{"招商引资"}}}

	const refusal = "block admission.negative_list title 该事项属于%s，不得交由社区办理，不予受理。社区可以拒绝，并可一键报送准入办和督查。"
	const item, text, reason = "负面清单「招商引资」", "招商引资满意度问卷", "仅为提及"
	const inTitle, inContent = "「事项」中的「招商引资」涉及" + item, "「社区工作内容」中的「招商引资」涉及" + item
	const asksReason = "，该项工作不得交由社区办理。如并非要求社区承担该项工作，请填写「不属于负面清单的理由」，由准入办审查。"
	const noEmergency = "，该项工作不得交由社区办理。紧急事项不经审查即交由社区执行，请勿填写无需社区承担的内容；也可不使用紧急通道，并填写「不属于负面清单的理由」。"
	const heard, reviewed = "warn admission.negative_mentioned not_negative ", "。所填理由随申请送审，理由不成立的不予受理"
	const blocked = "block admission.negative_list "

	for want, f := range map[string]Form{
		fmt.Sprintf(refusal, item):                     {Title: "招商 引资工作。", NotNegative: reason},
		blocked + "title " + inTitle + asksReason:      {Title: text},
		blocked + "content " + inContent + asksReason:  {Content: text},
		heard + inTitle + reviewed:                     {Title: text, NotNegative: reason},
		heard + inContent + reviewed:                   {Content: text, NotNegative: reason},
		blocked + "title " + inTitle + noEmergency:     {Title: text, NotNegative: reason, Urgent: true},
		blocked + "content " + inContent + noEmergency: {Content: text, NotNegative: reason, Urgent: true},
	} {
		var ch checker
		ch.checkLists(f, c)
		requireObjections(t, want, ch.Findings, "")
		require.Len(t, ch.Findings, 1, want)
		require.Equal(t, want == fmt.Sprintf(refusal, item), ch.Findings[0].Stops, want)
	}
}

func TestAWordOfAListedItemIsWarnedOfOnlyOnTheNegativeList(t *testing.T) {
	t.Parallel()
	check := func(kind rules.ItemKind) []procedure.Finding {
		var ch checker
		ch.checkLists(Form{Title: "拆迁"}, Context{Items: []rules.Item{{No: "8", Title: "违法建筑拆迁补偿谈判", Kind: kind}}})
		return ch.Findings
	}
	requireObjections(t, "warn admission.near_negative title 与负面清单「违法建筑拆迁补偿谈判」相近，请核对：如属同一事项，不得交由社区办理",
		check(rules.Negative), "")
	require.Empty(t, notes(check(rules.Negative)))
	require.Empty(t, objections(check(rules.Assist)))
	require.Equal(t, []string{notOnAList}, notes(check(rules.Assist)))
}

func TestListedWorkNeedsAnApplicationOnlyForOtherCommunitiesOrDays(t *testing.T) {
	t.Parallel()
	const item = "协助清单「协助燃气安全入户宣传」"
	const listed = "warn admission.on_list title 与" + item + "相近：如属同一事项，无须申请准入"
	const later = "warn admission.other_days title " + item + "2026年12月31日（周四）到期：如属同一事项，此后的工作须申请准入"

	c := Context{
		Items: []rules.Item{{
			No:         "3",
			Title:      application().Title,
			Kind:       rules.Assist,
			Start:      "2026-12-14",
			ValidUntil: new("2026-12-31"),
		}},
	}

	check := func(f Form) []procedure.Finding {
		var ch checker
		ch.checkLists(f, c)
		require.Empty(t, notes(ch.Findings))
		return ch.Findings
	}

	for name, tc := range map[string]formCase{
		"the same days":       {func(*Form) {}, listed},
		"no start yet":        {func(f *Form) { f.Start = calendar.Date{} }, listed},
		"only in the content": {func(f *Form) { f.Title, f.Content = "冬季工作", f.Title }, listed},
		"a day longer":        {func(f *Form) { f.End = day("2027-01-01") }, later},
		"without an end":      {func(f *Form) { f.End = calendar.Date{} }, later},
		"a day before its": {
			func(f *Form) { f.Start = day("2026-12-13") },
			"warn admission.other_days title " + item + "自 2026年12月14日（周一）起执行：如属同一事项，此前的工作须申请准入",
		},
	} {
		requireObjections(t, tc.want, check(changed(tc.change)), name)
	}

	c.Items[0].ValidUntil = nil
	requireObjections(t, listed, check(application()), "an item without an end")
	c.Uncovered = map[string][]string{"3": {"0102"}}
	requireObjections(t, "warn admission.other_communities communities "+item+"的准入范围仅限原申请的社区。所选社区中有 1 个不在该范围内，须另行申请准入",
		check(application()), "")
	c.NoList = true
	requireObjections(t, "warn admission.no_list title 本区暂无清单，无法核对该事项是否已列入清单、是否属于负面清单；由准入办审查时判断",
		check(application()), "")
}

func codes(found []procedure.Finding) []string {
	found = slices.DeleteFunc(slices.Clone(found), func(f procedure.Finding) bool { return f.Level == procedure.Fine })
	return slicex.Map(found, func(f procedure.Finding) string { return f.Code })
}

func TestTheApplicantMayNameAnEarlierDay(t *testing.T) {
	t.Parallel()
	needs := func(text string) func(*Form) { return func(f *Form) { f.NeededStart = day(text) } }
	const finding = " admission.needed_start needed_start "
	checkForms(t, district(), map[string]formCase{
		"today":           {needs(today), "warn" + finding + "申请单位希望提前至 2026年11月2日（周一）开始。如联席会议同意，请选择「附条件准入」并重新确定起止日期"},
		"yesterday":       {needs("2026-11-01"), "block" + finding + "期望开始日期 2026年11月1日（周日）已过"},
		"after the start": {needs("2026-12-15"), "block" + finding + "「期望开始日期」不得晚于开始日期；无需提前的请留空"},
	})
	granted := changed(func(f *Form) { f.Start = day(today) })
	require.Empty(t, objections(CheckDecision(granted, changed(needs(today)).Facts(""), day(today))),
		"the communities were heard on it")
}
