package imports

import (
	"go/ast"
	"go/types"
	"slices"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/types/typeutil"

	"gongzhi/tools/module"
)

const rest = "gongzhi/server/rest"

// routeTypes are the types of package rest that the server serves.
var routeTypes = []string{rest + ".Route", rest + ".Page"}

// reportMisplaced reports the routes that a file declares outside the folder server, and the activities that it calls
// which lie outside the folder activities.
func reportMisplaced(pass *analysis.Pass, folder string, file *ast.File) {
	if module.Within(folder, "test") {
		return
	}

	for node := range ast.Preorder(file) {
		if declaresRoute(pass.TypesInfo, node) && !module.Within(folder, "server") {
			pass.Reportf(node.Pos(), "a route belongs in the folder server")
		}

		activity := calledActivity(pass.TypesInfo, node)
		if activity != nil && !module.Within(module.Plain(activity.Pkg().Path()), "gongzhi/activities") {
			pass.Reportf(node.Pos(), "the activity %s belongs in the folder activities", activity.Name())
		}
	}
}

// declaresRoute reports whether a node makes a route or a page, as a literal or by a function of package rest.
func declaresRoute(info *types.Info, node ast.Node) bool {
	isRoute := func(e ast.Expr) bool {
		t := info.TypeOf(e)
		return t != nil && slices.Contains(routeTypes, t.String())
	}

	switch n := node.(type) {
	case *ast.CompositeLit:
		return isRoute(n)
	case *ast.CallExpr:
		f := typeutil.StaticCallee(info, n)
		return f != nil && f.Signature().Recv() == nil && module.Plain(f.Pkg().Path()) == rest && isRoute(n)
	}
	return false
}

// calledActivity returns the function that a call passes for a parameter named activity, or nil. Temporal's SDK and
// package caserun both name the parameter so.
func calledActivity(info *types.Info, node ast.Node) *types.Func {
	call, isCall := node.(*ast.CallExpr)
	if !isCall {
		return nil
	}
	callee := typeutil.StaticCallee(info, call)
	if callee == nil {
		return nil
	}

	params := slices.Collect(callee.Signature().Params().Variables())
	at := slices.IndexFunc(params, func(p *types.Var) bool { return p.Name() == "activity" })
	if at < 0 || at >= len(call.Args) {
		return nil
	}

	name, _ := call.Args[at].(*ast.Ident)
	if selector, ok := call.Args[at].(*ast.SelectorExpr); ok {
		name = selector.Sel
	}
	activity, _ := info.Uses[name].(*types.Func)
	return activity
}
