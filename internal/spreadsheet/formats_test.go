package spreadsheet

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
	"golang.org/x/text/encoding/unicode"

	"gongzhi/test/filetest"
)

func decodingSpec() Spec {
	spec := rolls(roomy())
	spec.Columns = []Column{{Head: "房号"}, {Head: "姓名"}}
	return spec
}

// outline writes sheets in one line: ~ marks a struck cell and is followed by its rest, ^ a merged one, # a
// number, ? a hidden row.
func outline(sheets []sheet) string {
	var out []string
	mark := func(is bool, text string) string {
		if is {
			return text
		}
		return ""
	}

	for _, s := range sheets {
		if len(sheets) > 1 {
			out = append(out, "["+s.name+"]")
		}
		for _, l := range s.rows {
			var cells []string
			for i, c := range l.cells {
				cells = append(cells, mark(c.Joined, "^")+mark(c.Number && !c.Date, "#")+c.Text+
					mark(c.Month, "月")+mark(c.Struck, "~"+l.rest[i]))
			}
			out = append(out, fmt.Sprintf("%d%s:%s", l.number, mark(l.hidden, "?"), strings.Join(cells, "|")))
		}
	}

	return strings.Join(out, " ")
}

func encoded(t testing.TB, e encoding.Encoding, text string) string {
	t.Helper()
	out, err := e.NewEncoder().String(text)
	require.NoError(t, err)
	return out
}

func TestLibertiesOfOtherWriters(t *testing.T) {
	t.Parallel()
	const name, want = "xl/worksheets/sheet1.xml", "1:编号 3:||x"
	sheet := func(pairs ...string) map[string]string {
		return parts(name, strings.NewReplacer(pairs...).Replace(sheetXML))
	}

	texts := func(e encoding.Encoding, label string) map[string]string {
		return parts("xl/sharedStrings.xml", encoded(t, e, `<?xml version="1.0" encoding="`+label+`"?>`+textsXML))
	}
	for what, all := range map[string]map[string]string{
		"empty shared cell": sheet(`<c r="B3"/>`, `<c r="A3" t="s"/><c r="B3" t="s"><v/></c>`),
		"lower case":        sheet("C3", "c3"),
		"only the column":   sheet("C3", "C"),
		"numbers":           sheet(`<c r="B3"/>`, `<c r="1"/><c r="2"/>`, "C3", "3"),
		"numbers with gaps": sheet(`<c r="B3"/>`, "", "A1", "1", "</c></row><row", `</c><c r="3"/></row><row`,
			"C3", "3"),
		"no names":     sheet(`<row r="1"`, "<row", `<row r="3"`, "<row", ` r="A1"`, "", ` r="C3"`, ""),
		"row repeated": sheet(`<c r="B3"/>`, `<c r="B3"/></row><row r="3">`),
		"out of order": sheet(`<sheetData>`,
			`<sheetData><row r="3"><c r="C3" t="str"><v>x</v></c><c r="A3"/></row>`),
		"one merged cell": sheet(`</sheetData>`,
			`</sheetData><mergeCells><mergeCell ref="A1"/><mergeCell ref="C3:C3"/></mergeCells>`),
		"value and inline": sheet(`<is>`, `<v>x</v><is>`),
		"alternatives": sheet(`<t>x</t>`,
			`<mc:AlternateContent><mc:Choice><t>y</t></mc:Choice><mc:Fallback><t>x</t></mc:Fallback></mc:AlternateContent>`),
		"byte order mark": texts(unicode.UTF8BOM, "UTF-8"),
		"UTF-16":          texts(unicode.UTF16(unicode.BigEndian, unicode.UseBOM), "UTF-16"),
		"UTF-16 in name":  texts(unicode.UTF8, "utf-16"),
		"GB2312":          texts(simplifiedchinese.GBK, "gb2312"),
		"texts without link": parts("xl/_rels/workbook.xml.rels",
			strings.Replace(relsXML, "t/sharedStrings", "t/other", 1)),
		"outside xl": {
			"_rels/.rels":           `<Relationships><Relationship Type="http://purl.oclc.org/ooxml/officeDocument/relationships/officeDocument" Target="Book.xml"/></Relationships>`,
			"book.xml":              bookXML,
			"_rels/book.xml.rels":   relsXML,
			`worksheets\sheet1.xml`: sheetXML,
			"/xl/sharedStrings.xml": textsXML,
		},
	} {
		sheets, _, err := readSheets("a.et", filetest.Zip(t, all), decodingSpec())
		if assert.NoError(t, err, what) {
			assert.Equal(t, want, outline(sheets), what)
		}
	}
}

