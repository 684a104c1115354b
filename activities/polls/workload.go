package polls

import "context"

// The tasks of the count and of the objections have a deadline only if there is something to decide. This file has the
// activities that tell.

// HasPaperBallots reports whether any paper or door ballot of a poll has been entered, whatever has become of it.
func (a *Activities) HasPaperBallots(ctx context.Context, number string) (bool, error) {
	sheets, err := a.Store.Sheets(ctx, number, "", "", 1)
	return len(sheets) > 0, err
}

// HasResultObjections reports whether any objection to a poll's result has been registered.
func (a *Activities) HasResultObjections(ctx context.Context, number string) (bool, error) {
	objections, err := a.Store.Objections(ctx, number, "result")
	return len(objections) > 0, err
}
