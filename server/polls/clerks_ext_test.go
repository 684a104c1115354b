package polls_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/auth"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

// worker is the login of a community worker, whose post gives her no right to a vote.
const worker = "worker"

// withClerk hires the worker, and lets the director name her.
func withClerk(w *pollstest.Voting) *pollstest.Voting {
	w.T.Helper()
	w.Hires(worker, "示例-孙社工", "0101", procedure.Assistant)
	nameClerks(w, worker)
	return w
}

func nameClerks(w *pollstest.Voting, users ...string) {
	w.T.Helper()
	body := map[string][]string{"users": append([]string{}, users...)}
	servertest.Expect(w.T, 200, w.As("director").Do(http.MethodPost, "/cases/"+servertest.PollNumber+"/clerks", body))
}

func dutyTitlesOf(w *pollstest.Voting, login string) []string {
	return slicex.Map(w.DutiesOf(login), func(d awaited.DutyView) string { return d.Title })
}

func TestAClerkPreparesAVoteInHerOwnName(t *testing.T) {
	t.Parallel()
	w := pollstest.NewVoting(t)
	w.Prepare()
	clerk := withClerk(w).As(worker)
	require.Equal(t, []string{"导入清册"}, dutyTitlesOf(w, worker))
	require.Equal(t, "导入清册", board(w, worker).Next.Label)
	require.Contains(t, servertest.ReadOK[auth.Me](t, clerk.Do(http.MethodGet, "/session", nil)).Menu, "votes")

	content := []byte(rollUpload)
	servertest.Expect(t, 200, clerk.Roll(pollPath+"/roll/check", "清册.csv", content, nil))
	imported := clerk.Roll(pollPath+"/roll", "清册.csv", content, map[string]string{"accept": "true"})
	require.Contains(t, servertest.ReadOK[ballot.RollVersion](t, imported).By, "示例-孙社工")

	objection := servertest.ReadOK[ballot.Objection](t,
		clerk.Do(http.MethodPost, pollPath+"/objections", `{"about":"roll","who":"示例-业主甲","text":"面积不对"}`))
	require.NotEmpty(t, objection.Code)
	servertest.Expect(t, 204,
		clerk.Do(http.MethodPost, pollPath+"/objections/"+objection.ID+"/answer", `{"answer":"无误","upheld":false}`))

	days := board(w, worker).Days
	servertest.Expect(t, 204,
		clerk.Do(http.MethodPost, pollPath+"/days", polls.DaysInput{First: days.First, Last: days.Last}))

	nameClerks(w)
	servertest.RefusedWith(t, clerk.Roll(pollPath+"/roll/check", "清册.csv", content, nil), 403, "poll.forbidden")
	servertest.RefusedWith(t, clerk.Do(http.MethodGet, pollPath+"/roll/lines", nil), 403, "poll.persons")
	require.Empty(t, w.DutiesOf(worker))
	require.NotContains(t, servertest.ReadOK[auth.Me](t, clerk.Do(http.MethodGet, "/session", nil)).Menu, "votes")
}

func TestAClerkMakesOneOfTheTwoEntries(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Opened(t))
	require.ElementsMatch(t, []string{"打印表决通知信", "走访和录票"}, dutyTitlesOf(w, worker))

	enterPaper(w, worker, "0001")
	again := w.As(worker).Do(http.MethodPost, pollPath+"/sheets", `{"voter":"0001","choice":"no"}`)
	servertest.RefusedWith(t, again, 409, ballot.CodeSheet)
	require.NotContains(t, dutyTitlesOf(w, worker), "复录表决票")

	enterPaper(w, "director", "0002")
	require.Contains(t, dutyTitlesOf(w, worker), "复录表决票")
	enterPaper(w, worker, "0002")
	require.Equal(t, ballot.No, voter(w, "0002").Choice)

	enterAtDoor(w, worker, "0003")
	servertest.Expect(t, 200, w.As(worker).Do(http.MethodPost, pollPath+"/door", `{"voter":"0003","choice":"no"}`))
	require.Equal(t, ballot.No, voter(w, "0003").Choice)
}

func TestAClerkPrints(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Opened(t))
	for _, kind := range []string{"letters", "sheets", "visits"} {
		require.Contains(t, printedText(w, worker, kind, ""), "示例-业主01", kind)
	}
	require.Equal(t, []string{"走访和录票"}, dutyTitlesOf(w, worker))
}

func TestAClerkHearsOfTheTurnout(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Opened(t))
	told := new(outbox)
	w.API.Messages = told
	w.Later(20 * time.Hour)

	require.NoError(t, w.API.Module().Remind(t.Context()))
	receivers := slicex.Map(told.list, func(m notify.Message) string { return m.To.User + string(m.To.Role) })
	require.Equal(t, []string{string(procedure.CommunityDirector), worker}, receivers)
}

