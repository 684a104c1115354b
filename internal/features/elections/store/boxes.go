package store

import (
	"context"

	"gongzhi/procedure"
)

// LastPoll implements procedure.BallotBoxes.
func (r *Reader) LastPoll(ctx context.Context, number string) (procedure.StationPoll, error) {
	ballots, err := r.ElectionBallots(ctx, number)
	if err != nil || len(ballots) == 0 {
		return procedure.StationPoll{}, err
	}
	b := ballots[len(ballots)-1]
	sheets, err := r.CountSheets(ctx, number, b.N)
	if err != nil {
		return procedure.StationPoll{}, err
	}
	came, err := r.Attendance(ctx, number, b.N)
	return procedure.StationPoll{Ballot: b.N, Day: b.Day, Voters: b.Election.Voters, Counted: b.Result != nil, Boxes: b.Boxes(sheets, came.Stations)}, err
}

// IfVoided implements procedure.BallotBoxes.
func (r *Reader) IfVoided(ctx context.Context, number string, boxes []procedure.BallotBox, takePart bool) (procedure.VoidEffect, error) {
	ballots, err := r.ElectionBallots(ctx, number)
	if err != nil || len(ballots) == 0 {
		return procedure.VoidUnknown, err
	}
	last := len(ballots) - 1
	sheets, err := r.CountSheets(ctx, number, ballots[last].N)
	if err != nil {
		return procedure.VoidUnknown, err
	}
	return ballots[last].IfVoided(ballots[:last], sheets, boxes, takePart), nil
}
