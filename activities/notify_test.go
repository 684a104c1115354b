package activities

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/procedure"
)

// drawer is a table of deliveries in memory: each is claimed once.
type drawer struct {
	mu      sync.Mutex
	waiting []notify.Delivery
	results map[string]notify.Result
	taken   map[string]int    // by address of a robot, within this minute
	said    map[string]string // by robots
}

func (d *drawer) ReserveRobot(
	_ context.Context, address string, wanted, perMinute int, now time.Time,
) (int, time.Time, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.taken == nil {
		d.taken = map[string]int{}
	}
	granted := min(wanted, perMinute-d.taken[address])
	d.taken[address] += granted
	return granted, now.Add(time.Minute), nil
}

func (d *drawer) NoteRobot(_ context.Context, address, refusal string, _ time.Time) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.said == nil {
		d.said = map[string]string{}
	}
	d.said[address] = refusal
	return nil
}

func (d *drawer) FanOut(context.Context, notify.Tick) (notify.Fanned, error) {
	return notify.Fanned{}, nil
}

func (d *drawer) ClaimDeliveries(_ context.Context, _ notify.Tick, _ time.Time, limit int) ([]notify.Delivery, error) {
	n := min(limit, len(d.waiting))
	list := d.waiting[:n]
	d.waiting = d.waiting[n:]
	return list, nil
}

func (d *drawer) SettleDeliveries(ctx context.Context, claim string, results []notify.Result) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, r := range results {
		if _, twice := d.results[r.ID]; twice || claim != "claim" {
			return errors.New("settled twice")
		}
		d.results[r.ID] = r
	}
	return ctx.Err()
}

// bag is a sender that keeps what it was given. A station named in stuck does not answer before the caller gives up.
type bag struct {
	mu    sync.Mutex
	sent  []notify.Parcel
	stuck string
	fail  error
}

func (b *bag) Station(p notify.Parcel) string { return p.Choice.URL }

func (b *bag) Send(ctx context.Context, parcels []notify.Parcel) []error {
	errs := make([]error, len(parcels))
	if b.stuck != "" && parcels[0].Choice.URL == b.stuck {
		<-ctx.Done()
		for i := range errs {
			errs[i] = errors.New("无响应")
		}
		return errs
	}

	b.mu.Lock()
	defer b.mu.Unlock()
	b.sent = append(b.sent, parcels...)
	for i := range errs {
		errs[i] = b.fail
	}

	return errs
}

var monday = time.Date(2026, 9, 7, 9, 0, 0, 0, time.UTC)

func notifier(d *drawer, senders map[notify.Channel]notify.Sender) *Notifier {
	return &Notifier{
		Outbox:    d,
		Senders:   senders,
		Now:       func() time.Time { return monday },
		Clock:     procedure.RealClock,
		PublicURL: "https://gongzhi.example",
	}
}

func delivery(id, user string, c notify.Channel, choice notify.Choice) notify.Delivery {
	return notify.Delivery{
		ID:       id,
		Channel:  c,
		Person:   notify.Person{User: user, Name: "示例-" + user},
		Kind:     notify.Early,
		Case:     "XW-ZR-2026-014",
		Claim:    "claim",
		Attempts: 1,
		Began:    &monday,
		Letter:   notify.Letter{Subject: "单条", Text: "单条"},
		Choice:   choice,
		Message:  notify.Message{Case: "XW-ZR-2026-" + id, Title: "统计表", TaskTitle: "会审", Day: "2026-09-09"},
	}
}

var mailed = notify.Choice{Address: "li@example.cn"}

// TestTextsToResidents: a provider gets the same text as the record shows, and a number that is gone holds up no other.
func TestTextsToResidents(t *testing.T) {
	t.Parallel()
	d := &drawer{results: map[string]notify.Result{}}
	for _, phone := range []string{"", "13800000001"} {
		one := notify.ResidentDelivery(notify.Message{
			Source: phone,
			Kind:   notify.Progress,
			Case:   "XW-BS-2026-001",
			Remark: "不予受理",
		}, 0, notify.Tick{Case: monday})
		one.Claim, one.Choice.Phone = "claim", phone
		d.waiting = append(d.waiting, one)
	}

	gone, sms := d.waiting[0].ID, &bag{}
	posted, err := notifier(d, map[notify.Channel]notify.Sender{notify.SMS: sms}).SendDeliveries(t.Context())
	require.NoError(t, err)
	require.Equal(t, Posted{Sent: 1, Failed: 1}, posted)
	require.Equal(t, "未填写手机号", d.results[gone].Reason)
	require.Contains(t, sms.sent[0].Brief().Text(), "XW-BS-2026-001）不予受理。")
	require.Equal(t, sms.sent[0].Text, sms.sent[0].Brief().Text())
}

