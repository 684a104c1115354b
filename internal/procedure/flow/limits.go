package flow

import (
	"fmt"
	"regexp"
)

// How large a definition may be. MaxTasks bounds a stage with fields: each of its answers stores the whole form,
// with a row for each.
const (
	MaxLines   = 120
	maxFields  = 60
	MaxChoices = 60
	MaxTasks   = 600
)

// NamePattern matches a valid name of a field, line or clock.
var NamePattern = regexp.MustCompile(`^[a-z][a-z0-9_]{0,29}$`)

// CheckSize returns why a definition is too large to be published, or "".
func (d *Definition) CheckSize() string {
	const kilobyte = 1 << 10
	for _, limit := range []struct {
		size, most int
		unit       string
	}{
		{size: len(d.Lines()), most: MaxLines, unit: "步"},
		{size: len(d.Form), most: maxFields, unit: "个字段"},
		{size: len(d.Clocks), most: 10, unit: "个时限"},
		{size: len(d.Prepare), most: 10, unit: "项所需材料"},
		{size: (len(d.Text()) + kilobyte - 1) / kilobyte, most: MaxBytes / kilobyte, unit: "KB"},
	} {
		if limit.size > limit.most {
			return fmt.Sprintf("每个事项最多 %d %s，当前有 %d %s。请删减或拆分为多个事项",
				limit.most, limit.unit, limit.size, limit.unit)
		}
	}
	return ""
}

// MaxPlaces is how many decimal places a number may have.
const MaxPlaces = 4
