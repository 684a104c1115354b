package flow

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// An `open` step (line) of a definition files another case, called a linked or child case, and waits for its result.
// This file says what happens when the child fails.

// MaxNesting is how many generations of linked cases may lie below a case that a person filed.
const MaxNesting = 3

// The answers of the task that follows a failed linked case.
const (
	Retry  procedure.Answer = "retry"
	GiveUp procedure.Answer = "give_up"
)

// FailureStage returns the stage that opens when the linked case of a line could not be filed, or ended without a
// decision. Neither answer is a decision on the matter: the line is tried again, or the case ends as terminated.
func (d *Definition) FailureStage(line string) procedure.Stage {
	o := d.Line(line).Open
	s := procedure.Stage{
		Name:       line + procedure.ChildFailedSuffix,
		Title:      o.Name() + "未完成",
		Does:       "决定是否重新发起" + o.Name(),
		Basis:      procedure.Basis{Text: "系统默认：子办件未发起或中途结束的，既不视为通过，也不视为未通过", Tag: rules.Default},
		EscalateTo: d.Seat(d.Above),
		Undated:    "原因消除后可随时办理",
		Binding:    true,
		Options: []procedure.Option{
			{
				Answer: Retry,
				Label:  "原因已消除，重新发起",
				Said:   "重新发起",
				Effect: procedure.Forward,
				After:  "以您的名义重新发起，并等待子办件办结",
			},
			{
				Answer: GiveUp,
				Label:  "不再发起，终止本办件",
				Said:   "不再发起",
				Effect: procedure.Stop,
				Danger: true,
				After:  "本办件终止，不作结论；如有需要可重新申请",
			},
		},
	}

	if len(d.Starts) > 0 {
		s.Seat = procedure.Seat{Role: d.Starts[0], Where: procedure.AtInitiator}
	}
	if o.Who != nil {
		return d.assignToFilingPost(s, *o)
	}

	s.Segment = d.segmentNear(line)
	return s
}

// segmentNear returns the segment of the stage before a line, or else of the first stage.
func (d *Definition) segmentNear(line string) (segment string) {
	lines := d.Lines()
	at := slices.IndexFunc(lines, func(l *Line) bool { return l.Name == line })
	for i, l := range lines {
		if l.Ask != nil && (i < at || segment == "") {
			segment = cmp.Or(l.Ask.Segment, l.Ask.Title)
		}
	}
	return segment
}

// Decision maps a linked case's outcome to Completed or Rejected. decided is false if nobody decided it, or
// its vote was void.
func Decision(o procedure.Outcome) (answer procedure.CaseState, decided bool) {
	end := o.State
	if o.Vote != nil && o.Vote.Void {
		return procedure.Rejected, false
	}
	if end == procedure.Completed {
		return end, true
	}
	return procedure.Rejected, end == procedure.Rejected || end == procedure.Refused || end == procedure.Revoked
}

func (d *Definition) childKinds() (kinds []procedure.Kind) {
	for _, l := range d.Lines() {
		if l.Open != nil && !slices.Contains(kinds, l.Open.Kind) {
			kinds = append(kinds, l.Open.Kind)
		}
	}
	return kinds
}

// CheckNesting returns a flaw for each line of a definition that would close a cycle of linked cases, or make a chain
// longer than MaxNesting. all are the district's definitions, with this one under its kind.
func CheckNesting(kind procedure.Kind, all map[procedure.Kind]*Definition) []Flaw {
	opens, openedBy := map[procedure.Kind][]procedure.Kind{}, map[procedure.Kind][]procedure.Kind{}
	for parent, d := range all {
		opens[parent] = d.childKinds()
		for _, child := range opens[parent] {
			openedBy[child] = append(openedBy[child], parent)
		}
	}

	c := &checker{d: all[kind]}
	above := chainDepth(openedBy, kind)
	for _, l := range c.d.Lines() {
		if l.Open == nil {
			continue
		}
		c.locateAtLine(*l)
		if cycle := findChain(opens, l.Open.Kind, kind, map[procedure.Kind]bool{}); cycle != nil {
			names := []string{c.d.Name}
			for _, k := range cycle {
				names = append(names, all[k].Name)
			}
			c.addFlaw("order.cycle", "事项之间循环发起，无法办结：「%s」。请删除其中一处发起步骤",
				strings.Join(names, "」→「"))
		} else if above+1+chainDepth(opens, l.Open.Kind) > MaxNesting {
			c.addFlaw("order.deep", "子办件最多嵌套 %d 层（本事项的各级主办件和子办件均计入）。请将其中一层子办件改为办理环节", MaxNesting)
		}
	}

	// A cycle makes every chain too long, so only the cycle is reported.
	if slices.ContainsFunc(c.flaws, func(f Flaw) bool { return f.Code == "order.cycle" }) {
		return slices.DeleteFunc(c.flaws, func(f Flaw) bool { return f.Code == "order.deep" })
	}
	return c.flaws
}

// findChain returns a path of procedures along edges that begins with from and ends with to, or nil. It adds
// those visited to seen.
func findChain(
	edges map[procedure.Kind][]procedure.Kind, from, to procedure.Kind, seen map[procedure.Kind]bool,
) []procedure.Kind {
	if from == to {
		return []procedure.Kind{to}
	}
	if seen[from] {
		return nil
	}
	seen[from] = true
	for _, next := range edges[from] {
		if rest := findChain(edges, next, to, seen); rest != nil {
			return append([]procedure.Kind{from}, rest...)
		}
	}
	return nil
}

// chainDepth is the length of the longest chain from a kind, up to MaxNesting.
func chainDepth(edges map[procedure.Kind][]procedure.Kind, from procedure.Kind) (n int) {
	for level := edges[from]; len(level) > 0 && n < MaxNesting; n++ {
		next := slicex.FlatMap(level, func(k procedure.Kind) []procedure.Kind { return edges[k] })
		slices.Sort(next)
		level = slices.Compact(next)
	}
	return n
}
