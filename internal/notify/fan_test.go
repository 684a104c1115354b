package notify_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestOvertakenRemindersAreNotTold(t *testing.T) {
	t.Parallel()
	at := func(day, hour int) time.Time {
		return time.Date(2026, time.September, day, hour, 0, 0, 0, calendar.Zone)
	}
	for _, c := range []struct {
		due  string
		now  time.Time
		want []notify.Kind
	}{
		{"2026-09-10", at(9, 23), []notify.Kind{notify.Early, notify.Yellow, notify.Due, notify.Red}},
		{"2026-09-10", at(10, 9), []notify.Kind{notify.Due, notify.Red}},
		{"2026-09-10", at(10, 0), []notify.Kind{notify.Due, notify.Red}},
		{"2026-09-10", at(11, 0), []notify.Kind{notify.Red}},
		{"2026-09-10", at(15, 9), []notify.Kind{notify.Red}},
		{"2026-09-10 12:00", at(10, 11), []notify.Kind{notify.Early, notify.Yellow, notify.Due, notify.Red}},
		{"2026-09-10 12:00", at(10, 13), []notify.Kind{notify.Red}},
	} {
		var told []notify.Kind
		for _, kind := range []notify.Kind{notify.Early, notify.Yellow, notify.Due, notify.Red} {
			m := notify.Message{Kind: kind, Day: c.due, At: at(8, 9)}
			if len(
				notify.FanOut(m, notify.Person{
					User: "li",
				}, notify.Choice{}, notify.Route{}, notify.Letter{}, notify.Tick{Case: c.now}),
			) > 0 {
				told = append(told, kind)
			}
		}
		require.Equal(t, c.want, told, "due %s, at %s", c.due, c.now)
	}
}

func TestWhichDeliveriesAMessageGetsAndWhen(t *testing.T) {
	t.Parallel()
	type input struct {
		notify.Message
		choice notify.Choice
		tick   notify.Tick
	}

	const mail, both = "mail queued 10:00", "mail queued 10:00, sms queued 10:03 " + notify.Standby
	onlyMail := []notify.Channel{notify.Mail}
	for name, c := range map[string]struct {
		change func(*input)
		want   string
	}{
		"an SMS waits three minutes": {unchanged[input], both},
		"at night": {
			func(in *input) { in.tick.Case = at(t, "2026-09-07 22:00") },
			"mail queued 08:00, sms queued 08:03 " + notify.Standby,
		},
		"only a phone":      {func(in *input) { in.choice.Address = "" }, "sms queued 10:00"},
		"no phone":          {func(in *input) { in.choice.Phone = "" }, mail},
		"no case":           {func(in *input) { in.Case = "" }, mail},
		"SMS is not set up": {func(in *input) { in.tick.Channels = onlyMail }, mail},
		"his own choice": {
			func(in *input) { in.choice.Follow, in.choice.Channels = false, onlyMail },
			mail,
		},
		"his choice is not set up": {
			func(in *input) { in.tick.Channels, in.choice.Channels = nil, onlyMail },
			"mail failed 10:00 邮件渠道未配置",
		},
		"a red card":                {func(in *input) { in.Kind = notify.Red }, mail + ", sms queued 10:00"},
		"an early reminder":         {func(in *input) { in.Kind = notify.Early }, mail},
		"it is kept for the digest": {func(in *input) { in.Kind, in.choice.Digest = notify.Early, true }, ""},
		"but not in an emergency": {
			func(in *input) {
				in.Kind = notify.Early
				in.choice.Digest = true
				in.Emergency = true
			},
			mail,
		},
		"nor is a new task": {func(in *input) { in.choice.Digest = true }, both},
	} {
		in := input{
			Message: notify.Message{Kind: notify.Opened, Case: "N"},
			choice:  notify.DefaultChoice().WithContact(record.Contact{Mail: "li@example.cn", Phone: "13800000000"}),
			tick:    notify.Tick{Case: at(t, "2026-09-07 10:00"), Channels: notify.ExternalChannels()},
		}
		c.change(&in)
		list := notify.FanOut(in.Message, notify.Person{User: "li"}, in.choice, notify.DefaultRoute(in.Kind),
			notify.Letter{}, in.tick)
		require.Equal(t, notify.InApp, list[0].Channel, name)
		require.Equal(t, notify.Sent, list[0].State, name)
		require.Equal(t, c.want == "", list[0].Digest, name)
		got := slicex.Map(list[1:], func(d notify.Delivery) string {
			return strings.TrimSpace(fmt.Sprintln(d.Channel, d.State, d.Held.Format("15:04"), d.Reason))
		})
		require.Equal(t, c.want, strings.Join(got, ", "), name)
	}
}

func TestAMessageLastsForItsDayOrWeek(t *testing.T) {
	t.Parallel()
	for kind, end := range map[notify.Kind]string{
		notify.Daily:  "2026-09-08 00:00",
		notify.Yellow: "2026-09-08 00:00",
		notify.Weekly: "2026-09-14 00:00",
	} {
		m := notify.Message{Kind: kind, At: at(t, "2026-09-07 08:30"), Day: "2026-09-07"}
		require.False(t, m.IsOutdated(at(t, end).Add(-time.Second)), kind)
		require.True(t, m.IsOutdated(at(t, end)), kind)
	}
}

func TestAnIncidentFallsBackOnSMS(t *testing.T) {
	t.Parallel()
	choice := notify.Choice{Follow: true, Address: "ops@example.cn", Phone: "13800000000"}
	route := notify.Route{Mail: true, SMS: notify.SMSFallback}
	tick := notify.Tick{Channels: notify.ExternalChannels()}
	channelsOf := func(kind notify.Kind) []notify.Channel {
		list := notify.FanOut(notify.Message{Kind: kind}, notify.Person{}, choice, route, notify.Letter{}, tick)
		return slicex.Map(list, func(d notify.Delivery) notify.Channel { return d.Channel })
	}

	require.Equal(t, []notify.Channel{notify.InApp, notify.Mail, notify.SMS}, channelsOf(notify.Incident))
	require.NotContains(t, channelsOf(notify.Daily), notify.SMS)
}
