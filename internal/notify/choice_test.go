package notify_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/slicex"
)

func TestQuietHoursEndWithTheirFirstSecond(t *testing.T) {
	t.Parallel()
	now := at(t, "2026-09-07 08:00").Add(time.Second)
	for _, from := range []string{"21:00", "01:00", "08:00"} {
		c := notify.Choice{Quiet: true, From: from, To: "08:00"}
		require.Equal(t, now, c.EarliestSendTime(notify.Message{}, notify.Mail, now), from)
	}
}

func TestWhichAddressesCanBeSaved(t *testing.T) {
	t.Parallel()
	const url = "https://robot.example/send"
	robot := []notify.Channel{notify.Webhook}
	for name, c := range map[string]struct {
		choice  notify.Choice
		isValid bool
	}{
		"a host without a dot": {notify.Choice{Address: "li.si@example"}, false},
		"brackets":             {notify.Choice{Address: "<li@example.cn>"}, false},
		"a fragment":           {notify.Choice{URL: url + "#a"}, false},
		"no host":              {notify.Choice{URL: "https:///send"}, false},
		"http for a trial":     {notify.Choice{URL: "http://robot.example:8080"}, true},
		"no kind of robot":     {notify.Choice{Channels: robot, URL: url}, false},
		"no robot's address":   {notify.Choice{Channels: robot, Form: notify.WeCom}, false},
		"a secret":             {notify.Choice{Channels: robot, URL: url, Form: notify.Plain, Secret: "s"}, true},
		"an unused robot":      {notify.Choice{URL: url, Form: notify.Plain}, true},
	} {
		c.choice.From, c.choice.To = "21:00", "08:00"
		require.Equal(t, c.isValid, c.choice.Check() == nil, name)
	}

	require.ErrorContains(t, notify.Choice{From: "21:00", To: "8:00"}.Check(), "免打扰时段")
}

func TestTheLimitsOfRobots(t *testing.T) {
	t.Parallel()
	forms := []notify.Form{notify.Plain, notify.WeCom, notify.DingTalk, notify.Feishu}
	require.Equal(t, []int{0, 18, 18, 18}, slicex.Map(forms, notify.Form.PerMinute))
	require.Equal(t, []time.Duration{0, 0, 0, time.Second / 4}, slicex.Map(forms, notify.Form.Pause))
}
