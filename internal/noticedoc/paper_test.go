package noticedoc

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestBlocks(t *testing.T) {
	t.Parallel()
	text := "一、名单\n下列人员当选：\n甲、乙、丙\n主任（应选 1 人）：甲\n委员（应选 3 人）：乙、丙\n\n缺额另行选举。\n联系人：丁\n第 1 次投票：收回 3 张。"
	require.Equal(t, []Block{
		{Kind: Heading, Text: "一、名单"}, {Kind: Text, Text: "下列人员当选："}, {Kind: Names, Names: []string{"甲", "乙", "丙"}},
		{Kind: Rows, Rows: []Row{{"主任（应选1人）", "甲"}, {"委员（应选3人）", "乙、丙"}}}, {Kind: Text, Text: "缺额另行选举。"},
		{Kind: Text, Text: "联系人：丁"}, {Kind: Text, Text: "第1次投票：收回3张。"},
	}, Blocks(text))
	require.Empty(t, Blocks(" \n"))
}

// parts opens a file as Word does: every part is well-formed XML, has a type, and every relationship leads to a part.
func parts(t *testing.T, file []byte) map[string]string {
	t.Helper()
	z, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	require.NoError(t, err)
	all := map[string]string{}
	for _, f := range z.File {
		r, err := f.Open()
		require.NoError(t, err)
		content, err := io.ReadAll(r)
		require.NoError(t, err)
		all[f.Name] = string(content)
		for d := xml.NewDecoder(bytes.NewReader(content)); ; {
			_, err := d.Token()
			if errors.Is(err, io.EOF) {
				break
			}
			require.NoError(t, err, f.Name)
		}
	}
	require.Equal(t, "[Content_Types].xml", z.File[0].Name)
	var types typesXML
	require.NoError(t, xml.Unmarshal([]byte(all["[Content_Types].xml"]), &types))
	for _, o := range types.Overrides {
		require.Contains(t, all, strings.TrimPrefix(o.Part, "/"))
	}
	for _, rels := range []struct{ name, from string }{{"_rels/.rels", ""}, {"word/_rels/document.xml.rels", "word"}} {
		var r relationsXML
		require.NoError(t, xml.Unmarshal([]byte(all[rels.name]), &r))
		require.NotEmpty(t, r.All)
		for _, one := range r.All {
			require.Contains(t, all, path.Join(rels.from, one.Target))
		}
	}
	return all
}

// textOf is what stands in a document, a paragraph a line.
func textOf(t *testing.T, document string) string {
	t.Helper()
	var b strings.Builder
	for d := xml.NewDecoder(strings.NewReader(document)); ; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return b.String()
		}
		require.NoError(t, err)
		switch x := token.(type) {
		case xml.CharData:
			b.Write(x)
		case xml.EndElement:
			if x.Name.Local == "p" {
				b.WriteByte('\n')
			}
		}
	}
}

func TestDocxIsAWholePackage(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("很长", 5000)
	wild := "<w:p>&amp; \"引号\" 𠮷野家 \x00\x07\x1b[31m 甲\uFFFE " + string([]byte{0xff})
	file, err := Docx(Sheet{Series: "潮声社区第 7 届居民委员会换届选举公告", No: "2-1", Title: wild, Signed: "潮声社区居民选举委员会", Day: "2026年11月4日",
		Body: append(Blocks(wild+"\n"+long+"\n甲、乙、丙、丁、戊\n主任：甲\n委员：乙"), Block{Kind: Heading, Text: "一、说明"})})
	require.NoError(t, err)
	document := parts(t, file)["word/document.xml"]
	text := textOf(t, document)
	kept := "<w:p>&amp; \"引号\" 𠮷野家 [31m 甲 "
	require.Equal(t, 2, strings.Count(text, strings.TrimSpace(kept)), "in the title and in the text, as text")
	require.Contains(t, text, long)
	require.Contains(t, text, "第2-1号")
	require.Equal(t, 2, strings.Count(document, "<w:tbl>"))
	require.Contains(t, document, `w:w="11906" w:h="16838"`)
}

func TestDocxOfNothing(t *testing.T) {
	t.Parallel()
	file, err := Docx(Sheet{})
	require.NoError(t, err)
	parts(t, file)
}
