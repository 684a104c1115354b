package elections

// formerVoidEffects maps the sentences with which earlier releases stored the effect of void ballot boxes to that
// effect. Their tallies lack the field Voided. The sentences must never change.
var formerVoidEffects = map[string]VoidEffect{
	"作废的选票无论投给谁，都不改变结果。":          VoidHarmless,
	"作废的选票数足以改变结果。":               VoidMayChange,
	"按已经录入的计票单，计入与不计入作废的票箱，结果不同。": VoidChanges,
	"不计作废的票箱，参加投票的人数达不到规定。":       VoidTooFew,
	"其他票箱还没有计完票，不能排除作废会改变结果。":     VoidUnknown,
}

// fillLegacyVoidEffect derives an empty Voided from the last sentence of Incidents, where earlier releases
// stored the effect.
func (t *Tally) fillLegacyVoidEffect() {
	if n := len(t.Incidents); n > 0 && t.Voided == "" {
		t.Voided = formerVoidEffects[t.Incidents[n-1]]
	}
}

// AsCounted returns the base of an election whose result was counted with so many voters: see State.CountedVoters.
// Earlier releases could count the whole imported roll although representatives were listed, and did not write a
// later change of its size into the form.
func (b Base) AsCounted(counted, imported int64) Base {
	if b.Listed() > 0 && imported > 0 && counted == imported {
		b.Voters = counted
	}
	return b
}

// CountedVoters returns the number of voters in the last count. It is 0 if there is none, if the ballot is being
// counted again, or if the roll was published or corrected since.
func (s State) CountedVoters() int64 {
	if s.Reopened != 0 || !s.SinceCount().LastPassed(RollStage, CorrectRollStage).IsZero() {
		return 0
	}
	return s.LastCount().Voters
}
