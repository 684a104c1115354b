package consent

import (
	"strings"

	"gongzhi/rules"
)

// usualCounts has the defaults that the form suggests for each legal kind of vote: the majority rule, and whether
// owners, households or residents are counted.
var usualCounts = map[string]struct {
	prefix   string // the prefix of the ids of all rules that fit
	rule     string
	counting rules.Counting
	choices  string // the rules that fit, in the form's words and with their codes
}{
	Owners278: {
		prefix:   "cc278.",
		rule:     "cc278.special",
		counting: rules.ByOwner,
		choices:  "「民法典特别事项」（cc278.special）或「民法典一般事项」（cc278.ordinary）",
	},
	Resident: {
		prefix:   "seed75.",
		rule:     "seed75.of_all",
		counting: rules.ByHousehold,
		choices:  "「全体户（人）数 75% 同意」（seed75.of_all）或「参与户（人）数 75% 同意」（seed75.of_participating）",
	},
	UnitLift: {
		prefix:   "lift.",
		rule:     "lift.cc278",
		counting: rules.ByOwner,
		choices:  "以「加装电梯」开头的规则（lift.cc278、lift.jinan2019、lift.two_thirds_heads）",
	},
}

// proposeCount returns the suggestions for the fields that depend on the legal kind.
func (f Form) proposeCount() map[string]any {
	usual, isKnown := usualCounts[f.LegalKind]
	if !isKnown {
		return nil
	}
	if strings.HasPrefix(f.Rule, usual.prefix) && f.Counting != usual.counting { // the filer has chosen the unit
		return map[string]any{"rule": usual.rule}
	}
	return map[string]any{"rule": usual.rule, "counting": usual.counting}
}