const (
	headings = "<tr><th>房号<th>姓名"
	// excelPage has the markup of Excel's “网页”.
	excelPage = `<html xmlns:x="urn:schemas-microsoft-com:office:excel"><head><title>t</title><style><!-- td {text-decoration:none;}
.xl1 {mso-number-format:"yyyy\0022年\0022m\0022月\0022\;\@";} .xl2 {text-decoration:line-through} .font5 {text-decoration:none}
.xl3 {mso-number-format:Fixed} --></style></head><body><table><col width=1><tr><td colspan=2 style='mso-ignore:colspan'>名册</td></tr>
<tr><td class=xl1 x:num="18264">1950年1月</td><td class=xl2>甲<font class="font5">乙</font></td><td class=xl3 x:num="89.125">89.13</td>
<td x:num>7</td><td x:str="'0101">0101</td><td x:num="1.1010119900307101E17">1.1E+17</td></tr></table></body></html>`
	spreadsheet2003 = `<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet" xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">
<Styles><Style ss:ID="a"><Font ss:StrikeThrough="1"/></Style><Style ss:ID="b" ss:Parent="a"><NumberFormat ss:Format="yyyy/m"/></Style></Styles>
<Worksheet ss:Name="一"><Table><Column ss:Index="4" ss:StyleID="a"/><Row><Cell ss:MergeAcross="1" ss:MergeDown="1"><Data ss:Type="String">甲</Data>
<Comment><Data>注</Data></Comment></Cell><Cell><Data ss:Type="Number">1234.5599999999999</Data></Cell><Cell><Data ss:Type="String">丁</Data></Cell></Row>
<Row ss:Hidden="1"><Cell ss:Index="3" ss:StyleID="b"><Data ss:Type="DateTime">1950-01-01T00:00:00.000</Data></Cell></Row>
<Row ss:Index="5"><Cell><ss:Data ss:Type="String"><S>乙</S><Font>丙</Font></ss:Data></Cell></Row></Table></Worksheet>
<Worksheet ss:Name="二"><Table/><WorksheetOptions><Visible>SheetHidden</Visible></WorksheetOptions></Worksheet></Workbook>`
)

func TestFormatsByContent(t *testing.T) {
	t.Parallel()
	const plain, both = "<table>" + headings + "</table>", "1:房号|姓名"
	for what, c := range map[string]struct{ content, want string }{
		"tabs":          {encoded(t, simplifiedchinese.GBK, "房号\t姓名\r\n"), both},
		"GB2312":        {encoded(t, simplifiedchinese.GBK, `<meta charset=gb2312>`+plain), both},
		"wrong charset": {"\uFEFF\n<META charset=gb2312>" + plain, both},
		"Big5": {
			encoded(t, traditionalchinese.Big5, `<meta charset="big5"><table><tr><td>陳偉</table>`),
			"1:陳偉",
		},
		"UTF-16":     {encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), plain), both},
		"no end tag": {"<html><table>" + headings + "</html>", both},
		"spans": {
			"<table><tr><td rowspan=9>a<td colspan=2>b<tr><td><td>c</table><table><tr><td><td>d</table>",
			"1:a|b|^b 2:^a||c 3:|d",
		},
		"text": {
			"<table><tr><td> a <br/> b&nbsp;&amp;\n c<script>x</script><td/><td><p>d<p>e</table>",
			"1:a\nb & c||d\ne",
		},
		"struck": {
			`<style>tr.gone td{text-decoration:line-through}</style><table><tr><td><s>a</s> b<td><del>c<td>d<tr class=gone><td>e` +
				`<tr style="display:none"><td style="text-decoration: line-through">f<td>g</table>`,
			"1:a b~b|c~|d 2:e~ 3?:f~|g",
		},
		"one in three": {"<h1>单位：万元</h1>" + plain + "<table><tr><td>101<td>甲</table>", "1:单位：万元 2:房号|姓名 3:101|甲"},
		"two tables":   {plain + "<p>二栋</p>" + plain, "[表格 1] 1:房号|姓名 [表格 2] 2:二栋 3:房号|姓名"},
		"nested": {
			"<table><tr><td><table><tr><td>a<td><table><tr><td>b<tr><td>c</table><td>d</table></table>",
			"2:a|b\nc|d",
		},
		"Excel's page": {excelPage, "1:名册 2:1950-01-01月|甲乙~乙|#89.125|#7|0101|#1.1010119900307101E17"},
		"XML 2003":     {spreadsheet2003, "1:甲|^甲|#1234.56|丁~ 2?:^甲|^甲|1950-01-01月~ 5:乙丙~丙"},
	} {
		for _, name := range []string{"a.XLS", "a.xlsx", "a.csv"} {
			sheets, _, err := readSheets(name, []byte(c.content), decodingSpec())
			if assert.NoError(t, err, what) {
				assert.Equal(t, c.want, outline(sheets), what)
			}
		}
	}
}

