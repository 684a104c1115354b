package sim

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/domain/personal"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/server/notifyapi"
	"gongzhi/workflows/recovery"
)

// closeParty returns a Party election that has been completed with these votes.
func closeParty(w *World, votes ...int) scriptedParty {
	p := fileScriptedParty(w)
	p.elect(votes...)
	sendAnswer(p.Case, "handover", procedure.Submit, reply{}).Must()
	return p
}

// messagesOf hands out the waiting messages, and returns the texts of a user's messages of one kind, the latest first.
func messagesOf(a *Actor, kind notify.Kind) (texts []string) {
	if _, err := a.w.program.Store.FanOut(context.Background(), notify.Tick{Engine: a.w.engineNow, Case: a.w.Now()}); err != nil {
		a.w.Fatalf("script.messages", "", "%v", err)
	}
	var page record.Page[notifyapi.MessageView]
	a.Get("/me/messages?limit=200").Into(&page)
	for _, m := range page.Items {
		if m.Kind == kind {
			texts = append(texts, m.Text)
		}
	}
	return texts
}

func TestAClosedCaseGetsCorrectedValuesAndNoticesButKeepsItsResult(t *testing.T) {
	story(t, func(w *World) {
		p := closeParty(w, 45, 40, 38, 10)
		ended := p.Case.Case
		w.Advance(w.Now().AddDate(0, 2, 0))
		right := Object{"votes": partyVotes(10, 40, 38, 45)}
		preview := previewCorrection(p.Case, p.secretary, right)
		require.True(t, preview.AffectsResult)
		require.False(t, preview.GoesBack)

		proposed := correct(p.Case, p.secretary, right).Must()
		require.True(t, proposed.repeat().OK())
		require.True(t, correct(p.Case, p.secretary, Object{"term": 5}).Says("correction.pending"))
		var todo record.Page[cases.TaskRow]
		p.street.Get("/tasks?box=todo").Into(&todo)
		require.Len(t, todo.Items, 1)
		require.NotEmpty(t, todo.Items[0].Task.Expected)
		require.Contains(t, messagesOf(p.street, notify.Opened)[0], "确认更正")
		var open record.Page[record.Case]
		w.Auditor.Get("/cases?open=true").Into(&open)
		require.Empty(t, open.Items)

		w.loseEngine()
		require.False(t, sendAnswer(p.Case, procedure.ConfirmationStage, procedure.Reconsider, reply{}).OK())
		confirmed := sendAnswer(p.Case, procedure.ConfirmationStage, procedure.Agree, reply{}).Must()
		require.True(t, confirmed.repeat().OK())
		w.Observe()
		notices := noticeTexts(p.Case, procedure.NoticeOfCorrection)
		require.Len(t, notices, 1)
		requireWords(t, notices[0], "现为：委员：李四、于二、王三")
		require.Empty(t, p.OpenTasks())
		requireWords(t, w.readPage(p.Number).Sentence.Text, ended.Result, "办结以后有过更正")
		ended.Seq, ended.ResultNote = p.Case.Case.Seq, p.Case.Case.ResultNote
		require.Equal(t, ended, p.Case.Case)
		require.Len(t, messagesOf(p.secretary, notify.Corrected), 1)

		drift, err := w.program.Recovery.Examine(t.Context(), p.Number)
		require.NoError(t, err)
		require.Equal(t, record.InStep, drift)
		require.NoError(t, w.program.Recovery.Batch(record.RepairRequest{}, false).Recover(t.Context(), p.Number))
		var verified cases.Verification
		w.Auditor.Get("/cases/" + p.Number + "/verify").Into(&verified)
		require.True(t, verified.OK)
		w.Auditor.Post("/cases/"+p.Number+"/archive.zip", Object{}).Must()
		corrected := p.Notices[slices.IndexFunc(p.Notices, func(n cases.NoticeView) bool { return len(n.CorrectedBy) > 0 })]
		require.Contains(t, string(p.street.Get("/notices/"+corrected.ID+"/html").Must().Body), "本公告已经更正")
	})
}

