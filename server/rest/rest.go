// Package rest is the HTTP toolkit of the JSON API, independent of the domain: typed handlers and routes, strict input
// parsing, idempotent writes, RFC 9457 errors in Chinese, uploads and downloads, compression, and trusted proxies.
package rest

import (
	"context"
	"log/slog"

	"github.com/danielgtaylor/huma/v2"
)

// API is the huma API with the dependencies that bound handlers need.
type API struct {
	huma.API
	Idempotency Idempotency
	Log         *slog.Logger // for internal errors, whose causes the client does not see
}

// Handler implements one operation, with typed input and output.
type Handler[I, O any] func(ctx context.Context, in *I) (*O, error)

// Binder registers one handler under an operation.
type Binder func(a *API, op huma.Operation)

// Bind returns a Binder that registers h and converts its errors with Explain. h must only read, or handle the
// idempotency key itself.
func Bind[I, O any](h Handler[I, O]) Binder {
	return func(a *API, op huma.Operation) {
		describeStream[O](&op)
		huma.Register(a.API, op, func(ctx context.Context, in *I) (*O, error) {
			out, err := h(ctx, in)
			if err != nil {
				return nil, Explain(ctx, a.Log, err)
			}
			return out, nil
		})
	}
}
