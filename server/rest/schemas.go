package rest

import (
	"reflect"

	"github.com/danielgtaylor/huma/v2"
)

// Schemas says how a module's types appear in the OpenAPI document.
type Schemas struct {
	// Prefixes maps a package path to the prefix of its schema names, to keep types of the same name apart.
	Prefixes map[string]string
	// Names has the published names of types that the prefix of their package would name otherwise.
	Names map[reflect.Type]string
	// Aliases describe and validate a type by the schema of another.
	Aliases []Alias
}

// Alias pairs a type with the type that provides its schema.
type Alias struct{ Type, Schema reflect.Type }

// AliasOf returns the alias that describes T by the schema of S.
func AliasOf[T any, S huma.SchemaProvider]() Alias {
	return Alias{reflect.TypeFor[T](), reflect.TypeFor[S]()}
}

// PackageOf returns the path of a type's package.
func PackageOf[T any]() string { return reflect.TypeFor[T]().PkgPath() }

// OneOf returns the schema of a string enum. A field that takes fewer values narrows it with its own tag.
func OneOf[T ~string](values []T) *huma.Schema {
	s := &huma.Schema{Type: huma.TypeString, Enum: make([]any, len(values))}
	for i, v := range values {
		s.Enum[i] = string(v)
	}
	return s
}
