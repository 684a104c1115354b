package spreadsheet

import (
	"bytes"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet/xls"
)

// This file recognises the format of an uploaded file and enforces the size limits. Its errors tell the user, in
// Chinese, how to get a file that can be imported.

// maxCells limits the cells of a file, empty ones before a filled one too: a row with one cell far to the right costs
// as much as a full one.
const maxCells = 4 << 20

// errSize says that a file holds more than any real table does, errShape that it is not what it claims to be.
var (
	errSize  = errors.New("too large")
	errShape = errors.New("not a table")
)

// saveAs tells how to convert a file that a spreadsheet opens and this package does not.
const saveAs = "请用 Excel 或 WPS 打开，点击“文件”→“另存为”，文件类型选择“Excel 工作簿（*.xlsx）”（WPS 中为“Excel 文件（*.xlsx）”），再导入新文件。无需重新录入；仅修改文件名无效"

// saveAsCSV tells how to get the same table in a smaller file.
const saveAsCSV = "如仍过大，请另存为“CSV UTF-8”后直接导入，勿再用电子表格软件打开"

// errFileTooLarge refuses the file called name for its bytes.
func (s Spec) errFileTooLarge(name string) error {
	return s.refuse("too_large", "文件过大：最多 %d MB。%s", s.Limits.File>>20, HowToShrink(name))
}

// HowToShrink returns in Chinese what to do with the spreadsheet called name if it has too many bytes.
func HowToShrink(name string) string {
	if slices.Contains(textExtensions, extension(name)) {
		return "请删除多余的列"
	}
	return "请删除多余的列、工作表和图片；" + saveAsCSV
}

func (s Spec) errUnpackedTooLarge() error {
	return s.refuse("too_large", "文件过大：.xlsx 解压后最多 %d MB。请删除多余的列和工作表；%s",
		s.Limits.Unpacked>>20, saveAsCSV)
}

func (s Spec) errTooManyRows() error {
	return s.refuse("too_large", "行数过多：每个文件最多 %d 行。请删除无需导入的行", s.Limits.Rows)
}

func (s Spec) errTooManyCells() error {
	return s.refuse("too_large", "文件过大：单元格过多。请删除多余的列")
}

func (s Spec) errTooWide() error {
	return s.refuse("too_large", "列数过多：最多 %d 列", s.Limits.Columns)
}

func (s Spec) errUnreadable() error {
	return s.refuse("unreadable",
		"文件已损坏或不是表格文件，无法读取。如电子表格软件仍可打开，请另存为 .xlsx 后导入；否则请重新下载或导出")
}

// errUnsupported refuses a format that has to be converted. what says what the file is.
func (s Spec) errUnsupported(what string) error {
	return s.refuse("format", "%s。%s", what, saveAs)
}

// explainDecodingError converts a decoding error to a refusal with a Chinese message.
func (s Spec) explainDecodingError(err error) error {
	switch {
	case errors.As(err, new(*procedure.Error)):
		return err
	case errors.Is(err, errSize):
		return s.refuse("too_large",
			"文件过大：格式、合并单元格或其他内容过多。请将需导入的表格单独复制到新工作簿后导入")
	default:
		return s.errUnreadable()
	}
}

// sheet is one sheet of a file, before its headings are matched.
type sheet struct {
	name string
	rows []line // those that have a filled cell
}

func (s sheet) isTooWide() bool {
	return slices.ContainsFunc(s.rows, func(l line) bool { return l.tooWide })
}

type line struct {
	number int
	hidden bool
	cells  []Cell
	rest   map[int]string // by column: what is left of a cell of which only a part is struck through

	tints   []tint // by column; nil if no cell has a colour
	comment string // the comments (批注) on its cells
	tooWide bool   // it has cells beyond Limits.Columns, which were dropped
	edited  bool   // an answer names it
	key     uint64 // see keyLines
}

