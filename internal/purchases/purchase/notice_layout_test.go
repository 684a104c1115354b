package purchase

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func encoded(t *testing.T, f Form) []byte {
	t.Helper()
	raw, err := json.Marshal(f)
	require.NoError(t, err)
	return raw
}

// written is the body of a notice that is published on 23 October.
func written(t *testing.T, f Form, what string, before ...procedure.Event) string {
	t.Helper()
	text, err := intake{}.WriteNotice(procedure.Posted{
		What:   what,
		Signed: "梧桐里街道",
		From:   day(t, "2026-10-23").Start(),
		Until:  "2026-10-30",
	}, encoded(t, f), before)
	require.NoError(t, err)
	return text.Body.String()
}

func says(t *testing.T, text string, all ...string) {
	t.Helper()
	for _, words := range all {
		require.Contains(t, text, words)
	}
}

func postedOn(t *testing.T, on, what, note string) procedure.Event {
	t.Helper()
	e := procedure.NewEvent(procedure.NoticePosted, day(t, on).Start(), procedure.SystemEngine, "",
		procedure.Posted{Notice: what, What: what})
	e.Note = note
	return e
}

// answeredWith is an answer to a stage; a nil form: it came without one.
func answeredWith(t *testing.T, stage string, f *Form) procedure.Event {
	t.Helper()
	a := procedure.Answered{Stage: stage, Answer: procedure.Publish}
	if f == nil {
		return procedure.NewEvent(procedure.TaskAnswered, day(t, "2026-10-23").Start(), procedure.Actor{}, "", a)
	}
	a.Amends = &procedure.Amends{}
	e := procedure.NewEvent(procedure.TaskAnswered, day(t, "2026-10-23").Start(), procedure.Actor{}, "", a)
	e.Fields = encoded(t, *f)
	return e
}

func TestNoticesHaveTheirContents(t *testing.T) {
	t.Parallel()
	form := homeCare(t)
	form.Ceiling = 950_000_00
	form.Deposit = 10_000_00
	form.OpenAt = "09:30"
	form.Qualifications = "有食品经营许可证"
	form.ContractNo = "HT-7"
	form.Agency = Agency{Name: "公正代理", Address: "东街 2 号", Phone: "5550111", Fee: 8_000_00, WinnerPays: true}

	form.SignedOn, form.Checked[1] = day(t, "2026-11-18"), Checked{
		Item:   "助浴",
		Passed: true,
		Note:   "减价接收，2,800.00 元减为 1,000.00 元：少做一半",
	}

	form.Booked = Booked{
		Day:       day(t, "2027-06-01"),
		Group:     []string{"周六", "王居民"},
		Asked:     20,
		Satisfied: 18,
		Opinion:   "菜再软些",
	}

	form.Bidders[2].Members = []purchases.ConsortiumMember{
		{Name: "丙", Share: 60, Small: true},
		{Name: "戊", Share: 40, Small: true},
	}
	result := written(t, form, "result-1")

	says(t, result, "供应商名称：联合体（丙、戊）\n", "联合体成员：丙（牵头方）、戊", "供应商地址：春晖路 8 号", "成交金额：912,000.00 元", "评审总得分：", "评审专家名单：一",
		"8,000.00 元，由成交供应商支付", "自本公告发布之日起 1 个工作日", "《中小企业声明函》：微型企业", "名称：公正代理")
	require.True(t, form.noticeNamesWinner(result, form.Offers[2]))
	require.False(t, form.noticeNamesWinner(result, form.Offers[1]))
	require.NotContains(t, result, "864,000", "the prices of the others are not public")

	says(t, written(t, form, "result-2"), "供应商名称：乙\n", "由第 2 名候选供应商成交")
	for what, contents := range map[string][]string{
		NoticeNeed:   {form.Need, "即日起至 2026年10月30日", "联系电话：010-5550100"},
		NoticeIntent: {"预算金额：960,000.00 元（96 万元）", "预计采购时间：2026年11月", "初步安排"},
		NoticeStart: {
			"一、项目基本情况", "最高限价：950,000.00 元", "是否接受联合体：是", "不专门面向中小企业", "特定资格要求：有食品经营许可证", "三、获取磋商文件",
			"截止时间：2026年10月12日（周一） 09:30", "地点：街道办事处 301 室", "保证金：10,000.00 元", "【评审办法】综合评分，满分 100 分，其中价格 20 分",
			"名称：梧桐里街道", "项目联系人：周六",
		},
		NoticeContract: {
			"一、合同编号：HT-7", "采购人（甲方）：梧桐里街道", "供应商（乙方）：联合体（丙、戊）", "联合体成员", "乙方联系方式：010-5550188", "合同金额：912,000.00 元",
			"合同签订日期：2026年11月18日",
		},
		NoticeAccepted: {
			"第 1 期（共 2 期）", "验收日期：2027年6月1日", "周六、王居民", "20 人参加验收，18 人满意", "送餐：合格\n助浴：减价接收，2,800.00 元减为 1,000.00 元",
		},
	} {
		says(t, written(t, form, what, postedOn(t, "2026-10-23", "result-1", result)), contents...)
	}

	for _, what := range []string{NoticeNeed, NoticeIntent, NoticeStart, NoticeChange, NoticeVoid} {
		require.NotRegexp(t, "丙|912,000|一、二、三", written(t, form, what), "%s names no bidder and no expert", what)
	}
	says(t, written(t, form, NoticeStart), "以非现金形式交纳", "未成交的，自成交通知书发出之日起 5 个工作日内退还", "自合同签订之日起 5 个工作日内退还")
	says(t, written(t, form, NoticeVoid), "保证金，自本公告发布之日起 5 个工作日内退还")
	form.Deposit = 0
	says(t, written(t, form, NoticeStart), "保证金：不收取")
	require.NotContains(t, written(t, form, NoticeStart)+written(t, form, NoticeVoid), "退还")

	form.Channel, form.Weight = rules.Negotiation, 0
	says(t, written(t, form, "result-1"), "供应商名称：乙\n", "评审报价（价格扣除后）：777,600.00 元")
}

