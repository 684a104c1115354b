package mishaps

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

// elect takes the election to the approval of its result, with these votes.
func elect(p elections.ScriptedParty, votes ...int) {
	p.Nominate()
	sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{}).Must()
	sim.StepTo(p.Case, "meeting")

	meeting := sim.Object{
		"held":     p.W.Today(),
		"due":      50,
		"present":  50,
		"issued":   50,
		"returned": 50,
		"votes":    elections.PartyVotes(votes...),
	}

	sim.SendAnswer(p.Case, "meeting", procedure.Submit, sim.Reply{Form: meeting, Attach: true}).Must()
	p.Recheck(elections.PartyVotes(votes...)).Must()
	sim.SendAnswer(p.Case, "session", procedure.Submit, sim.Reply{Form: sim.Object{"secretary": "丁一"}, Attach: true}).
		Must()
}

// closeParty returns a Party election that has been completed with these votes. Its Street is the community
// office, which as the secretary's superior confirms the corrections of a closed case.
func closeParty(w *sim.World, votes ...int) elections.ScriptedParty {
	p := elections.FileScriptedParty(w)
	elect(p, votes...)
	sim.SendAnswer(p.Case, "approval", procedure.Agree, sim.Reply{}).Must()

	p.Street = w.Actor(p.Street.Unit, procedure.StreetOffice)
	return p
}

func TestASlipThatNobodyHasReliedOnIsCorrectedAtOnce(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		require.True(t, sim.Correct(p.Case, p.Street, sim.Object{"term": 5}).Says("correction.not_yours"))
		require.True(t, sim.Correct(p.Case, p.Secretary, sim.Object{"term": 4}).Says("correction.unchanged"))
		require.True(t, sim.Correct(p.Case, p.Secretary, sim.Object{"secretary": "丁一"}).Says("correction.not_entered"))
		require.True(t, sim.Correct(p.Case, p.Secretary, sim.Object{"seats": 20}).Says("case.blocked"))
		task := sim.OpenTask(p.Case, "reply").ID

		sim.Correct(p.Case, p.Secretary, sim.Object{"term": 5}).Must()
		require.Contains(t, p.Case.Case.Title, "第 5 届")
		require.Equal(t, task, sim.OpenTask(p.Case, "reply").ID)
		require.Equal(t, []procedure.ChangedValue{
			{Field: "term", Title: "届次", Was: "4", Now: "5"},
		}, p.Events[len(p.Events)-1].Changes)
		require.Contains(t, string(w.Auditor.Get("/events?after=0&type=case.corrected").Must().Body), p.Number)
	})
}

func TestTheSuperiorConfirmsSwappedVotesAndTheNoticeIsCorrected(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := closeParty(w, 45, 40, 10, 38)
		right := sim.Object{"votes": elections.PartyVotes(45, 40, 38, 10)}
		preview := sim.PreviewCorrection(p.Case, p.Secretary, right)
		require.Equal(t, []procedure.Role{procedure.StreetOffice}, sim.ConfirmingRoles(preview))
		require.Contains(t, preview.Confirmers[0].People, p.Street.Name)
		require.False(t, preview.GoesBack)

		sim.Correct(p.Case, p.Secretary, right).Must()
		require.Empty(t, sim.NoticeTexts(p.Case, procedure.NoticeOfCorrection),
			"nothing changes before the confirmation")
		second := sim.Correct(p.Case, p.Secretary, sim.Object{"term": 5})
		require.True(t, second.Says("correction.pending"))
		require.Contains(t, string(second.Body), sim.OpenTask(p.Case, procedure.ConfirmationStage).Holder.Post(),
			"it names who is awaited")

		sim.ConfirmCorrection(p.Case)
		notices := sim.NoticeTexts(p.Case, procedure.NoticeOfCorrection)
		require.Len(t, notices, 1)
		sim.RequireWords(t, notices[0], "原为：委员：丁一、于二、李四", "现为：委员：丁一、于二、王三")
		require.Equal(t, procedure.Completed, p.Case.Case.State)
	})
}

func TestACaseGoesBackOnlyToTheEntryThatNoLongerHolds(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		elect(p, 45, 40, 38, 10)
		sim.Correct(p.Case, p.Secretary, sim.Object{"votes": elections.PartyVotes(10, 40, 38, 45)}).Must()
		require.True(t, sim.SendAnswer(p.Case, "approval", procedure.Agree, sim.Reply{}).Says("correction.holds"))

		sim.ConfirmCorrection(p.Case)
		require.Equal(t, []string{"session"}, sim.OpenStageNames(p.Case), "the secretary is no member any more")
		w.LoseEngine()
		sim.SendAnswer(p.Case, "session", procedure.Submit, sim.Reply{
			Form:   sim.Object{"secretary": "李四"},
			Attach: true,
		}).Must()
		sim.SendAnswer(p.Case, "approval", procedure.Agree, sim.Reply{}).Must()
		require.Len(t, sim.NoticeTexts(p.Case, "candidates"), 1)
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "result")[0], "委员：李四、于二、王三；书记：李四")
		require.Equal(t, procedure.Completed, p.Case.Case.State)
	})
}

