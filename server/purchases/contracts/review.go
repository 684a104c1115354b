package contracts

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// Some entries in a contract's book (its append-only record) need the approval of a second person, such as added
// budget, or a contract that was registered without a purchase case. This file checks such a review.

// budgetReviewerRoles are the roles that review added budget. A colleague of the clerk may, so that a vacant post
// blocks no payment.
var budgetReviewerRoles = []procedure.Role{procedure.StreetHead, procedure.StreetOffice}

// requireSecondPerson refuses an approval from another account that the entry's author controls. The book itself
// refuses self-approval.
func (s *Service) requireSecondPerson(ctx context.Context, b *contracts.Book, r contracts.Review) error {
	if !r.Approved || !b.AwaitsReview(r.Seq) {
		return nil
	}

	// The title is part of an audit entry's name, so its words stay.
	first, title := b.Entries[r.Seq-1], "增加年度预算"
	if b.IsAgreement(r.Seq) {
		title = "直接登记合同"
	}
	if b.Postpones(r.Seq) {
		title = "延后付款期限"
	}
	if b.Case != "" && first.Demands != "" {
		title = "登记与审批不一致的内容"
	}
	if first.IsReviewedByName() || b.ConcernsAlreadyPaid(r.Seq) {
		title = first.What()
	}

	step := access.Step{Title: title, Case: b.Case, Unit: b.Unit}
	if paid := b.Subject(first); first.Undo != nil && paid.AlreadyPaid {
		if err := s.Access.RequireTwoPeople(ctx, step, record.Act{User: paid.By.User, At: paid.At}); err != nil {
			return err
		}
	}
	return s.Access.RequireTwoPeople(ctx, step, record.Act{User: first.By.User, At: first.At})
}

// describeCaseDemands says in Chinese what a case would have required of a contract that has none.
func (s *Service) describeCaseDemands(
	ctx context.Context, t contracts.Terms, who procedure.Filer, l contracts.Limits, earlier []rules.Bought,
) (string, error) {
	if t.Channel == rules.Grant {
		return "公益创投须经征集、评审和公示，本系统中无相关记录。", nil
	}

	total, err := t.YearTotal(l, earlier)
	if err != nil {
		return "", err
	}
	text := "同一品目全年的预算合计 " + rules.Yuan(total) + " 元，"
	if warning := purchases.ProhibitedWarning(t.Title, t.Item); warning != "" {
		text = warning + "。" + text
	}

	if t.Channel != rules.BelowLimit {
		return text + t.Channel.Label() + "的审批、评审和成交结果在本系统中无记录。", nil
	}
	if who, err = s.Cases.FilerIn(ctx, who.District, who.Actor); err != nil {
		return "", err
	}

	pack, err := who.Load(contracts.PackID)
	if describe := s.Hooks[purchases.Small].DescribeTier; describe != nil && err == nil {
		own := "档次按单次金额确定，本合同的预算为 " + rules.Yuan(t.Budget) + " 元，"
		return text + own + "按小额采购" + describe(pack, t.Budget) + "。", nil
	}
	return text + "本系统中无审批记录。", err
}

// recheckReview recomputes, from the year's current total, the text of describeCaseDemands for the pending contract or
// supplement that r reviews; it returns "" for other entries and for a contract with a case. It refuses an approval
// with which the year's below-limit purchases would reach the purchase limit. Contracts that are not approved do not
// count towards that sum. A contract that broke a limit when it was registered is approved only if it no longer does.
func (s *Service) recheckReview(ctx context.Context, h VisibleContract, r contracts.Review) (string, error) {
	b := h.Book
	if b.Case != "" || !b.IsAgreement(r.Seq) || !b.AwaitsReview(r.Seq) || b.ConcernsAlreadyPaid(r.Seq) {
		return "", nil
	}

	who := procedure.Filer{Actor: procedure.Actor{Unit: b.Unit}, District: access.DistrictOf(b.Unit, h.Units)}
	limits, err := s.loadLimits(ctx, b.Unit, "")
	if err != nil {
		return "", err
	}

	others, err := s.otherPurchases(ctx, h.ID, b.Unit, who)
	if err != nil {
		return "", err
	}
	terms := b.Terms
	terms.Budget = max(terms.Budget, b.Total())
	demands, err := s.describeCaseDemands(ctx, terms, who, limits, others)
	demands = contracts.DescribeIrregular(b.Entries[r.Seq-1].Warnings) + demands
	if err != nil || !r.Approved {
		return demands, err
	}
	if no := procedure.AsError(terms.CheckMethod(limits, others)); no != nil && b.BrokeLimit() {
		return "", procedure.Conflictf(no.Code, "%s复核不得通过。请选择不同意，解除合同后依法采购。", no.Message)
	}
	if terms.Channel != rules.BelowLimit {
		return demands, nil
	}

	all, err := s.Contracts.Contracts(ctx)
	if err != nil {
		return "", err
	}

	others = slices.DeleteFunc(others, func(o rules.Bought) bool {
		unapproved := func(c contracts.Summary) bool {
			return c.Unit == b.Unit && c.Number == o.Number && !c.Void && ((c.Review && !c.Finished) || c.Rejected)
		}
		return o.Channel != rules.BelowLimit || slices.ContainsFunc(all, unapproved)
	})

	total, err := terms.YearTotal(limits, others)
	if limit := limits.Thresholds.Limit * 100; err == nil && total >= limit {
		return "", procedure.Errorf(procedure.Conflict, rules.CodePurchaseSplit,
			"同一品目全年自行采购合计 %s 元，达到采购限额 %s 元，复核不得通过。请选择不同意，改按政府采购办理。",
			rules.Yuan(total), rules.Yuan(limit))
	}

	return demands, err
}

