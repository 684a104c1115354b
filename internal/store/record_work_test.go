package store

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// payloadWrites returns the positions at which a Go file assigns to a field Data.
func payloadWrites(t *testing.T, name string, source any) (found []string) {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, name, source, 0)
	require.NoError(t, err)
	isData := func(x ast.Expr) bool {
		field, ok := x.(*ast.SelectorExpr)
		return ok && field.Sel.Name == "Data"
	}
	for node := range ast.Preorder(file) {
		if assignment, ok := node.(*ast.AssignStmt); ok && slices.ContainsFunc(assignment.Lhs, isData) {
			found = append(found, files.Position(node.Pos()).String())
		}
	}
	return found
}

// A member that the store adds without declaring it would make every case with such an event impossible to rebuild.
func TestPayloadsChangeOnlyThroughAddToPayload(t *testing.T) {
	t.Parallel()
	require.Len(t, payloadWrites(t, "control.go", "package p; func f() { e.Data, err = g(e.Data) }"), 1)
	names, err := filepath.Glob("*.go")
	require.NoError(t, err)
	require.Contains(t, names, "record_work.go")
	below, err := filepath.Glob("*/*.go")
	require.NoError(t, err)

	for _, name := range append(names, below...) {
		if !strings.HasSuffix(name, "_test.go") {
			require.Empty(t, payloadWrites(t, name, nil), "declare the member, and set it with Event.AddToPayload")
		}
	}
}
