package polls

import (
	"context"
	"fmt"
	"strings"
	"time"

	"gongzhi/internal/polls/ballot"
)

// isSmallChange reports whether a new version of the roll with these lines leaves the roll's display, which
// began at shown, as it is.
func (h *Handlers) isSmallChange(
	ctx context.Context, loaded loadedPoll, shown time.Time, lines []ballot.Line,
) (bool, error) {
	if shown.IsZero() {
		return false, nil
	}

	change, err := ballot.CompareWithDisplayed(ctx, h.Store, loaded.poll, shown, lines)
	if err != nil {
		return false, err
	}
	allowsSmall, err := h.allowsSmallChange(ctx, loaded)
	return err == nil && change.KeepsDisplay(allowsSmall), err
}

// allowsSmallChange reports whether the rules of a vote let the display of its roll go on after a small change.
func (h *Handlers) allowsSmallChange(ctx context.Context, loaded loadedPoll) (bool, error) {
	keepsDisplay := h.Hooks[loaded.kase.Kind].KeepsRollDisplay
	if keepsDisplay == nil {
		return false, nil
	}

	filed, err := h.Cases.FiledAsCorrected(ctx, loaded.poll.Number)
	if err != nil || len(filed.Facts) == 0 {
		return false, err
	}
	return keepsDisplay(filed)
}

// explainRestart says what an import of these lines would change, and why the roll's display would then start again.
// It returns "" if the display would go on.
func (h *Handlers) explainRestart(ctx context.Context, loaded loadedPoll, lines []ballot.Line) (string, error) {
	shown, err := h.rollDisplayStart(ctx, loaded.poll.Number)
	if err != nil || shown.IsZero() || loaded.poll.Frozen {
		return "", err
	}

	versions, err := h.Store.RollVersions(ctx, loaded.poll.Number)
	isUnchanged := len(versions) > 0 && versions[0].Fingerprint == ballot.Fingerprint(lines)
	if err != nil || isUnchanged {
		return "", err
	}

	change, err := ballot.CompareWithDisplayed(ctx, h.Store, loaded.poll, shown, lines)
	if err != nil {
		return "", err
	}
	allowsSmall, err := h.allowsSmallChange(ctx, loaded)
	if err != nil || change.KeepsDisplay(allowsSmall) {
		return "", err
	}
	return describeRollChange(change) + describeRestartGround(change, loaded.poll.LegalKind, allowsSmall), nil
}

// maxNamedLines is how many codes of added, removed or changed lines a warning names.
const maxNamedLines = 5

// describeRollChange returns a sentence that names the lines that differ from the displayed roll, or "" if none does.
func describeRollChange(change ballot.RollChange) string {
	var parts []string
	add := func(verb string, codes []string) {
		list := strings.Join(codes[:min(len(codes), maxNamedLines)], "、")
		if len(codes) > maxNamedLines {
			list += " 等"
		}
		if len(codes) > 0 {
			parts = append(parts, fmt.Sprintf("%s %d 行（%s）", verb, len(codes), list))
		}
	}
	add("更改", change.Changed)
	add("新增", change.Added)
	add("删除", change.Removed)

	if len(parts) == 0 {
		return ""
	}
	return "与公示的清册相比，" + strings.Join(parts, "，") + "。"
}

// describeRestartGround says why a change needs a new display, and how to avoid it if an answer to an objection can.
func describeRestartGround(change ballot.RollChange, kind ballot.LegalKind, allowsSmall bool) string {
	switch {
	case change.IsOutdated:
		return "表决事项已更正，原公示的清册不再适用。"
	case !allowsSmall && kind != ballot.Resident:
		return "按规定，业主清册须在表决前公示满 15 日，因此除电话外的每次更正都须重新公示。"
	case !allowsSmall:
		return "按本次表决适用的规定，除电话外的每次更正都须重新公示。"
	case len(change.Removed) > 0:
		return "被删除的人员将无法表决，须有机会提出异议。"
	case change.HasManyLines():
		return fmt.Sprintf("更改和新增合计超过 %d 行的，须重新公示。", change.MaxLines)
	case change.HasMuchArea:
		return "面积的变动超过总面积二十分之一的，须重新公示。"
	case change.AwaitsAnswer:
		return "表决人有变更，而相关异议尚未答复。异议属实的，请先答复并采纳，再导入本文件，即无需重新公示。"
	}
	return "表决人有变更，且没有对应的已采纳异议。"
}
