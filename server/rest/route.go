package rest

import (
	"net/http"

	"gongzhi/internal/access/policy"
)

// Route is one operation of the API. The server refuses to register a route without a policy.
type Route struct {
	Method, Path string
	ID           string // operationId
	Policy       policy.Policy
	Summary      string
	// Description adds what the summary and the types do not say. What all routes have in common is in docs/api.md.
	Description string
	Bind        Binder

	KeyExempt  bool
	SecretBody bool
	Status     int // the status of success; 0: the default
	Pending    bool
	Replaces   bool
}

// Get returns a route for GET.
func Get(path, id string, p policy.Policy, summary string, b Binder) Route {
	return Route{Method: http.MethodGet, Path: path, ID: id, Policy: p, Summary: summary, Bind: b}
}

// Post returns a route for POST.
func Post(path, id string, p policy.Policy, summary string, b Binder) Route {
	return Route{Method: http.MethodPost, Path: path, ID: id, Policy: p, Summary: summary, Bind: b}
}

// Put returns a route for PUT.
func Put(path, id string, p policy.Policy, summary string, b Binder) Route {
	return Route{Method: http.MethodPut, Path: path, ID: id, Policy: p, Summary: summary, Bind: b}
}

// Delete returns a route for DELETE.
func Delete(path, id string, p policy.Policy, summary string, b Binder) Route {
	return Route{Method: http.MethodDelete, Path: path, ID: id, Policy: p, Summary: summary, Bind: b}
}

// Described sets the description.
func (r Route) Described(text string) Route { r.Description = text; return r }

// WithoutKey exempts a route from the Idempotency-Key. Use it for a route that signs in or out, never writes, is
// idempotent by nature, or returns a secret, which must not be stored for a retry.
func (r Route) WithoutKey() Route { r.KeyExempt = true; return r }

// WithSecretBody marks the route's request body as holding a password or another secret, so that its
// digest is not stored.
func (r Route) WithSecretBody() Route { r.SecretBody = true; return r }

// ForSystems opens a route to the service accounts that have one of the scopes.
func (r Route) ForSystems(scopes ...string) Route { r.Policy.Scopes = scopes; return r }

// Creating sets the success status to 201.
func (r Route) Creating() Route { r.Status = http.StatusCreated; return r }

// MayBePending documents the response 202: the command is stored but not yet known to be done.
func (r Route) MayBePending() Route { r.Pending = true; return r }

// Replacing marks a route that replaces settings. Its handler reads them and calls Revised.Check, and its store calls
// store.LockDeclaredClaims when it writes. If another save of the route has come between, the handler runs again.
func (r Route) Replacing() Route { r.Replaces = true; return r }

// NeedsKey reports whether a request must have an Idempotency-Key.
func (r Route) NeedsKey() bool { return r.Method != http.MethodGet && !r.KeyExempt }

// MethodOverride is the header with which a POST stands for a PUT or a DELETE, for firewalls that pass
// only GET and POST.
const MethodOverride = "X-HTTP-Method-Override"

// MethodParameter is the query parameter that does the same, for firewalls that also refuse the header.
const MethodParameter = "http_method"
