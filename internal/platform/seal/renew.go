package seal

import "strings"

// Age says which key of a ring a stored value is under.
type Age int

// The ages.
const (
	Current    Age = iota // the key that writes; also what is not encrypted
	Former                // another key of the ring
	Unreadable            // none of them
)

// Renew returns an output of SealText encrypted with the current key, and which key it was under. A value that is not under a
// former key is returned unchanged.
func (l Lock) Renew(owner, sealed string) (string, Age) {
	if _, current := (Lock{aead: l.aead}).OpenText(owner, sealed); current || !strings.HasPrefix(sealed, versionPrefix) {
		return sealed, Current
	}
	text, ok := l.OpenText(owner, sealed)
	if !ok {
		return sealed, Unreadable
	}
	return l.SealText(owner, text), Former
}
