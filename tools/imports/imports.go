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

// Analyzer reports imports that Table does not allow, and packages that Table does not know.
// Test files follow only the rules of refuseCostly: a test may join what the product keeps apart.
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
			reason := refuseCostly(folder, imported)
			if !module.IsTest(pass.Fset, file) {
				reason = cmp.Or(refuse(folder, imported), reason)
			}
			if reason != "" {
				pass.Reportf(spec.Pos(), "%s must not import %s: %s", folder, imported, reason)
			}
		}
	}

	return nil, nil
}

// kindOf is the kind of procedure that a path belongs to, or nothing.
func kindOf(imported string) string {
	target, ours := module.Cut(imported)
	kind, below := strings.CutPrefix(target, "procedure/")
	isShared := slices.Contains([]string{"catalog", "flow", "blocks", "graph", "slicex"}, kind)
	if !ours || !below || isShared {
		return ""
	}
	kind, _, _ = strings.Cut(kind, "/")
	return kind
}

// knows reports whether a folder may import a procedure kind. A procedure is one folder and one workflow: any other
// importer would have to change for each new procedure.
func knows(folder, kind string) bool {
	if kinds, isFamily := families[folder]; isFamily {
		return slices.Contains(kinds, kind)
	}
	return slices.ContainsFunc(append(knowers, "procedure/"+kind), func(k string) bool {
		return module.Within(folder, k)
	})
}

// usesPort reports whether a path is one of the ports, and the folder a procedure, the feature that the port serves, or
// one of portUsers.
func usesPort(folder, imported string) bool {
	target, _ := module.Cut(imported)
	feature, isPort := ports[target]
	return isPort &&
		(module.Within(folder, feature) || strings.HasPrefix(folder, "procedure/") ||
			slices.Contains(portUsers, folder))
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

// featureOf returns the name of the feature that a folder belongs to, or "".
func featureOf(folder string) string {
	below, isFeature := strings.CutPrefix(folder, "features/")
	if !isFeature {
		return ""
	}
	name, _, _ := strings.Cut(below, "/")
	return name
}

// isUpward reports whether target lies in a top folder that stands before folder's in Order. A test
// fixture may import any.
func isUpward(folder, target string) bool {
	rank := func(folder string) int {
		top, _, _ := strings.Cut(folder, "/")
		return slices.Index(Order, top)
	}
	return !strings.HasSuffix(folder, "test") && 0 <= rank(target) && rank(target) < rank(folder)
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
	if from, to := featureOf(folder), featureOf(target); from != "" && to != "" && from != to {
		return "no feature imports another"
	}
	if kind := kindOf(imported); kind != "" && !knows(folder, kind) && !usesPort(folder, imported) {
		return "only the catalogue, the workflow of the kind and the demonstration know a kind of procedure"
	}
	if isUpward(folder, target) {
		return "imports among the top folders run only in this order: " + strings.Join(Order, ", ")
	}

	other, _ := findLayer(target)
	switch {
	case slices.Contains(layer.Uses, other.Name), slices.Contains(layer.Uses, "*"):
		return ""
	case other.Name == layer.Name && module.Within(target, folder):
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
