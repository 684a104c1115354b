package mishaps

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
	"gongzhi/workflows/recovery"
)

func TestAClosedCaseGetsCorrectedValuesAndNoticesButKeepsItsResult(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := closeParty(w, 45, 40, 38, 10)
		ended := p.Case.Case
		w.Advance(w.Now().AddDate(0, 2, 0))
		right := sim.Object{"votes": elections.PartyVotes(10, 40, 38, 45)}
		preview := sim.PreviewCorrection(p.Case, p.Secretary, right)
		require.True(t, preview.AffectsResult)
		require.False(t, preview.GoesBack)

		proposed := sim.Correct(p.Case, p.Secretary, right).Must()
		require.True(t, proposed.Repeat().OK())
		require.True(t, sim.Correct(p.Case, p.Secretary, sim.Object{"term": 5}).Says("correction.pending"))
		var todo record.Page[cases.TaskRow]
		p.Street.Get("/tasks?box=todo").Into(&todo)
		require.Len(t, todo.Items, 1)
		require.NotEmpty(t, todo.Items[0].Task.Expected)
		require.Contains(t, sim.MessagesOf(p.Street, notify.Opened)[0], "确认更正")
		var open record.Page[record.Case]
		w.Auditor.Get("/cases?open=true").Into(&open)
		require.Empty(t, open.Items)

		w.LoseEngine()
		require.False(t, sim.SendAnswer(p.Case, procedure.ConfirmationStage, procedure.Reconsider, sim.Reply{}).OK())
		confirmed := sim.SendAnswer(p.Case, procedure.ConfirmationStage, procedure.Agree, sim.Reply{}).Must()
		require.True(t, confirmed.Repeat().OK())
		w.Observe()
		notices := sim.NoticeTexts(p.Case, procedure.NoticeOfCorrection)
		require.Len(t, notices, 1)
		sim.RequireWords(t, notices[0], "现为：委员：李四、于二、王三")
		require.Empty(t, p.OpenTasks())
		sim.RequireWords(t, w.ReadPage(p.Number).Sentence.Text, ended.Result, "办结后曾作更正")
		ended.Seq, ended.ResultNote = p.Case.Case.Seq, p.Case.Case.ResultNote
		ended.ResultIsWrong = p.Case.Case.ResultIsWrong
		require.Equal(t, ended, p.Case.Case)
		require.Len(t, sim.MessagesOf(p.Secretary, notify.Corrected), 1)

		drift, err := w.Program.Recovery.Examine(t.Context(), p.Number)
		require.NoError(t, err)
		require.Equal(t, record.InStep, drift)
		require.NoError(t, w.Program.Recovery.Batch(record.RepairRequest{}, false).Recover(t.Context(), p.Number))
		var verified cases.Verification
		w.Auditor.Get("/cases/" + p.Number + "/verify").Into(&verified)
		require.True(t, verified.OK)
		w.Auditor.Post("/cases/"+p.Number+"/archive.zip", sim.Object{}).Must()
		corrected := p.Notices[slices.IndexFunc(p.Notices, func(n cases.NoticeView) bool {
			return len(n.CorrectedBy) > 0
		})]
		require.Contains(t, string(p.Street.Get("/notices/"+corrected.ID+"/html").Must().Body), "本公告已更正")
	})
}

func TestTheConfirmationOfAClosedCaseIsHandledLikeATask(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := closeParty(w, 45, 40, 38, 10)
		sim.Correct(p.Case, p.Secretary, sim.Object{"term": 5}).Must()
		task := sim.OpenTask(p.Case, procedure.ConfirmationStage).ID
		colleague := w.Appoint(p.Street.Unit, procedure.StreetHead)
		sim.Act(p.Street, task, sim.Object{"action": procedure.ActRead}).Must()
		sim.Act(p.Secretary, task, sim.Object{"action": procedure.ActUrge}).Must()
		require.True(t, sim.Act(p.Secretary, task, sim.Object{"action": procedure.ActUrge}).Says("urge.interval"))
		sim.Act(w.Operator, task, sim.Object{"action": procedure.ActEscalate, "opinion": "请过问。"}).Must()
		require.True(t, sim.Hand(p.Street, task, procedure.ActDelegate, colleague).Says(procedure.CaseOver().Code))
		require.False(t, sim.Hand(p.Street, task, procedure.ActTransfer, p.Secretary).OK(),
			"the proposer cannot confirm")
		sim.Hand(p.Street, task, procedure.ActTransfer, colleague).Must()
		sim.Say(colleague, task, procedure.Object).Must()
		require.EqualValues(t, 4, p.Form()["term"])
		require.Contains(t, sim.MessagesOf(p.Secretary, notify.Corrected)[0], "未获确认")

		sim.Correct(p.Case, p.Secretary, sim.Object{"term": 5}).Must()
		sim.DismissAll(w, p.Street.Unit, procedure.StreetOffice)
		w.Observe()
		require.True(t, sim.OpenTask(p.Case, procedure.ConfirmationStage).Unmanned)
		w.Appoint(p.Street.Unit, procedure.StreetOffice)
		w.Observe()
		require.False(t, sim.OpenTask(p.Case, procedure.ConfirmationStage).Unmanned)
		p.Secretary.Post("/cases/"+p.Number+"/corrections/withdraw", nil).Must()
		w.Observe()
		require.Empty(t, p.OpenTasks())

		sim.Correct(p.Case, p.Secretary, sim.Object{"term": 5}).Must()
		sim.ConfirmCorrection(p.Case)
		require.Contains(t, p.Case.Case.Title, "第 5 届")
	})
}

