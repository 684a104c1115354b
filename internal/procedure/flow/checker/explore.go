package checker

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// The checker is a model checker. It uses Walk.Next to explore every state that a case can reach in each list of steps
// (lines). Parallel branches (lanes) neither change deadline clocks nor read each other's answers and fields, so it
// explores them one after the other and avoids a state explosion.

// maxStates bounds the states explored, so that a check takes at most a second or two.
const maxStates = 40_000

// maxFilled bounds the number of filled-in forms explored, because a correction can turn any form into any other.
const maxFilled = 120_000

// clockState is the state of a clock; the zero value means not started.
type clockState byte

const (
	clockRunning clockState = iota + 1
	clockPaused
	clockStopped
)

// state holds everything that determines how a list continues.
type state struct {
	flow.Walk
	form       flow.Values
	clocks     map[string]clockState // never changed in place
	end        string                // the line that has closed the case
	timePassed bool                  // a user has acted or time has passed since the list began
	verdict    verdict
}

// values returns the form's values, overlaid with what the walk has learnt so far, such as the answers of stages.
func (s state) values() flow.Values { return s.form.With(s.Known...) }

// trail is a path from one state to another, through one line or a whole list.
type trail struct {
	state
	steps     []flow.Step
	marks     []string      // the lines and answers that it passes
	asked     []stageClocks // the clocks' states at each stage; only in a definition with clocks
	takesTime bool
	raced     bool

	unusual int // how far it is from the usual path: see selectCoveringTrails
}

// markSet is a set of coverage marks.
type markSet map[string]bool

func (s markSet) add(marks []string) {
	for _, mark := range marks {
		s[mark] = true
	}
}

func (s markSet) lacksAny(marks []string) bool {
	return slices.ContainsFunc(marks, func(mark string) bool { return !s[mark] })
}

// followedBy returns the concatenation of two trails, which ends in next's state.
func (t trail) followedBy(next trail) trail {
	return trail{
		state:     next.state,
		steps:     slices.Concat(t.steps, next.steps),
		marks:     slices.Concat(t.marks, next.marks),
		asked:     slices.Concat(t.asked, next.asked),
		takesTime: t.takesTime || next.takesTime,
		raced:     t.raced || next.raced,
	}
}

// joinTrails returns the concatenation of one or more trails. Unlike repeated calls of followedBy, it copies each step
// once.
func joinTrails(parts []*trail) trail {
	steps, marks := 0, 0
	for _, part := range parts {
		steps += len(part.steps)
		marks += len(part.marks)
	}

	whole := trail{
		state: parts[len(parts)-1].state,
		steps: make([]flow.Step, 0, steps),
		marks: make([]string, 0, marks),
	}
	for _, part := range parts {
		whole.steps = append(whole.steps, part.steps...)
		whole.marks = append(whole.marks, part.marks...)
		whole.asked = append(whole.asked, part.asked...)
		whole.takesTime = whole.takesTime || part.takesTime
		whole.raced = whole.raced || part.raced
	}
	return whole
}

// toWay converts a trail from the filing to an end into a Way.
func (t trail) toWay() flow.Way {
	return flow.Way{Form: t.steps[0].Form, Steps: t.steps[1:], End: t.end, Raced: t.raced}
}

// explorer searches the states of a definition for flaws and for the paths that cover it.
type explorer struct {
	*checker
	compiled    procedure.Procedure     // fixed once the search has begun, since caches derive from it
	judges      bool                    // it follows the verdict of each path
	amounts     []string                // the fields that it may pay, if it follows effects
	tiers       map[string][]flow.Tier  // keyed by paying stage, if it follows effects
	says        map[string]flow.Meaning // what each line announces, if it follows effects
	conditions  []flow.Test
	tested      []string                     // names whose value matters
	needed      []string                     // names of which only the presence of a value matters
	summands    []string                     // tested names for which an empty value equals 0
	keyBuffer   cacheKey                     // reused by encodeState
	visit       func(flow.Line, flow.Values) // if set, sees every line that is carried out; it must not keep the values
	states      int
	reached     markSet          // the coverage marks (lines, answers, bands) that some trail has passed
	lost        map[clockAt]bool // how a clock that ran at a stage stands when the case comes back there
	groups      []*group
	examples    map[string]string        // the cached results of describeExample, by line
	formCache   map[string][]flow.Values // the forms after a stage, by the values that it keeps
	listCache   map[listEntry][]trail
	stages      map[string]*procedure.Stage // the cached results of compiledStage
	independent map[string]bool             // the stages that the filer cannot answer
	denials     map[string]bool             // the cached results of soundsLikeDenial
	rewinds     []trail                     // see noteRewinds
	rewound     map[string]bool             // the keys of their states
	filled      int                         // how many forms stages have filled in: see maxFilled
	steps       int                         // how many steps the solver has used: see solver.MaxSteps
}

