package procedure

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"reflect"
	"strings"

	"gongzhi/calendar"
)

// Decode decodes a form strictly. It refuses unknown fields, keys in the wrong letter case, wrong types, bad dates and
// trailing content.
func Decode[T any](raw []byte) (T, error) {
	var form T
	d := json.NewDecoder(bytes.NewReader(raw))
	d.DisallowUnknownFields()

	if err := d.Decode(&form); err != nil {
		if _, ok := errors.AsType[*calendar.Error](err); ok {
			return form, Errorf(Invalid, "form.date", "日期不存在或格式有误，格式如 2026-10-26")
		}
		return form, errMalformed
	}

	if _, err := d.Token(); err != io.EOF {
		return form, Errorf(Invalid, "form.malformed", "表格格式有误：结尾有多余内容")
	}
	var tree any
	if err := json.Unmarshal(raw, &tree); err != nil || !hasExactNames(tree, reflect.TypeFor[T]()) {
		return form, errMalformed
	}

	return form, nil
}

var errMalformed = Errorf(Invalid, "form.malformed", "表格格式有误：含有无法识别的字段，或内容类型不符")

// hasExactNames reports whether every key in v is spelt with the letter case that type t declares. encoding/json
// accepts Title for title.
func hasExactNames(v any, t reflect.Type) bool {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch v := v.(type) {
	case map[string]any:
		if t.Kind() != reflect.Struct {
			return true
		}
		known := map[string]reflect.Type{}
		for _, f := range reflect.VisibleFields(t) { // those of embedded structs too
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			known[name] = f.Type
		}
		for name, inner := range v {
			field, ok := known[name]
			if !ok || !hasExactNames(inner, field) {
				return false
			}
		}
	case []any:
		if t.Kind() != reflect.Slice {
			return true
		}
		for _, inner := range v {
			if !hasExactNames(inner, t.Elem()) {
				return false
			}
		}
	}
	return true
}
