package definitions

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/test/sim"
)

// The invariants of definitions. They read the format as docs/definitions.md describes it, and use nothing
// of the interpreter.

// holds evaluates conditions on a form and on the last answers of stages.
func holds(d *flow.Definition, tests []flow.Test, form sim.Object, answers map[string]string) bool {
	for _, t := range tests {
		n, numeric := form[t.Of].(float64)
		met := false
		switch f := d.Field(t.Of); {
		case f == nil && len(t.Is) > 0:
			met = slices.Contains(t.Is, answers[t.Of])
		case t.AtLeast != nil:
			met = numeric && int64(n) >= *t.AtLeast
		case t.MoreThan != nil:
			met = numeric && int64(n) > *t.MoreThan
		case t.Before != nil:
			met = gapHasPassed(form[t.Of], form[cmp.Or(t.Before.Of, dayOfFiling)], *t.Before)
		case t.After != nil:
			met = gapHasPassed(form[cmp.Or(t.After.Of, dayOfFiling)], form[t.Of], *t.After)
		case t.Share != nil:
			whole, known := form[t.Share.Of].(float64)
			surplus := int64(n)*t.Share.Den - int64(whole)*t.Share.Num
			met = numeric && known && whole > 0 && (surplus > 0 || (surplus == 0 && !t.Share.Strict))
		case f.Type == procedure.FieldYes:
			met = form[t.Of] == true
		default:
			met = slices.ContainsFunc(f.Choices, func(c flow.Choice) bool {
				several, _ := form[t.Of].([]any)
				return (c.Title == form[t.Of] || slices.Contains(several, any(c.Title))) &&
					(slices.Contains(t.Is, c.Title) || slices.Contains(t.Is, c.Group))
			})
		}

		if met == t.Not &&
			!slices.ContainsFunc(t.Or, func(o flow.Test) bool { return holds(d, []flow.Test{o}, form, answers) }) {
			return false
		}
	}
	return true
}

// dayOfFiling is the key under which holds finds that day in a form.
const dayOfFiling = "day of filing"

// gapHasPassed counts the full days or months between two dates. A month is also full on the last day of a shorter one.
func gapHasPassed(earlier, later any, gap flow.Gap) bool {
	from, err := time.Parse(time.DateOnly, fmt.Sprint(earlier))
	to, other := time.Parse(time.DateOnly, fmt.Sprint(later))
	months := 12*(to.Year()-from.Year()) + int(to.Month()-from.Month())
	if to.Day() < from.Day() && to.AddDate(0, 0, 1).Day() != 1 {
		months--
	}
	full := map[calendar.Unit]int{
		calendar.Day:   int(to.Sub(from).Hours() / 24),
		calendar.Month: months,
		calendar.Year:  months / 12,
	}
	return err == nil && other == nil && full[gap.Unit] >= gap.N
}

// withAlternatives lists tests, and those that may hold instead of them.
func withAlternatives(tests []flow.Test) (all []flow.Test) {
	for _, t := range tests {
		all = append(append(all, t), t.Or...)
	}
	return all
}

// maxGenerations is how many cases may lie above one.
const maxGenerations = 3

func (d *definitionCase) check() {
	d.followMigration()
	kinds := []procedure.Kind{d.Case.Case.Kind}
	for above := d.W.Case(d.Case.Case.Parent); above != nil; above = d.W.Case(above.Case.Parent) {
		if slices.Contains(kinds, above.Case.Kind) || len(kinds) > maxGenerations {
			d.W.Fatalf("definition.family", d.Number, "it was opened through %v by %s", kinds, above.Number)
		}
		kinds = append(kinds, above.Case.Kind)
	}

	if form := d.Form(); len(d.def.Discreet) > 0 && holds(d.def, d.def.Discreet, form, nil) {
		for _, e := range sim.EventsOf[procedure.Answered](d.Case, procedure.TaskAnswered) {
			if e.Seq > d.lastRevision() && e.Actor.Role != procedure.Resident && e.Actor.Unit == form[d.def.Concerned] {
				d.Failf("definition.accused", "%s answers %s of a complaint about his own community",
					e.Actor.Title(), e.Value.Title)
			}
		}
	}

	d.checkJoined()
	d.checkObjections()
	d.checkLanes()
	d.checkSystems()
	d.checkHotline()
	d.checkComputed()
	d.checkChanges()
	state := d.Case.Case.State
	if (state != procedure.Completed && state != procedure.Rejected) || d.Case.Case.JoinedTo != "" {
		return
	}

	a := d.audit()
	for _, line := range slices.Sorted(maps.Keys(a.failed)) {
		d.Failf("definition.child", "it has ended as %s although the linked case of %s came to no decision",
			state, line)
	}

	if state == procedure.Completed {
		if fault := a.walk([]position{{list: d.def.Order}}, progress{}); fault != nil {
			d.Failf(fault.rule, "%s", fault.text)
		}
	}
}

