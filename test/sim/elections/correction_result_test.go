package elections

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	electionapi "gongzhi/features/elections/api"
	"gongzhi/internal/cases"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// earlyClose sends a request about the early close of the first ballot.
func (e *scriptedElection) earlyClose(by *sim.Actor, method string, body any) *sim.Response {
	return by.Do(method, "/elections/"+e.Number+"/ballots/1/close", body)
}

func TestAMistakenEarlyCloseIsTakenBackWhileTheHoursLast(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.earlyClose(e.organiser, "PUT", sim.Object{"issued": 1000}).Must()
		e.W.Advance(e.W.Now().Add(10 * time.Minute))
		require.True(t, e.board().Ballots[0].MayReopen)
		e.refused(e.earlyClose(e.director, "DELETE", nil), "count.forbidden", "选举委员会")

		e.earlyClose(e.organiser, "DELETE", nil).Must()

		require.True(t, e.board().Ballots[0].Polling)
		e.closePolls()
		e.vote(850, scriptedWinners)
		sim.RequireWords(t, e.board().Ballots[0].Result.Text, "09:00 误登记", "09:10 撤销")
		require.NotContains(t, e.open("review").Subject, "投票结束")
	})
}

func TestTakingBackAnEarlyCloseSetsItsSheetsAside(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.earlyClose(e.organiser, "PUT", sim.Object{"issued": 1000}).Must()
		e.sheet("一站", 850, 850, scriptedWinners)
		e.refused(e.try(e.organiser, "count", "submit", nil), "count.polling", "撤销登记")

		e.earlyClose(e.organiser, "DELETE", nil).Must()

		require.False(t, e.board().Ballots[0].Sheets[0].Agreed)
		e.closePolls()
		e.vote(860, scriptedWinners)
		require.Contains(t, e.open("review").Subject, "投票结束")
	})
}

func TestSheetsThatContradictAnEarlyClosePutADoubtBeforeWitnessAndStreet(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.earlyClose(e.organiser, "PUT", sim.Object{"issued": 1000}).Must()
		e.sheet("一站", 850, 850, scriptedWinners)
		e.W.Advance(e.board().Ballots[0].Closes)
		e.refused(e.earlyClose(e.organiser, "DELETE", nil), "count.closed", "不能恢复投票")

		e.submit("count", nil)

		sim.RequireWords(t, e.board().Ballots[0].CloseDoubt, "850", "1000")
		require.Contains(t, e.open("witness").Subject, "还有人没有投票")
		e.do(e.witness, "witness", "agree", nil)
		require.Contains(t, sim.NoticeTexts(e.Case, "result")[0], "还有人没有投票")
		require.Contains(t, e.open("review").Subject, "还有人没有投票")
		e.paper("filing", "", "还有人没有投票")
	})
}

func TestAnEarlierDayConfirmedLaterDoesNotShortenTheRegistration(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilMethod()
		e.to("2026-10-19")
		e.tryOn("2026-10-14", "method", "submit", sim.Object{
			"mode":    "all_voters",
			"chairs":  1,
			"vices":   1,
			"members": 3,
		}).Must()
		e.to("2026-10-22")

		sim.ConfirmCorrection(e.Case)

		sim.RequireWords(t, sim.NoticeTexts(e.Case, "registration")[0], "10月18日", "11月1日", "张贴日期：2026年10月14日")
		require.Equal(t, []string{"2026-11-01"}, e.days("registration_to"))
		e.to("2026-11-01")
		require.Empty(t, e.openStages())
		e.to("2026-11-02")
		e.refused(e.tryOn("2026-10-28", "roll", "submit", sim.Object{"voters": 1000}), "happened.day", "更早的日期")
		e.submit("roll", sim.Object{"voters": 1000})
		require.NotContains(t, sim.NoticeTexts(e.Case, "roll")[0], "张贴日期")
	})
}

func TestABackdatedRollIsPublishedAsPreviewedAndShortensNoNomination(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilRoll()
		e.to("2026-10-31")
		var previews []cases.NoticePreview
		e.organiser.Post("/tasks/"+e.open("roll").ID+"/notices", sim.Object{
			"answer":   "submit",
			"form":     sim.WholeForm(e.Case, sim.Object{"voters": 1000}),
			"happened": sim.Object{"day": "2026-10-28"},
		}).Into(&previews)

		e.tryOn("2026-10-28", "roll", "submit", sim.Object{"voters": 1000}).Must()
		sim.ConfirmCorrection(e.Case)

		for _, text := range []string{previews[0].Body.String(), sim.NoticeTexts(e.Case, "roll")[0]} {
			sim.RequireWords(t, text, "11月5日", "张贴日期：2026年10月28日")
		}
		require.Equal(t, []string{"2026-10-29", "2026-11-03"}, e.days("nomination_from", "nomination_to"))
	})
}

// swapped returns the scripted nominees, of whom two have each other's name.
func swapped(i, j int) []sim.Object {
	people := scriptedPeople(scriptedNames...)
	people[i]["name"], people[j]["name"] = people[j]["name"], people[i]["name"]
	return people
}

func TestOnceTheBallotHasOpenedANameIsOnlyRespelt(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		e.isFinal(e.organiser, sim.Object{"people": renamed("主甲", "马小六")}, "认定选举无效")
		e.do(e.street, "review", "agree", nil)
		e.handOver()

		e.isFinal(e.organiser, sim.Object{"people": renamed("主甲", "马小六")}, "换了一个人")
		e.isFinal(e.organiser, sim.Object{"people": swapped(0, 1)}, "换了一个人")

		// A winner who is respelt after the closing keeps his seat and his profile, and is no write-in.
		people := renamed("主甲", "主佳")
		people[0]["party"] = "secretary"

		e.corrects(e.organiser, sim.Object{"people": people})

		var all electionapi.Committees
		e.street.Get("/committees").Into(&all)
		require.Equal(t, 1, all.Total.Both, "the chair is the secretary")
		require.Contains(t, e.seated(), "主佳")
		require.NotContains(t, e.paper("filing", "", "主佳"), "另选他人")
		require.NotContains(t, e.paper("report", "&id=1", "主佳"), "另选他人")
	})
}

func TestSwappedNamesAreCorrectedBeforeTheBallot(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.place("一站")

		e.corrects(e.organiser, sim.Object{"people": swapped(0, 2)})

		e.to("2026-11-22")
		require.ElementsMatch(t, []string{"副甲", "主乙"}, e.board().Ballots[0].Contests[0].Candidates)
	})
}

func TestAReplacedResultNoticeIsMarkedAndNoLongerCorrected(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		e.recounts(e.organiser, 1)
		e.vote(850, winnersBut("主甲", 590))

		e.corrects(e.organiser, sim.Object{"people": renamed("主甲", "主佳")})

		corrections := strings.Join(sim.NoticeTexts(e.Case, procedure.NoticeOfCorrection), "")
		require.Contains(t, corrections, "主佳 590")
		require.NotContains(t, corrections, "主佳 600")
		page := string(e.W.Stranger("居民").Get("/" + urlpath.Public + e.Number).Body)
		require.Equal(t, 1, strings.Count(page, "已经不再有效"))
		_, older, _ := strings.Cut(page, "已经不再有效")
		require.Contains(t, older, "600")
		require.NotContains(t, older, "590")
	})
}
