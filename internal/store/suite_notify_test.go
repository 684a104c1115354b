package store_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/notifystore"
	"gongzhi/internal/store/storetest"
)

// tick is the moment of a fan-out, by day, with every channel set up.
func tick() notify.Tick {
	return notify.Tick{Engine: storetest.Now, Case: storetest.Now, Channels: notify.ExternalChannels()}
}

func fanOut(t *testing.T, b storetest.Bundle, at notify.Tick) notify.Fanned {
	t.Helper()
	fanned, err := b.FanOut(t.Context(), at)
	require.NoError(t, err)
	return fanned
}

// appendOpenCase records a case with a task at the office.
func appendOpenCase(t *testing.T, b storetest.Bundle, number string) {
	t.Helper()
	s := storetest.NewScript(number)
	s.Task(storetest.Office, 3)
	storetest.AppendAll(t, b, s)
}

func countUnread(t *testing.T, b storetest.Bundle, user string) (n int) {
	t.Helper()
	for after := ""; ; {
		page, err := b.Messages(t.Context(), user, true, after, 200)
		require.NoError(t, err)
		n += len(page.Items)
		if after = page.Next; after == "" {
			return n
		}
	}
}

// staff gives the office li and wang, the street A zhou, and the bureau nobody; sun has filed the cases
// and holds a post.
func staff(t *testing.T, b storetest.Bundle) {
	t.Helper()
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "li", "wang", "zhou", "sun", "zhao", "past", "off")

	for i, p := range []record.Post{
		{User: "li", Unit: "XW-BG", Role: "admission.office"},
		{User: "wang", Unit: "XW-BG", Role: "admission.office"},
		{User: "zhou", Unit: "XW-01", Role: "street.office"},
		{User: "sun", Unit: "XW-CZ", Role: "department.officer"},
		{User: "zhao", Unit: "XW-BG", Role: "clerk"},
		{User: "past", Unit: "XW-BG", Role: "admission.office", To: "2026-08-31"},
		{User: "off", Unit: "XW-BG", Role: "admission.office"},
	} {
		p.ID = fmt.Sprint("p", i)
		p.From = "2026-01-01"
		p.RoleName = "岗位"
		require.NoError(t, b.SavePost(t.Context(), p))
	}

	require.NoError(t, b.ChangeUser(t.Context(), "off", record.UserChange{Disabled: new(true)}))
}

func testOutbox(t *testing.T, b storetest.Bundle) {
	s := storetest.Full("XW-ZR-2026-001")
	storetest.AppendAll(t, b, s)
	want := []string{
		"opened XW-BG admission.office",
		"yellow XW-BG admission.office",
		"escalated XW-GV district.leader",
		"urged XW-BG admission.office",
		"moved XW-BG admission.office zhao",
		"moved XW-BG admission.office",
		"delayed XW-CZ  sun",
		"reopened XW-BG admission.office",
		"opened XW-01 street.office",
		"opened XW-02 street.office",
		"copied XW-GV district.leader",
		"update XW-CZ  sun",
		"delayed XW-CZ  sun",
		"update XW-02 street.office", // the case is suspended
		"update XW-02 street.office", // the suspension is lifted
		"decided XW-CZ  sun",
		"closed XW-CZ  sun",
	}
	require.Equal(t, want, storetest.OutboxOf(t, b))
	for _, e := range s.Events { // what was recorded is not told again
		_, err := b.Append(t.Context(), s.Number, []procedure.Event{e})
		require.NoError(t, err)
	}
	require.Equal(t, want, storetest.OutboxOf(t, b))

	// One by one is as all at once: a message says what is true after its event.
	one := storetest.Full("XW-ZR-2026-002")
	for _, e := range one.Events {
		if e.Type == procedure.ListPublished {
			e.Type, e.Data = procedure.CallEnded, []byte(`{}`) // its version is taken
		}
		_, err := b.Append(t.Context(), one.Number, []procedure.Event{e})
		require.NoError(t, err)
	}
	require.Len(t, storetest.OutboxOf(t, b), 2*len(want))
	bodies := func(number string) (list []string) {
		for _, row := range storetest.Dump(t, b, "outbox") {
			if strings.Contains(row, "case_number="+number) {
				list = append(list, strings.ReplaceAll(row, number, "N"))
			}
		}
		return list
	}
	require.Equal(t, bodies(s.Number), bodies(one.Number))
}

