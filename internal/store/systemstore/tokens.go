package systemstore

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type tokenRow struct {
	ID         string `gorm:"primaryKey"`
	Account    string
	Digest     string
	Hint       string
	Issuer     string
	IssuerName string
	Issued     int64
	Expires    int64
	Revoked    int64
	Used       int64
	UsedFrom   string
}

func (tokenRow) TableName() string { return "service_tokens" }

func (r tokenRow) token() (record.ServiceToken, error) {
	t := record.ServiceToken{
		ID:         r.ID,
		Account:    r.Account,
		Digest:     r.Digest,
		Hint:       r.Hint,
		Issuer:     r.Issuer,
		IssuerName: r.IssuerName,
		Issued:     db.Moment(r.Issued),
		Expires:    db.Moment(r.Expires),
		UsedFrom:   r.UsedFrom,
	}

	if r.Revoked != 0 {
		t.Revoked = new(db.Moment(r.Revoked))
	}
	if r.Used != 0 {
		t.Used = new(db.Moment(r.Used))
	}

	return t, nil
}

func readTokens(q *gorm.DB) ([]record.ServiceToken, error) {
	return db.List(q.Order("issued DESC, id"), "tokens", tokenRow.token)
}

// ServiceTokens returns all tokens that an account has had, newest first.
func (r *Reader) ServiceTokens(ctx context.Context, account string) ([]record.ServiceToken, error) {
	return readTokens(r.db.Read(ctx).Where("account = ?", account))
}

// ServiceToken returns the token with this digest, even a revoked or expired one, or nil if there is none.
func (r *Reader) ServiceToken(ctx context.Context, digest string) (*record.ServiceToken, error) {
	found, err := readTokens(r.db.Read(ctx).Where("digest = ?", digest))
	if err != nil || len(found) == 0 {
		return nil, err
	}
	return &found[0], nil
}

// AddServiceToken stores and audits a token. It returns a conflict error if the account already has
// record.MaxTokens valid ones.
func (s *Store) AddServiceToken(ctx context.Context, t record.ServiceToken) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		a, err := lockService(tx, t.Account)
		if err != nil {
			return err
		}

		inUse, err := readTokens(
			tx.Where("account = ? AND revoked = 0 AND expires > ?", t.Account, db.Micros(t.Issued)),
		)
		if err != nil {
			return err
		}
		if len(inUse) >= record.MaxTokens {
			return db.Conflict("token.many", "最多同时持有 %d 个有效令牌，请先吊销不再使用的令牌", record.MaxTokens)
		}

		row := tokenRow{
			ID:         t.ID,
			Account:    t.Account,
			Digest:     t.Digest,
			Hint:       t.Hint,
			Issuer:     t.Issuer,
			IssuerName: t.IssuerName,
			Issued:     db.Micros(t.Issued),
			Expires:    db.Micros(t.Expires),
		}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("store the token: %w", err)
		}

		return auditService(
			tx,
			a,
			"签发令牌",
			store.AppendChange(store.AppendChange(nil, "尾号", "", t.Hint), "有效期至", "",
				calendar.DateOf(t.Expires).String()),
		)
	})
}

// RevokeServiceToken marks an account's token as revoked and audits that. Revoking it again does nothing.
func (s *Store) RevokeServiceToken(ctx context.Context, account, id string, at time.Time) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		a, err := lockService(tx, account)
		if err != nil {
			return err
		}
		found, err := readTokens(tx.Where("account = ? AND id = ?", account, id))
		switch {
		case err != nil:
			return err
		case len(found) == 0:
			return db.NotFound("token.not_found", "未找到该令牌")
		case found[0].Revoked != nil:
			return nil
		}
		if err := tx.Model(&tokenRow{ID: id}).Update("revoked", db.Micros(at)).Error; err != nil {
			return fmt.Errorf("revoke the token: %w", err)
		}
		return auditService(tx, a, "吊销令牌", store.AppendChange(nil, "尾号", found[0].Hint, ""))
	})
}

// NoteTokenUse stores when and from which address a token was last used.
func (s *Store) NoteTokenUse(ctx context.Context, id, from string, at time.Time) error {
	result := s.db.Write(ctx).Model(&tokenRow{ID: id}).Updates(map[string]any{"used": db.Micros(at), "used_from": from})
	return db.ErrorOf(result, "note the use of the token")
}
