package document_test

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document"
	"gongzhi/internal/document/documenttest"
)

type person struct {
	Name  string `doc:"姓名,required" help:"姓名"`
	Votes int    `doc:"得票" help:"得票"`
	Won   bool   `doc:"当选" help:"是否当选"`
}

type post struct {
	Title  string   `doc:"名称" help:"职务"`
	People []person `doc:"候选人" help:"候选人"`
}

type paper struct {
	Community string         `doc:"社区" help:"社区"`
	Day       time.Time      `doc:"选举日" help:"选举日"`
	Posts     []post         `doc:"职务" help:"职务"`
	People    []person       `doc:"选民" help:"选民"`
	Staff     []string       `doc:"监票人" help:"监票人"`
	Chair     *person        `doc:"主任" help:"主任"`
	Code      document.Image `doc:"二维码" help:"二维码"`
}

func sample() paper {
	people := []person{{"丁一", 30, true}, {"于二", 0, false}, {"王三", 7, false}}
	return paper{
		Community: "潮声社区",
		Day:       time.Date(2026, 11, 21, 17, 0, 0, 0, time.UTC),
		People:    people,
		Staff:     []string{"甲", "乙"},
		Posts:     []post{{"主任", people[:2]}, {"委员", people[2:]}, {Title: "副主任"}},
	}
}

func kindOf(template string) document.Kind {
	return document.Define(document.Spec[paper]{
		Key:      "test",
		Title:    "试",
		Template: template,
		Sample:   sample(),
		List:     func(context.Context, document.Case) ([]document.Document[paper], error) { return nil, nil },
	})
}

func TestFill(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ template, want string }{
		"values":          {"{{社区}}{{选举日}}：{{监票人}} {{办件编号}} {{成文日期}}", "潮声社区2026年11月22日：甲、乙 XW-0001 2026年11月22日"},
		"typed by hand":   {"｛｛ 社 区 ｝｝{ {＃监票人} }{{本项}}{{／监票人}}{{……主任}}缺{{/主任}}", "潮声社区甲乙缺"},
		"split over runs": {"前{**{社**区}__}后__{{社区}}", "前潮声社区后潮声社区"},
		"in a paragraph": {
			"{{#选民}}{{序号}}.{{姓名}}{{#当选}}（当选）{{/当选}}{{^得票}}（无票）{{/得票}}；{{/选民}}",
			"1.丁一（当选）；2.于二（无票）；3.王三；",
		},
		"an empty line": {"上\n{{#主任}}主任 {{姓名}}{{/主任}}\n下", "上\n下"},
		"paragraphs": {
			"{{#职务}}\n{{社区}}{{名称}}\n{{#候选人}}\n{{姓名}}\n{{/候选人}}{{^候选人}}\n无\n{{/候选人}}\n{{/职务}}",
			"潮声社区主任\n丁一\n于二\n潮声社区委员\n王三\n潮声社区副主任\n无",
		},
		"tags beside text": {"{{#监票人}}第{{序号}}位\n{{本项}}{{/监票人}}", "第1位\n甲\n第2位\n乙"},
		"rows": {
			"@table 1 1\n|[header] 名 | 票 |\n|[span=2] {{#职务}}{{名称}} |\n| {{#候选人}}{{姓名}} | {{得票}}{{/候选人}}{{/职务}} |\n@end",
			"名 | 票\n主任\n丁一 | 30\n于二 | 0\n委员\n王三 | 7\n副主任",
		},
		"rows of tags":      {"@table 1 1\n| {{#监票人}} |\n| {{本项}} | 签名 |\n| {{/监票人}} |\n@end", "甲 | 签名\n乙 | 签名"},
		"no rows":           {"上\n@table 1 1\n| {{#主任}}{{姓名}} | {{/主任}} |\n@end\n下", "上\n下"},
		"tables stay apart": {"{{#监票人}}\n@table 1\n| {{本项}} |\n@end\n{{/监票人}}", "甲\n\n乙"},
		"flowing":           {"@table 1 1\n| {{#选民 横排}}{{序号}}{{姓名}}{{/选民}} | |\n@end", "1丁一 | 2于二\n3王三 | "},
		"dividing": {
			"@table 1 3\n| 名 | {{#选民 分列}}{{姓名}}{{/选民}} |\n| 签 | {{#监票人 分列}}{{本项}}{{/监票人}} |\n@end",
			"名 | 丁一 | 于二 | 王三\n签 | 甲 | 乙",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			k := kindOf(c.template)
			require.Equal(t, c.want, documenttest.Text(t, k, sample()))
			documenttest.Check(t, k)
			page := documenttest.Fill(t, k, nil, sample()).HTML()
			require.Equal(t, strings.Join(strings.Fields(strings.ReplaceAll(c.want, "|", "")), ""), shown(t, page),
				"the page says what the Word file says")
		})
	}
}

