package notify_test

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/record"
)

func TestWaysAndWhyThereAreNone(t *testing.T) {
	t.Parallel()
	full := record.Contact{Phone: "13800000001", Mail: "li@example.cn", Workplace: "Li"}
	phone := record.Contact{Phone: "13800000001"}

	own := func(channels ...notify.Channel) notify.Choice { return notify.Choice{Channels: channels} }
	robot := notify.Choice{Follow: true, Channels: []notify.Channel{notify.Webhook}, URL: "https://robot.example/"}
	all, mail := notify.ExternalChannels(), []notify.Channel{notify.Mail}
	for name, test := range map[string]struct {
		choice                   notify.Choice
		ready                    []notify.Channel
		opened, red, copied, why string
	}{
		"everything": {
			choice: notify.DefaultChoice().WithContact(full),
			ready:  all,
			opened: "企业微信或钉钉、邮件",
			red:    "企业微信或钉钉、邮件、短信",
			copied: "企业微信或钉钉、邮件",
		},
		"only a phone": {
			choice: notify.DefaultChoice().WithContact(phone),
			ready:  all,
			opened: "短信",
			red:    "短信",
		},
		"only SMS is set up": {
			choice: notify.DefaultChoice().WithContact(full),
			ready:  []notify.Channel{notify.SMS},
			opened: "短信",
			red:    "短信",
		},
		"a robot spares the SMS": {
			choice: robot.WithContact(phone),
			ready:  all,
			opened: "机器人",
			red:    "机器人、短信",
			copied: "机器人",
		},
		"no address":        {choice: notify.DefaultChoice(), ready: all, why: "未填写企业微信或钉钉账号、邮箱、手机号"},
		"the wrong address": {choice: notify.DefaultChoice().WithContact(phone), ready: mail, why: "未填写邮箱"},
		"only robots are set up": {
			choice: notify.DefaultChoice().WithContact(full),
			ready:  []notify.Channel{notify.Webhook},
			why:    "本区尚未为新待办通知设置可用渠道",
		},
		"his own choice": {
			choice: own(notify.Mail).WithContact(full),
			ready:  all,
			opened: "邮件",
			red:    "邮件",
			copied: "邮件",
		},
		"switched off":        {choice: own().WithContact(full), ready: all, why: "该用户在通知设置中仅保留站内消息"},
		"his address is gone": {choice: own(notify.Mail), ready: all, why: "该用户在通知设置中所选的渠道未配置或未填写地址"},
	} {
		ways := func(k notify.Kind) string {
			return notify.Titles(test.choice.ChannelsFor(notify.DefaultRoute(k), test.ready))
		}
		require.Equal(t, []string{test.opened, test.red, test.copied, test.why}, []string{
			ways(notify.Opened),
			ways(notify.Red),
			ways(notify.Copied),
			test.choice.UnreachableReason(nil, test.ready),
		}, name)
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

func TestTheNearestPlanApplies(t *testing.T) {
	t.Parallel()
	city, district := notify.Route{Mail: true}, notify.Route{Workplace: true}
	plans := notify.Plans{"/city/": {notify.Red: city}, "/city/XW/": {notify.Red: district}}
	for range 100 { // the order of a map varies
		require.Equal(t, district, plans.At("/city/XW/01/").Route(notify.Red))
	}
	require.Equal(t, city, plans.At("/city/QL/").Route(notify.Red))
	require.Equal(t, notify.DefaultRoute(notify.Red), plans.At("/other/").Route(notify.Red))
}

func TestAddressesThatDoNotWork(t *testing.T) {
	t.Parallel()
	all := notify.ExternalChannels()
	for name, c := range map[string]struct {
		choice    notify.Choice
		ready     []notify.Channel
		ways, why string
	}{
		"a known account": {
			choice: notify.Choice{Follow: true, Workplace: "Li", Phone: "1"},
			ready:  all,
			ways:   "企业微信或钉钉",
			why:    "^$",
		},
		"an unknown one": {
			choice: notify.Choice{Follow: true, Workplace: "Li", Unknown: true},
			ready:  all,
			ways:   "企业微信或钉钉",
			why:    "未找到账号 Li",
		},
		"with a phone": {
			choice: notify.Choice{Follow: true, Workplace: "Li", Unknown: true, Phone: "1"},
			ready:  all,
			ways:   "企业微信或钉钉、短信",
			why:    "^$",
		},
		"it is not chosen": {
			choice: notify.Choice{Workplace: "Li", Unknown: true},
			ready:  all,
			ways:   "",
			why:    "仅保留站内消息",
		},
		"it is not set up": {
			choice: notify.Choice{Workplace: "Li", Channels: []notify.Channel{notify.Workplace}},
			ready:  nil,
			ways:   "企业微信或钉钉",
			why:    "未配置",
		},
		"a lost robot": {
			choice: notify.Choice{Lost: true, Channels: []notify.Channel{notify.Webhook}},
			ready:  all,
			ways:   "机器人",
			why:    "未填写地址",
		},
	} {
		require.Equal(t, c.ways, notify.Titles(c.choice.ChannelsFor(notify.DefaultRoute(notify.Opened), c.ready)), name)
		require.Regexp(t, c.why, c.choice.UnreachableReason(nil, c.ready), name)
	}
}

func TestWhatOperatorsSeeOfADeliveryThatIsGivenUp(t *testing.T) {
	t.Parallel()
	last := retry.Outcome{Err: errors.New("连接失败")}
	for channel, want := range map[notify.Channel]string{notify.Mail: "连接失败", notify.Webhook: ""} {
		d := notify.Delivery{Channel: channel}
		d.Reason = notify.Settle(d, last, time.Time{}).Reason
		require.Equal(t, want, d.ChannelFault())
	}
	require.Equal(t, "邮件渠道未配置",
		notify.Delivery{Channel: notify.Mail, Reason: notify.Unconfigured(notify.Mail)}.ChannelFault())
	require.Equal(t, notify.Dropped, notify.Settle(notify.Delivery{Kind: notify.ToExternal}, last, time.Time{}).State)
}
