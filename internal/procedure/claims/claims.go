package claims

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
)

// Claim is the subject of a rule across cases, with its state at one moment.
type Claim struct {
	Subject string // such as "election/0101"
	Version int64  // how many requests have been stored under it
	Command string // the last of them, if it was a command
}

// ClaimReader reads claims.
type ClaimReader interface {
	// Claim returns the state of a claim. One that was never locked has version 0.
	Claim(ctx context.Context, subject string) (Claim, error)
}

// CodeConcurrent refuses a request because another one was stored after its check, which would have had to count it.
const CodeConcurrent = "form.concurrent"

// IsConcurrent reports whether an error has the code CodeConcurrent.
func IsConcurrent(err error) bool {
	refusal := procedure.AsError(err)
	return refusal != nil && refusal.Code == CodeConcurrent
}

// maxAttempts bounds WithClaims. An attempt fails only if another request has succeeded.
const maxAttempts = 100

type claimsKey struct{}

// declaredClaims are the claims of one attempt.
type declaredClaims struct {
	reader ClaimReader
	claims []Claim
	taken  bool
}

// WithClaims runs attempt, which checks a request and stores it, with a context that collects the claims it declares.
// It repeats attempt while that fails with CodeConcurrent, at most maxAttempts times.
func WithClaims[T any](ctx context.Context, r ClaimReader, attempt func(context.Context) (T, error)) (T, error) {
	for n := 1; ; n++ {
		result, err := attempt(context.WithValue(ctx, claimsKey{}, &declaredClaims{reader: r}))
		if !IsConcurrent(err) || n == maxAttempts {
			return result, err
		}
	}
}

// DeclareClaim notes the current version of a claim, so that storing the request fails with CodeConcurrent if another
// request is stored under the same subject first. Call it before reading the cases that a rule depends on. Outside
// WithClaims, where nothing is going to be stored, it does nothing.
func DeclareClaim(ctx context.Context, subject string) error {
	declared, _ := ctx.Value(claimsKey{}).(*declaredClaims)
	if declared == nil || declared.taken ||
		slices.ContainsFunc(declared.claims, func(c Claim) bool { return c.Subject == subject }) {
		return nil
	}
	claim, err := declared.reader.Claim(ctx, subject)
	if err != nil {
		return err
	}
	declared.claims = append(declared.claims, claim)
	return nil
}

// TakeClaims returns the claims declared in ctx, for the transaction that stores the request. Further calls return nil
// until the request's next attempt.
func TakeClaims(ctx context.Context) []Claim {
	declared, _ := ctx.Value(claimsKey{}).(*declaredClaims)
	if declared == nil || declared.taken {
		return nil
	}
	declared.taken = true
	return declared.claims
}

// ClaimUnit calls DeclareClaim for the cases of one kind that concern a unit, so that concurrent filings of
// them are ordered.
func ClaimUnit(ctx context.Context, kind procedure.Kind, unit string) error {
	return DeclareClaim(ctx, string(kind)+"/"+unit)
}
