package contracts

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
)

// A contract is recorded in two places. Its case is the workflow of the purchase that led to it, and its book is the
// append-only list of entries such as acceptances of work and payments. This file refuses entries that would
// contradict the case. A wrong entry is never deleted, but cancelled by a reversal.

// loadContractCase returns the case of a contract, or the zero value if there is none.
func (s *Service) loadContractCase(ctx context.Context, b *contracts.Book) (record.Case, error) {
	kase, err := s.Reader.Case(ctx, access.Everything, b.Case)
	if procedure.AsError(err) != nil {
		return record.Case{}, nil
	}
	return kase, err
}

// isArchived reports whether a book takes no more entries, because its case is completed or revoked and the contract
// is finished and settled. closesTasks says whether entries complete the tasks of the case. If so, the book of a
// small purchase stays open, or nobody could correct the entry that closed the case.
func isArchived(b *contracts.Book, kase record.Case, closesTasks bool) bool {
	if kase.Kind == purchases.Small && closesTasks {
		return false
	}
	return (kase.State == procedure.Completed || kase.State == procedure.Revoked) && b.Finished() && !b.Unsettled()
}

// isClosedSmall reports whether a case is a closed small purchase whose book stays open. A superior reverses its
// entries, and the buyer replaces them.
func isClosedSmall(kase record.Case, closesTasks bool) bool {
	return kase.Kind == purchases.Small && closesTasks &&
		(kase.State == procedure.Completed || kase.State == procedure.Revoked)
}

// checkEntryAgainstCase refuses an entry that would contradict the contract's case, and any entry once the book is
// archived. It sets e.Restates if the entry changes something that the case has already taken from the book, so that
// the case must record the change. An entry that the book already has passes unchecked.
func (s *Service) checkEntryAgainstCase(
	ctx context.Context,
	contract VisibleContract,
	e *contracts.Entry,
) error {
	book, kase := contract.Book, contract.kase
	if kase.Number == "" || slices.ContainsFunc(book.Entries, func(o contracts.Entry) bool { return o.Key == e.Key }) {
		return nil
	}
	if e.BankReturn != nil { // the bank does not wait for the case
		e.Reopens = isArchived(book, kase, contract.closesTasks)
		return nil
	}
	// it moves no money, and the last payment may have closed the case
	if e.Review != nil && book.Postpones(e.Review.Seq) {
		return nil
	}

	if err := checkEntryAfterClosing(contract, *e); err != nil {
		return err
	}
	// the case has gone on without this contract
	if t := book.Termination(); t != nil && t.Ground == contracts.Annulled {
		return s.checkEntryAfterAnnulment(ctx, book, *e)
	}

	hooks := s.Hooks[kase.Kind]
	if hooks.TakenOver == nil || !kase.State.Open() {
		return nil
	}
	if e.Void != nil {
		return s.checkVoid(ctx, book, hooks)
	}
	if t := e.Termination; t != nil && t.Ground != contracts.Annulled && book.IsAllJudged() && book.Terminable() {
		if err := requireLastPaymentOpen(ctx, book, hooks); err != nil {
			return err
		}
	}

	taken, err := hooks.TakenOver(ctx, book.Case, book.MilestoneOf(*e))
	if err != nil {
		return err
	}
	e.Restates, err = book.Restates(*e, taken)
	return err
}

// checkEntryAfterClosing refuses the entries that a closed case or an archived book no longer takes.
func checkEntryAfterClosing(contract VisibleContract, e contracts.Entry) error {
	book := contract.Book
	kase := contract.kase
	closesTasks := contract.closesTasks
	archived := isArchived(book, kase, closesTasks) || book.IsSealedAgainst(e)
	closed := isClosedSmall(kase, closesTasks) && !book.FollowsCase()
	if e.Void != nil && (closed || (kase.State == procedure.Completed && closesTasks && !archived)) {
		return procedure.Errorf(procedure.Conflict, contracts.CodeVoid,
			"办件 %s 已办结，合同登记不得作废。验收、支付登记有误的，请冲销后重新登记。", book.Case)
	}

	replaces := slices.ContainsFunc(book.Entries, func(o contracts.Entry) bool {
		return book.Undone(o.Seq) && o.What() == e.What()
	})
	changesTerms := e.Supplement != nil || ((e.Reduction != nil || e.Termination != nil) && !replaces)
	if closed && e.Undo == nil && !e.AlreadyPaid && (book.Finished() || changesTerms) {
		return procedure.Conflictf(contracts.CodeClosed,
			"办件 %s 已办结，不得再登记。验收、支付登记有误的，请街道负责人冲销后重新登记。", book.Case)
	}

	if archived && kase.Kind == purchases.Small {
		return procedure.Errorf(procedure.Conflict, contracts.CodeClosed,
			"办件 %s 已办结，台账不得再登记或冲销。发现错误的，请出具书面说明，经街道负责人签字后与档案一同保存。",
			book.Case)
	}

	if archived {
		return procedure.Errorf(procedure.Conflict, contracts.CodeClosed,
			"办件 %s 已归档，台账随档案封存，不得再登记或冲销（政府采购法第四十二条）。发现错误的，请出具书面说明，经街道负责人签字后与档案一同保存。",
			book.Case)
	}

	return nil
}

