// Package system holds the end-to-end tests. The real programs are built once, started as processes with their own folders and
// ports, driven through their API and command line, killed and restarted.
package system

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"testing"
)

// binaries is the folder of the programs under test.
var binaries string

// beside is how many of these tests run side by side, whatever the machine has: most of their time they wait for a program.
const beside = 4

func TestMain(m *testing.M) {
	flag.StringVar(&binaries, "programs", "", "the folder of the programs under test (default: they are built into a temporary one)")
	flag.Parse()
	if chosen := flag.Lookup("test.parallel").Value; chosen.String() == strconv.Itoa(runtime.GOMAXPROCS(0)) {
		_ = chosen.Set(strconv.Itoa(beside)) // a number cannot fail
	}
	os.Exit(run(m))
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
	build := exec.Command("go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", binaries,
		"./cmd/gongzhi", "./cmd/gongzhi-server", "./cmd/gongzhi-worker", "./test/system/cmd/engine", "./test/system/cmd/linked")
	build.Dir = filepath.Join("..", "..")
	if out, err := build.CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "build: %v\n%s", err, out)
		return 1
	}
	return m.Run()
}
