package workflowtest

import (
	"fmt"
	"regexp"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// placeholder matches what an unfilled template variable, a bad format verb or a zero value leaves in a text.
var placeholder = regexp.MustCompile(`\{[^{}]*\}|%!|<nil>|日期待定|《》|「」|“”|（）|\b0*1年1月1日|0001-01-01`)

// noticeFaults returns the missing values and past deadlines in a public notice. The harness checks every notice that
// any test publishes.
func noticeFaults(notice procedure.Posted) (faults []string) {
	for _, name := range notice.Missing {
		faults = append(faults, fmt.Sprintf("the notice %s has no value for %s", notice.Title, name))
	}
	if left := placeholder.FindString(notice.Title + notice.Text); left != "" {
		faults = append(faults, fmt.Sprintf("the notice %s has the placeholder %s", notice.Title, left))
	}
	for _, last := range []string{notice.Until, notice.Objections} { // a period runs from its act
		if last != "" && last < calendar.DateOf(notice.From).String() {
			faults = append(faults,
				fmt.Sprintf("the notice %s announces a period that ended on %s", notice.Title, last))
		}
	}
	return faults
}
