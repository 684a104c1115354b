package store

import (
	"context"
	"database/sql"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/visibility"
)

// This file reads what record.HeldPosts.FirstTold needs to say who hears of a delay.

// CaseDelay is a delay in a case. Case is zero for a duty that has none.
type CaseDelay struct {
	record.Delay
	Case record.Case
}

// ReadFirstTold returns, for each delay, to whom it is reported first by the posts that are held on a civil day. It
// takes from the case whether the delay is restricted or an emergency.
func ReadFirstTold(tx *gorm.DB, delays []CaseDelay, day string) ([][]procedure.Holder, error) {
	if len(delays) == 0 {
		return nil, nil
	}

	var units []string
	for _, d := range delays {
		units = append(units, d.Superior.Unit)
		for _, h := range d.Holders {
			units = append(units, h.Unit)
		}
	}
	posts, err := readPostsAround(tx, units, day)
	if err != nil {
		return nil, err
	}
	restricted, err := readRestrictedCases(tx, slicex.Map(delays, func(d CaseDelay) string { return d.Case.Number }))
	if err != nil {
		return nil, err
	}

	return slicex.Map(delays, func(d CaseDelay) []procedure.Holder {
		d.IsRestricted = restricted[d.Case.Number]
		d.IsEmergency = d.Case.IsEmergency()
		return posts.FirstTold(d.Delay)
	}), nil
}

// PostsAround returns the posts that enabled accounts hold on a civil day in some units and in their parents.
func (r *Reader) PostsAround(ctx context.Context, units []string, day string) (record.HeldPosts, error) {
	return readPostsAround(r.db.Read(ctx), units, day)
}

func readPostsAround(tx *gorm.DB, units []string, day string) (record.HeldPosts, error) {
	units = slices.Compact(slices.Sorted(slices.Values(units)))

	var posts record.HeldPosts
	scan := func(rows *sql.Rows) error {
		var p record.HeldPost
		err := rows.Scan(&p.User, &p.UserName, &p.Unit, &p.UnitName, &p.Above, &p.Role, &p.RoleName, &p.Custom,
			&p.Office, &p.HeadsOffice, &p.Superior)
		posts = append(posts, p)
		return err
	}
	err := db.Each(db.Fresh(tx), scan, `SELECT users.id, users.name, units.code, units.name, units.parent,
			posts.role, posts.role_name, posts.custom, posts.office, posts.heads_office, posts.superior
		FROM posts JOIN users ON users.id = posts.user_id JOIN units ON units.code = posts.unit
		WHERE posts.unit IN (SELECT code FROM units WHERE code IN ? UNION SELECT parent FROM units WHERE code IN ?)
			AND NOT users.disabled AND posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)
		ORDER BY users.id, posts.unit, posts.role`, []any{units, units, day, day})
	return posts, db.Wrap(err, "read the posts around some units")
}

// restrictedBatch is how many cases one query of readRestrictedCases names.
const restrictedBatch = 500

// readRestrictedCases returns which of some cases are confined, or hidden from a community.
func readRestrictedCases(tx *gorm.DB, numbers []string) (map[string]bool, error) {
	restricted := map[string]bool{}
	scan := func(rows *sql.Rows) error {
		var number string
		err := rows.Scan(&number)
		restricted[number] = true
		return err
	}

	for some := range slices.Chunk(numbers, restrictedBatch) {
		err := db.Each(db.Fresh(tx), scan,
			"SELECT case_number FROM case_holders WHERE case_number IN ? AND unit = '' AND (role = ? OR role LIKE ?)",
			[]any{some, visibility.ConfinedRole, visibility.HiddenFromRole("%")})
		if err != nil {
			return nil, fmt.Errorf("read which cases are restricted: %w", err)
		}
	}
	return restricted, nil
}
