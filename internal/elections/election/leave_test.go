package election

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func votingAgain(t *testing.T, date string) edit { return func(f *Form) { f.Next = day(t, date) } }

func TestStandDown_AReserveStepsInByVotesUntilTheRecordIsTakenBack(t *testing.T) {
	t.Parallel()
	c := newCase(t).listedWithReserves()
	assert.Equal(t, list("people reinstated"), c.locked(StandDown))
	const successor = "warn election.successor withdrawn 由主丙 150 票递补为主任候选人"
	c.on("2026-11-19").expect(StandDown, dying("主甲"), successor)
	c.on("2026-11-20").expect(StandDown, dying("主甲"), successor, "warn election.reprint withdrawn 不足 3 日…变更选举日")
	c.on("2026-11-18").submit(StandDown, both(dying("主甲"), listing("")))
	c.expectNotice(NoticeStoodDown, "去世：主甲\n主任（应选 1 人）：主乙、主丙\n")
	assert.Equal(t, list("people"), c.locked(StandDown))

	c.expect(StandDown, nil, "block election.withdrawn withdrawn 无新增变动：主甲")
	c.expect(StandDown, withdrawing("路人"), "block election.withdrawn withdrawn 路人当前不是候选人…主甲已登记退出或去世")
	assert.Contains(t, c.check(StandDown, reinstating("主乙")).Findings[0].Message, "主乙的登记无法在此撤销。可撤销的人员：主甲")
	c.expect(StandDown, reinstating("主甲"), "warn election.reinstated reinstated 仍为候选人，递补的主丙不再是候选人")
	c.submit(StandDown, both(reinstating("主甲"), listing("")))
	c.expectNotice(NoticeStoodDown, "仍是候选人：主甲\n主任（应选 1 人）：主甲、主乙\n")
	assert.Empty(t, c.stored().Died)
	assert.Empty(t, c.choices("reinstatable"))
}

func TestStandDown_AReserveIsTakenBack(t *testing.T) {
	t.Parallel()
	c := newCase(t).listedWithReserves()
	c.submit(StandDown, withdrawing("主乙 主丙")).expectNotice(NoticeStoodDown, "退出：主乙、主丙\n主任（应选 1 人）：主甲、主丁\n")
	c.expect(StandDown, reinstating("主丙"), "warn election.reinstated reinstated 由其递补，得票较少的主丁不再是候选人")
	c.submit(StandDown, reinstating("主丙")).expectNotice(NoticeStoodDown, "仍是候选人：主丙\n主任（应选 1 人）：主甲、主丙\n")
	c.submit(StandDown, dying("主丙 主丁")).expectNotice(NoticeStoodDown, "随即补充提名")
	c.submit(Renomination, reinstating("主丙 主丁")).answer(Revetting, procedure.Agree, nil)
	c.expectNotice(NoticeRenominated, "仍是候选人：主丙\n…现予撤销：主丁\n")
	assert.Equal(t, list("主乙"), c.choices("reinstatable"))
}

func TestStandDown_ATieAmongTheReservesIsForTheCommitteeToDecide(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(listing(usual + " 主丙 主丁"))
	c.submit(Preselection, preselecting(700, 700, rounds{400}, rounds{300}, rounds{10}, rounds{10})).publish()
	assert.NotContains(t, c.locked(StandDown), "people")
	c.expect(StandDown, withdrawing("主乙"), "block rules.invalid_election people 候选人仅剩 1 人…请由主丙、主丁按得票递补")
	c.expect(StandDown, both(withdrawing("主乙"), listing(usual+" 主丁")))
	c.expect(StandDown, both(withdrawing("主乙"), listing(usual+" 主丙 主丁")),
		"block election.successor people 递补人数不得多于退出人数")
	onStaff := func(f *Form) { f.People, f.Staff = people(usual+" 主丁"), []Staffer{{Name: "主丁", Duty: Counter}} }
	c.expect(StandDown, both(withdrawing("主乙"), onStaff), "block election.staff people 主丁已公布为选举工作人员")
}

func TestRenomination_AfterTheFinalListOnlyAddsPeople(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed()
	c.expect(StandDown, withdrawing("主乙"), "warn election.renomination people 无可递补人员…当日不举行投票")
	assert.True(t, c.facts(StandDown, withdrawing("主乙")).TooFewCandidates)
	c.submit(StandDown, withdrawing("主乙"))
	const hint = "warn election.withdrawn people 主乙已登记退出或去世"
	more := listing(usual + " 主丙")
	c.expect(Renomination, nil, hint, "block rules.invalid_election people 须多于应选名额")
	c.expect(Renomination, more, hint)
	c.expect(Renomination, both(more, func(f *Form) { f.People[0].Sex = female }), hint,
		"block election.unvetted people.0.sex 此处仅可增加人选")
	c.expect(Renomination, both(more, func(f *Form) { f.People[8].By = "" }), hint,
		"block form.required people.8.by 主丙的提名方式")
	c.expect(Renomination, both(more, func(f *Form) {
		f.Proxies = []Proxy{{Voter: "赵一", Agent: "主丙"}}
	}), hint, "block election.proxy people 主丙已接受委托")
	c.expect(Renomination, both(more, dying("路人")), "block election.withdrawn withdrawn 路人当前不是候选人", hint)
	assert.False(t, c.facts(Renomination, more).ReplacesMore)
	assert.True(t, c.facts(Renomination, listing(usual+" 主丙 选乙")).ReplacesMore)

	c.submit(Renomination, both(listing(usual+" 主丙 副丙"), dying("副乙"))).answer(Revetting, procedure.Agree, nil)
	c.expectNotice(NoticeRenominated, "去世：副乙\n主任（应选 1 人）：主丙、主甲\n副主任（应选 1 人）：副丙、副甲")
	assert.NotContains(t, c.notice(NoticeRenominated), "主乙")
}

