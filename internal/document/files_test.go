package document_test

import (
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/net/html"

	"gongzhi/test/filetest"
)

// unzip returns the parts of a Word file, and asserts that those in XML are well-formed.
func unzip(t testing.TB, file []byte) map[string]string {
	t.Helper()
	parts := filetest.Unzip(t, file)
	for name, content := range parts {
		for d := xml.NewDecoder(strings.NewReader(content)); !strings.Contains(name, "/media/"); {
			_, err := d.Token()
			if errors.Is(err, io.EOF) {
				break
			}
			require.NoError(t, err, name)
		}
	}
	return parts
}

// shown returns the text of a page without spaces, headers and footers, and asserts that it has only harmless
// elements and attributes.
func shown(t testing.TB, page string) string {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	require.NoError(t, err)

	var text strings.Builder
	for n := range root.Descendants() {
		if n.Type == html.ElementNode {
			require.Contains(t,
				strings.Fields("html head meta title body style div section p h1 h2 span br table colgroup col thead tbody tr td th"),
				n.Data,
			)
			for _, a := range n.Attr {
				require.Contains(t,
					strings.Fields("lang charset class rowspan colspan role aria-label aria-hidden"), a.Key)
			}
		}
		hidden := func(a *html.Node) bool {
			return a.Data == "style" || a.Data == "title" || (len(a.Attr) > 0 && a.Attr[0].Key == "aria-hidden")
		}
		if n.Type == html.TextNode && !slices.ContainsFunc(slices.Collect(n.Ancestors()), hidden) {
			text.WriteString(n.Data)
		}
	}

	return strings.Join(strings.Fields(text.String()), "")
}
