package store_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

type lastingRefusal struct{ error }

func (lastingRefusal) IsLasting() bool { return true }

// attemptMail settles each mail that is due at the time after storetest.Now with the outcome err.
func attemptMail(t *testing.T, b storetest.Bundle, after time.Duration, err error) {
	t.Helper()
	at := tick()
	at.Engine = storetest.Now.Add(after)
	list := claim(t, b, at)
	require.NotEmpty(t, list)
	for _, d := range list {
		result := notify.Settle(d, notify.Retries.Judge(d.History(), err, at.Engine), at.Case)
		require.NoError(t, b.SettleDeliveries(t.Context(), d.Claim, []notify.Result{result}))
	}
}

func mailOutage(t *testing.T, b storetest.Bundle, after time.Duration) (reason string, isDead bool) {
	t.Helper()
	now := storetest.Now.Add(after)
	outage, err := b.ChannelOutage(t.Context(), notify.Mail, now)
	require.NoError(t, err)
	return outage.Reason, outage.IsDead()
}

// testChannelOutage: a channel that does not answer is dead after a while, and until it takes another delivery.
func testChannelOutage(t *testing.T, b storetest.Bundle) {
	isDead := func(after time.Duration) bool {
		_, isDead := mailOutage(t, b, after)
		return isDead
	}
	countFailed := func() int {
		backlog, err := b.NotifyBacklog(t.Context(), tick())
		require.NoError(t, err)
		return backlog.Failed
	}

	queued(t, b, 1)
	require.False(t, isDead(time.Hour), "nothing was tried")
	attemptMail(t, b, 0, errors.New("连接失败"))
	require.False(t, isDead(8*time.Hour), "quiet hours may hold the retry of a single attempt")

	var after time.Duration
	for _, wait := range notify.Retries.Waits[:6] {
		require.False(t, isDead(after))
		after += wait
		attemptMail(t, b, after, errors.New("连接失败"))
	}
	require.True(t, isDead(after), "the attempts have failed for %s", after)

	attemptMail(t, b, 25*time.Hour, errors.New("连接失败"))
	require.True(t, isDead(1000*time.Hour), "age ends nothing")
	require.Equal(t, 1, countFailed())

	appendOpenCase(t, b, "XW-ZR-2026-002")
	fanOut(t, b, tick())
	attemptMail(t, b, 26*time.Hour, nil)
	require.False(t, isDead(26*time.Hour))

	messages, err := b.Messages(t.Context(), "li", false, "", 0)
	require.NoError(t, err)
	require.NoError(t, b.MarkMessagesRead(t.Context(), "li", messages.Items[0].ID, "", storetest.Now))
	require.Equal(t, 1, countFailed(), "the figure also counts a failed mail that is not needed any more")

	appendOpenCase(t, b, "XW-ZR-2026-003")
	fanOut(t, b, tick())
	full := &notify.RecipientError{Reason: "邮箱满了"}
	for _, hour := range []time.Duration{27, 28, 29, 30, 31, 32, 33, 34, 60} {
		attemptMail(t, b, hour*time.Hour, full)
		require.False(t, isDead(hour*time.Hour), "one mailbox is not the channel")
	}
	require.Equal(t, 2, countFailed())
}

// testLastingRefusal: a channel that refuses for good is dead at once, and its deliveries go out when it is mended.
func testLastingRefusal(t *testing.T, b storetest.Bundle) {
	queued(t, b, 1)
	attemptMail(t, b, 0, lastingRefusal{errors.New("不接受发件人")})
	reason, isDead := mailOutage(t, b, 0)
	require.True(t, isDead)
	require.Equal(t, "不接受发件人", reason)

	attemptMail(t, b, time.Minute, nil)
	_, isDead = mailOutage(t, b, time.Hour)
	require.False(t, isDead)
}

// testFailingChore: a chore that keeps failing is told once, without its error, and only its own success ends that.
func testFailingChore(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	detector := ops.BackgroundDetector{Faults: b.Store, Engine: time.Now}
	sweep := func(day int) {
		storetest.Sweep(t, b, septemberTick(day, 1).Case, detector)
		m.runDays(day, day)
	}
	fail := func(after time.Duration) {
		at := storetest.Now.Add(after)
		fault := record.Fault{Activity: "FileScheduled", Error: "金额太小", First: at, Last: at}
		require.NoError(t, b.NoteFault(t.Context(), fault))
	}

	fail(0)
	sweep(1)
	require.Empty(t, storetest.Live(t, b))
	fail(10 * time.Minute)
	sweep(2)
	require.NoError(t, b.ClearFault(t.Context(), "", "", "RemindPolls"))
	require.NoError(t, b.ClearFault(t.Context(), "", "worker", "FileScheduled"))
	sweep(3)
	require.Equal(t, "金额太小", one(t, b).Facts["error"])

	for _, user := range []string{"ops", "root"} {
		told, _ := m.received(user, notify.Incident)
		require.Len(t, told, 1, user)
		require.Contains(t, told[0].Text, "后台任务「定期发起办件」持续失败")
		require.NotContains(t, told[0].Text, "金额太小")
	}

	require.NoError(t, b.ClearFault(t.Context(), "", "", "FileScheduled"))
	sweep(4)
	require.Empty(t, storetest.Live(t, b))

	wrongClock := finding("future", "", storetest.Now)
	wrongClock.Facts = map[string]string{ops.FactRemedy: "把时间调对"}
	storetest.Sweep(t, b, septemberTick(5, 1).Case, fixed{kind: ops.Timing, found: []ops.Finding{wrongClock}})
	m.runDays(5, 5)
	told, _ := m.received("root", notify.Incident)
	hasRemedy := func(d notify.Delivery) bool { return strings.Contains(d.Text, "请把时间调对") }
	require.True(t, slices.ContainsFunc(told, hasRemedy), "an administrator also hears of a wrong clock")
}
