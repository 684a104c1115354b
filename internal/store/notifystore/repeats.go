package notifystore

import (
	"fmt"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/store/db"
)

// This file reads which warnings and reports were sent earlier, so that people are not told the same thing again.

// readWarnings returns the warnings that were delivered earlier about the tasks of which some messages warn.
func readWarnings(tx *gorm.DB, messages []notify.Message, cal *calendar.Calendar) (notify.Warnings, error) {
	warnings := notify.Warnings{}
	var tasks []string
	for _, m := range messages {
		if m.IsWarning() || (m.Kind == notify.Due && m.Task != "") {
			tasks = append(tasks, m.Task)
		}
	}

	if len(tasks) == 0 {
		return warnings, nil
	}
	var rows []deliveryRow
	err := tx.Raw("SELECT * FROM deliveries WHERE task IN ? AND channel = 'inapp'", db.Padded(tasks)).Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the earlier warnings: %w", err)
	}

	for _, row := range rows {
		warnings.Add(row.deliveryOrRemains(), cal)
	}
	return warnings, nil
}

// readReports returns the digests for superiors and the escalations of duties that were queued from m.ReportsSince on.
func readReports(tx *gorm.DB, m notify.DigestInput) ([]notify.Message, error) {
	return db.Gather(tx, "the earlier reports", db.ScanBody[notify.Message],
		"SELECT body FROM outbox WHERE source IN ? AND at >= ?", m.ReportSources(), db.Micros(m.ReportsSince()))
}
