package rest

import (
	"reflect"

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
// originals. Maps, interfaces and byte slices stay as they are.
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
			if field := v.Field(i); field.CanSet() {
				fillNilSlices(field)
			}
		}
	}
}
