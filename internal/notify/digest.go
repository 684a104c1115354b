package notify

import (
	"maps"
	"net/url"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file builds the digests. A person gets one message a day with their work that is due or overdue, and superiors
// get a summary of the overdue work below them.

// digestAt is when the digests of a working day are made, in case time.
const digestAt = 8*time.Hour + 30*time.Minute

// leaderWorkdays is for how many working days after its last day a delay is left to those who are told first. It is a
// product default [D].
const leaderWorkdays = 3

// DigestTime returns when the digests of a working day are made.
func DigestTime(day calendar.Date) time.Time { return day.Start().Add(digestAt) }

// DigestInput is what the digests of one working day are made of. They are derived from what is open now, so days that
// were missed leave nothing to catch up.
type DigestInput struct {
	Now      time.Time // case time
	Calendar *calendar.Calendar
	Items    []awaited.Item         // whose day is today or earlier, oldest first
	Cases    map[string]record.Case // the cases of the items
	// Reminders are the in-app deliveries about open tasks that bear on the digests: the escalations from ReportsSince
	// on, and the early reminders that are kept for a digest and that none has listed yet.
	Reminders []Delivery
	Reports   []Message // the digests for superiors and the escalations of duties, from ReportsSince on
	Incidents []OpenIncident
	// People returns who gets a message that is addressed to a holder or to a superior of an item: see Audience.
	People func(Message) []Person
	// Operators returns the people who may act on a unit's incidents on the operations page (运行监控).
	Operators func(unit string) []Officer
}

// toHolder returns an empty message addressed to an item's holder, for DigestInput.People.
func toHolder(i awaited.Item) Message {
	return Message{To: i.Holder, Case: i.Case, Procedure: i.Kind, Task: i.Task, Except: i.Except}
}

// toSuperior returns an empty message addressed to somebody who is told of an item's delay. It names no task, so that a
// user who is recused from the task is still notified.
func toSuperior(i awaited.Item, superior procedure.Holder) Message {
	return Message{To: superior, Case: i.Case, Procedure: i.Kind, Except: i.Except}
}

// toFiler returns an empty message addressed to the applicant of an item's case.
func (m DigestInput) toFiler(i awaited.Item) Message {
	c := m.Cases[i.Case]
	return Message{To: applicantOf(c), FiledAs: filingPostOf(c), Case: i.Case, Procedure: i.Kind}
}

// Audience returns the addressed, empty messages with which People will be called, so that their recipients
// can be loaded first.
func (m DigestInput) Audience() (list []Message) {
	for _, i := range m.Items {
		list = append(list, toHolder(i), toSuperior(i, i.Superior), m.toFiler(i))
		for _, h := range i.FirstTold {
			list = append(list, toSuperior(i, h))
		}
	}
	return list
}

// DailySource returns the Message.Source, the key that prevents duplicates, of the daily digests of a day.
func DailySource(day calendar.Date) string { return "daily." + day.String() }

func (m DigestInput) today() calendar.Date { return calendar.DateOf(m.Now) }

// Monday returns the Monday of the current week.
func (m DigestInput) Monday() calendar.Date { return mondayOf(m.today()) }

func mondayOf(d calendar.Date) calendar.Date { return d.AddDays(-((int(d.Weekday()) + 6) % 7)) }

// Messages returns today's daily digests, this week's digests for superiors, and the news of delays for applicants.
// Each Message.Source identifies the day, the week or the late step, so that the outbox drops repeats.
func (m DigestInput) Messages() []Message {
	return slices.Concat(m.dailyDigests(), m.weeklyDigests(), m.delayMessages())
}

// digests collects the lines of each recipient, by user.
type digests map[string]*digest

type digest struct {
	to    procedure.Holder
	lines []Line
}

// add appends l to the digest of p, noting whom p represents. If p has no digest yet, add creates one
// addressed to p in unit.
func (all digests) add(p Person, unit string, l Line) {
	if all[p.User] == nil {
		all[p.User] = &digest{to: procedure.Holder{Unit: unit, User: p.User, UserName: p.Name}}
	}
	l.For = p.For
	all[p.User].lines = append(all[p.User].lines, l)
}

// messages returns one message of kind k for each recipient, in the order of logins.
func (all digests) messages(k Kind, source string, at time.Time) (list []Message) {
	for _, user := range slices.Sorted(maps.Keys(all)) {
		m := Message{Source: source, Kind: k, At: at, To: all[user].to}
		m.setLines(all[user].lines)
		m.Page = m.digestPage()
		list = append(list, m)
	}
	return list
}

// digestPage returns the console path that a digest links to: the to-do list for one's own tasks, else the page
// that shows its lines.
func (m Message) digestPage() string {
	cases := m.ListedCases()
	overdue := func(l Line) bool { return l.Urgency == Overdue }
	isDuty := func(l Line) bool { return l.Duty != "" }
	switch {
	case m.Kind == Daily && len(m.ListedTasks()) > 0, m.Kind == Daily && slices.ContainsFunc(m.Lines, isDuty):
		return "/desk"
	case isDuty(m.Lines[0]) && len(m.ListedTasks()) == 0:
		return lateDutiesPage
	case len(cases) == 0:
		return m.Lines[0].Page
	case len(cases) == 1:
		return "/cases/" + url.PathEscape(cases[0])
	case !slices.ContainsFunc(m.Lines, overdue):
		return "/cases?focus=" + string(record.FocusSilent)
	case !slices.ContainsFunc(m.Lines, func(l Line) bool { return !overdue(l) }):
		return "/cases?focus=" + string(record.FocusLate)
	}

	return "/cases"
}

// lineOf returns the digest line for an item, with its urgency as of now.
func (m DigestInput) lineOf(i awaited.Item) Line {
	l := Line{
		Urgency: Expected,
		Case:    i.Case,
		Title:   TitleOf(m.Cases[i.Case]),
		Step:    i.Title,
		Subject: i.Subject,
		Does:    i.Does,
		Day:     formatDeadline(record.Task{Day: i.Day.String(), Due: &i.Due}),
		Holders: []LineHolder{{Name: i.Holder.Title(), Task: i.Task}},
	}

	if i.Reason == awaited.Owed {
		l.Title = i.CaseTitle
		l.Duty = i.Cause
		l.Holders[0].Name = i.Holder.Post()
	}
	if i.Obstacle == awaited.Vacancy {
		l.Holders[0].Name += "（无人可办）"
	}

	switch {
	case i.Reason == awaited.Lapses:
		l.Urgency = Lapsing
	case i.Deadline && i.Late(m.Now):
		l.Urgency = Overdue
	case i.Deadline:
		l.Urgency = DueToday
	}

	return l
}

// hasOwnReminder reports whether an item's deadline causes a separate reminder today: the due reminder
// (今天到期) or the red card.
func (m DigestInput) hasOwnReminder(i awaited.Item) bool {
	return i.Deadline && (i.Day == m.today() || calendar.DateOf(i.Due) == m.today())
}

// needsDigest reports whether an item is a reason for today's digest. Unless it is pressing, a red card from a day off
// counts as the reminder of the next working day, on which its holder finds it.
func (m DigestInput) needsDigest(i awaited.Item) bool {
	pressing := i.Pressing || m.Cases[i.Case].IsEmergency()
	hasNewRedCard := i.Deadline && m.Calendar.WorkdaysBetween(calendar.DateOf(i.Due).AddDays(-1), m.today()) == 1
	isCardPostponed := i.Reason == awaited.Task && i.Late(m.Now) && !i.RedCard // as after a suspension
	switch {
	case hasNewRedCard && isCardPostponed:
		return true
	case hasNewRedCard && !pressing:
		return false
	}

	lastDay := i.Day
	if i.Deadline { // the holder of a payment that has arrived overdue has a later day than its payee
		lastDay = calendar.DateOf(voting.LastMoment(i.Due))
	}
	return !m.hasOwnReminder(i) && IsReminderDay(m.Calendar, lastDay, m.today(), pressing)
}

// dailyDigests returns a digest for each person who has an item that needs one, or an early reminder that was kept for
// the digest. It lists all his due and late items, except those with an Obstacle or the reason Lapses.
func (m DigestInput) dailyDigests() []Message {
	all := digests{}
	needed := map[string]bool{} // by user
	for _, i := range m.Items {
		// the present round of the latter is an item of its own when it is due
		if i.Obstacle != "" || i.Reason == awaited.Lapses {
			continue
		}
		// it would take the place of something overdue
		if i.Reason == awaited.Owed && !i.Deadline && !m.needsDigest(i) {
			continue
		}
		for _, p := range m.People(toHolder(i)) {
			all.add(p, i.Holder.Unit, m.lineOf(i))
			needed[p.User] = needed[p.User] || m.needsDigest(i)
		}
	}

	for _, d := range m.Reminders {
		early := d.Message
		if d.Kind == Early && early.Day >= m.today().AddDays(1).String() {
			needed[d.Person.User] = true
			all.add(d.Person, early.To.Unit, Line{
				Urgency: DueSoon,
				Case:    early.Case,
				Title:   early.Title,
				Step:    early.TaskTitle,
				Subject: early.Subject,
				Day:     early.Day,
				Does:    "安排办理",
				Holders: []LineHolder{{Name: early.To.Title(), Task: early.Task}},
			})
		}
	}

	maps.DeleteFunc(all, func(user string, _ *digest) bool { return !needed[user] })
	return all.messages(Daily, DailySource(m.today()), m.Now)
}

// isDelay reports whether an item is late and has no obstacle other than a vacancy. Operators deal with suspended
// and failing cases.
func (m DigestInput) isDelay(i awaited.Item) bool {
	return i.Late(m.Now) && (i.Obstacle == "" || i.Obstacle == awaited.Vacancy)
}

// weeklyDigests returns digests that list late items for their superiors and waitingApplicants, and incidents from
// before this week for their officers (acknowledged ones only for administrators). It skips deadlines at most one
// working day past. A delay that is among the recipient's recentReports is no reason for a digest, and is listed last.
func (m DigestInput) weeklyDigests() []Message {
	told := m.recentReports()
	known := digests{}
	delays := map[string][]string{} // by user

	all := digests{}
	for _, i := range m.Incidents {
		for _, o := range i.Recipients {
			if i.Opened.Before(m.Monday().Start()) && (o.Admin || !i.Acknowledged) {
				all.add(o.Person, o.Unit, i.line(o))
			}
		}
	}

	for _, i := range m.Items {
		if !m.isDelay(i) || (i.Deadline && m.Calendar.WorkdaysBetween(i.Day, m.today()) <= 1) {
			continue
		}

		line := m.lineOf(i)
		holder := line.Holders[0].Name
		delay := delayKey(i.Cause, holder, line.Day)
		undated := delayKey(i.Cause, holder, "") // an escalation does not name an expected day
		listed := map[string]bool{}
		for _, p := range slices.Concat(m.superiors(i), m.waitingApplicants(i)) {
			if listed[p.User] {
				continue
			}
			listed[p.User] = true
			delays[p.User] = append(delays[p.User], delay)
			if told[report{p.User, delay}] || (!i.Deadline && told[report{p.User, undated}]) {
				known.add(p, i.Holder.Unit, line)
			} else {
				all.add(p, i.Holder.Unit, line)
			}
		}
	}

	for user, d := range all {
		if rest := known[user]; rest != nil {
			d.lines = append(d.lines, rest.lines...)
		}
	}

	list := all.messages(Weekly, weeklySource(m.Monday()), m.Now)
	for i := range list {
		list[i].Delays = delays[list[i].To.User]
	}
	return list
}

// superiors returns the people to notify that an item is late: those who are told first, and after leaderWorkdays also
// the holders of its superior post or, if there are none, the operators. People who hold the item themselves are left
// out of all groups.
func (m DigestInput) superiors(i awaited.Item) []Person {
	if i.Unreported {
		return nil
	}
	toPost := toHolder(i)
	toPost.Task = "" // a holder who is recused from the task cannot urge it either
	holders := m.People(toPost)
	holds := func(p Person) bool {
		return slices.ContainsFunc(holders, func(h Person) bool { return h.User == p.User && h.For == "" })
	}
	reach := func(h procedure.Holder) []Person { return slices.DeleteFunc(m.People(toSuperior(i, h)), holds) }

	first := slicex.FlatMap(i.FirstTold, reach)
	if len(first) > 0 && m.Calendar.WorkdaysBetween(i.Day, m.today()) <= leaderWorkdays {
		return first
	}
	if others := reach(i.Superior); len(others) > 0 {
		return append(first, others...)
	}
	operators := slicex.Map(m.Operators(i.Holder.Unit), func(o Officer) Person { return o.Person })
	return append(first, slices.DeleteFunc(operators, holds)...)
}

// keepsApplicantWaiting reports whether i is another's task for which the applicant of c waits.
func keepsApplicantWaiting(i awaited.Item, c record.Case) bool {
	return i.Reason == awaited.Task && !i.AgainstApplicant && !isApplicant(i.Holder, c)
}

// waitingApplicants returns the case's applicant and his deputies if he waits for i and it has been late for a
// month, else nil. They hear of a new delay through delayMessages.
func (m DigestInput) waitingApplicants(i awaited.Item) []Person {
	c := m.Cases[i.Case]
	if !keepsApplicantWaiting(i, c) || !i.Due.Before(m.ReportsSince()) {
		return nil
	}
	return m.People(m.toFiler(i))
}

// delayMessages returns one message to the applicant for each step with late tasks, naming all their holders. It skips
// tasks for which he does not wait, and those of which he is notified as one of those who are told first.
func (m DigestInput) delayMessages() (list []Message) {
	places := map[string]int{}
	for _, i := range m.Items {
		c := m.Cases[i.Case]
		isToldFirst := slices.ContainsFunc(i.FirstTold, func(h procedure.Holder) bool { return isApplicant(h, c) })
		if !m.isDelay(i) || !keepsApplicantWaiting(i, c) || isToldFirst {
			continue
		}

		line := m.lineOf(i)
		source := i.Case + ".late." + i.Title + "." + i.Day.String()
		if at, known := places[source]; known {
			list[at].Lines[0].Holders = append(list[at].Lines[0].Holders, line.Holders...)
			continue
		}

		late := Message{
			Source:    source,
			Kind:      Delayed,
			At:        m.Now,
			Case:      i.Case,
			Title:     line.Title,
			Procedure: i.Kind,
			Lines:     []Line{line},
		}
		for _, addressed := range toApplicant(late, c) {
			places[source] = len(list)
			list = append(list, addressed)
		}
	}
	return list
}
