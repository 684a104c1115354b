package definitions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

const advanceAndMeeting = `format: 2
name: 先行救助
summary: 示例事项
prefix: XXJZ
starts: [community.director]
title: 救助
above: {role: street.head, at: streets}
form:
  - {name: card, title: 身份证号码, type: id, only: [meeting]}
  - {name: earlier, title: 申请过几次, type: number, computed: {op: cases, of: [card]}}
  - {name: day, title: 开会日期, type: date, at: meeting, happened: during_stage}
  - {name: all, title: 应到, type: number, least: 1, at: meeting}
  - {name: came, title: 到会, type: number, within: all, at: meeting}
order:
  - name: advance
    ask: &stage
      title: 先行救助
      does: 办理
      who: {role: street.office, at: streets}
      undated: 随时
      basis: {text: 本区设定, tag: D}
      answers: [{answer: paid, label: 已付, pays: true}, {answer: ordinary, label: 不急}]
  - {name: meeting, ask: {<<: *stage, title: 评议, answers: [{answer: submit, label: 登记}, {answer: object, label: 不评议, skips_form: true, then: letter}]}}
  - {name: few, when: [{of: came, share: {num: 1, den: 2, strict: true, of: all}, not: true}], go: meeting}
  - {name: decide, ask: {<<: *stage, title: 决定, answers: [{answer: agree, label: 同意}, {answer: object, label: 不同意, opinion: true, then: refused}]}}
  - end: {state: completed, text: 已救助}
  - {name: letter, ask: {<<: *stage, title: 书面告知, answers: [{answer: told, label: 已告知}]}}
  - {name: refused, end: {state: rejected, text: 没有批准}}
`

func TestAPaidCaseStaysAndAFailedMeetingSaysWhy(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v, community := sim.PublishFile(t, w, advanceAndMeeting), w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
		file := func(earlier int, answer string) *sim.Case {
			c := sim.MustFile(director, v.Kind, sim.Object{"card": "11010519491231002X"})
			require.EqualValues(t, earlier, c.Form()["earlier"])
			sim.Act(office, c.OpenTasks()[0].ID, sim.Object{"action": "answer", "answer": answer}).Must()
			return c
		}
		withdrawal := sim.Object{"action": "withdraw", "opinion": "不办了。"}
		file(0, "ordinary").Act(director, withdrawal).Must()
		c, opened := file(0, "paid"), w.Today()
		require.True(t, c.Act(director, withdrawal).Says("case.sealed"))

		meet := func(days, came int) *sim.Response {
			return sim.Act(office, c.OpenTasks()[0].ID, sim.Object{
				"action": "answer",
				"answer": "submit",
				"form":   sim.Object{"day": opened.AddDays(days), "all": 10, "came": came},
			})
		}
		require.Contains(t, string(meet(-1, 6).Body), "不得早于")
		require.Contains(t, string(meet(1, 6).Body), "晚于今天")
		w.Advance(opened.AddDays(1).End().Add(-1e9))
		meet(0, 5).Must()
		const why = "「到会」为 5，未超过「应到」10 的 1/2"
		require.Equal(t, "办理（上次"+why+"）", c.OpenTasks()[0].Does)
		require.Contains(t, string(director.Get("/cases/"+c.Number+"/events").Must().Body), "进入「评议」（第 2 轮），原因："+why)
		meet(0, 6).Must() // the count was mistyped: the day stands
		require.Equal(t, "办理", c.OpenTasks()[0].Does)
		sim.Act(office, c.OpenTasks()[0].ID, sim.Object{"action": "answer", "answer": "object", "opinion": "不符合。"}).
			Must()
		require.Equal(t, procedure.Rejected, c.Case.State)
		// A refusal is given without the fields of its stage, and no later stage asks for them.
		c = file(1, "ordinary")
		require.True(t, sim.Say(office, c.OpenTasks()[0].ID, procedure.Submit).Says("form.required"))
		sim.Say(office, c.OpenTasks()[0].ID, procedure.Object).Must()
		sim.Say(office, c.OpenTasks()[0].ID, "told").Must()
		require.Equal(t, procedure.Rejected, c.Case.State)
	})
}
