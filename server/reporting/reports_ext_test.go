package reporting_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/calendar"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/reporting"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

// shows reads a page as one of the people.
func shows(w *servertest.World, who, path string, into any) {
	w.T.Helper()
	r := w.As(who).Do(http.MethodGet, path, nil)
	require.Equal(w.T, 200, r.Code, r.Body.String())
	require.NoError(w.T, json.Unmarshal(r.Body.Bytes(), into))
}

func september(day int) calendar.Date {
	return calendar.Date{Year: 2026, Month: time.September, Day: day}
}

// addDue opens n tasks of a unit in the vote, due on a day of September. rung, if set, is the reminder
// that each has had.
func addDue(w *servertest.World, unit string, day, n int, rung procedure.Rung) {
	for range n {
		task := procedure.Opened{
			Holder: procedure.Holder{Unit: unit},
			Due:    new(september(day).End()),
			Day:    september(day).String(),
		}
		id := w.OpenTask(servertest.PollNumber, task)
		if rung != "" {
			w.Record(servertest.PollNumber, procedure.TaskReminded, procedure.Reminded{Task: id, Rung: rung})
		}
	}
}

// addSpell appends events to a case on 18 September, except that the first happens some working days before.
func addSpell(w *servertest.World, number string, days int, events ...procedure.Event) {
	begin := september(18)
	for calendar.Official().WorkdaysBetween(begin, september(18)) < days || !calendar.Official().IsWorkday(begin) {
		begin = begin.AddDays(-1)
	}
	for i := range events {
		events[i].At = september(18).Start()
	}
	events[0].At = begin.Start()
	w.AppendEvents(number, events...)
}

func event(kind procedure.EventType, payload any) procedure.Event {
	return procedure.NewEvent(kind, time.Time{}, procedure.SystemEngine, "", payload)
}

// addAnswers files a case with n tasks that XW-CZ has answered after some working days. A late one has had a red card.
func addAnswers(w *servertest.World, days, n int, answer procedure.Answered) {
	number := w.FileCase(servertest.SampleCase())
	for i := range n {
		task := servertest.SampleTask()
		task.Task = fmt.Sprintf("%s.%d", number, i)
		answer.Task = task.Task
		events := []procedure.Event{event(procedure.TaskOpened, task)}
		if answer.Late {
			events = append(events, event(procedure.TaskReminded, procedure.Reminded{
				Task: task.Task,
				Rung: procedure.RungRed,
			}))
		}
		addSpell(w, number, days, append(events, event(procedure.TaskAnswered, answer))...)
	}
}

// addWaits files a case of XW-CZ that has waited for an outside body, each time for some working days.
func addWaits(w *servertest.World, party string, days ...int) {
	c := servertest.SampleCase()
	c.Filing.Initiator = servertest.Actor("member")
	number := w.FileCase(c)
	wait := procedure.Waiting{Wait: "outside", AwaitedParty: party}
	for _, n := range days {
		addSpell(w, number, n, event(procedure.WaitOpened, wait), event(procedure.WaitClosed, wait))
	}
}

