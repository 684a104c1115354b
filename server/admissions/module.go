// Package admissions serves the burden ledger (减负台账), the joint meeting's agenda and the public check of a refusal's
// receipt. It also shows the meeting what the communities of an application already carry. Package burden has the rules
// of counting.
package admissions

import (
	"context"
	"log/slog"
	"net/http"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/admissions"
	"gongzhi/internal/admissions/burden"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/clock"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Reader is the part of the store that this package reads.
type Reader interface {
	burden.Events
	ops.Emergencies

	// CaseHeads returns the visible cases of a kind that are open or have closed since a moment.
	CaseHeads(ctx context.Context, scope record.Scope, kind procedure.Kind, since time.Time) ([]record.CaseHead, error)
	// CaseProgress returns cases by number with the tasks of some stages, apart from damaged cases.
	CaseProgress(ctx context.Context, numbers, stages []string) (map[string]*record.CaseProgress, error)
}

// Deps are the dependencies of the Service. All are required.
type Deps struct {
	Reader  Reader
	Debts   burden.Debts
	Cases   *cases.Service
	Hooks   admissions.Hooks
	Proxies rest.Proxies
	Clock   clock.Clock
	Logger  *slog.Logger
}

// Service holds the handlers.
type Service struct {
	Deps
	known knownMatters
}

// New returns the service.
func New(d Deps) *Service {
	return &Service{Deps: d}
}

// Module returns what the service adds to the program.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:    "admissions",
		Routes:  s.routes(),
		Pages:   []rest.Page{s.receiptCheckPage()},
		Schemas: rest.Schemas{Prefixes: map[string]string{rest.PackageOf[burden.Figures](): "Burden"}},
		Cases: &cases.Extension{
			Serves:      func(p procedure.Procedure) bool { return p.Kind == admissions.Kind },
			Brief:       s.addLoads,
			Secretariat: s.secretariat(),
		},
		Duties: []awaited.DutySource{{
			Roles: []procedure.Role{procedure.AdmissionOffice},
			List:  s.Cases.Preparations().ListReturnedEntries,
		}, {
			Roles: []procedure.Role{procedure.AdmissionOffice},
			List:  s.listLapseDuties,
		}},
	}
}

func (s *Service) routes() []rest.Route {
	return []rest.Route{
		rest.Get("/reports/burden", "burden", access.Sees, "减负台账", rest.Bind(s.getLedger)).
			Described("一个年度的准入事项，按社区和按部门汇总。仅统计调用者可查看的办件：coverage 说明范围，notes 说明口径。"),
		rest.Get("/reports/burden/cases", "burdenCases", access.Sees, "减负台账办件明细", rest.Bind(s.listCases)).
			Described("各办件的 figures 相加，等于 GET /reports/burden 中的对应行。未指定 row 时为合计行。"),
		rest.Get("/reports/burden.xlsx", "burdenXLSX", access.Sees, "下载减负台账", rest.Bind(s.exportLedger)),

		rest.Get("/meeting", "meeting", access.Sees, "联席会议的议程和结果", rest.Bind(s.getMeeting)).
			Described("准入办和召集人可查看全部待审定的申请，其他人员仅可查看由本人审定的申请。"),
		rest.Put("/cases/{number}/meeting-result", "enterMeetingResult", access.Acts, "登记联席会议的结果",
			rest.Once(s.enterResult)).
			Described("由准入办登记，保存为审定待办的代拟稿，同时结束尚未结束的会审；暂缓即时生效。退回和撤回使用 /preparations 的接口。"),
		rest.Post("/cases/{number}/meeting-result/confirm", "confirmMeetingResult", access.Acts, "确认联席会议的结果",
			rest.BindCommand(http.StatusOK, s.confirmResult)).MayBePending().
			Described("按登记的内容办理审定待办。未能办理的，该项连同原因退回准入办。"),
	}
}
