package catalog

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

var update = flag.Bool("update", false, "write the tables in testdata/fields anew")

const fieldsHead = `| Field | Entered at | Shown at | Reviewed at | Marks | A correction triggers | Final because |
| --- | --- | --- | --- | --- | --- | --- |
`

// describeFields returns the table of a procedure's fields. An earlier version has only the rows that differ from the
// next one's.
func describeFields(p procedure.Procedure, intake hook.Intake) string {
	text := "# " + p.Name + "\n"
	var next []string
	for i, version := range inEveryVersion(p) {
		rows := listFieldRows(version, intake)
		changed := slices.DeleteFunc(slices.Clone(rows), func(row string) bool { return slices.Contains(next, row) })
		if i > 0 && len(changed) > 0 {
			text += fmt.Sprintf("\n## What differs in version %d\n", len(p.Versions())+1-i)
		}
		if len(changed) > 0 {
			text += "\n" + fieldsHead + strings.Join(changed, "")
		}
		next = rows
	}
	return text
}

// listFieldRows returns a row for each field of the form, and for each fact that a trigger names.
func listFieldRows(p procedure.Procedure, intake hook.Intake) (rows []string) {
	addRow := func(name string, cells ...[]string) {
		texts := slicex.Map(cells, func(cell []string) string { return strings.Join(cell, "; ") })
		rows = append(rows, "| "+name+" | "+strings.Join(texts, " | ")+" |\n")
	}
	titles, _ := p.Fields()
	writable := map[string][]string{}
	for _, s := range append([]procedure.Stage{{}}, p.Stages...) {
		writable[s.Name] = p.Writable(s.Name)
	}

	for _, field := range slices.Sorted(maps.Keys(titles)) {
		entered, shown, reviewed := listStagesOfField(p, intake, writable, field)
		follows, final := listRules(intake.Corrections, func(t procedure.Trigger) bool {
			return slices.Contains(t.Fields, field)
		})
		addRow("`"+field+"` "+titles[field], entered, shown, reviewed, listMarks(p, intake, field), follows, final)
	}

	var others []string
	for _, t := range listTriggers(intake.Corrections) {
		others = append(others, t.Facts...)
	}

	for _, fact := range slices.Compact(slices.Sorted(slices.Values(others))) {
		follows, final := listRules(intake.Corrections, func(t procedure.Trigger) bool {
			return slices.Contains(t.Facts, fact)
		})
		addRow("the fact `"+fact+"`", nil, nil, nil, nil, follows, final)
	}

	return rows
}

// listStagesOfField returns the stages that write a field, that show it, and that review it after its first entry.
func listStagesOfField(
	p procedure.Procedure, intake hook.Intake, writable map[string][]string, field string,
) (entered, shown, reviewed []string) {
	var entries []string // the steps that enter it; empty for the filing
	if slices.Contains(writable[""], field) {
		entered, entries = []string{"filing"}, []string{""}
	}

	asked := slices.DeleteFunc(slices.Clone(p.Stages), func(s procedure.Stage) bool {
		return p.Graph.StepOfStage(s.Name) == nil
	})
	for _, s := range asked {
		if slices.Contains(writable[s.Name], field) {
			entered = append(entered, s.Name)
			entries = append(entries, p.Graph.StepOfStage(s.Name).ID)
		}
	}

	later := listLaterSteps(p.Graph, entries...)
	for _, s := range asked {
		if slices.Contains(s.Shows, field) {
			shown = append(shown, s.Name)
		}
		isLater := slices.Contains(later, p.Graph.StepOfStage(s.Name).ID)
		if (isLater || s.Reviews != nil) && s.IsReviewOf(field) &&
			!slices.Contains(intake.Corrections.Clerical, field) {
			reviewed = append(reviewed, s.Name)
		}
	}

	if !p.NamesShownFields() {
		shown = []string{"every task"}
	}
	return entered, shown, reviewed
}

// listMarks returns the names of the other lists that have a field.
func listMarks(p procedure.Procedure, intake hook.Intake, field string) (marks []string) {
	private, _ := p.Private() // the conformance tests report a layout that cannot be read
	lists := map[string][]string{
		"clerical": intake.Corrections.Clerical, "fixed": p.Fixed, "early": p.Early, "computed": p.Computed,
		"unused": p.UnusedFields, "private": slices.Collect(maps.Keys(private)), "step rules": intake.StepRules.Fields,
		"approval form": intake.ApprovalForm,
	}
	maps.Copy(lists, workflowLists[p.Kind])
	for _, mark := range slices.Sorted(maps.Keys(lists)) {
		if slices.Contains(lists[mark], field) {
			marks = append(marks, mark)
		}
	}
	return marks
}

// listRules returns the consequences and the points of no return whose triggers are selected.
func listRules(r procedure.CorrectionRules, selects func(procedure.Trigger) bool) (follows, final []string) {
	for _, c := range r.Consequences {
		if !selects(c.Trigger) {
			continue
		}
		if c.Rework != nil {
			again := strings.Join(slices.Concat(c.Rework.Stages, c.Rework.Notices), ", ")
			follows = append(follows, "again: "+cmp.Or(again, "the path"))
		}
		if c.Confirmer.Role != "" {
			follows = append(follows, string(c.Confirmer.Role)+" confirms")
		}
		if c.Evidence != "" {
			follows = append(follows, "evidence")
		}
		if c.Warning != "" {
			follows = append(follows, "warning")
		}
	}

	for _, f := range r.Finals {
		if selects(f.Trigger) {
			final = append(final, f.Why)
		}
	}

	slices.Sort(follows)
	slices.Sort(final)
	return slices.Compact(follows), slices.Compact(final)
}

// No list says that a field is missing from it, so somebody has to review what all lists say about each field.
func TestFieldTables(t *testing.T) {
	t.Parallel()
	intakes := Intakes(nil)
	for _, p := range All() {
		t.Run(string(p.Kind), func(t *testing.T) {
			file, got := "testdata/fields/"+string(p.Kind)+".md", describeFields(p, intakes[p.Kind])
			if *update {
				require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
			}
			want, _ := os.ReadFile(file) // a missing table differs like any other
			require.Equal(t,
				string(want),
				got,
				"Add the field to each list that should have it: Shows, Reviews, Clerical, "+
					"Consequences and Finals. Then run make accept KIND=%s, and review %s.",
				p.Kind,
				file,
			)
		})
	}
}

func TestFieldTables_ShowEveryChange(t *testing.T) {
	t.Parallel()
	type P = *procedure.Procedure
	type I = *hook.Intake

	day := []string{"day"}
	for want, plant := range map[string]func(P, I){
		"| `hour` 时间 | filing | every task | review |  |  |  |": func(p P, _ I) {
			p.Schema = []byte(`{"properties":{"hour":{"title":"时间"}}}`)
		},
		"日期 | hearing | every task |  |": func(p P, _ I) { p.Stages[1].Asks = day },
		"日期 | filing | decision |":       func(p P, _ I) { p.Stages[2].Shows = day },
		"| review; decision |":           func(p P, _ I) { p.Stages[2].Reviews = day },
		"| every task |  | clerical |":   func(_ P, i I) { i.Corrections.Clerical = day },
		"| review |  | again: the path":  func(_ P, i I) { i.Corrections.Consequences[0].Fields = day },
		"| 已经开会 |":                       func(_ P, i I) { i.Corrections.Finals[0].Why = "已经开会" },
	} {
		p, intake := declared()
		require.NotContains(t, describeFields(p, intake), want)
		plant(&p, &intake)
		require.Contains(t, describeFields(p, intake), want)
	}
}
