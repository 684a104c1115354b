package elections

import (
	"cmp"
	"context"
	"embed"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/gin-gonic/gin"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/rules/identity"
	"gongzhi/server/htmlpage"
	"gongzhi/server/rest"
)

//go:embed noticeboard.html
var boardFile embed.FS

var boardTemplate = htmlpage.Screen(boardFile, nil, "noticeboard.html")

// boardPage is the notice board of an election, for residents without an account.
type boardPage struct {
	Title   string
	Now     string
	Ended   bool       // the case was withdrawn or terminated
	Voting  *votingDay // nil unless a vote is announced for today or later
	NoVote  string     // the polling day that has come although the poll cannot open; empty: there is none
	Repeats []string   // the public pages of the elections that repeat this one, or a part of it
	Notices []boardNotice
}

// votingDay is the published day, hours and places of the next vote.
type votingDay struct {
	Today bool
	Day   string
	Rows  []blocks.Row
}

type boardNotice struct {
	record.Notice
	Anchor string // its place on the page
	Day    string
	Object string // last day for objections; empty if none are accepted
	Masked bool   // names are shortened to the surname
	// Later are the successors, each with its anchor as ID.
	Later []record.NoticeSuccessor
}

// isNoticeBoard reports whether a request asks for an election's public page. It loads the case, because polls
// use the same path.
func (s *Service) isNoticeBoard(r *http.Request) bool {
	_, err := s.boardCase(r)
	return err == nil
}

// boardCase returns the election that the path of a GET or HEAD request names, or else ErrNotFound. It
// checks no permission.
func (s *Service) boardCase(r *http.Request) (record.Case, error) {
	number, err := url.PathUnescape(strings.TrimPrefix(r.URL.EscapedPath(), urlpath.Public))
	if err != nil || number == "" || strings.Contains(number, "/") ||
		(r.Method != http.MethodGet && r.Method != http.MethodHead) {
		return record.Case{}, procedure.ErrNotFound
	}
	ctx, cancel := context.WithTimeout(r.Context(), rest.RequestTimeout)
	defer cancel()
	kase, err := s.Reader.Case(ctx, access.Everything, number)
	if kind, _ := s.Cases.Procedure(kase.Kind); err == nil && kind.Board != procedure.Elections {
		err = procedure.ErrNotFound
	}
	return kase, err
}

// serveNoticeBoard serves the notices of an election, the newest first.
func (s *Service) serveNoticeBoard(g *gin.Context) {
	if err := s.writeNoticeBoard(g); err != nil {
		htmlpage.SendError(g, s.Logger, err)
	}
}

// writeNoticeBoard renders the public page of the election that the request's path names.
func (s *Service) writeNoticeBoard(g *gin.Context) error {
	ctx := g.Request.Context()
	kase, err := s.boardCase(g.Request)
	if err != nil {
		return err
	}

	notices, err := s.Cases.CaseNotices(ctx, kase.Number)
	if err != nil {
		return err
	}
	rulings, err := s.loadRulingsOn(ctx, kase)
	if err != nil {
		return err
	}
	if notices, err = s.withRulingNotices(ctx, rulings, notices); err != nil {
		return err
	}

	held, err := s.Counting.LastBallots(ctx, []string{kase.Number})
	if err != nil {
		return err
	}
	last := held[kase.Number].Ballot
	if last.Result != nil { // what was decided about its stations does not hold for a further ballot
		last = count.Ballot{}
	}
	day, err := s.nextPollingDay(ctx, kase, last)
	if err != nil {
		return err
	}

	page := newBoardPage(kase, notices, day, calendar.DateOf(s.Clock.Now()))
	if page.Repeats, err = s.listRepeatPages(ctx, kase.Kind, rulings); err != nil {
		return err
	}

	events, err := s.Cases.Reader.Events(ctx, kase.Number, 0, 0)
	if err != nil {
		return err
	}

	state, err := elections.Fold(events)
	if err != nil {
		return err
	}
	page.Ended = page.Ended && !state.IsOnFile()

	if err := s.updateVotingDay(ctx, kase, events, &page); err != nil {
		return err
	}
	if page.Voting != nil {
		page.Voting.Rows = applyStationDecisions(page.Voting.Rows, last, day)
	}

	boardTemplate.Send(g, s.Logger, http.StatusOK, page)
	return nil
}

// markNotices implements cases.Extension.MarkNotices: it marks what rulings have voided or corrected.
func (s *Service) markNotices(ctx context.Context, number string, b *hook.NoticeBoard) error {
	if b.Has(elections.NoticeAnnulled, elections.NoticeReseated, elections.NoticePostponed) &&
		slices.Contains(elections.RulingKinds(), b.Pinned.Kind) {
		all, err := s.Terms.Rulings(ctx)
		all.MarkOwnNotice(b, number)
		return err
	}

	outlasting := s.Hooks[b.Pinned.Kind].Outlasting
	if outlasting == nil || (b.Closing == nil && !b.Has(elections.NoticeResult)) { // an annulment ends a running case
		return nil
	}
	all, err := s.Terms.Rulings(ctx)
	all.About(number).MarkNotices(b, outlasting)
	return err
}

