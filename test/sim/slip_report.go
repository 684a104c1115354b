package sim

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// SlipReport sums up the slips of many seeds, and chooses the next ones. It is safe for concurrent use.
type SlipReport struct {
	mu       sync.Mutex
	seeds    int
	models   []*modelShare
	writable []fieldKey // the top-level fields of the chosen models' procedures
	fields   map[fieldKey]*fieldCount
	failures []*slipGroup
	untested []*slipGroup
	unclean  []Violation // the violations of clean runs
}

// modelShare is how much of a run a model has had.
type modelShare struct {
	Model
	spent time.Duration
	kinds []string // that it drives, and of the cases that its seeds have opened and no other model files
}

type fieldKey struct{ procedure, field string }

type fieldCount struct {
	replays  int
	verdicts map[Verdict]int
	finals   []string // the texts of the refusals, without numbers of cases
}

// slipGroup is the slips that have failed, or stayed untested, in one way in one procedure.
type slipGroup struct {
	key    string
	first  Slip
	count  int
	fields []string
}

// NewSlipReport expects the writable fields of the procedures and templates that the models drive.
func NewSlipReport(models []Model) *SlipReport {
	r := &SlipReport{fields: map[fieldKey]*fieldCount{}}
	for _, m := range models {
		if m.Weight > 0 {
			r.models = append(r.models, &modelShare{
				Model: m,
				kinds: slicex.Map(m.Kinds, func(k procedure.Kind) string { return string(k) }),
			})
		}
	}

	for _, p := range listProcedures() {
		if slices.ContainsFunc(models, func(m Model) bool { return slices.Contains(m.Kinds, p.Kind) }) {
			for _, field := range listWritable(p) {
				r.writable = append(r.writable, fieldKey{string(p.Kind), field})
			}
		}
	}

	return r
}

// listWritable returns the fields that the filing or some stage of a procedure lets somebody type.
func listWritable(p procedure.Procedure) []string {
	var fields []string
	if !p.Child { // its parent fills in the filing
		fields = p.Writable("")
	}
	for _, s := range p.ForClients().Stages {
		fields = append(fields, s.Writes...)
	}
	slices.Sort(fields)
	return slices.DeleteFunc(slices.Compact(fields), func(field string) bool {
		// no slip can stay in a value that is not stored
		isComparedOnly := p.Kind == "party" && field == "second"
		// a table is typed as its columns
		return isComparedOnly || !p.IsTyped(field) || strings.HasPrefix(field, procedure.TablePrefix)
	})
}

func (r *SlipReport) countOf(key fieldKey) *fieldCount {
	if r.fields[key] == nil {
		r.fields[key] = &fieldCount{verdicts: map[Verdict]int{}}
	}
	return r.fields[key]
}

const (
	// urgency is how many times as much time a model gets while it has unreached fields.
	urgency = 20
	// usualSeed is the time that counts for a seed while it is being played.
	usualSeed = 10 * time.Second
	// minSlips is after how many slips a seed gives way to the next, if that may reach fields which this one cannot.
	minSlips = 4
)

// ChooseModel returns the model that has had the least time for its unreached fields, and a function to call with the
// time of its seed.
func (r *SlipReport) ChooseModel() (_ Model, done func(time.Duration)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	unreached := r.Unreached()

	load := func(m *modelShare) time.Duration {
		if slices.ContainsFunc(m.kinds, func(kind string) bool { return len(unreached[kind]) > 0 }) {
			return m.spent / urgency
		}
		return m.spent
	}

	m := slices.MinFunc(r.models, func(a, b *modelShare) int { return cmp.Compare(load(a), load(b)) })
	m.spent += usualSeed
	return m.Model, func(took time.Duration) {
		r.mu.Lock()
		defer r.mu.Unlock()
		m.spent += took - usualSeed
	}
}

// keptSeeds is the divisor of the seeds that are never passed over, so that one rare field does not take
// all of a model's time.
const keptSeeds = 7

