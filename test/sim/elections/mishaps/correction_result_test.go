package mishaps

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	electionapi "gongzhi/server/elections"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

// earlyClose sends a request about the early close of the first ballot.
func earlyClose(e *elections.ScriptedElection, by *sim.Actor, method string, body any) *sim.Response {
	return by.Do(method, "/elections/"+e.Number+"/ballots/1/close", body)
}

func TestAMistakenEarlyCloseIsTakenBackWhileTheHoursLast(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站")
		earlyClose(e, e.Organiser, "PUT", sim.Object{"issued": 1000}).Must()
		e.W.Advance(e.W.Now().Add(10 * time.Minute))
		require.True(t, e.Board().Ballots[0].MayReopen)
		e.Refused(earlyClose(e, e.Director, "DELETE", nil), "count.forbidden", "选举委员会")

		earlyClose(e, e.Organiser, "DELETE", nil).Must()

		require.True(t, e.Board().Ballots[0].Polling)
		e.ClosePolls()
		e.Vote(850, elections.ScriptedWinners)
		sim.RequireWords(t, e.Board().Ballots[0].Result.Text, "09:00 误登记", "09:10 撤销")
		require.NotContains(t, e.OpenTask("review").Subject, "投票结束")
	})
}

func TestTakingBackAnEarlyCloseSetsItsSheetsAside(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站")
		earlyClose(e, e.Organiser, "PUT", sim.Object{"issued": 1000}).Must()
		e.Sheet("一站", 850, 850, elections.ScriptedWinners)
		e.Refused(e.Try(e.Organiser, "count", "submit", nil), "count.polling", "撤销登记")

		earlyClose(e, e.Organiser, "DELETE", nil).Must()

		require.False(t, e.Board().Ballots[0].Sheets[0].Agreed)
		e.ClosePolls()
		e.Vote(860, elections.ScriptedWinners)
		require.Contains(t, e.OpenTask("review").Subject, "登记结束时尚有选民未投票")
	})
}

func TestSheetsThatContradictAnEarlyClosePutADoubtBeforeWitnessAndStreet(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站")
		earlyClose(e, e.Organiser, "PUT", sim.Object{"issued": 1000}).Must()
		e.Sheet("一站", 850, 850, elections.ScriptedWinners)
		e.W.Advance(e.Board().Ballots[0].Closes)
		e.Refused(earlyClose(e, e.Organiser, "DELETE", nil), "count.closed", "无法恢复投票")
		e.Submit("count", nil)

		sim.RequireWords(t, e.Board().Ballots[0].CloseDoubt, "850", "1000")
		require.Contains(t, e.OpenTask("witness").Subject, "尚有选民未投票")
		e.Confirm()
		require.Contains(t, sim.NoticeTexts(e.Case, "result")[0], "尚有选民未投票")
		require.Contains(t, e.OpenTask("review").Subject, "尚有选民未投票")
		e.Paper("filing", "", "尚有选民未投票")
	})
}

func TestABackdatedMethodKeepsTheRegistrationThatItHasAnnounced(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilMethod()
		e.To("2026-10-19")
		tryOn(e, "2026-10-14", "method", "submit", sim.Object{
			"mode":    "all_voters",
			"chairs":  1,
			"vices":   1,
			"members": 3,
		}).Must()

		sim.RequireWords(t, sim.NoticeTexts(e.Case, "registration")[0], "10月18日", "10月27日", "张贴日期：2026年10月14日")
		require.Equal(t, []string{"2026-10-27"}, e.Days("registration_to"))

		e.To("2026-10-27")
		require.Empty(t, e.OpenStages())

		e.To("2026-10-28")
		e.Submit("roll", sim.Object{"voters": 1000})
		require.NotContains(t, sim.NoticeTexts(e.Case, "roll")[0], "张贴日期")
	})
}

func TestABackdatedRollIsPublishedAsPreviewedAndKeepsItsPeriods(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilRoll()
		e.To("2026-10-31")
		var previews []cases.NoticePreview
		e.Organiser.Post("/tasks/"+e.OpenTask("roll").ID+"/notices", sim.Object{
			"answer":   "submit",
			"form":     sim.WholeForm(e.Case, sim.Object{"voters": 1000}),
			"happened": sim.Object{"day": "2026-10-28"},
		}).Into(&previews)

		tryOn(e, "2026-10-28", "roll", "submit", sim.Object{"voters": 1000}).Must()

		for _, text := range []string{previews[0].Body.String(), sim.NoticeTexts(e.Case, "roll")[0]} {
			sim.RequireWords(t, text, "11月2日", "张贴日期：2026年10月28日")
		}
		require.Equal(t, []string{"2026-10-29", "2026-11-01"}, e.Days("nomination_from", "nomination_to"))
	})
}

// swapped returns the scripted nominees, of whom two have each other's name.
func swapped(i, j int) []sim.Object {
	people := elections.ScriptedPeople(elections.ScriptedNames...)
	people[i]["name"], people[j]["name"] = people[j]["name"], people[i]["name"]
	return people
}

func TestOnceTheBallotHasOpenedANameIsOnlyRespelt(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilElected()
		e.IsFinal(e.Organiser, sim.Object{"people": renamed("主甲", "马小六")}, "认定选举无效")
		e.Do(e.Street, "review", "agree", nil)
		e.HandOver()

		e.IsFinal(e.Organiser, sim.Object{"people": renamed("主甲", "马小六")}, "更换人员")
		e.IsFinal(e.Organiser, sim.Object{"people": swapped(0, 1)}, "更换人员")

		// A winner who is respelt after the closing keeps his seat and his profile, and is no write-in.
		people := renamed("主甲", "主佳")
		people[0]["party"] = "secretary"

		e.Corrects(e.Organiser, sim.Object{"people": people})

		var all electionapi.Committees
		e.Street.Get("/committees").Into(&all)
		require.Equal(t, 1, all.Total.Both, "the chair is the secretary")
		require.Contains(t, e.Seated(), "主佳")
		require.NotContains(t, e.Paper("filing", "", "主佳"), "另选他人")
		require.NotContains(t, e.Paper("report", "&id=1", "主佳"), "另选他人")
	})
}

func TestSwappedNamesAreCorrectedBeforeTheBallot(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArranged("一站")

		e.Corrects(e.Organiser, sim.Object{"people": swapped(0, 2)})

		e.To("2026-11-22")
		require.ElementsMatch(t, []string{"副甲", "主乙"}, e.Board().Ballots[0].Contests[0].Candidates)
	})
}

func TestAReplacedResultNoticeIsMarkedAndNoLongerCorrected(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilElected()
		e.Recounts(e.Organiser, 1)
		e.Vote(850, elections.WinnersBut("主甲", 590))

		e.Corrects(e.Organiser, sim.Object{"people": renamed("主甲", "主佳")})

		corrections := strings.Join(sim.NoticeTexts(e.Case, procedure.NoticeOfCorrection), "")
		require.Contains(t, corrections, "主佳 590")
		require.NotContains(t, corrections, "主佳 600")
		page := string(e.W.Stranger("居民").Get("/" + urlpath.Public + e.Number).Body)
		require.Equal(t, 1, strings.Count(page, "所载结果已失效"))
		_, older, _ := strings.Cut(page, "已失效")
		require.Contains(t, older, "600")
		require.NotContains(t, older, "590")
	})
}
