package server_test

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestResponsesKeepTheBasePath looks for code that sends a redirect, a page, a cookie or an address to poll without
// rest.SeeOther, rest.WriteHTML or rest.Path.
func TestResponsesKeepTheBasePath(t *testing.T) {
	t.Parallel()
	mistake := regexp.MustCompile(
		`\.Redirect\(|\.Data\([^)]*text/html|Cookie\{[^}]*Path: +"/|(Where|Location)\b[^(\n]*[=:,] +urlpath\.API`,
	)
	for _, line := range []string{
		`g.Redirect(303, "/gys")`,
		`g.Data(200, "text/html", page)`,
		`http.Cookie{Name: n, Path: "/"}`,
		"g.Data(\n\t200,\n\t\"text/html\",\n\tpage,\n)",
		"http.Cookie{\n\tName: n,\n\tPath: \"/\",\n}",
		`Where: urlpath.API + id`,
	} {
		require.Regexp(t, mistake, line)
	}

	project := os.DirFS("..")
	for _, folder := range []string{"server", "internal", "activities"} {
		require.NoError(t, fs.WalkDir(project, folder, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") ||
				name == "server/rest/site.go" {
				return err
			}
			source, err := fs.ReadFile(project, name)
			require.Empty(t, mistake.FindString(string(source)), name)
			return err
		}))
	}
}
