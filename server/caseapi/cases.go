package caseapi

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/cases/history"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file has the handlers that list cases, tasks and copies, read the details of one case, and act on a whole case.
// A case is filed in filing.go, and a task is answered in answering.go.

func (s *Service) caseFilter(ctx context.Context, in CaseQuery) (record.CaseFilter, error) {
	f := record.CaseFilter{
		Kind:    procedure.Kind(in.Kind),
		Kinds:   slicex.Map(in.Kinds, func(kind string) procedure.Kind { return procedure.Kind(kind) }),
		State:   procedure.CaseState(in.State),
		Card:    in.Card,
		Unit:    in.Unit,
		Mine:    in.Mine,
		Segment: in.Segment,
		Text:    in.Text,
		Sort:    in.Sort,
		Area:    in.Area,
		Focus:   record.Focus(in.Focus),
		HeldBy:  record.HeldBy(in.HeldBy),
		Now:     s.Clock.Now(),
	}

	if in.Open != "" {
		f.Open = new(in.Open == "true")
	}
	if in.OnTime != "" {
		f.OnTime = new(in.OnTime == "true")
	}
	if err := in.parseDays(&f); err != nil {
		return f, err
	}
	f.Altered.How = record.Alteration(in.Altered)

	err := cmp.Or(f.Altered.From.UnmarshalText([]byte(in.AlteredFrom)),
		f.Altered.To.UnmarshalText([]byte(in.AlteredTo)))
	if err != nil || (in.Altered == "" && in.AlteredFrom+in.AlteredTo != "") {
		return f, procedure.Invalidf("cases.altered", "按改动日期筛选时，须先选择事后改动的种类；日期格式如 2026-01-31。")
	}
	if in.Step == "" {
		return f, nil
	}

	p, err := s.findProcedure(ctx, in.Kind)
	if err != nil {
		return f, err
	}
	f.Open = new(true)
	f.Numbers, err = s.flowcharts().ListOnStep(ctx, p, in.Step, in.Overdue)
	return f, err
}

// parseDays sets the periods of f, and its LateOn.
func (in CaseQuery) parseDays(f *record.CaseFilter) error {
	days := map[*calendar.Date]string{
		&f.Started.From: in.StartedFrom,
		&f.Started.To:   in.StartedTo,
		&f.Closed.From:  in.ClosedFrom,
		&f.Closed.To:    in.ClosedTo,
		&f.Due.From:     in.DueFrom,
		&f.Due.To:       in.DueTo,
		&f.LateOn:       in.LateOn,
	}
	for day, text := range days {
		if day.UnmarshalText([]byte(text)) != nil {
			return procedure.Invalidf("cases.period", "筛选的日期无效，格式如 2026-01-31。")
		}
	}
	return nil
}

// CaseList is a page of the list of cases.
type CaseList struct {
	record.Page[caselist.CaseRow]
	Total *money.CaseTotal `json:"total,omitempty" doc:"the figures of all the matching cases; on the first page, if the request asks for them"`
}

func (s *Service) listCases(ctx context.Context, in *casesInput) (*rest.Reply[CaseList], error) {
	f, err := s.caseFilter(ctx, in.CaseQuery)
	if err != nil {
		return nil, err
	}
	f.After, f.Limit = in.After, in.Limit
	page, err := s.Reader.Cases(ctx, access.From(ctx).Scope, f)
	if err != nil {
		return nil, err
	}
	rows, err := s.caseList().Rows(ctx, page.Items)
	if err == nil {
		err = s.caseList().AddOwnSteps(ctx, rows, f)
	}
	if err == nil {
		err = s.caseList().AddAwaited(ctx, rows)
	}
	if err == nil && f.Altered.How == record.AlteredPayment {
		err = s.caseList().AddPaymentWarnings(ctx, rows)
	}
	if err == nil && f.Altered.How == record.AlteredIrregular {
		err = s.caseList().AddIrregularities(ctx, rows)
	}
	if err == nil {
		err = s.addAmounts(ctx, rows)
	}

	list := CaseList{Page: record.Page[caselist.CaseRow]{Items: rows, Next: page.Next}}
	if err == nil && in.Total && in.After == "" {
		list.Total = new(money.CaseTotal)
		*list.Total, err = s.Reader.CaseTotal(ctx, access.From(ctx).Scope, f)
	}
	return rest.Answer(list), err
}

func (s *Service) addAmounts(ctx context.Context, rows []caselist.CaseRow) error {
	amounts, err := s.Reader.CaseAmounts(ctx, slicex.Map(rows, func(row caselist.CaseRow) string { return row.Number }))
	for i, row := range rows {
		rows[i].Amount = amounts[row.Number]
	}
	return err
}

