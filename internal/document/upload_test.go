package document_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/document/docx"
	"gongzhi/internal/procedure"
	"gongzhi/test/filetest"
)

const (
	relType    = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	namespaces = ` xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="` + relType + `"` +
		` xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main" xmlns:v="urn:schemas-microsoft-com:vml"`
)

func rels(all string) string {
	return `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">` + all +
		`</Relationships>`
}

func rel(id, kind, target string) string {
	mode := ""
	if strings.Contains(target, "://") {
		mode = ` TargetMode="External"`
	}
	return `<Relationship Id="` + id + `" Type="` + relType + `/` + kind + `" Target="` + target + `"` + mode + `/>`
}

// upload returns a Word file with a body and further parts.
func upload(t testing.TB, body string, more map[string]string) []byte {
	t.Helper()
	parts := map[string]string{
		"_rels/.rels":       rels(rel("1", "officeDocument", "word/document.xml")),
		"word/document.xml": `<w:document` + namespaces + `><w:body>` + body + `</w:body></w:document>`,
	}
	maps.Copy(parts, more)
	return filetest.Zip(t, parts)
}

func run(text string) string  { return `<w:r><w:t>` + text + `</w:t></w:r>` }
func para(text string) string { return `<w:p>` + run(text) + `</w:p>` }

func row(cells ...string) string {
	out := `<w:tbl><w:tr>`
	for _, c := range cells {
		out += `<w:tc>` + para(c) + `</w:tc>`
	}
	return out + `</w:tr></w:tbl>`
}

func field(code, result string) string {
	return `<w:r><w:fldChar w:fldCharType="begin"/></w:r><w:r><w:instrText>` + code +
		`</w:instrText></w:r><w:r><w:fldChar w:fldCharType="separate"/></w:r>` + run(result) +
		`<w:r><w:fldChar w:fldCharType="end"/></w:r>`
}

const picture = `<w:p><w:r><w:drawing><a:blip r:embed="i"/></w:drawing></w:r></w:p>`

