package purchase

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// The buyer's own people sit only as its representatives (财政部令第87号 art. 47, 第74号 art. 7). The street's head is
// 孙一, and its counsel, who may come from outside, is 钱律.
func TestTheReportComparesItsExpertsWithThePostsOfTheStreet(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name  string
		judge rules.Assessor
		want  procedure.Weight // empty: no finding
	}{
		{"the head is refused as an expert", rules.Assessor{Name: "孙一", Expert: true}, procedure.Block},
		{"he may represent the buyer", rules.Assessor{Name: "孙一"}, ""},
		{"the counsel as an expert draws a warning", rules.Assessor{Name: "钱律", Expert: true}, procedure.Warn},
		{"an outsider is an expert", rules.Assessor{Name: "周外", Expert: true}, ""},
	} {
		t.Run(row.name, func(t *testing.T) {
			opened := courseOf(t).opened
			report := opened.form
			report.Judges = append(slices.Clone(report.Judges[:4]), row.judge)

			check := opened.checkAt(intakeOf(opened), Evaluation, report)

			found, _ := slicex.Find(check.Findings, func(f procedure.Finding) bool {
				return f.Code == "purchase.own_expert"
			})
			assert.Equal(t, row.want, found.Level)
		})
	}
}
