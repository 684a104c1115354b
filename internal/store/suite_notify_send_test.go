package store_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/notifystore"
	"gongzhi/internal/store/storetest"
)

// queued makes n deliveries by mail to li, of n cases.
func queued(t *testing.T, b storetest.Bundle, n int) {
	t.Helper()
	staff(t, b)
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "li", mailing()))
	for i := range n {
		appendOpenCase(t, b, fmt.Sprintf("XW-ZR-2026-%03d", i+1))
	}
	f := fanOut(t, b, tick())
	require.Equal(t, 3*n, f.Deliveries)
}

// claim claims up to ten deliveries for a minute.
func claim(t *testing.T, b storetest.Bundle, at notify.Tick) []notify.Delivery {
	t.Helper()
	list, err := b.ClaimDeliveries(t.Context(), at, at.Engine.Add(time.Minute), 10)
	require.NoError(t, err)
	return list
}

func testClaim(t *testing.T, b storetest.Bundle) {
	queued(t, b, 40)
	// Many senders: each delivery goes to exactly one.
	got := make(chan []notify.Delivery, 20)

	storetest.RunConcurrently(t, 10, func(int) error {
		list, err := b.ClaimDeliveries(t.Context(), tick(), storetest.Now.Add(time.Minute), 7)
		got <- list
		return err
	})

	close(got)
	seen := map[string]bool{}
	for list := range got {
		require.LessOrEqual(t, len(list), 7)
		for _, d := range list {
			require.False(t, seen[d.ID], "two senders have one delivery")
			seen[d.ID] = true
			require.Equal(t, notify.Mail, d.Channel)
			require.Equal(t, "li@example.cn", d.Choice.Address)
			require.Equal(t, 1, d.Attempts)
			require.Equal(t, storetest.Now.UTC(), *d.Began)
			require.NotEmpty(t, d.Claim)
			require.NotEmpty(t, d.Text)
			require.Equal(t, list[0].Claim, d.Claim)
		}
	}

	// A sender may find nothing while others hold the rows; what is left is found later.
	for {
		list, err := b.ClaimDeliveries(t.Context(), tick(), storetest.Now.Add(time.Minute), 7)
		require.NoError(t, err)
		if len(list) == 0 {
			break
		}
		for _, d := range list {
			require.False(t, seen[d.ID])
			seen[d.ID] = true
		}
	}

	require.Len(t, seen, 40)
}

// testClaimLost: what a sender has not settled in time goes to another, and the first one changes nothing any more.
func testClaimLost(t *testing.T, b storetest.Bundle) {
	queued(t, b, 1)
	first := claim(t, b, tick())
	require.Len(t, first, 1)
	later := tick()
	later.Engine = storetest.Now.Add(59 * time.Second)
	require.Empty(t, claim(t, b, later))
	later.Engine = storetest.Now.Add(time.Minute)
	second := claim(t, b, later)
	require.Len(t, second, 1)
	require.Equal(t, first[0].ID, second[0].ID, "the same Message-ID")
	require.Equal(t, 2, second[0].Attempts)
	require.Equal(t, storetest.Now.UTC(), *second[0].Began, "since the first attempt")

	late := notify.Result{
		ID:       first[0].ID,
		State:    notify.Failed,
		Attempts: 1,
		Next:     storetest.Now,
		Held:     storetest.Now,
		Reason:   "迟到",
		At:       storetest.Now,
	}
	require.NoError(t, b.SettleDeliveries(t.Context(), first[0].Claim, []notify.Result{late}))
	require.Equal(t, notify.Sending, stateOf(t, b, first[0].ID).State)
	late.State = notify.Sent
	require.NoError(t, b.SettleDeliveries(t.Context(), second[0].Claim, []notify.Result{late}))
	require.Equal(t, notify.Sent, stateOf(t, b, first[0].ID).State, "the control: whoever has it does")
}

func stateOf(t *testing.T, b storetest.Bundle, id string) notify.Delivery {
	t.Helper()
	return deliveryOf(t, b, "XW-ZR-2026-001", id)
}

