// Package seal encrypts data at rest, in the database and in the blob store. All keys are derived from the
// installation's secret, which is kept outside both, so a copy of them reveals nothing that is encrypted.
package seal

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strings"
)

// Key is the installation's secret, or a key derived from it.
type Key [32]byte

// For derives the key for one purpose with HKDF-SHA256. A purpose includes a version number, so that a later scheme
// gets its own keys.
func (k Key) For(purpose string) Key {
	derived, err := hkdf.Key(sha256.New, k[:], nil, purpose, len(k))
	if err != nil {
		panic(err) // only an invalid length fails
	}
	return Key(derived)
}

// Digest returns the HMAC-SHA256 of a text. Without the key, guesses cannot be tested against it.
func (k Key) Digest(text string) []byte {
	mac := hmac.New(sha256.New, k[:])
	_, _ = mac.Write([]byte(text)) // never fails
	return mac.Sum(nil)
}

// Lock encrypts and decrypts with AES-256-GCM. Nonces are random, so one key must not encrypt more than a few
// billion messages.
type Lock struct {
	aead   cipher.AEAD
	others []cipher.AEAD // older keys, which only decrypt: see Ring
}

// Lock returns the cipher of the key.
func (k Key) Lock() Lock {
	block, err := aes.NewCipher(k[:])
	if err != nil {
		panic(err) // only an invalid key length fails
	}
	aead, err := cipher.NewGCM(block)
	if err != nil {
		panic(err) // it cannot fail for AES
	}
	return Lock{aead: aead}
}

// Seal encrypts content. owner is the associated data: a ciphertext copied to another owner's row does not decrypt.
func (l Lock) Seal(owner string, content []byte) []byte {
	nonce := make([]byte, l.aead.NonceSize(), l.aead.NonceSize()+len(content)+l.aead.Overhead())
	_, _ = rand.Read(nonce) // never fails
	return l.aead.Seal(nonce, nonce, content, []byte(owner))
}

// Open decrypts the output of Seal. It returns false if the key or the owner differs, or the ciphertext was altered.
func (l Lock) Open(owner string, sealed []byte) ([]byte, bool) { return l.open(nil, owner, sealed) }

// open is Open, but appends the plaintext to buf. It tries the current key and then the older ones.
func (l Lock) open(buf []byte, owner string, sealed []byte) ([]byte, bool) {
	n := l.aead.NonceSize()
	if len(sealed) < n {
		return nil, false
	}
	content, err := l.aead.Open(buf, sealed[:n], sealed[n:], []byte(owner))
	for i := 0; err != nil && i < len(l.others); i++ {
		content, err = l.others[i].Open(buf, sealed[:n], sealed[n:], []byte(owner))
	}
	return content, err == nil
}

// SealSame encrypts a short text deterministically, so that rows can be looked up by it. A reader sees which texts
// are equal. Decrypt it with the key's Lock and an empty owner.
func (k Key) SealSame(text string) string {
	nonce := k.Digest("nonce " + text)[:12]
	return versionPrefix + base64.RawStdEncoding.EncodeToString(k.Lock().aead.Seal(nonce, nonce, []byte(text), nil))
}

// versionPrefix is the prefix of every encrypted text. It names the version of the scheme.
const versionPrefix = "v1."

// SealText is Seal for a text column: the result is base64 with a version prefix.
func (l Lock) SealText(owner, text string) string { return l.SealColumn(owner, []byte(text)) }

// SealColumn is SealText for a byte slice.
func (l Lock) SealColumn(owner string, content []byte) string {
	var buf [512]byte // most values fit, which avoids an allocation
	return string(base64.RawStdEncoding.AppendEncode(append(buf[:0], versionPrefix...), l.Seal(owner, content)))
}

// OpenText decrypts the output of SealText.
func (l Lock) OpenText(owner, sealed string) (string, bool) {
	text, ok := l.OpenColumn(new([]byte), owner, sealed)
	return string(text), ok
}

// OpenColumn is OpenText with a reusable buffer, for bulk reads. The result aliases buf and is valid
// until its next use.
func (l Lock) OpenColumn(buf *[]byte, owner, sealed string) ([]byte, bool) {
	body, marked := strings.CutPrefix(sealed, versionPrefix)
	*buf = append(slices.Grow((*buf)[:0], 2*len(body)), body...)
	raw, err := base64.RawStdEncoding.AppendDecode((*buf)[len(body):], *buf)
	if !marked || err != nil {
		return nil, false
	}
	return l.open((*buf)[:0], owner, raw) // over the text, which is longer than the content
}
