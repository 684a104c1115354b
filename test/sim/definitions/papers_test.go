package definitions

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/documents"
	"gongzhi/internal/procedure"
	"gongzhi/server/caseapi"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

const reliefWithPapers = `format: 2
name: 救助申请
summary: 救助申请
prefix: JZ
starts: [community.director]
public: true
title: "{community}的救助申请"
concerned: community
above: {role: street.head, at: streets}
form:
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: name, title: 姓名, type: text, only: [review, mend]}
  - {name: hukou, title: 户口簿, type: file, most: 2, only: [review, mend]}
  - {name: photo, title: 现场照片, type: file, optional: true}
  - {name: area, title: 面积, type: number, places: 2, unit: 平方米}
  - {name: costs, title: 支出, type: rows, columns: [{name: what, title: 项目, type: text}, {name: sum, title: 金额, type: money}]}
  - {name: total, title: 合计, type: money, computed: {op: sum, of: [costs], column: sum}}
  - {name: survey, title: 调查表, type: file, optional: true, at: review}
order:
  - {name: taken, issue: {title: 受理告知书, to: "{name}", text: "{case.filed}收到 {case.number}：{area}，{total}，{hukou}。{costs}", signed: "{case.host}", applicant: true}}
  - name: review
    ask: &stage
      title: 街道审核
      does: 办理
      who: {role: street.office, at: streets}
      within: [{n: 3, unit: workday}]
      basis: {text: 本区设定, tag: D}
      answers: [{answer: agree, label: 同意}, {answer: supplement, label: 要求补正, opinion: true, skips_form: true, then: mend}]
  - name: head
    ask: {<<: *stage, title: 主任审批, who: {role: street.head, at: streets}, answers: [{answer: agree, label: 同意}, {answer: object, label: 不同意, then: refusal}]}
  - end: {state: completed, text: 已批准}
  - {name: refusal, issue: {title: 不予批准告知书, text: "理由：{head.opinion}。", signed: "{head.unit}", applicant: true}}
  - {name: memo, issue: {title: 内部通报, text: "{total}", signed: "{head.unit}"}}
  - end: {state: rejected, text: 没有批准}
  - name: mend
    ask: {<<: *stage, title: 补正, who: {role: community.director, at: communities}, corrects: true, answers: [{answer: submit, label: 已补正, then: review}]}
`

// relief is a district with that procedure, and the people who handle it.
type relief struct {
	*sim.World
	kind                   procedure.Kind
	director, office, head *sim.Actor
}

func newRelief(t *testing.T, w *sim.World) relief {
	t.Helper()
	home := w.Communities[0]
	return relief{
		World:    w,
		kind:     sim.PublishFile(t, w, reliefWithPapers).Kind,
		director: sim.AppointOnly(w, home.Code, procedure.CommunityDirector),
		office:   sim.AppointOnly(w, home.Parent, procedure.StreetOffice),
		head:     sim.AppointOnly(w, home.Parent, procedure.StreetHead),
	}
}

func (r relief) form(hukou ...any) sim.Object {
	return sim.Object{
		"community": r.director.Unit,
		"name":      "丁一",
		"hukou":     hukou,
		"area":      8650,
		"costs":     []any{sim.Object{"what": "住院", "sum": 120_050}, sim.Object{"what": "药费", "sum": 30_000}},
	}
}

func (r relief) answer(by *sim.Actor, answer procedure.Answer, form sim.Object) *sim.Response {
	c := r.Cases[0]
	return sim.SendAnswer(c, c.OpenTasks()[0].Stage, answer, sim.Reply{By: by, Opinion: "收入超过标准。", Form: form})
}

// letters returns the text of each letter that somebody gets listed, by title.
func (r relief) letters(by *sim.Actor) map[string]string {
	var list caseapi.DocumentList
	by.Get("/cases/" + r.Cases[0].Number + "/documents").Into(&list)
	pages := map[string]string{}
	for _, d := range list.Items {
		if d.Kind == "letter" {
			pages[d.Title] = string(by.Get("/documents/letter/html?case=" + d.Case + "&id=" + d.ID).Must().Body)
		}
	}
	return pages
}

