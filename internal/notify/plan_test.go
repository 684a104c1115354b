package notify_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/record"
)

func TestWaysAndWhyThereAreNone(t *testing.T) {
	t.Parallel()
	full, phone := record.Contact{Phone: "13800000001", Mail: "li@example.cn", Workplace: "Li"}, record.Contact{Phone: "13800000001"}
	own := func(channels ...notify.Channel) notify.Choice { return notify.Choice{Channels: channels} }
	robot := notify.Choice{Follow: true, Channels: []notify.Channel{notify.Webhook}, URL: "https://robot.example/"}
	all, mail := notify.ExternalChannels(), []notify.Channel{notify.Mail}
	for name, c := range map[string]struct {
		choice                   notify.Choice
		ready                    []notify.Channel
		opened, red, copied, why string
	}{
		"everything":             {notify.DefaultChoice().WithContact(full), all, "企业微信或钉钉、邮件", "企业微信或钉钉、邮件、短信", "企业微信或钉钉、邮件", ""},
		"only a phone":           {notify.DefaultChoice().WithContact(phone), all, "短信", "短信", "", ""},
		"only SMS is set up":     {notify.DefaultChoice().WithContact(full), []notify.Channel{notify.SMS}, "短信", "短信", "", ""},
		"a robot spares the SMS": {robot.WithContact(phone), all, "机器人", "机器人、短信", "机器人", ""},
		"no address":             {notify.DefaultChoice(), all, "", "", "", "没有填企业微信或钉钉账号、邮箱、手机号"},
		"the wrong address":      {notify.DefaultChoice().WithContact(phone), mail, "", "", "", "没有填邮箱"},
		"only robots are set up": {notify.DefaultChoice().WithContact(full), []notify.Channel{notify.Webhook}, "", "", "", "本区的新待办没有选已经配置的渠道"},
		"his own choice":         {own(notify.Mail).WithContact(full), all, "邮件", "邮件", "邮件", ""},
		"switched off":           {own().WithContact(full), all, "", "", "", "本人在通知设置里只留了站内消息"},
		"his address is gone":    {own(notify.Mail), all, "", "", "", "本人在通知设置里选的渠道没有配置，或者没有地址"},
	} {
		ways := func(k notify.Kind) string {
			return notify.Titles(c.choice.ChannelsFor(notify.DefaultRoute(k), c.ready))
		}
		require.Equal(t, []string{c.opened, c.red, c.copied, c.why}, []string{ways(notify.Opened), ways(notify.Red), ways(notify.Copied), c.choice.UnreachableReason(nil, c.ready)}, name)
	}
}

func TestAFaultOfTheChannelIsToldFromOneOfThePerson(t *testing.T) {
	t.Parallel()
	now := at(t, "2026-09-07 10:00")
	fault := func(err error) string {
		d := notify.Delivery{Channel: notify.SMS}
		d.Reason = notify.Settle(d, notify.Retries.Judge(d.History(), err, now), now).Reason
		return d.ChannelFault()
	}
	require.Equal(t, "余额不足", fault(&retry.PermanentError{Reason: "余额不足", Channel: true}))
	require.Empty(t, fault(&retry.PermanentError{Reason: "手机号无效"}))
}
