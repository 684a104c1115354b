package election

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// A nominee leaves the election committee (art. 15), and a community does not judge its own election.
func TestWhoIsRecusedFromTheStepsOfAnElection(t *testing.T) {
	t.Parallel()
	nominee := procedure.Person{Name: "主甲", Units: []string{"0101"}}
	organiser := procedure.Person{Name: "选甲", Units: []string{"0101"}}
	clerk := procedure.Person{Name: "街甲", Units: []string{"01"}}
	for _, row := range []struct {
		name      string
		person    procedure.Person
		stage     procedure.Stage
		isRecused bool
	}{
		{"a nominee does not publish the final list", nominee, Final, true},
		{"a nominee does not count", nominee, Count, true},
		{"a nominee does not witness the count", nominee, Witnessing, true},
		{"another member of the community counts", organiser, Count, false},
		{"he does not vet the nominees", organiser, Vetting, true},
		{"he does not review the result", organiser, Review, true},
		{"the street's clerk vets the nominees", clerk, Vetting, false},
		{"a clerk who also works in the community does not", procedure.Person{Units: list("01 0101")}, Vetting, true},
		{"a nominee's namesake in the street does", procedure.Person{Name: "主甲", Units: list("01")}, Vetting, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			c := newCase(t)
			parties, err := Intake(c).Parties(t.Context(), c.edited(listing(usual)))
			require.NoError(t, err)

			recusal := procedure.NewRecusal(procedure.Actor{}, false, row.stage.Excludes, parties)

			assert.Equal(t, row.isRecused, recusal.Reason(row.person, "") != "")
		})
	}
}
