package identity

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
)

// Key is the HMAC key for digests of people. Identity numbers are few enough to enumerate, so an unkeyed digest would
// hide nothing. Each list has its own key, so that two lists cannot be linked by their digests.
type Key [32]byte

// Digest returns 16 bytes of the parts' HMAC-SHA256 in base64url. Parts are length-prefixed, so "1", "23"
// differs from "12", "3".
func (k Key) Digest(parts ...string) string {
	mac := hmac.New(sha256.New, k[:])
	for _, part := range parts {
		mac.Write(binary.BigEndian.AppendUint64(nil, uint64(len(part))))
		mac.Write([]byte(part))
	}
	return base64.RawURLEncoding.EncodeToString(mac.Sum(nil)[:16])
}
