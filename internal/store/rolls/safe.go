package rolls

import (
	"errors"
	"fmt"
	"sync"

	"gorm.io/gorm"

	"gongzhi/internal/platform/seal"
)

// Safe derives the encryption keys of cases and of their rolls (voter lists) from the installation's secrets. It is
// unusable until Unlock is called, because the secrets must first be checked against the opened database.
type Safe struct {
	ring seal.Ring
	ids  sync.Map // caseIDs by the number of a case
}

// caseIDs are the columns of a filing from which its keys follow. They never change.
type caseIDs struct {
	KeyID string
	UID   string `gorm:"column:uid"`
}

const purpose = "gongzhi roll 1 "

var errLocked = errors.New("store: there is no key for the people on rolls")

// Unlock gives the safe the secrets of the installation.
func (s *Safe) Unlock(ring seal.Ring) { s.ring = ring }

// KeyID returns the id of the secret under which new cases are filed, or "" before Unlock.
func (s *Safe) KeyID() string {
	if len(s.ring.Keys) == 0 {
		return ""
	}
	return s.ring.ID(s.ring.Keys[0])
}

// Secret returns the secret under which a case was filed, or the installation's first secret if there is no such case.
func (s *Safe) Secret(tx *gorm.DB, number string) (seal.Key, error) {
	secret, _, err := s.findSecret(tx, number)
	return secret, err
}

// CaseKey derives a case's key from its secret, its random id and scope, an optional label for a part of the case. For
// an older case without a random id it returns the secret itself, with which that case's codes were printed and its
// offers encrypted.
func (s *Safe) CaseKey(tx *gorm.DB, number, scope string) (seal.Key, error) {
	secret, uid, err := s.findSecret(tx, number)
	if err != nil || uid == "" {
		return secret, err
	}
	return secret.For("gongzhi case 1 " + uid + " " + scope), nil
}

// findSecret returns the secret under which a case was filed and the case's random id; for an unknown case, the
// first secret and "".
func (s *Safe) findSecret(tx *gorm.DB, number string) (secret seal.Key, uid string, _ error) {
	if len(s.ring.Keys) == 0 {
		return seal.Key{}, "", errLocked
	}

	cached, known := s.ids.Load(number)
	if !known {
		var filed []caseIDs
		err := tx.Raw("SELECT key_id, uid FROM filings WHERE case_number = ?", number).Scan(&filed).Error
		if err != nil || len(filed) == 0 {
			return s.ring.First, "", err
		}
		cached = filed[0]
		s.ids.Store(number, cached)
	}

	ids := cached.(caseIDs)
	for _, k := range s.ring.Keys {
		if s.ring.ID(k) == ids.KeyID {
			return k, ids.UID, nil
		}
	}

	return seal.Key{}, "", fmt.Errorf("%s was filed under key %s, which this program's GONGZHI_BALLOT_KEY lacks",
		number, ids.KeyID)
}

// Roll returns the cipher for a case's roll. It fails before Unlock, and if the secret under which the case was
// filed is missing.
func (s *Safe) Roll(tx *gorm.DB, number string) (Roll, error) {
	if _, err := s.Secret(tx, number); err != nil {
		return Roll{}, err
	}
	return s.NamedRoll(number), nil
}

// StandaloneRoll returns the cipher for a roll that belongs to no case. It fails before Unlock.
func (s *Safe) StandaloneRoll(name string) (Roll, error) {
	if len(s.ring.Keys) == 0 {
		return Roll{}, errLocked
	}
	return s.NamedRoll(name), nil
}

// NamedRoll returns the cipher for the roll called name, without checking that the safe is unlocked. Each roll has
// its own keys, so that two cannot be matched against each other. A row is encrypted with the secret that was
// current when it was written.
func (s *Safe) NamedRoll(name string) Roll {
	ring := s.ring.For(purpose + name)
	return Roll{number: name, ring: ring, lock: ring.Cipher()}
}

// Lock returns the cipher whose keys are derived for purpose; it does not lock the safe. Unlock must have
// been called before.
func (s *Safe) Lock(purpose string) seal.Lock { return s.ring.Lock(purpose) }