func TestUnfitUploadsAreRefusedWithTheirCause(t *testing.T) {
	t.Parallel()
	const relsPart = "word/_rels/document.xml.rels"
	body := func(xml string) []byte { return upload(t, xml, nil) }
	longFont := `<w:rFonts w:ascii="` + strings.Repeat("a", 100_000) + `"/>`
	good := body(para("{{社区}}{别的字}"))
	_, err := kindOf("").Accept(good)
	require.NoError(t, err)

	for _, test := range []struct {
		code, says string
		file       []byte
	}{
		{code: "unknown", says: "{{小区}}、{{#名册}}", file: body(para("{{小区}}{{#名册}}{{/名册}}"))},
		{code: "unknown", says: "{{名称}}（仅可用于 {{#职务}}", file: body(para("{{名称}}"))},
		{code: "unclosed", says: "{{#选民}} 缺少结束标记", file: body(para("{{#选民}}{{姓名}}"))},
		{code: "unclosed", says: "{{#当选}} 缺少结束标记", file: body(para("{{#选民}}{{#当选}}{{/选民}}{{/当选}}"))},
		{code: "unopened", says: "{{/选民}}", file: body(para("{{/选民}}"))},
		{code: "braces", says: "{{社区}", file: body(para("{{社区}"))},
		{code: "braces", says: "请改为 {{社区}}", file: body(para("{社区}"))},
		{code: "missing", says: "{{#选民}} 中的 {{姓名}}", file: body(para("{{#选民}}{{得票}}{{/选民}}"))},
		{
			code: "missing",
			says: "{{姓名}}",
			file: body(`<w:p>` + run("{{#选民}}") + `<w:r><w:rPr><w:vanish/></w:rPr><w:t>{{姓名}}</w:t></w:r>` +
				run("{{/选民}}") + `</w:p>`),
		},
		{code: "list", says: "{{选民}}", file: body(para("{{选民}}"))},
		{code: "nested", says: "{{#选民}}", file: body(para("{{#选民}}{{#选民}}{{姓名}}{{/选民}}{{/选民}}"))},
		{
			code: "overlap",
			says: "单独成段",
			file: body(para("{{#选民}}") + para("{{姓名}}{{/选民}}{{#监票人}}字") + para("{{/监票人}}")),
		},
		{code: "layout", says: "同一单元格", file: body(para("{{#选民 横排}}{{姓名}}{{/选民}}"))},
		{code: "layout", says: "同一单元格", file: body(row("{{#选民 分列}}{{姓名}}", "{{/选民}}"))},
		{code: "layout", says: "表格之外", file: body(row("{{#选民 分页}}{{姓名}}", "{{/选民}}"))},
		{code: "layout", says: "仅列表", file: body(row("{{#社区 横排}}字{{/社区}}"))},
		{code: "empty", says: "文件为空", file: nil},
		{code: "format", says: "PDF", file: []byte("%PDF-1.7")},
		{code: "format", says: ".doc 或 .wps", file: []byte("\xD0\xCF\x11\xE0")},
		{code: "format", says: "不是 Word", file: []byte("{\\rtf1")},
		{
			code: "format",
			says: "不是 Word",
			file: upload(t, "", map[string]string{"_rels/.rels": rels(rel("1", "officeDocument", "xl/workbook.xml"))}),
		},
		{
			code: "encrypted",
			says: "密码",
			file: []byte("\xD0\xCF\x11\xE0E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00a\x00c\x00k"),
		},
		{code: "macro", says: "宏", file: upload(t, "", map[string]string{"word/vbaProject.bin": ""})},
		{
			code: "macro",
			says: "宏",
			file: upload(t, "", map[string]string{
				"[Content_Types].xml": "application/vnd.ms-word.document.macroEnabled.main+xml",
			}),
		},
		{code: "damaged", says: "损坏", file: good[:len(good)/2]},
		{code: "damaged", says: "损坏", file: body("<w:p>")},
		{code: "size", says: "5 MB", file: make([]byte, docx.MaxBytes+1)},
		{code: "unpacked", says: "解压", file: body(strings.Repeat(" ", 25<<20))},
		{code: "complex", says: "嵌套", file: body(strings.Repeat("<w:p>", 100) + strings.Repeat("</w:p>", 100))},
		{code: "complex", says: "最多 2000", file: body(para(strings.Repeat("{{社区}}", 2001)))},
		{code: "complex", says: "展开", file: body(para(strings.Repeat("字", 7<<20)))},
		{code: "complex", says: "20 万字", file: body(para(strings.Repeat("字", 200_001)))},
		{code: "complex", says: "5000 段", file: body(strings.Repeat("<w:p/>", 60_000))},
		{code: "complex", says: "展开", file: body(`<w:p><w:r>` + strings.Repeat("<w:tab/>", 20_001) + `</w:r></w:p>`)},
		{
			code: "complex",
			says: "展开",
			file: body(`<w:p><w:r><w:rPr>` + strings.Repeat("<w:b/>", 101) + `</w:rPr><w:tab/></w:r></w:p>`),
		},
		{
			code: "complex",
			says: "展开",
			file: body(`<w:p><w:r><w:rPr>` + longFont + `</w:rPr>` + strings.Repeat("<w:tab/>", 100) + `</w:r></w:p>`),
		},
		{
			code: "complex",
			says: "展开",
			file: upload(t, strings.Repeat(para("字"), 100), map[string]string{
				relsPart: rels(rel("s", "styles", "styles.xml")),
				"word/styles.xml": `<w:styles` + namespaces + `><w:docDefaults><w:rPrDefault><w:rPr>` + longFont +
					`</w:rPr></w:rPrDefault></w:docDefaults></w:styles>`,
			}),
		},
		{code: "unsupported", says: "嵌入的对象", file: body(`<w:p><w:r><w:object/></w:r></w:p>`)},
		{
			code: "linked_image",
			says: "链接",
			file: upload(t, picture, map[string]string{relsPart: rels(rel("i", "image", "https://example.org/a.png"))}),
		},
		{
			code: "image",
			says: "PNG",
			file: upload(t, picture, map[string]string{
				relsPart:     rels(rel("i", "image", "a.svg")),
				"word/a.svg": "<svg/>",
			}),
		},
	} {
		_, err := kindOf("").Accept(test.file)
		require.ErrorContains(t, err, test.says, test.code)
		require.Equal(t, "template."+test.code, procedure.AsError(err).Code, test.says)
	}
}

func TestAStoredTemplateOpensBeyondTheLimitsOfUploads(t *testing.T) {
	t.Parallel()
	stored := upload(t, para("{{社区}}")+strings.Repeat("<w:p/>", 5000), nil)
	_, err := kindOf("").Accept(stored)
	require.ErrorContains(t, err, "5000 段")
	_, err = kindOf("").Open(stored)
	require.NoError(t, err)
}

// edited is a template as an editor leaves it: with split runs, tracked changes, links, fields, styles, a numbered
// list and a text box.
const edited = `<w:p><w:pPr><w:pStyle w:val="T"/></w:pPr><w:r><w:t>{</w:t></w:r><w:proofErr/><w:ins w:author="某作者"><w:r><w:t>{社</w:t></w:r></w:ins>` +
	`<w:del><w:r><w:delText>删去</w:delText></w:r></w:del><w:bookmarkStart/><w:r><w:t>区}}</w:t></w:r></w:p>` +
	`<w:p><w:hyperlink r:id="l"><w:r><w:t>链接</w:t></w:r></w:hyperlink><w:fldSimple w:instr="INCLUDETEXT https://example.org/a"><w:r><w:t>旧值</w:t></w:r></w:fldSimple></w:p>` +
	`<w:p><w:r><w:t>{{#监票人}}</w:t></w:r></w:p><w:p><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr><w:r><w:t>{{本项}}</w:t></w:r></w:p><w:p><w:r><w:t>{{/监票人}}</w:t></w:r></w:p>` +
	`<w:p><w:r><w:pict><v:shape href="https://example.org/b"><v:textbox><w:txbxContent><w:p><w:r><w:t>框{{社区}}</w:t></w:r></w:p></w:txbxContent></v:textbox></v:shape></w:pict></w:r></w:p>` +
	picture + `<w:sectPr><w:footerReference w:type="default" r:id="f"/></w:sectPr>`

