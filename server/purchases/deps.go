package purchases

import (
	"context"
	"encoding/json"
	"log/slog"
	"reflect"
	"slices"
	"sync/atomic"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/clock"
	"gongzhi/internal/notify"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/committee"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/placement"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/auth"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required unless they say otherwise.
type Deps struct {
	Access     *access.Directory
	Cases      *cases.Service
	Hooks      map[procedure.Kind]purchases.Hooks
	Auth       *auth.Service
	Reader     Reader
	Bidding    bidding.Safe
	Contracts  contracts.Store
	Placements placement.Store
	Outbox     Outbox
	// TableAnswers remembers what the columns of imported schedules mean.
	TableAnswers spreadsheet.Memory
	// Committees stores the links and marks of committee members. PublicURL is the base of these links and of the
	// public pages; if it is empty, the request's origin is used.
	Committees committee.Store
	PublicURL  string
	// Channels are the configured notification channels. Post sends one email or SMS synchronously; it is nil if
	// neither is configured.
	Channels []notify.Channel
	Post     func(ctx context.Context, way notify.Channel, p notify.Parcel) error
	Proxies  rest.Proxies
	Clock    clock.Clock
	Logger   *slog.Logger
}

// Service holds the handlers.
type Service struct {
	Deps
	listings        casecache.Cache[[]listedNotice]            // keyed by case number, until the case's next event
	tenders         casecache.Cache[purchases.Tender]          // keyed by case number, until the case's next event
	requiredNotices casecache.Cache[[]record.Notice]           // likewise
	signedContracts casecache.Cache[*purchases.SignedContract] // likewise
	examinedHolds   casecache.Cache[bool]                      // likewise
	books           casecache.Cache[*contracts.Book]           // keyed by contract; a book has its own version in Head
	notified        atomic.Pointer[notifyProgress]             // the progress after the last run of NotifySuppliers
	uploads         uploads
	examined        casecache.Cache[committee.File] // by blob key, since a report is checked whenever typing pauses
	runInBackground func(func())                    // runs a function without delaying the response
}

// New returns the service.
func New(d Deps) *Service {
	return &Service{Deps: d, runInBackground: func(f func()) { go f() }}
}

const moduleName = "purchases"

// Module returns the purchases module: its routes, the pages for suppliers and experts, its documents and its
// hooks into cases.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:         moduleName,
		Duties:       s.dutySources(),
		Payments:     []payments.Source{bookPayments{s}},
		Routes:       s.routes(),
		SendExternal: s.sendMessage,
		Documents:    s.documentSource().Kinds(),
		Pages: []rest.Page{
			{Name: "supplier", Prefix: suppliersPath, Handler: s.supplierPages()},
			{Name: "expert", Prefix: expertsPath, Handler: s.expertPages()},
		},
		Schemas: rest.Schemas{
			Prefixes: map[string]string{
				rest.PackageOf[contracts.Terms]():     "Contract",
				rest.PackageOf[purchases.Standings](): "Bid",
			},
			Names: map[reflect.Type]string{
				reflect.TypeFor[purchases.ConsortiumMember](): "ProcedureConsortiumMember",
			},
			Aliases: []rest.Alias{rest.EnumOf[bidding.Trust](), rest.EnumOf[contracts.BondKind]()},
		},
		Cases: &cases.Extension{
			Serves:       s.servesPurchase,
			Blockers:     s.listBlockers,
			Complete:     s.completeForm,
			Detail:       s.addCaseDetail,
			Brief:        s.completeBrief,
			Archive:      s.addArchiveFiles,
			Publications: s.listPublications,
			NoticeText:   s.printedText,
			Follow:       s.followCase,
			PaidInvoices: s.listPaidInvoices,
			FollowClosed: s.followNumber,
			IsResent:     s.isResent,
			Payment:      s.findTaskPayment,
		},
		Topic: record.Topic{Title: "购买服务"},
		Menu: func(role procedure.Role) []string {
			readers := slices.Concat(serviceRecordRoles, procedure.FinanceRoles(), access.DistrictRoles,
				[]procedure.Role{procedure.StreetHead, procedure.UnitReader, procedure.PurchaseOffice})
			return module.MenuEntry("contracts", slices.Contains(readers, role))
		},
	}
}

// Reader is the part of the store that this package reads.
type Reader interface {
	Manned(ctx context.Context, h procedure.Holder, day string) (bool, error)
	Holders(ctx context.Context, q record.HolderQuery) ([]procedure.Holder, error)
	PostsOf(ctx context.Context, user, day string) ([]record.Post, error)
	Attachment(ctx context.Context, id string) (record.Attachment, error)
	Attachments(ctx context.Context, ids []string) ([]record.Attachment, error)
	// Calendar returns a version of the calendar. The empty version means the current one.
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	Case(ctx context.Context, scope record.Scope, number string) (record.Case, error)
	// CaseDesk returns a consistent snapshot of a case with its tasks and stages.
	CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error)
	CaseFiling(ctx context.Context, number string) (record.Filing, error)
	CaseForm(ctx context.Context, number string) (json.RawMessage, error)
	// CaseSettlement returns the settlement of what a case owed at its end, or nil.
	CaseSettlement(ctx context.Context, number string) (*record.Settlement, error)
	Cases(ctx context.Context, scope record.Scope, filter record.CaseFilter) (record.Page[record.Case], error)
	CasesByNumber(ctx context.Context, numbers []string) (map[string]record.Case, error)
	Command(ctx context.Context, id string) (record.Command, error)
	DoubtedAnswers(ctx context.Context, number string) ([]record.DoubtedAnswer, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
}

// Outbox queues messages to officials and suppliers. QueueMessages is idempotent by source and holder.
type Outbox interface {
	QueueMessages(ctx context.Context, list []notify.Message) error
}
