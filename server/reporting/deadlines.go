package reporting

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file serves the deadline board (期限看板), a table of the open tasks that fall due in the next days. It has a
// row for each unit that holds tasks, and a column for each day. A task has a "yellow card" shortly before its
// deadline, and a "red card" after it.

// BoardFilter chooses what the board shows.
type BoardFilter struct {
	Days int    `query:"days" minimum:"1" maximum:"60" default:"14" doc:"the number of calendar days after today"`
	Unit string `query:"unit" maxLength:"32" doc:"the code of a unit, which selects it and the units below it"`
}

type boardTasksInput struct {
	rest.Paging
	BoardFilter
	Column string `query:"column" required:"true" minLength:"1" maxLength:"10" doc:"a day, or overdue, later, paused, undated"`
	Holder string `query:"holder" maxLength:"32" doc:"the code of the unit that itself holds the tasks, without the units below it"`
}

// DueBoardView is the deadline board. Each task is in exactly one cell.
type DueBoardView struct {
	Now   time.Time `json:"now"`
	Today string    `json:"today"`
	Scope string    `json:"scope" doc:"a description of whose tasks the board counts, in words"`
	Days  []DueDay  `json:"days"`  // from today on
	Units []DueUnit `json:"units"` // in the order of the tree, those that have something
	Total DueUnit   `json:"total"`
}

// DueDay is one day of the board.
type DueDay struct {
	Day string `json:"day"`
	Off bool   `json:"off"` // nobody works
}

// DueUnit is a row of the board. Cells without tasks are left out.
type DueUnit struct {
	Unit  string    `json:"unit"`
	Name  string    `json:"name"`
	Above string    `json:"above,omitempty"` // name of the street of a community
	Count int       `json:"count"`
	Cells []DueCell `json:"cells"`
}

// DueCell is how many open tasks of a unit are in a column, and how many of them have a card.
type DueCell struct {
	Column string `json:"column" doc:"a day, or overdue, later, paused, undated"`
	Count  int    `json:"count"`
	Yellow int    `json:"yellow"`
	Red    int    `json:"red"`
}

// DueTask is one task of a cell.
type DueTask struct {
	ID        string            `json:"id"`
	Case      string            `json:"case"`
	CaseTitle string            `json:"case_title"`
	KindName  string            `json:"kind_name"`
	Title     string            `json:"title"` // the title of the stage
	Subject   string            `json:"subject,omitempty"`
	Holder    procedure.Holder  `json:"holder"`
	Basis     procedure.Basis   `json:"basis"`
	Due       *time.Time        `json:"due,omitempty"`
	Day       string            `json:"day,omitempty"`
	Paused    bool              `json:"paused,omitempty"`
	Card      string            `json:"card,omitempty"`
	Unmanned  bool              `json:"unmanned,omitempty"`
	Left      *wording.TimeLeft `json:"left,omitempty"`
	Suspended bool              `json:"suspended,omitempty" doc:"whether the task's case is suspended, so that the board counts the task as paused and without its card"`
}

// dueFilter returns the store's filter for the deadline board, and today's date.
func (s *Service) dueFilter(in BoardFilter) (record.DueFilter, calendar.Date) {
	now := s.Clock.Now()
	today := calendar.DateOf(now)
	return record.DueFilter{Now: now, Last: today.AddDays(in.Days).String(), Unit: in.Unit}, today
}

// getDeadlineBoard counts the open tasks that the session sees, by unit and due day.
func (s *Service) getDeadlineBoard(ctx context.Context, in *BoardFilter) (*rest.Reply[DueBoardView], error) {
	f, today := s.dueFilter(*in)
	cells, err := s.Reader.DueBoard(ctx, access.From(ctx).Scope, f)
	if err != nil {
		return nil, err
	}

	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	units := access.From(ctx).Units()

	v := DueBoardView{Now: f.Now, Today: today.String(), Total: DueUnit{Name: "合计"}}
	v.Scope = s.describeScope(access.From(ctx).Scope, units, in.Unit)
	for n := range in.Days + 1 {
		d := today.AddDays(n)
		v.Days = append(v.Days, DueDay{Day: d.String(), Off: !cal.IsWorkday(d)})
	}

	rows := map[string]*DueUnit{}
	for _, c := range cells {
		row := rows[c.Unit]
		if row == nil {
			row = &DueUnit{Unit: c.Unit, Name: unitNameOrCode(units, c.Unit), Above: streetNameOf(units, c.Unit)}
			rows[c.Unit] = row
		}
		row.add(c)
		v.Total.add(c)
	}

	v.Units = slicex.Map(codesInTreeOrder(units, rows), func(code string) DueUnit { return *rows[code] })
	return rest.Answer(v), nil
}

