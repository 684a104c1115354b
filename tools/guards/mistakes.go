package main

import (
	"go/ast"
	"go/token"
	"strings"
)

// findMistakes notes the mistakes that a programmer could make in the functions of the file: a condition negated, half
// of a condition forgotten, < for <=, a day too many, a statement left out. It passes over the handling of errors,
// which needs a failing database or engine to matter.
func (s *source) findMistakes() {
	for _, declaration := range s.file.Decls {
		f, ok := declaration.(*ast.FuncDecl)
		if !ok || f.Body == nil {
			continue
		}

		function := f.Name.Name
		ast.Inspect(f.Body, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.GenDecl:
				return n.Tok != token.CONST
			case *ast.IfStmt:
				if !s.testsError(n.Cond) {
					s.add(n, function, "negates "+s.textOf(n.Cond), s.wrap(n.Cond, "((", ") != "+switchCall+")"))
				}
			case *ast.BinaryExpr:
				s.findOperatorMistakes(function, n)
			case *ast.CallExpr:
				if method, ok := n.Fun.(*ast.SelectorExpr); ok && method.Sel.Name == "AddDays" {
					s.add(n, function, "a day more in "+s.textOf(n),
						s.wrap(n.Args[0], "(", ") + faultOne("+switchCall+")"))
				}
			case *ast.BlockStmt:
				s.findOmissions(function, n.List)
			case *ast.CaseClause:
				s.findOmissions(function, n.Body)
			}
			return true
		})
	}
}

func (s *source) testsError(e ast.Expr) bool {
	text := s.textOf(e)
	return text == "err != nil" || text == "err == nil"
}

func (s *source) findOperatorMistakes(function string, e *ast.BinaryExpr) {
	switch e.Op {
	case token.LAND, token.LOR:
		for _, operand := range []ast.Expr{e.X, e.Y} {
			if inner, ok := operand.(*ast.BinaryExpr); (ok && inner.Op == e.Op) || s.testsError(operand) {
				continue // the operands of a chain count one by one
			}
			forget := s.makeFalse(operand)
			if e.Op == token.LAND {
				forget = s.wrap(operand, "((", ") || "+switchCall+")")
			}
			s.add(operand, function, "forgets "+s.textOf(operand), forget)
		}
	case token.LSS, token.LEQ, token.GTR, token.GEQ:
		equal := s.textOf(e.X) + " == " + s.textOf(e.Y)
		if !strings.Contains(equal, "\n") {
			s.add(e, function, "moves the boundary of "+s.textOf(e),
				s.wrap(e, "((", ") != ("+equal+" && "+switchCall+"))"))
		}
	}
}

// findOmissions notes the statements that can be left out without breaking the build: calls and assignments.
func (s *source) findOmissions(function string, statements []ast.Stmt) {
	for _, statement := range statements {
		switch statement := statement.(type) {
		case *ast.ExprStmt:
			if call, ok := statement.X.(*ast.CallExpr); !ok || isNamed(call.Fun, "panic") {
				continue
			}
		case *ast.AssignStmt:
			if statement.Tok == token.DEFINE {
				continue
			}
		case *ast.IncDecStmt:
		default:
			continue
		}
		s.add(statement, function, "leaves out "+s.textOf(statement), s.wrap(statement, "if !"+switchCall+" { ", " }"))
	}
}

// makeFalse is the edit after which a condition never holds.
func (s *source) makeFalse(condition ast.Expr) edit {
	return s.wrap(condition, "((", ") && !"+switchCall+")")
}
