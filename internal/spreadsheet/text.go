package spreadsheet

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/simplifiedchinese"
)

const (
	maxFields = 16384     // the fields of a line, empty ones too: the columns of a spreadsheet
	maxSample = 256 << 10 // bytes from which the separator is detected
)

// readText reads delimited text, such as a .csv, as one sheet without its empty lines. The known headings help to
// detect the separator.
func readText(content []byte, spec Spec, known names) ([]sheet, error) {
	text, ok := Decode(content)
	if !ok {
		return nil, spec.errUnknownEncoding()
	}

	r := csvScanner{text: text, mark: ','}
	if mark, rest, ok := cutSeparatorLine(text); ok {
		r = csvScanner{text: rest, mark: mark, line: 1}
	} else {
		r.mark = detectSeparator(text, known)
	}

	s := sheet{rows: make([]line, 0, min(strings.Count(text, "\n")+1, spec.Limits.Rows+maxBesides+1))}
	kept := 0 // cells
	for {
		fields, row, ok := r.next()
		if !ok {
			break
		}
		if r.broken {
			return nil, spec.refuse("unreadable", "文件第 %d 行的引号不成对，无法读取", row)
		}
		if len(fields) > maxFields {
			return nil, spec.errTooWide()
		}

		for len(fields) > 0 && fields[len(fields)-1] == "" {
			fields = fields[:len(fields)-1]
		}
		if len(fields) > spec.Limits.Columns {
			return nil, spec.errTooWide()
		}

		cells := make([]Cell, len(fields))
		for i, f := range fields {
			cells[i].Text = trimValue(f)
			cells[i].Fault = isErrorValue(cells[i].Text)
		}

		if !slices.ContainsFunc(cells, func(c Cell) bool { return c != Cell{} }) {
			continue
		}
		kept += len(cells)
		if len(s.rows) > spec.Limits.Rows+maxBesides {
			return nil, spec.errTooManyRows()
		}
		if kept > maxCells {
			return nil, spec.errTooManyCells()
		}

		s.rows = append(s.rows, line{number: row, cells: cells})
	}

	return []sheet{s}, nil
}

func (s Spec) errUnknownEncoding() error {
	return s.refuse("encoding", "文件的编码不是 UTF-8、GB18030 或 UTF-16，请另存为“CSV UTF-8”或 .xlsx 后导入")
}

var charsetDeclaration = regexp.MustCompile(`(?:charset|encoding)\s*=\s*["']?([\w-]+)`)

// decodeMarkup converts HTML or XML to UTF-8, and reports whether it could. Exports often declare the wrong encoding,
// so the declaration counts only if Decode fails, or for Big5, which Decode takes for GB18030.
func decodeMarkup(content []byte) (string, bool) {
	text, ok := Decode(content)
	m := charsetDeclaration.FindStringSubmatch(asciiHead(content))
	if m == nil || strings.HasPrefix(m[1], "utf") || utf8.Valid(content) || (ok && m[1] != "big5") {
		return text, ok
	}
	encoding, err := htmlindex.Get(m[1])
	if err != nil {
		return "", false
	}
	decoded, err := encoding.NewDecoder().Bytes(content)
	return string(decoded), err == nil // a broken character is blamed where it stands
}

// Decode converts a text file to UTF-8, and reports whether its encoding was recognised. Content that is neither UTF-8
// nor UTF-16 is read as GB18030, in which Chinese spreadsheets save .csv.
func Decode(content []byte) (string, bool) {
	if rest, ok := bytes.CutPrefix(content, []byte("\uFEFF")); ok {
		return strings.ToValidUTF8(string(rest), "\uFFFD"), true
	}
	if text, ok := fromUTF16(content); ok {
		return text, true
	}
	if utf8.Valid(content) {
		return string(content), true
	}
	if isMostlyUTF8(content) {
		return strings.ToValidUTF8(string(content), "\uFFFD"), true // a broken character is blamed where it stands
	}
	text, err := simplifiedchinese.GB18030.NewDecoder().Bytes(content)
	return string(text), err == nil && !bytes.ContainsRune(text, utf8.RuneError)
}

// fromUTF16 decodes content that has a UTF-16 byte order mark or zeros in every other byte. It returns false for
// any other content.
func fromUTF16(content []byte) (string, bool) {
	low, start := 0, 2 // place of the low byte of a unit
	switch {
	case bytes.HasPrefix(content, []byte{0xFF, 0xFE}):
	case bytes.HasPrefix(content, []byte{0xFE, 0xFF}):
		low = 1
	default:
		start = 0
		var zeros [2]int
		for i, b := range content[:min(len(content), 1000)] {
			if b == 0 {
				zeros[i%2]++
			}
		}
		more := max(zeros[0], zeros[1])
		if more < min(len(content), 1000)/10 || more < 10*min(zeros[0], zeros[1]) || more == 0 {
			return "", false
		}
		if zeros[0] > zeros[1] {
			low = 1
		}
	}

	units := make([]uint16, 0, len(content)/2)
	for i := start; i+1 < len(content); i += 2 {
		units = append(units, uint16(content[i+low])|uint16(content[i+1-low])<<8)
	}
	return string(utf16.Decode(units)), true
}