// checkEntryAfterAnnulment refuses to reverse the annulment of a contract once its case has another contract.
func (s *Service) checkEntryAfterAnnulment(ctx context.Context, book *contracts.Book, e contracts.Entry) error {
	if book.Subject(e).Termination == nil {
		return nil
	}
	if other, err := s.FindContractID(ctx, book.Case); err != nil || other == "" {
		return err
	}
	return procedure.Errorf(procedure.Conflict, contracts.CodePurchase,
		"采购 %s 已登记新合同，须先将其作废，方可冲销本次解除。", book.Case)
}

// requireLastPaymentOpen refuses a termination once the case has taken over the payment of the last milestone.
func requireLastPaymentOpen(ctx context.Context, book *contracts.Book, hooks purchases.Hooks) error {
	taken, err := hooks.TakenOver(ctx, book.Case, book.BookedMilestone(book.LastReducedMilestone()))
	if err != nil {
		return err
	}
	if taken.Paid {
		return procedure.Errorf(procedure.Conflict, contracts.CodePurchase,
			"办件 %s 已按验收结果完成最后一期的支付，不得再解除。承接单位中途退出的，请在绩效评价中写明。", book.Case)
	}
	return nil
}

// checkVoid refuses to void b if its case has recorded an acceptance, termination or settlement of b, or has yet to
// record a restatement.
func (s *Service) checkVoid(ctx context.Context, b *contracts.Book, hooks purchases.Hooks) error {
	for _, e := range slices.Backward(b.EntriesInForce()) {
		if e.Acceptance == nil && e.Termination == nil && e.Settlement == nil {
			continue
		}
		taken, err := hooks.TakenOver(ctx, b.Case, b.MilestoneOf(e))
		if err != nil {
			return err
		}
		corrects, err := b.Restates(contracts.Entry{Undo: &contracts.Undo{Seq: e.Seq}}, taken)
		if err != nil || (corrects && e.Settlement != nil) {
			return procedure.Errorf(procedure.Conflict, contracts.CodeVoid,
				"办件 %s 已确认%s，登记不得作废。请在办件中继续办理。", b.Case, e.What())
		} else if corrects {
			return procedure.Errorf(procedure.Conflict, contracts.CodeVoid,
				"办件 %s 已记录第 %d 笔验收。请先冲销该笔验收并在办件中更正，再作废登记。", b.Case, e.Seq)
		}
	}

	h, err := procedure.ReadState(ctx, s.Reader, b.Case, purchases.FoldHistory)
	if err == nil && len(purchases.UnrecordedRestatements(b.ForCase(), h)) > 0 {
		return procedure.Errorf(procedure.Conflict, contracts.CodeVoid,
			"请先在办件 %s 中办理「更正验收和支付」，再作废。", b.Case)
	}

	return err
}

// addCaseState sets the fields of v that depend on the contract's case, and clears the rights in v.May if it is closed.
func (s *Service) addCaseState(ctx context.Context, h VisibleContract, v *ContractView) error {
	b, kase := h.Book, h.kase
	v.Small, v.ClosesTasks = kase.Kind == purchases.Small, h.closesTasks
	if v.ClosesTasks {
		if err := s.addEntriesOfCase(ctx, kase, b, v); err != nil {
			return err
		}
	}
	if v.Closed = isArchived(b, kase, v.ClosesTasks); v.Closed {
		v.May, v.Account = ContractRights{}, ""
	}

	if !kase.State.Open() || kase.Number == "" ||
		!slices.ContainsFunc(b.Entries, func(e contracts.Entry) bool { return e.Restates }) {
		return nil
	}
	history, err := procedure.ReadState(ctx, s.Reader, b.Case, purchases.FoldHistory)
	v.Unrecorded = len(purchases.UnrecordedRestatements(b.ForCase(), history)) > 0
	return err
}

// openChangeRevocation opens the task for a new change notice, if the contract's case has published a change
// that is now reversed.
func (s *Service) openChangeRevocation(
	ctx context.Context, kind procedure.Kind, b *contracts.Book, by procedure.Actor,
) error {
	settles := s.Hooks[kind].Settles
	if settles == nil {
		return nil
	}
	due, err := settles(ctx, b.Case, purchases.ChangeStage)
	if err != nil || due == nil || due.Lacks != nil {
		return err
	}
	return s.openAmendment(ctx, b.Case, purchases.ChangeStage, by)
}
