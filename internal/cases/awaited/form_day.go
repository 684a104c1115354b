package awaited

import (
	"encoding/json"
	"fmt"

	"gongzhi/calendar"
)

// ReadPlannedDay returns the latest day that some fields of a form hold, or the zero day if all are empty.
func ReadPlannedDay(form json.RawMessage, fields []string) (latest calendar.Date, _ error) {
	var values map[string]json.RawMessage
	if err := json.Unmarshal(form, &values); err != nil {
		return latest, fmt.Errorf("read the planned day: %w", err)
	}

	for _, field := range fields {
		if values[field] == nil {
			continue
		}
		var day calendar.Date
		if err := json.Unmarshal(values[field], &day); err != nil {
			return latest, fmt.Errorf("read the planned day %s: %w", field, err)
		}
		latest = calendar.Later(latest, day)
	}
	return latest, nil
}
