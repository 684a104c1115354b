// Package system holds the end-to-end tests. The real programs are built once, started as processes with their own
// folders and ports, driven through their API and command line, killed and restarted.
package system

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"testing"
)

// binaries is the folder of the programs under test.
var binaries string

// beside is how many of these tests run side by side, whatever the machine has: most of their time they
// wait for a program.
const beside = 4

// mainStories are the tests that -short runs: the four main procedures, which need only the program gongzhi.
var mainStories = []func(*testing.T){
	TestDemoPlaysTheSample,
	TestVotesOfTheDemonstration,
	TestElectionsOfTheDemonstration,
	TestDemoPlaysAPurchase,
}

func TestMain(m *testing.M) {
	flag.StringVar(&binaries, "programs", "",
		"the folder of the programs under test (default: they are built into a temporary one)")
	onlySlow := flag.Bool("slow", false, "run only the tests that -short leaves out")
	flag.Parse()

	replaceDefault("test.parallel", strconv.Itoa(beside))
	if testing.Short() {
		replaceDefault("test.run", patternOf(mainStories))
	}
	if *onlySlow {
		replaceDefault("test.skip", patternOf(mainStories))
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
	if binaries != "" {
		return m.Run()
	}

	var err error
	binaries, err = os.MkdirTemp("", "gongzhi-programs-")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.RemoveAll(binaries)

	build := exec.Command("go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", binaries, "./cmd/gongzhi",
		"./cmd/gongzhi-server", "./cmd/gongzhi-worker", "./test/system/cmd/engine", "./test/system/cmd/linked")
	build.Dir = filepath.Join("..", "..")
	if out, err := build.CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "build: %v\n%s", err, out)
		return 1
	}

	return m.Run()
}
