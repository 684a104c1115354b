package flow_test

import (
	"cmp"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/procedure/flow/yamlfile"
)

var updatesReference = flag.Bool("update", false, "write the reference of the format anew")

const referencePage = "../../../docs/definition-reference.md"

// referenceHead takes the example of the verb show.
const referenceHead = "# Reference of the definition format\n\n" +
	"This page lists every key of a [definition](definitions.md). For example, these lines display a notice for seven days:\n\n" +
	"```yaml\n%s```\n\n" +
	"Each section below describes one kind of YAML object. In the example, the entry of `order` is a " +
	"[Line](#line), with the keys `name` and `show`, and the value of `show` is a [Notice](#notice).\n\n" +
	"In the lists of keys, those in bold are required, `[]` marks a list, and a key without a type takes text. " +
	"The words after \"absent\" say what applies if you leave the key out. " +
	"Each kind of step, such as `ask` or `show`, links to an example. To try one, insert its steps after the stage " +
	"`review` in the first definition of [Procedures as data](definitions.md).\n\n" +
	"This page is generated from the Go types in `internal/procedure/flow`, mostly from the first sentence of each comment " +
	"or `doc` tag. `go doc ./internal/procedure/flow Notice` shows the whole text for one type. " +
	"After editing a comment, run `go test ./internal/procedure/flow -run Reference -update`.\n\n"

// referenceSections returns the types that have a heading, in the order in which an author meets them. The keys of any
// other type stand below the one key that has it.
func referenceSections() (sections []reflect.Type) {
	for _, value := range []any{
		flow.Definition{},
		flow.Field{},
		flow.Line{},
		flow.Stage{},
		flow.Answer{},
		flow.Who{},
		flow.Test{},
		flow.Period{},
		procedure.Basis{},
		flow.Clock{},
		flow.Act{},
		flow.Each{},
		flow.Every{},
		flow.Notice{},
		flow.Copy{},
		flow.Wait{},
		flow.Entry{},
		flow.Open{},
		flow.Call{},
		flow.Issue{},
		flow.End{},
		flow.Gap{},
		flow.NamedUnit{},
		flow.NamedPerson{},
	} {
		sections = append(sections, reflect.TypeOf(value))
	}
	return sections
}

// readExample returns the example of a verb: the parts that it adds to a definition.
func readExample(t *testing.T, verb string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/verbs/" + verb + ".yaml")
	require.NoError(t, err, "every verb has an example")
	return string(text)
}

// listVerbs returns the keys of a line from ask on.
func listVerbs() (verbs []string) {
	for _, f := range reflect.VisibleFields(reflect.TypeFor[flow.Line]()) {
		if f.Name == "Ask" || len(verbs) > 0 {
			verbs = append(verbs, keyOfField(f))
		}
	}
	return verbs
}

func keyOfField(f reflect.StructField) string {
	key, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	return key
}

func TestTheExamplesOfTheReferencePassTheChecker(t *testing.T) {
	t.Parallel()
	guide, err := os.ReadFile("../../../docs/definitions.md")
	require.NoError(t, err)

	_, first, _ := strings.Cut(string(guide), "```yaml\n")
	first, _, _ = strings.Cut(first, "```")
	for _, verb := range listVerbs() {
		d, err := yamlfile.Read([]byte(first))
		require.NoError(t, err)
		example := readExample(t, verb)
		require.Contains(t, example, verb+":")
		more, err := yamlfile.Read([]byte("format: 7\n" + example))
		require.NoError(t, err, verb)
		d.Form, d.Clocks = append(d.Form, more.Form...), more.Clocks
		flowtest.Insert(d, "done", more.Order...)
		require.Empty(t, checker.Check(d).Flaws, verb)
		_, err = flow.Publish(d.Text(), "XW", "xw-own", 1)
		require.NoError(t, err, verb)
	}
}

