package opsapi

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file has the handler of the table of 运行监控. Package ops builds the rows.

// maxRows is how many rows the table has. A batch can take them all.
const maxRows = maxBatched

type monitorInput struct {
	State  ops.State `query:"state" enum:"resolved,all" doc:"resolved for the last 200 resolved incidents instead of the others, and all for both"`
	Reason string    `query:"kind" maxLength:"32" doc:"the only reason, or the only kind of incident, to list"`
	Pile   string    `query:"pile" maxLength:"130" doc:"the key of the only pile to list"`
	Unit   string    `query:"unit" maxLength:"32" doc:"the code of a unit; it selects the rows for which this unit, or one below it, is responsible"`
	Case   string    `query:"case" maxLength:"40" doc:"the number of the only case to list"`
	Text   string    `query:"text" maxLength:"100" doc:"words to find in the case's number or title, the step, or the incident's sentence or assignee"`
}

// Monitor is the table of 运行监控.
type Monitor struct {
	LateCases int             `json:"late_cases" doc:"the number of late cases (超期) in the session's district"`
	Piles     []ops.Pile      `json:"piles" doc:"the steps at which those cases are late, the fullest first"`
	Reasons   []MonitorReason `json:"reasons" doc:"the reasons of the unresolved rows"`
	Rows      []MonitorRow    `json:"rows" doc:"the rows that the filter selects: failures and vacancies first, then the latest"`
	Omitted   int             `json:"omitted" doc:"the number of further rows that the filter selects"`
	Remedies  []RemedyAction  `json:"remedies" doc:"the remedies that the rows name, with their inputs"`
}

// MonitorReason is a choice of the table's filter by reason.
type MonitorReason struct {
	Reason ops.Reason `json:"reason" doc:"the code to send as kind"`
	Title  string     `json:"title" doc:"the Chinese name of the reason"`
}

// MonitorRow is a row with who has it, and what has been done about it.
type MonitorRow struct {
	ops.Row
	Sentence    string         `json:"sentence,omitempty" doc:"the incident's description of what is wrong, in Chinese"`
	State       ops.State      `json:"state,omitempty" enum:"open,acknowledged,assigned,resolved" doc:"the state of the incident"`
	Assignee    string         `json:"assignee,omitempty" doc:"the login of the person to whom the incident is assigned"`
	Named       string         `json:"assignee_name,omitempty" doc:"the name of the assignee"`
	Responsible string         `json:"responsible,omitempty" doc:"the responsible party in words, for a row without awaited"`
	UnitName    string         `json:"unit_name,omitempty" doc:"the name of the responsible unit"`
	Awaited     *cases.Awaited `json:"awaited,omitempty" doc:"the people who have the task, and their reminders"`
	Last        *LastRemedy    `json:"last,omitempty" doc:"the newest remedy; absent if there was none"`
	Remedies    []ops.Remedy   `json:"remedies" doc:"the remedies that a batch can apply to the row, the preferred one first"`
}

// LastRemedy is the newest repair of a row.
type LastRemedy struct {
	Label string    `json:"label" doc:"the Chinese name of the remedy"`
	At    time.Time `json:"at" doc:"the time at which it was carried out"`
}

func (s *Service) getMonitor(ctx context.Context, in *monitorInput) (*rest.Reply[Monitor], error) {
	rows, err := s.listLiveRows(ctx)
	if err != nil {
		return nil, err
	}

	var table Monitor
	table.LateCases, table.Piles = ops.CountLate(rows)
	for _, row := range rows {
		reason := MonitorReason{Reason: row.Reason, Title: row.ReasonTitle}
		if !slices.Contains(table.Reasons, reason) {
			table.Reasons = append(table.Reasons, reason)
		}
	}

	if in.State == ops.Resolved {
		rows = nil
	}
	if in.State != "" {
		resolved, err := s.listResolvedRows(ctx, in.Case)
		if err != nil {
			return nil, err
		}
		rows = append(rows, resolved...)
	}

	units := access.From(ctx).Units()
	rows = slices.DeleteFunc(rows, func(row ops.Row) bool { return !in.selects(row, units) })
	table.Omitted = max(0, len(rows)-maxRows)
	if table.Rows, err = s.describeRows(ctx, rows[:len(rows)-table.Omitted]); err != nil {
		return nil, err
	}

	table.Remedies = batchOffers(slicex.Filter(ops.Remedies(), func(remedy ops.Remedy) bool {
		return slices.ContainsFunc(table.Rows, func(r MonitorRow) bool { return slices.Contains(r.Remedies, remedy) })
	}))
	return rest.Answer(table), nil
}

// selects reports whether a row passes the filter.
func (in *monitorInput) selects(row ops.Row, units map[string]record.Unit) bool {
	switch {
	case in.Reason != "" && in.Reason != string(row.Reason) && in.Reason != string(row.Kind),
		in.Pile != "" && in.Pile != row.Pile,
		in.Case != "" && in.Case != row.Case,
		in.Unit != "" && !access.InArea(units[row.Unit], cmp.Or(units[in.Unit].Path, "?")):
		return false
	}

	text := strings.ToLower(strings.Join([]string{
		row.Case, row.Title, row.Step, units[row.Unit].Name, row.Source.Sentence.Text, row.Source.Named,
	}, " "))
	isMissing := func(word string) bool { return !strings.Contains(text, word) }
	return !slices.ContainsFunc(strings.Fields(strings.ToLower(in.Text)), isMissing)
}

