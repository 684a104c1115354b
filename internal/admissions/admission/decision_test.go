package admission

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestAStruckDemandWithAnUnchangedTextIsWarnedOf(t *testing.T) {
	t.Parallel()
	reviewed := Form{Content: "入户摸排，每月考核排名", Demands: Demands{Ledger: true, Appraisal: true}}
	require.Empty(t, checkRemovedDemands(reviewed, reviewed))

	decided := reviewed
	decided.Demands.Appraisal = false
	findings := checkRemovedDemands(decided, reviewed)
	require.Len(t, findings, 1)
	require.Equal(t, procedure.Warn, findings[0].Level)
	require.Contains(t, findings[0].Message, "已取消考核排名，")

	decided.Content = "入户摸排"
	require.Empty(t, checkRemovedDemands(decided, reviewed))
}

func TestTheMeetingIsWarnedWhenItWidensTheScope(t *testing.T) {
	t.Parallel()
	const longer = "warn admission.longer end 起止日期超出申请范围，超出部分未听取街道和社区意见"
	longTerm := func(f *Form) { f.Term, f.End = LongTerm, calendar.Date{} }
	for name, thisCase := range map[string]formCase{
		"as applied":     {func(*Form) {}, ""},
		"a day earlier":  {func(f *Form) { f.Start = day("2026-12-13") }, longer},
		"a day longer":   {func(f *Form) { f.End = day("2027-01-01") }, longer},
		"without an end": {longTerm, longer},
		"no start":       {func(f *Form) { f.Start = calendar.Date{} }, "block form.start_missing start 请填写开始日期"},
		"a far end": {
			func(f *Form) { f.End = day("2037-01-01") },
			"block form.date_far end 结束日期过晚，最迟为 2036 年 12 月 31 日；无结束日期的请选择长期",
		},
		"from today": {func(f *Form) { f.Start = day(today) }, longer},
		"until today": {
			func(f *Form) { f.Start, f.End = day("2026-11-01"), day(today) },
			"warn admission.start_past start 开始日期2026年11月1日（周日）已过：各社区在事项公布并接收任务后开始执行\n" + longer,
		},
		"until yesterday": {
			func(f *Form) { f.Start, f.End = day("2026-10-26"), day("2026-11-01") },
			"block admission.expired end 结束日期2026年11月1日（周日）已过。仍需开展的，请重新确定起止日期",
		},
		"no community": {
			func(f *Form) { f.Communities = nil },
			"block form.communities communities 请至少保留一个社区；如全部不予准入，请选择「不予准入」",
		},
		"a community twice": {
			func(f *Form) { f.Communities = []string{"0101", "0101"} },
			"block form.community_twice communities 社区 0101 重复",
		},
		"another community": {
			func(f *Form) { f.Communities = []string{"0201"} },
			"warn admission.not_heard communities 新增的 1 个社区尚未听取意见。提交后系统通知其填报意见：同意或到期未反馈的，转入公布；不同意的，由联席会议重新审定",
		},
		"more work": {
			func(f *Form) { f.PersonDays = 6 },
			"warn admission.more_work person_days 工作量超过申请的 5 人·天，超出部分未听取社区意见，请核对经费是否相应增加",
		},
		"no funds": {func(f *Form) { f.Fen = 0 }, "warn admission.unfunded fen 本事项无经费，不设拨付环节。请核对是否符合费随事转的要求"},
		"a demand": {
			func(f *Form) { f.Demands.Plaque = true },
			"warn admission.demand demands.plaque 本事项仍要求社区挂牌。如不予准许，请取消该项，并核对「社区工作内容」",
		},
		"no content": {func(f *Form) { f.Content = "" }, "block form.required content 请填写社区工作内容"},
		"no payer":   {func(f *Form) { f.Payer = "" }, "block form.required payer 请填写经费承担"},
		"a long text": {
			func(f *Form) { f.Systems = strings.Repeat("表", 4001) },
			"block form.too_long systems 台账与系统最多 4000 字，当前 4001 字",
		},
		"a final report":  {func(f *Form) { f.Reports = FinalReport }, ""},
		"unknown reports": {func(f *Form) { f.Reports = "weekly" }, "block form.reports reports 请选择无需报送、结束时报送一次或每月报送"},
		"a final report without an end": {
			func(f *Form) {
				f.Term = LongTerm
				f.End = calendar.Date{}
				f.Reports = FinalReport
			},
			longer + "\nblock admission.no_end reports 长期事项无结束日期，请选择无需报送或每月报送",
		},
	} {
		requireObjections(t, thisCase.want,
			CheckDecision(changed(thisCase.change), application().Facts(""), day(today)), name)
	}

	require.Empty(t, objections(CheckDecision(application(), changed(longTerm).Facts(""), day(today))),
		"long-term work gets an end")
}

func TestTheMeetingIsToldHowManyCommunitiesItLeavesOut(t *testing.T) {
	t.Parallel()
	var ch checker
	ch.checkDecidedCommunities(application(), application().Facts(""))
	require.Empty(t, ch.Findings)
	ch.checkDecidedCommunities(Form{Communities: []string{"0102"}}, application().Facts(""))
	require.Equal(t, []string{"准入 1 个社区。申请中的其余 1 个社区未获准入，将在公布时告知"}, notes(ch.Findings))
}

// atTheMeeting returns a district in which f waits for the joint meeting, and the filer who answers for it.
func atTheMeeting(f Form) (records, procedure.Filer) {
	started := event(procedure.CaseStarted, procedure.Started{Filing: procedure.Filing{Facts: encode(f.Facts(""))}})
	r := records{cases: []procedure.Filed{filed("ZR-1", procedure.Running, f)}, events: []procedure.Event{started}}
	return r, procedure.Filer{Case: "ZR-1", Stage: Decision.Name}
}