func TestTheReferenceHasEveryKeyAndIsCurrent(t *testing.T) {
	t.Parallel()
	r := reference{comments: readComments(t, ".", "..", "../../../rules")}
	fmt.Fprintf(&r.page, referenceHead, readExample(t, "show"))
	for _, section := range referenceSections() {
		r.writeSection(section)
	}

	require.Empty(t, r.repeated, "several keys have these types: add them to referenceSections")
	require.Empty(t, r.uncommented, "give these keys a comment or a doc tag")
	page := strings.TrimSpace(r.page.String()) + "\n"
	if *updatesReference {
		require.NoError(t, os.WriteFile(referencePage, []byte(page), 0o600))
	}

	stored, err := os.ReadFile(referencePage)
	require.NoError(t, err)
	require.Equal(t, page, string(stored), "run go test ./internal/procedure/flow -run Reference -update")
}

// readComments returns the comments in some packages: of a type by flow.Field, of its field by flow.Field.Name, and of
// its constant by flow.Op=sum.
func readComments(t *testing.T, folders ...string) map[string]string {
	t.Helper()
	comments := map[string]string{}
	for _, folder := range folders {
		files, err := filepath.Glob(folder + "/*.go")
		require.NoError(t, err)
		for _, name := range slices.DeleteFunc(files, func(name string) bool {
			return strings.HasSuffix(name, "_test.go")
		}) {
			file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
			require.NoError(t, err)
			for _, decl := range file.Decls {
				if general, ok := decl.(*ast.GenDecl); ok {
					addComments(comments, file.Name.Name+".", general)
				}
			}
		}
	}

	return comments
}

func addComments(comments map[string]string, prefix string, decl *ast.GenDecl) {
	add := func(name string, comment *ast.CommentGroup) {
		comments[prefix+name] = strings.Join(strings.Fields(comment.Text()), " ")
	}
	for _, spec := range decl.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			add(spec.Name.Name, decl.Doc)
			if object, ok := spec.Type.(*ast.StructType); ok {
				for _, f := range object.Fields.List {
					for _, name := range f.Names {
						add(spec.Name.Name+"."+name.Name, cmp.Or(f.Comment, f.Doc))
					}
				}
			}
		case *ast.ValueSpec:
			for _, value := range spec.Values {
				if literal, ok := value.(*ast.BasicLit); ok {
					add(fmt.Sprint(spec.Type, "=", strings.Trim(literal.Value, `"`)), commentOfValue(spec))
				}
			}
		}
	}
}

// commentOfValue returns the comment beside a constant, or else the one above it. A comment above that begins with the
// constant's name is for programmers, and does not count.
func commentOfValue(spec *ast.ValueSpec) *ast.CommentGroup {
	if spec.Comment != nil || strings.HasPrefix(spec.Doc.Text(), spec.Names[0].Name) {
		return spec.Comment
	}
	return spec.Doc
}

// reference is the page while it is written.
type reference struct {
	comments    map[string]string
	written     []reflect.Type
	repeated    []reflect.Type
	uncommented []string
	page        strings.Builder
}

func (r *reference) writeSection(object reflect.Type) {
	intro := r.comments[object.String()]
	needsWholeComment := slices.Contains([]string{"Line", "Test", "Period", "Each", "Every"}, object.Name())
	if !needsWholeComment {
		intro = firstSentence(intro) + "."
	}
	fmt.Fprintf(&r.page, "## %s\n\n%s\n\n%s\n", object.Name(), intro, r.listKeys(object, ""))
}

// listKeys returns a list item for each key of an object. The keys whose names say enough share the first item.
func (r *reference) listKeys(object reflect.Type, indent string) string {
	if slices.Contains(r.written, object) {
		r.repeated = append(r.repeated, object)
		return ""
	}

	r.written = append(r.written, object)
	var obvious []string
	var items strings.Builder
	for _, f := range reflect.VisibleFields(object) {
		key := keyOfField(f)
		if key == "" || key == "-" {
			continue
		}

		owner := object
		if len(f.Index) > 1 {
			owner = object.Field(f.Index[0]).Type
		}
		words := firstSentence(r.describeKey(owner, f))
		if words == "" {
			r.uncommented = append(r.uncommented, owner.String()+"."+f.Name)
		}

		values := r.describeValues(f, indent+"  ")
		head := nameKey(f, values != "")
		if isObvious(key, words) {
			obvious = append(obvious, head)
			continue
		}

		isVerb := object == reflect.TypeFor[flow.Line]() && slices.Contains(listVerbs(), key)
		example := phrase.If(isVerb, " ([example](../internal/procedure/flow/testdata/verbs/"+key+".yaml))")
		fmt.Fprintf(&items, "%s- %s: %s%s.\n%s", indent, head, words, example, values)
		inner := elementOf(f.Type)
		if inner.Kind() == reflect.Struct && !slices.Contains(referenceSections(), inner) {
			items.WriteString(r.listKeys(inner, indent+"  "))
		}
	}

	return phrase.If(len(obvious) > 0, indent+"- "+strings.Join(obvious, ", ")+"\n") + items.String()
}

