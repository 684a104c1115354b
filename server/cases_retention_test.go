package server

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ballot"
	"gongzhi/internal/personal"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/polls"
	"gongzhi/verify"
)

// TestAnonymousVoteVerifies: when nobody can read any more who was on the roll, everybody can still recount, and a voter finds the own ballot.
func TestAnonymousVoteVerifies(t *testing.T) {
	t.Parallel()
	for _, sealed := range []bool{true, false} {
		w := voteWorld(t, func(terms *ballot.Terms) { terms.Sealed = sealed })
		w.s.Polling.Periods = personal.Periods{Phones: 30, Names: 365}
		w.counted()
		w.happens(procedure.CaseClosed, procedure.Closed{Outcome: procedure.Outcome{State: procedure.Completed}})
		anybody, director, auditor := w.client(), w.as("director"), w.as("auditor")
		public, retention := "/public/polls/"+pollNumber, "/cases/"+pollNumber+"/retention"
		export := anybody.do(http.MethodGet, public+"/export", nil).Body.String()
		require.Equal(t, "保存到2027年9月21日（周二）", read[RetentionView](t, director.do(http.MethodGet, retention, nil)).Parts[1].Sentence)
		require.True(t, read[RetentionView](t, auditor.do(http.MethodGet, retention, nil)).MayHold)
		refusedWith(t, auditor.do(http.MethodPut, retention, HoldInput{Held: true, Why: " "}), 422, "hold.why")
		w.hires("other", "示例-外审", "HC", procedure.Auditor)
		require.Equal(t, 404, w.as("other").do(http.MethodPut, retention, HoldInput{Held: true, Why: "别区的"}).Code)

		for _, years := range []int{2, 3} {
			require.NoError(t, w.store.EraseExpired(t.Context(), w.s.Polling.Periods, monday.AddDate(years, 0, 0)))
		}
		kept := read[RetentionView](t, auditor.do(http.MethodGet, retention, nil))
		require.True(t, kept.Parts[1].Erased && !kept.MayHold)
		for _, path := range []string{"/voters", "/voters/0001/ballots", "/roll/lines", "/sheets"} {
			refusedWith(t, director.do(http.MethodGet, "/polls/"+pollNumber+path, nil), 404, "roll.erased")
		}
		require.Contains(t, director.do(http.MethodGet, "/polls/"+pollNumber, nil).Body.String(), `"people":false`)
		wall := httptest.NewRecorder()
		w.s.Handler().ServeHTTP(wall, httptest.NewRequestWithContext(t.Context(), http.MethodGet, polls.PagePath+pollNumber+"/roll", nil))
		require.Equal(t, http.StatusGone, wall.Code)

		key := read[polls.PublicPoll](t, anybody.do(http.MethodGet, public, nil)).Verifier
		require.Equal(t, export, anybody.do(http.MethodGet, public+"/export", nil).Body.String())
		recounted, err := verify.Known{Key: key}.Verify(strings.NewReader(export))
		require.NoError(t, err)
		require.True(t, recounted.OK())
		require.NoError(t, ballot.VerifyProof(read[ballot.Proof](t, anybody.do(http.MethodGet, w.withTracker(public+"/receipts/{tracker}"), nil)), key))
		require.Len(t, read[polls.OpenedVote](t, anybody.do(http.MethodPost, "/vote/open", map[string]string{"code": w.code("0001")})).Ballots, 1)
		require.True(t, read[record.Verification](t, auditor.do(http.MethodGet, "/cases/"+pollNumber+"/verify", nil)).Whole())
	}
}