func TestTheProposerLearnsThatAnEarlyEndHasDroppedTheCorrection(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		p.Nominate()
		sim.Correct(p.Case, p.Street, sim.Object{"departments": elections.Vetters(2)}).Must()
		require.Contains(t, p.Sentence.Text, "确认更正")
		require.NotContains(t, p.Sentence.Text, sim.OpenTask(p.Case, "approve").Does, "a held task is not awaited")
		p.Act(p.Secretary, sim.Object{"action": procedure.ActWithdraw, "opinion": "另行安排。"}).Must()
		w.Observe()
		require.Contains(t, sim.MessagesOf(p.Street, notify.Corrected)[0], "因办件结束而未生效")
		require.Nil(t, p.Case.Case.Correction)
	})
}

func TestThoseWhoWorkOnACaseLearnOfItsCorrection(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		sim.Correct(p.Case, p.Secretary, sim.Object{"term": 5}).Must()
		require.Empty(t, sim.MessagesOf(p.Secretary, notify.Corrected), "nobody is told of their own act")
		require.Contains(t, sim.MessagesOf(p.Street, notify.Corrected)[0], "「届次」已更正")

		p.AskVetters(1)
		news := slices.Concat(sim.MessagesOf(p.Secretary, notify.Update), sim.MessagesOf(p.Secretary, notify.Decided))
		sim.Correct(p.Case, p.Secretary, sim.Object{"seats": 5}).Must()
		sim.ConfirmCorrection(p.Case)
		require.Len(t, sim.MessagesOf(p.Secretary, notify.Corrected), 1,
			"one message for proposer, applicant and holder")
		require.Equal(t, news,
			slices.Concat(sim.MessagesOf(p.Secretary, notify.Update), sim.MessagesOf(p.Secretary, notify.Decided)))
	})
}

func TestTheForecastReplaysCorrections(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		forecast := func() (f schedule.Forecast) {
			p.Street.Post("/cases/"+p.Number+"/forecast", sim.Object{"assumed": []sim.Object{}}).Into(&f)
			return f
		}
		sim.Act(p.Street, sim.OpenTask(p.Case, "reply").ID, sim.Object{"action": procedure.ActRead}).Must()
		p.Nominate()
		sim.Correct(p.Case, p.Street, sim.Object{"departments": elections.Vetters(2)}).Must()
		require.Contains(t, forecast().Sentence, "取决于「确认更正」")
		sim.ConfirmCorrection(p.Case)
		require.Equal(t, "vetting#1", forecast().Steps[0].Step)
	})
}

// A case of an earlier release has no journal, so its inputs are searched for.
func TestACaseWithoutAJournalIsRebuiltAfterItHasGoneBack(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		p.Nominate()
		sim.Correct(p.Case, p.Street, sim.Object{"departments": elections.Vetters(2)}).Must()
		sim.ConfirmCorrection(p.Case)
		sim.SendAnswer(p.Case, "vetting", procedure.Agree, sim.Reply{}).Must()
		sim.Correct(p.Case, p.Secretary, sim.Object{"term": 5}).Must()
		w.Program.Recovery.Store = withoutJournal{w.Program.Recovery.Store}
		w.LoseEngine()
		sim.ConfirmCorrection(p.Case)
		require.Equal(t, []string{"approve"}, sim.OpenStageNames(p.Case))
		require.Contains(t, p.Case.Case.Title, "第 5 届")
	})
}

// withoutJournal hides the recorded inputs of all cases.
type withoutJournal struct{ recovery.Store }

func (withoutJournal) Inputs(context.Context, string) ([]record.RecordedInputs, error) {
	return nil, nil
}
