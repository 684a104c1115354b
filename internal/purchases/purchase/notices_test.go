package purchase

import (
	"cmp"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func TestNoticeVoidsTheEarlierResult(t *testing.T) {
	t.Parallel()
	form, err := json.Marshal(homeCare(t))
	require.NoError(t, err)
	at := day(t, "2026-10-23").Start()
	posted := func(what string) procedure.Event {
		return procedure.NewEvent(procedure.NoticePosted, at, procedure.SystemEngine, "", procedure.Posted{What: what})
	}
	signed := procedure.NewEvent(procedure.StageLeft, at, procedure.SystemEngine, "",
		procedure.Left{Stage: Signed, Answer: procedure.Submit})

	says := func(what string, before ...procedure.Event) string {
		text, err := intake{}.WriteNotice(procedure.Posted{What: what}, form, before)
		require.NoError(t, err)
		return text.Body.String()
	}

	first := posted("result-1")
	require.Contains(t, says("result-2", first), "2026年10月23日（周五）公告的采购结果作废。")
	require.Contains(t, says(NoticeVoid, first, signed), "2026年10月23日（周五）公告的采购结果作废，据此签订的合同已撤销。")
	require.NotContains(t, says(NoticeVoid), "作废")
	require.NotContains(t, says("result-2"), "作废")
	require.NotContains(t, says("result-1", first), "作废", "the same notice again")
	require.NotContains(t, says("result-2", first, posted(NoticeVoid)), "作废", "the end of that round has said it")
}

func TestVoidNoticeGivesTheReason(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	f.Offers[0].Void = true
	left := func(s procedure.Stage, a procedure.Answer) procedure.Event {
		return procedure.NewEvent(procedure.StageLeft, f.Start.Start(), procedure.SystemEngine, "",
			procedure.Left{Stage: s.Name, Answer: a})
	}

	ruled := func(asks procedure.Answer) procedure.Event {
		return procedure.NewEvent(procedure.ChildEnded, f.Start.Start(), procedure.SystemEngine, "", procedure.Child{
			Outcome: &procedure.Outcome{Asks: asks},
		})
	}

	opened, reported := left(Opening, procedure.Submit), left(Evaluation, procedure.Submit)
	for want, events := range map[string][]procedure.Event{
		"单一来源的异议成立":     {left(Objections, Hold)},
		"合格的供应商不足":      {opened, ruled(procedure.NoAnswer)},
		"有效的响应不足，仅 2 家": {opened, reported},
		"质疑或投诉成立":       {opened, ruled(Anew), left(Evaluation, procedure.NoAnswer)},
		"均不能成交":         {opened, reported, left(Signature, Declined)},
	} {
		require.Contains(t, f.voidReason(folded(t, events...)), want)
	}
}

func TestReducedItemIsNotCalledGood(t *testing.T) {
	t.Parallel()
	require.Equal(t, "送餐：减价接收，少做一半；助浴：合格（准时）", verdictText([]Checked{{"送餐", true, "减价接收，少做一半"}, {"助浴", true, "准时"}}))
}

func TestANoticeIsHeadedInTheWordsOfItsMethod(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		channel           rules.Channel
		what, title, text string
	}{
		{rules.Talks, NoticeNeed, "需求征求意见", "在公示期内向街道提出"},
		{rules.Talks, NoticeIntent, "采购意向", "现将采购意向公开如下"},
		{rules.Talks, NoticeStart, "竞争性磋商公告", "现将采购事项公告如下"},
		{rules.SoleSource, NoticeStart, "单一来源采购公示", "拟采用单一来源方式"},
		{rules.Talks, NoticeChange, "更正公告", "更正事项"},
		{rules.Talks, NoticeVoid, "终止公告", "未成交"},
		{rules.Tender, NoticeVoid, "终止公告", "本次招标"},
		{rules.Talks, "result-1", "结果公告", "提出质疑"},
		{rules.BelowLimit, "result-1", "结果公告", "公示期满后签订合同"},
		{rules.Talks, NoticeContract, "合同公告", "已签订"},
		{rules.Talks, NoticeContractChange, "合同变更公告", "合同变更内容"},
		{rules.Talks, NoticeTerminated, "合同解除公告", "提前解除"},
		{rules.Talks, NoticeCorrected, "验收结果更正公告", "更正如下"},
		{rules.Talks, NoticeAccepted, "验收结果", "已验收"},
	} {
		notice := Facts{Title: "助餐", Channel: row.channel}.draftNotice(procedure.Posted{What: row.what})
		require.Equal(t, "助餐："+row.title, notice.Title)
		require.Contains(t, notice.Text, row.text)
	}

	intent := procedure.Posted{What: NoticeIntent}
	require.Contains(t, Facts{Urgent: true}.draftNotice(intent).Text, "无需公开采购意向")
	require.NotContains(t, Facts{IntentOn: day(t, "2026-08-10")}.draftNotice(intent).Text, "无需公开")
}

