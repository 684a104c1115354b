package duties

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/cases/sweep"
	"gongzhi/internal/record"
)

// A sweep is the periodic background pass over open work. This file gives it the duties (to-do items that are not
// workflow tasks) a few districts at a time, so that each sweep stays short.

// dutiesShare is the time after which a sweep begins to read the duties of no further district.
const dutiesShare = 5 * time.Second

// derivingShare is how long a sweep reads the logs of one district's cases that are not cached.
const derivingShare = 3 * time.Second

// NextBatch is All for a sweep. It reads one district after another, and begins with the first that the last
// call has skipped.
func (s Service) NextBatch(ctx context.Context) (batch awaited.DutyBatch, _ error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return batch, err
	}

	filters := splitByDistrict(units)
	districts := slices.Sorted(maps.Keys(filters))
	batch.ByDistrict = map[string][]awaited.Duty{}

	err = sweep.WithPosition(ctx, s.Settings, "duties", func(first string) (next string, failure error) {
		share, cancel := context.WithTimeout(ctx, dutiesShare)
		defer cancel()
		start, _ := slices.BinarySearch(districts, first)

		order := slices.Concat(districts[start:], districts[:start])
		for i, district := range order {
			if i > 0 && share.Err() != nil {
				batch.Skipped = append(batch.Skipped, order[i:]...)
				return district, failure
			}
			limited, budget := casecache.WithBudget(ctx, derivingShare)
			duties, err := s.listAwaitedDuties(limited, filters[district])
			batch.ByDistrict[district] = duties
			if budget.HasPostponed() {
				batch.Skipped = append(batch.Skipped, district)
				err = ctx.Err() // the sweep that finishes the district reports any other error
			}
			failure = errors.Join(failure, err)
		}

		return "", failure
	})

	return batch, err
}

// splitByDistrict returns a filter for each district. The units outside all districts go with the first.
func splitByDistrict(units record.Tree) map[string]awaited.DutyFilter {
	var districts []string
	for _, u := range units {
		if u.District != "" {
			districts = record.AppendOnce(districts, u.District)
		}
	}

	if len(districts) < 2 {
		return map[string]awaited.DutyFilter{"": {}}
	}
	filters := map[string]awaited.DutyFilter{}
	for code, u := range units {
		district := cmp.Or(u.District, slices.Min(districts))
		filters[district] = awaited.DutyFilter{Units: append(filters[district].Units, code)}
	}

	return filters
}
