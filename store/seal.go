package store

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/seal"
	"gongzhi/store/db"
	"gongzhi/store/rolls"
)

// vault seals what people entrust to us, so that whoever reads the database, or a copy of it, cannot use it.
type vault struct {
	lock seal.Lock
	keys []seal.Key // the first writes
}

func newVault(ring seal.Ring) *vault {
	const purpose = "gongzhi notify choices 1"
	v := &vault{lock: ring.Lock(purpose)}
	for _, k := range ring.Keys {
		v.keys = append(v.keys, k.For(purpose))
	}
	return v
}

// seal binds the text to its owner: moved to somebody else's row, it cannot be opened.
func (v *vault) seal(text, owner string) (string, error) {
	if v == nil {
		return "", errors.New("store: there is no key to seal with")
	}
	return v.lock.SealText(owner, text), nil
}

// open returns ok = false for what this key has not sealed for this owner.
func (v *vault) open(sealed, owner string) (text string, ok bool) {
	if v == nil {
		return "", false
	}
	return v.lock.OpenText(owner, sealed)
}

// digests stand for a text, one for each key: only with that can another text be tried against it.
func (v *vault) digests(text string) (all [][]byte) {
	for _, k := range v.keys {
		all = append(all, k.Digest("digest "+text))
	}
	return all
}

// choiceDoc is a choice as it is stored. What opens a person's robot to others is sealed: its secret, and its address, whose query is
// often all that a robot asks for.
type choiceDoc struct {
	notify.Choice
	Sealed string `json:"sealed,omitempty"`
}

// entrusted is what is sealed of a choice.
type entrusted struct {
	URL     string `json:"url,omitempty"`
	Secret  string `json:"secret,omitempty"`
	Address string `json:"address,omitempty"`
	Phone   string `json:"phone,omitempty"`
}

// sealChoice is the row of a choice, with nothing in it that a reader of the database could use.
func (v *vault) sealChoice(user string, c notify.Choice) (choiceRow, error) {
	doc := choiceDoc{Choice: c}
	if e := (entrusted{c.URL, c.Secret, c.Address, c.Phone}); e != (entrusted{}) {
		text, err := db.Encode(e)
		if err != nil {
			return choiceRow{}, err
		}
		if doc.Sealed, err = v.seal(text, user); err != nil {
			return choiceRow{}, err
		}
		doc.URL, doc.Secret, doc.Address, doc.Phone = "", "", "", ""
	}
	body, err := db.Encode(doc)
	return choiceRow{UserID: user, Body: body}, err
}

// openChoice gives a choice back whole. What the key cannot open is lost: the person has to give it again.
func (v *vault) openChoice(user string, doc choiceDoc) (notify.Choice, error) {
	c := doc.Choice
	if doc.Sealed == "" {
		return c, nil
	}
	text, ok := v.open(doc.Sealed, user)
	if !ok {
		c.Lost = true
		return c, nil
	}
	e, err := db.Decode[entrusted](text)
	c.URL, c.Secret = e.URL, e.Secret
	c.Address, c.Phone = cmp.Or(e.Address, c.Address), cmp.Or(e.Phone, c.Phone) // these were not sealed at first
	return c, err
}

// SealWith sets the installation's secret, from which the keys for personal data are derived, and encrypts rows that are still in plain text.
// Call it before any other use, and after the stores of the features are built.
func (s *Store) SealWith(ctx context.Context, secret [32]byte) error {
	return s.SealWithRing(ctx, seal.Only(secret))
}

// CaseSecret returns the secret under which a case was filed; without a case, the installation's first.
func (s *Store) CaseSecret(ctx context.Context, number string) (seal.Key, error) {
	return s.safe.Secret(s.db.Read(ctx), number)
}

// CaseKey returns the key for the codes, checkpoints and offers of a case: see rolls.Safe.CaseKey. scope may be empty.
func (s *Store) CaseKey(ctx context.Context, number, scope string) (seal.Key, error) {
	return s.safe.CaseKey(s.db.Read(ctx), number, scope)
}

// Unlock sets the encryption keys. It writes nothing.
func (s *Store) Unlock(ring seal.Ring) {
	s.vault = newVault(ring)
	s.safe.Unlock(ring)
}

// SealWithRing is SealWith for an installation that may have rotated its secret.
func (s *Store) SealWithRing(ctx context.Context, ring seal.Ring) error {
	s.Unlock(ring)
	v := s.vault
	err := rolls.SealFormer(ctx, s.db, rollsOf(s.personal.hooks()), s.personal.sealFormer)
	if err != nil {
		return err
	}
	if err := s.sealFormerPrivate(ctx); err != nil {
		return err
	}
	var plain []choiceRow
	err = db.Each(s.db.Write(ctx), func(rows *sql.Rows) error {
		var r choiceRow
		err := rows.Scan(&r.UserID, &r.Body)
		plain = append(plain, r)
		return err
	}, `SELECT user_id, body FROM notify_choices WHERE body LIKE '%"url":%' OR body LIKE '%"secret":%'
		OR body LIKE '%"address":%' OR body LIKE '%"phone":%'`, nil)
	if err != nil {
		return fmt.Errorf("look for what is not sealed: %w", err)
	}
	for _, old := range plain {
		doc, err := db.Decode[choiceDoc](old.Body)
		if err != nil {
			return err
		}
		c, err := v.openChoice(old.UserID, doc)
		if err != nil {
			return err
		}
		if c.Lost { // what else there is stays until the person has given it again
			continue
		}
		row, err := v.sealChoice(old.UserID, c)
		if err != nil {
			return err
		}
		// Not over what the person has saved in the meantime.
		err = s.db.Write(ctx).
			Exec("UPDATE notify_choices SET body = ? WHERE user_id = ? AND body = ?", row.Body, old.UserID, old.Body).Error
		if err != nil {
			return fmt.Errorf("seal what is not sealed: %w", err)
		}
	}
	return nil
}

// WipeFormer removes from the database's files the plain text that SealWith has replaced. If it fails, the next start tries again.
func (s *Store) WipeFormer(ctx context.Context) error { return rolls.Wipe(ctx, s.db) }
