package ops

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file builds the table of 运行监控 from the incidents and the late tasks. Which tasks are late is decided by the
// store alone, so that the table counts as every other page does.

// Reason is why a row stands still. It is one of the constants below, or else the Kind of the row's incident.
type Reason string

// The reasons that say more than the kind.
const (
	Unread    Reason = "unread"
	Read      Reason = "read"
	Suspended Reason = "suspended"
	Paused    Reason = "paused"
	LateDuty  Reason = "late_duty"
	Vacant    Reason = "vacant"
	Disabled  Reason = "disabled"
	Departed  Reason = "departed"
	Recused   Reason = "recused"
)

// factReason is the key of Finding.Facts that has the Reason why nobody can act.
const factReason = "reason"

var reasonTitles = map[Reason]string{
	Unread:    "未读",
	Read:      "已读未办",
	Suspended: "已挂起",
	Paused:    "超期后暂停",
	LateDuty:  "应办事项未办",
	Vacant:    "岗位空缺",
	Disabled:  "账号已停用",
	Departed:  "已不在岗",
	Recused:   "全员回避",
}

// Title returns the display name of the reason.
func (r Reason) Title() string { return cmp.Or(reasonTitles[r], Kind(r).Title()) }

// Row is one task or case that an incident blocks, a late task without an incident, or an incident without a case.
type Row struct {
	Incident    string `json:"incident,omitempty" doc:"the id of the row's incident; absent for a late task that has none, as before the next sweep"`
	Kind        Kind   `json:"kind" doc:"the kind of that incident; overdue without one"`
	Reason      Reason `json:"reason" doc:"the code of the cause: unread, read, suspended, paused, late_duty, vacant, disabled, departed, recused, or else the kind"`
	ReasonTitle string `json:"reason_title" doc:"the Chinese name of the cause"`
	Case        string `json:"case,omitempty" doc:"the number of the case; absent if the incident has none that the session may see"`
	Title       string `json:"title" doc:"the title of the case, or else the incident's sentence"`
	Task        string `json:"task,omitempty" doc:"the id of the task, if the row is about one"`
	Procedure   string `json:"procedure,omitempty" doc:"the Chinese name of the task's procedure"`
	Step        string `json:"step,omitempty" doc:"the Chinese title of the task, or of the other work that is awaited"`
	Pile        string `json:"pile,omitempty" doc:"the key of the pile that counts the row; only if it is late"`
	Unit        string `json:"unit,omitempty" doc:"the code of the responsible unit"`
	Late        bool   `json:"late" doc:"whether the task makes its case late (超期)"`
	LateDays    int    `json:"late_days" doc:"the number of working days since the last day of a late task"`

	Source Incident    `json:"-"` // zero without an incident
	Work   record.Task `json:"-"` // zero without a task
}

// Standstill is what the rows are made of.
type Standstill struct {
	Incidents []Incident             // the most harmful first, each with the cases that the reader sees
	Late      []record.LateWork      // in the reader's area
	Tasks     map[string]record.Task // those of both, by id
	Calendar  *calendar.Calendar
	Now       time.Time
}

// Rows returns the rows: first those that only an operator can move on, and then the others, the latest first.
func (s Standstill) Rows() []Row {
	late := map[string][]record.LateWork{}
	for _, work := range s.Late {
		late[work.Case] = append(late[work.Case], work)
	}

	var rows []Row
	listed := map[string]bool{} // by task
	add := func(i Incident, a Affected) {
		isOnlyDelay := (i.Kind == Overdue || i.Kind == Silent) && i.State != Resolved
		task, isKnown := s.Tasks[a.Task]
		if isOnlyDelay && isKnown && (listed[a.Task] || !task.Unfinished()) {
			return
		}
		listed[a.Task] = true
		rows = append(rows, s.newRow(i, a, late[a.Number]))
	}

	for _, i := range s.Incidents {
		if len(i.Cases) == 0 {
			add(i, Affected{Number: i.Facts[FactCase], Title: i.Sentence.Text})
		}
		for _, a := range i.Cases {
			// A failure of the workflow is also why the case's tasks are late.
			held := slicex.Filter(late[a.Number], func(work record.LateWork) bool {
				return i.Kind.NeedsEngine() && !listed[work.Task]
			})
			for _, work := range held {
				add(i, Affected{Number: a.Number, Title: a.Title, Task: work.Task})
			}
			if len(held) == 0 {
				add(i, a)
			}
		}
	}

	for _, work := range s.Late {
		if !listed[work.Task] {
			add(Incident{Kind: Overdue}, Affected{Number: work.Case, Task: work.Task})
		}
	}

	slices.SortStableFunc(rows, func(a, b Row) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), cmp.Compare(b.LateDays, a.LateDays))
	})
	return rows
}

