package small

import (
	"context"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// This file makes the last step of a small purchase with a written contract follow the contract ledger.
//
// The contract ledger is the register in which officials enter what a supplier has delivered, and what he was paid. A
// purchases.ContractBook is its summary of one contract. Meanwhile the purchase's case waits at the stage Performance
// (履行合同), where the buyer has one task with four possible answers:
//
//   - Paid: all is accepted and paid, which ends the case.
//   - Ended: the contract was terminated early and all money is settled, which also ends the case.
//   - Booked: the next payment has changed in the ledger. The task opens again, with the new due day.
//   - Redo: the signing was recorded wrongly, and is to be entered again.
//
// A purchases.Settlement tells the server what the ledger means for that task: whether it is blocked, which answer
// follows from the ledger, and whether the server gives that answer itself. The task can thus be answered without the
// buyer, when he makes an entry in the ledger.

// Settles returns what the ledger means for a stage of the purchase with this case number. The case cannot end while
// the contract is unregistered or has something left to do, such as a payment of 60,000 yuan. It returns nil for any
// stage but Performance, since no other depends on the ledger.
func (i intake) Settles(ctx context.Context, number, stage string) (*purchases.Settlement, error) {
	if stage != Performance.Name {
		return nil, nil
	}

	book, err := i.ContractBook(ctx, number)
	if err != nil {
		return nil, err
	}
	if book == nil {
		return blockUntilRegistered(), nil
	}

	form, err := purchases.ReadForm[Form](ctx, i, number, Kind)
	if err != nil {
		return nil, err
	}
	answersAutomatically := form != nil && isLinkedToLedger(*form)

	isFinished := len(book.Left) == 0
	if isFinished {
		return &purchases.Settlement{
			Answer: finalAnswerOf(book),             // the only answer that the task now accepts
			Closes: answersAutomatically,            // whether the server gives it, or waits for the buyer to do so
			Says:   summarizeFinishedContract(book), // the text for the case's log
		}, nil
	}

	// Something is left to do, so the task is blocked, and the buyer cannot end the case with Paid or Ended.
	settlement := blockUntilFinished(book)

	// A blocked task still accepts one answer, the one in settlement.Answer. So if the next payment has moved from
	// 1 April to 3 April, Booked gets through. It closes this task, and the workflow opens a new one for 3 April.
	if answersAutomatically && hasNextPaymentChanged(book, *form) {
		settlement.Answer = Booked
		settlement.Closes = true // the server gives that answer itself; it closes the task, and not the case

		// The case's log then reads "by the ledger, what follows is …".
		settlement.Says = "根据合同台账，后续事项为：" + describeWhatIsLeft(book) + "。"
	}
	return settlement, nil
}

// noNamedStep is for a block that names no step which must be done first. BlockStage takes the name of that step, such
// as 前往台账复核合同 (go to the ledger and review the contract), then an error code, and the message for the buyer.
const noNamedStep = ""

// blockUntilRegistered tells the buyer that the contract is not in the ledger yet, and that acceptances and payments
// are entered there and not in his task.
func blockUntilRegistered() *purchases.Settlement {
	return purchases.BlockStage(noNamedStep, "purchase.unregistered",
		"合同尚未登记。验收、支付和解除在合同台账中登记，登记结果将自动填入本环节。")
}

// blockUntilFinished tells the buyer what is left to do in the ledger, such as accepting the work or paying for it. If
// the next payment waits for the head of the street to review the contract, it names only that review.
func blockUntilFinished(book *purchases.ContractBook) *purchases.Settlement {
	awaitsReview := book.SettleStep == purchases.StepReview
	if awaitsReview {
		blocked := purchases.BlockStage("前往台账复核合同", "purchase.unsettled",
			"合同尚未复核。请街道负责人在合同页面点击「复核合同」，同意后方可支付。")
		blocked.AwaitsHead = true
		return blocked
	}

	return purchases.BlockStage(noNamedStep, "purchase.unsettled",
		"合同尚有未完成事项：%s。%s", describeWhatIsLeft(book), book.AdviceOnDebt())
}

// describeWhatIsLeft joins the ledger's open items, such as an acceptance and a payment, into one Chinese phrase.
func describeWhatIsLeft(book *purchases.ContractBook) string {
	return strings.Join(book.Left, "；")
}

// hasNextPaymentChanged reports whether the case's copy of the next payment is out of date. The form holds the day and
// the action that the ledger showed at the last answer. The action is to pay, to have the contract reviewed first, or
// to recover money that was overpaid.
//
// For example, the work is accepted on 2 March, and the ledger now demands payment by 1 April. The form has no such day
// yet, so the buyer's task must open again to become due on 1 April.
func hasNextPaymentChanged(book *purchases.ContractBook, form Form) bool {
	hasOtherDay := book.SettleBy != form.PayBy
	hasOtherAction := book.SettleStep != form.PayStep
	return hasOtherDay || hasOtherAction
}

// finalAnswerOf returns the answer that ends the case once nothing is left to do. It is Ended for a contract that was
// terminated early, even if 20,000 of its 80,000 yuan were paid, and Paid for any other.
func finalAnswerOf(book *purchases.ContractBook) procedure.Answer {
	if isTerminated(book) {
		return Ended
	}
	return procedure.Paid
}

// isTerminated reports whether the contract was ended early. The ledger then has a sentence that says when and why.
func isTerminated(book *purchases.ContractBook) bool {
	return book.Termination != ""
}

// summarizeFinishedContract returns the Chinese text that the case's log keeps about the contract. It has the
// contract's number, any termination, the price reductions and payments of each part of the contract (a milestone), and
// last any money that was paid back or written off.
//
// An item that was accepted at its full price is not mentioned. One that was agreed at 5,000 yuan and accepted at 4,000
// is named, with the note that explains the difference.
func summarizeFinishedContract(book *purchases.ContractBook) string {
	summary := "合同编号：" + book.Number + "。" + book.Termination

	for _, milestone := range book.Milestones {
		for _, item := range milestone.Items {
			isAcceptedBelowPrice := item.Passed && item.Taken < item.Fen // the accepted sum and the agreed one
			if isAcceptedBelowPrice {
				summary += "“" + item.Name + "”" + procedure.FullStop(item.Note)
			}
		}
		summary += strings.Join(milestone.Payments, "")
	}

	return summary + strings.Join(book.Returns, "")
}

// RefusedAnswers returns the answers to the stage Performance that would contradict the ledger, each with the error
// that the buyer sees if he gives it. For example, he cannot answer Paid after the contract was terminated. Nothing is
// refused here at another stage, or before the contract is registered.
func (i intake) RefusedAnswers(
	ctx context.Context, number, stage string, _ time.Time,
) (map[procedure.Answer]*procedure.Error, error) {
	if stage != Performance.Name {
		return nil, nil
	}

	book, err := i.ContractBook(ctx, number)
	if err != nil || book == nil {
		return nil, err
	}

	// Of the two answers that end the case, only the one that agrees with the ledger remains.
	refused := map[procedure.Answer]*procedure.Error{}
	if isTerminated(book) {
		refused[procedure.Paid] = procedure.Conflictf("purchase.terminated",
			"合同已解除，请在结清后选择「合同已解除并结清，办结」。")
	} else {
		refused[Ended] = procedure.Conflictf("purchase.unterminated",
			"合同未解除。不再履行的，请先在合同页面点击「解除合同」。")
	}

	return refused, nil
}
