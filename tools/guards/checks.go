package main

import (
	"go/ast"
	"slices"
)

// findChecks notes a fault for each check of the file: the check never refuses.
func (s *source) findChecks() {
	var function string
	ast.Inspect(s.file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			function = n.Name.Name
			if n.Body != nil && refusing(n.Type) {
				s.findChecksIn(function, n.Body)
			}
		case *ast.FuncLit:
			if refusing(n.Type) {
				s.findChecksIn(function, n.Body)
			}
		}
		return true
	})
}

func (s *source) findChecksIn(function string, body *ast.BlockStmt) {
	ast.Inspect(body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false // it has its own results
		case *ast.IfStmt:
			if refuses(n.Body.List, n.Init) {
				words := s.textOf(n.Cond)
				if n.Init != nil {
					words = s.textOf(n.Init)
				}
				s.add(n, function, words, s.makeFalse(n.Cond))
			}
		case *ast.SwitchStmt:
			for _, statement := range n.Body.List {
				if c := statement.(*ast.CaseClause); n.Tag == nil && len(c.List) > 0 && refuses(c.Body, n.Init) {
					var edits []edit
					for _, condition := range c.List {
						edits = append(edits, s.makeFalse(condition))
					}
					s.add(c, function, s.textOf(c.List[0]), edits...)
				}
			}
		case *ast.AssignStmt:
			if isNamed(n.Lhs[0], "area") && len(n.Lhs) == 2 {
				s.add(n, function, s.textOf(n), s.wrap(n, "", "; if "+switchCall+` { area = "" }`))
			}
		}
		return true
	})
}

// refusing reports whether what a function returns last is an error.
func refusing(f *ast.FuncType) bool {
	if f.Results == nil {
		return false
	}
	switch t := f.Results.List[len(f.Results.List)-1].Type.(type) {
	case *ast.Ident:
		return t.Name == "error"
	case *ast.StarExpr:
		switch x := t.X.(type) {
		case *ast.Ident:
			return x.Name == "Error"
		case *ast.SelectorExpr:
			return x.Sel.Name == "Error"
		}
	}
	return false
}

// refuses reports whether statements end in a refusal: an error of their own, or that of a function that was called for
// nothing else. What is only passed on, or wrapped, went wrong and was not refused.
func refuses(body []ast.Stmt, init ast.Stmt) bool {
	if len(body) == 0 {
		return false
	}

	r, ok := body[len(body)-1].(*ast.ReturnStmt)
	if !ok || len(r.Results) == 0 {
		return false
	}

	switch last := r.Results[len(r.Results)-1].(type) {
	case *ast.Ident:
		return last.Name != "nil" && (last.Name != "err" || asks(init))
	case *ast.CallExpr:
		f, ok := last.Fun.(*ast.SelectorExpr)
		return !ok || f.Sel.Name != "Errorf" || !isNamed(f.X, "fmt")
	}

	return false
}

// asks reports whether a statement calls a function of one's own for nothing but its error.
func asks(init ast.Stmt) bool {
	a, ok := init.(*ast.AssignStmt)
	if !ok || len(a.Rhs) != 1 ||
		slices.ContainsFunc(a.Lhs, func(e ast.Expr) bool { return !isNamed(e, "_") && !isNamed(e, "err") }) {
		return false
	}
	c, ok := a.Rhs[0].(*ast.CallExpr)
	if !ok {
		return false
	}
	if f, ok := c.Fun.(*ast.SelectorExpr); ok {
		_, ok = f.X.(*ast.Ident)
		return ok
	}
	return true
}

func isNamed(e ast.Expr, name string) bool {
	id, ok := e.(*ast.Ident)
	return ok && id.Name == name
}
