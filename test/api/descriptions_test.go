package api

import (
	"encoding/json"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
)

// describedDocument is the part of the stored OpenAPI document that holds descriptions of fields and parameters.
type describedDocument struct {
	Paths      map[string]map[string]describedOperation
	Components struct{ Schemas map[string]*describedSchema }
}

type describedOperation struct {
	Parameters []struct {
		Name        string
		Description string
		Schema      *describedSchema
	}
	RequestBody describedBody
	Responses   map[string]describedBody
}

type describedBody struct {
	Content map[string]struct{ Schema *describedSchema }
}

type describedSchema struct {
	Ref                  string `json:"$ref"`
	Description          string
	Properties           map[string]*describedSchema
	Items                *describedSchema
	AdditionalProperties *describedSchema
	OneOf                []*describedSchema
	AnyOf                []*describedSchema
	AllOf                []*describedSchema
}

// UnmarshalJSON also accepts the schemas true and false, which have no fields.
func (s *describedSchema) UnmarshalJSON(raw []byte) error {
	if raw[0] != '{' {
		return nil
	}
	type plain describedSchema
	return json.Unmarshal(raw, (*plain)(s))
}

func readDescribedDocument(t *testing.T) (doc describedDocument) {
	t.Helper()
	require.NoError(t, json.Unmarshal(filetest.Read(t, "../../web/src/api/openapi.json"), &doc))
	return doc
}

// descriptions holds the descriptions of fields and parameters by their places, such as "Case.number" and
// "GET /api/v1/tasks parameter box".
type descriptions struct {
	texts map[string]string
	// unvisited are the named schemas whose fields are not in texts yet.
	unvisited map[string]*describedSchema
}

func newDescriptions(doc describedDocument) descriptions {
	return descriptions{texts: map[string]string{}, unvisited: maps.Clone(doc.Components.Schemas)}
}

// addOperation adds the parameters of an operation, and the fields of its request and responses at any depth.
func (d descriptions) addOperation(route string, op describedOperation) {
	for _, parameter := range op.Parameters {
		place := route + " parameter " + parameter.Name
		d.texts[place] = parameter.Description
		d.addSchema(place, parameter.Schema)
	}

	for _, content := range op.RequestBody.Content {
		d.addSchema(route+" request", content.Schema)
	}
	for status, response := range op.Responses {
		for _, content := range response.Content {
			d.addSchema(route+" response "+status, content.Schema)
		}
	}
}

func (d descriptions) addSchema(place string, s *describedSchema) {
	if s == nil {
		return
	}

	name := path.Base(s.Ref)
	if named, found := d.unvisited[name]; found {
		delete(d.unvisited, name)
		d.addSchema(name, named)
	}

	for field, property := range s.Properties {
		d.texts[place+"."+field] = property.Description
		d.addSchema(place+"."+field, property)
	}
	for _, inner := range slices.Concat(s.OneOf, s.AnyOf, s.AllOf) {
		d.addSchema(place, inner)
	}
	d.addSchema(place, s.Items)
	d.addSchema(place, s.AdditionalProperties)
}

// continuesName matches a description that begins with a preposition, "it" or "its". A word such as "in-app" or
// "to_title" is no preposition.
var continuesName = regexp.MustCompile(`(?i)^(it|its|about|above|across|after|against|along|among|around|as|at|` +
	`before|behind|below|beside|besides|between|beyond|by|despite|during|except|for|from|in|inside|instead|into|` +
	`of|on|onto|outside|over|per|since|through|to|towards?|under|until|upon|via|with|within|without)([ ,:;']|$)`)

func TestDescriptionsStandAlone(t *testing.T) {
	t.Parallel()
	doc := readDescribedDocument(t)
	all := newDescriptions(doc)
	for route, methods := range doc.Paths {
		for method, op := range methods {
			all.addOperation(strings.ToUpper(method)+" "+route, op)
		}
	}
	for name, schema := range doc.Components.Schemas {
		all.addSchema(name, schema)
	}
	require.NotEmpty(t, all.texts)

	for _, place := range slices.Sorted(maps.Keys(all.texts)) {
		if text := all.texts[place]; continuesName.MatchString(text) {
			t.Errorf("%s: begin its doc tag with a noun or with \"whether\": %q", place, text)
		}
	}
}

func TestEveryFieldOfTheTourIsDescribed(t *testing.T) {
	t.Parallel()
	doc := readDescribedDocument(t)
	used := newDescriptions(doc)
	for _, request := range tourRequests(t) {
		route := doc.findPath(request.path)
		op, found := doc.Paths[route][strings.ToLower(request.method)]
		if assert.True(t, found, "the tour's %s %s is not in the document", request.method, request.path) {
			used.addOperation(request.method+" "+route, op)
		}
	}
	require.Contains(t, used.texts, "GET /api/v1/tasks parameter box")
	require.Contains(t, used.texts, "TaskAction.answer")

	for _, place := range slices.Sorted(maps.Keys(used.texts)) {
		if used.texts[place] == "" {
			t.Errorf("%s: the tour uses it, so give it a doc tag", place)
		}
	}
}

var (
	pathParameter = regexp.MustCompile(`\{\w+}`)
	shellVariable = regexp.MustCompile(`\$\w+`)
)

// findPath returns the document's path for one of the tour, or "". A shell variable stands for a path parameter, so
// /cases/$number is /api/v1/cases/{number}.
func (doc describedDocument) findPath(tourPath string) string {
	wanted := "/api/v1" + shellVariable.ReplaceAllString(tourPath, "*")
	for route := range doc.Paths {
		if pathParameter.ReplaceAllString(route, "*") == wanted {
			return route
		}
	}
	return ""
}

type tourRequest struct{ method, path string }

var (
	// tourProse matches a comment, or a line that only prints.
	tourProse = regexp.MustCompile(`^\s*(#|say |echo )`)
	// tourPath matches a word that is an absolute path, without its query.
	tourPath = regexp.MustCompile(`(?:\s["']?|\$api|\$\{api})(/[a-z][^\s"'?)]*)`)
	// tourSender matches the commands with which the tour sends a request.
	tourSender = regexp.MustCompile(`\b(get|await|post|upload|request|send|curl) `)
	// tourBody matches the options with which curl sends a POST.
	tourBody = regexp.MustCompile(` (--json|-F) `)
)

// tourRequests reads the requests from examples/tour.sh. The test fails at a path whose method it cannot tell, so that
// no route of the tour goes unchecked.
func tourRequests(t *testing.T) (requests []tourRequest) {
	t.Helper()
	for line := range strings.Lines(string(filetest.Read(t, "../../examples/tour.sh"))) {
		if tourProse.MatchString(line) {
			continue
		}

		for _, match := range tourPath.FindAllStringSubmatch(line, -1) {
			if strings.HasPrefix(match[1], "/dev/") || strings.HasPrefix(match[1], "/proc/") {
				continue
			}

			senders := tourSender.FindAllStringSubmatch(line, -1)
			require.Len(t, senders, 1, "tourRequests cannot tell which command sends this request: %s", line)
			require.NotRegexp(t, ` (-X|--request)`, line, "tourRequests knows only GET and POST")

			method := "GET"
			if sender := senders[0][1]; sender == "post" || sender == "upload" || tourBody.MatchString(line) {
				method = "POST"
			}
			requests = append(requests, tourRequest{method, match[1]})
		}
	}
	return requests
}
