package store

import (
	"context"
	"fmt"

	"gongzhi/internal/ops"
	"gongzhi/internal/store/db"
)

var _ ops.Votes = (*Reader)(nil)

type pollWithUnitName struct {
	Row      pollRow `gorm:"embedded"`
	UnitName string
}

// OpenVotes returns the open polls with their rules and running totals, for the detector of votes that
// can no longer pass.
func (r *Reader) OpenVotes(ctx context.Context) ([]ops.Vote, error) {
	var rows []pollWithUnitName
	err := r.db.Read(ctx).Table("polls").
		Select(pollColumns + ", coalesce(units.name, '') AS unit_name").
		Joins("LEFT JOIN units ON units.code = polls.unit").
		Where("polls.state = 'open'").
		Order("polls.number").
		Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read open votes: %w", err)
	}

	numbers := db.Map(rows, func(row pollWithUnitName) string { return row.Row.Number })
	sums, err := r.loadSums(ctx, numbers)
	if err != nil {
		return nil, err
	}

	return db.Convert(rows, func(watched pollWithUnitName) (ops.Vote, error) {
		row := watched.Row
		p, err := row.poll()
		v := ops.Vote{
			Case:      row.Number,
			Title:     p.Title,
			Unit:      row.Unit,
			UnitName:  watched.UnitName,
			Hidden:    p.Hidden || p.WithholdAreas,
			Revisable: p.Revisable,
			Web:       row.Web,
			Rule:      p.Rule,
			Totals:    sums[row.Number].totals(p.Options.Counting),
		}
		return v, err
	})
}

const pollColumns = `polls.number, polls.district, polls.unit, polls.terms, polls.prepared, polls.state, polls.roll, polls.frozen,
	polls.opens, polls.closes, polls.extended, polls.heads, polls.area, polls.voters, polls.leaves, polls.ballots,
	polls.web, polls.paper, polls.door, polls.last_at, polls.result, polls.certified, polls.held, polls.gaps,
	polls.anonymous, polls.withhold_areas`
