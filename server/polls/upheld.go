package polls

import (
	"context"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// warnOfUncorrectedRoll warns the user who could freeze the roll (make the list of voters final) without correcting it
// after an upheld objection. That answer's reason is published.
func (h *Handlers) warnOfUncorrectedRoll(ctx context.Context, number string, b *hook.Brief) error {
	shown, err := h.rollDisplayStart(ctx, number)
	if err != nil {
		return err
	}

	err = ballot.CheckPrecondition(ctx, h.Store, number, polls.OnUncorrectedRoll, shown)
	if err == nil {
		b.Findings.Warn(ballot.CodeUncorrected, "",
			"异议已采纳，但异议登记后未导入新的清册，且清册确定后不得修改。如选择不再更正，所填意见将作为理由公布，请勿写明姓名和房号。")
	}
	if procedure.AsError(err) != nil {
		return nil
	}
	return err
}
