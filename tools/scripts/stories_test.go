package scripts

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestStoriesRerunAfterAnEdit edits a small project step by step. As in the product, every folder of stories links all procedures.
func TestStoriesRerunAfterAnEdit(t *testing.T) {
	script, err := os.ReadFile("stories")
	if err != nil {
		t.Fatal(err)
	}
	project := t.TempDir()
	const story = "package story\nimport _ \"example/workflows\"\n"
	for name, text := range map[string]string{
		"stories":                          string(script),
		"go.mod":                           "module example\ngo 1.24\n",
		"procedure/purchase/stages.go":     "package purchase\n",
		"workflows/catalog.go":             "package workflows\nimport _ \"example/procedure/purchase\"\n",
		"workflows/consent.go":             "package workflows\nimport _ \"embed\"\n//go:embed notice.txt\nvar notice string\n",
		"workflows/notice.txt":             "",
		"test/sim/story_test.go":           story,
		"test/sim/polls/story_test.go":     story,
		"test/sim/purchases/story_test.go": story,
	} {
		appendTo(t, filepath.Join(project, name), text)
	}

	for _, step := range []struct {
		name, edit, mode string
		fails            bool
		want             string
	}{
		{name: "a fresh checkout", mode: "own", want: "sim polls purchases"},
		{name: "nothing was left out", mode: "any"},
		{name: "one procedure", edit: "procedure/purchase/stages.go", mode: "own", want: "sim purchases"},
		{name: "the folder that was left out", mode: "any", fails: true, want: "polls"},
		{name: "the folder that failed", mode: "own", want: "polls"},
		{name: "one workflow", edit: "workflows/consent.go", mode: "own", want: "sim polls"},
		{name: "shared code", edit: "workflows/catalog.go", mode: "own", want: "sim polls purchases"},
		{name: "an embedded file", edit: "workflows/notice.txt", mode: "own", want: "sim polls purchases"},
		{name: "a story", edit: "test/sim/polls/story_test.go", mode: "own", want: "polls"},
		{name: "a story's data", edit: "test/sim/polls/testdata/a roll.csv", mode: "own", want: "polls"},
		{name: "a document", edit: "README.md", mode: "any"},
	} {
		if step.edit != "" {
			appendTo(t, filepath.Join(project, step.edit), "// An edit.\n")
		}
		if got := foldersRun(t, project, step.mode, step.fails); got != step.want {
			t.Fatalf("%s: ran %q, want %q", step.name, got, step.want)
		}
	}
}

// foldersRun runs the script with a command that passes or fails, and returns the names of the folders that the command got.
func foldersRun(t *testing.T, project, mode string, fails bool) string {
	t.Helper()
	command := exec.Command("bash", "stories", mode, "sh", "-c", `printf 'ran %s\n' "$@" && [ -z "$FAILS" ]`, "sh")
	command.Dir = project
	if fails {
		command.Env = append(command.Environ(), "FAILS=1")
	}
	out, err := command.CombinedOutput()
	if (err != nil) != fails {
		t.Fatalf("the script ended with %v:\n%s", err, out)
	}
	var names []string
	for _, line := range regexp.MustCompile(`(?m)^ran .*`).FindAllString(string(out), -1) {
		names = append(names, filepath.Base(line))
	}
	return strings.Join(names, " ")
}

// appendTo adds text to a file, which need not exist.
func appendTo(t *testing.T, path, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	before, err := os.ReadFile(path)
	if err != nil && !os.IsNotExist(err) {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, append(before, text...), 0o600); err != nil {
		t.Fatal(err)
	}
}
