package consent

import (
	"cmp"
	"strings"

	"gongzhi/rules"
)

// usualExtension is the days by which a new vote is extended if too few take part. It is our own default. The
// schema does not have it, because pages would then show it for a stored form that names no extension, and has none.
const usualExtension = 7

// localRulePrefix begins the ids of the rules with a district's own share, which only a vote of residents can take.
const localRulePrefix = "local."

// usualCounts has the defaults of each legal kind of vote: the majority rule, and whether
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

// countsOwners reports whether the form counts owners, by its own choice or by that of its legal kind.
func (f Form) countsOwners() bool {
	return cmp.Or(f.Counting, usualCounts[f.LegalKind].counting) == rules.ByOwner
}

// propose returns the defaults that depend on the legal kind and on who is counted. The form shows them, and a new
// application gets them in the fields that it omits. Owners may send an agent (物业管理条例第十二条).
func (f Form) propose() map[string]any {
	usual, isKnown := usualCounts[f.LegalKind]
	if !isKnown {
		return nil
	}
	return map[string]any{
		"rule":      usual.rule,
		"counting":  usual.counting,
		"proxy":     f.countsOwners(),
		"extension": usualExtension,
	}
}

// dependentDefaults implements hook.Intake.Defaults. A vote that counts no owners gets none of the settings that
// only a count of owners has.
func dependentDefaults(raw []byte) map[string]any {
	form, _ := Parse(raw) // the check refuses a form that cannot be read
	defaults := form.propose()
	if defaults != nil && !form.countsOwners() {
		defaults["buyer_key"] = nil
		defaults["exclude_parking"] = nil
		defaults["areas"] = nil
	}
	return defaults
}
