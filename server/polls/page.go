package polls

import (
	"context"
	"embed"
	"encoding/base64"
	"errors"
	"html/template"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/gin-gonic/gin"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/server/htmlpage"
	"gongzhi/server/rest"
)

// This file renders the public HTML page of a vote, on which residents read its state and result, and check with the
// receipt of their ballot that it is in the ledger (the append-only log of ballots).

//go:embed *.html
var pageFiles embed.FS

var (
	pageFuncs = template.FuncMap{
		"spaced":    formatBallotNumber,
		"area":      formatArea,
		"moment":    formatDateTime,
		"endTime":   rest.EndTime,
		"threshold": formatThreshold,
		"qr":        qrURL,
	}
	noticeTemplate  = htmlpage.Screen(pageFiles, pageFuncs, "page.html")
	wallTemplate    = htmlpage.Wall(pageFiles, pageFuncs, "roll.html")
	ballotsTemplate = htmlpage.Wall(pageFiles, pageFuncs, "ballots.html")
)

var errNoPoll = htmlpage.Message{
	Status: http.StatusNotFound,
	Title:  "未找到该表决",
	Text:   "请核对网址，或向组织单位咨询。",
}

// noticePage is the data of the template of a vote's main public page.
type noticePage struct {
	Poll  PublicPoll
	Self  string
	State string
	Shown string // last day on which the roll is on display; empty: it is not
	Check *receiptCheck
	// Objection is set if the visitor has asked for the answer to an objection.
	Objection *objectionLookup
	Rows      []countRow
	Notices   []listedNotice
}

// receiptCheck is the result of looking up a receipt: its proof, or in Why the reason that there is none.
type receiptCheck struct {
	Proof *ballot.Proof
	Place int64  // the ballot's position in the ledger, from 1
	Cast  string // 同意，3月2日 00:00 收到
	// Listed is the ballot's number on the list of ballots, which is there after the count.
	Listed string
	Why    string
	// Replaced is true if a later ballot has replaced this one. It is set only after the count, when the published list
	// of ballots reveals that anyway.
	Replaced bool
}

// Page serves the public pages of a vote: its notice and, under that path, its roll and its list of ballots.
func (h *Handlers) Page(g *gin.Context) {
	escaped, roll := strings.CutSuffix(strings.TrimPrefix(g.Request.URL.EscapedPath(), urlpath.Public), wallSuffix)
	escaped, ballots := strings.CutSuffix(escaped, ballotsSuffix)
	number, err := url.PathUnescape(escaped)
	reads := g.Request.Method == http.MethodGet || g.Request.Method == http.MethodHead
	switch {
	case err != nil || number == "" || strings.Contains(number, "/") || !reads || (roll && ballots):
		err = errNoPoll
	case roll:
		err = h.sendList(g, number, wallTemplate, h.buildWallPage)
	case ballots:
		err = h.sendList(g, number, ballotsTemplate, h.buildBallotsPage)
	default:
		err = h.sendNotice(g, number)
	}

	if refusal := procedure.AsError(err); refusal != nil && refusal.Kind == procedure.NotFound {
		err = errNoPoll
	}
	if err != nil {
		htmlpage.SendError(g, h.Logger, err)
	}
}

// sendList renders template t with the data that read builds for poll number. Since read loads the whole poll, sendList
// holds one of the maxExports export slots meanwhile; if none is free, it returns an error with status 429.
func (h *Handlers) sendList(
	g *gin.Context, number string, t htmlpage.Template, read func(context.Context, publishedPoll) (any, error),
) error {
	select {
	case h.exports <- struct{}{}:
		defer func() { <-h.exports }()
	default:
		g.Header("Retry-After", "30")
		return htmlpage.Message{Status: http.StatusTooManyRequests, Title: "当前访问人数较多", Text: "请半分钟后重试。"}
	}

	poll, err := h.loadPublishedPoll(g.Request.Context(), number)
	if err != nil {
		return err
	}
	poll.Poll = poll.Masked()
	page, err := read(g.Request.Context(), poll)
	if err != nil {
		return err
	}

	t.Send(g, h.Logger, http.StatusOK, page)
	return nil
}

// sendNotice responds with the main public page of a vote, and looks up the receipt or the objection that the query
// names.
func (h *Handlers) sendNotice(g *gin.Context, number string) error {
	poll, err := h.loadPublicView(g.Request.Context(), number)
	if err != nil {
		return err
	}

	page := noticePage{Poll: poll, Self: urlpath.PublicPage(number), State: poll.Outcome.Text}
	if poll.State == ballot.Counted && !page.TakesQueries() {
		page.State += "异议期已满。"
	}
	if poll.State == ballot.Preparing && poll.Frozen && !page.IsHeldHere() {
		page.State = "清册已确定，表决结果尚未公布。"
	}
	if poll.Postponed != "" {
		page.State = poll.Postponed
	}

	if poll.State == ballot.Preparing {
		shown, err := h.loadRollDisplay(g.Request.Context(), number)
		if err != nil {
			return err
		}
		if shown != nil && shown.State == "running" {
			page.Shown = shown.Deadline.Day.Long()
		}
	}

	notices, err := h.Cases.CaseNotices(g.Request.Context(), number)
	if err != nil {
		return err
	}
	page.Notices = listNotices(notices, poll)
	if poll.Result != nil {
		page.Rows = countRows(*poll.Result)
	}

	if asked := g.Query("receipt"); asked != "" {
		page.Check, err = h.checkReceipt(g, poll, asked)
		if err != nil {
			return err
		}
	}

	if asked := g.Query("objection"); asked != "" {
		page.Objection, err = h.lookUpObjection(g.Request.Context(), number, asked)
		if err != nil {
			return err
		}
	}

	noticeTemplate.Send(g, h.Logger, http.StatusOK, page)
	return nil
}

