package purchase

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// ContractChange is the optional step that publishes changes of a signed contract, such as a supplementary contract
// or a moved deadline. It opens when such a change is entered in the contract ledger, the register of contracts and
// their payments. Its answer tells the workflow which parts of the contract have been cancelled.
var ContractChange = procedure.Stage{
	Name:       purchases.ChangeStage,
	Title:      "合同变更公告",
	Segment:    "履约",
	Does:       "公告补充合同或合同变更",
	Shows:      []string{"contract_no", "signed_on"},
	Seat:       buyer,
	EscalateTo: head,
	Basis:      newBasis("财办库〔2023〕243号：合同变更之日起 2 个工作日内公告", rules.ExcerptRead),
	Within:     procedure.Workdays("contract_notice"),
	RemindDays: 1,
	Editing:    procedure.Editing{EditsForm: true, Recomputes: true},
	Optional:   true,
	Binding:    true,
	Options: []procedure.Option{
		{
			Answer:  procedure.Publish,
			Label:   "公告合同变更",
			Said:    "已公告",
			Effect:  procedure.Forward,
			Opinion: true,
			After:   "合同台账登记的变更和您填写的说明将随公告公开",
		},
		{
			Answer: procedure.Abandon,
			Label:  "暂不公告",
			Said:   "暂不公告",
			Effect: procedure.Stop,
			After:  "办件按原流程继续办理",
		},
	},
	Amends: &procedure.Amendment{
		During: slices.Concat(Termination.Amends.During, []string{
			procedure.WaitRemedy, TerminationNotice.Name, TerminationFiling.Name, FinalAccount.Name, Performance.Name,
			Archive.Name,
		}),
		Closed: "合同变更公告仅可在合同签订后、归档前发布",
	},
}

// settleChange returns the ledger's unpublished changes for the stage ContractChange, or a refusal if there are none.
func settleChange(book *purchases.ContractBook, h procedure.History) *purchases.Settlement {
	var lines, keys []string
	for _, c := range unpublishedChanges(book, h) {
		if c.Revokes {
			c.Key, c.Text = revokedKey(c), "以下变更登记有误，现予撤销："+c.Text
		}
		lines, keys = append(lines, c.Text), append(keys, c.Key)
	}
	if len(lines) == 0 {
		return purchases.BlockStage("前往台账登记变更", "purchase.unchanged",
			"合同台账中无待公告的变更。请先登记补充合同或变更，内容将自动填入本环节。")
	}
	return &purchases.Settlement{Says: strings.Join(lines, "\n"), Covers: keys}
}

// unpublishedChanges returns the changes that are not public, and the reversals of changes that still are.
func unpublishedChanges(book *purchases.ContractBook, h procedure.History) (due []purchases.BookChange) {
	if book == nil {
		return nil
	}
	for _, c := range book.Changes {
		isMadeAgain := c.Revokes && slices.ContainsFunc(book.Changes, func(o purchases.BookChange) bool {
			return o.Key == c.Key && !o.Revokes
		})
		if isChangePublic(c, h) == c.Revokes && !isMadeAgain && !slices.Contains(due, c) {
			due = append(due, c)
		}
	}
	return due
}

// revokedKey returns the key that an answer lists in Covers when it publishes the reversal of the change c.
func revokedKey(c purchases.BookChange) string { return "-" + c.Key }

// publishedChangeAnswers returns the answer behind each notice of a change. An answer to which an added signer has
// objected has no notice.
func publishedChangeAnswers(h procedure.History) (answers []procedure.TaskAnswer) {
	for _, n := range h.Notices {
		if n.What != NoticeContractChange {
			continue
		}
		for _, a := range slices.Backward(h.Answers) {
			if a.Index < n.Index && a.Stage == ContractChange.Name && a.Answer == procedure.Publish {
				answers = append(answers, a)
				break
			}
		}
	}
	return answers
}

// isChangePublic reports whether a change stands published.
func isChangePublic(c purchases.BookChange, h procedure.History) (isPublic bool) {
	for _, a := range publishedChangeAnswers(h) {
		switch {
		case len(a.Covers) == 0:
			isPublic = formerlyPublic(c, a, isPublic)
		case slices.Contains(a.Covers, c.Key):
			isPublic = true
		case slices.Contains(a.Covers, revokedKey(c)):
			isPublic = false
		}
	}
	return isPublic
}
