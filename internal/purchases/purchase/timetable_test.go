package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/slicex"
)

func TestTheFilingWarnsOfAServiceBeforeTheSigningInItsForecast(t *testing.T) {
	t.Parallel()
	l := filedAs(t, "", current(t).Form)
	isEarly := func(f procedure.Finding) bool { return f.Code == "purchase.term_early" }
	check := l.checkAt(intakeOf(), procedure.Stage{}, l.form)
	signing := slicex.First(check.Plan, func(s schedule.PlanStep) bool { return s.Title == "签订合同" })
	warning := slicex.First(check.Findings, isEarly)
	require.Equal(t, procedure.Warn, warning.Level)
	require.Contains(t, warning.Message, day(t, signing.DueDay).Long())

	l.form.From = check.Proposed["from"].(calendar.Date)
	require.Empty(t, slicex.Filter(l.checkAt(intakeOf(), procedure.Stage{}, l.form).Findings, isEarly))
}

func TestTheForecastHasThreeMainDays(t *testing.T) {
	t.Parallel()
	l := filedAs(t, "", current(t).Form)
	main := slicex.Filter(l.checkAt(intakeOf(), procedure.Stage{}, l.form).Plan, func(s schedule.PlanStep) bool {
		return s.Main
	})
	require.Len(t, main, 3)
	require.Equal(t, "签订合同", main[2].Title)
}
