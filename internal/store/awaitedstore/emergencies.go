package awaitedstore

import (
	"context"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
)

// Emergencies returns the open cases whose procedure.EmergencyClock is neither paused nor stopped. The error names the
// damaged cases, and the others are returned with it. It implements ops.Emergencies.
func (r *Reader) Emergencies(ctx context.Context) ([]ops.Emergency, error) {
	clocks, unread := db.Gather(r.db.Read(ctx), "the periods of emergencies", scanWithCase[record.Deadline],
		`SELECT cases.number, deadlines.body, cases.body FROM deadlines`+r.db.IndexedBy("deadlines_unstopped")+`
		JOIN cases ON cases.number = deadlines.case_number
		WHERE deadlines.body NOT LIKE `+jsonlike.DeadlineStopped+`
			AND deadlines.id = ? AND NOT deadlines.paused AND cases.open = TRUE`, procedure.EmergencyClock)

	return db.Map(clocks, func(k withCase[record.Deadline]) ops.Emergency {
		return ops.Emergency{Case: k.kase, Period: k.value}
	}), unread
}
