package polls

import "gongzhi/rules"

// MeasureView shows how a vote stands by one measure, which is the number of voters (heads) or their floor area. Its
// tests are the thresholds of the voting rule, evaluated on the ballots so far.
type MeasureView struct {
	Measure rules.Measure `json:"measure" enum:"heads,area" doc:"the quantity that the tests compare. heads: the number of voters; area: their floor area"`
	Title   string        `json:"title" doc:"业主人数, 户数, 居民人数 or 专有部分面积"`
	Unit    string        `json:"unit" doc:"人, 户 or 平方米"`
	Tests   []TestView    `json:"tests" doc:"the rule's tests in this measure; those of consent are left out while results are hidden"`
}

// TestView is one test of the rule in words.
type TestView struct {
	Key    string `json:"key" doc:"the test's code within the voting rule"`
	Title  string `json:"title" doc:"the quantities that are compared: 同意／参与"`
	Quorum bool   `json:"quorum" doc:"whether the test asks who takes part, not who agrees"`
	Shown  string `json:"shown" doc:"the fraction and then the percentage, which is rounded down: 45/59，76.27%"`
	Ratio  string `json:"ratio" doc:"the threshold in words: 3/4 以上"`
	Needed string `json:"needed,omitempty" doc:"the least that is enough now: 45 人. Empty: there is nobody to compare with yet"`
	Least  int64  `json:"least,omitempty" doc:"the same as a number; an area is in 0.01 m²"`
	Met    bool   `json:"met" doc:"whether the ballots so far reach the threshold"`
}

var groupTitles = map[rules.Group]string{rules.Everybody: "全体", rules.Participants: "参与", rules.Agreeing: "同意"}

// measures evaluates the rule's tests on the ballots so far, by heads and by area. While choices are secret it returns
// only quorum tests.
func (v pollStanding) measures() ([]MeasureView, error) {
	p := v.poll
	rule := p.Rule
	if isRunning(p) && rule.Silent == rules.SilentFollows {
		rule.Silent = rules.SilentAbsent // the majority that non-voters follow is known only at the close
	}

	verdict, err := rules.Judge(rule, v.totals)
	if err != nil {
		return nil, err
	}

	c := p.Options.Counting
	views := []MeasureView{{Measure: rules.Heads, Title: measureTitle(c, rules.Heads), Unit: headUnit(c)}}
	for _, t := range verdict.Tests {
		if t.Measure == rules.Area && len(views) == 1 {
			views = append(views, MeasureView{Measure: rules.Area, Title: measureTitle(c, rules.Area), Unit: "平方米"})
		}
		if areChoicesSecret(p) && !t.Quorum() {
			continue
		}
		i := 0
		if t.Measure == rules.Area {
			i = 1
		}
		views[i].Tests = append(views[i].Tests, newTestView(t, c))
	}

	return views, nil
}

func newTestView(t rules.TestResult, c rules.Counting) TestView {
	amount := rules.Thousands
	if t.Measure == rules.Area {
		amount = formatArea
	}

	v := TestView{
		Key:    t.Key,
		Title:  groupTitles[t.Part] + "／" + groupTitles[t.Whole],
		Quorum: t.Quorum(),
		Met:    t.Met,
		Ratio:  t.Ratio.String(),
		Shown:  amount(t.Left) + "/" + amount(t.Right) + "，" + rules.PercentFloor(t.Left, t.Right),
		Needed: t.Needed(c),
	}

	if least := t.Ratio.Least(t.Right); least != rules.Unreachable {
		v.Least = least
	}
	return v
}

func measureTitle(c rules.Counting, m rules.Measure) string {
	switch {
	case m == rules.Area:
		return "专有部分面积"
	case c == rules.ByOwner:
		return "业主人数"
	case c == rules.ByHousehold:
		return "户数"
	}
	return "居民人数"
}

// headUnit returns the Chinese measure word for heads: 户 or 人.
func headUnit(c rules.Counting) string {
	if c == rules.ByHousehold {
		return "户"
	}
	return "人"
}
