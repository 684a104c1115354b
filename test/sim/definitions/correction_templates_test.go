package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/cases/documents"
	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
	"gongzhi/test/sim"
)

func TestACorrectedApplicationDoesNotCountItselfAsAnEarlierOne(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := publishBound(w, "allowance"), w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		cardOf := func(serial int) string { return identity.NewCard("990101", w.Today().AddMonths(-84*12), serial) }
		file := func(card string) *sim.Case {
			return sim.MustFile(director, kind, sim.Object{
				"elder":     "丁一",
				"community": community,
				"card":      card,
				"phone":     "13900000000",
				"bank":      "示例银行",
				"account":   "62220001",
				"papers":    []string{director.Attach()},
			})
		}
		first := file(cardOf(1))
		sim.Correct(first, director, sim.Object{"elder": "丁壹"}).Must()
		sim.SendAnswer(first, "verify", procedure.Submit, sim.Reply{}).Must()
		require.Empty(t, sim.OpenStageNames(first), "it is on display")

		second := file(cardOf(2))
		sim.Correct(second, director, sim.Object{"card": cardOf(1)}).Must()
		require.EqualValues(t, 1, second.Form()["earlier"])
		sim.SendAnswer(second, "verify", procedure.Submit, sim.Reply{}).Must()
		require.Equal(t, []string{"repeated"}, sim.OpenStageNames(second))
	})
}

var formCompletedByOffice = sim.ExpandStages(`format: 2
name: 补助
summary: 示例事项
prefix: BZ
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: place, title: 地点, type: text}
  - {name: remark, title: 备注, type: text, optional: true}
order:
  - {name: complete, ask: {title: 补全, who: {role: street.office, at: streets}, corrects: true, USUAL]}}
  - {name: vet, ask: {title: 法律审核, who: {role: street.counsel, at: streets}, USUAL]}}
  - {name: file, ask: {title: 归档, who: {role: street.party, at: streets}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)

func TestEveryPostThatHasLeftAFieldEmptyMayFillItIn(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
		c := sim.MustFile(director, sim.PublishFile(t, w, formCompletedByOffice).Kind,
			sim.Object{"matter": "修屋顶", "place": "东区"})
		sim.SendAnswer(c, "complete", procedure.Agree, sim.Reply{
			Form: sim.Object{"matter": "修屋顶", "place": "东区 3 号楼"},
		}).Must()
		sim.AgreeAt(c, "vet")
		var view corrections.CorrectionsView
		office.Get("/cases/" + c.Number + "/corrections").Into(&view)
		allowed := map[string]bool{}
		for _, f := range view.Fields {
			allowed[f.Field] = f.Allowed
		}
		require.Equal(t, map[string]bool{"matter": false, "place": true, "remark": true}, allowed)
		require.True(t, sim.PreviewCorrection(c, director, sim.Object{"remark": "漏雨"}).OK)
		require.True(t, sim.Correct(c, office, sim.Object{"matter": "修院墙"}).Says("correction.not_yours"))

		sim.Correct(c, office, sim.Object{"remark": "漏雨"}).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, "漏雨", c.Form()["remark"])
	})
}

var noticeInEachCommunity = sim.ExpandStages(`format: 2
name: 通知
summary: 示例事项
prefix: TZ
starts: [street.office]
title: "{matter}"
concerned: places
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: places, title: 社区, type: units, level: community}
order:
  - {name: all, each: {of: places, do: [{name: told, show: {title: 通知, text: "{unit}：{matter}"}}]}}
  - {name: file, ask: {title: 归档, who: {role: street.party, at: streets}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)

func TestTheNoticeOfEachUnitIsCorrected(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		places := []string{w.Communities[0].Code, w.Communities[1].Code}
		office := sim.AppointOnly(w, w.StreetOf(places[0]), procedure.StreetOffice)
		c := sim.MustFile(office, sim.PublishFile(t, w, noticeInEachCommunity).Kind,
			sim.Object{"matter": "停水", "places": places})
		sim.Correct(c, office, sim.Object{"matter": "停电"}).Must()
		sim.ConfirmCorrection(c)
		require.Len(t, sim.NoticeTexts(c, procedure.NoticeOfCorrection), 2)
	})
}

