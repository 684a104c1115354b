// Package migration decides whether a running case can move to another version of its definition, and where it then
// stands. Begin with [Migrate].
package migration

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

// When a district publishes a new version of a definition, a running case can be moved (migrated) to it. This file
// works out at which steps (lines) the case would then be, and what happens to its deadlines (clocks).

// Migration is the effect of moving a running case to another version of its definition.
type Migration struct {
	Refusal string `json:"refusal,omitempty"` // why it cannot move; everything else is empty then

	Track  *flow.Track `json:"track,omitempty"`
	Stands []Stand     `json:"stands,omitempty"`
	Notes  []string    `json:"notes,omitempty"`  // what changes for the case
	Clocks []flow.Act  `json:"clocks,omitempty"` // extensions, and stops of the clocks that the new version lacks
}

// Stand is a line at which a case waits.
type Stand struct {
	Title string `json:"title"`
	Who   string `json:"who,omitempty"`
	// At most one of these sets its deadline: a running clock, a period that starts with the migration, or a day.
	Clock  string       `json:"clock,omitempty"`
	Period *flow.Period `json:"period,omitempty"`
	Day    string       `json:"day,omitempty"`
}

// migrator holds the state of one call of Migrate.
type migrator struct {
	Migration
	old, next *flow.Definition
	at        flow.Position
	was, is   flow.Values // the form under each version
	missing   []string
	clocks    map[string]flow.Verb // the last operation on each clock on the way to the position
}

// Migrate returns where a running case would stand under the version next, or a Refusal. It replays the case's values
// and answers on next, and refuses unless it reaches the lines where the case waits without meeting a required line
// that the case has not passed. Constructs without a rule of their own must be equal in both versions. It is pure: the
// dry run and the workflow both call it.
func Migrate(old, next *flow.Definition, at flow.Position, form flow.Refit) Migration {
	m, before := newMigrator(old, next, at, form), newMigrator(old, old, at, flow.Refit{Facts: at.Facts})
	m.checkCase(form)
	m.checkLanes()
	if m.Refusal == "" {
		before.migrateList(old.Order, old.Order, at.Track, nil)
		m.Track, _ = m.migrateList(old.Order, next.Order, at.Track, nil)
		m.planClockChanges(before.clocks)
	}
	if m.Refusal != "" {
		return Migration{Refusal: m.Refusal}
	}
	return m.Migration
}

func newMigrator(old, next *flow.Definition, at flow.Position, form flow.Refit) *migrator {
	return &migrator{
		old:     old,
		next:    next,
		at:      at,
		missing: form.Missing,
		clocks:  map[string]flow.Verb{},
		was: at.Facts.Values.With(append(old.EmptyLaneValues(), flow.Communities(at.Facts.Communities))...).
			With(old.ExecutionMark(at.State)...),
		is: form.Facts.Values.With(append(next.EmptyLaneValues(), flow.Communities(form.Facts.Communities))...),
	}
}

// refuse records why the case cannot migrate; the first reason wins.
func (m *migrator) refuse(format string, args ...any) {
	if m.Refusal == "" {
		m.Refusal = fmt.Sprintf(format, args...)
	}
}

func (m *migrator) addNote(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(m.Notes, text) {
		m.Notes = append(m.Notes, text)
	}
}

// checkCase refuses the migration for reasons that do not depend on the order of lines: the case is suspended, paused
// or joined, or its applicant, communities, form or register entries do not suit the new version.
func (m *migrator) checkCase(form flow.Refit) {
	switch at := m.at; {
	case at.Track == nil:
		m.refuse("本办件正在流转，请稍后重试")
	case at.Suspended:
		m.refuse("本办件已挂起，解除挂起后方可调整")
	case at.Paused:
		m.refuse("本办件已暂停计时，恢复计时后方可调整")
	case at.Joined:
		m.refuse("本办件已并入其他办件，随其一并办结")
	case at.Changing:
		m.refuse("本办件正在办理变更，完成后方可调整")
	case form.Refusal != "":
		m.refuse("%s", form.Refusal)
	case at.Filer == procedure.Resident && !m.next.Public:
		m.refuse("新版不再受理居民提交的申请")
	case m.old.IsFiledIn(at.Filer) && !m.next.IsFiledIn(at.Filer):
		m.refuse("新版不再由%s发起", at.Filer.Title())
	case !slices.Equal(at.Facts.Communities, form.Facts.Communities):
		m.refuse("按新版，本办件涉及的社区将发生变化")
	}

	for _, reader := range form.Readers {
		m.addNote("%s", reader)
	}
	if m.old.Confined != m.next.Confined {
		m.addNote("新版修改了查看范围，仅适用于此后发起的办件，本办件不变")
	}

	for _, e := range m.at.Entered {
		if slices.ContainsFunc(e.Fields, func(name string) bool { return m.next.Field(name) == nil }) {
			m.refuse("本办件已记入台账「%s」，新版删除了其中的字段", e.Register)
		}
	}

	m.requireFields("")
}

// requireFields refuses the migration if the new version uses a required or computed field of a stage that the case has
// passed, and the case has no value for it. A new optional field only gets a note. The empty stage is the filing.
func (m *migrator) requireFields(stage string) {
	for _, f := range m.next.Form {
		switch missing := slices.Contains(m.missing, f.Name); {
		case f.At != stage || (!missing && m.old.Field(f.Name) != nil) || !mentions(m.next, f.Name):
		case !missing:
			m.addNote("本办件未填写新增的「%s」，按空值办理", f.Title)
		case f.Computed != nil:
			m.refuse("新版需使用自动计算的「%s」，但本办件已经过计算该字段的环节", f.Title)
		default:
			m.refuse("新版需使用必填的「%s」，但本办件已经过填写该字段的环节", f.Title)
		}
	}
}

