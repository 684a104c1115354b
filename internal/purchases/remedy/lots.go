package remedy

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
)

// This file checks that a supplier's challenge (质疑) names the right case when a purchase is divided into lots, each
// of which is a child case. The procurement documents are challenged in the parent, which passes the challenge on to
// every lot. Later steps are challenged in the lot itself.

func (ch *checker) hasBlockingFinding(field string) bool {
	return slices.ContainsFunc(ch.Findings, func(f procedure.Finding) bool {
		return f.Level == procedure.Block && f.Field == field
	})
}

// checkChallengedCase blocks a challenge against a renewal, or against the process or result of a purchase with lots.
// The finding names the case to challenge instead. An official who registers a challenge of one lot's documents only
// gets a hint about the parent.
func (i intake) checkChallengedCase(ctx context.Context, ch *checker, r *purchase.Record, who procedure.Filer) error {
	lots, err := purchase.ReadLots(ctx, i, r)
	var numbers []string
	for n, lot := range lots {
		if lot != nil {
			numbers = append(numbers, fmt.Sprintf("第 %d 包（%s）为 %s", n+1, r.Form.Lots[n].Title, lot.Filed.Number))
		}
	}

	switch about := ch.form.About; {
	case r.Form.IsRenewal():
		ch.Block("remedy.renewal", "purchase",
			"该办件为续签办件，不涉及采购文件和评审。质疑原采购的，请填写 %s；询问续签情况的，请登记为询问",
			r.Form.Origin.Awarded)
	case len(numbers) > 0 && (about == purchases.AboutSteps || about == purchases.AboutOutcome):
		ch.Block("remedy.lot", "purchase",
			"各采购包分别评审和成交，请改填被质疑采购包的编号：%s。涉及多个采购包的，请分别登记",
			strings.Join(numbers, "，"))
	case r.Form.IsLot() && about == purchases.AboutDocuments && who.Actor.Role != procedure.Supplier:
		ch.Fine("remedy.lot", "purchase",
			"本件仅针对第 %d 包。涉及整个项目的采购文件的，请改填 %s，登记一次即对各包均有效",
			r.Form.Origin.Lot, r.Form.Origin.Case)
	}

	return err
}

// sameProjectHint returns advice to replace the case number `named` with `challenged` if both belong to one
// purchase; otherwise "".
func (i intake) sameProjectHint(ctx context.Context, challenged, named string) string {
	project := func(number string) string {
		f, err := purchases.ReadForm[purchase.Form](ctx, i, number, purchase.Kind)
		if err == nil && f != nil && f.IsLot() { // without the hint the refusal is still true
			return f.Origin.Case
		}
		return number
	}
	if project(challenged) != project(named) {
		return ""
	}
	return "：该质疑登记在同一项目的 " + challenged + " 下，请改填该编号"
}

// lotsInService reports whether some lot's contract is being performed or has ended, and whether that holds for all
// lots that have not failed.
func (i intake) lotsInService(ctx context.Context, parent *purchase.Record) (some, all bool, err error) {
	lots, err := purchase.ReadLots(ctx, i, parent)
	all = true
	for _, lot := range lots {
		switch {
		case lot == nil:
		case lot.State.Serving || !lot.Form.TerminatedOn.IsZero():
			some = true
		case lot.Filed.State.Open():
			all = false
		}
	}
	return some, some && all, err
}
