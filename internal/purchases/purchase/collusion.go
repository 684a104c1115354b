package purchase

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules/identity"
)

// This file deals with bidders whom the evaluation committee has found to have colluded. Such a finding causes a
// warning in the purchase's later rounds, which are its further attempts to award the contract. It excludes nobody,
// because only the finance department can bar a firm.

const (
	codeColluded    = "purchase.colluded"
	colludedEarlier = "在本项目此前的采购中被评审人员认定串通：请向财政部门核对其是否已被禁止参加政府采购"
)

func isCollusion(sign purchases.Sign) bool { return sign.Decision == purchases.Colluded }

func (f Form) hasCollusion() bool { return slices.ContainsFunc(f.Signs, isCollusion) }

// listColluders returns the firms that a finding of collusion names, unless the committee has left their offers valid.
func (f Form) listColluders() (firms []identity.Firm) {
	for _, b := range f.Bidders {
		label := f.bidderLabel(b)
		isNamed := slices.ContainsFunc(f.Signs, func(sign purchases.Sign) bool {
			return isCollusion(sign) && slices.Contains(sign.Bidders, label)
		})
		isValid := slices.ContainsFunc(f.Offers, func(o Offer) bool { return !o.Void && f.offerLabel(o) == label })
		if isNamed && !isValid {
			firms = append(firms, b.firmAndMembers()...)
		}
	}
	return firms
}

// hasColluded reports whether the committee of an ended round has found that one of b's firms colluded.
func (s State) hasColluded(b Bidder) bool {
	isBidder := func(firm identity.Firm) bool { return slices.ContainsFunc(b.firmAndMembers(), firm.Same) }
	return slices.ContainsFunc(s.Rounds, func(round Round) bool {
		if round.Ended.IsZero() || round.Evaluation == nil {
			return false
		}
		f, err := Parse(round.Evaluation.Form)
		return err == nil && slices.ContainsFunc(f.listColluders(), isBidder)
	})
}

// warnOfColluders names the qualified bidders that have colluded in an earlier round. A reader who may not see the
// bidders gets nothing.
func (f Form) warnOfColluders(s State) (found procedure.Findings) {
	for _, b := range f.Bidders {
		if b.Passed && s.hasColluded(b) {
			found.Warn(codeColluded, "", "%s%s。", f.bidderLabel(b), colludedEarlier)
		}
	}
	return found
}

// askToReportCollusion reminds the buyer to send the evaluation report, which the finance department cannot
// read in the case.
func (f Form) askToReportCollusion() (found procedure.Findings) {
	if f.hasCollusion() {
		found.Warn("purchase.collusion_report", "", "评审人员认定有供应商串通，请将评审报告书面报送财政部门。")
	}
	return found
}
