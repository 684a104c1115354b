package spreadsheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"
)

// Hard limits of an .xlsx file. No real table exceeds them.
const (
	maxParts  = 1000    // files in the archive
	maxShared = 2 << 20 // shared texts
	maxStyles = 1 << 18 // formats of cells; Excel allows 65,490
)

// workbook reads an .xlsx file as a stream and counts what it unpacks. A library that reads into a tree of cells would
// not do: its memory is a multiple of the file's, a cell in the last column makes it fill the whole row, and where the
// XML breaks off it returns the rows before as if they were all.
type workbook struct {
	spec     Spec
	parts    map[string]*zip.File // by lower-case name
	unpacked int64                // bytes
	shared   []string
	rich     map[int]richText // the shared texts that have runs with their own fonts
	styles   []style          // by the number that a cell names
	theme    [10]colour
	from1904 bool // day 0 is 1 January 1904
	used     usage
}

// readWorkbook reads the visible sheets, in order.
func readWorkbook(content []byte, spec Spec) ([]sheet, []Note, error) {
	b, err := openWorkbook(content, spec)
	if err != nil {
		return nil, nil, err
	}
	return b.read()
}

// openWorkbook opens an .xlsx archive and indexes its parts. It refuses a damaged one, another format, and one
// whose declared sizes exceed the limits, before anything is unpacked. archive/zip fails on a part that unpacks to
// more than it declares.
func openWorkbook(content []byte, spec Spec) (*workbook, error) {
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, spec.errUnreadable()
	}
	if len(archive.File) > maxParts {
		return nil, spec.explainDecodingError(errSize)
	}

	b := &workbook{parts: map[string]*zip.File{}, rich: map[int]richText{}, spec: spec}
	var declared uint64
	for _, part := range archive.File {
		declared += min(part.UncompressedSize64, uint64(spec.Limits.Unpacked)+1)
		if declared > uint64(spec.Limits.Unpacked) {
			return nil, spec.errUnpackedTooLarge()
		}
		name := partName("", part.Name)
		if twin := b.parts[name]; twin != nil && twin.CRC32 != part.CRC32 {
			return nil, spec.errUnreadable()
		}
		b.parts[name] = part
	}

	if b.parts["mimetype"] != nil && b.parts["xl/workbook.xml"] == nil {
		return nil, spec.errUnsupported("文件为 .ods 等格式，无法直接导入")
	}
	return b, nil
}

// read reads the shared texts, the styles and all visible sheets. The notes name the hidden sheets.
func (b *workbook) read() ([]sheet, []Note, error) {
	root, err := b.relationships("")
	if err != nil {
		return nil, nil, err
	}

	main := b.findPart(root, "officeDocument", "xl/workbook.xml")
	if path.Ext(main) == ".bin" {
		return nil, nil, b.spec.errUnsupported("文件为二进制工作簿（.xlsb），无法直接导入")
	}
	entries, notes, err := b.listSheets(main)
	if err != nil {
		return nil, nil, err
	}

	related, err := b.relationships(main)
	if err != nil {
		return nil, nil, err
	}
	if name := b.findPart(related, "sharedStrings", partName(main, "sharedStrings.xml")); name != "" {
		if err := b.readSharedStrings(name); err != nil {
			return nil, nil, err
		}
	}
	if name := b.findPart(related, "theme", ""); name != "" {
		if err := b.readTheme(name); errors.Is(err, errSize) { // a damaged theme only loses colours
			return nil, nil, err
		}
	}
	if name := b.findPart(related, "styles", partName(main, "styles.xml")); name != "" {
		if err := b.readStyles(name); err != nil {
			return nil, nil, err
		}
	}

	sheets := make([]sheet, 0, len(entries))
	for _, e := range entries {
		at := slices.IndexFunc(related, func(r relationship) bool { return r.id == e.id })
		if at < 0 {
			return nil, nil, errShape
		}
		if related[at].kind == "chartsheet" {
			continue
		}
		rows, err := b.readSheet(related[at].target)
		if err != nil {
			return nil, nil, err
		}
		sheets = append(sheets, sheet{name: e.name, rows: rows})
	}

	return sheets, notes, nil
}

// parsePart calls visit for each XML token of a file in the archive.
func (b *workbook) parsePart(name string, visit visitor) error {
	file := b.parts[name]
	if file == nil {
		return errShape
	}
	reader, err := file.Open()
	if err != nil {
		return err
	}
	defer reader.Close()
	decoder := xml.NewDecoder(&elementLimiter{from: convertUTF16(&countingReader{from: reader, book: b})})
	decoder.CharsetReader = decodeDeclaredCharset
	return walkXML(decoder, visit)
}

type countingReader struct {
	from io.Reader
	book *workbook
}

