package procedure

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// variablePattern matches a variable in the text of a notice: {选举日}.
	variablePattern = regexp.MustCompile(`\{([^{}]*)\}`)
	// clausePattern matches a text up to and including the mark that ends a clause.
	clausePattern = regexp.MustCompile(`[^，；。\n]*(?:[，；。\n]|$)`)
)

// Fill substitutes the variables in the title and the text of a notice. Values are not scanned for further variables.
//
// A variable without a value is an error of the procedure: Missing names it, the record says so, and the tests of every procedure
// refuse it. The case must go on all the same, so the notice is published without the clause in which the variable stands.
func (n Posted) Fill(value func(name string) string) Posted {
	fill := func(text string) (filled string, whole bool) {
		whole = true
		filled = variablePattern.ReplaceAllStringFunc(text, func(match string) string {
			name := match[1 : len(match)-1]
			v := value(name)
			whole = whole && v != ""
			if v == "" && !slices.Contains(n.Missing, name) {
				n.Missing = append(slices.Clip(n.Missing), name)
			}
			return v
		})
		return filled, whole
	}
	n.Title, _ = fill(n.Title)
	text := ""
	for _, part := range clausePattern.FindAllString(n.Text, -1) {
		filled, whole := fill(part)
		open := strings.TrimRight(text, "，；")
		switch {
		case whole:
			text += filled
		case open != text && !strings.HasSuffix(part, "，"): // the sentence ends with the clause before
			text = open + part[len(strings.TrimRight(part, "；。\n")):]
		}
	}
	n.Text = text
	return n
}