// isObvious reports whether a description only repeats a usual key, as "of the step" does for a title.
func isObvious(key, words string) bool {
	usual := []string{"name", "title", "basis", "who", "login", "do"}
	return slices.Contains(usual, key) && len(strings.Fields(words)) <= 4 && !strings.Contains(words, "variables")
}

// firstSentence returns the first sentence of a text without its full stop. A sentence about the default
// value is kept too.
func firstSentence(text string) string {
	first, rest, _ := strings.Cut(text, ". ")
	if strings.HasPrefix(rest, "Absent") {
		first += ". " + firstSentence(rest)
	}
	return strings.TrimSuffix(first, ".")
}

// describeKey joins the comment and the doc tag of a field. Beside a tag, a comment counts only if it begins with the
// field's name: any other is about several fields.
func (r *reference) describeKey(owner reflect.Type, f reflect.StructField) string {
	comment, tag := strings.TrimSuffix(r.comments[owner.String()+"."+f.Name], "."), f.Tag.Get("doc")
	rest, isOwn := strings.CutPrefix(comment, f.Name)
	if !isOwn {
		return cmp.Or(tag, comment)
	}
	for _, lead := range []string{":", " is", " are"} {
		rest = strings.TrimPrefix(rest, lead+" ")
	}
	return strings.TrimSpace(rest) + phrase.If(tag != "", "; "+tag)
}

// describeValues returns a list of the values of an enumeration, or "" if none of their constants has a comment.
func (r *reference) describeValues(f reflect.StructField, indent string) string {
	var list strings.Builder
	hasComment := false
	for value := range strings.SplitSeq(f.Tag.Get("enum"), ",") {
		comment := r.comments[f.Type.String()+"="+value]
		hasComment = hasComment || comment != ""
		fmt.Fprintf(&list, "%s- `%s`%s\n", indent, value, phrase.If(comment != "", ": "+comment))
	}
	return phrase.If(hasComment, list.String())
}

// nameKey returns a key with its type. hasValues says that its values are listed below it, which makes
// the type needless.
func nameKey(f reflect.StructField, hasValues bool) string {
	bold := phrase.If(!strings.Contains(f.Tag.Get("json"), ",omit"), "**")
	typeName := describeType(f.Type, f.Tag.Get("enum"))
	return bold + "`" + keyOfField(f) + "`" + bold + phrase.If(typeName != "text" && !hasValues, " ("+typeName+")")
}

// elementOf returns the type behind pointers and lists.
func elementOf(of reflect.Type) reflect.Type {
	for of.Kind() == reflect.Pointer || of.Kind() == reflect.Slice {
		of = of.Elem()
	}
	return of
}

func describeType(of reflect.Type, enum string) string {
	switch kind := of.Kind(); {
	case kind == reflect.Pointer:
		return describeType(of.Elem(), enum)
	case kind == reflect.Slice:
		return describeType(of.Elem(), enum) + "[]"
	case enum != "":
		return "`" + strings.ReplaceAll(enum, ",", "|") + "`"
	case slices.Contains(referenceSections(), of):
		return fmt.Sprintf("[%s](#%s)", of.Name(), strings.ToLower(of.Name()))
	case kind == reflect.Struct:
		return of.Name()
	case kind == reflect.Map:
		return "map"
	case kind == reflect.Bool:
		return "boolean"
	case kind == reflect.String:
		return "text"
	}
	return "integer"
}
