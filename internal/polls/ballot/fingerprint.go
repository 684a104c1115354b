package ballot

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"
)

// Fingerprint returns the hash of a roll (the list of who may vote) that is printed on its public notice. It is the
// hex SHA-256 of the line "gongzhi roll 1" followed by the lines as JSON, one per line, sorted by code. It does not
// depend on the order of the input, and changes with any field.
func Fingerprint(lines []Line) string {
	order := make([]int32, len(lines)) // sort indexes, because a roll may be large
	for i := range order {
		order[i] = int32(i)
	}

	slices.SortFunc(order, func(a, b int32) int {
		if by := strings.Compare(lines[a].Code, lines[b].Code); by != 0 {
			return by
		}
		return bytes.Compare(lineText(lines[a]), lineText(lines[b]))
	})

	hash := sha256.New()
	hash.Write([]byte("gongzhi roll 1\n"))
	encoder := json.NewEncoder(hash)
	for _, i := range order {
		encodeLine(encoder, &lines[i])
	}

	return hex.EncodeToString(hash.Sum(nil))
}

// lineText returns what Fingerprint hashes of a line.
func lineText(l Line) []byte {
	var text bytes.Buffer
	encodeLine(json.NewEncoder(&text), &l)
	return text.Bytes()
}

// encodeLine writes the canonical JSON of a line and a line break.
func encodeLine(to *json.Encoder, l *Line) {
	if l.Owners == nil {
		l = new(*l)
		l.Owners = []Owner{} // nil and empty must hash alike
	}
	if err := to.Encode(l); err != nil {
		panic(err) // a Line has nothing that JSON cannot write
	}
}
