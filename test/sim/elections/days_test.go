package elections

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestElection_PeriodsRunFromALateRoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilRoll()
		e.to("2026-11-02") // the last permitted day
		e.submit("roll", sim.Object{"voters": 1000})
		require.Contains(t, e.lastNotice("选民名单公告"), "请在2026年11月9日（周一）以前")
		require.Contains(t, e.lastNotice("提名候选人公告"), "自2026年11月2日（周一）起，至2026年11月5日（周四）止")
		require.Equal(t, []string{"2026-11-09", "2026-11-12", "2026-11-05"},
			e.days("objection", "decision", "nomination_to"))
		e.submit("nomination", sim.Object{"people": scriptedPeople(scriptedNames...)})
		e.to("2026-11-06")
		e.vetAndPublish()
		e.to("2026-11-09")
		require.Empty(t, e.openStages(), "objections are still possible")
		e.to("2026-11-10")
		require.Equal(t, "2026-11-12", e.open("decision").Day)
	})
}

func TestElection_RegistrationRunsFromALateMethod(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilMethod()
		e.to("2026-10-20")
		e.method()
		require.Contains(t, e.lastNotice("选民登记公告"), "自2026年10月21日（周三）起，至2026年10月30日（周五）止")
		e.to("2026-10-30")
		require.False(t, e.At("roll"))
		e.to("2026-11-03")
		e.refused(e.try(e.organiser, "roll", "submit", sim.Object{"voters": 1000}), "election.passed", "变更选举日")
		e.move("2026-11-29").Must()
		e.submit("roll", sim.Object{"voters": 1000})
	})
}

func TestElection_NominationsStayOpenUntilTheirLastDay(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilNomination()
		require.Contains(t, e.Sentence.Text, "登记被提名人")
		e.submit("nomination", sim.Object{"people": scriptedPeople(scriptedNames...)})
		e.to("2026-11-01")
		require.Equal(t, []string{"nomination"}, e.openStages())
		require.NotContains(t, e.Sentence.Text, "登记", "the case does not wait for further nominations")
		e.submit("nomination", sim.Object{
			"people": append(scriptedPeople(scriptedNames...), sim.Object{
				"name":   "委己",
				"office": "member",
				"sex":    "male",
				"by":     "voters",
				"signed": 10,
			}),
		})
		e.to("2026-11-02")
		require.Equal(t, []string{"vetting"}, e.openStages())
		e.do(e.street, "vetting", "agree", nil)

		e.to("2026-11-08") // a day too late for the list
		e.refused(e.try(e.organiser, "nominees", "publish", nil), "election.passed", "同意逾期审查")
		e.move("2026-11-23").Must()
		e.do(e.organiser, "nominees", "publish", nil)
		require.Contains(t, e.lastNotice("被提名人名单"), "委己")
	})
}

func TestElection_OnlyTheAmendmentMovesTheDay(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilNomination()
		people := scriptedPeople(scriptedNames...)
		e.refused(e.try(e.organiser, "nomination", "submit", sim.Object{"people": people, "day": "2026-11-29"}),
			"form.fixed", "变更选举日")
		e.refused(e.Act(e.organiser, sim.Object{"action": "amend", "stage": "move_day"}), "amend.not_decider", "街道")
		e.refused(e.move("2026-11-15"), "election.late", "选举日可以定在2026年11月17日")
		e.do(e.street, "move_day", "abandon", nil)
		require.Empty(t, e.notices("变更公告"))

		e.untilFinal(people)
		past := []string{
			"registration_from", "registration_to", "roll", "objection", "nomination_from", "nomination_to", "nominees",
		}
		before := e.days(past...)
		e.move("2026-12-22").Must() // thirty days: the roll holds
		require.Contains(t, e.lastNotice("选举日变更公告"), "改为2026年12月22日（周二）。\n理由：台风")
		require.Equal(t, before, e.days(past...))
		require.Equal(t, []string{"final"}, e.openStages())
		require.Equal(t, "2026-12-16", e.open("final").Day)
	})
}

func TestElection_ALongPostponementRenewsTheRoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilNomination()
		e.submit("nomination", sim.Object{"people": scriptedPeople(scriptedNames...)})
		e.move("2026-12-23").Must() // while people can still object to the first roll
		require.Equal(t, "2026-11-27", e.open("roll").Day)
		require.Equal(t, []string{"done", "coming", "coming", "coming"},
			e.states("roll", "roll_again", "objection", "decision"))

		e.to("2026-11-27")
		require.ElementsMatch(t, []string{"roll", "vetting"}, e.openStages())
		e.vetAndPublish()

		e.submit("roll", sim.Object{"voters": 1010})
		require.Contains(t, e.lastNotice("选民名单公告"), "共 1010 人，按居民小组张贴，证件号码已隐去。对名单有异议的，请在2026年12月2日")
		require.Len(t, e.notices("提名候选人公告"), 1)
		require.Equal(t, []string{"done", "done", "coming", "coming"},
			e.states("roll", "roll_again", "objection", "decision"))
		require.Equal(t, []string{"2026-10-28", "2026-11-27"}, e.days("roll", "roll_again"))

		e.refused(e.move("2026-12-16"), "election.late", "重新核实并公布选民名单是2026年11月27日")
		e.do(e.street, "move_day", "abandon", nil)
		e.submit("final", sim.Object{})
		e.place("一站")
		e.to("2026-12-23")
		require.False(t, e.At("count"), "the objections to the new roll have no answer")

		e.submit("decision", nil)
		require.EqualValues(t, 1010, e.board().Ballots[0].Voters)
	})
}

func TestElection_PostponedOnItsEve(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.place("一站")
		e.to("2026-11-21")
		e.refused(e.move("2026-11-23"), "election.late", "选举日可以定在2026年11月26日")
		e.move("2026-11-29").Must()
		e.to("2026-11-22")
		require.Empty(t, e.board().Ballots)
		e.place("一站")
		require.Contains(t, e.lastNotice("投票时间和地点"), "投票日是2026年11月29日")
		require.Len(t, e.notices("委托投票名单"), 2)

		e.to("2026-11-29") // nobody has recorded the candidates' meeting
		require.Equal(t, []string{"count"}, e.openStages())
		require.Equal(t, "2026-11-29", e.board().Ballots[0].Day)
		require.Empty(t, e.board().Findings)
		e.refused(e.Act(e.street, sim.Object{"action": "amend", "stage": "move_day"}), "amend.closed", "另定选举日")
		e.vote(850, scriptedWinners)
		require.Contains(t, e.open("review").Subject, "候选人见面会没有登记")
	})
}

func TestByElection_SharesTheDaysAndTheAmendment(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.file("by-election", sim.Object{"community": scriptedCommunity, "since": "2026-09-20"})
		sitting := sittingMembers("主甲", "副甲", "委甲", "委戊")
		e.submit("scheme", sim.Object{
			"mode":    "all_voters",
			"size":    5,
			"members": 1,
			"sitting": sitting,
			"day":     "2026-11-22",
		})

		e.to("2026-11-02")
		e.submit("roll", sim.Object{"voters": 1000})
		require.Contains(t, e.lastNotice("选民名单公告"), "2026年11月9日")
		require.Contains(t, e.lastNotice("提名时间变更公告"), "自2026年11月2日（周一）起，至2026年11月5日（周四）止")
		e.submit("nomination", sim.Object{"people": scriptedPeople("委乙", "委丙")})
		e.move("2026-11-29").Must()
		e.to("2026-11-10")
		e.submit("decision", nil)
		e.vetAndPublish()
		e.refused(e.try(e.organiser, "final", "submit", sim.Object{"people": scriptedPeople("委乙", "委丁")}),
			"election.unvetted", "委丁")
		e.submit("final", sim.Object{})
		e.place("一站")
		e.to("2026-11-29")
		e.vote(600, map[string]int{"委乙": 400})
		e.do(e.street, "review", "object", nil)
		e.refused(e.try(e.street, "bar", "submit", sim.Object{"barred": []string{"主甲"}}), "election.barred", "没有当选")
		e.do(e.street, "bar", "abandon", nil)
		e.do(e.street, "review", "agree", nil)
		require.Contains(t, e.Case.Case.Result, "现有成员 5 人")
	})
}

