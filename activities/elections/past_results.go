package elections

import (
	"context"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// When a case is rebuilt without its Temporal history (docs/recovery.md), the result of an activity may not have been
// stored. This file lists the possible results for the rebuild to try.

// PastCountResults lists what CountBallot may have returned in a past call, the likeliest first. It writes nothing.
func PastCountResults(ctx context.Context, a Counts, call record.PastCall) ([]any, error) {
	o := call.Args[0].(count.Opening)
	a.Store = readOnlyStore{a.Store}
	ballots, err := a.Store.ElectionBallots(ctx, o.Number)
	if err != nil {
		return nil, err
	}

	var j count.Judged
	at := slices.IndexFunc(ballots, func(b count.Ballot) bool { return b.N == o.N })
	if at >= 0 && ballots[at].Result != nil {
		if j, err = a.CountBallot(ctx, o); err != nil {
			return nil, err
		}
		short := j.TooFewCandidates
		j.Counted, j.Why = ballots[at].Counted(), ""
		j.TooFewCandidates = j.TooFewCandidates || short
	}

	// A result that was published, or that a later count has replaced, is taken from the record.
	ofBallot := func(counted procedure.Counted) bool { return counted.Ballot == o.N }
	earlier := slices.Clone(call.Before)
	slices.Reverse(earlier)
	published := record.FirstPayload(call.After, procedure.BallotCounted, ofBallot)
	j.Changed = o.Revised && len(call.After) > 0 && call.After[0].Type == procedure.BallotCounted
	if o.Revised && !j.Changed && published != nil {
		published = record.FirstPayload(earlier, procedure.BallotCounted, ofBallot)
	}
	if published != nil {
		j.Counted = *published
	}

	vetted := j
	short := j
	failed := count.Judged{Why: call.Subject()}
	vetted.Unvetted, short.TooFewCandidates = 1-min(j.Unvetted, 1), !j.TooFewCandidates
	return []any{j, failed, vetted, short}, nil
}

// readOnlyStore is a Store that drops the writes of a count.
type readOnlyStore struct{ count.Store }

func (readOnlyStore) SettleBallot(context.Context, string, int, *count.Result) error { return nil }
func (readOnlyStore) ReopenSheets(context.Context, string, int, int) error           { return nil }

// PastMemberCounts lists what a past CountMembers call may have returned: today's count, no members, or
// a full committee.
func PastMemberCounts(ctx context.Context, a *Counts, call record.PastCall) ([]any, error) {
	const fullCommittee = 9
	today, err := a.CountMembers(ctx, call.Args[0].(string))
	return []any{today, elections.Remaining{Known: true}, elections.Remaining{Known: true, Members: fullCommittee}}, err
}
