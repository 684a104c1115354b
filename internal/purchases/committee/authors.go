package committee

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/xml"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"
)

// defaultAuthors are the preset author names of computers and programs, as foldText returns them.
var defaultAuthors = []string{
	"administrator", "admin", "user", "windowsuser", "windows用户", "微软用户", "microsoftofficeuser", "microsoft",
	"wps", "wpsoffice", "kingsoft", "lenovo", "dell", "hp", "asus", "huawei", "pc", "author", "作者", "unknown",
	"anonymous", "pythondocx", "openpyxl", "apachepoi", "camscanner", "扫描全能王",
}

const (
	maxProperties = 64 << 10
	maxAuthor     = 40
)

// Examine returns a file's digest and, for Word, Excel or PDF, its authors without preset names such as "admin". The
// search for collusion compares them. An empty file has neither.
func Examine(name string, content []byte) File {
	f := File{Name: name}
	if len(content) == 0 {
		return f
	}

	sum := sha256.Sum256(content)
	f.SHA256 = hex.EncodeToString(sum[:])
	for _, author := range append(officeAuthors(content), pdfAuthor(content)) {
		author = strings.TrimSpace(author)
		readable := utf8.ValidString(author) && utf8.RuneCountInString(author) <= maxAuthor &&
			!strings.ContainsFunc(author, unicode.IsControl)
		if readable && foldText(author) != "" && !slices.Contains(defaultAuthors, foldText(author)) &&
			!slices.Contains(f.Authors, author) {
			f.Authors = append(f.Authors, author)
		}
	}

	return f
}

// officeAuthors returns the creator and the last editor of a Word or Excel file, or nil for other content.
func officeAuthors(content []byte) []string {
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil
	}

	part, err := archive.Open("docProps/core.xml")
	if err != nil {
		return nil
	}
	defer part.Close()

	var properties struct {
		Creator string `xml:"creator"`
		Editor  string `xml:"lastModifiedBy"`
	}
	if xml.NewDecoder(io.LimitReader(part, maxProperties)).Decode(&properties) != nil {
		return nil
	}

	return []string{properties.Creator, properties.Editor}
}

var pdfAuthorEntry = regexp.MustCompile(`^/Author\s*(?:\(([^()\\]*)\)|<([0-9A-Fa-f]*)>)`)

// pdfAuthor reads the author from an uncompressed document information dictionary, unless it is written with escapes.
func pdfAuthor(content []byte) string {
	at := bytes.LastIndex(content, []byte("/Author"))
	if at < 0 || !bytes.HasPrefix(content, []byte("%PDF-")) {
		return ""
	}

	entry := pdfAuthorEntry.FindSubmatch(content[at:min(at+400, len(content))])
	if entry == nil {
		return ""
	}
	text := entry[1]
	if text == nil {
		text, _ = hex.DecodeString(string(entry[2])) // an odd digit at the end is dropped
	}

	wide, isUTF16 := bytes.CutPrefix(text, []byte{0xFE, 0xFF})
	if !isUTF16 {
		return string(text)
	}
	units := make([]uint16, len(wide)/2)
	for i := range units {
		units[i] = uint16(wide[2*i])<<8 | uint16(wide[2*i+1])
	}

	return string(utf16.Decode(units))
}
