package store

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/store/db"
)

// This file reads the state of each polling station and its ballot box in an election's latest ballot (round of
// voting). Decisions such as declaring a box void are checked against this state.

// LastPoll returns a case's last ballot with the state of each station, or the zero value if there is no ballot.
func (r *Reader) LastPoll(ctx context.Context, number string) (elections.StationPoll, error) {
	ballots, err := r.ElectionBallots(ctx, number)
	if err != nil || len(ballots) == 0 {
		return elections.StationPoll{}, err
	}

	b := ballots[len(ballots)-1]
	sheets, err := r.knownSheets(ctx, number, b)
	if err != nil {
		return elections.StationPoll{}, err
	}

	came, err := r.Attendance(ctx, number, b.N)
	return elections.StationPoll{
		Ballot:  b.N,
		Day:     b.Day,
		Voters:  b.Election.Voters,
		Counted: b.Result != nil,
		Boxes:   b.Boxes(sheets, came.Stations),
	}, err
}

// IfVoided returns how voiding the boxes would affect a case's last ballot. takePart counts their
// voters in the turnout.
func (r *Reader) IfVoided(
	ctx context.Context, number string, boxes []elections.BallotBox, takePart bool,
) (elections.VoidEffect, error) {
	ballots, err := r.ElectionBallots(ctx, number)
	if err != nil || len(ballots) == 0 {
		return elections.VoidUnknown, err
	}
	last := len(ballots) - 1
	sheets, err := r.knownSheets(ctx, number, ballots[last])
	if err != nil {
		return elections.VoidUnknown, err
	}
	return ballots[last].IfVoided(ballots[:last], sheets, boxes, takePart), nil
}

// knownSheets returns the count sheet of each station in ballot b. For a station that is being counted again it returns
// the last sheet whose two entries agreed, unless a repeated poll has discarded the station's ballot papers.
func (r *Reader) knownSheets(ctx context.Context, number string, b count.Ballot) (sheets []count.Sheet, err error) {
	var rows []sheetRow
	if err := r.db.Read(ctx).
		Where("case_number = ? AND n = ?", number, b.N).
		Order("station, round").
		Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the count sheets: %w", err)
	}

	for _, row := range rows {
		s, err := db.Decode[count.Sheet](row.Body)
		if err != nil {
			return nil, err
		}
		repoll := b.LatestDecision(row.Station, elections.Repoll)
		switch at := slices.IndexFunc(sheets, func(o count.Sheet) bool { return o.Station == row.Station }); {
		case row.Round != b.Round && (!s.Agreed() || (repoll.Measure != "" && row.Round <= repoll.Round)):
		case at < 0:
			sheets = append(sheets, s)
		case s.Agreed():
			sheets[at] = s
		}
	}

	return b.AddMixedBoxes(sheets), nil
}
