package payments

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gongzhi/calendar"
)

func TestWhichRowsLieInAPeriod(t *testing.T) {
	t.Parallel()
	first := calendar.Date{Year: 2026, Month: time.September, Day: 1}
	period := Filter{From: first, To: first.AddDays(29)}
	for name, c := range map[string]struct {
		row  Row
		want bool
	}{
		"paid in it":         {Row{State: Paid, Day: first}, true},
		"paid before it":     {Row{State: Paid, Day: first.AddDays(-1)}, false},
		"paid without a day": {Row{State: Paid}, false},
		"overdue":            {Row{State: Due, Day: first.AddDays(-1)}, true},
		"due without a day":  {Row{State: Due}, true},
		"due after it":       {Row{State: Due, Day: first.AddDays(30)}, false},
	} {
		assert.Equal(t, c.want, period.Chooses(c.row), name)
	}
}
