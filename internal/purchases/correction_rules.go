package purchases

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file has helpers for the rules that say when a clerk may still correct a value of a case. A procedure.Final is
// a rule that refuses a correction from some point on.

// FinalOnceRegistered returns a CorrectionRules.FindFinals for fields that are copied to the contract ledger, the
// register of contracts and their payments. They cannot be corrected while the case has a contract there, unless
// ContractBook.FollowsCase is true.
func FinalOnceRegistered(books Books, fields ...string) func(context.Context, string) ([]procedure.Final, error) {
	return func(ctx context.Context, number string) ([]procedure.Final, error) {
		book, err := books.ContractBook(ctx, number)
		// A contract whose ledger entries are damaged counts as registered too.
		if procedure.AsError(err) == nil && (err != nil || book == nil || book.FollowsCase) {
			return nil, err
		}
		return []procedure.Final{{
			Trigger: procedure.Trigger{Fields: fields},
			Why:     "合同已按上述内容登记至合同台账",
			Basis:   procedure.Basis{Text: "系统默认：办件须与合同台账一致", Tag: rules.Default},
			Instead: "请先在合同页面点击「作废登记」，更正后重新登记。已验收、付款而无法作废的，以台账为准，请出具书面说明，与档案一同保存",
		}}, nil
	}
}

// FinalAsBooked returns the rule that refuses to correct, in the case, fields that it takes from the contract ledger.
func FinalAsBooked(fields ...string) procedure.Final {
	return procedure.Final{
		Trigger: procedure.Trigger{Fields: fields},
		Why:     "该部分内容取自合同台账",
		Basis:   procedure.Basis{Text: "系统默认：办件和公告须与合同台账一致", Tag: rules.Default},
		Instead: "请在合同的「办理记录」中冲销并重新登记，再办理「更正验收和支付」。已无法冲销的，请出具书面说明，与档案一同保存",
	}
}

// Digest returns a short fingerprint of some values, by which a workflow sees that they have changed
// without holding them.
func Digest(values ...any) string {
	sum := sha256.Sum256(fmt.Appendln(nil, values...))
	return hex.EncodeToString(sum[:4])
}

// LastExit returns the position among the events at which the case last left a stage with an answer; 0: it never has.
func LastExit(h procedure.History, stage string) int {
	for _, e := range slices.Backward(h.Exits) {
		if e.Stage == stage {
			return e.Index
		}
	}
	return 0
}

// LastEntry returns the position among the events at which the case last came to a stage; 0: it never has.
func LastEntry(h procedure.History, stage string) int {
	for _, e := range slices.Backward(h.Entries) {
		if e.Stage == stage {
			return e.Index
		}
	}
	return 0
}

// LastNotice returns the position among the events of the last notice with the code what; 0: there is none. A notice
// that an operator has posted again does not count.
func LastNotice(h procedure.History, what string) int {
	for _, n := range slices.Backward(h.Notices) {
		if n.What == what && n.Actor.User == "" {
			return n.Index
		}
	}
	return 0
}
