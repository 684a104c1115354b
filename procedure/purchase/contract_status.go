package purchase

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// A contract may be signed, and its service begun, while suppliers can still challenge the result. This file tells the
// buyer of that period, and finds out what challenges, complaints and last year's contract mean for a signed contract.

// Compensate upholds a challenge or a complaint when the contract is already being performed. Nothing is undone, and
// the responsible party pays damages. The buyer may then terminate the contract.
const Compensate procedure.Answer = "compensate"

// briefWithContractStatus is brief, with the last day for a challenge at the signing, and the warnings of the
// ContractStatus at the stages that publish, accept and pay it.
func (i intake) briefWithContractStatus(ctx context.Context, in procedure.Briefing) (procedure.Brief, error) {
	b, err := brief(ctx, in)
	if err != nil {
		return b, err
	}

	switch in.Stage {
	case Signature.Name:
		period, err := i.describeChallengePeriod(ctx, in.Number)
		b.Note += period
		return b, err
	case Contract.Name, Acceptance.Name, Payment.Name:
		status, err := i.ContractStatus(ctx, in.Number)
		b.Findings = append(b.Findings, status.Warnings...)
		return b, err
	}
	return b, nil
}

// describeChallengePeriod returns the line that says until when the result can be challenged. It is empty for a
// renewal, and in a version whose signing has waited for that day.
func (i intake) describeChallengePeriod(ctx context.Context, number string) (string, error) {
	r, err := i.requireRecord(ctx, number)
	if err != nil || r.Form.IsRenewal() || r.Form.Has(SigningWaits) {
		return "", err
	}

	pack, cal, err := procedure.LoadLaw(ctx, i, r.State.Pinned, PackID)
	if err != nil {
		return "", err
	}
	last := r.Form.ChallengeDeadline(purchasing.AboutOutcome, r.State, cal, pack)
	return "。对采购结果的质疑期截至" + last.Long() + "，期内可以签订合同；收到质疑的，答复前暂停签订、履行和支付。", nil
}

// ContractStatus returns what other cases mean for the contract of a purchase. It is zero if no contract stands.
func (i intake) ContractStatus(ctx context.Context, number string) (status purchasing.ContractStatus, err error) {
	r, err := Read(ctx, i, number)
	if err != nil || r == nil || !r.State.hasContractInForce() {
		return status, err
	}

	for _, pause := range r.State.Holds {
		status.EndedHolds = append(status.EndedHolds, purchasing.Hold(pause))
	}
	if !r.Filed.State.Open() {
		return status, nil
	}

	if status.HeldSince, err = i.findStartOfHold(ctx, r); err != nil {
		return status, err
	}
	if status.IsHeld() {
		status.Warnings.Warn(purchasing.CodeHeld, "",
			"因质疑、投诉，本合同自%s起暂停履行和支付，处理完毕后恢复（%s第五十四条）。请通知承接单位",
			status.HeldSince.Long(), lawDetail)
	}

	if err := i.warnOfUpheldRemedy(ctx, r, &status.Warnings); err != nil {
		return status, err
	}
	err = i.warnOfTerminatedPreviousYear(ctx, r, &status.Warnings)
	return status, err
}

func (s State) hasContractInForce() bool {
	return len(s.Signings) > 0 && s.Signings[len(s.Signings)-1].Void.Cause == ""
}

// findStartOfHold returns the first day of the hold on a purchase, or zero if it has none now. A timely challenge
// counts from its receipt, even if the workflow does not wait for it.
func (i intake) findStartOfHold(ctx context.Context, r *Record) (since calendar.Date, err error) {
	if r.State.isHeld {
		since = r.State.heldSince
	}

	open, err := i.listOpenChallenges(ctx, r)
	for _, challenge := range open {
		if since.IsZero() || challenge.received.Before(since) {
			since = challenge.received
		}
	}
	return since, err
}

// warnOfUpheldRemedy tells the buyer how to end a contract whose award a challenge or a complaint has found faulty
// after the service had begun. The warning ends with the termination.
func (i intake) warnOfUpheldRemedy(ctx context.Context, r *Record, found *procedure.Findings) error {
	signing := r.State.Signings[len(r.State.Signings)-1]
	for _, ended := range r.State.Outcomes {
		isRemedy := ended.Kind == Challenge || ended.Kind == Complaint
		if !isRemedy || ended.Index < signing.Index || ended.Outcome.State != procedure.Completed {
			continue
		}

		remedy, err := procedure.ReadState(ctx, i, ended.Case, purchasing.FoldHistory)
		if err != nil {
			return err
		}
		changesResult := slices.ContainsFunc(remedy.Exits, func(e procedure.StageExit) bool {
			return e.Answer == Compensate || e.Answer == Next || e.Answer == Anew
		})
		if !changesResult {
			continue
		}

		book, err := i.ContractBook(ctx, r.Filed.Number)
		if err == nil && (book == nil || book.Termination == "") {
			found.Warn("purchase.upheld", "", "%s成立，影响采购结果。%s", ended.Child.Title(), AdviceAfterUpholding)
		}
		return err
	}
	return nil
}

// AdviceAfterUpholding tells the buyer how to end a contract that is being performed, when a challenge or a complaint
// about its award has been upheld.
const AdviceAfterUpholding = "合同不再继续履行的，请在合同页面点击「解除合同」，事由选择「质疑或投诉成立，停止履行」"

// warnOfTerminatedPreviousYear warns, for a renewal, that last year's contract with the same supplier has ended early.
// The warning ends if the renewal is terminated too.
func (i intake) warnOfTerminatedPreviousYear(ctx context.Context, r *Record, found *procedure.Findings) error {
	if !r.Form.IsRenewal() {
		return nil
	}

	previous, err := i.ContractBook(ctx, r.Form.Origin.Case)
	if err != nil || previous == nil || previous.Termination == "" {
		return err
	}
	own, err := i.ContractBook(ctx, r.Filed.Number)
	if err == nil && (own == nil || own.Termination == "") {
		found.Warn("purchase.previous_terminated", "",
			"与该承接单位上一年度的合同（%s）已于%s提前解除。付款前请核实其是否仍履行本合同；不再履行的，请解除本合同",
			r.Form.Origin.Case, previous.TerminatedOn.Long())
	}
	return err
}
