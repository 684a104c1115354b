package rest

import (
	"reflect"

	"github.com/danielgtaylor/huma/v2"
)

// replaceNilLists replaces nil slices with empty ones before a response is written, so that no list is null. It copies what
// it changes, because responses share memory with caches and the catalogue.
func replaceNilLists(_ huma.Context, _ string, v any) (any, error) {
	rv := reflect.ValueOf(v)
	if !rv.IsValid() {
		return v, nil
	}
	return withoutNilSlices(rv).Interface(), nil
}

// withoutNilSlices returns a copy of v with empty slices in place of nil ones. Maps, interfaces and byte slices stay as they are.
func withoutNilSlices(v reflect.Value) reflect.Value {
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() || v.Elem().Kind() != reflect.Struct || !v.Elem().CanInterface() {
			return v
		}
		p := reflect.New(v.Elem().Type())
		p.Elem().Set(withoutNilSlices(v.Elem()))
		return p
	case reflect.Slice:
		if v.Type() == rawMessage || v.Type().Elem().Kind() == reflect.Uint8 {
			return v
		}
		s := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		for i := range v.Len() {
			s.Index(i).Set(withoutNilSlices(v.Index(i)))
		}
		return s
	case reflect.Struct:
		c := reflect.New(v.Type()).Elem()
		c.Set(v)
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				c.Field(i).Set(withoutNilSlices(v.Field(i)))
			}
		}
		return c
	}
	return v
}
