package ballot

import (
	"context"
	"iter"
	"sync"
)

// Freeze groups the lines of a roll version into voters, and stores them with the digests of their codes.
func Freeze(ctx context.Context, s Store, secrets Secrets, p Poll, v RollVersion) error {
	secret, err := secrets.Of(ctx, p.Number)
	if err != nil {
		return err
	}

	codeSecret, err := secrets.OfRoll(ctx, p.Number, v.Fingerprint)
	if err != nil {
		return err
	}

	return s.FreezeRoll(ctx, p.Number, v.Version, codeSecret.Codes(p.Number, v.Voters),
		func(yield func(Voter, error) bool) {
			roll, lines, err := groupLinesIntoHeads(iterateRollLines(ctx, s, p.Number, v.Version),
				v.Lines, p.Options)
			if err != nil {
				yield(Voter{}, err)
				return
			}
			iterateVoters(p.Number, lines, roll, secret)(yield)
		})
}

// iterateRollLines yields the lines of a version of the roll; 0 is the newest. It reads the next page
// while one is consumed.
func iterateRollLines(ctx context.Context, r Reader, number string, version int) iter.Seq2[Line, error] {
	return func(yield func(Line, error) bool) {
		var reading sync.WaitGroup
		defer reading.Wait()

		next, err := r.RollLines(ctx, number, version, "", pageSize)
		for ; err == nil && len(next) > 0; reading.Wait() {
			part := next
			next = nil
			if len(part) == pageSize {
				reading.Go(func() { next, err = r.RollLines(ctx, number, version, part[pageSize-1].Code, pageSize) })
			}
			for _, l := range part {
				if !yield(l, nil) {
					return
				}
			}
		}

		if err != nil {
			yield(Line{}, err)
		}
	}
}
