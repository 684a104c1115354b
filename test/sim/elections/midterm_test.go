package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// openByElection has a member of the scripted committee die, and follows the by-election that opens.
func (e *ScriptedElection) openByElection(name string) {
	e.File("departure", sim.Object{
		"community": ScriptedCommunity,
		"name":      name,
		"cause":     "death",
		"day":       "2026-11-22",
		"proof":     "死亡证明",
		"serving":   5,
	})
	e.Do(e.Street, "verify", "agree", nil)
	e.Do(e.Street, "change", "publish", nil)
	require.Contains(e.T, e.Case.Case.Result, "已发起补选")
	e.Case = e.W.Case(sim.EventsOf[procedure.Child](e.Case, procedure.ChildOpened)[0].Value.Case)
}

// vacate is openByElection, and returns the by-election's scheme.
func (e *ScriptedElection) vacate(name, seats string, stay ...string) (scheme sim.Object) {
	e.openByElection(name)
	return sim.Object{
		"mode":    "all_voters",
		"size":    5,
		seats:     1,
		"sitting": sittingMembers(stay...),
		"day":     "2027-01-17",
	}
}

func sittingMembers(names ...string) []sim.Object {
	sitting := ScriptedPeople(names...)
	for _, p := range sitting {
		delete(p, "by")
	}
	return sitting
}

// publishScheme plays a by-election until its roll is published.
func (e *ScriptedElection) publishScheme(scheme sim.Object) {
	e.Submit("scheme", scheme)
	e.To("2026-12-23")
	e.Submit("roll", sim.Object{"voters": 1000})
}

func TestByElection_PromotionOfAMemberOpensTheNext(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilFiled()
		e.publishScheme(e.vacate("主甲", "chairs", "副甲", "委甲", "委乙", "委戊"))
		people := ScriptedPeople("主乙", "副甲")
		people[1]["office"] = "chair"
		e.Submit("nomination", sim.Object{"people": people})
		e.To("2026-12-31")
		e.Submit("decision", nil)
		e.Vet()
		e.PublishFinal("一站")
		e.To("2027-01-17")
		e.Vote(600, map[string]int{"副甲": 400})
		require.Contains(t, e.LastNotice("结果公告"), "现有缺额：副主任缺 1 人（副甲改任）")
		e.Do(e.Street, "review", "agree", nil)
		require.Contains(t, e.Case.Case.Result, "现有成员 4 人")
		require.Contains(t, e.Case.Case.Result, "已发起补选")
	})
}

func TestByElection_OnlyThoseWhoCanTakeTheSeatAreNominated(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilClosed()
		scheme := e.vacate("委戊", "members", "主甲", "副甲", "委甲", "委乙")
		man := scheme["sitting"].([]sim.Object)[3]
		man["sex"] = "female"
		e.Refused(e.Try(e.Organiser, "scheme", "submit", scheme), "committee.sex", "请按原登记信息填写")
		man["sex"] = "male"
		e.publishScheme(scheme)
		require.Contains(t, e.NoticeTexts("补选")[0], "妇女名额")

		people := ScriptedPeople("委丙", "委丁")
		people[0]["sex"] = "female"
		e.Refused(e.Try(e.Organiser, "nomination", "submit", sim.Object{"people": people}), "election.woman", "委丁不得被提名")
		people[1]["sex"] = "female"

		with := func(more sim.Object) *sim.Response {
			more["sex"], more["by"] = "female", "party"
			return e.Try(e.Organiser, "nomination", "submit", sim.Object{
				"people": []sim.Object{people[0], people[1], more},
			})
		}

		e.Refused(with(sim.Object{"name": "委 戊", "office": "member"}), "election.deceased", "去世")
		e.Refused(with(sim.Object{"name": "主甲", "office": "member"}), "election.sitting", "现任主任")
		e.Refused(with(sim.Object{"name": "委己", "office": "member", "relative": "主甲"}), "election.sitting", "近亲属")
		e.Refused(with(sim.Object{"name": "委己", "office": "chair"}), "election.office", "无名额")
		with(sim.Object{"name": "委戊（三组）", "office": "member"}).Must()
		e.Decided(e.Organiser, "more_nominees", sim.Object{"people": people})
	})
}

