package contracts

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A case records the true days of its contract's signing, even if they broke a rule. This file finds such a signing, so
// that the head reviews the contract before any payment, in every version of the case's steps.

// examineSigning says in Chinese how the signing of the contract that e registers was irregular, or returns "". If the
// case has reported that itself, it sets e.DoubtedInCase. Otherwise it adds the finding to e, so that the book does.
func (s *Service) examineSigning(
	ctx context.Context, kase record.Case, signed purchases.SignedContract, e *contracts.Entry,
) (string, error) {
	doubts, err := s.loadIrregular(ctx, kase, listSigningCodes()...)
	if err == nil && len(doubts) == 0 {
		doubts, err = s.findLiftedAlone(ctx, kase)
	}
	if err != nil {
		return "", err
	}
	e.DoubtedInCase = len(doubts) > 0

	// A correction may have moved a day since the signing. A case that was not told the date on the paper knows only
	// the day of its own entry, which proves nothing.
	saysEarlyStart := slices.ContainsFunc(doubts, func(f procedure.Finding) bool {
		return f.Code == purchases.CodeBegunUnsigned
	})
	if !saysEarlyStart && signed.Earliest == signed.Signed {
		early := contracts.FromPurchase(kase.Number, signed).FindEarlyStart()
		e.Warnings = append(e.Warnings, early...)
		doubts = append(doubts, early...)
	}
	return contracts.DescribeIrregular(doubts), nil
}

// findUnreportedLaterEnd returns the irregularity of a small purchase's term that ends later than approved, unless its
// signing has reported that. A signing that is entered again has only the previous one to compare with.
func (s *Service) findUnreportedLaterEnd(
	ctx context.Context, kase record.Case, signed purchases.SignedContract,
) (procedure.Findings, error) {
	if kase.Kind != purchases.Small {
		return nil, nil
	}
	reported, err := s.loadIrregular(ctx, kase, purchases.CodeTermLater)
	if err != nil || len(reported) > 0 {
		return nil, err
	}

	approved, err := s.loadApprovedTerms(ctx, kase, contracts.Entry{})
	if err != nil || approved == nil {
		return nil, err
	}
	return contracts.FromPurchase(kase.Number, signed).FindLaterEnd(*approved), nil
}

// loadIrregular returns the irregular findings of a case that stand and have one of some codes.
func (s *Service) loadIrregular(
	ctx context.Context,
	kase record.Case,
	codes ...string,
) (procedure.Findings, error) {
	standing, err := s.Cases.IrregularFindings(ctx, kase.Number)
	var found procedure.Findings
	for _, d := range standing {
		if slices.Contains(codes, d.Code) {
			found.Irregular(d.Code, "", "%s", d.Message)
		}
	}
	return found, err
}

// findLiftedAlone returns a finding if the last correction that has ended an irregularity of the signing had no
// confirmer. The head then still reviews the contract, so that its author cannot lift that review alone.
func (s *Service) findLiftedAlone(ctx context.Context, kase record.Case) (found procedure.Findings, _ error) {
	entries, err := s.Reader.DoubtedAnswers(ctx, kase.Number)
	if err != nil {
		return nil, err
	}

	isOfSigning := func(f procedure.Finding) bool { return slices.Contains(listSigningCodes(), f.Code) }
	for _, entry := range slices.Backward(entries) {
		ended, isLifted := slicex.Find(entry.Ended, isOfSigning)
		if !isLifted {
			continue
		}

		c, err := s.Reader.Command(ctx, entry.Command)
		isConfirmed := c.Action == procedure.ActAnswer || (c.Correction != nil && len(c.Correction.Confirmers) > 0)
		if err == nil && !isConfirmed {
			found.Irregular(ended.Code, "", "签订情况原登记为不符合规定，后经更正，该更正未经他人确认，请对照合同原件核对")
		}
		return found, err
	}
	return nil, nil
}

// listSigningCodes returns the codes of the irregular findings for which the head reviews a contract.
func listSigningCodes() []string {
	return []string{purchases.CodeBegunUnsigned, purchases.CodeSignedUnapproved, purchases.CodeSignedOnHold}
}