// newExplorer returns an explorer for c's definition, with its conditions, the names whose values affect a path, and
// the solver's groups.
func newExplorer(c *checker) *explorer {
	e := &explorer{
		checker:     c,
		compiled:    c.d.Procedure(),
		judges:      c.d.DeclaresMeanings(),
		reached:     markSet{},
		lost:        map[clockAt]bool{},
		examples:    map[string]string{},
		formCache:   map[string][]flow.Values{},
		listCache:   map[listEntry][]trail{},
		stages:      map[string]*procedure.Stage{},
		independent: map[string]bool{},
		denials:     map[string]bool{},
		rewound:     map[string]bool{},
	}

	for _, l := range c.d.Lines() {
		e.needed = append(e.needed, requiredNames(c.d, *l)...)
		e.conditions = append(e.conditions, flow.FlattenTests(c.d.TestsOf(*l))...)
	}
	for _, f := range c.d.Form {
		e.conditions = slices.Concat(e.conditions, f.When, flow.FlattenTests(f.BandTests()))
	}

	if c.source != nil {
		e.amounts = slices.DeleteFunc(c.d.PaidAmounts(), func(name string) bool { return c.d.Field(name) == nil })
		e.says = announcements(c.d)
		e.tiers = tiersByPayment(c.d)
	}

	e.tested, e.groups = flow.NamesIn(e.conditions...), groupFields(c.d, e.conditions)
	e.trackComputed()
	e.needed = append(e.needed, flow.ExecutingFlag)
	for _, l := range c.d.Lines() { // what a document can quote depends on the answer
		e.tested = append(e.tested, c.d.QuotedStages(*l)...)
	}

	for _, f := range slices.Backward(c.d.Form) { // a bound decides what the tests of a field can find
		if f.Within != "" && slices.Contains(e.tested, f.Name) {
			e.tested = append(e.tested, f.Within)
		}
		if (f.Ahead != nil || f.Happened != "") && slices.Contains(e.tested, f.Name) {
			e.tested = append(e.tested, flow.FiledOn)
		}
	}

	// stateKey looks up each of these names.
	e.tested, e.needed = slicex.AppendMissing(nil, e.tested...), slicex.AppendMissing(nil, e.needed...)
	return e
}

// isRelevant reports whether the value of the named field or stage, or its mere presence, can affect a path.
func (e *explorer) isRelevant(name string) bool {
	return slices.Contains(e.tested, name) || slices.Contains(e.needed, name)
}

// exploreAllFilings explores the definition for each sample form, adds the flaws found, and returns trails that
// start at a filing.
func (e *explorer) exploreAllFilings() (all []trail) {
	var filings []trail
	filed := effects{
		raised: slices.DeleteFunc(slices.Clone(e.amounts), func(name string) bool { return !e.d.IsFiledField(name) }),
	}
	for _, form := range e.sampleForms(nil, "") {
		filings = append(filings, trail{
			state: state{form: form, verdict: verdict{effects: filed}},
			steps: []flow.Step{{Form: form}},
			marks: e.markBands(form, ""),
		})
	}

	if len(filings) == 0 {
		e.at = flow.Flaw{}
		e.addFlaw("form.impossible", "发起表单始终无法通过校验，请检查计算字段的上下限和分档")
	}

	all = e.exploreEarlyChanges(filings)
	if e.d.IsCorrectable() || isRevisable(e.d) { // each filing leads to the states of all others
		all = append(all, e.exploreFrom(e.d.Order, filings, true)...)
		e.exploreFrom(e.d.Order, e.rewinds, true) // only for its flaws: no sample form takes these paths
		return all
	}

	for _, filing := range filings {
		all = append(all, e.exploreFrom(e.d.Order, []trail{filing}, true)...)
	}
	return all
}

