package integrity

import (
	"context"
	"fmt"
	"io"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases/resultcheck"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// checkSplitPurchases looks for purchases that a unit has split to stay below the purchase limit. It returns the
// findings by the number of the case or contract.
func (r *resultReader) checkSplitPurchases(
	ctx context.Context, unit record.Unit,
) (map[string]resultcheck.Finding, error) {
	bought, err := catalog.ListOwnPurchases(ctx, r.reads, procedure.Filer{
		Actor:    procedure.Actor{Unit: unit.Code},
		District: unit.District,
	})
	if err != nil {
		return nil, err
	}

	var own []resultcheck.Purchase
	for _, b := range bought {
		day, err := calendar.ParseDate(b.Day)
		if err != nil || b.Channel != rules.BelowLimit || b.Approved { // the rule does not count it
			continue
		}
		limit, err := r.readLimit(ctx, unit, b.Number)
		if err != nil {
			return nil, err
		}
		if limit > 0 {
			own = append(own, resultcheck.Purchase{
				Number: b.Number,
				Item:   b.Item,
				Year:   max(day.Year, b.BudgetYear),
				Sum:    b.Budget,
				Limit:  limit * 100,
			})
		}
	}

	return resultcheck.CheckSplit(own), nil
}

// readLimit returns the purchase limit of a case or a contract, in yuan. It is 0 for one that is not held to the limit
// yet: a filing that has not started, or a renewal that is still open.
func (r *resultReader) readLimit(ctx context.Context, unit record.Unit, number string) (int64, error) {
	events, err := r.store.Events(ctx, number, 0, 1)
	if err != nil {
		return 0, err
	}
	if len(events) == 0 {
		return r.readContractLimit(ctx, unit, number)
	}
	filing, err := procedure.FilingOf(events)
	if err != nil {
		return 0, err
	}
	return catalog.ReadPurchaseLimit(ctx, r.reads, filing)
}

// readContractLimit returns the district's highest purchase limit since a contract's registration, or 0 if it is
// absent, void or rejected, or if the book itself has found it above the limit and bars its payment.
func (r *resultReader) readContractLimit(ctx context.Context, unit record.Unit, number string) (int64, error) {
	all, err := r.purchases.Contracts(ctx)
	i := slices.IndexFunc(all, func(c contracts.Summary) bool {
		return c.Unit == unit.Code && c.Number == number && !c.Void
	})
	if i < 0 || all[i].Rejected {
		return 0, err
	}

	book, err := r.purchases.Contract(ctx, all[i].ID)
	if err != nil || (book.BrokeLimit() && book.AwaitsReview(contracts.Registration)) {
		return 0, err
	}
	const everyVersion = -1
	versions, err := r.store.RuleVersions(ctx, unit.District, everyVersion)
	if err != nil {
		return 0, err
	}

	var highest int64
	for _, v := range append(versions, record.RuleVersion{}) { // the last are the embedded rules
		pack, err := v.Rules.Load(catalog.PurchasePack)
		if err != nil {
			return 0, err
		}
		highest = max(highest, pack.Limits().Limit)
		if v.At.Before(book.Entries[0].At) {
			break
		}
	}

	return highest, nil
}

// checkAdvances returns, by its name, each contract that has paid more than its acceptances state because a reduction
// did not reach the advance. Where that depends on what an acceptance has meant, it only prints a question to out.
func (r *resultReader) checkAdvances(ctx context.Context, out io.Writer) (map[string][]resultcheck.Finding, error) {
	all, err := r.purchases.Contracts(ctx)
	found := map[string][]resultcheck.Finding{}
	for _, c := range all {
		book, err := r.purchases.Contract(ctx, c.ID)
		if procedure.AsError(err) != nil { // its page says that it was altered
			continue
		}
		if err != nil {
			return found, err
		}

		for _, u := range book.FindUnrecoveredAdvances() {
			name := "合同 " + c.Number
			switch {
			case u.Overpaid:
				found[name] = append(found[name], resultcheck.Finding{
					Seq:  int64(u.Seq),
					Code: "contract.overpaid",
					Text: u.Text,
				})
			case u.Doubtful:
				fmt.Fprintf(out, "请核对%s 第 %d 笔：%s\n", name, u.Seq, u.Text)
			}
		}
	}

	return found, err
}
