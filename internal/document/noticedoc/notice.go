// Package noticedoc prints a public notice in the national layout for official documents (党政机关公文格式, GB/T
// 9704-2012). In its structs, the tag doc is a placeholder's name in the Word template, and the tag help explains it
// to the administrator.
package noticedoc

import (
	"cmp"
	"context"
	_ "embed"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/document/docx"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
)

//go:embed notice.txt
var template string

// Placeholders holds the values that fill the template of a notice.
type Placeholders struct {
	Series string         `doc:"文头" help:"红线上方的红色文字，如“潮声社区第7届居民委员会换届选举公告”；非系列公告为空"`
	No     string         `doc:"期号" help:"系列公告中的序号，如 2-1"`
	Title  string         `doc:"标题,required" help:"公告的标题"`
	Body   []Part         `doc:"正文,required" help:"正文的各个部分，每部分仅含下列一种内容"`
	Signed string         `doc:"落款,required" help:"发布公告的单位"`
	Code   document.Image `doc:"二维码" help:"供居民用手机查看公告的二维码；无公开页时为空"`
	Scan   string         `doc:"二维码说明" help:"二维码的用途：查看全部公告或提出异议"`
}

// IssuerName returns the body that has published the notice.
func (s Placeholders) IssuerName() string { return s.Signed }

// Part is a block as a template sees it: exactly one field is set.
type Part struct {
	Heading   string   `doc:"小标题,required" help:"小标题，如“一、……”"`
	Text      string   `doc:"段落,required" help:"一段文字"`
	Names     []string `doc:"名单,required" help:"姓名列表"`
	LongNames []string `doc:"长名单,required" help:"名称列表，其中有名称超过六个字"`
	Rows      []Line   `doc:"表格,required" help:"连续多行“项目：内容”"`
}

// Line is a row as a template sees it.
type Line struct {
	Head string `doc:"项目,required" help:"冒号前的文字"`
	Text string `doc:"内容,required" help:"冒号后的文字"`
}

// Kind returns the document kind that prints a case's notices. link returns the public page of a notice, or "" if it
// has none. Notices are archived as texts, which can be redacted, so their Word files are not archived.
func Kind(link func(context.Context, document.Case, record.Notice) string) document.Kind {
	sample, _ := PlaceholdersOf(
		record.Notice{
			Series: "示例社区第 7 届居民委员会换届选举公告",
			No:     "9",
			Title:  "正式候选人公告",
			Signed: "示例社区居民选举委员会",
			Body: blocks.Join(
				blocks.Text("经资格审查，现将正式候选人公布如下。"),
				blocks.Heading("一、委员候选人"),
				blocks.Names([]string{"丁一", "于二", "王三", "刘四", "陈五"}),
				blocks.Pair("选举日", "2026年11月22日"),
				blocks.Pair("投票时间", "8:00 至 18:00"),
			),
		},
		nil,
		"https://example.org/gs",
	) // a short link fits into a code
	return document.Define(document.Spec[Placeholders]{
		Key:           "notice",
		Title:         "公告",
		NotesReadings: true,
		Template:      template,
		Sample:        sample,
		OnePage:       true,
		NoArchive:     true,
		List: func(_ context.Context, c document.Case) (all []document.Document[Placeholders], _ error) {
			for _, n := range c.Notices {
				all = append(all, document.Document[Placeholders]{
					ID:    DocumentID(n),
					Title: n.Title + n.TitleMark(),
					At:    n.From,
					Data: func(ctx context.Context) (Placeholders, error) {
						return PlaceholdersOf(n, c.Units, link(ctx, c, n))
					},
				})
			}
			return all, nil
		},
	})
}

// DocumentID returns the id of a notice among the documents of its case.
func DocumentID(n record.Notice) string { return strings.TrimPrefix(n.ID, n.Case+".") }

// PlaceholdersOf returns the placeholder values of a notice, with a QR code if link is set. A notice without an issuer
// is
// signed with the name that the district had when it was posted.
func PlaceholdersOf(n record.Notice, units record.Tree, link string) (s Placeholders, err error) {
	const widest = 12 // half characters of a name that stands in a row of four
	s = Placeholders{
		Series: blocks.RemoveDigitSpaces(n.Series),
		No:     n.No,
		Title:  cmp.Or(n.Subject, n.Title) + n.TitleMark(),
		Signed: cmp.Or(n.Signed, units[n.District].NameAt(n.From)),
	}

	for _, b := range blocks.Join(blocks.Text(n.StateNote), n.Body, displayPeriod(n)).Layout() {
		var p Part
		switch {
		case b.Kind == blocks.KindHeading:
			p.Heading = b.Text
		case slices.ContainsFunc(b.Names, func(name string) bool { return docx.HalfWidths(name) > widest }):
			p.LongNames = b.Names
		default:
			p.Text, p.Names = b.Text, b.Names
		}
		for _, r := range b.Rows {
			p.Rows = append(p.Rows, Line(r))
		}
		s.Body = append(s.Body, p)
	}

	if link != "" {
		switch {
		case n.Objections == "" || !strings.HasSuffix(link, n.ID):
			s.Scan = "扫码查看全部公告"
		case n.State.IsOver():
			s.Scan = "扫码查看本公告"
		default:
			s.Scan = "如有异议，请扫码提出"
		}
		s.Code, err = document.QRCode(link, 22)
	}

	return s, err
}

// displayPeriod returns the sentence with the last day of a notice's display (公示); nil if it has none, its
// text names that day, or it is replaced or void.
func displayPeriod(n record.Notice) blocks.Body {
	until, err := calendar.ParseDate(n.Until)
	if err != nil || n.State.IsOver() || strings.Contains(n.Body.String(), until.Long()) {
		return nil
	}
	return blocks.Text("公示至" + until.Long() + "止。")
}