// TestAClerkSeesNoRunningTotals: she sees who has just voted, so a change of the totals would be that voter's choice.
func TestAClerkSeesNoRunningTotals(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Opened(t))
	for _, no := range []string{"0001", "0002", "0003", "0004", "0005", "0006", "0007", "0008", "0009", "0010"} {
		w.Votes(no, ballot.No)
	}
	chance := func(login string) string {
		list := servertest.ReadOK[record.Page[polls.PollRow]](t, w.As(login).Do(http.MethodGet, "/polls", nil))
		return list.Items[0].Prospects.Chance
	}
	require.NotNil(t, board(w, "director").Totals)
	require.Equal(t, "fails", chance("director"))

	for _, named := range [][]string{{worker}, {}} {
		nameClerks(w, named...)
		seen := board(w, worker)
		require.Nil(t, seen.Totals)
		require.Nil(t, seen.Forecast)
		require.Zero(t, seen.Cells[0].No)
		require.Equal(t, "open", seen.Prospects.Chance)
		require.Equal(t, "open", chance(worker))
	}
}

func TestAClerkGetsNoRollOfAnOlderVote(t *testing.T) {
	t.Parallel()
	earlier := pollstest.Opened(t)
	require.Equal(t, 5, open(earlier.Client(), codeOf(earlier, "0001")).Poll.Personal.Version)
	earlier.Exec(`UPDATE polls SET terms = REPLACE(terms, ',"privacy_version":5', '')`)
	require.Equal(t, 4, open(earlier.Client(), codeOf(earlier, "0001")).Poll.Personal.Version)

	byCode := pollstest.Opened(t, pollstest.InVersion(1))
	for why, w := range map[string]*pollstest.Voting{"旧版个人信息告知": earlier, "凭投票码即可查看": byCode} {
		clerk := withClerk(w).As(worker)
		may := board(w, worker).May
		require.Contains(t, may.Barred, why)
		require.Equal(t, polls.PollRights{Barred: may.Barred}, may)
		require.Contains(t, clerk.Do(http.MethodGet, "/cases/"+servertest.PollNumber+"/clerks", nil).Body.String(), why)
		require.Empty(t, w.DutiesOf(worker))

		for _, path := range []string{"/roll/lines", "/voters", "/sheets/print", "/door/homes"} {
			servertest.RefusedWith(t, clerk.Do(http.MethodGet, pollPath+path, nil), 403, "poll.no_clerk")
		}
		servertest.RefusedWith(t, clerk.Do(http.MethodPost, pollPath+"/letters", `{}`), 403, "poll.no_clerk")
	}
}

// TestWitnessFindsBallotsThatAClerkForged: in the last hour the clerk votes for three silent households with the codes
// that she has printed, one of them reissued. The witness is given all three, and she learns of none.
func TestWitnessFindsBallotsThatAClerkForged(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Opened(t))
	require.NoError(t, w.Activities.ExtendPoll(t.Context(), pollactivities.Window{
		Number: servertest.PollNumber,
		N:      1,
		Closes: servertest.Monday.AddDate(0, 0, 3),
	}))
	for _, no := range []string{"0001", "0002", "0003", "0004", "0005", "0006", "0007", "0008", "0009"} {
		w.Votes(no, ballot.No)
	}

	w.Later(71 * time.Hour)
	clerk := w.As(worker)
	servertest.Expect(t, 204, clerk.Do(http.MethodPost, pollPath+"/letters/reissue", `{"voter":"0012"}`))
	letters := servertest.ReadOK[polls.Letters](t, clerk.Do(http.MethodPost, pollPath+"/letters", `{}`)).Items
	require.Empty(t, openWith(w, letters[0].Code, "").Ballots, "a code shows no ballot")
	servertest.RefusedWith(t, castWith(w, letters[0].Code, "yes", ""), 409, "poll.needs_receipt")
	for _, l := range letters[9:] {
		servertest.Expect(t, 200, castWith(w, l.Code, "yes", ""))
	}
	w.Counted()

	servertest.RefusedWith(t, clerk.Do(http.MethodGet, pollPath+"/spot-check", nil), 403, "poll.persons")
	servertest.RefusedWith(t, recordCall(w, worker, "0010", "voted"), 403, "poll.forbidden")
	drawn := slicex.Map(readSpotCheck(w, "witness").Calls, func(c polls.CallView) string { return c.Voter })
	for _, l := range letters[9:] {
		require.Contains(t, drawn, l.No)
		servertest.Expect(t, 204, recordCall(w, "witness", l.No, "denied"))
	}

	seen := board(w, "witness")
	require.Equal(t, worker, seen.Letters[0].By)
	require.Equal(t, worker, seen.Reissues[0].By)
	require.Contains(t, w.As("director").Do(http.MethodGet, pollPath+"/objections", nil).Body.String(), "第 0010 号")
	require.NotContains(t, w.As(worker).Do(http.MethodGet, pollPath+"/objections", nil).Body.String(), "第 0010 号")

	finished, err := w.Activities.FinishPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.Contains(t, finished.Why, "请报街道决定")
}

func TestAFormerClerkAsksNobody(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.VoteWorld(t))
	nameClerks(w)
	w.AlsoHolds(worker, "0101", procedure.Witness)
	w.Counted()

	check := readSpotCheck(w, worker)
	require.Empty(t, check.Calls)
	require.NotEmpty(t, check.Barred)
	servertest.RefusedWith(t, recordCall(w, worker, "0001", "voted"), 403, "poll.was_clerk")
}
