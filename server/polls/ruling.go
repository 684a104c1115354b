package polls

import (
	"context"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// If an objection to a vote's result is upheld, the street (the subdistrict office) must rule on whether the result
// stands or is void. This file supports the task in which it does so.

// warnOfPublishedGround tells whoever rules on an upheld objection that the reason becomes part of a public notice.
func warnOfPublishedGround(b *hook.Brief) {
	b.Findings.Warn("poll.ground", "",
		"您填写的意见将作为理由，按原文载入公告。请勿填写姓名、房号、票号和个人表决意见，也请勿抄录异议内容。")
}

// rulesAsStreetHead reports whether the caller is the street's head and holds the open ruling, as when the street
// office is recused. The head has no right to the roll, but must read the objections to decide on them.
func (h *Handlers) rulesAsStreetHead(ctx context.Context, m loadedPoll) (bool, error) {
	if !m.who.Has(procedure.StreetHead) {
		return false, nil
	}
	desk, err := h.Cases.Desk(ctx, m.poll.Number)
	return slices.ContainsFunc(desk.Tasks, func(t cases.OpenTask) bool {
		return t.Mine && t.Stage == polls.RulingStage
	}), err
}
