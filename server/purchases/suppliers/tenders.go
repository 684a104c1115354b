package suppliers

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/gin-gonic/gin"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/cases/publicfiles"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// This file builds the suppliers' list of purchases and the page of each. A tender is the part of a purchase that
// invites offers. A call is a tender in which social organisations propose projects for a grant.

// tenderView is a purchase as suppliers see it.
type tenderView struct {
	purchases.Tender
	Number  string
	Buyer   string
	unit    string // the buyer's unit code
	Path    string
	Until   string // 2026年10月19日（周一） 24:00
	Taking  bool   // offers can be handed in now
	Running bool
	Budget  string // the budget in yuan
	Papers  []record.Attachment
	Receipt *receiptView
	Project string // the number of the purchase whose lot it is
	Lots    int    // how many lots a list groups under this entry
	// FinalDue is the closing time of a final price that the supplier has yet to submit.
	FinalDue string
	// Withdrawals are the notes on the files that were taken out of Papers.
	Withdrawals []string
	kind        procedure.Kind
	last        purchases.TenderRound
	unread      error // why the purchase cannot be read; see loadTenders
}

// Cancelled reports whether the case has ended before its offers were opened.
func (t tenderView) Cancelled() bool { return !t.Running && !t.last.Opened }

// Paper returns the Chinese term for what suppliers submit: 项目申报书 in a call for projects, otherwise 响应文件.
func (t tenderView) Paper() string {
	if t.Call != nil {
		return "项目申报书"
	}
	return "响应文件"
}

// Most formats the maximum that one project of a call may request, in yuan.
func (t tenderView) Most() string { return rules.Yuan(t.Call.Most) }

// maskTender masks the identity numbers in the texts that a tender's public page repeats from its notice.
func maskTender(t purchases.Tender) purchases.Tender {
	t.Title = identity.MaskCards(t.Title)
	t.Need = identity.MaskCards(t.Need)
	if t.Call != nil {
		call := *t.Call
		call.Needs = slicex.Map(call.Needs, func(need purchases.CallNeed) purchases.CallNeed {
			need.Text = identity.MaskCards(need.Text)
			return need
		})
		t.Call = &call
	}
	return t
}

func (s *Service) viewTender(c record.Case, t purchases.Tender) tenderView {
	v := tenderView{
		Tender: maskTender(t),
		Number: c.Number,
		Buyer:  c.UnitName,
		unit:   c.Unit,
		kind:   c.Kind,
		Path:   tenders.PublicPath(c.Number),
		Budget: rules.Yuan(t.Budget),
		last:   *t.Last(),
	}

	v.Running, v.Project = c.State.Open(), c.Parent
	v.Taking = v.last.Taking && v.Running && s.Clock.Now().Before(v.last.Until)
	if !v.last.Until.IsZero() {
		v.Until = rest.EndTime(v.last.Until)
	}

	return v
}

// loadCasesOfKinds returns all cases of the wanted kinds, regardless of the session's scope. open selects open or
// closed cases; nil selects both.
func (s *Service) loadCasesOfKinds(
	ctx context.Context, wanted func(procedure.Kind) bool, open *bool,
) (all []record.Case, err error) {
	f := record.CaseFilter{Open: open, Limit: 200}
	for kind := range s.Hooks {
		if wanted(kind) {
			f.Kinds = append(f.Kinds, kind)
		}
	}
	if len(f.Kinds) == 0 {
		return nil, nil
	}
	return record.ReadAll(func(after string) (record.Page[record.Case], error) {
		f.After = after
		return s.Reader.Cases(ctx, access.Everything, f)
	})
}

