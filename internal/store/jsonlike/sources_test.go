package jsonlike_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// jsonPattern matches a wildcard next to the quote of a JSON string, or after a member's name. A verb of fmt in quotes,
// as in "%s", does not match.
var jsonPattern = regexp.MustCompile(`%"|":\S*%|"%('|$)`)

func TestStoresSearchJSONOnlyWithNamedPatterns(t *testing.T) {
	t.Parallel()
	for _, glob := range []string{"../*.go", "../*/*.go", "../../*/store/*.go"} {
		files, err := filepath.Glob(glob)
		require.NoError(t, err)
		require.NotEmpty(t, files, glob)

		for _, file := range files {
			if !strings.HasSuffix(file, "_test.go") && !strings.HasSuffix(file, "jsonlike.go") {
				assert.Empty(t, jsonPatternsIn(t, file),
					"%s: name the pattern in package jsonlike, or in the feature's *_jsonlike.go, and test it", file)
			}
		}
	}

	require.NotEmpty(t, jsonPatternsIn(t, "jsonlike.go"), "the search finds the patterns that have names")
}

// jsonPatternsIn returns the string literals of a Go file that look like a pattern for JSON text.
func jsonPatternsIn(t *testing.T, file string) (found []string) {
	t.Helper()
	source, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
	require.NoError(t, err)

	for node := range ast.Preorder(source) {
		literal, ok := node.(*ast.BasicLit)
		if !ok || literal.Kind != token.STRING {
			continue
		}

		text, err := strconv.Unquote(literal.Value)
		require.NoError(t, err)
		if jsonPattern.MatchString(text) {
			found = append(found, text)
		}
	}

	return found
}
