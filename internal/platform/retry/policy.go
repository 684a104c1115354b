// Package retry delivers to receivers outside the program, and tries again after a failure. A Loop claims what is
// due, sends it and stores the outcomes; its Policy says when the next attempt is made. Each user keeps its queue
// in a table of its own.
package retry

import (
	"context"
	"errors"
	"time"
)

// Policy says when a failed delivery is tried again, and when it is given up.
type Policy struct {
	// Waits are the delays after the first failure, the second, and so on. The last one repeats.
	Waits       []time.Duration
	MaxAttempts int           // 0: unlimited
	TryFor      time.Duration // after the first attempt; 0: unlimited
}

// Doubling returns waits that double from first up to longest.
func Doubling(first, longest time.Duration) (waits []time.Duration) {
	for wait := first; wait < longest; wait *= 2 {
		waits = append(waits, wait)
	}
	return append(waits, longest)
}

// History is what has happened to a delivery before an attempt.
type History struct {
	Failures int
	Began    time.Time // the time of the first attempt; only Policy.TryFor needs it
}

// Outcome is the result of an attempt.
type Outcome struct {
	Err      error // nil: delivered
	At       time.Time
	Failures int       // consecutive failures, this attempt included
	Next     time.Time // the time of the next attempt; zero: delivered or given up
	// Interrupted means that the attempt failed while the program was stopping, so the receiver may not be the cause.
	Interrupted bool
}

// Judge returns the outcome of an attempt that ended with err, with any next attempt's time. A Postponed error does not
// count as a failure.
func (p Policy) Judge(h History, err error, now time.Time) Outcome {
	if err == nil {
		return Outcome{At: now}
	}

	o := Outcome{Err: err, At: now, Failures: h.Failures}
	postponed, isPostponed := errors.AsType[*Postponed](err)
	if !isPostponed {
		o.Failures++
	}

	next := now.Add(p.Waits[min(max(o.Failures, 1), len(p.Waits))-1])
	if isPostponed && !postponed.Until.IsZero() {
		next = postponed.Until
	}
	_, permanent := errors.AsType[*PermanentError](err)
	exhausted := p.MaxAttempts > 0 && o.Failures >= p.MaxAttempts
	expired := p.TryFor > 0 && !h.Began.IsZero() && next.After(h.Began.Add(p.TryFor))
	if !permanent && !exhausted && !expired {
		o.Next = next
	}

	return o
}

// PermanentError is a failure that no retry can mend, such as a rejected address or an unconfigured channel.
type PermanentError struct {
	Reason string
	// Channel means that the cause is not the recipient's: a wrong key, an exhausted quota. Failures with the same
	// reason are one incident.
	Channel bool
}

// Error returns the reason, in Chinese.
func (e *PermanentError) Error() string { return e.Reason }

// Postponed means that a delivery was not attempted: its server has just failed for another delivery,
// or is rate limited.
type Postponed struct {
	Reason string
	Until  time.Time // the time of the next attempt; zero: after the policy's wait
}

// Error returns the reason, in Chinese.
func (e *Postponed) Error() string { return e.Reason }

// Sleep waits for d. If ctx ends first, it returns the error of ctx.
func Sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