// isMostlyUTF8 reports whether content is UTF-8 with a few broken bytes. Decoded as GB18030, all of it
// would be garbled.
func isMostlyUTF8(content []byte) bool {
	good, broken := 0, 0
	for len(content) > 0 {
		r, size := utf8.DecodeRune(content)
		if r == utf8.RuneError && size == 1 {
			broken++
		} else if size > 2 { // two bytes of GB18030 often form a two-byte UTF-8 character by chance
			good++
		}
		content = content[size:]
	}
	return good > 20*broken
}

var separators = []rune{',', ';', '\t', '，', '|'}

// cutSeparatorLine returns the separator that a first line such as sep=; declares and the text after
// that line, or false.
func cutSeparatorLine(text string) (mark rune, rest string, ok bool) {
	first, rest, _ := strings.Cut(text, "\n")
	first = strings.TrimRight(first, "\r")
	if !strings.HasPrefix(strings.ToLower(first), "sep=") {
		return 0, "", false
	}
	mark, size := utf8.DecodeRuneInString(first[4:])
	return mark, rest, size > 0 && len(first) == 4+size
}

// detectSeparator returns the field separator with which the first lines show the most known headings; in a
// tie, the most fields.
func detectSeparator(text string, known names) rune {
	best, most := ',', 0
	for _, mark := range separators {
		r := csvScanner{text: text[:min(len(text), maxSample)], mark: mark}
		heads, fields := 0, 0
		for range maxAbove {
			record, _, ok := r.next()
			if !ok || r.broken {
				break
			}
			cells := make([]Cell, len(record))
			for i := range record {
				cells[i].Text = trimValue(record[i])
			}
			heads = max(heads, len(known.match(cells)))
			fields += len(record) - 1
		}
		if score := heads*1_000_000 + fields; score > most {
			best, most = mark, score
		}
	}
	return best
}

// csvScanner cuts a text into lines of fields (RFC 4180). encoding/csv would refuse the quotes of ="…", which
// other programs write without quotes around it, or, told to be lazy, take a quote that is never closed for the
// rest of the file.
type csvScanner struct {
	text   string
	mark   rune
	line   int // lines that were read
	broken bool
	fields []string // the fields of the last line
}

// next returns the fields and number of the next non-empty line, or false at the end. An unpaired quote sets r.broken.
// It returns at most maxFields+1 fields, which are valid until the next call.
func (r *csvScanner) next() (fields []string, row int, ok bool) {
	for strings.HasPrefix(r.text, "\n") || strings.HasPrefix(r.text, "\r") {
		r.endLine()
	}
	if r.text == "" {
		return nil, 0, false
	}

	row = r.line + 1
	r.fields = r.fields[:0]
	for mark := string(r.mark); ; {
		r.fields = append(r.fields, r.readField())
		if r.broken || len(r.fields) > maxFields {
			return r.fields, row, true
		}
		if rest, more := strings.CutPrefix(r.text, mark); more {
			r.text = rest
			continue
		}
		r.endLine()
		return r.fields, row, true
	}
}

// endLine consumes the line ending at the start of r.text (\n, \r\n, or the \r of old programs), and counts the line.
func (r *csvScanner) endLine() {
	if r.text == "" {
		return
	}
	r.line++
	if rest, ok := strings.CutPrefix(r.text, "\r\n"); ok {
		r.text = rest
		return
	}
	r.text = r.text[1:]
}

func (r *csvScanner) readField() string {
	if !strings.HasPrefix(r.text, `"`) {
		end := strings.IndexFunc(r.text, func(c rune) bool { return c == r.mark || c == '\n' || c == '\r' })
		if end < 0 {
			end = len(r.text)
		}
		field := r.text[:end]
		r.text = r.text[end:]
		return field
	}

	rest := r.text[1:]
	var field strings.Builder
	for {
		end := strings.IndexByte(rest, '"')
		if end < 0 {
			r.broken = true
			return ""
		}
		field.WriteString(rest[:end])
		rest = rest[end+1:]
		if !strings.HasPrefix(rest, `"`) {
			break
		}
		field.WriteByte('"')
		rest = rest[1:]
	}

	r.text = rest
	r.line += strings.Count(field.String(), "\n")
	if next, _ := utf8.DecodeRuneInString(rest); rest != "" && next != r.mark && next != '\n' && next != '\r' {
		r.broken = true
	}

	return field.String()
}
