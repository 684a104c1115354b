package elections

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestElection_PeriodsRunFromALateRoll(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilRoll()
		e.To("2026-11-02") // the last permitted day
		e.Submit("roll", sim.Object{"voters": 1000})
		require.Contains(t, e.LastNotice("选民名单公告"), "请在2026年11月9日（周一）以前")
		require.Contains(t, e.LastNotice("提名候选人公告"), "自2026年11月2日（周一）起，至2026年11月5日（周四）止")
		require.Equal(t, []string{"2026-11-09", "2026-11-12", "2026-11-05"},
			e.Days("objection", "decision", "nomination_to"))
		e.Submit("nomination", sim.Object{"people": ScriptedPeople(ScriptedNames...)})
		e.To("2026-11-06")
		e.Vet()
		e.To("2026-11-09")
		require.Empty(t, e.OpenStages(), "objections are still possible")
		e.To("2026-11-10")
		require.Equal(t, "2026-11-12", e.OpenTask("decision").Day)
	})
}

func TestElection_RegistrationRunsFromALateMethod(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilMethod()
		e.To("2026-10-20")
		e.Method()
		require.Contains(t, e.LastNotice("选民登记公告"), "自2026年10月21日（周三）起，至2026年10月30日（周五）止")
		e.To("2026-10-30")
		require.False(t, e.At("roll"))
		e.To("2026-11-03")
		e.Refused(e.Try(e.Organiser, "roll", "submit", sim.Object{"voters": 1000}), "election.passed", "变更选举日")
		e.Move("2026-11-29").Must()
		e.Submit("roll", sim.Object{"voters": 1000})
	})
}

func TestElection_NominationsStayOpenUntilTheirLastDay(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNomination()
		require.Contains(t, e.Sentence.Text, "登记被提名人")
		e.Submit("nomination", sim.Object{"people": ScriptedPeople(ScriptedNames...)})
		e.To("2026-11-01")
		require.Empty(t, e.OpenStages())
		require.NotContains(t, e.Sentence.Text, "登记", "the case does not wait for further nominations")
		e.Decided(e.Organiser, "more_nominees", sim.Object{
			"people": append(ScriptedPeople(ScriptedNames...), sim.Object{
				"name":   "委己",
				"office": "member",
				"sex":    "male",
				"by":     "voters",
				"signed": 10,
			}),
		})
		e.To("2026-11-02")
		require.Equal(t, []string{"vetting"}, e.OpenStages())

		e.To("2026-11-08") // a day too late for the list
		e.Refused(e.Try(e.Street, "vetting", "agree", nil), "election.passed", "同意逾期审查")
		e.Move("2026-11-23").Must()
		e.Vet()
		require.Contains(t, e.LastNotice("被提名人名单"), "委己")
	})
}

func TestElection_OnlyTheAmendmentMovesTheDay(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNomination()
		people := ScriptedPeople(ScriptedNames...)
		e.Refused(e.Try(e.Organiser, "nomination", "submit", sim.Object{"people": people, "day": "2026-11-29"}),
			"form.fixed", "变更选举日")
		e.Refused(e.Act(e.Organiser, sim.Object{"action": "amend", "stage": "move_day"}), "amend.not_decider", "街道")
		e.Refused(e.Move("2026-11-15"), "election.late", "选举日可定为2026年11月17日")
		e.Do(e.Street, "move_day", "abandon", nil)
		require.Empty(t, e.NoticeTexts("变更公告"))

		e.UntilFinal(people)
		past := []string{
			"registration_from", "registration_to", "roll", "objection", "nomination_from", "nomination_to", "nominees",
		}
		before := e.Days(past...)
		e.Move("2026-12-22").Must() // thirty days: the roll holds
		sim.RequireWords(t, e.LastNotice("选举日变更公告"), "由2026年11月22日（周日）改为2026年12月22日（周二）。",
			"提出异议的截止：由2026年11月16日（周一）改为2026年12月16日（周三）", "补登", "理由：台风")
		require.Equal(t, before, e.Days(past...))
		require.Equal(t, []string{"final"}, e.OpenStages())
		require.Equal(t, "2026-12-16", e.OpenTask("final").Day)

		e.PublishFinal("一站")
		e.Move("2026-12-21").Must()
		sim.RequireWords(t, e.LastNotice("选举日变更公告"), "由2026年12月22日（周二）改为", "投票时间和地点：")
		require.NotContains(t, e.LastNotice("选举日变更公告"), "提出异议的截止")
	})
}

