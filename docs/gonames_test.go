package docs_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// goNames indexes the declarations of all Go files in each form that a page may use: Name, pkg.Name, Type.Member and
// pkg.Type.Member. A package is indexed as "pkg.".
func goNames(t *testing.T, files map[string]string) map[string]bool {
	t.Helper()
	names := map[string]bool{}
	for file, text := range files {
		if path.Ext(file) != ".go" || strings.Contains(file, "/testdata/") {
			continue
		}

		parsed, err := parser.ParseFile(token.NewFileSet(), file, text, parser.SkipObjectResolution)
		require.NoError(t, err)
		pkg := parsed.Name.Name + "."
		names[pkg] = true

		add := func(owner string, ids ...*ast.Ident) {
			for _, id := range ids {
				names[id.Name] = true
				names[owner+id.Name] = true
				names[pkg+owner+id.Name] = true
			}
		}
		ast.Inspect(parsed, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				add(receiver(n), n.Name)
			case *ast.ValueSpec:
				add("", n.Names...)
			case *ast.TypeSpec:
				add("", n.Name)
				for _, member := range members(n.Type) {
					add(n.Name.Name+".", member.Names...)
					for _, promoted := range members(embedded(parsed, member)) {
						add(n.Name.Name+".", promoted.Names...)
					}
				}
			default:
				return true
			}
			return false
		})
	}

	return names
}

// receiver returns "Type." for a method, and "" for a function.
func receiver(f *ast.FuncDecl) (owner string) {
	if f.Recv != nil {
		ast.Inspect(f.Recv.List[0].Type, func(n ast.Node) bool {
			if id, ok := n.(*ast.Ident); ok && owner == "" {
				owner = id.Name + "."
			}
			return true
		})
	}
	return owner
}

// embedded returns the type that a member embeds, if the same file declares it; else nil.
func embedded(file *ast.File, member *ast.Field) (typ ast.Expr) {
	name, local := member.Type.(*ast.Ident)
	if !local || len(member.Names) > 0 {
		return nil
	}
	ast.Inspect(file, func(n ast.Node) bool {
		if spec, is := n.(*ast.TypeSpec); is && spec.Name.Name == name.Name {
			typ = spec.Type
		}
		return typ == nil
	})
	return typ
}

func members(typ ast.Expr) []*ast.Field {
	switch typ := typ.(type) {
	case *ast.StructType:
		return typ.Fields.List
	case *ast.InterfaceType:
		return typ.Methods.List
	}
	return nil
}

var goName = regexp.MustCompile(`^([a-z]+\.)?[A-Z]\w*[a-z]\w*(\.[A-Z]\w*)?$`)

// declares tells whether a word that looks like an exported Go name is declared. Names in other modules' packages pass.
func (p project) declares(word string) bool {
	m := goName.FindStringSubmatch(word)
	return m == nil || p.names[word] || (m[1] != "" && !p.names[m[1]])
}

var (
	quotingBlock = regexp.MustCompile("(?ms)^```(?:go|tsx?)\n(// \\S+\n.*?)^```$")
	quotedPath   = regexp.MustCompile(`(?m)^// (\S*[^.\s])\n`)
)

// excerpt is a passage that a page quotes from a source file.
type excerpt struct{ file, text string }

// findExcerpts returns the excerpts of a page. An excerpt begins with a comment that is only a file's path. Its code
// block must begin with such a comment, and may hold several excerpts.
func findExcerpts(page string) (excerpts []excerpt) {
	for _, code := range quotingBlock.FindAllStringSubmatch(page, -1) {
		texts := quotedPath.Split(code[1], -1)[1:]
		for i, m := range quotedPath.FindAllStringSubmatch(code[1], -1) {
			excerpts = append(excerpts, excerpt{file: m[1], text: texts[i]})
		}
	}
	return excerpts
}

// misquoted lists the excerpts of a page that are not a passage of their file. White space may differ, and a line
// "// ..." stands for omitted lines.
func (p project) misquoted(text string) (wrong []string) {
	for _, quoted := range findExcerpts(text) {
		rest := space.ReplaceAllString(p.files[quoted.file], "")
		for _, passage := range strings.Split(quoted.text, "// ...\n") {
			var found bool
			if _, rest, found = strings.Cut(rest, space.ReplaceAllString(passage, "")); !found {
				wrong = append(wrong, quoted.file+": "+passage)
				break
			}
		}
	}
	return wrong
}
