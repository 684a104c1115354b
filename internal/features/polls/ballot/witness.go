package ballot

import (
	"context"
	"fmt"
	"time"
)

// Witness is an outside party that keeps the checkpoints of votes (见证人). With a checkpoint it can later prove that
// the ledger was changed.
type Witness struct {
	Name string // as the setting has it
	// Every is the interval between checkpoints sent while a vote is open. The closing checkpoint is sent at once.
	Every time.Duration
	Send  func(ctx context.Context, number string, c Checkpoint) error
}

// Sent is the delivery state of a vote's checkpoints to one witness.
type Sent struct {
	Witness  string     `json:"witness"`
	Size     int64      `json:"size" doc:"entries of the ledger that the last checkpoint it has covers"`
	At       *time.Time `json:"at,omitempty" doc:"machine time at which it got it"`
	Failures int        `json:"failures,omitempty" doc:"attempts in vain since"`
	Reason   string     `json:"reason,omitempty" doc:"why the last one failed"`
	Next     time.Time  `json:"-"` // not before
}

// courierStore is what a Courier needs of a Store.
type courierStore interface {
	Poll(ctx context.Context, number string) (Poll, error)
	// WitnessedPolls returns the votes that have opened and are not final.
	WitnessedPolls(ctx context.Context) ([]string, error)
	LastCheckpoints(ctx context.Context, number string, limit int) ([]Checkpoint, error)
	Sendings(ctx context.Context, number string) ([]Sent, error)
	// ClaimSending takes a lease on a delivery until the given time. It returns false if another process has it.
	ClaimSending(ctx context.Context, number string, before Sent, until time.Time) (bool, error)
	SaveSending(ctx context.Context, number string, s Sent) error
}

// Courier delivers the checkpoints of votes to their witnesses, and retries until they arrive.
type Courier struct {
	Store     courierStore
	Witnesses []Witness
	Now       func() time.Time // of the machine
}

// Retries use exponential backoff between these delays, and continue until the vote is final.
const (
	minSendBackoff = time.Minute
	maxSendBackoff = time.Hour
	sendTimeout    = 30 * time.Second // for one attempt
)

// SendDue sends every witness the checkpoints that are due. It returns the errors of the store; failed deliveries are stored.
func (c Courier) SendDue(ctx context.Context) error {
	return forEachPoll(ctx, c.Store.WitnessedPolls, c.sendPoll)
}

func (c Courier) sendPoll(ctx context.Context, number string) error {
	poll, err := c.Store.Poll(ctx, number)
	if err != nil {
		return err
	}
	last, err := c.Store.LastCheckpoints(ctx, number, 1)
	if err != nil || len(last) == 0 {
		return err
	}
	sendings, err := c.Store.Sendings(ctx, number)
	if err != nil {
		return err
	}
	for _, w := range c.Witnesses {
		s := Sent{Witness: w.Name}
		for _, known := range sendings {
			if known.Witness == w.Name {
				s = known
			}
		}
		atOnce := !poll.TakesSheets() && s.Failures == 0
		if s.At != nil && s.Size == last[0].Size || c.Now().Before(s.Next) && !atOnce {
			continue
		}
		claimed, err := c.Store.ClaimSending(ctx, number, s, c.Now().Add(2*sendTimeout))
		if err != nil {
			return err
		}
		if !claimed {
			continue
		}
		if err := c.Store.SaveSending(ctx, number, c.send(ctx, w, number, s, last[0])); err != nil {
			return fmt.Errorf("what %s has: %w", w.Name, err)
		}
	}
	return nil
}

// send makes one attempt, and says when the next is due.
func (c Courier) send(ctx context.Context, w Witness, number string, s Sent, last Checkpoint) Sent {
	within, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	err := w.Send(within, number, last)
	now := c.Now()
	if err != nil {
		s.Next = now.Add(min(minSendBackoff<<min(s.Failures, 10), maxSendBackoff))
		s.Failures, s.Reason = s.Failures+1, err.Error()
		return s
	}
	return Sent{Witness: w.Name, Size: last.Size, At: &now, Next: now.Add(w.Every)}
}
