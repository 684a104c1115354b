package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules/identity"
	"gongzhi/test/sim"
)

const allowance = `format: 2
name: 困难补助
summary: 困难补助
prefix: BZ
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事由, type: text}
  - {name: card, title: 身份证号码, type: id, only: [review, mend]}
  - {name: cause, title: 原因, type: choice, choices: [{title: 重病}, {title: 火灾}]}
  - {name: members, title: 家庭成员, type: rows, columns: [{name: pay, title: 月收入, type: money}]}
  - {name: age, title: 年龄, type: number, least: 60, computed: {op: age, of: [card]}}
  - {name: earlier, title: 今年已申请, type: number, computed: {op: cases, of: [card, cause], same_year: true}}
  - {name: income, title: 月收入合计, type: money, computed: {op: sum, of: [members], column: pay}}
  - {name: heads, title: 人数, type: number, computed: {op: count, of: [members]}}
  - {name: share, title: 人均收入, type: money, computed: {op: quotient, of: [income, heads]}}
  - {name: rate, title: 每月标准, type: money, computed: {op: bands, bands: [{when: [{of: age, at_least: 80}], value: 20000}, {value: 10000}]}}
  - {name: months, title: 月数, type: number, least: 1, most: 12, at: review}
  - {name: grant, title: 补助金额, type: money, at: review, computed: {op: product, of: [rate, months]}}
order:
  - name: review
    ask: &stage
      title: 审核
      does: 办理
      who: {role: street.office, at: streets}
      within: [{n: 3, unit: workday}]
      basis: {text: 本区设定, tag: D}
      answers: [{answer: agree, label: 同意}]
  - name: again
    when: [{of: earlier, at_least: 1}]
    ask: {<<: *stage, title: 核实重复申请, answers: [{answer: agree, label: 同意}, {answer: object, label: 不同意, then: rejected}]}
  - {name: rich, when: [{of: share, at_least: 100000}], ask: {<<: *stage, title: 核对收入}}
  - name: decide
    ask: {<<: *stage, title: 决定, answers: [{answer: agree, label: 同意}, {answer: supplement, label: 要求补正, then: mend}]}
  - end: {state: completed, text: "补助 {grant}"}
  - {name: rejected, end: {state: rejected, text: 没有批准}}
  - name: mend
    ask: {<<: *stage, title: 补正, corrects: true, who: {role: community.director, at: initiator}, answers: [{answer: submit, label: 提交, then: decide}]}
`

func TestRandomCasesWithComputedFields(t *testing.T) {
	t.Parallel()
	r := sim.PlayRound(t, definitionsModel(), func(w *sim.World) {
		v := sim.PublishFile(t, w, allowance)
		for range 2 {
			fileDefinition(w, v.Kind)
		}
	})
	require.Empty(t, r.Violations)
}

func TestASecondApplicationOfOnePersonIsCountedUntilTheFirstIsWithdrawn(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v := sim.PublishFile(t, w, allowance)
		director := sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
		var card string
		for serial := 1; !strings.HasSuffix(card, "X"); serial++ {
			card = identity.NewCard("990101", calendar.Date{Year: 1940, Month: 3, Day: 2}, serial)
		}
		form := func(card, cause string, pay int) sim.Object {
			return sim.Object{
				"matter":  "生病",
				"card":    card,
				"cause":   cause,
				"members": []sim.Object{{"pay": pay}, {"pay": 0}},
				"earlier": 0,
				"share":   1,
			}
		}
		file := func(card, cause string, earlier int) *sim.Case {
			c := sim.MustFile(director, v.Kind, form(card, cause, 50_000))
			require.EqualValues(t, earlier, c.Form()["earlier"])
			return c
		}
		first := file(card, "重病", 0)
		other := file(card, "火灾", 0)
		second := file(strings.ToLower(card), "重病", 1)
		var alike []hook.AlikeCase
		director.Get("/cases/" + second.Number + "/alike").Into(&alike)
		require.Equal(t, []hook.AlikeCase{{Number: first.Number, State: procedure.Running, Visible: true}}, alike)
		var layout struct{ UI struct{ Later []string } }
		director.Get("/procedures/" + string(v.Kind)).Into(&layout)
		require.ElementsMatch(t, []string{"months", "grant"}, layout.UI.Later,
			"the filing form shows what is computed at the filing")

		// A correction changes the cause and the income: both checks that the case had passed by are now due.
		office := sim.AppointOnly(w, other.OpenTasks()[0].Holder.Unit, procedure.StreetOffice)
		answer := func(by *sim.Actor, stage string, a procedure.Answer, form sim.Object) {
			require.Equal(t, stage, other.OpenTasks()[0].Stage)
			sim.SendAnswer(other, stage, a, sim.Reply{By: by, Form: form}).Must()
		}
		answer(office, "review", procedure.Agree, sim.Object{"months": 3, "grant": 1})
		require.EqualValues(t, 60_000, other.Form()["grant"])
		answer(office, "decide", procedure.Supplement, nil)
		director.Post("/cases/"+first.Number+"/actions", sim.Object{
			"action":  procedure.ActWithdraw,
			"opinion": "不办了。",
		}).Must()
		answer(director, "mend", procedure.Submit, form(card, "重病", 300_000))
		require.EqualValues(t, []any{1.0, 150_000.0}, []any{other.Form()["earlier"], other.Form()["share"]})
		answer(office, "review", procedure.Agree, sim.Object{"months": 3}) // it had agreed to another income
		answer(office, "again", procedure.Agree, nil)
		answer(office, "rich", procedure.Agree, nil)
		answer(office, "decide", procedure.Agree, nil)
		require.Equal(t, "补助 600.00 元", other.Case.Result)
	})
}