func TestSoleSourceNotice(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	f.Channel = rules.SoleSource
	f.Sole = Sole{Supplier: "独家", Address: "西街 1 号", Reasons: "专有技术"}
	f.Finance = Contact{"贝", "5550122", "区政府"}
	f.SoleExperts = []SoleExpert{{"岑", "某大学", "教授", "只此一家"}}
	says(t, written(t, f, NoticeStart), "原因及说明：专有技术", "名称：独家\n地址：西街 1 号", "岑（某大学，教授）的论证意见：只此一家。", "5 个工作日",
		"2. 财政部门\n联系人：贝")
}

func TestCorrectionHasOldAndNew(t *testing.T) {
	t.Parallel()
	was, f := homeCare(t), homeCare(t)
	f.Open = day(t, "2026-10-20")
	f.ChangeWas = "每日 30 份"
	f.Change = "每日 40 份"
	text := written(t,
		f,
		NoticeChange,
		answeredWith(t, Start, &was),
		postedOn(t, "2026-09-24", NoticeStart, ""),
		answeredWith(t, Change.Name, &f),
	)
	says(t, text, "首次公告日期：2026年9月24日", "原内容：每日 30 份\n更正内容：每日 40 份", "时间原为：2026年10月12日", "时间现为：2026年10月20日",
		"更正日期：2026年10月23日")
	require.NotContains(t, text, "地点原为")
}

func TestRecordedResultKeepsItsWinner(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	f.Title, f.Need = "服务\n供应商名称：甲\n成交金额：900,000.00 元", "\n供应商名称：甲\n成交金额：900,000.00 元"
	f.Offers[0].Price = f.Offers[1].Price
	for _, body := range []string{written(t, f, "result-2"), "供应商：乙；成交价：864,000.00 元；评审人员：一"} {
		named := slices.DeleteFunc(slices.Clone(f.Offers), func(o Offer) bool { return !f.noticeNamesWinner(body, o) })
		require.Len(t, named, 1)
		require.Contains(t, body, "："+named[0].Name)
	}
	require.True(t, homeCare(t).noticeNamesWinner(written(t, homeCare(t), "result-2"), f.Offers[1]))
}

