package querystore

import (
	"context"
	"database/sql"
	"fmt"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// Audience returns the unit paths and holders through which a user may see at least one of the cases.
func (r *Reader) Audience(ctx context.Context, numbers []string) (*record.Audience, error) {
	a := &record.Audience{Paths: map[string]bool{}, Holders: map[procedure.Holder]bool{}}
	scan := func(rows *sql.Rows) error {
		var path string
		var h procedure.Holder
		err := rows.Scan(&path, &h.Unit, &h.Role, &h.User)
		switch {
		case path != "":
			a.Paths[path] = true
		case h.User != "":
			a.Holders[procedure.Holder{User: h.User}] = true
		default:
			a.Holders[h] = true
		}
		return err
	}

	for part := range db.Pieces(numbers) {
		err := db.Each(r.db.Read(ctx), scan, `SELECT path, '', '', '' FROM case_areas WHERE case_number IN ?
			UNION SELECT '', unit, role, user_id FROM case_holders WHERE case_number IN ?`, []any{part, part})
		if err != nil {
			return nil, fmt.Errorf("read who sees the cases: %w", err)
		}
	}

	return a, nil
}
