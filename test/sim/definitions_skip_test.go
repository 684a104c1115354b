package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

const refusedByLetter = `format: 2
name: 救助申请
summary: 救助申请
prefix: JZ
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form: [{name: matter, title: 事由, type: text}, {name: grant, title: 每月救助金, type: money, at: survey}]
order:
  - name: survey
    ask: &stage
      title: 调查核实
      does: 办理
      who: {role: street.office, at: streets}
      within: [{n: 3, unit: workday}]
      basis: {text: 本区设定, tag: D}
      answers: [{answer: agree, label: 同意}, {answer: object, label: 不同意, skips_form: true, then: letter}]
  - end: {state: completed, text: "每月 {grant}"}
  - {name: letter, ask: {<<: *stage, title: 书面告知, answers: [{answer: told, label: 已告知}]}}
  - end: {state: rejected, text: 没有批准}
`

func TestARefusalIsGivenWithoutTheFieldsOfItsStage(t *testing.T) {
	story(t, func(w *World) {
		v := publishFile(t, w, refusedByLetter)
		community := w.Communities[0]
		only(w, community.Code, procedure.CommunityDirector).Post("/cases", Object{"kind": v.Kind, "form": Object{"matter": "生病"}}).Must()
		w.Observe()
		c := w.Cases[0]
		task := c.OpenTasks()[0]
		office := only(w, task.Holder.Unit, procedure.StreetOffice)
		require.True(t, say(office, task.ID, procedure.Agree).Says("form.required"))
		say(office, task.ID, procedure.Object).Must()
		say(office, c.OpenTasks()[0].ID, "told").Must()
		require.Equal(t, procedure.Rejected, c.Case.State)
	})
}
