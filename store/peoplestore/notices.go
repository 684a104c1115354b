package peoplestore

import (
	"context"

	"gongzhi/store/db"
)

// MarkPrivacyNoticeSeen records which version of the privacy notice a user was shown at sign-in.
func (s *Store) MarkPrivacyNoticeSeen(ctx context.Context, user string, version int) error {
	result := s.db.Write(ctx).Exec("UPDATE users SET notice = ? WHERE id = ? AND notice < ?", version, user, version)
	return db.ErrorOf(result, "keep which notice somebody was shown")
}
