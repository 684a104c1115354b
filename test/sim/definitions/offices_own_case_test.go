package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

const sealFile = `
format: 8
name: 用印
summary: 街道的工作人员申请用印。
prefix: YY
starts: [street.office]
title: "用印：{matter}"
above: {role: government.office, at: district}
form:
  - {name: matter, title: 事由, type: text}
order:
  - name: approve
    ask:
      title: 领导审批
      does: 审批用印
      who: {role: street.head, at: initiator}
      within: &five [{n: 5, unit: workday}]
      basis: &own {text: 本区设定, tag: D}
      answers: &answers
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: refusal, opinion: true, then: refused}
  - name: check
    ask: {title: 科室核对, does: 核对材料, who: {role: office.street.民政科, at: initiator}, within: *five, basis: *own, answers: *answers}
  - {name: done, end: {state: completed, text: 已同意}}
  - {name: refused, end: {state: rejected, text: 没有同意}}
`

func TestAnApplicantIsSparedHisOfficesTaskInHisOwnCase(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		street := w.Streets[0].Code
		filer, colleague := w.Appoint(street, procedure.StreetOffice), w.Appoint(street, procedure.StreetOffice)
		w.Place(filer, record.Placement{Office: "民政科"}).Must()
		w.Place(colleague, record.Placement{Office: "民政科"}).Must()
		c := sim.MustFile(filer, sim.PublishFile(t, w, sealFile).Kind, sim.Object{"matter": "证明"})
		sim.AgreeAt(c, "approve")
		w.Advance(w.Now().AddDate(0, 1, 0))

		require.Empty(t, sim.DeskTasksOf(filer, c.Number))
		require.Len(t, sim.DeskTasksOf(colleague, c.Number), 1)
		for _, kind := range []notify.Kind{notify.Opened, notify.Red} {
			require.NotContains(t, strings.Join(sim.MessagesOf(filer, kind), ""), "科室核对", kind)
			require.Contains(t, strings.Join(sim.MessagesOf(colleague, kind), ""), "科室核对", kind)
		}
	})
}
