package small

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// correctionRules returns the rules for correcting a mistyped value in a small purchase. If the amount moves into
// another tier (a range of amounts with its own approvers), the additional approvals are asked for, and the others
// remain valid.
func (i intake) correctionRules() procedure.CorrectionRules {
	stages := slicex.FilterMap(Procedure().Stages, func(s procedure.Stage) (string, bool) {
		return s.Name, s.Name != Revision.Name
	})
	isSubmitted := func(p procedure.Progress) bool { return !p.IsStageOpen(Revision.Name) }
	isPaymentRepeated := func(p procedure.Progress) bool {
		return p.HasPassed(Payment.Name) && p.IsStageOpen(Payment.Name)
	}

	return procedure.CorrectionRules{
		Clerical: []string{"voucher", "invoice", "contract_no", "own_contract"},
		Sections: [][]string{stages},
		Consequences: []procedure.Consequence{
			{
				Trigger: procedure.Trigger{Facts: []string{"requested", "overrun_tier"}, Once: isSubmitted},
				Rework:  &procedure.Rework{},
				Steps:   "按更正后金额所属的档次，补办或不再办理审批、会议研究和公示",
			},
			{
				Trigger:   procedure.Trigger{Fields: []string{"accepted_on"}, Once: isPaymentRepeated},
				Confirmer: head,
				Why:       "本办件曾重新验收，更正后付款期限改自更正后的验收日期起算",
			},
		},
		StagesForAmount:  stagesForAmount,
		FindConsequences: i.warnOfLaterPurchases,
		FindFinals: purchases.FinalOnceRegistered(i, "title", "item", "need", "communities", "supplier", "amount",
			"budget_line", "signed_on", "provider_code", "advance", "from", "until"),
		Instead: "请在「" + Revision.Title + "」中填写正确的内容",
	}
}

// stagesForAmount returns the approvals and the signing that the tiers of a purchase require.
func stagesForAmount(_, facts json.RawMessage) []string {
	var f Facts
	_ = json.Unmarshal(facts, &f) // the intake has encoded them
	stages := f.Requested.Approvals()
	if f.Overrun {
		stages = append(stages, f.Tier.OverrunApprovals()...)
	}
	if f.Requested.Contract || (f.Overrun && f.Tier.Contract) {
		stages = append(stages, Signing)
	}
	return slicex.Map(stages, func(s procedure.Stage) string { return s.Name })
}

// warnOfLaterPurchases returns a warning for each later small purchase that was assessed with the wrong value. It
// keeps its assessment.
func (i intake) warnOfLaterPurchases(ctx context.Context, number string) (warnings []procedure.Consequence, err error) {
	later, err := i.listLaterCases(ctx, number)
	for _, other := range later {
		changesAssessment := func(p procedure.Progress) bool {
			was, _ := Parse(p.Form) // it has been accepted
			is, err := Parse(p.Corrected)
			return err == nil && relate(other, was) != relate(other, is)
		}
		warnings = append(warnings, procedure.Consequence{
			Trigger: procedure.Trigger{
				Fields: []string{"title", "item", "supplier", "amount", "final", "from"},
				Once:   changesAssessment,
			},
			Warning: "后续采购 " + other.Number +
				" 的年度合计和审批提示按本办件原内容计算，不随更正改变。请核对其是否需要重新报批。",
		})
	}
	return warnings, err
}

// relation holds those facts of one purchase on which the assessment of another purchase depends. It is zero if
// the two are unrelated.
type relation struct {
	fen                              int64
	sameItem, similarItem            bool
	sameSupplier, sameDay, sameTitle bool
}

// relate returns the facts of the application f on which the assessment of the purchase other depends.
func relate(other purchases.SmallCase, f Form) relation {
	r := relation{
		fen:          max(f.Amount, f.Final),
		sameItem:     identity.SameItem(other.Item, f.Item),
		similarItem:  identity.SimilarItem(other.Item, f.Item),
		sameSupplier: identity.SameName(other.Supplier, f.Supplier),
	}
	r.sameDay = r.sameSupplier && other.From == f.From
	r.sameTitle = r.sameDay && identity.SameName(other.Title, f.Title)
	if other.From.Year != f.From.Year || (!r.sameItem && !r.similarItem && !r.sameSupplier) {
		return relation{}
	}
	return r
}

// listLaterCases returns the buyer's small purchases that were filed after the case with a number.
func (i intake) listLaterCases(ctx context.Context, number string) (purchases.SmallCases, error) {
	filed, err := i.Filed(ctx, number)
	if err != nil || filed == nil {
		return nil, err
	}
	if filed.Unit, err = i.findBuyer(ctx, filed.Unit); err != nil {
		return nil, err
	}

	all, err := i.Concerning(ctx, filed.Unit, Kind) // the oldest first
	if err != nil {
		return nil, err
	}
	own := slices.IndexFunc(all, func(c procedure.Filed) bool { return c.Number == number })
	others, err := purchases.ReadSmallCases(ctx, i, procedure.Filer{
		Actor: procedure.Actor{Unit: filed.Unit},
		Case:  number,
	})
	return slices.DeleteFunc(others, func(other purchases.SmallCase) bool {
		return !slices.ContainsFunc(all[own+1:], func(c procedure.Filed) bool { return c.Number == other.Number })
	}), err
}

// separateLater moves the purchases that were recorded after now to c.Later, if an earlier entry is
// being checked again.
func (i intake) separateLater(ctx context.Context, c *Context, now time.Time) error {
	if !procedure.IsPast(ctx) {
		return nil
	}

	for _, b := range c.Earlier {
		started, err := i.Events(ctx, b.Number, 0, 1)
		if err != nil {
			return err
		}
		if b.Registered.After(now) || (len(started) > 0 && started[0].At.After(now)) {
			c.Later = append(c.Later, b)
		}
	}

	isLater := func(number string) bool {
		return slices.ContainsFunc(c.Later, func(b rules.Bought) bool { return b.Number == number })
	}
	c.Earlier = slices.DeleteFunc(c.Earlier, func(b rules.Bought) bool { return isLater(b.Number) })
	c.Others = slices.DeleteFunc(c.Others, func(other purchases.SmallCase) bool { return isLater(other.Number) })
	return nil
}

// draftNotice returns the part of a published notice that quotes the facts.
func (f Facts) draftNotice(notice procedure.Posted) procedure.Posted {
	if notice.What == NoticeChoice || notice.What == NoticeOverrun {
		return f.DisplayNotice(notice.What, notice.Until)
	}
	return f.TerminationNotice()
}
