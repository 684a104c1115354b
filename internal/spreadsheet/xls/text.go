package xls

import "unicode/utf16"

// Text is the text of a cell. Cells with different fonts share one Text, so what is struck through depends on the
// cell's Format: the cell's font holds up to the first run.
type Text struct {
	First string // the characters before the first run
	Runs  []Run
}

// Run is a part of a text with a font of its own.
type Run struct {
	Text string
	Font Font
}

// The flags of a string ([MS-XLS] 2.5.293, XLUnicodeRichExtendedString).
const (
	hasWideCharacters = 0x01
	hasPhonetics      = 0x04
	hasRuns           = 0x08
)

// readCharacters reads count UTF-16 units, which are stored in one byte each unless flags say otherwise. Where they go
// on in a Continue record, that begins with new flags.
func (r *record) readCharacters(count, flags int) []uint16 {
	units := make([]uint16, 0, min(count, len(r.part)))
	for len(units) < count && !r.isShort {
		switch {
		case len(r.part) == 0:
			flags = r.readByte()
		case flags&hasWideCharacters != 0:
			units = append(units, uint16(r.readUint16()))
		default:
			units = append(units, uint16(r.readByte()))
		}
	}
	return units
}

// readString reads the flags and the characters of a plain string whose length has been read.
func (r *record) readString(count int) string {
	if count == 0 { // some programs omit the flags of an empty string
		return ""
	}
	return decode(r.readCharacters(count, r.readByte()))
}

func decode(units []uint16) string { return string(utf16.Decode(units)) }

// readSharedText reads one entry of the table of shared strings.
func (b *Book) readSharedText(r *record) Text {
	count, flags := r.readUint16(), r.readByte()
	runs, phonetics := 0, uint32(0)
	if flags&hasRuns != 0 {
		runs = r.readUint16()
	}
	if flags&hasPhonetics != 0 {
		phonetics = r.readUint32()
	}
	text := b.readRuns(r, r.readCharacters(count, flags), runs)
	r.skip(phonetics)
	return text
}

// readRuns reads count formatting runs ([MS-XLS] 2.5.132), and divides the characters by them.
func (b *Book) readRuns(r *record, units []uint16, count int) Text {
	var text Text
	start, current := 0, &text.First
	for ; count > 0 && !r.isShort; count-- {
		at, font := r.readUint16(), b.font(r.readUint16())
		if at < start || at >= len(units) {
			continue
		}
		*current = decode(units[start:at])
		text.Runs = append(text.Runs, Run{Font: font})
		start, current = at, &text.Runs[len(text.Runs)-1].Text
	}
	*current = decode(units[start:])
	return text
}
