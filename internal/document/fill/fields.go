// Package fill fills the placeholders of a Word file from a Go struct.
package fill

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
)

// Type is what a placeholder holds.
type Type string

// The types of placeholder.
const (
	Text    Type = "text"
	Flag    Type = "flag"
	Picture Type = "picture"
	Texts   Type = "texts"
	List    Type = "list"
	Group   Type = "group"
)

// Image is the value of a placeholder that prints a picture. Width and Height are in millimetres.
type Image struct {
	PNG           []byte
	Width, Height int
}

// Field is a placeholder.
type Field struct {
	Name, Help string
	Type       Type
	Required   bool
	// Either means that a template needs at least one of the fields of the struct that are so marked.
	Either bool
	// Fields are the placeholders inside a list or a group.
	Fields []*Field
	index  []int
	// takesWord means that a template may write {{name：word}}. See Template.Mentions.
	takesWord bool
}

// The placeholders that every list has.
const (
	positionName = "序号"
	itemName     = "本项"
)

// FieldsOf returns the placeholders of a struct type, from the tags doc and help.
func FieldsOf(t reflect.Type) (fields []*Field, err error) {
	for _, f := range reflect.VisibleFields(t) {
		name, option, _ := strings.Cut(f.Tag.Get("doc"), ",")
		if name == "" {
			continue
		}

		field := &Field{
			Name:      name,
			Help:      f.Tag.Get("help"),
			Required:  option == "required",
			Either:    option == "either",
			index:     f.Index,
			takesWord: option == "word",
		}
		if err := field.setType(f.Type); err != nil {
			return nil, fmt.Errorf("%s.%s: %w", t, f.Name, err)
		}
		if findField(fields, name) != nil {
			return nil, fmt.Errorf("%s has two placeholders %s", t, name)
		}

		fields = append(fields, field)
	}
	return fields, nil
}

// setType sets the placeholder's Type from a Go type, and reads the nested fields of a struct or a slice of structs.
func (f *Field) setType(t reflect.Type) (err error) {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch zero := reflect.Zero(t); {
	case t == reflect.TypeFor[Image]():
		f.Type = Picture
	case t == reflect.TypeFor[time.Time](), t.Kind() == reflect.String, zero.CanInt(), zero.CanUint():
		f.Type = Text
	case t.Kind() == reflect.Bool:
		f.Type = Flag
	case t.Kind() == reflect.Struct:
		f.Type = Group
		f.Fields, err = FieldsOf(t)
	case t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.String:
		f.Type = Texts
	case t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Struct:
		f.Type = List
		f.Fields, err = FieldsOf(t.Elem())
	default:
		err = fmt.Errorf("a placeholder cannot hold %s", t)
	}
	return err
}

func (f *Field) isList() bool { return f.Type == List || f.Type == Texts }

// tagText returns the field as it is written in a template, with its braces.
func (f *Field) tagText() string {
	if f.Type == List || f.Type == Group {
		return "{{#" + f.Name + "}}…{{/" + f.Name + "}}"
	}
	return "{{" + f.Name + "}}"
}

func findField(fields []*Field, name string) *Field {
	return slicex.First(fields, func(f *Field) bool { return f.Name == name })
}

// formatValue returns the text that a placeholder prints: 是 or 否 for a flag, a date in Chinese, a list joined by 、.
func formatValue(v reflect.Value) string {
	switch v = reflect.Indirect(v); {
	case !v.IsValid():
		return ""
	case v.Kind() == reflect.String:
		return v.String()
	case v.CanInt():
		return strconv.FormatInt(v.Int(), 10)
	case v.CanUint():
		return strconv.FormatUint(v.Uint(), 10)
	case v.Kind() == reflect.Bool && v.Bool():
		return "是"
	case v.Kind() == reflect.Bool:
		return "否"
	case v.Kind() == reflect.Slice:
		texts := make([]string, v.Len())
		for i := range texts {
			texts[i] = v.Index(i).String()
		}
		return strings.Join(texts, "、")
	}

	t, _ := v.Interface().(time.Time)
	if t.IsZero() {
		return ""
	}
	return t.In(calendar.Zone).Format("2006年1月2日")
}

// hasValue reports whether a value is neither zero nor empty, so that its block is shown.
func hasValue(v reflect.Value) bool {
	if v.Kind() == reflect.Slice {
		return v.Len() > 0
	}
	return v.IsValid() && !v.IsZero()
}
