package notify_test

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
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
		"contract": {
			func(d *awaited.Duty) { d.Contract, d.RemindOn = "c1", friday.AddDays(-7) },
			[]string{opened, "09-04 09 owing", due, red, escalated},
		},
		"recent": {
			func(d *awaited.Duty) { d.Since = friday.AddDays(-9).Start() },
			[]string{opened, due, red, escalated},
		},
		"older": {
			func(d *awaited.Duty) { d.Since = friday.AddDays(-10).Start() },
			[]string{opened, "09-10 09 early", due, red, escalated},
		},
		"expected": {func(d *awaited.Duty) { d.HasDeadline = false }, []string{opened}},
		"review": {
			func(d *awaited.Duty) { d.Review = &awaited.Review{} },
			[]string{"09-01 00 funding", "09-10 09 early", due, red, escalated},
		},
		"vacant":    {func(d *awaited.Duty) { d.Vacant = true }, []string{escalated}},
		"suspended": {func(d *awaited.Duty) { d.Case.Suspended = &procedure.Suspension{} }, nil},
		"contract of a suspended case": {
			func(d *awaited.Duty) { d.Contract, d.Case.Suspended = "c1", &procedure.Suspension{} },
			[]string{opened, "09-10 09 owing", due, red, escalated},
		},
	} {
		d := awaited.Duty{
			Key:         "k",
			Day:         friday,
			HasDeadline: true,
			Holders:     []procedure.Holder{{Unit: "01"}},
			Superior:    procedure.Holder{Unit: "XW"},
			FirstTold:   []procedure.Holder{{Unit: "XW"}},
		}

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
	d := awaited.Duty{
		Key:         "k",
		Day:         today.AddDays(-60),
		HasDeadline: true,
		Holders:     []procedure.Holder{{Unit: "01"}},
		Superior:    procedure.Holder{Unit: "XW"},
		FirstTold:   []procedure.Holder{{Unit: "XW"}},
	}
	in := notify.DigestInput{Now: notify.DigestTime(today), Calendar: calendar.Official(), Items: d.Items()}
	in.People = func(m notify.Message) []notify.Person { return []notify.Person{{User: m.To.Unit}} }
	isWeekly := func(m notify.Message) bool { return m.Kind == notify.Weekly }
	require.Equal(t, 1, slicex.Count(in.Messages(), isWeekly))

	isRead := func(m notify.Message) bool { return slices.Contains(in.ReportSources(), m.Source) }
	in.Reports = slicex.Filter(notify.DutyMessages(d, in.Calendar, in.Now), isRead)
	require.Zero(t, slicex.Count(in.Messages(), isWeekly))
}

func TestAnOldDutyWithoutADeadlineIsListedOnlyWeekly(t *testing.T) {
	t.Parallel()
	monday := calendar.Date{Year: 2026, Month: time.September, Day: 14}
	office := []procedure.Holder{{Unit: "01"}}
	notices := awaited.Duty{Key: "notices", Day: monday.AddDays(-60), Holders: office}

	payment := awaited.Duty{
		Key:         "payment",
		Day:         monday.AddDays(-30),
		Holders:     office,
		HasDeadline: true,
		Pressing:    true,
	}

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
	weekly := slicex.First(in.Messages(), func(m notify.Message) bool { return m.Kind == notify.Weekly })
	require.Equal(t, "梧桐里街道的出纳", weekly.Lines[0].Holders[0].Name)
}

// dutyMessagesAt returns the messages of a duty that has arisen on 7 September and is due on the 11th.
func dutyMessagesAt(now time.Time, d awaited.Duty) []notify.Message {
	d.Day, d.HasDeadline = calendar.Date{Year: 2026, Month: time.September, Day: 11}, true
	d.Since = cmp.Or(d.Since, d.Day.AddDays(-4).Start())
	d.Holders = []procedure.Holder{{Unit: "01", UnitName: "街道", Role: procedure.StreetCashier}}
	return notify.DutyMessages(d, calendar.Official(), now)
}

func TestARecentDutyKeepsItsWarningIfItPressesOrSomebodyWasNotAsked(t *testing.T) {
	t.Parallel()
	for name, d := range map[string]awaited.Duty{
		"pressing":    {Pressing: true},
		"announced":   {Announced: true},
		"his own act": {Author: "li"},
	} {
		m := dutyMessagesAt(at(t, "2026-09-10 09:00"), d)[0]
		require.Equal(t, notify.Early, m.Kind, name)
		require.Empty(t, m.Except, name)
	}
	require.Equal(t, []string{"li"}, dutyMessagesAt(at(t, "2026-09-07 09:00"), awaited.Duty{Author: "li"})[0].Except)
}

func TestTheEscalationOfADuty(t *testing.T) {
	t.Parallel()
	now := at(t, "2026-09-14 09:00")
	require.Equal(t, "01", unitsOf(dutyMessagesAt(now, awaited.Duty{})), "there is no superior")
	require.Equal(t, notify.Red, dutyMessagesAt(now, awaited.Duty{})[0].Kind)
	const blamed, desk = "街道的出纳没有按期办理，现向您上报。$", "/desk?tab=overdue"
	for name, c := range map[string]struct {
		duty       awaited.Duty
		text, page string
	}{
		"without a case": {duty: awaited.Duty{}, text: blamed, page: desk},
		"of a case":      {duty: awaited.Duty{Case: record.Case{Number: "N"}}, text: blamed, page: "/cases/N"},
		"payable too late": {
			duty: awaited.Duty{Contract: "c", Payment: &awaited.Payment{}, Since: now},
			text: "还在等.*到达本环节时已超期",
			page: desk,
		},
		"and vacant": {
			duty: awaited.Duty{Contract: "c", Payment: &awaited.Payment{}, Since: now, Vacant: true},
			text: "请系统管理员任命",
			page: desk,
		},
	} {
		c.duty.FirstTold = []procedure.Holder{{Unit: "XW"}}
		list := dutyMessagesAt(now, c.duty)
		m := list[len(list)-1]
		require.Regexp(t, c.text, render(t, m, "周").Text, name)
		require.Equal(t, c.page, m.Page, name)
	}
}

func TestAReviewIsRequestedOnceAlthoughItGetsADeadline(t *testing.T) {
	t.Parallel()
	now := at(t, "2026-09-07 09:00")
	d := awaited.Duty{
		Contract: "c",
		Holders:  []procedure.Holder{{Unit: "01"}},
		Review:   &awaited.Review{What: "增加的年度预算", By: "李四"},
	}
	m := notify.DutyMessages(d, calendar.Official(), now)[0]
	require.Contains(t, render(t, m, "周").Text, "李四登记了增加的年度预算")
	require.Equal(t, m.Source, dutyMessagesAt(now, d)[0].Source)
}
