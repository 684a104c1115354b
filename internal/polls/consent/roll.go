package consent

import (
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
)

// This file says what follows when the roll, the list of who may vote, turns out to be wrong during its display.

// FreezeUncorrected is the answer that freezes the roll although an upheld objection has not led to a new version. Its
// reason is published.
const FreezeUncorrected procedure.Answer = "freeze-uncorrected"

// keepsRollDisplay reports whether the display of a vote's roll goes on after a small change. It does unless a rule
// other than the platform's own needs the full period. For owners, the national guidelines count that period back from
// the meeting, so only a notice of the vote that follows the roll, and lasts as long, fulfils it.
func keepsRollDisplay(filed procedure.Filing) (bool, error) {
	f, err := decodeFacts(filed)
	if err != nil || f.Has(EveryRollRestarts) {
		return false, err
	}

	roll, _ := f.RollDisplay()
	if _, isLocalRule := filed.Sources[roll.Figure]; isLocalRule {
		return false, nil
	}
	if f.IsResidentsVote() {
		return true, nil
	}

	notice, _ := f.Display()
	return f.Has(polls.NoticeFollowsRoll) && filed.Figures[notice.Figure] >= filed.Figures[roll.Figure], nil
}

// describeRollChanges returns the sentence of the roll's notice on what a correction does to the display.
func (f Facts) describeRollChanges() string {
	if f.Has(EveryRollRestarts) {
		return "清册有更正的，从更正之日起重新公示。"
	}
	return "清册有更正的，以本次表决公示页上的最新一版为准；须重新公示的，另行公告。"
}

// writeFreezingGround returns the reason for which the roll was frozen without a correction, for the notice of the
// frozen roll. The notice encloses it, so that the public page shows it too.
func writeFreezingGround(before []procedure.Event) (procedure.Content, error) {
	var past procedure.History
	if err := past.Fold(before, nil); err != nil {
		return procedure.Content{}, err
	}

	answer := past.LastOwnAnswer(RollObjections)
	if answer.Answer != FreezeUncorrected {
		return procedure.Content{}, nil
	}
	ground := "对清册的异议已采纳，异议登记后未再导入新的清册。理由：" + procedure.FullStop(answer.Note)
	return procedure.Content{Body: blocks.Text(ground), Facts: polls.Enclosed{Text: ground}}, nil
}
