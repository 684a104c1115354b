package notify

import (
	"errors"
	"strings"
	"time"
)

// Retries use exponential backoff from minBackoff to maxBackoff.
const (
	minBackoff = 10 * time.Second
	maxBackoff = 30 * time.Minute
	// TryFor is how long after its first attempt a delivery is given up.
	TryFor = 24 * time.Hour
)

// backoff returns the delay after a number of attempts.
func backoff(attempts int) time.Duration {
	if attempts > 8 {
		return maxBackoff
	}
	return min(minBackoff<<max(attempts-1, 0), maxBackoff)
}

// Settle returns the next state of a delivery after an attempt that ended with err. now is engine time and at is case
// time.
func Settle(d Delivery, err error, now, at time.Time) Result {
	r := Result{ID: d.ID, State: Sent, Attempts: d.Attempts, Next: now, Held: d.Held, At: at}
	if err == nil {
		return r
	}
	r.State, r.Reason = Failed, err.Error()
	var permanent *PermanentError
	if errors.As(err, &permanent) {
		if permanent.Channel {
			r.Reason = channelFault + r.Reason
		}
		return r
	}
	var postponed *Postponed
	if errors.As(err, &postponed) {
		r.Attempts-- // it was not tried
	}
	r.Next = now.Add(backoff(r.Attempts))
	if postponed != nil && !postponed.Until.IsZero() {
		r.Next = postponed.Until
	}
	if d.Began != nil && r.Next.After(d.Began.Add(TryFor)) {
		if d.Channel != Webhook { // one server takes the messages of everybody
			r.Reason = channelFault + r.Reason
		}
		return r
	}
	r.State = Queued
	if !d.Choice.wakes(Message{Kind: d.Kind, Emergency: d.Message.Emergency}, d.Channel) {
		if end, quiet := d.Choice.quiet(at); quiet {
			r.Held = end
		}
	}
	return r
}

// PermanentError is a permanent error that must not be retried, such as a rejected address or an unconfigured channel.
type PermanentError struct {
	Reason string
	// Channel means that the cause is not the recipient's: a wrong key, an exhausted quota. Failures with the same reason are one incident.
	Channel bool
}

// channelFault begins the stored reason of a PermanentError with Channel.
const channelFault = "渠道故障："

// ChannelFault returns the reason of a failed delivery if its cause is the same for all recipients, or else "".
func (d Delivery) ChannelFault() string {
	if reason, is := strings.CutPrefix(d.Reason, channelFault); is || reason == Unconfigured(d.Channel) {
		return reason
	}
	return ""
}

// Error returns the reason, in Chinese.
func (e *PermanentError) Error() string { return e.Reason }

// Postponed means that a delivery was not attempted: its server has just failed for another delivery, or is rate
// limited.
type Postponed struct {
	Reason string
	Until  time.Time // engine time of the next attempt; zero: after the usual backoff
}

// Error returns the reason, in Chinese.
func (e *Postponed) Error() string { return e.Reason }
