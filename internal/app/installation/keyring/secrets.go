package keyring

import (
	"context"
	"encoding/hex"
	"slices"
	"strings"

	"gongzhi/internal/platform/seal"
)

// Secrets are the ballot keys that a program has, the retired ones included. The keys of the stored files and of the
// engine's payloads are derived from them.
type Secrets struct {
	Keys []seal.Key // the first encrypts; all decrypt
	// IsComplete says that every key which the database has used is there. What none of them decrypts is then damaged.
	IsComplete bool
}

// ReadSecrets returns the ballot keys of k, and the retired ones in s that they decrypt. It writes nothing.
func ReadSecrets(ctx context.Context, k Keys, s SettingReader) (Secrets, error) {
	keys, publics, err := ReadBallotKeys(k)
	if err != nil {
		return Secrets{}, err
	}
	kept, err := ReadFingerprints(ctx, s, BallotSetting)
	if err != nil {
		return Secrets{}, err
	}

	keys, publics = WithRetired(keys, publics, kept)
	isMissing := func(one string) bool {
		public, _, _ := ParseRetired(strings.TrimPrefix(one, givenUpPrefix))
		return !slices.Contains(publics, public)
	}
	return Secrets{Keys: keys, IsComplete: !slices.ContainsFunc(kept, isMissing)}, nil
}

// OpenSecrets is ReadSecrets for a program that encrypts: it first checks, creates and registers the keys as OpenRing
// does.
func OpenSecrets(ctx context.Context, k Keys, s Settings) (Secrets, error) {
	if err := Check(ctx, k, s, false); err != nil { // both kinds, before a fingerprint of either is stored
		return Secrets{}, err
	}
	if _, err := OpenRing(ctx, k, s); err != nil {
		return Secrets{}, err
	}
	return ReadSecrets(ctx, k, s)
}

// PayloadKeys returns the comma-separated keys of the engine's payloads: those of the operator, which may be "", and
// then those derived from the secrets. The first encrypts.
func (s Secrets) PayloadKeys(operators string) string {
	var keys []string
	if operators != "" {
		keys = append(keys, operators)
	}
	for _, secret := range s.Keys {
		key := secret.For("gongzhi payloads 1")
		keys = append(keys, hex.EncodeToString(key[:]))
	}
	return strings.Join(keys, ",")
}
