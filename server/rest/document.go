package rest

import (
	"reflect"
	"strings"

	"github.com/danielgtaylor/huma/v2"
)

// Config is how an API with a document reads and writes: JSON to the letter, problems in Chinese, lists that are never null.
func Config(doc *huma.OpenAPI) huma.Config {
	return huma.Config{
		OpenAPI:                      doc,
		Formats:                      map[string]huma.Format{"application/json": strictFormat, "json": strictFormat},
		DefaultFormat:                "application/json",
		RejectUnknownQueryParameters: true,
		Transformers:                 []huma.Transformer{translate, emptyLists},
	}
}

// RequestsOnly is a registry that leaves out the schemas of replies. Requests are judged by theirs; those of replies are only for the
// document, and are most of the work of registering routes.
type RequestsOnly struct{ huma.Registry }

// Schema implements huma.Registry. The hint for a body begins with the name of the type that has it.
func (r RequestsOnly) Schema(t reflect.Type, allowRef bool, hint string) *huma.Schema {
	if strings.HasPrefix(hint, "Reply[") || strings.HasPrefix(hint, "StatusReply[") {
		return &huma.Schema{}
	}
	return r.Registry.Schema(t, allowRef, hint)
}

// ProblemResponse is how the document describes an answer that is a problem.
func ProblemResponse(doc *huma.OpenAPI) *huma.Response {
	schema := doc.Components.Schemas.Schema(reflect.TypeFor[Problem](), true, "Problem")
	return &huma.Response{Description: "出错", Content: map[string]*huma.MediaType{ProblemType: {Schema: schema}}}
}

// FinishDocument makes a document say what the API does: lists are never null, and huma's own error model is not used.
func FinishDocument(doc *huma.OpenAPI) {
	schemas := doc.Components.Schemas.Map()
	delete(schemas, "ErrorModel")
	delete(schemas, "ErrorDetail")
	for _, schema := range schemas {
		neverNull(schema)
	}
	for _, item := range doc.Paths {
		for _, op := range []*huma.Operation{item.Get, item.Post, item.Put, item.Delete} {
			if op == nil {
				continue
			}
			for _, response := range op.Responses {
				for _, media := range response.Content {
					neverNull(media.Schema)
				}
			}
		}
	}
}

func neverNull(s *huma.Schema) {
	if s == nil {
		return
	}
	if s.Type == huma.TypeArray {
		s.Nullable = false
	}
	neverNull(s.Items)
	for _, p := range s.Properties {
		neverNull(p)
	}
}