// loadTenders returns the purchases that have invited suppliers, earliest deadline first, regardless of the session's
// scope. open selects open or closed cases; nil selects both. An unreadable purchase is noted, and listed with only its
// number, unit and state. While it runs, it counts as taking offers since any time.
func (s *Service) loadTenders(ctx context.Context, open *bool) (all []tenderView, _ error) {
	found, err := s.loadCasesOfKinds(ctx, func(kind procedure.Kind) bool { return s.Hooks[kind].Tender != nil }, open)
	if err != nil {
		return nil, err
	}

	for _, c := range found {
		if c.IsGivenUp {
			continue
		}

		switch t, invites, err := s.Tenders.LoadTender(ctx, c); {
		case damage.Is(err):
			damage.Note(ctx, err)
			all = append(all, tenderView{
				Number:  c.Number,
				unit:    c.Unit,
				Running: c.State.Open(),
				last:    purchases.TenderRound{Taking: true},
				unread:  err,
			})
		case err != nil:
			return nil, err
		case invites:
			all = append(all, s.viewTender(c, t))
		}
	}

	slices.SortFunc(all, func(a, b tenderView) int {
		return cmp.Or(a.last.Until.Compare(b.last.Until), cmp.Compare(a.Number, b.Number))
	})
	return all, nil
}

// listTenders is loadTenders without the unreadable purchases, which its error names.
func (s *Service) listTenders(ctx context.Context, open *bool) ([]tenderView, error) {
	all, err := s.loadTenders(ctx, open)
	for _, t := range all {
		err = errors.Join(err, t.unread)
	}
	return slices.DeleteFunc(all, func(t tenderView) bool { return t.unread != nil }), err
}

// supplierHome lists the tenders that take offers and, after a login, those with the supplier's offer and the
// other running ones.
func (s *Service) supplierHome(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page := supplierPage{Show: "home", Title: "政府购买服务、公益创投"}
	var open *bool
	if v.who == nil { // what has ended is of interest only to those who took part
		open = new(true)
	}

	all, err := s.listTenders(ctx, open)
	if err := damage.Skip(ctx, err); err != nil {
		return page, err
	}
	if err := s.addReceipts(ctx, all, v.who); err != nil {
		return page, err
	}

	for _, t := range groupLots(all) {
		switch {
		case t.Receipt != nil:
			if t.FinalDue, err = s.finalDue(ctx, t, v.who); err != nil {
				return page, err
			}
			page.Mine = append(page.Mine, t)
		case t.Taking:
			page.Open = append(page.Open, t)
		case t.Running && v.who != nil:
			page.Rest = append(page.Rest, t)
		}
	}

	return page, nil
}

// addReceipts sets each tender's Receipt to that of the supplier's offer in its last round. It does
// nothing if who is nil.
func (s *Service) addReceipts(ctx context.Context, views []tenderView, who *bidding.Supplier) error {
	if who == nil {
		return nil
	}
	rounds := slicex.Map(
		views,
		func(v tenderView) bidding.Round { return tenders.RoundOf(v.Number, v.Tender, len(v.Rounds)) },
	)
	receipts, err := s.Bidding.Receipts(ctx, rounds, who.ID)
	if err != nil || len(receipts) == 0 {
		return err
	}
	reset, err := s.lastOfficialReset(ctx, who)
	for i, r := range receipts {
		views[i].Receipt = views[i].viewReceipt(r, views[i].last.IsKnownOpen(), reset)
	}
	return err
}

// findTender loads a purchase with its public attachments. It returns NotFound unless the purchase has
// invited suppliers.
func (s *Service) findTender(ctx context.Context, number string) (v tenderView, err error) {
	none := procedure.Errorf(procedure.NotFound, "tender.not_found",
		"未找到该采购或征集项目，或其尚未发布公告。请核对网址。")
	c, err := s.Reader.Case(ctx, access.Everything, number)
	if procedure.AsError(err) != nil {
		return v, none
	}
	if err != nil {
		return v, err
	}

	t, invites, err := s.Tenders.LoadTender(ctx, c)
	if err != nil {
		return v, err
	}
	if !invites {
		return v, none
	}

	v = s.viewTender(c, t)
	if t.Call != nil {
		if v.Call, err = s.withCommunityNames(ctx, *v.Call); err != nil {
			return v, err
		}
	}

	papers, err := s.Tenders.LoadAttachments(ctx, v.last.Papers)
	if err != nil {
		return v, err
	}
	v.Papers, v.Withdrawals, err = publicfiles.NewFollower(s.Cases, s.Cases.Reader).ApplyWithdrawals(ctx, papers)
	return v, err
}

