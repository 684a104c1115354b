package polls_test

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/slicex"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

const reminderPath = pollPath + "/text-reminder"

// openWithContacts returns an open vote whose voters 0001, 0002 … have these contacts. It is 10:00, and voting ends in
// 24 hours.
func openWithContacts(t *testing.T, contacts ...string) *pollstest.Voting {
	t.Helper()
	w := pollstest.Preparing(t)
	lines, err := w.Polls.RollLines(t.Context(), servertest.PollNumber, 0, "", len(contacts))
	require.NoError(t, err)
	for i := range lines {
		lines[i].Contact = contacts[i]
	}

	count, err := ballot.CountVoters(lines, board(w, "director").Poll.Options)
	require.NoError(t, err)
	_, err = w.Polls.AddRoll(t.Context(), servertest.PollNumber, lines, ballot.RollVersion{
		Fingerprint: ballot.Fingerprint(lines),
		Voters:      count.Voters,
		Total:       count.Total,
		Why:         "补充电话",
		At:          servertest.Monday,
	})
	require.NoError(t, err)

	w.Freeze()
	w.Begin()
	return w
}

func askReminder(w *pollstest.Voting, method string) polls.TextReminder {
	return servertest.Read[polls.TextReminder](w.T, w.As("director").Do(method, reminderPath, nil))
}

// claimTexts returns the text messages that are due now.
func claimTexts(w *pollstest.Voting) []notify.Delivery {
	w.T.Helper()
	tick := notify.Tick{Engine: w.Now, Case: w.App.Clock.Now(), Channels: []notify.Channel{notify.SMS}}
	_, err := w.FanOut(w.T.Context(), tick)
	require.NoError(w.T, err)
	due, err := w.ClaimDeliveries(w.T.Context(), tick, w.Now.AddDate(1, 0, 0), 100)
	require.NoError(w.T, err)
	return slicex.Filter(due, func(d notify.Delivery) bool { return d.Kind == notify.RemindVoter })
}

func phonesOf(texts []notify.Delivery) []string {
	return slicex.Map(texts, func(d notify.Delivery) string { return d.Choice.Phone })
}

func TestTheReminderGoesOnceToEachMobileOfThoseWithoutABallot(t *testing.T) {
	t.Parallel()
	w := openWithContacts(t, "13800000001", "13800000002", "138 0000 0003", "+86 13800000003", "010-5550100", "",
		"138****0007", "13800000008")
	w.Votes("0001", ballot.Yes)
	r := w.As("director").Do(http.MethodPost, pollPath+"/sheets", `{"voter":"0002","choice":"no"}`)
	require.Equal(t, http.StatusOK, r.Code)

	plan := askReminder(w, http.MethodGet)
	require.Equal(t, polls.TextReminder{Offered: true, Text: plan.Text, Voters: 6, WithoutMobile: 3, Texts: 2}, plan)
	require.Contains(t, plan.Text, "「听雨花园外墙改造」表决将于2026年9月22日（周二）截止")
	require.Empty(t, claimTexts(w), "looking sends nothing")

	sent := askReminder(w, http.MethodPost).Sent
	require.EqualValues(t, 2, sent.Texts)
	require.Contains(t, sent.By, "示例-郑八")
	texts := claimTexts(w)
	require.Equal(t, []string{"13800000003", "13800000008"}, phonesOf(texts))
	require.Equal(t, plan.Text, texts[0].Short())
	require.Zero(t, w.Rows("outbox WHERE body LIKE '%1380000%'")+w.Rows("deliveries WHERE body LIKE '%1380000%'"))

	w.Votes("0003", ballot.Yes)
	require.Equal(t, sent, askReminder(w, http.MethodPost).Sent)
	again := notify.Message{Case: servertest.PollNumber, Kind: notify.RemindVoter, Reminder: &notify.VoterReminder{}}
	require.NoError(t, w.Polls.QueueReminder(t.Context(), again, [][]string{{"0004"}}), "a simultaneous request")
	require.Empty(t, claimTexts(w))
	require.Equal(t, 1, w.Rows("deeds WHERE what = '短信提醒未表决住户'"))
}

func TestAReminderWaitsForTheMorningAndSkipsThoseWhoHaveVotedSince(t *testing.T) {
	t.Parallel()
	w := openWithContacts(t, "13800000001", "13800000002", "13800000002")
	w.Later(12 * time.Hour)
	morning := servertest.Monday.Add(22 * time.Hour)
	require.True(t, morning.Equal(*askReminder(w, http.MethodGet).HeldUntil))
	require.True(t, morning.Equal(*askReminder(w, http.MethodPost).HeldUntil))
	require.Empty(t, claimTexts(w))

	w.Votes("0001", ballot.Yes)
	w.Votes("0002", ballot.Yes)
	w.Later(10 * time.Hour)
	require.Equal(t, []string{"13800000002"}, phonesOf(claimTexts(w)), "0003 shares the number, and has not voted")
	require.Equal(t, 1, w.Rows("deliveries WHERE kind = 'remind_voter' AND state = 'dropped'"))
	require.Nil(t, askReminder(w, http.MethodGet).HeldUntil)
}

func TestAReminderIsNotDeliveredAfterTheClose(t *testing.T) {
	t.Parallel()
	w := openWithContacts(t, "13800000001")
	w.Later(12 * time.Hour)
	askReminder(w, http.MethodPost)
	require.Empty(t, claimTexts(w))

	w.Later(12 * time.Hour)
	require.Empty(t, claimTexts(w))
	require.Equal(t, 1, w.Rows("deliveries WHERE kind = 'remind_voter' AND state = 'dropped'"))
}

func TestAReminderThatCannotBeSentIsRefusedAndExplained(t *testing.T) {
	t.Parallel()
	for words, spoil := range map[string]func(*pollstest.Voting){
		"未开通":  func(w *pollstest.Voting) { w.API.TextsVoters = false },
		"表决期内": func(w *pollstest.Voting) { w.Later(24 * time.Hour) },
		"个人信息告知": func(w *pollstest.Voting) {
			current := fmt.Sprintf(`,"privacy_version":%d`, board(w, "director").Poll.Privacy)
			w.Exec("UPDATE polls SET terms = replace(terms, ?, '')", current)
		},
		"夜间不发送": func(w *pollstest.Voting) {
			w.Exec("UPDATE polls SET closes = ?", servertest.Monday.Add(14*time.Hour).UnixMicro())
			w.Later(12 * time.Hour)
		},
		"1 户在清册中均无": func(w *pollstest.Voting) { w.Votes("0001", ballot.Yes) },
		"无需提醒": func(w *pollstest.Voting) {
			w.Votes("0001", ballot.Yes)
			w.Votes("0002", ballot.No)
		},
	} {
		w := openWithContacts(t, "13800000001", "010-5550100")
		spoil(w)
		plan := askReminder(w, http.MethodGet)
		require.Contains(t, plan.Refusal, words)
		require.Equal(t, w.API.TextsVoters, plan.Offered)
		require.Equal(t, http.StatusConflict, w.As("director").Do(http.MethodPost, reminderPath, nil).Code, words)
		require.Zero(t, w.Rows("outbox WHERE source LIKE '%.reminder.%'"), words)
	}
}
