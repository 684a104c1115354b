package server

import (
	"context"
	"encoding/json"
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/calendar"
	"gongzhi/internal/contracts"
	"gongzhi/internal/indicators"
	"gongzhi/internal/ops"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/server/rest"
)

func newRegistry() huma.Registry {
	registry := huma.NewMapRegistry("#/components/schemas/", schemaName)
	closeLists(registry)
	return registry
}

// apiConfig is the OpenAPI document before any route is in it.
func apiConfig(registry huma.Registry) huma.Config {
	doc := &huma.OpenAPI{
		OpenAPI: "3.1.0",
		Info:    &huma.Info{Title: "共治 Gongzhi", Version: "1", Description: "长周期基层治理事项的办理接口。所有写操作都要带 Idempotency-Key。"},
		Components: &huma.Components{
			Schemas: registry,
			SecuritySchemes: map[string]*huma.SecurityScheme{
				"session": {Type: "apiKey", In: "cookie", Name: secureCookie},
			},
		},
	}
	return rest.Config(doc)
}

// titled are the packages whose types carry the name of the package in the document, wherever the packages stand.
var titled = map[string]string{
	reflect.TypeFor[procedure.Procedure]().PkgPath(): "Procedure",
	reflect.TypeFor[calendar.Calendar]().PkgPath():   "Calendar",
	reflect.TypeFor[flow.Definition]().PkgPath():     "Flow",
	reflect.TypeFor[ops.Counts]().PkgPath():          "Ops",
	reflect.TypeFor[contracts.Terms]().PkgPath():     "Contract",
	reflect.TypeFor[indicators.Sheet]().PkgPath():    "Indicator",
}

// plain are types of those packages that carry their own names.
var plain = []string{"Sentence", "Phrase", "Check", "Finding", "ListHit", "PlanStep", "Money", "ListPreview", "ItemChange", "AlikeCase"}

// schemaName keeps types of the same name in different packages apart: record.Stage is Stage, procedure.Stage is
// ProcedureStage, calendar.Deadline is CalendarDeadline, ops.Counts is OpsCounts.
func schemaName(t reflect.Type, hint string) string {
	name := huma.DefaultSchemaNamer(t, hint)
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if title := titled[t.PkgPath()]; name != title && !slices.Contains(plain, name) {
		return title + name
	}
	return name
}

// operation is the OpenAPI operation of a route, with its policy in front of the handler.
func (s *Server) operation(r route) huma.Operation {
	op := huma.Operation{
		OperationID: r.id, Method: r.method, Path: rest.Prefix + r.path, Summary: r.summary, Description: descriptions[r.id],
		Tags: []string{strings.SplitN(strings.TrimPrefix(r.path, "/"), "/", 2)[0]},
		// Both are guarded before huma reads. Its own limit of time would end the connection of a request that waits for the
		// engine as long, and with it the next request on it.
		MaxBodyBytes: -1, BodyReadTimeout: -1,
		Middlewares: huma.Middlewares{s.guard(r)},
		Responses:   map[string]*huma.Response{"default": rest.ProblemResponse(s.api.OpenAPI())},
		Extensions:  map[string]any{"x-policy": r.policy.Who},
	}
	if r.id == "startCase" {
		op.DefaultStatus = http.StatusCreated
	}
	if r.policy.Object != NoObject {
		op.Extensions["x-object"] = r.policy.Object
	}
	if len(r.policy.Roles) > 0 {
		op.Extensions["x-roles"] = r.policy.Roles
	}
	if r.policy.Who != Public {
		op.Security = []map[string][]string{{"session": {}}}
	}
	if r.needsKey() {
		op.Parameters = append(op.Parameters, rest.KeyParam())
	}
	return op
}

// pending are the operations that may answer 202: stored, and not yet known to be done.
var pending = []string{"startCase", "actOnCase", "actOnTask", "readCopy"}

// finishDocument makes the document say what the server does.
func finishDocument(doc *huma.OpenAPI) {
	for _, item := range doc.Paths {
		if op := item.Post; op != nil && slices.Contains(pending, op.OperationID) {
			later := *op.Responses[strconv.Itoa(op.DefaultStatus)]
			later.Description = "已收到，结果尚未确认：见 where"
			op.Responses["202"] = &later
		}
	}
	rest.FinishDocument(doc)
}

// Document is the OpenAPI document of the API. It needs no database: nothing is called, only registered.
func Document() ([]byte, error) {
	doc, err := document()
	if err != nil {
		return nil, err
	}
	return json.MarshalIndent(doc, "", "  ")
}

func document() (*huma.OpenAPI, error) {
	s, err := build(Options{}, newRegistry())
	if err != nil {
		return nil, err
	}
	return s.api.OpenAPI(), nil
}

type openapiReply struct {
	ContentType string `header:"Content-Type"`
	Body        json.RawMessage
}

func (s *Server) openapi(context.Context, *rest.None) (*openapiReply, error) {
	raw, err := s.document()
	return &openapiReply{ContentType: "application/json", Body: raw}, err
}