// listLiveRows returns the rows of the unresolved incidents and the late tasks in the caller's area.
func (s *Service) listLiveRows(ctx context.Context) ([]ops.Row, error) {
	who, area := access.From(ctx), monitoredArea(ctx)
	incidents, err := record.ReadAll(func(after string) (record.Page[ops.Incident], error) {
		return s.Incidents.Incidents(ctx, area, ops.Filter{After: after, Limit: batchPage})
	})
	if err != nil {
		return nil, err
	}

	late, err := s.Reader.LateWork(ctx, who.Scope, s.Clock.Now())
	if err != nil {
		return nil, err
	}
	late = slicex.Filter(late, func(work record.LateWork) bool { return access.InArea(who.Units()[work.Unit], area) })
	return s.buildRows(ctx, incidents, late)
}

// listResolvedRows returns the rows of the incidents that were resolved last. number, unless it is empty,
// names their case.
func (s *Service) listResolvedRows(ctx context.Context, number string) ([]ops.Row, error) {
	filter := ops.Filter{State: ops.Resolved, Case: number, Limit: batchPage}
	page, err := s.Incidents.Incidents(ctx, monitoredArea(ctx), filter)
	if err != nil {
		return nil, err
	}
	return s.buildRows(ctx, page.Items, nil)
}

// buildRows reads the visible cases of incidents and all the tasks concerned, and returns their rows.
func (s *Service) buildRows(ctx context.Context, incidents []ops.Incident, late []record.LateWork) ([]ops.Row, error) {
	ids := slicex.Map(incidents, func(i ops.Incident) string { return i.ID })
	affected, err := s.Incidents.FirstCases(ctx, access.From(ctx).Scope, ids, maxRows)
	if err != nil {
		return nil, err
	}

	tasks := slicex.Map(late, func(work record.LateWork) string { return work.Task })
	for n, i := range incidents {
		incidents[n].Cases = affected[i.ID]
		tasks = append(tasks, slicex.Map(affected[i.ID], func(a ops.Affected) string { return a.Task })...)
	}

	all := ops.Standstill{Incidents: incidents, Late: late, Now: s.Clock.Now()}
	if all.Tasks, err = s.Incidents.TasksByID(ctx, distinct(tasks)); err != nil {
		return nil, err
	}
	if all.Calendar, err = s.Reader.Calendar(ctx, ""); err != nil {
		return nil, err
	}
	return all.Rows(), nil
}

// describeRows adds to each row who has it, his reminders and its last remedy.
func (s *Service) describeRows(ctx context.Context, rows []ops.Row) ([]MonitorRow, error) {
	tasks := slicex.FilterMap(rows, func(row ops.Row) (record.Task, bool) {
		return row.Work, row.Work.ID != "" && row.Source.State != ops.Resolved
	})
	if err := damage.Skip(ctx, s.Cases.Lists.FillExpected(ctx, tasks)); err != nil {
		return nil, err
	}
	awaited, err := s.Cases.Awaited(ctx, tasks)
	if err != nil {
		return nil, err
	}
	numbers := slicex.Map(rows, func(row ops.Row) string { return row.Case })
	applied, err := s.Incidents.AppliedRemedies(ctx, distinct(numbers))
	if err != nil {
		return nil, err
	}

	units := access.From(ctx).Units()
	return slicex.Map(rows, func(row ops.Row) MonitorRow {
		view := MonitorRow{
			Row:         row,
			Sentence:    row.Source.Sentence.Text,
			State:       row.Source.State,
			Assignee:    row.Source.Assignee,
			Named:       row.Source.Named,
			Responsible: row.Source.Responsible,
			UnitName:    units[row.Unit].Name,
			Awaited:     awaited[row.Task],
			Remedies:    batchRemediesOf(row),
		}
		if last, found := row.LastRemedy(applied[row.Case]); found {
			view.Last = &LastRemedy{Label: last.Remedy.Label(), At: last.At}
		}
		return view
	}), nil
}

// batchRemediesOf returns the repairs that a batch can apply to a row.
func batchRemediesOf(row ops.Row) []ops.Remedy {
	if row.Case == "" || row.Source.State == ops.Resolved {
		return nil
	}

	batchable := batchableRepairs(row.Kind)
	return slicex.Filter(row.Source.Remedies(), func(remedy ops.Remedy) bool {
		switch {
		case !slices.Contains(batchable, remedy):
			return false
		case row.Task == "":
			return remedy.ActsOnWholeCase()
		case row.Reason == ops.Suspended:
			return remedy == ops.Continue
		}
		return remedy != ops.Continue && remedy != ops.Resume
	})
}

// distinct returns the keys that are not empty, each once.
func distinct(keys []string) []string {
	keys = slices.Compact(slices.Sorted(slices.Values(keys)))
	return slices.DeleteFunc(keys, func(key string) bool { return key == "" })
}
