package notifystore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/opsstore"
)

// QueueIncidents notifies operators of each vacancy and of whatever degrades health, when it opens and when it returns.
// Administrators hear of vacancies, of failures of the installation, and of a wrong clock.
func (s *Store) QueueIncidents(ctx context.Context, now time.Time) error {
	tx := s.db.Read(ctx)
	untold, err := readUntoldIncidents(tx, now)
	if err != nil || len(untold) == 0 {
		return err
	}

	staff, err := readOfficers(tx, calendar.DateOf(now).String())
	if err != nil {
		return err
	}

	var messages []notify.Message
	name := func(id string) string { return "运行监控的记录 " + id }
	unread := each.Do(ctx, untold, name, func(id string) error {
		incidents, err := readOpenIncidents(liveIncidents(tx).Where("id = ?", id), staff)
		for _, incident := range incidents {
			messages = append(messages, incident.Messages(now)...)
		}
		return err
	})
	return errors.Join(unread, s.core.QueueMessages(ctx, messages))
}

// readUntoldIncidents returns the ids of the live incidents that have no message since they last opened, and are due
// for one.
func readUntoldIncidents(tx *gorm.DB, now time.Time) (ids []string, _ error) {
	live := liveIncidents(tx).Select(`id, opened, CAST(? AS TEXT) || id AS prefix,
		(SELECT count(*) FROM incident_log WHERE incident = incidents.id AND what = ?) AS returned`,
		notify.IncidentSource, ops.Reopened)

	var rows []struct {
		ID         string
		Told       int
		LastToldAt int64
	}
	err := db.Fresh(tx).Raw(`SELECT i.id, count(DISTINCT o.source) AS told, coalesce(max(o.at), 0) AS last_told_at
		FROM (?) AS i LEFT JOIN outbox AS o ON o.source >= i.prefix AND o.source < i.prefix || '/'
		WHERE NOT EXISTS (SELECT 1 FROM outbox
			WHERE source = i.prefix || CASE WHEN i.returned > 0 THEN '.' || CAST(i.returned AS TEXT) ELSE '' END)
		GROUP BY i.id, i.opened ORDER BY i.opened, i.id`, live).Scan(&rows).Error

	for _, row := range rows {
		if now.Sub(db.Moment(row.LastToldAt)).Abs() >= notify.RetellAfter(row.Told) {
			ids = append(ids, row.ID)
		}
	}
	return ids, db.Wrap(err, "read the incidents without a message")
}

// liveIncidents starts a query for the unresolved vacancies and failures that degrade health, the only incidents that
// cause notifications.
func liveIncidents(tx *gorm.DB) *gorm.DB {
	kinds := slicex.FilterMap(ops.Kinds(), func(k ops.Kind) (string, bool) {
		return string(k), k == ops.Unmanned || k.DegradesHealth()
	})
	return db.Fresh(tx).Table("incidents").Where("kind IN ? AND live", kinds)
}

// readOpenIncidents returns the incidents of q, oldest first, each with its notification text and the officers of
// staff who must get it.
func readOpenIncidents(q *gorm.DB, staff officers) ([]notify.OpenIncident, error) {
	incidents, err := opsstore.FindIncidents(q)
	if err != nil {
		return nil, err
	}

	var list []notify.OpenIncident
	for _, i := range incidents {
		open := notify.OpenIncident{ID: i.ID, Title: i.Kind.Title(), Text: i.Sentence.Text, Opened: i.Opened}
		open.Acknowledged = i.State != ops.Open
		open.IsFailure = i.Kind.DegradesHealth()
		open.Returns = i.Times - 1
		number, units, err := readIncidentCases(db.Fresh(q), i.ID)
		if err != nil {
			return nil, err
		}

		if i.Unit != "" {
			units = []string{i.Unit}
		}

		roles := []procedure.Role{procedure.Operator}
		switch {
		case i.Kind == ops.Unmanned:
			roles = append(roles, procedure.Admin)
			open.ByName = i.Facts["user"] != "" && i.Facts["role"] != string(procedure.Service)
			if number != "" {
				open.Text += "受影响的办件包括 " + number + "。"
			}
		case i.Kind.ConcernsSystem() || i.Kind == ops.Timing:
			roles = append(roles, procedure.Admin)
			open.Remedy = cmp.Or(i.Facts[ops.FactRemedy], "打开「运行监控」查看处置办法")
		case i.Kind == ops.Retrying: // its sentence quotes an error, which may hold anything
			open.Text = fmt.Sprintf("系统操作多次重试仍失败，%d 件办件无法继续办理", i.Count)
			open.Remedy = i.Facts[ops.FactRemedy]
		}

		open.Recipients = staff.responsibleFor(units, roles...)
		list = append(list, open)
	}

	return list, nil
}

// readIncidentCases returns the lowest number among an incident's cases, or "" without cases, and the units
// that filed the cases.
func readIncidentCases(tx *gorm.DB, id string) (first string, units []string, err error) {
	var rows []struct{ Unit, Number string }
	err = tx.Raw(
		`SELECT cases.unit, MIN(cases.number) AS number FROM incident_cases JOIN cases ON cases.number = incident_cases.case_number
		WHERE incident_cases.incident = ? GROUP BY cases.unit ORDER BY 2`,
		id,
	).Scan(&rows).Error
	if err != nil {
		return "", nil, fmt.Errorf("read the cases of incident %s: %w", id, err)
	}
	for _, row := range rows {
		first = cmp.Or(first, row.Number)
		units = append(units, row.Unit)
	}
	return first, units, nil
}
