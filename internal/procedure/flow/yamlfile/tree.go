package yamlfile

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
	"golang.org/x/text/width"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// fileReader converts the YAML of a definition to JSON values. It reads each node according to the Go type of its
// destination, and ignores the type that YAML would infer. It refuses what the API would refuse when the editor saves
// the definition.
type fileReader struct {
	lines  []string
	fields []flow.Field // name, title, type and decimal places of each field of the form, as written
	names  []string     // everything that the file gives a name to
	size   int          // the size of the nodes visited so far, which aliases can multiply
}

// maxNesting keeps a definition within the depth that the API takes.
const maxNesting = 30

// valueSlot describes the position of a value in the file, which decides how it is read.
type valueSlot struct {
	key    string
	tag    reflect.StructTag
	owner  reflect.Type // the struct that has the key; nil in a map
	money  bool         // its numbers are stored in fen (0.01 yuan)
	places int          // its numbers have this many decimal places
	depth  int
}

type member struct{ key, value *yaml.Node }

func isNull(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode && n.ShortTag() == "!!null" }

func resolveAlias(n *yaml.Node) *yaml.Node { return cmp.Or(n.Alias, n) }

// foldText returns text trimmed, in lower case, and with full-width characters converted to half-width.
func foldText(text string) string { return strings.ToLower(strings.TrimSpace(width.Fold.String(text))) }

// errorAt returns an error for a node. A typing mistake in the node's line replaces the message, as the likelier cause.
func (r *fileReader) errorAt(n *yaml.Node, format string, args ...any) error {
	if n.Line >= 1 && n.Line <= len(r.lines) {
		if says := typoIn(r.lines[n.Line-1]); says != "" {
			return lineError(n.Line, "%s", says)
		}
	}
	return lineError(n.Line, format, args...)
}

// checkLimits adds a node to the size read so far, and refuses a file that is too large or nested too deeply.
func (r *fileReader) checkLimits(n *yaml.Node, depth int) error {
	r.size += 1 + len(n.Value)
	if r.size > 4*flow.MaxBytes {
		return errTooLarge
	}
	if depth > maxNesting {
		return lineError(n.Line, "嵌套层数过多")
	}
	return nil
}

// readMembers returns the members of a mapping, including merged ones (<<). Its own keys come first and
// override merged ones.
func (r *fileReader) readMembers(n *yaml.Node, depth int) (all []member, err error) {
	var merged []*yaml.Node
	seen := map[string]int{}
	for pair := range slices.Chunk(n.Content, 2) {
		key, value := pair[0], resolveAlias(pair[1])
		if err := r.checkLimits(key, depth); err != nil {
			return nil, err
		}
		if line, twice := seen[foldText(key.Value)]; twice {
			return nil, lineError(key.Line, "%.40s 与第 %d 行重复，请仅保留一处；如为新的列表项，须以“- ”开头",
				key.Value, line)
		}
		seen[foldText(key.Value)] = key.Line
		switch {
		case key.ShortTag() != "!!merge":
			all = append(all, member{resolveAlias(key), value})
		case value.Kind == yaml.SequenceNode:
			merged = value.Content
		default:
			merged = []*yaml.Node{value}
		}
	}

	for _, other := range merged {
		if other = resolveAlias(other); other.Kind != yaml.MappingNode {
			return nil, lineError(other.Line, "<< 仅可引用“名称: 内容”格式的段落")
		}
		more, err := r.readMembers(other, depth+1)
		if err != nil {
			return nil, err
		}
		for _, m := range more {
			if _, own := seen[foldText(m.key.Value)]; !own {
				all, seen[foldText(m.key.Value)] = append(all, m), m.key.Line
			}
		}
	}

	return all, nil
}

// memberText returns the scalar under a key of a mapping, or "".
func memberText(all []member, key string) string {
	if m := slicex.Locate(all, func(m member) bool { return foldText(m.key.Value) == key }); m != nil {
		return m.value.Value
	}
	return ""
}

// fieldFromMembers returns the name, title, type and decimal places of a field or column, which reading
// other values needs.
func fieldFromMembers(all []member) flow.Field {
	places, _ := strconv.Atoi(foldText(memberText(all, "places"))) // readValue reports the error
	return flow.Field{
		Name:   memberText(all, "name"),
		Title:  memberText(all, "title"),
		Type:   procedure.FieldType(memberText(all, "type")),
		Places: places,
	}
}

// collectNames adds to r.names and r.fields the names and form fields declared under n, which reading
// other values needs.
func (r *fileReader) collectNames(n *yaml.Node) {
	if n.Kind == yaml.MappingNode {
		all, _ := r.readMembers(n, 0) // readValue reports the error
		name := cmp.Or(memberText(all, "name"), memberText(all, "as"))
		r.names = append(r.names, name)
		if name != "" && memberText(all, "type") != "" {
			r.fields = append(r.fields, fieldFromMembers(all))
			return // its columns are no fields
		}
	}
	for _, inner := range n.Content {
		r.collectNames(inner)
	}
}

// readValue converts a YAML node to the JSON value for the Go type t, and refuses a node that does not fit t.
func (r *fileReader) readValue(n *yaml.Node, t reflect.Type, at valueSlot) (any, error) {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if err := r.checkLimits(n, at.depth); err != nil {
		return nil, err
	}
	if !strings.HasPrefix(n.ShortTag(), "!!") || n.ShortTag() == "!!binary" {
		return nil, lineError(n.Line, "文本以 ! 开头，请加半角引号")
	}

	at.depth++
	switch kind := t.Kind(); {
	case kind == reflect.Slice:
		return r.readList(n, t.Elem(), at)
	case (kind != reflect.Struct && kind != reflect.Map) || reflect.PointerTo(t).Implements(textUnmarshaler):
		return r.readScalar(n, t, at)
	case n.Kind != yaml.MappingNode:
		return nil, r.errorAt(n, "%s 的格式应为“名称: 内容”%s", at.key, describeKeys(t))
	}

	return r.readObject(n, t, at)
}

