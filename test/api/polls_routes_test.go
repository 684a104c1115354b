package api

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access/policy"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/servertest"
)

// TestPollThatIsNotThere: what belongs to a vote is there together with it only.
func TestPollThatIsNotThere(t *testing.T) {
	t.Parallel()
	samples := pollSamples()
	w := pollstest.VoteWorld(t)
	director := w.As("director")
	for _, r := range w.App.Server.Routes() {
		s := samples[r.ID]
		if !strings.Contains(s.path, servertest.PollNumber) || r.Policy.Who != policy.SignedIn {
			continue
		}
		s.path = strings.Replace(s.path, servertest.PollNumber, "XW-BJ-2026-999", 1)
		require.Equal(t, http.StatusNotFound, s.send(director, r.Method), r.ID)
	}
}
