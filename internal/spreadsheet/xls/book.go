// Package xls reads workbooks of Excel 97 to 2003, which WPS also saves as .et. The format is BIFF8, as
// [MS-XLS] specifies it.
//
// It returns what is stored, and leaves it to the caller to show a number by its format. Formulas are not calculated: a
// cell has the result that was saved with it. Time and memory grow in proportion to the file, and a file that breaks
// off is an error, never a shorter table.
package xls

import (
	"cmp"
	"errors"
	"slices"
)

// The reasons for which a file cannot be read.
var (
	ErrEncrypted  = errors.New("xls: the workbook is encrypted")
	ErrOlder      = errors.New("xls: the format is older than Excel 97")
	ErrNoWorkbook = errors.New("xls: the compound file holds no workbook")
	ErrDamaged    = errors.New("xls: the file is damaged")
	ErrTooLarge   = errors.New("xls: too many sheets, formats or texts")
)

// Limits that no real table exceeds.
const (
	maxSheets  = 1000
	maxFormats = 1 << 16 // fonts or cell formats, which have 16-bit numbers
	maxShared  = 2 << 20 // texts
)

// Book is an open workbook.
type Book struct {
	Sheets   []Sheet // the worksheets in the order of their tabs, without charts and macros
	Formats  []Format
	From1904 bool // day 0 is 1 January 1904

	fonts   []Font
	palette []Colour // from the index firstInPalette on; empty: the default palette
	shared  []Text
}

// Sheet is a worksheet that has not been read yet.
type Sheet struct {
	Name   string
	Hidden bool

	offset  int
	records []byte
}

// Open reads what the sheets of a workbook share. The error is one of this package's.
func Open(content []byte) (*Book, error) {
	stream, err := readWorkbookStream(content)
	if err != nil {
		return nil, err
	}
	if err := checkVersion(stream); err != nil {
		return nil, err
	}

	b := &Book{}
	if err := b.readGlobals(stream); err != nil {
		return nil, err
	}
	if err := b.locateSheets(stream); err != nil {
		return nil, err
	}

	return b, nil
}

// checkVersion requires that a stream begins with the BOF of a BIFF8 workbook ([MS-XLS] 2.4.21).
func checkVersion(stream []byte) error {
	const biff8, globals = 0x0600, 0x0005
	kind, body, _, ok := cutRecord(stream)
	bof := record{part: body}
	switch {
	case !ok || kind&0xFF != recordBOF&0xFF: // the high byte differs by version
		return ErrDamaged
	case kind != recordBOF || bof.readUint16() != biff8 || bof.readUint16() != globals:
		return ErrOlder
	}
	return nil
}

// readGlobals reads the first substream ([MS-XLS] 2.1.7.20.3).
func (b *Book) readGlobals(stream []byte) error {
	var shared record
	numberFormats := map[int]string{}
	for r, err := range substream(stream) {
		if err != nil {
			return err
		}
		switch r.kind {
		case recordFilePass:
			return ErrEncrypted
		case recordDate1904:
			b.From1904 = r.readUint16() == 1
		case recordFont:
			b.fonts = append(b.fonts, readFont(r))
		case recordFormat:
			id := r.readUint16()
			numberFormats[id] = r.readString(r.readUint16())
		case recordXF:
			b.Formats = append(b.Formats, readFormat(r))
		case recordXFExt:
			b.readExactColours(r)
		case recordPalette:
			b.readPalette(r)
		case recordBoundSheet:
			b.readSheetEntry(r)
		case recordSST:
			shared = *r
		}
		if len(b.Sheets) > maxSheets || len(b.fonts) > maxFormats || len(b.Formats) > maxFormats {
			return ErrTooLarge
		}
	}

	b.completeFormats(numberFormats)
	return b.readSharedTexts(&shared)
}

// readSheetEntry reads a BoundSheet8 record ([MS-XLS] 2.4.28).
func (b *Book) readSheetEntry(r *record) {
	const worksheet = 0
	offset := r.readUint32()
	state := r.readByte()
	kind := r.readByte()
	name := r.readString(r.readByte())
	if kind == worksheet {
		b.Sheets = append(b.Sheets, Sheet{Name: name, Hidden: state&0x03 != 0, offset: int(offset)})
	}
}

// readSharedTexts reads an SST record ([MS-XLS] 2.4.265), which may be absent. Some programs state too many texts, so
// it stops at the end.
func (b *Book) readSharedTexts(r *record) error {
	if !r.hasMore() {
		return nil
	}
	r.skip(4)
	for count := r.readUint32(); count > 0 && r.hasMore(); count-- {
		if len(b.shared) == maxShared {
			return ErrTooLarge
		}
		b.shared = append(b.shared, b.readSharedText(r))
	}
	if r.isShort {
		return ErrDamaged
	}
	return nil
}

// locateSheets gives each sheet its part of the stream. The parts do not overlap, so that no record is read
// for several sheets.
func (b *Book) locateSheets(stream []byte) error {
	sheets := make([]*Sheet, len(b.Sheets))
	for i := range sheets {
		sheets[i] = &b.Sheets[i]
	}
	slices.SortFunc(sheets, func(x, y *Sheet) int { return cmp.Compare(y.offset, x.offset) })
	for _, s := range sheets {
		if s.offset <= 0 || s.offset >= len(stream) {
			return ErrDamaged
		}
		stream, s.records = stream[:s.offset], stream[s.offset:]
	}
	return nil
}
