package opsapi

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file selects the cases of a batch, which applies one repair to many cases. The selection is fixed when the batch
// is created.

// maxBatched is how many cases a batch may have, and maxFiltered how many a filter may find before their
// stages are looked at.
const (
	maxBatched  = 1000
	maxFiltered = 1000
	batchPage   = 200
)

// caseSelection is the fixed set of cases of a batch, with a description of the filter that selected them.
type caseSelection struct {
	cases       []ops.Affected
	description string
	wholeCases  bool // each case once, whatever its tasks
	seen        map[ops.Affected]bool
}

// add adds a case or task unless it is already selected. It refuses more than maxBatched.
func (f *caseSelection) add(a ops.Affected) error {
	key := ops.Affected{Number: a.Number, Task: a.Task}
	if f.wholeCases {
		a.Task, key.Task = "", ""
	}
	if f.seen[key] {
		return nil
	}
	if len(f.cases) == maxBatched {
		return procedure.Invalidf("batch.many", "每批最多 %d 件，符合条件的办件已超出上限。请缩小范围，分批处置。", maxBatched)
	}
	f.seen[key] = true
	f.cases = append(f.cases, a)
	return nil
}

// selectBatchCases returns the cases or tasks that an order's filter matches. It refuses an empty selection.
func (s *Service) selectBatchCases(ctx context.Context, in BatchOrder) (*caseSelection, error) {
	f := &caseSelection{wholeCases: in.Remedy.ActsOnWholeCase(), seen: map[ops.Affected]bool{}}
	var err error
	switch {
	case in.Cases != nil:
		err = s.selectByCaseFilter(ctx, *in.Cases, f)
	case in.Incidents != nil:
		err = s.selectByIncidentFilter(ctx, *in.Incidents, f)
	default:
		err = s.selectRows(ctx, in, f)
	}
	if err == nil && len(f.cases) == 0 {
		err = procedure.Conflictf("batch.empty", "暂无符合条件的办件。")
	}
	return f, err
}

// selectRows adds to f those of an order's rows that the caller's table lists now, and that offer its remedy.
func (s *Service) selectRows(ctx context.Context, in BatchOrder, f *caseSelection) error {
	f.description = fmt.Sprintf("运行监控中勾选的 %d 项", len(in.Rows))
	rows, err := s.listLiveRows(ctx)
	if err != nil {
		return err
	}

	chosen := slicex.Index(in.Rows, func(row BatchRow) (BatchRow, bool) { return row, true })
	for _, row := range rows {
		if !chosen[BatchRow{Case: row.Case, Task: row.Task}] || !slices.Contains(batchRemediesOf(row), in.Remedy) {
			continue
		}
		if err := f.add(ops.Affected{Number: row.Case, Title: row.Title, Task: row.Task}); err != nil {
			return err
		}
	}
	return nil
}

// selectByCaseFilter passes the visible open cases that match in to selectCase, and sets f.description. It refuses more
// than maxFiltered.
func (s *Service) selectByCaseFilter(ctx context.Context, in BatchCases, f *caseSelection) error {
	f.description = s.describeCaseFilter(ctx, in)
	n := 0

	// A batch changes what it selects, so its text is one phrase: the search for separate words would select more.
	filter := record.CaseFilter{
		Kind:   in.Kind,
		State:  in.State,
		Open:   new(true),
		Card:   in.Card,
		Unit:   in.Unit,
		Phrase: in.Text,
		Sort:   "started",
		Limit:  batchPage,
	}

	for {
		page, err := s.Reader.Cases(ctx, access.From(ctx).Scope, filter)
		if err != nil {
			return err
		}
		n += len(page.Items)
		if n > maxFiltered {
			return procedure.Invalidf("batch.many", "每批最多 %d 件，符合条件的办件已超出上限。请缩小范围，分批处置。",
				maxFiltered)
		}
		for _, kase := range page.Items {
			if err := s.selectCase(ctx, kase, in.Stage, f); err != nil {
				return err
			}
		}
		if filter.After = page.Next; filter.After == "" {
			return nil
		}
	}
}

// selectCase adds a case's open tasks to f, or the case itself if f takes whole cases or no task is open. With a stage,
// only the open tasks of that stage count, and a case without any is left out.
func (s *Service) selectCase(ctx context.Context, kase record.Case, stage string, f *caseSelection) error {
	a := ops.Affected{Number: kase.Number, Title: kase.Title}
	if f.wholeCases && stage == "" {
		return f.add(a)
	}

	tasks, err := s.Reader.CaseTasks(ctx, kase.Number)
	if err != nil {
		return err
	}

	tasks = slices.DeleteFunc(tasks, func(t record.Task) bool {
		return !t.Unfinished() || (stage != "" && t.Stage != stage)
	})
	if len(tasks) == 0 && stage == "" { // it is shown, with why nothing can be done
		return f.add(a)
	}

	for _, t := range tasks {
		a.Task = t.ID
		if err := f.add(a); err != nil {
			return err
		}
	}

	return nil
}