// explore follows every path through a structurally valid definition. It returns the flaws found, or else a
// few paths that cover all lines and answers. A definition with more than maxStates states gets only the
// flaw that it is too large.
func (c *checker) explore() Proof {
	e := newExplorer(c)
	few := e.selectCoveringTrails(e.exploreAllFilings())
	ways := slicex.Map(few, trail.toWay)
	for _, clock := range c.d.Clocks {
		t := slicex.Locate(few, func(t trail) bool { return t.clocks[clock.Name] != 0 })
		if t != nil && (clock.Late != nil || clock.Lapses != "") {
			late := t.toWay()
			late.Overdue, late.Raced = clock.Name, true
			ways = slices.Insert(ways, 1, late)
		}
	}

	if e.states > maxStates {
		return Proof{
			Flaws:  []flow.Flaw{{Code: "size", Message: "条件和分支的组合过多，无法完成检查。请减少条件或拆分为两个事项"}},
			States: e.states,
		}
	}

	met := c.flaws // found during the search; most follow from the lost clocks, so they come after those
	c.flaws = nil
	e.reportLostClocks()
	c.flaws = append(c.flaws, met...)
	e.reportUnreachable(c.d.Order)
	e.reportUnreachableBands()
	if len(c.flaws) > 0 {
		ways = nil
	}

	return Proof{Flaws: c.flaws, Ways: ways, States: e.states}
}

// node is a state of a list, with the shortest ways to it and from it to an end.
type node struct {
	*state
	edges     []edge
	from      *node  // the node from which the search first reached this one
	by        *trail // the trail by which it did
	onward    *edge  // the first edge of the shortest path to an end
	ends      bool   // an end can be reached from this node
	cycleMark byte   // the progress of checkIdleLoops
}

type edge struct {
	*trail
	to *node
}

// exploreList returns trails through a list that reach every end state and together cover every
// reachable line and answer.
func (e *explorer) exploreList(list []flow.Line, begin state) []trail {
	begin.Walk, begin.timePassed = flow.Walk{Known: begin.Known}, false
	values := phrase.Join(
		slices.Concat(begin.form, begin.Known),
		func(v flow.Value) string { return v.Name + "=" + v.Is },
	)
	key := listEntry{first: &list[0], state: e.stateKey(begin), values: values}
	return cached(e.listCache, key, func() []trail { return e.exploreFrom(list, []trail{{state: begin}}, false) })
}

// listEntry identifies a nested list and the state in which it begins. The periods of a repetition begin in
// few different ones.
type listEntry struct {
	first         *flow.Line
	state, values string
}

// exploreFrom searches the states of a list breadth first from several beginnings, adds the flaws that it finds, and
// returns trails as exploreList does. top says that list is the whole order, which must reach an `end` line. It returns
// nil once the budget of states is used up.
func (e *explorer) exploreFrom(list []flow.Line, beginnings []trail, top bool) []trail {
	var nodes []*node
	known := map[string]*node{}
	for _, t := range beginnings {
		nodes = append(nodes, &node{state: &t.state, by: &t})
		known[e.stateKey(t.state)] = nodes[len(nodes)-1]
	}

	var values flow.Values // the values of the current node; the next node reuses the array
	for i := 0; i < len(nodes) && e.states <= maxStates; i++ {
		n := nodes[i]
		e.states++
		if n.end != "" || n.IsOver(list) {
			n.ends = true
			if top && n.end == "" {
				e.locateAtLine(list[n.from.At])
				e.addFlaw("order.open_end", "本步骤之后缺少后续步骤或办结步骤")
			}
			continue
		}

		values = n.form.AppendWith(values[:0], n.Known)
		trails := e.exploreLine(list, *n.state, values)
		n.edges = make([]edge, len(trails))
		for i, t := range trails {
			t.timePassed = !top && (n.timePassed || t.takesTime)
			key := e.encodeState(&t.state)
			to := known[string(key)]
			if to == nil {
				to = &node{state: &t.state, from: n, by: t}
				known[string(key)], nodes = to, append(nodes, to)
			}

			n.edges[i] = edge{t, to}
			e.reached.add(t.marks)
		}
	}

	if e.states > maxStates {
		return nil
	}
	for _, n := range nodes {
		e.checkIdleLoops(list, n)
	}

	e.checkDeadEnds(list, nodes)
	e.findLostClocks(nodes)
	return collectTrails(nodes)
}

