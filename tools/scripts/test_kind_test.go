package scripts_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// chooseTests returns the arguments that test-kind gives to its command.
func chooseTests(kind string) (string, error) {
	cmd := exec.Command("tools/scripts/test-kind", kind, "echo")
	cmd.Dir = "../.."
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func TestEveryKindHasOnePackageAndOneFamily(t *testing.T) {
	tables, _ := filepath.Glob("../../internal/procedure/catalog/testdata/fields/*.md")
	if len(tables) == 0 {
		t.Fatal("no kinds")
	}
	for _, table := range tables {
		kind := strings.TrimSuffix(filepath.Base(table), ".md")
		if out, err := chooseTests(kind); err != nil || strings.Count(out, "\n") != 3 {
			t.Errorf("%s: %v\n%s", kind, err, out)
		}
	}
}

func TestAKindIsTestedWithItsFamily(t *testing.T) {
	out, err := chooseTests("recall")
	if err != nil || !strings.HasPrefix(out, "./internal/elections/...\n./workflows/elections -kind=recall\n") {
		t.Errorf("%v\n%s", err, out)
	}
}

// A failed step must stop the script before it records, since a wrong history would stay.
func TestAcceptRecordsOnlyAfterTheScriptsHavePassed(t *testing.T) {
	for command, records := range map[string]bool{
		`echo "$@"`: true,
		`echo "$@"; case "$*" in *-kind=recall*) exit 1; esac`: false,
	} {
		cmd := exec.Command("tools/scripts/accept-kind", "recall", "sh", "-c", command, "go")
		cmd.Dir = "../.."
		out, err := cmd.CombinedOutput()

		hasRecorded := strings.Contains(string(out), "^TestRecord$ ./workflows/elections")
		if hasRecorded != records || (err == nil) != records {
			t.Errorf("%s: %v\n%s", command, err, out)
		}
	}
}

func TestAnUnknownKindFails(t *testing.T) {
	out, err := chooseTests("conventoin")
	if err == nil || !strings.Contains(out, "\nconvention\n") {
		t.Errorf("%v\n%s", err, out)
	}
}
