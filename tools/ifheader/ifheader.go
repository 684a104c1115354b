// Package ifheader is an analyzer that keeps unrelated statements out of the headers of if and switch statements.
// A reader takes a header for part of the condition, and overlooks an effect that is placed there.
package ifheader

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/analysis"
)

// Analyzer reports a header's statement unless it assigns a value that the condition, or one of the cases, tests.
var Analyzer = &analysis.Analyzer{
	Name: "ifheader",
	Doc:  "reports statements in if and switch headers that the condition does not test",
	Run:  run,
}

func run(pass *analysis.Pass) (any, error) {
	for _, file := range pass.Files {
		for node := range ast.Preorder(file) {
			statement, conditions := splitHeader(node)
			if statement != nil && !isTested(statement, conditions) {
				pass.Reportf(statement.Pos(), "the condition does not test this statement: give it a line of its own")
			}
		}
	}
	return nil, nil
}

// splitHeader returns the initial statement of an if or a switch, and the expressions that choose the branch.
func splitHeader(node ast.Node) (ast.Stmt, []ast.Expr) {
	switch s := node.(type) {
	case *ast.IfStmt:
		return s.Init, []ast.Expr{s.Cond}
	case *ast.SwitchStmt:
		var conditions []ast.Expr
		if s.Tag != nil {
			conditions = append(conditions, s.Tag)
		}
		for _, clause := range s.Body.List {
			conditions = append(conditions, clause.(*ast.CaseClause).List...)
		}
		return s.Init, conditions
	}
	return nil, nil
}

// isTested reports whether the statement is a plain assignment to something that one of the conditions reads.
func isTested(statement ast.Stmt, conditions []ast.Expr) bool {
	assignment, ok := statement.(*ast.AssignStmt)
	if !ok || (assignment.Tok != token.ASSIGN && assignment.Tok != token.DEFINE) {
		return false
	}

	var targets []string
	for _, target := range assignment.Lhs {
		targets = append(targets, types.ExprString(target))
	}

	for _, condition := range conditions {
		for node := range ast.Preorder(condition) {
			if expr, ok := node.(ast.Expr); ok && slices.Contains(targets, types.ExprString(expr)) {
				return true
			}
		}
	}

	return false
}
