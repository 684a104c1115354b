package rules

// Plain returns one Chinese sentence for each test of r, with the absolute numbers that it requires of a roll whose
// total weight is all: 同意至少 45 户（全体 59 户）。 It returns nil for an empty roll.
func (r ConsentRule) Plain(c Counting, all Weight) []string {
	if all.Heads <= 0 {
		return nil
	}
	lines := make([]string, 0, len(r.Tests))
	for _, t := range r.Tests {
		lines = append(lines, r.describeInNumbers(t, c, all))
	}
	return lines
}

// describeInNumbers states in Chinese how many heads or how much area one test requires, for a roll of weight all.
func (r ConsentRule) describeInNumbers(t ConsentTest, c Counting, all Weight) string {
	amount := func(n int64) string { return t.Measure.formatAmount(n, c) }
	whole := t.Measure.In(all)
	word := "同意至少 "
	if t.Quorum() {
		word = "参与至少 "
	}

	line := word + amount(t.Ratio.Least(whole)) + "（全体 " + amount(whole)
	if t.Whole == Everybody {
		return line + "）。"
	}

	line += "均参与时）"
	// Fewer may take part, down to the quorum.
	for _, q := range r.Tests {
		if q.Quorum() && q.Measure == t.Measure {
			n := q.Ratio.Least(whole)
			line += "；仅 " + amount(n) + "参与时，至少 " + amount(t.Ratio.Least(n))
		}
	}

	return line + "。"
}

// formatAmount formats a count of m with its unit: 1,230 户, 4,320.00 平方米.
func (m Measure) formatAmount(n int64, c Counting) string {
	if m == Area {
		return formatArea(n) + " 平方米"
	}
	if c == ByHousehold {
		return Thousands(n) + " 户"
	}
	return Thousands(n) + " 人"
}

// Text formats the weight in Chinese: 87 人、专有部分面积 8,000.00 平方米; 1,640 户.
func (w Weight) Text(c Counting) string {
	text := Heads.formatAmount(w.Heads, c)
	if c == ByOwner {
		text += "、专有部分面积 " + Area.formatAmount(w.Area, c)
	}
	return text
}

// BriefText is Text without the name of the area: 87 人、8,000.00 平方米. It omits the area unless withArea is set.
func (w Weight) BriefText(c Counting, withArea bool) string {
	text := Heads.formatAmount(w.Heads, c)
	if c == ByOwner && withArea {
		text += "、" + Area.formatAmount(w.Area, c)
	}
	return text
}