func hiddenSheetNote(name string) Note {
	return Note{Text: fmt.Sprintf("工作表“%s”已隐藏，未读取", Shorten(name))}
}

var (
	textExtensions     = []string{".csv", ".txt", ".tsv"}
	documentExtensions = []string{".xlsx", ".xlsm", ".xls", ".et", ".htm", ".html", ".xml"}

	xmlSpreadsheetStart = regexp.MustCompile(
		`(?s)^\s*<.*<(\w+:)?workbook\s[^>]*urn:schemas-microsoft-com:office:spreadsheet|^\s*<(\w+:)?workbook\s`,
	)
	htmlStart       = regexp.MustCompile(`(?s)^\s*<(!doctype|!--|\?xml.*<(html|table)|(html|head|body|meta|link|style|script|title|table|div|form|center|span|font|p|br|b|h\d)[\s/>])|^[^,\t"]*<table[\s>]`)
	webArchiveStart = regexp.MustCompile(`(?ms)^mime-version:.*^content-type:\s*multipart/related`)
)

func extension(name string) string { return strings.ToLower(path.Ext(strings.TrimSpace(name))) }

// CheckName returns in Chinese why a file of this name is no spreadsheet, or "" if it may be one.
func CheckName(name string) string {
	if slices.Contains(textExtensions, extension(name)) || slices.Contains(documentExtensions, extension(name)) {
		return ""
	}
	return "仅支持导入 .xlsx、.xls 或 .csv 等表格文件。如为其他格式的表格，" + saveAs
}

// readSheets decodes a file into sheets, and returns notes on hidden sheets. It refuses an oversized file and
// an unknown extension. The content decides the format, because programs export web pages and text under the
// name of a workbook.
func readSheets(name string, content []byte, spec Spec) (sheets []sheet, notes []Note, err error) {
	if int64(len(content)) > spec.Limits.File {
		return nil, nil, spec.errFileTooLarge(name)
	}

	head, isText := asciiHead(content), slices.Contains(textExtensions, extension(name))
	switch why := CheckName(name); {
	case why != "":
		err = spec.refuse("format", "%s", why)
	case len(content) == 0:
		err = spec.refuse("empty", "文件内容为空，请重新保存或导出")
	case bytes.HasPrefix(content, []byte("PK\x03\x04")):
		sheets, notes, err = readWorkbook(content, spec)
	case xls.Detect(content):
		sheets, notes, err = readBinaryWorkbook(content, spec)
	case xmlSpreadsheetStart.MatchString(head):
		sheets, notes, err = readXMLSpreadsheet(content, spec)
	case webArchiveStart.MatchString(head):
		err = spec.errUnsupported("文件为“单个文件网页”格式，无法直接导入")
	case htmlStart.MatchString(head):
		sheets, err = readHTML(content, spec)
	case isText || isDelimited(content):
		sheets, err = readText(content, spec, spec.knownHeadings())
	default:
		err = errShape
	}

	if err != nil {
		return nil, nil, spec.explainDecodingError(err)
	}
	if len(sheets) == 1 && sheets[0].isTooWide() {
		return nil, nil, spec.errTooWide()
	}

	return sheets, notes, nil
}

// asciiHead returns the ASCII characters at the beginning of a file in lower case, which are the same in every
// encoding of text.
func asciiHead(content []byte) string {
	head := make([]byte, 0, 4096)
	for _, b := range content[:min(len(content), cap(head))] {
		if b > 0 && b < 0x80 {
			head = append(head, b)
		}
	}
	return strings.ToLower(string(head))
}

// isDelimited reports whether a file with the name of a workbook is text in lines, rather than a damaged workbook.
func isDelimited(content []byte) bool {
	text, ok := Decode(content)
	return ok &&
		!strings.Contains(text, "\x00") &&
		strings.ContainsAny(text, "\r\n") &&
		!strings.HasPrefix(text, "<?xml") &&
		!strings.HasPrefix(text, "%PDF")
}
