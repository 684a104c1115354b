package consent

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
)

// This file writes the public notices of a vote, such as those of the roll (the list of who may vote), the voting and
// the result. The preview and the published text both come from here.

// The codes of its notices (procedure.Posted.What).
const (
	NoticeRoll        = polls.NoticeRoll
	NoticeVote        = polls.NoticeVote
	NoticeProvisional = polls.NoticeProvisional
	NoticeResult      = polls.NoticeResult
	NoticeMeeting     = polls.NoticeMeeting
	NoticeAccounts    = polls.NoticeAccounts
	NoticeExtended    = "extended"  // 延长表决期公告
	NoticePostponed   = "postponed" // 表决推迟公告
	NoticeNewDays     = "new-days"  // 表决时间公告
	NoticeFrozen      = polls.NoticeFrozen
	NoticeProgress    = "progress" // 施工进展公开 or 工程中止公告
)

// noticeNames has the names of the notices whose code says what they are called.
var noticeNames = map[string]string{
	NoticeRoll: "清册公示", NoticeFrozen: "清册已确定", NoticeVote: "表决公告", NoticeProvisional: "初步统计结果",
	NoticeResult: "表决结果公告", NoticeMeeting: "居民会议决定公告", NoticeAccounts: "决算公告",
	polls.RulingNotice: "异议处理决定", NoticeExtended: "延长表决期公告",
	NoticePostponed: "表决推迟公告", NoticeNewDays: "表决时间公告",
}

// NoticeTitle returns the title of the notice with the code what.
func (f Facts) NoticeTitle(what string) string { return f.Title + "：" + noticeNames[what] }

// chapter is a part of a notice under its own heading.
type chapter struct{ title, text string }

// numberChapters numbers the parts of a notice as official documents do. Parts without text are left out.
func numberChapters(parts ...chapter) (body blocks.Body) {
	parts = slices.DeleteFunc(parts, func(p chapter) bool { return p.text == "" })
	for i, p := range parts {
		if i < len(parts)-1 {
			p.text += "\n" // the plain text has an empty line between chapters
		}
		body = blocks.Join(body, blocks.NumberedHeading(i+1, p.title), blocks.Text(p.text))
	}
	return body
}

// RollNotice returns the notice of a roll that is on display until a day (清册公示).
func (f Facts) RollNotice(r voting.RollHead, until calendar.Date) procedure.Posted {
	subjects := "单元、面积、业主或表决人"
	if f.IsResidentsVote() {
		subjects = "户、居民或表决人"
	}
	return procedure.Posted{
		What:       NoticeRoll,
		Title:      f.NoticeTitle(NoticeRoll),
		Signed:     f.Host,
		Until:      until.String(),
		Objections: until.String(),
	}.WithBody(numberChapters(
		chapter{
			"公示内容",
			fmt.Sprintf("清册第 %d 版已核定，现予公示：共 %d 张表决票，%s。按楼栋排列的名单随本公告张贴，姓名、证件号码和电话已隐去。",
				r.Version, r.Voters, r.Total.Text(f.Options.Counting)),
		},
		chapter{"公示期限", "公示至" + until.Long() + "24:00截止。" + f.describeRollChanges()},
		chapter{"异议提出方式", "对" + subjects + "有异议的，请在公示期内向组织者提出，由组织者在表决前复核并答复。"},
		chapter{"核对", "清册核对码（供监督核查用，居民无需记录）：" + r.Fingerprint + "。"},
	))
}

// VoteNotice returns the notice of a vote (表决公告). frozen is the day on which the roll was frozen, or zero while it
// is not. reveals is the text that warns voters of what the published result reveals.
func (f Facts) VoteNotice(d voting.Dates, frozen calendar.Date, reveals string) (procedure.Posted, error) {
	rule, err := f.Rule.Notice(f.Options.Counting)
	if err != nil {
		return procedure.Posted{}, err
	}

	effect := cmp.Or(strings.TrimSpace(f.Effect+"\n"+f.Cost),
		"实施内容、费用及资金来源，见随本公告张贴的方案、预算和费用分摊。")
	after := f.describeChoiceReaders(reveals) + "先公布初步统计结果，听取意见、答复异议后，再公布最终结果。"
	if f.Meeting {
		after += "事项涉及全体居民，表决通过后由居民会议或居民代表会议决定。"
	}

	return procedure.Posted{
		What:   NoticeVote,
		Title:  f.NoticeTitle(NoticeVote),
		Signed: f.Host,
		Until:  d.Notice.Day.String(),
	}.WithBody(numberChapters(
		chapter{"表决事项", f.Question + "\n提议人：" + f.ProposedBy() + "。"},
		chapter{"实施内容、费用及资金来源", effect},
		chapter{"表决时间", f.describeVotingPeriod(d)},
		chapter{"表决方式", f.describeVoters(frozen) + "\n" + f.describeVotingMethods()},
		chapter{"计票方式", rule},
		chapter{"结果公布方式", after})), nil
}

