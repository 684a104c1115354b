package sim

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

// Report sums up the results of many seeds.
type Report struct {
	Seeds    int
	Cases    map[string]int
	Coverage Coverage
	Reached  map[string]int // by how many seeds, for each key of Coverage
	Findings []*Finding

	firstSeeds map[string]uint64 // that reached each key of Coverage
	stages     []string          // the keys of Coverage that a long run must reach
}

// Finding is a rule that was broken: the first time, and how often.
type Finding struct {
	Violation
	After int // cases played up to and including the seed that found it
	Count int
}

// NewReport expects the common actions, and the stages and answers of the procedures and templates that
// the models drive.
func NewReport(models []Model) *Report {
	r := &Report{
		Cases:      map[string]int{},
		Coverage:   Coverage{},
		Reached:    map[string]int{},
		firstSeeds: map[string]uint64{},
	}

	for _, action := range commonActions {
		r.Coverage[action] = 0
	}

	for _, p := range listProcedures() {
		if !slices.ContainsFunc(models, func(m Model) bool { return slices.Contains(m.Kinds, p.Kind) }) {
			continue
		}
		stages := listTodaysStages(p)
		r.Coverage.expect(string(p.Kind), stages)
		for _, s := range stages {
			r.stages = append(r.stages, string(p.Kind)+"/"+s.Name)
		}
	}

	return r
}

// listProcedures returns the built-in procedures, and the templates under the kinds that the simulated
// district gives them.
func listProcedures() []procedure.Procedure {
	all := catalog.All()
	for _, name := range library.Templates() {
		// this program reads its own templates
		p, _ := flow.Publish(Encode(library.Template(name)), DistrictCode, TemplateKind(name), 1)
		all = append(all, p.Procedure)
	}
	return all
}

// longRun is the length from which a run must reach every stage.
const longRun = time.Hour

// CheckStages returns an error that names each stage that no seed has entered, if the run was long. A shorter run
// misses stages by chance. Cases of other models, which a model may open on its way, are not held to this.
func (r *Report) CheckStages(length time.Duration) error {
	missed := slices.DeleteFunc(slices.Clone(r.stages), func(key string) bool { return r.Coverage[key] > 0 })
	if length < longRun || len(missed) == 0 {
		return nil
	}
	return fmt.Errorf("%d seeds in %s never reached these stages: %s", r.Seeds, length, strings.Join(missed, " "))
}

// Add takes up the result of a seed.
func (r *Report) Add(result Result) {
	r.Seeds++
	for kind, n := range result.Cases {
		r.Cases[kind] += n
	}

	for key, n := range result.Coverage {
		if r.Coverage[key] == 0 {
			r.firstSeeds[key] = result.Seed
		}
		r.Coverage[key] += n
		r.Reached[key] += min(n, 1)
	}

	for _, v := range result.Violations {
		i := slices.IndexFunc(r.Findings, func(f *Finding) bool { return f.Rule == v.Rule })
		if i < 0 {
			i, r.Findings = len(r.Findings), append(r.Findings, &Finding{Violation: v, After: r.total()})
		}
		r.Findings[i].Count++
	}
}

func (r *Report) total() (n int) {
	for _, cases := range r.Cases {
		n += cases
	}
	return n
}

// String says how many cases were played, what was never reached, and where a model could not go on.
func (r *Report) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%d seeds, %d cases:", r.Seeds, r.total())
	for _, kind := range slices.Sorted(maps.Keys(r.Cases)) {
		fmt.Fprintf(&b, " %s %d;", kind, r.Cases[kind])
	}

	missed := r.Coverage.Missed()
	fmt.Fprintf(&b, "\nreached %d of %d stages, answers and actions", len(r.Coverage)-len(missed), len(r.Coverage))
	if len(missed) > 0 {
		fmt.Fprintf(&b, "; not %s", strings.Join(missed, " "))
	}

	for _, key := range slices.Sorted(maps.Keys(r.Reached)) {
		if strings.HasPrefix(key, modelStopped) {
			fmt.Fprintf(&b, "\n%s: in %d seeds, first in %d", key, r.Reached[key], r.firstSeeds[key])
		}
	}

	return b.String()
}

// Counts says how often, and by how many seeds, the stages, answers and actions that match were reached.
func (r *Report) Counts(keys *regexp.Regexp) string {
	var b strings.Builder
	for _, key := range slices.Sorted(maps.Keys(r.Coverage)) {
		if keys.MatchString(key) {
			fmt.Fprintf(&b, "\n%s: %d times, in %d of %d seeds", key, r.Coverage[key], r.Reached[key], r.Seeds)
		}
	}
	return b.String()
}

// A finding shows its last steps, each cut to a length.
const (
	shownSteps = 12
	maxStepLen = 400
)

// String says what was found, how to repeat it, and the last steps before it.
func (f *Finding) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s (%d times, first after %d cases): %s %s\nrepeat with: make sim MODEL=%s SEED=%d",
		f.Rule, f.Count, f.After, f.Case, f.Message, f.Model, f.Seed)
	for _, step := range f.Steps[max(0, len(f.Steps)-shownSteps):] {
		b.WriteString("\n  " + shorten(step, maxStepLen))
	}
	return b.String()
}
