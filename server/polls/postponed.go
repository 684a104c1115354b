package polls

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
)

// describePostponement explains to voters that an announced vote cannot begin while its roll is not frozen or must be
// displayed again, or a correction holds its case. It returns "" for any other vote.
func (h *Handlers) describePostponement(ctx context.Context, p ballot.Poll) (string, error) {
	if p.State != ballot.Preparing || p.Opens == nil {
		return "", nil
	}

	planned := formatDateTime(*p.Opens)
	if !p.Frozen && !h.Clock.Now().Before(*p.Opens) {
		return "表决原定 " + planned + " 开始，因清册尚未确定而推迟。开始时间另行公告，表决期不会缩短。", nil
	}

	isUnshown, err := h.needsNewDisplay(ctx, p)
	if err != nil {
		return "", err
	}
	if isUnshown {
		return "表决原定 " + planned + " 开始。清册已更正，须重新公示；因此推迟的，表决时间另行公告，表决期不会缩短。", nil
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

// needsNewDisplay reports whether the roll was corrected after its latest display began, and cannot be frozen for that.
func (h *Handlers) needsNewDisplay(ctx context.Context, p ballot.Poll) (bool, error) {
	if p.Frozen {
		return false, nil
	}
	shown, err := h.rollDisplayStart(ctx, p.Number)
	if err != nil || shown.IsZero() {
		return false, err
	}

	err = ballot.CheckPrecondition(ctx, h.Store, p.Number, voting.OnShownRoll, shown)
	if refusal := procedure.AsError(err); refusal != nil {
		return refusal.Code == ballot.CodeShown, nil
	}
	return false, err
}
