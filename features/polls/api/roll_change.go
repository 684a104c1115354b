package api

import (
	"context"
	"time"

	"gongzhi/features/polls/ballot"
)

// isSmallChange reports whether a new version of the roll with these lines leaves the roll's display, which
// began at shown, as it is.
func (h *Handlers) isSmallChange(
	ctx context.Context, loaded loadedPoll, shown time.Time, lines []ballot.Line,
) (bool, error) {
	if shown.IsZero() {
		return false, nil
	}

	looksAlike, err := ballot.ChangesOnlyContacts(ctx, h.Store, loaded.poll, shown, lines)
	keepsDisplay := h.Hooks[loaded.kase.Kind].KeepsRollDisplay
	if err != nil || looksAlike || keepsDisplay == nil {
		return looksAlike, err
	}

	filed, err := h.Cases.FiledAsCorrected(ctx, loaded.poll.Number)
	if err != nil || len(filed.Facts) == 0 {
		return false, err
	}
	keeps, err := keepsDisplay(filed)
	if err != nil || !keeps {
		return false, err
	}

	return ballot.IsSmallChange(ctx, h.Store, loaded.poll, shown, lines)
}

// restartsDisplay reports whether an import of these lines would start the roll's display again.
func (h *Handlers) restartsDisplay(ctx context.Context, loaded loadedPoll, lines []ballot.Line) (bool, error) {
	shown, err := h.rollDisplayStart(ctx, loaded.poll.Number)
	if err != nil || shown.IsZero() || loaded.poll.Frozen {
		return false, err
	}

	versions, err := h.Store.RollVersions(ctx, loaded.poll.Number)
	isUnchanged := len(versions) > 0 && versions[0].Fingerprint == ballot.Fingerprint(lines)
	if err != nil || isUnchanged {
		return false, err
	}

	isSmall, err := h.isSmallChange(ctx, loaded, shown, lines)
	return !isSmall, err
}
