package document_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/document"
	"gongzhi/internal/domain/document/documenttest"
	"gongzhi/internal/domain/document/docx"
)

func TestTheLastParagraphStaysWithTheSignature(t *testing.T) {
	t.Parallel()
	type letter struct {
		Paragraphs []string `doc:"正文" help:"各段"`
	}
	k := document.Define(document.Spec[letter]{Key: "letter", RedHeadText: "{{#正文}}\n[indent] {{本项}}\n{{/正文}}"})
	template, err := k.RedHead()
	require.NoError(t, err)
	file, err := docx.Open(documenttest.Fill(t, k, template, letter{[]string{"第一段", "第二段"}}).Word())
	require.NoError(t, err)
	kept := map[string]bool{}
	for p := range file.Sections[0].Body.Children {
		kept[docx.Text(p)] = p.Child("w:pPr").On("w:keepNext")
	}
	require.False(t, kept["第一段"])
	require.True(t, kept["第二段"], "%v", kept)
}
