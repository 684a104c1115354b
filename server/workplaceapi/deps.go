// Package workplaceapi is the module of the installation's app in the workplace messenger WeCom (企业微信) or DingTalk
// (钉钉). It reads the staff directory for the import, serves the file that proves ownership of the domain, follows up
// on messages and to-dos, and reports failures. Sign-in is in package auth.
package workplaceapi

import (
	"context"
	"io"
	"net/http"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/internal/clock"
	"gongzhi/internal/jobs"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/staff"
	"gongzhi/internal/workplace"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required unless they say otherwise.
type Deps struct {
	Link         *workplace.Link // nil: there is no app
	Verification string          // the content of the file that proves the domain; may be empty
	Reader       staff.Directory
	Audit        AuditLog
	Clock        clock.Clock
}

// AuditLog is the audit log (操作日志).
type AuditLog interface {
	WriteAudit(ctx context.Context, d record.AuditEntry) error
}

// Service holds the handlers.
type Service struct{ Deps }

// New returns the service.
func New(d Deps) *Service { return &Service{d} }

// Module returns what the service adds to the program.
func (s *Service) Module() module.Module {
	m := module.Module{
		Name:      "workplace",
		Detectors: []ops.Detector{detector{s.Link}},
		Routes: []rest.Route{
			rest.Get("/workplace", "workplace", policy.Policy{
				Who:   policy.InRole,
				Roles: access.Watchers,
			}, "企业微信或钉钉的用量和故障", rest.Bind(s.getStatus)),
			rest.Post("/workplace/directory", "readDirectory", access.Administers, "读取企业微信或钉钉的通讯录",
				rest.Bind(s.readDirectory)).WithoutKey().
				Described("分批读取。请将响应中的 pending 再次提交，直至其为空。"),
			rest.Post("/workplace/staff", "directoryTable", access.Administers, "根据通讯录生成人员表",
				rest.Bind(s.convertDirectoryToTable)).WithoutKey().
				Described("file 为已读取的全部 members（JSON 数组）。不保存数据，生成的表格须提交至 /staff/check。"),
		},
	}

	m.Schemas.Prefixes = map[string]string{rest.PackageOf[workplace.Member](): "Workplace"}
	if s.Link == nil {
		return m
	}
	followUp := func(ctx context.Context) error { return s.Link.FollowUp(ctx, s.Clock.Today()) }

	m.Jobs = []jobs.Job{{
		Name:  "workplace",
		Title: "核对" + s.Link.Vendor().Title() + "的消息和待办",
		Every: workplace.FollowEvery,
		Run:   followUp,
	}}

	if s.Verification != "" {
		m.Pages = []rest.Page{{
			Name:    "workplace",
			Prefix:  "/WW_verify_" + s.Verification + ".txt",
			Handler: http.HandlerFunc(s.serveDomainVerificationFile),
		}}
	}

	return m
}

func (s *Service) serveDomainVerificationFile(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	_, _ = io.WriteString(w, s.Verification) // the vendor asks again
}

// WorkplaceStatus is the condition of the app.
type WorkplaceStatus struct {
	Title    string   `json:"title" doc:"the name of the vendor; empty: there is no app"`
	Calls    int      `json:"calls" doc:"the number of calls of this installation in this month, as far as they count against the quota"`
	Quota    int      `json:"quota" doc:"the limit of calls a month; 0: unlimited"`
	Troubles []string `json:"troubles"`
}

// getStatus returns the vendor, this month's calls, the quota and the problems of the workplace app; all are
// empty without an app.
func (s *Service) getStatus(ctx context.Context, _ *rest.None) (*rest.Reply[WorkplaceStatus], error) {
	v := WorkplaceStatus{Troubles: []string{}}
	if s.Link == nil {
		return rest.Answer(v), nil
	}
	troubles, calls, err := s.Link.Troubles(ctx)
	v.Title = s.Link.Vendor().Title()
	v.Calls = calls
	v.Quota = s.Link.Quota
	for _, t := range troubles {
		v.Troubles = append(v.Troubles, t.Text)
	}
	return rest.Answer(v), err
}

// detector opens one incident for each use of the app that fails. It also runs without an app, to end the
// incidents of a former one.
type detector struct{ link *workplace.Link }

func (detector) Kind() ops.Kind { return ops.Workplace }

// Detect returns a finding for each problem of the app, and none if there is no app.
func (d detector) Detect(ctx context.Context, _ time.Time) (found []ops.Finding, err error) {
	if d.link == nil {
		return nil, nil
	}
	troubles, _, err := d.link.Troubles(ctx)
	for _, t := range troubles {
		said := wording.Sentence{
			Text:  t.Text + "。",
			Parts: []wording.Phrase{{Text: t.Text + "。"}},
			Tone:  wording.ToneYellow,
		}
		found = append(found, ops.Finding{Cause: string(t.Part), Responsible: "运维", Sentence: said})
	}
	return found, err
}
