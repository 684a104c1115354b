package store

import (
	"context"
	"fmt"
)

// qualifier returns what tells a user from namesakes in the same district: the unit, or the login if they share it.
// It is empty without a namesake.
func (r *Reader) qualifier(ctx context.Context, user userRow) (string, error) {
	var rows []struct{ Home, UnitName string }
	err := r.db.Read(ctx).Raw(`SELECT users.home, own.name AS unit_name FROM users JOIN units ON units.code = users.home
		JOIN units AS own ON own.code = ? AND own.district = units.district WHERE users.name = ? AND users.id <> ?`,
		user.Home, user.Name, user.ID).Scan(&rows).Error
	if err != nil {
		return "", fmt.Errorf("look for namesakes: %w", err)
	}
	qualifier := ""
	for _, namesake := range rows {
		if namesake.Home == user.Home {
			return user.ID, nil
		}
		qualifier = namesake.UnitName
	}
	return qualifier, nil
}
