package polls_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/personal"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/caseapi"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
	"gongzhi/verify"
)

// TestAnonymousVoteVerifies: when nobody can read any more who was on the roll, everybody can still recount, and a
// voter finds the own ballot.
func TestAnonymousVoteVerifies(t *testing.T) {
	t.Parallel()
	for _, sealed := range []bool{true, false} {
		w := pollstest.VoteWorld(t, func(terms *ballot.Terms) { terms.Sealed = sealed })
		w.API.Periods = personal.Periods{Phones: 30, Names: 365}
		w.App.CaseAPI.Periods = w.API.Periods
		w.Counted()
		w.CloseCase(servertest.PollNumber, procedure.Completed)
		anybody := w.Client()
		director := w.As("director")
		auditor := w.As("auditor")
		public, retention := "/public/polls/"+servertest.PollNumber, "/cases/"+servertest.PollNumber+"/retention"
		export := anybody.Do(http.MethodGet, public+"/export", nil).Body.String()
		require.Equal(t, "保存至2027年9月22日（周三）",
			servertest.Read[caseapi.RetentionView](t, director.Do(http.MethodGet, retention, nil)).Parts[1].Sentence)
		require.True(t, servertest.Read[caseapi.RetentionView](t, auditor.Do(http.MethodGet, retention, nil)).MayHold)
		servertest.RefusedWith(t, auditor.Do(http.MethodPut, retention, caseapi.HoldInput{Held: true, Why: " "}),
			422, "hold.why")
		w.Hires("other", "示例-外审", "HC", procedure.Auditor)
		require.Equal(t, 404,
			w.As("other").Do(http.MethodPut, retention, caseapi.HoldInput{Held: true, Why: "别区的"}).Code)

		for _, years := range []int{2, 3} {
			require.NoError(t, w.Store.EraseExpired(t.Context(), w.API.Periods, servertest.Monday.AddDate(years, 0, 0)))
		}
		kept := servertest.Read[caseapi.RetentionView](t, auditor.Do(http.MethodGet, retention, nil))
		require.True(t, kept.Parts[1].Erased && !kept.MayHold)
		for _, path := range []string{"/voters", "/voters/0001/ballots", "/roll/lines", "/sheets"} {
			servertest.RefusedWith(t, director.Do(http.MethodGet, "/polls/"+servertest.PollNumber+path, nil), 404,
				"roll.erased")
		}
		require.Contains(t, director.Do(http.MethodGet, "/polls/"+servertest.PollNumber, nil).Body.String(),
			`"people":false`)
		wall := httptest.NewRecorder()
		w.App.Server.Handler().ServeHTTP(wall, httptest.NewRequestWithContext(t.Context(), http.MethodGet,
			urlpath.Public+servertest.PollNumber+"/roll", nil))
		require.Equal(t, http.StatusGone, wall.Code)

		key := servertest.Read[polls.PublicPoll](t, anybody.Do(http.MethodGet, public, nil)).Verifier
		require.Equal(t, export, anybody.Do(http.MethodGet, public+"/export", nil).Body.String())
		recounted, err := verify.Known{Key: key}.Verify(strings.NewReader(export))
		require.NoError(t, err)
		require.True(t, recounted.OK())
		require.NoError(t, ballot.VerifyProof(
			servertest.Read[ballot.Proof](t,
				anybody.Do(http.MethodGet, w.WithTracker(public+"/receipts/{tracker}"), nil)),
			key,
		))
		require.Len(t, openWith(w, codeOf(w, "0001"), w.WithTracker("{tracker}")).Ballots, 1)
		require.True(t, servertest.Read[record.Verification](t,
			auditor.Do(http.MethodGet, "/cases/"+servertest.PollNumber+"/verify", nil)).IsIntact())
	}
}
