package systems_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/server/servertest"
)

func TestAReferenceComparesValues(t *testing.T) {
	t.Parallel()
	w := withHotline(t, "")
	_, c := issue(w, 1)
	filing := func(form string) string { return `{"kind":"admission","reference":"RX-1","form":` + form + `}` }
	const first = `{ "title": "摸底", "need": "一\n二" }`
	filed := servertest.Read[cases.FilingResult](t, c.Do(post, "/cases", filing(first)))
	for _, again := range []string{
		`{"need":"一\n二","title":"摸底"}`,
		"{\r\n" + `"title":"\u6478\u5e95","need":"一\r\n二"}`,
	} {
		require.Equal(t, filed.Number,
			servertest.Read[cases.FilingResult](t, c.Do(post, "/cases", filing(again))).Number, again)
	}
	pasted := `{"kind":"admission","reference":"RX-1\u200b","form":{"title":"\u202d摸底\u202c ","need":"一\u000b二"}}`
	require.Equal(t, filed.Number, servertest.Read[cases.FilingResult](t, c.Do(post, "/cases", pasted)).Number)
	other := filing(`{"title":"摸底","need":"一 二"}`)
	servertest.RefusedWith(t, c.Do(post, "/cases", other), 409, "reference.used")

	// Released versions stored the digest of the form's bytes.
	w.Exec("UPDATE commands SET request = ? WHERE id = ?",
		idempotency.Digest("admission", []byte(first), []string(nil)), filed.Command)
	require.Equal(t, filed.Number, servertest.Read[cases.FilingResult](t, c.Do(post, "/cases", filing(first))).Number)
	servertest.RefusedWith(t, c.Do(post, "/cases", other), 409, "reference.used")
}
