package polls_test

import (
	"bytes"
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
	"gongzhi/verify"
)

// outbox keeps the messages of the handlers, each source once.
type outbox struct{ list []notify.Message }

func (o *outbox) QueueMessages(_ context.Context, list []notify.Message) error {
	for _, m := range list {
		known := false
		for _, old := range o.list {
			known = known || (old.Source == m.Source && old.To == m.To)
		}
		if !known {
			o.list = append(o.list, m)
		}
	}
	return nil
}

func endVoting(w *pollstest.Voting) {
	w.T.Helper()
	w.Later(24 * time.Hour)
	entering, err := w.Activities.EndVoting(w.T.Context(), pollactivities.Ending{
		Number:    servertest.PollNumber,
		Days:      3,
		LateEntry: true,
	})
	require.NoError(w.T, err)
	require.True(w.T, entering)
}

// TestLateEntryIsSealedAndMarked uses a vote that shows running totals: even that one is sealed until the count.
func TestLateEntryIsSealedAndMarked(t *testing.T) {
	t.Parallel()
	for name, sealed := range map[string]bool{"gongzhi.vote/1": false, "gongzhi.vote/3": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := pollstest.VoteWorld(t, func(terms *ballot.Terms) { terms.Sealed = sealed })
			director := w.As("director")
			require.NotNil(t, board(w, "director").Totals)
			endVoting(w)
			require.Equal(t, 200,
				director.Do(http.MethodPost, pollPath+"/sheets", `{"voter":"0003","choice":"yes"}`).Code)
			tally, err := w.Activities.CountPoll(t.Context(), servertest.PollNumber)
			require.NoError(t, err)
			require.Contains(t, tally.Why, "尚有 1 张")

			for _, path := range []string{
				pollPath,
				pollPath + "/voters",
				pollPath + "/sheets",
				pollPath + "/voters/0001/ballots",
				pollPath + "/export",
				"/polls",
				"/public" + pollPath,
				"/public" + pollPath + "/export",
			} {
				body := director.Do(http.MethodGet, path, nil).Body.String()
				require.NotRegexp(t,
					`"totals"|"verdict"|"forecast"|"choice":"\w|"yes":\{"heads":1|"chance":"(passes|fails)`, body, path)
			}
			b := board(w, "director")
			require.Equal(t, ballot.PaperCounts{Waiting: 1}, b.Sheets)
			require.Equal(t, calendar.DateOf(servertest.Monday).AddDays(7).End().Unix(), b.Poll.EntryUntil.Unix(),
				"the period ends in the holiday of 中秋节")
			require.True(t, b.May.Enter)
			require.False(t, b.May.Letters)

			require.Equal(t, 200,
				w.As("street").Do(http.MethodPost, pollPath+"/sheets", `{"voter":"0003","choice":"yes"}`).Code)
			require.Equal(t, 200,
				director.Do(http.MethodPost, pollPath+"/sheets/aside", `{"voter":"0004","ground":"unsigned"}`).Code)
			tally, err = w.Activities.CountPoll(t.Context(), servertest.PollNumber)
			require.NoError(t, err)
			require.EqualValues(t, 2, tally.Agreed)
			require.Regexp(t, "1 张于截止前收到、截止后录入；共有 1 张", tally.Text)
			late := servertest.Read[record.Page[ballot.PaperBallot]](t,
				director.Do(http.MethodGet, pollPath+"/sheets?state=late", nil))
			require.Len(t, late.Items, 1)
			require.Equal(t, "0003", late.Items[0].Voter)

			w.Answered(consent.Witnessing, procedure.Agree)
			export := director.Do(http.MethodGet, "/public"+pollPath+"/export", nil).Body.Bytes()
			require.Contains(t, string(export), name)
			report, err := verify.Verify(bytes.NewReader(export))
			require.NoError(t, err)
			require.True(t, report.OK(), "%+v", report.Checks)
			require.Equal(t, []int64{1, 1}, []int64{report.Late, report.SetAside})
		})
	}
}

