package contracts

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
)

// A contract's number can be corrected at any time. If it was typed in the contract's case, it is corrected there and
// the book follows. Any other is corrected by an entry in the book.

// typedNumber returns the contract's number in the form of a case, or "".
func typedNumber(form json.RawMessage) string {
	var typed struct {
		Number string `json:"contract_no"`
	}
	_ = json.Unmarshal(form, &typed) // the intake reports a malformed form
	return oneLine(typed.Number)
}

// checkRenumbering refuses a user's correction of a number that is the case's, or to that of a small purchase's
// contract.
func (s *Service) checkRenumbering(ctx context.Context, contract VisibleContract, e *contracts.Entry) error {
	e.Renumbering.Number = oneLine(e.Renumbering.Number)
	if slices.ContainsFunc(contract.Book.Entries, func(o contracts.Entry) bool { return o.Key == e.Key }) {
		return nil
	}
	if contract.kase.Number == "" {
		return s.refuseOwnContract(ctx, e.Renumbering.Number, procedure.Filer{Actor: contract.buyer})
	}

	form, err := s.Cases.Reader.CaseForm(ctx, contract.kase.Number)
	if err == nil && typedNumber(form) == contract.Book.Number {
		return procedure.Conflictf(contracts.CodePurchase,
			"合同编号在办件 %s 中填写。请在该办件中点击「更正」，台账随后同步。", contract.kase.Number)
	}
	return err
}

// FollowNumber corrects the number in the book of a case's contract, if that has a number which the case no longer has.
// It leaves alone a book that registerSigned replaces.
func (s *Service) FollowNumber(ctx context.Context, c record.Case) error {
	id, err := s.FindContractID(ctx, c.Number)
	if err != nil || id == "" {
		return err
	}
	book, err := s.Contracts.Contract(ctx, id)
	if err != nil || (book.FollowsCase() && c.State.Open()) {
		return s.logRefusal(ctx, c, err)
	}
	filing, err := s.Cases.Reader.CaseFiling(ctx, c.Number)
	if err != nil {
		return err
	}

	right := typedNumber(filing.Form)
	wasTyped := slices.ContainsFunc(filing.Versions, func(v record.FormVersion) bool {
		return cmp.Or(typedNumber(v.Form), c.Number) == book.Number // see contracts.FromSigning
	})
	if right == "" || right == book.Number || !wasTyped {
		return nil
	}

	_, err = s.appendEntry(ctx, id, procedure.SystemEngine, book.Terms, contracts.Entry{
		Key:         fmt.Sprintf("%s.number.%d", id, len(filing.Versions)),
		Renumbering: &contracts.Renumbering{Number: right, Why: "办件中的合同编号已更正，以办件为准。"},
	})
	return s.logRefusal(ctx, c, err)
}
