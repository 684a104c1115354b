package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/server/polls"
	"gongzhi/test/sim"
)

func readPublicPoll(p *consentPoll) (page polls.PublicPoll) {
	p.W.Stranger("neighbour").Get("/public/polls/" + p.Number).Into(&page)
	return page
}

// displayRoll takes a vote to the display of a roll with two homes.
func displayRoll(p *consentPoll) {
	sim.SendAnswer(p.Case, "advice", procedure.Agree, sim.Reply{}).Must()
	importTwoHomes(p)
	sim.SendAnswer(p.Case, "roll", procedure.Publish, sim.Reply{}).Must()
}

// publishScheme answers the stage of the scheme with a public file.
func publishScheme(p *consentPoll, file string) {
	body := sim.Object{
		"action": procedure.ActAnswer,
		"answer": procedure.Submit,
		"files":  []string{file},
	}
	sim.Act(p.organiser(), sim.OpenTask(p.Case, "scheme").ID, body).Must()
}

func TestAWrongCostIsCorrectedUntilVotingBeginsAndGetsANewNotice(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		reachScheme(p)
		publishScheme(p, p.organiser().Attach())
		first := *p.poll().Opens

		p.W.Advance(p.W.Now().AddDate(0, 0, 7))
		sim.CorrectAndConfirm(p.Case, sim.Object{"cost": "60 万元，从维修资金列支。"})
		sim.RequireWords(t, sim.NoticeTexts(p.Case, procedure.NoticeOfCorrection)[0],
			"「费用及资金来源」原为", "「费用及资金来源」现为", "60 万元", "原公告作废，以重新发布的公告为准")
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "vote")[1], "60 万元，从维修资金列支", "方案全文")
		require.Len(t, readPublicPoll(p).Enclosures, 1)
		require.Equal(t, "60 万元，从维修资金列支。", p.poll().Cost)
		require.False(t, p.poll().Opens.Before(p.W.Now().AddDate(0, 0, ownersNoticeDays)))
		p.W.LoseEngine()

		p.W.Advance(first.Add(sim.SameMoment))
		require.Nil(t, p.Waiting(voting.VotingClock))
		passWait(p.Case, "notice")
		require.NotNil(t, p.Waiting(voting.VotingClock))
		require.True(t, sim.Correct(p.Case, p.organiser(), sim.Object{"cost": "6 万元。"}).Says("correction.final"))
	})
}

func TestOnlyALargerChangeOfAResidentsRollRestartsItsDisplay(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := fileMisnamedVoteWith(w, sim.Object{"animal": residentsVote, "rule": nil, "counting": nil})
		importHouseholds := func(n int) {
			file := &rollFile{version: 1}
			file.addResidents(make([]drawnVoter, n))
			importRollFile(p, file)
		}
		sim.SendAnswer(p.Case, "advice", procedure.Agree, sim.Reply{}).Must()
		sim.SendAnswer(p.Case, "deliberation", procedure.Submit, sim.Reply{Opinion: "已协商。", Attach: true}).Must()
		importHouseholds(20)
		sim.SendAnswer(p.Case, "roll", procedure.Publish, sim.Reply{}).Must()
		first := *p.Waiting("roll").Until

		w.Advance(w.Now().AddDate(0, 0, 3))
		importHouseholds(21)
		require.True(t, first.Equal(*p.Waiting("roll").Until))
		importHouseholds(22)
		require.True(t, first.Before(*p.Waiting("roll").Until), "a tenth is new since the display began")
		require.Empty(t, readPublicPoll(p).Roll.Why, "the note on a corrected roll often names a household")
	})
}

func TestARollIsFrozenAgainstAnUpheldObjectionOnlyWithAPublishedReason(t *testing.T) {
	voteStory(t, func(p *consentPoll) { freezeAgainstUpheldObjection(t, p) })
}

func freezeAgainstUpheldObjection(t *testing.T, p *consentPoll) {
	t.Helper()
	displayRoll(p)
	passWait(p.Case, "roll")
	freeze := func(answer procedure.Answer) *sim.Response {
		return sim.SendAnswer(p.Case, "roll-objections", answer, sim.Reply{Opinion: "第 1 版已按登记簿核对。"})
	}
	require.True(t, freeze(consent.FreezeUncorrected).Says("poll.not_upheld"))

	p.upholdRollObjection()
	require.True(t, freeze(procedure.Submit).Says("poll.roll_uncorrected"))
	freeze(consent.FreezeUncorrected).Must()
	sim.RequireWords(t, sim.NoticeTexts(p.Case, "frozen")[0], "异议登记后未再导入新的清册", "理由：第 1 版已按登记簿核对")
	sim.RequireWords(t, readPublicPoll(p).Enclosures[0].Text, "理由：第 1 版已按登记簿核对")
}

func TestAMistypedNumberIsNoDiscardedBallot(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		reachScheme(p)
		publishScheme(p, p.organiser().Attach())
		passWait(p.Case, "notice")
		p.W.Advance(p.W.Now().AddDate(0, 0, 1))
		discarded := func() int64 {
			var board polls.Board
			p.organiser().Get("/polls/" + p.Number).Into(&board)
			return board.Sheets.SetAside
		}

		withdrawal := sim.Object{"voter": "0001", "reason": "票号录错了", "mistyped": true}
		require.True(t, p.post("/sheets/aside", withdrawal).Says("poll.sheet"), "nobody has entered it")
		p.post("/sheets", sim.Object{"voter": "0001", "choice": "yes"}).Must()
		p.post("/sheets/aside", withdrawal).Must()
		require.Zero(t, discarded())

		p.post("/sheets/aside", sim.Object{"voter": "0001", "ground": "unsigned"}).Must()
		p.post("/sheets", sim.Object{"voter": "0001", "choice": "yes"}).Must()
		p.post("/sheets/aside", withdrawal).Must()
		require.EqualValues(t, 1, discarded(), "a withdrawal does not hide the paper that was discarded before")
	})
}

func TestTheSchemeOfTheFilingIsPublishedWithoutASecondUpload(t *testing.T) {
	voteStory(t, func(earlier *consentPoll) {
		organiser := earlier.organiser()
		plan, signatures := organiser.Attach(), organiser.Attach()
		body := sim.Object{"kind": consent.Kind, "form": earlier.Form(), "files": []string{plan, signatures}}
		var filed struct{ Number string }
		organiser.Post("/cases", body).Must().Into(&filed)
		earlier.W.Observe()

		p := &consentPoll{Case: earlier.W.Case(filed.Number)}
		reachScheme(p)
		publishScheme(p, plan)
		files := readPublicPoll(p).Enclosures[0].Files
		require.Len(t, files, 1)
		require.Contains(t, files[0].Link, plan)
	})
}
