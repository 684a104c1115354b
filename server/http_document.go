package server

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"reflect"
	"strconv"
	"strings"
	"sync"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humagin"
	"github.com/gin-gonic/gin"

	"gongzhi/calendar"
	"gongzhi/internal/access/policy"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/server/auth"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// newSchemaRegistry returns the registry of OpenAPI schemas, with the names and aliases that the modules declare.
func newSchemaRegistry(modules []module.Module) huma.Registry {
	prefixes := map[string]string{
		rest.PackageOf[procedure.Procedure](): "Procedure",
		rest.PackageOf[hook.Intake]():         "Procedure",
		rest.PackageOf[schedule.DayPlan]():    "Procedure",
		rest.PackageOf[wording.Sentence]():    "Procedure",
		rest.PackageOf[worklist.Work]():       "Procedure",
		rest.PackageOf[calendar.Calendar]():   "Calendar",
	}

	names := map[reflect.Type]string{}
	registry := huma.NewMapRegistry("#/components/schemas/", func(t reflect.Type, hint string) string {
		return cmp.Or(names[t], schemaName(prefixes, t, hint))
	})
	for _, m := range modules {
		maps.Copy(prefixes, m.Schemas.Prefixes)
		maps.Copy(names, m.Schemas.Names)
		for _, alias := range m.Schemas.Aliases {
			registry.RegisterTypeAlias(alias.Type, alias.Schema)
		}
	}

	return registry
}

// apiConfig returns the huma configuration with an OpenAPI document that has no routes yet.
func apiConfig(registry huma.Registry) huma.Config {
	doc := &huma.OpenAPI{
		OpenAPI:    "3.1.0",
		Info:       &huma.Info{Title: "共治 Gongzhi", Version: "1"},
		Components: &huma.Components{Schemas: registry},
	}
	return rest.Config(doc)
}

// pinnedNames are the schemas whose names do not follow from their Go types. Clients are generated from these names: a
// type that is renamed gets a line here.
var pinnedNames = map[string]string{
	"ProcedureSentence":    "Sentence",
	"ProcedurePhrase":      "Phrase",
	"ProcedureCheck":       "Check",
	"ProcedureFinding":     "Finding",
	"ProcedureListHit":     "ListHit",
	"ProcedurePlanStep":    "PlanStep",
	"ProcedureMoney":       "Money",
	"ProcedureListPreview": "ListPreview",
	"ProcedureItemChange":  "ItemChange",
	"ProcedureAlikeCase":   "AlikeCase",
	"ActionView":           "ActionOffer",
	"ArchiveFile":          "ArchivePaper",
	"AuditEntry":           "Deed",
	"AuditChange":          "DeedChange",
	"PageAuditEntry":       "PageDeed",
	"ProcedureSuspension":  "ProcedureStillness",
	"ProcedureStageAnswer": "ProcedureBears",
	"RemedyAction":         "RemedyOffer",
	"ResidentSupplement":   "ResidentCorrection",
	"EarlierPaper":         "FormerSheet",
	"PaperBallot":          "Sheet",
	"PagePaperBallot":      "PageSheet",
	"PaperCounts":          "SheetCounts",
	"BidScoreSheet":        "BidSheet",
	"IndicatorScorecard":   "IndicatorSheet",
}

// schemaName returns the OpenAPI name of a type: its Go name after the prefix that prefixes has for its package
// (procedure.Stage is ProcedureStage), unless pinnedNames replaces that name. hint names an anonymous type.
func schemaName(prefixes map[string]string, t reflect.Type, hint string) string {
	name := huma.DefaultSchemaNamer(t, hint)
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if prefix := prefixes[t.PkgPath()]; name != prefix {
		name = prefix + name
	}
	return cmp.Or(pinnedNames[name], name)
}

// operation returns the OpenAPI operation of a route, with the guard as its middleware.
func (s *Server) operation(doc *huma.OpenAPI, r rest.Route) huma.Operation {
	op := huma.Operation{
		OperationID:   r.ID,
		Method:        r.Method,
		Path:          urlpath.API + r.Path,
		Summary:       r.Summary,
		Description:   r.Description,
		DefaultStatus: r.Status,
		Security:      []map[string][]string{}, // an empty list says that the route is public
		// The guard limits size and time before huma reads. huma's own timeout would close the connection of a request
		// that waits that long for the engine, and so fail the next request on it.
		MaxBodyBytes:    -1,
		BodyReadTimeout: -1,
		Middlewares:     huma.Middlewares{s.guard(r)},
		Responses:       map[string]*huma.Response{"default": rest.ProblemResponse(doc)},
		Extensions:      map[string]any{"x-policy": r.Policy.Who},
	}

	if r.Policy.Object != policy.NoObject {
		op.Extensions["x-object"] = r.Policy.Object
	}
	if len(r.Policy.Roles) > 0 {
		op.Extensions["x-roles"] = r.Policy.Roles
	}
	if r.Policy.Who != policy.Public {
		op.Security = []map[string][]string{{"session": {}}}
	}

	for _, scope := range r.Policy.Scopes {
		op.Security = append(op.Security, map[string][]string{"token": {scope}})
	}
	if r.NeedsKey() {
		op.Parameters = append(op.Parameters, rest.KeyParam())
	}

	return op
}

