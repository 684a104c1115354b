package elections_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electionstest"
	"gongzhi/server/elections"
	"gongzhi/server/servertest"
)

// A street enters when the terms of its communities end, all at once or not at all, and finds on the board which
// have to elect soon.
func TestTerms(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, electionstest.With)
	w.Stock()
	terms := func(login, query string) []elections.TermView {
		return servertest.Read[elections.TermList](t, w.As(login).Do(http.MethodGet, "/terms"+query, nil)).Items
	}
	enter := func(login, items string) *httptest.ResponseRecorder {
		return w.As(login).Do(http.MethodPut, "/terms", `{"items":[`+items+`]}`)
	}
	mine := terms("street", "")
	require.Len(t, mine, 1)
	require.Equal(t, elections.TermView{Community: "0101", Name: "槐荫社区", Street: "梧桐里街道办事处", May: true}, mine[0])
	require.False(t, terms("director", "")[0].May)
	require.Empty(t, terms("street2", ""), "communities of another street")
	require.Empty(t, terms("street", "?unit=nowhere"))

	servertest.RefusedWith(t, enter("street", `{"community":"0101","ends":"2027-02-30"}`), 422, "term.day")
	servertest.RefusedWith(t,
		enter("street", `{"community":"0101","ends":"2027-03-01"},{"community":"XW-01","ends":"2027-03-01"}`),
		404,
		"term.community",
	)
	servertest.RefusedWith(t, enter("street2", `{"community":"0101","ends":"2027-03-01"}`), 404, "term.community")
	require.Empty(t, terms("street", "")[0].Ends, "all or nothing")

	require.Equal(t, http.StatusNoContent, enter("admin", `{"community":"0101","ends":"2027-03-01"}`).Code)
	now := terms("street", "?unit=XW-01")[0]
	require.Equal(t, "2027-03-01", now.Ends)
	require.True(t, now.Soon)
	require.Equal(t, "示例-陈十", now.EnteredBy)
}
