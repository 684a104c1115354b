package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humagin"
	"github.com/gin-gonic/gin"

	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// guard returns the middleware of route r. It runs admit, and either responds with admit's error or calls the handler
// with the caller and the idempotency key in the context. It audits any 403 response, and deletes the request's upload
// after the handler.
func (s *Server) guard(r rest.Route) func(huma.Context, func(huma.Context)) {
	return func(hc huma.Context, next func(huma.Context)) {
		g := humagin.Unwrap(hc)
		noteRoute(g, r)
		who, c, err := s.admit(g, hc.Operation(), r)
		caller := s.Access.AuditActor(s.Proxies.Client(g.Request), who)
		ctx := record.WithAuditActor(access.NewContext(hc.Context(), who), caller)
		noteCaller(ctx, r, caller)

		if err != nil {
			p := rest.Explain(ctx, s.Logger, err)
			s.auditRefusal(ctx, r, p.Status)
			p.Write(g.Writer)
			return
		}
		defer rest.DropUpload(g)

		handle := func() { next(huma.WithContext(hc, rest.WithCall(ctx, c))) }
		if !isLargeTable(hc.Operation(), g.Request.MultipartForm) {
			handle()
		} else if err := s.inTurn(ctx, handle); err != nil {
			rest.Explain(ctx, s.Logger, err).Write(g.Writer)
		}

		s.auditRefusal(ctx, r, hc.Status())
	}
}

// auditRefusal writes an audit entry if status is 403 and the caller is authenticated. A failure to
// write is only logged.
func (s *Server) auditRefusal(ctx context.Context, r rest.Route, status int) {
	if status != http.StatusForbidden || access.From(ctx) == nil {
		return
	}
	err := s.Audit.WriteAudit(context.WithoutCancel(ctx), record.AuditEntry{
		Kind:  record.AuditRefusal,
		What:  "被拒绝：" + r.Summary,
		Thing: r.ID,
	})
	if err != nil {
		s.Logger.ErrorContext(ctx, "a refusal is not on record", "error", err)
	}
}

// authenticate returns the principal of a request's bearer token or session, or nil; it refuses a token on an insecure
// connection. Public routes ignore tokens. A token without access.TokenPrefix may be a gateway's own, so a session
// takes precedence over it.
func (s *Server) authenticate(r *http.Request, p policy.Policy) (*access.Principal, error) {
	token, sent := bearerToken(r)
	sent = sent && p.Who != policy.Public
	if !sent || !strings.HasPrefix(token, access.TokenPrefix) {
		if who, err := s.Auth.Principal(r.Context()); who != nil || err != nil || !sent || len(p.Scopes) == 0 {
			return who, err
		}
	}

	if s.Auth.MayHaveSession(r) != nil {
		return nil, rest.NewProblem(http.StatusForbidden, "auth.insecure",
			"当前连接未加密，无法使用令牌。请改用 https:// 开头的地址，并更换该令牌。")
	}
	who, err := s.Access.PrincipalByToken(r.Context(), token, s.Proxies.Client(r))
	if limited, ok := errors.AsType[access.RateLimitError](err); ok {
		return nil, rest.NewProblem(http.StatusTooManyRequests, "service.rate_limited", limited.Error()).
			RetryIn(limited.Seconds)
	}
	if refusal := procedure.AsError(err); refusal != nil && refusal.Kind == procedure.Unauthenticated {
		return nil, rest.Explain(r.Context(), s.Logger, err).Challenging(`Bearer error="invalid_token"`)
	}

	return who, err
}

// admit authenticates a request, and checks the route's policy, the idempotency key and the body. It returns the
// caller, acting in the post that is chosen for this route, and the request's idempotency key and digest.
func (s *Server) admit(
	g *gin.Context, op *huma.Operation, r rest.Route,
) (who *access.Principal, c idempotency.Call, err error) {
	if who, err = s.authenticate(g.Request, r.Policy); err != nil {
		return who, c, err
	}
	if err = access.Admit(r.Policy, who); err != nil {
		return who, c, err
	}

	if r.NeedsKey() {
		if c.Key, err = rest.Key(g.Request); err != nil {
			return who, c, err
		}
	}

	post := ""
	if who != nil {
		c.User, post = who.User.ID, who.Active.ID
	}
	chosen, err := s.Access.ForRoute(g.Request.Context(), who, r.Policy, g.Param("number"), g.Param("district"))
	if err != nil {
		return who, c, err
	}

	who = chosen
	if g.Request.Method == http.MethodGet {
		return who, c, nil
	}
	canonical, err := rest.ReadBody(g, op, s.Clock.Wall())
	if err != nil {
		return who, c, rest.NameFormField(err, func() procedure.Procedure { return s.findFormProcedure(g, who) })
	}

	if r.SecretBody {
		canonical = nil
	}
	c.Digest = idempotency.Digest(g.Request.Method, g.Request.URL.EscapedPath(), post, canonical)
	return who, c, nil
}

// findFormProcedure returns the procedure of the kind in the request's body, which it consumes, or else of the case in
// the path. The result is empty if the caller may not see that procedure.
func (s *Server) findFormProcedure(g *gin.Context, who *access.Principal) procedure.Procedure {
	if who == nil {
		return procedure.Procedure{}
	}
	var body struct {
		Kind procedure.Kind `json:"kind"`
	}
	_ = json.NewDecoder(g.Request.Body).Decode(&body) // without a kind, the path names the case
	return s.Cases.FindProcedure(access.NewContext(g.Request.Context(), who), body.Kind,
		cmp.Or(g.Param("number"), g.Param("id")))
}

func bearerToken(r *http.Request) (token string, ok bool) {
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	return strings.TrimSpace(token), strings.EqualFold(scheme, "Bearer")
}
