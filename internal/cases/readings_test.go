package cases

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

// withoutOwnNote are the functions that ask which fields are hidden and note no reading themselves, with the reason.
var withoutOwnNote = map[string]string{
	"HiddenFields":         "it returns no value",
	"Verify":               "it returns no value",
	"archiveAttachments":   "it lists files, and the download of each is noted",
	"canStandInForFiler":   "it returns no value",
	"CheckFileAccess":      "it returns no value",
	"hasMoneyWarning":      "it returns no value",
	"loadAdditions":        "it returns no field",
	"SamePersonCases":      "it returns no field",
	"applyAnswerForm":      "its form is stored, and not shown",
	"restoreHiddenFields":  "its form is checked, and not shown",
	"applyHiddenFields":    "FilterFiling notes the form",
	"describePayment":      "it comments on the form of the case's page",
	"LoadPast":             "Corrections, previewImpact and FilterFiling note what they show of it",
	"LoadDocumentCase":     "it is noted when a document is printed",
	"loadWholeFormOfEntry": "loadPreparedAnswer notes the form",
	"restoreTypedForm":     "completeTaskView notes the form",
	"show":                 "EachShownForm notes the form",
	"readPayments":         "it reads a batch, and its caller notes the rows that it returns",
	"Exportable":           "an archive is recorded as an export",
}

// TestWhoeverHidesFieldsNotesTheOthers fails for a new view of a form that would leave no entry in the audit log.
func TestWhoeverHidesFieldsNotesTheOthers(t *testing.T) {
	t.Parallel()
	paths, err := filepath.Glob("*.go")
	require.NoError(t, err)
	below, err := filepath.Glob("*/*.go")
	require.NoError(t, err)

	var silent, excused []string
	for _, path := range slices.Concat(paths, below) {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		require.NoError(t, err)

		for _, declaration := range file.Decls {
			function, isFunction := declaration.(*ast.FuncDecl)
			if isFunction && usesMember(function, "HiddenFields") && !usesMember(function, "Reading") {
				silent = append(silent, function.Name.Name)
			}
		}
	}

	for name := range withoutOwnNote {
		excused = append(excused, name)
	}
	require.ElementsMatch(t, excused, silent, "call Loaded.Reading, or give the reason in withoutOwnNote")
}

func usesMember(function *ast.FuncDecl, name string) bool {
	for node := range ast.Preorder(function) {
		if selector, isSelector := node.(*ast.SelectorExpr); isSelector && selector.Sel.Name == name {
			return true
		}
	}
	return false
}
