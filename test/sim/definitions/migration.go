package definitions

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
)

// followMigration gives the driver the version that its case has now, by which a completed case is audited.
func (d *definitionCase) followMigration() {
	if def := d.W.Library().Versions[d.Case.Case.Kind][max(d.Case.Case.Version, 1)-1]; def != d.def {
		d.def = def
		d.graph = newLineGraph(def)
		d.filler = newFormFiller(d.W, def, d.Filing.Schema)
		d.aim = ""
	}
}

// Migrate moves all running cases of a definition to its newest version, and checks that the dry run was right.
func Migrate(w *sim.World, kind procedure.Kind) (rows []definitions.MigrationRow) {
	path, version := "/definitions/"+string(kind)+"/migration", 0
	w.Advance(w.Now())
	for page := (definitions.MigrationPreview{}); version == 0 || page.Next != ""; {
		after := page.Next
		page = definitions.MigrationPreview{}
		w.Admin.Get(path + "/preview?after=" + after).Into(&page)
		rows, version = append(rows, page.Items...), page.Version
	}

	if len(rows) == 0 {
		return nil
	}
	var numbers []string
	before := map[string][]cases.TaskView{}
	for _, row := range rows {
		numbers, before[row.Case] = append(numbers, row.Case), w.Case(row.Case).OpenTasks()
	}

	var order definitions.MigrationView
	w.Admin.Post(path, sim.Object{"version": version, "cases": numbers, "reason": "新的办法已经施行", "new_readers": true}).
		Into(&order)
	w.Operator.Post(path+"/review", sim.Object{"id": order.ID, "agree": true}).Must()
	for range len(rows)/20 + 1 {
		w.Admin.Post(path+"/progress", sim.Object{}).Into(&order)
	}

	w.Advance(w.Now())
	for i, row := range rows {
		c, result := w.Case(row.Case), order.Cases[i]
		if result.Moved != (row.Refusal == "") || result.Moved != (c.Case.Version == version) {
			c.Failf("migration.preview", "the dry run said «%s»; the result is %+v, and its version %d",
				row.Refusal, result, c.Case.Version)
		} else if result.Moved {
			checkMigrated(c, row, before[row.Case])
		}
	}

	return rows
}

// checkMigrated checks that no task is due earlier than before, and that each stage which the dry run named is
// asked, by its day.
func checkMigrated(c *sim.Case, row definitions.MigrationRow, before []cases.TaskView) {
	open := c.OpenTasks()
	for _, t := range open {
		i := slices.IndexFunc(before, func(o cases.TaskView) bool { return o.ID == t.ID })
		if i >= 0 && before[i].Due != nil && (t.Due == nil || t.Due.Before(*before[i].Due)) {
			c.Failf("migration.deadline", "%s was due at %v, and is now at %v", t.Title, before[i].Due, t.Due)
		}
	}
	for _, s := range row.Stands {
		asked := slices.ContainsFunc(open, func(t cases.TaskView) bool {
			return t.Title == s.Title && (s.Day.IsZero() || t.Day == s.Day.String())
		})
		if s.Who != "" && !asked {
			c.Failf("migration.stand", "the dry run said %+v, and no such task is open", s)
		}
	}
}