func TestElection_ALongPostponementRenewsTheRoll(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNomination()
		e.Submit("nomination", sim.Object{"people": ScriptedPeople(ScriptedNames...)})
		e.Move("2026-12-23").Must() // while people can still object to the first roll
		sim.RequireWords(t, e.LastNotice("选举日变更公告"), "提名候选人最后一天：2026年11月1日（周日），不变", "选民名单：重新核实")
		require.Equal(t, "2026-11-27", e.OpenTask("roll").Day)
		require.Equal(t, []string{"done", "coming", "coming", "coming"},
			e.states("roll", "roll_again", "objection", "decision"))

		e.To("2026-11-27")
		require.ElementsMatch(t, []string{"roll", "vetting"}, e.OpenStages())
		e.Vet()

		e.Submit("roll", sim.Object{"voters": 1010})
		require.Contains(t, e.LastNotice("选民名单公告"), "共 1010 人，按居民小组张贴，证件号码已隐去。对名单有异议的，请在2026年12月2日")
		require.Len(t, e.NoticeTexts("提名候选人公告"), 1)
		require.Equal(t, []string{"done", "done", "coming", "coming"},
			e.states("roll", "roll_again", "objection", "decision"))
		require.Equal(t, []string{"2026-10-28", "2026-11-27"}, e.Days("roll", "roll_again"))

		e.Refused(e.Move("2026-12-16"), "election.late", "重新核实并公布选民名单为2026年11月27日")
		e.Do(e.Street, "move_day", "abandon", nil)
		e.PublishFinal("一站")
		e.To("2026-12-23")
		require.False(t, e.At("count"), "the objections to the new roll have no answer")

		e.Submit("decision", nil)
		require.EqualValues(t, 1010, e.Board().Ballots[0].Voters)
	})
}

// untilProxyIsPublished plays a plain election until its candidates are published with one proxy.
func (e *ScriptedElection) untilProxyIsPublished() {
	e.UntilPaperFinal()
	e.TryFinal(sim.Object{"proxies": []sim.Object{{"voter": "赵一", "agent": "李明"}}}).Must()
}

func TestElection_PostponedOnItsEve(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilProxyIsPublished()
		e.To("2026-11-21")
		e.Amend(e.Street, "move_day")
		e.WarnsOfDay("move_day", "2026-11-23", "election.short_notice", "投票时间、地点和方式距选举日不足 5 日")
		e.Do(e.Street, "move_day", "submit", sim.Object{"day": "2026-11-29"})
		e.To("2026-11-22")
		require.Empty(t, e.Board().Ballots)
		e.Place("一站")
		e.Submit("proxies", sim.Object{})
		require.Contains(t, e.LastNotice("投票时间和地点"), "投票日为2026年11月29日")
		require.Len(t, e.NoticeTexts("委托投票名单"), 2)

		e.To("2026-11-29") // nobody has recorded the candidates' meeting
		require.Equal(t, []string{"count"}, e.OpenStages())
		require.Equal(t, "2026-11-29", e.Board().Ballots[0].Day)
		require.Empty(t, e.Board().Findings)
		e.Refused(e.Act(e.Street, sim.Object{"action": "amend", "stage": "move_day"}), "amend.closed", "另定选举日")
		e.Vote(850, ScriptedWinners)
		require.Contains(t, e.reviewBrief(), "候选人见面会未登记")
	})
}

func TestByElection_SharesTheDaysAndTheAmendment(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.File("by-election", sim.Object{"community": ScriptedCommunity, "since": "2026-09-20"})
		sitting := sittingMembers("主甲", "副甲", "委甲", "委戊")
		e.Submit("scheme", sim.Object{
			"mode":    "all_voters",
			"size":    5,
			"members": 1,
			"sitting": sitting,
			"day":     "2026-11-22",
		})

		e.To("2026-11-02")
		e.Submit("roll", sim.Object{"voters": 1000})
		require.Contains(t, e.LastNotice("选民名单公告"), "2026年11月9日")
		require.Contains(t, e.LastNotice("提名时间变更公告"), "自2026年11月2日（周一）起，至2026年11月5日（周四）止")
		e.Submit("nomination", sim.Object{"people": ScriptedPeople("委乙", "委丙")})
		e.Move("2026-11-29").Must()
		e.To("2026-11-10")
		e.Submit("decision", nil)
		e.Vet()
		e.Refused(e.TryFinal(sim.Object{"people": ScriptedPeople("委乙", "委丁")}), "election.unvetted", "委丁")
		e.PublishFinal("一站")
		e.To("2026-11-29")
		e.Vote(600, map[string]int{"委乙": 400})
		e.Do(e.Street, "review", "object", nil)
		e.Refused(e.Try(e.Street, "bar", "submit", sim.Object{"barred": []string{"主甲"}}), "election.barred", "未当选")
		e.Do(e.Street, "bar", "abandon", nil)
		e.Do(e.Street, "review", "agree", nil)
		require.Contains(t, e.Case.Case.Result, "现有成员 5 人")
	})
}