func TestEarlyLeave_ChangesTheBallotOnlyWhileItIsUnused(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(listing(usual + " 委己")).publish().open()
	const reprint = "warn election.reprint withdrawn 随即更改"
	leaving := withdrawing("委己")
	c.now = c.poll.Day.Start().Add(18*time.Hour - time.Second)
	c.expect(EarlyLeave, leaving, reprint, "warn election.unissued withdrawn 请先向各投票站核实")
	c.now = c.now.Add(time.Second)
	c.expect(EarlyLeave, leaving, reprint, "block election.issued withdrawn 已结束")
	for _, box := range []elections.BallotBox{{Issued: 1}, {Entered: true}, {Latest: SuspendPoll.Name}} {
		c.poll.Boxes = []elections.BallotBox{box}
		c.expect(EarlyLeave, leaving, reprint, "block election.issued withdrawn 已有领票")
	}

	c.poll.Boxes = nil
	c.on("2026-11-22").submit(EarlyLeave, leaving).expectNotice(NoticeReprinted, "退出：委己\n…投票照常进行")
	assert.Equal(t, list("委己"), c.stored().Retired)
	c.submit(EarlyLeave, dying("主乙")).expectNotice(NoticeReprinted, "去世：主乙\n…随即补充提名…暂不发放选票")
}

func TestLateLeave_KeepsTheVotesAndCanBeTakenBack(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(nil)
	c.expect(LateLeave, nil, "block election.withdrawn withdrawn 请填写本次")
	c.expect(LateLeave, withdrawing("路人"), "block election.withdrawn withdrawn 路人当前既非候选人，也未当选")
	c.expect(LateLeave, withdrawing("主甲"), "warn election.retired withdrawn 退出须本人书面提出…由达到当选票数的下一位当选")
	assert.NotContains(t, c.check(LateLeave, dying("主甲")).Findings[0].Message, "书面")
	assert.Equal(t, "去世：主甲", c.submit(LateLeave, dying("主甲")).notice(NoticeRetired))
	c.count(850, nil).expectNotice(NoticeResult, "主甲：原公布当选，现不再当选：去世")
	c.submit(Arrange, votingAgain(t, "2026-11-28"))
	const calledOff = "warn election.called_off withdrawn 随即取消"
	c.expect(LateLeave, reinstating("主乙"), "block election.reinstated reinstated 可撤销的人员：主甲", calledOff)
	c.expect(LateLeave, reinstating("主甲"), "warn election.reinstated reinstated 得票仍作为当选依据", calledOff)
	c.on("2026-11-28").expect(LateLeave, reinstating("主甲"), "warn election.reinstated reinstated 得票仍作为当选依据")
	c.on("2026-11-27").submit(LateLeave, reinstating("主甲")).expectNotice(NoticeRetired, "得票仍作为当选依据：主甲\n原定2026年11月28日")
	assert.Empty(t, c.stored().retiredOrDead())
	c.count(850, nil).expectNotice(NoticeResult, "主甲：原未当选，现当选主任")

	strict := caseUnder(t, map[string]int64{"retired_votes": 1}).listed().elect(nil)
	strict.expect(LateLeave, dying("主甲"), "warn election.retired withdrawn 达到当选票数的，名额另行选举")
}

func TestLateLeave_TakesBackTheDeathOfSomebodyWhoIsOffTheBallot(t *testing.T) {
	t.Parallel()
	c := newCase(t).listedWithReserves().submit(StandDown, dying("主甲")).elect(nil)
	c.expect(LateLeave, reinstating("主甲"), "warn election.reinstated reinstated 主甲不在选票上")
	c.submit(LateLeave, reinstating("主甲"))
	assert.Equal(t, "此前登记有误，现予撤销；选票不作修改，其在最近一次投票中作为另选人的得票仍作为当选依据：主甲", c.notice(NoticeRetired))
	assert.Equal(t, list("主甲"), c.stored().Withdrawn, "the ballot stays as it was printed")
	assert.Empty(t, c.choices("reinstatable"))
}

