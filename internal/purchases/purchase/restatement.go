package purchase

import (
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/rules"
)

// Acceptances and payments are entered in the contract ledger, a register outside the case. If an entry there is
// reversed or replaced after the case has recorded it, the case must be updated too. That is a restatement.

// Restatement is the optional step that records such a change in a purchase.
var Restatement = NewRestatementStage(
	"履约",
	[]string{"checked"},
	"改动记入办理记录；涉及验收的，同时公布验收结果更正公告",
	WaitService,
	procedure.WaitRemedy,
	Opinion.Name,
	Acceptance.Name,
	Rectify.Name,
	Payment.Name,
	TerminationNotice.Name,
	TerminationFiling.Name,
	FinalAccount.Name,
	Performance.Name,
	Archive.Name,
).Showing("contract_no")

// NewRestatementStage returns the amendment that records restatements of the contract ledger (Publish) or defers
// them (Abandon). asks are its form fields, after is the text on the effect of Publish, and during are the stages
// and waits that allow it.
func NewRestatementStage(segment string, asks []string, after string, during ...string) procedure.Stage {
	return procedure.Stage{
		Name:       purchases.RestatementStage,
		Title:      "更正验收和支付",
		Segment:    segment,
		Does:       "将合同台账中冲销、重新登记的验收和支付记入办件",
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis("系统默认：办件和公告须与合同台账一致", rules.Default),
		Undated:    "在合同台账冲销后办理，完成后方可归档",
		Editing:    procedure.Editing{EditsForm: true, Asks: asks, Anew: true},
		Optional:   true,
		Binding:    true,
		Options: []procedure.Option{
			{
				Answer:  procedure.Publish,
				Label:   "按合同更正",
				Said:    "已更正",
				Effect:  procedure.Forward,
				Opinion: true,
				After:   after,
			},
			{
				Answer: procedure.Abandon,
				Label:  "暂不办理",
				Said:   "暂不办理",
				Effect: procedure.Stop,
				After:  "办件按原流程继续办理；合同台账有改动的，归档前仍须更正",
			},
		},
		Amends: &procedure.Amendment{
			During: during,
			Also:   []procedure.Seat{Cashier()}, // the cashier reverses payments
			Closed: "办件尚无验收或支付记录，无需更正。登记有误的，请在合同的「办理记录」中冲销",
		},
	}
}

// SettleRestatements checks a stage against the ledger's restatements that the case has not recorded yet. For their own
// stage it returns their text, or a refusal if there are none. For any other stage it returns a refusal if there are
// some, and otherwise nil.
func SettleRestatements(h procedure.History, stage string, book *purchases.ContractBook) *purchases.Settlement {
	var texts, keys []string
	accepts := false
	for _, c := range purchases.UnrecordedRestatements(book, h) {
		texts, keys = append(texts, c.Text), append(keys, c.Key)
		accepts = accepts || c.Acceptance
	}

	switch restating := stage == purchases.RestatementStage; {
	case restating && len(texts) == 0:
		return purchases.BlockStage("前往台账冲销", "purchase.uncorrected",
			"合同台账中没有需要记入本办件的变更。验收、支付、结算登记有误的，请先在合同的「办理记录」中点击「冲销」，再重新登记。")
	case restating:
		return &purchases.Settlement{Says: strings.Join(texts, "\n"), Covers: keys, Accepts: accepts}
	case len(texts) > 0:
		return purchases.BlockStage("", "purchase.correction_due",
			"办件记录的验收或支付已在合同台账中变更，请先在本办件中办理「%s」。", Restatement.Title)
	}

	return nil
}

// TakenOver returns separate flags for what the case has recorded: m's assessment, acceptance and payment, a
// termination, a final account.
func (i intake) TakenOver(
	ctx context.Context, number string, m purchases.BookedMilestone,
) (t purchases.Taken, err error) {
	r, err := Read(ctx, i, number)
	if err != nil || r == nil {
		return t, err
	}
	part, s := r.Form.partOf(m), r.State
	t.FinalSum, t.Returned = s.HasPassed(Termination.Name), s.HasPassed(FinalAccount.Name)
	if !t.FinalSum && (s.IsStageOpen(Archive.Name) || s.HasPassed(Archive.Name)) {
		s.Paid = len(r.Form.Parts) // cancelled last parts have had no payment stage
	}
	t.Paid = part <= s.Paid || t.Returned
	t.Accepted = part <= s.Paid || (part == s.Paid+1 && s.Paying)
	t.Assessed = t.Accepted || (part == s.Paid+1 && !s.Checked.IsZero())
	return t, nil
}

// restatementProposals returns the ledger's acceptance items as the suggested value of the form field
// "checked", or nil if none.
func (ch *checker) restatementProposals() map[string]any {
	if checked := ch.deriveRestatement()["checked"]; checked != nil {
		return map[string]any{"checked": checked}
	}
	return nil
}

// deriveRestatement returns the form fields that a restatement takes from the ledger: the last acceptance, and
// the notice's text.
func (ch *checker) deriveRestatement() map[string]any {
	f, book := ch.Stored, ch.Book
	if book == nil {
		return nil
	}

	part := ch.Paid
	if !ch.Checked.IsZero() {
		part++
	}
	fields := map[string]any{"checked": nil, "booked": nil}
	if checked := CollectVerdicts(f.milestonesOfPart(book, part)); len(checked) > 0 {
		fields["checked"], fields["booked"] = checked, summarizeAcceptances(book.Number, f.milestonesOfPart(book, part))
	}

	var lines []string
	var results []noticeformat.CorrectedResult
	unrecorded := purchases.UnrecordedRestatements(book, ch.History)
	for _, m := range book.Milestones {
		if slices.ContainsFunc(unrecorded, func(c purchases.BookRestatement) bool {
			return c.Acceptance && c.Milestone == m.Name
		}) {
			lines = append(lines, f.correctionText(m, ch.State))
			results = append(results, noticeformat.CorrectedResult{Milestone: m.Name, Result: correctedResult(m)})
		}
	}

	if len(lines) > 0 {
		fields["corrected"] = append(slices.Clone(f.Corrected), strings.Join(lines, "\n"))
		fields["corrected_results"] = results
	}
	return fields
}

// earliestPayDay returns the earliest payment deadline of the unpaid milestones, or of all if none is unpaid; nil if
// none was accepted. Advances do not count.
func earliestPayDay(milestones []purchases.BookedMilestone) any {
	var first calendar.Date
	owing := slices.ContainsFunc(milestones, func(m purchases.BookedMilestone) bool {
		return !m.Advance && m.Owed > 0
	})
	for _, m := range milestones {
		if !m.Advance && (m.Owed > 0 || !owing) && !m.PayBy.IsZero() && (first.IsZero() || m.PayBy.Before(first)) {
			first = m.PayBy
		}
	}
	if first.IsZero() {
		return nil
	}
	return first
}
