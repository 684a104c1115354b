package ballot

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/platform/retry"
)

// Witness is an outside party that keeps the checkpoints of votes (见证人). With a checkpoint it can later prove that
// the ledger was changed.
type Witness struct {
	Name string // the name, as the setting has it
	// Every is the interval between checkpoints sent while a vote is open. The closing checkpoint is sent at once.
	Every time.Duration
	Send  func(ctx context.Context, number string, c Checkpoint) error
}

// Sent is the delivery state of a vote's checkpoints to one witness.
type Sent struct {
	Witness  string     `json:"witness" doc:"the name of the outside party that keeps copies of the checkpoints"`
	Size     int64      `json:"size" doc:"the number of the ledger's entries that the witness's last checkpoint covers"`
	At       *time.Time `json:"at,omitempty" doc:"the machine time at which the witness got that checkpoint"`
	Failures int        `json:"failures,omitempty" doc:"the number of failed attempts to send a checkpoint since then"`
	Reason   string     `json:"reason,omitempty" doc:"the reason why the last attempt failed"`
	Next     time.Time  `json:"-"` // not before
}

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
	Now       func() time.Time // the machine's clock
}

// witnessRetries is the retry policy of checkpoints. Attempts continue until the vote is final.
var witnessRetries = retry.Policy{Waits: retry.Doubling(time.Minute, time.Hour)}

const sendTimeout = 30 * time.Second

// sending is a claimed delivery of a checkpoint, with the state of its witness before the attempt.
type sending struct {
	to         Witness
	before     Sent
	checkpoint Checkpoint
}

// SendDue sends every witness the checkpoints that are due. A failed delivery is stored for a retry; only store
// errors are returned.
func (c Courier) SendDue(ctx context.Context) error {
	return forEachPoll(ctx, c.Store.WitnessedPolls, c.sendPoll)
}

// sendPoll sends the last checkpoint of one poll to the witnesses for whom it is due.
func (c Courier) sendPoll(ctx context.Context, number string) error {
	_, err := retry.Loop[sending]{
		Policy:  witnessRetries,
		Now:     c.Now,
		Timeout: sendTimeout,
		Claim: func(ctx context.Context, now, until time.Time) ([]sending, error) {
			return c.claimDueSendings(ctx, number, now, until)
		},
		History:     func(s sending) retry.History { return retry.History{Failures: s.before.Failures} },
		Destination: func(s sending) string { return s.to.Name },
		Send: retry.SendEach(func(ctx context.Context, s *sending) error {
			return s.to.Send(ctx, number, s.checkpoint)
		}),
		Settle: retry.SettleEach(func(ctx context.Context, s sending, o retry.Outcome) error {
			return c.Store.SaveSending(ctx, number, s.stateAfter(o))
		}),
	}.Run(ctx)
	return err
}

// claimDueSendings returns the deliveries of a poll's last checkpoint that are due at now, and takes a lease on each
// that ends at until.
func (c Courier) claimDueSendings(ctx context.Context, number string, now, until time.Time) (due []sending, _ error) {
	poll, err := c.Store.Poll(ctx, number)
	if err != nil {
		return nil, err
	}

	last, err := c.Store.LastCheckpoints(ctx, number, 1)
	if err != nil || len(last) == 0 {
		return nil, err
	}
	sendings, err := c.Store.Sendings(ctx, number)
	if err != nil {
		return nil, err
	}

	for _, w := range c.Witnesses {
		s := Sent{Witness: w.Name}
		if i := slices.IndexFunc(sendings, func(known Sent) bool { return known.Witness == w.Name }); i >= 0 {
			s = sendings[i]
		}
		atOnce := !poll.TakesPapers() && s.Failures == 0
		if (s.At != nil && s.Size == last[0].Size) || (now.Before(s.Next) && !atOnce) {
			continue
		}
		claimed, err := c.Store.ClaimSending(ctx, number, s, until)
		if err != nil {
			return nil, err
		}
		if claimed {
			due = append(due, sending{to: w, before: s, checkpoint: last[0]})
		}
	}

	return due, nil
}

// stateAfter returns the witness's delivery state after an attempt with outcome o.
func (s sending) stateAfter(o retry.Outcome) Sent {
	if o.Err == nil {
		return Sent{Witness: s.to.Name, Size: s.checkpoint.Size, At: &o.At, Next: o.At.Add(s.to.Every)}
	}
	s.before.Failures = o.Failures
	s.before.Reason = o.Err.Error()
	s.before.Next = o.Next
	return s.before
}
