package opsapi

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// applyRepair applies an order to each case, runs the detectors, and returns the outcome, which it adds to the
// incident's history. A case that refuses or fails is reported in the result, not as an error.
func (s *Service) applyRepair(
	ctx context.Context, area string, i ops.Incident, order RemedyOrder, cases []ops.Affected,
) (RemedyResult, error) {
	r := RemedyResult{Results: make([]CaseRemedied, len(cases))}
	done := 0
	for n, a := range cases {
		r.Results[n] = s.repairAndDescribe(ctx, order, a)
		if r.Results[n].Done {
			done++
		}
	}

	// Recorded before the detectors run, so that they can tell a repaired incident from one that resolved itself.
	outcome := ops.Act{
		What:   ops.RemedyResult,
		Cured:  done > 0,
		Remedy: order.Remedy,
		Text:   fmt.Sprintf("%s：%d 件已执行，%d 件未执行。", order.Remedy.Label(), done, len(cases)-done),
	}
	if err := s.recordOutcome(ctx, area, i.ID, outcome); err != nil {
		return r, err
	}

	v, err := s.assessRepair(ctx, area, ops.Look{Remedy: order.Remedy, Done: done, Before: i}, cases)
	if err != nil {
		return r, err
	}
	r.Outcome = v.Outcome
	r.Text = v.Text
	r.Until = v.Until
	r.Mended = v.Outcome == ops.Mended || v.Outcome == ops.Gone
	if v.Outcome == ops.Mended { // the detectors have written so themselves
		return r, nil
	}

	return r, s.recordOutcome(ctx, area, i.ID, ops.Act{What: ops.RemedyResult, Text: "处置后检测：" + v.Text})
}

// repairAndDescribe applies an order to one case, and returns what has come of it. It logs a failure.
func (s *Service) repairAndDescribe(ctx context.Context, order RemedyOrder, a ops.Affected) CaseRemedied {
	err := s.repairCase(ctx, order, a)
	result := CaseRemedied{Case: a.Number, Title: a.Title, Done: err == nil, Text: "已" + order.Remedy.Label() + "。"}
	switch refusal := rest.Refusal(err); {
	case refusal != "":
		result.Text = refusal
	case err != nil:
		s.Logger.ErrorContext(ctx, "remedy failed", "remedy", order.Remedy, "case", a.Number, "error", err)
		result.Text = "系统出错，处置失败。请稍后重试或联系运维人员。"
	case order.ReturnTo != "" && order.details != "":
		result.Text = "已" + order.details + "。"
	case order.Remedy == ops.Rewind:
		result.Text = "已重试，是否恢复以检测结果为准。"
	}
	return result
}

// assessRepair runs the detectors and judges whether an applied repair removed the incident's cause. l holds the
// remedy, the number of repaired cases and the incident before the repair. A failed run of the detectors is reported in
// the verdict, not as an error.
func (s *Service) assessRepair(
	ctx context.Context, area string, l ops.Look, cases []ops.Affected,
) (ops.Verdict, error) {
	waiting, cancel := context.WithTimeout(ctx, s.sweepTimeout)
	defer cancel()
	err := s.Sweeper.Sweep(waiting, idempotency.SubKey(rest.CallOf(ctx).Key, "sweep"))
	l.Swept = err == nil
	if err != nil {
		s.Logger.WarnContext(ctx, "no sweep after a remedy", "incident", l.Before.ID, "error", err)
	}

	if l.After, err = s.Incidents.Incident(ctx, area, l.Before.ID); err != nil {
		return ops.Verdict{}, err
	}
	runs, err := s.Incidents.Runs(ctx)
	if err != nil {
		return ops.Verdict{}, err
	}

	if n := slices.IndexFunc(runs, func(r ops.Run) bool { return r.Kind == l.Before.Kind }); n >= 0 {
		l.Run = runs[n]
	}
	if l.After.State == ops.Resolved || l.After.Missing != nil {
		if l.Other, err = s.findOtherBlocker(ctx, area, l.Before, cases); err != nil {
			return ops.Verdict{}, err
		}
	}

	return l.Judge(), nil
}

