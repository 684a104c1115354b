package rest

import (
	"reflect"
	"strings"

	"github.com/danielgtaylor/huma/v2"
)

// Config returns the huma configuration of the API: strict JSON, errors in Chinese, and lists that are never null.
func Config(doc *huma.OpenAPI) huma.Config {
	return huma.Config{
		OpenAPI:                      doc,
		Formats:                      map[string]huma.Format{"application/json": strictFormat, "json": strictFormat},
		DefaultFormat:                "application/json",
		RejectUnknownQueryParameters: true,
		Transformers:                 []huma.Transformer{translateErrors, replaceNilLists},
	}
}

// RequestsOnly is a schema registry that skips response schemas. Request schemas validate input; response schemas serve
// only the OpenAPI document and take most of the time of registering routes.
type RequestsOnly struct{ huma.Registry }

// Schema returns an empty schema for a response body, and the wrapped registry's schema otherwise. It recognises a
// response body by hint, the schema name that huma proposes, which then begins with Reply or StatusReply.
func (r RequestsOnly) Schema(t reflect.Type, allowRef bool, hint string) *huma.Schema {
	if strings.HasPrefix(hint, "Reply[") || strings.HasPrefix(hint, "StatusReply[") {
		return &huma.Schema{}
	}
	return r.Registry.Schema(t, allowRef, hint)
}

// ProblemResponse returns the OpenAPI description of an error response.
func ProblemResponse(doc *huma.OpenAPI) *huma.Response {
	schema := doc.Components.Schemas.Schema(reflect.TypeFor[Problem](), true, "Problem")
	return &huma.Response{Description: "出错", Content: map[string]*huma.MediaType{ProblemType: {Schema: schema}}}
}

// FinishDocument makes an OpenAPI document match the API: it marks lists as not nullable, and removes
// huma's own error model.
func FinishDocument(doc *huma.OpenAPI) {
	schemas := doc.Components.Schemas.Map()
	delete(schemas, "ErrorModel")
	delete(schemas, "ErrorDetail")
	for _, schema := range schemas {
		markListsNotNull(schema)
	}

	for _, item := range doc.Paths {
		for _, op := range []*huma.Operation{item.Get, item.Post, item.Put, item.Delete} {
			if op == nil {
				continue
			}
			for _, response := range op.Responses {
				for _, media := range response.Content {
					markListsNotNull(media.Schema)
				}
			}
		}
	}
}

func markListsNotNull(s *huma.Schema) {
	if s == nil {
		return
	}
	if s.Type == huma.TypeArray {
		s.Nullable = false
	}
	markListsNotNull(s.Items)
	for _, p := range s.Properties {
		markListsNotNull(p)
	}
}