func TestPapersBelongToTheirSenderAndTheirField(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		r := newRelief(t, w)
		file := func(form sim.Object) *sim.Response {
			return r.director.Post("/cases", sim.Object{"kind": r.kind, "form": form})
		}
		hukou := r.director.Attach()
		photo := r.director.Attach()
		survey := r.office.Attach()
		require.True(t, file(r.form()).Says("form.required"))
		require.True(t, file(r.form(hukou, photo, r.director.Attach())).Says("form.range"))
		require.True(t, file(r.form(survey)).Says("attachment.unknown"), "somebody else's upload")
		require.True(t, fileAsResident(w, r.kind, r.form(hukou)).Says("paper.unmatched"), "a resident owns no upload")
		form := r.form(hukou)
		form["photo"] = []any{hukou}
		require.True(t, file(form).Says("paper.twice"), "a private paper in an open field")
		form["photo"] = []any{photo}
		file(form).Must()
		require.True(t, file(form).Says("attachment.used"))

		w.Observe()
		form["survey"] = []any{r.director.Attach()}
		require.True(t, r.answer(r.office, procedure.Agree, form).Says("attachment.unknown"))
		form["survey"] = []any{survey}
		r.answer(r.office, procedure.Agree, form).Must()

		path := "/cases/" + r.Cases[0].Number
		for _, c := range []struct {
			by   *sim.Actor
			file string
			sees bool
		}{{r.office, hukou, true}, {r.head, hukou, false}, {r.head, photo, true}, {r.head, survey, true}} {
			require.Equal(t, c.sees, c.by.Get("/attachments/"+c.file).OK())
			require.Equal(t, c.sees, c.by.Get("/attachments/"+c.file+"/about").OK())
			for _, part := range []string{"", "/events", "/archive"} {
				require.Equal(t, c.sees, c.by.Get(path+part).Must().Mentions(c.file), "%s reads %s",
					c.by.Role, path+part)
			}
		}
		var detail cases.CaseDetail
		r.head.Get(path).Into(&detail)
		require.Len(t, detail.Filing.Attachments, 2, "the page finds the papers of stages too")
		approval := r.office.Get("/documents/approval/html?case=" + r.Cases[0].Number).Must()
		require.True(t, approval.Mentions("1 份"))
		require.False(t, approval.Mentions(hukou))
	})
}

func TestAnIssuedDocumentStaysAsItWasAndReachesOnlyItsReaders(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		r := newRelief(t, w)
		c := FileOnline(w, r.kind, r.form(newPaper))
		sim.RequireWords(t, r.letters(r.office)["受理告知书"], "丁一：", c.Number, "86.50 平方米", "1,500.50 元", "1 份",
			"1. 项目：住院；金额：1,200.50 元")

		r.answer(r.office, procedure.Supplement, nil).Must()
		var detail cases.CaseDetail
		r.director.Get("/cases/" + c.Number).Into(&detail)
		form := r.form(detail.Filing.Attachments[0].ID)
		form["name"], form["area"] = "丁二", 9000
		r.answer(r.director, procedure.Submit, form).Must()
		letters := r.letters(r.office)
		sim.RequireWords(t, letters["受理告知书（已被替换）"], "丁一：", "86.50", "不再有效")
		sim.RequireWords(t, letters["受理告知书"], "丁二：", "90.00", "本文书替换")

		r.answer(r.office, procedure.Agree, form).Must()
		require.True(t, sim.Act(r.head, c.OpenTasks()[0].ID, sim.Object{
			"action": procedure.ActAnswer,
			"answer": procedure.Object,
		}).Says("opinion.required"))
		r.answer(r.head, procedure.Object, nil).Must()
		require.Len(t, r.letters(r.office), 4)
		require.Len(t, r.letters(r.head), 2, "without those that have the private name")
		require.False(t, r.head.Get("/cases/"+c.Number+"/events").Must().Mentions("丁二"))
		require.False(t, r.head.Get("/documents/letter/html?case="+c.Number).Must().Mentions("丁二"))

		resident, code := w.Stranger("resident"), w.Library().Codes[c.Number]
		seen := FollowCode(resident, code)
		require.Len(t, seen.Letters, 3, "without the internal one")
		fetch := func(code, id string) *sim.Response {
			return resident.Post("/public/cases/letter", sim.Object{"code": code, "id": id})
		}
		var decision residents.ResidentLetter
		fetch(code, seen.Letters[0].ID).Into(&decision)
		require.Equal(t, []string{"理由：收入超过标准。"}, decision.Paragraphs)
		require.Equal(t, c.Tasks[len(c.Tasks)-1].Holder.UnitName, decision.Signed)
		require.Contains(t, decision.HTML, "收入超过标准")
		require.NotEmpty(t, decision.Word)
		require.Regexp(t, `^\d+年\d+月\d+日$`, decision.Day)
		require.Regexp(t, `\d+年\d+月\d+日收到`, letters["受理告知书"])
		require.NotContains(t, letters["受理告知书"], "（周")
		require.True(t, fetch(code, seen.Letters[1].ID).Must().Mentions("丁二"))
		require.Equal(t, http.StatusNotFound, fetch("0000000000000000", seen.Letters[0].ID).Status)

		var list caseapi.DocumentList
		r.office.Get("/cases/" + c.Number + "/documents").Into(&list)
		isMemo := func(d documents.DocumentView) bool { return d.Title == "内部通报" }
		memo := list.Items[slices.IndexFunc(list.Items, isMemo)]
		require.Equal(t, http.StatusNotFound, fetch(code, memo.ID).Status)
	})
}

func TestABlackedOutArchiveHidesThePersonWhomTheCaseConcerns(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		text := strings.Replace(stepsHead, "title: 事项", "title: 申请人姓名", 1) + stepsReview +
			"  - end: {state: completed, text: 已办结}\n"
		home := w.Communities[0].Code
		form := sim.Object{"matter": "朱桂兰", "community": home}
		c := sim.MustFile(w.Actor(home, procedure.CommunityDirector), sim.PublishFile(t, w, text).Kind, form)

		require.Contains(t, sim.ExportedText(t, c, w.Auditor, sim.Object{}), "朱桂兰")
		require.NotContains(t, sim.ExportedText(t, c, w.Auditor, sim.Object{"black_out": true}), "朱桂兰")
	})
}