// add adds c's counts of tasks and of yellow and red cards to u's cell for c.Column, which it creates if needed,
// and updates u.Count.
func (u *DueUnit) add(c record.DueCell) {
	u.Count += c.Count
	i := slices.IndexFunc(u.Cells, func(old DueCell) bool { return old.Column == c.Column })
	if i < 0 {
		u.Cells = append(u.Cells, DueCell{Column: c.Column})
		i = len(u.Cells) - 1
	}
	u.Cells[i].Count += c.Count
	u.Cells[i].Yellow += c.Yellow
	u.Cells[i].Red += c.Red
}

func unitNameOrCode(units map[string]record.Unit, code string) string {
	return cmp.Or(units[code].Name, code)
}

// withNamesOn returns a copy of units with the names that they had at the end of a day.
func withNamesOn(units map[string]record.Unit, day calendar.Date) map[string]record.Unit {
	end := time.Date(day.Year, time.Month(day.Month), day.Day+1, 0, 0, 0, 0, calendar.Zone)
	named := make(map[string]record.Unit, len(units))
	for code, u := range units {
		u.Name = u.NameAt(end)
		named[code] = u
	}
	return named
}

// streetNameOf returns the name of a community's street. It is empty for other units, and if the community's
// name includes it.
func streetNameOf(units map[string]record.Unit, code string) string {
	u := units[code]
	if u.Level == procedure.Community &&
		!strings.HasPrefix(u.Name, strings.TrimSuffix(units[u.Parent].Name, "办事处")) {
		return units[u.Parent].Name
	}
	return ""
}

// codesInTreeOrder returns the keys of rows, which are unit codes, in the order of the tree, so that no unit is ranked.
func codesInTreeOrder[V any](units map[string]record.Unit, rows map[string]V) []string {
	return slices.SortedFunc(maps.Keys(rows), func(a, b string) int {
		return cmp.Or(strings.Compare(units[a].Path, units[b].Path), strings.Compare(a, b))
	})
}

// listDueTasks lists the tasks of one column or cell of the deadline board.
func (s *Service) listDueTasks(ctx context.Context, in *boardTasksInput) (*rest.Reply[record.Page[DueTask]], error) {
	f, _ := s.dueFilter(in.BoardFilter)
	f.Column = in.Column
	f.Holder = in.Holder
	f.After = in.After
	f.Limit = in.Limit
	page, err := s.Reader.DueTasks(ctx, access.From(ctx).Scope, f)
	if err != nil {
		return nil, err
	}

	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	list := record.Page[DueTask]{Next: page.Next, Items: make([]DueTask, 0, len(page.Items))}
	for _, t := range page.Items {
		stage, _ := s.Cases.ProcedureOfTask(t).Stage(t.Stage)
		list.Items = append(list.Items, DueTask{
			ID:        t.ID,
			Case:      t.Case,
			CaseTitle: t.CaseTitle,
			KindName:  t.KindName,
			Title:     t.Title,
			Subject:   t.Subject,
			Holder:    t.Holder,
			Basis:     cmp.Or(t.Basis, stage.Basis),
			Due:       t.Due,
			Day:       t.Day,
			Paused:    t.Paused,
			Card:      t.Card,
			Unmanned:  t.Unmanned,
			Left:      cases.FormatTimeLeft(s.Cases.TaskLeft(t, cal), t.Card),
			Suspended: t.Suspended != nil,
		})
	}

	return rest.Answer(list), nil
}
