package caseapi_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

func TestNoticesShowNoIdentityNumber(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Displays()
	const id = servertest.DisplayCase + ".n4"

	w.Record(servertest.DisplayCase, procedure.NoticePosted, procedure.Posted{
		Notice:     id,
		Title:      "11010519491231002X的公示",
		Text:       "丁一，110105 19491231 002x",
		From:       w.Now,
		Until:      "2026-09-28",
		Objections: "2026-09-28",
	})
	for _, path := range []string{"/notices", "/notices/" + id, "/notices/" + id + "/html"} {
		body := w.As("director").Do(http.MethodGet, path, nil).Body.String()
		require.Contains(t, body, "110105********002X", path)
		require.NotContains(t, body, "19491231", path)
	}
}
