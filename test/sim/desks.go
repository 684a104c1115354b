package sim

import (
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// Whenever a case, a payment or a publication waits for a person, that person's desk shows it. What waits is read from
// the pages of cases and contracts. Whoever prints letters or reviews a definition looks at his desk first.

// stepsBetweenDesks is how often a seed checks the desks, which takes many requests.
const stepsBetweenDesks = 12

// DutiesOf returns the duties on a person's desk.
func DutiesOf(a *Actor) (duties []awaited.DutyView) {
	a.Get("/duties").Must().Into(&duties)
	return duties
}

// DeskTasksOf returns the tasks of a case on a person's desk.
func DeskTasksOf(a *Actor, number string) []cases.TaskRow {
	var page record.Page[cases.TaskRow]
	a.Get("/tasks?box=todo&limit=200").Must().Into(&page)
	return slices.DeleteFunc(page.Items, func(row cases.TaskRow) bool { return row.Task.Case != number })
}

// CheckDutyShown checks that the desk of each of some people leads to a page.
func (w *World) CheckDutyShown(page string, people ...*Actor) {
	for _, a := range people {
		if !slices.ContainsFunc(DutiesOf(a), func(d awaited.DutyView) bool { return d.Page == page }) {
			w.Failf("desk.duty", "", "%s waits for %s, whose desk does not show it", page, a.name)
		}
	}
}

// CheckDesks checks the desks for the open tasks of all cases, and for what is due under all contracts.
func (w *World) CheckDesks() {
	for _, c := range w.Cases {
		c.checkTasksShown()
	}
	var contracts record.Page[struct {
		ID, Unit, Case   string
		Finished, Review bool
	}]
	if r := w.Auditor.Get("/contracts?limit=200"); r.OK() { // the program may lack the feature
		r.Into(&contracts)
	}

	for _, k := range contracts.Items {
		if !k.Finished {
			w.checkContractShown("/contracts/"+k.ID, k.Unit, k.Case, k.Review)
		}
	}
}

// checkTasksShown checks that each open task is on the desk of one of its holders. The others may be recused.
func (c *Case) checkTasksShown() {
	for _, t := range c.OpenTasks() {
		sees := func(a *Actor) bool {
			return slices.ContainsFunc(DeskTasksOf(a, c.Number), func(row cases.TaskRow) bool {
				return row.Task.ID == t.ID
			})
		}
		holders := c.W.WhoMayAnswer(t.Holder)
		if t.State == record.TaskOpen && !t.Unmanned && len(holders) > 0 && !slices.ContainsFunc(holders, sees) {
			c.Failf("desk.task", "%s %s is on the desk of none of its holders", t.Stage, t.ID)
		}
	}
}

// checkContractShown checks that a desk shows each payment of a contract, and something about the contract while
// anything else is late or waits for a review. A task may ask for several payments with one sum.
func (w *World) checkContractShown(page, street, number string, awaitsReview bool) {
	street = w.Successor(street)
	if len(w.Holders(street, procedure.StreetOffice)) == 0 {
		return
	}

	var book struct {
		Dues []struct {
			What string
			Late bool
		}
		Stages []struct {
			Name           string
			Accepted, Paid int64
		}
	}

	w.Auditor.Get(page).Must().Into(&book)
	rows, isAway := w.readContractRows(page, street, number)
	if isAway {
		return
	}

	var owed, shown int64
	waits := awaitsReview
	for _, due := range book.Dues {
		waits = waits || due.Late
		for _, s := range book.Stages {
			if strings.HasPrefix(due.What, "支付“"+s.Name+"” "+rules.Yuan(s.Accepted-s.Paid)) {
				owed += s.Accepted - s.Paid
				break
			}
		}
	}

	for _, fen := range rows {
		shown += fen
	}
	if waits && len(rows) == 0 {
		w.Failf("desk.contract", number, "%s waits, and no desk shows it: %v", page, book.Dues)
	}
	if shown < owed && !awaitsReview {
		w.Failf("desk.payment", number, "%s owes %d fen, and the desks show %d: %v", page, owed, shown, book.Dues)
	}
}

// readContractRows returns the sum of each row about a contract or its case on the desks of the street and
// the government office, by the row's id. isAway reports that a task of the case is with somebody else, who
// may not read its sum.
func (w *World) readContractRows(page, street, number string) (rows map[string]int64, isAway bool) {
	rows = map[string]int64{}
	people := slices.Concat(w.Holders(street, procedure.StreetOffice), w.Holders(street, procedure.StreetCashier),
		w.Holders(street, procedure.StreetHead), w.Holders("", procedure.GovernmentOffice))
	for _, a := range people {
		for _, d := range DutiesOf(a) {
			if d.Page == page {
				rows[d.ID] = fenOf(d.Payment)
			}
		}
		for _, row := range DeskTasksOf(a, number) {
			if !row.Task.Optional {
				rows[row.Task.ID] = fenOf(row.Payment)
			}
		}
	}

	isElsewhere := func(t cases.TaskView) bool {
		_, isShown := rows[t.ID]
		return t.Unfinished() && !t.Optional && !isShown
	}
	c := w.Case(number)
	return rows, c != nil && slices.ContainsFunc(c.Tasks, isElsewhere)
}

func fenOf(p *awaited.Payment) int64 {
	if p == nil {
		return 0
	}
	return p.Fen
}
