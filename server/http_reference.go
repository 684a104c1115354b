package server

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"go.yaml.in/yaml/v3"

	"gongzhi/examples"
	"gongzhi/internal/platform/urlpath"
)

// referencePath is the address of the page that shows the OpenAPI document. The console's build contains that page.
const referencePath = "/api/docs"

//go:embed http_reference.yaml
var referenceFile []byte

// reference holds the English texts and the examples of the OpenAPI document. The routes' own summaries are Chinese,
// because the audit log shows them.
type reference struct {
	Introduction string
	Essentials   []essential // in the order in which their examples run
	Tags         []referenceTag
	Parameters   map[string]parameterText // by name, for every operation
	Operations   map[string]operationText // by operation id
}

// essential is an operation on which the reference opens.
type essential struct {
	ID    string
	Run   string // shell commands that call it in the demo
	Shows string // the last line that they print
}

// referenceTag is a group of operations.
type referenceTag struct {
	Name        string
	Description string
	Paths       []string // each covers the paths below it, unless another tag has a longer one
}

type operationText struct {
	Summary     string
	Description string
	Parameters  map[string]parameterText
	Requests    map[string]requestExample
	Response    any // an example of success
}

type parameterText struct {
	Description string
	Example     any
}

// requestExample is a JSON body. It has one of Body, Filing and Form.
type requestExample struct {
	Summary string
	Body    any
	Filing  string // a kind, whose filing in package examples is the body
	Form    string // a kind, of whose filing the body has only the form
}

// addReference adds the tags, the English texts and the examples to a document.
func addReference(doc *huma.OpenAPI) error {
	var texts reference
	decoder := yaml.NewDecoder(bytes.NewReader(referenceFile))
	decoder.KnownFields(true)
	if err := decoder.Decode(&texts); err != nil {
		return fmt.Errorf("read the API reference: %w", err)
	}

	doc.Info.Description = texts.Introduction
	for _, tag := range texts.Tags {
		doc.Tags = append(doc.Tags, &huma.Tag{Name: tag.Name, Description: tag.Description})
	}

	for path, item := range doc.Paths {
		for _, op := range []*huma.Operation{item.Get, item.Post, item.Put, item.Delete} {
			if op == nil {
				continue
			}
			op.Tags = texts.tagsOf(strings.TrimPrefix(path, urlpath.API))
			describeParameters(op, texts.Parameters)
			if err := texts.Operations[op.OperationID].addTo(op); err != nil {
				return fmt.Errorf("describe operation %s: %w", op.OperationID, err)
			}
			texts.markEssential(op)
		}
	}
	return nil
}

// markEssential gives an essential operation its place among them, from 1, and its commands.
func (r reference) markEssential(op *huma.Operation) {
	i := slices.IndexFunc(r.Essentials, func(e essential) bool { return e.ID == op.OperationID })
	if i < 0 {
		return
	}

	op.Extensions["x-essential"] = i + 1
	example := fmt.Sprintf("```sh\n%s\n# %s\n```", strings.TrimSpace(r.Essentials[i].Run), r.Essentials[i].Shows)
	op.Description = joinTexts(example, "\n\n", op.Description)
}

// tagsOf returns the one tag of a path, or nil if none covers it. An exported list belongs to the list's tag.
func (r reference) tagsOf(path string) (tags []string) {
	path = strings.TrimSuffix(path, ".xlsx")
	longest := 0
	for _, tag := range r.Tags {
		for _, prefix := range tag.Paths {
			if len(prefix) > longest && strings.HasPrefix(path+"/", prefix+"/") {
				tags, longest = []string{tag.Name}, len(prefix)
			}
		}
	}
	return tags
}

// addTo puts the English texts before the Chinese ones of an operation, and adds the examples.
func (text operationText) addTo(op *huma.Operation) error {
	op.Summary = joinTexts(text.Summary, " · ", op.Summary)
	op.Description = joinTexts(text.Description, "\n\n", op.Description)
	describeParameters(op, text.Parameters)
	if text.Response != nil {
		op.Responses[strconv.Itoa(op.DefaultStatus)].Content["application/json"].Example = text.Response
	}
	if len(text.Requests) == 0 {
		return nil
	}

	requests := map[string]*huma.Example{}
	for name, example := range text.Requests {
		body, err := example.value()
		if err != nil {
			return fmt.Errorf("example %s: %w", name, err)
		}
		requests[name] = &huma.Example{Summary: example.Summary, Value: body}
	}
	op.RequestBody.Content["application/json"].Examples = requests
	return nil
}

func describeParameters(op *huma.Operation, texts map[string]parameterText) {
	for _, parameter := range op.Parameters {
		if text, found := texts[parameter.Name]; found {
			parameter.Description = joinTexts(text.Description, "\n\n", parameter.Description)
			parameter.Example = text.Example
		}
	}
}

// value returns the body of the example. A form keeps the order of its file.
func (e requestExample) value() (any, error) {
	if e.Body != nil {
		return e.Body, nil
	}
	if e.Filing != "" {
		return json.RawMessage(examples.Filing(e.Filing)), nil
	}

	var body struct {
		Form json.RawMessage `json:"form"`
	}
	err := json.Unmarshal(examples.Filing(e.Form), &body)
	return body, err
}

// joinTexts joins two texts, either of which may be empty.
func joinTexts(first, separator, second string) string {
	if first == "" || second == "" {
		return first + second
	}
	return strings.TrimSpace(first) + separator + second
}