func TestSplitCellsShareTheirWidth(t *testing.T) {
	t.Parallel()
	k := kindOf("@table 1 3\n| 名 | {{#选民 分列}}{{姓名}}{{/选民}} |\n| 签 | 全 |\n@end")
	page := documenttest.Fill(t, k, nil, sample()).HTML()
	require.Equal(t, 4, strings.Count(page, "<col "))
	require.Equal(t, 1, strings.Count(page, `colspan="3"`))
	require.Regexp(t, `width:2(5\.0|4\.9)\d+%`, page)
}

func TestMergedCellsAndNewPages(t *testing.T) {
	t.Parallel()
	k := kindOf("@page landscape\n@header {{社区}}\n{{#监票人 分页}}\n@table 1 1\n| {{本项}} | 上 |\n| ^ | 下 |\n@end\n{{/监票人}}")
	file := documenttest.Fill(t, k, nil, sample())
	page := file.HTML()
	require.Equal(t, 2, strings.Count(page, `rowspan="2"`))
	require.Equal(t, 1, strings.Count(page, `class="page-start`))
	require.Contains(t, page, "size:841.9pt 595.3pt")
	require.Contains(t, page, `@top-center{content:"" "潮声社区";`)
	require.Contains(t, page, `@bottom-center{content:"" "第 " counter(page) " 页";`)
	word := unzip(t, file.Word())
	require.Equal(t, 1, strings.Count(word["word/document.xml"], "<w:pageBreakBefore/>"))
	require.Contains(t, word["word/header1.xml"], "潮声社区")
	require.Contains(t, word["word/footer2.xml"], `w:instr="PAGE"`)
}

func TestUsersTextStaysText(t *testing.T) {
	t.Parallel()
	const wild = `{{选举日}}{{#选民}}<b>&amp;"</style><script>𠮷`
	data := paper{Community: wild + "\x00\x1b\xff\uFFFE\n第二行"}
	file := documenttest.Fill(t, kindOf("@header {{社区}}\n{{社区}}"), nil, data)
	require.Equal(t, wild+"\n第二行", documenttest.TextOf(t, file.Word()))
	page := file.HTML()
	require.Equal(t, wild+"第二行", shown(t, page))
	require.NotContains(t, page, "<script")
	require.Equal(t, 1, strings.Count(page, "</style>"))
}

func TestOnePage(t *testing.T) {
	t.Parallel()
	k := kindOf("@page official\n{{#监票人}}\n{{本项}}\n{{/监票人}}")
	k.OnePage = true
	for lines, size := range map[int]string{10: "32", 25: "28", 32: "24", 60: "32"} {
		data := paper{Staff: strings.Fields(strings.Repeat("一行 ", lines))}
		require.Contains(t, unzip(t, documenttest.Word(t, k, data))["word/document.xml"], `<w:sz w:val="`+size+`"/>`,
			"%d lines", lines)
	}
}

func cards(n int) (document.Kind, paper) {
	data := sample()
	data.People = nil
	for i := range n {
		data.People = append(data.People, person{Name: fmt.Sprint("选民", i)})
	}
	return kindOf("@table 1 1 borders=dashed\n|[height=60 exact] {{#选民 横排}}{{社区}}\n[size=18] 选民证\n姓名：{{姓名}}\n编号：{{序号}}\n{{选举日}}\n{{社区}}居民选举委员会{{/选民}} | |\n@end"),
		data
}

// brokenPipe takes a number of bytes.
type brokenPipe struct{ left int }

func (p *brokenPipe) Write(b []byte) (int, error) {
	p.left -= len(b)
	if p.left < 0 {
		return 0, io.ErrClosedPipe
	}
	return len(b), nil
}

func TestWritingStopsWhenTheReaderLeaves(t *testing.T) {
	t.Parallel()
	k, data := cards(20000)
	file := documenttest.Fill(t, k, nil, data)
	require.ErrorIs(t, file.WriteHTML(&brokenPipe{1000}), io.ErrClosedPipe)
	require.ErrorIs(t, file.WriteWord(&brokenPipe{1000}), io.ErrClosedPipe)
}

func BenchmarkTwentyThousandCards(b *testing.B) {
	k, data := cards(20000)
	file := documenttest.Fill(b, k, nil, data)
	for name, write := range map[string]func(io.Writer) error{"word": file.WriteWord, "html": file.WriteHTML} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				require.NoError(b, write(io.Discard))
			}
		})
	}
}