func (r Row) rank() int {
	switch {
	case r.Kind.NeedsEngine(), r.Kind == Unmanned && !r.Late:
		return 0
	case r.Late:
		return 1
	}
	return 2
}

// newRow returns the row of a case or task of an incident. late are the late tasks of that case.
func (s Standstill) newRow(i Incident, a Affected, late []record.LateWork) Row {
	task := s.Tasks[a.Task]
	row := Row{
		Incident:  i.ID,
		Kind:      i.Kind,
		Reason:    reasonOf(i, task),
		Case:      a.Number,
		Title:     cmp.Or(a.Title, task.CaseTitle, a.Number),
		Task:      a.Task,
		Procedure: task.KindName,
		Step:      cmp.Or(task.Title, i.Facts[FactTitle]),
		Unit:      cmp.Or(task.Holder.Unit, i.Unit),
		Source:    i,
		Work:      task,
	}
	row.ReasonTitle = row.Reason.Title()

	if work, isLate := slicex.Find(late, func(w record.LateWork) bool { return w.Task == a.Task }); isLate {
		row.Late = true
		row.LateDays = s.Calendar.WorkdaysBetween(
			calendar.DateOf(voting.LastMoment(work.Due)), calendar.DateOf(s.Now))
		row.Pile = string(task.Kind) + "/" + task.Stage
	}
	return row
}

func reasonOf(i Incident, task record.Task) Reason {
	switch {
	case i.Kind != Overdue, i.State == Resolved:
		return Reason(cmp.Or(i.Facts[factReason], string(i.Kind)))
	case i.Facts[FactDuty] != "":
		return LateDuty
	case task.ID == "": // confidential or damaged, so nothing says whether it was read
		return Reason(i.Kind)
	case task.Suspended != nil:
		return Suspended
	case task.Paused:
		return Paused
	case task.ReadAt != nil:
		return Read
	}
	return Unread
}

// Pile is a step of a procedure at which cases are late.
type Pile struct {
	Key       string `json:"key" doc:"the code of the procedure, a slash and the key of the stage"`
	Procedure string `json:"procedure" doc:"the Chinese name of the procedure"`
	Step      string `json:"step" doc:"the Chinese title of the stage"`
	Cases     int    `json:"cases" doc:"the number of cases that are late at the stage"`
}

// CountLate returns how many cases of the rows are late, and their steps, the fullest first. A case that is late at
// two steps counts at both, and once in the total.
func CountLate(rows []Row) (total int, piles []Pile) {
	cases := map[string]bool{}
	counted := map[[2]string]bool{}
	for _, row := range rows {
		if !row.Late || counted[[2]string{row.Pile, row.Case}] {
			continue
		}
		cases[row.Case] = true
		counted[[2]string{row.Pile, row.Case}] = true

		n := slices.IndexFunc(piles, func(p Pile) bool { return p.Key == row.Pile })
		if n < 0 {
			n = len(piles)
			piles = append(piles, Pile{Key: row.Pile, Procedure: row.Procedure, Step: row.Step})
		}
		piles[n].Cases++
	}

	slices.SortStableFunc(piles, func(a, b Pile) int { return cmp.Compare(b.Cases, a.Cases) })
	return len(cases), piles
}

// Applied is a repair that was carried out on a case.
type Applied struct {
	Remedy Remedy
	Task   string // empty if it was applied to the whole case
	At     time.Time
}

// LastRemedy returns the newest repair of the row, and false if there was none. ofCase are the repairs of its case.
// Urging and reporting to a superior count whoever has done them.
func (r Row) LastRemedy(ofCase []Applied) (Applied, bool) {
	since := cmp.Or(r.Source.Since, r.Work.OpenedAt)
	all := slicex.Filter(ofCase, func(a Applied) bool {
		if a.Task != "" {
			return a.Task == r.Task
		}
		return !a.At.Before(since)
	})

	if r.Work.UrgedAt != nil {
		all = append(all, Applied{Remedy: Urge, At: *r.Work.UrgedAt})
	}
	if r.Work.ToldAt != nil {
		all = append(all, Applied{Remedy: Escalate, At: *r.Work.ToldAt})
	}
	// A technical repair leaves no event in the case, so the incident says when it was made.
	if _, onCase := r.Source.CuredBy.Action(); r.Source.CuredBy != "" && !onCase {
		all = append(all, Applied{Remedy: r.Source.CuredBy, At: *r.Source.Cured})
	}

	if len(all) == 0 {
		return Applied{}, false
	}
	return slices.MaxFunc(all, func(a, b Applied) int { return a.At.Compare(b.At) }), true
}
