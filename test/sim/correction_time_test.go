package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

func TestADayOfTheRecordIsNotCorrectedToOneAfterItsEntry(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		c := s.file(3000, nil)
		s.answer(c, "approval", "agree", nil).Must()
		s.w.Advance(s.w.Now().AddDate(0, 0, 3))
		s.accept(c, 3000).Must()
		accepted := s.w.Today()
		s.w.Advance(s.w.Now().AddDate(0, 0, 45))
		due := *openTask(c, "payment").Due

		s.refused(correct(c, s.clerk(), Object{"accepted_on": accepted.AddDays(40).String()}), "correction.after_entry")
		s.correctAndConfirm(c, Object{"accepted_on": accepted.AddDays(-1).String()})
		require.False(t, openTask(c, "payment").Due.After(due), "it is late by either day")

		due = *openTask(c, "payment").Due
		sendAnswer(c, "payment", "redo", reply{opinion: "验收情况有误。"}).Must()
		s.accept(c, 3000).Must()
		again := openTask(c, "payment")
		require.Equal(t, due, *again.Due, "a second acceptance gains no time")
		require.Equal(t, "red", again.Card)
	})
}

// fileReport has the hotline file a resident's report about the first community.
func fileReport(w *World, fields Object) (*Case, *Actor) {
	kind, community := w.publishBound("report"), w.Communities[0].Code
	w.Actor(community, procedure.GridWorker)
	w.Actor(departmentsWith(procedure.GovernmentOffice)[0], procedure.GovernmentOffice)
	hotline := w.Actor(departmentsWith(procedure.Hotline)[0], procedure.Hotline)
	form := Object{"topic": "其他", "what": "井盖不见了。", "community": community, "place": "3 号楼前", "phone": "13900000001"}
	for field, value := range fields {
		form[field] = value
	}
	return mustFile(hotline, kind, form), hotline
}

func TestTheSuperiorConfirmsWhatMovesAPassedDeadline(t *testing.T) {
	story(t, func(w *World) {
		c, hotline := fileReport(w, Object{"due": w.Today().String()})
		later := Object{"due": w.Today().AddDays(3).String()}
		require.Empty(t, previewCorrection(c, hotline, later).Confirmers, "it has not passed yet")

		w.Advance(w.Today().End().Add(time.Hour))
		preview := previewCorrection(c, hotline, later)
		require.Equal(t, []procedure.Role{procedure.GovernmentOffice}, confirmingRoles(preview))
		requireWords(t, preview.Confirmers[0].Why, "全程时限", "已经超期")
		require.Empty(t, previewCorrection(c, hotline, Object{"place": "5 号楼前"}).Confirmers)
	})
}

func TestThePeriodOfWorkFollowsACorrectedTopic(t *testing.T) {
	story(t, func(w *World) {
		c, hotline := fileReport(w, nil)
		correct(c, hotline, Object{"topic": "井盖缺失等安全隐患"}).Must()
		require.WithinDuration(t, w.Now().Add(2*time.Hour), *openTask(c, "grid").Due, time.Minute)
	})
}

func TestThePostWhoseTaskIsRemovedConfirmsByTheDeadlineOfThatTask(t *testing.T) {
	story(t, func(w *World) {
		c, hotline := fileReport(w, Object{"topic": "井盖缺失等安全隐患"})
		held := openTask(c, "grid")
		correct(c, hotline, Object{"community": w.Communities[1].Code}).Must()
		confirmation := openTask(c, procedure.ConfirmationStage)
		require.Equal(t, held.Holder, confirmation.Holder)
		require.Equal(t, held.Due, confirmation.Due)
		w.loseEngine()
		confirmCorrection(c)
		require.Equal(t, w.Communities[1].Code, openTask(c, "grid").Holder.Unit)
	})
}

func TestAnUnconfirmedCorrectionDoesNotKeepAnUrgentReportFromMovingUp(t *testing.T) {
	story(t, func(w *World) {
		c, hotline := fileReport(w, Object{"topic": "井盖缺失等安全隐患"})
		correct(c, hotline, Object{"community": w.Communities[1].Code}).Must()
		w.Advance(w.Now().Add(5 * time.Hour))
		require.Nil(t, c.Case.Correction)
		require.Equal(t, []string{"local"}, openStageNames(c))
	})
}

func TestAResidentsConsentIsNeverCorrectedToYes(t *testing.T) {
	story(t, func(w *World) {
		c, hotline := fileReport(w, nil)
		require.True(t, correct(c, hotline, Object{"share": true}).Says("correction.final"))
	})
}

