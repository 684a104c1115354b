package peoplestore

import (
	"context"

	"gongzhi/internal/store/db"
)

// MarkPrivacyNoticeSeen records the version of the privacy notice that a user was shown, unless a
// later one is recorded.
func (s *Store) MarkPrivacyNoticeSeen(ctx context.Context, user string, version int) error {
	result := s.db.Write(ctx).Exec("UPDATE users SET notice = ? WHERE id = ? AND notice < ?", version, user, version)
	return db.ErrorOf(result, "keep which notice somebody was shown")
}
