package workflowtest

import (
	"fmt"
	"regexp"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// placeholder is what a template, a format or a zero value leaves in a text.
var placeholder = regexp.MustCompile(`\{[^{}]*\}|%!|<nil>|日期待定|《》|「」|“”|（）|\b0*1年1月1日|0001-01-01`)

// noticeFaults says what a notice lacks. The harness asks it of every notice that any test publishes.
func noticeFaults(n procedure.Posted) (faults []string) {
	for _, name := range n.Missing {
		faults = append(faults, fmt.Sprintf("the notice %s has no value for %s", n.Title, name))
	}
	if left := placeholder.FindString(n.Title + n.Text); left != "" {
		faults = append(faults, fmt.Sprintf("the notice %s has the placeholder %s", n.Title, left))
	}
	for _, last := range []string{n.Until, n.Objections} { // a period runs from its act
		if last != "" && last < calendar.DateOf(n.From).String() {
			faults = append(faults, fmt.Sprintf("the notice %s announces a period that ended on %s", n.Title, last))
		}
	}
	return faults
}
