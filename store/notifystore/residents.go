package notifystore

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store"
	"gongzhi/store/db"
)

// A resident's number stays in the private fields of the case, and is erased with them. No message or
// delivery holds it.

// residentMobile returns the mobile number in a case's form, or "" if there is none that can be read.
func (r *Reader) residentMobile(ctx context.Context, number string) (string, error) {
	c, err := r.core.Case(ctx, record.Scope{{Everything: true}}, number)
	if err != nil {
		return "", err
	}

	version, err := r.core.Published(ctx, c.Kind, c.Version)
	if err != nil || version == nil {
		return "", err
	}
	raw, err := r.core.CaseForm(ctx, number)
	if errors.Is(err, store.ErrPrivateLocked) {
		return "", nil
	}
	if err != nil {
		return "", err
	}

	var form map[string]any
	if err := json.Unmarshal(raw, &form); err != nil {
		return "", fmt.Errorf("read the form of %s: %w", number, err)
	}
	typed, _ := form[version.Definition.ResidentPhone()].(string)
	if numbers := record.Mobiles(typed); len(numbers) > 0 {
		return numbers[0], nil
	}

	return "", nil
}

// residentNumber is the mobile number in a case's form (or ""), or the error with which it could not be read.
type residentNumber struct {
	mobile string
	err    error
}

// residentMobiles returns, by case, the mobile number for each message to a resident. Do not call it in a transaction.
func (r *Reader) residentMobiles(ctx context.Context, messages []notify.Message) map[string]residentNumber {
	mobiles := map[string]residentNumber{}
	for _, m := range messages {
		if _, read := mobiles[m.Case]; read || !m.Kind.ForResident() {
			continue
		}

		mobile, err := r.residentMobile(ctx, m.Case)
		if procedure.AsError(err) != nil { // a case that is gone has no number
			err = nil
		}
		mobiles[m.Case] = residentNumber{mobile, err}
	}
	return mobiles
}

// pendingMobiles is residentMobiles for the batch of the outbox after skip messages. It returns nil if SMS is not set
// up.
func (s *Store) pendingMobiles(ctx context.Context, t notify.Tick, skip int) (map[string]residentNumber, error) {
	if !t.IsConfigured(notify.SMS) {
		return nil, nil
	}
	messages, _, err := pendingMessages(s.db.Write(ctx), skip)
	return s.residentMobiles(ctx, messages), err
}

// countResidentText increments the day's count of SMS of kind k to a mobile number, returns the previous count, and
// deletes the counts of earlier days. The outbox must be locked.
func (s *Store) countResidentText(tx *gorm.DB, day, mobile string, k notify.Kind) (earlier int, err error) {
	if err := tx.Exec("DELETE FROM resident_texts WHERE day < ?", day).Error; err != nil {
		return 0, fmt.Errorf("delete the counts of earlier days: %w", err)
	}
	digest := hex.EncodeToString(s.core.Vault().Digests("resident text " + day + " " + mobile + " " + string(k))[0])
	err = tx.Raw(`INSERT INTO resident_texts (day, digest, n) VALUES (?, ?, 1)
		ON CONFLICT (day, digest) DO UPDATE SET n = resident_texts.n + 1 RETURNING n - 1`,
		day, digest).Row().Scan(&earlier)
	return earlier, db.Wrap(err, "count the text message")
}

// addForResident counts and adds m's SMS delivery if the resident has left a number, and marks m as fanned out.
func (s *Store) addForResident(tx *gorm.DB, f *fanOut, m notify.Message) error {
	number := f.mobiles[m.Case]
	if number.err != nil {
		return number.err
	}

	if number.mobile != "" {
		earlier, err := s.countResidentText(tx, f.day, number.mobile, m.Kind)
		if err != nil {
			return err
		}
		if err := f.add(notify.ResidentDelivery(m, earlier, f.tick)); err != nil {
			return err
		}
	}

	f.markFannedOut(m, 1) // no post is vacant
	return nil
}

// fillResidentMobiles sets the Choice of each delivery to a resident: the mobile number from the form, and
// default quiet hours. It fails only if ctx ends, which says nothing about the forms.
func (s *Store) fillResidentMobiles(ctx context.Context, list []notify.Delivery) error {
	mobiles := s.residentMobiles(ctx, db.Map(list, func(d notify.Delivery) notify.Message { return d.Message }))
	for i, d := range list {
		if !d.Kind.ForResident() {
			continue
		}

		number := mobiles[d.Case]
		list[i].Choice = notify.DefaultQuietHours().WithContact(record.Contact{Phone: number.mobile})
		if number.err != nil {
			list[i].Unreadable = "办件中居民的手机号无法读取"
		}
	}
	return ctx.Err()
}
