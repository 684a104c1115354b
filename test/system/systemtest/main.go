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
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"testing"
)

// beside is how many tests of a package run side by side unless -parallel is given, whatever the machine has: most of
// their time they wait for a program.
const beside = 4

// Main is the TestMain of a package of system tests. With -short it runs only the quick tests, and with -slow only
// the others. Only the package system may name quick tests, since make test runs no other.
func Main(m *testing.M, quick ...func(*testing.T)) {
	flag.StringVar(&programFolder, "programs", "",
		"the folder of the programs under test (default: each is built into a temporary one when a test needs it)")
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

// replaceDefault sets a flag of go test, unless the command line gives it.
func replaceDefault(name, value string) {
	isGiven := false
	flag.Visit(func(f *flag.Flag) { isGiven = isGiven || f.Name == name })
	if !isGiven {
		_ = flag.Set(name, value) // these flags take any number or text
	}
}

// patternOf returns a pattern for -run or -skip that matches exactly these tests, or none if there are none.
func patternOf(tests []func(*testing.T)) string {
	var names []string
	for _, test := range tests {
		qualified := runtime.FuncForPC(reflect.ValueOf(test).Pointer()).Name()
		names = append(names, qualified[strings.LastIndex(qualified, ".")+1:])
	}
	return "^(" + strings.Join(names, "|") + ")$"
}

// run runs the tests. Unless -programs names a folder, it provides a temporary one for the programs that they build.
func run(m *testing.M) int {
	if programFolder != "" {
		return m.Run()
	}

	folder, err := os.MkdirTemp("", "gongzhi-programs-")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.RemoveAll(folder)

	programFolder = folder
	builds = buildsInto(folder)
	return m.Run()
}
