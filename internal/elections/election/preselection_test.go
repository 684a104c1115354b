package election

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/rules"
)

func TestPreselection_TheCountMustBePossible(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(listing(usual + " 主丙 主丁"))
	count := func(issued, returned, second int64) edit {
		return preselecting(issued, returned, rounds{400}, rounds{second}, rounds{150}, rounds{0})
	}
	c.expect(Preselection, nil, "block rules.invalid_election pre_votes 请填写各被提名人的得票")
	c.expect(Preselection, count(0, 0, 200), "block form.required pre_issued 发出的选票")
	c.expect(Preselection, count(1001, 700, 200), "block "+rules.CodeSheetIssued+" pre_issued 1001 张，名单仅有 1000 人")
	c.expect(Preselection, count(1000, 700, 200))
	c.expect(Preselection, count(1, 0, 200), "block form.required pre_returned 收回的选票")
	c.expect(Preselection, count(1, 1, 200), "block election.pre_turnout pre_returned 仅收回 1 张")
	c.expect(Preselection, count(700, 701, 200), "block rules.more_returned_than_issued pre_returned 701 张，多于发出的 700 张")
	c.expect(Preselection, count(700, 500, 200), "block election.pre_turnout pre_returned 须有 501 人以上参加，实际仅收回 500 张")
	c.expect(Preselection, count(700, 501, 452))
	c.expect(Preselection, count(700, 501, 453),
		"block rules.more_marks_than_seats pre_votes 主任共 1003 票…最多选 2 人，合计不得超过 1002 票")
	c.expect(Preselection, count(700, 501, 502), "block rules.more_votes_than_ballots pre_votes 主乙 502 票的数据有误")
	c.expect(Preselection, count(700, 501, -1), "block rules.more_votes_than_ballots pre_votes 主乙 -1 票的数据有误")
	c.expect(Preselection, count(700, 700, 700))
	c.expect(Preselection, count(750, 750, 200))
	c.expect(Preselection, count(751, 751, 200), "warn election.pre_doubt pre_votes 收回 751 张，其中至少 1 张未选任何主任")
	c.expect(Preselection, preselecting(700, 700, rounds{400}, rounds{300}, rounds{1}),
		"block election.pre_votes pre_votes 请填写主丁的得票")

	for _, name := range list("主甲 委甲") {
		more := func(f *Form) { f.PreVotes = append(f.PreVotes, PreVotes{Name: name, Votes: new(int64(1))}) }
		c.expect(Preselection, both(count(700, 700, 200), more),
			"block election.pre_votes pre_votes "+name+"不是参加预选的被提名人")
	}

	assert.Len(t, c.check(Preselection, nil).Proposed["pre_votes"], 4)
}

