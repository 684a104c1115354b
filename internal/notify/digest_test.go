package notify

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

func TestADigestHidesTheTitleOfAConfinedCase(t *testing.T) {
	t.Parallel()
	for confined, title := range map[bool]string{false: "丁一请病假", true: "请假"} {
		m := DigestInput{Cases: map[string]record.Case{"QJ-1": {Title: "丁一请病假", KindName: "请假", Confined: confined}}}
		require.Equal(t, title, m.lineOf(awaited.Item{Case: "QJ-1"}).Title)
	}
}

func TestOnlyPressingItemsAreRemindedDailyAfterAWeek(t *testing.T) {
	t.Parallel()
	wednesday := time.Date(2026, time.November, 18, 9, 0, 0, 0, calendar.Zone)
	m := DigestInput{Now: wednesday, Calendar: calendar.Official()}
	for _, c := range []struct {
		daysLate           int
		pressing, reminded bool
	}{{2, false, true}, {15, false, false}, {15, true, true}} {
		item := awaited.Item{Day: calendar.DateOf(wednesday).AddDays(-c.daysLate), Pressing: c.pressing}
		require.Equal(t, c.reminded, m.needsDigest(item), "%+v", c)
	}
}

// november returns a day of November 2026, which has no holidays. The 16th is a Monday, and 0 is the last of October.
func november(day int) calendar.Date {
	return calendar.Date{Year: 2026, Month: time.November, Day: 1}.AddDays(day - 1)
}

// taskDueOn returns a task of the user clerk, whose superior is head, in a case that sun has filed.
func taskDueOn(day int) awaited.Item {
	return awaited.Item{
		Cause: "N.1", Task: "N.1", Reason: awaited.Task, Case: "N", Title: "会审", Day: november(day), Due: november(day).End(), Deadline: true,
		Holder: procedure.Holder{User: "clerk", UserName: "李四", UnitName: "街道"}, Superior: procedure.Holder{User: "head"},
	}
}

func digestInputOn(day int, items ...awaited.Item) DigestInput {
	return DigestInput{
		Now: DigestTime(november(day)), Calendar: calendar.Official(), Items: items, Cases: map[string]record.Case{"N": {Initiator: "sun"}},
		People:    func(m Message) []Person { return []Person{{User: m.To.User}} },
		Operators: func(string) []Officer { return []Officer{{Person: Person{User: "ops"}}} },
	}
}

func TestWhoIsToldOfAnItemOnWednesdayThe18th(t *testing.T) {
	t.Parallel()
	keep := func(*awaited.Item) {}
	expected := func(i *awaited.Item) { i.Deadline = false }
	const all = "daily:clerk weekly:head delayed:sun"
	for name, c := range map[string]struct {
		due    int
		change func(*awaited.Item)
		want   string
	}{
		"due today":           {18, keep, ""},
		"a red card today":    {17, keep, "delayed:sun"},
		"a pressing red card": {17, func(i *awaited.Item) { i.Pressing = true }, "delayed:sun"},
		"two days late":       {16, keep, all},
		"a week late":         {11, keep, "weekly:head delayed:sun"},
		"a month late":        {-13, keep, "weekly:head delayed:sun"},
		"over a month late":   {-14, keep, "weekly:head weekly:sun delayed:sun"},
		"expected today":      {18, expected, "daily:clerk"},
		"expected yesterday":  {17, expected, all},
		"suspended":           {16, func(i *awaited.Item) { i.Obstacle = awaited.Suspended }, ""},
		"vacant":              {16, func(i *awaited.Item) { i.Obstacle = awaited.Vacancy }, "weekly:head delayed:sun"},
		"repeated silence":    {16, func(i *awaited.Item) { i.Reason = awaited.Lapses }, "weekly:head"},
		"unreported":          {16, func(i *awaited.Item) { i.Reason, i.Unreported = awaited.Owed, true }, "daily:clerk"},
		"his own superior":    {16, func(i *awaited.Item) { i.Superior = i.Holder }, "daily:clerk weekly:ops delayed:sun"},
		"an outside body":     {-14, func(i *awaited.Item) { i.Reason = awaited.Wait }, "weekly:head"},
		"the applicant's":     {-14, func(i *awaited.Item) { i.Holder.User = "sun" }, "weekly:head"},
		"below the applicant": {-14, func(i *awaited.Item) { i.Superior.User = "sun" }, "weekly:sun"},
	} {
		item := taskDueOn(c.due)
		c.change(&item)
		var got []string
		for _, m := range digestInputOn(18, item).Messages() {
			got = append(got, string(m.Kind)+":"+m.To.User)
			require.Equal(t, []string{"N.1"}, m.ListedTasks(), name)
		}
		require.Equal(t, c.want, strings.Join(got, " "), name)
	}
}

func TestAnEmergencyIsRemindedOfDaily(t *testing.T) {
	t.Parallel()
	in := digestInputOn(18, taskDueOn(2))
	in.Cases["N"] = record.Case{Urgency: procedure.Emergency}
	require.Len(t, in.dailyDigests(), 1)
}

