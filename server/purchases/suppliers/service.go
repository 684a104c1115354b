package suppliers

import (
	"context"
	"log/slog"
	"sync/atomic"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/clock"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/papers"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// Service serves the suppliers' pages and accounts, and sends their messages.
// Its exported fields are required, unless Deps in the parent package says otherwise.
type Service struct {
	Access    *access.Directory
	Cases     *cases.Service
	Hooks     map[procedure.Kind]purchases.Hooks
	Auth      *auth.Service
	Reader    Reader
	Bidding   bidding.Safe
	Outbox    Outbox
	PublicURL string
	Channels  []notify.Channel
	Post      func(ctx context.Context, way notify.Channel, p notify.Parcel) error
	Proxies   rest.Proxies
	Clock     clock.Clock
	Logger    *slog.Logger
	Tenders   Tenders
	// RunInBackground runs a function without delaying the response.
	RunInBackground func(func())

	listings casecache.Cache[[]listedNotice] // keyed by case number, until the case's next event
	notified atomic.Pointer[notifyProgress]  // the progress after the last run of NotifySuppliers
	uploads  uploads
}

// Reader is the part of the store that this package reads.
type Reader interface {
	Manned(ctx context.Context, h procedure.Holder, day string) (bool, error)
	Holders(ctx context.Context, q record.HolderQuery) ([]procedure.Holder, error)
	PostsOf(ctx context.Context, user, day string) ([]record.Post, error)
	Case(ctx context.Context, scope record.Scope, number string) (record.Case, error)
	// CaseDesk returns a consistent snapshot of a case with its tasks and stages.
	CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error)
	// CaseSettlement returns the settlement of what a case owed at its end, or nil.
	CaseSettlement(ctx context.Context, number string) (*record.Settlement, error)
	Cases(ctx context.Context, scope record.Scope, filter record.CaseFilter) (record.Page[record.Case], error)
	Command(ctx context.Context, id string) (record.Command, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
}

// Tenders is what this package asks of the service of tenders.
type Tenders interface {
	FinalRounds(
		ctx context.Context, number string, t purchases.Tender, no int,
	) ([]bidding.Final, error)
	LetterCaseNumber(ctx context.Context, l bidding.Letter) (string, error)
	LoadAttachments(ctx context.Context, ids []string) ([]record.Attachment, error)
	LoadIssuedDocuments(
		ctx context.Context, number string, who *bidding.Supplier,
	) (c record.Case, readable []papers.Issued, err error)
	LoadNotices(ctx context.Context, c record.Case) (p tenders.CaseNotices, err error)
	LoadTender(ctx context.Context, c record.Case) (t purchases.Tender, ok bool, err error)
	LotsOf(ctx context.Context, c record.Case) ([]purchases.Lot, error)
	PrintedOrigin() string
	PublicFiles(ctx context.Context, duty purchases.NoticeDuty) ([]record.Attachment, []string, error)
	PublishesNotices(kind procedure.Kind) bool
	StartLetterCase(ctx context.Context, number, id string, files []tenders.Enclosure) error
}

// Outbox queues messages to officials and suppliers. QueueMessages is idempotent by source and holder.
type Outbox interface {
	QueueMessages(ctx context.Context, list []notify.Message) error
}
