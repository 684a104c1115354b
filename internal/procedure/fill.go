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

// Fill returns the notice with each {variable} in its title and text replaced by value(name). Values are not scanned
// for more variables.
//
// A variable whose value is "" is listed in Missing. That is a bug of the procedure, which the event log reports
// and its tests refuse. The case must go on all the same, so Fill drops the variable from the title, and its whole
// clause from the text.
func (notice Posted) Fill(value func(name string) string) Posted {
	fill := func(text string) (filled string, whole bool) {
		whole = true
		filled = variablePattern.ReplaceAllStringFunc(text, func(match string) string {
			name := match[1 : len(match)-1]
			v := value(name)
			whole = whole && v != ""
			if v == "" && !slices.Contains(notice.Missing, name) {
				notice.Missing = append(slices.Clip(notice.Missing), name)
			}
			return v
		})
		return filled, whole
	}

	notice.Title, _ = fill(notice.Title)
	text := ""
	for _, part := range clausePattern.FindAllString(notice.Text, -1) {
		filled, whole := fill(part)
		open := strings.TrimRight(text, "，；")
		switch {
		case whole:
			text += filled
		case open != text && !strings.HasSuffix(part, "，"): // the sentence ends with the clause before
			text = open + part[len(strings.TrimRight(part, "；。\n")):]
		}
	}

	notice.Text = text
	return notice
}
