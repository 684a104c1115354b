package admin

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// AuditQuery filters audit entries.
type AuditQuery struct {
	Person string           `query:"person" maxLength:"64" doc:"a text to find in the login or the name of whoever did it"`
	Thing  string           `query:"thing" maxLength:"80" doc:"a text to find in the login, the code or the name of that to which it was done. It also finds what was done to the cases that have it in their number, title or a field that is not private, and the exports that held them"`
	Case   string           `query:"case" maxLength:"80" doc:"the number of a case: what was done to it, and the exports that held it"`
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

// auditFilter converts a query to a filter within the auditor's area. Of a case that he sees, he also gets the entries
// of other areas, such as an export by the city. Readings are many, so only a query for something has them.
func (s *Service) auditFilter(ctx context.Context, in AuditQuery) (record.AuditFilter, error) {
	f := record.AuditFilter{
		Area:   access.From(ctx).Area,
		Person: strings.TrimSpace(in.Person),
		Thing:  strings.TrimSpace(in.Thing),
		Scope:  access.From(ctx).Scope,
		Case:   strings.TrimSpace(in.Case),
		Kind:   in.Kind,
	}
	f.WithoutReadings = f.Person == "" && f.Thing == "" && f.Case == "" && f.Kind == ""

	if typed := cmp.Or(f.Case, f.Thing); typed != "" {
		kase, err := s.findAuditedCase(ctx, typed)
		switch {
		case err == nil:
			if f.Case == "" { // an index finds the entries of a number, whereas a text is sought in all
				f.Thing = ""
			}
			f.Case, f.Area = kase.Number, ""
		case !procedure.IsNotFound(err):
			return f, err
		}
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

// findAuditedCase returns the visible case with a number, which may have been typed in small or wide letters.
func (s *Service) findAuditedCase(ctx context.Context, typed string) (record.Case, error) {
	kase, err := s.Access.VisibleCase(ctx, typed)
	if procedure.IsNotFound(err) {
		return s.Access.VisibleCase(ctx, strings.ToUpper(record.NormalizeForSearch(typed)))
	}
	return kase, err
}

func (s *Service) listAuditEntries(
	ctx context.Context, in *auditPageInput,
) (*rest.Reply[record.Page[record.AuditEntry]], error) {
	f, err := s.auditFilter(ctx, in.AuditQuery)
	if err != nil {
		return nil, err
	}
	f.Limit = in.Limit
	if in.After != "" {
		if f.Before, err = strconv.ParseInt(in.After, 10, 64); err != nil || f.Before < 1 {
			return nil, procedure.Invalidf("cursor.invalid", "分页参数无效，请返回第一页重新查询。")
		}
	}

	page, err := s.Audit.AuditEntries(ctx, f)
	page.Items = slicex.Map(page.Items, abridgeCases)
	return rest.ReplyOf(page, err)
}

// maxListedCases is how many of an export's cases fit in a line of the list, or in a cell of the workbook.
const maxListedCases = 500

// abridgeCases returns an entry that names at most maxListedCases of its export's cases.
func abridgeCases(d record.AuditEntry) record.AuditEntry {
	numbers := d.ExportedCases()
	if len(numbers) <= maxListedCases {
		return d
	}

	d.Changes = slices.Clone(d.Changes)
	i := slices.IndexFunc(d.Changes, func(c record.AuditChange) bool { return c.Name == record.ExportedCasesName })
	d.Changes[i].After = fmt.Sprintf("%s 等 %d 件（全部编号见导出的操作日志）",
		strings.Join(numbers[:maxListedCases], record.CaseSeparator), len(numbers))
	return d
}

// listAbridgedCases returns the sheet with all cases of the exports that abridgeCases shortens. It has no rows if there
// is no such export.
func listAbridgedCases(entries []record.AuditEntry) spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{Name: "导出的办件", Texts: []float64{8, 120}, Heads: []any{"序号", "办件编号"}}
	for _, d := range entries {
		numbers := d.ExportedCases()
		if len(numbers) <= maxListedCases {
			continue
		}
		for part := range slices.Chunk(numbers, maxListedCases) {
			sheet.Rows = append(sheet.Rows, []any{d.Seq, strings.Join(part, record.CaseSeparator)})
		}
	}
	return sheet
}

// maxExported limits the rows of an exported workbook, which is built in memory.
const maxExported = 50_000

type auditExportInput struct {
	AuditQuery
}

// exportAuditLog returns the matching audit entries as a workbook. It refuses more than maxExported.
func (s *Service) exportAuditLog(ctx context.Context, in *auditExportInput) (*rest.Stream, error) {
	f, err := s.auditFilter(ctx, in.AuditQuery)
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

	lines := spreadsheet.Worksheet{
		Name:  "操作日志",
		Texts: []float64{8, 20, 14, 26, 16, 10, 24, 18, 18, 50},
		Heads: []any{
			"序号", "时间", "何人", "以什么岗位", "从哪里", "类别", "做了什么", "对象", "对象的代码", "改动", "摘要",
			"账号",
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
			formatChanges(abridgeCases(d)),
			d.Hash,
			d.By.User,
		})
	}

	sheets := []spreadsheet.Worksheet{lines}
	if abridged := listAbridgedCases(page.Items); len(abridged.Rows) > 0 {
		sheets = append(sheets, abridged)
	}

	record.NoteExport(ctx, record.AuditEntry{What: "导出操作日志", Name: fmt.Sprintf("%d 条", len(page.Items))}, nil)
	return rest.Workbook(ctx, "操作日志 "+s.Clock.Today(), sheets, "时间")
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
