package spreadsheet

import (
	"bufio"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"

	"gongzhi/internal/slicex"
)

// Hard limits of XML and HTML. No real table exceeds them.
const (
	maxDepth   = 32        // the nesting of XML elements
	maxElement = 512 << 10 // bytes from one < to the next: a tag with its attributes and the text after it
)

// visitor gets each token of an XML document with the names of the open elements.
type visitor func(open []string, token xml.Token) error

// walkXML calls visit for each start tag, end tag and text. Of AlternateContent (ECMA-376 part 3) it visits only the
// Fallback's content.
func walkXML(decoder *xml.Decoder, visit visitor) error {
	var open []string
	var unclosed []xml.Name // also the elements that are skipped
	choice := 0             // the depth of the alternative that is being skipped
	for {
		token, err := decoder.RawToken() // Token would also resolve the namespaces, which no visitor reads
		if errors.Is(err, io.EOF) && len(unclosed) > 0 {
			return errShape
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}

		switch t := token.(type) {
		case xml.StartElement:
			unclosed = append(unclosed, t.Name)
			if len(unclosed) > maxDepth {
				return errShape
			}
			if choice == 0 && t.Name.Local == "Choice" {
				choice = len(unclosed)
			}
			if choice == 0 && !isFallbackWrapper(t.Name) {
				open = append(open, t.Name.Local)
				err = visit(open, token)
			}
		case xml.EndElement:
			depth := len(unclosed) - 1
			if depth < 0 || unclosed[depth] != t.Name {
				return errShape
			}
			unclosed = unclosed[:depth]
			if choice == 0 && !isFallbackWrapper(t.Name) {
				err = visit(open, token)
				open = open[:len(open)-1]
			}
			if depth < choice {
				choice = 0
			}
		case xml.CharData:
			if choice == 0 {
				err = visit(open, token)
			}
		}

		if err != nil {
			return err
		}
	}
}

// isFallbackWrapper reports whether an element is AlternateContent or Fallback, whose tags walkXML skips.
func isFallbackWrapper(name xml.Name) bool {
	return name.Local == "AlternateContent" || name.Local == "Fallback"
}

// convertUTF16 converts XML in UTF-16 to UTF-8. Its declaration cannot be read before that.
func convertUTF16(from io.Reader) io.Reader {
	buffered := bufio.NewReader(from)
	head, err := buffered.Peek(2)
	if err != nil && !errors.Is(err, io.EOF) {
		return failingReader{err}
	}
	switch string(head) {
	case "\xff\xfe", "<\x00":
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder().Reader(buffered)
	case "\xfe\xff", "\x00<":
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder().Reader(buffered)
	}
	return buffered
}

type failingReader struct{ err error }

func (r failingReader) Read([]byte) (int, error) { return 0, r.err }

// decodeDeclaredCharset converts from the encoding that an XML declaration names. UTF-16 has been converted already, or
// is declared wrongly.
func decodeDeclaredCharset(label string, from io.Reader) (io.Reader, error) {
	encoding, err := htmlindex.Get(label)
	if err != nil {
		return nil, err
	}
	if name, err := htmlindex.Name(encoding); err == nil && strings.HasPrefix(name, "utf-") {
		return from, nil
	}
	return encoding.NewDecoder().Reader(from), nil
}

// elementLimiter stops at an element of megabytes, for which the parser would allocate far more than it has read.
type elementLimiter struct {
	from io.Reader
	run  int // bytes since the last <, which no attribute may hold
}

func (l *elementLimiter) Read(p []byte) (int, error) {
	n, err := l.from.Read(p)
	if last := bytes.LastIndexByte(p[:n], '<'); last >= 0 {
		l.run = n - last
	} else {
		l.run += n
		if l.run > maxElement {
			return 0, errSize
		}
	}
	return n, err
}

// isWithin reports whether the innermost open elements are names, in that order.
func isWithin(open []string, names ...string) bool {
	return len(open) >= len(names) && slices.Equal(open[len(open)-len(names):], names)
}

func attribute(t xml.StartElement, name string) string {
	return slicex.First(t.Attr, func(a xml.Attr) bool { return a.Name.Local == name }).Value
}

// intAttribute returns the value of a numeric attribute, or 0.
func intAttribute(t xml.StartElement, name string) int {
	text := strings.TrimSpace(attribute(t, name))
	if text == "" {
		return 0
	}
	n, err := strconv.ParseInt(text, 10, 32)
	if err != nil {
		return 0
	}
	return int(n)
}