// checkDeadEnds adds a flaw if a cycle reaches no end. It also sets ends and onward in each node from which an
// end can be reached.
func (e *explorer) checkDeadEnds(list []flow.Line, nodes []*node) {
	before := map[*node][]*node{}
	var queue []*node
	for _, n := range nodes {
		for _, edge := range n.edges {
			before[edge.to] = append(before[edge.to], n)
		}
		if n.ends {
			queue = append(queue, n)
		}
	}

	for ; len(queue) > 0; queue = queue[1:] {
		for _, n := range before[queue[0]] {
			if !n.ends {
				n.ends, n.onward = true, slicex.Locate(n.edges, func(e edge) bool { return e.to == queue[0] })
				queue = append(queue, n)
			}
		}
	}

	// Report the last node found, which lies in the trap: not the lines that lead there, nor one whose nested
	// list has the flaw.
	for _, n := range slices.Backward(nodes) {
		if !n.ends {
			if len(n.edges) > 0 &&
				!slices.ContainsFunc(nodes, func(o *node) bool { return !o.ends && len(o.edges) == 0 }) {
				e.locateAtLine(list[n.At])
				e.addFlaw("order.dead_end", "到达本步骤后，任何答复均无法使办件办结%s", e.describeExample(n.form))
			}
			return
		}
	}
}

// checkIdleLoops adds a flaw for each cycle reachable from n in which no user acts and no time passes.
func (e *explorer) checkIdleLoops(list []flow.Line, n *node) {
	const open, done = 1, 2
	if n.cycleMark == open {
		e.locateAtLine(list[n.At])
		e.addFlaw("order.spin", "此处形成死循环：循环中既无人工办理，也无等待步骤")
	}

	if n.cycleMark != 0 {
		return
	}

	n.cycleMark = open
	for _, edge := range n.edges {
		if !edge.takesTime {
			e.checkIdleLoops(list, edge.to)
		}
	}

	n.cycleMark = done
}

// collectTrails returns the shortest trail to every end state, and further trails until every reachable line and
// answer is covered.
func collectTrails(nodes []*node) (all []trail) {
	to := func(n *node) trail {
		var parts []*trail
		for ; n != nil; n = n.from {
			parts = append(parts, n.by)
		}
		slices.Reverse(parts)
		return joinTrails(parts)
	}

	passed := markSet{}
	add := func(t trail, n *node) {
		for ; n.onward != nil; n = n.onward.to {
			t = t.followedBy(*n.onward.trail)
		}
		all = append(all, t)
		passed.add(t.marks)
	}

	for _, n := range nodes {
		if n.ends && n.onward == nil {
			add(to(n), n)
		}
	}

	combined := hasManyMarks(nodes)
	for _, n := range nodes {
		for _, edge := range n.edges {
			if edge.to.ends && passed.lacksAny(edge.marks) {
				t, at := to(n).followedBy(*edge.trail), edge.to
				if combined {
					t, at = extendTrail(t, at, passed)
				}
				add(t, at)
			}
		}
	}

	return all
}

// selectCoveringTrails picks short trails that together cover every line and answer. The first trail is the
// usual path: it completes the case and departs least often from each stage's first answer. The function sorts
// the slice all in place.
func (e *explorer) selectCoveringTrails(all []trail) (few []trail) {
	unusual := func(t trail) (n int) {
		if t.end == "" || e.d.Line(t.end).End.State != procedure.Completed {
			n = flow.MaxLines
		}
		for _, mark := range t.marks {
			n += strings.Count(mark, "!")
		}
		return n
	}

	for i := range all {
		all[i].unusual = unusual(all[i])
	}
	slices.SortStableFunc(all, func(a, b trail) int { return cmp.Or(a.unusual-b.unusual, len(a.steps)-len(b.steps)) })

	passed := markSet{}
	for _, t := range all {
		if passed.lacksAny(t.marks) {
			few = append(few, t)
		}
		passed.add(t.marks)
	}

	return few
}

// reportUnreachable reports the first of every run of unreachable lines, and answers that are never offered.
func (e *explorer) reportUnreachable(list []flow.Line) {
	for i, l := range list {
		e.locateAtLine(l)
		switch {
		case belongsToSupplement(l):
		case !e.reached[l.Name] && l.IsAnytime():
			e.addFlaw("order.unreachable", "本环节须在转入执行后发起。请在批准之后添加「转入执行」步骤")
		case !e.reached[l.Name] && (i == 0 || e.reached[list[i-1].Name]):
			e.addFlaw("order.unreachable", "没有哪条路会走到这一步")
		case !e.reached[l.Name]:
		case l.Ask != nil:
			for n, a := range l.Ask.Answers {
				if !e.reached[answerMark(l, n, string(a.Answer))] {
					e.addFlaw("order.unreachable", "答复「%s」的条件始终无法满足", a.Label)
				}
			}
		default:
			for _, inner := range l.Lists() {
				e.reportUnreachable(inner)
			}
		}
	}
}
