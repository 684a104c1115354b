package suppliers

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/slicex"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// This file builds the page on which a supplier looks back at its own offers and letters for one purchase. A purchase
// that starts again has a new bidding round, so there may be several.

// roundView is one bidding round, as a supplier sees it afterwards.
type roundView struct {
	No        int
	Until     string // empty: it ended before anybody could say when
	State     string
	Receipt   *receiptView
	Finals    []finalView
	Outcome   *purchases.Outcome
	Withdrawn []withdrawnView
	Letters   []ownLetter
}

// withdrawnView is an offer that was replaced or withdrawn.
type withdrawnView struct {
	Receipt receiptView
	How     string
	Files   string // what has become of its files; empty: it had none
}

// viewWithdrawn formats a replaced or withdrawn offer: its receipt, how it ended, and when its files are deleted.
func viewWithdrawn(f bidding.Withdrawn, now time.Time) withdrawnView {
	v := withdrawnView{
		Receipt: receiptView{At: tenders.PreciseTime(f.At), Fingerprint: chunks(f.Fingerprint)},
		How:     tenders.PreciseTime(f.Ended) + " 撤回",
	}
	if f.Replaced {
		v.How = tenders.PreciseTime(f.Ended) + " 被新文件替换"
	}
	if f.Files != nil {
		v.Files = "文件加密保存至" + rest.EndTime(f.FilesKeptUntil) + "，到期后删除"
		if !now.Before(f.FilesKeptUntil) {
			v.Files = "文件正在删除"
		}
	}
	return v
}

func describeRoundState(r purchases.TenderRound) string {
	switch {
	case r.IsKnownOpen():
		return "已开启"
	case r.Opened:
		return "已截止。投标人达到规定数量方可开启，否则递交的内容保持加密"
	case r.Taking:
		return "正在征集"
	}
	return "项目已在文件开启前终止，递交的内容保持加密，任何人均无法查看"
}

// ownRoundsPage shows everything that a supplier has submitted and written about a purchase, the last round first.
func (s *Service) ownRoundsPage(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, err := s.loadTenderPage(ctx, v)
	if err != nil {
		return page, err
	}

	t := page.Tender
	rounds := t.rounds()
	reset, err := s.lastOfficialReset(ctx, v.who)
	if err != nil {
		return page, err
	}

	receipts, err := s.Bidding.Receipts(ctx, rounds, v.who.ID)
	if err != nil {
		return page, err
	}
	withdrawn, err := s.Bidding.Withdrawals(ctx, rounds, v.who.ID)
	if err != nil {
		return page, err
	}

	letters, err := s.ownLetters(ctx, t.Number, v.who)
	if err != nil {
		return page, err
	}

	for i, r := range slices.Backward(t.Rounds) {
		view := roundView{No: i + 1, State: describeRoundState(r), Outcome: page.outcomes[i+1]}
		if view.Finals, err = s.ownFinals(ctx, *t, i+1, v.who); err != nil {
			return page, err
		}
		if !r.Until.IsZero() {
			view.Until = rest.EndTime(r.Until)
		}
		if kept, has := receipts[i]; has {
			view.Receipt = t.viewReceipt(kept, r.IsKnownOpen(), reset)
		}
		for _, f := range withdrawn[i] {
			view.Withdrawn = append(view.Withdrawn, viewWithdrawn(f, s.Clock.Now()))
		}
		view.Letters = slicex.Filter(letters, func(l ownLetter) bool { return tenders.RoundAt(t.Tender, l.at) == i+1 })
		page.Rounds = append(page.Rounds, view)
	}

	page.Show, page.Title = "rounds", "递交和来函记录"
	return page, nil
}