// TakesQueries reports whether the result is provisional, and the last day for queries has not passed.
func (p noticePage) TakesQueries() bool {
	return p.Poll.State == ballot.Counted &&
		(p.Poll.QueriesEnd.IsZero() || !calendar.DateOf(p.Poll.Now).After(p.Poll.QueriesEnd))
}

// checkReceipt looks up asked, a tracker as a visitor typed it, and returns its inclusion proof or, in Why, the reason
// that there is none.
func (h *Handlers) checkReceipt(g *gin.Context, poll PublicPoll, asked string) (*receiptCheck, error) {
	proof, err := h.Checkpointer.Proof(g.Request.Context(), poll.Number, ballot.NormalizeTracker(asked))
	if refusal, ok := errors.AsType[*procedure.Error](err); ok {
		return &receiptCheck{Why: refusal.Message}, nil
	}
	check := &receiptCheck{Proof: &proof, Place: proof.Index + 1, Listed: ballot.ListedAs(proof.Leaf)}
	if choice, at, ok := ballot.ReadLeaf(proof.Leaf); ok {
		check.Cast = choice.Label() + "，" + h.formatShortTime(at) + " 收到"
	}
	if err == nil && poll.Result != nil {
		check.Replaced, err = h.Store.IsReplaced(g.Request.Context(), poll.Number, proof.Index)
	}
	return check, err
}

// formatShortTime formats a time in China Standard Time, and omits the year if it is the current one.
func (h *Handlers) formatShortTime(t time.Time) string {
	t, now := t.In(calendar.Zone), h.Clock.Now().In(calendar.Zone)
	if t.Year() != now.Year() {
		return t.Format("2006年1月2日 15:04")
	}
	return t.Format("1月2日 15:04")
}

// qrURL returns the QR code of a text as the source of an image.
func qrURL(text string) (template.URL, error) {
	code, err := document.QRCode(text, 0)
	return template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(code.PNG)), err
}

// IsHeldHere reports whether the ballots are cast here, and not on an official platform.
func (p noticePage) IsHeldHere() bool { return p.Poll.platform == "" }

// Window formats the voting period.
func (p noticePage) Window() string {
	if !p.IsHeldHere() {
		return "在" + p.Poll.platform + "表决，起止时间和投票办法以该平台公布的为准。"
	}
	if p.Poll.Opens == nil && p.Poll.State == ballot.Void {
		return "未进行表决。"
	}
	if p.Poll.Opens == nil || p.Poll.Closes == nil {
		return "尚未确定。"
	}
	if p.Poll.Postponed != "" && !p.Poll.Now.Before(*p.Poll.Opens) {
		return "已推迟，另行公告。"
	}
	return formatDateTime(*p.Poll.Opens) + " 至 " + rest.EndTime(*p.Poll.Closes)
}

func formatDateTime(t time.Time) string {
	return calendar.DateOf(t).Long() + t.In(calendar.Zone).Format(" 15:04")
}

// ByArea reports whether the vote is also counted by floor area.
func (p noticePage) ByArea() bool { return p.Poll.counting == rules.ByOwner }

// Heads returns the heading of the head count: 人数 or 户数.
func (p noticePage) Heads() string { return headUnit(p.Poll.counting) + "数" }

// Weight formats a number of heads and, if the vote counts it, their floor area.
func (p noticePage) Weight(w rules.Weight) string {
	text := rules.Thousands(w.Heads) + " " + headUnit(p.Poll.counting)
	if p.ByArea() {
		text += "，专有部分面积 " + formatArea(w.Area) + " 平方米"
	}
	return text
}

// formatThreshold formats a test's threshold: 不少于 3/4, 超过 1/2.
func formatThreshold(r rules.Ratio) string {
	word := "不少于"
	if r.Strict {
		word = "超过"
	}
	return word + " " + strconv.FormatInt(r.Num, 10) + "/" + strconv.FormatInt(r.Den, 10)
}

// formatArea formats an area given in 0.01 m² as square metres: 5,440.00.
func formatArea(area int64) string {
	cents := strconv.FormatInt(100+area%100, 10)
	return rules.Thousands(area/100) + "." + cents[1:]
}
