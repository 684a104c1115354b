package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/server/residents"
)

const answerWithinAPeriod = `format: 6
name: 限期答复
summary: 限期答复
prefix: XQ
starts: [community.director]
public: true
title: "{community}的申请"
concerned: community
above: {role: street.head, at: streets}
form:
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: matter, title: 事项, type: text}
clocks:
  - {name: total, title: 答复期限, within: [{n: 20, unit: day}], basis: &own {text: 本区设定, tag: D}}
order:
  - {name: begin, clock: {do: start, clock: total}}
  - name: intake
    ask: &stage
      title: 登记
      does: 登记
      who: {role: street.office, at: streets}
      on: total
      basis: *own
      answers: [{answer: done, label: 已登记, means: done}]
      supplement: {within: [{n: 30, unit: day}]}
  - name: decide
    ask: {<<: *stage, title: 签发, does: 签发, internal: true, answers: [{answer: agree, label: 同意, means: consent}]}
  - {name: done, end: {state: completed, text: 已答复}}
`

func fileWithinAPeriod(t *testing.T, w *World) *Case {
	return fileOnline(w, publishFile(t, w, answerWithinAPeriod).Kind, Object{"community": w.Communities[0].Code, "matter": "查档"})
}

func TestAPeriodDoesNotRunWhileTheApplicantCorrects(t *testing.T) {
	story(t, func(w *World) {
		c := fileWithinAPeriod(t, w)
		pass := func(days int) { w.Advance(w.Now().AddDate(0, 0, days)) }
		supplement := func(stage, matter string) {
			sendAnswer(c, stage, flow.AskSupplement, reply{opinion: "请写清楚。"}).Must()
			pass(7)
			sendAnswer(c, stage+"_supply", procedure.Submit, reply{form: wholeForm(c, Object{"matter": matter})}).Must()
		}
		dueAt := func(stage string) calendar.Date { return calendar.DateOf(openTask(c, stage).Due.Add(-1)) }

		first := dueAt("intake")
		pass(7)
		supplement("intake", "查房产档案")
		require.Equal(t, first.AddDays(14), dueAt("intake"), "it begins anew with the complete application")

		sendAnswer(c, "intake", "done", reply{}).Must()
		pass(7)
		supplement("decide", "查本人的房产档案")
		require.Equal(t, first.AddDays(21), dueAt("decide"), "later it only pauses")
	})
}

func TestAnApplicationThatIsNeverCorrectedEnds(t *testing.T) {
	story(t, func(w *World) {
		c := fileWithinAPeriod(t, w)
		sendAnswer(c, "intake", flow.AskSupplement, reply{opinion: "请写清楚。"}).Must()
		w.Advance(w.Today().AddDays(45).Start())
		followed := followCode(w.Stranger("resident"), w.library().codes[c.Number])
		require.False(t, followed.Open)
		require.Contains(t, followed.Sentence, "到期没有补正")
	})
}

func TestAResidentDoesNotSeeAnInternalStage(t *testing.T) {
	story(t, func(w *World) {
		c := fileWithinAPeriod(t, w)
		follow := func() residents.Followed { return followCode(w.Stranger("resident"), w.library().codes[c.Number]) }
		sendAnswer(c, "intake", "done", reply{}).Must()
		require.Equal(t, "正在办理。", follow().Sentence)
		sendAnswer(c, "decide", procedure.Agree, reply{}).Must()
		steps := strings.Join(procedure.Map(follow().Steps, func(s residents.FollowedStep) string { return s.Text }), "\n")
		require.Contains(t, steps, "已登记")
		require.NotContains(t, steps, "同意")
	})
}

func TestASecondCopyOfATemplateGetsAFreePrefix(t *testing.T) {
	story(t, func(w *World) {
		w.publishBound("leave")
		var copied struct{ Definition flow.Definition }
		w.Admin.Post("/definitions", Object{"template": "leave", "format": flow.Format}).Into(&copied)
		require.Equal(t, "QJA", copied.Definition.Prefix)
	})
}

// appointToNewPost creates a custom post with one duty, and returns a new person who holds it in a unit.
func appointToNewPost(w *World, unit, title string, duty procedure.Role) *Actor {
	a := w.newPerson(unit, duty)
	w.Admin.Post("/post-types", Object{"title": title, "duties": []procedure.Role{duty}}).Into(&a.custom)
	w.Actors = append(w.Actors, w.givePost(a))
	return a
}

func TestWhoOnlyDraftsIsAmongAllStaff(t *testing.T) {
	story(t, func(w *World) {
		kind := w.publishBoundIn(6, "leave")
		c := mustFile(appointToNewPost(w, w.Streets[0].Code, "科员", procedure.Assistant), kind, leaveForm(w, 1, true))
		require.Equal(t, []string{"deputy"}, openStageNames(c))
	})
}

func TestWhoOnlyReadsIsToldTheSettingThatLetsHimFile(t *testing.T) {
	story(t, func(w *World) {
		kind := w.publishBound("leave")
		reader := appointToNewPost(w, w.Streets[0].Code, "党工委书记", procedure.UnitReader)
		_, r := w.File(reader, kind, leaveForm(w, 1, true))
		require.True(t, r.Says("case.not_initiator"))
		requireWords(t, string(r.Body), "岗位设置", "层级")
	})
}
