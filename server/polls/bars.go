package polls

import (
	"fmt"
	"slices"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

// ResultBar is the stacked bar chart of one measure of a result, as on the organiser's board: the choices as shares
// of the whole roll, and a line at each test's threshold. Lengths and positions are percentages: 56.25%.
type ResultBar struct {
	Name  string    `json:"name" doc:"业主人数, 户数, 居民人数 or 专有部分面积（平方米）"`
	Parts []BarPart `json:"parts" doc:"the bar's parts from left to right, which add up to the whole roll"`
	Tests []BarTest `json:"tests"`
}

// BarPart is one segment of a ResultBar.
type BarPart struct {
	Part   string `json:"part" enum:"yes,follows,no,abstain,signed,silent,cast"`
	Name   string `json:"name"`
	Amount string `json:"amount"`
	From   string `json:"from"`
	Length string `json:"length"`
}

// fills are the SVG colours and patterns of the parts. The patterns distinguish the parts in a black and white print.
var fills = map[string]string{
	"yes":     "#12565c",
	"follows": "url(#follows)",
	"no":      "url(#no)",
	"abstain": "url(#abstain)",
	"signed":  "url(#signed)",
	"silent":  "#fff",
	"cast":    "#9aa5a8",
}

// Fill returns the SVG fill of p on the public page.
func (p BarPart) Fill() string { return fills[p.Part] }

// BarTest is one test of the rule with the position of its threshold line.
type BarTest struct {
	Words  string `json:"words" doc:"同意 45/59 人，至少需 45 人"`
	Quorum bool   `json:"quorum" doc:"whether the test asks who takes part, not who agrees"`
	Met    bool   `json:"met"`
	At     string `json:"at,omitempty" doc:"the position of the threshold line; empty: nothing would have been enough"`
}

// publicBars returns the bars of a public result. If areas are withheld, the area bar shows only participation.
func publicBars(r ballot.Result) []ResultBar {
	bars := resultBars(r)
	if !r.AreasWithheld || len(bars) < 2 {
		return bars
	}

	area, all := ResultBar{Name: bars[1].Name}, r.Totals.All.Area
	for _, t := range r.Verdict.Tests {
		switch {
		case t.Measure != rules.Area || !t.Decides:
		case r.Withholds(t):
			area.Tests = append(area.Tests, BarTest{Words: "同意票面积不予公布，规定比例为 " + t.Ratio.String(), Met: t.Met})
		default:
			area.Tests = append(area.Tests, newBarTest(t, r.Totals))
			area.Parts = []BarPart{
				{
					Part:   "cast",
					Name:   "参与表决",
					Amount: formatArea(t.Left),
					From:   formatBarShare(0, all),
					Length: formatBarShare(t.Left, all),
				},
				{
					Part:   "silent",
					Name:   "未参与",
					Amount: formatArea(all - t.Left),
					From:   formatBarShare(t.Left, all),
					Length: formatBarShare(all-t.Left, all),
				},
			}
		}
	}

	return []ResultBar{bars[0], area}
}

// resultBars returns the result chart by number of voters, followed by the chart by floor area if the
// rule tests the area.
func resultBars(r ballot.Result) []ResultBar {
	bars := []ResultBar{newBar(r, rules.Heads)}
	if slices.ContainsFunc(r.Verdict.Tests, func(t rules.TestResult) bool { return t.Measure == rules.Area }) {
		return append(bars, newBar(r, rules.Area))
	}
	return bars
}

// newBar returns the result chart of one measure, heads or area, with the thresholds of its deciding tests.
func newBar(r ballot.Result, m rules.Measure) ResultBar {
	v := r.Verdict
	t := v.Totals
	b := ResultBar{Name: measureTitle(t.Counting, m)}
	amount := rules.Thousands
	if m == rules.Area {
		b.Name, amount = b.Name+"（平方米）", formatArea
	}

	all, drawn := m.In(t.All), int64(0)
	add := func(part, name string, n int64) {
		b.Parts = append(b.Parts, BarPart{
			Part:   part,
			Name:   name,
			Amount: amount(n),
			From:   formatBarShare(drawn, all),
			Length: formatBarShare(n, all),
		})
		drawn += n
	}

	add("yes", "同意", m.In(t.Yes))
	followers := int64(0) // non-voters who count as agreeing
	for _, test := range v.Tests {
		if test.Measure != m || !test.Decides {
			continue
		}
		if !test.Quorum() {
			followers = max(followers, test.Left-m.In(t.Yes))
		}
		b.Tests = append(b.Tests, newBarTest(test, t))
	}

	if followers > 0 {
		add("follows", r.SilentWord()+"，按多数意见计为同意", followers)
	}
	add("no", "不同意", m.In(t.No))
	add("abstain", "弃权", m.In(t.Abstain))
	if signed := m.In(t.Signed); signed > 0 && followers == 0 && v.Silent == rules.SilentAbstains {
		add("signed", "已签收或已打开投票页而"+r.SilentWord()+"，计入弃权", signed)
	}
	if all > drawn {
		add("silent", r.SilentWord(), all-drawn)
	}

	return b
}

func newBarTest(test rules.TestResult, t rules.Totals) BarTest {
	line := BarTest{Words: test.Fraction(t.Counting), Quorum: test.Quorum(), Met: test.Met}
	if needed := test.Needed(t.Counting); needed != "" {
		line.Words += "，至少需 " + needed
		line.At = formatBarShare(test.Ratio.Least(test.Right), test.Measure.In(t.All))
	}
	return line
}

// formatBarShare formats n as a percentage of all, at most 100%.
func formatBarShare(n, all int64) string {
	if all <= 0 {
		return "0%"
	}
	return fmt.Sprintf("%.2f%%", min(100, 100*float64(n)/float64(all)))
}