var joinedNames = regexp.MustCompile(`^[a-z][a-z0-9_.]*(\s*[，、；]\s*[a-z][a-z0-9_.]*)+$`)

func (r *fileReader) readList(n *yaml.Node, of reflect.Type, at valueSlot) (any, error) {
	if n.Kind != yaml.SequenceNode {
		return nil, r.errorAt(n, "%s 须为列表：请置于 [ ] 内，或每项一行并以“- ”开头", at.key)
	}

	all := []any{}
	for _, item := range n.Content {
		switch item = resolveAlias(item); {
		case isNull(item):
			return nil, lineError(item.Line, "%s 中存在空项，请填写或删除", at.key)
		case item.Style == 0 && joinedNames.MatchString(item.Value):
			return nil, lineError(item.Line, "分隔符使用了全角逗号、顿号或分号，请改为半角逗号“,”")
		}
		v, err := r.readValue(item, of, at)
		if err != nil {
			return nil, err
		}
		all = append(all, v)
	}

	return all, nil
}

// readObject reads a mapping as a value of t, which is a struct or a map.
func (r *fileReader) readObject(n *yaml.Node, t reflect.Type, at valueSlot) (any, error) {
	all, err := r.readMembers(n, at.depth)
	if err != nil {
		return nil, err
	}

	about := cmp.Or(memberText(all, "of"), memberText(all, "name"))
	of := slicex.Locate(r.fields, func(f flow.Field) bool { return f.Name == about })
	own := fieldFromMembers(all)
	if t == reflect.TypeFor[flow.Field]() {
		of = &own
	}

	out, fields := map[string]any{}, jsonFields(t)
	for _, m := range all {
		typ, inner := slotOfMember(m.key, t, fields, of, at)
		known := typ != nil
		bare := n.Style == yaml.FlowStyle && isNull(m.value) && m.value.Value == ""
		switch {
		case bare && !known:
			return nil, r.errorAt(m.key, "“%.20s”被半角逗号拆分为另一项。数字不得含逗号，含逗号的文本请加半角引号",
				m.key.Value)
		case !known ||
			strings.ContainsFunc(inner.key, func(c rune) bool { return isInvisible(c) || c == '\n' || c == '\t' }):
			return nil, r.errorAt(m.key, "无法识别 %.40q，请核对拼写和缩进%s", m.key.Value, describeKeys(t))
		case bare && (typ.Kind() == reflect.Bool || t.Kind() == reflect.Map):
			return nil, r.errorAt(m.key, "%.40s 缺少内容", inner.key)
		case isNull(m.value):
			continue
		}

		if out[inner.key], err = r.readValue(m.value, typ, inner); err != nil {
			return nil, err
		}
	}

	for _, f := range fields {
		if _, given := out[f.Name]; !given && isRequired(f) {
			return nil, r.errorAt(n, "%s 中缺少 %s", at.key, f.Name)
		}
	}
	return out, nil
}

// slotOfMember returns the type and the slot of the value that a key has in an object of the type owner, which has the
// given fields and stands in the slot at. The type is nil if owner has no such key. of is the form's field that the
// object is about, or nil; it decides how numbers are read.
func slotOfMember(
	key *yaml.Node, owner reflect.Type, fields []reflect.StructField, of *flow.Field, at valueSlot,
) (reflect.Type, valueSlot) {
	slot := valueSlot{key: key.Value, depth: at.depth}
	if owner.Kind() == reflect.Map && key.Kind == yaml.ScalarNode {
		return owner.Elem(), slot
	}
	name := foldText(key.Value)
	f := slicex.Locate(fields, func(f reflect.StructField) bool { return f.Name == name })
	if f == nil {
		return nil, slot
	}

	slot.key = f.Name
	slot.tag = f.Tag
	slot.owner = owner
	isEmbedded := len(f.Index) != 1 // the numbers of an embedded ratio are no amounts
	switch {
	case owner == reflect.TypeFor[flow.Computed]() || owner == reflect.TypeFor[flow.Band]():
		// A band's value is one of the field.
		slot.money, slot.places = at.money, at.places
	case of != nil && !isEmbedded:
		slot.money = isMoney(string(of.Type))
		if f.Name != "places" && of.Places <= flow.MaxPlaces {
			slot.places = of.Places
		}
	}
	return f.Type, slot
}

// jsonFields lists the fields of a struct, with their JSON names as Name.
func jsonFields(t reflect.Type) (all []reflect.StructField) {
	if t.Kind() != reflect.Struct {
		return nil
	}
	for _, f := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if f.IsExported() && !f.Anonymous && name != "-" {
			f.Name = cmp.Or(name, f.Name)
			all = append(all, f)
		}
	}
	return all
}

func isOmittable(tag reflect.StructTag) bool { return strings.Contains(tag.Get("json"), ",omit") }

// isRequired reports whether a file must give f: it is not omittable, and is or contains an enumeration. Check
// reports other omissions.
func isRequired(f reflect.StructField) bool {
	return !isOmittable(f.Tag) &&
		((f.Tag.Get("enum") != "" && f.Type.Kind() == reflect.String) ||
			slices.ContainsFunc(jsonFields(f.Type), isRequired))
}

// describeKeys returns the end of an error message that lists the keys of a struct type; "" for any other type.
func describeKeys(t reflect.Type) string {
	if t.Kind() != reflect.Struct {
		return ""
	}
	return "。此处可填写：" + phrase.Join(jsonFields(t), func(f reflect.StructField) string { return f.Name })
}
