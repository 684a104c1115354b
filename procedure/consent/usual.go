package consent

import (
	"maps"
	"strings"

	"gongzhi/rules"
)

// usualExtension is the extension of the voting period that the form suggests, in days. It is the platform's own
// default, and a filing that names none has no extension.
const usualExtension = 7

// localRulePrefix begins the ids of the rules with a district's own share, which only a vote of residents can take.
const localRulePrefix = "local."

// usualCounts has the defaults that the form suggests for each legal kind of vote: the majority rule, and whether
// owners, households or residents are counted.
var usualCounts = map[string]struct {
	prefix   string // the prefix of the ids of all built-in rules that fit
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

// hasFittingRule reports whether the form's rule is one for its legal kind.
func (f Form) hasFittingRule() bool {
	if strings.HasPrefix(f.Rule, localRulePrefix) {
		return f.LegalKind == Resident
	}
	return strings.HasPrefix(f.Rule, usualCounts[f.LegalKind].prefix)
}

// propose returns the values that the form suggests for the fields that the filer leaves alone.
func (f Form) propose() map[string]any {
	proposed := map[string]any{"extension": usualExtension}
	maps.Copy(proposed, f.proposeCount())
	return proposed
}

// proposeCount returns the suggestions for the fields that depend on the legal kind.
func (f Form) proposeCount() map[string]any {
	usual, isKnown := usualCounts[f.LegalKind]
	if !isKnown {
		return nil
	}
	if f.hasFittingRule() && f.Counting != usual.counting { // the filer has chosen the unit
		return map[string]any{"rule": usual.rule}
	}
	return map[string]any{"rule": usual.rule, "counting": usual.counting}
}
