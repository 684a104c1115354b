package noticedoc

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/record"
)

// This file cuts the values that a notice quotes out of its published text, for the columns of a poster.

// maxColumns is the most values that fit into a row.
const maxColumns = 5

// Wording is the text from which a notice was written.
type Wording struct {
	Text   string           // with variables, such as {amount}
	Quotes map[string]Quote // by variable
}

// Quote is a field that a notice can quote.
type Quote struct {
	Title  string
	IsUnit bool
}

var variable = regexp.MustCompile(`\{([^}]*)\}`)

// variables returns the names of the variables in the order of the text, with any repetitions.
func (w Wording) variables() (names []string) {
	for _, match := range variable.FindAllStringSubmatch(w.Text, -1) {
		names = append(names, match[1])
	}
	return names
}

// heads returns the titles of the quoted fields, each field once.
func (w Wording) heads() (titles []string) {
	for _, name := range record.AppendOnce(nil, w.variables()...) {
		titles = append(titles, w.Quotes[name].Title)
	}
	return titles
}

// common returns the text with the titles of the columns in place of the variables. It omits the usual last sentence,
// since a poster says itself how to object.
func (w Wording) common() string {
	text := strings.TrimSuffix(strings.TrimSpace(w.Text), "如有异议，请在公示期内提出。")
	return variable.ReplaceAllStringFunc(text, func(written string) string {
		return "〔" + w.Quotes[strings.Trim(written, "{}")].Title + "〕"
	})
}

// cutValues returns a part of the notice's text for each of its wording's heads. It returns nil if the text does not
// follow the wording, or can be cut in more than one way.
func (n Listed) cutValues(units record.Tree) (values []string) {
	names, heads := n.Wording.variables(), n.Wording.heads()
	if len(heads) > maxColumns || slices.Contains(heads, "") {
		return nil
	}

	unit := n.unitPattern(units)
	shortest, longest := n.match(".*?", unit), n.match(".*", unit)
	if shortest == nil || !slices.Equal(shortest, longest) {
		return nil
	}

	for i, name := range names {
		if slices.Index(names, name) == i {
			values = append(values, shortest[i])
		}
	}
	return values
}

// match returns what stands in the notice's text for each variable, given the patterns of a value and of a unit's name.
func (n Listed) match(value, unit string) []string {
	words := variable.Split(strings.TrimSpace(n.Wording.Text), -1)
	pattern := regexp.QuoteMeta(words[0])
	for i, name := range n.Wording.variables() {
		part := value
		if n.Wording.Quotes[name].IsUnit && unit != "" {
			part = "(?:" + unit + ")+" // a community is written after its street
		}
		pattern += "(" + part + ")" + regexp.QuoteMeta(words[i+1])
	}

	whole, err := regexp.Compile("(?s)^" + pattern + "$")
	if err != nil {
		return nil
	}
	if found := whole.FindStringSubmatch(strings.TrimSpace(n.Text)); found != nil {
		return found[1:]
	}
	return nil
}

// unitPattern matches the names of the units that the notice mentions, the longest first. They tell where a community
// ends and a person begins in a text such as {community}{applicant}.
func (n Listed) unitPattern(units record.Tree) string {
	var names []string
	for _, unit := range units {
		if name := unit.NameAt(n.From); name != "" && strings.Contains(n.Text, name) {
			names = append(names, regexp.QuoteMeta(name))
		}
	}
	slices.SortFunc(names, func(a, b string) int { return len(b) - len(a) })
	return strings.Join(names, "|")
}