// serveRoute routes the requests of r. It is bound at its first request, so a start does not build every schema; names
// that clash show only when the document is built, which the tests do.
func (s *Server) serveRoute(r rest.Route) {
	handler := sync.OnceValue(func() gin.HandlerFunc {
		alone := rest.NewGin(s.Proxies)
		s.bind(alone, rest.RequestsOnly{Registry: newSchemaRegistry(s.Modules)}, r)
		return alone.Routes()[0].HandlerFunc // rest.Config lets huma add no route of its own
	})
	path := strings.ReplaceAll(strings.ReplaceAll(r.Path, "{", ":"), "}", "")
	s.gin.Handle(r.Method, urlpath.API+path, func(g *gin.Context) { handler()(g) })
}

// bind registers routes with a router and returns their document, in which each Pending route has a 202 response.
func (s *Server) bind(router *gin.Engine, schemas huma.Registry, routes ...rest.Route) *huma.OpenAPI {
	api := &rest.API{API: humagin.New(router, apiConfig(schemas)), Idempotency: s.Idempotency, Log: s.Logger}
	doc := api.OpenAPI()
	for _, r := range routes {
		r.Bind(s.withClaim(s.withReadings(*api, r), r), s.operation(doc, r))
		if r.Pending {
			op := doc.Paths[urlpath.API+r.Path].Post
			later := *op.Responses[strconv.Itoa(op.DefaultStatus)]
			later.Description = "已收到，结果尚未确认：见 where"
			op.Responses["202"] = &later
		}
	}
	rest.FinishDocument(doc)
	return doc
}

// Document returns the OpenAPI document of a server with these modules, as the demo serves it: without a base path or
// TLS. The handlers are registered and never called, so they need no database.
func Document(modules []module.Module) ([]byte, error) {
	return documentAt("", auth.PlainCookie, modules)
}

// documentAt returns the OpenAPI document for a base path, which may be empty, and the name of the session's cookie.
func documentAt(base, cookie string, modules []module.Module) ([]byte, error) {
	s, err := newWithRoutes(Options{Modules: modules})
	if err != nil {
		return nil, err
	}

	doc := s.OpenAPI()
	doc.Servers = []*huma.Server{{URL: cmp.Or(base, "/")}}
	doc.Components.SecuritySchemes = securitySchemes(cookie)
	if err := addReference(doc); err != nil {
		return nil, err
	}
	return json.MarshalIndent(doc, "", "  ")
}

// lazyDocument returns a function that builds the document of documentAt at its first call.
func lazyDocument(base, cookie string, modules []module.Module) func() ([]byte, error) {
	return sync.OnceValues(func() ([]byte, error) { return documentAt(base, cookie, modules) })
}

func securitySchemes(cookie string) map[string]*huma.SecurityScheme {
	return map[string]*huma.SecurityScheme{
		"session": {
			Type: "apiKey",
			In:   "cookie",
			Name: cookie,
			Description: "A person's session. `POST /session` sets this cookie, so a browser needs no value here. " +
				"Its name is `gongzhi`, or under TLS `__Host-gongzhi` (`__Secure-gongzhi` with a base path).",
		},
		"token": {
			Type:        "http",
			Scheme:      "bearer",
			Description: "The token of a service account (对接系统的令牌).",
		},
	}
}

type openapiReply struct {
	ContentType string `header:"Content-Type"`
	Body        json.RawMessage
}

// getOpenAPIDocument returns the document that names the cookie which this client would get.
func (s *Server) getOpenAPIDocument(ctx context.Context, _ *rest.None) (*openapiReply, error) {
	document := s.plainDocument
	if s.Proxies.OverTLS(rest.RequestOf(ctx)) {
		document = s.secureDocument
	}

	raw, err := document()
	return &openapiReply{ContentType: "application/json", Body: raw}, err
}
