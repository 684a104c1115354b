package liststore

import (
	"context"
	"errors"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// UnlistedCases returns the open cases whose admitted work has left the district's list without their doing, and has
// not expired by today. They are in the order of their numbers. The error names the damaged cases, and the others
// are returned with it.
func (r *Reader) UnlistedCases(ctx context.Context, today calendar.Date) ([]record.Case, error) {
	admitted, unread := r.readAdmittedItems(ctx)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	var numbers []string
	for _, district := range slices.Sorted(maps.Keys(admitted)) {
		owner, err := r.ListOwner(ctx, district)
		if err != nil {
			return nil, err
		}
		list, err := r.List(ctx, owner, "")
		if err != nil {
			return nil, err
		}

		for number, own := range admitted[district] {
			hasExpired := own.ValidUntil != "" && own.ValidUntil < today.String()
			if !hasExpired && !isListed(own, list.Items) {
				numbers = append(numbers, number)
			}
		}
	}
	if len(numbers) == 0 {
		return nil, unread
	}

	q := r.db.Read(ctx).Table(projection.CasesTable).Where("open = TRUE AND number IN ?", numbers).Order("number")
	found, err := projection.ListOfCases[record.Case](q.Select("number AS case_number, body"), "the unlisted cases")
	return found, errors.Join(unread, err)
}

// isListed reports whether the item that a case has added is among items. A revision of an earlier release has stored a
// changed item without its case, so the number counts too.
func isListed(own procedure.ListItem, items []procedure.ListItem) bool {
	return slices.ContainsFunc(items, func(item procedure.ListItem) bool {
		return item.Case == own.Case || (item.Case == "" && item.No == own.No)
	})
}

// readAdmittedItems returns the items that open cases have put on a list and have not removed themselves, by district
// and case. A case with a damaged row is left out and named, because that row may have removed its item.
func (r *Reader) readAdmittedItems(ctx context.Context) (map[string]map[string]procedure.ListItem, error) {
	q := r.db.Read(ctx).
		Where("EXISTS (SELECT 1 FROM cases WHERE cases.number = case_number AND cases.open = TRUE)").
		Order("year, n")
	rows, err := db.List(
		q,
		"the lists of open cases",
		func(row projection.ListRow) (projection.ListRow, error) { return row, nil },
	)
	if err != nil {
		return nil, err
	}

	admitted := map[string]map[string]procedure.ListItem{}
	var unreadable each.Error
	var damaged []string
	for _, row := range rows {
		changes, err := db.Decode[[]procedure.ListChange](row.Changes)
		if err != nil {
			unreadable.Add("办件 "+row.CaseNumber, projection.DamagedBy(row.CaseNumber, err))
			damaged = append(damaged, row.CaseNumber)
			continue
		}
		if admitted[row.District] == nil {
			admitted[row.District] = map[string]procedure.ListItem{}
		}

		for _, change := range changes {
			if change.Item.Case != row.CaseNumber {
				continue
			}
			for _, items := range admitted { // a street that has joined a district has changed its list
				delete(items, row.CaseNumber)
			}
			if change.Op != "remove" {
				admitted[row.District][row.CaseNumber] = change.Item
			}
		}
	}

	for _, items := range admitted {
		for _, number := range damaged {
			delete(items, number)
		}
	}
	return admitted, unreadable.OrNil()
}