func TestCanvassersOnlyTakeDoorBallots(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	told := new(outbox)
	w.API.Messages = told
	w.Uploads("p2", "image/png", "clerk")
	director, clerk := w.As("director"), w.As("clerk")
	const taken = `{"voter":"0006","choice":"no","files":["p2"],"witness_user":"street"}`
	require.Equal(t, 404, clerk.Do(http.MethodPost, pollPath+"/door", taken).Code)
	servertest.RefusedWith(t,
		director.Do(http.MethodPost, pollPath+"/door",
			`{"voter":"0007","choice":"no","files":["p1"],"witness_user":"clerk"}`),
		422,
		"poll.witness",
	)
	servertest.RefusedWith(t, director.Do(http.MethodPost, pollPath+"/canvassers", `{"users":["nobody"]}`), 422,
		"poll.canvasser")
	require.Equal(t, 204, director.Do(http.MethodPost, pollPath+"/canvassers", `{"users":["clerk"]}`).Code)

	require.Equal(t, 200, clerk.Do(http.MethodPost, pollPath+"/door", taken).Code)
	require.Equal(t,
		200,
		director.Do(http.MethodPost, pollPath+"/door",
			`{"voter":"0007","choice":"no","files":["p1"],"witness_user":"clerk"}`).Code,
	)
	var recipients []string
	for _, m := range told.list {
		recipients = append(recipients, m.To.User+" "+m.Subject)
	}
	require.Equal(t, []string{"clerk 请您入户收票", "street 请确认入户票", "clerk 请确认入户票"}, recipients)
	require.Equal(t, []string{"0007"},
		servertest.Read[polls.DoorView](t, clerk.Do(http.MethodGet, pollPath+"/door", nil)).Waiting)
	servertest.RefusedWith(t, director.Do(http.MethodPost, pollPath+"/sheets", `{"voter":"0006","choice":"no"}`), 409,
		ballot.CodeSheet)
	require.NotEmpty(t, servertest.Read[polls.DoorResult](t,
		clerk.Do(http.MethodPost, pollPath+"/door", `{"voter":"0007","choice":"no"}`)).Tracker)

	require.Equal(t, 200, director.Do(http.MethodPost, pollPath+"/sheets", `{"voter":"0008","choice":"no"}`).Code)
	servertest.RefusedWith(t, clerk.Do(http.MethodPost, pollPath+"/door", `{"voter":"0008","choice":"no"}`), 403,
		ballot.CodeSheet)
	for _, path := range []string{"", "/voters", "/sheets"} {
		require.Equal(t, 404, clerk.Do(http.MethodGet, pollPath+path, nil).Code, path)
	}
	require.Equal(t, 404,
		clerk.Do(http.MethodPost, pollPath+"/sheets/aside", `{"voter":"0008","ground":"unsigned"}`).Code)

	require.NoError(t, w.Activities.VoidPoll(t.Context(), servertest.PollNumber))
	require.Equal(t, 404, clerk.Do(http.MethodGet, pollPath+"/door", nil).Code)
}

func TestSecondEntryIsAskedOfAnotherPerson(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	var signals []procedure.Holder
	w.API.Signal = func(_ context.Context, _ []string, _ string, holder any) error {
		signals = append(signals, holder.(procedure.Holder))
		return nil
	}
	enter := func(who, voter string) {
		require.Equal(t, 200,
			w.As(who).Do(http.MethodPost, pollPath+"/sheets", `{"voter":"`+voter+`","choice":"no"}`).Code)
	}
	remind := func() { require.NoError(t, w.API.Module().Remind(t.Context())) }
	remind()
	require.Empty(t, signals)

	witness := procedure.Holder{Unit: "0101", Role: procedure.Witness}
	enter("director", "0001")
	require.Equal(t, []procedure.Holder{witness}, signals)
	w.OpenTask(servertest.PollNumber, procedure.Opened{Stage: consent.SecondEntry.Name, Round: 1, Holder: witness})
	enter("director", "0002")
	enter("street", "0001")
	remind()
	require.Len(t, signals, 1, "the task stays while a ballot waits")
	enter("street", "0002")
	require.Equal(t, []procedure.Holder{witness, {}}, signals)

	require.Equal(t,
		200,
		w.As("director").Do(http.MethodPost, pollPath+"/door",
			`{"voter":"0003","choice":"no","files":["p1"],"witness_user":"street"}`).Code,
	)
	require.Len(t, signals, 2, "no second task within the hour")
	w.Later(2 * time.Hour)
	remind()
	require.Equal(t, procedure.StreetOffice, signals[2].Role)

	passedOn := procedure.Holder{Unit: "0101", User: "street"}
	w.OpenTask(servertest.PollNumber, procedure.Opened{
		Stage:  consent.SecondEntry.Name,
		Round:  2,
		Holder: passedOn,
		Seat:   &signals[2],
	})
	remind()
	w.Later(2 * time.Hour)
	remind()
	require.Len(t, signals, 3, "a task that was passed on stays")
}

func printLetters(w *pollstest.Voting) {
	w.T.Helper()
	require.Equal(w.T, 200, w.As("director").Do(http.MethodPost, pollPath+"/letters", `{}`).Code)
}

