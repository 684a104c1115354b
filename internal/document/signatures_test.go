package document_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/net/html"

	"gongzhi/internal/document"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/document/docx"
)

type signedLetter struct {
	Paragraphs []string `doc:"正文" help:"各段"`
	None       []string `doc:"名单" help:"空的"`
}

const (
	asParagraphs = "{{#正文}}\n{{本项}}\n{{/正文}}\n"
	asRows       = "@table 1 1\n| {{#正文}}{{本项}} | 行{{/正文}} |\n@end\n"
	emptyTable   = "@table 1 1\n| {{#名单}}{{本项}} | {{/名单}} |\n@end\n"
	sealTable    = "@table 1\n| （盖章） |\n@end\n"
)

func fillLetter(t *testing.T, template string, paragraphs ...string) *document.File {
	t.Helper()
	k := document.Define(document.Spec[signedLetter]{Key: "letter", Template: template})
	return documenttest.Fill(t, k, nil, signedLetter{Paragraphs: paragraphs})
}

// keptInWord returns the texts of the paragraphs that Word keeps with the next.
func keptInWord(t *testing.T, f *document.File) (texts []string) {
	t.Helper()
	file, err := docx.Open(f.Word())
	require.NoError(t, err)
	for n := range file.Sections[0].Body.All {
		if n.Child("w:pPr").On("w:keepNext") {
			texts = append(texts, docx.Text(n))
		}
	}
	return texts
}

// keptInHTML returns the text that a browser keeps on one page.
func keptInHTML(t *testing.T, f *document.File) string {
	t.Helper()
	root, err := html.Parse(strings.NewReader(f.HTML()))
	require.NoError(t, err)
	isGroup := func(n *html.Node) bool { return len(n.Attr) > 0 && n.Attr[0].Val == "together" }
	var text strings.Builder
	for n := range root.Descendants() {
		if n.Type == html.TextNode && slices.ContainsFunc(slices.Collect(n.Ancestors()), isGroup) {
			text.WriteString(n.Data)
		}
	}
	return text.String()
}

func TestTheLastTextStaysWithTheSignature(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		template string
		word     []string
		html     string
	}{
		"a seal and its date": {
			template: asParagraphs + "（盖章）\n{{成文日期}}",
			word:     []string{"乙", "（盖章）"},
			html:     "乙（盖章）2026年11月22日",
		},
		"after empty blocks": {
			template: asParagraphs + emptyTable + "[line=8]\n" + sealTable,
			word:     []string{"乙", ""},
			html:     "乙（盖章）",
		},
		"after a table": {template: asRows + sealTable, word: []string{"乙", "行", ""}, html: "乙行（盖章）"},
		"within a table": {
			template: "@table 1\n| 甲 |\n| 乙 |\n| 验收人签字 |\n@end",
			word:     []string{"乙"},
			html:     "乙验收人签字",
		},
		"a column for signing": {
			template: asParagraphs + "@table 1\n|[header] 签字 |\n| 丙 |\n| 丁 |\n@end",
			word:     []string{"乙", "签字", "丙"},
			html:     "乙签字丙丁",
		},
		"no signature": {template: asParagraphs + "自签字盖章之日起生效。", word: nil, html: ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			file := fillLetter(t, tc.template, "甲", "乙")
			require.Equal(t, tc.word, keptInWord(t, file))
			require.Equal(t, tc.html, keptInHTML(t, file))
			require.Equal(t, 1, strings.Count(shown(t, file.HTML()), "甲"))
			require.Equal(t, 1, strings.Count(shown(t, file.HTML()), "乙"))
		})
	}
}

func TestASignatureIsToldFromTextByItsWords(t *testing.T) {
	t.Parallel()
	type letter struct {
		Clerk  string `doc:"经办人" help:"姓名"`
		Issuer string `doc:"落款" help:"单位"`
	}
	keptBefore := func(line string) []string {
		k := document.Define(document.Spec[letter]{Key: "letter", Template: "正文\n" + line})
		return keptInWord(t, documenttest.Fill(t, k, nil, letter{Clerk: "丁一", Issuer: "居委会"}))
	}

	for _, signature := range []string{
		"甲方（盖章）", "监票人：＿＿＿＿", "移交人（上一届主任）：", "供应商确认", "经办人：　　年　月　日", "经办人 {{经办人}}",
		"经办人：{{经办人}}", "经办人：　　审核人：",
		"日期", "{{落款}}", "签订日期：＿＿年＿月＿日", "{{成文日期}}",
	} {
		require.Equal(t, []string{"正文"}, keptBefore(signature), signature)
	}

	for _, text := range []string{"三、结果确认", "修正须经供应商确认", "经办人", "经办人应当核对原件。", "经办人：{{经办人}}，电话见附件。"} {
		require.Empty(t, keptBefore(text), text)
	}
}

func TestValuesCardsAndLongListsAreNoSignatures(t *testing.T) {
	t.Parallel()
	require.Empty(t, keptInWord(t, fillLetter(t, asParagraphs, "甲", "（盖章）")))
	const cards = "@table 1 1 height=60\n|[exact] {{#正文}}{{本项}} | （盖章）{{/正文}} |\n@end"
	require.Empty(t, keptInWord(t, fillLetter(t, cards, "甲", "乙")))
	const list = "名册\n@table 1 1\n| {{#正文}}{{本项}} | 签名：{{/正文}} |\n@end"
	require.Empty(t, keptInWord(t, fillLetter(t, list, slices.Repeat([]string{"甲"}, 40)...)))
}

func TestTheLastParagraphOfAnOfficialLetterStaysWithTheSignature(t *testing.T) {
	t.Parallel()
	k := document.Define(document.Spec[signedLetter]{Key: "letter", RedHeadText: asParagraphs})
	template, err := k.RedHead()
	require.NoError(t, err)
	file := documenttest.Fill(t, k, template, signedLetter{Paragraphs: []string{"第一段", "第二段"}})
	require.Equal(t, []string{"第二段"}, keptInWord(t, file))
}