// testOutboxRebuild: what was sent stays sent. A rebuild writes no message, not even one that is missing.
func testOutboxRebuild(t *testing.T, b storetest.Bundle) {
	storetest.AppendAll(t, b, storetest.Full("XW-ZR-2026-001"))
	storetest.Exec(t, b, "DELETE FROM outbox")
	rebuild(t, b)
	require.Empty(t, storetest.OutboxOf(t, b))
	appendOpenCase(t, b, "XW-ZR-2026-002")
	require.Len(t, storetest.OutboxOf(t, b), 1, "the control: an append does")
}

// messagesOf lists what a user can read: kind and state, newest first.
func messagesOf(t *testing.T, b storetest.Bundle, user string) []string {
	t.Helper()
	page, err := b.Messages(t.Context(), user, false, "", 0)
	require.NoError(t, err)
	list := []string{}
	for _, d := range page.Items {
		require.Equal(t, notify.InApp, d.Channel)
		list = append(list, string(d.Kind))
	}
	return list
}

func testFanOut(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	task := s.Task(storetest.Office, 3)
	s.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{
		Task: task,
		Rung: procedure.RungEscalate,
		To:   &storetest.Bureau,
	})
	s.Add(procedure.TaskMoved, storetest.Officer, "", procedure.Moved{
		Task:   task,
		How:    procedure.ActDelegate,
		Holder: procedure.Holder{Unit: "XW-BG", User: "zhao"},
	})
	s.Add(procedure.TaskMoved, storetest.Officer, "", procedure.Moved{
		Task:   task,
		How:    procedure.ActAnswer,
		Holder: procedure.Holder{Unit: "XW-BG", Role: "admission.office", User: "off"},
	})
	storetest.AppendAll(t, b, s)
	f := fanOut(t, b, tick())
	require.Equal(t, notify.Fanned{Messages: 4, Deliveries: 3, Nobody: 2}, f)
	require.Equal(t, []string{"opened"}, messagesOf(t, b, "li"))
	require.Equal(t, []string{"opened"}, messagesOf(t, b, "wang"))
	require.Equal(t, []string{"moved"}, messagesOf(t, b, "zhao"))
	require.Empty(t, messagesOf(t, b, "past"), "the term is over")
	require.Empty(t, messagesOf(t, b, "off"), "the account is out of use")

	page, err := b.Messages(t.Context(), "li", true, "", 0)
	require.NoError(t, err)
	d := page.Items[0]
	require.Equal(t, "新待办：养老服务 统计表进社区 𠮷", d.Subject)
	require.Contains(t, d.Text, "示例-li，您有一件新待办：XW-ZR-2026-001「养老服务\t统计表进社区 𠮷」的「形式审查」，2026年9月4日（周五） 10:00到期。")
	require.Equal(t, notify.DeliveryID("XW-ZR-2026-001.2", "li", notify.InApp), d.ID)
	require.Equal(t, storetest.Now.UTC(), *d.SentAt)

	f = fanOut(t, b, tick())
	require.Equal(t, notify.Fanned{}, f, "once")
	backlog, err := b.NotifyBacklog(t.Context(), tick())
	require.NoError(t, err)
	ran := storetest.Now.UTC()
	require.Equal(t, notify.Backlog{Nobody: 2, Ran: &ran}, backlog)
	vacant, err := b.VacantAddressees(t.Context(), "/")
	require.NoError(t, err)
	require.Len(t, vacant, 2)
	all, err := b.CaseDeliveries(t.Context(), s.Number, "", 0)
	require.NoError(t, err)
	require.Len(t, all.Items, 3)
}

