package contracts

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
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// Service serves the contract register.
// Its exported fields are required, unless Deps in the parent package says otherwise.
type Service struct {
	Access       *access.Directory
	Cases        *cases.Service
	Hooks        map[procedure.Kind]purchases.Hooks
	Reader       Reader
	Bidding      bidding.Safe
	Contracts    contracts.Store
	TableAnswers spreadsheet.Memory
	PublicURL    string
	Proxies      rest.Proxies
	Clock        clock.Clock
	Logger       *slog.Logger
	Suppliers    Suppliers

	signedContracts casecache.Cache[*purchases.SignedContract] // keyed by case number, until the case's next event
	examinedHolds   casecache.Cache[bool]                      // keyed by case number, until the case's next event
	books           casecache.Cache[*contracts.Book]           // keyed by contract; a book has its own version in Head
}

// Reader is the part of the store that this package reads.
type Reader interface {
	Manned(ctx context.Context, h procedure.Holder, day string) (bool, error)
	Holders(ctx context.Context, q record.HolderQuery) ([]procedure.Holder, error)
	PostsOf(ctx context.Context, user, day string) ([]record.Post, error)
	Attachment(ctx context.Context, id string) (record.Attachment, error)
	// Calendar returns a version of the calendar. The empty version means the current one.
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	Case(ctx context.Context, scope record.Scope, number string) (record.Case, error)
	// CaseDesk returns a consistent snapshot of a case with its tasks and stages.
	CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error)
	CaseFiling(ctx context.Context, number string) (record.Filing, error)
	CaseForm(ctx context.Context, number string) (json.RawMessage, error)
	Cases(ctx context.Context, scope record.Scope, filter record.CaseFilter) (record.Page[record.Case], error)
	CasesByNumber(ctx context.Context, numbers []string) (map[string]record.Case, error)
	Command(ctx context.Context, id string) (record.Command, error)
	DoubtedAnswers(ctx context.Context, number string) ([]record.DoubtedAnswer, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
}

// Suppliers is what this package asks of the service of suppliers.
type Suppliers interface {
	LoadDealtSupplier(ctx context.Context, id string) (known bidding.Known, err error)
}
