package rest

import (
	"crypto/sha256"
	"encoding/hex"
)

// SubKey makes the key of a part of a request.
func SubKey(key, part string) string {
	sum := sha256.Sum256([]byte(key + "\n" + part))
	return hex.EncodeToString(sum[:16])
}
