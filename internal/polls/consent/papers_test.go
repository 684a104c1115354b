package consent

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
)

func figures(t *testing.T) map[string]int64 {
	t.Helper()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)
	figs := map[string]int64{}
	for key, f := range pack.Figures {
		figs[key] = f.Value
	}
	return figs
}

// The notice names the days on which people vote: from the end of the notice, for thirty days, both
// ends as people say them.
func TestNoticePaper(t *testing.T) {
	t.Parallel()
	form := good()
	form.Effect = "更换外墙保温。"
	form.Extension = 10
	form.Revisable = true
	form.Cost = "60 万元，从维修资金列支。"
	facts, err := form.Facts(procedure.Actor{Unit: "0103", Role: procedure.OwnersCommittee}, 3)
	require.NoError(t, err)
	facts.Host = form.HostName("听雨社区", facts.Organiser)
	periods, err := facts.Schedule(figures(t))
	require.NoError(t, err)
	dates, err := periods.From(calendar.Official(), time.Date(2026, 9, 23, 11, 0, 0, 0, calendar.Zone))
	require.NoError(t, err)

	p, err := facts.VoteNotice(dates, calendar.DateOf(dates.Notice.Due).AddDays(-16), "")
	require.NoError(t, err)
	require.Equal(t, form.Estate+"业主委员会", p.Signed)
	require.Equal(t, "2026-10-08", p.Until)
	for _, says := range []string{
		"一、表决事项\n是否同意？", "二、实施内容、费用及资金来源\n" + form.Effect + "\n" + form.Cost,
		"三、表决时间\n2026年10月9日（周五） 00:00 至 2026年11月9日（周一） 24:00。截止时参与表决未达到规定比例的", "表决期延长一次，共 10 日；",
		"四、表决方式\n由2026年9月23日（周三）清册确定时在册的业主表决", "表决通知信", "一人最多代 3 票", "五、计票方式", "3/4",
	} {
		require.Contains(t, p.Text, says)
	}

	facts.Platform = "省级业主电子表决系统"
	periods, err = facts.Schedule(figures(t))
	require.NoError(t, err)
	dates, err = periods.From(calendar.Official(), time.Date(2026, 9, 23, 11, 0, 0, 0, calendar.Zone))
	require.NoError(t, err)
	require.Nil(t, dates.Voting, "the platform sets the days")

	p, err = facts.VoteNotice(dates, calendar.DateOf(dates.Notice.Due).AddDays(-16), "")
	require.NoError(t, err)
	require.Contains(t, p.Text, "确定后，在省级业主电子表决系统表决")
	require.NotContains(t, p.Text, "表决通知信")
}

// A preview names the answer that publishes its notice, and the last day of the display.
func TestPaper_OfEachStage(t *testing.T) {
	t.Parallel()
	facts, err := good().Facts(procedure.Actor{Role: procedure.OwnersCommittee}, 3)
	require.NoError(t, err)
	filed := procedure.Filing{Figures: figures(t)}
	filed.Facts, err = json.Marshal(facts)
	require.NoError(t, err)

	on := hook.NoticeInputs{
		Now:      day("2026-11-02").Start(),
		Calendar: calendar.Official(),
		Roll:     &voting.RollHead{},
		Tally:    "通过",
	}
	for stage, want := range map[string][]any{
		Roll.Name:           {procedure.Publish, NoticeRoll, "2026-11-17"},
		RollObjections.Name: {Renew, NoticeRoll, "2026-11-17"},
		Scheme.Name:         {procedure.Submit, NoticeVote, "2026-11-17"},
		Witnessing.Name:     {procedure.Agree, NoticeProvisional, "2026-11-09"},
		Settle.Name:         {procedure.Submit, NoticeResult, "2026-12-02"},
	} {
		paper, answer, err := intake{}.PreviewNotice(filed, stage, on, "")
		require.NoError(t, err)
		require.Equal(t, want, []any{answer, paper.What, paper.Until}, stage)
	}
}

// oneHolder gives every seat to one community.
type oneHolder struct{}

func (oneHolder) Holders(context.Context, procedure.HolderQuery) ([]procedure.Holder, error) {
	return []procedure.Holder{{UnitName: "社区"}}, nil
}

