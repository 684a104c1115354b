package store_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

const wholeDay = 24 * time.Hour

// reopenAfter returns the store as a program has it that starts some time after storetest.Now.
func reopenAfter(t *testing.T, b storetest.Bundle, after time.Duration) storetest.Bundle {
	t.Helper()
	return b.Reopen(t, func(o *store.Options) { o.Now = func() time.Time { return storetest.Now.Add(after) } })
}

func listOutboxSources(t *testing.T, b storetest.Bundle) []string {
	t.Helper()
	return storetest.QueryRows(t, b.Raw(t), "SELECT source FROM outbox")
}

// testPruneOutbox: a message goes only when it is old, and can neither be queued again nor is counted.
func testPruneOutbox(t *testing.T, b storetest.Bundle) {
	const open, closed, corrected = "XW-ZR-2026-001", "XW-ZR-2026-002", "XW-ZR-2026-003"
	staff(t, b)
	storetest.AppendAll(t, b, storetest.NewScript(open))
	storetest.AppendAll(t, b, storetest.NewScript(closed).Ends(procedure.Completed))
	storetest.AppendAll(t, b, storetest.NewScript(corrected).SetDay(time.November, 1, 9).Ends(procedure.Completed))
	storetest.Exec(t, b, "DELETE FROM outbox")

	aboutCase := func(number, source string) notify.Message {
		m := messageToLi(source, notify.Urged)
		m.Case = number
		return m
	}
	toNobody := aboutCase(closed, closed+".8")
	toNobody.To = procedure.Holder{Unit: "XW-01", Role: procedure.StreetHead}
	require.NoError(t, b.QueueMessages(t.Context(), []notify.Message{
		messageToLi("daily.2026-09-01", notify.Daily),
		messageToLi("weekly.2026-08-31", notify.Weekly),
		messageToLi("incident.1", notify.Urged),
		aboutCase(open, open+".decision"),
		aboutCase(closed, closed+".decision"),
		aboutCase(corrected, corrected+".decision"),
		aboutCase(closed, "duty/debt/"+closed+".2026-09-08.red"),
		toNobody,
	}))
	fanOut(t, b, tick())
	require.NoError(t, b.QueueMessages(t.Context(), []notify.Message{aboutCase(closed, closed+".9")}))
	deliveries := storetest.Dump(t, b, "deliveries")

	var late []string
	queueLateDigest := func() {
		source := fmt.Sprintf("daily.2026-12-%02d", len(late)+1)
		late = append(late, source)
		digest := messageToLi(source, notify.Daily)
		digest.At = storetest.Now.Add(91 * wholeDay)
		require.NoError(t, b.QueueMessages(t.Context(), []notify.Message{digest}))
	}
	for range 6 {
		queueLateDigest()
	}
	require.NoError(t, reopenAfter(t, b, 91*wholeDay).ClearLeftovers(t.Context()))
	require.Len(t, listOutboxSources(t, b), 15, "a few later digests may be those of wrong dates")

	queueLateDigest()
	require.NoError(t, reopenAfter(t, b, 89*wholeDay).ClearLeftovers(t.Context()))
	require.Len(t, listOutboxSources(t, b), 16)

	require.NoError(t, reopenAfter(t, b, 91*wholeDay).ClearLeftovers(t.Context()))
	kept := []string{
		"incident.1", open + ".decision", corrected + ".decision", "duty/debt/" + closed + ".2026-09-08.red",
		closed + ".8", closed + ".9",
	}
	require.ElementsMatch(t, append(kept, late...), listOutboxSources(t, b))
	storetest.SameDump(t, deliveries, storetest.Dump(t, b, "deliveries"))
}

// testPruneDeliveries: old mails without a case go, unless they have failed or the channel's state needs them.
func testPruneDeliveries(t *testing.T, b storetest.Bundle) {
	queue := func(source string) {
		require.NoError(t, b.QueueMessages(t.Context(), []notify.Message{messageToLi(source, notify.Urged)}))
		fanOut(t, b, tick())
	}
	giveUp := func(after time.Duration) {
		attemptMail(t, b, after, errors.New("连接失败"))
		attemptMail(t, b, after+25*time.Hour, errors.New("连接失败"))
	}
	pruneAndListMails := func(after time.Duration) []string {
		inbox := storetest.QueryRows(t, b.Raw(t), "SELECT * FROM deliveries WHERE channel = 'inapp' ORDER BY n")
		require.NoError(t, reopenAfter(t, b, after).ClearLeftovers(t.Context()))
		require.Equal(t, inbox,
			storetest.QueryRows(t, b.Raw(t), "SELECT * FROM deliveries WHERE channel = 'inapp' ORDER BY n"))
		return storetest.QueryRows(t, b.Raw(t),
			"SELECT coalesce(nullif(case_number, ''), source) FROM deliveries WHERE channel = 'mail' ORDER BY n")
	}

	queued(t, b, 1)
	queue("failed")
	giveUp(0)
	require.Equal(t, []string{"XW-ZR-2026-001", "failed"}, pruneAndListMails(100*wholeDay))

	queue("sent")
	attemptMail(t, b, 2*wholeDay, nil)
	queue("sent last")
	attemptMail(t, b, 3*wholeDay, nil)
	require.Len(t, pruneAndListMails(91*wholeDay), 4)
	require.Equal(t, []string{"XW-ZR-2026-001", "failed", "sent last"}, pruneAndListMails(100*wholeDay))
	_, isDead := mailOutage(t, b, 100*wholeDay)
	require.False(t, isDead, "a success has followed the failure that the case still lists")

	queue("failed last")
	giveUp(4 * wholeDay)
	queue("waiting")
	kept := []string{"XW-ZR-2026-001", "failed", "sent last", "failed last", "waiting"}
	require.Equal(t, kept, pruneAndListMails(100*wholeDay))
	_, isDead = mailOutage(t, b, 100*wholeDay)
	require.True(t, isDead)
}

// testPruneInPortions: a backlog takes several calls, and after it the tables are left alone for a day.
func testPruneInPortions(t *testing.T, b storetest.Bundle) {
	const addDigests = `WITH RECURSIVE days (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM days WHERE n < 5001)
		INSERT INTO outbox (source, unit, role, user_id, case_number, at, fanned, told, body)
		SELECT 'weekly.' || n, '', '', 'li', '', 1, 1, 1, '{}' FROM days`
	now := storetest.Now
	b = b.Reopen(t, func(o *store.Options) { o.Now = func() time.Time { return now } })
	pruneAndCount := func() int {
		require.NoError(t, b.ClearLeftovers(t.Context()))
		return len(listOutboxSources(t, b))
	}

	storetest.Exec(t, b, addDigests)
	require.Equal(t, 1, pruneAndCount())
	require.Zero(t, pruneAndCount())

	storetest.Exec(t, b, addDigests)
	require.Equal(t, 5001, pruneAndCount())
	now = now.Add(wholeDay)
	require.Equal(t, 1, pruneAndCount())
}
