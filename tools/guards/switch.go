package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// check is one that can be switched off.
type check struct {
	n    int
	at   string // file:line
	text string // function: condition
}

func (c check) String() string { return c.at + ": " + c.text }

// switches is what the switched files call. A refusal is printed between the lines that say which test runs.
const switches = `
import (
	"fmt"
	"os"
	"strconv"
)

var (
	guardsOff, _ = strconv.Atoi(os.Getenv("GUARDS_OFF"))
	guardsSeen   = os.Getenv("GUARDS_SEEN")
)

func guardHolds(n int, refuses bool) bool {
	if !refuses || n == guardsOff {
		return false
	}
	if guardsSeen != "" {
		fmt.Println("=== REFUSED", n)
	}
	return true
}
`

// edit puts text before and after a piece of a file.
type edit struct {
	from, to      token.Pos
	before, after string
}

// switched puts every check of a file behind a switch, numbered from first. Lines stay where they are.
func switched(path string, first int) ([]byte, []check, error) {
	source, err := os.ReadFile(path)
	if err != nil {
		return nil, nil, err
	}
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, path, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, nil, err
	}
	text := func(n ast.Node) string {
		return string(source[set.Position(n.Pos()).Offset:set.Position(n.End()).Offset])
	}
	var checks []check
	var edits []edit
	var function string
	number := func(n ast.Node, words string) int {
		p := set.Position(n.Pos())
		words, _, _ = strings.Cut(words, "\n")
		checks = append(checks, check{first + len(checks), fmt.Sprintf("%s:%d", filepath.Join(filepath.Base(filepath.Dir(path)), filepath.Base(path)), p.Line), function + ": " + words})
		return checks[len(checks)-1].n
	}
	holds := func(n int, conditions ...ast.Expr) {
		for _, c := range conditions {
			edits = append(edits, edit{c.Pos(), c.End(), fmt.Sprintf("guardHolds(%d, (", n), "))"})
		}
	}
	look := func(body *ast.BlockStmt) {
		ast.Inspect(body, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncLit:
				return false // it has its own results
			case *ast.IfStmt:
				if refuses(n.Body.List, n.Init) {
					words := text(n.Cond)
					if n.Init != nil {
						words = text(n.Init)
					}
					holds(number(n, words), n.Cond)
				}
			case *ast.SwitchStmt:
				for _, s := range n.Body.List {
					if c := s.(*ast.CaseClause); n.Tag == nil && len(c.List) > 0 && refuses(c.Body, n.Init) {
						holds(number(c, text(c.List[0])), c.List...)
					}
				}
			case *ast.AssignStmt:
				if id, ok := n.Lhs[0].(*ast.Ident); ok && id.Name == "area" && len(n.Lhs) == 2 {
					edits = append(edits, edit{n.End(), n.End(), fmt.Sprintf("; if !guardHolds(%d, true) { area = \"\" }", number(n, text(n))), ""})
				}
			}
			return true
		})
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			if function = n.Name.Name; n.Body != nil && refusing(n.Type) {
				look(n.Body)
			}
		case *ast.FuncLit:
			if refusing(n.Type) {
				look(n.Body)
			}
		}
		return true
	})
	return apply(source, edits, func(p token.Pos) int { return set.Position(p).Offset }), checks, nil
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

// refuses reports whether statements end in a refusal: an error of their own, or that of a function that was called for nothing else. What is
// only passed on, or wrapped, went wrong and was not refused.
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
	if !ok || len(a.Rhs) != 1 || slices.ContainsFunc(a.Lhs, func(e ast.Expr) bool { return !isNamed(e, "_") && !isNamed(e, "err") }) {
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

// apply makes all edits. They do not overlap: a check inside the condition of another stands in a function of its own.
func apply(source []byte, edits []edit, offset func(token.Pos) int) []byte {
	type insertion struct {
		at   int
		text string
	}
	var all []insertion
	for _, e := range edits {
		all = append(all, insertion{offset(e.from), e.before}, insertion{offset(e.to), e.after})
	}
	slices.SortStableFunc(all, func(a, b insertion) int { return a.at - b.at })
	var out bytes.Buffer
	done := 0
	for _, i := range all {
		out.Write(source[done:i.at])
		out.WriteString(i.text)
		done = i.at
	}
	out.Write(source[done:])
	return out.Bytes()
}