func TestElection_PollIsHeldWhenNobodyHasAProxy(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		require.Equal(t, []string{"count"}, e.OpenStages())
		require.Empty(t, e.Board().Findings)
		require.Zero(t, e.Board().Late)
		e.Vote(900, map[string]int{"主甲": 800, "副甲": 800, "委甲": 800, "委乙": 800, "委戊": 800})
		require.Len(t, e.Seated(), 5)
	})
}

func TestElection_NoticeNamesASeatVoidedAfterASecondBallot(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		e.Vote(900, map[string]int{"主甲": 800, "副甲": 800, "委甲": 800, "委戊": 800, "委乙": 300, "委丙": 200})
		e.Refused(e.Try(e.Organiser, "arrange", "submit", sim.Object{"next": "2026-12-23"}), "election.next",
			"不得晚于12月22日")
		e.Submit("arrange", sim.Object{"next": "2026-11-24"})
		e.To("2026-11-24")
		e.Vote(900, map[string]int{"委乙": 800})
		e.Do(e.Street, "review", "object", nil)
		e.Do(e.Street, "bar", "submit", sim.Object{"barred": []string{"主甲"}})
		require.Contains(t, e.LastNotice("结果"), "现有成员：副主任副甲、")
		require.Contains(t, e.LastNotice("结果"), "现有缺额：主任缺 1 人")

		first := e.Board().Ballots[0].Result
		require.Contains(t, first.Text, "主甲的当选已公告无效")
		require.False(t, first.Offices[0].Votes[0].Elected)
		require.True(t, first.Offices[1].Votes[0].Elected)
		require.Empty(t, e.Board().Findings)
		e.Submit("arrange", sim.Object{"next": "2026-11-26"})
		e.To("2026-11-26")
		e.Vote(10, nil)
		require.Equal(t, "2026-12-02", e.OpenTask("arrange").Day, "ten days after the election day")
		require.EqualValues(t, 1, e.Board().Ballots[2].Result.Offices[0].Seats)
	})
}

func TestElection_ProxiesOfAnotherDayHoldThePoll(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilProxyIsPublished()
		e.Move("2026-11-29").Must()
		e.Submit("place", sim.Object{})
		e.To("2026-11-29")
		require.False(t, e.At("count"))
		e.Refused(e.Try(e.Organiser, "proxies", "submit", sim.Object{}), "election.passed", "请提交空名单")
		e.Submit("proxies", sim.Object{"proxies": []sim.Object{}})
		require.True(t, e.At("count"))
	})
}

func TestElection_NomineesAreCheckedAndRegisteredAsTheyComeIn(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNomination()
		men := append(slices.Clone(ScriptedNames[:7]), "委丁")
		require.Contains(t, e.Checked(e.Organiser, "nomination", sim.Object{"people": ScriptedPeople(men...)}),
			"election.no_woman")
		people := ScriptedPeople(ScriptedNames...)
		people[0]["born"] = "2008-11"
		require.NotRegexp(t, "election.no_woman|election.born",
			e.Checked(e.Organiser, "nomination", sim.Object{"people": people}))
		people[0]["born"] = "2008-12"
		require.Contains(t, e.Checked(e.Organiser, "nomination", sim.Object{"people": people}), "不满 18 周岁")
		require.False(t, e.Try(e.Organiser, "nomination", "submit", sim.Object{}).OK(), "an empty list")
		e.Submit("nomination", sim.Object{"people": ScriptedPeople("主甲")})
		e.To("2026-11-02")
		require.Equal(t, []string{"nomination"}, e.OpenStages())
		require.Contains(t, e.Try(e.Organiser, "nomination", "submit", sim.Object{}).String(), "候选人须多于应选名额")
		e.Submit("nomination", sim.Object{"people": ScriptedPeople(ScriptedNames...)})
		require.Equal(t, []string{"vetting"}, e.OpenStages())
	})
}
