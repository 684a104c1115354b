package tenders

import (
	"context"
	"encoding/json"
	"log/slog"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/clock"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/committee"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/placement"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Service serves the buyer's side of tenders, and the experts' pages.
// Its exported fields are required, unless Deps in the parent package says otherwise.
type Service struct {
	Access     *access.Directory
	Cases      *cases.Service
	Hooks      map[procedure.Kind]purchases.Hooks
	Reader     Reader
	Bidding    bidding.Safe
	Contracts  contracts.Store
	Placements placement.Store
	Committees committee.Store
	PublicURL  string
	Proxies    rest.Proxies
	Clock      clock.Clock
	Logger     *slog.Logger

	tenders  casecache.Cache[purchases.Tender] // keyed by case number, until the case's next event
	examined casecache.Cache[committee.File]   // keyed by blob key, because a report is checked whenever typing pauses
}

// Reader is the part of the store that this package reads.
type Reader interface {
	Attachments(ctx context.Context, ids []string) ([]record.Attachment, error)
	// Calendar returns a version of the calendar. The empty version means the current one.
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	Case(ctx context.Context, scope record.Scope, number string) (record.Case, error)
	// CaseDesk returns a consistent snapshot of a case with its tasks and stages.
	CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error)
	CaseForm(ctx context.Context, number string) (json.RawMessage, error)
	Command(ctx context.Context, id string) (record.Command, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
}
