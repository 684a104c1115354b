package opsapi

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/clock"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file has the handlers of the operators' incident list. An incident is one cause that blocks cases, such as a
// vacant post or a failing activity.

// shownCases is how many cases a line of the list shows.
const shownCases = 3

// monitoredArea returns the path of the subtree that the session monitors: the district of its post, or the unit of a
// post above districts. If there is none, it returns a path that matches no unit.
func monitoredArea(ctx context.Context) string {
	who := access.From(ctx)
	return cmp.Or(who.Units()[cmp.Or(who.District, who.Active.Unit)].Path, "?")
}

func (s *Service) listIncidents(
	ctx context.Context, in *incidentsInput,
) (*rest.Reply[record.Page[IncidentView]], error) {
	f := ops.Filter{
		Kind:     in.Kind,
		State:    in.State,
		Unit:     in.Unit,
		Assignee: in.Assignee,
		Case:     in.Case,
		Text:     in.Text,
		After:    in.After,
		Limit:    in.Limit,
	}
	if f.Assignee == "me" {
		f.Assignee = access.From(ctx).User.ID
	}

	page, err := s.Incidents.Incidents(ctx, monitoredArea(ctx), f)
	if err != nil {
		return nil, err
	}
	views, err := s.incidentViews(ctx, page.Items)
	return rest.Answer(record.Page[IncidentView]{Items: views, Next: page.Next}), err
}

func (s *Service) incidentViews(ctx context.Context, list []ops.Incident) ([]IncidentView, error) {
	units := access.From(ctx).Units()
	ids := slicex.Map(list, func(one ops.Incident) string { return one.ID })
	cases, err := s.Incidents.FirstCases(ctx, access.From(ctx).Scope, ids, shownCases)
	if err != nil {
		return nil, err
	}
	people, err := s.findIncidentPeople(ctx, list)
	if err != nil {
		return nil, err
	}

	views := make([]IncidentView, len(list))
	for i, one := range list {
		views[i] = IncidentView{
			Incident:  one,
			KindTitle: one.Kind.Title(),
			UnitName:  units[one.Unit].Name,
			Cases:     cases[one.ID],
			May:       incidentRights(access.From(ctx), one),
			People:    people[one.ID],
		}
	}
	return views, nil
}

// incidentRights returns what a user may do to an incident. Only operators may act.
func incidentRights(who *access.Principal, i ops.Incident) IncidentRights {
	acts, live := who.Has(access.Operators...), i.State != ops.Resolved
	return IncidentRights{
		Acknowledge: acts && i.State == ops.Open,
		Assign:      acts && live,
		Comment:     acts,
		Resolve:     acts && live,
	}
}

func (s *Service) getIncident(ctx context.Context, in *incidentInput) (*rest.Reply[IncidentPage], error) {
	i, err := s.Incidents.Incident(ctx, monitoredArea(ctx), in.ID)
	if err != nil {
		return nil, err
	}

	views, err := s.incidentViews(ctx, []ops.Incident{i})
	if err != nil {
		return nil, err
	}
	p := IncidentPage{Incident: views[0]}
	if p.Remedies, err = s.repairActions(ctx, i, views[0].Cases); err != nil {
		return nil, err
	}
	if p.History, err = s.Incidents.IncidentHistory(ctx, in.ID); err != nil {
		return nil, err
	}

	p.Cases, err = s.Incidents.IncidentCases(ctx, access.From(ctx).Scope, in.ID, in.After, in.Limit)
	return rest.Answer(p), err
}

func (s *Service) getIncidentCounts(ctx context.Context, _ *rest.None) (*rest.Reply[ops.Counts], error) {
	return rest.ReplyOf(s.countIncidents(ctx))
}

// countIncidents counts the incidents of the caller's monitored area by kind, state, unit and day.
func (s *Service) countIncidents(ctx context.Context) (ops.Counts, error) {
	return s.Incidents.IncidentCounts(ctx, monitoredArea(ctx), calendar.DateOf(s.Clock.Now()))
}

func (s *Service) getDetectorRuns(ctx context.Context, _ *rest.None) (*rest.Reply[RunsView], error) {
	return rest.ReplyOf(s.detectorRuns(ctx))
}

