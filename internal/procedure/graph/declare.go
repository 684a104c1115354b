// Package graph builds the flowcharts of procedures (procedure.Graph) from short declarations, and reduces them to
// what a page shows.
//
// A declaration lists steps in their usual order, and each leads to the next. Chained calls add to a step:
//
//   - By names who acts.
//   - On adds an edge from an answer to another step, and Ends adds one from an answer to an end of the case.
//   - If and EndsIf add such edges that depend on the case's facts, whatever the answer.
//   - Exception takes the step out of the usual order, so that only the edges that name it lead there.
//   - Entry lets some cases begin with the step.
//   - Only limits the step to some cases. For limits only the edge that was added last.
//   - When says in words when the step is needed. Its test is nil if the filing does not tell that yet.
package graph

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
)

// Finish is the id of the step that End declares.
const Finish = "end"

// Node declares a step, or with Together, Optional and Sequence several. Unless it says otherwise, a step leads to the
// next one that is neither an exception nor optional.
type Node struct {
	step    procedure.GraphStep
	options []procedure.Option
	exits   []exit
	then    string // where it leads instead of the next step
	mayPass bool   // some cases skip it
	isEntry bool   // some cases begin with it

	members    []Node
	background []string
}

// exit is an edge that a Node declares. An edge to an end brings that end.
type exit struct {
	procedure.GraphEdge
	end    *procedure.GraphStep
	beside bool // it is taken by the same answers as the edge to the next step
}

// Step declares the step of a stage. others are stages that stand in its place in some cases.
func Step(s procedure.Stage, others ...procedure.Stage) Node {
	n := Node{
		options: s.Options,
		step: procedure.GraphStep{
			ID:     s.Name,
			Kind:   procedure.StepTask,
			Title:  s.Title,
			Phase:  s.Segment,
			Who:    s.Seat.Role.Title(),
			Stages: []string{s.Name},
			Amends: s.Amends != nil,
		},
	}

	for _, o := range others {
		n.step.Stages = append(n.step.Stages, o.Name)
	}
	if s.OptionalDuring != "" {
		n.step.Waits = []string{s.OptionalDuring}
	}

	return n
}

// Wait declares the step of the wait with the code what, such as a display. It lies in the phase of the step before it.
func Wait(what, title string) Node {
	return Node{
		step: procedure.GraphStep{ID: WaitID(what), Kind: procedure.StepWait, Title: title, Waits: []string{what}},
	}
}

// WaitID returns the id of the step that Wait declares.
func WaitID(what string) string { return "wait:" + what }

// End declares the usual end, which stands for Completed and for the states in also.
func End(also ...procedure.CaseState) Node {
	states := append([]procedure.CaseState{procedure.Completed}, also...)
	return Node{step: procedure.GraphStep{ID: Finish, Kind: procedure.StepEnd, Title: "办结", States: states}}
}

// Together declares steps that run side by side.
func Together(members ...Node) Node {
	for i := range members {
		members[i].step.Group = members[0].step.ID
	}
	return Node{members: members}
}

// Sequence declares steps as if they were listed in its place, so that procedures can share them.
func Sequence(members ...Node) Node { return Node{members: members} }

// Optional declares stages that are done when needed.
func Optional(stages ...procedure.Stage) Node {
	var all Node
	for _, s := range stages {
		n := Step(s).WhenNeeded()
		n.step.Waits = nil // the case waits for the step of that wait
		n.step.Offered = s.MayBeOptional() && s.Amends == nil
		all.members = append(all.members, n)
	}
	return all
}

// Background declares waits that are no step: see procedure.Graph.Background.
func Background(waits ...string) Node { return Node{background: waits} }

// Facts returns the condition that a case's facts, of the type F, pass a test. Facts that cannot be decoded pass.
func Facts[F any](test func(F) bool) procedure.CaseTest {
	return func(filing procedure.Filing) bool {
		var facts F
		return json.Unmarshal(filing.Facts, &facts) != nil || test(facts)
	}
}

// TitledUnless gives the step another title in the cases that fail usual.
func (n Node) TitledUnless(usual procedure.CaseTest, other string) Node {
	title := n.step.Title
	n.step.TitleIn = func(filing procedure.Filing) string {
		if usual(filing) {
			return title
		}
		return other
	}
	return n
}