func TestAnAnswerAnnouncesOnlyTheNoticeThatItPublishes(t *testing.T) {
	t.Parallel()
	today, lapsed := Facts{Version: versions.Latest()}, Facts{Lapse: Lapse{Reviews: true}}
	for _, row := range []struct {
		facts  Facts
		stage  procedure.Stage
		answer procedure.Answer
		want   string
	}{
		{today, Invitation, procedure.Publish, NoticeStart},
		{lapsed, Invitation, procedure.Publish, ""},
		{lapsed, Change, procedure.Publish, NoticeChange},
		{today, Invitation, procedure.Return, ""},
		{today, ContractChange, procedure.Abandon, ""},
		{today, Opening, procedure.Submit, ""},
		{today, Termination, procedure.Publish, NoticeTerminated},
		{Facts{Version: 1}, Termination, procedure.Submit, ""},
	} {
		all := row.facts.announce(row.stage.Name, row.answer, hook.NoticeInputs{})
		require.Equal(t, row.want != "", len(all) == 1, "%s %s", row.stage.Name, row.answer)
		require.Equal(t, row.want, cmp.Or(slicex.Map(all, func(notice procedure.Posted) string {
			return notice.What
		})...))
	}
}

func TestAnInvitationStatesTheReserveAndTheDeposit(t *testing.T) {
	t.Parallel()
	for words, change := range map[string]func(*Form){
		"本项目专门面向中小企业采购，须提供": func(f *Form) { f.Reserve = KeptWhole },
		"预留 3.00 元给中小企业，其中 0.01 元预留给小微企业": func(f *Form) {
			f.Reserve = KeptPart
			f.Kept = 3_00
			f.KeptSmall = 1
		},
		"资格要求：见采购文件。":                   func(f *Form) { f.Reserve = "" },
		"保证金：见各采购包":                     func(f *Form) { f.Deposit, f.Lots = 1, []Lot{{}} },
		"每个采购包分别递交":                     divide,
		"收款账户：6200 0001。":               func(f *Form) { f.Deposit, f.DepositAccount = 1, "6200 0001" },
		"代理服务费：1.00 元，由采购人支付":           func(f *Form) { f.Agency.Fee = 1_00 },
		"预付款：合同金额的 30%\n履约保证金：合同金额的 5%": func(f *Form) { f.AdvanceRate, f.BondRate = 30, 5 },
		"公告期限\n自本公告发布之日起 5 个工作日。":       func(f *Form) { f.Channel = rules.Tender },
		"未写明的：综合评分，满分 100 分，其中价格 20 分；": func(f *Form) { f.ScoringRules = ScoringRules{} },
	} {
		f := homeCare(t)
		change(&f)
		says(t, written(t, f, NoticeStart), words)
	}
}

func TestOnlyTheLedgersLineOfATerminationIsPublic(t *testing.T) {
	t.Parallel()
	signed := courseOf(t).signed
	body := func(stage procedure.Stage, what string) string {
		answer := answeredWith(t, stage.Name, nil)
		answer.Note = "台账的话。\n经办人的话。"
		return written(t, signed.form, what, signed.record(answer).events...)
	}
	says(t, body(ContractChange, NoticeContractChange), "合同金额：912,000.00 元", "变更内容\n台账的话。\n经办人的话。", "公告日期：2026年10月23日")
	says(t, body(Termination, NoticeTerminated), "解除情况\n台账的话。")
	require.NotContains(t, body(Termination, NoticeTerminated), "经办人的话")
}

