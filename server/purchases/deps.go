package purchases

import (
	"context"
	"log/slog"
	"reflect"
	"slices"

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
	contractapi "gongzhi/server/purchases/contracts"
	"gongzhi/server/purchases/suppliers"
	"gongzhi/server/purchases/tenders"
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
	Outbox     suppliers.Outbox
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

// Service joins the services of tenders, suppliers and contracts, and serves what needs several of them.
type Service struct {
	Deps
	Tenders   *tenders.Service
	Suppliers *suppliers.Service
	Ledger    *contractapi.Service

	requiredNotices casecache.Cache[[]record.Notice] // keyed by case number, until the case's next event
}

// New returns the service.
func New(d Deps) *Service {
	s := &Service{Deps: d}
	s.Tenders = &tenders.Service{
		Access:     d.Access,
		Cases:      d.Cases,
		Hooks:      d.Hooks,
		Reader:     d.Reader,
		Bidding:    d.Bidding,
		Contracts:  d.Contracts,
		Placements: d.Placements,
		Committees: d.Committees,
		PublicURL:  d.PublicURL,
		Proxies:    d.Proxies,
		Clock:      d.Clock,
		Logger:     d.Logger,
	}

	s.Suppliers = &suppliers.Service{
		Access:          d.Access,
		Cases:           d.Cases,
		Hooks:           d.Hooks,
		Auth:            d.Auth,
		Reader:          d.Reader,
		Bidding:         d.Bidding,
		Outbox:          d.Outbox,
		PublicURL:       d.PublicURL,
		Channels:        d.Channels,
		Post:            d.Post,
		Proxies:         d.Proxies,
		Clock:           d.Clock,
		Logger:          d.Logger,
		Tenders:         s.Tenders,
		RunInBackground: func(f func()) { go f() },
	}

	s.Ledger = &contractapi.Service{
		Access:       d.Access,
		Cases:        d.Cases,
		Hooks:        d.Hooks,
		Reader:       d.Reader,
		Bidding:      d.Bidding,
		Contracts:    d.Contracts,
		TableAnswers: d.TableAnswers,
		PublicURL:    d.PublicURL,
		Proxies:      d.Proxies,
		Clock:        d.Clock,
		Logger:       d.Logger,
		Suppliers:    s.Suppliers,
	}

	return s
}

// Module returns the purchases module: its routes, the pages for suppliers and experts, its documents and its
// hooks into cases.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:         suppliers.ModuleName,
		Duties:       s.dutySources(),
		Payments:     []payments.Source{s.Ledger.Payments()},
		Routes:       s.routes(),
		SendExternal: s.Suppliers.SendMessage,
		Documents:    s.Tenders.DocumentSource().Kinds(),
		Pages: []rest.Page{
			{Name: "supplier", Prefix: tenders.SuppliersPath, Handler: s.Suppliers.Pages()},
			{Name: "expert", Prefix: tenders.ExpertsPath, Handler: s.Tenders.ExpertPages()},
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
			Serves:       s.Tenders.ServesPurchase,
			Blockers:     s.listBlockers,
			Complete:     s.completeForm,
			Detail:       s.addCaseDetail,
			Brief:        s.Tenders.CompleteBrief,
			Archive:      s.addArchiveFiles,
			Publications: s.Tenders.ListPublications,
			NoticeText:   s.Tenders.PrintedText,
			Follow:       s.Ledger.FollowCase,
			PaidInvoices: s.Ledger.ListPaidInvoices,
			FollowClosed: s.Ledger.FollowNumber,
			IsResent:     s.isResent,
			Payment:      s.Ledger.FindTaskPayment,
		},
		Topic: record.Topic{Title: "购买服务"},
		Menu: func(role procedure.Role) []string {
			readers := slices.Concat(contractapi.ServiceRecordRoles, procedure.FinanceRoles(), access.DistrictRoles,
				[]procedure.Role{procedure.StreetHead, procedure.UnitReader, procedure.PurchaseOffice})
			return module.MenuEntry("contracts", slices.Contains(readers, role))
		},
	}
}

// Reader is the part of the store that the module reads.
type Reader interface {
	tenders.Reader
	suppliers.Reader
	contractapi.Reader
}
