package document_test

import (
	"context"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/document/docx"
)

// slip has the placeholders of the files in testdata.
type slip struct {
	No        string `doc:"回执编号" help:"编号"`
	Community string `doc:"社区" help:"社区"`
	Text      string `doc:"正文" help:"正文"`
}

func slipKind() document.Kind {
	return document.Define(document.Spec[slip]{
		Key:     "slip",
		OnePage: true,
		Sample:  slip{Community: "潮声社区"},
		List:    func(context.Context, document.Case) ([]document.Document[slip], error) { return nil, nil },
	})
}

// accept uploads a file, and returns it with its filled sample.
func accept(t *testing.T, content []byte) (document.Upload, *document.File) {
	t.Helper()
	k := slipKind()
	u, err := k.Accept(content)
	require.NoError(t, err)
	return u, documenttest.Fill(t, k, u.Content, k.Sample)
}

func readSample(t *testing.T, name string) []byte {
	t.Helper()
	content, err := os.ReadFile("testdata/" + name + ".docx")
	require.NoError(t, err)
	return content
}

func TestListsAreWordsOwnAndThePageCountsAlike(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"list_across_sections": "第一条甲第二条乙第三条丙",
		"list_deleted_clause":  "第一条留一第二条留二，见第二条",
		"list_continued":       "一、甲二、乙三、丙接着",
		"list_from_five":       "一、甲二、乙五、丙从五起",
		"list_formats":         "甲、天干壹、大写I.罗马□框",
	} {
		u, file := accept(t, readSample(t, name))
		require.Empty(t, u.Limits, name)
		require.Equal(t, want+"潮声社区", shown(t, file.HTML()), name)
		word := unzip(t, file.Word())
		require.Contains(t, word["word/document.xml"], "<w:numPr>", name)
		require.Contains(t, word["word/numbering.xml"], "<w:lvlText", name)
		require.NotRegexp(t, "第一条|、", word["word/document.xml"], name)
	}
}

func TestLevelsOfAListRestartBelowTheirParent(t *testing.T) {
	t.Parallel()
	item := func(level string) string {
		return `<w:p><w:pPr><w:numPr><w:ilvl w:val="` + level + `"/><w:numId w:val="1"/></w:numPr></w:pPr></w:p>`
	}
	_, file := accept(t, upload(t, item("0")+item("1")+item("1")+item("0")+item("1"), map[string]string{
		"word/_rels/document.xml.rels": rels(rel("n", "numbering", "n.xml")),
		"word/n.xml": `<w:numbering` + namespaces +
			`><w:abstractNum w:abstractNumId="0"><w:numStyleLink w:val="S"/></w:abstractNum>` +
			`<w:abstractNum w:abstractNumId="1"><w:styleLink w:val="S"/>` +
			`<w:lvl w:ilvl="0"><w:start w:val="19"/><w:numFmt w:val="chineseCountingThousand"/><w:lvlText w:val="%1、"/></w:lvl>` +
			`<w:lvl w:ilvl="1"><w:start w:val="1"/><w:isLgl/><w:lvlText w:val="(%1.%2)"/></w:lvl></w:abstractNum>` +
			`<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num></w:numbering>`,
	}))
	require.Equal(t, "十九、(19.1)(19.2)二十、(20.1)", shown(t, file.HTML()))
}

func TestEachDocumentOfAFileHasItsOwnListsAndFooters(t *testing.T) {
	t.Parallel()
	k, file := slipKind(), &document.File{}
	for _, name := range []string{"list_continued", "even_footer", "list_continued"} {
		template, err := k.Open(readSample(t, name))
		require.NoError(t, err)
		file.Add(template, document.Head{}, slip{})
	}

	require.Equal(t, "一、甲二、乙三、丙接着二页一、甲二、乙三、丙接着", shown(t, file.HTML()))
	word, err := docx.Open(file.Word())
	require.NoError(t, err)

	definition := func(section int) int {
		id, _ := docx.ListPlace(word.Sections[section].Body.Find("w:pPr"))
		require.NotNil(t, word.Lists()[id].Levels[0])
		return word.Lists()[id].Definition
	}
	require.NotEqual(t, definition(0), definition(2))
	require.NotNil(t, word.Sections[1].Margin("w:ftr", docx.EvenPages).Find("w:fldSimple"))
	require.Nil(t, word.Sections[2].Margin("w:ftr", docx.EvenPages).Find("w:fldSimple"))
}

func TestEveryPageOfATrainingDocumentIsMarked(t *testing.T) {
	t.Parallel()
	template, err := slipKind().Open(readSample(t, "even_footer"))
	require.NoError(t, err)

	for _, isTraining := range []bool{true, false} {
		file := &document.File{Training: isTraining}
		file.Add(template, document.Head{}, slip{})
		require.Equal(t, isTraining, strings.Contains(file.HTML(), "演练环境"))

		word, err := docx.Open(file.Word())
		require.NoError(t, err)
		for _, pages := range []docx.Pages{docx.FirstPage, docx.EvenPages, docx.OtherPages} {
			header := docx.Text(word.Sections[0].Margin("w:hdr", pages))
			require.Equal(t, isTraining, strings.Contains(header, "演练环境"), pages)
		}
	}
}

