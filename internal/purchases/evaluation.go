package purchases

import (
	"math/big"
	"regexp"
	"strings"
)

// This file has the types for the evaluation, in which the members of a committee score the suppliers' offers.

// Criterion is one of the things other than the price that offers are scored on, as the procurement documents state
// it.
type Criterion struct {
	Name string `json:"name"`
	Most int64  `json:"most"` // points
	// Standard says what earns how many of the points.
	Standard string `json:"standard,omitempty"`
	// Objective marks follow from documentary evidence: all members give the same.
	Objective bool `json:"objective,omitempty"`
}

// ScoreSheet (评分表) has the marks that one member of the committee has given one supplier.
type ScoreSheet struct {
	Expert string `json:"expert"`
	Bidder string `json:"bidder"`
	Marks  string `json:"marks"` // the marks in the order of the criteria: 38 20.5
	Total  string `json:"total"` // the total, as the member has added them up
	// Online: the member entered it through a link. The server sets it; other sheets are typed from paper.
	Online bool `json:"online,omitempty"`
}

// Sign is a sign of collusion between bidders, with the committee's decision. The server sets all but
// Decision and Reason.
type Sign struct {
	Key      string       `json:"key"`
	Text     string       `json:"text,omitempty"`
	Bidders  []string     `json:"bidders,omitempty"` // the bidders' labels
	Decision SignDecision `json:"decision,omitempty" enum:"cleared,colluded"`
	Reason   string       `json:"reason,omitempty"`
}

// SignDecision is what a committee has decided on a sign of collusion.
type SignDecision string

// The decisions on a sign.
const (
	Cleared  SignDecision = "cleared"
	Colluded SignDecision = "colluded"
)

// Title returns the decision in Chinese, or "" if d is neither Cleared nor Colluded.
func (d SignDecision) Title() string {
	return map[SignDecision]string{Cleared: "不构成串通", Colluded: "认定串通"}[d]
}

// Replacement is a member who has left the committee, and whose marks do not count.
type Replacement struct {
	Name string `json:"name"`
	Why  string `json:"why"`
}

var decimal = regexp.MustCompile(`^\d{1,6}(\.\d{1,2})?$`)

// ParseHundredths converts points with at most two decimals to hundredths; -1 if the text is no such number.
func ParseHundredths(points string) int64 {
	points = strings.TrimSpace(points)
	if !decimal.MatchString(points) {
		return -1
	}
	n, _ := new(big.Rat).SetString(points)
	return n.Mul(n, big.NewRat(100, 1)).Num().Int64()
}

// FormatPoints writes hundredths of a point without trailing zeros: 38, 20.5.
func FormatPoints(hundredths int64) string {
	return strings.TrimSuffix(strings.TrimRight(big.NewRat(hundredths, 100).FloatString(2), "0"), ".")
}