// findOtherBlocker returns another unresolved incident of i's kind that blocks one of cases (its task, if it
// names one), or nil.
func (s *Service) findOtherBlocker(
	ctx context.Context, area string, i ops.Incident, cases []ops.Affected,
) (*ops.Incident, error) {
	for _, a := range cases {
		page, err := s.Incidents.Incidents(ctx, area, ops.Filter{Kind: i.Kind, Case: a.Number})
		if err != nil {
			return nil, err
		}
		for _, other := range page.Items {
			if other.ID == i.ID {
				continue
			}
			if held, err := s.blocksTask(ctx, other.ID, a); held || err != nil {
				return &other, err
			}
		}
	}
	return nil, nil
}

// blocksTask reports whether an incident about a's case blocks a's task. It is true if a has no task.
func (s *Service) blocksTask(ctx context.Context, incident string, a ops.Affected) (bool, error) {
	same := func(h ops.Affected) bool { return h.Number == a.Number && h.Task == a.Task }
	for after := ""; a.Task != ""; {
		page, err := s.Incidents.IncidentCases(ctx, access.From(ctx).Scope, incident, after, 200)
		if err != nil || slices.ContainsFunc(page.Items, same) {
			return err == nil, err
		}
		if after = page.Next; after == "" {
			return false, nil
		}
	}
	return true, nil
}

// recordOutcome appends a to an incident's history in the caller's name. It tries up to five times if other
// writes come first.
func (s *Service) recordOutcome(ctx context.Context, area, id string, a ops.Act) error {
	who := access.From(ctx)
	a.By = who.User.ID
	a.ByName = who.User.Title()
	a.At = s.Clock.Now()
	var refusal *procedure.Error
	for range 5 {
		now, err := s.Incidents.Incident(ctx, area, id)
		if err != nil {
			return err
		}
		a.Version = now.Version
		_, err = s.Incidents.ActOnIncident(ctx, area, id, a)
		if !errors.As(err, &refusal) || refusal.Code != ops.CodeStale {
			return err
		}
	}

	return refusal
}

// repairCase applies an order to one case: as an operator's action, checked and recorded like any
// other, or in the engine.
func (s *Service) repairCase(ctx context.Context, order RemedyOrder, a ops.Affected) error {
	call := rest.CallOf(ctx).Part(a.Number + a.Task)
	ctx = rest.WithCall(ctx, call)
	action, onCase := order.Remedy.Action()
	if !onCase {
		return s.repairInEngine(ctx, order, a.Number)
	}

	onTask, onWhole, err := order.asAction(action, a)
	switch {
	case err != nil:
		return err
	case onTask != nil:
		_, err = s.Cases.ActOnTask(ctx, call, a.Task, *onTask)
	default:
		_, err = s.Cases.ActOnCase(ctx, call, a.Number, *onWhole)
	}

	return err
}

// asAction converts an order to either a task action or a case action; the other is nil. It refuses a task repair
// if a.Task is empty.
func (order RemedyOrder) asAction(
	action procedure.Action, a ops.Affected,
) (*cases.TaskAction, *cases.CaseAction, error) {
	switch {
	case order.Remedy.ActsOnWholeCase() || order.extendsCase:
		return nil, &cases.CaseAction{
			Action:       action,
			Opinion:      order.Reason,
			Target:       order.Target,
			Files:        order.Files,
			Notice:       order.Notice,
			Days:         order.Days,
			SecondPerson: order.secondPerson,
		}, nil
	case a.Task == "":
		return nil, nil, procedure.Conflictf("remedy.no_task", "本办件当前无待办，无法「%s」。",
			order.Remedy.Label())
	}
	return &cases.TaskAction{
		Action:       action,
		Opinion:      order.Reason,
		Target:       order.Target,
		Days:         order.Days,
		ReturnTo:     order.ReturnTo,
		Mode:         order.Mode,
		SecondPerson: order.secondPerson,
	}, nil, nil
}
