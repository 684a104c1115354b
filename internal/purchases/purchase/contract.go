package purchase

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file hands a signed contract over to the contract ledger (合同台账), the separate register in which its
// acceptances and payments are recorded.

// SignedContract returns the purchase's contract, or nil if none is signed.
func (i intake) SignedContract(ctx context.Context, number string) (*purchases.SignedContract, error) {
	r, err := Read(ctx, i, number)
	if err != nil || r == nil {
		return nil, err
	}

	f, s := r.Form, r.State
	won, found := f.winningOffer(s.rule, s.Result())
	if !found || s.Days[Signed].IsZero() || s.SignableFrom.IsZero() {
		return nil, nil
	}

	sealed, err := i.OpenedOffers(ctx, r.Filed.Number, f.tender(r.State.Tenders))
	if err != nil {
		return nil, err
	}
	firm := f.codedFirmOf(won, sealed)

	c := &purchases.SignedContract{
		Number:      oneLine(f.ContractNo),
		Title:       f.Title,
		Item:        f.Item,
		Communities: f.Communities,
		Channel:     f.Channel,
		Provider:    firm.Name,
		Members:     f.MembersOf(won),
		Others:      f.otherBiddersByCode(firm, sealed),
		Budget:      f.Budget,
		BudgetLine:  f.BudgetLine,
		Earliest:    cmp.Or(f.SignedOn, s.earliestDayOfContract()),
		Signed:      f.signingDay(s.Days[Signed]),
		Term:        f.serviceTerm(),
		PayWithin:   f.PayWithin,
		Bond:        f.Bond,
		Registers:   !f.Has(purchases.LedgerByHand),
	}

	c.ProviderCode, _ = identity.CreditCode(cmp.Or(firm.Code, f.ProviderCode))
	c.Parts = f.contractParts(c.Signed)
	for n, p := range c.Parts {
		if c.Registers && !p.Advance {
			c.Parts[n].Standard = AcceptanceStandard(f.Need)
		}
	}

	return c, nil
}

// earliestDayOfContract returns the first day that a contract can bear whose signing has stated no date.
func (s State) earliestDayOfContract() calendar.Date {
	earliest := s.SignableFrom
	if recorded := s.Days[Signed]; recorded.Before(earliest) { // the answer has named an earlier day
		earliest = recorded
	}
	if cancelled := s.dayOfCancelledContract(); !cancelled.IsZero() {
		return calendar.Later(earliest, cancelled.AddDays(1))
	}
	return earliest
}

// dayOfCancelledContract returns the date of the last contract that a remedy has cancelled, or zero. The ledger tells
// that contract from the next one by its earlier date.
func (s State) dayOfCancelledContract() calendar.Date {
	for _, signing := range slices.Backward(s.Signings) {
		if signing.Void.Cause != "" {
			signed, _ := Parse(signing.Form) // without a form, the day of the answer counts
			return signed.signingDay(calendar.DateOf(signing.At))
		}
	}
	return calendar.Date{}
}

// AcceptanceStandard returns need on one line as the ledger's acceptance standard; above 200 characters, a
// reference to the contract.
func AcceptanceStandard(need string) string {
	const most = 200 // characters
	if line := strings.Join(strings.Fields(need), " "); utf8.RuneCountInString(line) <= most {
		return line
	}
	return "见合同第一条"
}

// CheckProviderCode validates the credit code that is typed at a signing. known is the code that the case already has,
// if any. Without either, the signing registers its contract without a code.
func CheckProviderCode(typed, known string, v purchases.Versioned) (found procedure.Findings) {
	const field = "provider_code"
	code, valid := identity.CreditCode(typed)
	own, isKnown := identity.CreditCode(known)
	switch {
	case code != "" && !valid:
		found.Block("purchase.provider_code", field,
			"统一社会信用代码应为 18 位数字和大写字母，末位为校验码。请对照营业执照或登记证书核对")
	case code != "" && isKnown && code != own:
		found.Warn("purchase.provider_code", field, "开标时登记的代码为 %s，合同将据此登记。代码有误的，请更正开标记录",
			own)
	case code == "" && !isKnown && !v.Has(purchases.LedgerByHand):
		found.Warn("purchase.provider_code", field, "未填写供应商的统一社会信用代码，合同仍将登记至台账，该项留空")
	}
	return found
}

// serviceTerm returns the dates of the service, and whether it may last longer than a year.
func (f Form) serviceTerm() rules.Term {
	return rules.Term{
		From:       f.From.String(),
		Until:      f.Until.String(),
		Fixed:      f.Steady,
		Continuous: f.Steady,
		Funded:     f.Steady,
		Stable:     f.Steady,
	}
}

// otherBiddersByCode returns the names of all bidders but the winner, by credit code. It omits those
// without a valid code.
func (f Form) otherBiddersByCode(winner identity.Firm, sealed []purchases.OpenedOffer) map[string]string {
	names := map[string]string{}
	for _, firm := range append(f.bidderFirms(), onlineFirms(sealed)...) {
		if code, valid := identity.CreditCode(firm.Code); valid && !firm.Same(winner) {
			names[code] = firm.Name
		}
	}
	return names
}
