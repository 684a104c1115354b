package api

import (
	"context"

	"gongzhi/features/polls/ballot"
	"gongzhi/internal/access"
)

// describePostponement explains to voters that an announced vote cannot begin while its roll is not frozen, or a
// correction holds its case. It returns "" for any other vote.
func (h *Handlers) describePostponement(ctx context.Context, p ballot.Poll) (string, error) {
	if p.State != ballot.Preparing || p.Opens == nil {
		return "", nil
	}

	planned := formatDateTime(*p.Opens)
	if !p.Frozen && !h.Clock.Now().Before(*p.Opens) {
		return "表决原定 " + planned + " 开始，因清册尚未确定而推迟。开始时间另行公告，表决期不会缩短。", nil
	}

	kase, err := h.Reader.Case(ctx, access.Everything, p.Number)
	if err != nil || kase.Correction == nil || !kase.Correction.Holds {
		return "", err
	}

	if h.Clock.Now().Before(*p.Opens) {
		return "表决原定 " + planned + " 开始。组织者已提出更正，正在等待确认，表决可能推迟，请留意公告。", nil
	}
	return "表决原定 " + planned + " 开始，因组织者提出的更正尚未确认而推迟。开始时间另行公告，表决期不会缩短。", nil
}