// Read reads from m.from, adds the bytes to the workbook's unpacked total, and fails with errSize once that
// exceeds the limit.
func (m *countingReader) Read(p []byte) (int, error) {
	n, err := m.from.Read(p)
	m.book.unpacked += int64(n)
	if m.book.unpacked > m.book.spec.Limits.Unpacked {
		return 0, errSize
	}
	return n, err
}

// entry is a visible sheet with the id of its relationship.
type entry struct{ name, id string }

// listSheets reads the workbook part name, sets b.from1904, and returns the visible sheets (none is an error) and
// notes on the others.
func (b *workbook) listSheets(name string) (visible []entry, hidden []Note, err error) {
	err = b.parsePart(name, func(open []string, token xml.Token) error {
		start, ok := token.(xml.StartElement)
		switch {
		case !ok:
		case isWithin(open, "workbook", "workbookPr"):
			b.from1904 = isTrue(attribute(start, "date1904"))
		case len(visible)+len(hidden) > maxParts:
			return errSize
		case isWithin(open, "sheets", "sheet"):
			name := attribute(start, "name")
			if state := attribute(start, "state"); !strings.HasSuffix(strings.ToLower(state), "hidden") {
				visible = append(visible, entry{name: name, id: attribute(start, "id")})
			} else {
				hidden = append(hidden, hiddenSheetNote(name))
			}
		}
		return nil
	})
	if err == nil && len(visible) == 0 {
		err = errShape
	}
	return visible, hidden, err
}

// relationship links a part to another.
type relationship struct{ id, kind, target string }

// relationships returns the entries of the .rels file of the part source (of the archive for ""), or nil if
// there is no such file.
func (b *workbook) relationships(source string) (all []relationship, err error) {
	folder, file := path.Split(source)
	name := folder + "_rels/" + file + ".rels"
	if b.parts[name] == nil {
		return nil, nil
	}

	err = b.parsePart(name, func(open []string, token xml.Token) error {
		if start, ok := token.(xml.StartElement); ok && isWithin(open, "Relationship") {
			all = append(all, relationship{
				id:     attribute(start, "Id"),
				kind:   path.Base(attribute(start, "Type")),
				target: partName(source, attribute(start, "Target")),
			})
		}
		if len(all) > 2*maxParts {
			return errSize
		}
		return nil
	})

	return all, err
}

// findPart returns the name of an existing file in the archive: the target of a relationship of this kind, or else
// usual, or else "".
func (b *workbook) findPart(related []relationship, kind, usual string) string {
	for _, r := range related {
		if r.kind == kind && b.parts[r.target] != nil {
			return r.target
		}
	}
	if b.parts[usual] != nil {
		return usual
	}
	return ""
}

// partName returns the key in workbook.parts of the file that reference names. A relative reference starts at the
// folder of source.
func partName(source, reference string) string {
	reference = strings.ToLower(strings.NewReplacer(`\`, "/", "%20", " ").Replace(reference))
	if !strings.HasPrefix(reference, "/") {
		reference = "/" + path.Dir(source) + "/" + reference
	}
	return path.Clean(reference)[1:]
}

func (b *workbook) readSharedStrings(name string) error {
	var runs runReader
	return b.parsePart(name, func(open []string, token xml.Token) error {
		runs.visit(open, token)
		if _, end := token.(xml.EndElement); !end || !isWithin(open, "si") {
			return nil
		}
		if len(b.shared) == maxShared {
			return errSize
		}
		text := runs.takeText()
		if text.plain != text.whole || text.struck != "" {
			b.rich[len(b.shared)] = text
		}
		b.shared = append(b.shared, text.whole)
		return nil
	})
}

func (b *workbook) sharedText(n int) richText {
	if text, ok := b.rich[n]; ok {
		return text
	}
	return richText{whole: b.shared[n], plain: b.shared[n]}
}

// parseCellName returns the column (from 0) and the row (from 1) of a cell reference such as A1, or false
// if it is invalid.
func parseCellName(name string) (column, row int, ok bool) {
	n := 0
	name = strings.ToUpper(strings.ReplaceAll(name, "$", ""))
	for i, r := range name {
		if r < 'A' || r > 'Z' {
			row, err := strconv.Atoi(name[i:])
			return n - 1, row, i > 0 && i <= 3 && isDigits(name[i:]) && err == nil
		}
		n = n*26 + int(r-'A') + 1
		if i > 2 {
			return 0, 0, false
		}
	}
	return 0, 0, false
}

// columnName returns the letters of a column, counted from 0.
func columnName(column int) string {
	name := ""
	for n := column + 1; n > 0; n = (n - 1) / 26 {
		name = string(rune('A'+(n-1)%26)) + name
	}
	return name
}

func isDigits(text string) bool {
	return text != "" && !strings.ContainsFunc(text, func(r rune) bool { return r < '0' || r > '9' })
}