// Owners get 15 days' notice and residents 7; both have 7 days to object to the count. A period never
// ends on a day off.
func TestPlan_WhoActsUntilWhen(t *testing.T) {
	t.Parallel()
	const display = "在小区公示，接受异议"
	const beside = "与清册同时公示"
	const anyDays = "；发布公告时可另选日期，如 7 日"
	today := versions.Latest()
	for form, want := range map[Form][]string{
		{Version: today, LegalKind: Owners278}: {
			"社区 09-14",
			display + " 09-29",
			beside + " 09-29",
			organiserTitle + " 09-30",
			"全体业主" + anyDays + " 10-30",
			"社区 11-03",
			display + " 11-10",
			"社区 11-16",
		},
		{Version: today, LegalKind: Resident}: {
			"社区 09-14",
			display + " 09-21",
			beside + " 09-21",
			organiserTitle + " 09-22",
			"居民（户）" + anyDays + " 10-22",
			"社区 10-26",
			display + " 11-02",
			"社区 11-06",
		},
		{Version: 2, LegalKind: Owners278}: { // its notice follows the roll
			"社区 09-14",
			display + " 09-29",
			"在小区公示 10-15",
			"全体业主 11-16",
			"社区 11-20",
			display + " 11-27",
			"社区 12-01",
		},
	} {
		table := schedule.Timetable{Seats: oneHolder{}, Calendar: calendar.Official(), Figures: figures(t)}
		steps, err := planVote(t.Context(), table, form, day("2026-09-07").Start(), false)
		require.NoError(t, err)
		var got []string
		for _, s := range steps {
			got = append(got, s.Who[0]+" "+s.DueDay[len("2026-"):])
		}
		require.Equal(t, want, got, form.LegalKind)
	}
}

// n days after the last day, which is over at 24:00; a day off moves the end to the next working day.
func TestExtended(t *testing.T) {
	t.Parallel()
	closes := time.Date(2026, 12, 3, 0, 0, 0, 0, calendar.Zone) // 12-02, 24:00
	for days, last := range map[int]string{1: "2026-12-03", 2: "2026-12-04", 3: "2026-12-07", 15: "2026-12-17"} {
		d, err := voting.ExtendedDeadline(calendar.Official(), closes, days)
		require.NoError(t, err)
		require.Equal(t, last, d.Day.String(), days)
	}
}

func TestNoticesAreSignedByTheCommitteeOfTheEstate(t *testing.T) {
	t.Parallel()
	for estate, want := range map[string]string{
		"柳岸花园": "柳岸花园", " 柳岸花园 3号楼2单元": "柳岸花园", "柳岸花园三期A栋": "柳岸花园三期", "柳岸花园1-3号楼": "柳岸花园",
		"三里河一区": "三里河一区", "学院路8号院5#": "学院路8号院", "柳岸花园第三单元": "柳岸花园",
	} {
		require.Equal(t, want+"业主委员会", Form{Estate: estate}.HostName("柳岸社区", procedure.OwnersCommittee))
	}
	require.Equal(t, "柳岸社区居民委员会", Form{Estate: "柳岸花园"}.HostName("柳岸社区", procedure.CommunityDirector))
	require.Equal(t, "柳岸物管会", Form{Estate: "柳岸花园", Host: "柳岸物管会"}.HostName("柳岸社区", procedure.OwnersCommittee))
}

func TestTheProvisionalResultNamesTheLastDayForQueries(t *testing.T) {
	t.Parallel()
	notice := Facts{Host: "柳岸花园业主委员会"}.ProvisionalResultNotice("通过", "2026-11-16")
	require.Contains(t, notice.Text, "请在2026年11月16日（周一） 24:00以前向柳岸花园业主委员会提出")
}

func goodFacts(t *testing.T) Facts {
	t.Helper()
	facts, err := good().Facts(procedure.Actor{Role: procedure.OwnersCommittee}, 3)
	require.NoError(t, err)
	return facts
}

