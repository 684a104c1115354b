// Package need skips a test that lacks something: a program, a file that make fetches, or time.
//
// With only Go installed, go test skips such a test and says how to get what it lacks. The targets of make provide
// what their tests need, and set [EnvRequire] so that a skip cannot hide a test.
package need

import (
	"os"
	"os/exec"
	"testing"
)

// EnvRequire turns what is missing from a skip into a failure when it is "1".
const EnvRequire = "GONGZHI_TEST_REQUIRE"

// Missing ends a test that lacks something. The message says what that is, and how to get it.
func Missing(tb testing.TB, message string) {
	tb.Helper()
	if os.Getenv(EnvRequire) == "1" {
		tb.Fatal(message)
	} else {
		tb.Skip(message)
	}
}

// Program ends the test unless a program is in the path. The command installs it.
func Program(tb testing.TB, name, command string) {
	tb.Helper()
	if _, err := exec.LookPath(name); err != nil {
		Missing(tb, name+" is missing: install it with: "+command)
	}
}

// Time marks a slow test, which -short leaves out. Call it in the test's own function: tools/scripts/test-slow finds it
// there, and runs the test for make test-all. Tests on PostgreSQL need no mark, and have a step of their own.
func Time(tb testing.TB) {
	tb.Helper()
	if testing.Short() {
		tb.Skip("-short leaves out this slow test")
	}
}
