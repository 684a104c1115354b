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
	flag.StringVar(&binaries, "programs", "", "a folder of installed programs, to be tried in place of those of the checkout")
	flag.Parse()
	if chosen := flag.Lookup("test.parallel").Value; chosen.String() == strconv.Itoa(runtime.GOMAXPROCS(0)) {
		_ = chosen.Set(strconv.Itoa(beside)) // a number cannot fail
	}
	os.Exit(run(m))
}

// run builds the programs where make build has them: what is up to date there is not linked again.
func run(m *testing.M) int {
	if binaries != "" {
		return m.Run()
	}
	root, err := filepath.Abs(filepath.Join("..", ".."))
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	binaries = filepath.Join(root, "bin")
	build := exec.Command("go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", binaries+string(filepath.Separator),
		"./cmd/gongzhi", "./cmd/gongzhi-server", "./cmd/gongzhi-worker", "./test/system/cmd/engine", "./test/system/cmd/linked")
	build.Dir = root
	if out, err := build.CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "build: %v\n%s", err, out)
		return 1
	}
	return m.Run()
}
