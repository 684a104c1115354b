package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestNothingIsPaidWhileACorrectionWaits(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := fileGrantToPay(t, w)
		roles := sim.ConfirmingRoles(sim.PreviewCorrection(c, director, sim.Object{"amount": 800_00, "name": "丁壹"}))
		require.Equal(t, []procedure.Role{procedure.StreetCounsel, procedure.StreetHead}, roles,
			"the counsel confirms the amount, and the head the name that he may not read")
		require.False(t, sim.PreviewCorrection(c, director, sim.Object{"amount": 600_00}).GoesBack)
		sim.Correct(c, director, sim.Object{"amount": 600_00}).Must()
		require.True(t, sim.SendAnswer(c, "pay", "paid", sim.Reply{}).Says("correction.holds"))
		sim.ConfirmCorrection(c)
		sim.SendAnswer(c, "pay", "paid", sim.Reply{}).Must()
	})
}

func TestAConfirmationTakesEffectOnTheCaseAsItStandsThen(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		director := sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
		file := strings.Replace(grantFile, "  - {name: told,", "  - {name: begun, phase: 已批准}\n  - {name: told,", 1)
		c := sim.MustFile(director, sim.PublishFile(t, w, file).Kind, sim.Object{
			"matter": "修屋顶",
			"phone":  "13900000001",
			"name":   "丁一",
			"amount": 700_00,
		})
		sim.AgreeAt(c, "check")
		sim.Correct(c, director, sim.Object{"amount": 800_00}).Must()

		task := sim.OpenTask(c, procedure.ConfirmationStage)
		later := sim.Object{
			"action":  procedure.ActAddAfter,
			"target":  sim.Object{"unit": task.Holder.Unit, "role": procedure.StreetHead},
			"opinion": "请再看看",
		}
		require.True(t,
			sim.Act(w.Actor(task.Holder.Unit, task.Holder.Role), task.ID, later).Says("correction.add_after"))

		sim.AgreeAt(c, "vet")
		require.True(t,
			sim.SendAnswer(c, procedure.ConfirmationStage, procedure.Reconsider, sim.Reply{}).Says("correction.passed"))
		sim.ConfirmCorrection(c)
		require.Equal(t, []string{"pay"}, sim.OpenStageNames(c))
	})
}

var hearingFile = sim.ExpandStages(`format: 2
name: 征求意见
summary: 示例事项
prefix: ZQ
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: last, title: 截止日期, type: date}
order:
  - {name: hear, ask: {title: 征求意见, who: {role: street.office, at: streets}, does: 提出意见, due: last, silence: next,
      basis: {text: 本区设定, tag: D}, answers: [{answer: agree, label: 没有意见}]}}
  - end: {state: completed, text: 已办结}
`)

func TestACorrectedDayNeverShortensThePeriodOfThoseWhoAreHeard(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		director := sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
		c := sim.MustFile(director, sim.PublishFile(t, w, hearingFile).Kind, sim.Object{
			"matter": "修屋顶",
			"last":   w.Today().AddDays(14),
		})
		announced := *sim.OpenTask(c, "hear").Due
		sim.Correct(c, director, sim.Object{"last": w.Today().AddDays(1)}).Must()
		require.Equal(t, announced, *sim.OpenTask(c, "hear").Due)
		sim.Correct(c, director, sim.Object{"last": w.Today().AddDays(28)}).Must()
		require.True(t, sim.OpenTask(c, "hear").Due.After(announced))
	})
}