func TestGoingBackAsksOnlyTheNewHolders(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		p.Nominate()
		sim.Correct(p.Case, p.Street, sim.Object{"departments": elections.Vetters(2)}).Must()
		sim.ConfirmCorrection(p.Case)
		require.Equal(t, []string{"vetting"}, sim.OpenStageNames(p.Case))
		require.Equal(t, elections.Vetters(3)[1], sim.OpenTask(p.Case, "vetting").Holder.Unit)
		sim.SendAnswer(p.Case, "vetting", procedure.Agree, sim.Reply{}).Must()
		require.Equal(t, []string{"approve"}, sim.OpenStageNames(p.Case))
	})
}

func TestACorrectedNameIsCorrectedInEveryField(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := closeParty(w, 45, 40, 38, 10)
		sim.Correct(p.Case, p.Secretary, sim.Object{"people": []string{"丁壹", "于二", "王三", "李四"}}).Must()
		sim.ConfirmCorrection(p.Case)
		require.Equal(t, "丁壹", p.Form()["secretary"])
		require.Len(t, sim.NoticeTexts(p.Case, procedure.NoticeOfCorrection), 2)
		require.Equal(t, procedure.Completed, p.Case.Case.State)
	})
}

func TestACorrectionCanBeRefusedWithdrawnOrReconsidered(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		p.AskVetters(1)
		sim.Correct(p.Case, p.Secretary, sim.Object{"seats": 5}).Must()
		require.False(t,
			sim.SendAnswer(p.Case, procedure.ConfirmationStage, procedure.Agree, sim.Reply{By: p.Secretary}).OK())
		sim.SendAnswer(p.Case, procedure.ConfirmationStage, procedure.Object, sim.Reply{Opinion: "请示上写的是 3 人。"}).Must()
		require.EqualValues(t, 3, p.Form()["seats"])

		sim.Correct(p.Case, p.Secretary, sim.Object{"seats": 7}).Must()
		require.True(t, p.Street.Post("/cases/"+p.Number+"/corrections/withdraw", nil).Says("correction.not_yours"))
		p.Secretary.Post("/cases/"+p.Number+"/corrections/withdraw", nil).Must()
		w.Observe()
		require.Equal(t, []string{"recommend"}, sim.OpenStageNames(p.Case))

		sim.Correct(p.Case, p.Secretary, sim.Object{"seats": 5}).Must()
		sim.SendAnswer(p.Case, procedure.ConfirmationStage, procedure.Reconsider, sim.Reply{}).Must()
		require.Equal(t, []string{"reply"}, sim.OpenStageNames(p.Case))
		var view corrections.CorrectionsView
		p.Street.Get("/cases/" + p.Number + "/corrections").Into(&view)
		require.Len(t, view.Made, 1)
		require.Equal(t, []procedure.ChangedValue{
			{Field: "seats", Title: "委员名额", Was: "3", Now: "5"},
		}, view.Made[0].Changes)
	})
}

func TestAListThatReplacedAnotherStandsWhenTheCaseGoesBack(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		p.AskVetters(2)
		sim.SendAnswer(p.Case, "recommend", procedure.Submit, sim.Reply{
			Form: sim.Object{"people": []string{"丁一", "于二", "王三", "赵五"}},
		}).Must()
		sim.SendAnswer(p.Case, "vetting", procedure.Object, sim.Reply{Opinion: "赵五不宜。"}).Must()
		sim.SendAnswer(p.Case, "recommend", procedure.Submit,
			sim.Reply{Form: sim.Object{"people": elections.PartyCandidates}}).Must()
		for p.At("vetting") {
			sim.SendAnswer(p.Case, "vetting", procedure.Agree, sim.Reply{}).Must()
		}

		sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{}).Must()
		sim.StepTo(p.Case, "meeting")
		meeting := sim.Object{
			"held":     w.Today(),
			"due":      500,
			"present":  50,
			"issued":   50,
			"returned": 50,
			"votes":    elections.PartyVotes(45, 40, 38, 10),
		}

		sim.SendAnswer(p.Case, "meeting", procedure.Submit, sim.Reply{Form: meeting, Attach: true}).Must()
		sim.CorrectAndConfirm(p.Case, sim.Object{"due": 50})
		require.Equal(t, []string{"recheck"}, sim.OpenStageNames(p.Case))
	})
}

func TestTwoSwappedNamesAreCorrectedAfterLaterEntries(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := closeParty(w, 45, 40, 38, 10)
		votes := elections.PartyVotes(45, 40, 38, 10)
		votes[2].Name, votes[3].Name = votes[3].Name, votes[2].Name
		sim.CorrectAndConfirm(p.Case, sim.Object{"votes": votes})
		sim.RequireWords(t, sim.NoticeTexts(p.Case, procedure.NoticeOfCorrection)[0], "现为：委员：丁一、于二、李四")
	})
}

func TestARefusedCorrectionLeavesNoDraft(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		refused := sim.Correct(p.Case, p.Secretary, sim.Object{"community": w.Communities[1].Code})
		require.True(t, refused.Says("correction.final"))
		require.NotContains(t, refused.Problem.Detail, "草稿")
	})
}
