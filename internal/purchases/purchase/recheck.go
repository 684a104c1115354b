package purchase

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// A buyer must not avoid the procurement rules by splitting one purchase into several small ones. This file adds up
// the year's purchases of the same item again at each review, because others may have been filed since.

// Recheck returns, at the review stages, a finding with the year's current total for the purchase's item:
// see RecheckTotal.
func (i intake) Recheck(ctx context.Context, number, stage string) (procedure.Findings, error) {
	if !slices.Contains([]string{Funding.Name, Counsel.Name, Review.Name, General.Name, Focused.Name}, stage) {
		return nil, nil
	}
	r, err := Read(ctx, i, number)
	if err != nil || r == nil || r.Form.IsLot() || r.Form.IsRenewal() {
		return nil, err
	}
	return RecheckTotal(ctx, i.Reads, r.Filed, r.Form.asBought(number))
}

// asBought converts the form of case number to the entry that counts towards the buyer's yearly total of the item.
func (f Form) asBought(number string) rules.Bought {
	return rules.Bought{
		Number:     number,
		Item:       f.Item,
		Day:        f.Start.String(),
		Budget:     f.Budget,
		BudgetYear: f.From.Year,
		Channel:    f.Channel,
		Approved:   rules.NamesApproval(f.Approval),
	}
}

// RecheckTotal adds own, the purchase under approval, to the buyer's other purchases of that item and year, and returns
// a warning with the total; nil if there are no others, or if own uses the below-limit method and the total is below
// the procurement limit. The finding blocks if own reaches that limit together with the purchases that take precedence
// (listPreceding). It calls purchases.ClaimBuyer, which orders concurrent filings.
func RecheckTotal(
	ctx context.Context, r purchases.Reads, filed procedure.Filed, own rules.Bought,
) (procedure.Findings, error) {
	i := intake{r}
	started, err := i.Events(ctx, filed.Number, 0, 1)
	if err != nil {
		return nil, err
	}

	history, err := purchases.FoldHistory(started)
	if err != nil {
		return nil, err
	}

	who := procedure.Filer{
		Actor:    procedure.Actor{Unit: filed.Unit},
		District: filed.District,
		Case:     filed.Number,
		Rules:    history.Pinned,
	}

	pack, err := who.Load(PackID)
	if err != nil {
		return nil, err
	}

	addUp := func(others []rules.Bought) rules.ChannelChoice {
		p := rules.Purchase{
			Item:       own.Item,
			Kind:       rules.Services,
			Day:        own.Day,
			Budget:     own.Budget,
			BudgetYear: own.BudgetYear,
		}
		choice, _ := rules.ChooseChannel(p, others, pack.Limits()) // a purchase that cannot be counted has no total
		return choice
	}

	others, err := i.listEarlier(ctx, who)
	if err != nil {
		return nil, err
	}
	all := addUp(purchases.CountedWith(own.Channel, others))
	staysBelow := own.Channel == rules.BelowLimit && slices.Contains(all.Open, rules.BelowLimit)
	if len(all.With) == 0 || staysBelow {
		return nil, nil
	}

	finding := procedure.Finding{
		Level: procedure.Warn,
		Code:  "purchase.total",
		Message: fmt.Sprintf("经重新核算：本次 %s 元，连同同一年度的“%s”（%s）合计 %s 元",
			rules.Yuan(own.Budget), own.Item, ListNumbers(all.With), rules.Yuan(all.Total)),
	}

	if own.Channel != rules.BelowLimit {
		return procedure.Findings{finding}, nil
	}
	finding.Message += "，达到采购限额 " + pack.Figures[rules.PurchaseLimit].Text()
	before, err := i.listPreceding(ctx, who, started[0].At, all.With)
	if err != nil {
		return nil, err
	}

	if !slices.Contains(addUp(before).Open, rules.BelowLimit) {
		finding.Level, finding.Code = procedure.Block, rules.CodePurchaseSplit
		finding.Message += "，不得同意自行采购。请退回申请或不予同意，改按政府采购办理"
	}
	return procedure.Findings{finding}, nil
}

// ListOwn returns the other purchases of the filer's unit. Unlike ListEarlier it omits the units merged into that unit,
// because what was lawful for each of two buyers stays so after a merger.
func ListOwn(ctx context.Context, r purchases.Reads, who procedure.Filer) ([]rules.Bought, error) {
	return intake{readsWithoutMerges{r}}.listEarlier(ctx, who)
}

type readsWithoutMerges struct{ purchases.Reads }

// MergedInto returns no units, which hides mergers from the caller.
func (readsWithoutMerges) MergedInto(context.Context, string) ([]string, error) { return nil, nil }

// listPreceding returns those of numbers that the filer's own unit buys below the limit and that take precedence over
// the filer's case: contracts, cases filed earlier, and fully approved cases.
func (i intake) listPreceding(
	ctx context.Context, who procedure.Filer, filed time.Time, numbers []string,
) ([]rules.Bought, error) {
	all, err := intake{readsWithoutMerges(i)}.listEarlier(ctx, who)
	if err != nil {
		return nil, err
	}

	var preceding []rules.Bought
	for _, b := range all {
		if b.Channel != rules.BelowLimit || !slices.Contains(numbers, b.Number) {
			continue
		}
		events, err := i.Events(ctx, b.Number, 0, 0)
		if err != nil {
			return nil, err
		}
		h, err := purchases.FoldHistory(events)
		if err != nil {
			return nil, err
		}
		if len(events) == 0 || cmp.Or(events[0].At.Compare(filed), cmp.Compare(b.Number, who.Case)) < 0 ||
			isApproved(h) {
			preceding = append(preceding, b)
		}
	}

	return preceding, nil
}

// isApproved reports whether a purchase has had its last approval. A small purchase, whose last approver depends on its
// tier, counts as approved once it has been displayed or has reached signing or acceptance.
func isApproved(h procedure.History) bool {
	reviewed := slices.ContainsFunc(h.Exits, func(e procedure.StageExit) bool {
		return e.Answer == procedure.Agree &&
			(e.Stage == Review.Name || e.Stage == Focused.Name || e.Stage == RenewalFunding.Name)
	})
	displayed := slices.ContainsFunc(h.Notices, func(n procedure.PostedNotice) bool {
		return n.What == purchases.SmallDisplay
	})
	return reviewed || displayed || h.HasEntered(purchases.SmallSigning) || h.HasEntered(purchases.SmallAcceptance)
}

// ListNumbers joins case numbers for a message; of a long list it shows the last five and the count.
func ListNumbers(all []string) string {
	const most = 5
	if len(all) <= most {
		return strings.Join(all, "、")
	}
	return fmt.Sprintf("%s 等 %d 件", strings.Join(all[len(all)-most:], "、"), len(all))
}
