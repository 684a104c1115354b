package figures_test

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/server/polls"
	"gongzhi/test/sim"
)

// This file recounts a vote's table of households. Ballots are no events, so the rows are compared with what the story
// has cast, and their sums with the notice of the result.

func TestTheTableOfChoicesEqualsARecount(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		director := w.Actor("0101", procedure.CommunityDirector)
		c := openVoteOfFiveOwners(w, director)
		require.Contains(t, sim.NoticeTexts(c, "vote")[0], "可能报送住房城乡建设主管部门")

		var letters polls.Letters
		director.Post("/polls/"+c.Number+"/letters", sim.Object{}).Must().Into(&letters)
		for i, choice := range []string{"yes", "no", "yes", "abstain"} {
			w.Stranger("owner").Post("/vote/cast", sim.Object{"code": letters.Items[i].Code, "choice": choice}).Must()
		}
		w.Advance(c.Waiting(voting.VotingClock).Until.Add(sim.SameMoment))
		sim.SendAnswer(c, "count", procedure.Submit, sim.Reply{Attach: true}).Must()
		sim.SendAnswer(c, "witness", procedure.Agree, sim.Reply{}).Must()
		w.Observe()

		sheets := director.Get("/polls/" + c.Number + "/choices.xlsx").Sheets()
		const areaHead = "专有部分面积（平方米）"
		heads, areas := map[string]int{}, map[string]int{}
		for i, choice := range []string{"同意", "不同意", "同意", "弃权", "未表决"} {
			row := sheets["表决明细"][i]
			require.Equal(t, []string{nameOwner(i), strconv.Itoa(80 + i), choice},
				[]string{row["姓名"], row[areaHead], row["表决意见"]})
			for _, part := range []string{choice, "合计"} {
				heads[part]++
				areas[part] += 80 + i
			}
		}

		require.Len(t, sheets["汇总"], len(heads))
		for _, row := range sheets["汇总"] {
			part := row["表决意见"]
			require.Equal(t, fmt.Sprint(heads[part], areas[part]), row["票数"]+" "+row[areaHead], part)
			if part != "合计" {
				require.Contains(t, sim.NoticeTexts(c, "provisional")[0], fmt.Sprint(part, " ", heads[part], " "))
			}
		}
	})
}

func nameOwner(i int) string { return "示例-业主" + string([]rune("甲乙丙丁戊")[i]) }

func openVoteOfFiveOwners(w *sim.World, director *sim.Actor) *sim.Case {
	form := sim.Object{
		"animal":   "OWNER_278",
		"rule":     "cc278.ordinary",
		"estate":   "望江花园",
		"title":    "屋面改造",
		"question": "是否同意改造方案？",
		"effect":   "预算 6 万元。",
		"proposer": "residents_committee",
		"counting": "owner",
	}

	// The story casts the ballots itself, so the case has no driver.
	c, filed := w.FileDriven(director, "consent", form, func(*sim.Case) sim.Driver { return sim.Driver{} })
	filed.Must()
	sim.SendAnswer(c, "advice", procedure.Agree, sim.Reply{}).Must()

	roll := "编号,楼栋,单元,房号,用途,建筑面积（平方米）,面积来源,业主姓名,证件号码\n"
	for i := range 5 {
		roll += fmt.Sprintf("1-1-%[1]d01,1,1,%[1]d01,住宅,%d,登记簿,%s,%s\n", i+1, 80+i, nameOwner(i), cardOf(1970, i+1))
	}
	file := sim.File{Field: "file", Name: "清册.csv", Content: []byte(roll)}
	director.Upload("/polls/"+c.Number+"/roll", map[string]string{"accept": "true"}, file).Must()
	c.W.Observe()

	sim.SendAnswer(c, "roll", procedure.Publish, sim.Reply{}).Must()
	c.W.Advance(c.Waiting("roll").Until.Add(sim.SameMoment))
	sim.SendAnswer(c, "roll-objections", procedure.Submit, sim.Reply{}).Must()
	sim.SendAnswer(c, "scheme", procedure.Submit, sim.Reply{Attach: true}).Must()
	c.W.Advance(c.Waiting("notice").Until.Add(sim.SameMoment))
	return c
}
