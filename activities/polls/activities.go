package polls

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
)

// Activities holds the Temporal activities of a vote's workflow. Recorded histories depend on the method names. Every
// activity is idempotent. A problem that people must fix is returned as a result (Why), not as an error, which the
// engine would retry for ever. No ballot passes through an activity.
type Activities struct {
	Store  ballot.Store
	Secret ballot.Secrets
	// Calendar returns the calendar in force.
	Calendar func(ctx context.Context) (*calendar.Calendar, error)
	// Clock turns the database's time into case time.
	Clock func(time.Time) time.Time
	// Now returns case time.
	Now func() time.Time
	// Checkpoint signs the current state of the ledger.
	Checkpoint func(ctx context.Context, number string) error
	// ReportDispute tells the street that the witness disagrees with a count.
	ReportDispute func(ctx context.Context, number string) error

	// freezing lets only one roll be frozen at a time: that holds the roll in memory while its heads are counted, and
	// needs two connections, one to write the codes and one to read the roll.
	freezing sync.Mutex
}

// Frozen is the result of FreezeRoll.
type Frozen struct {
	Version     int          `json:"version"`
	Fingerprint string       `json:"fingerprint"`
	Voters      int64        `json:"voters"`
	Total       rules.Weight `json:"total"`
	// Why is the reason if the roll could not be frozen: there is none, or an objection is unanswered.
	Why string `json:"why,omitempty"`
}

// Answering is the input of ReadyPoll: an answer that somebody wants to give.
type Answering struct {
	Number string                 `json:"number"`
	Stage  string                 `json:"stage"`
	Answer procedure.Answer       `json:"answer"`
	Stands procedure.Precondition `json:"stands,omitempty"` // the precondition of the answer
	Shown  time.Time              `json:"shown,omitzero"`   // the time since which the roll is on display
}

// Window is when a vote is open.
type Window struct {
	Number string    `json:"number"`
	Opens  time.Time `json:"opens"`
	Closes time.Time `json:"closes"`
	N      int       `json:"n,omitempty"` // which extension this is, from 1; 0 when opening
}

// Ending is the input of EndVoting.
type Ending struct {
	Number    string `json:"number"`
	Days      int    `json:"days"` // how many days are allowed for entering paper ballots after the close
	LateEntry bool   `json:"late_entry,omitempty"`
}

// Finished is the result of FinishPoll. Why is the reason if 异议期 could not be ended.
type Finished struct {
	Why string `json:"why,omitempty"`
	// Ruled is Poll.DescribeObjections of a result that the street has let stand.
	Ruled string `json:"ruled,omitempty"`
}

// splitRefusal returns the message of err and nil if err is a refusal (a problem that people must fix), and
// otherwise "" and err.
func splitRefusal(err error) (why string, other error) {
	h, other := procedure.AsBlockReason(err)
	return h.Why, other
}

// PreparePoll creates the poll of a case.
func (a *Activities) PreparePoll(ctx context.Context, t ballot.Terms) error {
	return a.Store.PreparePoll(ctx, t)
}

// CorrectPoll gives a poll the terms of its corrected case.
func (a *Activities) CorrectPoll(ctx context.Context, t ballot.Terms) error {
	return a.Store.CorrectPoll(ctx, t)
}

// FreezeRoll makes the newest version of the roll final, and stores its voters and the digests of their voting codes. A
// refusal is returned in Why.
func (a *Activities) FreezeRoll(ctx context.Context, number string) (Frozen, error) {
	f, err := a.ensureFrozen(ctx, number)
	if err != nil {
		f = Frozen{}
		f.Why, err = splitRefusal(err)
	}
	return f, err
}

// ensureFrozen freezes the newest roll unless the poll is frozen already, and returns the roll's summary.
func (a *Activities) ensureFrozen(ctx context.Context, number string) (Frozen, error) {
	p, err := a.Store.Poll(ctx, number)
	if err != nil {
		return Frozen{}, err
	}

	v, err := ballot.NewestRoll(ctx, a.Store, number)
	if err != nil {
		return Frozen{}, err
	}

	if !p.Frozen {
		if err := a.freeze(ctx, p, v); err != nil {
			return Frozen{}, err
		}
		if p, err = a.Store.Poll(ctx, number); err != nil {
			return Frozen{}, err
		}
	}

	return Frozen{Version: v.Version, Fingerprint: v.Fingerprint, Voters: p.Voters, Total: p.All}, nil
}

func (a *Activities) freeze(ctx context.Context, p ballot.Poll, v ballot.RollVersion) error {
	a.freezing.Lock()
	defer a.freezing.Unlock()
	return ballot.Freeze(ctx, a.Store, a.Secret, p, v)
}

// ReadyPoll checks the precondition of a task's answer, and returns why the answer is blocked, or the zero
// BlockReason if it is not.
func (a *Activities) ReadyPoll(ctx context.Context, r Answering) (procedure.BlockReason, error) {
	return procedure.AsBlockReason(ballot.CheckPrecondition(ctx, a.Store, r.Number, r.Stands, r.Shown))
}

// RollHead returns the summary of the newest roll for its notice.
func (a *Activities) RollHead(ctx context.Context, number string) (voting.RollHead, error) {
	v, err := ballot.NewestRoll(ctx, a.Store, number)
	return v.Head(), err
}

// OpenPoll opens the voting window.
func (a *Activities) OpenPoll(ctx context.Context, w Window) error {
	return a.Store.OpenPoll(ctx, w.Number, w.Opens, w.Closes)
}

// ExtendPoll postpones the close.
func (a *Activities) ExtendPoll(ctx context.Context, w Window) error {
	return a.Store.ExtendPoll(ctx, w.Number, w.N, w.Closes)
}

