package system

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/system/systemtest"
)

// testStreamReachesThoseWhoMaySee: what one person does arrives at another's screen, and never at a foreign unit's.
func testStreamReachesThoseWhoMaySee(t *testing.T, w *systemtest.Town) {
	office := systemtest.Listen(t, w.As(t, "office.qian"), "")
	owner := systemtest.Listen(t, w.As(t, "tjj.sun"), "")
	foreign := systemtest.Listen(t, w.As(t, "swj.zhou"), "")
	street := systemtest.Listen(t, w.As(t, "jd02.wei"), "")

	first := w.File(t, "tjj.sun", "admission", systemtest.Application("只有一个街道的事", "0101"))
	systemtest.Eventually(t, "the office and the applicant see the filing", systemtest.SettleLimit, func() bool {
		return office.Saw(first) && owner.Saw(first)
	})
	w.Answer(t, "office.qian", first, "formal-review", "accept", "")
	before, _ := owner.Position()

	// The feed is in order: when a later change has arrived, an earlier one that did not come will never come.
	second := w.File(t, "swj.zhou", "admission", systemtest.Application("商务局自己的事", "0201"))
	w.Answer(t, "office.qian", second, "formal-review", "accept", "")
	systemtest.Eventually(
		t,
		"the other department and the other street see theirs",
		systemtest.SettleLimit,
		func() bool {
			return foreign.Saw(second) && street.Saw(second)
		},
	)
	systemtest.Eventually(t, "the office sees both", systemtest.SettleLimit, func() bool { return office.Saw(second) })
	require.False(t, foreign.Saw(first), "a foreign unit's stream got the case of another department")
	require.False(t, street.Saw(first), "a street got the case of another street")
	require.False(t, owner.Saw(second))

	// Who comes back names the last event, and gets what was missed.
	w.Answer(t, "jd01.jin", first, "street-hearing", "agree", "")
	back := systemtest.Listen(t, w.As(t, "tjj.sun"), before)
	systemtest.Eventually(t, "what was missed is sent again", systemtest.SettleLimit,
		func() bool { return back.Saw(first) })

	// Without a session there is no stream; and it ends with the session.
	systemtest.Stranger(w.Base).Expect(t, http.StatusUnauthorized, request{Method: "GET", Path: "/stream"})
}
