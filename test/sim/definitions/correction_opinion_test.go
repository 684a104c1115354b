package definitions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

var refusalFile = sim.ExpandStages(`format: 2
name: 用房申请
summary: 示例事项
prefix: YF
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
order:
  - {name: hear, ask: {title: 审查, who: {role: street.office, at: streets}, does: 提出意见, within: [{n: 5, unit: workday}],
      basis: {text: 本区设定, tag: D}, answers: [{answer: agree, label: 已审查, opinion: true}]}}
  - {name: letter, issue: {title: 告知书, text: "理由：{hear.opinion}。", signed: "{hear.unit}", applicant: true}}
  - end: {state: completed, text: 已办结}
`)

func TestALetterThatQuotesACorrectedOpinionIsReplacedAfterTheEnd(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		director := sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
		c := sim.MustFile(director, sim.PublishFile(t, w, refusalFile).Kind, sim.Object{"matter": "活动室"})
		sim.SendAnswer(c, "hear", procedure.Agree, sim.Reply{Opinion: "面积不足 30 平方米"}).Must()
		require.False(t, c.Open())
		sim.CorrectOpinion(c, sim.AnswererOf(c, "hear"), "hear", "面积不足 80 平方米").Must()
		sim.ConfirmCorrection(c)
		letters := relief{World: w}.letters(director)
		sim.RequireWords(t, letters["告知书"], "80 平方米")
		sim.RequireWords(t, letters["告知书（已被替换）"], "30 平方米")
	})
}
