package api

import (
	"bytes"
	_ "embed"
	"errors"
	"html/template"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/gin-gonic/gin"

	"gongzhi/calendar"
	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/procedure"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

//go:embed page.html
var noticeText string

var noticeTemplate = template.Must(template.New("notice").Funcs(template.FuncMap{"spaced": spaced}).Parse(noticeText))

// noticePage is what the template shows.
type noticePage struct {
	Poll  PublicPoll
	Self  string
	State string
	Shown string // last day on which the roll is on display; empty: it is not
	Check *receiptCheck
	QR    *qrDrawing // of the newest checkpoint
	Rows  []noticeRow
}

// receiptCheck is the answer to somebody who asks for a receipt.
type receiptCheck struct {
	Proof *ballot.Proof
	Place int64  // from 1
	Cast  string // 同意，3月2日 00:00 收到
	// Listed is the ballot's number on the list of ballots, which is there after the count.
	Listed string
	Why    string
}

// noticeRow is one line of the count.
type noticeRow struct{ Name, Heads, Area string }

var pollStates = map[ballot.PollState]string{
	ballot.Preparing: "准备中，还没有开始表决。", ballot.Open: "正在表决。", ballot.Closed: "表决已经结束，正在计票。",
	ballot.Counted: "初步统计结果公示，正在询异。", ballot.Final: "结果已经确定。", ballot.Void: "本次表决已经终止，没有结果。",
}

// Page serves the public pages of a vote: its notice and, under that path, its roll and its list of
// ballots.
func (h *Handlers) Page(g *gin.Context) {
	escaped, roll := strings.CutSuffix(strings.TrimPrefix(g.Request.URL.EscapedPath(), urlpath.Public), wallSuffix)
	escaped, ballots := strings.CutSuffix(escaped, ballotsSuffix)
	number, err := url.PathUnescape(escaped)
	reads := g.Request.Method == http.MethodGet || g.Request.Method == http.MethodHead
	switch {
	case err != nil || number == "" || strings.Contains(number, "/") || !reads || roll && ballots:
		h.noticeMissing(g)
	case roll:
		h.wall(g, number)
	case ballots:
		h.ballots(g, number)
	default:
		h.notice(g, number)
	}
}

// notice serves the page of a vote: whole, as the server writes it.
func (h *Handlers) notice(g *gin.Context, number string) {
	page := noticePage{Self: urlpath.PublicPage(number)}
	var err error
	if page.Poll, err = h.publicView(g.Request.Context(), number); err != nil {
		h.noticeFailed(g, err)
		return
	}
	page.State = pollStates[page.Poll.State]
	if page.Poll.State == ballot.Preparing {
		shown, err := h.rollShown(g.Request.Context(), number)
		if err != nil {
			h.noticeFailed(g, err)
			return
		}
		if shown != nil && shown.State == "running" {
			page.Shown = shown.Deadline.Day.Long()
		}
	}
	if len(page.Poll.Checkpoints) > 0 {
		qr, err := qrOf(page.Poll.Checkpoints[0].Note)
		if err != nil {
			h.noticeFailed(g, err)
			return
		}
		page.QR = &qr
	}
	if r := page.Poll.Result; r != nil {
		page.Rows = noticeRows(*r)
	}
	if asked := g.Query("receipt"); asked != "" {
		if page.Check, err = h.checkReceipt(g, number, asked); err != nil {
			h.noticeFailed(g, err)
			return
		}
	}
	var out bytes.Buffer
	if err := noticeTemplate.Execute(&out, page); err != nil {
		h.noticeFailed(g, err)
		return
	}
	g.Header("Cache-Control", "no-store")
	rest.WriteHTML(g, http.StatusOK, out.Bytes())
}

func (h *Handlers) checkReceipt(g *gin.Context, number, asked string) (*receiptCheck, error) {
	proof, err := h.Checkpointer.Proof(g.Request.Context(), number, tracker(asked))
	if refusal := (*procedure.Error)(nil); errors.As(err, &refusal) {
		return &receiptCheck{Why: refusal.Message}, nil
	}
	check := &receiptCheck{Proof: &proof, Place: proof.Index + 1, Listed: ballot.ListedAs(proof.Leaf)}
	if choice, at, ok := ballot.ReadLeaf(proof.Leaf); ok {
		check.Cast = choice.Label() + "，" + h.shortTime(at) + " 收到"
	}
	return check, err
}

// shortTime writes a moment in Chinese time, with the year only when it is not this one.
func (h *Handlers) shortTime(t time.Time) string {
	t, now := t.In(calendar.Zone), h.Clock.Now().In(calendar.Zone)
	if t.Year() != now.Year() {
		return t.Format("2006年1月2日 15:04")
	}
	return t.Format("1月2日 15:04")
}

func (h *Handlers) noticeMissing(g *gin.Context) {
	rest.WriteHTML(g, http.StatusNotFound, []byte(plainPage("没有这个表决", "请核对网址，或向组织单位询问。")))
}

func (h *Handlers) noticeFailed(g *gin.Context, err error) {
	p := rest.Explain(g.Request.Context(), h.Logger, err)
	if p.Status == http.StatusNotFound {
		h.noticeMissing(g)
		return
	}
	rest.WriteHTML(g, p.Status, []byte(plainPage(p.Title, p.Detail)))
}

// plainPage is a page of one sentence.
func plainPage(title, text string) string {
	return `<!doctype html><html lang="zh-CN"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><title>` +
		template.HTMLEscapeString(title) + `</title></head><body style="font-size:1.25rem;margin:2rem"><h1>` +
		template.HTMLEscapeString(title) + `</h1><p>` + template.HTMLEscapeString(text) + `</p></body></html>`
}

func noticeRows(r ballot.Result) []noticeRow {
	t := r.Totals
	row := func(name string, w rules.Weight) noticeRow {
		return noticeRow{Name: name, Heads: grouped(w.Heads), Area: squareMetres(w.Area)}
	}
	choices := []noticeRow{row("同意", t.Yes), row("不同意", t.No), row("弃权", t.Abstain)}
	if r.AreasWithheld {
		for i := range choices {
			choices[i].Area = "不公布"
		}
	}
	return append(append([]noticeRow{row("清册总数", t.All)}, choices...), row("已签收未表决", t.Signed))
}

// Window formats the voting period.
func (p noticePage) Window() string {
	if p.Poll.Opens == nil || p.Poll.Closes == nil {
		return "还没有确定。"
	}
	return p.Time(*p.Poll.Opens) + " 至 " + rest.EndTime(*p.Poll.Closes)
}

// Time formats a time in China Standard Time.
func (noticePage) Time(t time.Time) string {
	return calendar.DateOf(t).Long() + t.In(calendar.Zone).Format(" 15:04")
}

// ByArea reports whether area counts.
func (p noticePage) ByArea() bool { return p.Poll.counting == rules.ByOwner }

// Heads names what is counted by heads.
func (p noticePage) Heads() string {
	if p.Poll.counting == rules.ByHousehold {
		return "户数"
	}
	return "人数"
}

// Weight formats a weight.
func (p noticePage) Weight(w rules.Weight) string {
	text := grouped(w.Heads) + " " + headUnit(p.Poll.counting)
	if p.ByArea() {
		text += "，专有部分面积 " + squareMetres(w.Area) + " 平方米"
	}
	return text
}

// Ratio formats a test's threshold: 不少于 3/4, 超过 1/2.
func (noticePage) Ratio(r rules.Ratio) string {
	word := "不少于"
	if r.Strict {
		word = "超过"
	}
	return word + " " + strconv.FormatInt(r.Num, 10) + "/" + strconv.FormatInt(r.Den, 10)
}

// squareMetres writes an area in 0.01 m²: 5,440.00.
func squareMetres(area int64) string {
	cents := strconv.FormatInt(100+area%100, 10)
	return grouped(area/100) + "." + cents[1:]
}

// grouped writes a count with a comma before every third digit.
func grouped(n int64) string {
	digits := strconv.FormatInt(n, 10)
	var b strings.Builder
	for i, d := range digits {
		if i > 0 && (len(digits)-i)%3 == 0 {
			b.WriteByte(',')
		}
		b.WriteRune(d)
	}
	return b.String()
}
