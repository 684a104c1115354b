package election

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
)

// The expected values are those of art. 19: a first ballot is valid if more than half of the 1,000 voters take part,
// and elects whoever has more than half of the ballots.
func TestWhoIsNamedAsElectedAfterTheFirstBallot(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name      string
		turnout   int64
		votes     int64 // of the candidate 主甲
		isElected bool
	}{
		{"exactly half of the voters elect nobody", 500, 500, false},
		{"one voter more makes the ballot valid", 501, 501, true},
		{"exactly half of the ballots are too few", 850, 425, false},
		{"one vote more elects", 850, 426, true},
	} {
		t.Run(row.name, func(t *testing.T) {
			c := newCase(t).listed().open().count(row.turnout, map[string]int64{"主甲": row.votes})

			assert.Equal(t, row.isElected, slices.Contains(c.choices("elected"), "主甲"))
		})
	}
}

// A candidate is none of the election's staff (四川 art. 26), also if write-in votes have made him one.
func TestAWriteInWhoStandsInTheSecondBallotLeavesTheStaff(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name     string
		counter  string
		isWarned bool
	}{
		{"the committee is warned if he counts the votes", "路甲", true},
		{"it is not if somebody else does", "路乙", false},
	} {
		t.Run(row.name, func(t *testing.T) {
			c := newCase(t).listed()
			c.form = c.edited(func(f *Form) { f.Staff = []Staffer{{Name: row.counter, Duty: Counter}} })
			c.elect(map[string]int64{"主甲": 400, "路甲": 300})

			findings := c.check(Arrange, votingAgain(t, "2026-11-28")).Findings

			isAboutStaff := func(f procedure.Finding) bool { return f.Code == "election.staff" }
			assert.Equal(t, row.isWarned, slices.ContainsFunc(findings, isAboutStaff))
		})
	}
}
