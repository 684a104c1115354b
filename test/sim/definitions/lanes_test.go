package definitions

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
)

// lanesFile has two lanes, then a report of each community, then two periods.
var lanesFile = strings.ReplaceAll(`format: 2
name: 加装电梯
summary: 示例事项
prefix: DT
starts: [street.office]
title: "{matter}"
above: {role: street.head, at: initiator}
form:
  - {name: matter, title: 事项, type: text}
  - {name: price, title: 单价, type: money}
  - {name: places, title: 社区, type: units, level: community}
  - {name: gap, title: 间距, type: number, at: plan}
  - {name: way, title: 通道, type: text, at: fire, only: [fire, mend]}
  - {name: homes, title: 户数, type: number, at: report}
  - {name: cost, title: 补贴, type: money, at: report, computed: {op: product, of: [price, homes]}}
  - {name: phone, title: 联系电话, type: phone, at: report, only: [review, mend]}
  - {name: runs, title: 运行次数, type: number, at: monthly}
order:
  - name: bureaus
    side:
      - do: [{name: plan, ask: {title: 规划审查, who: {role: street.counsel, at: initiator}, USUAL, {answer: supplement, label: 要求补正, opinion: true, skips_form: true, then: mend}]}}]
      - do: [{name: fire, ask: {title: 消防审查, who: {role: street.party, at: initiator}, USUAL]}}]
  - name: units
    each:
      of: places
      do:
        - {name: report, ask: {title: 社区填报, who: {role: community.director, at: unit}, USUAL]}}
        - {name: review, ask: {title: 街道核对, who: {role: street.counsel, at: initiator}, back: [report], USUAL]}}
        - {name: row, enter: {register: 电梯补贴, fields: [matter, homes], state: 已核对, readers: case}}
  - {name: large, when: [{of: homes, at_least: 10}], ask: {title: 主任审批, who: {role: street.head, at: initiator}, USUAL]}}
  - name: upkeep
    every:
      period: {n: 2, unit: day}
      times: 2
      separate: true
      basis: {text: 本区设定, tag: D}
      do: [{name: monthly, ask: {title: 运行报告, who: {role: street.party, at: initiator}, USUAL]}}]
  - end: {state: completed, text: "{gap}/{homes}/{cost}/{runs}"}
  - {name: mend, ask: {title: 补正, corrects: true, who: {role: street.office, at: initiator}, does: 补正, undated: 随时, basis: {text: 本区设定, tag: D},
      answers: [{answer: submit, label: 提交, then: bureaus}]}}
`, "USUAL", "does: 办理, undated: 随时, basis: {text: 本区设定, tag: D}, answers: [{answer: done, label: 办完}")

