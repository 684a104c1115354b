// Package imports enforces the direction in which the packages of the product may import each other.
package imports

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/tools/go/analysis"

	"gongzhi/tools/module"
)

// Analyzer reports imports that Table does not allow, packages that Table does not know, and activities and routes
// outside their folders. Test files follow only refuseCostly and refuseFamily: a test may join layers.
var Analyzer = &analysis.Analyzer{
	Name: "imports",
	Doc:  "reports imports that the dependency rules forbid (tools/imports/table.go)",
	Run:  run,
}

func run(pass *analysis.Pass) (any, error) {
	folder, ours := module.Rel(pass)
	files := module.Product(pass)
	if !ours || strings.HasSuffix(pass.Pkg.Path(), ".test") {
		return nil, nil
	}
	if _, known := findLayer(folder); !known && len(files) > 0 {
		pass.Reportf(files[0].Name.Pos(),
			"no import rule covers the folder %q: decide where it stands in tools/imports/table.go", folder)
		return nil, nil
	}

	for _, file := range pass.Files {
		for _, spec := range file.Imports {
			imported, err := strconv.Unquote(spec.Path.Value)
			if err != nil {
				return nil, err
			}
			if reason := judge(folder, imported, module.IsTest(pass.Fset, file)); reason != "" {
				pass.Reportf(spec.Pos(), "%s must not import %s: %s", folder, imported, reason)
			}
		}
	}

	for _, file := range files {
		reportMisplaced(pass, folder, file)
	}

	return nil, nil
}

// judge returns why a file of a folder may not import a package, or "" if it may.
func judge(folder, imported string, isTest bool) string {
	switch {
	case !isTest:
		return cmp.Or(refuseFamily(folder, imported), refuse(folder, imported), refuseCostly(folder, imported))
	case slices.Contains(familyTesters, folder):
		return refuseCostly(folder, imported)
	}
	return cmp.Or(refuseCostly(folder, imported), refuseFamily(folder, imported))
}

// familyOf returns the name of the family that a folder belongs to, or "".
func familyOf(folder string) string {
	for _, parent := range familyParents {
		for _, family := range families {
			if module.Within(folder, parent+"/"+family) {
				return family
			}
		}
	}
	return ""
}

// isComposer reports whether a folder may put families together.
func isComposer(folder string) bool {
	if familyOf(folder) != "" || module.Within(folder, "internal/app/installation") {
		return false
	}
	return folder == "workflows" ||
		slices.ContainsFunc(composers, func(composer string) bool { return module.Within(folder, composer) })
}

// refuseFamily returns why an import would tie a folder to a family that is not its own, or "".
func refuseFamily(folder, imported string) string {
	target, ours := module.Cut(imported)
	if !ours || isComposer(folder) {
		return ""
	}

	from, to := familyOf(folder), familyOf(target)
	switch {
	case isComposer(target) && !module.Within(target, "test"):
		return "it puts families together, so each edit of one would reach this folder"
	case to == "" || to == from:
		return ""
	case from == "":
		return "the core imports no family"
	}
	return "no family imports another"
}

// findLayer returns the layer of the nearest pattern at or above a folder. Of two that match one
// folder, the longer wins.
func findLayer(folder string) (found Layer, known bool) {
	for ; folder != "."; folder = path.Dir(folder) {
		longest := 0
		for _, layer := range Table {
			for _, pattern := range layer.Folders {
				if matches, _ := path.Match(pattern, folder); matches && len(pattern) > longest {
					found, longest = layer, len(pattern)
				}
			}
		}
		if longest > 0 {
			return found, true
		}
	}
	return found, false
}

// refuse returns why a folder may not import a package, or "" if it may.
func refuse(folder, imported string) string {
	layer, _ := findLayer(folder)
	for _, never := range layer.Never {
		if module.Within(imported, never) && !slices.Contains(parsers, imported) {
			return fmt.Sprintf("%s is forbidden in the layer %q", never, layer.Name)
		}
	}

	target, ours := module.Cut(imported)
	if !ours {
		return ""
	}

	other, _ := findLayer(target)
	switch {
	case slices.Contains(layer.Uses, other.Name), other.Name == layer.Name && module.Within(target, folder):
		return ""
	case slices.Contains(kinds, other.Name):
		return "only the catalogue, the workflow of the kind and the demonstration know a kind of procedure"
	case slices.Contains(layer.Uses, "*"):
		return ""
	case len(layer.Uses) == 0:
		return fmt.Sprintf("the layer %q imports nothing of ours", layer.Name)
	}

	return fmt.Sprintf("it is in the layer %q, and %q may import only %s",
		other.Name, layer.Name, strings.Join(layer.Uses, ", "))
}

// refuseCostly returns why an import would multiply the work of compiling and testing, or "". It applies to tests too.
func refuseCostly(folder, imported string) string {
	target, ours := module.Cut(imported)
	if !ours || target == folder {
		return ""
	}

	from, _ := findLayer(folder)
	to, _ := findLayer(target)
	mayUseAssets := from.Name == "assets" ||
		slices.ContainsFunc(assetUsers, func(user string) bool { return module.Within(folder, user) })
	switch {
	case to.Name == "assets" && !mayUseAssets:
		return "each edit of the console or the handbook would rerun its tests; let the program pass it in"
	case slices.Contains(serverFixtures, to.Name) && slices.Contains(belowHandlers, from.Name):
		return "Go would compile the handlers a second time; put the test into a package such as server/casetests"
	}

	return ""
}