func TestDueBoard(t *testing.T) {
	t.Parallel()
	w := votetest.New(t) // Monday, 21 September 2026, 10:00
	addDue(w, "XW-CZ", 22, 2, procedure.RungYellow)
	addDue(w, "XW-CZ", 22, 1, "")
	addDue(w, "XW-CZ", 20, 1, procedure.RungRed)
	addDue(w, "XW-01", 22, 4, "")
	addDue(w, "XW-02", 28, 1, "")
	addDue(w, "XW-02", 29, 1, "")
	var v, own reporting.DueBoardView
	shows(w, "office", "/board/deadlines?days=7", &v)
	require.Equal(t, "2026-09-21", v.Today)
	require.Len(t, v.Days, 8)
	require.Equal(t, reporting.DueDay{Day: "2026-09-25", Off: true}, v.Days[4], "中秋节")
	require.Equal(t, reporting.DueDay{Day: "2026-09-28"}, v.Days[7])
	require.Equal(t, []string{"XW-01", "XW-02", "XW-CZ"}, []string{
		v.Units[0].Unit, v.Units[1].Unit, v.Units[2].Unit,
	}, "as the tree is written")
	require.Equal(t, "区财政局", v.Units[2].Name)
	require.Equal(t, 4, v.Units[2].Count)
	require.ElementsMatch(t, []reporting.DueCell{
		{Column: "2026-09-22", Count: 7, Yellow: 2},
		{Column: "2026-09-28", Count: 1},
		{Column: "later", Count: 1},
		{Column: "overdue", Count: 1, Red: 1},
	}, v.Total.Cells)

	// A street sees its own subtree only.
	shows(w, "street", "/board/deadlines", &own)
	require.Len(t, own.Units, 1)
	require.Equal(t, "XW-01", own.Units[0].Unit)
	require.Equal(t, 4, own.Total.Count)
	servertest.RefusedWith(t, w.As("street").Do(http.MethodGet, "/board/deadlines?days=61", nil), 422, "input.invalid")
}

func TestDueTasks(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	addDue(w, "XW-CZ", 22, 1, "")
	addDue(w, "XW-CZ", 30, 1, "")
	addDue(w, "XW-01", 22, 2, "")

	list := func(login, query string) (units []string) {
		var p record.Page[reporting.DueTask]
		shows(w, login, "/board/deadlines/tasks?"+query, &p)
		for _, task := range p.Items {
			units = append(units, task.Holder.Unit)
		}
		return units
	}
	require.Equal(t, []string{"XW-CZ"}, list("member", "column=2026-09-22&unit=XW"))
	require.Equal(t, []string{"XW-CZ"}, list("office", "column=2026-09-22&holder=XW-CZ"))
	require.Equal(t, []string{"XW-01", "XW-01"}, list("office", "column=2026-09-22&unit=XW-01"))
	require.Equal(t, []string{"XW-CZ"}, list("office", "column=later&days=8"))
	require.Empty(t, list("office", "column=later&days=9"))
	servertest.RefusedWith(t, w.As("member").Do(http.MethodGet, "/board/deadlines/tasks", nil), 422, "input.invalid")
}

