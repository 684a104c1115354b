package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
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

func officeOfFirstStreet(w *sim.World) *sim.Actor {
	return sim.AppointOnly(w, w.StreetOf(w.Communities[0].Code), procedure.StreetOffice)
}

func readRegister(by *sim.Actor, title string) string {
	return string(by.Get("/registers/rows?register=" + title).Must().Body)
}

func TestALoopThatASlipHasCausedIsUndone(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		office := officeOfFirstStreet(w)
		c := sim.MustFile(
			office,
			sim.PublishFile(t,
				w,
				sim.ExpandStages(pathsHead+`  - {name: present, title: 到会人数, type: number, at: meeting}
order:
  - {name: call, ask: {title: 召集, who: {role: street.counsel, at: initiator}, USUAL]}}
  - {name: meeting, ask: {title: 开会, who: {role: street.party, at: initiator}, USUAL]}}
  - {name: few, when: [{of: present, at_least: 10, not: true}], go: failed}
  - {name: file, ask: {title: 归档, who: {role: street.counsel, at: initiator}, USUAL]}}
  - end: {state: completed, text: 已办结}
  - {name: failed, show: {title: 改期公告, text: 人数不够，另行开会。}}
  - {name: anew, go: call}
`),
			).Kind,
			sim.Object{"matter": "议事"},
		)
		party := sim.AppointOnly(w, office.Unit, procedure.StreetParty)
		w.Engine.RunLength = 1
		sim.AgreeAt(c, "call")
		sim.SendAnswer(c, "meeting", procedure.Agree, sim.Reply{Form: sim.WholeForm(c, sim.Object{"present": 3})}).
			Must()
		require.False(t, sim.PreviewCorrection(c, party, sim.Object{"present": 4}).GoesBack, "still too few")
		sim.Correct(c, party, sim.Object{"present": 30}).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, []string{"file"}, sim.OpenStageNames(c))
		sim.RequireWords(t, sim.NoticeTexts(c, procedure.NoticeOfCorrection)[0], "作废")

		sim.Correct(c, party, sim.Object{"present": 3}).Must()
		sim.ConfirmCorrection(c)
		require.Len(t, sim.NoticeTexts(c, "failed"), 2)
		sim.AgreeAt(c, "call")
		require.False(t, sim.PreviewCorrection(c, party, sim.Object{"present": 30}).GoesBack,
			"the meeting has been called again")
	})
}

func TestThePapersOfADroppedUnitAreWithdrawn(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		office := officeOfFirstStreet(w)
		a := w.Communities[0]
		b := w.Communities[1]
		c := sim.MustFile(
			office,
			sim.PublishFile(t,
				w,
				sim.ExpandStages(pathsHead+`  - {name: places, title: 社区, type: units, level: community}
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
`),
			).Kind,
			sim.Object{"matter": "摸底", "places": []string{a.Code, b.Code}},
		)
		for _, homes := range []int{7311, 7322} {
			sim.SendAnswer(c, "report", procedure.Agree, sim.Reply{Form: sim.Object{"homes": homes}}).Must()
		}
		sim.Correct(c, sim.AppointOnly(w, b.Code, procedure.CommunityDirector), sim.Object{
			"Sets_report": []sim.Object{{"unit": b.Code, "homes": 7333}},
		}).Must()
		sim.ConfirmCorrection(c)
		sim.RequireWords(t, sim.NoticeTexts(c, procedure.NoticeOfCorrection)[0], b.Name, "7322", "7333")
		sim.RequireWords(t, relief{World: w}.letters(office)[b.Name+"回执"], "7333")
		sim.RequireWords(t, readRegister(office, "户数"), "7311", "7333")

		sim.Correct(c, office, sim.Object{"places": []string{a.Code}}).Must()
		sim.ConfirmCorrection(c)
		sim.Correct(c, office, sim.Object{"matter": "普查"}).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, []string{"file"}, sim.OpenStageNames(c))
		corrections := sim.NoticeTexts(c, procedure.NoticeOfCorrection)
		require.Len(t, corrections, 2)
		sim.RequireWords(t, corrections[1], "作废")
		require.Empty(t, c.Notices[0].CorrectedBy)
		letters := relief{World: w}.letters(office)
		kept := letters[sim.EventsOf[procedure.IssuedLetter](c, procedure.LetterIssued)[0].Value.Title]
		sim.RequireWords(t, kept, a.Name, "7311")
		sim.RequireWords(t, letters["撤回"+b.Name+"回执的通知"], "予以撤回")
		require.NotContains(t, letters, b.Name+"回执")
		sim.RequireWords(t, readRegister(office, "户数"), "7311", "普查")
		require.NotContains(t, readRegister(office, "户数"), "7333")
	})
}

