package admin

import (
	"context"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/internal/table"
	"gongzhi/server/rest"
)

// DeedQuery selects deeds.
type DeedQuery struct {
	Person string `query:"person" maxLength:"64" doc:"in the login or the name of whoever did it"`
	Thing  string `query:"thing" maxLength:"80" doc:"in the login, the code or the name of that to which it was done"`
	Kind   string `query:"kind" enum:"account,post,unit,calendar,list,template,term,delegation,sign_in,refusal,operation,supplier,roll,retention,export,definition,indicators,record"`
	From   string `query:"from" maxLength:"10" doc:"first day"`
	To     string `query:"to" maxLength:"10" doc:"last day"`
}

type deedPageInput struct {
	DeedQuery
	rest.Paging
}

// signInsShown is how many of the own sign-ins a person is shown.
const signInsShown = 50

// filter reads what is asked for, within the area of the auditor.
func (in DeedQuery) filter(ctx context.Context) (record.DeedFilter, error) {
	f := record.DeedFilter{Area: access.From(ctx).Area, Person: strings.TrimSpace(in.Person), Thing: strings.TrimSpace(in.Thing), Kind: record.DeedKind(in.Kind)}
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

func (s *Service) listDeeds(ctx context.Context, in *deedPageInput) (*rest.Reply[record.Page[record.Deed]], error) {
	f, err := in.filter(ctx)
	if err != nil {
		return nil, err
	}
	if f.Limit = in.Limit; in.After != "" {
		if f.Before, err = strconv.ParseInt(in.After, 10, 64); err != nil || f.Before < 1 {
			return nil, rest.Invalid("cursor.invalid", "翻页标记无效，请从第一页重新打开。")
		}
	}
	page, err := s.Audit.Deeds(ctx, f)
	return rest.Answer(page), err
}

// mostExported is how many lines one workbook holds: it is made in memory.
const mostExported = 50_000

func (s *Service) deedsXLSX(ctx context.Context, in *DeedQuery) (*rest.Stream, error) {
	f, err := in.filter(ctx)
	if err != nil {
		return nil, err
	}
	f.Limit = mostExported
	page, err := s.Audit.Deeds(ctx, f)
	if err != nil {
		return nil, err
	}
	if page.Next != "" {
		return nil, rest.Invalid("deeds.many", "超过 %d 条，请按日期分几次下载。", mostExported)
	}
	lines := table.Sheet{Name: "管理记录", Texts: []float64{8, 18, 14, 26, 16, 10, 24, 18, 18, 50}, Heads: []any{
		"序号", "时间", "何人", "以什么岗位", "从哪里", "类别", "做了什么", "对象", "对象的代码", "改动", "摘要"}}
	for _, d := range page.Items {
		lines.Rows = append(lines.Rows, []any{d.Seq, d.At.In(calendar.Zone).Format(time.DateTime), d.By.Title(), d.Post, d.Address, d.Kind.Title(),
			d.What, d.Name, d.Thing, changesOf(d), d.Hash})
	}
	content, err := table.Workbook("管理记录", []table.Sheet{lines})
	if err != nil {
		return nil, err
	}
	return rest.File("管理记录 "+s.Clock.Today()+".xlsx", rest.XLSX, content), nil
}

// changesOf says in one cell what is otherwise than before.
func changesOf(d record.Deed) string {
	var all []string
	for _, c := range d.Changes {
		text := c.Name + "：" + c.After
		if c.Before != "" {
			text = c.Name + "：" + c.Before + " → " + c.After
		}
		all = append(all, text)
	}
	return strings.Join(all, "；")
}

func (s *Service) verifyDeeds(ctx context.Context, _ *rest.None) (*rest.Reply[cases.Verification], error) {
	found, err := s.Audit.VerifyDeeds(ctx)
	return rest.Answer(cases.VerificationOf(found)), err
}

// ownSignIns shows everybody who has signed in, or tried to, with the own account.
func (s *Service) ownSignIns(ctx context.Context, _ *rest.None) (*rest.Reply[[]record.Deed], error) {
	page, err := s.Audit.Deeds(ctx, record.DeedFilter{Kind: record.DeedSignIn, Of: access.From(ctx).User.ID, Limit: signInsShown})
	return rest.Answer(page.Items), err
}
