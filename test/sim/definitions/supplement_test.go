package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

const answerWithinAPeriod = `format: 6
name: 限期答复
summary: 限期答复
prefix: XQ
starts: [community.director]
public: true
title: "{community}的申请"
concerned: community
above: {role: street.head, at: streets}
form:
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: matter, title: 事项, type: text}
clocks:
  - {name: total, title: 答复期限, within: [{n: 20, unit: day}], basis: &own {text: 本区设定, tag: D}}
order:
  - {name: begin, clock: {do: start, clock: total}}
  - name: intake
    ask: &stage
      title: 登记
      does: 登记
      who: {role: street.office, at: streets}
      on: total
      basis: *own
      answers: [{answer: done, label: 已登记, means: done}]
      supplement: {within: [{n: 30, unit: day}]}
  - name: decide
    ask: {<<: *stage, title: 签发, does: 签发, internal: true, answers: [{answer: agree, label: 同意, means: consent}]}
  - {name: done, end: {state: completed, text: 已答复}}
`

func fileWithinAPeriod(t *testing.T, w *sim.World) *sim.Case {
	return FileOnline(w, sim.PublishFile(t, w, answerWithinAPeriod).Kind, sim.Object{
		"community": w.Communities[0].Code,
		"matter":    "查档",
	})
}

func TestAPeriodPausesForASupplementAndAResidentSeesNoInternalStage(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c := fileWithinAPeriod(t, w)
		pass := func(days int) { w.Advance(w.Now().AddDate(0, 0, days)) }
		supplement := func(stage, matter string) {
			sim.SendAnswer(c, stage, flow.AskSupplement, sim.Reply{Opinion: "请写清楚。"}).Must()
			pass(7)
			sim.SendAnswer(c, stage+"_supply", procedure.Submit, sim.Reply{
				Form: sim.WholeForm(c, sim.Object{"matter": matter}),
			}).Must()
		}
		dueAt := func(stage string) calendar.Date { return calendar.DateOf(sim.OpenTask(c, stage).Due.Add(-1)) }

		first := dueAt("intake")
		pass(7)
		supplement("intake", "查房产档案")
		require.Equal(t, first.AddDays(14), dueAt("intake"), "it begins anew with the complete application")

		follow := func() residents.Followed { return FollowCode(w.Stranger("resident"), w.Library().Codes[c.Number]) }
		sim.SendAnswer(c, "intake", "done", sim.Reply{}).Must()
		require.Equal(t, "正在办理。", follow().Sentence)
		pass(7)
		supplement("decide", "查本人的房产档案")
		require.Equal(t, first.AddDays(21), dueAt("decide"), "later it only pauses")

		sim.SendAnswer(c, "decide", procedure.Agree, sim.Reply{}).Must()
		steps := strings.Join(slicex.Map(follow().Steps, func(s residents.FollowedStep) string { return s.Text }), "\n")
		require.Contains(t, steps, "已登记")
		require.NotContains(t, steps, "同意")
	})
}

func TestAnApplicationThatIsNeverCorrectedEnds(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c := fileWithinAPeriod(t, w)
		sim.SendAnswer(c, "intake", flow.AskSupplement, sim.Reply{Opinion: "请写清楚。"}).Must()
		w.Advance(w.Today().AddDays(45).Start())
		followed := FollowCode(w.Stranger("resident"), w.Library().Codes[c.Number])
		require.False(t, followed.Open)
		require.Contains(t, followed.Sentence, "到期没有补正")
	})
}

func TestASecondCopyOfATemplateGetsAFreePrefix(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		publishBound(w, "leave")
		var copied struct{ Definition flow.Definition }
		w.Admin.Post("/definitions", sim.Object{"template": "leave"}).Into(&copied)
		require.Equal(t, "QJA", copied.Definition.Prefix)
	})
}

func TestWhoOnlyReadsIsToldTheSettingThatLetsHimFile(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishBound(w, "leave")
		reader := sim.AppointToNewPost(w, w.Streets[0].Code, "党工委书记", procedure.UnitReader)
		_, r := w.File(reader, kind, plainLeave(w, 7, 1))
		require.True(t, r.Says("case.not_initiator"))
		sim.RequireWords(t, string(r.Body), "岗位设置", "层级")
	})
}