// hasIndependentHead reports whether the buying street has a head today, and the author of an entry is not
// one of its heads.
func (s *Service) hasIndependentHead(
	ctx context.Context,
	b *contracts.Book,
	author procedure.Actor,
) (bool, error) {
	manned, err := s.Reader.Manned(ctx, procedure.Holder{Unit: b.Unit, Role: procedure.StreetHead}, s.Clock.Today())
	if err != nil || !manned {
		return false, err
	}
	posts, err := s.Reader.PostsOf(ctx, author.User, s.Clock.Today())
	return !slices.ContainsFunc(posts, func(p record.Post) bool {
		return p.Unit == b.Unit && p.Role == procedure.StreetHead
	}), err
}

// reviewActor returns the actor as which the session may review an entry. A contract, supplement or
// write-off is reviewed by the head of the street or the district's government office, and by a colleague
// only if no head is available.
func (s *Service) reviewActor(
	ctx context.Context, h VisibleContract, seq int,
) (by procedure.Actor, may bool, err error) {
	if !h.Book.NeedsHead(seq) {
		return h.reviewer, h.may.Review, nil
	}
	return s.findSuperior(ctx, h, seq)
}

// findReverser returns the actor as which the session may reverse an entry of a closed small purchase: a superior
// other than its author.
func (s *Service) findReverser(ctx context.Context, h VisibleContract, seq int) (procedure.Actor, bool, error) {
	by, may, err := s.findSuperior(ctx, h, seq)
	return by, may && by.User != h.Book.Entries[seq-1].By.User, err
}

// findSuperior returns the session's actor as the head of the street or the government office or, if the entry has no
// independent head, as a colleague.
func (s *Service) findSuperior(
	ctx context.Context, h VisibleContract, seq int,
) (by procedure.Actor, may bool, err error) {
	seats := access.From(ctx).Seats("")
	if by, may = access.FindVoteActor(seats, []procedure.Role{procedure.StreetHead}, h.Book.Unit, h.Units); may {
		return by, true, nil
	}
	for _, seat := range seats {
		if seat.Post.Role == procedure.GovernmentOffice &&
			access.DistrictOf(seat.Post.Unit, h.Units) == access.DistrictOf(h.Book.Unit, h.Units) {
			return seat.Actor, true, nil
		}
	}
	available, err := s.hasIndependentHead(ctx, h.Book, h.Book.Entries[seq-1].By)
	return h.reviewer, h.may.Review && !available, err
}

// listReviewers returns the posts that are asked to review an entry.
func (s *Service) listReviewers(ctx context.Context, b *contracts.Book, seq int) ([]procedure.Holder, error) {
	if !b.NeedsHead(seq) {
		return slicex.Map(budgetReviewerRoles, func(r procedure.Role) procedure.Holder {
			return procedure.Holder{Unit: b.Unit, Role: r}
		}), nil
	}
	return s.findReviewersOf(ctx, b, b.Entries[seq-1].By)
}

// findReviewersOf returns the posts that review what an author enters in a book.
func (s *Service) findReviewersOf(
	ctx context.Context, b *contracts.Book, author procedure.Actor,
) ([]procedure.Holder, error) {
	if available, err := s.hasIndependentHead(ctx, b, author); err != nil || available {
		return []procedure.Holder{{Unit: b.Unit, Role: procedure.StreetHead}}, err
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	above, err := s.Reader.Holders(ctx, record.HolderQuery{
		Seat:     procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict},
		District: access.DistrictOf(b.Unit, units),
		Day:      s.Clock.Today(),
	})
	return append(above, procedure.Holder{Unit: b.Unit, Role: procedure.StreetOffice}), err
}

// describeReviewed says in Chinese what an entry is that awaits its review.
func describeReviewed(b *contracts.Book, e contracts.Entry) string {
	switch {
	case !b.NeedsHead(e.Seq):
		return "增加的年度预算"
	case e.AlreadyPaid:
		return "财务先行支付的款项"
	case b.ConcernsAlreadyPaid(e.Seq):
		return "已付款补登的冲销"
	case e.Pending && (e.Acceptance != nil || e.Settlement != nil):
		return "提前办理的" + e.What()
	case e.DatedBack:
		return "补登的" + e.What() + "日期"
	case e.Payment != nil:
		return "修改后的支付日期"
	case b.Postpones(e.Seq):
		return "延后的付款期限"
	case e.Seq != contracts.Registration:
		return e.What()
	case b.IsSignedIrregularly():
		return "签订不符合规定的合同"
	case b.Case != "":
		return "与审批不一致的合同"
	}
	return "无关联办件的合同"
}

// contractsToReview lists the contracts with an entry that the session may review.
func (s *Service) contractsToReview(ctx context.Context, _ *rest.None) (*rest.Reply[[]ContractRow], error) {
	rows, err := s.visibleContracts(ctx, "")
	if err != nil {
		return nil, err
	}

	list := []ContractRow{}
	for _, row := range rows {
		if !row.Review {
			continue
		}
		page, err := s.getContract(ctx, &rest.IDPath{ID: row.ID})
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(page.Body.Lines, func(l ContractLine) bool { return l.Review }) {
			list = append(list, row)
		}
	}

	return rest.Answer(list), nil
}
