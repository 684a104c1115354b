package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

const pathsHead = `format: 2
name: 示例事项
summary: 示例事项
prefix: SL
starts: [street.office]
title: "{matter}"
above: {role: street.head, at: initiator}
form:
  - {name: matter, title: 事项, type: text}
`

func officeOfFirstStreet(w *World) *Actor {
	return only(w, w.StreetOf(w.Communities[0].Code), procedure.StreetOffice)
}

func readRegister(by *Actor, title string) string {
	return string(by.Get("/registers/rows?register=" + title).Must().Body)
}

func TestALoopThatASlipHasCausedIsUndone(t *testing.T) {
	story(t, func(w *World) {
		office := officeOfFirstStreet(w)
		c := mustFile(office, publishFile(t, w, expandStages(pathsHead+`  - {name: present, title: 到会人数, type: number, at: meeting}
order:
  - {name: call, ask: {title: 召集, who: {role: street.counsel, at: initiator}, USUAL]}}
  - {name: meeting, ask: {title: 开会, who: {role: street.party, at: initiator}, USUAL]}}
  - {name: few, when: [{of: present, at_least: 10, not: true}], go: failed}
  - {name: file, ask: {title: 归档, who: {role: street.counsel, at: initiator}, USUAL]}}
  - end: {state: completed, text: 已办结}
  - {name: failed, show: {title: 改期公告, text: 人数不够，另行开会。}}
  - {name: anew, go: call}
`)).Kind, Object{"matter": "议事"})
		party := only(w, office.Unit, procedure.StreetParty)
		w.engine.RunLength = 1
		agreeAt(c, "call")
		sendAnswer(c, "meeting", procedure.Agree, reply{form: wholeForm(c, Object{"present": 3})}).Must()
		require.False(t, previewCorrection(c, party, Object{"present": 4}).GoesBack, "still too few")
		correct(c, party, Object{"present": 30}).Must()
		confirmCorrection(c)
		require.Equal(t, []string{"file"}, openStageNames(c))
		requireWords(t, noticeTexts(c, procedure.NoticeOfCorrection)[0], "作废")

		correct(c, party, Object{"present": 3}).Must()
		confirmCorrection(c)
		require.Len(t, noticeTexts(c, "failed"), 2)
		agreeAt(c, "call")
		require.False(t, previewCorrection(c, party, Object{"present": 30}).GoesBack, "the meeting has been called again")
	})
}

