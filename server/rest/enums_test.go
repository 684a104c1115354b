package rest_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// narrowed are the fields whose enum tag takes only some values of their type, on purpose.
var narrowed = []string{
	"admin.BuiltInPost.Level",
	"admin.CustomPostInput.Level",
	"cases.CaseAction.Action",
	"meetings.EntryInput.Answer",
	"cases.FilingResult.State",
	"cases.TaskAction.Action",
	"contracts.Judged.Verdict",
	"feedback.receivedInput.State",
	"flow.End.State",
	"flow.Field.Level",
	"flow.Gap.Unit",
	"notifyapi.ChannelView.Channel",
	"notifyapi.ChoiceInput.Channels",
	"notifyapi.ChoiceView.Channels",
	"ops.Incident.State",
	"opsapi.BatchCases.State",
	"opsapi.BatchIncidents.State",
	"opsapi.BatchOrder.Remedy",
	"opsapi.CaseRemedyOrder.Remedy",
	"opsapi.MonitorRow.State",
	"opsapi.monitorInput.State",
	"record.CustomPost.Level",
	"admin.CustomPostView.ProposedLevels",
	"flow.Who.Leader",
	"procedure.Seat.Leader",
	"flow.Answer.Means",
	"flow.Issue.Means",
	"flow.Wording.Means", // only the checker uses MayGrant
}

// unlisted are the constants that the API does not offer, by their types.
var unlisted = map[string][]string{"internal/notify.Kind": {"Trial", "ToExternal"}}

// sourceFile is a Go file of the product. dir is relative to the module's root.
type sourceFile struct {
	dir string
	*ast.File
}

func productFiles(t *testing.T) (files []sourceFile) {
	t.Helper()
	const root = "../.."
	for _, top := range []string{
		"calendar", "rules", "internal", "server", "workflows/forecast", "workflows/recovery",
	} {
		err := filepath.WalkDir(filepath.Join(root, top), func(name string, _ fs.DirEntry, err error) error {
			if err != nil || filepath.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
				return err
			}
			parsed, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
			files = append(files, sourceFile{
				strings.TrimPrefix(filepath.ToSlash(filepath.Dir(name)), root+"/"),
				parsed,
			})
			return err
		})
		require.NoError(t, err)
	}

	return files
}

// typeName returns the named type of a field or of its elements, as folder.Name.
func (f sourceFile) typeName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.ArrayType:
		return f.typeName(e.Elt)
	case *ast.Ident:
		return f.dir + "." + e.Name
	case *ast.SelectorExpr:
		for _, imported := range f.Imports {
			dir := strings.TrimPrefix(strings.Trim(imported.Path.Value, `"`), "gongzhi/")
			if pkg, ok := e.X.(*ast.Ident); ok && path.Base(dir) == pkg.Name {
				return dir + "." + e.Sel.Name
			}
		}
	}
	return ""
}

// each calls visit for the nodes of one type below a root.
func each[N ast.Node](root ast.Node, visit func(N)) {
	for node := range ast.Preorder(root) {
		if n, ok := node.(N); ok {
			visit(n)
		}
	}
}

// constantsOf returns the constants of each named string type that are not empty: their values by their names.
func constantsOf(files []sourceFile) map[string]map[string]string {
	all := map[string]map[string]string{}
	for _, f := range files {
		each(f.File, func(spec *ast.ValueSpec) {
			if spec.Type == nil || len(spec.Values) != 1 {
				return
			}
			literal, ok := spec.Values[0].(*ast.BasicLit)
			if !ok || literal.Kind != token.STRING || literal.Value == `""` {
				return
			}
			name := f.typeName(spec.Type)
			if all[name] == nil {
				all[name] = map[string]string{}
			}
			all[name][spec.Names[0].Name], _ = strconv.Unquote(literal.Value)
		})
	}
	return all
}

func TestAnEnumTagHasTheConstantsOfItsType(t *testing.T) {
	t.Parallel()
	files := productFiles(t)
	constants := constantsOf(files)
	var partial []string
	for _, f := range files {
		each(f.File, func(spec *ast.TypeSpec) {
			each(spec, func(field *ast.Field) {
				want := slices.Collect(maps.Values(constants[f.typeName(field.Type)]))
				if field.Tag == nil || len(want) == 0 || strings.HasSuffix(f.typeName(field.Type), ".string") {
					return
				}
				tag := reflect.StructTag(strings.Trim(field.Tag.Value, "`")).Get("enum")
				if tag == "" {
					return
				}
				name := f.Name.Name + "." + spec.Name.Name + "." + field.Names[0].Name
				got := strings.FieldsFunc(tag, func(r rune) bool { return r == ',' })
				assert.Subset(t, want, got, name)
				if len(got) < len(want) {
					partial = append(partial, name)
				}
			})
		})
	}

	require.ElementsMatch(t, narrowed, partial, "an enum tag lacks a constant of its type")
}

func TestValuesListsTheConstantsOfItsType(t *testing.T) {
	t.Parallel()
	files := productFiles(t)
	constants := constantsOf(files)

	declared := map[string]ast.Node{} // the functions and variables of the packages
	methods := map[string]*ast.FuncDecl{}
	for _, f := range files {
		for _, decl := range f.Decls {
			switch d := decl.(type) {
			case *ast.GenDecl:
				each(d, func(spec *ast.ValueSpec) { declared[f.dir+"."+spec.Names[0].Name] = spec })
			case *ast.FuncDecl:
				if d.Recv == nil {
					declared[f.dir+"."+d.Name.Name] = d
				} else if d.Name.Name == "Values" {
					methods[f.typeName(d.Recv.List[0].Type)] = d
				}
			}
		}
	}

	require.Contains(t, methods, "internal/record.AuditKind")
	for name, method := range methods {
		dir, _, _ := strings.Cut(name, ".")
		missing := maps.Clone(constants[name])
		followed := map[string]bool{}
		var follow func(node ast.Node)
		follow = func(node ast.Node) { // it names the constants, or a table or function that leads to them
			each(node, func(id *ast.Ident) {
				delete(missing, id.Name)
				if next := declared[dir+"."+id.Name]; next != nil && !followed[id.Name] {
					followed[id.Name] = true
					follow(next)
				}
			})
		}

		follow(method.Body)
		assert.ElementsMatch(t, unlisted[name], slices.Collect(maps.Keys(missing)), name)
	}
}
