package polls

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/server/polls"
	"gongzhi/test/sim"
)

func readBoard(p *consentPoll) (board polls.Board) {
	p.organiser().Get("/polls/" + p.Number).Into(&board)
	return board
}

func TestANoticeBesideTheRollNamesTheDaysOfItsPreview(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		displayRoll(p)
		days := readBoard(p).Days
		require.Equal(t, calendar.DateOf(*p.Waiting("roll").Until), days.FreezeFrom)
		require.Equal(t, days.FreezeFrom.AddDays(1), days.Earliest)
		require.True(t, p.post("/days", sim.Object{"first": days.FreezeFrom, "last": days.Last}).Says("poll.days"))

		last := days.First.AddDays(6)
		p.post("/days", sim.Object{"first": days.First, "last": last}).Must()
		preview := readBoard(p).Paper
		require.Equal(t, "scheme", preview.Stage)
		publishScheme(p, p.organiser().Attach())

		week := days.First.Long() + " 00:00 至 " + last.Long()
		sim.RequireWords(t, preview.Text, week)
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "vote")[0], week, "答复异议后确定清册")
		require.True(t, p.post("/letters", sim.Object{}).Says("poll.roll"))
	})
}

func TestEveryChangeOfAnOwnersRollIsShownBeforeTheVote(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		displayRoll(p)
		publishScheme(p, p.organiser().Attach())

		p.W.Advance(p.W.Now().AddDate(0, 0, 7))
		importHomes(p, 81_00, 90_00)
		require.True(t, p.poll().Opens.After(p.W.Now().AddDate(0, 0, rollDisplayDays+1)))
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "vote")[1], "因清册更正后重新公示", "方案全文")
		require.Len(t, readPublicPoll(p).Enclosures, 1)
		p.W.LoseEngine()
	})
}

func TestARollThatAwaitsItsNewDisplayPutsTheDaysInDoubt(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		displayRoll(p)
		publishScheme(p, p.organiser().Attach())
		passWait(p.Case, "roll")
		require.Contains(t, readPublicPage(t, p), "起可以投票")

		p.W.Advance(p.W.Now().Add(time.Minute))
		importHomes(p, 81_00, 90_00)
		require.NotContains(t, readPublicPage(t, p), "起可以投票")
		sim.RequireWords(t, readPublicPoll(p).Postponed, "须重新公示")
	})
}

func TestAVoteDoesNotOpenOnARollThatIsNotFrozen(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		displayRoll(p)
		publishScheme(p, p.organiser().Attach())
		announced := p.poll()

		passWait(p.Case, "notice")
		require.Nil(t, p.Waiting(voting.VotingClock))
		sim.RequireWords(t, readPublicPoll(p).Postponed, "因清册尚未确定而推迟")
		p.W.LoseEngine()

		sim.SendAnswer(p.Case, "roll-objections", procedure.Submit, sim.Reply{}).Must()
		require.Empty(t, readPublicPoll(p).Postponed)
		p.post("/letters", sim.Object{}).Must()

		passWait(p.Case, "notice")
		require.NotNil(t, p.Waiting(voting.VotingClock))
		opened := p.poll()
		require.Equal(t, announced.Closes.Sub(*announced.Opens), opened.Closes.Sub(*opened.Opens))
	})
}

func TestTheCountingIsCorrectedWhileTheRollIsOnDisplay(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		displayRoll(p)
		residents := sim.Object{"animal": residentsVote, "rule": "seed75.of_all", "counting": "household"}
		require.True(t, sim.Correct(p.Case, p.organiser(), residents).Says("correction.final"))

		sim.CorrectAndConfirm(p.Case, sim.Object{"exclude_parking": false})
		require.True(t, sim.SendAnswer(p.Case, "scheme", procedure.Submit, sim.Reply{Attach: true}).Says("poll.roll"))
		importTwoHomes(p)
		publishScheme(p, p.organiser().Attach())
		require.Len(t, sim.NoticeTexts(p.Case, "roll"), 2)
	})
}

func TestAdviceIsNotOfferedAgainOnceTheVoteIsAnnounced(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		displayRoll(p)
		publishScheme(p, p.organiser().Attach())
		passWait(p.Case, "roll")

		right := sim.Object{"cost": "每户 600 元。", "title": "屋面改造"}
		confirmers := sim.PreviewCorrection(p.Case, p.organiser(), right).Confirmers
		require.NotEmpty(t, confirmers)
		for _, confirmer := range confirmers {
			require.Empty(t, confirmer.Review)
		}
	})
}
