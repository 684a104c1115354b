package definitions

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

const correctableAllowance = `format: 2
name: 高龄津贴
summary: 示例事项
prefix: GL
public: true
starts: [community.director]
title: "{community}{who}"
concerned: community
above: {role: street.head, at: streets}
form:
  - {name: who, title: 姓名, type: text}
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: born, title: 出生日期, type: date}
  - {name: age, title: 年龄, type: number, least: 80, computed: {op: age, of: [born]}}
  - {name: card, title: 身份证号码, type: id, only: [review, fix]}
  - {name: earlier, title: 申请过几次, type: number, only: [review, fix], computed: {op: cases, of: [card]}}
  - {name: book, title: 户口簿, type: file, optional: true}
  - {name: note, title: 内部备注, type: text, optional: true, at: review}
order:
  - name: review
    ask:
      title: 审核
      does: 审核
      who: {role: street.office, at: streets}
      undated: 随时
      basis: {text: 本区设定, tag: D}
      answers:
        - {answer: agree, label: 同意}
        - {answer: supplement, label: 要求补正, opinion: true, told: true, then: fix}
  - phase: 已批准
  - name: pay
    ask: {title: 发放, does: 发放, who: {role: street.office, at: streets}, undated: 随时, basis: {text: 本区设定, tag: D}, answers: [{answer: done, label: 已发放}]}
  - end: {state: completed, text: 已发放}
  - name: fix
    ask:
      title: 补正
      does: 补正
      who: {role: community.director, at: communities}
      within: [{n: 5, unit: workday}]
      basis: {text: 本区设定, tag: D}
      corrects: true
      silence: lapsed
      answers: [{answer: submit, label: 已补正, resident: 提交补正, then: review}]
  - {name: lapsed, end: {state: refused, text: 逾期未补正}}
`

func TestAnApplicantCorrectsAndWithdraws(t *testing.T) {
	sim.Story(t, func(world *sim.World) {
		view := sim.PublishFile(t, world, correctableAllowance)
		community := world.Communities[0].Code
		resident := world.Stranger("resident")
		director := sim.AppointOnly(world, community, procedure.CommunityDirector)
		office := sim.AppointOnly(world, world.StreetOf(community), procedure.StreetOffice)
		form := sim.Object{"who": "王芳", "community": community, "born": "1940-03-02", "card": "11010519491231002X"}
		with := func(changes sim.Object) sim.Object { return sampleform.Override(form, changes) }
		follow := func(code string) residents.Followed { return FollowCode(resident, code) }
		askFor := func(c *sim.Case, what string) {
			sim.Act(office, c.OpenTasks()[0].ID, sim.Object{
				"action":  "answer",
				"answer":  "supplement",
				"opinion": what,
				"form":    c.Form(),
			}).Must()
		}
		withdraw := func(c *sim.Case, code string) *sim.Response {
			defer world.Observe()
			return resident.Post("/public/cases/answer", sim.Object{
				"code":   code,
				"task":   c.Number,
				"answer": "withdraw",
			})
		}
		file := func() (*sim.Case, string) {
			c := FileOnline(world, view.Kind, form)
			return c, world.Library().Codes[c.Number]
		}

		require.NotContains(t, string(resident.Get("/public/forms").Must().Body), "申请过几次")
		young, _ := json.Marshal(with(sim.Object{"born": "2000-01-01"}))
		var computed []residents.ComputedValue
		resident.Post("/public/forms/computed", sim.Object{"kind": view.Kind, "form": string(young)}).Into(&computed)
		require.Len(t, computed, 1)
		require.Contains(t, computed[0].Problem, "须达到 80")

		online, code := file()
		require.Nil(t, follow(code).Supplement)
		require.True(t, director.Post("/cases/"+online.Number+"/slip", nil).Says("slip.none"))
		askFor(online, "缺户口簿")
		asked := follow(code).Supplement
		require.Equal(t, []string{"缺户口簿"}, asked.Missing)
		require.Contains(t, asked.Due, "逾期未补正的，不再办理")
		require.Contains(t, asked.Form, "card")
		require.NotContains(t, asked.Form, "earlier")
		ask, pdf := asked.Answers[0], sim.File{Field: "papers", Name: "x.pdf", Content: []byte(sampleform.PDF)}
		require.True(t, resident.Post("/public/cases/answer", sim.Object{
			"code":   code,
			"task":   ask.Task,
			"answer": ask.Answer,
		}).Says("resident.not_asked"))
		require.True(t, correctAsResident(resident, code, ask, form, "").Says("correction.unchanged"))
		require.True(t,
			correctAsResident(resident, code, ask, with(sim.Object{"born": "2000-01-01"}), "").Says("case.blocked"))
		require.True(t, correctAsResident(resident, code, ask,
			with(sim.Object{"book": []string{director.Attach()}}), "").Says("paper.unmatched"))
		correctAsResident(resident, code, ask, with(sim.Object{
			"book":      []string{"upload:0"},
			"card":      "440524188001010014",
			"community": "别处",
			"note":      "猜",
		}), "", pdf).Must()
		require.True(t, online.At("review"))
		now := online.Form()
		require.Equal(t, "440524188001010014", now["card"])
		require.Equal(t, community, now["community"])
		require.Nil(t, now["note"])
		office.Get("/attachments/" + now["book"].([]any)[0].(string)).Must()
		require.True(t, correctAsResident(resident, code, ask, form, "再来").Says("resident.not_asked"))

		askFor(online, "姓名不对")
		asked = follow(code).Supplement
		require.Equal(t, []string{"姓名不对"}, asked.Missing)
		correctAsResident(resident, code, asked.Answers[0], with(sim.Object{"who": "王方", "book": now["book"]}), "").
			Must()
		require.Equal(t, now["book"], online.Form()["book"])
		sim.Act(office, online.OpenTasks()[0].ID, sim.Object{
			"action": "answer",
			"answer": "agree",
			"form":   online.Form(),
		}).Must()
		require.True(t, withdraw(online, code).Says("resident.not_asked"), "it is approved")

		counter, _ := world.File(director, view.Kind, form)
		require.True(t, office.Post("/cases/"+counter.Number+"/slip", nil).Says("slip.not_filer"))
		lost, slip := world.IssueSlip(director, counter.Number), world.IssueSlip(director, counter.Number)
		require.True(t, resident.Post("/public/cases/follow", sim.Object{"code": lost}).Says("resident.code"))
		askFor(counter, "缺户口簿")
		correctAsResident(resident, slip, follow(slip).Supplement.Answers[0],
			with(sim.Object{"book": []string{"upload:0"}}), "", pdf).Must()
		require.Contains(t, follow(slip).Steps[2].Text, "您答复")
		withdraw(counter, slip).Must()
		require.Equal(t, procedure.Withdrawn, counter.Case.State)

		silent, code := file()
		askFor(silent, "缺户口簿")
		world.Advance(silent.OpenTasks()[0].Due.Add(1))
		seen := follow(code)
		require.Equal(t, []string{"逾期未补正。", "到期未收到您的补正"}, []string{seen.Sentence, seen.Steps[len(seen.Steps)-1].Text})

		generated, code := file()
		askFor(generated, "请核对")
		driver := &definitionCase{
			Case:   generated,
			def:    &view.Definition,
			filler: newFormFiller(world, &view.Definition, generated.Filing.Schema),
		}
		driver.actAsApplicant(resident, code, follow(code))
		require.False(t, generated.At("fix"))
	})
}
