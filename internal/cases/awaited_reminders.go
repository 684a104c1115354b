package cases

import (
	"slices"
	"strings"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/slicex"
)

// Reminders sums up the messages about an open task to the people who have it now.
type Reminders struct {
	Count    int       `json:"count" doc:"the number of reminders so far: those of the deadline, daily digests that list the task, and 催办"`
	Reach    string    `json:"reach" enum:"none,inapp,outside,sending,failed" doc:"the state of the last message on each channel. none: no message has told them of the task; inapp: it is only in the console; outside: an external channel has taken it; sending: none has yet; failed: an external channel has failed, and may be trying again"`
	Channels string    `json:"channels" doc:"the same in Chinese: 仅站内, 站内和企业微信, or 仅站内，邮件未送达; empty without a message"`
	Next     time.Time `json:"next,omitzero" doc:"the time by which the system reminds again; absent if it plans no reminder"`
}

func (s *Service) describeReminders(news notify.TaskNews, next time.Time) Reminders {
	r := Reminders{Count: news.CountReminders(), Reach: "none", Next: next}
	if len(news.Deliveries) == 0 {
		return r
	}

	reach := news.Arrivals()
	switch {
	case len(reach.Failed)+len(reach.Retrying) > 0:
		r.Reach = "failed"
	case len(reach.Arrived) > 0:
		r.Reach = "outside"
	case len(reach.Waiting) > 0:
		r.Reach = "sending"
	default:
		r.Reach = "inapp"
	}

	parts := []string{"仅站内"}
	if len(reach.Arrived) > 0 {
		parts[0] = "站内和" + s.nameChannels(reach.Arrived)
	}
	note := func(channels []notify.Channel, state string) {
		if len(channels) == 0 {
			return
		}
		if slices.ContainsFunc(channels, func(c notify.Channel) bool { return slices.Contains(reach.Arrived, c) }) {
			state = "部分" + state
		}
		parts = append(parts, s.nameChannels(channels)+state)
	}
	note(reach.Failed, "未送达")
	note(reach.Retrying, "未送达（重试中）")
	note(reach.Waiting, "待发送")

	r.Channels = strings.Join(parts, "，")
	return r
}

func (s *Service) nameChannels(channels []notify.Channel) string {
	return strings.Join(slicex.Map(channels, func(c notify.Channel) string {
		if c == notify.Workplace && s.WorkplaceName != "" {
			return s.WorkplaceName
		}
		return c.Title()
	}), "、")
}