// withCommunityNames returns a copy of a call with the names of its communities in place of their codes.
func (s *Service) withCommunityNames(ctx context.Context, c purchases.Call) (*purchases.Call, error) {
	units, err := s.Access.Units(ctx)
	c.Needs = slices.Clone(c.Needs)
	for i, n := range c.Needs {
		c.Needs[i].Unit = units[n.Unit].Name
	}
	return &c, err
}

// tenderPage returns the suppliers' page of one purchase, with its documents and the confirmation of
// what was just done.
func (s *Service) tenderPage(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, err := s.loadTenderPage(ctx, v)
	if err != nil {
		return page, err
	}
	if err := s.addDocuments(ctx, &page, v.who); err != nil {
		return page, err
	}

	switch done := v.Query("done"); {
	case done == "offer" && page.Tender.Receipt != nil:
		page.Done = "已递交。请核对下方回执，并打印或保存。"
	case done == "final" && len(page.Finals) > 0 && page.Finals[0].Receipt != nil:
		page.Done = "已提交，回执见下方。"
	case done == "withdrawn" && page.Tender.Receipt == nil:
		page.Done = "响应文件已撤回。截止前可重新递交。"
	case done == "letter" && len(page.Letters) > 0:
		page.Done = "已送达采购单位，收到时间见下方。"
	}

	return page, nil
}

// loadTenderPage builds a purchase's page with the visitor's mandate and last round's receipts, letters and result, but
// without documents.
func (s *Service) loadTenderPage(ctx context.Context, v supplierVisit) (supplierPage, error) {
	t, err := s.findTender(ctx, v.Param("number"))
	if err != nil {
		return supplierPage{}, err
	}

	views := []tenderView{t}
	if err := s.addReceipts(ctx, views, v.who); err != nil {
		return supplierPage{}, err
	}
	page := supplierPage{Show: "tender", Title: t.Title, Tender: &views[0], Form: v.form}
	if page.Lots, err = s.supplierLots(ctx, t, v.who); err != nil {
		return page, err
	}

	page.Notices, err = s.publicNotices(ctx, v, t.Number)
	if err != nil || v.who == nil {
		return page, err
	}
	mandates, err := s.Bidding.Store.Mandates(ctx, v.who.ID)
	if err != nil {
		return page, err
	}

	page.Mandate = viewMandate(mandates.Last())
	page.Mandate.Trust = mandates.Last().TrustFor(t.last.From)
	if page.Finals, err = s.ownFinals(ctx, t, len(t.Rounds), v.who); err != nil {
		return page, err
	}
	if page.outcomes, err = s.ownOutcomes(ctx, t, v.who, mandates.Last().Trust()); err != nil {
		return page, err
	}

	if page.Refunded, err = s.findRefundTime(ctx, t); err != nil {
		return page, err
	}

	page.Outcome = page.outcomes[len(t.Rounds)]
	letters, err := s.ownLetters(ctx, t.Number, v.who)
	page.Letters = slices.DeleteFunc(
		letters,
		func(l ownLetter) bool { return tenders.RoundAt(t.Tender, l.at) < len(t.Rounds) },
	)
	return page, err
}

// sendTenderAttachment sends a public attachment of a tender.
func (s *Service) sendTenderAttachment(ctx context.Context, g *gin.Context) error {
	t, err := s.findTender(ctx, g.Param("number"))
	if err != nil {
		return err
	}
	i := slices.IndexFunc(t.Papers, func(a record.Attachment) bool { return a.ID == g.Param("file") })
	if i < 0 {
		return procedure.Errorf(procedure.NotFound, "attachment.not_found",
			"未找到该文件，文件可能已更正或撤下。请返回上一页重新下载。")
	}
	return s.sendAttachment(ctx, g, t.Papers[i])
}
