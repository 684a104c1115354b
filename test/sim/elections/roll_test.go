package elections

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

func TestElection_SizeOfAPaperRollChangesWithANotice(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilRoll()
		e.Submit("roll", sim.Object{"voters": 300, "representatives": []string{"代甲", "代乙"}})
		e.UntilFinal(ScriptedPeople(ScriptedNames...))
		e.PublishFinal("一站")
		require.Empty(t, e.NoticeTexts("更正公告"))

		e.Decided(e.Organiser, "correct_roll", sim.Object{
			"struck_voters":   []sim.Object{{"name": "代乙", "ground": "twice"}, {"name": "钱重", "ground": "twice"}},
			"representatives": []string{"代甲", "代丙"},
		})

		sim.RequireWords(t, e.LastNotice("更正公告"), "更正后共 298 人", "不再列为居民代表：\n代乙", "补列为居民代表：\n代丙")
		e.To("2026-11-22")
		require.EqualValues(t, 298, e.Board().Ballots[0].Voters)
	})
}

func TestElection_NomineeWhoIsStruckOffIsNoCandidate(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNominationOnRoll("李明", "委丁")
		strike := func(no string) (v elections.CorrectionView) {
			e.Organiser.Post("/elections/"+e.Number+"/roll/corrections",
				sim.Object{"strike": []string{no}, "why": "迁出"}).Into(&v)
			return v
		}
		people := ScriptedPeople(append([]string{"委丁"}, ScriptedNames...)...)
		e.Submit("nomination", sim.Object{"people": people})
		require.Empty(t, strike("00001").Warnings)
		require.Contains(t, fmt.Sprint(strike("00002").Warnings), "委丁是本次选举的被提名人")
		e.FromNominationToFinal()

		e.Refused(e.TryFinal(nil), "election.struck", "委丁已从选民名单上除名")
		e.TryFinal(sim.Object{"people": people[1:]}).Must()
		require.Contains(t, e.LastNotice("正式候选人公告"), "已从选民名单上除名：委丁")
		require.Len(t, e.NoticeTexts("更正公告"), 1)
	})
}

func TestElection_WriteInsAreLinesOfTheRoll(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNominationOnRoll("王芳", "王芳", "王芳", "李明") // 委甲 is line 9
		e.UntilFinal(append(ScriptedPeople(ScriptedNames...), sim.Object{
			"name":   "王芳",
			"no":     "2",
			"office": "member",
			"sex":    "female",
			"by":     "party",
		}))
		e.PublishFinal("一站")
		e.To("2026-11-22")

		lines := func(votes ...any) (all []sim.Object) {
			for pair := range slices.Chunk(votes, 2) {
				all = append(all, sim.Object{"name": pair[0], "for": pair[1]})
			}
			return all
		}
		offices := []sim.Object{
			{"office": "chair", "votes": lines("主甲", 12, "主乙", 0)},
			{"office": "vice_chair", "votes": lines("副甲", 12, "副乙", 0)},
			{
				"office": "member",
				"votes": lines("委甲", 5, "委乙", 8, "委丙", 0, "委戊", 0, "王芳", 4, "委甲（00009）", 1, "委甲（9-101）", 1, "王芳(2)", 3,
					"王芳（3）", 1, "王芳（00003）", 1, "李明", 1, "李明（4）", 2),
			},
		}
		e.AgreeOn(sim.Object{"station": "一站", "count": sim.Object{"issued": 12, "returned": 12, "offices": offices}})
		e.Confirm()
		require.ElementsMatch(t, []string{"主甲", "副甲", "委甲", "委乙", "王芳"}, e.Seated())
		sim.RequireWords(t, e.LastNotice("结果"), "委甲 7 票", "王芳 7 票", "王芳（00003） 2 票", "李明 3 票")
	})
}

func TestElection_WhoSubmitsTheCountDoesNotConfirmIt(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		for _, other := range e.W.Holders(ScriptedCommunity, procedure.Witness) {
			if other != e.Witness {
				e.W.Dismiss(other)
			}
		}

		e.UntilPoll("一站", "二站")
		e.Sheet("一站", 900, 900, map[string]int{"主甲": 800, "副甲": 800, "委甲": 800, "委乙": 800, "委戊": 800})
		e.Decided(e.Street, StageVoidBox, sim.Object{"boxes": []string{"二站"}, "box_voters": 1})
		e.Organiser.Post("/tasks/"+e.OpenTask("count").ID+"/actions", sim.Object{
			"action":  "transfer",
			"opinion": "请代办",
			"target":  sim.Object{"unit": ScriptedCommunity, "user": e.Witness.User},
		}).Must()

		e.W.Observe()
		e.Do(e.Witness, "count", "submit", nil)
		e.Refused(e.Try(e.Witness, "witness", "agree", nil), "task.recused", "办理了「投票计票」")
		e.W.Housekeep()
		require.Equal(t, procedure.StreetOffice, e.OpenTask("witness").Holder.Role)

		e.Do(e.Street, "witness", "agree", nil)
		require.Len(t, e.Seated(), 5)
	})
}

func TestRoll_OffersThoseWhoAreOfAgeByTheNewDay(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilRoll()
		table := "姓名,身份证号,出生日期,居民小组,房号,类别\n"
		births := map[string]string{"小甲": "2008-11-25", "小乙": "2008-12-07"}
		for i, name := range append([]string{"小甲", "小乙"}, ScriptedNames...) {
			table += fmt.Sprintf("%s,990101********%04d,%s,1组,%d-101,本地户籍\n",
				name, i, cmp.Or(births[name], "1970-01-01"), i+1)
		}
		path := "/elections/" + e.Number + "/roll"
		file := sim.File{Field: "file", Name: "选民.csv", Content: []byte(table)}
		e.Organiser.Upload(path, map[string]string{"accept": "true"}, file).Must()
		e.Submit("roll", sim.Object{"voters": len(ScriptedNames)})
		e.UntilFinal(ScriptedPeople(ScriptedNames...))
		require.Empty(t, e.readRollView().Eligible)

		e.Move("2026-12-06").Must()
		require.Contains(t, readBrief(e.Organiser, e.Case, "final"), "有 1 人")
		require.False(t, e.Director.Get(path).Must().Mentions("小甲"))
		offered := e.readRollView().Eligible
		require.Len(t, offered, 1)

		admission := sim.Object{"admit": []string{offered[0].No}, "why": "已年满"}
		e.Organiser.Post(path+"/corrections", admission).Must()
		e.W.Observe()
		require.Contains(t, e.LastNotice("更正公告"), "补登 1 人")
		require.True(t, e.Organiser.Get(path+"/voters").Mentions("小甲"))
		require.NotContains(t, readBrief(e.Organiser, e.Case, "final"), "有 1 人")
		e.Refused(e.Organiser.Post(path+"/corrections", admission), "electorate.none", "已补登")
	})
}