func TestPageNumbersKeepTheirSideAndFormat(t *testing.T) {
	t.Parallel()
	u, file := accept(t, readSample(t, "even_footer"))
	require.Empty(t, u.Limits)
	word, err := docx.Open(file.Word())
	require.NoError(t, err)
	side := func(pages docx.Pages) string {
		return word.Sections[0].Margin("w:ftr", pages).Find("w:pPr").Val("w:jc")
	}
	require.Equal(t, []string{"right", ""}, []string{side(docx.OtherPages), side(docx.EvenPages)})
	require.Contains(t, docx.Text(word.Sections[0].Margin("w:ftr", docx.EvenPages)), "偶")
	require.Regexp(t, `:left\{[^\n]*@bottom-left\{content:[^;]*counter\(page\)`, file.HTML())

	_, file = accept(t, readSample(t, "dashed_page_number"))
	require.Contains(t, unzip(t, file.Word())["word/document.xml"], `<w:pgNumType w:fmt="numberInDash"/>`)
	require.Contains(t, file.HTML(), `"- " counter(page) " -"`)
}

func TestLayoutStaysInTheWordFile(t *testing.T) {
	t.Parallel()
	kept := []string{
		`<w:framePr w:w="900"/>`,
		`<w:w w:val="60"/>`,
		`<w:docGrid w:type="lines" w:linePitch="579"/>`,
		`<w:pStyle w:val="T"/>`,
	}

	body := `<w:p><w:pPr>` + kept[3] + kept[0] + `</w:pPr><w:r><w:rPr>` + kept[1] + `</w:rPr><w:t>字</w:t></w:r></w:p>` +
		`<w:p>` + field(`PAGE \* ROMAN \* MERGEFORMAT`, "I") + `</w:p><w:sectPr>` + kept[2] + `</w:sectPr>`
	parts := editedParts()
	parts["word/_rels/document.xml.rels"] = rels(
		rel("s", "styles", "styles.xml") + rel("t", "settings", "settings.xml"),
	)
	parts["word/settings.xml"] = `<w:settings` + namespaces + `><w:mirrorMargins/><w:attachedTemplate r:id="t"/>` +
		`<w:mailMerge><w:connectString w:val="example.org"/></w:mailMerge><w:updateFields/><w:compat><w:useFELayout/></w:compat></w:settings>`
	_, file := accept(t, upload(t, body, parts))
	word := unzip(t, file.Word())
	for _, want := range append(kept, `w:instr="PAGE \* ROMAN"`) {
		require.Contains(t, word["word/document.xml"], want)
	}

	require.Contains(t, word["word/styles.xml"], `w:styleId="T"`)
	require.Regexp(t, `"><w:mirrorMargins/><w:compat><w:useFELayout/></w:compat></w:settings>$`,
		word["word/settings.xml"])
}

func TestWhatABrowserCannotShowIsNamedAndNotPrinted(t *testing.T) {
	t.Parallel()
	footer := func(content, section string) []byte {
		return upload(t,
			`<w:sectPr><w:footerReference w:type="default" r:id="f"/>`+section+`</w:sectPr>`,
			map[string]string{
				"word/_rels/document.xml.rels": rels(rel("f", "footer", "f.xml")),
				"word/f.xml":                   `<w:ftr` + namespaces + `>` + content + `</w:ftr>`,
			},
		)
	}

	for want, content := range map[string][]byte{
		"浮动的图片、文本框或线条":  readSample(t, "shapes_on_page"),
		"艺术字":           readSample(t, "word_art"),
		"带圈字符、合并字符或编号域": readSample(t, "enclosed_characters"),
		"特殊符号":          upload(t, `<w:p><w:r><w:sym w:font="Webdings" w:char="F021"/></w:r></w:p>`, nil),
		"浮动表格": upload(t,
			`<w:tbl><w:tblPr><w:tblpPr w:tblpY="9"/></w:tblPr><w:tr><w:tc><w:p/></w:tc></w:tr></w:tbl>`, nil),
		"页眉页脚中的表格": footer(row("字"), ""),
		"另行起算的页码":  footer(`<w:p>`+field("PAGE", "5")+`</w:p>`, `<w:pgNumType w:start="5"/>`),
	} {
		u, file := accept(t, content)
		require.Equal(t, []string{want}, u.Limits)
		require.Contains(t, file.HTML(),
			`<div class="doc fixed"><div class="limits">请下载 Word 文件打印。网页无法准确显示模板中的以下内容：`+want)
	}

	_, plain := accept(t, upload(t, para("字"), nil))
	require.NotContains(t, plain.HTML(), `class="limits"`)
	require.Contains(t, plain.HTML(), `<div class="doc">`)
}

