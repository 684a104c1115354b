package small

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// This file adds up a buyer's purchases of one item in a year, so that a large purchase cannot be split into small
// ones.

// total is a sum together with the buyer's other purchases of the same item in the same year.
type total struct {
	item      string
	year      int
	own, fen  int64
	with      []string // the numbers of those purchases
	tier      Tier
	overLimit bool
	isAlone   bool // the tier is that of own
}

// totalOf returns the amount fen plus the year's other purchases of f's item, with the tier (the range of amounts
// that determines the approvals). Purchases that went through a formal procurement method never count towards the
// limit, and count towards the tier only in cases with TierOfYear. It fails if the item, day or amount is invalid.
func (c Context) totalOf(f Form, fen int64) (total, error) {
	own := rules.Purchase{Item: f.Item, Kind: rules.Services, Day: f.From.String(), Budget: fen}
	choice, err := rules.ChooseChannel(own, purchases.SelfBought(slices.Concat(c.Earlier, c.Later)), c.Pack.Limits())
	overLimit := !slices.Contains(choice.Open, rules.BelowLimit)
	isAlone := !differencesOf(f).Has(TierOfYear)
	switch {
	case overLimit:
	case isAlone:
		choice, err = rules.ChooseChannel(own, purchases.SelfBought(c.Earlier), c.Pack.Limits())
	default:
		choice, err = rules.ChooseChannel(own, c.Earlier, c.Pack.Limits())
	}

	t := total{
		item:      strings.TrimSpace(f.Item),
		year:      f.From.Year,
		own:       fen,
		fen:       choice.Total,
		with:      choice.With,
		tier:      TierOf(c.Pack, choice.Total),
		overLimit: overLimit,
		isAlone:   isAlone,
	}
	if t.isAlone {
		t.tier = TierOf(c.Pack, fen)
	}

	return t, err
}

// String says in Chinese how the total comes about.
func (t total) String() string {
	if len(t.with) == 0 {
		return "本次 " + rules.Yuan(t.own) + " 元"
	}
	return fmt.Sprintf("本次 %s 元，连同 %d 年已有的“%s”（%s）合计 %s 元",
		rules.Yuan(t.own), t.year, t.item, purchase.ListNumbers(t.with), rules.Yuan(t.fen))
}

// beforeTier returns the Chinese text that precedes the name of the tier in a message. It states the total, and says if
// the tier depends on this purchase's amount alone.
func (t total) beforeTier() string {
	if t.isAlone && len(t.with) > 0 {
		return t.String() + "，未达到采购限额。按本次的金额"
	}
	return t.String() + "，"
}

// Recheck returns, at the approval stages, a finding with the year's current total for the item: see
// purchase.RecheckTotal.
func (i intake) Recheck(ctx context.Context, number, stage string) (procedure.Findings, error) {
	approval, overrun := strings.CutPrefix(stage, "overrun_")
	if !slices.Contains([]string{Review.Name, Approval.Name, Meeting.Name}, approval) {
		return nil, nil
	}

	filed, err := i.Filed(ctx, number)
	if err != nil || filed == nil {
		return nil, err
	}
	f, err := Parse(filed.Form)
	if err != nil {
		return nil, err
	}
	if filed.Unit, err = i.findBuyer(ctx, filed.Unit); err != nil {
		return nil, err
	}

	own := rules.Bought{Number: number, Item: f.Item, Day: f.From.String(), Budget: f.Amount, Channel: rules.BelowLimit}
	if overrun {
		own.Budget = f.Final
	}
	return purchase.RecheckTotal(ctx, i.Reads, *filed, own)
}