func TestArrange_RunnersUpStandUnlessTheyDecline(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(shortOfAMember)
	again := votingAgain(t, "2026-11-28")

	declining := func(name string) edit {
		return both(again, func(f *Form) { f.Runners = []Runner{{Name: name, Declines: true}} })
	}
	assert.Equal(t, []Runner{
		{Name: "委乙", Office: rules.Member, Votes: 400},
		{Name: "委丙", Office: rules.Member, Votes: 300},
	}, c.check(Arrange, again).Proposed["runners"])
	assert.Empty(t, c.locked(Arrange))
	assert.ElementsMatch(t, list("主甲 副甲 委甲 委戊"), c.choices("elected"))
	assert.ElementsMatch(t, list("主乙 副乙 委乙 委丙"), c.choices("standing"))

	c.expect(Arrange, again, "ok election.runners runners 委员（应选 1 人）：委乙、委丙")
	c.expect(Arrange, declining("委甲"), "block election.runner runners 委甲不属于")
	c.expect(Arrange, declining("委乙"), "warn election.renomination runners 委乙不再参选后候选人不足",
		"warn election.renomination people 委员缺 1 人，候选人仅 1 人")
	assert.False(t, c.facts(Arrange, again).Lacking)
	assert.True(t, c.facts(Arrange, declining("委乙")).Lacking)

	c.submit(Arrange, declining("委乙"))
	const hint = "warn election.withdrawn people 委乙已登记退出"
	c.expect(Renomination, listing(usual+" 委丁"), hint)
	c.expect(Renomination, listing(usual+" 委丁 主丙"), hint, "block election.renomination people 主丙不得列入本次投票")
	c.expect(Renomination, both(listing(usual+" 委丁"), dying("主甲")), "block election.withdrawn withdrawn 主甲已当选", hint)
	c.submit(Renomination, listing(usual+" 委丁")).answer(Revetting, procedure.Agree, nil).submit(Arrange, nil)
	c.expectNotice(NoticeAgain, "本次为另行选举…\n委员（应选 1 人）：委丙、委丁\n投票时间：8:00 至 18:00")
	assert.NotRegexp(t, "委托|妇女", c.notice(NoticeAgain))

	c.expect(StandDown, withdrawing("委甲"), "block election.withdrawn withdrawn 委甲已当选")
	c.on("2026-11-26").expect(StandDown, withdrawing("委丙"), "warn election.renomination people 候选人仅 1 人",
		"warn election.renomination withdrawn 随即补充提名", "warn election.reprint withdrawn 再次投票改期")
	assert.True(t, c.facts(StandDown, withdrawing("委丙")).TooFewCandidates)
	assert.False(t, c.facts(StandDown, withdrawing("主乙")).TooFewCandidates)
}

func TestArrange_TheDayIsWithinItsLimits(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(shortOfAMember)
	c.expect(Arrange, nil, "block form.required next 日期")
	c.expect(Arrange, votingAgain(t, "2026-11-22"), "warn election.hours hours 再次投票")
	c.expect(Arrange, votingAgain(t, "2026-12-02"))
	c.expect(Arrange, votingAgain(t, "2026-12-03"), "warn election.next next 最迟日期为12月2日")
	c.expect(Arrange, votingAgain(t, "2026-12-22"), "warn election.next next 最迟日期为12月2日")
	c.expect(Arrange, votingAgain(t, "2026-12-23"), "block election.next next 不得晚于12月22日")
	c.on("2026-12-20").expect(Arrange, votingAgain(t, "2026-12-31"), "block election.next next 不得晚于12月30日")
}

func TestTieBreak_TakesNoWithdrawalThatChangesItsBallot(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(tie).submit(Arrange, votingAgain(t, "2026-11-28"))
	c.expectNotice(NoticeAgain, "本次仅对得票相同的人员投票。")
	assert.Contains(t, fmt.Sprint(c.check(StandDown, withdrawing("委丙")).Findings), "不再递补")
	assert.Contains(t, fmt.Sprint(c.check(EarlyLeave, withdrawing("委丙")).Findings), "得票相同的人员投票，选票无法更改")
	assert.True(t, c.facts(Disqualify, failing("委丙", "")).Revises)
}

func TestStandDown_BeforeARepeatedBallotASuccessorStandsOnlyIfOneIsNeeded(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(listing(usual + " 主丙 委丁 委己 委庚 委辛"))
	c.store(Preselection, listing(usual+" 委丁")).publish().elect(shortOfAMember).
		submit(Arrange, votingAgain(t, "2026-11-28"))
	c.expect(StandDown, both(withdrawing("主乙"), listing(usual+" 委丁 主丙")), "block election.successor people 主丙不会列入选票")
	c.expect(StandDown, withdrawing("委丙"))
}

func TestStandDown_ASuccessorStaysIfAnotherCandidateLeavesAsTheFirstReturns(t *testing.T) {
	t.Parallel()
	c := newCase(t).listedWithReserves().submit(StandDown, dying("主甲"))
	assert.Contains(t, c.locked(EarlyLeave), "people", "the votes decide who steps in")
	c.submit(StandDown, both(reinstating("主甲"), withdrawing("主乙")))
	c.expectNotice(NoticeStoodDown, "主任（应选 1 人）：主甲、主丙\n")
}
