package store

import (
	"context"
	"errors"
	"strings"

	"gongzhi/internal/platform/seal"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/rolls"
)

// Vault encrypts single values, so that a reader of the database or of a backup cannot use them.
type Vault struct {
	lock seal.Lock
	keys []seal.Key // the first one encrypts

	hasLost bool // see seal.Ring
}

func newVault(ring seal.Ring) *Vault {
	const purpose = "gongzhi notify choices 1"
	return &Vault{lock: ring.Lock(purpose), keys: ring.For(purpose).Keys, hasLost: ring.HasLost}
}

// Seal encrypts a text. owner identifies its row: moved to another row, the value cannot be decrypted.
func (v *Vault) Seal(text, owner string) (string, error) {
	if v == nil {
		return "", errors.New("store: there is no key to seal with")
	}
	return v.lock.SealText(owner, text), nil
}

// Open decrypts what Seal returned. ok is false if the key or the owner differs.
func (v *Vault) Open(sealed, owner string) (text string, ok bool) {
	if v == nil {
		return "", false
	}
	return v.lock.OpenText(owner, sealed)
}

// isLost reports whether only a key that was given up could decrypt a result of Seal. The value is then read as erased,
// but stays stored, since the key may be found again.
func (v *Vault) isLost(sealed, owner string) bool {
	if v == nil || !v.hasLost || !strings.HasPrefix(sealed, encryptedPrefix) {
		return false
	}
	_, ok := v.Open(sealed, owner)
	return !ok
}

// Renew re-encrypts a result of Seal with the newest key. The seal.Age says whether its key was the newest, an
// older or an unknown one.
func (v *Vault) Renew(owner, sealed string) (string, seal.Age) { return v.lock.Renew(owner, sealed) }

// Digests returns a keyed digest of a text for each key, the newest first. Without the key, a guess cannot be
// tested against one.
func (v *Vault) Digests(text string) [][]byte {
	return slicex.Map(v.keys, func(k seal.Key) []byte { return k.Digest("digest " + text) })
}

// EncryptWith sets the installation's secret, from which the keys for personal data are derived, and encrypts rows that
// are still in plain text. Call it before any other use, and after the stores of the features are built.
func (s *Store) EncryptWith(ctx context.Context, secret [32]byte) error {
	return s.EncryptWithRing(ctx, seal.SingleKeyRing(secret))
}

// CaseSecret returns the installation secret under which a case was filed, or the first secret if number is
// empty or unknown.
func (s *Store) CaseSecret(ctx context.Context, number string) (seal.Key, error) {
	return s.safe.Secret(s.db.Read(ctx), number)
}

// CaseKey derives a case's key for its codes, checkpoints and offers. The optional scope gives a separate
// key within the case.
func (s *Store) CaseKey(ctx context.Context, number, scope string) (seal.Key, error) {
	return s.safe.CaseKey(s.db.Read(ctx), number, scope)
}

// Unlock sets the encryption keys. It writes nothing.
func (s *Store) Unlock(ring seal.Ring) {
	s.vault = newVault(ring)
	s.safe.Unlock(ring)
}

// EncryptWithRing unlocks the store with a key ring, and encrypts the rows that earlier releases left in plain text.
func (s *Store) EncryptWithRing(ctx context.Context, ring seal.Ring) error {
	s.Unlock(ring)
	err := rolls.EncryptLegacy(ctx, s.db, rollsOf(s.personal.withRolls()), s.personal.encryptLegacyRoll)
	if err != nil {
		return err
	}
	if err := s.encryptLegacyPrivateFields(ctx); err != nil {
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

// WipePlainText removes from the database's files the plain text that EncryptWith has replaced. If it fails, the next
// start tries again.
func (s *Store) WipePlainText(ctx context.Context) error { return rolls.Wipe(ctx, s.db) }