// TestLinks: a message leads to its own page if it has one, and otherwise to its case.
func TestLinks(t *testing.T) {
	t.Parallel()
	digest := delivery("1", "li", notify.Mail, mailed)
	digest.Message.Page = "/desk"
	d := &drawer{
		results: map[string]notify.Result{},
		waiting: []notify.Delivery{digest, delivery("2", "li", notify.Mail, mailed)},
	}
	mail := &bag{}
	_, err := notifier(d, map[notify.Channel]notify.Sender{notify.Mail: mail}).SendDeliveries(t.Context())
	require.NoError(t, err)
	require.Equal(t, "https://gongzhi.example/desk", mail.sent[0].Link)
	require.Equal(t, "https://gongzhi.example/cases/XW-ZR-2026-014", mail.sent[1].Link)
}

// TestStations: a robot that hangs holds up neither another robot nor the mail, and what cannot be sent says why.
func TestStations(t *testing.T) {
	t.Parallel()
	d := &drawer{
		results: map[string]notify.Result{},
		waiting: []notify.Delivery{
			delivery("a", "li", notify.Webhook, notify.Choice{URL: "https://stuck"}),
			delivery("b", "li", notify.Webhook, notify.Choice{URL: "https://good"}),
			delivery("c", "li", notify.Mail, mailed),
			delivery("d", "li", notify.SMS, notify.Choice{}),
		},
	}

	robots, mail := &bag{stuck: "https://stuck"}, &bag{}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan Posted, 1)

	go func() {
		posted, _ := notifier(d, map[notify.Channel]notify.Sender{notify.Webhook: robots, notify.Mail: mail}).
			SendDeliveries(ctx)
		done <- posted
	}()
	require.Eventually(t, func() bool {
		d.mu.Lock()
		defer d.mu.Unlock()
		return len(d.results) == 3
	}, time.Minute, time.Millisecond, "the others are sent and written down while one hangs")

	cancel() // the program stops
	require.Equal(t, Posted{Sent: 2, Again: 1, Failed: 1}, <-done)
	require.Equal(t, notify.Queued, d.results["a"].State, "written down even then")
	require.Equal(t, monday.Add(10*time.Second), d.results["a"].Next)
	require.Equal(t, notify.Sent, d.results["b"].State)
	require.Equal(t, notify.Sent, d.results["c"].State)
	require.Equal(t, "短信渠道未配置", d.results["d"].Reason)
	require.Equal(t, notify.Failed, d.results["d"].State)
}

// TestMore: a full batch is followed by the next one, unless its station fails.
func TestMore(t *testing.T) {
	t.Parallel()
	for fail, more := range map[error]bool{nil: true, errors.New("无响应"): false} {
		d := &drawer{results: map[string]notify.Result{}}
		for i := range deliveryBatch + 1 {
			d.waiting = append(d.waiting, delivery(fmt.Sprint(i), "li", notify.Mail, mailed))
		}
		posted, err := notifier(d, map[notify.Channel]notify.Sender{notify.Mail: &bag{fail: fail}}).
			SendDeliveries(t.Context())
		require.NoError(t, err)
		require.Equal(t, more, posted.More)
		require.Len(t, d.results, deliveryBatch)
	}
}