// mentions reports whether d refers to a field outside the case title. It searches d's JSON, so it finds
// future constructs too.
func mentions(d *flow.Definition, field string) bool {
	rest := *d
	rest.Title, rest.Form = "", slices.DeleteFunc(
		slices.Clone(d.Form),
		func(f flow.Field) bool { return f.Name == field },
	)
	text := strings.ReplaceAll(string(flow.MustMarshal(rest)), `"`+field+`":`, "")
	text = strings.ReplaceAll(text, `"type":"`+field+`"`, "")
	return strings.Contains(text, `"`+field+`"`) || strings.Contains(text, "{"+field+"}")
}

// planClockChanges adds to m.Clocks a stop for each running clock that the new version lacks, and an extension for each
// whose period has grown. It refuses the migration if the new version starts, pauses or stops a running clock
// elsewhere. before holds the last operation on each clock under the old version.
func (m *migrator) planClockChanges(before map[string]flow.Verb) {
	known := m.at.Track.Walk.Known
	for _, old := range m.old.Clocks {
		running, next := m.at.Clock(old.Name), m.next.Clock(old.Name)
		switch {
		case running == nil:
		case next == nil:
			m.Clocks = append(m.Clocks, flow.Act{Do: flow.Stop, Clock: old.Name})
			m.addNote("新版已删除「%s」，停止计时", old.Title)
		case before[old.Name] != m.clocks[old.Name]:
			m.refuse("「%s」正在计时，新版修改了其起算、暂停或结束的位置", old.Title)
		default:
			m.extendClock(running, next.Title, m.was.With(known...).Period(old.Within),
				m.is.With(known...).Period(next.Within))
			if old.From != next.From {
				m.addNote("新版修改了「%s」的起算日期，本办件已起算，期限不变", next.Title)
			}
			if old.Until != next.Until {
				m.addNote("新版修改了「%s」的截止日期，本办件已起算，期限不变", next.Title)
			}
			if old.Lapses == "" && next.Lapses != "" && !isOverdue(m.at, running) {
				m.addNote("「%s」到期仍未完成的，本办件失效", next.Title)
			}
		}
	}
	for _, clock := range m.next.Clocks {
		if m.old.Clock(clock.Name) == nil && m.clocks[clock.Name] == flow.Start {
			m.addNote("新增的「%s」不追溯已办理的环节", clock.Title)
		}
	}
}

// extendClock adds to m.Clocks an extension of k if the period next is longer in the same unit, and adds a note for any
// change of period. A deadline never moves earlier, and a missed one stays missed.
func (m *migrator) extendClock(k *flow.RunningClock, title string, old, next flow.Period) {
	if k == nil || old.Length() == next.Length() {
		return
	}
	has := k.Deadline.Rule.Period
	if next.Unit != has.Unit || next.N <= has.N || isOverdue(m.at, k) {
		m.addNote("「%s」在新版中为 %s，本办件已起算，期限不变", title, next.Length())
		return
	}
	m.Clocks = append(
		m.Clocks,
		flow.Act{Do: flow.Extend, Clock: k.Name, By: &flow.Period{N: next.N - has.N, Unit: next.Unit}},
	)
	m.addNote("「%s」由 %s延长为 %s", title, has, next.Length())
}

// Deadline returns the last day that the line s, at which the case waits, has after the migration. It returns the zero
// date if the line has no deadline or its clock is paused.
func (m Migration) Deadline(s Stand, at flow.Position, cal *calendar.Calendar) (calendar.Date, error) {
	k := at.Clock(s.Clock)
	switch {
	case s.Day != "":
		return calendar.ParseDate(s.Day)
	case s.Period != nil:
		d, err := cal.Deadline(at.Now, calendar.Within(s.Period.Length()), nil)
		return d.Day, err
	case k == nil || k.Held:
		return calendar.Date{}, nil
	}

	d, longer := k.Deadline, slicex.Locate(
		m.Clocks,
		func(a flow.Act) bool { return a.Clock == s.Clock && a.Do == flow.Extend },
	)
	if longer == nil {
		return d.Day, nil
	}
	d.Rule.Period.N += longer.By.N
	d, err := cal.Deadline(d.Anchor, d.Rule, d.Pauses)
	return d.Day, err
}

// CleanupOf returns the register states to set when a case that wrote rows ends (see Definition.Cleanup). versions are
// those that the case may have had, its present one first. A row that no version wrote, or whose fields the present one
// lacks, is skipped.
func CleanupOf(rows []procedure.Registered, versions []*flow.Definition) procedure.Cleanup {
	if len(versions) == 0 {
		return procedure.Cleanup{}
	}

	var entered []flow.Entry
	for i := range rows {
		for _, d := range versions {
			found := d.Entries(rows[i : i+1])
			if len(found) > 0 && !slices.ContainsFunc(found[0].Fields, func(name string) bool {
				return versions[0].Field(name) == nil
			}) {
				switch {
				case rows[i].Withdrawn:
					entered = flow.WithoutEntry(entered, found[0])
				case rows[i].Replaces == 0:
					entered = append(entered, found[0])
				}
				break
			}
		}
	}

	return versions[0].Cleanup(entered)
}

func isOverdue(p flow.Position, k *flow.RunningClock) bool {
	return k != nil && !k.Held && !p.Now.Before(k.Deadline.Due)
}
