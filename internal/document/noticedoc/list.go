package noticedoc

import (
	"cmp"
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file joins the notices of several cases into one poster (公示名单). Its rows are cut from the texts of the
// notices, so the poster discloses nothing that they do not.

//go:embed list.txt
var listTemplate string

// List holds the placeholders of a poster.
type List struct {
	Title    string     `doc:"标题,required" help:"名单的标题"`
	Lead     string     `doc:"说明,required" help:"件数和公示期；公示期不同的，在各行注明"`
	Common   string     `doc:"共同内容" help:"各件公示相同的文字，不同之处以栏目名称代替；各行均为全文时为空"`
	Heads    []string   `doc:"栏目" help:"序号之后各栏的名称"`
	Rows     []ListRow  `doc:"名单,required" help:"每个办件一行"`
	HasCodes bool       `doc:"受理异议" help:"是否有公示可以扫码提出异议"`
	Codes    []ListCode `doc:"二维码表" help:"受理异议的公示，每件一个二维码"`
	Objects  string     `doc:"异议方式,required" help:"如何提出异议"`
	Signed   string     `doc:"落款,required" help:"发布公示的单位，每个单位一行"`
}

// IssuerName returns the bodies that have published the notices.
func (l List) IssuerName() string { return l.Signed }

// ListRow is one notice on a poster.
type ListRow struct {
	No    string   `doc:"行号" help:"从 1 开始的序号"`
	Cells []string `doc:"各栏,required" help:"各栏目的内容；该行为全文时为空"`
	Text  string   `doc:"内容,required" help:"公示的全文及其更正；仅用于有更正或无法分栏的公示"`
}

// ListCode is the QR code for objections to one notice on a poster.
type ListCode struct {
	No   string         `doc:"行号" help:"该公示在名单中的序号"`
	Code document.Image `doc:"二维码" help:"对该公示提出异议的二维码"`
}

// Listed is a notice for a poster.
type Listed struct {
	record.Notice
	Wording     Wording
	Corrections []record.Notice
	Link        string // the page that takes objections, or ""
}

// ListKind returns the document kind of a poster. No single case has such a document.
func ListKind() document.Kind {
	sample := func(name string) Listed {
		return Listed{
			Notice: record.Notice{
				Title:  "高龄津贴公示",
				Text:   name + "申请高龄津贴，拟每年发放 100.00 元。",
				From:   time.Date(2026, 3, 2, 9, 0, 0, 0, calendar.Zone),
				Until:  "2026-03-09",
				Signed: "示例社区居民委员会",
			},
			Wording: Wording{
				Text:   "{elder}申请高龄津贴，拟每年发放 {amount}。",
				Quotes: map[string]Quote{"elder": {Title: "老人姓名"}, "amount": {Title: "津贴金额"}},
			},
			Link: "https://example.org/bs",
		}
	}
	list, _ := ListOf([]Listed{sample("丁一"), sample("于二")}, nil) // a short link fits into a code

	return document.Define(document.Spec[List]{
		Key:       "notice_list",
		Title:     "公示名单",
		Template:  listTemplate,
		Sample:    list,
		NoArchive: true,
		List:      func(context.Context, document.Case) ([]document.Document[List], error) { return nil, nil },
	})
}

// ListOf returns the placeholder values of a poster of at least one notice. A title, a period or a publisher that all
// notices share is printed once, and otherwise in each row.
func ListOf(notices []Listed, units record.Tree) (list List, err error) {
	signerOf := func(n Listed) string { return cmp.Or(n.Signed, units[n.District].NameAt(n.From)) }
	titles := record.AppendOnce(nil, slicex.Map(notices, func(n Listed) string { return n.Title })...)
	periods := record.AppendOnce(nil, slicex.Map(notices, Listed.period)...)
	signers := record.AppendOnce(nil, slicex.Map(notices, signerOf)...)

	verb, period := "公示", "公示期"
	hasPeriods := slices.ContainsFunc(notices, func(n Listed) bool { return n.Until != "" })
	if !hasPeriods { // as the notices of decisions
		verb, period = "公布", "公布日期"
	}

	list = List{
		Title:    verb + "名单",
		Lead:     fmt.Sprintf("现将以下%d件予以%s，%s见各行。", len(notices), verb, period),
		HasCodes: slices.ContainsFunc(notices, func(n Listed) bool { return n.Link != "" }),
		Signed:   strings.Join(signers, "\n"),
	}
	if len(titles) == 1 {
		subject := strings.TrimSuffix(strings.TrimSuffix(titles[0], "名单"), "公示")
		list.Title = strings.TrimSuffix(subject, verb) + list.Title
	}
	if len(periods) == 1 {
		list.Lead = fmt.Sprintf("现将以下%d件予以%s。%s：%s。", len(notices), verb, period, periods[0])
	}
	list.Objects = describeObjecting(signers, hasPeriods, list.HasCodes)

	var details []detail
	if len(periods) > 1 {
		details = append(details, detail{period, Listed.period})
	}
	if len(signers) > 1 {
		details = append(details, detail{"公示单位", signerOf})
	}
	list.addRows(notices, units, details, len(titles) > 1)

	err = list.addCodes(notices)
	return list, err
}

// detail is something besides their texts in which the notices of a poster differ.
type detail struct {
	title string
	of    func(Listed) string
}

// addRows adds a row for each notice. The first wording that can be cut gives the columns. A notice is printed whole if
// it does not fit them, has been corrected, or needs its own title.
func (l *List) addRows(notices []Listed, units record.Tree, details []detail, needsTitles bool) {
	l.Heads = []string{"公示内容"}
	for i, n := range notices {
		row := ListRow{No: fmt.Sprint(i + 1)}
		fitsColumns := l.Common == "" || l.Common == n.Wording.common()
		if fitsColumns && !needsTitles && len(n.Corrections) == 0 {
			row.Cells = n.cutValues(units)
		}

		if row.Cells == nil {
			row.Text = n.wholeText(details, needsTitles)
		} else {
			l.Common, l.Heads = n.Wording.common(), n.Wording.heads()
			for _, d := range details {
				l.Heads = append(l.Heads, d.title)
				row.Cells = append(row.Cells, d.of(n))
			}
		}
		l.Rows = append(l.Rows, row)
	}

	if l.Common != "" {
		l.Common = "公示内容（〔〕内各项见下表）：" + l.Common
	}
}

func (n Listed) wholeText(details []detail, needsTitle bool) string {
	var lines []string
	if needsTitle {
		lines = append(lines, n.Title)
	}
	lines = append(lines, n.Text)
	for _, correction := range n.Corrections {
		lines = append(lines, "更正："+correction.Text)
	}
	for _, d := range details {
		lines = append(lines, d.title+"："+d.of(n))
	}
	return strings.Join(lines, "\n")
}

// addCodes adds the QR codes. They stand apart from the rows, which are too low to keep one code clear of the next.
func (l *List) addCodes(notices []Listed) error {
	for i, n := range notices {
		if n.Link == "" {
			continue
		}
		code, err := document.QRCode(n.Link, 19)
		if err != nil {
			return err
		}
		l.Codes = append(l.Codes, ListCode{No: l.Rows[i].No, Code: code})
	}
	return nil
}

// period returns the days of a notice's display.
func (n Listed) period() string {
	day := func(d calendar.Date) string { return fmt.Sprintf("%d年%d月%d日", d.Year, d.Month, d.Day) }
	from := day(calendar.DateOf(n.From))
	until, err := calendar.ParseDate(n.Until)
	if err != nil {
		return from + "起"
	}
	return from + "至" + day(until)
}

func describeObjecting(signers []string, hasPeriods, hasCodes bool) string {
	whom := "该行的公示单位"
	if len(signers) == 1 {
		whom = signers[0]
	}
	if !hasPeriods {
		return "如有异议，请向" + whom + "反映。"
	}
	if hasCodes {
		return "如有异议，请在公示期内按序号扫描文后的二维码提出，或向" + whom + "反映。"
	}
	return "如有异议，请在公示期内向" + whom + "反映。"
}
