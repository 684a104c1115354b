package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// scriptedParty is a Party election of three out of four candidates, whose steps a test takes itself.
type scriptedParty struct {
	*Case
	secretary, street *Actor
	departments       []string
}

var partyCandidates = []string{"丁一", "于二", "王三", "李四"}

func fileScriptedParty(w *World) scriptedParty {
	community := w.Communities[0].Code
	p := scriptedParty{secretary: w.Actor(community, procedure.PartySecretary), street: w.Actor(w.StreetOf(community), procedure.StreetOffice)}
	p.departments = departmentsWith(procedure.AdmissionMember)
	c, r := w.FileDriven(p.secretary, "party", Object{"term": 4, "day": w.Today().AddDays(30), "seats": 3}, func(*Case) Driver { return Driver{} })
	r.Must()
	p.Case = c
	return p
}

// nominate takes the election to the approval of its candidates.
func (p scriptedParty) nominate() {
	sendAnswer(p.Case, "reply", procedure.Agree, reply{form: Object{"departments": p.departments[:1]}}).Must()
	sendAnswer(p.Case, "recommend", procedure.Submit, reply{form: Object{"people": partyCandidates}}).Must()
	sendAnswer(p.Case, "vetting", procedure.Agree, reply{}).Must()
}

func partyVotes(votes ...int) (rows []partyVote) {
	for i, n := range votes {
		rows = append(rows, partyVote{partyCandidates[i], n})
	}
	return rows
}

// elect takes the election to its handover, with these votes.
func (p scriptedParty) elect(votes ...int) {
	p.nominate()
	sendAnswer(p.Case, "approve", procedure.Agree, reply{}).Must()
	stepTo(p.Case, "meeting")
	meeting := Object{"held": p.W.Today(), "due": 50, "present": 50, "issued": 50, "returned": 50, "votes": partyVotes(votes...)}
	sendAnswer(p.Case, "meeting", procedure.Submit, reply{form: meeting, attach: true}).Must()
	sendAnswer(p.Case, "session", procedure.Submit, reply{form: Object{"secretary": "丁一"}, attach: true}).Must()
	sendAnswer(p.Case, "approval", procedure.Agree, reply{}).Must()
}

func TestASlipThatNobodyHasReliedOnIsCorrectedAtOnce(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		require.True(t, correct(p.Case, p.street, Object{"term": 5}).Says("correction.not_yours"))
		require.True(t, correct(p.Case, p.secretary, Object{"term": 4}).Says("correction.unchanged"))
		require.True(t, correct(p.Case, p.secretary, Object{"secretary": "丁一"}).Says("correction.not_entered"))
		require.True(t, correct(p.Case, p.secretary, Object{"seats": 2}).Says("case.blocked"))
		task := openTask(p.Case, "reply").ID

		correct(p.Case, p.secretary, Object{"term": 5}).Must()
		require.Contains(t, p.Case.Case.Title, "第 5 届")
		require.Equal(t, task, openTask(p.Case, "reply").ID)
		require.Equal(t, []procedure.ChangedValue{{Field: "term", Title: "第几届", Was: "4", Now: "5"}}, p.Events[len(p.Events)-1].Changes)
		require.Contains(t, string(w.Auditor.Get("/events?after=0&type=case.corrected").Must().Body), p.Number)
	})
}

func TestTheReviewerConfirmsSwappedVotesAndTheNoticeIsCorrected(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		p.elect(45, 40, 10, 38)
		right := Object{"votes": partyVotes(45, 40, 38, 10)}
		preview := previewCorrection(p.Case, p.secretary, right)
		require.Equal(t, []procedure.Role{procedure.StreetOffice}, confirmingRoles(preview))
		require.Contains(t, preview.Confirmers[0].People, p.street.Name)
		require.False(t, preview.GoesBack)

		correct(p.Case, p.secretary, right).Must()
		require.Empty(t, noticeTexts(p.Case, procedure.NoticeOfCorrection), "nothing changes before the confirmation")
		second := correct(p.Case, p.secretary, Object{"term": 5})
		require.True(t, second.Says("correction.pending"))
		require.Contains(t, string(second.Body), openTask(p.Case, procedure.ConfirmationStage).Holder.Post(), "it names who is awaited")
		sendAnswer(p.Case, "handover", procedure.Submit, reply{}).Must()
		require.True(t, p.Open(), "the case waits for its correction")

		confirmCorrection(p.Case)
		notices := noticeTexts(p.Case, procedure.NoticeOfCorrection)
		require.Len(t, notices, 1)
		requireWords(t, notices[0], "原为：委员：丁一、于二、李四", "现为：委员：丁一、于二、王三")
		require.Equal(t, procedure.Completed, p.Case.Case.State)
	})
}

func TestACaseGoesBackOnlyToTheEntryThatNoLongerHolds(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		p.elect(45, 40, 38, 10)
		correct(p.Case, p.secretary, Object{"votes": partyVotes(10, 40, 38, 45)}).Must()
		require.True(t, sendAnswer(p.Case, "handover", procedure.Submit, reply{}).Says("correction.holds"))

		confirmCorrection(p.Case)
		require.Equal(t, []string{"session"}, openStageNames(p.Case), "the secretary is no member any more")
		w.loseEngine()
		sendAnswer(p.Case, "session", procedure.Submit, reply{form: Object{"secretary": "李四"}, attach: true}).Must()
		sendAnswer(p.Case, "approval", procedure.Agree, reply{}).Must()
		require.Len(t, noticeTexts(p.Case, "candidates"), 1)
		requireWords(t, noticeTexts(p.Case, "result")[1], "委员：李四、于二、王三；书记：李四")
		require.Equal(t, []string{"handover"}, openStageNames(p.Case))
	})
}

