package scripts_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// chooseSlowTests returns the arguments that test-slow gives to its command, in a folder with these files.
func chooseSlowTests(t *testing.T, files map[string]string) (string, error) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	script, err := filepath.Abs("test-slow")
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(script, "echo")
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func TestOnlySlowTestsAreChosen(t *testing.T) {
	out, err := chooseSlowTests(t, map[string]string{
		"family/a_test.go":   "func TestScripts(t *testing.T) {}\n",
		"mixed/a_test.go":    "func TestQuick(t *testing.T) {}\nfunc TestLong(t *testing.T) {\n\tneed.Time(t)\n}\n",
		"quick/a_test.go":    "func TestQuick(t *testing.T) {}\n",
		"test/sim/a_test.go": "func TestInAnotherStep(t *testing.T) {\n\tneed.Time(t)\n}\n",
	})
	if err != nil || out != "-run ^TestScripts$/^Slow$|^TestLong$ ./family ./mixed\n" {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestAMarkOutsideATestFails(t *testing.T) {
	out, err := chooseSlowTests(t, map[string]string{
		"a/a_test.go": "func TestLong(t *testing.T) { play(t) }\nfunc play(t *testing.T) {\n\tneed.Time(t)\n}\n",
	})
	if err == nil || out != "./a/a_test.go:3: call need.Time in the test itself\n" {
		t.Errorf("%v\n%s", err, out)
	}
}
