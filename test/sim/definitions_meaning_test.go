package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/server/residents"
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
func readOnlyLetter(t *testing.T, c *Case) (letter residents.ResidentLetter) {
	t.Helper()
	resident, code := c.W.Stranger("resident"), c.W.library().codes[c.Number]
	letters := followCode(resident, code).Letters
	require.Len(t, letters, 1)
	resident.Post("/public/cases/letter", Object{"code": code, "id": letters[0].ID}).Into(&letter)
	return letter
}

func TestALetterLeavesOutAnUnprintedColumn(t *testing.T) {
	story(t, func(w *World) {
		const table = "{name: parties, title: 当事人, type: rows, only: [review], columns: " +
			"[{name: who, title: 称呼, type: text}, {name: phone, title: 电话, type: phone, unprinted: true}]}"
		file := strings.NewReplacer("\norder:", "\n  - "+table+"\norder:", `letter: {to: "{name}"}`, `letter: {text: "{parties}"}`).Replace(grantByShorthands)
		w.Appoint(w.unitsFor(procedure.Organisation)[0], procedure.Organisation)
		c := fileOnline(w, publishFile(t, w, file).Kind, Object{"community": w.Communities[0].Code, "name": "丁一",
			"parties": []Object{{"who": "于二", "phone": "13900000002"}}})
		sendAnswer(c, "review", procedure.Object, reply{opinion: "不符合条件。"}).Must()
		require.Equal(t, []string{"1. 称呼：于二"}, readOnlyLetter(t, c).Paragraphs)
	})
}

func TestTheBodyThatHasDecidedSignsAndGivesTheReason(t *testing.T) {
	story(t, func(w *World) {
		w.Appoint(w.unitsFor(procedure.Organisation)[0], procedure.Organisation)
		kind := publishFile(t, w, grantByShorthands).Kind
		file := func(minor bool) *Case {
			return fileOnline(w, kind, Object{"community": w.Communities[0].Code, "name": "丁一", "minor": minor})
		}

		refused := file(true)
		sendAnswer(refused, "review", flow.AskSupplement, reply{opinion: "请写全名。"}).Must()
		sendAnswer(refused, "review_supply", procedure.Submit, reply{form: wholeForm(refused, Object{"name": "丁一一"})}).Must()
		sendAnswer(refused, "review", procedure.Agree, reply{opinion: "材料齐全，同意上报。"}).Must()
		district := openTask(refused, "grant").Holder.UnitName // a minor is not displayed, and nobody is asked about objections
		sendAnswer(refused, "grant", procedure.Object, reply{opinion: "收入超过标准。"}).Must()
		letter := readOnlyLetter(t, refused)
		require.Equal(t, district, letter.Signed)
		require.Equal(t, "理由：收入超过标准。", letter.Paragraphs[1])

		early := file(true)
		street := openTask(early, "review").Holder.UnitName
		sendAnswer(early, "review", procedure.Object, reply{opinion: "不是本街道的居民。"}).Must()
		letter = readOnlyLetter(t, early)
		require.Equal(t, street, letter.Signed)
		require.Equal(t, "理由：不是本街道的居民。", letter.Paragraphs[1])
		require.Contains(t, letter.Paragraphs[2], "向作出决定的单位或者它的上级反映")

		granted := file(false)
		sendAnswer(granted, "review", procedure.Agree, reply{}).Must()
		var detail cases.CaseDetail
		only(w, w.Communities[0].Parent, procedure.StreetOffice).Get("/cases/" + granted.Number).Into(&detail)
		require.Equal(t, street, detail.Notices[0].Signed)
		w.Advance(w.Today().AddDays(12).Start())
		sendAnswer(granted, "grant", procedure.Agree, reply{}).Must()
		require.Equal(t, district, readOnlyLetter(t, granted).Signed)
	})
}