func TestThePapersOfADroppedUnitAreWithdrawn(t *testing.T) {
	story(t, func(w *World) {
		office, a, b := officeOfFirstStreet(w), w.Communities[0], w.Communities[1]
		c := mustFile(office, publishFile(t, w, expandStages(pathsHead+`  - {name: places, title: 社区, type: units, level: community}
  - {name: homes, title: 户数, type: number, at: report}
order:
  - name: units
    each:
      of: places
      do:
        - {name: report, ask: {title: 填报, who: {role: community.director, at: unit}, USUAL]}}
        - {name: told, show: {title: 户数公告, text: "{unit}有 {homes} 户。"}}
        - {name: letter, issue: {title: "{unit}回执", to: "{unit}", text: "收到 {homes} 户。", signed: 街道}}
        - {name: row, enter: {register: 户数, fields: [matter, homes], state: 已填报, readers: case}}
  - {name: file, ask: {title: 归档, who: {role: street.counsel, at: initiator}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)).Kind, Object{"matter": "摸底", "places": []string{a.Code, b.Code}})
		for _, homes := range []int{7311, 7322} {
			sendAnswer(c, "report", procedure.Agree, reply{form: Object{"homes": homes}}).Must()
		}
		correct(c, only(w, b.Code, procedure.CommunityDirector), Object{"Sets_report": []Object{{"unit": b.Code, "homes": 7333}}}).Must()
		confirmCorrection(c)
		requireWords(t, noticeTexts(c, procedure.NoticeOfCorrection)[0], b.Name, "7322", "7333")
		requireWords(t, relief{World: w}.letters(office)[b.Name+"回执"], "7333")
		requireWords(t, readRegister(office, "户数"), "7311", "7333")

		correct(c, office, Object{"places": []string{a.Code}}).Must()
		confirmCorrection(c)
		correct(c, office, Object{"matter": "普查"}).Must()
		confirmCorrection(c)
		require.Equal(t, []string{"file"}, openStageNames(c))
		corrections := noticeTexts(c, procedure.NoticeOfCorrection)
		require.Len(t, corrections, 2)
		requireWords(t, corrections[1], "作废")
		require.Empty(t, c.Notices[0].CorrectedBy)
		letters := relief{World: w}.letters(office)
		kept := letters[EventsOf[procedure.IssuedLetter](c, procedure.LetterIssued)[0].Value.Title]
		requireWords(t, kept, a.Name, "7311")
		requireWords(t, letters["撤回"+b.Name+"回执的通知"], "予以撤回")
		require.NotContains(t, letters, b.Name+"回执")
		requireWords(t, readRegister(office, "户数"), "7311", "普查")
		require.NotContains(t, readRegister(office, "户数"), "7333")
	})
}

func TestAWithdrawnRowStaysOutOfItsRegisterWhenTheCaseEnds(t *testing.T) {
	story(t, func(w *World) {
		office := officeOfFirstStreet(w)
		c := mustFile(office, publishFile(t, w, expandStages(pathsHead+`  - {name: large, title: 重点, type: yes}
order:
  - {name: row, when: [{of: large, is: [yes]}], enter: {register: 重点, fields: [matter], state: 在办, otherwise: 中止}}
  - {name: file, ask: {title: 归档, who: {role: street.counsel, at: initiator}, USUAL]}}
  - end: {state: rejected, text: 不予办理}
`)).Kind, Object{"matter": "修桥", "large": true})
		requireWords(t, readRegister(office, "重点"), "修桥")
		correct(c, office, Object{"large": false}).Must()
		confirmCorrection(c)
		sendAnswer(c, "file", procedure.Agree, reply{opinion: "不符合条件。"}).Must()
		require.NotContains(t, string(office.Get("/registers").Must().Body), "重点")
	})
}

func TestAUnitCorrectsItsOwnRowOfAPrivateTable(t *testing.T) {
	story(t, func(w *World) {
		office, a, b := officeOfFirstStreet(w), w.Communities[0].Code, w.Communities[1].Code
		c := mustFile(office, publishFile(t, w, lanesFile).Kind, Object{"matter": "3 号楼", "price": 100, "places": []string{a, b}})
		sendAnswer(c, "plan", "done", reply{form: Object{"gap": 5}}).Must()
		sendAnswer(c, "fire", "done", reply{form: Object{"way": "东侧通道"}}).Must()
		for _, phone := range []string{"13900000001", "13900000002"} {
			sendAnswer(c, "report", "done", reply{form: Object{"homes": 3, "phone": phone}}).Must()
		}
		first := only(w, a, procedure.CommunityDirector)
		row := func(unit, phone string) Object { return Object{"Sets_phone": []Object{{"unit": unit, "phone": phone}}} }
		require.True(t, correct(c, first, row(b, "13900000002")).Says("correction.not_yours"))
		correct(c, first, row(a, "13900000003")).Must()
		for _, path := range []string{"", "/corrections"} {
			page := string(first.Get("/cases/" + c.Number + path).Must().Body)
			requireWords(t, page, "Sets_phone", "13900000003")
			require.NotContains(t, page, "13900000002")
		}
		require.NotContains(t, string(only(w, b, procedure.CommunityDirector).Get("/cases/"+c.Number+"/events").Must().Body), "13900000003")
		requireWords(t, string(encode(c.Form())), "13900000002", "13900000003")
	})
}

func TestSignaturesStandWhenAListGoesBack(t *testing.T) {
	story(t, func(w *World) {
		office, a, b := officeOfFirstStreet(w), w.Communities[0].Code, w.Communities[1].Code
		head := strings.Replace(pathsHead, "form:", "concerned: places\nform:", 1)
		c := mustFile(office, publishFile(t, w, expandStages(head+`  - {name: places, title: 社区, type: units, level: community}
  - {name: large, title: 重点, type: yes}
order:
  - {name: extra, when: [{of: large, is: [yes]}], ask: {title: 加审, who: {role: street.counsel, at: initiator}, USUAL]}}
  - {name: sign, ask: {title: 会签, who: {role: community.director, at: communities}, sign: all, USUAL]}}
  - end: {state: completed, text: 已办结}
`)).Kind, Object{"matter": "修桥", "places": []string{a, b}})
		agreeAt(c, "sign")
		waiting := openTask(c, "sign").Holder.Unit
		correct(c, office, Object{"large": true}).Must()
		confirmCorrection(c)
		w.loseEngine()
		agreeAt(c, "extra")
		require.Equal(t, []string{"sign"}, openStageNames(c))
		require.Equal(t, waiting, openTask(c, "sign").Holder.Unit)
		agreeAt(c, "sign")
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestStandingAnswersOutlastACheckpointAndAMigration(t *testing.T) {
	story(t, func(w *World) {
		director, v := only(w, w.Communities[0].Code, procedure.CommunityDirector), publishFile(t, w, grantFile)
		c := mustFile(director, v.Kind, Object{"matter": "修屋顶", "phone": "13900000001", "name": "丁一", "amount": 700_00})
		agreeAt(c, "check", "vet")
		w.engine.RunLength = 1
		correct(c, director, Object{"urgent": true, "amount": 7000_00}).Must()
		confirmCorrection(c)
		agreeAt(c, "large")
		v.Definition.Stage("file").Does = "装订归档"
		require.True(t, w.publish(w.draft(v.Kind, &v.Definition)))
		require.Empty(t, w.migrate(v.Kind)[0].Refusal)
		require.Equal(t, 2, c.Case.Version)
		w.loseEngine()
		agreeAt(c, "fast")
		require.Equal(t, []string{"pay"}, openStageNames(c))
		require.Len(t, noticeTexts(c, "told"), 1)
	})
}

func TestACorrectedKeyMovesAnEntryToItsRow(t *testing.T) {
	story(t, func(w *World) {
		office := officeOfFirstStreet(w)
		kind := publishFile(t, w, expandStages(pathsHead+`  - {name: card, title: 身份证号, type: id, only: [file]}
  - {name: home, title: 住址, type: text, only: [file]}
order:
  - {name: row, enter: {register: 名册, fields: [matter, home], state: 在册, readers: case, key: field, key_field: card}}
  - {name: file, ask: {title: 归档, who: {role: street.counsel, at: initiator}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)).Kind
		countRows := func() int {
			var rows struct{ Items []struct{} }
			office.Get("/registers/rows?register=名册").Into(&rows)
			return len(rows.Items)
		}
		mustFile(office, kind, Object{"matter": "丁一", "card": "11010519491231002X", "home": "一巷"})
		c := mustFile(office, kind, Object{"matter": "丁一", "card": "110105194912310038", "home": "二巷"})
		require.Equal(t, 2, countRows())
		correct(c, office, Object{"card": "11010519491231002X", "home": "三巷"}).Must()
		confirmCorrection(c)
		require.Equal(t, 1, countRows())
		require.NotContains(t, readRegister(office, "名册"), "二巷")
		for _, e := range c.Events {
			require.False(t, e.Type == procedure.RegisterEntered && strings.Contains(string(e.Fields), "三巷"), "a private value stays in its case")
		}
	})
}

