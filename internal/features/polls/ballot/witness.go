package ballot

import (
	"context"
	"fmt"
	"time"
)

// Witness is somebody outside who keeps the checkpoints of votes (见证人). Whoever has one can show later that what it covers was changed.
type Witness struct {
	Name string // as the setting has it
	// Every is how far apart checkpoints are sent while a vote is open. The one of the close goes at once.
	Every time.Duration
	Send  func(ctx context.Context, number string, c Checkpoint) error
}

// Sent is what a witness has of a vote.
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
	// WitnessedPolls are the votes that have opened and are not final.
	WitnessedPolls(ctx context.Context) ([]string, error)
	LastCheckpoints(ctx context.Context, number string, limit int) ([]Checkpoint, error)
	Sendings(ctx context.Context, number string) ([]Sent, error)
	// ClaimSending takes it on to send something until a moment; false: another program has done so.
	ClaimSending(ctx context.Context, number string, before Sent, until time.Time) (bool, error)
	SaveSending(ctx context.Context, number string, s Sent) error
}

// A Courier brings the checkpoints of votes to their witnesses, and tries again until they have them.
type Courier struct {
	Store     courierStore
	Witnesses []Witness
	Now       func() time.Time // of the machine
	// Failed is told what went wrong with the store. What a witness did not take stands in the store.
	Failed func(number string, err error)
}

// The gaps between attempts double from the first to the longest. Nobody gives up while the vote is not final.
const (
	firstSendGap   = time.Minute
	longestSendGap = time.Hour
	sendLimit      = 30 * time.Second // for one attempt
)

// Round brings every witness what is due.
func (c Courier) Round(ctx context.Context) {
	numbers, err := c.Store.WitnessedPolls(ctx)
	if err != nil {
		c.Failed("", err)
	}
	for _, number := range numbers {
		if err := c.vote(ctx, number); err != nil && ctx.Err() == nil {
			c.Failed(number, err)
		}
	}
}

func (c Courier) vote(ctx context.Context, number string) error {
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
		atOnce := poll.State != Open && s.Failures == 0
		if s.At != nil && s.Size == last[0].Size || c.Now().Before(s.Next) && !atOnce {
			continue
		}
		claimed, err := c.Store.ClaimSending(ctx, number, s, c.Now().Add(2*sendLimit))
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
	within, cancel := context.WithTimeout(ctx, sendLimit)
	defer cancel()
	err := w.Send(within, number, last)
	now := c.Now()
	if err != nil {
		s.Next = now.Add(min(firstSendGap<<min(s.Failures, 10), longestSendGap))
		s.Failures, s.Reason = s.Failures+1, err.Error()
		return s
	}
	return Sent{Witness: w.Name, Size: last.Size, At: &now, Next: now.Add(w.Every)}
}