func TestDeparture_TheStreetVerifiesWhatTheRecordDoesNotConfirm(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilFiled()
		letter := func(name, day string) sim.Object {
			return sim.Object{
				"community": ScriptedCommunity,
				"name":      name,
				"cause":     "resignation",
				"day":       day,
				"proof":     "辞职书",
				"serving":   5,
			}
		}
		_, r := e.W.File(e.Street, "departure", letter("主甲", "2026-11-21"))
		e.Refused(r, "departure.day", "辞职日期不得早于当选日期")

		meet := func(body string, eligible int) {
			e.File("departure", letter("主甲", "2026-11-22"))
			meeting := sim.Object{
				"body":     body,
				"held":     e.W.Today(),
				"eligible": eligible,
				"present":  eligible,
				"yes":      eligible,
			}
			sim.SendAnswer(e.Case, "adopt", "submit", sim.Reply{By: e.Director, Form: meeting, Attach: true}).Must()
		}
		meet("households", 3)
		require.Contains(t, e.OpenTask("change").Subject, "无法核对应到 3 人")
		require.False(t, e.withoutOpinion("change", "object").OK())
		e.Do(e.Street, "change", "object", nil)
		require.Equal(t, procedure.Rejected, e.Case.Case.State)

		meet("residents", 1000)
		require.False(t, e.Try(e.Street, "change", "object", nil).OK())
		confirmed := e.Case

		e.To("2027-06-01")
		e.File("departure", letter("副甲", "2026-11-23"))
		e.To("2027-06-02")
		require.Contains(t, e.OpenTask("change").Subject, "不经会议即视为辞职")
		e.Do(e.Street, "change", "object", nil)

		e.Case = confirmed
		e.withoutOpinion("change", "publish").Must()
	})
}

func TestByElection_OfRepresentativesTakesSevenTasksAndNoRegistration(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilFiled()
		e.openByElection("委甲")
		e.Submit("scheme", sim.Object{
			"mode":            "resident_reps",
			"representatives": residentNames(0, 60),
			"size":            5,
			"members":         1,
			"day":             "2026-12-27",
			"sitting":         sittingMembers("主甲", "副甲", "委乙", "委戊"),
			"office_phone":    "0123-4567890",
		})
		require.Contains(t, e.LastNotice("补选：公告"), "联系电话：0123-4567890")
		require.False(t, sim.Correct(e.Case, e.Organiser, sim.Object{"mode": "all_voters"}).OK(),
			"those voters would have to register")

		e.Submit("nomination", sim.Object{"people": ScriptedPeople("委丙", "委丁")})
		e.To("2026-12-09")
		e.Vet()
		e.To("2026-12-21")
		e.finishByElection("2026-12-27", 55)
		require.Empty(t, e.NoticeTexts("选民"))

		tasks, _ := countSteps(e.Case)
		require.Equal(t, 7, tasks)
	})
}

func TestByElection_OfAllVotersTakesEightTasks(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilFiled()
		e.openByElection("委甲")
		e.Submit("scheme", sim.Object{
			"mode":           "all_voters",
			"size":           5,
			"members":        1,
			"day":            "2027-01-17",
			"sitting":        sittingMembers("主甲", "副甲", "委乙", "委戊"),
			"office_address": "服务中心一楼",
		})

		e.To("2026-12-23")
		e.ImportGroupedRoll()
		e.Submit("roll", sim.Object{"voters": GroupedVoters})
		require.Contains(t, e.LastNotice("选民名单公告"), "服务中心一楼")
		e.To("2026-12-29")
		e.Submit("nomination", sim.Object{"people": ScriptedPeople("委丙", "委丁")})
		e.To("2026-12-31")
		e.Vet()
		e.To("2027-01-11")
		e.finishByElection("2027-01-17", 200)
		tasks, _ := countSteps(e.Case)
		require.Equal(t, 8, tasks)
	})
}

// finishByElection plays from the final list to the end. So many voters come on the day, and elect 委丙.
func (e *ScriptedElection) finishByElection(day string, came int) {
	e.PublishFinal("会场")
	e.Submit("candidates_meeting", nil)
	e.To(day)
	e.Sheet("会场", came, came, map[string]int{"委丙": came - 15, "委丁": 15})
	e.Confirm()
	e.Paper("report", "&id=1", "反对、弃权栏的“—”表示全部或部分投票站未录入")
	e.Do(e.Street, "review", "agree", nil)
	e.W.Observe()
	require.Equal(e.T, procedure.Completed, e.Case.Case.State)
}

func TestRecall_TheLastSheetGoesToTheWitness(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilFiled()
		e.File("recall", sim.Object{
			"community": ScriptedCommunity,
			"received":  "2026-11-22",
			"by":        "all_voters",
			"signed":    100,
			"all":       1000,
			"serving":   5,
			"people":    []sim.Object{{"name": "委甲", "office": "member"}},
			"reasons":   "账目没有公开。",
		})

		e.Do(e.Street, "check", "accept", nil)
		e.Do(e.Street, "defence", "submit", sim.Object{})
		e.Do(e.Director, "call", "submit", sim.Object{
			"mode":     "all_voters",
			"voters":   1000,
			"day":      "2026-12-06",
			"hours":    "8:00 至 17:00",
			"stations": []sim.Object{{"name": "一站", "place": "居委会"}},
		})

		e.To("2026-12-06")
		e.Sheet("一站", 600, 600, EvenVotes(500, "委甲"))
		e.Confirm()
		sim.RequireWords(t, e.LastNotice("罢免投票结果"), "投票有效。提出罢免 1 人，通过 1 人", "投票日期：2026年12月6日")
	})
}
