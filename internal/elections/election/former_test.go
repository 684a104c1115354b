package election

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// This file tests elections that were filed under earlier versions of the steps, and answers that only earlier
// releases have accepted.

func TestFormer_APreselectionWithoutVotesGoesOnAndCanBeCorrected(t *testing.T) {
	t.Parallel()
	c := fileCase(t, 1, nil).vet(listing(usual + " 主丙"))
	c.expect(Preselection, listing(usual), "block rules.invalid_election pre_votes 各被提名人的得票")
	assertFindings(t, c.recheck(Preselection, listing(but("主甲")+" 主丙")), "warn election.pre_votes pre_votes 未登记得票")

	c.store(Preselection, listing(usual)).publish()
	assert.Contains(t, c.reviewText(), "warn 主丙登记为预选落选，而预选未登记得票")
	assert.NotContains(t, c.locked(StandDown), "people", "the election committee chooses among reserves without votes")
	c.submit(StandDown, both(withdrawing("主乙"), listing(but("主乙")+" 主丙")))
}

func TestFormer_AListThatHasDroppedAVettedNomineeGoesOnAndCanBeCorrected(t *testing.T) {
	t.Parallel()
	const dropped = " election.withdrawn people 主甲此前已通过资格审查"
	without := listing(but("主甲") + " 主丁")
	c := fileCase(t, 1, nil).returned()
	c.expect(Renomination, without, "block"+dropped)
	assertFindings(t, c.recheck(Renomination, without), "doubt"+dropped)

	c.store(Renomination, without).answer(Revetting, procedure.Agree, nil).publish()
	assert.Contains(t, c.reviewText(), "warn 主甲在「补充提名」时从名单中删除")
}

func TestFormer_AFinalListWithTooFewOrganisersGoesOnAndCanBeCorrected(t *testing.T) {
	t.Parallel()
	c := fileCase(t, 1, nil).vet(listing(usual + " 选乙 选丙")).on("2026-11-16")
	assertFindings(t, c.recheck(Final, nil))

	c.store(Final, nil).submit(Place, arranging).elect(nil)
	assert.Contains(t, c.reviewText(), "未登记补推人")
}

func TestFormer_RepresentativesWithOneNameGoOnAndCanBeCorrected(t *testing.T) {
	t.Parallel()
	inOnePlace := both(arranging, func(f *Form) { f.Stations = f.Stations[:1] })
	for version := procedure.StepsVersion(1); version < versions.Latest(); version++ {
		c := fileCase(t, version, nil)
		stored := c.recheck(Roll, byRepresentatives(3, "王芳 王芳 李明"))
		assert.Equal(t, stored, c.recheck(Roll, byRepresentatives(3, "王芳 王芳 李鸣")))
		assertFindings(t, c.recheck(Roll, byRepresentatives(3, "王方（大） 王方（小） 李明")), "warn election.no_roll voters 尚未导入")

		c.store(Roll, byRepresentatives(3, "王芳 王芳 李明")).on("2026-11-02").submit(Nomination, listing(usual))
		c.on("2026-11-06").answer(Vetting, procedure.Agree, nil).pass(Nominees, procedure.Publish)
		c.on("2026-11-16").submit(Final, inOnePlace)
		assert.EqualValues(t, 3, c.stored().Voters, version)

		repeat := c.annul(elections.FromVote)
		repeat.fileRepeat("2026-12-06")
		assert.EqualValues(t, 3, repeat.submit(Final, nil).stored().Voters, version)
	}
}

func TestFormer_AVoidElectionIsRepeatedWithTodaysSteps(t *testing.T) {
	t.Parallel()
	for version := procedure.StepsVersion(1); version < versions.Latest(); version++ {
		void := fileCase(t, version, nil).listedWithReserves().elect(nil)

		c := void.annul(elections.FromVote)
		assert.Equal(t, versions.Latest(), c.fileRepeat("2026-12-06").Version)
		c.submit(Final, nil).submit(StandDown, withdrawing("主乙"))
		assert.ElementsMatch(t, list(but("主乙")+" 主丙"), c.choices("standing"), "the first reserve steps in")

		c = void.annul(elections.FromCandidates)
		facts := c.fileRepeat("2026-12-20")
		c.on(facts.Due(Nomination.Name).AddDays(1).String()).submit(Nomination, listing(usual))
		c.answer(Vetting, procedure.Agree, nil).on("2026-12-14").submit(Final, nil)
		assert.Equal(t, versions.Latest(), c.stored().Version)
	}
}

func TestFormer_RepresentativesThatTheFinalListChangesArePublishedAgain(t *testing.T) {
	t.Parallel()
	c := fileCase(t, 1, nil)
	c.form = c.edited(func(f *Form) { f.Representatives, f.Women = list("一 二 三"), 1 })
	c.vet(listing(usual))
	assert.Empty(t, c.facts(Final, nil).Republished)
	assert.Equal(t, list(NoticeDelegates), c.facts(Final, func(f *Form) { f.Women = 2 }).Republished)
	assert.Equal(t, list(NoticeDelegates), c.facts(Final, func(f *Form) { f.Representatives[0] = "四" }).Republished)
}

