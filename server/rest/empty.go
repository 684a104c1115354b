package rest

import (
	"reflect"
	"strings"

	"github.com/danielgtaylor/huma/v2"
)

// replaceNilLists replaces nil slices with empty ones before a response is written, so that no list is null. It copies
// what it changes, because responses share memory with caches and the catalogue.
func replaceNilLists(_ huma.Context, _ string, v any) (any, error) {
	rv := reflect.ValueOf(v)
	if !rv.IsValid() {
		return v, nil
	}
	own := reflect.New(rv.Type()).Elem()
	own.Set(rv)
	fillNilSlices(own)
	return own.Interface(), nil
}

// fillNilSlices puts empty slices in place of the nil ones in v, and copies of what v points to in place of the
// originals. Maps, interfaces and byte slices stay as they are, and so does a struct that is left out when zero.
func fillNilSlices(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() || v.Elem().Kind() != reflect.Struct {
			return
		}
		p := reflect.New(v.Elem().Type())
		p.Elem().Set(v.Elem())
		fillNilSlices(p.Elem())
		v.Set(p)
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			return
		}
		s := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		for i := range reflect.Copy(s, v) {
			fillNilSlices(s.Index(i))
		}
		v.Set(s)
	case reflect.Struct:
		for i := range v.NumField() {
			field := v.Field(i)
			isZeroStruct := field.Kind() == reflect.Struct && field.IsZero()
			isLeftOut := isZeroStruct && strings.Contains(string(v.Type().Field(i).Tag), ",omitzero")
			if field.CanSet() && !isLeftOut {
				fillNilSlices(field)
			}
		}
	}
}
