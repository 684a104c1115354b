package purchase

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
)

// A contract may be signed, and its service begun, while suppliers can still challenge the result. This file tells the
// buyer of that period, and finds out what challenges, complaints and last year's contract mean for a signed contract.

// Compensate upholds a challenge or a complaint when the contract is already being performed. Nothing is undone, and
// the responsible party pays damages. The buyer may then terminate the contract.
const Compensate procedure.Answer = "compensate"

// waitNotes say what a wait means for the contract. Only a version with SigningWaits has the first two.
var waitNotes = map[string]string{
	"challenge":          "质疑期内可以签订合同，期满后在「签订合同」待办中按实际签订日期登记。",
	"display":            "公示期内可以签订合同，期满后在「签订合同」待办中按实际签订日期登记。",
	procedure.WaitRemedy: "因质疑、投诉，本采购暂停；合同已签订的，暂停履行和支付。",
}

// briefWithContractStatus is brief, with the last day for a challenge at the signing, and the warnings of the
// ContractStatus at the stages that publish, accept and pay it.
func (i intake) briefWithContractStatus(ctx context.Context, in hook.Briefing) (hook.Brief, error) {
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
	last := r.Form.ChallengeDeadline(purchases.AboutOutcome, r.State, cal, pack)
	return "。对采购结果的质疑期截至" + last.Long() + "，期内可以签订合同；收到质疑的，答复前暂停签订、履行和支付。", nil
}

// ContractStatus returns what other cases mean for the contract of a purchase. A contract that was cancelled, or whose
// case has ended, keeps only its past holds.
func (i intake) ContractStatus(ctx context.Context, number string) (status purchases.ContractStatus, err error) {
	r, err := Read(ctx, i, number)
	if err != nil || r == nil {
		return status, err
	}

	status.Holds = slices.Clone(r.State.Holds)
	if !r.Filed.State.Open() || !r.State.hasContractInForce() {
		return status, nil
	}

	since, err := i.findStartOfHold(ctx, r)
	if err != nil {
		return status, err
	}
	if !since.IsZero() {
		status.Holds = append(status.Holds, purchases.Hold{From: since})
		status.Warnings.Warn(purchases.CodeHeld, "",
			"因质疑、投诉，本合同自%s起暂停履行和支付，处理完毕后恢复（%s第五十四条）。请通知承接单位",
			since.Long(), lawDetail)
	}

	if err := i.warnOfUpheldRemedy(ctx, r, &status.Warnings); err != nil {
		return status, err
	}
	if err := i.warnOfPendingCorrection(ctx, r, &status.Warnings); err != nil {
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

		remedy, err := procedure.ReadState(ctx, i, ended.Case, purchases.FoldHistory)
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

// warnOfPendingCorrection warns that the first entry in a contract's book would fix the terms which a correction
// may be about to change.
func (i intake) warnOfPendingCorrection(ctx context.Context, r *Record, found *procedure.Findings) error {
	events, err := i.Events(ctx, r.Filed.Number, 0, 0)
	if err != nil {
		return err
	}
	fields, err := listFieldsBeingCorrected(events)
	isRegistered := func(field string) bool { return slices.Contains(registeredFields(), field) }
	if err != nil || !slices.ContainsFunc(fields, isRegistered) {
		return err
	}

	book, err := i.ContractBook(ctx, r.Filed.Number)
	if err == nil && book != nil && book.FollowsCase {
		found.Warn("purchase.correction_pending", "",
			"本合同内容的更正尚待确认。请在确认后再登记验收、支付，否则该更正无法生效")
	}
	return err
}

// registeredFields returns the fields that the signing copies into the contract's book, without the contract's number,
// which the book follows at any time.
func registeredFields() []string {
	all := slices.Concat(contractFields, serviceDays, []string{"title", "item", "budget", "budget_line", "bidders"})
	return slices.DeleteFunc(all, func(field string) bool { return field == "contract_no" })
}

// listFieldsBeingCorrected returns the fields of the correction that awaits its confirmation, if there is one.
func listFieldsBeingCorrected(events []procedure.Event) ([]string, error) {
	for _, e := range slices.Backward(events) {
		switch e.Type {
		case procedure.CaseCorrected, procedure.CorrectionDropped:
			return nil, nil
		case procedure.CorrectionProposed:
			var proposal procedure.Proposal
			if err := json.Unmarshal(e.Data, &proposal); err != nil || proposal.Task != "" {
				return nil, err
			}
			return proposal.Fields, nil
		}
	}
	return nil, nil
}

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
