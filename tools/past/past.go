// Package past is an analyzer that keeps what serves earlier releases in its home: the numbers of versions in a
// versions.go, and the ids of gates in package gate.
package past

import (
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"

	"golang.org/x/tools/go/analysis"

	"gongzhi/tools/module"
)

const (
	stepsVersion = "gongzhi/internal/procedure.StepsVersion"
	gateFolder   = "workflows/gate"
	getVersion   = "go.temporal.io/sdk/workflow.GetVersion"
	isNew        = "(gongzhi/workflows/gate.ID).IsNewInHistory"
)

var (
	gateTypes = []string{"gongzhi/workflows/gate.ID", "gongzhi/workflows/gate.Series"}
	// withoutJournal are the folders that may ask a gate in Temporal's history alone.
	withoutJournal = []string{"workflows/caserun", "workflows/background"}
	comparisons    = []token.Token{token.EQL, token.NEQ, token.LSS, token.LEQ, token.GTR, token.GEQ}
)

// Analyzer reports a version of steps that is read or written as a number outside a versions.go, and a gate that is not
// a constant of package gate or is asked past the case's journal. Tests are exempt.
var Analyzer = &analysis.Analyzer{
	Name: "past",
	Doc:  "reports numbers of versions outside versions.go, and gates outside workflows/gate",
	Run:  run,
}

func run(pass *analysis.Pass) (any, error) {
	folder, ours := module.Rel(pass)
	if !ours || module.Within(folder, "test") {
		return nil, nil
	}

	for _, file := range module.Product(pass) {
		isVersions := filepath.Base(pass.Fset.File(file.Pos()).Name()) == "versions.go"
		ast.Inspect(file, func(node ast.Node) bool {
			switch {
			case !isVersions && usesNumber(pass.TypesInfo, node):
				pass.Reportf(node.Pos(),
					"this uses the number of a version: name the difference in versions.go, and ask for that")
			case folder != gateFolder && makesGate(pass.TypesInfo, node):
				pass.Reportf(node.Pos(), "this gate is not listed: add a constant to workflows/gate")
			case bypassesJournal(pass.TypesInfo, folder, node):
				pass.Reportf(node.Pos(), "this gate would not be in the case's journal: use Case.UsesNewPath")
			default:
				return true
			}
			return false
		})
	}

	return nil, nil
}

// usesNumber reports whether node compares a version, switches on it, converts from or to it, or is a constant one.
func usesNumber(info *types.Info, node ast.Node) bool {
	isVersion := func(e ast.Expr) bool { return e != nil && typeName(info, e) == stepsVersion }
	switch n := node.(type) {
	case *ast.SwitchStmt:
		return isVersion(n.Tag)
	case *ast.BinaryExpr:
		if slices.Contains(comparisons, n.Op) {
			return isVersion(n.X)
		}
	case *ast.CallExpr:
		if info.Types[n.Fun].IsType() {
			return isVersion(n) || isVersion(n.Args[0])
		}
	}

	e, isExpr := node.(ast.Expr)
	return isExpr && info.Types[e].Value != nil && isVersion(e)
}

// makesGate reports whether node is a gate that is made on the spot: a conversion, a sum, or a constant
// of another package.
func makesGate(info *types.Info, node ast.Node) bool {
	e, isExpr := node.(ast.Expr)
	if !isExpr || !info.Types[e].IsValue() || !slices.Contains(gateTypes, typeName(info, e)) {
		return false
	}
	switch n := e.(type) {
	case *ast.CallExpr:
		return info.Types[n.Fun].IsType()
	case *ast.BinaryExpr:
		return true
	case *ast.SelectorExpr:
		constant, isConstant := info.Uses[n.Sel].(*types.Const)
		return isConstant && module.Plain(constant.Pkg().Path()) != module.Path+"/"+gateFolder
	}
	return info.Types[e].Value != nil
}

// bypassesJournal reports whether node names a function that asks Temporal for a gate, in a folder that may not.
func bypassesJournal(info *types.Info, folder string, node ast.Node) bool {
	name, isName := node.(*ast.Ident)
	if !isName || folder == gateFolder {
		return false
	}
	fn, isFunc := info.Uses[name].(*types.Func)
	return isFunc &&
		(fn.FullName() == getVersion || (fn.FullName() == isNew && !slices.Contains(withoutJournal, folder)))
}

// typeName returns the full name of an expression's type.
func typeName(info *types.Info, e ast.Expr) string {
	t := info.TypeOf(e)
	if t == nil {
		return ""
	}
	return types.TypeString(t, func(p *types.Package) string { return module.Plain(p.Path()) })
}