func TestACorrectedDisplayKeepsTheInvestigationOfAnUpheldObjection(t *testing.T) {
	story(t, func(w *World) {
		office := officeOfFirstStreet(w)
		head := only(w, office.Unit, procedure.StreetHead)
		c := mustFile(office, publishFile(t, w, expandStages(pathsHead+`order:
  - {name: check, ask: {title: 初审, who: {role: street.counsel, at: initiator}, USUAL]}}
  - {name: shown, show: {title: 公示, text: "{matter}", for: {n: 7, unit: day}, basis: {text: 本区设定, tag: D}, objections: investigate}}
  - {name: investigate, ask: {title: 核查异议, who: {role: street.head, at: initiator}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)).Kind, Object{"matter": "修屋顶"})
		agreeAt(c, "check")
		path := "/cases/" + c.Number + "/objections"
		office.Post(path, Object{"notice": c.Notices[0].ID, "text": "不属实", "who": "赵邻居"}).Must()
		w.Advance(w.Now().AddDate(0, 0, 18))
		head.Post(path+"/replies", Object{"nos": []int{1}, "upheld": true, "answer": "异议属实"}).Must()

		correct(c, office, Object{"matter": "修院墙"}).Must()
		confirmCorrection(c)
		require.Empty(t, openStageNames(c), "it is displayed again")
		w.Advance(w.Now().AddDate(0, 0, 18))
		require.Equal(t, []string{"investigate"}, openStageNames(c))
	})
}

func TestASlipInARevisionRepeatsNoEarlierStage(t *testing.T) {
	story(t, func(w *World) {
		a, b, right := w.Communities[0].Code, w.Communities[1].Code, w.Communities[2].Code
		for _, community := range []string{a, b, right} {
			w.Actor(community, procedure.CommunityDirector)
		}
		hotline := w.Actor(DistrictCode+"-CY", procedure.Hotline)
		c := fileOnline(w, publishFile(t, w, expandStages(stepsHead+`public: true
order:
  - {name: local, ask: {title: 社区办理, who: {role: community.director, at: communities}, USUAL]}}
  - {name: dispatch, ask: {title: 派单, who: {role: hotline, at: district}, above: {role: government.office, at: district}, USUAL,
      {answer: revise, label: 改社区, opinion: true, revises: [community], then: dispatch}]}}
  - end: {state: completed, text: 已办结}
`)).Kind, Object{"matter": "路灯", "community": a})
		agreeAt(c, "local")
		sendAnswer(c, "dispatch", "revise", reply{by: hotline, opinion: "不在这个社区。", form: wholeForm(c, Object{"community": b})}).Must()

		correct(c, hotline, Object{"community": right}).Must()
		confirmCorrection(c)
		require.Equal(t, []string{"dispatch"}, openStageNames(c))
	})
}
