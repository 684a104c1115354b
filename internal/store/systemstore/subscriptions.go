package systemstore

import (
	"context"
	"fmt"
	"net/url"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type subscriptionRow struct {
	ID        string `gorm:"primaryKey"`
	Account   string
	Target    string
	Types     string
	State     string
	Place     int64
	NotBefore int64
	Created   int64
}

func (subscriptionRow) TableName() string { return "subscriptions" }

// subscriptionTarget is the encrypted part of a subscription. The path and the query of a URL are often a secret.
type subscriptionTarget struct {
	URL         string    `json:"url"`
	Secret      string    `json:"secret"`
	Former      string    `json:"former,omitempty"`
	FormerUntil time.Time `json:"former_until,omitzero"`
}

// subscriptionOwner returns the associated data that ties an encrypted target to its subscription.
func subscriptionOwner(id string) string { return "subscription " + id }

// maxSubscriptions is how many subscriptions an account may have.
const maxSubscriptions = 5

// readSubscriptions returns the subscriptions that q selects, oldest first. A URL and secrets that cannot be
// decrypted stay empty.
func (r *Reader) readSubscriptions(q *gorm.DB) ([]record.Subscription, error) {
	return db.List(q.Order("created, id"), "subscriptions",
		func(row subscriptionRow) (_ record.Subscription, err error) {
			var t subscriptionTarget
			if text, ok := r.core.Vault().Open(row.Target, subscriptionOwner(row.ID)); ok {
				t, err = db.Decode[subscriptionTarget](text)
			}
			return record.Subscription{
				ID:          row.ID,
				Account:     row.Account,
				URL:         t.URL,
				Secret:      t.Secret,
				Former:      t.Former,
				FormerUntil: t.FormerUntil,
				Types:       splitWords[procedure.EventType](row.Types),
				State:       record.SubscriptionState(row.State),
				Position:    row.Place,
				NotBefore:   db.Moment(row.NotBefore),
			}, err
		})
}

// Subscriptions returns the subscriptions of an account, or all if account is empty, oldest first.
func (r *Reader) Subscriptions(ctx context.Context, account string) ([]record.Subscription, error) {
	q := r.db.Read(ctx)
	if account != "" {
		q = q.Where("account = ?", account)
	}
	return r.readSubscriptions(q)
}

// Subscription returns an account's subscription with this id, or a not-found error.
func (r *Reader) Subscription(ctx context.Context, account, id string) (record.Subscription, error) {
	return r.readSubscription(r.db.Read(ctx), account, id)
}

func (r *Reader) readSubscription(q *gorm.DB, account, id string) (record.Subscription, error) {
	found, err := r.readSubscriptions(q.Where("account = ? AND id = ?", account, id))
	if err != nil {
		return record.Subscription{}, err
	}
	if len(found) == 0 {
		return record.Subscription{}, db.NotFound("subscription.not_found", "未找到该订阅")
	}
	return found[0], nil
}

func (s *Store) encryptURLAndSecrets(sub record.Subscription) (string, error) {
	text, err := db.Encode(subscriptionTarget{
		URL:         sub.URL,
		Secret:      sub.Secret,
		Former:      sub.Former,
		FormerUntil: sub.FormerUntil,
	})
	if err != nil {
		return "", err
	}
	return s.core.Vault().Seal(text, subscriptionOwner(sub.ID))
}

// CreateSubscription stores and audits a subscription to the events after sub.Position. It refuses a URL that the
// account has already subscribed, and more than maxSubscriptions.
func (s *Store) CreateSubscription(ctx context.Context, sub record.Subscription) error {
	target, err := s.encryptURLAndSecrets(sub)
	if err != nil {
		return err
	}
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		a, err := lockService(tx, sub.Account)
		if err != nil {
			return err
		}

		others, err := s.readSubscriptions(tx.Where("account = ?", sub.Account))
		if err != nil {
			return err
		}
		if len(others) >= maxSubscriptions {
			return db.Conflict("subscription.many", "每个对接系统最多 %d 个订阅，请先删除不再使用的订阅", maxSubscriptions)
		}

		for _, other := range others {
			if other.URL == sub.URL {
				return db.Conflict("subscription.exists", "该地址已订阅。如未保存签名密钥，请更换密钥")
			}
		}

		row := subscriptionRow{
			ID:      sub.ID,
			Account: sub.Account,
			Target:  target,
			Types:   joinWords(sub.Types),
			State:   string(sub.State),
			Place:   sub.Position,
			Created: db.Micros(s.core.EngineTime()),
		}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("create the subscription: %w", err)
		}

		return auditService(tx, a, "新建事件订阅", subscriptionChanges(record.Subscription{}, sub))
	})
}

