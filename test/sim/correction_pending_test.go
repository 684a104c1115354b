package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestNothingIsPaidWhileACorrectionWaits(t *testing.T) {
	story(t, func(w *World) {
		c, director := fileGrantToPay(t, w)
		require.False(t, previewCorrection(c, director, Object{"amount": 600_00}).GoesBack)
		correct(c, director, Object{"amount": 600_00}).Must()
		require.True(t, sendAnswer(c, "pay", "paid", reply{}).Says("correction.holds"))
		confirmCorrection(c)
		sendAnswer(c, "pay", "paid", reply{}).Must()
	})
}

func TestAConfirmationTakesEffectOnTheCaseAsItStandsThen(t *testing.T) {
	story(t, func(w *World) {
		director := only(w, w.Communities[0].Code, procedure.CommunityDirector)
		file := strings.Replace(grantFile, "  - {name: told,", "  - {name: begun, phase: 已批准}\n  - {name: told,", 1)
		c := mustFile(director, publishFile(t, w, file).Kind, Object{"matter": "修屋顶", "phone": "13900000001", "name": "丁一", "amount": 700_00})
		agreeAt(c, "check")
		correct(c, director, Object{"amount": 800_00}).Must()

		task := openTask(c, procedure.ConfirmationStage)
		later := Object{"action": procedure.ActAddAfter, "target": Object{"unit": task.Holder.Unit, "role": procedure.StreetHead}, "opinion": "请再看看"}
		require.True(t, act(w.Actor(task.Holder.Unit, task.Holder.Role), task.ID, later).Says("correction.add_after"))

		agreeAt(c, "vet")
		require.True(t, sendAnswer(c, procedure.ConfirmationStage, procedure.Reconsider, reply{}).Says("correction.passed"))
		confirmCorrection(c)
		require.Equal(t, []string{"pay"}, openStageNames(c))
	})
}

var hearingFile = expandStages(`format: 2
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
	story(t, func(w *World) {
		director := only(w, w.Communities[0].Code, procedure.CommunityDirector)
		c := mustFile(director, publishFile(t, w, hearingFile).Kind, Object{"matter": "修屋顶", "last": w.Today().AddDays(14)})
		announced := *openTask(c, "hear").Due
		correct(c, director, Object{"last": w.Today().AddDays(1)}).Must()
		require.Equal(t, announced, *openTask(c, "hear").Due)
		correct(c, director, Object{"last": w.Today().AddDays(28)}).Must()
		require.True(t, openTask(c, "hear").Due.After(announced))
	})
}