func TestAWithdrawnRowStaysOutOfItsRegisterWhenTheCaseEnds(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		office := officeOfFirstStreet(w)
		c := sim.MustFile(
			office,
			sim.PublishFile(t, w, sim.ExpandStages(pathsHead+`  - {name: large, title: 重点, type: yes}
order:
  - {name: row, when: [{of: large, is: [yes]}], enter: {register: 重点, fields: [matter], state: 在办, otherwise: 中止}}
  - {name: file, ask: {title: 归档, who: {role: street.counsel, at: initiator}, USUAL]}}
  - end: {state: rejected, text: 不予办理}
`)).Kind,
			sim.Object{"matter": "修桥", "large": true},
		)
		sim.RequireWords(t, readRegister(office, "重点"), "修桥")
		sim.Correct(c, office, sim.Object{"large": false}).Must()
		sim.ConfirmCorrection(c)
		sim.SendAnswer(c, "file", procedure.Agree, sim.Reply{Opinion: "不符合条件。"}).Must()
		require.NotContains(t, string(office.Get("/registers").Must().Body), "重点")
	})
}

func TestAUnitCorrectsItsOwnRowOfAPrivateTable(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		office := officeOfFirstStreet(w)
		a := w.Communities[0].Code
		b := w.Communities[1].Code
		c := sim.MustFile(office, sim.PublishFile(t, w, lanesFile).Kind, sim.Object{
			"matter": "3 号楼",
			"price":  100,
			"places": []string{a, b},
		})

		sim.SendAnswer(c, "plan", "done", sim.Reply{Form: sim.Object{"gap": 5}}).Must()
		sim.SendAnswer(c, "fire", "done", sim.Reply{Form: sim.Object{"way": "东侧通道"}}).Must()
		for _, phone := range []string{"13900000001", "13900000002"} {
			sim.SendAnswer(c, "report", "done", sim.Reply{Form: sim.Object{"homes": 3, "phone": phone}}).Must()
		}

		first := sim.AppointOnly(w, a, procedure.CommunityDirector)
		row := func(unit, phone string) sim.Object {
			return sim.Object{"Sets_phone": []sim.Object{{"unit": unit, "phone": phone}}}
		}
		require.True(t, sim.Correct(c, first, row(b, "13900000002")).Says("correction.not_yours"))

		sim.Correct(c, first, row(a, "13900000003")).Must()
		for _, path := range []string{"", "/corrections"} {
			page := string(first.Get("/cases/" + c.Number + path).Must().Body)
			sim.RequireWords(t, page, "Sets_phone", "13900000003")
			require.NotContains(t, page, "13900000002")
		}

		require.NotContains(t,
			string(sim.AppointOnly(w, b, procedure.CommunityDirector).Get("/cases/"+c.Number+"/events").Must().Body),
			"13900000003",
		)
		sim.RequireWords(t, string(sim.Encode(c.Form())), "13900000002", "13900000003")
	})
}

func TestSignaturesStandWhenAListGoesBack(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		office := officeOfFirstStreet(w)
		a := w.Communities[0].Code
		b := w.Communities[1].Code
		head := strings.Replace(pathsHead, "form:", "concerned: places\nform:", 1)
		c := sim.MustFile(
			office,
			sim.PublishFile(t, w, sim.ExpandStages(head+`  - {name: places, title: 社区, type: units, level: community}
  - {name: large, title: 重点, type: yes}
order:
  - {name: extra, when: [{of: large, is: [yes]}], ask: {title: 加审, who: {role: street.counsel, at: initiator}, USUAL]}}
  - {name: sign, ask: {title: 会签, who: {role: community.director, at: communities}, sign: all, USUAL]}}
  - end: {state: completed, text: 已办结}
`)).Kind,
			sim.Object{"matter": "修桥", "places": []string{a, b}},
		)

		sim.AgreeAt(c, "sign")
		waiting := sim.OpenTask(c, "sign").Holder.Unit
		sim.Correct(c, office, sim.Object{"large": true}).Must()
		sim.ConfirmCorrection(c)
		w.LoseEngine()
		sim.AgreeAt(c, "extra")
		require.Equal(t, []string{"sign"}, sim.OpenStageNames(c))
		require.Equal(t, waiting, sim.OpenTask(c, "sign").Holder.Unit)

		sim.AgreeAt(c, "sign")
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestStandingAnswersOutlastACheckpointAndAMigration(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		director := sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
		v := sim.PublishFile(t, w, grantFile)
		c := sim.MustFile(director, v.Kind, sim.Object{
			"matter": "修屋顶",
			"phone":  "13900000001",
			"name":   "丁一",
			"amount": 700_00,
		})

		sim.AgreeAt(c, "check", "vet")
		w.Engine.RunLength = 1
		sim.Correct(c, director, sim.Object{"urgent": true, "amount": 7000_00}).Must()
		sim.ConfirmCorrection(c)
		sim.AgreeAt(c, "large")
		v.Definition.Stage("file").Does = "装订归档"
		require.True(t, w.Publish(DraftDefinition(w, v.Kind, &v.Definition)))
		require.Empty(t, Migrate(w, v.Kind)[0].Refusal)
		require.Equal(t, 2, c.Case.Version)

		w.LoseEngine()
		sim.AgreeAt(c, "fast")
		require.Equal(t, []string{"pay"}, sim.OpenStageNames(c))
		require.Len(t, sim.NoticeTexts(c, "told"), 1)
	})
}