func editedParts() map[string]string {
	return map[string]string{
		"word/_rels/document.xml.rels": rels(rel("l", "hyperlink", "https://example.org/c") +
			rel("f", "footer", "f.xml") + rel("s", "styles", "styles.xml") + rel("n", "numbering", "numbering.xml") +
			rel("i", "image", "a.png")),
		"word/a.png":                   "\x89PNG",
		"word/_rels/settings.xml.rels": rels(rel("t", "attachedTemplate", "https://example.org/d")),
		"docProps/core.xml":            "<a>某作者</a>",
		"word/f.xml": `<w:ftr` + namespaces + `><w:p>` + run("{{社区}}") +
			field(" PAGE \\* MERGEFORMAT", "9") + field("DDEAUTO example.org", "") + `</w:p></w:ftr>`,
		"word/styles.xml": `<w:styles` + namespaces +
			`><w:style w:type="paragraph" w:styleId="B"><w:basedOn w:val="T"/><w:rPr><w:sz w:val="52"/></w:rPr></w:style>` +
			`<w:style w:type="paragraph" w:styleId="T"><w:basedOn w:val="B"/><w:pPr><w:jc w:val="center"/></w:pPr><w:rPr><w:rFonts w:eastAsia="&quot;}&lt;/style>"/></w:rPr></w:style></w:styles>`,
		"word/numbering.xml": `<w:numbering` + namespaces +
			`><w:abstractNum w:abstractNumId="0"><w:lvl><w:start w:val="1"/><w:numFmt w:val="chineseCounting"/>` +
			`<w:lvlText w:val="（%1）"/><w:suff w:val="nothing"/></w:lvl></w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num></w:numbering>`,
	}
}

func TestAnEditedTemplateIsFilledAndReachesNobody(t *testing.T) {
	t.Parallel()
	k := kindOf("")
	stored, err := k.Accept(upload(t, edited, editedParts()))
	require.NoError(t, err)
	file := documenttest.Fill(t, k, stored.Content, sample())
	require.Equal(t, "潮声社区\n链接旧值\n甲\n乙\n框潮声社区", documenttest.TextOf(t, file.Word()))

	page := file.HTML()
	require.Contains(t, shown(t, page), "潮声社区链接旧值（一）甲（二）乙框潮声社区")
	require.Len(t, stored.Notes, 4, "revisions, a link and two fields")
	for _, want := range []string{`"潮声社区" counter(page);`, "font-size:26pt", "text-align:center", "data:image/png"} {
		require.Contains(t, page, want)
	}

	require.Equal(t, 1, strings.Count(page, "</style>"))
	for _, content := range slices.Concat(
		slices.Collect(maps.Values(unzip(t, stored.Content))),
		slices.Collect(maps.Values(unzip(t, file.Word()))),
		[]string{page},
	) {
		for _, gone := range []string{"example.org", "External", "某作者", "删去"} {
			require.NotContains(t, content, gone)
		}
	}
}

// FuzzUpload: a body is refused with a cause, or gives a well-formed Word file and a harmless page.
func FuzzUpload(f *testing.F) {
	for _, seed := range []string{
		edited,
		`<w:p><w:r><w:rPr><w:b/><w:b/></w:rPr><w:tab/><w:tab/></w:r></w:p>`,
		`<w:p>` + field(`EQ \o(a,b)`, "") + field("DATE", "1") + `</w:p>`,
		`<w:p><w:x><w:t>{{社区}}</w:t></w:x></w:p>`,
		row("{{#选民 横排}}{{姓名}}{{/选民}}", ""),
		row("{{#选民 分列}}{{姓名}}{{/选民}}", "{{二维码}}"),
		row("{{#职务}}{{名称}}", "{{/职务}}") + para("{{^主任}}无{{/主任}}"),
		`<w:tr><w:tc>` + para("{{#监票人}}字") + `</w:tc><w:tc>` + para("{{/监票人}}") + `</w:tc></w:tr>`,
	} {
		f.Add(seed)
	}

	k, parts := kindOf(""), editedParts()
	k.OnePage = true
	f.Fuzz(func(t *testing.T, body string) {
		for _, file := range [][]byte{[]byte(body), upload(t, body, parts)} {
			stored, err := k.Accept(file)
			if err != nil {
				require.NotNil(t, procedure.AsError(err), err)
				continue
			}
			filled := documenttest.Fill(t, k, stored.Content, sample())
			unzip(t, filled.Word())
			shown(t, filled.HTML())
		}
	})
}
