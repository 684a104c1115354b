package verify

import (
	"bufio"
	"bytes"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
)

// An editor that saves a file often changes its line ends and encoding. Both are restored before the file is
// read. This weakens no check: seal, signatures and digests are verified on the restored text, and only the
// exported text satisfies them.

// sniffBytes is how much of a file is read to detect its encoding: an export has Chinese text early in its first line.
const sniffBytes = 4 << 10

// toUTF8 returns a reader of the file in UTF-8 without a byte order mark, and reports whether that needed a conversion.
func toUTF8(r io.Reader) (io.Reader, bool) {
	in := bufio.NewReader(r)
	start, _ := in.Peek(sniffBytes) // a read error recurs when the file is read
	if mark := []byte("\uFEFF"); bytes.HasPrefix(start, mark) {
		_, _ = in.Discard(len(mark)) // it has just been seen
		return in, true
	}
	if e := detectEncoding(start); e != nil {
		return e.NewDecoder().Reader(in), true
	}
	return in, false
}

// detectEncoding guesses from a text's first bytes whether it is UTF-16 or GB18030. It returns nil for UTF-8.
func detectEncoding(start []byte) encoding.Encoding {
	if bytes.HasPrefix(start, []byte{0xFF, 0xFE}) || bytes.HasPrefix(start, []byte{0xFE, 0xFF}) {
		return unicode.UTF16(unicode.LittleEndian, unicode.ExpectBOM) // the mark says which end comes first
	}

	// Damaged UTF-8 is still UTF-8 for the most part; Chinese in the old encoding hardly ever is.
	sound, broken := 0, 0
	for len(start) > 0 {
		r, n := utf8.DecodeRune(start)
		switch {
		case r == utf8.RuneError && n == 1:
			broken++
		case r >= utf8.RuneSelf:
			sound++
		}
		start = start[n:]
	}

	if broken > sound {
		return simplifiedchinese.GB18030
	}
	return nil
}

// newlineReader converts every line end to "\n". An export has no "\r" of its own: JSON escapes it.
type newlineReader struct {
	r       io.Reader
	after   bool // the last byte was "\r"
	changed bool
}

func (e *newlineReader) Read(p []byte) (int, error) {
	for {
		n, err := e.r.Read(p)
		if !e.after && bytes.IndexByte(p[:n], '\r') < 0 {
			return n, err
		}

		e.changed = true
		kept := 0
		for _, c := range p[:n] {
			if c == '\n' && e.after { // the second half of "\r\n", whose first half has become the line end
				e.after = false
				continue
			}
			if e.after = c == '\r'; e.after {
				c = '\n'
			}
			p[kept] = c
			kept++
		}

		if kept > 0 || err != nil {
			return kept, err
		}
	}
}

// extractNote restores a signed note from a copy that has another encoding, other line ends or surrounding text.
func extractNote(signed string) string {
	text, _ := toUTF8(strings.NewReader(signed))
	b, err := io.ReadAll(&newlineReader{r: text})
	if err != nil {
		return signed // which then has no valid signature
	}
	if found := noteText.Find(b); found != nil {
		b = found
	}
	return strings.TrimSpace(string(b)) + "\n"
}
