package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/procedure"
)

// QueueIncidents tells operators of each vacancy and technical failure that they have not been told of, and administrators of each vacancy.
func (s *Store) QueueIncidents(ctx context.Context, now time.Time) error {
	tx := s.db.Read(ctx)
	untold := func() *gorm.DB {
		return liveIncidents(tx).Where("NOT EXISTS (SELECT 1 FROM outbox WHERE source = CAST(? AS TEXT) || incidents.id)", notify.IncidentSource)
	}
	var n int64
	if err := untold().Count(&n).Error; err != nil || n == 0 {
		return err
	}
	staff, err := readOfficers(tx, calendar.DateOf(now).String())
	if err != nil {
		return err
	}
	incidents, err := readOpenIncidents(untold(), staff)
	if err != nil {
		return err
	}
	var list []notify.Message
	for _, i := range incidents {
		list = append(list, i.Messages(now)...)
	}
	return s.Tell(ctx, list)
}

// liveIncidents is a query for the unresolved incidents of which people are told. Those about late people reach them in other ways.
func liveIncidents(tx *gorm.DB) *gorm.DB {
	var kinds []string
	for _, k := range ops.Kinds() {
		if k == ops.Unmanned || k.OfMachine() {
			kinds = append(kinds, string(k))
		}
	}
	return fresh(tx).Model(&incidentRow{}).Where("kind IN ? AND live", kinds)
}

// readOpenIncidents returns the incidents of a query with their recipients, oldest first.
func readOpenIncidents(q *gorm.DB, staff officers) ([]notify.OpenIncident, error) {
	var rows []incidentRow
	if err := q.Order("opened, id").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the open incidents: %w", err)
	}
	var list []notify.OpenIncident
	for _, row := range rows {
		i, err := row.incident(nil)
		if err != nil {
			return nil, err
		}
		open := notify.OpenIncident{ID: i.ID, Title: i.Kind.Title(), Text: i.Sentence.Text, Opened: i.Opened}
		roles := []procedure.Role{procedure.Operator}
		switch i.Kind {
		case ops.Unmanned:
			roles = append(roles, procedure.Admin)
		case ops.Retrying: // its sentence quotes an error, which may hold anything
			open.Text = fmt.Sprintf("有一步反复重试仍失败，%d 件办件已停住", i.Count)
		}
		units, err := readIncidentUnits(fresh(q), i)
		if err != nil {
			return nil, err
		}
		open.Recipients = staff.over(units, roles...)
		list = append(list, open)
	}
	return list, nil
}

// readIncidentUnits returns the units that an incident concerns: its own, or else those that filed its cases. A failure of the whole
// platform has none.
func readIncidentUnits(tx *gorm.DB, i ops.Incident) (units []string, err error) {
	if i.Unit != "" {
		return []string{i.Unit}, nil
	}
	err = tx.Raw(`SELECT DISTINCT cases.unit FROM incident_cases JOIN cases ON cases.number = incident_cases.case_number
		WHERE incident_cases.incident = ?`, i.ID).Scan(&units).Error
	if err != nil {
		return nil, fmt.Errorf("read the units of incident %s: %w", i.ID, err)
	}
	return units, nil
}