// exit is how a stage, or a linked case, has ended.
type exit struct {
	seq                  int64
	line, answer, target string
}

// audit is the record of a closed case, as far as its order depends on it.
type audit struct {
	*definitionCase
	exits   []exit
	forms   map[int64]sim.Object // by the event that brought each; 0: as filed
	changed map[string]int64     // when each field was last changed
	posted  map[string]int64     // when each line last published its notice
	failed  map[string]bool      // lines whose linked case failed, and which nobody took up again
	figures map[int64]sim.Object // the figures of votes, by the event that ended each
	steps   int
}

func (d *definitionCase) audit() *audit {
	currentAudit := &audit{
		definitionCase: d,
		forms:          map[int64]sim.Object{0: d.Form()},
		changed:        map[string]int64{},
		posted:         map[string]int64{},
		failed:         map[string]bool{},
		figures:        map[int64]sim.Object{},
	}

	if versions := d.Filing.Versions; len(versions) > 0 {
		var filed sim.Object
		d.Decode(versions[0].Form, &filed)
		currentAudit.forms[0] = filed
	}

	form, returned := currentAudit.forms[0], map[string]string{}
	for _, e := range d.Events {
		var p struct {
			Stage, Answer, Key, What string
			ReturnTo                 string `json:"return_to"`
			Amends                   *struct{}
			Outcome                  procedure.Outcome
		}
		switch e.Type {
		case procedure.TaskAnswered:
			d.Decode(e.Data, &p)
			if p.ReturnTo != "" {
				returned[p.Stage] = p.ReturnTo
			}
			if p.Amends == nil {
				continue
			}
			var next sim.Object
			d.Decode(e.Fields, &next)
			isUpdate := d.def.Stage(p.Stage) != nil && len(d.def.Stage(p.Stage).Updates) > 0
			for _, f := range d.def.Form {
				was, is := form[f.Name], next[f.Name]
				if !isUpdate && !reflect.DeepEqual(was, is) &&
					(f.Type != procedure.FieldYes || was == true || is == true) {
					currentAudit.changed[f.Name] = e.Seq
				}
			}
			form, currentAudit.forms[e.Seq] = next, next
		case procedure.CaseMigrated:
			if len(e.Fields) > 0 { // like an update, a new standard repeats no line
				var next sim.Object
				d.Decode(e.Fields, &next)
				form, currentAudit.forms[e.Seq] = next, next
			}
		case procedure.StageLeft:
			d.Decode(e.Data, &p)
			if p.Answer != "" {
				currentAudit.exits = append(currentAudit.exits, exit{e.Seq, p.Stage, p.Answer, returned[p.Stage]})
			}
		case procedure.NoticePosted:
			d.Decode(e.Data, &p)
			currentAudit.posted[p.What] = e.Seq
		case procedure.ChildRefused, procedure.ChildEnded:
			d.Decode(e.Data, &p)
			line, _, _ := strings.Cut(p.Key, "-")
			delete(currentAudit.failed, line)
			currentAudit.figures[e.Seq] = figuresOf(line, p.Outcome.Vote)
			switch p.Outcome.State {
			case procedure.Completed:
				currentAudit.exits = append(currentAudit.exits, exit{seq: e.Seq, line: line, answer: "completed"})
			case procedure.Rejected, procedure.Refused:
				currentAudit.exits = append(currentAudit.exits, exit{seq: e.Seq, line: line, answer: "rejected"})
			default:
				currentAudit.failed[line] = true
			}
		}
	}

	return currentAudit
}

// last is the last exit of a line; the zero value: it has none.
func (a *audit) last(line string) (last exit) {
	for _, e := range a.exits {
		if e.line == line {
			last = e
		}
	}
	return last
}

// holdsAt evaluates conditions on the final application, with what the stages had said and filled in by some event.
func (a *audit) holdsAt(tests []flow.Test, seq int64) bool {
	answers := map[string]string{}
	form := sim.Object{dayOfFiling: calendar.DateOf(a.Case.Case.StartedAt).String()}
	final := a.Form()

	answers[flow.CaseFiler] = a.testedPostOfFiler()
	for _, e := range a.exits {
		if e.seq <= seq {
			answers[e.line] = e.answer
			maps.Copy(form, a.figures[e.seq])
		}
	}

	then := a.forms[slices.Max(
		slices.DeleteFunc(slices.Collect(maps.Keys(a.forms)), func(at int64) bool { return at > seq }),
	)]
	for _, f := range a.def.Form {
		form[f.Name] = valueOrTotal(then, f)
		if f.At == "" && !revisable(a.def, f.Name) && !isUpdated(a.def, f) {
			form[f.Name] = final[f.Name]
		}
	}

	return holds(a.def, tests, form, answers)
}