func TestElection_PollIsHeldWhenNobodyHasAProxy(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.submit("place", sim.Object{
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "服务中心"}},
		})
		e.submit("candidates_meeting", nil)
		e.to("2026-11-21")
		require.True(e.t, e.At("proxies"))
		e.to("2026-11-22")
		require.Equal(t, []string{"count"}, e.openStages())
		require.Empty(t, e.board().Findings)
		require.Zero(t, e.board().Late)
		e.vote(900, map[string]int{"主甲": 800, "副甲": 800, "委甲": 800, "委乙": 800, "委戊": 800})
		require.Len(t, e.seated(), 5)
	})
}

func TestElection_NoticeNamesASeatVoidedAfterASecondBallot(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.vote(900, map[string]int{"主甲": 800, "副甲": 800, "委甲": 800, "委戊": 800, "委乙": 300, "委丙": 200})
		e.refused(e.try(e.organiser, "arrange", "submit", sim.Object{"next": "2026-12-23"}), "election.next",
			"不能晚于12月22日")
		e.submit("arrange", sim.Object{"next": "2026-11-24"})
		e.to("2026-11-24")
		e.vote(900, map[string]int{"委乙": 800})
		e.do(e.street, "review", "object", nil)
		e.do(e.street, "bar", "submit", sim.Object{"barred": []string{"主甲"}})
		require.Contains(t, e.lastNotice("结果"), "现有成员：副主任副甲、")
		require.Contains(t, e.lastNotice("结果"), "现有缺额：主任缺 1 人")

		first := e.board().Ballots[0].Result
		require.Contains(t, first.Text, "主甲的当选后来公告无效")
		require.False(t, first.Offices[0].Votes[0].Elected)
		require.True(t, first.Offices[1].Votes[0].Elected)
		require.Empty(t, e.board().Findings)
		e.submit("arrange", sim.Object{"next": "2026-11-26"})
		e.to("2026-11-26")
		e.vote(10, nil)
		require.Equal(t, "2026-12-02", e.open("arrange").Day, "ten days after the election day")
		require.EqualValues(t, 1, e.board().Ballots[2].Result.Offices[0].Seats)
	})
}

func TestElection_ProxiesOfAnotherDayHoldThePoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.submit("place", sim.Object{
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "服务中心"}},
		})
		e.submit("proxies", sim.Object{"proxies": []sim.Object{{"voter": "赵一", "agent": "李明"}}})
		e.move("2026-11-29").Must()
		e.submit("place", sim.Object{})
		e.to("2026-11-29")
		require.False(t, e.At("count"))
		e.refused(e.try(e.organiser, "proxies", "submit", sim.Object{}), "election.passed", "请提交空的名单")
		e.submit("proxies", sim.Object{"proxies": []sim.Object{}})
		require.True(t, e.At("count"))
	})
}

func TestElection_NomineesAreCheckedAndRegisteredAsTheyComeIn(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilNomination()
		men := append(slices.Clone(scriptedNames[:7]), "委丁")
		require.Contains(t, e.checked(e.organiser, "nomination", sim.Object{"people": scriptedPeople(men...)}),
			"election.no_woman")
		people := scriptedPeople(scriptedNames...)
		people[0]["born"] = "2008-11"
		require.NotRegexp(t, "election.no_woman|election.born",
			e.checked(e.organiser, "nomination", sim.Object{"people": people}))
		people[0]["born"] = "2008-12"
		require.Contains(t, e.checked(e.organiser, "nomination", sim.Object{"people": people}), "不满 18 周岁")
		require.False(t, e.try(e.organiser, "nomination", "submit", sim.Object{}).OK(), "an empty list")
		e.submit("nomination", sim.Object{"people": scriptedPeople("主甲")})
		e.to("2026-11-02")
		require.Equal(t, []string{"nomination"}, e.openStages())
		require.Contains(t, e.try(e.organiser, "nomination", "submit", sim.Object{}).String(), "候选人须多于应选名额")
		e.submit("nomination", sim.Object{"people": scriptedPeople(scriptedNames...)})
		require.Equal(t, []string{"vetting"}, e.openStages())
	})
}