func TestTheMeetingMayNameTheSuccessorOfAMergedCommunity(t *testing.T) {
	t.Parallel()
	r, meeting := atTheMeeting(application())
	successor := encode(changed(func(f *Form) { f.Communities = []string{"0101", "0201"} }))
	require.Equal(t, []string{"admission.not_heard"}, codes(r.check(t, successor, meeting).Findings))
	r.merged = map[string]string{"0102": "0201"}
	require.Empty(t, codes(r.check(t, successor, meeting).Findings))
	require.Equal(t, []string{"每社区 1,200.00 元，合计 2,400.00 元"},
		notes(r.check(t, encode(application()), meeting).Findings), "nobody is left out")
}

func TestADecisionWithoutReportsGetsTheProposedOnes(t *testing.T) {
	t.Parallel()
	longTerm := changed(func(f *Form) { f.Term, f.End = LongTerm, calendar.Date{} })
	for name, row := range map[string]struct {
		decided       Form
		earlier, want Reports
	}{
		"temporary work":             {decided: application(), want: FinalReport},
		"long-term work":             {decided: longTerm, want: NoReports},
		"a second decision":          {decided: application(), earlier: MonthlyReports, want: MonthlyReports},
		"one that takes the end off": {decided: longTerm, earlier: FinalReport, want: NoReports},
	} {
		r, meeting := atTheMeeting(changed(func(f *Form) { f.Reports = row.earlier }))
		check := r.check(t, encode(row.decided), meeting)
		require.Equal(t, map[string]any{"reports": row.want}, check.Proposed, name)
		require.Equal(t, check.Proposed, check.Derived, name)
	}

	r, meeting := atTheMeeting(application())
	require.Nil(t, r.check(t, encode(changed(func(f *Form) { f.Reports = NoReports })), meeting).Derived)
}

func TestACorrectionOfADecisionChoosesNoReports(t *testing.T) {
	t.Parallel()
	r, meeting := atTheMeeting(application())
	correcting := procedure.Past{Case: meeting.Case}.Context(t.Context())

	check, err := Intake(r).Check(correcting, encode(application()), meeting, day(today).Start())

	require.NoError(t, err)
	require.Nil(t, check.Derived)
	require.Equal(t, []string{"form.reports"}, codes(check.Findings))
}

func TestADecisionDropsNeitherMoneyNorWorkloadByOmission(t *testing.T) {
	t.Parallel()
	r, meeting := atTheMeeting(application())
	require.Contains(t, objections(r.check(t, without(t, application(), "fen"), meeting).Findings), fundsRequired)
	require.Equal(t, []string{"form.person_days"},
		codes(r.check(t, without(t, application(), "person_days"), meeting).Findings))

	r, meeting = atTheMeeting(changed(func(f *Form) { f.Fen = 0 }))
	require.Equal(t, []string{"admission.unfunded"},
		codes(r.check(t, without(t, application(), "fen"), meeting).Findings), "there is no money to drop")
}

func TestTheMeetingMayNotAddWorkOfTheNegativeList(t *testing.T) {
	t.Parallel()
	const blocked = "block admission.negative_list content 修改后的内容涉及负面清单「招商引资」。如需注明社区不得承担的事项，请写在意见中"
	for name, c := range map[string]struct {
		reviewed, decided, want string
		isUrgent                bool
	}{
		"the work itself": {reviewed: "带路", decided: "开展招商引资工作", want: blocked},
		"in an emergency": {reviewed: "带路", decided: "走访招商引资企业", isUrgent: true, want: blocked},
		"only its words": {
			reviewed: "带路",
			decided:  "走访招商引资企业",
			want:     "warn admission.negative_mentioned content 联席会议修改后的内容涉及负面清单「招商引资」，该项工作不得交由社区办理。不属于负面清单的理由须写在审定意见中",
		},
		"mentioned before":  {reviewed: "走访招商引资企业", decided: "只走访招商引资企业一次", want: ""},
		"other listed work": {reviewed: "带路", decided: "流动人口登记", want: ""},
	} {
		r, meeting := atTheMeeting(changed(func(f *Form) { f.Content, f.Urgent = c.reviewed, c.isUrgent }))
		r.items = []procedure.ListItem{
			{No: "7", Title: "招商引资", Kind: "negative", Keywords: []string{"招商引资"}},
			{No: "8", Title: "流动人口登记", Kind: "assist"},
		}
		requireObjections(t, c.want,
			r.check(t, encode(changed(func(f *Form) { f.Content = c.decided })), meeting).Findings, name)
	}
}

func TestAReportThatTheMeetingHasOrderedStaysDue(t *testing.T) {
	t.Parallel()
	chosen := ChosenProgress(Progress)
	require.Equal(t, procedure.Duty, chosen.Silence)
	require.Contains(t, chosen.Basis.Text, "按联席会议的决定")
}

func TestPassedDaysAreOutdatedOnceTheWorkHasExpired(t *testing.T) {
	t.Parallel()
	begun := changed(func(f *Form) { f.Start = day(today).AddDays(-9) })
	expired := begun
	expired.End = day(today).AddDays(-1)

	supplementing := clerk()
	supplementing.Case = "ZR-1"
	require.Empty(t, records{}.check(t, encode(application()), supplementing).Outdated)
	require.Empty(t, records{}.check(t, encode(begun), supplementing).Outdated)
	require.Equal(t, []string{"end"}, records{}.check(t, encode(expired), supplementing).Outdated)

	r, meeting := atTheMeeting(begun)
	require.Empty(t, r.check(t, encode(begun), meeting).Outdated)
	r, meeting = atTheMeeting(expired)
	require.Equal(t, []string{"start", "end"}, r.check(t, encode(expired), meeting).Outdated)
}
