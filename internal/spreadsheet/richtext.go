package spreadsheet

import (
	"encoding/xml"
	"strings"
)

// richText is the text of an .xlsx cell, together with what remains of it when the struck-through parts are removed.
// A run without its own font takes the cell's, and cells with different fonts can share one text, so the remainder is
// kept for both cases.
type richText struct {
	whole  string
	plain  string // left in a cell whose font is not struck
	struck string // left in a cell whose font is struck
}

// rest returns the part of the text that is not struck through when it stands in a cell of style s.
func (t richText) rest(s style) string {
	if s.struck {
		return t.struck
	}
	return t.plain
}

// runReader reads the content of a shared text (si) or an inline text (is). Readings of characters (rPh)
// are no part of it.
type runReader struct {
	whole, plain, struck []byte
	ownFont, strike      bool // the font flags of the current run
}

// visit adds one XML token to the text that is being read.
func (r *runReader) visit(open []string, token xml.Token) {
	switch t := token.(type) {
	case xml.StartElement:
		switch {
		case isWithin(open, "r", "rPr"):
			r.ownFont = true
		case isWithin(open, "rPr", "strike"):
			r.strike = isSwitchedOn(t)
		}
	case xml.EndElement:
		if isWithin(open, "r") {
			r.ownFont, r.strike = false, false
		}
	case xml.CharData:
		if !isWithin(open, "t") || isWithin(open, "rPh", "t") {
			return
		}
		r.whole = append(r.whole, t...)
		if !r.strike {
			r.plain = append(r.plain, t...)
		}
		if !r.strike && r.ownFont {
			r.struck = append(r.struck, t...)
		}
	}
}

// takeText returns the text read so far, and resets the reader.
func (r *runReader) takeText() richText {
	whole := trimValue(unescape(string(r.whole)))
	left := func(part []byte) string {
		if len(part) == len(r.whole) {
			return whole
		}
		return trimValue(unescape(string(part)))
	}
	text := richText{whole: whole, plain: left(r.plain), struck: left(r.struck)}
	*r = runReader{whole: r.whole[:0], plain: r.plain[:0], struck: r.struck[:0]}
	return text
}

// isSwitchedOn reports whether a boolean element such as <strike/> is on: its val attribute is absent or true.
func isSwitchedOn(t xml.StartElement) bool {
	value := attribute(t, "val")
	return value == "" || isTrue(value)
}

func isTrue(value string) bool { return value == "1" || strings.EqualFold(value, "true") }