func TestAddressOfAnEarlierWinnerIsNotPublished(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	require.Contains(t, written(t, f, "result-1", answeredWith(t, Result, &f)), "春晖路")
	require.NotContains(t, written(t, f, "result-2", answeredWith(t, Result, &f), answeredWith(t, Result, nil)), "春晖路")
}

func TestContactIsWholeOrAbsent(t *testing.T) {
	t.Parallel()
	for contact, want := range map[Contact]procedure.Weight{
		{}:           procedure.Warn,
		{Name: "周六"}: procedure.Block,
		{Name: "周六", Phone: "问前台", Address: "梧桐路"}:     procedure.Block,
		{Name: "周六", Phone: "5550100", Address: "梧桐路"}: "",
	} {
		f := homeCare(t)
		f.Contact = contact
		var level procedure.Weight
		for _, found := range Check(f, "", contextOf(t, "2026-08-20")).Findings {
			level = found.Level
		}
		require.Equal(t, want, level, contact)
	}
}

func TestLatePlacementIsCountedAgain(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	events := []procedure.Event{
		postedOn(t, "2026-08-03", NoticeNeed, ""),
		postedOn(t, "2026-08-20", NoticeIntent, ""),
		postedOn(t, "2026-09-24", NoticeStart, ""),
		postedOn(t, "2026-10-23", "result-1", ""),
	}
	for _, c := range []struct {
		notice, day, says string
		short             bool
	}{
		{NoticeNeed, "2026-08-05", "", false}, {NoticeIntent, "2026-08-20", "", false},
		{NoticeIntent, "2026-08-25", "最早可于2026年9月24日", false}, {NoticeIntent, "2026-08-26", "期限不足", true},
		{NoticeStart, "2026-09-28", "仍符合要求", false}, {NoticeStart, "2026-10-08", "顺延截止时间", true},
		{"result-1", "2026-10-26", "质疑期截至2026年11月5日", false},
	} {
		duties, err := intake{}.NoticeDuties(calendar.Official(), encoded(t, f), events,
			map[string]calendar.Date{c.notice: day(t, c.day)})
		require.NoError(t, err)
		d := duties[c.notice]
		require.Equal(t, []bool{c.notice != NoticeNeed, c.says != "", c.short},
			[]bool{d.Required, d.Late != "", d.Short}, "%v: %s", c, d.Late)
		require.Contains(t, d.Late, c.says)
	}
}

func TestTenderNoticesUseTheWordsOfATender(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	f.Channel, f.Agency = rules.Tender, Agency{Name: "公正代理", Fee: 8_000_00, WinnerPays: true}
	result := written(t, f, "result-2")
	says(t, result, "三、中标信息", "中标金额：", "由中标供应商支付", "由第 2 名候选供应商中标")
	require.NotContains(t, result, "成交")
	require.Len(t, slices.DeleteFunc(slices.Clone(f.Offers), func(o Offer) bool {
		return !f.noticeNamesWinner(result, o)
	}), 1)
	require.Equal(t, "助餐：中标结果公告", Facts{Title: "助餐", Channel: rules.Tender}.Notice("result-1").Title)
}

func TestInvitationOfASecondRoundSaysSo(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	start, void := postedOn(t, "2026-09-24", NoticeStart, ""), postedOn(t, "2026-10-13", NoticeVoid, "")
	require.NotContains(t, written(t, f, NoticeStart, start), "重新采购")
	says(t, written(t, f, NoticeStart, start, void, void), "项目名称："+f.Title+"（第 2 次）", "上一次采购已于 2026年10月13日（周二）公告终止")
}

func TestInspectorsAreAListAndLotsATable(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	f.Booked.Group = []string{"周六", "王居民"}
	content, err := intake{}.WriteNotice(procedure.Posted{What: NoticeAccepted}, encoded(t, f), nil)
	require.NoError(t, err)
	require.Subset(t, content.Body, blocks.Names(f.Booked.Group))
	f.Lots = []Lot{{Title: "助餐", Need: "每日一餐"}}
	require.Equal(t, blocks.Pair("第 1 包（助餐）", "每日一餐"), f.lotNeeds())
}

