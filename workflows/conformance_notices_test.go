package workflows

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// placeholder is what a template, a format or a zero value leaves in a text.
var placeholder = regexp.MustCompile(`\{[^{}]*\}|%!|<nil>|日期待定|《》|「」|“”|（）|\b0*1年1月1日|0001-01-01`)

// noticeFaults says what a notice lacks. The harness asks it of every notice that any test of this package publishes.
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

func TestConformance_NoticesAnUnfilledVariable(t *testing.T) {
	t.Parallel()
	n := procedure.Posted{Title: "公告", Text: "定于{选举日}投票。"}
	require.Equal(t, []string{"the notice 公告 has the placeholder {选举日}"}, noticeFaults(n))
	require.Equal(t, []string{"the notice 公告 has no value for 选举日"}, noticeFaults(n.Fill(func(string) string { return "" })))
	require.Empty(t, noticeFaults(n.Fill(func(string) string { return "11月22日" })))
}

func TestConformance_NoticesAPeriodThatIsOver(t *testing.T) {
	t.Parallel()
	n := procedure.Posted{Title: "名单", From: at("2026-11-02 10:00"), Objections: "2026-11-09"}
	require.Empty(t, noticeFaults(n))
	n.Objections = "2026-11-01"
	require.Equal(t, []string{"the notice 名单 announces a period that ended on 2026-11-01"}, noticeFaults(n))
}