func TestLanesUnitsAndPeriodsFillInTheirOwnFields(t *testing.T) {
	sim.Story(t, func(world *sim.World) {
		view := sim.PublishFile(t, world, lanesFile)
		unitA := world.Communities[0].Code
		unitB := world.Communities[1].Code
		street := world.StreetOf(unitA)
		office := sim.AppointOnly(world, street, procedure.StreetOffice)
		counsel := sim.AppointOnly(world, street, procedure.StreetCounsel)
		party := sim.AppointOnly(world, street, procedure.StreetParty)
		head := sim.AppointOnly(world, street, procedure.StreetHead)
		first := sim.AppointOnly(world, unitA, procedure.CommunityDirector)
		second := sim.AppointOnly(world, unitB, procedure.CommunityDirector)
		filed := sim.Object{"matter": "3 号楼", "price": 100, "places": []string{unitA, unitB}}
		c := sim.MustFile(office, view.Kind, filed)
		task := func(stage, unit string) string {
			t.Helper()
			open := c.OpenTasks()
			i := slices.IndexFunc(open, func(t cases.TaskView) bool { return t.Stage == stage && t.Set.Unit == unit })
			require.GreaterOrEqual(t, i, 0, stage)
			return open[i].ID
		}
		fill := func(by *sim.Actor, stage, unit string, form sim.Object) *sim.Response {
			return sim.Act(by, task(stage, unit), sim.Object{"action": "answer", "answer": "done", "form": form})
		}
		read := func(by *sim.Actor, path string) string { return string(by.Get(path).Must().Body) }
		page := "/cases/" + c.Number
		migrate := func() string {
			require.True(t, world.Publish(DraftDefinition(world, view.Kind, &view.Definition)))
			var preview definitions.MigrationPreview
			world.Admin.Get("/definitions/" + string(view.Kind) + "/migration/preview").Into(&preview)
			return preview.Items[0].Refusal
		}

		fill(party, "fire", "", sim.Object{"way": "东侧通道"}).Must()
		sim.Say(counsel, task("plan", ""), procedure.Supplement).Must()
		filed["price"] = 200
		sim.Act(office, task("mend", ""), sim.Object{"action": "answer", "answer": "submit", "form": filed}).Must()
		fill(party, "fire", "", sim.Object{"way": "西侧通道", "gap": 99}).Must()
		require.NotContains(t, read(counsel, page), "西侧通道")
		require.False(t, fill(counsel, "plan", "", sim.Object{}).OK())
		fill(counsel, "plan", "", sim.Object{"gap": 6, "way": "旧的页面"}).Must()
		require.Equal(t, 6.0, c.Form()["gap"])
		require.Equal(t, "西侧通道", c.Form()["way"])

		fill(first, "report", unitA, sim.Object{"homes": 3, "phone": "13900000001"}).Must()
		fill(second, "report", unitB, sim.Object{"homes": 6, "phone": "13900000002", "Sets_report": []any{}}).Must()
		sim.Act(counsel, task("review", unitA), sim.Object{
			"action":    "answer",
			"answer":    procedure.Return,
			"return_to": "report",
			"mode":      procedure.Rerun,
			"opinion":   "少报了一户。",
		}).Must()
		require.Contains(t, read(first, "/tasks/"+task("report", unitA)), "13900000001")
		require.Contains(t, read(counsel, "/tasks/"+task("review", unitB)), "13900000002")
		for _, path := range []string{page, page + "/events", "/tasks/" + task("review", unitB)} {
			require.NotContains(t, read(first, path), "13900000002", path)
		}
		require.Contains(t, read(office, page), "13900000002")
		fill(first, "report", unitA, sim.Object{"homes": 4, "phone": "13900000001"}).Must()
		require.Equal(t, []any{
			map[string]any{"unit": unitA, "homes": 4.0, "cost": 800.0},
			map[string]any{"unit": unitB, "homes": 6.0, "cost": 1200.0},
		}, c.Form()["Sets_report"])

		view.Definition.Field("homes").Most = 500
		require.Contains(t, migrate(), "分别填写的字段")
		view.Definition.Field("homes").Most, view.Definition.Stage("large").Does = 0, "审批"
		require.Empty(t, migrate())
		var order definitions.MigrationView
		path := "/definitions/" + string(view.Kind) + "/migration"
		world.Admin.Post(path, sim.Object{"version": 3, "cases": []string{c.Number}, "reason": "新的办法已经施行"}).Into(&order)
		world.Operator.Post(path+"/review", sim.Object{"id": order.ID, "agree": true}).Must()
		world.Admin.Post(path+"/progress", sim.Object{}).Into(&order)
		require.True(t, order.Cases[0].Moved, order.Cases[0].Refusal)
		world.Observe()

		sim.Say(counsel, task("review", unitA), "done").Must()
		sim.Say(counsel, task("review", unitB), "done").Must()
		sim.Say(head, task("large", ""), "done").Must()
		for _, runs := range []int{20, 30} {
			world.Advance(world.Now().Add(72 * time.Hour))
			fill(party, "monthly", "", sim.Object{"runs": runs}).Must()
		}
		require.Equal(t, "6/10/20.00 元/50", c.Case.Result)
		require.Len(t, sim.EventsOf[procedure.Registered](c, procedure.RegisterEntered), 2)
	})
}