func TestPreselection_OnlyATieForTheLastPlaceIsVotedAgain(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(listing(usual + " 主丙 主丁"))
	count := func(second, third rounds) edit { return preselecting(800, 800, rounds{500}, second, third, rounds{0}) }
	c.expect(Preselection, count(rounds{150}, rounds{150}), "block election.pre_tie pre_votes 主乙…得票相同…「再次投票」")
	c.expect(Preselection, count(rounds{150, 1}, rounds{150, 1}), "block election.pre_tie pre_votes 得票相同…「第三次投票」")
	c.expect(Preselection, count(rounds{151, 1}, rounds{150}), "block election.pre_tie pre_votes 主乙不属于末位")
	c.expect(Preselection, count(rounds{151}, rounds{150, 0, 1}), "block election.pre_tie pre_votes 主丙不属于末位")
	c.expect(Preselection, count(rounds{150, 400, 1}, rounds{150, 300}), "block election.pre_tie pre_votes 主乙不属于末位")
	c.expect(Preselection, count(rounds{150, 400}, rounds{150, 300, 1}), "block election.pre_tie pre_votes 主丙不属于末位")
	c.expect(Preselection, count(rounds{150, 501}, rounds{150, 499}))
	c.expect(Preselection, count(rounds{150, 1000}, rounds{150}))
	c.expect(Preselection, count(rounds{150, 1001}, rounds{150}),
		"block rules.more_votes_than_ballots pre_votes 名单共 1000 人")
	c.expect(Preselection, count(rounds{150, 501}, rounds{150, 500}),
		"block rules.more_marks_than_seats pre_votes 再次投票共 1001 票…合计不得超过 1000 票")
	c.expect(Preselection, count(rounds{150, 2}, rounds{150, 1}),
		"warn election.pre_doubt pre_votes 再次投票合计仅 3 票，而须有 501 人")
	c.expect(Preselection, count(rounds{150, 300, 501}, rounds{150, 300, 500}),
		"block rules.more_marks_than_seats pre_votes 第三次投票共 1001 票")
	c.expect(Preselection, count(rounds{150, 300, 1}, rounds{150, 300}),
		"warn election.pre_doubt pre_votes 第三次投票合计仅 1 票")
	c.expect(Preselection, preselecting(800, 800, rounds{4}, rounds{3, 501}, rounds{3, 499}, rounds{0}),
		"warn election.pre_doubt pre_votes 至少 790 张")

	c.submit(Preselection, count(rounds{150, 300, 499}, rounds{150, 300, 501}))
	c.expectNotice(NoticePreselected, "主任（应选 1 人）：主甲、主丙\n…应参加 1000 人，发出选票 800 张，收回 800 张。\n"+
		"主任得票：主甲 500 票、主丙 150 票（再次投票 300 票，第三次 501 票）、主乙 150 票（再次投票 300 票，第三次 499 票）、主丁 0 票")
	c.publish().expectNotice(NoticeFinal, "副主任（应选 1 人）：副乙、副甲…主任候选人按预选得票数排列，其他按姓氏笔画排列。")
	assert.NotContains(t, c.notice(NoticeFinal), "除名")
	assert.Contains(t, c.reviewText(), "主任 主乙 预选落选 预选 2026年11月13日")
}

func TestPreselection_NeedsTheVotesOfEverybodyInATieBreak(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(listing(usual + " 主丙"))
	second := preselecting(800, 800, rounds{500}, rounds{150, 600}, rounds{150})
	third := preselecting(800, 800, rounds{500}, rounds{150, 300, 600}, rounds{150, 300})
	lacksSecond := both(second, func(f *Form) { f.PreVotes[2].Again = nil })
	lacksThird := both(third, func(f *Form) { f.PreVotes[2].Last = nil })

	c.expect(Preselection, both(second, func(f *Form) { f.PreVotes[0].Again, f.PreVotes[2].Last = nil, nil }))
	c.expect(Preselection, lacksSecond, "block election.pre_votes pre_votes 请填写主丙再次投票的得票")
	c.expect(Preselection, lacksThird, "block election.pre_votes pre_votes 请填写主丙再次投票的得票")
	assertFindings(t, c.recheck(Preselection, lacksSecond))
}

func TestPreselection_NeedsItsVotes(t *testing.T) {
	t.Parallel()
	newCase(t).vet(listing(usual+" 主丙")).
		expect(Preselection, listing(usual), "block rules.invalid_election pre_votes 各被提名人的得票")
}

func TestPreselection_TheFinalListFollowsItsVotes(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(listing(usual + " 主丙"))
	c.submit(Preselection, preselecting(700, 700, rounds{400}, rounds{300}, rounds{150})).on("2026-11-16").arranged()
	c.expect(Final, listing(but("主甲")+" 主丙"), "block election.vote_order people 主甲的得票多于",
		"block election.withdrawn people 主甲已通过资格审查")
}

func TestPreselection_VotesRankAPersonOnlyForTheirOffice(t *testing.T) {
	t.Parallel()
	f := Form{Selection: Selection{Ranking: []PreVotes{{Name: "甲", Office: rules.Chair}}}}
	for office, want := range map[rules.Office]bool{rules.Chair: true, rules.Member: false} {
		_, isRanked := f.rankOf(Person{Name: "甲", Office: office})
		assert.Equal(t, want, isRanked, office)
	}
}

func TestPreselection_VotesOverruleAListThatComesWithThem(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(listing(usual + " 主丙"))
	c.submit(Preselection, both(listing(usual), preselecting(700, 700, rounds{400}, rounds{150}, rounds{300})))
	c.expectNotice(NoticePreselected, "主任（应选 1 人）：主甲、主丙\n")
}
