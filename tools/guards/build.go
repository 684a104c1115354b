package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

// goPackage is what go list says of a package.
type goPackage struct {
	Dir, Name                          string
	GoFiles, TestGoFiles, XTestGoFiles []string
}

func (p goPackage) hasTests() bool { return len(p.TestGoFiles)+len(p.XTestGoFiles) > 0 }

func listPackages(ctx context.Context, patterns ...string) (packages []goPackage, err error) {
	listed, err := exec.CommandContext(ctx, "go",
		append([]string{"list", "-json=Dir,Name,GoFiles,TestGoFiles,XTestGoFiles"}, patterns...)...).Output()
	if err != nil {
		return nil, fmt.Errorf("list the packages: %w", err)
	}
	for dec := json.NewDecoder(bytes.NewReader(listed)); dec.More(); {
		var p goPackage
		if err := dec.Decode(&p); err != nil {
			return nil, err
		}
		packages = append(packages, p)
	}
	return packages, nil
}

// importedByTests lists the folders of all packages that are linked into the tests in a folder.
func importedByTests(ctx context.Context, dir string) ([]string, error) {
	listed, err := exec.CommandContext(ctx, "go", "list", "-test", "-deps", "-f={{.Dir}}", dir).Output()
	if err != nil {
		return nil, fmt.Errorf("list the imports of %s: %w", dir, err)
	}
	return strings.Split(string(listed), "\n"), nil
}

// builder compiles test programs that have all faults behind their switches, so that each is compiled only once.
type builder struct {
	work    string // a temporary folder
	overlay string // the file for the go command's -overlay
}

// newBuilder numbers the faults, and writes the changed files into the folder work.
func newBuilder(work string, faults []fault) (*builder, error) {
	byFile := map[string][]fault{}
	for i := range faults {
		faults[i].n = i + 1
		byFile[faults[i].path] = append(byFile[faults[i].path], faults[i])
	}

	texts := map[string][]byte{}
	for path, faults := range byFile {
		s, err := parse(path)
		if err != nil {
			return nil, err
		}
		texts[path] = plant(s.text, faults)
		texts[filepath.Join(filepath.Dir(path),
			"fault_switches.go")] = []byte("package " + s.file.Name.Name + "\n" + switches)
	}

	replace := map[string]string{}
	for path, text := range texts {
		replace[path] = filepath.Join(work, strconv.Itoa(len(replace))+".go")
		if err := os.WriteFile(replace[path], text, 0o600); err != nil {
			return nil, err
		}
	}

	raw, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return nil, err
	}
	b := &builder{work: work, overlay: filepath.Join(work, "overlay.json")}
	return b, os.WriteFile(b.overlay, raw, 0o600)
}

// build compiles the tests of the package in a folder, and returns the program.
func (b *builder) build(ctx context.Context, dir string) (string, error) {
	folder, err := os.MkdirTemp(b.work, "tests")
	if err != nil {
		return "", err
	}
	binary := filepath.Join(folder, filepath.Base(dir)+".test")
	output, err := exec.CommandContext(ctx, "go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-overlay", b.overlay,
		"-o", binary, dir).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("build the tests: %w\n%s", err, output)
	}
	return binary, nil
}

// tracedSuite compiles and traces the tests of the package in a folder.
func (b *builder) tracedSuite(ctx context.Context, dir string, args ...string) (*suite, error) {
	binary, err := b.build(ctx, dir)
	if err != nil {
		return nil, err
	}
	s := &suite{binary: binary, dir: dir, args: args}
	return s, s.trace(ctx)
}
