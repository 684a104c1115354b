package store

import (
	"context"
	"errors"

	"gongzhi/internal/platform/seal"
	"gongzhi/store/rolls"
)

// Vault seals what people entrust to us, so that whoever reads the database, or a copy of it, cannot use it.
type Vault struct {
	lock seal.Lock
	keys []seal.Key // the first writes
}

func newVault(ring seal.Ring) *Vault {
	const purpose = "gongzhi notify choices 1"
	v := &Vault{lock: ring.Lock(purpose)}
	for _, k := range ring.Keys {
		v.keys = append(v.keys, k.For(purpose))
	}
	return v
}

// Seal binds the text to its owner: moved to somebody else's row, it cannot be opened.
func (v *Vault) Seal(text, owner string) (string, error) {
	if v == nil {
		return "", errors.New("store: there is no key to seal with")
	}
	return v.lock.SealText(owner, text), nil
}

// Open returns ok = false for what this key has not sealed for this owner.
func (v *Vault) Open(sealed, owner string) (text string, ok bool) {
	if v == nil {
		return "", false
	}
	return v.lock.OpenText(owner, sealed)
}

// Renew encrypts a text again with the newest key, and reports which key it had.
func (v *Vault) Renew(owner, sealed string) (string, seal.Age) { return v.lock.Renew(owner, sealed) }

// Digests stand for a text, one for each key: only with that can another text be tried against it.
func (v *Vault) Digests(text string) (all [][]byte) {
	for _, k := range v.keys {
		all = append(all, k.Digest("digest "+text))
	}
	return all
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
	err := rolls.SealFormer(ctx, s.db, rollsOf(s.personal.withRolls()), s.personal.sealFormer)
	if err != nil {
		return err
	}
	if err := s.sealFormerPrivate(ctx); err != nil {
		return err
	}
	for _, p := range s.personal.hooks() {
		if p.SealPlain == nil {
			continue
		}
		if err := p.SealPlain(ctx); err != nil {
			return err
		}
	}
	return nil
}

// WipeFormer removes from the database's files the plain text that SealWith has replaced. If it fails, the next start tries again.
func (s *Store) WipeFormer(ctx context.Context) error { return rolls.Wipe(ctx, s.db) }
