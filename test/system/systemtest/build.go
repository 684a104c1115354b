package systemtest

import (
	"fmt"
	"os"
	"os/exec"
	"path"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// sources are the packages of the programs under test.
var sources = []string{
	"./cmd/gongzhi",
	"./cmd/gongzhi-server",
	"./cmd/gongzhi-worker",
	"./test/system/cmd/engine",
	"./test/system/cmd/linked",
}

var (
	// programFolder is the folder of the programs under test.
	programFolder string
	// builds has, by the name of each program, a function that builds it once. It is nil if the programs were given.
	builds map[string]func() error
)

func buildsInto(folder string) map[string]func() error {
	all := map[string]func() error{}
	for _, source := range sources {
		all[path.Base(source)] = sync.OnceValue(func() error {
			build := exec.Command("go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", folder, source)
			build.Dir = Checkout
			if out, err := build.CombinedOutput(); err != nil {
				return fmt.Errorf("build %s: %w\n%s", source, err, out)
			}
			return statSources(source)
		})
	}
	return all
}

// statSources calls os.Stat on the Go files and embedded files of a program. go test reuses a result only while the
// files that the test has looked at are unchanged. Without this, a package of tests that imports no workflow would
// keep its cached result after a workflow has changed.
func statSources(source string) error {
	const format = `{{if and .Module .Module.Main}}` +
		`{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{range .EmbedFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{end}}`
	list := exec.Command("go", "list", "-buildvcs=false", "-deps", "-f", format, source)
	list.Dir = Checkout
	out, err := list.Output()
	if err != nil {
		return fmt.Errorf("list the files of %s: %w", source, err)
	}

	for line := range strings.Lines(string(out)) {
		if _, err := os.Stat(strings.TrimSuffix(line, "\n")); err != nil {
			return err
		}
	}
	return nil
}

// provide builds a program under test, unless it was given or has been built.
func provide(name string) error {
	if build := builds[name]; build != nil {
		return build()
	}
	return nil
}

// FolderWith returns the folder of the programs under test, after it has built those of these names if necessary.
func FolderWith(t *testing.T, names ...string) string {
	t.Helper()
	for _, name := range names {
		require.NoError(t, provide(name))
	}
	return programFolder
}

// UsePrograms takes the programs from another folder until restore is called. No other test may run meanwhile.
func UsePrograms(folder string) (restore func()) {
	formerFolder, formerBuilds := programFolder, builds
	programFolder, builds = folder, nil
	return func() { programFolder, builds = formerFolder, formerBuilds }
}