// testFanOutTogether: however many run at the same time, everybody is told once.
func testFanOutTogether(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	for i := range 30 {
		s := storetest.NewScript(fmt.Sprintf("XW-ZR-2026-%03d", i+1))
		for range 20 {
			s.Task(storetest.Office, 3)
		}
		storetest.AppendAll(t, b, s)
	}

	last, err := b.LastMessage(t.Context())
	require.NoError(t, err)
	storetest.RunConcurrently(t, 6, func(int) error {
		for {
			f, err := b.FanOut(t.Context(), tick())
			if err != nil || f.Messages == 0 {
				return err
			}
		}
	})

	for _, user := range []string{"li", "wang"} {
		require.Equal(t, 600, countUnread(t, b, user))
	}
	users, newest, err := b.MessagesAfter(t.Context(), last)
	require.NoError(t, err)
	require.Equal(t, map[string]bool{"li": true, "wang": true}, users)
	require.EqualValues(t, 1000, newest-last, "a thousand at a time")

	_, newest, err = b.MessagesAfter(t.Context(), newest)
	require.NoError(t, err)
	require.EqualValues(t, 1200, newest-last)
	head, err := b.LastMessage(t.Context())
	require.NoError(t, err)
	require.Equal(t, newest, head)
}

func testFanOutDeputies(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	for i, d := range []record.Delegation{
		{From: "li", To: "sun", Kinds: []procedure.Kind{storetest.Kind}, Begin: "2026-08-01", End: "2026-09-01"},
		{From: "li", To: "wang", Begin: "2026-08-01", End: "2026-09-30"}, // holds the post himself
		{From: "li", To: "zhou", Kinds: []procedure.Kind{"consent"}, Begin: "2026-08-01", End: "2026-09-30"},
		{From: "li", To: "zhao", Begin: "2026-09-02", End: "2026-09-30"}, // still to begin
		{From: "li", To: "off", Begin: "2026-08-01", End: "2026-09-30"},
	} {
		d.ID = fmt.Sprint("d", i)
		require.NoError(t, b.SaveDelegation(t.Context(), d))
	}

	appendOpenCase(t, b, "XW-ZR-2026-001")
	f := fanOut(t, b, tick())
	require.Equal(t, 3, f.Deliveries)
	page, err := b.Messages(t.Context(), "sun", false, "", 0)
	require.NoError(t, err)
	require.Len(t, page.Items, 1)
	require.Equal(t, notify.Person{User: "sun", Name: "示例-sun", For: "示例-li"}, page.Items[0].Person)
	require.Contains(t, page.Items[0].Text, "您代示例-li有一件新待办")

	page, err = b.Messages(t.Context(), "wang", false, "", 0)
	require.NoError(t, err)
	require.Len(t, page.Items, 1, "once, in his own post")
	require.Empty(t, page.Items[0].Person.For)
	require.Empty(t, messagesOf(t, b, "zhou"), "for another procedure")
	require.Empty(t, messagesOf(t, b, "zhao"))
}

func mailing() notify.Choice {
	c := notify.DefaultQuietHours()
	c.Channels, c.Address = []notify.Channel{notify.Mail}, "li@example.cn"
	return c
}

