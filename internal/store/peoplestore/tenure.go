package peoplestore

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// Confers returns the SQL condition that a row of the table posts entitles its user to act for a task's holder, as
// access.ConfersRights does. unit, role and user are SQL expressions for that holder. The post's term is not checked.
// Inherited posts cover merged units.
func Confers(unit, role, user string) string {
	return "(posts.unit = " + unit + " AND (" + user + " = '' OR posts.user_id = " + user + ") AND (" + carries(role) +
		" OR " + user + " <> '' AND " + role + " = '' AND posts.role NOT IN ('unit.reader', 'district.reader')))"
}

// givenHolder is a table with one row for Confers, made of three arguments.
const givenHolder = "(SELECT CAST(? AS TEXT) AS u, CAST(? AS TEXT) AS r, CAST(? AS TEXT) AS p) AS held"

// StaffSince returns everybody who has held a post in a unit at some time between a moment and today. Units that were
// merged count as one.
func StaffSince(tx *gorm.DB, unit string, since time.Time, today string) ([]record.User, error) {
	var staff []record.User
	scan := func(rows *sql.Rows) error {
		var u record.User
		var post record.Post
		if err := rows.Scan(&u.ID, &u.Name, &post.From, &post.To); err != nil {
			return err
		}
		if post.HeldSince(since, today) &&
			!slices.ContainsFunc(staff, func(o record.User) bool { return o.ID == u.ID }) {
			staff = append(staff, u)
		}
		return nil
	}

	err := db.Each(tx, scan,
		`SELECT users.id, users.name, posts.from_day, posts.to_day FROM posts JOIN users ON users.id = posts.user_id
		WHERE posts.unit IN (SELECT same.code FROM units AS own JOIN units AS same
			ON coalesce(nullif(own.merged_into, ''), own.code) IN (same.code, same.merged_into) WHERE own.code = ?)
		ORDER BY users.id`, []any{unit})
	return staff, db.Wrap(err, "read the staff of a unit")
}

// StaffSinceFiling returns the ids and names of all who have held a post in a unit since a case was filed. An empty
// unit is the one that filed it. A case without events has none.
func (r *Reader) StaffSinceFiling(ctx context.Context, number, unit, today string) ([]record.User, error) {
	var rows []struct {
		Unit      string
		StartedAt int64
	}
	err := r.db.Read(ctx).Table("cases").Select("unit", "started_at").Where("number = ?", number).Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read when the case was filed: %w", err)
	}
	if len(rows) == 0 {
		return nil, nil
	}
	return StaffSince(r.db.Read(ctx), cmp.Or(unit, rows[0].Unit), db.Moment(rows[0].StartedAt), today)
}