func (f Facts) describeVotingPeriod(d voting.Dates) string {
	followsRoll := f.Has(polls.NoticeFollowsRoll)
	if d.Voting == nil {
		then := "此后"
		if !followsRoll {
			then = "公告期满且清册公示期满、确定后，"
		}
		return "本公告于" + d.Notice.Day.Long() + "期满，" + then + "在" + f.Platform + "表决，起止时间以该平台公布的为准。"
	}

	text := describeDays(polls.VotingDaysOf(d)) + "。" + f.describeExtension()
	if !followsRoll {
		text += "清册须重新公示或未能如期确定的，表决推迟，表决天数不变，时间另行公告。"
	}
	return text
}

func describeDays(days voting.VotingDays) string {
	return days.First.Long() + " 00:00 至 " + days.Last.Long() + " 24:00"
}

// describeExtension says when and by how much the voting period is extended. It is empty if it is not.
func (f Facts) describeExtension() string {
	switch {
	case f.Extension == 0:
		return ""
	case f.Has(ExtensionIsNamedBriefly):
		return fmt.Sprintf("参与不足规定比例的，表决期延长一次，共 %d 日。", f.Extension)
	}
	return fmt.Sprintf("截止时%s的（%s），表决期延长一次，共 %d 日；延长期的最后一日为休息日的，顺延至下一个工作日。",
		polls.DescribeLowTurnout(f.Rule), f.describeReceivedPaper(), f.Extension)
}

// describeReceivedPaper says which paper ballots count towards the decision on an extension.
func (f Facts) describeReceivedPaper() string {
	const stated = "已交回而未录入的纸质票，按组织者截止前登记的张数一并计算"
	switch {
	case !f.CountsReceivedPaper:
		return "纸质票和入户票以截止时已录入的为准"
	case f.Options.Counting == rules.ByOwner:
		return stated + "，面积从低计"
	}
	return stated
}

// ExtensionGround says why a vote has been extended, for the notice of the extension.
func (f Facts) ExtensionGround() string {
	if f.Has(ExtensionIsNamedBriefly) {
		return "参与表决的人数或面积未达规定比例"
	}
	return "截止时" + polls.DescribeLowTurnout(f.Rule)
}

// AfterChangedRoll returns the notice of a vote with a first paragraph, which says that it replaces an earlier one
// because the roll is displayed again.
func AfterChangedRoll(notice procedure.Posted) procedure.Posted {
	const why = "因清册更正后重新公示，表决时间相应推迟。原表决公告载明的时间不再适用，以本公告为准。\n"
	return notice.WithBody(blocks.Text(why), notice.Blocks())
}

// PostponementNotice returns the notice that voting cannot begin on its first day, because the roll is not frozen.
func (f Facts) PostponementNotice(first calendar.Date) procedure.Posted {
	return procedure.Posted{
		What:   NoticePostponed,
		Title:  f.NoticeTitle(NoticePostponed),
		Signed: f.Host,
		Text:   "表决原定" + first.Long() + "开始，因清册尚未确定而推迟。表决时间另行公告，表决天数不变。",
	}
}

// NewDaysNotice returns the notice of the days of a postponed vote.
func (f Facts) NewDaysNotice(days voting.VotingDays) procedure.Posted {
	return procedure.Posted{
		What:   NoticeNewDays,
		Title:  f.NoticeTitle(NoticeNewDays),
		Signed: f.Host,
		Until:  days.Last.String(),
		Text:   "清册已确定，表决时间改为" + describeDays(days) + "。表决公告的其他内容不变。",
	}
}

// describeVoters says whose votes count: those of the people who were on the roll on the day on which it was frozen.
func (f Facts) describeVoters(frozen calendar.Date) string {
	when := "清册公示期满、答复异议后确定清册。由"
	if !frozen.IsZero() {
		when = "由" + frozen.Long()
	}
	if f.IsResidentsVote() {
		return when + "清册确定时在册的居民（户）表决，此后迁入、迁出的，清册不再变更。"
	}
	return when + "清册确定时在册的业主表决，此后房屋转让的，清册不再变更。"
}

// These sentences tell voters which ballot counts if they vote both on the web and on paper.
const (
	paperBeforeWeb = "已在网上表决又交纸质票的，以签名的纸质票为准。"
	webBeforePaper = "已在网上表决又交纸质票的，以网上的为准，本人签字确认以纸质票为准的除外。"
)

