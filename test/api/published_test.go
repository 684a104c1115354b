package api

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access/policy"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/server"
	"gongzhi/test/filetest"
)

var (
	// staffRoutes need no session, but serve only staff and connected systems.
	staffRoutes = regexp.MustCompile(`^/(session|sso|workplace|founding|demo/(accounts|session)|openapi\.json)(/|$)`)
	// staffPages are the server's pages that the identity provider and 企业微信 call.
	staffPages = []string{"sso", "workplace"}
	// staffEntries are the console's entry pages for staff. Any other is served at its name.
	staffEntries = []string{"index", "task", "reference"}

	sampleRule = regexp.MustCompile(`(?m)^\s*~(\S+) (\w+);?$`)
	// sampleDefault finds the default of the map of paths, which stands first in it.
	sampleDefault = regexp.MustCompile(`map (?:\$request_uri|\{uri\}) .*\{\s+default (\w+)`)
	handbookPath  = regexp.MustCompile("`(/[^`]*)`")
)

// TestPublishedPaths holds the paths that the proxy samples and the handbook open to the Internet against the program:
// all that residents, suppliers and experts need is among them, and nothing of staff.
func TestPublishedPaths(t *testing.T) {
	t.Parallel()
	public := audiences(t, newWorld(t).App.Server)

	for source, publishes := range map[string]func(string) bool{
		"nginx.conf":           samplePublishes(t, "nginx.conf", "", "0"),
		"nginx-base-path.conf": samplePublishes(t, "nginx-base-path.conf", "/apps/gongzhi", "0"),
		"Caddyfile":            samplePublishes(t, "Caddyfile", "", "public"),
		"the handbook":         handbookPublishes(t),
	} {
		for path, isPublic := range public {
			if isPublic {
				assert.True(t, publishes(path), "%s does not publish %s, which is public", source, path)
			} else {
				assert.False(t, publishes(path), "%s publishes %s, which is for staff", source, path)
			}
		}
	}
}

// audiences returns a path for each route and page of the program, and whether the public needs it.
func audiences(t *testing.T, s *server.Server) map[string]bool {
	t.Helper()
	public := map[string]bool{"/assets/bs-B1x2.js": true, "/favicon.svg": true}
	for _, path := range []string{
		"/login", "/handbook", "/assets/handbook/install-B1x2.js", "/api/docs", "/healthz", "/readyz",
	} {
		public[path] = false
	}

	for _, r := range s.Routes() {
		path := urlpath.API + pathParameter.ReplaceAllString(r.Path, "XW-ZR-2026-014.n1")
		isPublic := r.Policy.Who == policy.Public && !staffRoutes.MatchString(r.Path)
		if other, shared := public[path]; shared {
			require.Equal(t, other, isPublic, "%s has a method for the public and one for staff", path)
		}
		public[path] = isPublic
	}

	for _, m := range s.Modules {
		for _, page := range m.Pages {
			isPublic := !slices.Contains(staffPages, page.Name)
			public[page.Prefix] = isPublic
			public[strings.TrimSuffix(page.Prefix, "/")+"/below"] = isPublic
		}
	}

	entries, err := filepath.Glob("../../web/*.html")
	require.NoError(t, err)
	require.NotEmpty(t, entries)
	for _, entry := range entries {
		name := strings.TrimSuffix(filepath.Base(entry), ".html")
		public["/"+name] = !slices.Contains(staffEntries, name)
		public["/"+name+"/below"] = false // the console answers there
	}

	return public
}

// samplePublishes reads the map of a sample, in which the first matching rule decides, and the default if none
// matches. published is the value of a published path.
func samplePublishes(t *testing.T, file, base, published string) func(string) bool {
	t.Helper()
	sample := string(filetest.Read(t, "../../deploy/proxy/"+file))
	var patterns []*regexp.Regexp
	var values []string
	for _, rule := range sampleRule.FindAllStringSubmatch(sample, -1) {
		patterns = append(patterns, regexp.MustCompile(rule[1]))
		values = append(values, rule[2])
	}

	otherwise := sampleDefault.FindStringSubmatch(sample)
	require.NotNil(t, otherwise, "the map of paths in %s does not begin with its default", file)
	patterns = append(patterns, regexp.MustCompile(""))
	values = append(values, otherwise[1])

	return func(path string) bool {
		first := slices.IndexFunc(patterns, func(p *regexp.Regexp) bool { return p.MatchString(base + path) })
		return values[first] == published
	}
}

// handbookPublishes reads the handbook's table, in which * stands for any rest of a path, and 文件名 for one segment.
func handbookPublishes(t *testing.T) func(string) bool {
	t.Helper()
	_, table, found := strings.Cut(string(filetest.Read(t, "../../docs/handbook/gateway.md")), "| 公开的路径 |")
	require.True(t, found)
	table, _, _ = strings.Cut(table, "\n\n")

	wildcards := strings.NewReplacer(`\*`, ".*", "文件名", "[^/]+")
	var paths []string
	for _, path := range handbookPath.FindAllStringSubmatch(table, -1) {
		paths = append(paths, wildcards.Replace(regexp.QuoteMeta(path[1])))
	}
	return regexp.MustCompile("^(" + strings.Join(paths, "|") + ")$").MatchString
}