func TestFormer_AnotherSizeOfTheRollWithTheFinalListIsPublished(t *testing.T) {
	t.Parallel()
	resizing := func(n int64, note string) edit { return func(f *Form) { f.Voters, f.RollNote = n, note } }
	c := fileCase(t, 1, nil).vet(listing(usual)).on("2026-11-16")
	c.expect(Final, resizing(998, " "), "doubt election.voters voters 公布的名单为 1000 人，当前填写为 998 人，")
	c.expect(Final, resizing(999, "迁出"), "doubt election.voters voters 由 1000 人减为 999 人")
	c.expect(Final, resizing(1001, "漏登"), "warn election.voters voters 由 1000 人改为 1001 人")
	cut := c.facts(Final, resizing(998, ""))
	assert.Equal(t, []int64{998, 1000}, []int64{cut.OnRoll, cut.CutFrom})
	assert.Equal(t, []string{NoticeCorrected, NoticeFinal}, whats(cut, Final.Name, procedure.Submit))
	assert.Contains(t, cut.Notice(NoticeCorrected).Text, "更正后共 998 人")
	assert.Zero(t, c.facts(Final, resizing(1001, "")).CutFrom)
	assert.Empty(t, c.facts(Final, nil).Republished)
	assert.Equal(t, []string{NoticeDelegates},
		c.facts(Final, func(f *Form) { f.Representatives = list("代甲") }).Republished)
	c.pass(Objections, procedure.Publish)
	c.expect(Final, resizing(1001, ""), "warn election.voters voters 改为 1001 人")

	c.submit(Final, resizing(300, "迁出")).expectNotice(NoticeCorrected, "迁出\n名单公布时为 1000 人。")
	c.open().count(160, nil)
	assert.Contains(t, c.reviewText(), "公布时为 1000 人，计票时为 300 人。选举委员会填写的原因：迁出。按公布的人数计算，须有 501 人投票，实有 160 人")
}

func TestFormer_TheLimitOfANewDayRunsFromTheEntryOfTheCount(t *testing.T) {
	t.Parallel()
	enteredLate := func(version procedure.StepsVersion) *testCase {
		c := fileCase(t, version, map[string]int64{"new_election": 20}).listed().open().on("2026-11-24").count(400, nil)
		c.add(procedure.NoticePosted, procedure.Posted{What: NoticeResult, From: day(t, "2026-11-22").Start()}, nil)
		return c
	}

	enteredLate(3).expect(NewDay, moving(t, "2026-12-14"))
	enteredLate(versions.Latest()).expect(NewDay, moving(t, "2026-12-14"),
		"block election.new_election day 不得晚于2026年12月12日")
}

func TestFormer_ANoticeSaysWhenItWasPostedOnPaperBefore(t *testing.T) {
	t.Parallel()
	c := fileCase(t, 3, nil)

	assert.Equal(t, list("2026-10-28 2026-11-05 2026-10-29 2026-11-03"), c.postedEarlier(),
		"periods end as if they had been announced only here")
	c.expectNotice(NoticeRoll, "张贴日期：2026年10月28日")
	c.expectNotice("nomination", "张贴日期：2026年10月28日")
	assert.NotContains(t, c.notice(NoticeCommittee), "张贴日期")
}

func TestFormer_WithoutClerksANewChairOfTheOrganisersNeedsAnAccount(t *testing.T) {
	t.Parallel()
	fileCase(t, 3, nil).expect(ChangeOrganisers, func(f *Form) { f.Organisers = list("选戊 选甲 选乙") },
		"warn election.organiser organisers 名列第一位的选戊为主任")
}

func TestFormer_WithoutParticularsTheirFieldIsLocked(t *testing.T) {
	t.Parallel()
	assert.Contains(t, fileCase(t, 3, nil).enrol().locked(Nomination), particularsField)
}

func TestFormer_PapersAndStatisticsWaitForTheTasksOfPlacesAndProxies(t *testing.T) {
	t.Parallel()
	c := fileCase(t, 1, nil).listed()
	assert.False(t, c.papers().Arranged.Known())
	assert.Contains(t, c.statistics(0, Final), "投票站（个）= ")

	r := c.submit(Place, nil).papers()
	assert.Equal(t, []bool{true, false}, []bool{r.Arranged.Known(), r.ProxyList.Known()})
	assert.Contains(t, c.statistics(0, Place), "投票站（个）=2 流动票箱（个）=0 委托投票（人）= ")
	assert.True(t, c.submit(Proxies, nil).papers().ProxyList.Known())
}

func TestFormer_TheTaskOfProxiesIsPlannedUntilThePoll(t *testing.T) {
	t.Parallel()
	c := fileCase(t, 1, nil).listed().submit(Place, nil).on("2026-11-21")
	assert.Contains(t, found(c.plan("")), "warn election.passed proxies")
	assert.Empty(t, found(c.on("2026-11-22").plan("")))
	assert.NotContains(t, c.planned(), Proxies.Name)
}
