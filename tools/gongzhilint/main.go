// Command gongzhilint runs go vet's analyzers, staticcheck and the project's own analyzers in one pass
// over each package:
//
//	go vet -vettool=bin/tools/gongzhilint ./...
//
// The project's analyzers check rules of this repository that no existing linter knows. Running golangci-lint as well
// would add minutes to each cold build.
package main

import (
	"os"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/unitchecker"

	"gongzhi/tools/gormsql"
	"gongzhi/tools/ifheader"
	"gongzhi/tools/imports"
	"gongzhi/tools/lettertags"
	"gongzhi/tools/nofloat"
	"gongzhi/tools/past"
	"gongzhi/tools/wallclock"
)

func main() {
	own := []*analysis.Analyzer{
		imports.Analyzer, nofloat.Analyzer, wallclock.Analyzer, gormsql.Analyzer, ifheader.Analyzer, past.Analyzer,
		lettertags.Analyzer,
	}
	unitchecker.Main(wanted(os.Args, own)...)
}
