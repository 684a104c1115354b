package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestGoVetFindsPlanted runs the built program under the go command, as make lint does, on a module with one violation
// of each check, one of go vet's own and some of staticcheck's. The folders have tests, because the go command then
// names the packages differently.
func TestGoVetFindsPlanted(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	lint := filepath.Join(dir, "gongzhilint")
	if out, err := exec.Command("go", "build", "-o", lint, ".").CombinedOutput(); err != nil {
		t.Fatalf("build: %v\n%s", err, out)
	}

	files := map[string]string{
		"go.mod":                    "module gongzhi\n\ngo 1.27\n\nrequire gorm.io/gorm v0.0.0\n\nreplace gorm.io/gorm => ./gorm\n",
		"gorm/go.mod":               "module gorm.io/gorm\n\ngo 1.27\n",
		"gorm/gorm.go":              "package gorm\n\ntype DB struct{}\n\nfunc (*DB) Order(any) {}\n\n// Once is old.\n//\n// Deprecated: use Order.\nfunc Once() {}\n",
		"rules/rules.go":            "package rules\n\nvar Half = 0.5\n",
		"rules/rules_test.go":       "package rules\n\nvar Third = 1.0 / 3\n",
		"rules/black_test.go":       "package rules_test\n\nvar Third = 1.0 / 3\n",
		"internal/store/store.go":   "package store\n\nimport \"gorm.io/gorm\"\n\nfunc By(db *gorm.DB, column string) { db.Order(column) }\n",
		"server/server.go":          "package server\n\nimport (\n\t_ \"gongzhi/internal/store\"\n\t\"time\"\n)\n\nvar Now = time.Now()\n",
		"attic/attic.go":            "package attic\n",
		"calendar/calendar.go":      "package calendar\n\nimport \"fmt\"\n\nfunc Say() { fmt.Printf(\"%d\", \"a word\") }\n",
		"verify/verify.go":          "package verify\n\nimport \"gorm.io/gorm\"\n\nfunc idle() {}\n\nfunc Old() {\n\tgorm.Once()\n\t//lint:ignore SA1019 the control: this one is meant\n\tgorm.Once()\n}\n",
		"internal/notify/notify.go": "package notify\n\nimport _ \"gongzhi/rules\"\n",
	}

	for name, text := range files {
		path := filepath.Join(dir, "module", name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}

	vet := exec.Command("go", "vet", "-vettool="+lint, "./...")
	vet.Dir = filepath.Join(dir, "module")
	vet.Env = append(os.Environ(), "GOFLAGS=-mod=mod", "GOPROXY=off", "GOWORK=off")
	out, err := vet.CombinedOutput()
	if err == nil {
		t.Fatalf("go vet is content:\n%s", out)
	}

	for _, want := range []string{
		"rules/rules.go:3:", "floating-point",
		"internal/store/store.go:5:", "SQL text given to gorm's Order",
		"server must not import gongzhi/internal/store",
		"time.Now reads the wall clock",
		`no import rule covers the folder "attic"`,
		"calendar/calendar.go:5:", "fmt.Printf format %d has arg",
		"verify/verify.go:5:6: U1000: func idle is unused",
		"verify/verify.go:8:2: SA1019: gorm.io/gorm.Once is deprecated",
	} {
		if !strings.Contains(string(out), want) {
			t.Errorf("not found: %s", want)
		}
	}

	for _, never := range []string{"_test.go", "internal/notify/notify.go", "verify/verify.go:10:"} {
		if strings.Contains(string(out), never) {
			t.Errorf("false alarm in %s", never)
		}
	}

	if t.Failed() {
		t.Logf("%s", out)
	}
}
