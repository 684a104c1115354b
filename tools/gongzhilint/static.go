package main

import (
	"encoding/gob"
	"encoding/json"
	"os"
	"path"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/suite/vet"
	"honnef.co/go/tools/analysis/facts/deprecated"
	"honnef.co/go/tools/analysis/facts/directives"
	"honnef.co/go/tools/analysis/lint"
	"honnef.co/go/tools/simple"
	"honnef.co/go/tools/staticcheck"
	"honnef.co/go/tools/stylecheck"
	"honnef.co/go/tools/unused"
)

// static returns staticcheck's analyzers. The staticcheck command analyses every dependency, which adds minutes to each
// cold build. Here dependencies are analysed only for the most useful facts: deprecations and Printf wrappers.
func static() (list []*analysis.Analyzer) {
	for _, a := range slices.Concat(simple.Analyzers, staticcheck.Analyzers, stylecheck.Analyzers) {
		if !a.Doc.NonDefault {
			list = append(list, withIgnores(a.Analyzer))
		}
	}
	return append(list, withIgnores(unusedCode))
}

// withIgnores wraps an analyzer so that it honours directives such as //lint:ignore SA1019 the reason.
func withIgnores(a *analysis.Analyzer) *analysis.Analyzer {
	wrapped := *a
	wrapped.Requires = append(slices.Clone(a.Requires), directives.Analyzer)
	wrapped.Run = func(pass *analysis.Pass) (any, error) {
		ignored := map[string]map[int]bool{} // lines of files
		for _, d := range pass.ResultOf[directives.Analyzer].([]lint.Directive) {
			if d.Command != "ignore" || len(d.Arguments) < 2 || !matches(d.Arguments[0], a.Name) {
				continue
			}
			at := pass.Fset.Position(d.Node.Pos())
			if ignored[at.Filename] == nil {
				ignored[at.Filename] = map[int]bool{}
			}
			ignored[at.Filename][at.Line] = true
		}

		p, report := *pass, pass.Report
		p.Report = func(d analysis.Diagnostic) {
			if at := pass.Fset.Position(d.Pos); !ignored[at.Filename][at.Line] {
				d.Message = a.Name + ": " + d.Message
				report(d)
			}
		}
		return a.Run(&p)
	}

	return &wrapped
}

func matches(checks, name string) bool {
	return slices.ContainsFunc(strings.Split(checks, ","), func(c string) bool {
		ok, _ := path.Match(c, name)
		return ok
	})
}

// unusedCode reports what unused.Analyzer finds, which leaves that to its own command.
var unusedCode = &analysis.Analyzer{
	Name:     "U1000",
	Doc:      "reports code that nothing uses",
	Requires: []*analysis.Analyzer{unused.Analyzer.Analyzer},
	Run: func(pass *analysis.Pass) (any, error) {
		for _, o := range pass.ResultOf[unused.Analyzer.Analyzer].(unused.Result).Unused {
			for _, f := range pass.Files {
				if file := pass.Fset.File(f.FileStart); file.Name() == o.Position.Filename {
					pass.Reportf(file.Pos(o.Position.Offset), "%s %s is unused", o.Kind, o.Name)
				}
			}
		}
		return nil, nil
	},
}

// wanted returns the analyzers for the package described by the configuration file that the go command passes
// as last argument.
func wanted(args []string, own []*analysis.Analyzer) []*analysis.Analyzer {
	all := slices.Concat(vet.Suite, static(), own)
	for _, a := range all {
		registerFacts(a)
	}
	raw, err := os.ReadFile(args[len(args)-1])
	if err != nil || !strings.HasSuffix(args[len(args)-1], ".cfg") {
		return all
	}

	var unit struct {
		ImportPath string
		VetxOnly   bool // it is only a dependency
	}
	err = json.Unmarshal(raw, &unit)
	if err != nil || !unit.VetxOnly || unit.ImportPath == "gongzhi" || strings.HasPrefix(unit.ImportPath, "gongzhi/") {
		return all
	}

	return append(slices.Clone(vet.Suite), deprecated.Analyzer)
}

// registerFacts registers an analyzer's fact types with gob, so that they can be decoded even where it does not run.
func registerFacts(a *analysis.Analyzer) {
	for _, f := range a.FactTypes {
		gob.Register(f)
	}
	for _, r := range a.Requires {
		registerFacts(r)
	}
}
