package rest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/plaintext"
)

// The bounds of a JSON body.
const (
	maxDepth = 32
	maxNames = 20_000
)

// strictError is why a body is not accepted. Its text survives huma, which passes on only messages.
type strictError struct {
	code, path, text string
}

const strictMark = "\x00strict\x00"

// Error encodes the code, path and text in a message that parseStrictError decodes.
func (e *strictError) Error() string { return strictMark + e.code + "\x00" + e.path + "\x00" + e.text }

// parseStrictError decodes the message of a strictError. ok is false for any other message.
func parseStrictError(message string) (e ProblemError, ok bool) {
	rest, marked := strings.CutPrefix(message, strictMark)
	parts := strings.SplitN(rest, "\x00", 3)
	if !marked || len(parts) != 3 {
		return e, false
	}
	return ProblemError{Code: parts[0], Path: parts[1], Message: parts[2]}, true
}

// strictFormat is JSON as this API reads it: no duplicate, unknown or differently written name, no trailing data,
// valid UTF-8, no control characters in texts, a bounded depth. encoding/json alone would take Title for title and
// the last of two equal names, and replace broken UTF-8 in silence. Texts are normalised (plaintext.NormalizeText),
// those of free JSON too.
var strictFormat = huma.Format{
	Marshal: func(w io.Writer, v any) error { return json.NewEncoder(w).Encode(v) },
	Unmarshal: func(data []byte, v any) error {
		p := &parser{body: true}
		tree, err := p.parse(data)
		if err != nil {
			return err
		}
		if generic, ok := v.(*any); ok {
			*generic = convertNumbers(tree)
			return nil
		}
		if err := checkShape(tree, reflect.TypeOf(v).Elem(), "", ""); err != nil {
			return err
		}

		if p.normalized {
			if data, err = json.Marshal(tree); err != nil {
				return err
			}
		}

		if err := json.Unmarshal(data, v); err != nil {
			return &strictError{code: "input.type", path: "", text: "数据类型不符"}
		}
		return nil
	},
}

// readJSON decodes JSON from a string, such as a form field, as strictly as a request body.
func readJSON(text string, into any) error {
	return asInputProblem("", strictFormat.Unmarshal([]byte(text), into))
}

// OneLine refuses a form field that has line breaks or control characters.
func OneLine(field, text string) error {
	return asInputProblem("", checkControlCharacters(field, text, false))
}

// asInputProblem converts a strictError to a problem, and returns nil and other errors unchanged.
func asInputProblem(operation string, err error) error {
	if err == nil {
		return nil
	}
	e, ok := parseStrictError(err.Error())
	if !ok {
		return err
	}
	e.Message = describeError(operation, e)
	p := NewProblem(http.StatusBadRequest, e.Code, e.Message+"。")
	if e.Path != "" {
		p.Errors = []ProblemError{e}
	}
	return p
}

// parser reads one JSON value.
type parser struct {
	body       bool   // the value is a request body, whose member "file" may be the text of a file
	root       string // the path of the value
	normalized bool   // some text differs from what was sent

	d     *json.Decoder
	names int
}

// canonicalize parses JSON strictly and re-encodes it with sorted names, normalised texts, numbers as written
// and no white space.
func (p *parser) canonicalize(operation string, data []byte) ([]byte, error) {
	tree, err := p.parse(data)
	if err != nil {
		return nil, asInputProblem(operation, err)
	}
	return json.Marshal(tree)
}

// parse decodes one JSON value into maps and slices, with normalised texts and numbers as written. It refuses invalid
// UTF-8, duplicate names, control characters, excessive size and trailing data.
func (p *parser) parse(data []byte) (any, error) {
	if !utf8.Valid(data) {
		return nil, &strictError{code: "input.encoding", path: "", text: "内容不是有效的 UTF-8 文字"}
	}
	p.d = json.NewDecoder(bytes.NewReader(data))
	p.d.UseNumber()
	v, err := p.parseValue(p.root, 0)
	if err != nil {
		return nil, err
	}
	if _, err := p.d.Token(); !errors.Is(err, io.EOF) {
		return nil, &strictError{code: "input.trailing", path: "", text: "内容末尾存在多余数据"}
	}
	return v, nil
}

func (p *parser) parseValue(path string, depth int) (any, error) {
	if depth > maxDepth {
		return nil, &strictError{code: "input.depth", path: "", text: fmt.Sprintf("层级过深，最多 %d 层", maxDepth)}
	}

	t, err := p.d.Token()
	if err != nil {
		return nil, &strictError{code: "input.malformed", path: path, text: "不是完整有效的 JSON"}
	}

	switch t := t.(type) {
	case json.Delim:
		if t == '[' {
			return p.parseList(path, depth)
		}
		return p.parseObject(path, depth)
	case string:
		if p.body && path == "file" { // checkShape decides
			return t, nil
		}
		text := normalizeField(path, t)
		p.normalized = p.normalized || text != t
		return text, checkControlCharacters(path, text, true)
	}

	return t, nil
}

// secretFields are the names of the inputs that hold passwords and tokens.
var secretFields = []string{"password", "old", "new", "again", "secret", "token"}

// normalizeField applies plaintext.NormalizeText to the text at an input path, except to secretFields
// outside a case's form.
func normalizeField(path, text string) string {
	members := strings.Split(path, ".")
	if slices.Contains(secretFields, members[len(members)-1]) && !slices.Contains(members, "form") {
		return text
	}
	return plaintext.NormalizeText(text)
}

func (p *parser) parseList(path string, depth int) (any, error) {
	list := []any{}
	for p.d.More() {
		v, err := p.parseValue(fmt.Sprintf("%s[%d]", path, len(list)), depth+1)
		if err != nil {
			return nil, err
		}
		list = append(list, v)
	}
	return list, p.parseClosingDelimiter(path)
}

