package notify

import (
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
)

// This file fans a message out into deliveries, one for each recipient and channel. Engine time is the real time, and
// case time is the time that cases use, which differs from it in a demo.

// Tick holds the current times and the configured channels for one run of the sender.
type Tick struct {
	Engine   time.Time // engine time: attempts, backoff
	Case     time.Time // case time: for quiet hours, digests and screens
	Channels []Channel // the external channels that are configured
}

// IsConfigured reports whether a channel is configured.
func (t Tick) IsConfigured(c Channel) bool { return c == InApp || slices.Contains(t.Channels, c) }

// Fanned holds the statistics of one fan-out.
type Fanned struct {
	Messages   int  `json:"messages"`
	Deliveries int  `json:"deliveries"`
	Nobody     int  `json:"nobody"` // messages to posts that nobody holds
	More       bool `json:"more"`   // there are more messages
	Due        bool `json:"due"`    // there are deliveries to be sent now
}

// Result is the outcome of a delivery attempt.
type Result struct {
	ID       string
	State    State // Sent, Failed, or Queued: it is tried again
	Attempts int
	Next     time.Time // engine time of the next attempt
	Held     time.Time // case time before which it is not made
	Reason   string
	At       time.Time // case time
}

// DeliveryID returns the deterministic id of a delivery, derived from message, user and channel.
func DeliveryID(source, user string, c Channel) string {
	sum := sha256.Sum256([]byte(source + "\x00" + user + "\x00" + string(c)))
	return strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(sum[:16]))
}

// Unconfigured returns the failure reason for a channel that is not configured.
func Unconfigured(c Channel) string { return c.Title() + "渠道未配置" }

// Standby is the reason shown for a fallback SMS that waits for the other channels. The SMS is deleted if one of them
// has delivered the message, or if the user has read it in the console.
const Standby = "别的渠道没有送到才发"

// standbyDelay leaves time for some retries, and for DingTalk (钉钉) to report a message that it has dropped.
const standbyDelay = 3 * time.Minute

// FanOut returns the deliveries of m, rendered as l, to p: in-app, one for each of c.ChannelsFor(r), and a Standby SMS
// if m is about a case or an incident and r has SMS as fallback. A message kept for the digest gets only the in-app
// delivery, and an outdated one gets none.
func FanOut(m Message, p Person, c Choice, r Route, l Letter, t Tick) []Delivery {
	if m.IsOutdated(t.Case) {
		return nil
	}

	var list []Delivery
	ways := c.ChannelsFor(r, t.Channels)
	standby := (m.Case != "" || m.Kind == Incident) &&
		c.Follow &&
		r.SMS == SMSFallback &&
		c.HasAddress(SMS) &&
		t.IsConfigured(SMS) &&
		!slices.Contains(ways, SMS)
	if standby {
		ways = append(ways, SMS)
	}
	if c.InDigest(m) {
		ways = nil
	}

	for _, ch := range append([]Channel{InApp}, ways...) {
		d := Delivery{
			ID:      DeliveryID(m.Source, p.User, ch),
			Channel: ch,
			Person:  p,
			Kind:    m.Kind,
			Case:    m.Case,
			Task:    m.Task,
			At:      m.At,
			State:   Queued,
			Held:    c.EarliestSendTime(m, ch, t.Case),
			Digest:  c.InDigest(m),
			Letter:  l,
			Message: m,
		}
		switch {
		case ch == InApp:
			d.State, d.SentAt = Sent, &t.Case
		case ch == SMS && standby:
			d.Held, d.Reason = d.Held.Add(standbyDelay), Standby
		case !t.IsConfigured(ch):
			d.State, d.Reason = Failed, Unconfigured(ch)
		}
		list = append(list, d.withRefusal())
	}

	return list
}

// IsOutdated reports whether m has become untrue before it is sent, as after an outage. A reminder expires with its
// deadline, and a digest with its day or week. An early or yellow reminder from before a deadline's last whole day
// expires when that day begins.
func (m Message) IsOutdated(now time.Time) bool {
	switch m.Kind {
	case Daily:
		return calendar.DateOf(now).After(calendar.DateOf(m.At))
	case Weekly:
		return mondayOf(calendar.DateOf(now)).After(calendar.DateOf(m.At))
	case Early, Yellow, Due:
	default:
		return false
	}

	if due, err := time.ParseInLocation("2006-01-02 15:04", m.Day, calendar.Zone); err == nil {
		return now.After(due)
	}
	day, err := calendar.ParseDate(m.Day)
	if err != nil {
		return false
	}
	if m.Kind == Due {
		return !now.Before(day.End())
	}

	return (!now.Before(day.Start()) && m.At.Before(day.Start())) || !now.Before(day.End())
}

// VacantAddressee is a post or a person to which messages went while nobody could receive them.
type VacantAddressee struct {
	Name     string    `json:"name" doc:"the post with its unit, or the person"`
	Messages int       `json:"messages" doc:"the number of messages that nobody received"`
	Last     time.Time `json:"last" doc:"the case time of the last of them"`
}

// Backlog counts the pending and failed messages and deliveries.
type Backlog struct {
	Outbox   int        `json:"outbox" doc:"the number of messages without deliveries yet"`
	Oldest   *time.Time `json:"oldest,omitempty" doc:"the case time of the oldest message without deliveries"`
	Queued   int        `json:"queued" doc:"the number of deliveries to be sent now"`
	Held     int        `json:"held" doc:"the number of deliveries that wait for the end of quiet hours"`
	Retrying int        `json:"retrying" doc:"the number of queued deliveries that have failed at least once"`
	Failed   int        `json:"failed" doc:"the number of deliveries that were given up"`
	Nobody   int        `json:"nobody" doc:"the number of messages to posts that nobody held"`
	Ran      *time.Time `json:"ran,omitempty" doc:"the machine time of the last run"`
}