var meetingWithInvitation = sim.ExpandStages(`format: 2
name: 会议
summary: 示例事项
prefix: HY
starts: [street.office]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: room, title: 地点, type: text}
order:
  - {name: inform, copy: {who: {role: purchase.office, at: district}, why: "请知悉"}}
  - {name: invite, copy: {who: {role: purchase.office, at: district}, why: "请到{room}开会"}}
  - {name: hold, ask: {title: 开会, who: {role: street.counsel, at: streets}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)

func TestACopyThatQuotesAWrongValueIsSentAgain(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		office := sim.AppointOnly(w, w.Streets[0].Code, procedure.StreetOffice)
		c := sim.MustFile(office, sim.PublishFile(t, w, meetingWithInvitation).Kind,
			sim.Object{"matter": "例会", "room": "201 室"})
		copies := func() []sim.Payload[procedure.Copied] {
			w.Observe()
			return sim.EventsOf[procedure.Copied](c, procedure.CaseCopied)
		}
		sim.Correct(c, office, sim.Object{"matter": "周例会"}).Must()
		require.Len(t, copies(), 2, "no copy quotes the matter")
		require.Len(t, sim.PreviewCorrection(c, office, sim.Object{"room": "202 室"}).Reissued, 1)

		sim.Correct(c, office, sim.Object{"room": "202 室"}).Must()

		require.Len(t, copies(), 3)
		sent := copies()[2].Value
		require.Equal(t, "此前的抄送有误，更正为：请到202 室开会", sent.Remark())
		w.Actor(sent.To.Unit, sent.To.Role).Post("/copies/"+sent.Copy+"/read", nil).Must()

		w.PlayOut()
		sim.Correct(c, office, sim.Object{"room": "203 室"}).Must()
		sim.ConfirmCorrection(c)

		require.Len(t, copies(), 4, "a closed case corrects it too")
		require.Equal(t, copies()[1].Value.Copy, copies()[3].Value.Corrects)
		form := sim.WordText(
			sim.DownloadPapers(w.Auditor, documents.DocumentView{Case: c.Number, Kind: "approval"}).Must().Body,
		)
		require.Equal(t, 1, strings.Count(form, "室开会"))
		require.Regexp(t, "请到203 ?室开会", form)
	})
}

var invitationOfEachCommunity = sim.ExpandStages(`format: 2
name: 座谈
summary: 示例事项
prefix: ZT
starts: [street.office]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: room, title: 地点, type: text}
  - {name: guests, title: 参加的社区, type: units, level: community}
order:
  - name: all
    each:
      of: guests
      do: [{name: invite, copy: {who: {role: community.director, at: unit}, why: "请到{room}开会"}}]
  - {name: hold, ask: {title: 开会, who: {role: street.counsel, at: streets}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)

func TestAUnitThatWasInvitedByMistakeGetsNoCorrectedCopy(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kept, mistaken := w.Communities[0].Code, w.Communities[1].Code
		office := sim.AppointOnly(w, w.StreetOf(kept), procedure.StreetOffice)
		form := sim.Object{"matter": "座谈", "room": "201 室", "guests": []string{kept, mistaken}}
		c := sim.MustFile(office, sim.PublishFile(t, w, invitationOfEachCommunity).Kind, form)

		for _, values := range []sim.Object{{"room": "202 室", "guests": []string{kept}}, {"room": "203 室"}} {
			sim.Correct(c, office, values).Must()
			sim.ConfirmCorrection(c)
		}

		var told []string
		for _, sent := range sim.EventsOf[procedure.Copied](c, procedure.CaseCopied) {
			if sent.Value.Corrects != "" {
				told = append(told, sent.Value.To.Unit+sent.Value.Why)
			}
		}
		require.Equal(t, []string{kept + "请到202 室开会", kept + "请到203 室开会"}, told)
	})
}

var opinionOfEachCommunity = sim.ExpandStages(`format: 2
name: 征求意见
summary: 示例事项
prefix: ZQ
starts: [street.office]
title: "{matter}"
concerned: places
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: places, title: 社区, type: units, level: community}
order:
  - {name: heard, ask: {title: 社区意见, who: {role: community.director, at: communities}, USUAL]}}
  - {name: file, ask: {title: 归档, who: {role: street.party, at: streets}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)

func TestAnotherOrderOfTheSameCommunitiesAsksNobodyAgain(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		one, other := w.Communities[0].Code, w.Communities[1].Code
		office := sim.AppointOnly(w, w.StreetOf(one), procedure.StreetOffice)
		c := sim.MustFile(office, sim.PublishFile(t, w, opinionOfEachCommunity).Kind, sim.Object{
			"matter": "停水",
			"places": []string{other, one},
		})
		sim.StepTo(c, "file")

		preview := sim.PreviewCorrection(c, office, sim.Object{"places": []string{one, other}})

		require.True(t, preview.OK)
		require.False(t, preview.GoesBack)
	})
}
