// Package imports enforces the direction in which the packages of the product may import each other.
package imports

import (
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/tools/go/analysis"

	"gongzhi/tools/module"
)

// Analyzer reports imports that Table does not allow, and packages that Table does not know.
// Test files are exempt: a test may join what the product keeps apart.
var Analyzer = &analysis.Analyzer{
	Name: "imports",
	Doc:  "reports imports that the dependency rules forbid (tools/imports/table.go)",
	Run:  run,
}

func run(pass *analysis.Pass) (any, error) {
	folder, ours := module.Rel(pass)
	files := module.Product(pass)
	if !ours || len(files) == 0 {
		return nil, nil
	}
	rule, known := find(Table, folder)
	if !known {
		pass.Reportf(files[0].Name.Pos(), "no import rule covers the folder %q: decide where it stands in tools/imports/table.go", folder)
		return nil, nil
	}
	for _, file := range files {
		name := filepath.Base(pass.Fset.File(file.Pos()).Name())
		for _, spec := range file.Imports {
			path, err := strconv.Unquote(spec.Path.Value)
			if err != nil {
				return nil, err
			}
			reason := refuse(rule, folder, path)
			if kind := kindOf(path); reason == "" && kind != "" && !knows(folder, name, kind) && !usesPort(folder, path) {
				reason = "only the catalogue, the workflow of the kind and the demonstration know a kind of procedure"
			}
			if reason != "" {
				pass.Reportf(spec.Pos(), "%s must not import %s: %s", folder, path, reason)
			}
		}
	}
	return nil, nil
}

// kindOf is the kind of procedure that a path belongs to, or nothing.
func kindOf(path string) string {
	target, ours := module.Cut(path)
	kind, below := strings.CutPrefix(target, "procedure/")
	if !ours || !below || kind == "catalog" || kind == "flow" { // the format of procedures as data is part of the kit
		return ""
	}
	kind, _, _ = strings.Cut(kind, "/")
	return kind
}

// knows reports whether a file may import a procedure kind. A procedure is one folder and one workflow: any other importer would have to
// change for each new procedure.
func knows(folder, file, kind string) bool {
	if folder == "workflows" {
		return file == kind+".go" || strings.HasPrefix(file, kind+"_") || file == "catalog.go" || slices.Contains(related[kind], file)
	}
	return slices.ContainsFunc(append(knowers, "procedure/"+kind), func(k string) bool { return module.Within(folder, k) })
}

// usesPort reports whether a path is one of the ports, and the folder a procedure, the feature that the port serves, or app,
// which connects the two.
func usesPort(folder, path string) bool {
	target, _ := module.Cut(path)
	feature, isPort := ports[target]
	return isPort && (module.Within(folder, feature) || strings.HasPrefix(folder, "procedure/") || folder == "app")
}

// find returns the rule of the nearest folder at or above the given one.
func find(table []Rule, folder string) (Rule, bool) {
	for {
		for _, rule := range table {
			if rule.Folder == folder {
				return rule, true
			}
		}
		cut := strings.LastIndexByte(folder, '/')
		if cut < 0 {
			return Rule{}, false
		}
		folder = folder[:cut]
	}
}

// refuse returns why a folder may not import a path, or nothing when it may.
func refuse(rule Rule, folder, path string) string {
	for _, never := range rule.Never {
		if module.Within(path, never) {
			return never + " is forbidden in " + rule.Folder
		}
	}
	target, ours := module.Cut(path)
	if !ours {
		return ""
	}
	if module.Within(target, folder) {
		return ""
	}
	for _, allowed := range rule.Ours {
		if allowed == "*" || module.Within(target, allowed) {
			return ""
		}
	}
	if len(rule.Ours) == 0 {
		return rule.Folder + " imports nothing of ours"
	}
	return rule.Folder + " may import only " + strings.Join(rule.Ours, ", ")
}
