// Package docs_test checks the docs against the source: what they name must exist, what they quote must match, and the
// Go program in packages.md must run.
package docs_test

import (
	"encoding/json"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// project is what the docs may name: files and folders by their path from the root, with the text of sources, and the
// routes of the API.
type project struct {
	files  map[string]string
	names  map[string]bool // from goNames; set by the tests that check pages
	routes []string        // GET /cases/{}
}

func read(t *testing.T) project {
	t.Helper()
	built := []string{".git", "web/node_modules", "web/dist", "web/test-results", "bin", "data"}
	p := project{files: map[string]string{}}

	root := os.DirFS("..")
	require.NoError(t, fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && slices.Contains(built, name) {
			return fs.SkipDir
		}
		p.files[name] = ""
		if err == nil && !d.IsDir() &&
			slices.Contains([]string{
				"", ".go", ".md", ".yml", ".yaml", ".json", ".ts", ".tsx", ".html", ".mk",
			}, path.Ext(name)) {
			var text []byte
			text, err = fs.ReadFile(root, name)
			p.files[name] = string(text)
		}
		return err
	}))

	raw, err := os.ReadFile("../web/src/api/openapi.json")
	require.NoError(t, err)
	var api struct{ Paths map[string]map[string]any }
	require.NoError(t, json.Unmarshal(raw, &api))

	for route, methods := range api.Paths {
		for method := range methods {
			p.routes = append(p.routes, strings.ToUpper(method)+" "+bare(route))
		}
	}

	return p
}

// sources joins the Go files below a folder.
func (p project) sources(folder string) string {
	var all strings.Builder
	for file, text := range p.files {
		if strings.HasPrefix(file, folder) && path.Ext(file) == ".go" && !strings.Contains(file, "/testdata/") {
			all.WriteString(text + "\n")
		}
	}
	return all.String()
}

var (
	block   = regexp.MustCompile("(?ms)^ *```.*?^ *```$")
	snippet = regexp.MustCompile("`([^`\n]+)`")
	link    = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	indent  = regexp.MustCompile(`(?m)^ +`)
)

// wrong lists what a page names and the project does not have.
func (p project) wrong(page, text string) (wrong []string) {
	blocks := strings.ReplaceAll(strings.Join(block.FindAllString(text, -1), "\n"), "\\\n", "")
	prose := block.ReplaceAllString(text, "")
	code := indent.ReplaceAllString(blocks, "")

	for _, m := range link.FindAllStringSubmatch(snippet.ReplaceAllString(prose, ""), -1) {
		if !p.leads(page, m[1]) {
			wrong = append(wrong, m[1])
		}
	}

	for _, m := range snippet.FindAllStringSubmatch(prose, -1) {
		code += "\n" + m[1]
		if !p.holds(m[1], true) || !p.declares(m[1]) {
			wrong = append(wrong, m[1])
		}
	}

	for _, word := range strings.Fields(blocks) {
		if !p.holds(word, false) {
			wrong = append(wrong, word)
		}
	}

	for _, line := range strings.Split(code, "\n") {
		line, _, _ = strings.Cut(line, " #")
		if !p.makes(line) || !p.sets(line) || !p.runs(line) || !p.measures(line) || !p.serves(line) || !p.tests(line) {
			wrong = append(wrong, line)
		}
	}

	return append(wrong, p.misquoted(text)...)
}

var (
	heading = regexp.MustCompile(`(?m)^#+ (.+)$`)
	mark    = regexp.MustCompile(`[^\p{L}\p{N}_ -]`)
)

