package election

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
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

		repeat := c.annul(electing.FromVote)
		repeat.fileRepeat("2026-12-06")
		assert.EqualValues(t, 3, repeat.submit(Final, nil).stored().Voters, version)
	}
}

func TestFormer_AVoidElectionIsRepeatedWithTodaysSteps(t *testing.T) {
	t.Parallel()
	for version := procedure.StepsVersion(1); version < versions.Latest(); version++ {
		void := fileCase(t, version, nil).listedWithReserves().elect(nil)

		c := void.annul(electing.FromVote)
		assert.Equal(t, versions.Latest(), c.fileRepeat("2026-12-06").Version)
		c.submit(Final, nil).submit(StandDown, withdrawing("主乙"))
		assert.ElementsMatch(t, list(but("主乙")+" 主丙"), c.choices("standing"), "the first reserve steps in")

		c = void.annul(electing.FromCandidates)
		facts := c.fileRepeat("2026-12-20")
		c.on(facts.Due(Nomination.Name).AddDays(1).String()).submit(Nomination, listing(usual))
		c.answer(Vetting, procedure.Agree, nil).on("2026-12-14").submit(Final, nil)
		assert.Equal(t, versions.Latest(), c.stored().Version)
	}
}
