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
		"procedure/purchase/stages.go":     "package purchase\nimport _ \"example/rules\"\n",
		"rules/consent_count.go":           "package rules\n",
		"rules/pack.go":                    "package rules\nimport \"embed\"\n//go:embed data\nvar data embed.FS\n",
		"rules/data/limits/purchase.json":  "",
		"workflows/catalog.go":             "package workflows\nimport _ \"example/procedure/purchase\"\n",
		"workflows/consent.go":             "package workflows\nimport _ \"embed\"\n//go:embed notice.txt\nvar notice string\n",
		"workflows/notice.txt":             "",
		"test/sim/story_test.go":           story,
		"test/sim/polls/story_test.go":     story,
		"test/sim/purchases/story_test.go": story,
	} {
		appendTo(t, filepath.Join(project, name), text)
	}

	for _, step := range []struct{ name, edit, flag, failing, want string }{
		{name: "a fresh checkout", want: "sim polls purchases"},
		{name: "a document", edit: "README.md"},
		{name: "one procedure", edit: "procedure/purchase/stages.go", want: "sim purchases"},
		{name: "one workflow", edit: "workflows/consent.go", want: "sim polls"},
		{name: "one feature's rule", edit: "rules/consent_count.go", want: "sim polls"},
		{name: "one feature's limits", edit: "rules/data/limits/purchase.json", want: "sim purchases"},
		{name: "a shared rule", edit: "rules/pack.go", want: "sim polls purchases"},
		{name: "shared code", edit: "workflows/catalog.go", failing: "polls", want: "sim polls purchases"},
		{name: "the folder that failed", want: "polls"},
		{name: "an embedded file", edit: "workflows/notice.txt", want: "sim polls purchases"},
		{name: "a story", edit: "test/sim/polls/story_test.go", want: "polls"},
		{name: "a story's data", edit: "test/sim/polls/testdata/a roll.csv", want: "polls"},
		{name: "another command", flag: "-race", want: "sim polls purchases"},
	} {
		if step.edit != "" {
			appendTo(t, filepath.Join(project, step.edit), "// An edit.\n")
		}
		if got := foldersRun(t, project, step.flag, step.failing); got != step.want {
			t.Fatalf("%s: ran %q, want %q", step.name, got, step.want)
		}
	}
}

// goTest prints the results of folders as go test does. The one that $FAILING names fails.
const goTest = `
status=0
for folder; do
	if [ "${folder##*/}" = "$FAILING" ]; then
		printf 'FAIL\texample/%s\t1s\n' "${folder#./}"
		status=1
	else
		printf 'ok  \texample/%s\t1s\n' "${folder#./}"
	fi
done
exit $status`

// foldersRun runs the script, and returns the names of the folders that it tested. flag is added to the command, and failing names a
// folder that fails. Both may be empty.
func foldersRun(t *testing.T, project, flag, failing string) string {
	t.Helper()
	command := exec.Command("bash", "stories", "sh", "-c", goTest, flag)
	command.Env = append(os.Environ(), "FAILING="+failing)
	command.Dir = project
	out, err := command.CombinedOutput()
	if (err != nil) != (failing != "") {
		t.Fatalf("the script ended with %v:\n%s", err, out)
	}
	var names []string
	for _, path := range regexp.MustCompile(`example/\S+`).FindAllString(string(out), -1) {
		names = append(names, filepath.Base(path))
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
