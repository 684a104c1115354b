package purchase

import (
	"slices"
	"strings"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// ContractChange publishes the supplements and moved deadlines of the contract ledger. Such an entry opens it.
// Its answer tells the workflow which parts have been cancelled.
var ContractChange = procedure.Stage{Name: purchasing.ChangeStage, Title: "合同变更公告", Segment: "履约", Does: "公告补充合同或者合同的变更", Seat: buyer, EscalateTo: head,
	Basis: newBasis("财办库〔2023〕243号：合同变更之日起 2 个工作日内公告", "X"), Within: Workdays("contract_notice"), RemindDays: 1,
	Editing: procedure.Editing{Corrects: true, Recomputes: true}, Optional: true, Binding: true,
	Options: []procedure.Option{
		{Answer: procedure.Publish, Label: "公告合同变更", Said: "已公告", Effect: procedure.Forward, Opinion: true, After: "合同里登记的变更和您写的说明随公告公开"},
		{Answer: procedure.Abandon, Label: "暂不公告", Said: "暂不公告", Effect: procedure.Stop, After: "办件照原样继续办理"},
	},
	Amends: &procedure.Amendment{
		During: slices.Concat(Termination.Amends.During, []string{procedure.WaitRemedy, TerminationNotice.Name, TerminationFiling.Name, FinalAccount.Name, Performance.Name, Archive.Name}),
		Closed: "合同签订以后、归档以前才能公告合同变更"}}

// settleChange returns the text of the ledger's unpublished changes for the stage ContractChange, or a refusal if there are none.
func settleChange(book *purchasing.ContractBook, s State) *purchasing.Settlement {
	var changes []string
	if book != nil {
		changes = unpublishedChanges(book.Changes, s)
	}
	if len(changes) == 0 {
		return purchasing.BlockStage("到合同里登记变更", "purchase.unchanged", "合同里没有还未公告的变更：请先在合同里登记补充合同或者变更，内容自动带到这里。")
	}
	return &purchasing.Settlement{Says: strings.Join(changes, "\n")}
}

// unpublishedChanges returns the changes that no notice states, and the revocations of changes that a notice still states.
func unpublishedChanges(changes []string, s State) (due []string) {
	var notices strings.Builder
	for _, p := range s.Publications {
		notices.WriteString(p.Stated.Changes)
	}
	for _, c := range changes {
		change, revoked := strings.CutPrefix(c, purchasing.Revoked)
		line := strings.TrimSpace(change) + "\n"
		stated := strings.Count(notices.String(), line) > 2*strings.Count(notices.String(), purchasing.Revoked+line) // a revocation repeats its line
		if stated == revoked && !(revoked && slices.Contains(changes, change)) && !slices.Contains(due, c) {
			due = append(due, c)
		}
	}
	return due
}