// testedPostOfFiler returns the filer's post that conditions see: a second one that some condition names, or else
// that of the filing.
func (a *audit) testedPostOfFiler() string {
	var facts flow.Facts
	a.Decode(sim.EventsOf[procedure.Started](a.Case, procedure.CaseStarted)[0].Value.Filing.Facts, &facts)
	for _, v := range facts.Values {
		if v.Name == flow.CaseFiler && v.Group != "" {
			return v.Group
		}
	}
	return string(a.Case.Case.InitiatorRole)
}

// position is a line of a list. lanes are the lists beside it that have still to be gone through.
type position struct {
	list  []flow.Line
	at    int
	lanes []flow.Lane
}

// progress is what a walk carries along.
type progress struct {
	seq     int64  // the event of the latest exit so far
	silent  string // an approval that was not given, and that nobody has given in its place
	consent string // the stage to which that approval would have led
}

type fault struct{ rule, text string }

// maxAuditSteps ends a walk that goes in a circle.
const maxAuditSteps = 5000

// walk follows the order from a position, leaving each stage by its last answer. That is the way the case went, without
// its loops, so it must come to a completion, and every stage on it must have been answered.
func (a *audit) walk(stack []position, progress progress) *fault {
	stack = slices.Clone(stack)
	top := &stack[len(stack)-1]
	a.steps++
	if a.steps > maxAuditSteps || (len(stack) == 1 && top.at >= len(top.list)) {
		return &fault{"definition.way", "the last answers lead to no end"}
	}

	if top.at >= len(top.list) {
		if len(top.lanes) > 0 {
			*top = position{list: top.lanes[0].Do, lanes: top.lanes[1:]}
			return a.walk(stack, progress)
		}
		return a.walk(jump(stack[:len(stack)-1], ""), progress)
	}

	l := top.list[top.at]
	switch {
	case !a.holdsAt(l.When, progress.seq):
	case l.Ask != nil, l.Open != nil:
		return a.leave(stack, l, progress)
	case l.End != nil && l.End.State != procedure.Completed:
		return &fault{"definition.way", fmt.Sprintf("it is completed, and its final data lead to «%s»", l.End.Text)}
	case l.End != nil && progress.silent != "":
		return &fault{"definition.silence", fmt.Sprintf("it is completed on the silence of %s", progress.silent)}
	case l.End != nil, l.Phase != "" && a.wasChanged():
		return nil
	case len(l.Side) > 0: // any lane may have been the one that left, and ended the others
		var first *fault
		for i := range l.Side {
			lanes := slices.Concat(l.Side[i:], l.Side[:i])
			f := a.walk(append(stack, position{list: lanes[0].Do, lanes: lanes[1:]}), progress)
			if f == nil {
				return nil
			}
			if first == nil {
				first = f
			}
		}
		return first
	case l.Each != nil:
		return a.repeated(stack, l, l.Each.Do, progress)
	case l.Every != nil:
		return a.repeated(stack, l, l.Every.Do, progress)
	case l.Show != nil:
		for _, f := range a.def.Form {
			if f.At == "" && strings.Contains(l.Show.Title+l.Show.Text, "{"+f.Name+"}") &&
				a.changed[f.Name] > a.posted[l.Name] {
				return &fault{
					"definition.notice",
					fmt.Sprintf("%s was corrected after the last notice of %s", f.Name, l.Name),
				}
			}
		}
		if l.Show.Objections != "" {
			return a.walk(a.afterDisplay(stack, l), progress)
		}
	case l.Go != "":
		return a.walk(jump(stack, l.Go), progress)
	}

	return a.walk(jump(stack, ""), progress)
}

// jump goes to a named line of the innermost list that has it, or to the next line.
func jump(stack []position, name string) []position {
	stack = slices.Clone(stack)
	for ; name != "" && name != flow.Onward; stack = stack[:len(stack)-1] {
		top := &stack[len(stack)-1]
		if top.at = slices.IndexFunc(top.list, func(l flow.Line) bool { return l.Name == name }); top.at >= 0 {
			return stack
		}
	}
	stack[len(stack)-1].at++
	return stack
}

