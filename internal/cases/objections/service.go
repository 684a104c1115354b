// Package objections handles the objections of residents to a public notice, in procedures that a district defines as
// data. It decides who reads them, and stores and sends the commands that raise and answer them.
//
// Begin with [Service.CaseObjections].
package objections

import (
	"context"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
)

// Service shows, raises and answers objections. The principal comes with the context: see access.NewContext.
type Service struct {
	Cases  Cases
	Reader Reader
}

// Cases is the part of the case service that this package calls.
type Cases interface {
	CaseNotices(ctx context.Context, number string) ([]record.Notice, error)
	LoadCurrent(ctx context.Context, number string) (cases.Loaded, error)
	LoadForReading(ctx context.Context, number string) (cases.Loaded, error)
	Objections(ctx context.Context, number string) (all []cases.Objection, err error)
	SendAndSettle(ctx context.Context, c record.Command) error
	Store(ctx context.Context, call idempotency.Call, c record.Command) (*record.Command, error)
	StoredOnce(
		ctx context.Context, call idempotency.Call, store func() (*record.Command, error),
	) (*record.Command, error)
	TakesObjections(c record.Case, n record.Notice) bool
}

// Reader is the part of the store that this package reads.
type Reader interface {
	Command(ctx context.Context, id string) (record.Command, error)
}