func TestGoingBackAsksOnlyTheNewHolders(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		p.nominate()
		correct(p.Case, p.street, Object{"departments": p.departments[:2]}).Must()
		confirmCorrection(p.Case)
		require.Equal(t, []string{"vetting"}, openStageNames(p.Case))
		require.Equal(t, p.departments[1], openTask(p.Case, "vetting").Holder.Unit)
		sendAnswer(p.Case, "vetting", procedure.Agree, reply{}).Must()
		require.Equal(t, []string{"approve"}, openStageNames(p.Case))
	})
}

func TestACorrectedNameIsCorrectedInEveryField(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		p.elect(45, 40, 38, 10)
		correct(p.Case, p.secretary, Object{"people": []string{"丁壹", "于二", "王三", "李四"}}).Must()
		confirmCorrection(p.Case)
		require.Equal(t, "丁壹", p.Form()["secretary"])
		require.Len(t, noticeTexts(p.Case, procedure.NoticeOfCorrection), 2)
		require.Equal(t, []string{"handover"}, openStageNames(p.Case))
	})
}

func TestACorrectionCanBeRefusedWithdrawnOrReconsidered(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		sendAnswer(p.Case, "reply", procedure.Agree, reply{form: Object{"departments": p.departments[:1]}}).Must()
		correct(p.Case, p.secretary, Object{"seats": 5}).Must()
		require.False(t, sendAnswer(p.Case, procedure.ConfirmationStage, procedure.Agree, reply{by: p.secretary}).OK())
		sendAnswer(p.Case, procedure.ConfirmationStage, procedure.Object, reply{opinion: "请示上写的是 3 人。"}).Must()
		require.EqualValues(t, 3, p.Form()["seats"])

		correct(p.Case, p.secretary, Object{"seats": 7}).Must()
		require.True(t, p.street.Post("/cases/"+p.Number+"/corrections/withdraw", nil).Says("correction.not_yours"))
		p.secretary.Post("/cases/"+p.Number+"/corrections/withdraw", nil).Must()
		w.Observe()
		require.Equal(t, []string{"recommend"}, openStageNames(p.Case))

		correct(p.Case, p.secretary, Object{"seats": 5}).Must()
		sendAnswer(p.Case, procedure.ConfirmationStage, procedure.Reconsider, reply{}).Must()
		require.Equal(t, []string{"reply"}, openStageNames(p.Case))
		var view cases.CorrectionsView
		p.street.Get("/cases/" + p.Number + "/corrections").Into(&view)
		require.Len(t, view.Made, 1)
		require.Equal(t, []procedure.ChangedValue{{Field: "seats", Title: "委员名额", Was: "3", Now: "5"}}, view.Made[0].Changes)
	})
}

func TestAListThatReplacedAnotherStandsWhenTheCaseGoesBack(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		sendAnswer(p.Case, "reply", procedure.Agree, reply{form: Object{"departments": p.departments[:2]}}).Must()
		sendAnswer(p.Case, "recommend", procedure.Submit, reply{form: Object{"people": []string{"丁一", "于二", "王三", "赵五"}}}).Must()
		sendAnswer(p.Case, "vetting", procedure.Object, reply{opinion: "赵五不宜。"}).Must()
		sendAnswer(p.Case, "recommend", procedure.Submit, reply{form: Object{"people": partyCandidates}}).Must()
		for p.At("vetting") {
			sendAnswer(p.Case, "vetting", procedure.Agree, reply{}).Must()
		}
		sendAnswer(p.Case, "approve", procedure.Agree, reply{}).Must()
		stepTo(p.Case, "meeting")
		meeting := Object{"held": w.Today(), "due": 500, "present": 50, "issued": 50, "returned": 50, "votes": partyVotes(45, 40, 38, 10)}
		sendAnswer(p.Case, "meeting", procedure.Submit, reply{form: meeting, attach: true}).Must()
		correctAndConfirm(p.Case, Object{"due": 50})
		require.Equal(t, []string{"session"}, openStageNames(p.Case))
	})
}

func TestTwoSwappedNamesAreCorrectedAfterLaterEntries(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		p.elect(45, 40, 38, 10)
		votes := partyVotes(45, 40, 38, 10)
		votes[2].Name, votes[3].Name = votes[3].Name, votes[2].Name
		correctAndConfirm(p.Case, Object{"votes": votes})
		requireWords(t, noticeTexts(p.Case, procedure.NoticeOfCorrection)[0], "现为：委员：丁一、于二、李四")
	})
}

func TestARefusedCorrectionLeavesNoDraft(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		refused := correct(p.Case, p.secretary, Object{"community": w.Communities[1].Code})
		require.True(t, refused.Says("correction.final"))
		require.NotContains(t, refused.Problem.Detail, "草稿")
	})
}