// leave goes on by the last answer of a stage or a linked case.
func (a *audit) leave(stack []position, line flow.Line, progress progress) *fault {
	e := a.last(line.Name)
	// A stage that can answer «back» serves several others: its last answer may have been to another of them.
	if line.Ask != nil &&
		slices.ContainsFunc(line.Ask.Answers, func(o flow.Answer) bool { return o.Then == flow.Back }) {
		next := slices.IndexFunc(a.exits, func(o exit) bool { return o.line == line.Name && o.seq > progress.seq })
		if next >= 0 {
			e = a.exits[next]
		}
	}

	if e.answer == "" {
		return &fault{
			"definition.skipped",
			fmt.Sprintf("its final data require %s, which was never answered", line.Name),
		}
	}

	for _, t := range withAlternatives(line.When) {
		if f := a.def.Field(t.Of); f != nil && f.At == "" && a.changed[t.Of] > e.seq {
			return &fault{
				"definition.stale",
				fmt.Sprintf("%s was corrected after %s, which depends on it", t.Of, line.Name),
			}
		}
	}

	progress.seq = max(progress.seq, e.seq)
	if line.Ask == nil {
		return a.walk(jump(stack, ""), progress)
	}

	if progress.silent != "" && progress.consent == line.Name {
		return &fault{
			"definition.silence",
			fmt.Sprintf("the silence of %s led to %s, as its consent would", progress.silent, line.Name),
		}
	}

	agree := line.Ask.Answer(procedure.Agree)
	answer := line.Ask.Answer(procedure.Answer(e.answer))
	to := e.target
	switch {
	case e.answer == string(procedure.Silent):
		to = line.Ask.Silence
		if agree != nil && line.Ask.Sign != procedure.Collect && !line.Ask.Coauthor &&
			to != line.Ask.Answers[len(line.Ask.Answers)-1].Then {
			progress.silent, progress.consent = line.Name, a.nextStage(jump(stack, agree.Then), progress.seq)
		}
		return a.walk(jump(stack, to), progress)
	case e.answer == string(procedure.Return):
	case answer == nil: // the answer of an added signer
		to = line.Ask.Answers[0].Then
	default:
		filed := slices.DeleteFunc(slices.Clone(answer.When), func(t flow.Test) bool {
			return a.def.Field(t.Of) == nil || a.def.Field(t.Of).At != ""
		})
		to = answer.Then
		if len(answer.Revises) == 0 && !a.holdsAt(filed, progress.seq) {
			return &fault{
				"definition.stale",
				fmt.Sprintf("%s of %s is no answer for the final data", answer.Label, line.Name),
			}
		}
	}

	if len(line.Ask.Answers) > 1 {
		progress.silent = ""
	}
	return a.walk(jump(stack, to), progress)
}

// nextStage is the first stage from a position on, within its list; empty: there is none.
func (a *audit) nextStage(stack []position, seq int64) string {
	top := stack[len(stack)-1]
	for _, l := range top.list[top.at:] {
		if a.holdsAt(l.When, seq) && (l.Ask != nil || l.Go != "" || l.End != nil || len(l.Side) > 0) {
			return l.Name
		}
	}
	return ""
}

// repeated goes on after a list that is done for each unit or period: behind it, or at a line for which one of its
// last answers left it.
func (a *audit) repeated(stack []position, l flow.Line, body []flow.Line, p progress) *fault {
	inner := flow.Definition{Order: body}
	var left []string
	for _, e := range a.exits {
		if s := inner.Stage(e.line); s != nil {
			p.seq = max(p.seq, e.seq)
			answer := s.Answer(procedure.Answer(e.answer))
			if answer != nil && answer.Then != "" && inner.Line(answer.Then) == nil {
				left = append(left, answer.Then)
			}
		}
	}

	if len(left) > 0 {
		steps := a.steps
		if a.walk(jump(stack, left[len(left)-1]), p) == nil {
			return nil
		}
		a.steps = min(a.steps, steps+maxAuditSteps/10)
	}

	if first := body[0]; l.Each != nil && first.Ask != nil && len(first.When) == 0 {
		units, _ := a.Form()[l.Each.Of].([]any)
		asked := slices.DeleteFunc(slices.Clone(a.exits), func(e exit) bool {
			return e.line != first.Name || e.seq < a.changed[l.Each.Of]
		})
		if len(asked) < len(units) {
			return &fault{
				"definition.skipped",
				fmt.Sprintf("%s was answered for %d of the units %v", first.Name, len(asked), units),
			}
		}
	}

	return a.walk(jump(stack, ""), p)
}
