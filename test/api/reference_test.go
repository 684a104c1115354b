package api

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"gongzhi/examples"
	"gongzhi/test/filetest"
)

// publishedOperation is an operation as readers of the document get it.
type publishedOperation struct {
	OperationID string
	Tags        []string
	Security    []map[string][]string
	Policy      string `json:"x-policy"`
	Parameters  []struct {
		Name    string
		Example any
	}
	RequestBody publishedBody
	Responses   map[string]publishedBody
}

type publishedBody struct {
	Content map[string]struct {
		Schema   publishedSchema
		Encoding map[string]any
		Example  any
		Examples map[string]struct{ Value any }
	}
}

type publishedSchema struct {
	Format     string
	Items      *publishedSchema
	Properties map[string]publishedSchema
}

// publishedOperations returns the operations of the stored document by their ids. TestDocumentFile keeps it current.
func publishedOperations(t *testing.T) map[string]publishedOperation {
	t.Helper()
	var doc struct {
		Paths map[string]map[string]publishedOperation
	}
	require.NoError(t, json.Unmarshal(filetest.Read(t, "../../web/src/api/openapi.json"), &doc))

	operations := map[string]publishedOperation{}
	for _, methods := range doc.Paths {
		for _, op := range methods {
			operations[op.OperationID] = op
		}
	}
	return operations
}

func TestEveryOperationHasATagAndSaysWhoMayCallIt(t *testing.T) {
	t.Parallel()
	for id, op := range publishedOperations(t) {
		assert.Len(t, op.Tags, 1, "%s: add its path to a tag in server/http_reference.yaml", id)
		assert.NotNil(t, op.Security, id)
		assert.Equal(t, op.Policy == "public", len(op.Security) == 0, id)
	}
}

// Without a media type for success, a viewer or a generated client asks for that of errors.
func TestEverySuccessHasAMediaType(t *testing.T) {
	t.Parallel()
	operations := publishedOperations(t)
	for id, op := range operations {
		delete(op.Responses, "default")
		assert.NotEmpty(t, op.Responses, "%s has no response for success", id)
		for status, response := range op.Responses {
			if status != "204" {
				assert.NotEmpty(t, response.Content, "%s has no media type for %s", id, status)
			}
		}
	}

	download := operations["rollTemplate"].Responses["200"].Content
	assert.Equal(t, "binary", download["*/*"].Schema.Format)
	events := operations["stream"].Responses["200"].Content
	assert.Equal(t, []string{"text/event-stream"}, slices.Collect(maps.Keys(events)))
}

// Swagger UI sends a field that has an encoding as a file.
func TestOnlyFilesHaveAnEncoding(t *testing.T) {
	t.Parallel()
	for id, op := range publishedOperations(t) {
		form := op.RequestBody.Content["multipart/form-data"]
		for name, field := range form.Schema.Properties {
			if field.Items != nil {
				field = *field.Items
			}
			assert.Equal(t, field.Format == "binary", form.Encoding[name] != nil, "%s %s", id, name)
		}
	}
}

func TestTheReferenceNamesOnlyWhatExists(t *testing.T) {
	t.Parallel()
	var reference struct {
		Tags       []struct{ Paths []string }
		Essentials []struct{ ID string }
		Operations map[string]struct {
			Summary    string
			Parameters map[string]any
		}
	}
	require.NoError(t, yaml.Unmarshal(filetest.Read(t, "../../server/http_reference.yaml"), &reference))
	require.NotEmpty(t, reference.Operations)
	for _, essential := range reference.Essentials {
		assert.NotEmpty(t, reference.Operations[essential.ID].Summary, "%s has no English summary", essential.ID)
	}

	operations := publishedOperations(t)
	for id, text := range reference.Operations {
		op, found := operations[id]
		assert.True(t, found, "there is no operation %s", id)
		for _, parameter := range op.Parameters {
			delete(text.Parameters, parameter.Name)
		}
		assert.Empty(t, text.Parameters, "%s lacks these parameters", id)
	}

	document := string(filetest.Read(t, "../../web/src/api/openapi.json"))
	for _, tag := range reference.Tags {
		for _, path := range tag.Paths {
			assert.True(t, strings.Contains(document, `"/api/v1`+path), "no route begins with %s", path)
		}
	}
}

func TestTheExamplesFitTheirSchemas(t *testing.T) {
	t.Parallel()
	const media = "application/json"
	doc := newWorld(t).App.Server.OpenAPI()
	published := publishedOperations(t)
	check := func(name string, schema *huma.Schema, value any) {
		var result huma.ValidateResult
		path := huma.NewPathBuffer(nil, 0)
		huma.Validate(doc.Components.Schemas, schema, path, huma.ModeWriteToServer, value, &result)
		assert.Empty(t, result.Errors, name)
	}

	for _, item := range doc.Paths {
		for _, op := range []*huma.Operation{item.Get, item.Post, item.Put, item.Delete} {
			if op == nil {
				continue
			}
			shown := published[op.OperationID]
			for name, example := range shown.RequestBody.Content[media].Examples {
				check(op.OperationID+" "+name, op.RequestBody.Content[media].Schema, example.Value)
			}
			for status, response := range shown.Responses {
				if example := response.Content[media].Example; example != nil {
					check(op.OperationID+" "+status, op.Responses[status].Content[media].Schema, example)
				}
			}
			for i, parameter := range shown.Parameters {
				if parameter.Example != nil {
					check(op.OperationID+" "+parameter.Name, op.Parameters[i].Schema, parameter.Example)
				}
			}
		}
	}

	filings := published["startCase"].RequestBody.Content[media].Examples
	require.Subset(t, slices.Collect(maps.Keys(filings)), examples.Kinds())
}
