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

// Enumeration is a string type that lists its values.
type Enumeration[T any] interface {
	~string
	Values() []T
}

// EnumOf returns an Alias that restricts every field of type T to T.Values() in the API's schema. An enum tag
// can narrow a field.
func EnumOf[T Enumeration[T]]() Alias { return Alias{reflect.TypeFor[T](), reflect.TypeFor[enum[T]]()} }

// enum provides the schema of T.
type enum[T Enumeration[T]] string

// Schema returns a string schema that allows the values of T.
func (enum[T]) Schema(huma.Registry) *huma.Schema {
	s := &huma.Schema{Type: huma.TypeString}
	for _, v := range T("").Values() {
		s.Enum = append(s.Enum, string(v))
	}
	return s
}

// PackageOf returns the path of a type's package.
func PackageOf[T any]() string { return reflect.TypeFor[T]().PkgPath() }
