// Package seal is how the house seals what lies in the database and among the files. All keys come from the secret of the installation,
// which lies outside of both: whoever reads a copy of them learns nothing of what is sealed.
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

// Key is the secret of the installation, or what is derived from it.
type Key [32]byte

// For derives the key for one purpose. The purpose has a number, so that a later way of sealing has keys of its own.
func (k Key) For(purpose string) Key {
	derived, err := hkdf.Key(sha256.New, k[:], nil, purpose, len(k))
	if err != nil {
		panic(err) // only of a length that is none
	}
	return Key(derived)
}

// Digest stands for a text: only with the key can another text be tried against it.
func (k Key) Digest(text string) []byte {
	mac := hmac.New(sha256.New, k[:])
	_, _ = mac.Write([]byte(text)) // never fails
	return mac.Sum(nil)
}

// Lock seals and opens with one key, by AES-256-GCM. The nonces are random: one key is for no more than some thousand million contents.
type Lock struct {
	aead   cipher.AEAD
	others []cipher.AEAD // they only open: see Ring
}

// Lock is the one of the key.
func (k Key) Lock() Lock {
	block, err := aes.NewCipher(k[:])
	if err != nil {
		panic(err) // only of a length that is none
	}
	aead, err := cipher.NewGCM(block)
	if err != nil {
		panic(err) // only of another cipher
	}
	return Lock{aead: aead}
}

// Seal binds a content to whose it is: moved to somebody else's row, it cannot be opened.
func (l Lock) Seal(whose string, content []byte) []byte {
	nonce := make([]byte, l.aead.NonceSize(), l.aead.NonceSize()+len(content)+l.aead.Overhead())
	_, _ = rand.Read(nonce) // never fails
	return l.aead.Seal(nonce, nonce, content, []byte(whose))
}

// Open gives false for what this key has not sealed for this owner.
func (l Lock) Open(whose string, sealed []byte) ([]byte, bool) { return l.open(nil, whose, sealed) }

func (l Lock) open(room []byte, whose string, sealed []byte) ([]byte, bool) {
	n := l.aead.NonceSize()
	if len(sealed) < n {
		return nil, false
	}
	content, err := l.aead.Open(room, sealed[:n], sealed[n:], []byte(whose))
	for i := 0; err != nil && i < len(l.others); i++ {
		content, err = l.others[i].Open(room, sealed[:n], sealed[n:], []byte(whose))
	}
	return content, err == nil
}

// SealSame seals a short text so that the same one is the same each time: rows can be found by it, and whoever reads them sees which are the
// same. Open it with the lock of the key, for nobody in particular.
func (k Key) SealSame(text string) string {
	nonce := k.Digest("nonce " + text)[:12]
	return mark + base64.RawStdEncoding.EncodeToString(k.Lock().aead.Seal(nonce, nonce, []byte(text), nil))
}

// mark begins every sealed text, and names the way of sealing.
const mark = "v1."

// SealText is Seal for a column of text.
func (l Lock) SealText(whose, text string) string { return l.SealColumn(whose, []byte(text)) }

// SealColumn is SealText of bytes.
func (l Lock) SealColumn(whose string, content []byte) string {
	var room [512]byte // most contents fit, and leave no garbage
	return string(base64.RawStdEncoding.AppendEncode(append(room[:0], mark...), l.Seal(whose, content)))
}

// OpenText opens what SealText gives.
func (l Lock) OpenText(whose, sealed string) (string, bool) {
	text, ok := l.OpenColumn(new([]byte), whose, sealed)
	return string(text), ok
}

// OpenColumn is OpenText for whoever opens many. What it gives lies in room, until that is used again.
func (l Lock) OpenColumn(room *[]byte, whose, sealed string) ([]byte, bool) {
	body, marked := strings.CutPrefix(sealed, mark)
	*room = append(slices.Grow((*room)[:0], 2*len(body)), body...)
	raw, err := base64.RawStdEncoding.AppendDecode((*room)[len(body):], *room)
	if !marked || err != nil {
		return nil, false
	}
	return l.open((*room)[:0], whose, raw) // over the text, which is longer than the content
}
