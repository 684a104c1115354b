package auth

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TestCodes are the test vectors of RFC 6238, appendix B, for SHA-1; theirs have eight digits.
func TestCodes(t *testing.T) {
	t.Parallel()
	for at, code := range map[int64]string{
		59:          "94287082",
		1111111109:  "07081804",
		1111111111:  "14050471",
		1234567890:  "89005924",
		2000000000:  "69279037",
		20000000000: "65353130",
	} {
		require.Equal(t, code[2:], codeAt([]byte("12345678901234567890"), at/codeStep), at)
	}

	secret := secretEncoding.EncodeToString([]byte("12345678901234567890"))
	for drift, ok := range map[int64]bool{-60: false, -30: true, 0: true, 30: true, 60: false} {
		_, found := findCodeStep(secret, "050471", time.Unix(1111111111+drift, 0))
		require.Equal(t, ok, found, drift)
	}

	for _, secret := range []string{"", "1", "ä"} {
		_, found := findCodeStep(secret, "050471", time.Unix(1111111111, 0))
		require.False(t, found)
	}
}