// withSubscription runs do on a subscription in a transaction, and writes the changes it returns to the audit
// log as action what.
func (s *Store) withSubscription(
	ctx context.Context, account, id, what string, do func(*gorm.DB, record.Subscription) ([]record.AuditChange, error),
) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := store.LockDeclaredClaims(tx); err != nil {
			return err
		}

		a, err := lockService(tx, account)
		if err != nil {
			return err
		}
		sub, err := s.readSubscription(tx, account, id)
		if err != nil {
			return err
		}
		changes, err := do(tx, sub)
		if err != nil {
			return err
		}
		return auditService(tx, a, what, append(store.AppendChange(nil, "订阅", "", receiverHost(sub)), changes...))
	})
}

// ChangeSubscription stores the URL, secrets, types and state that change sets, and audits that as the action what. It
// also ends a pause that the receiver has asked for. It refuses a subscription that it cannot decrypt: another server
// may have the key, and the change would erase the URL and the secrets.
func (s *Store) ChangeSubscription(
	ctx context.Context, account, id, what string, change func(*record.Subscription),
) error {
	return s.withSubscription(ctx, account, id, what,
		func(tx *gorm.DB, old record.Subscription) ([]record.AuditChange, error) {
			if old.URL == "" && old.Secret == "" {
				return nil, db.Conflict("subscription.unreadable",
					"当前服务器无法解密该订阅，未作修改。请运维人员核对各服务器的密钥；如密钥确已丢失，请删除后重新订阅")
			}

			sub := old
			change(&sub)
			target, err := s.encryptURLAndSecrets(sub)
			if err != nil {
				return nil, err
			}

			err = tx.Model(&subscriptionRow{ID: id}).Updates(map[string]any{
				"target":     target,
				"types":      joinWords(sub.Types),
				"state":      string(sub.State),
				"not_before": 0,
			}).Error
			if err != nil {
				return nil, fmt.Errorf("change the subscription: %w", err)
			}

			return subscriptionChanges(old, sub), nil
		})
}

// DeleteSubscription removes a subscription with its queue and its log.
func (s *Store) DeleteSubscription(ctx context.Context, account, id string) error {
	return s.withSubscription(ctx, account, id, "删除事件订阅",
		func(tx *gorm.DB, _ record.Subscription) ([]record.AuditChange, error) {
			// The row is locked first, as in QueuePushes, which then adds nothing.
			err := tx.Model(&subscriptionRow{ID: id}).Update("state", string(record.SubscriptionPaused)).Error
			if err != nil {
				return nil, fmt.Errorf("lock the subscription: %w", err)
			}
			if err := tx.Where("subscription = ?", id).Delete(&pushRow{}).Error; err != nil {
				return nil, fmt.Errorf("delete the pushes: %w", err)
			}
			return nil, db.ErrorOf(tx.Delete(&subscriptionRow{ID: id}), "delete the subscription")
		})
}

// receiverHost returns the host of a subscription, which is all of its URL that the audit log may have.
func receiverHost(sub record.Subscription) string {
	u, err := url.Parse(sub.URL)
	if err != nil {
		return ""
	}
	return u.Host
}

// subscriptionChanges returns the audit log's entries for a changed URL (its host only), event types and state.
func subscriptionChanges(old, sub record.Subscription) []record.AuditChange {
	states := map[record.SubscriptionState]string{
		record.SubscriptionActive: "推送中",
		record.SubscriptionPaused: "已暂停",
		record.SubscriptionGone:   "对方已拒收",
	}

	var changes []record.AuditChange
	if old.URL != sub.URL {
		changes = append(changes, record.AuditChange{
			Name:   "接收地址",
			Before: receiverHost(old),
			After:  receiverHost(sub),
		})
	}

	changes = store.AppendChange(changes, "事件", joinWords(old.Types), joinWords(sub.Types))
	return store.AppendChange(changes, "状态", states[old.State], states[sub.State])
}
