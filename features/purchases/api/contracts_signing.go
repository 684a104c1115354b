package api

import (
	"context"
	"slices"

	"gongzhi/features/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/procedure/slicex"
)

// A case records the true days of its contract's signing, even if they broke a rule. This file finds such a signing, so
// that the head reviews the contract before any payment, in every version of the case's steps.

// examineSigning says in Chinese how the signing of the contract that e registers was irregular, or returns "". If the
// case has reported that itself, it sets e.DoubtedInCase. Otherwise it adds the finding to e, so that the book does.
func (s *Service) examineSigning(
	ctx context.Context, kase record.Case, signed purchasing.SignedContract, e *contracts.Entry,
) (string, error) {
	doubts, err := s.loadSigningDoubts(ctx, kase,
		purchasing.CodeBegunUnsigned, purchasing.CodeSignedUnapproved, purchasing.CodeSignedOnHold)
	if err != nil {
		return "", err
	}
	e.DoubtedInCase = len(doubts) > 0

	// A correction may have moved a day since the signing. A case that was not told the date on the paper knows only
	// the day of its own entry, which proves nothing.
	saysEarlyStart := slices.ContainsFunc(doubts, func(f procedure.Finding) bool {
		return f.Code == purchasing.CodeBegunUnsigned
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
	ctx context.Context, kase record.Case, signed purchasing.SignedContract,
) (procedure.Findings, error) {
	if kase.Kind != purchasing.Small {
		return nil, nil
	}
	reported, err := s.loadSigningDoubts(ctx, kase, purchasing.CodeTermLater)
	if err != nil || len(reported) > 0 {
		return nil, err
	}

	approved, err := s.loadApprovedTerms(ctx, kase, contracts.Entry{})
	if err != nil || approved == nil {
		return nil, err
	}
	return contracts.FromPurchase(kase.Number, signed).FindLaterEnd(*approved), nil
}

// loadSigningDoubts returns the irregular findings with some codes about the signing of a case's present contract.
func (s *Service) loadSigningDoubts(
	ctx context.Context, kase record.Case, codes ...string,
) (found procedure.Findings, _ error) {
	answers, err := s.Reader.DoubtedAnswers(ctx, kase.Number)
	if err != nil || len(answers) == 0 {
		return nil, err
	}
	history, err := procedure.ReadState(ctx, s.Reader, kase.Number, purchasing.FoldHistory)
	if err != nil {
		return nil, err
	}

	signings := slicex.FilterMap(history.Answers, func(a procedure.TaskAnswer) (string, bool) {
		return a.Task, a.Stage == s.Hooks[kase.Kind].SigningStage && a.Answer == procedure.Submit
	})
	replaced := signings[:max(len(signings)-1, 0)]
	for _, a := range answers {
		for _, f := range a.Warnings {
			isKnown := slices.ContainsFunc(found, func(o procedure.Finding) bool { return o.Code == f.Code })
			if slices.Contains(codes, f.Code) && !slices.Contains(replaced, a.Task) && !isKnown {
				found.Irregular(f.Code, f.Field, "%s", f.Message)
			}
		}
	}
	return found, nil
}
