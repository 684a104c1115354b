package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
)

const signedByEveryone = `format: 2
name: 补助评议
summary: 示例事项
prefix: PY
public: true
starts: [community.director]
title: "{community}{matter}"
concerned: community
above: {role: government.office, at: district}
form:
  - {name: matter, title: 事项, type: text}
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: card, title: 身份证号码, type: id, only: [sign]}
order:
  - name: sign
    ask:
      title: 评议
      does: 评议
      who: {role: street.office, at: streets, everyone: true}
      sign: all
      within: [{n: 5, unit: workday}]
      basis: {text: 本区设定, tag: D}
      answers:
        - {answer: agree, label: 同意}
        - {answer: object, label: 不同意, opinion: true, told: true, danger: true, then: rejected}
  - {name: done, end: {state: completed, text: 已同意}}
  - {name: rejected, end: {state: rejected, text: 没有同意}}
`

const privateCard = "11010519491231002X"

// fileForSigning has a director file a case that two people of the street must sign.
func fileForSigning(t *testing.T, w *World) (c *Case, director *Actor, signers []*Actor) {
	community := w.Communities[0]
	director = AppointOnly(w, community.Code, procedure.CommunityDirector)
	signers = []*Actor{
		AppointOnly(w, community.Parent, procedure.StreetOffice),
		w.Appoint(community.Parent, procedure.StreetOffice),
	}
	form := Object{"matter": "补助", "community": community.Code, "card": privateCard}
	return MustFile(director, PublishFile(t, w, signedByEveryone).Kind, form), director, signers
}

func taskOf(c *Case, a *Actor) (task cases.TaskView) {
	for _, t := range c.OpenTasks() {
		if t.Holder.User == a.User {
			task = t
		}
	}
	return task
}

func readsCard(a *Actor, c *Case) bool {
	return strings.Contains(string(readForm(a, "/cases/"+c.Number)), privateCard)
}

func TestTheFilersRightsPassWithThePost(t *testing.T) {
	Story(t, func(w *World) {
		c, director, _ := fileForSigning(t, w)
		require.True(t, readsCard(director, c))
		successor := w.handOver(director)
		c.checkFormerHolder(w.moveTo(director, DistrictCode+"-ZFB", procedure.DistrictReader))
		require.True(t, readsCard(successor, c))
		successor.Post("/cases/"+c.Number+"/slip", Object{}).Must()
		c.Act(successor, Object{"action": procedure.ActWithdraw, "opinion": "居民不再申请。"}).Must()
	})
}

func TestTheTaskOfASignerWhoHasLeftIsReportedAndGivenAway(t *testing.T) {
	Story(t, func(w *World) {
		c, _, signers := fileForSigning(t, w)
		task := taskOf(c, signers[0])
		w.Dismiss(signers[0])
		c.checkFormerHolder(w.moveTo(signers[0], w.Streets[1].Code, procedure.UnitReader))
		w.Observe()
		require.True(t, c.TaskByID(task.ID).Unmanned)
		RequireWords(t, string(w.Operator.Get("/cases/"+c.Number).Must().Body), "请联系运行监控人员改派；如该人员已无任何岗位")

		w.RunPeriodicWork()
		var incidents record.Page[opsapi.IncidentView]
		w.Operator.Get("/incidents?case=" + c.Number).Into(&incidents)
		require.Len(t, incidents.Items, 1)
		RequireWords(t, incidents.Items[0].Sentence.Text, "「评议」无人可办", signers[0].Name, "已不在原岗位")
		RequireWords(t, string(w.Operator.Get("/incidents/"+incidents.Items[0].ID).Must().Body), "改派")

		colleague := w.Appoint(signers[0].Unit, procedure.StreetOffice)
		Hand(w.Operator, task.ID, procedure.ActTransfer, colleague).Must()
		require.True(t, readsCard(colleague, c))
		Say(colleague, task.ID, procedure.Agree).Must()

		successor := w.handOver(signers[1])
		w.Observe()
		require.True(t, readsCard(successor, c))
		Say(successor, taskOf(c, successor).ID, procedure.Agree).Must()
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

// The control of the invariant: somebody who is still in his post breaks both of its rules.
func TestAFormerHolderWhoKeepsHisRightsIsReported(t *testing.T) {
	t.Parallel()
	r, _ := RunScript(t, ScriptSeed, ModelNamed("admission"), func(w *World) {
		c, director, _ := fileForSigning(t, w)
		c.checkFormerHolder(formerHolder{director, w.leader()})
	})
	require.Subset(t, RulesOf(r.Violations), []string{"former.reads", "former.acts"})
}

func TestTheHotlinePrintsTheSlipOfAComplaintWhoseClerkHasLeft(t *testing.T) {
	Story(t, func(w *World) {
		community := w.Communities[0].Code
		clerk := AppointOnly(w, community, procedure.CommunityDirector)
		hotline := AppointOnly(w, w.UnitsFor(procedure.Hotline)[0], procedure.Hotline)
		form := Object{
			"topic":     "投诉单位或工作人员",
			"what":      "态度差",
			"community": community,
			"place":     "大厅",
			"phone":     "\u202d139 0000\u200b 0731\u202c",
		}
		c := MustFile(clerk, w.PublishTemplate("report").Kind, form)
		slip := "/cases/" + c.Number + "/slip"
		require.True(t, hotline.Post(slip, Object{}).Says("slip.not_filer"))

		successor := w.handOver(clerk)
		require.Equal(t, 404, successor.Post(slip, Object{}).Status)
		require.Equal(t, 403, w.Operator.Post(slip, Object{}).Status)
		w.IssueSlip(hotline, c.Number)
	})
}
