package contracts

import (
	"context"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// checkTermsAgainstCase compares a contract that is being registered, e.Agreed, with the purchase that led to it. It
// refuses the contract if it differs from the award, or if the purchase has not recorded its signing. It also refuses
// if the purchase has another contract than id (the new one) and replaced.
//
// It sets the case's values and the warnings in e, and marks e for review if it departs from what the case has
// approved, or if its signing was irregular.
func (s *Service) checkTermsAgainstCase(ctx context.Context, id, replaced string, e *contracts.Entry) error {
	terms := *e.Agreed
	kase, err := s.Access.VisibleCase(ctx, terms.Case)
	if err != nil {
		return err
	}

	signedContract := s.Hooks[kase.Kind].SignedContract
	if signedContract == nil || buyerOf(ctx, kase) != terms.Unit {
		return procedure.Invalidf(contracts.CodePurchase, "%s不是本街道的采购。", terms.Case)
	}
	signed, err := signedContract(ctx, terms.Case)
	if err != nil {
		return err
	}
	if signed == nil && kase.Kind == purchases.Small {
		return procedure.Errorf(procedure.Conflict, contracts.CodePurchase,
			"小额采购 %s 未办理「签订合同」。须签订合同的，办理后方可登记；其他档次的合同无需登记，%s。",
			terms.Case, ownContractHint)
	}
	if signed == nil {
		return procedure.Errorf(procedure.Conflict, contracts.CodePurchase,
			"采购 %s 尚未签订合同，办理「签订合同」后方可登记（政府采购法第四十六条）。",
			terms.Case)
	}

	switch other, err := s.FindContractID(ctx, terms.Case); {
	case err != nil:
		return err
	case other != "" && other != id && other != replaced:
		return procedure.Errorf(procedure.Conflict, contracts.CodePurchase,
			"采购 %s 的合同已登记。合同撤销后重新签订的，请先作废原登记；已付款的，请登记解除。", terms.Case)
	}

	if other, err := s.findContractByNumber(ctx, kase, signed.Number); err != nil {
		return err
	} else if other != nil { // another contract has taken the number since the signing
		signed.Number = ""
	}

	e.Warnings = terms.CaseDoubts(*signed)
	e.Demands = terms.UnagreedAdvance(kase.Kind, *signed)
	e.Pending = e.Demands != ""
	if *e.Agreed, err = terms.MatchCase(*signed); err != nil {
		return err
	}

	irregular, err := s.examineSigning(ctx, kase, *signed, e)
	if err != nil {
		return err
	}
	later, err := s.findUnreportedLaterEnd(ctx, kase, *signed)
	if err != nil {
		return err
	}

	e.Warnings = append(e.Warnings, later...)
	e.Pending = e.Pending || irregular != ""
	err = s.requestReviewOfDepartures(ctx, kase, new(contracts.Book), e)
	e.Demands = irregular + e.Demands
	return err
}

// findBookAwaitingCode returns the id of a case's contract if that was registered automatically, still follows the
// case, and lacks the provider's credit code (its national identifier). Otherwise it returns "". A registration by
// hand replaces such a contract.
func (s *Service) findBookAwaitingCode(ctx context.Context, number string) (string, error) {
	id, err := s.FindContractID(ctx, number)
	if err != nil || id == "" {
		return "", err
	}
	b, err := s.Contracts.Contract(ctx, id)
	if err != nil || !b.FollowsCase() || b.Provider.Code != "" {
		return "", err
	}
	return id, nil
}

// checkTermsWithoutCase checks a contract without a case against the purchase limits, together with all other
// purchases of its buyer and of the units merged into it. It completes the entry with its warnings and with what a
// case would have required.
func (s *Service) checkTermsWithoutCase(
	ctx context.Context, id string, e *contracts.Entry, who procedure.Filer, l contracts.Limits,
) error {
	terms := *e.Agreed
	if err := s.refuseOwnContract(ctx, terms.Number, who); err != nil {
		return err
	}
	earlier, err := s.otherPurchases(ctx, id, terms.Unit, who)
	if err != nil {
		return err
	}
	irregular, err := terms.CheckWithoutCase(l, earlier)
	if err != nil {
		return err
	}
	e.Warnings = append(irregular, terms.DoubtsWithoutCase(l, earlier)...)
	if err := s.warnOfRepeatedPurchase(ctx, e, who); err != nil {
		return err
	}

	e.Demands, err = s.describeCaseDemands(ctx, terms, who, l, earlier)
	e.Demands = contracts.DescribeIrregular(irregular) + e.Demands
	return err
}

// checkSupplementWithoutCase checks a supplement to a contract without a case against the purchase limit, and
// marks it for review.
func (s *Service) checkSupplementWithoutCase(ctx context.Context, h VisibleContract, e *contracts.Entry) error {
	b := h.Book
	if e.Supplement == nil || b.Case != "" ||
		slices.ContainsFunc(b.Entries, func(o contracts.Entry) bool { return o.Key == e.Key }) {
		return nil
	}

	who := procedure.Filer{Actor: h.buyer, District: access.DistrictOf(b.Unit, h.Units)}
	limits, err := s.loadLimits(ctx, b.Unit, "")
	if err != nil {
		return err
	}

	earlier, err := s.otherPurchases(ctx, h.ID, b.Unit, who)
	if err != nil {
		return err
	}
	terms, irregular, err := b.WithSupplement(*e.Supplement, limits, earlier)
	if err != nil {
		return err
	}

	e.Pending, e.Warnings = true, append(e.Warnings, irregular...)
	e.Demands, err = s.describeCaseDemands(ctx, terms, who, limits, earlier)
	return err
}

// otherPurchases returns the purchases that count towards a buyer's limits: those in the cases of the buyer who, and
// those in the contract books of unit and of the units merged into it. It leaves out the contract with the given id.
func (s *Service) otherPurchases(
	ctx context.Context,
	id, unit string,
	who procedure.Filer,
) ([]rules.Bought, error) {
	var earlier []rules.Bought
	for _, hooks := range s.Hooks {
		if hooks.Purchases != nil {
			bought, err := hooks.Purchases(ctx, who)
			if err != nil {
				return nil, err
			}
			earlier = append(earlier, bought...)
		}
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	for _, code := range slices.Sorted(maps.Keys(units)) {
		if code != unit && units[code].MergedInto != unit {
			continue
		}
		if earlier, err = contracts.Purchases(ctx, s.Contracts, code, id, earlier); err != nil {
			return nil, err
		}
	}

	return earlier, nil
}

// warnOfProviderCode adds a warning to e if the provider's credit code belongs to a supplier account that has another
// name and an unrejected mandate. Only suppliers with whom the buyer deals count, or the warning would reveal who has
// registered to bid.
func (s *Service) warnOfProviderCode(ctx context.Context, e *contracts.Entry) error {
	p := e.Agreed.Provider
	owner, _, err := s.Bidding.Store.Supplier(ctx, p.Code)
	if procedure.AsError(err) != nil { // nobody has registered it
		return nil
	}
	if err != nil || identity.SimilarFirm(owner.Name, p.Name) {
		return err
	}

	known, err := s.Suppliers.LoadDealtSupplier(ctx, owner.ID)
	if procedure.AsError(err) != nil {
		return nil
	}
	if trust := known.Mandate.Trust(); err != nil || trust == bidding.Unproven || trust == bidding.Distrust {
		return err
	}

	e.Warnings.Doubt(contracts.CodeProvider, "provider",
		"%s 在供应商网页注册的名称与所填名称不一致，请对照%s的登记证书核对", p.Code, p.Name)
	return nil
}

// checkContractInForce refuses an acceptance, a payment or an ordinary termination if a remedy has cancelled the
// contract in its case. If the case has not cancelled the contract, it refuses a termination on the ground
// contracts.Annulled.
func (s *Service) checkContractInForce(ctx context.Context, h VisibleContract, e ContractEntry) error {
	b := h.Book
	dependsOnContract := e.Acceptance != nil || e.Payment != nil || e.Termination != nil || e.Reduction != nil
	if s.Hooks[h.kase.Kind].SignedContract == nil || b.Termination() != nil || !dependsOnContract {
		return nil
	}

	cancelled, err := s.isCancelledInCase(ctx, h)
	annuls := e.Termination != nil && e.Termination.Ground == contracts.Annulled
	switch {
	case err != nil:
		return err
	case cancelled && e.Payment != nil:
		return procedure.Conflictf(contracts.CodePurchase, "%s。%s", cancelledText(b), contracts.AlreadyPaidHint)
	case cancelled && !annuls:
		return procedure.Errorf(procedure.Conflict, contracts.CodePurchase, "%s。", cancelledText(b))
	case annuls && !cancelled:
		return procedure.Invalidf(contracts.CodePurchase, "采购办件 %s 中无撤销本合同的决定，请选择其他解除事由。", b.Case)
	}

	return nil
}

// checkSettlement refuses to settle a grant before its project ends, unless all work is accepted: then it only
// adds a warning to e.
func (s *Service) checkSettlement(ctx context.Context, h VisibleContract, e *contracts.Entry) error {
	b, checkSettlement := h.Book, s.Hooks[h.kase.Kind].CheckSettlement
	if e.Settlement == nil || !b.Unsettled() || checkSettlement == nil {
		return nil
	}
	err := checkSettlement(ctx, b.Case, calendar.DateOf(s.Clock.Now()))
	if running := procedure.AsError(err); running != nil && b.IsAllJudged() {
		e.Warnings.Doubt(running.Code, "day", "项目尚未期满即已全部验收并结算，请核实是否确已提前完成")
		return nil
	}
	return err
}

// cancelledText says what to do about a contract that a remedy has cancelled.
func cancelledText(b *contracts.Book) string {
	return "本合同已在采购 " + b.Case + " 中被撤销，请作废登记；已付款的，以「质疑或投诉成立」为事由登记解除"
}

// isCancelledInCase reports whether a remedy has cancelled a contract. It is false if no case records the signing.
func (s *Service) isCancelledInCase(ctx context.Context, h VisibleContract) (bool, error) {
	signedContract := s.Hooks[h.kase.Kind].SignedContract
	if signedContract == nil {
		return false, nil
	}
	signed, err := signedContract(ctx, h.Book.Case)
	return signed == nil || h.Book.Signed.Before(signed.Earliest), err
}
