package rest

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/procedure"
)

// KeyHeader is under which a client sends the same value when it repeats a write.
const KeyHeader = "Idempotency-Key"

var keyPattern = regexp.MustCompile(`^[A-Za-z0-9_-]{16,64}$`)

var (
	errKeyMissing = procedure.Errorf(procedure.Invalid, "idempotency.missing", "缺少 Idempotency-Key 请求头，无法保证不重复办理。")
	errKeyInvalid = procedure.Errorf(procedure.Invalid, "idempotency.invalid", "Idempotency-Key 应为 UUID，或 16–64 个字母、数字、下划线、连字符。")
)

// Key is the key of a write.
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

// KeyParam describes the key in the document.
func KeyParam() *huma.Param {
	return &huma.Param{
		Name: KeyHeader, In: "header", Required: true,
		Description: "UUID，或 16–64 个字母、数字、下划线、连字符。同一请求重试时用同一个值。",
		Schema:      &huma.Schema{Type: huma.TypeString, Pattern: keyPattern.String()},
	}
}

// Call is what makes a write the same as another.
type Call struct {
	User   string // who asks; empty without a session
	Key    string
	Digest string // of what is asked for
}

type callKey struct{}

// WithCall makes a call known to the handler.
func WithCall(ctx context.Context, c Call) context.Context {
	return context.WithValue(ctx, callKey{}, c)
}

// CallOf is the call of a request.
func CallOf(ctx context.Context) Call {
	c, _ := ctx.Value(callKey{}).(Call)
	return c
}

// Idempotency keeps the answers of writes under their keys.
type Idempotency interface {
	// ReserveKey reserves a key of a user. fresh is true for whoever must do the work now: the first one, or the next one when a
	// reservation has stood for a minute without an answer. A finished key gives its stored answer. Another digest is
	// refused with idempotency.conflict, an unfinished one with idempotency.running.
	ReserveKey(ctx context.Context, user, key, digest string) (answer []byte, fresh bool, err error)
	// FinishKey stores the answer.
	FinishKey(ctx context.Context, user, key string, answer []byte) error
	// ReleaseKey gives the key back after a refusal or a fault, so that the same key may be tried again.
	ReleaseKey(ctx context.Context, user, key string) error
}

// Once makes a line of a table of routes out of a handler that writes. The answer is stored under the request's key, and a repeated
// request gets the stored answer.
func Once[I, O any](h Handler[I, O]) Binder {
	return func(a *API, op huma.Operation) {
		Bind(func(ctx context.Context, in *I) (*O, error) { return runOnce(ctx, a.Idempotency, in, h) })(a, op)
	}
}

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

// Digest identifies a request by its parts, so that the same key with another request is noticed.
func Digest(parts ...any) string {
	h := sha256.New()
	for _, p := range parts {
		b, ok := p.([]byte)
		if !ok {
			b = fmt.Append(nil, p)
		}
		fmt.Fprintf(h, "%d:", len(b)) // lengths keep the parts apart
		h.Write(b)
	}
	return hex.EncodeToString(h.Sum(nil))
}
