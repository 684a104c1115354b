package spreadsheet

import (
	"fmt"
	"regexp"
)

// This file finds the people in an imported voter list (roll) who vote in another community. A list may say so with a
// column of ticks for each place, or with one column that names the place.
var (
	votingText = regexp.MustCompile(`参选|选举|投票|选民登记|^登记地`)
	// otherPlaceText matches a place that is not this community, and ownPlaceText this one.
	otherPlaceText = regexp.MustCompile(
		`户[籍口](所在)?地|原籍|老家|单位|学校|工作地|[外异][地省市县区村]|别处|他处|其[他它]|别的|非本|不在本`,
	)
	ownPlaceText = regexp.MustCompile(`本(社区|居委|辖区|选区|村|地)|居住地|常住地`)
	// votingPlaceHeading is the heading of a column of places.
	votingPlaceHeading = regexp.MustCompile(`(参选|选举)(地点?|所在地|社区|去向)$|(何[处地]|哪).*(参选|选举)`)
)

// markVotersElsewhere marks the undecided rows of a roll that the unused column c shows to vote in another place.
func (f *finder) markVotersElsewhere(m *remark, c *contents) {
	f.askEachValue(m, c, func(v string) bool { return f.spec.votesElsewhere(c, v) }, keep)

	if _, isDecided := m.verdicts[""]; !isDecided && f.spec.lacksTicksForHere(c) {
		m.verdicts[""] = f.decide(f.blankQuestion(c))
	}
}

// votesElsewhere reports whether a value of c, alone or with its heading, says that its person votes in another place.
func (s Spec) votesElsewhere(c *contents, value string) bool {
	if len(s.Place) == 0 || c.kind == Document {
		return false
	}

	denies := isMark(value, noMarks) || IsPlaceholder(value)
	speaksOfVoting := votingText.MatchString(c.key)
	switch {
	case len(c.values) == 1 && c.blank == 0: // it sets no row apart
		return false
	case leavingText.MatchString(c.key), speaksOfVoting && otherPlaceText.MatchString(c.key):
		return !denies && (isMark(value, yesMarks) || !ownPlaceText.MatchString(value))
	case speaksOfVoting && ownPlaceText.MatchString(c.key):
		return denies
	case c.kind != Text:
		return false
	case otherPlaceText.MatchString(value):
		return speaksOfVoting || votingText.MatchString(value)
	}

	isOwnPlace := ownPlaceText.MatchString(value) || value == s.Community || 2*c.count[value] > c.rows
	return votingPlaceHeading.MatchString(c.key) && !isOwnPlace && !denies
}

// lacksTicksForHere reports whether c has a tick for each person who votes in this community, and some rows have none.
func (s Spec) lacksTicksForHere(c *contents) bool {
	isAboutHere := votingText.MatchString(c.key) && ownPlaceText.MatchString(c.key) &&
		!otherPlaceText.MatchString(c.key)
	return len(s.Place) > 0 && isAboutHere && c.blank > 0 && c.isYesOrNo()
}

// blankQuestion returns the assumption about the rows that are empty in c.
func (f *finder) blankQuestion(c *contents) Question {
	return Question{
		Column:  c.title,
		About:   "remark\n",
		Choices: f.rowChoices("照常列入"),
		Default: keep,
		Text:    fmt.Sprintf("有 %d 行的“%s”为空。请选择处理方式。%s", c.blank, c.title, f.spec.Caution),
	}
}