func TestTheConfirmationOfAClosedCaseIsHandledLikeATask(t *testing.T) {
	story(t, func(w *World) {
		p := closeParty(w, 45, 40, 38, 10)
		correct(p.Case, p.secretary, Object{"term": 5}).Must()
		task := openTask(p.Case, procedure.ConfirmationStage).ID
		colleague := w.Appoint(p.street.Unit, procedure.StreetHead)
		act(p.street, task, Object{"action": procedure.ActRead}).Must()
		act(p.secretary, task, Object{"action": procedure.ActUrge}).Must()
		require.True(t, act(p.secretary, task, Object{"action": procedure.ActUrge}).Says("urge.interval"))
		act(w.Operator, task, Object{"action": procedure.ActEscalate, "opinion": "请过问。"}).Must()
		require.True(t, hand(p.street, task, procedure.ActDelegate, colleague).Says(procedure.CaseOver().Code))
		require.False(t, hand(p.street, task, procedure.ActTransfer, p.secretary).OK(), "the proposer cannot confirm")
		hand(p.street, task, procedure.ActTransfer, colleague).Must()
		say(colleague, task, procedure.Object).Must()
		require.EqualValues(t, 4, p.Form()["term"])
		require.Contains(t, messagesOf(p.secretary, notify.Corrected)[0], "没有得到确认")

		correct(p.Case, p.secretary, Object{"term": 5}).Must()
		dismissAll(w, p.street.Unit, procedure.StreetOffice)
		w.Observe()
		require.True(t, openTask(p.Case, procedure.ConfirmationStage).Unmanned)
		w.Appoint(p.street.Unit, procedure.StreetOffice)
		w.Observe()
		require.False(t, openTask(p.Case, procedure.ConfirmationStage).Unmanned)
		p.secretary.Post("/cases/"+p.Number+"/corrections/withdraw", nil).Must()
		w.Observe()
		require.Empty(t, p.OpenTasks())

		correct(p.Case, p.secretary, Object{"term": 5}).Must()
		confirmCorrection(p.Case)
		require.Contains(t, p.Case.Case.Title, "第 5 届")
	})
}

func TestAPaidSmallPurchaseGetsItsVoucherCorrectedWithASecondPerson(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		c := s.file(3000, nil)
		s.answer(c, "approval", "agree", nil).Must()
		s.accept(c, 3000).Must()
		s.pay(c, "记-0013").Must()
		s.w.Observe()
		require.Equal(t, procedure.Completed, c.Case.State)
		correct(c, s.clerk(), Object{"voucher": "记-0031"}).Must()
		require.Equal(t, "记-0013", c.Form()["voucher"])
		confirmCorrection(c)
		require.Equal(t, "记-0031", c.Form()["voucher"])
		require.NotContains(t, c.Case.ResultNote, "记-0031", "the result does not quote it")
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestAPrivateValueOfAClosedCaseIsCorrectedInSecretUntilItIsErased(t *testing.T) {
	story(t, func(w *World) {
		const enter = "  - {name: listed, enter: {register: 救助对象, fields: [matter, area], state: 已批准}}\n"
		const end = "  - end: {state: completed"
		text := strings.NewReplacer(end, enter+end, "form:\n", "form:\n  - {name: matter, title: 事由, type: text}\n").Replace(reliefWithPapers)
		kind := publishFile(t, w, text).Kind
		home := w.Communities[0]
		r := relief{w, kind, only(w, home.Code, procedure.CommunityDirector), only(w, home.Parent, procedure.StreetOffice), only(w, home.Parent, procedure.StreetHead)}
		c := mustFile(r.director, kind, sampleform.Override(r.form(r.director.Attach()), Object{"matter": "住院救助"}))
		r.answer(r.office, procedure.Agree, wholeForm(c, Object{})).Must()
		r.answer(r.head, procedure.Agree, nil).Must()
		require.False(t, c.Open())

		correct(c, r.director, Object{"name": "丁壹", "area": 6850}).Must()
		require.Len(t, c.OpenTasks(), 1, "the superior stands for all who have signed")
		require.Equal(t, "丁一", c.Form()["name"])
		confirmCorrection(c)
		require.Equal(t, "丁壹", c.Form()["name"])
		for _, path := range []string{"", "/events", "/corrections"} {
			require.NotContains(t, string(r.head.Get("/cases/"+c.Number+path).Must().Body), "丁壹", path)
			require.Contains(t, string(r.office.Get("/cases/"+c.Number+path).Must().Body), "丁壹", path)
		}
		require.NotContains(t, messagesOf(r.director, notify.Corrected)[0], "丁壹")

		for _, days := range []int{40, 80} {
			require.NoError(t, w.program.Store.EraseExpired(t.Context(), personal.Periods{Private: 30}, w.Now().AddDate(0, 0, days)))
		}
		require.NotContains(t, string(w.Auditor.Get("/cases/"+c.Number+"/events").Must().Body), "丁壹")
		require.True(t, correct(c, r.director, Object{"name": "丁乙"}).Says("correction.final"))
		correct(c, r.director, Object{"area": 6800}).Must()
		confirmCorrection(c)
		rows, err := w.program.Store.WholeRegister(t.Context(), record.RegisterFilter{Reader: record.AllEntries, District: DistrictCode, Register: "救助对象"})
		require.NoError(t, err)
		require.Len(t, rows, 1)
		require.EqualValues(t, "6800", rows[0].Cells[len(rows[0].Cells)-1].Value)
	})
}

func TestTheProposerLearnsThatAnEarlyEndHasDroppedTheCorrection(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		p.nominate()
		correct(p.Case, p.street, Object{"departments": p.departments[:2]}).Must()
		require.Contains(t, p.Sentence.Text, "确认更正")
		require.NotContains(t, p.Sentence.Text, openTask(p.Case, "approve").Does, "a held task is not awaited")
		p.Act(p.secretary, Object{"action": procedure.ActWithdraw, "opinion": "另行安排。"}).Must()
		w.Observe()
		require.Contains(t, messagesOf(p.street, notify.Corrected)[0], "因办件结束而没有生效")
		require.Nil(t, p.Case.Case.Correction)
	})
}

