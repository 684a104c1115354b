package store

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/elections/electorate"
)

// StruckSince returns the voters who were on the roll in the given version or a later one, but are not on the newest.
// They are in the order of their removal, each with the reason given for the version that last removed the voter.
func (r *Reader) StruckSince(ctx context.Context, number string, version int) ([]electorate.Struck, error) {
	var rows []voterRow
	err := r.db.Read(ctx).
		Where("case_number = ? AND (until = 0 OR until > ?)", number, version).
		Order("until, no").
		Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the versions of a voters' roll: %w", err)
	}

	versions, err := r.ElectorateVersions(ctx, number)
	if err != nil {
		return nil, err
	}
	people, err := r.rolls.Roll(r.db.Read(ctx), number)
	if err != nil {
		return nil, err
	}

	heldUntil := map[string]int{} // the Until of each number's last holder
	for _, row := range rows {
		if until, isKnown := heldUntil[row.No]; !isKnown || until != 0 {
			heldUntil[row.No] = row.Until
		}
	}

	var all []electorate.Struck
	for _, row := range findMissingPeople(rows) {
		voter, err := row.decrypt(people)
		if err != nil {
			return nil, err
		}
		v := versions[slices.IndexFunc(versions, func(v electorate.Edition) bool { return v.Version == row.Until })]
		all = append(all, electorate.Struck{
			Elector:        voter,
			Key:            fmt.Sprintf("%d-%s", row.Until, row.No),
			Why:            v.Why,
			By:             v.By,
			At:             v.At,
			IsNumberReused: heldUntil[row.No] != row.Until,
		})
	}

	return all, nil
}

// findMissingPeople returns the last row of each person who has no current one. rows are sorted by Until, so the
// current ones come first.
func findMissingPeople(rows []voterRow) (missing []voterRow) {
	seen := map[string][]electorate.Prints{} // keyed by each of the two digests
	isNew := func(row voterRow) bool {
		p := electorate.Prints{Number: row.Number, Shown: row.Shown}
		known := slices.ContainsFunc(seen[p.Shown], p.Same) || (p.Number != "" && len(seen[p.Number]) > 0)
		seen[p.Shown], seen[p.Number] = append(seen[p.Shown], p), append(seen[p.Number], p)
		return !known
	}

	for ; len(rows) > 0 && rows[0].Until == 0; rows = rows[1:] {
		isNew(rows[0])
	}
	for _, row := range slices.Backward(rows) {
		if isNew(row) {
			missing = append(missing, row)
		}
	}

	slices.Reverse(missing)
	return missing
}

// RestoreVoters stores and returns a new version of a roll with people who were struck off it, even if the roll is
// settled. They keep their numbers where those are free.
func (w *Writer) RestoreVoters(
	ctx context.Context, number string, back []electorate.Elector, v electorate.Edition,
) (electorate.Edition, error) {
	err := w.changeRoll(ctx, number, func(tx *gorm.DB, row *rollRow) error {
		v.Version = row.Version + 1
		return w.appendVoters(tx, row, slices.Clone(back), &v)
	})
	return v, err
}
