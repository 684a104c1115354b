package purchase

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// A qualified supplier that an evaluation report leaves out cannot win. This file checks that the report says of each
// one what has become of its offer.

const codeLeftOut = "purchase.offer_left_out"

// checkReportIsComplete blocks a report that omits a qualified bidder, or the reason why an offer is void. The other
// checks go on after it, so that they also guard the correction of a stored report that is incomplete.
func (ch *checker) checkReportIsComplete() {
	f := ch.form
	for _, i := range ch.listOmittedBidders() {
		if !f.hasWithdrawn(f.Bidders[i]) {
			ch.blockOmittedBidder(i)
		}
	}
	ch.checkWithdrawals()

	for i, o := range f.Offers {
		if o.Void && strings.TrimSpace(o.Proof) == "" {
			ch.Block(rules.CodeLowReview, "offers", "请写明%s响应无效的理由；认为报价过低的，请先听取说明，并写明审查意见",
				ch.nameIncompleteRow(i, f.offerLabel(o)))
			ch.Doubt(rules.CodeLowReview, "offers", "部分响应被认定无效，但未写明理由")
		}
	}
}

// listOmittedBidders returns the indexes of the qualified bidders that have no offer in the report.
func (ch *checker) listOmittedBidders() (omitted []int) {
	for i, b := range ch.form.Bidders {
		if _, isListed := ch.bids().offerInReport(i); b.Passed && !isListed {
			omitted = append(omitted, i)
		}
	}
	return omitted
}

// labelOmittedBidders returns the labels of those bidders. It is never nil, so it can replace an earlier proposal.
func (ch *checker) labelOmittedBidders() []string {
	labels := []string{}
	for _, i := range ch.listOmittedBidders() {
		labels = append(labels, ch.form.bidderLabel(ch.form.Bidders[i]))
	}
	return labels
}

// hasWithdrawn reports whether the report says that a bidder has left the negotiation.
func (f Form) hasWithdrawn(b Bidder) bool {
	return slices.ContainsFunc(f.Withdrawn, func(name string) bool { return identity.SameName(name, f.bidderLabel(b)) })
}

// blockOmittedBidder blocks the omission of the bidder with the index i, unless it has withdrawn online.
func (ch *checker) blockOmittedBidder(i int) {
	f := ch.form
	if _, hasLeft := ch.bids().finalPriceOf(f.Bidders[i]); hasLeft {
		return
	}

	advice := "响应无效的，勾选「响应无效」并写明理由"
	switch {
	case f.Channel == rules.Tender:
		advice += "（" + lawTender + "第五十八条）"
	case !priceIsFinal(f.Channel) && ch.stage != AgencyReport.Name:
		advice += "；自行退出的，填入「已退出的供应商」"
	}
	ch.Block(codeLeftOut, "offers", "%s已通过资格审查，请列出其报价；%s",
		ch.nameIncompleteRow(i, f.bidderLabel(f.Bidders[i])), advice)
	ch.repeatDoubtOfOmission()
}

// checkWithdrawals blocks a withdrawal where nothing is negotiated, and one that names no omitted bidder.
func (ch *checker) checkWithdrawals() {
	const code = "purchase.withdrawn"
	omitted := ch.labelOmittedBidders()
	for _, name := range ch.form.Withdrawn {
		switch {
		case priceIsFinal(ch.form.Channel):
			ch.Block(code, "withdrawn", "该采购方式没有最后报价，%s不能退出：请列出其报价，勾选「响应无效」并写明理由", name)
		case !slices.ContainsFunc(omitted, func(label string) bool { return identity.SameName(name, label) }):
			ch.Block(code, "withdrawn", "%s未通过资格审查，或已列出报价，不能登记为退出", name)
		}
	}
}

// nameIncompleteRow returns how a finding names the supplier whose row, with the index i, lacks a detail. A correction
// is refused only for a finding that the stored values did not draw. So a recheck names the row by its number, which
// stays the same when the name is corrected.
func (ch *checker) nameIncompleteRow(i int, name string) string {
	if ch.IsRecheck {
		return fmt.Sprintf("第 %d 家供应商", i+1)
	}
	return name
}
