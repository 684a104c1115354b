package contracts

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/rules/identity"
)

// This file checks a task's form before it is submitted, above all that the buyer has no other contract with the
// number that was typed. A finding is a message about the form, and a blocking one prevents its submission.

// CheckTypedNumber returns a blocking finding if a task's form has a contract's number that is taken. isAsked is false
// if the task does not ask for such a number.
func (s *Service) CheckTypedNumber(
	ctx context.Context, c record.Case, t record.Task, form json.RawMessage,
) (_ []procedure.Finding, isAsked bool, _ error) {
	p, _ := s.Cases.Procedure(c.Kind)
	paysSmall := c.Kind == purchases.Small && t.Stage == purchases.SmallPayment
	if paysSmall || slices.Contains(p.Writable(t.Stage), "own_contract") {
		found, err := s.checkOwnContract(ctx, c, form)
		return found, true, err
	}

	const field = "contract_no"
	if !slices.Contains(p.Writable(t.Stage), field) {
		return nil, false, nil
	}
	other, err := s.findContractByNumber(ctx, c, typedNumber(form))

	var found procedure.Findings
	if other != nil {
		found.Block("purchase.contract_no", field, "合同台账中已有编号为 %s 的合同（%s），请使用其他编号",
			other.Number, other.Title)
	}

	return found, true, err
}

// findContractByNumber returns the buyer's contract with a number, or nil. It skips void contracts and the one
// in force of case c.
func (s *Service) findContractByNumber(
	ctx context.Context,
	c record.Case,
	number string,
) (*contracts.Summary, error) {
	if oneLine(number) == "" {
		return nil, nil
	}
	all, err := s.Contracts.Contracts(ctx)
	for _, o := range all {
		if o.Unit == buyerOf(ctx, c) && !o.IsInForceFor(c.Number) && !o.Void &&
			identity.SameReference(o.Number, number) {
			return &o, nil
		}
	}
	return nil, err
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
