package store_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/store/peoplestore"
	"gongzhi/internal/store/storetest"
)

// claimedAt fans out at a moment and returns what is then sent.
func claimedAt(t *testing.T, b storetest.Bundle, at time.Time, ready ...notify.Channel) []notify.Delivery {
	t.Helper()
	tick := notify.Tick{Engine: at, Case: at, Channels: ready}
	f := fanOut(t, b, tick)
	require.Zero(t, f.Nobody)
	list, err := b.ClaimDeliveries(t.Context(), tick, at.AddDate(1, 0, 0), 100)
	require.NoError(t, err)
	return list
}

// testDistrictChannels: who has chosen nothing gets a message at the addresses of his account, as his area has set.
func testDistrictChannels(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	ctx, sent := t.Context(), 0
	urge := func(ready ...notify.Channel) (to []string) {
		sent++
		require.NoError(t, b.QueueMessages(ctx, []notify.Message{
			{Source: fmt.Sprint(sent), Kind: notify.Urged, At: storetest.Now, To: storetest.Office},
		}))
		for _, d := range claimedAt(t, b, storetest.Now, ready...) {
			to = append(to, map[notify.Channel]string{
				notify.Workplace: d.Choice.Workplace,
				notify.Mail:      d.Choice.Address,
				notify.SMS:       d.Choice.Phone,
			}[d.Channel])
		}
		return to
	}
	require.Empty(t, urge(notify.ExternalChannels()...))
	require.NoError(t, b.ApplyStaffing(ctx, record.Staffing{
		Contacts: map[string]record.Contact{
			"li": {Phone: "13800000001", Mail: "li@example.cn", Workplace: "LiSi"}, "wang": {Phone: "13800000002"},
		},
	}))
	require.NotContains(t, fmt.Sprint(storetest.Dump(t, b, "contacts")), "1380000000")
	storetest.Refused(t, b.ChangeContact(ctx, "wang", record.ContactChange{Workplace: new("lisi")}),
		peoplestore.CodeWorkplaceTaken)
	require.Equal(t, []string{"LiSi", "li@example.cn", "13800000002"}, urge(notify.ExternalChannels()...))
	require.Equal(t, []string{"li@example.cn"}, urge(notify.Mail))
	require.NoError(t, b.NoteWorkplaceMember(ctx, "li", false))
	require.Equal(t, []string{"LiSi", "13800000001", "13800000002"}, urge(notify.Workplace, notify.SMS),
		"SMS stands in for a refused account")
	choices, err := b.Recipients(ctx, []string{"li"})
	require.NoError(t, err)
	require.Contains(t, choices["li"].UnreachableReason(nil, []notify.Channel{notify.Workplace}), "未找到账号 LiSi")
	require.NoError(t, b.ChangeContact(ctx, "li", record.ContactChange{Workplace: new("LiSi4")}))
	require.Equal(t, []string{"LiSi4", "13800000002"}, urge(notify.Workplace, notify.SMS))

	unit, err := b.Unit(ctx, storetest.Office.Unit)
	require.NoError(t, err)
	require.NoError(t, b.SaveNotifyPlan(ctx, "/elsewhere/", notify.Plan{notify.Urged: {SMS: notify.SMSNever}}))
	require.NoError(t, b.SaveNotifyPlan(ctx, record.AreaOf(unit), notify.Plan{notify.Urged: {SMS: notify.SMSAlways}}))
	require.Equal(t, []string{"13800000001", "13800000002"}, urge(notify.ExternalChannels()...))
	own := notify.DefaultQuietHours()
	own.Channels = []notify.Channel{notify.Mail}
	require.NoError(t, b.SaveNotifyChoice(ctx, "li", own))
	require.Equal(t, []string{"li@example.cn", "13800000002"}, urge(notify.ExternalChannels()...))

	backlog, err := b.NotifyBacklog(ctx, tick())
	require.NoError(t, err)
	require.Zero(t, backlog.Failed)
}

// testStandby: a fallback SMS goes out after a while, unless another channel has delivered its message.
func testStandby(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	ctx := t.Context()
	require.NoError(t, b.ApplyStaffing(ctx, record.Staffing{
		Contacts: map[string]record.Contact{
			"li": {Phone: "13800000001", Workplace: "Li"}, "wang": {Phone: "13800000002", Workplace: "Wang"},
		},
	}))
	require.NoError(t, b.QueueMessages(ctx, []notify.Message{
		{Source: "1", Kind: notify.Urged, At: storetest.Now, To: storetest.Office, Case: "XW-ZR-2026-001"},
	}))

	cards := claimedAt(t, b, storetest.Now, notify.Workplace, notify.SMS)
	require.Len(t, cards, 2)
	require.NoError(t, b.SettleDeliveries(ctx, cards[0].Claim, []notify.Result{
		notify.Settle(cards[0], notify.Retries.Judge(cards[0].History(), nil, storetest.Now), storetest.Now),
		notify.Settle(
			cards[1],
			notify.Retries.Judge(cards[1].History(), &retry.PermanentError{Reason: "用量用完", Channel: true},
				storetest.Now),
			storetest.Now,
		),
	}))
	require.Empty(t, claimedAt(t, b, storetest.Now.Add(2*time.Minute), notify.Workplace, notify.SMS))

	texts := claimedAt(t, b, storetest.Now.Add(3*time.Minute), notify.Workplace, notify.SMS)
	require.Len(t, texts, 1)
	require.Equal(t, "sms 13800000002", string(texts[0].Channel)+" "+texts[0].Choice.Phone)
}