// WhenNeeded makes the step optional.
func (n Node) WhenNeeded() Node {
	n.step.Optional = true
	return n
}

// Exception puts the step off the usual way: only edges that name it lead there.
func (n Node) Exception() Node {
	n.step.Exception = true
	return n
}

// RecordsOthers marks a step that only enters other steps with their days.
func (n Node) RecordsOthers() Node {
	n.step.RecordsOthers = true
	return n
}

// Entry lets some cases begin with the step.
func (n Node) Entry() Node {
	n.isEntry = true
	return n
}

// Maybe lets cases skip the step, as they skip a wait for a day that has passed.
func (n Node) Maybe() Node {
	n.mayPass = true
	return n
}

// When lets cases skip the step unless the condition in words holds. applies tests it; nil means that it
// turns out only then.
func (n Node) When(words string, applies procedure.CaseTest) Node {
	n.step.When = words
	return n.Only(applies).Maybe()
}

// Only limits the step to the cases that pass applies. The flowchart of any other case omits the step, and the steps
// that can be reached only through it.
func (n Node) Only(applies procedure.CaseTest) Node {
	n.step.Applies = applies
	n.members = slices.Clone(n.members)
	for i, m := range n.members {
		n.members[i] = m.Only(applies)
	}
	return n
}

// In puts the step into a phase.
func (n Node) In(phase string) Node {
	n.step.Phase = phase
	return n
}

// By names the party that acts.
func (n Node) By(who string) Node {
	n.step.Who = who
	return n
}

// With lets the step also stand for waits.
func (n Node) With(waits ...string) Node {
	n.step.Waits = slices.Concat(n.step.Waits, waits)
	return n
}

// Then makes the step lead to the step with the id to, instead of the next one.
func (n Node) Then(to string) Node {
	n.then = to
	return n
}

// Also adds a labelled edge to the step with the id to. It is taken by the same answers as the edge to the next step,
// either together with that edge or instead of it.
func (n Node) Also(label, to string) Node {
	return n.add(exit{GraphEdge: procedure.GraphEdge{To: to, Label: label}, beside: true})
}

// On adds the edge that an answer takes, labelled with the answer.
func (n Node) On(answer procedure.Answer, to string) Node {
	option, _ := procedure.Stage{Options: n.options}.Option(answer)
	return n.add(exit{
		GraphEdge: procedure.GraphEdge{To: to, Label: option.Word(), Answers: []procedure.Answer{answer}},
	})
}

// If adds an edge that is taken, whatever the answer, if the case's facts are as the label says.
func (n Node) If(label, to string) Node {
	return n.add(exit{GraphEdge: procedure.GraphEdge{To: to, Label: label, AnyAnswer: true}})
}

// Ends is On for an answer that ends the case in a state. Ends with one title in one phase are one step.
func (n Node) Ends(answer procedure.Answer, state procedure.CaseState, title string) Node {
	return n.On(answer, "").endAt(state, title)
}

// EndsIf is If for facts that end the case in a state.
func (n Node) EndsIf(state procedure.CaseState, title string) Node {
	return n.If("", "").endAt(state, title)
}

// As replaces the label of the edge that was added last.
func (n Node) As(label string) Node {
	n.exits[len(n.exits)-1].Label = label
	return n
}

// For limits the edge that was added last to the cases that pass applies, as Only does for a step.
func (n Node) For(applies procedure.CaseTest) Node {
	n.exits[len(n.exits)-1].Applies = applies
	return n
}

// After limits the edge that was added last to the cases in which an earlier stage gets an answer.
func (n Node) After(s procedure.Stage, answer procedure.Answer) Node {
	n.exits[len(n.exits)-1].Requires = &procedure.StepAnswer{Step: s.Name, Answer: answer}
	return n
}

func (n Node) add(e exit) Node {
	n.exits = append(slices.Clip(n.exits), e)
	return n
}

// endAt makes the edge that was added last lead to an end. Its title says enough, so the edge has no label.
func (n Node) endAt(state procedure.CaseState, title string) Node {
	n.exits[len(n.exits)-1].end = &procedure.GraphStep{
		Kind:      procedure.StepEnd,
		Title:     title,
		States:    []procedure.CaseState{state},
		Exception: state != procedure.Completed,
	}
	return n.As("")
}
