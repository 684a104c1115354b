package ballot

import (
	"context"
	"iter"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Store persists what the workflow does to polls. Refusals are *procedure.Error with the codes below; any other error
// is internal. Every write is atomic. Times passed in are case time. Whether something falls within the window is
// decided by the database's clock, which clock converts to case time.
type Store interface {
	Reader

	// PreparePoll creates the poll of a case. It is idempotent for the same terms and refuses different ones.
	PreparePoll(ctx context.Context, t Terms) error
	// CorrectPoll replaces the terms of a poll, as far as Poll.WithCorrected allows. It is idempotent.
	CorrectPoll(ctx context.Context, t Terms) error
	// FreezeRoll stores the voters of a version and their codes, both in any order; it writes the codes while waiting
	// for the first voter. For a frozen roll it does nothing and consumes neither sequence. It refuses a version that
	// is not the newest, an empty roll, and a roll with unanswered objections.
	FreezeRoll(
		ctx context.Context,
		number string,
		version int,
		codes iter.Seq2[string, Digest],
		voters iter.Seq2[Voter, error],
	) error
	// AnnouncePoll fixes the window of a frozen roll before it opens. It is idempotent.
	AnnouncePoll(ctx context.Context, number string, opens, closes time.Time) error
	// OpenPoll opens the window. It is idempotent.
	OpenPoll(ctx context.Context, number string, opens, closes time.Time) error
	// SetWeighedPaper stores Poll.WeighedPaper.
	SetWeighedPaper(ctx context.Context, number string, ballots int64) error
	// ExtendPoll postpones the close, at most once for each n (1, 2 …).
	ExtendPoll(ctx context.Context, number string, n int, closes time.Time) error
	// EndVoting ends the receipt of ballots. If lateEntry is set or a paper ballot waits, the poll is Entering;
	// otherwise it is closed as by ClosePoll. Only with lateEntry are new ballots entered, until the given moment.
	// It is idempotent.
	EndVoting(
		ctx context.Context, number string, until time.Time, lateEntry bool, clock func(time.Time) time.Time,
	) (entering bool, err error)
	// ClosePoll appends the closing leaf. It refuses before the close by the database's clock and while a paper ballot
	// waits, and is idempotent.
	ClosePoll(ctx context.Context, number string, clock func(time.Time) time.Time) (Poll, error)
	// VoidPoll voids a poll whose result is not final.
	VoidPoll(ctx context.Context, number string) error
	// SaveResult stores the result of the count. It is idempotent for the same result and refuses a different one.
	SaveResult(ctx context.Context, number string, r Result) error
	// FinishPoll ends the period for queries and objections (异议期), which makes the result final.
	FinishPoll(ctx context.Context, number string) error
	// AddUpheldObjection stores an objection to the result together with its answer. It is idempotent for an id.
	AddUpheldObjection(ctx context.Context, number string, o Objection) error
}

// Accepted is the outcome of casting one ballot: a receipt or an error.
type Accepted struct {
	Receipt Receipt
	Err     error
}

// Reader reads polls.
type Reader interface {
	Poll(ctx context.Context, number string) (Poll, error) // CodePoll when there is none
	// OpenPolls returns the numbers of the polls that are open, or closed without a result.
	OpenPolls(ctx context.Context) ([]string, error)
	RollVersions(ctx context.Context, number string) ([]RollVersion, error) // newest first
	// in the order of the roll; version 0: newest
	RollLines(ctx context.Context, number string, version int, after string, limit int) ([]Line, error)
	// in the order of numbers
	Voters(ctx context.Context, number string, f VoterFilter, after string, limit int) ([]Voter, error)
	Voter(ctx context.Context, number, no string) (Voter, error) // CodeVoter
	// MaskedVoters returns the voters as the public roll shows them, ordered by number.
	MaskedVoters(ctx context.Context, number, after string, limit int) ([]MaskedVoter, error)
	// CountedVoters returns the voters of a sealed vote with the ballots that count, in the order of numbers.
	CountedVoters(ctx context.Context, number, after string, limit int) ([]CountedVoter, error)
	VoterByCode(ctx context.Context, hash Digest) (number, no string, err error) // CodeCode
	// Cells returns the turnout and the choices of each building. Small buildings are not merged.
	Cells(ctx context.Context, number string) ([]Cell, error)
	// Totals returns the totals from the running sums.
	Totals(ctx context.Context, number string) (rules.Totals, error)
	// CountBallots computes the totals from the ballots themselves.
	CountBallots(ctx context.Context, number string) (rules.Totals, error)
	// Channels returns the number of counting ballots for each channel.
	Channels(ctx context.Context, number string) (map[Channel]int64, error)
	Leaves(ctx context.Context, number string, from int64, limit int) ([]LeafRow, error) // the leaves, in order
	// LeafByTracker finds a ballot by the tracker on its receipt, or fails with CodeReceipt.
	LeafByTracker(ctx context.Context, number, tracker string) (LeafRow, error)
	// Overruled reports whether any voter has replaced a ballot that was taken at the door.
	Overruled(ctx context.Context, number string) (bool, error)
	// Ballots returns every version of one voter's ballot.
	Ballots(ctx context.Context, number, voter string) ([]Receipt, error)
	// Checkpoints returns the poll's checkpoints, oldest first. There can be one for each minute of voting.
	Checkpoints(ctx context.Context, number string) ([]Checkpoint, error)
	// LastCheckpoints returns the latest checkpoints, newest first.
	LastCheckpoints(ctx context.Context, number string, limit int) ([]Checkpoint, error)
	// Gaps returns the gaps in the ledger, oldest first.
	Gaps(ctx context.Context, number string) ([]Gap, error)
	// Sheets returns the paper ballots in a state, ordered by voter number.
	Sheets(ctx context.Context, number string, state PaperState, after string, limit int) ([]PaperBallot, error)
	PaperCounts(ctx context.Context, number string) (PaperCounts, error)
	// ReceivedPaper weighs the ballots that have come and are not counted yet.
	ReceivedPaper(ctx context.Context, p Poll) (ReceivedPaper, error)
	// WeighUncounted sums the voters who have handed in a ballot, and have none that counts.
	WeighUncounted(ctx context.Context, number string) (UncountedWeight, error)
	Objections(ctx context.Context, number, about string) ([]Objection, error) // oldest first
}

// VoterFilter selects voters.
type VoterFilter struct {
	Building string
	Silent   bool   // only voters without a ballot
	Text     string // part of the address, a name or a unit
	Last     string // the highest voter number; empty: any
}

// Error codes of votes. Each message is written where the error arises.
const (
	CodePoll      = "poll.not_found"
	CodeTerms     = "poll.terms"     // the terms cannot be changed
	CodeRoll      = "poll.roll"      // no roll, frozen, wrong version
	CodeObjection = "poll.objection" // somebody's objection has no answer
	CodeNotOpen   = "poll.not_open"  // voting has not begun
	CodeOver      = "poll.closed"    // voting is over
	CodeEarly     = "poll.early"     // closing before the close
	CodeVoter     = "poll.voter"     // not on the roll
	CodeChoice    = "poll.choice"
	CodeVoted     = "poll.voted"    // a ballot counts that this one cannot replace
	CodeSheet     = "poll.sheet"    // the two readings differ, or the same person twice
	CodeProxy     = "poll.proxy"    // not allowed, or too many
	CodeReceipt   = "poll.receipt"  // no such tracker
	CodeAgain     = "poll.repeated" // the same request with another ballot
	CodeResult    = "poll.result"
	CodeCode      = "poll.code" // a personal code that is not one
	CodeHeld      = "poll.held" // signed entries are missing from the ledger
)

func refuse(kind procedure.Refusal, code, format string, args ...any) error {
	return procedure.Errorf(kind, code, format, args...)
}
