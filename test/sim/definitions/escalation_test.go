package definitions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// The clock reports to the post that the stage names, vacant or not. The case is rebuilt from a record that
// has both reports.
func TestAnOperatorsReportPassesOverAVacantSuperior(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		sim.DismissAll(w, "", procedure.GovernmentOffice)
		c := sim.FileSampleAdmission(w, false)
		sim.Act(w.Operator, c.OpenTasks()[0].ID, sim.Object{"action": procedure.ActEscalate, "opinion": "请督促。"}).Must()
		w.Advance(w.Now().AddDate(0, 0, 21))
		w.LoseEngine()
		w.Observe()
		var told []procedure.Role
		for _, e := range sim.EventsOf[procedure.Reminded](c, procedure.TaskReminded) {
			if e.Value.To != nil {
				told = append(told, e.Value.To.Role)
			}
		}
		require.Equal(t, []procedure.Role{procedure.Supervision, procedure.GovernmentOffice}, told)
	})
}

const signedByCommunities = `format: 2
name: 示例会签
summary: 示例会签
prefix: SL
starts: [department.clerk]
title: "{matter}"
concerned: places
above: {role: street.office, at: streets}
form: [{name: matter, title: 事项, type: text}, {name: places, title: 涉及社区, type: units, level: community}]
order:
  - name: sign
    ask:
      title: 会签
      does: 会签
      who: {role: community.director, at: communities}
      sign: all
      within: [{n: 3, unit: workday}]
      basis: {text: 本区设定, tag: D}
      answers: [{answer: agree, label: 同意}, {answer: object, label: 不同意}]
  - {when: [{of: sign, is: [object]}], end: {state: rejected, text: 不同意}}
  - end: {state: completed, text: 同意}
`

// The engine is lost before the reports are due, and again when they are on record.
func TestARebuiltCaseReportsEachCommunityToItsOwnStreet(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		v := sim.PublishFile(t, w, signedByCommunities)
		c := sim.MustFile(w.Actor(sim.DistrictCode+"-TJJ", procedure.DepartmentClerk), v.Kind, sim.Object{
			"matter": "示例",
			"places": []string{"0101", "0201"},
		})
		w.LoseEngine()
		w.Advance(w.Now().AddDate(0, 0, 21))
		w.LoseEngine()
		w.Observe()
		var told []string
		for _, e := range sim.EventsOf[procedure.Reminded](c, procedure.TaskReminded) {
			if e.Value.To != nil {
				told = append(told, e.Value.To.Unit)
			}
		}
		require.Equal(t, []string{w.StreetOf("0101"), w.StreetOf("0201")}, told)
	})
}
