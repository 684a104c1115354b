package notices_test

import (
	"html"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// requireOvertaken expects that exactly these notices of a case are not current, each as "code state successors", and
// that every route says so. It returns their notes.
func requireOvertaken(t *testing.T, c *sim.Case, want ...string) (notes string) {
	t.Helper()
	reader := c.W.Auditor
	var open, all record.Page[cases.NoticeView]
	reader.Get("/notices?limit=200&open=true").Into(&open)
	reader.Get("/notices?limit=200").Into(&all)

	var got []string
	for _, n := range c.W.ReadPage(c.Number).Notices {
		var single cases.NoticeView
		reader.Get("/notices/" + n.ID).Into(&single)
		isSame := func(o cases.NoticeView) bool { return o.ID == n.ID }
		for _, other := range []cases.NoticeView{single, slicex.First(all.Items, isSame)} {
			require.Equal(t, n.Notice, other.Notice)
		}
		require.Equal(t, n.Open, slices.ContainsFunc(open.Items, isSame), n.Title)
		if n.State == hook.NoticeCurrent {
			require.Empty(t, n.StateNote, n.Title)
			continue
		}

		line := strings.TrimSpace(n.What + " " + string(n.State))
		for _, successor := range n.Successors {
			reader.Get("/notices/" + successor.ID).Into(&single)
			require.False(t, single.State.IsOver(), "%s leads to %s", n.Title, single.Title)
			line += " " + single.What
		}
		got, notes = append(got, strings.TrimSpace(line)), notes+n.StateNote

		require.False(t, n.State.IsOver() && (n.Open || n.MayObject), n.Title)
		for route, text := range readEverywhere(c, n) {
			require.Contains(t, withoutSpaces(text), withoutSpaces(n.StateNote), route)
			require.Contains(t, text, n.TitleMark(), route)
		}
	}

	assert.Equal(t, want, got)
	return notes
}

// readEverywhere returns, by route, the pages and files that show the text of a notice.
func readEverywhere(c *sim.Case, n cases.NoticeView) map[string]string {
	read := func(by *sim.Client, path string) []byte { return by.Get(path).Must().Body }
	official, stranger := c.W.Auditor.Client, c.W.Stranger("居民")
	paper := "/documents/notice/docx?case=" + c.Number + "&id=" + strings.TrimPrefix(n.ID, c.Number+".")
	texts := map[string]string{
		"print":    html.UnescapeString(string(read(official, "/notices/"+n.ID+"/html"))),
		"Word":     sim.WordText(read(official, "/notices/"+n.ID+"/docx")),
		"document": sim.WordText(read(official, paper)),
	}

	if p, _ := catalog.Find(n.Kind); p.Board != "" {
		texts["board"] = string(read(stranger, "//gs/"+c.Number))
	}
	if catalog.Features()[n.Kind] == catalog.Purchases {
		texts["suppliers"] = string(read(stranger, "//gys/cg/"+c.Number))
	}
	return texts
}

func withoutSpaces(text string) string { return strings.Join(strings.Fields(text), "") }