func TestFieldsAndSymbolsAreKeptOrNamed(t *testing.T) {
	t.Parallel()
	body := func(xml string) []byte { return upload(t, `<w:p>`+xml+`</w:p>`, nil) }
	nested := strings.Replace(field("IF ", "是"), "</w:instrText></w:r>",
		"</w:instrText></w:r>"+field("MERGEFIELD a", "里"), 1)
	for name, c := range map[string]struct {
		file       []byte
		page, note string
	}{
		"a date": {
			file: readSample(t, "automatic_date"),
			page: "落款：2026年11月22日",
			note: "“2024年3月5日”已替换为 {{成文日期}}",
		},
		"a year": {
			file: body(field(`DATE \@ "yyyy"`, "2024")),
			page: "2024",
			note: "“2024”是自动更新的域（DATE），已转换为固定文字",
		},
		"a reference": {
			file: body(`<w:fldSimple w:instr="REF a">` + run("第三条") + `</w:fldSimple>`),
			page: "第三条",
			note: "“第三条”是自动更新的域（REF）",
		},
		"nested":      {file: body("" + run("前") + nested), page: "前是", note: "“是”是自动更新的域（IF）"},
		"no result":   {file: body(field("DDEAUTO a", "")), page: "", note: "（DDEAUTO）已移除"},
		"a constant":  {file: body(field(`= 1 \* GB3`, "①")), page: "①", note: ""},
		"check boxes": {file: readSample(t, "check_boxes"), page: "☒直接送达□邮寄送达", note: ""},
		"symbols":     {file: readSample(t, "symbols"), page: "☑勾□空☒框叉☒框叉✗叉★星√根号勾①圈1☑字母勾", note: ""},
		"WordArt":     {file: readSample(t, "word_art"), page: "潮声社区居民委员会", note: ""},
		"unknown art": {
			file: body(`<w:r><w:pict><v:shape><v:textpath string="{{小区}}"/></v:shape></w:pict></w:r>`),
			page: "{{小区}}",
			note: "艺术字中含有无法填充的占位符",
		},
		"fixed number": {file: readSample(t, "shapes_on_page"), page: "示办发", note: "“示办发〔2026〕1号”将原样印在每份文书上"},
		"cited number": {file: body(run("根据示办发〔2026〕1号文件办理。")), page: "示办发", note: ""},
	} {
		u, file := accept(t, c.file)
		require.Contains(t, shown(t, file.HTML()), c.page, name)
		require.Contains(t, strings.Join(u.Notes, ""), c.note, name)
		require.Equal(t, c.note == "", len(u.Notes) == 0, name)
	}

	_, file := accept(t, readSample(t, "enclosed_characters"))
	require.Contains(t, unzip(t, file.Word())["word/document.xml"], `EQ \o(\s\up 9(示例区民政局),\s\do 3(示例区财政局))`)
	_, file = accept(t, readSample(t, "word_art"))
	require.Contains(t, unzip(t, file.Word())["word/document.xml"], `string="潮声社区居民委员会"`)
}

func TestAFieldThatHidesAnotherIsNotKept(t *testing.T) {
	t.Parallel()
	inner := field("INCLUDETEXT example.org", "")
	_, file := accept(t, upload(t,
		`<w:p>`+strings.Replace(field("EQ ", ""), "</w:instrText></w:r>", "</w:instrText></w:r>"+inner, 1)+`</w:p>`,
		nil,
	))
	require.NotRegexp(t, "fldChar|example.org", unzip(t, file.Word())["word/document.xml"])
}

func TestLinesOfATextBecomeParagraphs(t *testing.T) {
	t.Parallel()
	k := kindOf("[indent before=6 after=9] 说明：{{社区}}。")
	file := documenttest.Fill(t, k, nil, paper{Community: "第一行\n\n第三行"})
	require.Equal(t, "说明：第一行\n\n第三行。", documenttest.TextOf(t, file.Word()))
	body := unzip(t, file.Word())["word/document.xml"]
	require.NotContains(t, body, "<w:br")
	count := func(pattern string) int { return len(regexp.MustCompile(pattern).FindAllString(body, -1)) }
	require.Equal(t, []int{3, 1, 1}, []int{
		count(`w:firstLineChars="200"`),
		count(`w:before="120"`),
		count(`w:after="180"`),
	})
}

func TestOfficialDocumentsArePrintedTogetherFromWordOnly(t *testing.T) {
	t.Parallel()
	template, err := kindOf("@page official numbers=official\n{{社区}}").Open(nil)
	require.NoError(t, err)
	file := &document.File{}
	file.Add(template, document.Head{}, sample())
	require.NotContains(t, file.HTML(), `class="limits"`)
	file.Add(template, document.Head{}, sample())
	require.Contains(t, file.HTML(), "另行起算的页码", "a browser cannot number the second from 1")
}

func TestASheetWithATableAtItsFootKeepsItsWidth(t *testing.T) {
	t.Parallel()
	k := document.Define(document.Spec[signedLetter]{Key: "letter", RedHeadText: asParagraphs})
	template, err := k.RedHead()
	require.NoError(t, err)
	require.Contains(t, documenttest.Fill(t, k, template, signedLetter{}).HTML(), `<div class="doc fixed"><section`)
}