// PassesOver reports whether a seed is left out, because it would file a procedure whose fields are all reached, while
// those of another one of its model are not.
func (r *SlipReport) PassesOver(m Model, seed uint64) bool {
	if m.KindOfSlips == nil || seed%keptSeeds == 0 {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	unreached := r.Unreached()
	hasUnreached := func(kind procedure.Kind) bool { return len(unreached[string(kind)]) > 0 }
	return !hasUnreached(m.KindOfSlips(seed)) && slices.ContainsFunc(m.Kinds, hasUnreached)
}

// isExhausted reports whether fields are unreached, and none of the remaining targets of a seed is in one of them.
func (r *SlipReport) isExhausted(targets []Target) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	unreached := r.Unreached()
	return len(unreached) > 0 && !slices.ContainsFunc(targets, func(t Target) bool { return t.isIn(unreached) })
}

// isIn reports whether the target is in one of some top-level fields, by procedure.
func (t Target) isIn(fields map[string][]string) bool {
	return slices.Contains(fields[t.Procedure], t.value.path[0])
}

// Explore plays at most so many slips of a clean run, each in another field that matches, and the least tried fields
// first. It stops when ctx is done, and calls found with the first slip of each kind of failure.
func (r *SlipReport) Explore(
	ctx context.Context, run *CleanRun, most int, fields *regexp.Regexp, found func(Slip),
) error {
	random := rand.New(rand.NewPCG(run.w.Seed, 4))
	targets := slices.DeleteFunc(slices.Clone(run.Targets), func(t Target) bool {
		return !fields.MatchString(t.Procedure + "/" + t.Field)
	})
	random.Shuffle(len(targets), func(i, j int) { targets[i], targets[j] = targets[j], targets[i] })

	model := r.addRun(run)
	for n := 0; n < most && len(targets) > 0 && ctx.Err() == nil; n++ {
		if n >= minSlips && r.isExhausted(targets) {
			break
		}
		t := r.choose(model, targets)
		targets = slices.DeleteFunc(targets, func(o Target) bool {
			return o.Procedure == t.Procedure && o.Field == t.Field
		})
		slips, err := run.Spoil(context.WithoutCancel(ctx), t, random.Uint64N(1000))
		if err != nil {
			return err
		}
		for _, s := range slips {
			if r.Add(s) {
				found(s)
			}
		}
	}

	return nil
}

// addRun counts a clean run, and returns its model.
func (r *SlipReport) addRun(run *CleanRun) *modelShare {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seeds++
	r.unclean = append(r.unclean, run.Violations[:min(1, len(run.Violations))]...)
	model := r.models[slices.IndexFunc(r.models, func(m *modelShare) bool { return m.Name == run.w.Model.Name })]
	for _, t := range run.Targets {
		if !slices.ContainsFunc(r.models, func(m *modelShare) bool {
			return slices.Contains(m.Kinds, procedure.Kind(t.Procedure))
		}) {
			model.kinds = record.AppendOnce(model.kinds, t.Procedure)
		}
	}
	return model
}

// choose returns the next of the targets of a model's seed, and counts its replay. Its own unreached fields come first,
// then those of other models, and then the fields with the fewest replays.
func (r *SlipReport) choose(model *modelShare, targets []Target) Target {
	r.mu.Lock()
	defer r.mu.Unlock()
	count := func(t Target) *fieldCount { return r.countOf(fieldKey{t.Procedure, t.Field}) }
	unreached := r.Unreached()

	rank := func(t Target) int {
		switch {
		case !t.isIn(unreached):
			return count(t).replays
		case !slices.Contains(model.kinds, t.Procedure):
			return -1
		}
		return -2
	}

	t := slices.MinFunc(targets, func(a, b Target) int { return cmp.Compare(rank(a), rank(b)) })
	count(t).replays++
	return t
}

var caseNumber = regexp.MustCompile(`[A-Z][A-Z-]+-20\d\d-\d+`)

// Add counts a slip, and reports whether it is the first to fail in its way.
func (r *SlipReport) Add(s Slip) (isNew bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	count := r.countOf(fieldKey{s.Procedure, s.Field})
	count.verdicts[s.Verdict]++
	switch s.Verdict {
	case Final:
		count.finals = record.AppendOnce(count.finals, caseNumber.ReplaceAllString(s.Why, "…"))
	case Failed:
		return addToGroup(&r.failures, s.Procedure+" "+s.Violation.Rule, s)
	case Untested:
		addToGroup(&r.untested, s.Procedure+" "+string([]rune(s.Why)[:min(70, len([]rune(s.Why)))]), s)
	}
	return false
}

