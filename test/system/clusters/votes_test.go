package clusters

import (
	crand "crypto/rand"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/demo"
	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
	"gongzhi/test/system/systemtest"
)

// given is a receipt that a voter holds.
type given struct {
	key, code string
	choice    ballot.Choice
	receipt   ballot.Receipt
}

// voting casts ballots for codes until the program dies.
type voting struct {
	base   string
	sent   atomic.Int64
	after  int64
	strike func()

	mu      sync.Mutex
	given   []given
	unknown []given // no answer came: it may count or not
	wrong   []string
}

func (v *voting) cast(p *systemtest.Person, g given) bool {
	if v.sent.Add(1) == v.after {
		v.strike()
	}

	r, err := p.Send(request{
		Method: "POST",
		Path:   "/vote/cast",
		Key:    g.key,
		Body:   map[string]any{"code": g.code, "choice": g.choice},
	})

	v.mu.Lock()
	defer v.mu.Unlock()

	switch {
	case err != nil:
		v.unknown = append(v.unknown, g)
		return false
	case r.Status != http.StatusOK || json.Unmarshal(r.Body, &g.receipt) != nil:
		v.wrong = append(v.wrong, r.String())
	default:
		v.given = append(v.given, g)
	}

	return true
}

// all has clients cast a list of ballots, each taking the next that is left.
func (v *voting) all(ballots []given, clients int) {
	var next atomic.Int64
	var wait sync.WaitGroup
	for range clients {
		wait.Go(func() {
			p := systemtest.Stranger(v.base)
			for {
				i := int(next.Add(1)) - 1
				if i >= len(ballots) || !v.cast(p, ballots[i]) {
					return
				}
			}
		})
	}
	wait.Wait()
}

// TestKilledWhilePeopleVote kills the program under load. Every receipt that was given is in the count, whoever got no
// answer tries again with the same key, and nobody is counted twice. Every start has a new secret, and the vote keeps
// the one under which it was filed.
func TestKilledWhilePeopleVote(t *testing.T) {
	t.Parallel()
	r := systemtest.Random(t)
	dir := t.TempDir()
	var secrets []string
	start := func() *systemtest.Program {
		secrets = slices.Insert(secrets, 0, fmt.Sprintf("%x", ballot.Secret{byte(len(secrets) + 1)}))
		return systemtest.Up(t, []string{"GONGZHI_BALLOT_KEY=" + strings.Join(secrets, ",")}, dir, "--demo")
	}
	start().Stop(t)
	program := start()
	number, codes, err := demo.OpenVote(t.Context(), program.URL, t.Output())
	require.NoError(t, err)
	var announced, public struct{ Verifier string }
	systemtest.Stranger(program.URL).Get(t, "/public/polls/"+number, &announced)
	require.NotEmpty(t, announced.Verifier)
	choices := []ballot.Choice{ballot.Yes, ballot.No, ballot.Abstain}
	todo := make([]given, len(codes))
	want := map[ballot.Choice]int64{}
	for i, code := range codes {
		todo[i] = given{key: crand.Text(), code: code, choice: choices[rand.IntN(3)]}
		want[todo[i].choice]++
	}
	var receipts []given
	for round := 0; len(todo) > 0; round++ {
		v := &voting{
			base:  program.URL,
			after: 100 + r.Int64N(300),
			strike: func() {
				time.AfterFunc(time.Duration(r.IntN(5000))*time.Microsecond, func() { _ = program.Cmd.Process.Kill() })
			},
		}

		if round == 3 {
			v.after = -1 // the last round is not disturbed
		}
		v.all(todo, 8)
		require.Empty(t, v.wrong)

		receipts = append(receipts, v.given...)
		done := map[string]bool{}
		for _, g := range v.given {
			done[g.code] = true
		}

		var left []given
		for _, g := range todo { // with the same keys again: what was cut off, and what was not begun
			if !done[g.code] {
				left = append(left, g)
			}
		}

		t.Logf("round %d: %d receipts, %d without an answer, %d left", round, len(v.given), len(v.unknown), len(left))
		todo = left
		if round < 3 {
			require.NotEmpty(t, v.unknown, "the program did not die under load: the round proves nothing")
			<-program.Exited
			program = start()
		}
	}
	require.Len(t, receipts, len(codes))
	systemtest.Stranger(program.URL).Get(t, "/public/polls/"+number, &public)
	require.Equal(t, announced, public)

	var board struct {
		Poll   ballot.Poll
		Totals rules.Totals
	}
	systemtest.NewTown(program.URL, demo.Password).As(t, "sq0101.tao").Get(t, "/polls/"+number, &board)
	require.EqualValues(t, len(codes), board.Poll.Leaves, "one leaf for each voter")
	require.Equal(t, want[ballot.Yes], board.Totals.Yes.Heads)
	require.Equal(t, want[ballot.No], board.Totals.No.Heads)
	require.Equal(t, want[ballot.Abstain], board.Totals.Abstain.Heads)
	seen := map[int64]bool{}
	for _, g := range receipts {
		require.False(t, seen[g.receipt.Index], "two receipts for one place in the ledger")
		seen[g.receipt.Index] = true
		require.Equal(t, g.choice, g.receipt.Choice)
		require.Equal(t, g.receipt.Tracker, ballot.Tracker(g.receipt.Leaf))
	}
}
