package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

const grantByShorthands = `format: 6
name: 困难补助
summary: 困难补助
prefix: KN
starts: [community.director]
public: true
title: "{community}的困难补助"
concerned: community
above: {role: street.head, at: streets}
form:
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: name, title: 姓名, type: text, only: [review]}
  - {name: minor, title: 未成年人, type: yes}
order:
  - name: review
    ask: &stage
      title: 街道初审
      does: 办理
      who: &office {role: street.office, at: streets}
      within: [{n: 3, unit: workday}]
      basis: &own {text: 本区设定, tag: D}
      answers: [{answer: agree, label: 同意, means: consent}, {answer: object, label: 不同意, means: refusal, then: rejected}]
      supplement: {}
  - name: shown
    when: [{of: minor, is: [yes], not: true}]
    show: {title: 补助公示, text: 拟予补助。, for: {n: 7, unit: day}, basis: *own, hearing: {who: *office}}
  - name: grant
    ask: {<<: *stage, title: 区里审批, who: {role: organisation, at: district}}
  - {name: done, end: {state: completed, text: 已批准, letter: {}}}
  - {name: rejected, end: {state: rejected, text: 没有批准, letter: {to: "{name}"}}}
`

// readOnlyLetter returns the one letter that the resident has got in a case.
func readOnlyLetter(t *testing.T, c *sim.Case) (letter residents.ResidentLetter) {
	t.Helper()
	resident, code := c.W.Stranger("resident"), c.W.Library().Codes[c.Number]
	letters := FollowCode(resident, code).Letters
	require.Len(t, letters, 1)
	resident.Post("/public/cases/letter", sim.Object{"code": code, "id": letters[0].ID}).Into(&letter)
	return letter
}

func TestALetterLeavesOutAnUnprintedColumn(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		const table = "{name: parties, title: 当事人, type: rows, only: [review], columns: " +
			"[{name: who, title: 称呼, type: text}, {name: phone, title: 电话, type: phone, unprinted: true}]}"
		file := strings.NewReplacer("\norder:", "\n  - "+table+"\norder:", `letter: {to: "{name}"}`,
			`letter: {text: "{parties}"}`).Replace(grantByShorthands)
		w.Appoint(w.UnitsFor(procedure.Organisation)[0], procedure.Organisation)
		c := FileOnline(w, sim.PublishFile(t, w, file).Kind, sim.Object{
			"community": w.Communities[0].Code,
			"name":      "丁一",
			"parties":   []sim.Object{{"who": "于二", "phone": "13900000002"}},
		})
		sim.SendAnswer(c, "review", procedure.Object, sim.Reply{Opinion: "不符合条件。"}).Must()
		require.Equal(t, []string{"1. 称呼：于二"}, readOnlyLetter(t, c).Paragraphs)
	})
}

func TestTheBodyThatHasDecidedSignsAndGivesTheReason(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		w.Appoint(w.UnitsFor(procedure.Organisation)[0], procedure.Organisation)
		kind := sim.PublishFile(t, w, grantByShorthands).Kind
		file := func(minor bool) *sim.Case {
			return FileOnline(w, kind, sim.Object{"community": w.Communities[0].Code, "name": "丁一", "minor": minor})
		}

		refused := file(true)
		sim.SendAnswer(refused, "review", flow.AskSupplement, sim.Reply{Opinion: "请写全名。"}).Must()
		sim.SendAnswer(refused, "review_supply", procedure.Submit, sim.Reply{
			Form: sim.WholeForm(refused, sim.Object{"name": "丁一一"}),
		}).Must()
		sim.SendAnswer(refused, "review", procedure.Agree, sim.Reply{Opinion: "材料齐全，同意上报。"}).Must()
		// a minor is not displayed, and nobody is asked about objections
		district := sim.OpenTask(refused, "grant").Holder.UnitName
		sim.SendAnswer(refused, "grant", procedure.Object, sim.Reply{Opinion: "收入超过标准。"}).Must()
		letter := readOnlyLetter(t, refused)
		require.Equal(t, district, letter.Signed)
		require.Equal(t, "理由：收入超过标准。", letter.Paragraphs[1])

		early := file(true)
		street := sim.OpenTask(early, "review").Holder.UnitName
		sim.SendAnswer(early, "review", procedure.Object, sim.Reply{Opinion: "不是本街道的居民。"}).Must()
		letter = readOnlyLetter(t, early)
		require.Equal(t, street, letter.Signed)
		require.Equal(t, "理由：不是本街道的居民。", letter.Paragraphs[1])
		require.Contains(t, letter.Paragraphs[2], "向作出决定的单位或其上级单位反映")

		granted := file(false)
		sim.SendAnswer(granted, "review", procedure.Agree, sim.Reply{}).Must()
		var detail cases.CaseDetail
		sim.AppointOnly(w, w.Communities[0].Parent, procedure.StreetOffice).Get("/cases/" + granted.Number).
			Into(&detail)
		require.Equal(t, street, detail.Notices[0].Signed)
		w.Advance(w.Today().AddDays(12).Start())
		sim.SendAnswer(granted, "grant", procedure.Agree, sim.Reply{}).Must()
		require.Equal(t, district, readOnlyLetter(t, granted).Signed)
	})
}
