package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

const payment = `format: 2
name: 先行救助
summary: 示例事项
prefix: XXJZ
starts: [community.director]
title: "{who}"
above: {role: street.head, at: streets}
form:
  - {name: who, title: 姓名, type: text}
order:
  - name: pay
    ask:
      title: 发放
      does: 发放
      who: {role: street.office, at: streets}
      undated: 随时
      basis: {text: 本区设定, tag: D}
      answers: [{answer: paid, label: 已发放, pays: true}]
  - enter: {register: 救助发放, fields: [who], state: 已发放}
  - name: papers
    ask:
      title: 补手续
      does: 补手续
      who: {role: street.head, at: streets}
      undated: 随时
      basis: {text: 本区设定, tag: D}
      answers: [{answer: done, label: 已补齐}]
  - end: {state: completed, text: 已发放}
`

func TestAPaymentAndAWithdrawalAtOnce(t *testing.T) {
	Story(t, func(w *World) {
		home := w.Communities[0]
		director := AppointOnly(w, home.Code, procedure.CommunityDirector)
		office := AppointOnly(w, home.Parent, procedure.StreetOffice)
		c := MustFile(director, PublishFile(t, w, payment).Kind, Object{"who": "王芳"})
		task := c.OpenTasks()[0]

		withdrawal := c.withdrawDuring(director, task, func() {
			Act(office, task.ID, Object{"action": "answer", "answer": "paid"}).Must()
		})

		require.True(t, withdrawal.Says("case.sealed"), withdrawal)
		require.True(t, c.Open())
		require.Len(t, EventsOf[procedure.Registered](c, procedure.RegisterEntered), 1)
	})
}