func TestWorkThatWasDoneAndAMeetingTakeTheirDay(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		w := s.w
		start := Object{"from": w.Today().AddDays(60).String(), "until": w.Today().AddDays(70).String(), "quotes": otherQuotes(81_000, 82_000)}
		purchase := s.file(80_000, start)
		s.answer(purchase, "approval", "agree", nil).Must()
		report, _ := fileReport(w, nil)
		sendAnswer(report, "grid", "up", reply{opinion: "办不了。"}).Must()
		day := w.Today().String()
		w.Advance(w.Now().AddDate(0, 0, 30))

		for c, answer := range map[*Case]procedure.Answer{purchase: procedure.Agree, report: "solved"} {
			stage := c.OpenTasks()[0].Stage
			sendAnswer(c, stage, answer, reply{opinion: "已经办了。", happened: day}).Must()
			require.NotNil(t, openTask(c, procedure.ConfirmationStage).Due)
			confirmCorrection(c)
			require.False(t, findAnswered(t, c, stage).Late, stage)
		}
	})
}

func TestAMistypedEarlierDayIsCorrectedUnderTheSameRule(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		sendAnswer(p.Case, "reply", procedure.Agree, reply{form: Object{"departments": p.departments[:1]}}).Must()
		task, first := openTask(p.Case, "recommend"), w.Today()
		by := w.Actor(task.Holder.Unit, task.Holder.Role)
		w.Advance(task.Due.AddDate(0, 0, 3))
		wrong := w.Today().AddDays(-1)
		sendAnswer(p.Case, "recommend", procedure.Submit, reply{by: by, form: Object{"people": partyCandidates}, happened: wrong.String()}).Must()
		require.True(t, findAnswered(t, p.Case, "recommend").Late)
		nextDue := *openTask(p.Case, "vetting").Due

		path := "/cases/" + p.Number + "/corrections"
		send := func(day string) *Response {
			defer w.Observe()
			return by.Post(path, Object{"opinions": []Object{{"task": task.ID, "text": "", "day": day}}, "reason": "日期写错了。"})
		}
		require.True(t, send(first.AddDays(-1).String()).Says("happened.day"))
		require.True(t, send(w.Today().AddDays(1).String()).Says("happened.day"))
		send(first.String()).Must()
		require.True(t, findAnswered(t, p.Case, "recommend").Late, "the superior has not confirmed it yet")
		confirmCorrection(p.Case)
		w.loseEngine()

		answered := findAnswered(t, p.Case, "recommend")
		require.True(t, answered.HappenedOn == first && !answered.Late)
		require.False(t, openTask(p.Case, "vetting").Due.After(nextDue))
		var view cases.CorrectionsView
		by.Get(path).Into(&view)
		require.Contains(t, view.Made[0].Changes[0].Title, "办理日期")
	})
}

func TestOnlyThePostWithdrawsItsCorrection(t *testing.T) {
	story(t, func(w *World) {
		c, director := fileGrantToPay(t, w)
		correct(c, director, Object{"amount": 600_00}).Must()
		moved := secondPost(w, director, director.Unit, procedure.GridWorker, w.Today().String())
		w.Dismiss(director)
		path := "/cases/" + c.Number + "/corrections/withdraw"
		require.False(t, moved.Post(path, Object{}).OK())
		w.Appoint(director.Unit, procedure.CommunityDirector).Post(path, Object{}).Must()
	})
}

func TestAcceptedWorkIsNotMadeHeavierByACorrection(t *testing.T) {
	admissionStory(t, func(_ *World, c *Case) {
		form := beginWork(c).Form()
		days, fen := form["person_days"].(float64), form["fen"].(float64)
		for _, heavier := range []Object{{"person_days": days + 1}, {"fen": fen - 1}} {
			require.True(t, correct(c, applicantOf(c), heavier).Says("correction.final"), heavier)
		}
		correctAndConfirm(c, Object{"person_days": days - 1})
	})
}

func TestCandidatesAndVotersLeaveOnlyByTheOrdinaryGrounds(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.isFinal(e.organiser, Object{"people": scriptedPeople(scriptedNames[:len(scriptedNames)-1]...)}, "登记退出")
		e.isFinal(e.organiser, Object{"people": renamed(scriptedNames[3], "路人丙丁")}, "补充提名")
		e.isFinal(e.organiser, Object{"voters": 400}, "更正选民名单")
		e.corrects(e.organiser, Object{"voters": 1100})
	})
}