func TestPerformance(t *testing.T) {
	t.Parallel()
	world := votetest.New(t)
	addDue(world, "XW-01", 18, 2, "")
	addDue(world, "XW-01", 22, 1, "")
	addAnswers(world, 1, 6, procedure.Answered{})
	addAnswers(world, 3, 2, procedure.Answered{})
	addAnswers(world, 5, 1, procedure.Answered{Answer: procedure.Return, ReturnTo: "file"})
	addAnswers(world, 9, 1, procedure.Answered{Late: true})
	addWaits(world, "专家评审", 4, 4, 7)
	var v, chosen, own reporting.PerformanceView
	shows(world, "office", "/reports/performance", &v)
	require.Equal(t, "2026-07-01", v.From, "the quarter so far")
	require.Equal(t, "2026-09-21", v.To)
	want := reporting.Figures{
		Count:           10,
		Median:          1,
		P90:             5,
		Longest:         9,
		Dated:           10,
		Late:            1,
		LatePercent:     10,
		Returned:        1,
		ReturnedPercent: 10,
		Red:             1,
	}
	require.Equal(t, want, v.Figures)
	require.Equal(t, 4, v.Cases, "answers are not cases")
	require.Len(t, v.Months, 6)
	require.Equal(t, []string{"2026-04", "2026-09"}, []string{v.Months[0].Month, v.Months[5].Month})
	require.Equal(t, want, v.Months[5].Figures)
	require.Len(t, v.Kinds, 1)
	require.Equal(t, 4, v.Kinds[0].Cases)
	require.Equal(t, want, v.Kinds[0].Stages[0].Figures)
	require.Equal(t, "区财政局", v.Kinds[0].Stages[0].Units[0].Name)
	require.Len(t, v.Units, 2, "a unit that answered nothing and is late is among them")
	require.Equal(t, reporting.UnitFigures{Unit: "XW-01", Name: "梧桐里街道办事处", OverdueNow: 2}, v.Units[0])
	require.Equal(t, []reporting.WaitFigures{
		{AwaitedParty: "专家评审", Count: 3, Days: 15, Median: 4, P90: 7, Longest: 7},
	}, v.Waits)

	shows(world, "office", "/reports/performance?from=2026-09-18&to=2026-09-18&kind=admission&unit=XW-CZ", &chosen)
	require.Equal(t, want, chosen.Figures)
	require.Equal(t, "区财政局", chosen.Name)
	for _, query := range []string{
		"from=2026-09-01&to=2026-09-17", "from=2026-09-19&to=2026-09-30", "kind=consent", "unit=XW-01",
	} {
		var none reporting.PerformanceView
		shows(world, "office", "/reports/performance?"+query, &none)
		require.Zero(t, none.Figures.Count, query)
	}
	for _, bad := range []string{
		"from=2026-09-01", "to=2026-09-01", "from=2026-9-1&to=2026-09-02", "from=2026-02-30&to=2026-03-01",
	} {
		servertest.RefusedWith(t, world.As("office").Do(http.MethodGet, "/reports/performance?"+bad, nil), 422,
			"report.period")
	}

	// A street has no part in these figures, and is not told of them.
	shows(world, "street", "/reports/performance", &own)
	require.Zero(t, own.Figures.Count)
	require.Empty(t, own.Kinds)
	require.Len(t, own.Units, 1)
}

// What somebody writes into a name is no formula in the workbook.
func TestPerformanceXLSX(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	name := "=HYPERLINK(\"http://example.invalid\")"
	require.NoError(t, w.ChangeUnit(t.Context(), "XW-CZ", record.UnitChange{Name: &name}))
	addAnswers(w, 2, 2, procedure.Answered{})
	addAnswers(w, 2, 1, procedure.Answered{Late: true})
	addWaits(w, "+1", 4, 4)

	r := w.As("office").Do(http.MethodGet, "/reports/performance.xlsx?from=2026-09-01&to=2026-09-30&unit=XW-CZ", nil)
	require.Equal(t, 200, r.Code)
	require.Equal(t, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
		r.Header().Get("Content-Type"))
	require.Contains(t, r.Header().Get("Content-Disposition"), "2026-09-01")

	book := filetest.OpenWorkbook(t, r.Body.Bytes())
	require.Equal(t, []string{
		"环节", "按月", "单位", "等待外部", "事后改动", "说明", "有疑点的付款",
	}, book.GetSheetList(), "it opens on the figures")
	rows := filetest.Rows(t, book, "单位")
	require.Equal(t, []string{
		"=HYPERLINK(\"http://example.invalid\")", "0", "3", "2", "2", "2", "3", "1", "33", "0", "0", "0", "0", "1",
		"0",
	}, rows[1])

	rows = filetest.Rows(t, book, "等待外部")
	require.Equal(t, []string{"+1", "2", "8", "4", "4", "4"}, rows[1])
	for _, sheet := range book.GetSheetList() {
		layout, err := book.GetPageLayout(sheet)
		require.NoError(t, err)
		require.Equal(t, 1, *layout.FitToWidth, "%s is as wide as a page, and as long as it is", sheet)
		require.Equal(t, 0, *layout.FitToHeight, "%s is as wide as a page, and as long as it is", sheet)
		rows := filetest.Rows(t, book, sheet)
		for y, row := range rows {
			for x := range row {
				cell, err := excelize.CoordinatesToCellName(x+1, y+1)
				require.NoError(t, err)
				formula, err := book.GetCellFormula(sheet, cell)
				require.NoError(t, err)
				require.Empty(t, formula)
			}
		}
	}
}
