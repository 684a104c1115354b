package elections

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
)

// ReopenBallot drops ballot n's result, has all its sheets entered again, and holds back the later ballots.
func (a *Counts) ReopenBallot(ctx context.Context, number string, n int) error {
	all, err := a.Store.AllBallots(ctx, number)
	if err != nil {
		return err
	}
	return a.Store.ChangeBallot(ctx, number, n, func(b *count.Ballot) error {
		b.Reopen(all[len(all)-1].N)
		return nil
	})
}

// RestoreLaterBallots lets the ballots after n stand again, and returns true, if the recount of n has left its
// outcome as it was.
func (a *Counts) RestoreLaterBallots(ctx context.Context, number string, n int) (stand bool, err error) {
	err = a.Store.ChangeBallot(ctx, number, n, func(b *count.Ballot) error {
		stand = b.RestoreLater()
		return nil
	})
	return stand, err
}

// CorrectBallots applies the case's latest correction to its ballots. All get the right spelling of names. Those that
// are still to be counted get the right number of voters, women, relatives, mobile boxes and closing time too.
func (a *Counts) CorrectBallots(ctx context.Context, number string, figures map[string]int64) error {
	hooks, _, err := a.loadCase(ctx, number)
	if err != nil {
		return err
	}

	before, after, err := a.readLastCorrection(ctx, number)
	if err != nil {
		return err
	}
	correction, err := count.NewCorrection(ctx, hooks, number, before, after, figures)
	if err != nil {
		return err
	}

	all, err := a.Store.AllBallots(ctx, number)
	if err != nil {
		return err
	}

	counting := false // the ballots after one that is being counted again are evaluated again too
	for _, b := range all {
		counting = counting || b.Result == nil
		err := a.Store.ChangeBallot(
			ctx,
			number,
			b.N,
			func(b *count.Ballot) error { return correction.Apply(b, counting) },
		)
		if err != nil {
			return err
		}
	}

	return nil
}

// readLastCorrection returns the forms before and after the latest correction of a case.
func (a *Counts) readLastCorrection(ctx context.Context, number string) (before, after json.RawMessage, err error) {
	events, err := a.Events.Events(ctx, number, 0, 0)
	if err != nil {
		return nil, nil, err
	}
	for _, e := range slices.Backward(events) {
		if e.Type == procedure.CaseCorrected {
			return procedure.FormBefore(events, e.Seq), e.Fields, nil
		}
	}
	return nil, nil, fmt.Errorf("%s has no correction", number)
}