// EndVoting stops receiving ballots, and reports whether paper ballots can still be entered; if not, it closes and
// signs the ledger. With e.LateEntry, new entries are allowed for e.Days from now, like the task 计票. A call before
// the close fails and is retried.
func (a *Activities) EndVoting(ctx context.Context, e Ending) (entering bool, err error) {
	p, err := a.Store.Poll(ctx, e.Number)
	if err != nil {
		return false, err
	}

	cal, err := a.Calendar(ctx)
	if err != nil {
		return false, err
	}
	from := a.Now()
	if p.Closes != nil && p.Closes.After(from) {
		from = *p.Closes
	}

	until, err := cal.Deadline(from, calendar.Within(calendar.Period{N: e.Days, Unit: calendar.Day}), nil)
	if err != nil {
		return false, err
	}
	if entering, err = a.Store.EndVoting(ctx, e.Number, until.Due, e.LateEntry, a.Clock); err != nil || entering {
		return entering, err
	}

	return false, a.Checkpoint(ctx, e.Number)
}

// ClosePoll closes the ledger and signs it.
func (a *Activities) ClosePoll(ctx context.Context, number string) error {
	if _, err := a.Store.ClosePoll(ctx, number, a.Clock); err != nil {
		return err
	}
	return a.Checkpoint(ctx, number)
}

// CountPoll counts the ballots one by one, not from the running totals, applies the rule and stores the result. For a
// vote on an official platform it uses the certified result. It first closes a ledger that is still open for paper
// ballots. A refusal is returned in Why.
func (a *Activities) CountPoll(ctx context.Context, number string) (ballot.Tally, error) {
	t, err := a.countAndSaveResult(ctx, number)
	if err != nil {
		t = ballot.Tally{}
		t.Why, err = splitRefusal(err)
	}
	return t, err
}

// countAndSaveResult counts a poll, stores the result and returns its public summary. For a poll that is counted
// already it returns the stored result.
func (a *Activities) countAndSaveResult(ctx context.Context, number string) (ballot.Tally, error) {
	poll, err := a.Store.Poll(ctx, number)
	if err != nil {
		return ballot.Tally{}, err
	}
	if poll.Result != nil && poll.State != ballot.Closed {
		return poll.PublicResult().Tally(), nil
	}

	if poll.State == ballot.Closed && poll.EntryUntil != nil {
		if err := a.ClosePoll(ctx, number); err != nil {
			return ballot.Tally{}, err
		}
		if poll, err = a.Store.Poll(ctx, number); err != nil {
			return ballot.Tally{}, err
		}
	}

	var t rules.Totals
	switch {
	case poll.Imported != nil || poll.State == ballot.Preparing:
		if err := ballot.CheckCertified(poll); err != nil {
			return ballot.Tally{}, err
		}
		t = poll.Imported.Totals
	default:
		if t, err = a.recount(ctx, number); err != nil {
			return ballot.Tally{}, err
		}
	}

	verdict, err := rules.Judge(poll.Rule, t)
	if err != nil {
		return ballot.Tally{}, err
	}
	sheets, err := a.Store.PaperCounts(ctx, number)
	if err != nil {
		return ballot.Tally{}, err
	}

	r := ballot.Result{
		Totals:   t,
		Verdict:  verdict,
		Leaves:   poll.Leaves,
		At:       a.Now(),
		Late:     sheets.Late,
		SetAside: sheets.SetAside,

		WeighedPaper: poll.WeighedPaper,
	}
	if r.SetAside > 0 {
		uncounted, err := a.Store.WeighUncounted(ctx, number)
		if err != nil {
			return ballot.Tally{}, err
		}
		r.Uncounted = &uncounted
	}

	versions, err := a.Store.RollVersions(ctx, number)
	if err != nil {
		return ballot.Tally{}, err
	}
	if len(versions) > 0 {
		r.Roll, r.Fingerprint = versions[0].Version, versions[0].Fingerprint
	}

	last, err := a.Store.LastCheckpoints(ctx, number, 1)
	if err != nil {
		return ballot.Tally{}, err
	}
	if len(last) > 0 {
		r.Root = last[0].Root
	}

	poll.Result = &r
	return poll.PublicResult().Tally(), a.Store.SaveResult(ctx, number, r)
}

// recount returns the totals counted from the ballots themselves, and fails if they differ from the running totals.
func (a *Activities) recount(ctx context.Context, number string) (rules.Totals, error) {
	t, err := a.Store.CountBallots(ctx, number)
	if err != nil {
		return t, err
	}
	sums, err := a.Store.Totals(ctx, number)
	if err != nil {
		return t, err
	}
	if sums != t {
		return t, fmt.Errorf("the ballots of %s say %+v, the running sums %+v", number, t, sums)
	}
	return t, nil
}

// FinishPoll ends the objection period (异议期) and makes the result final. A refusal, such as an unanswered or upheld
// objection, is returned in f.Why.
func (a *Activities) FinishPoll(ctx context.Context, number string) (f Finished, err error) {
	if err = ballot.CheckResultUncontested(ctx, a.Store, number); err == nil {
		err = a.Store.FinishPoll(ctx, number)
	}
	f.Why, err = splitRefusal(err)
	return f, err
}

// VoidPoll voids a poll on a ruling, or because its case ended early. It does nothing if the poll's result is final or
// the poll was never created.
func (a *Activities) VoidPoll(ctx context.Context, number string) error {
	p, err := a.Store.Poll(ctx, number)
	switch refusal, refused := errors.AsType[*procedure.Error](err); {
	case refused && refusal.Kind == procedure.NotFound: // the case ended before its poll was prepared
		return nil
	case err != nil:
		return err
	case p.State == ballot.Final:
		return nil
	}
	return a.Store.VoidPoll(ctx, number)
}