func TestADailyDigestAlsoListsWhatIsNoReasonForOne(t *testing.T) {
	t.Parallel()
	expected, duty := taskDueOn(2), taskDueOn(3)
	expected.Deadline = false
	duty.Reason, duty.CaseTitle = awaited.Owed, "保洁合同"
	m := digestInputOn(18, expected, duty, taskDueOn(16), taskDueOn(18)).dailyDigests()[0]
	require.Equal(t, []Urgency{Expected, Overdue, Overdue, DueToday}, slicex.Map(m.Lines, func(l Line) Urgency { return l.Urgency }))
	require.Equal(t, "保洁合同", m.Lines[1].Title)
	require.Equal(t, duty.Cause, m.Lines[1].Duty)
	require.Equal(t, "/desk", m.Page)
}

func TestALineSaysWhyNothingHappens(t *testing.T) {
	t.Parallel()
	item := taskDueOn(2)
	item.Reason, item.Obstacle = awaited.Lapses, awaited.Vacancy
	require.Contains(t, digestInputOn(18).lineOf(item).sentence(Weekly), "已连续多次逾期未反馈，还在等李四（街道）（无人可办）")
}

func TestAKeptReminderIsListedUntilItsLastDayBegins(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		kind      Kind
		day, want int
	}{{Early, 19, 1}, {Early, 18, 0}, {Escalated, 19, 0}} {
		in := digestInputOn(18)
		in.Reminders = []Delivery{{Kind: c.kind, Person: Person{User: "clerk"}, Message: Message{Day: november(c.day).String()}}}
		require.Len(t, in.Messages(), c.want, c)
	}
}

func TestAnIncidentIsInTheWeeklyDigestFromTheNextWeekOn(t *testing.T) {
	t.Parallel()
	monday := november(16).Start()
	for name, c := range map[string]struct {
		incident OpenIncident
		want     []string
	}{
		"this week":    {OpenIncident{Opened: monday}, nil},
		"last week":    {OpenIncident{Opened: monday.Add(-time.Second)}, []string{"admin", "ops"}},
		"acknowledged": {OpenIncident{Opened: monday.Add(-time.Second), Acknowledged: true}, []string{"admin"}},
	} {
		c.incident.Recipients = []Officer{{Person: Person{User: "admin"}, Admin: true}, {Person: Person{User: "ops"}}}
		in := digestInputOn(18)
		in.Incidents = []OpenIncident{c.incident}
		require.ElementsMatch(t, c.want, slicex.Map(in.Messages(), func(m Message) string { return m.To.User }), name)
	}
}

func TestTheApplicantGetsOneMessageForEachLateStepAndDay(t *testing.T) {
	t.Parallel()
	fellow := taskDueOn(16)
	fellow.Task = "N.2"
	list := digestInputOn(18, taskDueOn(13), taskDueOn(16), fellow).delayMessages()
	require.Equal(t, [][]string{{"N.1"}, {"N.1", "N.2"}}, slicex.Map(list, Message.ListedTasks))
}

func TestTheAudienceIncludesEverybodyWhoMayBeTold(t *testing.T) {
	t.Parallel()
	users := slicex.Map(digestInputOn(18, taskDueOn(2)).Audience(), func(m Message) string { return m.To.User })
	require.Subset(t, users, []string{"clerk", "head", "sun"})
}

func TestADigestLinksToAPageThatShowsItsLines(t *testing.T) {
	t.Parallel()
	task := func(number string, u Urgency) Line {
		return Line{Case: number, Urgency: u, Holders: []LineHolder{{Task: number + ".1"}}}
	}
	duty := Line{Duty: "d"}
	for name, c := range map[string]struct {
		kind  Kind
		lines []Line
		want  string
	}{
		"his task":     {Daily, []Line{task("N", Overdue)}, "/desk"},
		"his duty":     {Daily, []Line{duty}, "/desk"},
		"his wait":     {Daily, []Line{{Case: "N"}}, "/cases/N"},
		"a duty":       {Weekly, []Line{duty}, "/desk?tab=overdue"},
		"an incident":  {Weekly, []Line{{Page: "/ops/7"}}, "/ops/7"},
		"one case":     {Weekly, []Line{duty, task("N", Overdue), task("N", Expected)}, "/cases/N"},
		"all overdue":  {Weekly, []Line{task("N", Overdue), task("M", Overdue)}, "/cases?focus=" + string(record.FocusLate)},
		"none overdue": {Weekly, []Line{task("N", Expected), task("M", Lapsing)}, "/cases?focus=" + string(record.FocusSilent)},
		"some overdue": {Weekly, []Line{task("N", Overdue), task("M", Expected)}, "/cases"},
	} {
		require.Equal(t, c.want, Message{Kind: c.kind, Lines: c.lines}.digestPage(), name)
	}
}