// detectorRuns returns the last run of each detector, and how stale the incident list may be.
func (s *Service) detectorRuns(ctx context.Context) (RunsView, error) {
	runs, err := s.Incidents.Runs(ctx)
	v := RunsView{Now: s.Clock.Now()}
	for _, r := range runs {
		v.Runs = append(v.Runs, RunView{
			Kind:   r.Kind,
			Title:  r.Kind.Title(),
			At:     r.At,
			TookMS: r.Took.Milliseconds(),
			Found:  r.Found,
			Error:  r.Error,
			LastOK: r.LastOK,
		})
		switch {
		case v.Lag < 0:
		case r.LastOK == nil:
			v.Lag = -1
		default:
			v.Lag = max(v.Lag, seconds(clock.EngineTimeSince(s.Clock.Mapping(), s.Clock.Engine(), *r.LastOK)))
		}
	}

	v.Fresh = v.freshness()
	return v, err
}

// sweepTimeout is how long people wait for a sweep.
const sweepTimeout = 10 * time.Second

// sweepNow runs the detectors and waits for at most s.sweepTimeout. The reply says whether they have finished.
func (s *Service) sweepNow(ctx context.Context, _ *rest.None) (*rest.Reply[Swept], error) {
	waiting, cancel := context.WithTimeout(ctx, s.sweepTimeout)
	defer cancel()
	err := s.Sweeper.Sweep(waiting, rest.CallOf(ctx).Key)
	switch {
	case err == nil:
		return rest.Answer(Swept{Done: true}), nil
	case errors.Is(waiting.Err(), context.DeadlineExceeded) && ctx.Err() == nil:
		return rest.Answer(Swept{}), nil
	}
	return nil, err
}

func (s *Service) acknowledgeIncident(
	ctx context.Context, in *rest.IDBody[IncidentNote],
) (*rest.Reply[IncidentView], error) {
	return s.actOnIncident(ctx, in.ID, ops.Act{What: ops.Acknowledge, Version: in.Body.Version, Text: in.Body.Text})
}

func (s *Service) commentIncident(
	ctx context.Context, in *rest.IDBody[IncidentReason],
) (*rest.Reply[IncidentView], error) {
	return s.actOnIncident(ctx, in.ID, ops.Act{What: ops.Comment, Version: in.Body.Version, Text: in.Body.Text})
}

// resolveIncident closes an incident by hand, even if its cause persists.
func (s *Service) resolveIncident(
	ctx context.Context, in *rest.IDBody[IncidentReason],
) (*rest.Reply[IncidentView], error) {
	return s.actOnIncident(ctx, in.ID, ops.Act{What: ops.Ended, Version: in.Body.Version, Text: in.Body.Text})
}

// assignIncident assigns an incident to an enabled user who holds a post of access.Watchers in the
// caller's monitored area.
func (s *Service) assignIncident(
	ctx context.Context, in *rest.IDBody[IncidentAssignment],
) (*rest.Reply[IncidentView], error) {
	area := monitoredArea(ctx)
	if _, err := s.Incidents.Incident(ctx, area, in.ID); err != nil {
		return nil, err // first, so that nothing about other users is revealed
	}

	to, _, err := s.Reader.UserByLogin(ctx, in.Body.User)
	if err != nil {
		return nil, err
	}
	posts, err := s.Reader.PostsOf(ctx, to.ID, s.Clock.Today())
	if err != nil {
		return nil, err
	}

	units := access.From(ctx).Units()
	watches := func(p record.Post) bool {
		return slices.Contains(access.Watchers, p.Role) && access.InArea(units[p.Unit], area)
	}
	if to.Disabled || !slices.ContainsFunc(posts, watches) {
		return nil, procedure.Conflictf("incident.assignee",
			"%s 未担任本区运行监控、系统管理、审计或督查岗位，无权查看该卡点，无法指定为跟进人。", to.Title())
	}

	return s.actOnIncident(ctx, in.ID, ops.Act{
		What:    ops.Assign,
		Version: in.Body.Version,
		To:      to.ID,
		ToName:  to.Title(),
		Text:    in.Body.Text,
	})
}

// actOnIncident applies a (acknowledge, assign, comment or close) to an incident in the caller's name, and returns
// the updated view.
func (s *Service) actOnIncident(ctx context.Context, id string, a ops.Act) (*rest.Reply[IncidentView], error) {
	who := access.From(ctx)
	a.By = who.User.ID
	a.ByName = who.User.Title()
	a.At = s.Clock.Now()
	i, err := s.Incidents.ActOnIncident(ctx, monitoredArea(ctx), id, a)
	if err != nil {
		return nil, err
	}
	views, err := s.incidentViews(ctx, []ops.Incident{i})
	if err != nil {
		return nil, err
	}
	return rest.Answer(views[0]), nil
}
