package notify

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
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

func TestADigestRemindsOfALateTaskWhoseRedCardIsPostponed(t *testing.T) {
	t.Parallel()
	for _, hasCard := range []bool{true, false} {
		item := taskDueOn(17)
		item.RedCard = hasCard
		require.Equal(t, !hasCard, digestInputOn(18).needsDigest(item))
	}
}

func TestAPaymentThatArrivedLongOverdueIsRemindedDailyAfterItsHoldersOwnDay(t *testing.T) {
	t.Parallel()
	for ownDay, reminded := range map[int]bool{16: true, 11: false} {
		item := taskDueOn(ownDay)
		item.Day = november(-40)
		require.Equal(t, reminded, digestInputOn(18).needsDigest(item), ownDay)
	}
}

// november returns a day of November 2026, which has no holidays. The 16th is a Monday, and 0 is the last of October.
func november(day int) calendar.Date {
	return calendar.Date{Year: 2026, Month: time.November, Day: 1}.AddDays(day - 1)
}

// taskDueOn returns a task of the user clerk, whose superior is head, in a case that sun has filed.
func taskDueOn(day int) awaited.Item {
	return awaited.Item{
		Cause:    "N.1",
		Task:     "N.1",
		Reason:   awaited.Task,
		Case:     "N",
		Title:    "会审",
		Day:      november(day),
		Due:      november(day).End(),
		Deadline: true,
		RedCard:  true,
		Holder:   procedure.Holder{User: "clerk", UserName: "李四", UnitName: "街道"},
		Superior: procedure.Holder{User: "head"},
	}
}

func digestInputOn(day int, items ...awaited.Item) DigestInput {
	return DigestInput{
		Now:       DigestTime(november(day)),
		Calendar:  calendar.Official(),
		Items:     items,
		Cases:     map[string]record.Case{"N": {Initiator: "sun"}},
		People:    func(m Message) []Person { return []Person{{User: m.To.User}} },
		Operators: func(string) []Officer { return []Officer{{Person: Person{User: "ops"}}} },
	}
}

func TestWhoIsToldOfAnItemOnWednesdayThe18th(t *testing.T) {
	t.Parallel()
	keep := func(*awaited.Item) {}
	expected := func(i *awaited.Item) { i.Deadline = false }
	const all = "daily:clerk weekly:head delayed:sun"
	for name, test := range map[string]struct {
		due    int
		change func(*awaited.Item)
		want   string
	}{
		"due today":           {due: 18, change: keep, want: ""},
		"a red card today":    {due: 17, change: keep, want: "delayed:sun"},
		"a pressing red card": {due: 17, change: func(i *awaited.Item) { i.Pressing = true }, want: "delayed:sun"},
		"two days late":       {due: 16, change: keep, want: all},
		"a week late":         {due: 11, change: keep, want: "weekly:head delayed:sun"},
		"a month late":        {due: -13, change: keep, want: "weekly:head delayed:sun"},
		"over a month late":   {due: -14, change: keep, want: "weekly:head weekly:sun delayed:sun"},
		"expected today":      {due: 18, change: expected, want: "daily:clerk"},
		"expected yesterday":  {due: 17, change: expected, want: all},
		"suspended":           {due: 16, change: func(i *awaited.Item) { i.Obstacle = awaited.Suspended }, want: ""},
		"vacant": {
			due:    16,
			change: func(i *awaited.Item) { i.Obstacle = awaited.Vacancy },
			want:   "weekly:head delayed:sun",
		},
		"repeated silence": {
			due:    16,
			change: func(i *awaited.Item) { i.Reason = awaited.Lapses },
			want:   "weekly:head",
		},
		"unreported": {
			due:    16,
			change: func(i *awaited.Item) { i.Reason, i.Unreported = awaited.Owed, true },
			want:   "daily:clerk",
		},
		"his own superior": {
			due:    16,
			change: func(i *awaited.Item) { i.Superior = i.Holder },
			want:   "daily:clerk weekly:ops delayed:sun",
		},
		"an outside body": {
			due:    -14,
			change: func(i *awaited.Item) { i.Reason = awaited.Wait },
			want:   "weekly:head",
		},
		"the applicant's": {due: -14, change: func(i *awaited.Item) { i.Holder.User = "sun" }, want: "weekly:head"},
		"against the applicant": {
			due:    -14,
			change: func(i *awaited.Item) { i.AgainstApplicant = true },
			want:   "weekly:head",
		},
		"below the applicant": {
			due: -14,
			change: func(i *awaited.Item) {
				i.Superior.User = "sun"
				i.FirstTold = []procedure.Holder{i.Superior}
			},
			want: "weekly:sun",
		},
	} {
		item := taskDueOn(test.due)
		test.change(&item)
		var got []string
		for _, m := range digestInputOn(18, item).Messages() {
			got = append(got, string(m.Kind)+":"+m.To.User)
			require.Equal(t, []string{"N.1"}, m.ListedTasks(), name)
		}
		require.Equal(t, test.want, strings.Join(got, " "), name)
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
	require.Equal(t, []Urgency{Expected, Overdue, Overdue, DueToday},
		slicex.Map(m.Lines, func(l Line) Urgency { return l.Urgency }))
	require.Equal(t, "保洁合同", m.Lines[1].Title)
	require.Equal(t, duty.Cause, m.Lines[1].Duty)
	require.Equal(t, "/desk", m.Page)
}

func TestALineSaysWhyNothingHappens(t *testing.T) {
	t.Parallel()
	item := taskDueOn(2)
	item.Reason, item.Obstacle = awaited.Lapses, awaited.Vacancy
	require.Contains(t, digestInputOn(18).lineOf(item).sentence(Weekly), "已连续多次逾期未反馈，仍待李四（街道）（无人可办）")
}

func TestAKeptReminderIsListedUntilItsLastDayBegins(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		kind      Kind
		day, want int
	}{{Early, 19, 1}, {Early, 18, 0}, {Escalated, 19, 0}} {
		in := digestInputOn(18)
		in.Reminders = []Delivery{
			{Kind: c.kind, Person: Person{User: "clerk"}, Message: Message{Day: november(c.day).String()}},
		}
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
		"his task":    {kind: Daily, lines: []Line{task("N", Overdue)}, want: "/desk"},
		"his duty":    {kind: Daily, lines: []Line{duty}, want: "/desk"},
		"his wait":    {kind: Daily, lines: []Line{{Case: "N"}}, want: "/cases/N"},
		"a duty":      {kind: Weekly, lines: []Line{duty}, want: "/desk?tab=overdue"},
		"an incident": {kind: Weekly, lines: []Line{{Page: "/ops/7"}}, want: "/ops/7"},
		"one case":    {kind: Weekly, lines: []Line{duty, task("N", Overdue), task("N", Expected)}, want: "/cases/N"},
		"all overdue": {
			kind:  Weekly,
			lines: []Line{task("N", Overdue), task("M", Overdue)},
			want:  "/cases?focus=" + string(record.FocusLate),
		},
		"none overdue": {
			kind:  Weekly,
			lines: []Line{task("N", Expected), task("M", Lapsing)},
			want:  "/cases?focus=" + string(record.FocusSilent),
		},
		"some overdue": {kind: Weekly, lines: []Line{task("N", Overdue), task("M", Expected)}, want: "/cases"},
	} {
		require.Equal(t, c.want, Message{Kind: c.kind, Lines: c.lines}.digestPage(), name)
	}
}