func deliveryOf(t *testing.T, b storetest.Bundle, number, id string) notify.Delivery {
	t.Helper()
	page, err := b.CaseDeliveries(t.Context(), number, "", 200)
	require.NoError(t, err)
	for _, d := range page.Items {
		if d.ID == id {
			return d
		}
	}
	t.Fatal("no such delivery")
	return notify.Delivery{}
}

// testClaimDropped: whoever has done the task in the meantime is not asked to do it.
func testClaimDropped(t *testing.T, b storetest.Bundle) {
	queued(t, b, 2)
	s := storetest.NewScript("XW-ZR-2026-001")
	s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(s.Task(storetest.Office, 3)))
	storetest.AppendAll(t, b, s)
	list := claim(t, b, tick())
	require.Len(t, list, 1)
	require.Equal(t, "XW-ZR-2026-002", list[0].Case)
	d := stateOf(t, b, notify.DeliveryID("XW-ZR-2026-001.2", "li", notify.Mail))
	require.Equal(t, notify.Dropped, d.State)
	require.Equal(t, "本环节已结束，不再发送", d.Reason)
}

// testClaimOvertaken: of the reminders of a task that wait together, only the most urgent one is sent.
func testClaimOvertaken(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "li", mailing()))
	for number, rungs := range map[string][]procedure.Rung{
		"XW-ZR-2026-001": {procedure.RungEarly, procedure.RungYellow, procedure.RungDue, procedure.RungRed},
		"XW-ZR-2026-002": {procedure.RungEarly, procedure.RungDue},
	} {
		s := storetest.NewScript(number)
		task := s.Task(storetest.Office, 3)
		for _, rung := range rungs {
			s.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{Task: task, Rung: rung})
		}
		storetest.AppendAll(t, b, s)
	}

	fanOut(t, b, tick())
	list := claim(t, b, tick())
	var sent []string
	for _, d := range list {
		sent = append(sent, d.Case[11:]+" "+string(d.Kind))
	}

	require.ElementsMatch(t, []string{"001 opened", "001 red", "002 opened", "002 due"}, sent)
}

func testSettle(t *testing.T, b storetest.Bundle) {
	queued(t, b, 1)
	list := claim(t, b, tick())
	d := list[0]

	at := storetest.Now.Add(time.Second)
	require.NoError(t, b.SettleDeliveries(t.Context(), d.Claim, []notify.Result{{
		ID:       d.ID,
		State:    notify.Queued,
		Attempts: 1,
		Next:     storetest.Now.Add(10 * time.Second),
		Held:     storetest.Now,
		Reason:   "邮件服务器连接失败",
		At:       at,
	}}))

	got := stateOf(t, b, d.ID)
	require.Equal(t, notify.Queued, got.State)
	require.Equal(t, "邮件服务器连接失败", got.Reason)
	require.Equal(t, storetest.Now.Add(10*time.Second).UTC(), *got.Next)
	require.Nil(t, got.SentAt)

	later := tick()
	later.Engine = storetest.Now.Add(9 * time.Second)
	require.Empty(t, claim(t, b, later), "not before its time")
	later.Engine = storetest.Now.Add(10 * time.Second)
	backlog, err := b.NotifyBacklog(t.Context(), later)
	require.NoError(t, err)
	require.Equal(t, 1, backlog.Retrying)

	list = claim(t, b, later)
	require.Len(t, list, 1)
	require.NoError(t, b.SettleDeliveries(t.Context(), list[0].Claim, []notify.Result{{
		ID:       d.ID,
		State:    notify.Sent,
		Attempts: 2,
		Next:     at,
		Held:     storetest.Now,
		At:       at,
	}}))

	got = stateOf(t, b, d.ID)
	require.Equal(t, notify.Sent, got.State)
	require.Equal(t, at.UTC(), *got.SentAt)
	require.Empty(t, got.Reason)
	later.Engine = storetest.Now.Add(48 * time.Hour)
	require.Empty(t, claim(t, b, later), "nothing is sent twice")
}