// testDeparted: a message that has waited for the morning does not go to somebody who has left since.
func testDeparted(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	ctx, night := t.Context(), calendar.DateOf(storetest.Now).Start().Add(23*time.Hour)
	require.NoError(t, b.ApplyStaffing(ctx, record.Staffing{
		Contacts: map[string]record.Contact{"li": {Workplace: "Li"}, "wang": {Workplace: "Wang"}},
	}))
	appendOpenCase(t, b, "XW-ZR-2026-001")
	require.Empty(t, claimedAt(t, b, night, notify.Workplace))

	posts, err := b.PostsOf(ctx, "li", calendar.DateOf(storetest.Now).String())
	require.NoError(t, err)
	ends := map[string]string{}
	for _, p := range posts {
		ends[p.ID] = calendar.DateOf(storetest.Now).String()
	}

	require.NoError(t, b.ApplyStaffing(ctx, record.Staffing{Ends: ends}))
	sent := claimedAt(t, b, night.Add(9*time.Hour), notify.Workplace)
	require.Len(t, sent, 1)
	require.Equal(t, "wang", sent[0].Person.User)
}

// testResidentTexts: the number and the result go to the mobile in the form, by day, and not without limit.
func testResidentTexts(t *testing.T, bundle storetest.Bundle) {
	staff(t, bundle)
	ctx, text := t.Context(), library.Template("report").Text()
	d := record.Definition{Kind: "xw-report", District: "XW", Draft: text}
	require.NoError(t, bundle.SaveDefinition(ctx, d, nil, record.AuditEntry{}))
	d.Revision = 1
	d.Version = 1
	d.Draft = nil
	require.NoError(t, bundle.SaveDefinition(ctx, d, &record.DefinitionVersion{
		By:   "甲",
		At:   storetest.Now,
		Text: text,
	}, record.AuditEntry{}))
	filed := 0
	file := func(phone string) *storetest.Script {
		filed++
		s := storetest.File(t, bundle.Store, d.Kind, "XW", "0101", storetest.Now.Add(time.Duration(filed)*time.Second),
			`{"what":"不亮","phone":"`+phone+`"}`)
		storetest.AppendAll(t, bundle, s)
		return s
	}
	texts := func(hour int, ready ...notify.Channel) (all []string) {
		for _, d := range claimedAt(
			t, bundle, calendar.DateOf(storetest.Now).Start().Add(time.Duration(hour)*time.Hour), ready...,
		) {
			all = append(all, d.Choice.Phone+" "+d.Text)
		}
		return all
	}
	file("13900001111")
	require.Empty(t, texts(10, notify.Mail))
	file("")
	file("0551-62345678")
	s := file("139-0000-1111")
	require.Equal(t, []string{"13900001111 您的事项已登记，编号" + s.Number + "。有了结果会再发短信。"}, texts(10, notify.SMS))
	for range 4 {
		file("+86 13900001111")
	}
	file("13900002222")
	require.Len(t, texts(11, notify.SMS), 2+1)

	joined := file("13900003333")
	unsent := claimedAt(t, bundle, calendar.DateOf(storetest.Now).Start().Add(12*time.Hour), notify.SMS)[0]
	settle := func(d notify.Delivery, err error) {
		require.NoError(t, bundle.SettleDeliveries(ctx, d.Claim, []notify.Result{
			notify.Settle(d, notify.Retries.Judge(d.History(), err, storetest.Now), storetest.Now),
		}))
	}
	settle(unsent, &retry.PermanentError{Reason: "无响应"})
	s.Add(procedure.CaseJoined, storetest.Officer, "", procedure.Joined{Case: joined.Number, Into: s.Number})
	s.Add(procedure.TaskOpened, procedure.SystemEngine, "", procedure.Opened{
		Task:    s.Number + "/2",
		Stage:   "callback",
		Round:   1,
		Holder:  storetest.Office,
		Options: []procedure.Option{{Answer: procedure.Agree, Resident: "满意"}},
	})
	storetest.AppendAll(t, bundle, s)
	require.Empty(t, texts(23, notify.SMS))
	answers := claimedAt(t, bundle, calendar.DateOf(storetest.Now).Start().Add((24+8)*time.Hour), notify.SMS)
	require.Len(t, answers, 2)
	require.Contains(t, answers[0].Text, s.Number+"）已有答复。")
	require.Contains(t, answers[1].Choice.Phone+answers[1].Text, "13900003333您的事项（编号"+joined.Number+"）已有答复。")
	settle(answers[1], nil)
	require.NoError(t, bundle.RetryDelivery(ctx, joined.Number, unsent.ID, storetest.Now))
	require.Empty(t, texts(24+8, notify.SMS), "the number is not sent after the result")
	file("13900001111")
	require.Len(t, texts(24+9, notify.SMS), 1, "the limit is that of a day")

	s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(s.Number+"/2"))
	s.Ends(procedure.Completed)
	storetest.AppendAll(t, bundle, s)
	later := notify.Tick{
		Engine:   storetest.Now.AddDate(0, 0, 2),
		Case:     storetest.Now.AddDate(0, 0, 2),
		Channels: []notify.Channel{notify.SMS},
	}
	fanOut(t, bundle, later)
	last := claimedAt(t, bundle, later.Case, notify.SMS)
	require.Len(t, last, 1)
	require.Contains(t, last[0].Text, "已办结")
	settle(last[0], &retry.PermanentError{Reason: "余额不足", Channel: true})
	lost, err := bundle.Undelivered(ctx, 10)
	require.NoError(t, err)
	require.Len(t, lost, 1, "though the case is closed")
	require.NotContains(t, fmt.Sprint(storetest.Dump(t, bundle, "outbox", "deliveries", "resident_texts")),
		"13900001111")
}
