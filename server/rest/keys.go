package rest

import (
	"crypto/sha256"
	"encoding/hex"
)

// SubKey derives the idempotency key of one part of a request.
func SubKey(key, part string) string {
	sum := sha256.Sum256([]byte(key + "\n" + part))
	return hex.EncodeToString(sum[:16])
}