func testUndelivered(t *testing.T, b storetest.Bundle) {
	queued(t, b, 3)
	ctx := t.Context()
	list := claim(t, b, tick())
	var results []notify.Result
	for _, d := range list {
		results = append(results, notify.Result{
			ID:       d.ID,
			State:    notify.Failed,
			Attempts: 1,
			Next:     storetest.Now,
			Held:     storetest.Now,
			Reason:   "邮件服务器拒收（550）",
			At:       storetest.Now,
		})
	}

	require.NoError(t, b.SettleDeliveries(ctx, list[0].Claim, results))
	cases := func() (numbers []string) {
		t.Helper()
		list, err := b.Undelivered(ctx, 10)
		require.NoError(t, err)
		for _, d := range list {
			require.Equal(t, "邮件服务器拒收（550）", d.Reason)
			numbers = append(numbers, d.Case)
		}
		return numbers
	}
	require.Equal(t, []string{"XW-ZR-2026-001", "XW-ZR-2026-002", "XW-ZR-2026-003"}, cases())
	require.NoError(t,
		b.MarkMessageRead(ctx, "li", notify.DeliveryID("XW-ZR-2026-001.2", "li", notify.InApp), storetest.Now))
	require.Equal(t, []string{"XW-ZR-2026-002", "XW-ZR-2026-003"}, cases(), "who has read it in the platform knows")

	s := storetest.NewScript("XW-ZR-2026-002")
	s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(s.Task(storetest.Office, 3)))
	storetest.AppendAll(t, b, s)
	require.Equal(t, []string{"XW-ZR-2026-003"}, cases(), "it is done")
	id := notify.DeliveryID("XW-ZR-2026-003.2", "li", notify.Mail)
	storetest.Refused(t, b.RetryDelivery(ctx, "XW-ZR-2026-001", id, storetest.Now), notifystore.CodeDelivery)
	require.NoError(t, b.RetryDelivery(ctx, "XW-ZR-2026-003", id, storetest.Now))
	require.Empty(t, cases())
	require.Equal(t, notify.Queued, deliveryOf(t, b, "XW-ZR-2026-003", id).State)

	storetest.Refused(t, b.RetryDelivery(ctx, "XW-ZR-2026-003", id, storetest.Now), notifystore.CodeDelivery)
	again := claim(t, b, tick())
	require.Len(t, again, 1)
	require.Equal(t, 1, again[0].Attempts, "it begins anew")
}

// testUndeliveredOtherWay: who got the message over another channel has been told; a case that is over
// matters to nobody.
func testUndeliveredOtherWay(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	ctx := t.Context()
	both := mailing()
	both.Channels, both.Phone = append(both.Channels, notify.SMS), "13800000000"
	require.NoError(t, b.SaveNotifyChoice(ctx, "li", both))
	for i := range 2 {
		appendOpenCase(t, b, fmt.Sprintf("XW-ZR-2026-%03d", i+1))
	}

	fanOut(t, b, tick())
	list := claim(t, b, tick())
	require.Len(t, list, 4)
	var results []notify.Result
	for _, d := range list {
		r := notify.Result{
			ID:       d.ID,
			State:    notify.Failed,
			Attempts: 1,
			Next:     storetest.Now,
			Held:     storetest.Now,
			At:       storetest.Now,
		}
		if d.Channel == notify.SMS && d.Case == "XW-ZR-2026-001" {
			r.State = notify.Sent
		}
		results = append(results, r)
	}

	require.NoError(t, b.SettleDeliveries(ctx, list[0].Claim, results))
	lost := func() (cases []string) {
		list, err := b.Undelivered(ctx, 10)
		require.NoError(t, err)
		for _, d := range list {
			cases = append(cases, d.Case+" "+string(d.Channel))
		}
		return cases
	}
	require.Equal(t, []string{"XW-ZR-2026-002 mail", "XW-ZR-2026-002 sms"}, lost())

	over := storetest.NewScript("XW-ZR-2026-002")
	over.Task(storetest.Office, 3)
	over.Ends(procedure.Completed)
	storetest.AppendAll(t, b, over)
	require.Empty(t, lost())
}
