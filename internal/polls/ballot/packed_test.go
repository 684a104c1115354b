package ballot

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

// Whatever a line says, its voter is the same when it has been packed.
func TestPacked_MakesTheSameVoters(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(17, 12))
	text := func() string {
		return []string{
			"",
			"",
			fmt.Sprint(random.IntN(9)),
			"示例-𠮷\x00\n",
			strings.Repeat("长", random.IntN(200)),
		}[random.IntN(5)]
	}

	var lines []Line
	var all packedLines
	for range 500 {
		l := Line{
			Code:       text(),
			Building:   text(),
			Stair:      text(),
			Floor:      text(),
			Room:       text(),
			AreaSource: text(),
			Buyer:      text(),
			Voter:      text(),
			Guardian:   text(),
			Contact:    text(),
			Area:       random.Int64N(9),
			Developer:  random.IntN(2) == 0,
			Delivered:  random.IntN(2) == 0,
		}

		for range []int{0, 1, 3, 130}[random.IntN(4)] {
			l.Owners = append(l.Owners, Owner{Name: text(), ID: text(), Person: text(), Num: 1, Den: 2})
		}
		lines = append(lines, l)
		all.add(l)
	}

	n := 0
	for l := range all.lines() {
		for _, e := range []rules.RollEntry{{Key: "1"}, {Key: "1", Developer: true}} {
			want, err := newVoter(e, lines[n:n+1], rules.ByOwner)
			require.NoError(t, err)
			got, err := newVoter(e, []Line{l}, rules.ByOwner)
			require.NoError(t, err)
			require.Equal(t, want, got)
		}
		n++
	}

	require.Len(t, lines, n)
}
