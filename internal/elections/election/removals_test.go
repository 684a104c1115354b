package election

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

func TestRemovals_AVettedNomineeLeavesOnlyWithAGround(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(listing(usual + " 委己 委庚")).on("2026-11-16").arranged()
	assert.Equal(t, list("people"), c.locked(Final))
	c.expect(Final, listing(usual+" 委庚"), "block election.withdrawn people 委己已通过资格审查")
	c.pass(Final, Nominate)
	c.expect(Renomination, listing(usual+" 委庚"), "block election.withdrawn people 委己已通过资格审查")
	c.submit(Renomination, dying("委庚")).answer(Revetting, procedure.Agree, nil).submit(Final, withdrawing("委己"))
	c.expectNotice(NoticeFinal, "按姓氏笔画排列。\n退出：委己\n去世：委庚")
	assert.Contains(t, c.reviewText(), "委员 委己 本人退出 正式候选人")
	assert.Contains(t, c.reviewText(), "委员 委庚 去世 补充提名")
}

func TestRemovals_TheStreetSeesWhoLeftBeforeTheVetting(t *testing.T) {
	t.Parallel()
	c := newCase(t).enrol()
	assert.Equal(t, list("withdrawn deceased reinstated"), c.locked(Nomination))
	c.submit(Nomination, listing(usual+" 委己 委庚 委辛"))
	assert.Equal(t, list("reinstated"), c.locked(Nomination))

	c.expect(Nomination, withdrawing("路人"), "block election.withdrawn withdrawn 路人尚未登记为被提名人")
	c.submit(Nomination, withdrawing("委庚 委辛"))
	dropping := func(f *Form) { f.People, f.Withdrawn = people(usual+" 委庚 委辛"), list("委庚") }
	c.expect(Nomination, dropping, "doubt election.dropped people 被提名人委己已从名单中删除")
	c.submit(Nomination, dropping).answer(Vetting, procedure.Agree, failing("委辛", usual))
	assert.NotRegexp(t, "委庚|委辛", c.notice(NoticeNominees))

	text := c.reviewText()
	for _, words := range []string{"warn 委己在「提名」时从名单中删除", "委庚 本人退出", "委辛 资格审查不合格"} {
		assert.Contains(t, text, words)
	}
	assert.NotRegexp(t, "委辛 本人退出|判决书|无人退出名单", text)
}

// returned has the street send back a list to which 主丙 was added after the usual candidates had been vetted.
func (c *testCase) returned() *testCase {
	c.vet(listing(usual)).pass(Final, Nominate)
	c.submit(Renomination, listing(usual+" 主丙")).pass(Revetting, Replace)
	return c
}

func TestRemovals_AReturnedListKeepsThoseWhoWereVetted(t *testing.T) {
	t.Parallel()
	const refused = "block election.withdrawn people 主甲此前已通过资格审查"
	without := listing(but("主甲") + " 主丁")
	c := newCase(t).returned()

	c.expect(Renomination, without, refused)
	assertFindings(t, c.recheck(Renomination, without), refused)
	c.expect(Renomination, listing(usual))
	assert.Contains(t, c.submit(Renomination, listing(usual)).reviewText(), "主丙 街道退回后更换")
}

func TestRemovals_AReturnedListKeepsThoseWhoWereFoundFit(t *testing.T) {
	t.Parallel()
	c := newCase(t).nominate(listing(usual+" 主丙")).answer(Vetting, Replace, failing("", usual+" 主丙"))
	c.on("2026-11-03").expect(Nomination, listing(usual), "block election.withdrawn people 主丙此前已通过资格审查")
	c.expect(Nomination, withdrawing("主丙"))
}

func TestRemovals_WhoIsStruckOffTheRollIsNoCandidate(t *testing.T) {
	t.Parallel()
	for _, version := range []procedure.StepsVersion{1, versions.Latest()} {
		c := fileCase(t, version, nil).importRoll("委丁").vet(listing(usual + " 委丁")).strike("委丁").on("2026-11-16")
		assert.Empty(t, c.locked(Final))
		c.expect(Final, arranging, "block election.struck people 委丁已从选民名单上除名…请将其从候选人中移除")
		c.submit(Final, both(arranging, listing(usual))).expectNotice(NoticeFinal, "已从选民名单上除名：委丁")
		assert.Contains(t, c.reviewText(), "委丁 "+elections.StruckGround)
		assert.NotContains(t, c.reviewText(), "未登记原因")
	}
}

func TestReview_ConfirmsWhatIsInOrder(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed()
	c.enter(Meeting)
	c.elect(nil)
	fine := []string{"ok election.woman - 居民委员会中有妇女成员", "ok election.relatives - 近亲属", "ok election.ruling - 无选举结果申诉"}
	first := []string{"ok election.dropped - 无人退出名单", "ok election.voters - 按公布的 1000 名选民计票"}
	assertFindings(t, c.brief(Review).Findings,
		slices.Concat(first, []string{"warn election.no_meeting - 见面会未登记"}, fine)...)
	c.pass(Meeting, procedure.Submit)
	assertFindings(t, c.brief(Review).Findings, slices.Concat(first, fine)...)
	assert.Len(t, c.brief(Review).Links, 2)
	assert.Equal(t, "选举有效，5 个名额已选满", c.brief(Handover).Headline)
	assert.Contains(t, newCase(t).listed().elect(map[string]int64{"委戊": 0}).reviewText(), "warn 居民委员会中无妇女成员。")
}

func TestBrief_OfTheNomineesWarnsOfTooFewAndOfRelatives(t *testing.T) {
	t.Parallel()
	c := newCase(t).enrol().on("2026-11-01").submit(Nomination, func(f *Form) {
		f.People = people(but("主乙"))
		f.People[0].Relative = "委甲"
		for i := range 3 {
			f.People[i].By = ByParty
		}
	})
	b := c.brief(Vetting)
	assert.Equal(t, "名单共 7 人，应选 5 人", b.Headline)
	assertFindings(t, b.Findings, "warn election.short - 主任应选 1 人，名单中仅有 1 人", "warn election.relative - 主甲与委甲是近亲属",
		"warn election.nominators - 多于应选名额（副主任 2 人，应选 1 人）")
	require.Len(t, b.Tables[0].Rows, 7)
	assert.Equal(t, list("主任 主甲 男 社区党组织"), b.Tables[0].Rows[0].Cells)
	assert.Equal(t, []string{"委员", "委戊", "女", "选民 10 人联名"}, b.Tables[0].Rows[6].Cells)
}
