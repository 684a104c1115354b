package rest

import (
	"reflect"

	"github.com/danielgtaylor/huma/v2"
)

// Schemas says how a module's types appear in the OpenAPI document.
type Schemas struct {
	// Prefixes keep types of the same name apart: those of a package, given by its path, carry the prefix in their names.
	Prefixes map[string]string
	// Aliases have a type described, and checked in requests, by the schema of another.
	Aliases []Alias
}

// Alias is a type with the type that provides its schema.
type Alias struct{ Type, Schema reflect.Type }

// AliasOf has T described by S.
func AliasOf[T any, S huma.SchemaProvider]() Alias {
	return Alias{reflect.TypeFor[T](), reflect.TypeFor[S]()}
}

// PackageOf returns the path of a type's package.
func PackageOf[T any]() string { return reflect.TypeFor[T]().PkgPath() }

// OneOf is the schema of a string with a fixed set of values. A field that takes fewer says so in a tag of its own.
func OneOf[T ~string](values []T) *huma.Schema {
	s := &huma.Schema{Type: huma.TypeString, Enum: make([]any, len(values))}
	for i, v := range values {
		s.Enum[i] = string(v)
	}
	return s
}