func TestLettersAreOnTheOrganisersDeskUntilTheyArePrinted(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t)
	w.Freeze()
	opens := calendar.DateOf(servertest.Monday).AddDays(10).Start()
	require.NoError(t, w.Polls.AnnouncePoll(t.Context(), servertest.PollNumber, opens, opens.AddDate(0, 0, 20)))
	duties := w.DutiesOf("director")
	require.Len(t, duties, 1)
	require.Equal(t, calendar.DateOf(opens).AddDays(-1).String(), duties[0].Day)
	require.Empty(t, w.DutiesOf("witness"))

	w.Later(10 * 24 * time.Hour)
	require.Equal(t, procedure.CardRed, w.DutiesOf("director")[0].Card)
	require.Equal(t, 200, w.As("director").Do(http.MethodPost, pollPath+"/letters", `{"limit":1}`).Code)
	require.Len(t, w.DutiesOf("director"), 1, "one letter is not all")
	printLetters(w)
	require.Empty(t, w.DutiesOf("director"))
}

func TestOrganiserHearsOfTurnout(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t, func(terms *ballot.Terms) { terms.Rule.Silent = rules.SilentFollows })
	w.Freeze()

	opens := calendar.DateOf(servertest.Monday).Start()
	require.NoError(t, w.Activities.OpenPoll(t.Context(), pollactivities.Window{
		Number: servertest.PollNumber,
		Opens:  opens,
		Closes: opens.AddDate(0, 0, 20),
	}))

	told := new(outbox)
	w.API.Messages = told
	printLetters(w)
	w.Votes("0001", ballot.Yes)

	var days []int
	for day := 1; day <= 20; day++ {
		if day == 20 {
			for _, no := range []string{"0002", "0003", "0004", "0005", "0006", "0007", "0008"} {
				w.Votes(no, ballot.No)
			}
		}
		before := len(told.list)
		require.NoError(t, w.API.Module().Remind(t.Context()))
		if len(told.list) > before {
			days = append(days, day)
		}
		w.Later(24 * time.Hour)
	}

	require.Equal(t, []int{11, 18, 19, 20}, days)
	require.Equal(t, procedure.CommunityDirector, told.list[0].To.Role)
	require.Contains(t, told.list[0].Remark,
		"已参与 1/12 人，至少须 8 人，参与尚差 7 人；已参与 80.00/960.00 平方米，至少须 640.00 平方米，参与尚差 560.00 平方米")
	require.Equal(t, "参与比例已达标", told.list[3].Subject)
}

func TestTurnoutIsNeverEnoughWhereMostOfAllMustAgree(t *testing.T) {
	t.Parallel()
	rule, err := rules.FindConsentRule("seed75.of_all")
	require.NoError(t, err)
	w := pollstest.Opened(t, func(terms *ballot.Terms) { terms.Rule = rule })
	told := new(outbox)
	w.API.Messages = told
	for _, no := range []string{"0001", "0002", "0003", "0004", "0005", "0006", "0007", "0008", "0009"} {
		w.Votes(no, ballot.Yes)
	}
	printLetters(w)
	w.Later(20 * time.Hour)
	require.NoError(t, w.API.Module().Remind(t.Context()))
	require.Equal(t, "请继续走访", told.list[0].Subject)
	require.Contains(t, told.list[0].Remark, "已参与 9/12 人，至少须 9 人同意。")
}

func TestOrganiserChoosesTheDays(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t)
	w.Freeze()
	w.Awaits(consent.Scheme)
	choose := func(first, last calendar.Date) int {
		return w.As("director").Do(http.MethodPost, pollPath+"/days", polls.DaysInput{First: first, Last: last}).Code
	}
	earliest := board(w, "director").Days.Earliest
	require.Equal(t, calendar.DateOf(servertest.Monday).AddDays(19), earliest,
		"the fifteenth day is in the week of 国庆节, and a day for the letters follows")
	require.Equal(t, 422, choose(earliest.AddDays(-1), earliest.AddDays(9)))
	require.Equal(t, 422, choose(earliest.AddDays(1), earliest))
	require.Equal(t, 422, choose(earliest, earliest.AddDays(400)))
	first, last := earliest.AddDays(2), earliest.AddDays(6)
	require.Equal(t, 204, choose(first, last))
	require.Contains(t, board(w, "director").Paper.Text, first.Long()+" 00:00 至 "+last.Long()+" 24:00")

	schedule := voting.Schedule{
		Notice: calendar.Period{N: 15, Unit: calendar.Day},
		Voting: calendar.Period{N: 30, Unit: calendar.Day},
	}
	for delay, moved := range map[int]int{0: 0, 7: 3} { // a week later, the notice runs into the chosen days
		d, err := w.Activities.DatePoll(t.Context(), ballot.Dating{
			Number:    servertest.PollNumber,
			Published: servertest.Monday.AddDate(0, 0, delay),
			Schedule:  schedule,
			RollEnds:  calendar.DateOf(servertest.Monday),
		})
		require.NoError(t, err)
		require.Equal(t, []calendar.Date{first.AddDays(moved), last.AddDays(moved)}, []calendar.Date{
			calendar.DateOf(d.Notice.Due),
			d.Voting.Day,
		})
	}
	require.Equal(t, 409, choose(first, last.AddDays(1)))
	require.Nil(t, board(w, "director").Days)
}
