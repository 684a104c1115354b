package notify_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
)

func TestDutyMessages(t *testing.T) {
	t.Parallel()
	cal := calendar.Official()
	friday := calendar.Date{Year: 2026, Month: time.September, Day: 11}
	const opened, due, red, escalated = "09-01 00 opened", "09-11 09 due", "09-12 00 red", "09-14 09 escalated"
	for name, c := range map[string]struct {
		change func(*awaited.Duty)
		want   []string
	}{
		"announced": {func(d *awaited.Duty) { d.Announced = true }, []string{"09-10 09 early", due, red, escalated}},
		"contract":  {func(d *awaited.Duty) { d.Contract, d.RemindOn = "c1", friday.AddDays(-7) }, []string{opened, "09-04 09 owing", due, red, escalated}},
		"recent":    {func(d *awaited.Duty) { d.Since = friday.AddDays(-9).Start() }, []string{opened, due, red, escalated}},
		"older":     {func(d *awaited.Duty) { d.Since = friday.AddDays(-10).Start() }, []string{opened, "09-10 09 early", due, red, escalated}},
		"expected":  {func(d *awaited.Duty) { d.HasDeadline = false }, []string{opened}},
		"review":    {func(d *awaited.Duty) { d.Review = &awaited.Review{} }, []string{"09-01 00 funding", "09-10 09 early", due, red, escalated}},
		"vacant":    {func(d *awaited.Duty) { d.Vacant = true }, []string{escalated}},
		"suspended": {func(d *awaited.Duty) { d.Case.Suspended = &procedure.Suspension{} }, nil},
		"contract of a suspended case": {func(d *awaited.Duty) { d.Contract, d.Case.Suspended = "c1", &procedure.Suspension{} },
			[]string{opened, "09-10 09 owing", due, red, escalated}},
	} {
		d := awaited.Duty{Key: "k", Day: friday, HasDeadline: true, Holders: []procedure.Holder{{Unit: "01"}}, Superior: procedure.Holder{Unit: "XW"}}
		c.change(&d)
		var got []string
		sent := map[string]bool{}
		for now := friday.AddDays(-10).Start(); now.Before(friday.AddDays(20).Start()); now = now.Add(time.Hour) {
			for _, m := range notify.DutyMessages(d, cal, now) {
				if !sent[m.Source] {
					got = append(got, now.In(calendar.Zone).Format("01-02 15 ")+string(m.Kind))
				}
				sent[m.Source] = true
			}
		}
		require.Equal(t, c.want, got, name)
	}
}

func TestAnEscalatedDutyCausesNoWeeklyDigest(t *testing.T) {
	t.Parallel()
	today := calendar.Date{Year: 2026, Month: time.September, Day: 14}
	d := awaited.Duty{Key: "k", Day: today.AddDays(-60), HasDeadline: true, Holders: []procedure.Holder{{Unit: "01"}}, Superior: procedure.Holder{Unit: "XW"}}
	in := notify.DigestInput{Now: notify.DigestTime(today), Calendar: calendar.Official(), Items: d.Items()}
	in.People = func(m notify.Message) []notify.Person { return []notify.Person{{User: m.To.Unit}} }
	isWeekly := func(m notify.Message) bool { return m.Kind == notify.Weekly }
	require.Equal(t, 1, procedure.Count(in.Messages(), isWeekly))

	isRead := func(m notify.Message) bool { return slices.Contains(in.ReportSources(), m.Source) }
	in.Reports = procedure.Filter(notify.DutyMessages(d, in.Calendar, in.Now), isRead)
	require.Zero(t, procedure.Count(in.Messages(), isWeekly))
}

func TestAnOldDutyWithoutADeadlineIsListedOnlyWeekly(t *testing.T) {
	t.Parallel()
	monday := calendar.Date{Year: 2026, Month: time.September, Day: 14}
	office := []procedure.Holder{{Unit: "01"}}
	notices := awaited.Duty{Key: "notices", Day: monday.AddDays(-60), Holders: office}
	payment := awaited.Duty{Key: "payment", Day: monday.AddDays(-30), Holders: office, HasDeadline: true, Pressing: true}
	in := notify.DigestInput{Calendar: calendar.Official(), Items: slices.Concat(notices.Items(), payment.Items())}
	in.People = func(m notify.Message) []notify.Person { return []notify.Person{{User: m.To.Unit}} }
	for day, lines := range []int{2, 1} {
		in.Now = notify.DigestTime(monday.AddDays(day))
		require.Len(t, in.Messages()[0].Lines, lines)
	}
}

func TestADigestNamesThePostThatOwesADuty(t *testing.T) {
	t.Parallel()
	monday := calendar.Date{Year: 2026, Month: time.September, Day: 14}
	cashier := procedure.Holder{Unit: "01", UnitName: "梧桐里街道", Role: procedure.StreetCashier}
	d := awaited.Duty{Key: "k", Day: monday.AddDays(-60), Holders: []procedure.Holder{cashier}}
	in := notify.DigestInput{Now: notify.DigestTime(monday), Calendar: calendar.Official(), Items: d.Items()}
	in.People = func(m notify.Message) []notify.Person { return []notify.Person{{User: m.To.Unit}} }
	weekly := procedure.First(in.Messages(), func(m notify.Message) bool { return m.Kind == notify.Weekly })
	require.Equal(t, "梧桐里街道的出纳", weekly.Lines[0].Holders[0].Name)
}