func TestAnEarlyEndIsExplainedWithTheUsersNote(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		state      procedure.CaseState
		note, want string
	}{
		{procedure.Withdrawn, "任务取消", "任务取消。"},
		{procedure.Cancelled, " ", "本次采购已撤销。"},
		{procedure.Terminated, "任务取消", "任务取消。"},
		{procedure.Rejected, "任务取消", "已终止：任务取消。"},
		{procedure.Terminated, "", "已终止。"},
	} {
		closing := procedure.Closing{
			Closed: procedure.Closed{Outcome: procedure.Outcome{State: row.state, Result: "已终止"}},
		}
		closing.Note = row.note
		require.Equal(t, row.want, Form{}.voidReason(State{History: procedure.History{Closing: &closing}}))
	}
}

func dutyOf(l caseLog, what, placed string) purchases.NoticeDuty {
	l.t.Helper()
	duties, err := intake{}.NoticeDuties(calendar.Official(), encoded(l.t, l.form), l.events, days(l.t, what, placed))
	require.NoError(l.t, err)
	return duties[what]
}

func TestALatePlacementSaysWhatIsLeftToDo(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	changed := courseOf(t, func(f *Form) { f.Open = day(t, "2026-10-20") }).invited.post(NoticeChange)
	signedOn := func(on string) caseLog { return c.signed.typed(func(f *Form) { f.SignedOn = day(t, on) }) }
	for _, row := range []struct {
		log                caseLog
		what, placed, says string
		short              bool
	}{
		{log: changed, what: NoticeChange, placed: "2026-10-15", says: "期限仍符合要求"},
		{log: changed, what: NoticeChange, placed: "2026-10-16", says: "过近：请公布更正公告", short: true},
		{log: c.opened, what: NoticeStart, placed: "2026-10-08", says: "期限不足，请向财政部门报告", short: true},
		{log: c.opened.fail(), what: NoticeStart, placed: "2026-10-08", says: "已作废"},
		{log: c.declined.award(2), what: "result-1", placed: "2026-10-26", says: "已作废"},
		{log: signedOn("2026-11-05"), what: "result-1", placed: "2026-10-26", says: "合同签订时质疑期尚未届满", short: true},
		{log: signedOn("2026-11-06"), what: "result-1", placed: "2026-10-26", says: "期限仍符合要求"},
		{
			log:    c.invited.typed(func(f *Form) { f.Channel = rules.SoleSource }).pass(Objections, procedure.Agree),
			what:   NoticeStart,
			placed: "2026-10-09",
			says:   "协商：在此之前提出的异议须受理",
			short:  true,
		},
	} {
		duty := dutyOf(row.log, row.what, row.placed)
		require.Contains(t, duty.Late, row.says)
		require.Equal(t, row.short, duty.Short, duty.Late)
	}
}

func TestEachNoticeHasItsDuties(t *testing.T) {
	t.Parallel()
	c := courseOf(t, func(f *Form) { f.Deposit = 1_00 })
	type duty = purchases.NoticeDuty

	for _, row := range []struct {
		log  caseLog
		what string
		want duty
	}{
		{c.preparing.post(NoticeNeed), NoticeNeed, duty{Early: true}},
		{c.preparing.post(NoticeIntent), NoticeIntent, duty{Required: true, Early: true}},
		{c.invited, NoticeStart, duty{Required: true, Invites: true}},
		{c.invited.typed(func(f *Form) { f.Channel = rules.BelowLimit }), NoticeStart, duty{Invites: true}},
		{c.opened.fail(), NoticeVoid, duty{Required: true, Cancels: true, Refund: day(t, "2026-10-19")}},
		{c.awarded, "result-1", duty{Required: true, FileWord: "声明函"}},
		{c.signed.post(NoticeAccepted), NoticeAccepted, duty{Required: true, Part: "第 1 期"}},
		{c.signed.post(NoticeTerminated), NoticeTerminated, duty{Required: true, EndsContract: true}},
	} {
		got := dutyOf(row.log, row.what, "2026-08-10")
		startsPeriod := row.what == NoticeIntent || row.what == "result-1"
		require.Equal(t, startsPeriod, got.Timing.StartsPeriod, row.what)
		got.Timing = purchases.NoticeTiming{}
		require.Equal(t, row.want, got, row.what)
	}

	require.Empty(t, dutyOf(c.preparing.post(NoticeIntent), NoticeIntent, "2026-08-11").Late, "the case waits itself")
	require.Empty(t, dutyOf(c.signed, NoticeContract, "2026-12-01").Late, "a contract's notice starts no period")
}