// caseDeadline returns one deadline of a case with its day-by-day ledger. It recomputes a missing ledger with the
// deadline's own calendar version, and only logs a warning if that ends on another day.
func (s *Service) caseDeadline(ctx context.Context, in *ClockPath) (*rest.Reply[record.Deadline], error) {
	if _, err := s.Access.VisibleCase(ctx, in.Number); err != nil {
		return nil, err
	}

	deadlines, err := s.Cases.Deadlines(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(deadlines, func(d record.Deadline) bool { return d.Clock == in.Clock })
	if i < 0 {
		return nil, procedure.Errorf(procedure.NotFound, "deadline.not_found", "本办件中未找到名为「%s」的期限。",
			in.Clock)
	}

	d := deadlines[i]
	// a fixed date counts no days
	if len(d.Deadline.Ledger) > 0 || d.Deadline.Anchor.IsZero() || d.Deadline.Rule.Period.N == 0 {
		return rest.Answer(d), nil
	}

	cal, err := s.Reader.Calendar(ctx, d.Deadline.CalendarVersion)
	if err != nil {
		return nil, err
	}
	full, err := cal.Recount(d.Deadline)
	if err != nil {
		return nil, err
	}

	if full.Day != d.Deadline.Day {
		s.Logger.WarnContext(ctx, "deadline differs from its ledger", "case", in.Number, "clock", in.Clock)
	}
	d.Deadline.Ledger = full.Ledger
	return rest.Answer(d), nil
}

// getCommand returns the status of one of the caller's own commands. Another user's is reported as not found.
func (s *Service) getCommand(ctx context.Context, in *rest.IDPath) (*rest.Reply[CommandView], error) {
	c, err := s.Reader.Command(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if c.Actor.User != access.From(ctx).User.ID {
		return nil, procedure.Errorf(procedure.NotFound, "command.not_found", "未找到该操作记录。")
	}

	return rest.Answer(CommandView{
		ID:     c.ID,
		State:  c.State,
		Code:   c.Code,
		Reason: c.Reason,
		Case:   c.Case,
		Seq:    c.Seq,
	}), nil
}

func (s *Service) getCase(ctx context.Context, in *caseInput) (*rest.Reply[*cases.CaseDetail], error) {
	return rest.ReplyOf(s.Cases.Detail(ctx, in.Number, in.Current))
}

func (s *Service) listCaseEvents(ctx context.Context, in *eventsInput) (*rest.Reply[[]cases.EventView], error) {
	return rest.ReplyOf(s.caseHistory().Events(ctx, in.Number, in.AfterSeq, in.Limit))
}

// verifyCase recomputes the hash chain of a case.
func (s *Service) verifyCase(ctx context.Context, in *rest.CasePath) (*rest.Reply[*cases.Verification], error) {
	return rest.ReplyOf(s.caseHistory().Verify(ctx, in.Number))
}

// listArchiveParts lists the parts of a case's archive, such as its attachments and notices.
func (s *Service) listArchiveParts(ctx context.Context, in *rest.CasePath) (*rest.Reply[[]cases.ArchivePart], error) {
	return rest.ReplyOf(s.caseDocuments().Archive(ctx, in.Number))
}

func (s *Service) listTasks(ctx context.Context, in *tasksInput) (*rest.Reply[*record.Page[cases.TaskRow]], error) {
	page, err := s.Cases.Tasks(ctx, record.TaskFilter{
		Box:    record.TaskBox(in.Box),
		Others: in.Others,
		Due:    in.Due,
		Today:  s.Clock.Today(),
		Text:   in.Text,
		Kind:   procedure.Kind(in.Kind),
		Sort:   in.Sort,
		After:  in.After,
		Limit:  in.Limit,
	})
	if err == nil && in.Batch {
		err = s.Cases.OfferBatches(ctx, page.Items)
	}
	return rest.ReplyOf(page, err)
}

// actOnCase takes an action on a whole case, such as withdrawing it.
func (s *Service) actOnCase(
	ctx context.Context, request *rest.CaseBody[cases.CaseAction],
) (*cases.ActionResult, error) {
	return s.Cases.ActOnCase(ctx, rest.CallOf(ctx), request.Number, request.Body)
}

// markCopyRead records that the caller has opened a copy (抄送).
func (s *Service) markCopyRead(ctx context.Context, in *rest.IDPath) (*cases.ActionResult, error) {
	return s.Cases.ReadCopy(ctx, rest.CallOf(ctx), in.ID)
}

func (s *Service) countCasesBySegment(ctx context.Context, in *rest.KindPath) (*rest.Reply[[]record.Standing], error) {
	p, ok := s.Cases.Procedure(procedure.Kind(in.Kind))
	if !ok {
		return nil, cases.ErrNoProcedure
	}

	counted, err := s.Reader.Standings(ctx, access.From(ctx).Scope, p.Kind, s.Clock.Now())
	segments := p.Segments()
	all := make([]record.Standing, len(segments))
	for i, segment := range segments {
		all[i].Segment = segment
	}

	for _, c := range counted {
		if i := slices.Index(segments, c.Segment); i >= 0 {
			all[i] = c
		} else {
			all = append(all, c) // it has entered no stage yet
		}
	}

	return rest.Answer(all), err
}

func (s *Service) getDeskCounts(ctx context.Context, _ *rest.None) (*rest.Reply[record.Counts], error) {
	return rest.ReplyOf(s.Cases.CountsWithDuties(ctx, access.From(ctx)))
}

func (s *Service) listCopies(ctx context.Context, in *copiesInput) (*rest.Reply[record.Page[record.Copy]], error) {
	return rest.ReplyOf(s.Reader.Copies(ctx, access.From(ctx).Scope, in.Unread, in.After, in.Limit))
}

func (s *Service) caseHistory() history.Service {
	return history.Service{Cases: s.Cases, Paths: s.flowcharts(), Reader: s.Cases.Reader, Intakes: s.Cases.Intakes}
}
