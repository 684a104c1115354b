// Package payments serves the payments of all sources, and what is done when a bank returns one.
package payments

import (
	"context"
	"net/http"
	"reflect"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are what the handlers need.
type Deps struct {
	Access      *access.Directory
	Cases       *cases.Service
	Corrections *corrections.Service
	// Sources are those of the features. That of the cases is added to them.
	Sources []payments.Source
}

// Service holds the handlers.
type Service struct{ Deps }

// New returns the service.
func New(d Deps) *Service {
	d.Sources = slices.Concat([]payments.Source{caseSource{d.Cases, d.Corrections}}, d.Sources)
	return &Service{Deps: d}
}

// Module returns the service's routes, and the duties to pay again.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:   "payments",
		Duties: []awaited.DutySource{s.Cases.Repeats().Source()},
		Schemas: rest.Schemas{Names: map[reflect.Type]string{
			reflect.TypeFor[payments.Row]():    "PaymentRow",
			reflect.TypeFor[payments.Total]():  "PaymentTotal",
			reflect.TypeFor[payments.Waiver](): "PaymentWaiver",
		}},
		Routes: []rest.Route{
			rest.Get("/payments", "payments", access.Sees, "付款列表", rest.Bind(s.listPayments)).
				Described("范围同办件和合同列表，按日期倒序排列。供应商退回的款项为负数，不含保证金。"),
			rest.Get("/payments.xlsx", "paymentsXLSX", access.Sees, "下载付款明细表", rest.Bind(s.exportPayments)).
				Described("筛选条件与付款列表相同，每种状态一个工作表。最多 20000 行，超出时返回 422 export.many。"),
			rest.Get("/cases/{number}/payments", "casePayments", access.Sees, "办件的付款", rest.Bind(s.listOfCase)).
				Described("不含合同台账中的付款。"),
			rest.Post("/payments/{id}/return", "returnPayment", access.Acts, "登记退票", rest.Once(s.returnPayment)).
				Described("由付款岗位登记，经确认后生效。该笔款项随后重新成为待发放。"),
			rest.Post("/payments/{id}/transfer", "repeatPayment", access.Acts, "登记退票后的重新付款",
				rest.BindCommand(http.StatusOK, s.repeatPayment)).MayBePending().
				Described("按办件在付款当日的账号和金额登记。合同的付款在合同台账中登记。"),
			rest.Post("/payments/{id}/waiver", "waivePayment", access.Acts, "登记不再发放，撤销退票或重新付款",
				rest.BindCommand(http.StatusOK, s.waivePayment)).MayBePending().
				Described("用于办件中退票后待发放或已重新付款的款项。由付款岗位登记，经确认后生效。"),
		},
	}
}

// CasePayments are the payments that a case records.
type CasePayments struct {
	Items []payments.Row `json:"items" doc:"the payments, oldest first"`
}

func (s *Service) listOfCase(ctx context.Context, in *rest.CasePath) (*rest.Reply[CasePayments], error) {
	if _, err := s.Access.VisibleCase(ctx, in.Number); err != nil {
		return nil, err
	}
	rows, err := s.Cases.ListPayments(ctx, payments.Filter{Case: in.Number})
	return rest.ReplyOf(CasePayments{Items: append([]payments.Row{}, rows...)}, err)
}

func (s *Service) returnPayment(ctx context.Context, in *rest.IDBody[payments.Return]) (*struct{}, error) {
	source, isOwned := slicex.Find(s.Sources, func(source payments.Source) bool { return source.Owns(in.ID) })
	if !isOwned {
		return nil, procedure.Errorf(procedure.NotFound, "payment.unknown", "未找到该笔款项。")
	}
	return &struct{}{}, source.Return(ctx, in.ID, in.Body)
}

func (s *Service) repeatPayment(ctx context.Context, in *rest.IDBody[payments.Repeat]) (*cases.ActionResult, error) {
	return s.Corrections.RepeatPayment(ctx, rest.CallOf(ctx), in.ID, in.Body)
}

func (s *Service) waivePayment(ctx context.Context, in *rest.IDBody[payments.Waiver]) (*cases.ActionResult, error) {
	return s.Corrections.WaivePayment(ctx, rest.CallOf(ctx), in.ID, in.Body)
}
