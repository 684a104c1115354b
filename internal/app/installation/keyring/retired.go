package keyring

import (
	"errors"
	"slices"
	"strings"

	"gongzhi/internal/platform/seal"
)

// Retired is the prefix of the stored fingerprint of a key that programs no longer need and that must not
// encrypt again. For a ballot key, the fingerprint is followed by the key itself, encrypted with the current
// one: see WithRetired.
const Retired = "retired "

// ParseRetired splits a stored value into the fingerprint and the encrypted key, if any, and reports whether it
// is marked retired.
func ParseRetired(kept string) (fingerprint, wrapped string, is bool) {
	rest, is := strings.CutPrefix(kept, Retired)
	fingerprint, wrapped, _ = strings.Cut(rest, " ")
	return fingerprint, wrapped, is
}

// refuseRetired returns an error if the first given fingerprint, whose key would encrypt, is that of a retired key.
func (k Prints) refuseRetired(given []string) error {
	for _, kept := range k {
		if fingerprint, _, is := ParseRetired(kept); is && len(given) > 0 && given[0] == fingerprint {
			return errors.New("写在最前面的密钥已经停用，不能再用来加密。请把现用的密钥写在最前面（key.retired）")
		}
	}
	return nil
}

// WrapPurpose is the purpose of the key that encrypts retired keys.
const WrapPurpose = "gongzhi retired keys 1"

// WithRetired returns copies of the ballot keys and of their fingerprints (publics), extended by each retired key
// in kept that they can decrypt. The database keeps retired keys because receipts and public keys derived from them
// have been handed out.
func WithRetired(keys []seal.Key, publics []string, kept Prints) ([]seal.Key, []string) {
	keys, publics = slices.Clone(keys), slices.Clone(publics)
	for _, one := range slices.Backward(kept) { // a key is wrapped by a later one
		public, wrapped, is := ParseRetired(one)
		if !is || len(keys) == 0 || slices.Contains(publics, public) {
			continue
		}
		key, ok := (seal.Ring{Keys: keys}).Lock(WrapPurpose).OpenText(public, wrapped)
		if ok && len(key) == len(seal.Key{}) {
			keys, publics = append(keys, seal.Key([]byte(key))), append(publics, public)
		}
	}
	return keys, publics
}
