package flow

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
)

// MaxBytes is the size limit of a definition, as a file and as the text in every case's workflow input.
const MaxBytes = 96 << 10

// NameLines gives a name to every line that has none, so that findings and differences can refer to it.
func (d *Definition) NameLines() {
	lines, n := d.Lines(), 0
	for _, l := range lines {
		for l.Name == "" {
			n++
			name := fmt.Sprint("line", n)
			if !slices.ContainsFunc(lines, func(o *Line) bool { return o.Name == name }) {
				l.Name = name
			}
		}
	}
}

// Text returns the definition's JSON as it is stored and pinned in a case. See storedFormat for its format.
func (d *Definition) Text() []byte {
	stored := *d
	if IsReadableFormat(d.Format) {
		stored.Format = d.storedFormat()
	}
	return MustMarshal(stored)
}

// Digest returns the SHA-256 of a definition's text, in hex.
func Digest(text []byte) string {
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:])
}

// MustMarshal returns the JSON of a definition or of a part of it.
func MustMarshal(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // a definition has nothing but texts, numbers and lists
	}
	return text
}

// EqualJSON reports whether a and b have the same JSON. In a definition, an empty optional list thus
// equals a missing one.
func EqualJSON[T any](a, b T) bool { return bytes.Equal(MustMarshal(a), MustMarshal(b)) }
