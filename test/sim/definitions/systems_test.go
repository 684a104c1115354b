package definitions

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/definitions"
	"gongzhi/server/systems"
	"gongzhi/test/sim"
)

const workOrder = `format: 3
name: 维修派单
summary: 维修派单
prefix: WXD
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: note, title: 内部备注, type: text}
  - {name: phone, title: 电话, type: phone, only: [result]}
  - {name: order_no, title: 工单号, type: text, at: result}
order:
  - {name: send, call: {title: 派单, connection: 城运平台, fields: [matter], who: {role: street.office, at: streets}}}
  - name: result
    ask: {title: 处置, does: 反馈处置结果, system: 城运平台, who: {role: street.office, at: streets}, within: [{n: 3, unit: workday}],
      basis: {text: 本区设定, tag: D}, answers: [{answer: done, label: 已办好}]}
  - end: {state: completed, text: "已办好：{order_no}"}
`

func TestAWorkOrderGoesToAnotherSystemAndBack(t *testing.T) {
	sim.Story(t, func(world *sim.World) {
		connectPlatform(world)
		platform, community := world.Platform, world.Communities[0].Code
		director := sim.AppointOnly(world, community, procedure.CommunityDirector)
		office := sim.AppointOnly(world, world.StreetOf(community), procedure.StreetOffice)
		view := sim.PublishFile(t, world, workOrder)
		file := func(down bool) *sim.Case {
			platform.Locked(func() { platform.Fails = func(string) bool { return down } })
			return sim.MustFile(director, view.Kind, sim.Object{
				"matter": "路灯不亮",
				"note":   "不外传",
				"phone":  "13900000731",
			})
		}
		answer := func(by *sim.Client, task string, form sim.Object) *sim.Response {
			defer world.Observe()
			return by.Post("/tasks/"+task+"/actions", sim.Object{"action": "answer", "answer": "done", "form": form})
		}
		setDisabled := func(disabled bool) {
			world.Admin.Do(http.MethodPut, "/connections/"+platform.Connection.ID, sim.Object{
				"revision": platform.Connection.Revision,
				"url":      platform.Server.URL,
				"account":  "platform",
				"disabled": disabled,
			}).Must()
			platform.Connection.Revision++
		}

		c := file(false)
		own, beside := c.OpenTasks()[0], c.OpenTasks()[1]
		require.Equal(t, procedure.Service, own.Holder.Role)
		require.Contains(t, c.Sentence.Text, "当前等待 "+platformName)
		require.NotContains(t, string(platform.Account.Get("/cases/"+c.Number).Must().Body), "13900000731")
		require.Contains(t, string(office.Get("/cases/"+c.Number).Must().Body), "13900000731")
		require.True(t, director.Post("/tasks/"+own.ID+"/actions", sim.Object{"action": "urge"}).Says("urge.system"))
		require.False(t, answer(platform.Account, beside.ID, sim.Object{"order_no": "A1"}).OK())
		require.True(t,
			answer(platform.Account, own.ID, sim.Object{"order_no": "A1", "matter": "别的事"}).Says("form.fixed"))
		var accounts systems.ServiceAccounts
		world.Admin.Get("/service-accounts").Into(&accounts)
		account := accounts.Items[0].ServiceAccount
		entrust := func(login string) {
			world.Admin.Do(http.MethodPut, "/service-accounts/platform", sim.Object{
				"revision":    account.Revision,
				"disabled":    false,
				"name":        account.Name,
				"unit":        account.Unit,
				"responsible": login,
				"scopes":      account.Scopes,
			}).Must()
			account.Revision++
		}
		entrust(director.User)
		require.Contains(t, string(answer(platform.Account, own.ID, sim.Object{"order_no": "A1"}).Body), "该令牌的持有人")
		entrust(account.Responsible)
		world.LoseEngine()
		answer(platform.Account, own.ID, sim.Object{"order_no": "A1"}).Must()
		require.Equal(t, "已办好：A1", c.Case.Result)
		require.Equal(t, http.StatusConflict, answer(platform.Account, own.ID, sim.Object{"order_no": "A2"}).Status)

		healed := file(true)
		withdrawn := file(true)
		skipped := file(true)
		require.Equal(t, "对方返回 503，暂时无法处理", healed.OpenTasks()[0].Subject)
		world.Advance(world.Now().AddDate(0, 0, 2))
		director.Post("/cases/"+healed.Number+"/forecast", sim.Object{}).Must()
		withdrawn.Act(director, sim.Object{"action": "withdraw", "opinion": "自己修好了"}).Must()
		office.Post("/tasks/"+skipped.OpenTasks()[0].ID+"/actions", sim.Object{
			"action":  "answer",
			"answer":  "skip",
			"opinion": "已电话告知",
		}).Must()
		world.Observe()
		world.LoseEngine()
		view.Definition.Summary += "，改过"
		require.True(t, world.Publish(DraftDefinition(world, view.Kind, &view.Definition)))
		for _, moved := range Migrate(world, view.Kind) {
			require.Empty(t, moved.Refusal)
		}
		operator := world.Actor(world.UnitsFor(procedure.Operator)[0], procedure.Operator)
		healed.Act(operator, sim.Object{"action": "suspend", "opinion": "先查一查"}).Must()
		platform.Locked(func() { platform.Fails = func(string) bool { return false } })
		world.Advance(world.Now().AddDate(0, 0, 2))
		require.Len(t, platform.Accepted, 1, "nothing is sent for a suspended case")
		world.LoseEngine()
		healed.Act(operator, sim.Object{"action": procedure.ActContinue, "opinion": "查过了"}).Must()
		world.Advance(world.Now().AddDate(0, 0, 2))
		require.True(t, healed.At("result"), "the call has arrived by itself")
		require.Len(t, platform.Accepted, 2, "nothing more is sent for the other two")
		world.LoseEngine()

		require.True(t,
			world.Admin.Do(http.MethodDelete, "/connections/"+platform.Connection.ID, nil).Says("connection.used"))
		setDisabled(true)
		require.True(t,
			answer(platform.Account, healed.OpenTasks()[0].ID, sim.Object{"order_no": "B1"}).
				Says("connection.disabled"),
		)
		answer(office.Client, healed.OpenTasks()[1].ID, sim.Object{"order_no": "B1"}).Must()
		require.Equal(t, procedure.Completed, healed.Case.State)
		require.Contains(t, file(false).OpenTasks()[0].Subject, "已停用")

		var proof definitions.DefinitionProof
		view.Definition.Order[0].Call.Connection = "没有登记的"
		world.Admin.Post("/definitions/"+string(view.Kind)+"/proof", sim.Object{"definition": view.Definition}).
			Into(&proof)
		require.Len(t, proof.Flaws, 2)
		require.Equal(t, "connection.unknown connection.disabled", proof.Flaws[0].Code+" "+proof.Flaws[1].Code)

		// The controls of the invariants.
		for rule, plant := range map[string]func(id string){
			"system.fields":  func(id string) { platform.Accepted[id] = []string{"matter", "phone"} },
			"system.arrived": func(id string) { delete(platform.Accepted, id) },
		} {
			plant("call_" + c.Number + "_send_1")
			broken := sim.ViolationsOf(world,
				(&definitionCase{Case: c, def: world.Library().Versions[view.Kind][0]}).checkSystems)
			require.Len(t, broken, 1)
			require.True(t, strings.HasPrefix(broken[0], rule))
		}
	})
}