// TestRobotPace: of what was held over night a robot gets 18 messages a minute, what is urgent first; other robots
// wait for nothing.
func TestRobotPace(t *testing.T) {
	t.Parallel()
	d := &drawer{results: map[string]notify.Result{}}
	slow := notify.Choice{URL: "https://dingtalk", Form: notify.DingTalk}
	for i := range 60 {
		d.waiting = append(d.waiting, delivery(fmt.Sprintf("held%02d", i), "li", notify.Webhook, slow))
	}

	red := delivery("red", "li", notify.Webhook, slow)
	red.Kind = notify.Red
	d.waiting = append(d.waiting, red)
	for i := range deliveryBatch - 61 {
		d.waiting = append(d.waiting, delivery(fmt.Sprint("plain", i), "wang", notify.Webhook,
			notify.Choice{URL: "https://own", Form: notify.Plain}))
	}

	robots := &bag{}
	posted, err := notifier(d, map[notify.Channel]notify.Sender{notify.Webhook: robots}).SendDeliveries(t.Context())
	require.NoError(t, err)
	require.Equal(t, Posted{
		Sent:  18 + deliveryBatch - 61,
		Again: 43,
		More:  true,
	}, posted, "nobody else waits for this robot")
	require.Equal(t, notify.Sent, d.results["red"].State)
	require.Equal(t, notify.Sent, d.results["held16"].State)

	for id, minutes := range map[string]time.Duration{"held17": 1, "held34": 1, "held35": 2, "held59": 3} {
		r := d.results[id]
		require.Equal(t, notify.Queued, r.State, id)
		require.Equal(t, monday.Add(minutes*time.Minute), r.Next, id)
		require.Zero(t, r.Attempts, "it was not tried")
		require.Contains(t, r.Reason, "每分钟最多接收 18 条")
	}

	require.Equal(t, map[string]string{"https://dingtalk": "", "https://own": ""}, d.said)
}

// TestRobotRefuses: what a robot refuses for good is kept for its owner.
func TestRobotRefuses(t *testing.T) {
	t.Parallel()
	d := &drawer{results: map[string]notify.Result{}}
	choice := notify.Choice{URL: "https://dingtalk", Form: notify.DingTalk}
	d.waiting = []notify.Delivery{delivery("a", "li", notify.Webhook, choice)}

	_, err := notifier(d, map[notify.Channel]notify.Sender{
		notify.Webhook: &bag{fail: &retry.PermanentError{Reason: "关键词不符"}},
	}).SendDeliveries(t.Context())
	require.NoError(t, err)
	require.Equal(t, "关键词不符", d.said["https://dingtalk"])
	require.Equal(t, notify.Failed, d.results["a"].State)

	d.waiting = []notify.Delivery{delivery("b", "li", notify.Webhook, choice)}
	_, err = notifier(d, map[notify.Channel]notify.Sender{notify.Webhook: &bag{fail: errors.New("无响应")}}).
		SendDeliveries(t.Context())
	require.NoError(t, err)
	require.Equal(t, "关键词不符", d.said["https://dingtalk"], "no answer says nothing about the robot")
}

func TestMailPace(t *testing.T) {
	t.Parallel()
	d := &drawer{results: map[string]notify.Result{}}
	for _, who := range []string{"li", "sun", "wang"} {
		d.waiting = append(d.waiting, delivery(who, who, notify.Mail, mailed))
	}
	d.waiting[2].Kind = notify.Red
	p := notifier(d, map[notify.Channel]notify.Sender{notify.Mail: &bag{}})
	p.MailsPerMinute = 2
	posted, err := p.SendDeliveries(t.Context())
	require.NoError(t, err)
	require.Equal(t, Posted{Sent: 2, Again: 1}, posted)
	require.Equal(t, monday.Add(time.Minute), d.results["sun"].Next)
}

func TestAProviderGetsTheReminderToVotersWithoutALink(t *testing.T) {
	t.Parallel()
	one := notify.ResidentDelivery(notify.Message{
		Kind:     notify.RemindVoter,
		Case:     "XW-BJ-2026-001",
		Reminder: &notify.VoterReminder{Organiser: "示例社区", Title: "外墙改造"},
	}, 0, notify.Tick{Case: monday})
	one.Claim, one.Choice.Phone = "claim", "13800000001"

	d := &drawer{results: map[string]notify.Result{}, waiting: []notify.Delivery{one}}
	sms := &bag{}
	_, err := notifier(d, map[notify.Channel]notify.Sender{notify.SMS: sms}).SendDeliveries(t.Context())
	require.NoError(t, err)
	require.Contains(t, sms.sent[0].Brief().Text(), "示例社区提醒您：「外墙改造」")
	require.Empty(t, sms.sent[0].Link)
}