func TestThoseWhoWorkOnACaseLearnOfItsCorrection(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		correct(p.Case, p.secretary, Object{"term": 5}).Must()
		require.Empty(t, messagesOf(p.secretary, notify.Corrected), "nobody is told of their own act")
		require.Contains(t, messagesOf(p.street, notify.Corrected)[0], "「第几届」已经更正")

		sendAnswer(p.Case, "reply", procedure.Agree, reply{form: Object{"departments": p.departments[:1]}}).Must()
		news := slices.Concat(messagesOf(p.secretary, notify.Update), messagesOf(p.secretary, notify.Decided))
		correct(p.Case, p.secretary, Object{"seats": 5}).Must()
		confirmCorrection(p.Case)
		require.Len(t, messagesOf(p.secretary, notify.Corrected), 1, "one message for proposer, applicant and holder")
		require.Equal(t, news, slices.Concat(messagesOf(p.secretary, notify.Update), messagesOf(p.secretary, notify.Decided)))
	})
}

func TestTheForecastReplaysCorrections(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		forecast := func() (f procedure.Forecast) {
			p.street.Post("/cases/"+p.Number+"/forecast", Object{"assumed": []Object{}}).Into(&f)
			return f
		}
		act(p.street, openTask(p.Case, "reply").ID, Object{"action": procedure.ActRead}).Must()
		p.nominate()
		correct(p.Case, p.street, Object{"departments": p.departments[:2]}).Must()
		require.Contains(t, forecast().Sentence, "要看「确认更正」")
		confirmCorrection(p.Case)
		require.Equal(t, "vetting#1", forecast().Steps[0].Step)
	})
}

// A case of an earlier release has no journal, so its inputs are searched for.
func TestACaseWithoutAJournalIsRebuiltAfterItHasGoneBack(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		p.nominate()
		correct(p.Case, p.street, Object{"departments": p.departments[:2]}).Must()
		confirmCorrection(p.Case)
		sendAnswer(p.Case, "vetting", procedure.Agree, reply{}).Must()
		correct(p.Case, p.secretary, Object{"term": 5}).Must()
		w.program.Recovery.Store = withoutJournal{w.program.Recovery.Store}
		w.loseEngine()
		confirmCorrection(p.Case)
		require.Equal(t, []string{"approve"}, openStageNames(p.Case))
		require.Contains(t, p.Case.Case.Title, "第 5 届")
	})
}

// withoutJournal hides the recorded inputs of all cases.
type withoutJournal struct{ recovery.Store }

func (withoutJournal) Inputs(context.Context, string) ([]record.RecordedInputs, error) {
	return nil, nil
}
