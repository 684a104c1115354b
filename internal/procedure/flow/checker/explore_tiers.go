package checker

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure/flow"
)

func tiersByPayment(d *flow.Definition) map[string][]flow.Tier {
	tiers := map[string][]flow.Tier{}
	for _, l := range d.Lines() {
		if l.Ask.RecordsPayment() {
			tiers[l.Name] = d.TiersBefore(l.Name)
		}
	}
	return tiers
}

// staysBelow reports whether an amount cannot reach a tier in a case that has skipped it.
func staysBelow(d *flow.Definition, name string, t flow.Tier) bool {
	f := cmp.Or(d.Field(name), &flow.Field{})
	switch {
	case name == t.Reads || (f.Most > 0 && f.Most < t.Least):
		return true
	case f.Op() == flow.OpDifference:
		return staysBelow(d, f.Computed.Of[0], t)
	}
	return f.Within != "" && staysBelow(d, f.Within, t)
}

// warnOfUntieredAmount warns if the stage l pays an amount that a skipped tier has not read, and that may belong to it.
func (e *explorer) warnOfUntieredAmount(l flow.Line, s state) {
	if l.Unapproved != "" {
		return
	}
	for _, t := range e.tiers[l.Name] {
		for _, name := range t.Paid {
			f := e.d.Field(name)
			seesAmount := func(stage string) bool { return stage != t.Stages[0] && !e.d.IsLater(f.At, stage) }
			isSkipped := s.values().Get(t.Reads).Number() < t.Least && !slices.ContainsFunc(t.Stages, seesAmount)
			isTotal := f.Op() != flow.OpDifference && slices.Contains(f.Sources(), t.Reads) // warnOfSkippedTier has it
			if isSkipped && !isTotal && !staysBelow(e.d, name, t) {
				read, paid := e.d.DisplayName(t.Reads), e.d.DisplayName(name)
				e.warnOnPath(
					l.Name,
					s,
					"tier.amount",
					"审批按"+read+"分档，但实际支付的是另行填写的"+paid+"，该金额超过档次上限时不会提级审批",
					"请限定"+paid+"不超过"+read+"，或在该金额填写后据此再次分档审批",
				)
			}
		}
	}
}
