package admin

import (
	"context"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/domain/table"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// AuditQuery filters audit entries.
type AuditQuery struct {
	Person string           `query:"person" maxLength:"64" doc:"a text to find in the login or the name of whoever did it"`
	Thing  string           `query:"thing" maxLength:"80" doc:"a text to find in the login, the code or the name of that to which it was done"`
	Kind   record.AuditKind `query:"kind"`
	From   string           `query:"from" maxLength:"10" doc:"the first day of the period"`
	To     string           `query:"to" maxLength:"10" doc:"the last day of the period"`
}

type auditPageInput struct {
	AuditQuery
	rest.Paging
}

// signInsShown is how many of their own sign-ins users are shown.
const signInsShown = 50

// filter converts the query to a filter within the auditor's area.
func (in AuditQuery) filter(ctx context.Context) (record.AuditFilter, error) {
	f := record.AuditFilter{
		Area:   access.From(ctx).Area,
		Person: strings.TrimSpace(in.Person),
		Thing:  strings.TrimSpace(in.Thing),
		Kind:   in.Kind,
	}

	if in.From != "" {
		day, err := calendar.ParseDate(in.From)
		if err != nil {
			return f, err
		}
		f.From = day.Start()
	}

	if in.To != "" {
		day, err := calendar.ParseDate(in.To)
		if err != nil {
			return f, err
		}
		f.Until = day.AddDays(1).Start()
	}

	return f, nil
}

func (s *Service) listAuditEntries(
	ctx context.Context, in *auditPageInput,
) (*rest.Reply[record.Page[record.AuditEntry]], error) {
	f, err := in.filter(ctx)
	if err != nil {
		return nil, err
	}
	f.Limit = in.Limit
	if in.After != "" {
		if f.Before, err = strconv.ParseInt(in.After, 10, 64); err != nil || f.Before < 1 {
			return nil, procedure.Invalidf("cursor.invalid", "分页参数无效，请返回第一页重新查询。")
		}
	}
	return rest.ReplyOf(s.Audit.AuditEntries(ctx, f))
}

// maxExported limits the rows of an exported workbook, which is built in memory.
const maxExported = 50_000

type auditExportInput struct {
	AuditQuery
	rest.WorkbookQuery
}

// exportAuditLog returns the matching audit entries as a workbook. It refuses more than maxExported.
func (s *Service) exportAuditLog(ctx context.Context, in *auditExportInput) (*rest.Stream, error) {
	f, err := in.filter(ctx)
	if err != nil {
		return nil, err
	}

	f.Limit = maxExported
	page, err := s.Audit.AuditEntries(ctx, f)
	if err != nil {
		return nil, err
	}
	if page.Next != "" {
		return nil, procedure.Invalidf("deeds.many", "记录超过 %d 条，请按日期分批下载。", maxExported)
	}

	lines := table.Sheet{
		Name:  "管理记录",
		Texts: []float64{8, 20, 14, 26, 16, 10, 24, 18, 18, 50},
		Heads: []any{
			"序号", "时间", "何人", "以什么岗位", "从哪里", "类别", "做了什么", "对象", "对象的代码", "改动", "摘要",
		},
	}

	for _, d := range page.Items {
		lines.Rows = append(lines.Rows, []any{
			d.Seq,
			d.At.In(calendar.Zone).Format(time.DateTime),
			d.By.Title(),
			d.Post,
			d.Address,
			d.Kind.Title(),
			d.What,
			d.Name,
			d.Thing,
			formatChanges(d),
			d.Hash,
		})
	}

	content, err := table.Workbook("管理记录", []table.Sheet{lines}, in.DateColumns("时间")...)
	return rest.File("管理记录 "+s.Clock.Today()+".xlsx", rest.XLSX, content), err
}

func formatChanges(d record.AuditEntry) string {
	var all []string
	for _, c := range d.Changes {
		if c.Before != "" {
			c.After = c.Before + " → " + c.After
		}
		all = append(all, c.Name+"："+c.After)
	}
	return strings.Join(all, "；")
}

func (s *Service) verifyAuditLog(ctx context.Context, _ *rest.None) (*rest.Reply[cases.Verification], error) {
	found, err := s.Audit.VerifyAuditLog(ctx)
	return rest.Answer(cases.VerificationOf(found)), err
}

// ownSignIns lists the latest successful and failed sign-ins of the caller's account, at most signInsShown.
func (s *Service) ownSignIns(ctx context.Context, _ *rest.None) (*rest.Reply[[]record.AuditEntry], error) {
	page, err := s.Audit.AuditEntries(ctx, record.AuditFilter{
		Kind:  record.AuditSignIn,
		Of:    access.From(ctx).User.ID,
		Limit: signInsShown,
	})
	return rest.Answer(page.Items), err
}