func (p *parser) parseObject(path string, depth int) (any, error) {
	object := map[string]any{}
	for p.d.More() {
		t, err := p.d.Token()
		name, ok := t.(string)
		if err != nil || !ok {
			return nil, &strictError{code: "input.malformed", path: path, text: "不是完整有效的 JSON"}
		}
		if err := checkControlCharacters(path, name, false); err != nil {
			return nil, err
		}
		if _, twice := object[name]; twice {
			return nil, &strictError{code: "input.duplicate", path: childPath(path, name), text: "字段重复出现"}
		}

		p.names++
		if p.names > maxNames {
			return nil, &strictError{code: "input.too_large", path: "", text: "字段过多"}
		}
		v, err := p.parseValue(childPath(path, name), depth+1)
		if err != nil {
			return nil, err
		}

		object[name] = v
	}
	return object, p.parseClosingDelimiter(path)
}

func (p *parser) parseClosingDelimiter(path string) error {
	if _, err := p.d.Token(); err != nil {
		return &strictError{code: "input.malformed", path: path, text: "不是完整有效的 JSON"}
	}
	return nil
}

// childPath appends a member's name to a path, and shortens a long name for use in a message.
func childPath(path, name string) string {
	const longest = 60 // the length of a name in a message
	name = plaintext.Excerpt(name, longest)
	if path == "" {
		return name
	}
	return path + "." + name
}

// checkControlCharacters refuses control characters, which could forge a line of a log, a header or the reading order
// of a screen. lines allows line breaks and tabulators.
func checkControlCharacters(path, s string, lines bool) error {
	for _, r := range s {
		switch {
		case lines && (r == '\n' || r == '\t'):
		case r == '\n':
			return &strictError{code: "input.control", path: path, text: "仅限一行，请删除换行"}
		case r < 0x20 || (r >= 0x7f && r < 0xa0), // C0, DEL, C1
			r == 0x2028 || r == 0x2029,                             // line and paragraph separators
			r >= 0x202a && r <= 0x202e, r >= 0x2066 && r <= 0x2069, // direction overrides
			r == 0xfeff, r == utf8.RuneError: // byte order mark; what broken escapes become
			return &strictError{code: "input.control", path: path, text: "含有不可见的控制字符，请删除后重试"}
		}
	}
	return nil
}

// convertNumbers replaces, in place, each json.Number in tree by an int64, or by a string if it is no int64, and
// returns tree. Only huma's validator sees the result: the typed value is decoded from the text.
func convertNumbers(tree any) any {
	switch v := tree.(type) {
	case map[string]any:
		for name := range v {
			v[name] = convertNumbers(v[name])
		}
	case []any:
		for i := range v {
			v[i] = convertNumbers(v[i])
		}
	case json.Number:
		if n, err := v.Int64(); err == nil {
			return n
		}
		return v.String() // no field of the API is a fraction
	}
	return tree
}

var (
	rawMessage = reflect.TypeFor[json.RawMessage]()
	civilDay   = reflect.TypeFor[calendar.Date]()
)

// checkShape compares parsed JSON with type t. It refuses unknown member names (case-sensitive), control characters,
// blank texts tagged blank:"no", and days out of range (a calendar.Date, or format:"date"). Line breaks need the tag
// text:"lines". Free JSON (a form) is not checked, nor are the characters of the body's member "file" with text:"file",
// which its reader handles.
func checkShape(tree any, t reflect.Type, path string, tag reflect.StructTag) error {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t == rawMessage {
		return nil
	}

	switch v := tree.(type) {
	case string:
		// forever names a day that means no end
		if t == civilDay || (tag.Get("format") == "date" && v != tag.Get("forever")) {
			if err := calendar.CheckTyped(v); err != nil {
				return &strictError{code: "input.date_range", path: path, text: err.Error()}
			}
		}
		if tag.Get("blank") == "no" && plaintext.IsBlank(v) {
			return &strictError{code: "input.short", path: path, text: "不能为空"}
		}
		if t.Kind() == reflect.String && tag.Get("text") != "file" {
			return checkControlCharacters(path, v, tag.Get("text") == "lines")
		}
	case []any:
		if t.Kind() == reflect.Slice || t.Kind() == reflect.Array {
			for i := range v {
				if err := checkShape(v[i], t.Elem(), fmt.Sprintf("%s[%d]", path, i), tag); err != nil {
					return err
				}
			}
		}
	case map[string]any:
		if t.Kind() != reflect.Struct {
			return nil // json.Unmarshal judges
		}
		fields := jsonFields(t)
		for name := range v {
			f, known := fields[name]
			if !known {
				return &strictError{
					code: "input.unknown",
					path: childPath(path, name),
					text: "无法识别的字段（字段名区分大小写）",
				}
			}
			if err := checkShape(v[name], f.Type, childPath(path, name), f.Tag); err != nil {
				return err
			}
		}
	}

	return nil
}

// jsonFieldCache caches jsonFields by type. The types are those of the API, so there are few.
var jsonFieldCache sync.Map

// jsonFields returns the fields of a struct by JSON name, including those of embedded structs.
func jsonFields(t reflect.Type) map[string]reflect.StructField {
	if fields, ok := jsonFieldCache.Load(t); ok {
		return fields.(map[string]reflect.StructField)
	}

	fields := map[string]reflect.StructField{}
	for _, f := range reflect.VisibleFields(t) {
		if !f.IsExported() || f.Anonymous {
			continue
		}
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name != "-" {
			fields[cmp.Or(name, f.Name)] = f
		}
	}

	jsonFieldCache.Store(t, fields)
	return fields
}
