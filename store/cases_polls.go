package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/record"
)

// PollPage lists the votes whose cases the scope sees, with their running sums and their cases.
func (r *Reader) PollPage(ctx context.Context, s record.Scope, f ballot.PollFilter) (record.Page[ballot.Listed], error) {
	page, err := r.ListPolls(ctx, f, func(q *gorm.DB) *gorm.DB { return filterPolls(within(q, s, pollsTable, "number"), f) })
	if err != nil {
		return page, err
	}
	numbers := make([]string, len(page.Items))
	for i, p := range page.Items {
		numbers[i] = p.Number
	}
	cases, err := r.casesOf(ctx, numbers)
	for i, number := range numbers {
		page.Items[i].Case = cases[number]
	}
	return page, err
}

const pollsTable = "polls"

// filterPolls chooses votes by what their cases say.
func filterPolls(q *gorm.DB, f ballot.PollFilter) *gorm.DB {
	if f.Unit != "" {
		q = q.Where("unit IN (?)", below(q, f.Unit))
	}
	if f.Text != "" { // the title of the case names estate and matter
		named := fresh(q).Table(casesTable).Select("number").Where(containing(fresh(q), "search", f.Text).Or("unit IN (?)", unitsNamed(q, f.Text)))
		q = q.Where("number IN (?)", named)
	}
	return q
}

// casesOf reads cases by their numbers.
func (r *Reader) casesOf(ctx context.Context, numbers []string) (map[string]record.Case, error) {
	if len(numbers) == 0 {
		return nil, nil
	}
	var rows []caseRow
	if err := r.db.Read(ctx).Where("number IN ?", numbers).Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the cases of polls: %w", err)
	}
	list, err := r.caseList(ctx, rows)
	cases := make(map[string]record.Case, len(list))
	for _, c := range list {
		cases[c.Number] = c
	}
	return cases, err
}