func (f Facts) describeVotingMethods() string {
	if f.Platform != "" {
		return "本次表决在" + f.Platform + "进行，结果以该平台出具的为准。"
	}

	lines := []string{
		"印有投票码的表决通知信将送达住处，请任选一种方式表决：",
		"1. 用手机扫描信上的二维码，或打开信上的网址并输入投票码；",
		"2. 填写纸质表决票，交给组织者；",
		"3. 不便自行表决的，可请工作人员携表决票上门。",
	}

	if f.EntryDays > 0 {
		entry := fmt.Sprintf(
			"纸质票和入户票须在截止前交回。按时交回的表决票由两名工作人员在截止后 %d 日内录入（截止当日及次日不计入期限），录入完毕后开票；"+
				"截止后录入的张数随结果公布。",
			f.EntryDays,
		)
		if f.Has(polls.CodeIsEnough) {
			entry += webBeforePaper
		}
		lines = append(lines, entry)
	}

	if f.Revisable {
		lines = append(lines, "网上表决截止前可更改，以最后一次为准。")
	} else {
		lines = append(lines, "网上表决提交后不可更改。")
	}
	if !f.Has(polls.CodeIsEnough) {
		lines = append(lines, paperBeforeWeb)
	}
	if !f.Has(polls.SpoiledBallotIsSetAside) {
		lines = append(lines, polls.SpoiledRuleText)
	}
	if f.Proxies > 0 {
		lines = append(lines, fmt.Sprintf("可书面委托他人表决，一人最多代 %d 票。", f.Proxies))
	} else {
		lines = append(lines, "本次表决不接受委托。")
	}
	if !f.IsResidentsVote() {
		lines = append(lines, "表决票无法送达的，在小区内公告（业主大会和业主委员会指导规则第二十二条）。")
	}

	return strings.Join(lines, "\n")
}

// describeChoiceReaders returns a paragraph on who can read a voter's choice and when, followed by the warning text
// reveals. An empty reveals selects the legacy wording, for replay. On an official platform, or with unsealed ballots,
// it returns only reveals.
func (f Facts) describeChoiceReaders(reveals string) string {
	if !f.Sealed || f.Platform != "" {
		return reveals
	}

	readers := polls.NameChoiceReaders(f.Version)
	before := "表决截止前，不公布各选项的票数，组织者和其他工作人员也无法查询各户的表决意见；纸质票和入户票仅经手录入的人员可见。"
	switch {
	case reveals == "" && f.Hidden:
		return before + formerReadBy
	case reveals == "":
		return formerReadEarly + formerReadBy
	case f.Hidden && f.EntryDays > 0:
		return before + "开票后，" + readers + "可查看各户的表决意见，用于核对。\n" + reveals + "\n"
	case f.Hidden:
		return before + "截止后，" + readers + "可查看各户的表决意见，用于核对。\n" + reveals + "\n"
	}

	return "表决期间及截止后，" + readers + "均可随时查看各选项的票数和各户的表决意见。\n" + reveals + "\n"
}

// ProvisionalResultNotice returns the notice of the provisional result (初步统计结果). until is the last
// day for objections.
func (f Facts) ProvisionalResultNotice(tally, until string) procedure.Posted {
	return procedure.Posted{
		What:       NoticeProvisional,
		Title:      f.NoticeTitle(NoticeProvisional),
		Signed:     f.Host,
		Until:      until,
		Objections: until,
	}.WithBody(numberChapters(
		chapter{"表决事项", f.Question},
		chapter{"初步统计结果", tally},
		chapter{"异议提出方式", f.describeResultObjections(until)},
	))
}

// describeResultObjections says to whom an objection to the result is made, up to the day until.
func (f Facts) describeResultObjections(until string) string {
	last, _ := calendar.ParseDate(until) // it is empty only if the case is over, and then nothing is published
	return "对结果有异议的，请在" + last.Long() + " 24:00以前向" + cmp.Or(f.Host, "组织者") + "提出。"
}

// ResultNotice returns the notice of the final result. tally is the result as text, and until the last
// day of the display.
func (f Facts) ResultNotice(tally, until string) procedure.Posted {
	remedy := "业主认为决定侵害其合法权益的，可以自知道之日起一年内请求人民法院撤销（民法典第二百八十条）。"
	if f.IsResidentsVote() {
		remedy = "决定违反法律、法规的，区、街道可以责令改正（城市居民委员会组织法（2025年修订）第三十一条）。"
	}
	return procedure.Posted{
		What:   NoticeResult,
		Title:  f.NoticeTitle(NoticeResult),
		Signed: f.Host,
		Until:  until,
	}.WithBody(numberChapters(
		chapter{"表决事项", f.Question},
		chapter{"表决结果", tally},
		chapter{"救济途径", remedy},
	))
}
