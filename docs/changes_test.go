package docs_test

import (
	"fmt"
	"go/format"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const workedChangesPage = "docs/first-changes.md"

// workedChange is a section of that page: the edits of its diff blocks, and the commands of its sh blocks.
type workedChange struct {
	title    string
	edits    []edit
	commands []string
}

// edit changes one place of a file, or creates the file. Each line begins with a space, "+" or "-". A line that is not
// added may end in "…", and then matches any line that begins like it.
type edit struct {
	file  string
	isNew bool
	lines []string
}

var fenced = regexp.MustCompile("(?ms)^```(diff|sh)\n(.*?)\n```$")

// readWorkedChanges returns the sections of the page that have edits.
func readWorkedChanges(t *testing.T) (changes []workedChange) {
	t.Helper()
	page, err := os.ReadFile("../" + workedChangesPage)
	require.NoError(t, err)

	for section := range strings.SplitSeq(string(page), "\n## ") {
		var c workedChange
		c.title, _, _ = strings.Cut(section, "\n")
		for _, m := range fenced.FindAllStringSubmatch(section, -1) {
			lines := strings.Split(m[2], "\n")
			if m[1] == "sh" {
				c.commands = append(c.commands, lines...)
			} else {
				c.edits = append(c.edits, parseEdits(t, lines)...)
			}
		}
		if len(c.edits) > 0 {
			require.NotEmpty(t, c.commands, "%s has no command that checks it", c.title)
			changes = append(changes, c)
		}
	}

	require.Len(t, changes, 3)
	return changes
}

// parseEdits divides a diff block at the lines that name a file: "--- " one to edit, and "+++ " a new one.
func parseEdits(t *testing.T, lines []string) (edits []edit) {
	t.Helper()
	for _, line := range lines {
		if strings.HasPrefix(line, "--- ") || strings.HasPrefix(line, "+++ ") {
			edits = append(edits, edit{file: line[len("--- "):], isNew: line[0] == '+'})
			continue
		}
		require.NotEmpty(t, edits, "a diff block must begin with its file")
		require.Regexp(t, `^[ +-]`, line)
		last := &edits[len(edits)-1]
		last.lines = append(last.lines, line)
	}
	return edits
}

// apply returns the text with the edit made. The lines that it keeps and removes must match exactly one place.
func (e edit) apply(text string) (string, error) {
	old := strings.Split(text, "\n")
	wanted := slices.DeleteFunc(slices.Clone(e.lines), func(line string) bool { return line[0] == '+' })
	var places []int
	for i := 0; i < len(old) && i+len(wanted) <= len(old); i++ {
		if slices.EqualFunc(wanted, old[i:i+len(wanted)], matchesLine) {
			places = append(places, i)
		}
	}

	if len(places) != 1 {
		return "", fmt.Errorf("%s has %d places that match %q", e.file, len(places), wanted)
	}

	edited, rest := slices.Clone(old[:places[0]]), old[places[0]:]
	for _, line := range e.lines {
		switch line[0] {
		case '+':
			edited = append(edited, line[1:])
		case ' ':
			edited = append(edited, rest[0])
			rest = rest[1:]
		case '-':
			rest = rest[1:]
		}
	}

	return strings.Join(append(edited, rest...), "\n"), nil
}

func matchesLine(diffLine, line string) bool {
	start, isShortened := strings.CutSuffix(diffLine[1:], "…")
	return line == start || (isShortened && strings.HasPrefix(line, start))
}

// editedFiles returns the text that each file of the change has afterwards. It writes nothing.
func (c workedChange) editedFiles(t *testing.T) map[string]string {
	t.Helper()
	files := map[string]string{}
	for _, e := range c.edits {
		text, isEdited := files[e.file]
		switch {
		case e.isNew:
			require.NoFileExists(t, "../"+e.file)
		case !isEdited:
			content, err := os.ReadFile("../" + e.file)
			require.NoError(t, err)
			text = string(content)
		}
		text, err := e.apply(text)
		require.NoError(t, err, "mend %s", workedChangesPage)
		files[e.file] = text
	}

	return files
}

// withWorkedChanges returns the project with the files and the Go names that the worked changes add.
func (p project) withWorkedChanges(t *testing.T) project {
	t.Helper()
	p.files, p.names = maps.Clone(p.files), maps.Clone(p.names)
	for _, c := range readWorkedChanges(t) {
		edited := c.editedFiles(t)
		maps.Copy(p.files, edited)
		maps.Copy(p.names, goNames(t, edited))
	}
	return p
}

// TestTheWorkedChangesStillApply compiles nothing. TestDrillWorkedChanges runs the commands.
func TestTheWorkedChangesStillApply(t *testing.T) {
	t.Parallel()
	for _, c := range readWorkedChanges(t) {
		for file, text := range c.editedFiles(t) {
			if path.Ext(file) != ".go" {
				continue
			}
			formatted, err := format.Source([]byte(text))
			require.NoError(t, err, file)
			require.Equal(t, string(formatted), text, "%s is not formatted after its edit", file)
		}
	}
}

func TestAnEditNeedsExactlyOnePlace(t *testing.T) {
	t.Parallel()
	const text = "one\ntwo\nthree\n"
	for lines, want := range map[string]string{
		" one|+new":       "one\nnew\ntwo\nthree\n",
		" o…|-tw…|+other": "one\nother\nthree\n",
		" t…|+new":        "", // two places
		" on|+new":        "",
		" one|-three":     "",
		"+new":            "",
	} {
		got, err := edit{lines: strings.Split(lines, "|")}.apply(text)
		require.Equal(t, want == "", err != nil, lines)
		require.Equal(t, want, got, lines)
	}
}