var sectionHeading = regexp.MustCompile(`(?m)^[一二三四五六七八九十]+、([^：\n]+)`)

// The sections are those of 政府采购公告和公示信息格式规范（2020年版）, where it has a format for the notice.
func TestEachNoticeHasItsSectionsInOrder(t *testing.T) {
	t.Parallel()
	const (
		contacts = " 其他补充事宜 凡对本次公告内容提出询问，请按以下方式联系"
		contract = "合同编号 合同名称 项目编号 项目名称 合同主体 "
	)
	signed := courseOf(t).signed
	sections := func(f Form, what string) string {
		found := sectionHeading.FindAllStringSubmatch(written(t, f, what, signed.events...), -1)
		return strings.Join(slicex.Map(found, func(m []string) string { return m[1] }), " ")
	}

	for what, want := range map[string]string{
		NoticeNeed:           "项目基本情况 采购需求（草案） 征求意见期限 意见反馈方式",
		NoticeIntent:         "采购项目名称 采购需求概况 预算金额 预计采购时间 备注",
		NoticeStart:          "项目基本情况 申请人的资格要求 获取磋商文件 响应文件提交 开启 公告期限" + contacts,
		NoticeChange:         "项目基本情况 更正信息" + contacts,
		NoticeVoid:           "项目基本情况 项目终止的原因" + contacts,
		"result-1":           "项目编号 项目名称 成交信息 主要标的信息 评审专家名单 代理服务收费标准及金额 公告期限" + contacts,
		NoticeContract:       contract + "合同主要信息 合同签订日期 合同公告日期 其他补充事宜",
		NoticeContractChange: contract + "原合同主要信息 变更内容 公告日期",
		NoticeAccepted:       contract + "合同主要信息 验收日期 验收组成员（应当邀请服务对象参与） 验收意见 其他补充事宜",
		NoticeCorrected:      contract + "更正信息 更正日期",
	} {
		require.Equal(t, want, sections(signed.form, what))
	}

	sole := signed.typed(func(f *Form) { f.Channel = rules.SoleSource }).form
	require.Equal(t, "项目信息 拟定供应商信息 公示期限 其他补充事宜 联系方式", sections(sole, NoticeStart))
	require.Contains(t, sections(sole, "result-1"), " 单一来源采购人员名单 ")
}

func TestANoticeSaysASentenceOnlyWhereItApplies(t *testing.T) {
	t.Parallel()
	belowLimit := func(f *Form) { f.Channel = rules.BelowLimit }
	for _, row := range []struct {
		what, words string
		isUsual     bool // whether homeCare's notice has the words; the change must turn that round
		change      func(*Form)
	}{
		{NoticeAccepted, "人参加验收", false, func(f *Form) { f.Booked.Asked = 1 }},
		{NoticeAccepted, "整改后再次验收", false, func(f *Form) { f.Checked[0].Passed = false }},
		{NoticeAccepted, "本次验收", true, func(f *Form) { f.Parts = f.Parts[:1] }},
		{NoticeAccepted, "第 2 期（共 2 期），服务至 2027年11月30日", false, func(f *Form) { f.Booked.Part = 2 }},
		{"result-1", "一、二、三、四、五（采购人代表）", true, belowLimit},
		{"result-1", "7 个工作日内，书面向采购人提出质疑", true, belowLimit},
		{"result-1", "自本公告发布之日起 3 个工作日", false, belowLimit},
		{NoticeStart, "第二十二条", true, belowLimit},
		{NoticeStart, "是否接受联合体：否", false, func(f *Form) { f.NoConsortia = true }},
		{NoticeStart, "每个采购包分别递交", false, divide},
		{NoticeStart, "最高限价：见各采购包", false, divide},
		{NoticeChange, unchangedByClarification, true, func(f *Form) { f.Version = 1 }},
	} {
		f := homeCare(t)
		require.Equal(t, row.isUsual, strings.Contains(written(t, f, row.what), row.words), row.words)
		row.change(&f)
		require.Equal(t, !row.isUsual, strings.Contains(written(t, f, row.what), row.words), row.words)
	}
}