// updateVotingDay changes the top of the page where the notices are outdated: the poll cannot open on its day, or
// a correction has changed its hours or places.
func (s *Service) updateVotingDay(
	ctx context.Context, kase record.Case, events []procedure.Event, page *boardPage,
) error {
	readRecord := s.Hooks[kase.Kind].Record
	if readRecord == nil || !kase.State.Open() || len(page.Notices) == 0 {
		return nil
	}

	form, err := s.Reader.CaseForm(ctx, kase.Number)
	if err != nil {
		return err
	}
	r, err := readRecord(form, events)
	if err != nil {
		return err
	}

	isCorrection := func(n boardNotice) bool { return n.What == procedure.NoticeOfCorrection }
	switch {
	case s.hasCome(r.HeldUp):
		page.Voting = nil
		page.NoVote = r.HeldUp.Long()
	case page.Voting != nil && slices.ContainsFunc(page.Notices, isCorrection):
		page.Voting.Rows = listPollingRows(r)
	}

	return nil
}

// listPollingRows returns the polling hours and places. A mobile box is no place to go to.
func listPollingRows(r elections.Record) []blocks.Row {
	rows := []blocks.Row{{Head: hoursHead, Text: r.Hours}}
	for _, p := range r.Places {
		if p.Mobile == 0 {
			rows = append(rows, blocks.Row{Head: p.Name, Text: p.Address})
		}
	}
	return rows
}

// nextPollingDay returns the day of the next vote. It is zero if the vote is over or suspended, or has no day yet.
// last is the ballot that is under way, or zero.
func (s *Service) nextPollingDay(ctx context.Context, kase record.Case, last count.Ballot) (calendar.Date, error) {
	switch {
	case !kase.State.Open(), len(last.SuspendedStations()) > 0:
		// Without a day, the latest notice, such as that of a suspension, stays at the top of the page.
		return calendar.Date{}, nil
	case last.N > 0:
		return nextStationDay(last, calendar.DateOf(s.Clock.Now())), nil
	}
	p, err := s.loadSchedule(ctx, kase)
	day := p.row.Day
	if len(p.announced.ballots) > 0 {
		day = p.row.NextDay
	}
	if err != nil || day == "" || p.announced.underWay { // its count awaits the witness
		return calendar.Date{}, err
	}
	return calendar.ParseDate(day)
}

// findVotingDay returns day with the polling hours and places of the latest notice in force that has them; nil if
// none has, or day has passed.
func findVotingDay(notices []record.Notice, day, today calendar.Date) *votingDay {
	if day.Before(today) {
		return nil
	}
	for _, n := range slices.Backward(notices) {
		if n.State.IsOver() {
			continue
		}
		if n.Former {
			n.Body = formerPolling(n.Body)
		}
		for _, b := range n.Body.Map(blocks.RemoveDigitSpaces) {
			if b.What == elections.BlockPolling {
				return &votingDay{Today: day == today, Day: day.Long(), Rows: b.Rows}
			}
		}
	}
	return nil
}

// newBoardPage builds an election's public page, newest notice first, and masks the names in Local notices. day is the
// next polling day.
func newBoardPage(kase record.Case, notices []record.Notice, day, today calendar.Date) boardPage {
	page := boardPage{
		Title:  identity.MaskCards(kase.Title),
		Now:    today.Long(),
		Voting: findVotingDay(notices, day, today),
	}

	page.Ended = kase.State == procedure.Withdrawn || kase.State == procedure.Terminated
	for _, n := range slices.Backward(notices) {
		n.Body = n.Body.Layout()
		shown := boardNotice{Notice: n, Anchor: anchorOf(kase, n.ID), Day: calendar.DateOf(n.From).Long()}
		for _, later := range n.Successors {
			shown.Later = append(shown.Later, record.NoticeSuccessor{ID: anchorOf(kase, later.ID), Name: later.Name})
		}
		shown.Subject = cmp.Or(n.Subject, n.Title)
		if last, err := calendar.ParseDate(n.Objections); err == nil && n.MayObject(today.String()) {
			shown.Object = last.Long()
		}
		switch {
		case n.Local && n.Corrects != "": // it quotes whole sentences, in which names cannot be found
			shown.Body = blocks.Join(n.Body[:min(1, len(n.Body))],
				blocks.Text("更正的内容可能涉及姓名，见社区公告栏。"))
		case n.Local:
			shown.Masked = maskNames(shown.Body)
		}
		page.Notices = append(page.Notices, shown)
	}

	return page
}

// anchorOf returns the place of a notice on the page of a case. The notices of its rulings are other cases'.
func anchorOf(kase record.Case, id string) string {
	return strings.ReplaceAll(strings.TrimPrefix(id, kase.Number+"."), ".", "-")
}

// maskNames masks, in place, body's name lists and all table cells below the header row, and reports
// whether there were any.
func maskNames(body blocks.Body) (hid bool) {
	for _, b := range body {
		hid = hid || len(b.Names) > 0 || len(b.Rows) > 1
		for i := range b.Names {
			b.Names[i] = identity.MaskName(b.Names[i])
		}
		for i := 1; i < len(b.Rows); i++ {
			b.Rows[i] = blocks.Row{Head: identity.MaskName(b.Rows[i].Head), Text: identity.MaskName(b.Rows[i].Text)}
		}
	}
	return hid
}