func TestFormatsThatAreRefused(t *testing.T) {
	t.Parallel()
	const bof = "\x09\x08\x10\x00\x00\x06\x05\x00____________"
	locked, err := excelize.Encrypt(make([]byte, 5000), &excelize.Options{Password: "1"})
	require.NoError(t, err)

	for what, c := range map[string]struct{ content, code, says string }{
		"Excel 95": {
			content: strings.Replace(bof, "\x06", "\x05", 1),
			code:    "format",
			says:    "Excel 95 或更早的格式，无法直接导入。请用 Excel 或 WPS 打开",
		},
		".xls cut off":    {content: bof, code: "unreadable", says: "损坏"},
		"encrypted .xls":  {content: bof + "\x2f\x00\x00\x00", code: "format", says: "清除密码"},
		"encrypted .xlsx": {content: string(locked), code: "format", says: "清除密码"},
		"frames": {
			content: `<html><script>w("<table></table>")</script><frameset><frame src="a.files/sheet001.htm"></frameset></html>`,
			code:    "format",
			says:    "同名文件夹",
		},
		"web archive": {
			content: "MIME-Version: 1.0\r\nContent-Type: multipart/related;\r\n\r\n<table>",
			code:    "format",
			says:    "单个文件网页",
		},
		"sign-in page": {content: "<!DOCTYPE html><p>请登录", code: "format", says: "不含表格"},
		"page cut off": {content: excelPage[:strings.Index(excelPage, "</table>")], code: "unreadable", says: "不完整"},
		"XML cut off": {
			content: strings.TrimSuffix(spreadsheet2003, "</Workbook>"),
			code:    "unreadable",
			says:    "损坏",
		},
		"noise":     {content: "\x00\x01\x02\x03\n\xff", code: "unreadable", says: "损坏"},
		"wide page": {content: "<table><tr><td colspan=64><td>a</table>", code: "too_large", says: "列数过多"},
		"long tag": {
			content: "<table" + strings.Repeat(" a", maxElement) + ">",
			code:    "too_large",
			says:    "文件过大",
		},
		"deep page": {
			content: "<table>" + strings.Repeat("<b>", maxOpenElements) + "</table>",
			code:    "unreadable",
			says:    "损坏",
		},
	} {
		_, _, err := readSheets("a.xls", []byte(c.content), decodingSpec())
		refusedAs(t, err, "roll."+c.code, what)
		assert.ErrorContains(t, err, c.says, what)
	}
}

// decodesInOrder checks what holds for any input: a refusal, or rows in order and within the limits.
func decodesInOrder(t *testing.T, content []byte) {
	t.Helper()
	spec := decodingSpec()
	sheets, _, err := readSheets("a.xls", content, spec)
	if err != nil {
		return
	}
	for _, s := range sheets {
		last := 0
		for _, l := range s.rows {
			require.Greater(t, l.number, last)
			require.LessOrEqual(t, len(l.cells), spec.Limits.Columns)
			last = l.number
		}
	}
}

func FuzzHTML(f *testing.F) {
	f.Add(excelPage)
	f.Add("<p>a<table><tr><td rowspan=2 colspan=2><s>b</s><td><table><tr><td>c</table><tr><td>d</table><table>" +
		headings + "</table>")
	f.Fuzz(func(t *testing.T, page string) { decodesInOrder(t, []byte("<html>"+page)) })
}

func FuzzXMLSpreadsheet(f *testing.F) {
	f.Add(spreadsheet2003)
	f.Fuzz(func(t *testing.T, text string) { decodesInOrder(t, []byte(text)) })
}

// FuzzWorkbookParts changes the XML and packs it afterwards: a change to the archive itself nearly always
// fails the checksum.
func FuzzWorkbookParts(f *testing.F) {
	f.Add(
		strings.Replace(sheetXML, "</sheetData>",
			`<row><c><v>1.5599999999999999</v></c></row></sheetData><mergeCells><mergeCell ref="A1:B3"/></mergeCells>`,
			1),
		textsXML,
		`<styleSheet><numFmts><numFmt numFmtId="0" formatCode="0万"/></numFmts><fonts><font><strike/></font></fonts><cellXfs><xf/></cellXfs></styleSheet>`,
	)
	f.Fuzz(func(t *testing.T, sheet, texts, styles string) {
		decodesInOrder(t, filetest.Zip(t,
			parts("xl/worksheets/sheet1.xml", sheet, "xl/sharedStrings.xml", texts, "xl/styles.xml", styles)))
	})
}
