package polls

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// This file has the routes for typing in paper ballots. An entry is what one
// person has typed from it. The ballot counts once the entries of two people agree.

// Sheets lists the entered paper ballots. Until the count it covers entries, so that a ballot's two entries are
// independent.
func (h *Handlers) Sheets(ctx context.Context, in *sheetsInput) (*rest.Reply[record.Page[ballot.PaperBallot]], error) {
	m, err := h.loadForRollAccess(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	sheets, err := h.Store.Sheets(ctx, in.Number, in.State, in.After, in.Limit+1)
	if err != nil {
		return nil, err
	}

	out := cutPage(sheets, in.Limit, func(s ballot.PaperBallot) string { return s.Voter })
	out.Items = slices.Clone(out.Items)
	for i, sheet := range out.Items {
		out.Items[i] = m.redactPaper(sheet)
	}

	return rest.Answer(out), nil
}

// redactPaper returns a stored paper ballot as the caller may read it.
func (m loadedPoll) redactPaper(s ballot.PaperBallot) ballot.PaperBallot {
	isCounted := !isRunning(m.poll) && m.poll.Result != nil
	if isCounted && m.readsChoices() { // no entry can be copied any more
		return s
	}
	return m.coverPaper(s, m.hidesChoices())
}

// coverPaper is coverEntries for the caller. A clerk who reads no choices gets no photos either, nor why a ballot was
// set aside before it was entered anew, since that may name the choice.
func (m loadedPoll) coverPaper(s ballot.PaperBallot, hidden bool) ballot.PaperBallot {
	s = coverEntries(s, m.who.User.ID, hidden)
	if !m.isClerk || m.readsChoices() {
		return s
	}

	s.Files = nil
	for i := range s.Earlier {
		s.Earlier[i].Files = nil
		s.Earlier[i].Aside.Reason = "原因不予显示"
	}
	return s
}

// coverEntries returns s with the choice and proxy blanked in the entries of everybody but user, unless s is already
// counted. If hidden is true, it blanks them in all entries, counted or not. It also withholds why a counted ballot
// is entered again, which may name the choice.
func coverEntries(s ballot.PaperBallot, user string, hidden bool) ballot.PaperBallot {
	cover := func(e *ballot.Entry) *ballot.Entry {
		if e == nil || (!hidden && (s.State == ballot.PaperCounted || e.By == user)) {
			return e
		}
		covered := *e
		covered.Choice, covered.Proxy = "", ""
		return &covered
	}
	s.First, s.Second = cover(s.First), cover(s.Second)
	s.Past = slices.Clone(s.Past)
	for i := range s.Past {
		s.Past[i] = *cover(&s.Past[i])
	}

	s.Earlier = slices.Clone(s.Earlier)
	for i, earlier := range s.Earlier {
		if earlier.Counted {
			s.Earlier[i].Aside.Reason = "不计入原因在开票后方可查看"
		}
	}
	return s
}

// redactCertified returns p without the totals of its certified result if somebody other than user entered them and
// they are unconfirmed.
func redactCertified(p ballot.Poll, user string) ballot.Poll {
	if c := p.Imported; c != nil && c.Second == "" && c.By != user {
		covered := *c
		covered.Totals = rules.Totals{Counting: c.Totals.Counting}
		p.Imported = &covered
	}
	return p
}

// EnterPaper stores one person's entry of a paper ballot. The ballot is accepted once a second person's entry
// agrees (double entry).
func (h *Handlers) EnterPaper(ctx context.Context, in *rest.CaseBody[SheetInput]) (*rest.Reply[SheetResult], error) {
	m, err := h.loadForPostOrNamed(ctx, in.Number, isNamedEnterer)
	if err != nil {
		return nil, err
	}
	if _, err := h.Cases.UsableFiles(ctx, ballot.AttachmentIDs(in.Body.Files, in.Body.Signed)); err != nil {
		return nil, err
	}

	sheet, receipt, err := h.enterPaper(ctx, m, ballot.Cast{
		Number:    in.Number,
		Voter:     in.Body.Voter,
		Choice:    in.Body.Choice,
		Channel:   ballot.Paper,
		Request:   requestKey(m.actor.User, rest.CallOf(ctx).Key),
		By:        m.actor,
		Proxy:     in.Body.Proxy,
		Files:     in.Body.Files,
		Signed:    in.Body.Signed,
		Received:  in.Body.Received,
		Again:     strings.TrimSpace(in.Body.Again),
		PaperOnly: !m.canEnter,
	})
	if err != nil {
		return nil, err
	}

	out := SheetResult{Sheet: m.coverPaper(sheet, false)}
	if receipt != nil {
		out.Receipt = new(h.receiptView(ctx, *receipt))
	}
	return rest.Answer(out), nil
}

// enterPaper stores one entry of a paper or door ballot, and updates the task for second entries. It refuses a second
// entry by the person who made the first. The receipt is nil until both entries agree.
func (h *Handlers) enterPaper(
	ctx context.Context, m loadedPoll, c ballot.Cast,
) (sheet ballot.PaperBallot, receipt *ballot.Receipt, err error) {
	err = h.Access.WithTwoPeople(ctx, access.Step{
		Title: "录入表决票",
		Case:  c.Number,
		Unit:  m.poll.Unit,
	}, func(ctx context.Context) (err error) {
		sheet, receipt, err = h.Store.EnterPaper(record.ActingAs(ctx, m.actor), c, h.Clock.Mapping().Case)
		return err
	})
	if err == nil {
		h.refreshSecondEntryTask(ctx, m)
	}
	return sheet, receipt, err
}

// SetAside records that a paper ballot does not count, and why.
func (h *Handlers) SetAside(
	ctx context.Context,
	in *rest.CaseBody[AsideInput],
) (*rest.Reply[ballot.PaperBallot], error) {
	m, err := h.loadForBallotEntry(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	setAside := h.Store.SetAside
	if in.Body.Mistyped {
		setAside = h.Store.WithdrawEntry
	} else if err := h.checkAsideGround(ctx, m.poll, in.Body); err != nil {
		return nil, err
	}

	ctx = record.ActingAs(ctx, m.actor)
	reason := in.Body.Ground.Explain(in.Body.Reason)
	sheet, err := setAside(ctx, in.Number, in.Body.Voter, reason, m.actor, h.Clock.Mapping().Case)
	if err != nil {
		return nil, err
	}
	h.refreshSecondEntryTask(ctx, m)
	return rest.Answer(m.coverPaper(sheet, true)), nil
}

// checkAsideGround refuses to set a ballot aside without the ground that the poll asks for. A paper or door ballot that
// counts needs none: it cannot be set aside, and the request only withdraws its new entry.
func (h *Handlers) checkAsideGround(ctx context.Context, p ballot.Poll, in AsideInput) error {
	refusal := p.CheckAsideGround(in.Ground)
	if refusal == nil {
		return nil
	}

	voter, err := h.Store.Voter(ctx, p.Number, in.Voter)
	if err != nil || voter.Channel == ballot.Paper || voter.Channel == ballot.Door {
		return err
	}
	return refusal
}

// MarkSigned records that a voter signed for the receipt of a ballot paper.
func (h *Handlers) MarkSigned(ctx context.Context, in *rest.CaseBody[SignedInput]) (*rest.Done, error) {
	if _, err := h.loadForBallotEntry(ctx, in.Number); err != nil {
		return nil, err
	}
	return &rest.Done{}, h.Store.MarkSigned(ctx, in.Number, in.Body.Voter, h.Clock.Mapping().Case)
}

// SaveCertified stores the result of an official platform (double entry). It is not counted until a second person has
// entered the same from the certificate.
func (h *Handlers) SaveCertified(
	ctx context.Context, in *rest.CaseBody[CertifiedInput],
) (*rest.Reply[ballot.Certified], error) {
	m, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if in.Body.Totals.Counting != m.poll.Options.Counting {
		return nil, procedure.Invalidf("poll.counting", "本次表决按%s计票，认证结果的计票单位与之不一致。",
			m.poll.Options.Counting.Label())
	}

	c := ballot.Certified{
		Platform: in.Body.Platform,
		Document: in.Body.Document,
		File:     in.Body.File,
		Totals:   in.Body.Totals,
		By:       m.actor.User,
	}
	if err := m.poll.Certify(&c); err != nil {
		return nil, err
	}

	if old := m.poll.Imported; old == nil || old.File != c.File {
		if _, err := h.Cases.UsableFiles(ctx, []string{c.File}); err != nil {
			return nil, err
		}
	}

	step := access.Step{Title: "录入认证结果", Case: in.Number, Unit: m.poll.Unit}
	err = h.Access.WithTwoPeople(ctx, step, func(ctx context.Context) error {
		return h.Store.SaveCertified(record.ActingAs(ctx, m.actor), in.Number, c)
	})
	if err != nil {
		return nil, err
	}

	p, err := h.Store.Poll(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	return rest.Answer(*p.Imported), nil
}

// receiptView returns r together with the link to the public page that verifies it.
func (h *Handlers) receiptView(ctx context.Context, r ballot.Receipt) ReceiptView {
	return ReceiptView{Receipt: r, Link: h.publicPageURL(ctx, r.Number) + "?receipt=" + r.Tracker}
}