func addToGroup(groups *[]*slipGroup, key string, s Slip) (isNew bool) {
	i := slices.IndexFunc(*groups, func(g *slipGroup) bool { return g.key == key })
	if isNew = i < 0; isNew {
		i, *groups = len(*groups), append(*groups, &slipGroup{key: key, first: s})
	}
	g := (*groups)[i]
	g.count++
	if !slices.Contains(g.fields, s.Field) {
		g.fields = append(g.fields, s.Field)
	}
	return isNew
}

// Count returns how many slips have ended with a verdict.
func (r *SlipReport) Count(v Verdict) (n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, count := range r.fields {
		n += count.verdicts[v]
	}
	return n
}

// Failures returns a reproduction of each kind of failure, and of each clean run that has broken an invariant itself.
func (r *SlipReport) Failures() []string {
	all := slicex.Map(r.failures, (*slipGroup).String)
	slices.Sort(all)
	for _, v := range r.unclean {
		all = append(all, fmt.Sprintf("the clean run breaks %s: %s\n  repeat with: make slips MODEL=%s SEED=%d",
			v.Rule, shorten(v.Message, maxStepLen), v.Model, v.Seed))
	}
	return all
}

// Unreached returns the writable fields in which no slip was caught, corrected or final, by procedure.
func (r *SlipReport) Unreached() map[string][]string {
	reached := map[fieldKey]bool{}
	for key, count := range r.fields {
		top, _, _ := strings.Cut(key.field, ".")
		if count.verdicts[Caught]+count.verdicts[Corrected]+count.verdicts[Final] > 0 {
			reached[fieldKey{key.procedure, top}] = true
		}
	}
	unreached := map[string][]string{}
	for _, key := range r.writable {
		if !reached[key] {
			unreached[key.procedure] = append(unreached[key.procedure], key.field)
		}
	}
	return unreached
}

// Summary returns the totals in one line.
func (r *SlipReport) Summary() string {
	return fmt.Sprintf("%d caught, %d corrected, %d final, %d failed, %d untested",
		r.Count(Caught), r.Count(Corrected), r.Count(Final), r.Count(Failed), r.Count(Untested))
}

// String lists the verdicts of each field, what stayed untested, the fields that were never reached, and the
// final ones by refusal.
func (r *SlipReport) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "\n%-60s caught corrected final failed untested", "field")
	finals := map[string][]string{}
	byName := func(a, b fieldKey) int {
		return cmp.Or(cmp.Compare(a.procedure, b.procedure), cmp.Compare(a.field, b.field))
	}
	for _, key := range slices.SortedFunc(maps.Keys(r.fields), byName) {
		count := r.fields[key]
		if v := count.verdicts; len(v) > 0 {
			fmt.Fprintf(&b, "\n%-60s %6d %9d %5d %6d %8d",
				key.procedure+"/"+key.field, v[Caught], v[Corrected], v[Final], v[Failed], v[Untested])
		}
		for _, text := range count.finals {
			finals[text] = append(finals[text], key.procedure+"/"+key.field)
		}
	}

	for _, g := range r.untested {
		fmt.Fprintf(&b, "\n%s", g)
	}
	unreached := r.Unreached()
	for _, name := range slices.Sorted(maps.Keys(unreached)) {
		fmt.Fprintf(&b, "\nnever reached in %s: %s", name, strings.Join(unreached[name], " "))
	}

	byFields := func(a, b string) int { return cmp.Or(slices.Compare(finals[a], finals[b]), cmp.Compare(a, b)) }
	for _, text := range slices.SortedFunc(maps.Keys(finals), byFields) {
		fmt.Fprintf(&b, "\nfinal: %s\n  %s", strings.Join(finals[text], " "), text)
	}
	fmt.Fprintf(&b, "\n%d seeds: %s", r.seeds, r.Summary())
	return b.String()
}

func (g *slipGroup) String() string {
	return fmt.Sprintf("%s\n  %d times, in %s", g.first, g.count, strings.Join(g.fields, " "))
}

// String says what has happened, and how to repeat it.
func (s Slip) String() string {
	return fmt.Sprintf("%s %s %s\n  %s\n  %s\n  repeat with: make slips MODEL=%s SEED=%d SLIP=%s",
		s.Procedure, s.Verdict, s.Violation.Rule, s.Story,
		shorten(cmp.Or(s.Why, s.Violation.Case+" "+s.Violation.Message), 2*maxStepLen), s.Model, s.Seed, s.ID)
}
