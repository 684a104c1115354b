package auth

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha1"
	"crypto/subtle"
	"encoding/base32"
	"encoding/binary"
	"fmt"
	"net/url"
	"strings"
	"time"
)

// The second factor (动态口令) is TOTP (RFC 6238) with the defaults of authenticator apps: SHA-1, six digits, 30-second
// steps. The clock may be one step off.
const (
	codeStep   = 30 // seconds
	codeDrift  = 1  // steps
	secretSize = 20 // bytes, as RFC 4226 recommends
)

var secretEncoding = base32.StdEncoding.WithPadding(base32.NoPadding)

// newSecret returns a random TOTP secret in base32.
func newSecret() string {
	b := make([]byte, secretSize)
	_, _ = rand.Read(b) // never fails
	return secretEncoding.EncodeToString(b)
}

// codeAt returns the TOTP code of a time step.
func codeAt(secret []byte, step int64) string {
	mac := hmac.New(sha1.New, secret)
	_, _ = mac.Write(binary.BigEndian.AppendUint64(nil, uint64(step))) // never fails
	sum := mac.Sum(nil)
	at := sum[len(sum)-1] & 0xf
	return fmt.Sprintf("%06d", binary.BigEndian.Uint32(sum[at:])&0x7fffffff%1_000_000)
}

// findCodeStep returns the time step near now for which a TOTP code is valid.
func findCodeStep(secret, code string, now time.Time) (step int64, ok bool) {
	key, err := secretEncoding.DecodeString(secret)
	if err != nil || secret == "" {
		return 0, false
	}
	this := now.Unix() / codeStep
	for step := this - codeDrift; step <= this+codeDrift; step++ {
		if subtle.ConstantTimeCompare([]byte(codeAt(key, step)), []byte(code)) == 1 {
			return step, true
		}
	}
	return 0, false
}

// secretURL returns the otpauth URL for an authenticator's QR code.
func secretURL(login, secret string) string {
	issuer := "共治"
	return "otpauth://totp/" + url.PathEscape(issuer+":"+login) + "?" +
		strings.ReplaceAll(url.Values{"secret": {secret}, "issuer": {issuer}}.Encode(), "+", "%20")
}

// A recovery code replaces a TOTP code once.
const (
	recoveryCodeCount = 10
	recoverySize      = 10 // letters of five bits
)

func newRecoveryCodes() []string {
	codes := make([]string, recoveryCodeCount)
	for i := range codes {
		codes[i] = rand.Text()[:recoverySize]
	}
	return codes
}

// normaliseCode removes spaces and hyphens from a typed code and converts it to upper case.
func normaliseCode(code string) string {
	return strings.ToUpper(strings.NewReplacer(" ", "", "-", "").Replace(code))
}
