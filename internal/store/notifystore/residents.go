package notifystore

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// A resident's number stays in the private fields of the case or on its roll, and is erased with them. No message
// or delivery holds it.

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

// residentNumber says where a message to a resident goes, or has the error with which that could not be read.
type residentNumber struct {
	notify.Reach
	err error
}

// residentKey is the same for all messages to one resident: the case, or the message's source if it is one of many to
// the voters of a case.
func residentKey(m notify.Message) string {
	if m.Reminder != nil {
		return m.Source
	}
	return m.Case
}

// residentMobiles returns, by residentKey, where each message to a resident goes at a case time. Do not call it in a
// transaction.
func (s *Store) residentMobiles(
	ctx context.Context, messages []notify.Message, now time.Time,
) map[string]residentNumber {
	mobiles := map[string]residentNumber{}
	for _, m := range messages {
		if _, read := mobiles[residentKey(m)]; read || !m.Kind.ForResident() {
			continue
		}

		reach, err := s.reachResident(ctx, m, now)
		if procedure.AsError(err) != nil { // a case that is gone has no number
			err = nil
		}
		mobiles[residentKey(m)] = residentNumber{reach, err}
	}
	return mobiles
}

func (s *Store) reachResident(ctx context.Context, m notify.Message, now time.Time) (notify.Reach, error) {
	if m.Reminder != nil {
		return s.core.ReachVoters(ctx, m.Case, m.Reminder.Voters, now)
	}
	mobile, err := s.residentMobile(ctx, m.Case)
	return notify.Reach{Mobile: mobile}, err
}

// pendingMobiles is residentMobiles for the batch of the outbox after skip messages. It returns nil if SMS is not set
// up.
func (s *Store) pendingMobiles(ctx context.Context, t notify.Tick, skip int) (map[string]residentNumber, error) {
	if !t.IsConfigured(notify.SMS) {
		return nil, nil
	}
	messages, _, err := pendingMessages(s.db.Write(ctx), skip)
	return s.residentMobiles(ctx, messages, t.Case), err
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
	number := f.mobiles[residentKey(m)]
	if number.err != nil {
		return number.err
	}

	if number.Mobile != "" {
		earlier, err := s.countResidentText(tx, f.day, number.Mobile, m.Kind)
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

// fillResidentMobiles sets the Choice of each claimed delivery to a resident: the mobile number, and default quiet
// hours. It drops those that are obsolete, and returns the others. A number that cannot be read fails only its
// delivery.
func (s *Store) fillResidentMobiles(
	ctx context.Context, t notify.Tick, claimed []notify.Delivery,
) ([]notify.Delivery, error) {
	messages := db.Map(claimed, func(d notify.Delivery) notify.Message { return d.Message })
	mobiles := s.residentMobiles(ctx, messages, t.Case)

	kept := make([]notify.Delivery, 0, len(claimed))
	var dropped []notify.Result
	for _, d := range claimed {
		if !d.Kind.ForResident() {
			kept = append(kept, d)
			continue
		}

		number := mobiles[residentKey(d.Message)]
		if number.Obsolete != "" {
			dropped = append(dropped, dropUnsent(d, t, number.Obsolete))
			continue
		}

		d.Choice = notify.DefaultQuietHours().WithContact(record.Contact{Phone: number.Mobile})
		if number.err != nil {
			d.Unreadable = "办件中居民的手机号无法读取"
		}
		kept = append(kept, d)
	}

	if len(dropped) == 0 {
		return kept, ctx.Err()
	}
	return kept, s.SettleDeliveries(ctx, claimed[0].Claim, dropped)
}