func testFanOutChannels(t *testing.T, bundle storetest.Bundle) {
	staff(t, bundle)
	require.NoError(t, bundle.SaveNotifyChoice(t.Context(), "li", mailing()))
	sms := notify.DefaultQuietHours()
	sms.Channels, sms.Phone = []notify.Channel{notify.SMS}, "13800000000"
	require.NoError(t, bundle.SaveNotifyChoice(t.Context(), "wang", sms))
	s := storetest.NewScript("XW-ZR-2026-001")
	task := s.Task(storetest.Office, 3)
	s.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{Task: task, Rung: procedure.RungRed})
	storetest.AppendAll(t, bundle, s)
	night := notify.Tick{
		Engine:   storetest.Now,
		Case:     time.Date(2026, 9, 1, 23, 0, 0, 0, storetest.Now.Location()),
		Channels: []notify.Channel{notify.Mail},
	}
	f := fanOut(t, bundle, night)
	require.Equal(t, 8, f.Deliveries)
	require.True(t, f.Due, "the red card does not wait")
	all, err := bundle.CaseDeliveries(t.Context(), s.Number, "", 0)
	require.NoError(t, err)
	var seen []string
	for _, d := range all.Items {
		seen = append(seen, fmt.Sprintf("%s %s %s %s %s",
			d.Person.User, d.Kind, d.Channel, d.State, d.Held.In(storetest.Now.Location()).Format("02 15:04")))
	}
	require.Equal(t, []string{
		"li opened inapp sent 01 23:00",
		"li opened mail queued 02 08:00",
		"wang opened inapp sent 01 23:00",
		"wang opened sms failed 02 08:00",
		"li red inapp sent 01 23:00",
		"li red mail queued 01 23:00",
		"wang red inapp sent 01 23:00",
		"wang red sms failed 01 23:00",
	}, seen)
	require.Equal(t, "短信渠道未配置", all.Items[3].Reason)

	unread := func() (page record.Page[notify.Delivery], n int) {
		page, err := bundle.Messages(t.Context(), "li", true, "", 0)
		require.NoError(t, err)
		n, err = bundle.UnreadMessages(t.Context(), "li")
		require.NoError(t, err)
		return page, n
	}
	page, n := unread()
	require.Len(t, page.Items, 1)
	require.Equal(t, notify.Red, page.Items[0].Kind, "the newest message of a task stands for all")
	require.Equal(t, 1, n)
	s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(task))
	storetest.AppendAll(t, bundle, s)
	page, n = unread()
	require.Empty(t, page.Items, "what was said of a task is over with it")
	require.Zero(t, n)
	whole, err := bundle.Messages(t.Context(), "li", false, "", 0)
	require.NoError(t, err)
	require.Equal(t, notify.Read, whole.Items[0].State)
}

func testReadMessages(t *testing.T, b storetest.Bundle) {
	queued(t, b, 5)
	ctx := t.Context()
	first, err := b.Messages(ctx, "li", true, "", 2)
	require.NoError(t, err)
	require.Len(t, first.Items, 2)
	require.Equal(t, "XW-ZR-2026-005", first.Items[0].Case, "the newest first")

	second, err := b.Messages(ctx, "li", true, first.Next, 2)
	require.NoError(t, err)
	require.Equal(t, "XW-ZR-2026-003", second.Items[0].Case)
	at := storetest.Now.Add(time.Minute)
	require.NoError(t, b.MarkMessageRead(ctx, "li", first.Items[0].ID, at))
	require.NoError(t, b.MarkMessageRead(ctx, "li", first.Items[0].ID, at.Add(time.Hour)), "again")
	storetest.Refused(t, b.MarkMessageRead(ctx, "wang", first.Items[1].ID, at), notifystore.CodeMessage)
	storetest.Refused(t, b.MarkMessageRead(ctx, "li", notify.DeliveryID("XW-ZR-2026-001.2", "li", notify.Mail), at),
		notifystore.CodeMessage)

	all, err := b.Messages(ctx, "li", false, "", 0)
	require.NoError(t, err)
	require.Equal(t, notify.Read, all.Items[0].State)
	require.Equal(t, at.UTC(), *all.Items[0].ReadAt, "when it was first read")
	require.Equal(t, 4, countUnread(t, b, "li"))

	storetest.Refused(t, b.MarkMessagesRead(ctx, "wang", second.Items[0].ID, "", at), notifystore.CodeMessage)
	require.NoError(t, b.MarkMessagesRead(ctx, "li", second.Items[0].ID, "", at))
	require.Equal(t, 1, countUnread(t, b, "li"), "what came in after the one that was seen stays unread")
	require.Equal(t, 5, countUnread(t, b, "wang"), "another's stay as they are")
}