// leads tells whether a link of a page ends at a file, and at a heading in it. The network is not asked.
func (p project) leads(page, to string) bool {
	if strings.Contains(to, "://") {
		return true
	}
	file, anchor, _ := strings.Cut(to, "#")
	if file == "" {
		file = path.Base(page)
	}
	text, there := p.files[path.Join(path.Dir(page), file)]
	return there &&
		(anchor == "" || slices.ContainsFunc(heading.FindAllStringSubmatch(text, -1), func(m []string) bool {
			return strings.ReplaceAll(mark.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-") == anchor
		}))
}

var (
	blank = regexp.MustCompile(`<[^>]*>|\{[^}]*\}`)
	place = regexp.MustCompile(`^[\w.*-]+(/[\w.*-]+)*$`)
	named = regexp.MustCompile(`\.(go|md|json|ya?ml|tsx?|html|sql)$`)
)

// holds tells whether a word that looks like a path is one. In a sentence the end of a path is enough.
func (p project) holds(word string, short bool) bool {
	word = strings.TrimSuffix(strings.TrimSuffix(strings.TrimPrefix(word, "./"), "/..."), "/")
	pattern := blank.ReplaceAllString(word, "*")
	top, _, deep := strings.Cut(pattern, "/")
	_, whole := p.files[top]
	whole = whole && deep
	if !place.MatchString(pattern) || (!whole && !(short && named.MatchString(pattern))) {
		return true
	}

	for file := range p.files {
		parts := strings.Split(file, "/")
		from := len(parts) - strings.Count(pattern, "/") - 1
		if from < 0 || (whole && from > 0) {
			continue
		}
		if ok, _ := path.Match(pattern, strings.Join(parts[from:], "/")); ok {
			return true
		}
	}

	return false
}

var making = regexp.MustCompile(`^make ([a-z][a-z -]*)`)

// makefiles joins the Makefile and the files that it includes.
func (p project) makefiles() string {
	all := p.files["Makefile"]
	for file, text := range p.files {
		if path.Ext(file) == ".mk" {
			all += text
		}
	}
	return all
}

// makes tells whether the makefiles have the targets of a line.
func (p project) makes(line string) bool {
	m := making.FindStringSubmatch(line)
	return m == nil || !slices.ContainsFunc(strings.Fields(m[1]), func(target string) bool {
		return !regexp.MustCompile(`(?m)^([a-z-]+ )*` + target + `[ :]`).MatchString(p.makefiles())
	})
}

var setting = regexp.MustCompile(`GONGZHI_[A-Z_]*[A-Z]`)

// sets tells whether the programs, or Compose, know the settings of a line. Each may also be given as NAME_FILE.
func (p project) sets(line string) bool {
	known := setting.FindAllString(
		p.files["internal/app/installation/config/config.go"]+p.files["cmd/internal/program/settings.go"]+
			p.files["docker-compose.yml"]+p.files["cmd/internal/caseclient/client.go"],
		-1,
	)
	return !slices.ContainsFunc(setting.FindAllString(line, -1), func(s string) bool {
		return !slices.Contains(known, s) && !slices.Contains(known, strings.TrimSuffix(s, "_FILE"))
	})
}

var (
	running = regexp.MustCompile(
		`(?:^|=|&& |-- |exec (?:-T )?server )(?:[\w./]*/)?(?:gongzhi|gongzhi-server)((?: [^\s<|&]+)+)`,
	)
	lower = regexp.MustCompile(`^[a-z]+(-[a-z]+)*$`)
)

// commandName matches the source up to the name of a command: its field Use, or the first text that storyCommand gets.
const commandName = `(Use: +|storyCommand\([^")]*)"`

var (
	definesFlags = regexp.MustCompile(`\) add\w+Flags\(`)
	callsFlags   = regexp.MustCompile(`\.add\w+Flags\(`)
)

// runs tells whether our programs have the commands of a line, and the last of them its flags. A command and its flags
// are made in one function; flags that several commands share, in one called add…Flags.
func (p project) runs(line string) bool {
	m := running.FindStringSubmatch(line)
	if m == nil {
		return true
	}

	makers := strings.Split(p.sources("cmd/"), "\nfunc ")
	of := func(commands ...string) []string {
		return slices.DeleteFunc(slices.Clone(makers), func(f string) bool {
			return slices.ContainsFunc(commands, func(c string) bool {
				return !regexp.MustCompile(commandName + c + `\b`).MatchString(f)
			})
		})
	}

	last, above := []string{""}, ""
	args := strings.Fields(m[1])
	for ; len(args) > 0 && lower.MatchString(args[0]); args = args[1:] {
		choice := regexp.MustCompile(`Use: +"` + above + ` [^"]*\b` + args[0] + `\b`)
		if above != "" && slices.ContainsFunc(last, choice.MatchString) { // an argument that the usage lists
			continue
		}
		last = of(args[0])
		if above != "" && len(of(above, args[0])) > 0 {
			last = of(above, args[0])
		}
		above = args[0]
		if len(last) == 0 {
			return false
		}
	}

	shared := strings.Join(slices.DeleteFunc(slices.Clone(makers), func(f string) bool {
		return !definesFlags.MatchString(f)
	}), "")

	return slices.ContainsFunc(last, func(f string) bool {
		if callsFlags.MatchString(f) {
			f += shared
		}
		return !slices.ContainsFunc(args, func(arg string) bool {
			flag, is := strings.CutPrefix(arg, "--")
			return is && flag != "help" && !strings.Contains(f, `, "`+flag+`", `)
		})
	})
}

var bench = regexp.MustCompile(`go run \./(test/\S+)(.*)`)

// measures tells whether a program below test knows the words of its command line.
func (p project) measures(line string) bool {
	m := bench.FindStringSubmatch(line)
	return m == nil || !slices.ContainsFunc(strings.Fields(m[2]), func(word string) bool {
		word = strings.TrimLeft(word, "-")
		return lower.MatchString(word) && !strings.Contains(p.sources(strings.TrimSuffix(m[1], "/cmd")), `"`+word+`"`)
	})
}

var (
	calling = regexp.MustCompile(`\b(GET|POST|PUT|DELETE) (/[^\s?",]*)`)
	curling = regexp.MustCompile(`\$U(/[^\s?"]*)`)
	method  = regexp.MustCompile(`-X ([A-Z]+)`)
)

func bare(route string) string {
	return regexp.MustCompile(`\{[^}]*\}`).ReplaceAllString(strings.TrimPrefix(route, "/api/v1"), "{}")
}

// serves tells whether the API has the routes of a line. Examples fill parameters in.
func (p project) serves(line string) bool {
	calls := calling.FindAllStringSubmatch(line, -1)
	for _, m := range curling.FindAllStringSubmatch(line, -1) {
		how := "GET"
		if x := method.FindStringSubmatch(line); x != nil {
			how = x[1]
		}
		calls = append(calls, []string{"", how, m[1]})
	}
	return !slices.ContainsFunc(calls, func(call []string) bool {
		given := strings.Split(call[1]+" "+bare(call[2]), "/")
		return !slices.ContainsFunc(p.routes, func(route string) bool {
			return slices.EqualFunc(strings.Split(route, "/"), given, func(a, b string) bool {
				return a == b || a == "{}"
			})
		})
	})
}

var test = regexp.MustCompile(`\bTest[A-Z]\w+`)

// tests tells whether there are the tests that a line names.
func (p project) tests(line string) bool {
	return !slices.ContainsFunc(test.FindAllString(line, -1), func(name string) bool {
		for declared := range p.names {
			if strings.HasPrefix(declared, name) {
				return false
			}
		}
		return true
	})
}

func TestDocsNameWhatExists(t *testing.T) {
	t.Parallel()
	p := read(t)
	p.names = goNames(t, p.files)
	pages := 0
	for page, text := range p.files {
		switch {
		case page == workedChangesPage:
			assert.Empty(t, p.withWorkedChanges(t).wrong(page, text), page)
		case path.Ext(page) == ".md" && (path.Dir(page) == "." || strings.HasPrefix(page, "docs/")):
			assert.Empty(t, p.wrong(page, text), page)
			pages++
		}
	}
	require.Greater(t, pages, 10)
}

// TestFalseNamesAreFound plants a false name of every kind beside a true one.
func TestFalseNamesAreFound(t *testing.T) {
	t.Parallel()
	p := read(t)
	p.names = goNames(t, p.files)
	for right, wrong := range map[string]string{
		"[x](api.md#errors)":                                "[x](api.md#mistakes)",
		"[x](handbook/backup.md)":                           "[x](handbook/restore.md)",
		"`server/routes.go`":                                "`server/roads.go`",
		"`internal/*/<kind>/form.json`":                     "`internal/*/<kind>/shape.json`",
		"```sh\ndeploy/new-secrets\n```":                    "```sh\ndeploy/old-secrets\n```",
		"`procedure.Stage`":                                 "`procedure.Platform`",
		"`Stage.Writes`":                                    "`Stage.Decide`",
		"`caserun.Case.Decide`":                             "`procedure.Case.Decide`",
		"`AwaitDisplay`":                                    "`AwaitNothing`",
		"`make lint test-web`":                              "`make lint test-wab`",
		"`GONGZHI_LISTEN_FILE`":                             "`GONGZHI_HEAR`",
		"`gongzhi verify case 1 --data x`":                  "`gongzhi verify matter 1 --data x`",
		"`gongzhi user add a.b 张某 --unit x`":                "`gongzhi unit add a.b 张某 --unit x`",
		"```sh\nbin/gongzhi up --demo\n```":                 "```sh\nbin/gongzhi up --yes\n```",
		"`go run ./test/bench -only steps`":                 "`go run ./test/bench -only stairs`",
		"`POST /tasks/{id}/actions`":                        "`PUT /tasks/{id}/actions`",
		"```sh\ncurl -X POST \\\n  $U/cases/1/actions\n```": "```sh\ncurl $U/cases/1/actions\n```",
		"`TestDocsNameWhatExists`":                          "`TestDocsAreNice`",
	} {
		require.Empty(t, p.wrong("docs/x.md", right))
		require.NotEmpty(t, p.wrong("docs/x.md", wrong), wrong)
	}

	p.files["a.go"] = "first()\n\tsecond()\nthird()\n"
	quote := func(lines string) []string { return p.wrong("docs/x.md", "```go\n// a.go\n"+lines+"```") }
	require.Empty(t, quote("first()\nsecond()\n"))
	require.Empty(t, quote("first()\n// ...\nthird()\n"))
	require.NotEmpty(t, quote("first()\nthird()\n"))
	require.NotEmpty(t, quote("third()\n// ...\nfirst()\n"))

	p.files["b.go"] = "fourth()\n"
	require.Empty(t, quote("first()\n\n// b.go\nfourth()\n"))
	require.NotEmpty(t, quote("first()\n\n// b.go\nsecond()\n"))
	require.NotEmpty(t, quote("fourth()\n\n// b.go\nfourth()\n"))
}

// TestEverySettingIsInTheHandbook keeps the page of settings complete.
func TestEverySettingIsInTheHandbook(t *testing.T) {
	t.Parallel()
	p := read(t)
	settings := regexp.MustCompile(`name: +"(GONGZHI_[A-Z_]+)"`).
		FindAllStringSubmatch(p.files["internal/app/installation/config/config.go"], -1)
	require.NotEmpty(t, settings)
	for _, s := range settings {
		require.Contains(t, p.files["docs/handbook/settings.md"], "`"+s[1]+"`")
	}
}

// TestEveryFunctionOfAnIntakeIsDescribed keeps complete the comments to which the guide refers.
func TestEveryFunctionOfAnIntakeIsDescribed(t *testing.T) {
	t.Parallel()
	const file = "internal/procedure/hook/intake.go"
	source, err := os.ReadFile("../" + file)
	require.NoError(t, err)
	described := 0
	for name := range goNames(t, map[string]string{file: string(source)}) {
		if function, is := strings.CutPrefix(name, "hook.Intake."); is {
			assert.True(t, strings.Contains(string(source), "\t// "+function+" "), function)
			described++
		}
	}
	require.NotZero(t, described)
}

var (
	label = regexp.MustCompile(`「([^」]+)」`)
	space = regexp.MustCompile(`\s+`)
)

// TestTheHandbookNamesWhatIsOnTheScreen looks for every 「label」 of the handbook in what people see; … stands
// for what differs.
func TestTheHandbookNamesWhatIsOnTheScreen(t *testing.T) {
	t.Parallel()
	p := read(t)
	var all strings.Builder
	for file, text := range p.files {
		if !strings.Contains(file, "test") && path.Ext(file) != ".md" {
			all.WriteString(space.ReplaceAllString(text, ""))
		}
	}

	screen := all.String()
	missing := func(page string) (missing []string) {
		for _, m := range label.FindAllStringSubmatch(page, -1) {
			for _, part := range strings.Split(space.ReplaceAllString(m[1], ""), "…") {
				if !strings.Contains(screen, part) {
					missing = append(missing, m[1])
				}
			}
		}
		return missing
	}

	for page, text := range p.files {
		if strings.HasPrefix(page, "docs/handbook/") {
			assert.Empty(t, missing(text), page)
		}
	}

	require.Equal(t, []string{"一键办结"}, missing("点「载入 … 年」，不点「一键办结」"))
}
