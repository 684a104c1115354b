// Package idempotency identifies writes, so that a repeated one is recognised and done only once.
package idempotency

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
)

// Call identifies a write for idempotency.
type Call struct {
	User   string // the caller; empty without a session
	Key    string
	Digest string // the hash of the request
}

// ForKey returns the Call for a write by the program itself. It has no user, and the key also serves as the
// request's digest.
func ForKey(key string) Call { return Call{Key: key, Digest: key} }

// Part returns c with a key derived for one named part of a request that stores several commands.
func (c Call) Part(part string) Call {
	c.Key = SubKey(c.Key, part)
	return c
}

// Digest hashes the parts of a request, so that a key reused for another request is detected.
func Digest(parts ...any) string {
	h := sha256.New()
	for _, p := range parts {
		b, ok := p.([]byte)
		if !ok {
			b = fmt.Append(nil, p)
		}
		fmt.Fprintf(h, "%d:", len(b)) // lengths keep the parts apart
		h.Write(b)
	}
	return hex.EncodeToString(h.Sum(nil))
}

// SubKey derives the idempotency key of one part of a request.
func SubKey(key, part string) string {
	sum := sha256.Sum256([]byte(key + "\n" + part))
	return hex.EncodeToString(sum[:16])
}