func TestACorrectedKeyMovesAnEntryToItsRow(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		office := officeOfFirstStreet(w)
		kind := sim.PublishFile(t, w, sim.ExpandStages(pathsHead+`  - {name: card, title: 身份证号, type: id, only: [file]}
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

		sim.MustFile(office, kind, sim.Object{"matter": "丁一", "card": "11010519491231002X", "home": "一巷"})
		c := sim.MustFile(office, kind, sim.Object{"matter": "丁一", "card": "110105194912310038", "home": "二巷"})
		require.Equal(t, 2, countRows())
		sim.Correct(c, office, sim.Object{"card": "11010519491231002X", "home": "三巷"}).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, 1, countRows())
		require.NotContains(t, readRegister(office, "名册"), "二巷")
		for _, e := range c.Events {
			require.False(t, e.Type == procedure.RegisterEntered && strings.Contains(string(e.Fields), "三巷"),
				"a private value stays in its case")
		}
	})
}

func TestACorrectedDisplayKeepsTheInvestigationOfAnUpheldObjection(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		office := officeOfFirstStreet(w)
		head := sim.AppointOnly(w, office.Unit, procedure.StreetHead)
		c := sim.MustFile(office, sim.PublishFile(t, w, sim.ExpandStages(pathsHead+`order:
  - {name: check, ask: {title: 初审, who: {role: street.counsel, at: initiator}, USUAL]}}
  - {name: shown, show: {title: 公示, text: "{matter}", for: {n: 7, unit: day}, basis: {text: 本区设定, tag: D}, objections: investigate}}
  - {name: investigate, ask: {title: 核查异议, who: {role: street.head, at: initiator}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)).Kind, sim.Object{"matter": "修屋顶"})
		sim.AgreeAt(c, "check")
		path := "/cases/" + c.Number + "/objections"
		office.Post(path, sim.Object{"notice": c.Notices[0].ID, "text": "不属实", "who": "赵邻居"}).Must()
		w.Advance(w.Now().AddDate(0, 0, 18))
		head.Post(path+"/replies", sim.Object{"nos": []int{1}, "upheld": true, "answer": "异议属实"}).Must()

		sim.Correct(c, office, sim.Object{"matter": "修院墙"}).Must()
		sim.ConfirmCorrection(c)
		require.Empty(t, sim.OpenStageNames(c), "it is displayed again")
		w.Advance(w.Now().AddDate(0, 0, 18))
		require.Equal(t, []string{"investigate"}, sim.OpenStageNames(c))
	})
}

func TestASlipInARevisionRepeatsNoEarlierStage(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		a := w.Communities[0].Code
		b := w.Communities[1].Code
		right := w.Communities[2].Code
		for _, community := range []string{a, b, right} {
			w.Actor(community, procedure.CommunityDirector)
		}
		hotline := w.Actor(sim.DistrictCode+"-CY", procedure.Hotline)
		c := FileOnline(w, sim.PublishFile(t, w, sim.ExpandStages(stepsHead+`public: true
order:
  - {name: local, ask: {title: 社区办理, who: {role: community.director, at: communities}, USUAL]}}
  - {name: dispatch, ask: {title: 派单, who: {role: hotline, at: district}, above: {role: government.office, at: district}, USUAL,
      {answer: revise, label: 改社区, opinion: true, revises: [community], then: dispatch}]}}
  - end: {state: completed, text: 已办结}
`)).Kind, sim.Object{"matter": "路灯", "community": a})
		sim.AgreeAt(c, "local")
		sim.SendAnswer(c, "dispatch", "revise", sim.Reply{
			By:      hotline,
			Opinion: "不在这个社区。",
			Form:    sim.WholeForm(c, sim.Object{"community": b}),
		}).Must()

		sim.Correct(c, hotline, sim.Object{"community": right}).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, []string{"dispatch"}, sim.OpenStageNames(c))
	})
}
