package peoplestore

import (
	"context"
	"crypto/rand"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// foundingSetting holds the secret with which the first administrator is created in the browser.
const foundingSetting = "founding.secret"

// hasPosts reports whether anybody has ever been appointed. Accounts do not count: single sign-on creates
// them without a post.
func hasPosts(q *gorm.DB) (bool, error) {
	ids, err := db.Column[string](q.Model(&postRow{}).Limit(1), "id", "a post")
	return len(ids) > 0, err
}

// PrepareFounding returns the secret with which the first administrator can be created, and generates it if there is
// none. Every start and every server gets the same one. It returns "" once anybody has been appointed.
func (s *Store) PrepareFounding(ctx context.Context) (string, error) {
	if staffed, err := hasPosts(s.db.Read(ctx)); err != nil || staffed {
		return "", err
	}
	return s.core.InitSetting(ctx, foundingSetting, rand.Text())
}

// FoundingSecret returns the secret that PrepareFounding has generated, or "" if there is none or anybody
// has been appointed.
func (s *Store) FoundingSecret(ctx context.Context) (string, error) {
	if staffed, err := hasPosts(s.db.Read(ctx)); err != nil || staffed {
		return "", err
	}
	secret, _, err := s.core.Reader().Setting(ctx, foundingSetting)
	return secret, err
}

// Found stores the first administrator and the district, and deletes the secret, all or nothing. The caller has
// compared the secret. It returns record.ErrFounded if the secret is gone or anybody has been appointed.
func (s *Store) Found(ctx context.Context, f record.Founding) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := store.TakeSetting(tx, foundingSetting, record.ErrFounded()); err != nil {
			return err
		}

		switch staffed, err := hasPosts(tx); {
		case err != nil:
			return err
		case staffed:
			return record.ErrFounded()
		}

		if f.District != nil {
			if err := s.core.PutUnit(tx, *f.District, true); err != nil {
				return err
			}
			if err := store.PutDistrictSetup(tx, f.District.Code, f.Setup); err != nil {
				return err
			}
		}

		if err := s.createUser(tx, f.User, f.PasswordHash); err != nil {
			return err
		}
		return savePost(tx, f.Post)
	})
}