func TestChaptersWithoutTextGetNoNumber(t *testing.T) {
	t.Parallel()
	body := numberChapters(chapter{"甲", "第一段"}, chapter{"乙", ""}, chapter{"丙", "第二段"})
	require.Equal(t, "一、甲\n第一段\n\n二、丙\n第二段", body.String())
}

func TestTheNoticeOfARollHasItsTotalsAndItsLastDay(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		kind            string
		counting        rules.Counting
		total, subjects string
	}{
		{Owners278, rules.ByOwner, "87 人、专有部分面积 8,000.00 平方米", "单元、面积、业主或表决人"},
		{Resident, rules.ByHousehold, "87 户", "户、居民或表决人"},
	} {
		facts := Facts{LegalKind: c.kind, Options: rules.RollOptions{Counting: c.counting}}
		roll := voting.RollHead{
			Version:     2,
			Voters:      87,
			Total:       rules.Weight{Heads: 87, Area: 8000_00},
			Fingerprint: "ab12",
		}
		notice := facts.RollNotice(roll, day("2026-11-17"))
		require.Equal(t, "2026-11-17", notice.Objections)
		require.Equal(t, "一、公示内容\n清册第 2 版已核定，现予公示：共 87 张表决票，"+c.total+"。按楼栋排列的名单随本公告张贴，姓名、证件号码和电话已隐去。\n\n"+
			"二、公示期限\n公示至2026年11月17日（周二）24:00截止。清册有更正的，从更正之日起重新公示。\n\n"+
			"三、异议提出方式\n对"+c.subjects+"有异议的，请在公示期内向组织者提出，由组织者在表决前复核并答复。\n\n"+
			"四、核对\n清册核对码（供监督核查用，居民无需记录）：ab12。", notice.Text)
	}
}

func TestEachSettingAddsItsSentenceToTheNoticeOfAVote(t *testing.T) {
	t.Parallel()
	dates := voting.Dates{
		Notice: calendar.Deadline{Day: day("2026-11-17"), Due: day("2026-11-17").End()},
		Voting: &calendar.Deadline{Day: day("2026-12-17")},
	}

	text := func(facts Facts) string {
		notice, err := facts.VoteNotice(dates, day("2026-11-02"), "公布票数。")
		require.NoError(t, err)
		return notice.Text
	}
	for _, c := range []struct {
		change      func(*Facts)
		adds, drops string
	}{
		{func(f *Facts) { f.Extension = 1 }, "表决期延长一次，共 1 日；", "24:00。清册须重新公示"},
		{func(f *Facts) { f.Extension = 1 }, "以截止时已录入的为准", "24:00。清册须重新公示"},
		{func(f *Facts) { f.Extension, f.CountsReceivedPaper = 1, true }, "登记的张数一并计算，面积从低计", ""},
		{func(f *Facts) { f.Version, f.Extension = 2, 1 }, "参与不足规定比例的，表决期延长一次，共 1 日。", "按弃权计，计入参与表决"},
		{func(f *Facts) { f.Version, f.EntryDays = 1, 3 }, webBeforePaper, paperBeforeWeb},
		{func(f *Facts) { f.EntryDays = 3 }, "由两名工作人员在截止后 3 日内录入", "携表决票上门。\n网上表决"},
		{func(f *Facts) { f.Revisable = true }, "网上表决截止前可更改，以最后一次为准。", "网上表决提交后不可更改。"},
		{func(f *Facts) { f.Proxies = 0 }, "本次表决不接受委托。", "可书面委托他人表决，一人最多代 3 票。"},
		{func(f *Facts) { f.Meeting = true }, "再公布最终结果。事项涉及全体居民，表决通过后由居民会议或居民代表会议决定。", ""},
		{func(f *Facts) { f.Cost = "60 万元" }, "资金来源\n60 万元\n", "见随本公告张贴的方案、预算和费用分摊。"},
		{func(f *Facts) { f.LegalKind = Resident }, "由2026年11月2日（周一）清册确定时在册的居民（户）表决", "表决票无法送达的，在小区内公告"},
	} {
		facts := goodFacts(t)
		before := text(facts)
		c.change(&facts)
		require.NotContains(t, before, c.adds)
		require.Contains(t, text(facts), c.adds)
		if c.drops != "" {
			require.Contains(t, before, c.drops)
			require.NotContains(t, text(facts), c.drops)
		}
	}
}