// selectByIncidentFilter adds to f the cases of the incidents that match a filter, and sets f's description.
func (s *Service) selectByIncidentFilter(ctx context.Context, in BatchIncidents, f *caseSelection) error {
	f.description = describeIncidentFilter(ctx, in)
	area := monitoredArea(ctx)
	if in.ID != "" {
		i, err := s.Incidents.Incident(ctx, area, in.ID)
		if err != nil {
			return err
		}
		if i.Kind != in.Kind {
			return procedure.Invalidf("batch.kind", "该卡点属于「%s」，不属于「%s」。", i.Kind.Title(), in.Kind.Title())
		}
		return s.selectIncidentCases(ctx, i, f)
	}

	filter := ops.Filter{
		Kind:     in.Kind,
		State:    in.State,
		Unit:     in.Unit,
		Assignee: in.Assignee,
		Case:     in.Case,
		Phrase:   in.Text,
		Limit:    batchPage,
	}
	if filter.Assignee == "me" {
		filter.Assignee = access.From(ctx).User.ID
	}

	for {
		page, err := s.Incidents.Incidents(ctx, area, filter)
		if err != nil {
			return err
		}
		for _, i := range page.Items {
			isOtherStage := in.Stage != "" && i.Facts["stage"] != in.Stage
			if isOtherStage || i.Facts[ops.FactDuty] != "" {
				continue
			}
			if err := s.selectIncidentCases(ctx, i, f); err != nil {
				return err
			}
		}
		if filter.After = page.Next; filter.After == "" {
			return nil
		}
	}
}

// selectIncidentCases adds i's visible cases to f or, if there are none, the case that i.Facts names. It refuses a
// resolved incident.
func (s *Service) selectIncidentCases(ctx context.Context, i ops.Incident, f *caseSelection) error {
	if i.State == ops.Resolved {
		return procedure.Conflictf(ops.CodeOver, "该卡点已解决，无可处置的办件。")
	}

	n := 0
	for after := ""; ; {
		page, err := s.Incidents.IncidentCases(ctx, access.From(ctx).Scope, i.ID, after, batchPage)
		if err != nil {
			return err
		}
		for _, a := range page.Items {
			n++
			if err := f.add(a); err != nil {
				return err
			}
		}
		if after = page.Next; after == "" {
			break
		}
	}

	if number := i.Facts[ops.FactCase]; n == 0 && number != "" {
		return f.add(ops.Affected{Number: number})
	}
	return nil
}

func (s *Service) describeCaseFilter(ctx context.Context, in BatchCases) string {
	kind, _ := s.Cases.Procedure(in.Kind)
	parts := []string{
		"未办结的办件",
		kind.Name,
		map[procedure.CaseState]string{procedure.Running: "办理中", procedure.Executing: "执行中"}[in.State],
		map[string]string{"yellow": "黄牌", "red": "红牌"}[in.Card],
	}
	if in.Stage != "" {
		parts = append(parts, "在「"+s.stageTitle(in.Kind, in.Stage)+"」")
	}
	return joinFilterDescription(ctx, parts, in.Unit, in.Text)
}

// stageTitle returns the title of a procedure's stage, or name if it is unknown. An empty kind searches all procedures.
func (s *Service) stageTitle(kind procedure.Kind, name string) string {
	for _, p := range s.Cases.Catalog() {
		if stage, ok := p.Stage(name); ok && (kind == "" || p.Kind == kind) {
			return stage.Title
		}
	}
	return name
}

func describeIncidentFilter(ctx context.Context, in BatchIncidents) string {
	parts := []string{
		"卡点：" + in.Kind.Title(),
		map[ops.State]string{ops.Open: "待处置", ops.Acknowledged: "已知悉", ops.Assigned: "已指定跟进人"}[in.State],
	}
	if in.ID != "" {
		parts = append(parts, "指定卡点涉及的办件")
	}
	if in.Case != "" {
		parts = append(parts, "办件 "+in.Case)
	}
	if in.Stage != "" {
		parts = append(parts, "指定环节")
	}
	if in.Assignee != "" {
		parts = append(parts, "已指定跟进人")
	}

	return joinFilterDescription(ctx, parts, in.Unit, in.Text)
}

// joinFilterDescription adds a filter's unit and text to the other parts of its description, and joins those
// that are not empty.
func joinFilterDescription(ctx context.Context, parts []string, unit, text string) string {
	parts = append(parts, cmp.Or(access.From(ctx).Units()[unit].Name, unit))
	if text != "" {
		parts = append(parts, "含「"+text+"」")
	}
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), "，")
}
