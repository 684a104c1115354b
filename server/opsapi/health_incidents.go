package opsapi

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/ops"
	"gongzhi/internal/slicex"
	"gongzhi/server/module"
)

// This file joins the health page and the incidents. What the page finds by itself becomes an incident, and the
// incidents of the system are lines of the page.

// ComponentTroubles returns what degrades health and has no detector of its own, as one condition for each component or
// check. The keys are the causes of their incidents.
func (s *Service) ComponentTroubles(ctx context.Context) map[string]module.Condition {
	health := s.cachedHealth(ctx)
	if health.Database.Figures != nil {
		// A lag needs no incident of its own while another one may be its cause.
		figures := *health.Database.Figures
		if figures.Lag > 0 && s.hasIncident(ctx, ops.Code, ops.Disagree, ops.Background) {
			figures.Lag = 0
		}
		if figures.OutboxLag > 0 && s.hasIncident(ctx, ops.Background) {
			figures.OutboxLag = 0
		}
		health.Database.Figures = &figures
	}

	found := health.undetectedTroubles()
	if health.Database.Error == "" {
		for _, check := range s.Checks {
			found[check.What] = s.runCheck(ctx, check)
		}
	}

	troubles := map[string]module.Condition{}
	for cause, conditions := range found {
		if verdict := verdictOf(conditions); verdict.Level != module.LevelNormal {
			troubles[cause] = module.Condition{Level: verdict.Level, Text: strings.Join(verdict.Why, "")}
		}
	}
	return troubles
}

// Stall returns ops.NoEngine or ops.NoWorker if the health page reports a failure of the engine or of a queue, and
// otherwise "". An engine that answers, but for none of the queues, has failed. What is only slow is no stall.
func (s *Service) Stall(ctx context.Context) ops.Kind {
	health := s.cachedHealth(ctx)
	hasQueueAnswered := slices.ContainsFunc(health.Queues, func(q QueueView) bool { return q.Error == "" })
	isDown := func(part string) bool {
		return slices.ContainsFunc(health.Troubles, func(t Trouble) bool {
			return t.Part == part && t.Level == module.LevelDown
		})
	}

	switch {
	case isDown("engine"), len(health.Queues) > 0 && !hasQueueAnswered:
		return ops.NoEngine
	case isDown("queues"):
		return ops.NoWorker
	}
	return ""
}

// hasIncident reports whether an incident of one of the kinds is unresolved.
func (s *Service) hasIncident(ctx context.Context, kinds ...ops.Kind) bool {
	const everywhere = "/" // the path of every unit begins with it
	counts, err := s.Incidents.IncidentCounts(ctx, everywhere, calendar.DateOf(s.Clock.Now()))
	return err == nil && slices.ContainsFunc(counts.Kinds, func(count ops.KindCount) bool {
		return count.Count > 0 && slices.Contains(kinds, count.Kind)
	})
}

// undetectedTroubles returns the troubles of each component by cause. It leaves out those that a detector finds: an
// unreachable engine, stopped workers, backups and disks.
func (v HealthView) undetectedTroubles() map[string][]module.Condition {
	found := map[string][]module.Condition{"database": v.Database.troubles(), "files": v.Storage.fileTroubles()}
	if v.Engine.Error != "" {
		return found
	}

	found["engine"] = v.Engine.troubles()
	isDetected := func(q QueueView) bool { return q.hasDetector && q.Error == "" && len(q.troubles()) > 0 }
	if !slices.ContainsFunc(v.Queues, isDetected) { // the same workers serve all queues
		found["queues"] = slicex.FlatMap(v.Queues, QueueView.troubles)
	}
	return found
}

// maxIncidentLines is how many incidents of one kind the health page words. It counts them if there are more.
const maxIncidentLines = 3

// incidentConditions returns the lines of the health page about unresolved incidents. It leaves out an incident that
// the page already has a line for, because this server sees its cause.
func (s *Service) incidentConditions(ctx context.Context, seen map[string]bool) ([]module.Condition, error) {
	counts, err := s.countIncidents(ctx)
	if err != nil {
		return nil, err
	}

	var all []module.Condition
	for _, count := range counts.Kinds {
		if count.Count == 0 || !count.Kind.DegradesHealth() {
			continue
		}
		if !count.Kind.ConcernsSystem() || count.Count > maxIncidentLines {
			all = append(all, countCondition(count))
			continue
		}

		page, err := s.Incidents.Incidents(ctx, monitoredArea(ctx), ops.Filter{Kind: count.Kind})
		if err != nil {
			return nil, err
		}
		for _, incident := range page.Items {
			isReported := incident.Kind == ops.Storage || incident.Kind == ops.Component
			if !isReported || !seen[incident.Cause] {
				all = append(all, module.Condition{Level: module.LevelDegraded, Text: incident.Sentence.Text})
			}
		}
	}

	return all, nil
}

// countCondition returns the line of the health page that counts the unresolved incidents of a kind.
func countCondition(count ops.KindCount) module.Condition {
	level := module.LevelDegraded
	if count.Kind == ops.NoWorker || count.Kind == ops.NoEngine {
		level = module.LevelDown
	}

	text := fmt.Sprintf("%s：%d 件未解决", count.Title, count.Count)
	if count.Kind == ops.Disagree { // one incident may hold all cases
		text = count.Title + "：部分办件无法办理，件数见运行监控"
	}
	return module.Condition{Level: level, Text: text}
}

// seenCauses returns the causes of the incidents whose troubles are among those of the components.
func (v HealthView) seenCauses() map[string]bool {
	seen := map[string]bool{}
	for cause, conditions := range v.undetectedTroubles() {
		seen[cause] = len(conditions) > 0
	}

	if v.Storage != nil && v.Storage.Backup != nil {
		for cause := range StorageIncidents(*v.Storage.Backup, v.Storage.Disks) {
			seen[cause] = true
		}
	}
	return seen
}
