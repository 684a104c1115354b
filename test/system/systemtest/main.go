// Package systemtest is the harness of the end-to-end tests. It starts the real programs as processes with their own
// folders and ports, drives them through their API and command line, and kills and restarts them.
//
// The tests are divided into packages by subject, so that each ends well within the default timeout of go test.
//
// A drill that is slow, or needs root or another maker's program, has the build tag drill and runs only in make drill.
// The others are the quick drills, which also run in make test-all.
package systemtest

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"testing"
)

// Binaries is the folder of the programs under test.
var Binaries string

// beside is how many of these tests run side by side, whatever the machine has: most of their time they
// wait for a program.
const beside = 4

// Main is the TestMain of a package of system tests. With -short it runs only the quick tests, and with -slow only
// the others.
func Main(m *testing.M, quick ...func(*testing.T)) {
	flag.StringVar(&Binaries, "programs", "",
		"the folder of the programs under test (default: they are built into a temporary one)")
	onlySlow := flag.Bool("slow", false, "run only the tests that -short leaves out")
	flag.Parse()

	replaceDefault("test.parallel", strconv.Itoa(beside))
	if testing.Short() {
		replaceDefault("test.run", patternOf(quick))
	}
	if *onlySlow {
		replaceDefault("test.skip", patternOf(quick))
	}
	os.Exit(run(m))
}

// replaceDefault sets a flag of go test, unless the command line has changed it.
func replaceDefault(name, value string) {
	if f := flag.Lookup(name); f.Value.String() == f.DefValue {
		_ = f.Value.Set(value) // these flags take any number or text
	}
}

// patternOf returns a pattern for -run or -skip that matches exactly these tests.
func patternOf(tests []func(*testing.T)) string {
	var names []string
	for _, test := range tests {
		qualified := runtime.FuncForPC(reflect.ValueOf(test).Pointer()).Name()
		names = append(names, qualified[strings.LastIndex(qualified, ".")+1:])
	}
	return "^(" + strings.Join(names, "|") + ")$"
}

// run runs the tests. Unless -programs names them, it first builds the programs into a temporary folder.
func run(m *testing.M) int {
	if Binaries != "" {
		return m.Run()
	}

	var err error
	Binaries, err = os.MkdirTemp("", "gongzhi-programs-")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.RemoveAll(Binaries)

	build := exec.Command("go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", Binaries, "./cmd/gongzhi",
		"./cmd/gongzhi-server", "./cmd/gongzhi-worker", "./test/system/cmd/engine", "./test/system/cmd/linked")
	build.Dir = Checkout
	if out, err := build.CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "build: %v\n%s", err, out)
		return 1
	}

	return m.Run()
}
