package rest

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
)

// KeyHeader is the header of the idempotency key, which a client sends unchanged when it retries a write.
const KeyHeader = "Idempotency-Key"

var keyPattern = regexp.MustCompile(`^[A-Za-z0-9_-]{16,64}$`)

var (
	errKeyMissing = procedure.Invalidf("idempotency.missing", "缺少 Idempotency-Key 请求头，无法防止重复办理。")
	errKeyInvalid = procedure.Invalidf("idempotency.invalid",
		"Idempotency-Key 应为 UUID，或 16–64 个字母、数字、下划线、连字符。")
)

// Key returns the idempotency key of a request. It refuses a missing or malformed one.
func Key(r *http.Request) (string, error) {
	switch key := strings.Trim(r.Header.Get(KeyHeader), `"`); { // the draft of the IETF puts it in quotes
	case key == "":
		return "", errKeyMissing
	case !keyPattern.MatchString(key):
		return "", errKeyInvalid
	default:
		return key, nil
	}
}

// KeyParam returns the OpenAPI parameter of the idempotency key.
func KeyParam() *huma.Param {
	return &huma.Param{
		Name:        KeyHeader,
		In:          "header",
		Required:    true,
		Description: "UUID，或 16–64 个字母、数字、下划线、连字符。同一请求重试时须使用相同的值。",
		Schema:      &huma.Schema{Type: huma.TypeString, Pattern: keyPattern.String()},
	}
}

type callKey struct{}

// WithCall returns a context that carries the user, idempotency key and digest of a request.
func WithCall(ctx context.Context, c idempotency.Call) context.Context {
	return context.WithValue(ctx, callKey{}, c)
}

// CallOf returns the user, idempotency key and digest that WithCall has put into a context, or the zero value.
func CallOf(ctx context.Context) idempotency.Call {
	c, _ := ctx.Value(callKey{}).(idempotency.Call)
	return c
}

// Idempotency stores the responses of writes under their idempotency keys.
type Idempotency interface {
	// ReserveKey reserves a user's key. fresh is true if the caller must do the work: it is the first, or an earlier
	// reservation has had no response for a minute. A finished key returns its stored response. A different digest is
	// refused with idempotency.conflict, an unfinished key with idempotency.running.
	ReserveKey(ctx context.Context, user, key, digest string) (answer []byte, fresh bool, err error)
	// FinishKey stores the response.
	FinishKey(ctx context.Context, user, key string, answer []byte) error
	// ReleaseKey frees the key after an error, so that the request can be retried with it.
	ReleaseKey(ctx context.Context, user, key string) error
}

// Once binds a handler that writes and makes it idempotent. The response is stored under the request's key, and a retry
// gets the stored response.
func Once[I, O any](h Handler[I, O]) Binder {
	return func(a *API, op huma.Operation) {
		Bind(func(ctx context.Context, in *I) (*O, error) { return runOnce(ctx, a.Idempotency, in, h) })(a, op)
	}
}

// runOnce returns the response stored under the request's idempotency key, or else runs h and stores its response. An
// error of h releases the key.
func runOnce[I, O any](ctx context.Context, onces Idempotency, in *I, h Handler[I, O]) (*O, error) {
	c := CallOf(ctx)
	stored, fresh, err := onces.ReserveKey(ctx, c.User, c.Key, c.Digest)
	if err != nil {
		return nil, err
	}

	if !fresh {
		out := new(O)
		if err := json.Unmarshal(stored, out); err != nil {
			return nil, fmt.Errorf("stored answer of key: %w", err)
		}
		return out, nil
	}

	out, err := h(ctx, in)
	if err != nil {
		if dropErr := onces.ReleaseKey(context.WithoutCancel(ctx), c.User, c.Key); dropErr != nil {
			return nil, fmt.Errorf("%w (and the key is still reserved: %w)", err, dropErr)
		}
		return nil, err
	}

	raw, err := json.Marshal(out)
	if err != nil {
		return nil, fmt.Errorf("answer cannot be stored: %w", err)
	}
	return out, onces.FinishKey(context.WithoutCancel(ctx), c.User, c.Key, raw)
}
