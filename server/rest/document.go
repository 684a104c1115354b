package rest

import (
	"cmp"
	"maps"
	"net/http"
	"reflect"
	"strconv"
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

// describeStream gives op its response for success if the output O is a Stream or an EventStream. huma cannot tell
// their media types, because their bodies are functions. A download is declared as */*, since its handler chooses the
// type: an attachment may be a PDF or a picture, and a template may be a workbook or CSV.
func describeStream[O any](op *huma.Operation) {
	var content map[string]*huma.MediaType
	switch any((*O)(nil)).(type) {
	case *Stream:
		content = map[string]*huma.MediaType{"*/*": {Schema: &huma.Schema{Type: huma.TypeString, Format: binaryFormat}}}
	case *EventStream:
		content = map[string]*huma.MediaType{EventStreamType: {Schema: &huma.Schema{Type: huma.TypeString}}}
	default:
		return
	}

	op.Responses[strconv.Itoa(cmp.Or(op.DefaultStatus, http.StatusOK))] = &huma.Response{Content: content}
}

// FinishDocument makes an OpenAPI document match the API: it marks lists as not nullable, and removes huma's own error
// model and the encodings of text fields.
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
			removeTextEncodings(op.RequestBody)
			for _, response := range op.Responses {
				for _, media := range response.Content {
					markListsNotNull(media.Schema)
				}
			}
		}
	}
}

// removeTextEncodings removes the encoding text/plain, which huma gives to each text field of a multipart form. It is
// OpenAPI's default for such a field, and where it is stated, Swagger UI sends the field as a file named "blob". The
// encodings of files stay, because huma checks uploads against them.
func removeTextEncodings(body *huma.RequestBody) {
	if body == nil {
		return
	}
	for _, media := range body.Content {
		maps.DeleteFunc(media.Encoding, func(name string, _ *huma.Encoding) bool {
			return isTextField(media.Schema.Properties[name])
		})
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
