package peoplestore

import (
	"context"
	"fmt"
)

// SawNotice records which version of the privacy notice a user was shown at sign-in.
func (s *Store) SawNotice(ctx context.Context, user string, version int) error {
	err := s.db.Write(ctx).Exec("UPDATE users SET notice = ? WHERE id = ? AND notice < ?", version, user, version).Error
	if err != nil {
		return fmt.Errorf("keep which notice somebody was shown: %w", err)
	}
	return nil
}
