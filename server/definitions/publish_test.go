package definitions_test

import (
	"context"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/server/definitions"
	"gongzhi/server/servertest"
)

// gated counts the paths that it rehearses, each once its gate is open.
type gated struct {
	gate   chan struct{}
	played atomic.Int64
}

func (g *gated) Rehearse(
	context.Context, string, *flow.Definition, flow.Way, time.Time,
) ([]schedule.DiaryLine, error) {
	<-g.gate
	g.played.Add(1)
	return nil, nil
}

// noTimeLeft is a context that is always about to end, and never does.
type noTimeLeft struct{ context.Context }

func (noTimeLeft) Deadline() (time.Time, bool) { return time.Now(), true }

func TestADraftIsRehearsedOnce(t *testing.T) {
	t.Parallel()
	g := &gated{gate: make(chan struct{})}
	w := servertest.New(t, func(o *servertest.Config) { o.Rehearser = g })
	w.Defines("xw-simple", library.Template("simple"), false)
	admin, first := w.As("admin"), servertest.Object{"revision": 1}
	progress := func() definitions.RehearsalProgress {
		return servertest.Read[definitions.RehearsalProgress](t,
			admin.Do(http.MethodPost, servertest.SimplePath+"/rehearsal", first))
	}
	began := progress()
	require.False(t, began.Finished)
	require.Positive(t, began.Total)

	hurried := w.As("admin")
	hurried.H = http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		admin.H.ServeHTTP(out, r.WithContext(noTimeLeft{r.Context()}))
	})
	servertest.RefusedWith(t, hurried.Do(http.MethodPost, servertest.SimplePath+"/versions", first), 409,
		"definition.rehearsing")

	close(g.gate)
	v := servertest.Read[definitions.DefinitionView](t,
		admin.Do(http.MethodPost, servertest.SimplePath+"/versions", first))
	require.NotEmpty(t, v.Proposer)
	require.Empty(t, w.DutiesOf("admin"), "he has proposed it")
	review := w.DutiesOf("operator")[0]
	require.Equal(t, v.Definition.Name, review.Matter)
	require.Greater(t, review.Expected, w.App.Clock.Today())
	v = servertest.Read[definitions.DefinitionView](t, w.As("operator").Do(http.MethodPost,
		servertest.SimplePath+"/review", servertest.Object{"revision": v.Revision, "agree": true}))
	require.Equal(t, 1, v.Version)
	require.Empty(t, w.DutiesOf("operator"))
	require.EqualValues(t, began.Total, g.played.Load())
}

func TestAReviewRehearsesAgainWhenOtherPostsAreHeld(t *testing.T) {
	t.Parallel()
	g := &gated{gate: make(chan struct{})}
	close(g.gate)
	w := servertest.New(t, func(o *servertest.Config) { o.Rehearser = g })
	w.Defines("xw-simple", library.Template("simple"), false)
	v := servertest.Read[definitions.DefinitionView](t,
		w.As("admin").Do(http.MethodPost, servertest.SimplePath+"/versions", servertest.Object{"revision": 1}))
	once := g.played.Load()

	w.Hires("counsel9", "示例-法九", "XW-01", procedure.StreetCounsel)
	require.Equal(t,
		http.StatusOK,
		w.As("operator").Do(http.MethodPost, servertest.SimplePath+"/review", servertest.Object{
			"revision": v.Revision,
			"agree":    true,
		}).Code,
	)
	require.Equal(t, 2*once, g.played.Load())
}