func TestTheNoticeSaysWhoReadsAChoiceAndWhen(t *testing.T) {
	t.Parallel()
	const secret = "表决截止前，不公布各选项的票数，组织者和其他工作人员也无法查询各户的表决意见；纸质票和入户票仅经手录入的人员可见。"
	const readers = "社区书记和主任、业委会、监票人、街道和审计"
	const checked = readers + "可查看各户的表决意见，用于核对。\n提示\n"
	const open = "表决期间及截止后，" + readers + "均可随时查看各选项的票数和各户的表决意见。\n提示\n"
	for name, c := range map[string]struct {
		facts         Facts
		reveals, want string
	}{
		"hidden":                 {Facts{Sealed: true, Hidden: true}, "提示", secret + "截止后，" + checked},
		"hidden with late entry": {Facts{Sealed: true, Hidden: true, EntryDays: 3}, "提示", secret + "开票后，" + checked},
		"open":                   {Facts{Sealed: true}, "提示", open},
		"open with late entry":   {Facts{Sealed: true, EntryDays: 3}, "提示", open},
		"on a platform":          {Facts{Sealed: true, Hidden: true, Platform: "省平台"}, "提示", "提示"},
		"not sealed":             {Facts{Hidden: true}, "提示", "提示"},
		"former, hidden":         {Facts{Sealed: true, Hidden: true}, "", secret + formerReadBy},
		"former, open":           {Facts{Sealed: true}, "", formerReadEarly + formerReadBy},
	} {
		require.Equal(t, c.want, c.facts.describeChoiceReaders(c.reveals), name)
	}

	today := Facts{Version: versions.Latest(), Sealed: true}
	require.Contains(t, today.describeChoiceReaders("提示"), "监票人、街道社区办和审计")
}

func TestTheFinalResultNamesTheRemedyOfItsLaw(t *testing.T) {
	t.Parallel()
	for kind, remedy := range map[string]string{
		Owners278: "业主认为决定侵害其合法权益的，可以自知道之日起一年内请求人民法院撤销（民法典第二百八十条）。",
		Resident:  "决定违反法律、法规的，区、街道可以责令改正（城市居民委员会组织法（2025年修订）第三十一条）。",
	} {
		notice := Facts{LegalKind: kind, Question: "是否同意？"}.ResultNotice("通过。", "2026-12-02")
		require.Equal(t, "一、表决事项\n是否同意？\n\n二、表决结果\n通过。\n\n三、救济途径\n"+remedy, notice.Text)
	}
}

func TestAStageWithoutItsRollOrItsTallyHasNoPreview(t *testing.T) {
	t.Parallel()
	filed := procedure.Filing{Figures: figures(t), Facts: encode(t, goodFacts(t))}
	empty := hook.NoticeInputs{Now: day("2026-11-02").Start(), Calendar: calendar.Official()}
	full := empty
	full.Roll, full.Tally = &voting.RollHead{}, "通过"
	for stage, on := range map[string]hook.NoticeInputs{
		Roll.Name: empty, RollObjections.Name: empty, Witnessing.Name: empty, Settle.Name: empty, Count.Name: full,
	} {
		paper, answer, err := Hooks(nil).Paper(filed, stage, on, "")
		require.NoError(t, err, stage)
		require.Nil(t, paper, stage)
		require.Empty(t, answer, stage)
	}
}

func TestThePreviewOfAVoteHasTheDaysThatTheOrganiserHasChosen(t *testing.T) {
	t.Parallel()
	filed := procedure.Filing{Figures: figures(t), Facts: encode(t, goodFacts(t))}
	on := hook.NoticeInputs{
		Now:      day("2026-11-02").Start(),
		Calendar: calendar.Official(),
		Days:     voting.VotingDays{First: day("2026-11-20"), Last: day("2026-12-04")},
	}
	paper, _, err := Hooks(nil).Paper(filed, Scheme.Name, on, "")
	require.NoError(t, err)
	require.Contains(t, paper.Text, "2026年11月20日（周五） 00:00 至 2026年12月4日（周五） 24:00。")
}
