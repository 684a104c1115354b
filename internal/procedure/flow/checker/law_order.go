package checker

import (
	"regexp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// This file checks that a district's copy of a library template keeps the order of steps that the law requires. A line
// is any step of a definition, such as a notice, a wait or a jump. A stage is a line that asks somebody for an answer.
//
// Every rule says that between an origin and a consequence a case must pass a guard. The copy must obey each such rule
// that holds in its template.
//
//   - An origin is the filing, a vote, or a failure: the line that is carried out when a vote lacks the quorum or the
//     majority that the law fixes. A test is a condition of a line, such as that too few people have attended.
//   - A consequence is a publication, the execution phase, an end or the next vote.
//   - A guard is a set of legally required lines, one of which must be passed.
//
// A copy may name its lines differently. names[x] is the copy's name for the template's line x, or "" if the copy lacks
// it, and names.translateLines looks up a whole list.

// orderCheck compares the graph of a copy with that of its template.
type orderCheck struct {
	*comparison
	theirs *flow.ControlGraph // the graph of the template
	ours   *flow.ControlGraph // the graph of the copy
}

// orderRule is an origin, empty for the filing, and a guard, in the names of the template.
type orderRule struct {
	from  string
	guard []string
}

// checkOrderKept adds flaws if some path through the copy bypasses or reorders a step that the law
// fixes in the template.
func (c *comparison) checkOrderKept() {
	// The graphs evaluate the conditions of these lines. They follow both results of every other condition.
	decidedByAnswers := slicex.Filter(c.lines, c.dependsOnlyOnAnswers)
	o := orderCheck{
		comparison: c,
		theirs:     flow.NewControlGraph(c.template, decidedByAnswers),
		ours:       flow.NewControlGraph(c.d, c.names.translateLines(decidedByAnswers)),
	}

	o.markDisplaysOnPaper()
	for _, s := range c.meetings {
		o.checkNoticeIsImmediate(s)
	}

	guards := o.listGuards()
	origins := slices.Concat(c.failures, c.votes, []string{""}) // the empty name stands for the filing
	for _, origin := range origins {
		isBypassed := func(guard []string) bool {
			return !o.checkRule(orderRule{origin, guard}, c.names[origin], c.names.translateLines(guard))
		}

		// One bypass violates many rules, so only the first is reported.
		if slices.ContainsFunc(guards, isBypassed) {
			return
		}
	}

	o.checkOwnQuorums(guards)
	o.checkMeetingOrder()
	o.checkHandoverEnds()
	o.checkNoFalseSuccess()
}

// markDisplaysOnPaper lets an answer with a fixed test count as the display that follows its stage in the template.
// Such an answer reports a display that was held before the filing. In the copy it counts only with the same tests and
// evidence, so every other way round the display is a bypass.
func (o orderCheck) markDisplaysOnPaper() {
	for _, l := range o.template.Lines() {
		display := o.theirs.After[l.Name]
		if l.Ask == nil || !slices.Contains(o.displays, display) {
			continue
		}

		for _, model := range l.Ask.Answers {
			if slices.ContainsFunc(model.When, func(t flow.Test) bool { return t.Fixed }) {
				o.theirs.MarkReplacement(l.Name, model.Answer, display)
				o.markAnswersLike(model, o.names[l.Name], o.names[display])
			}
		}
	}
}

// markAnswersLike lets the answers of the copy's stage that demand as much as model count as the copy's display.
func (o orderCheck) markAnswersLike(model flow.Answer, stage, display string) {
	mine := o.d.Stage(stage)
	if mine == nil {
		return
	}

	for _, a := range mine.Answers {
		keepsEvidence := a.Attachment || !model.Attachment
		if keepsEvidence && sameTests(o.names.translateTests(model.When), a.When) {
			o.ours.MarkReplacement(stage, a.Answer, display)
		}
	}
}

// dependsOnlyOnAnswers reports whether a line of the template has conditions, and all of them read a stage's answer.
func (c *comparison) dependsOnlyOnAnswers(name string) bool {
	conditions := c.template.Line(name).When
	for _, condition := range conditions {
		if c.template.Stage(condition.Of) == nil {
			return false
		}
	}
	return len(conditions) > 0
}

// countingStages returns the template's stages that enter a number of people to decide on: votes,
// consultations and the like.
func (o orderCheck) countingStages() []string {
	all := slices.Clone(o.votes)
	for _, l := range o.template.Lines() {
		for _, t := range o.template.TestsOf(*l) {
			f := o.template.Field(t.Of)
			if t.Share != nil && f.Type == procedure.FieldNumber && !slices.Contains(all, f.At) {
				all = append(all, f.At)
			}
		}
	}
	return all
}

// listGuards returns the candidate guards. A guard is a set of template lines of which a case must pass at least one.
// The candidates are all counting stages together, each legally fixed line alone, and each pair of displays. A
// display is a notice with a legally fixed period. Where the template publishes a decision by one of two such notices,
// a case need not pass a particular one, but it must pass one of the two.
func (o orderCheck) listGuards() (all [][]string) {
	if len(o.votes) > 0 {
		all = append(all, o.countingStages())
	}
	for _, name := range o.lines {
		all = append(all, []string{name})
	}
	for i, a := range o.displays {
		for _, b := range o.displays[:i] {
			all = append(all, []string{b, a})
		}
	}
	return all
}

// checkRule reports whether the copy obeys r, and adds a flaw if not: after the line from, and without passing a line
// in guard, the copy must reach no end, phase, vote or notice that the template does not. from and guard are r's lines
// under the copy's names.
func (o orderCheck) checkRule(r orderRule, from string, guard []string) bool {
	failed := slices.Contains(o.failures, r.from)
	returns := !slices.Contains(o.votes, r.from) // a count that has not failed may be returned for correction
	allowed, found := o.theirs.SearchAvoiding(r.from, r.guard, returns), o.ours.SearchAvoiding(from, guard, returns)
	if slices.Contains(o.failures, r.guard[0]) {
		if failed {
			return true // the next vote is an origin itself
		}
		allowed = o.theirs.SearchWithoutTest(r.from, r.guard[0], o.failures)
		found = o.ours.SearchWithoutTest(from, guard[0], o.ourFailures())
	}

	possible := o.theirs.SearchAvoiding(r.from, nil, true)
	for _, v := range found.Order {
		l, theirs := v.Line, o.names.templateName(v.Line.Name)
		var forbidden bool
		switch {
		case found.Find(l.Name) != v:
		case completesCase(l):
			if theirs == "" { // a new end counts as the usual one
				theirs = flow.FindLine(o.template.Order, completesCase).Name
			}
			forbidden = allowed.Find(theirs) == nil
		case l.End != nil && possible.Find(theirs) == nil:
			forbidden = !slices.ContainsFunc(allowed.Order, func(v *flow.Vertex) bool { return v.Line.End != nil })
		case theirs == "" || allowed.Find(theirs) != nil:
		case l.End != nil || l.Phase != "" || slices.Contains(o.votes, theirs) || slices.Contains(o.displays, theirs):
			forbidden = true
		case failed && slices.Equal(r.guard, o.countingStages()):
			// After a failed vote, any other line is forbidden too, unless the copy can also reach it before the vote.
			forbidden = o.ours.SearchAvoiding("", guard, true).Find(l.Name) == nil
		}

		if forbidden {
			o.reportBypass(found.PathTo(v), l, guard, failed)
			return false
		}
	}

	return true
}

// reportBypass adds a flaw that path reaches the line to without passing a line in guard, located at the path's first
// jump that the template lacks. failed says that the path starts at a failed vote or quorum.
func (o orderCheck) reportBypass(path []flow.Arc, to *flow.Line, guard []string, failed bool) {
	o.locateAtLine(*to)
	for _, a := range path {
		from, next := o.names.templateName(a.From.Line.Name), o.names.templateName(a.To.Line.Name)
		if o.ours.After[a.From.Line.Name] != a.To.Line.Name &&
			!slices.ContainsFunc(o.theirs.Nodes, func(v *flow.Vertex) bool {
				return v.Line.Name == from &&
					slices.ContainsFunc(v.Arcs, func(b flow.Arc) bool { return b.To != nil && b.To.Line.Name == next })
			}) {
			o.locateAtLine(*a.From.Line)
			break
		}
	}

	var words string
	for i, name := range guard {
		if l := o.d.Line(name); l.Go != "" {
			words += phrase.If(i > 0, "或") + "对“" + o.d.DescribeTests(l.When) + "”的判断"
		} else {
			words += phrase.If(i > 0, "或") + o.d.DisplayName(name)
		}
	}

	o.addFlaw("fixed", "%s未经%s即可到达%s。法定步骤不得绕过",
		phrase.If(failed, "到会人数不足或表决未通过后，"), words, o.d.DisplayName(to.Name))
}

// checkOwnQuorums adds a flaw if a vote can succeed without passing a quorum test that the district has added, or if
// the path after failing that test bypasses one of guards that the template's first failed vote must pass.
func (o orderCheck) checkOwnQuorums(guards [][]string) {
	for _, own := range o.quorums {
		if slices.ContainsFunc(guards, func(guard []string) bool {
			return !o.checkRule(orderRule{o.failures[0], guard}, own, o.names.translateLines(guard))
		}) {
			return
		}
		for _, vote := range o.votes {
			o.checkRule(orderRule{vote, o.failures[:1]}, o.names[vote], []string{own})
		}
	}
}

// ourFailures returns the copy's lines that are carried out when a vote has failed or lacks its quorum.
func (o orderCheck) ourFailures() []string {
	return slices.Concat(o.names.translateLines(o.failures), o.quorums)
}

// checkMeetingOrder adds a flaw if a vote can be reached before the meeting's day has been set, announced and waited
// for, in that order.
func (o orderCheck) checkMeetingOrder() {
	for _, s := range o.meetings {
		for _, step := range [][2]string{{s.stage, s.notice}, {s.notice, s.wait}} {
			from, guard := o.names[step[0]], o.names.translateLines(step[1:])
			found := o.ours.SearchAvoiding(from, guard, true)
			for _, vote := range o.names.translateLines(o.votes) {
				if v := found.Find(vote); v != nil && from != "" && len(guard) > 0 {
					o.reportBypass(found.PathTo(v), v.Line, guard, false)
				}
			}
		}
	}
}

// checkNoticeIsImmediate adds a flaw for each time-consuming line between the stage that sets a meeting's day and its
// notice. The legal period is counted from that stage, so a delay would shorten the notice.
func (o orderCheck) checkNoticeIsImmediate(s meetingCall) {
	if s.stage == "" || s.notice == "" {
		return
	}
	stage, notice := o.names[s.stage], o.names[s.notice]
	for _, v := range o.ours.SearchAvoiding(stage, []string{stage, notice}, true).Order {
		l := v.Line
		takesTime := l.Ask != nil || l.Open != nil || l.Call != nil || l.Wait != nil || len(o.d.PeriodsOf(*l)) > 0
		if takesTime && l.Name != stage && l.Name != notice &&
			o.ours.SearchAvoiding(l.Name, []string{stage}, true).Find(notice) != nil {
			o.locateAtLine(*l)
			o.addFlaw("fixed", "本步骤位于%s和会议通知之间，可能导致通知期不足法定天数。请将其移至%[1]s之前或通知之后",
				o.d.DisplayName(stage))
		}
	}
}

// checkHandoverEnds adds a flaw if, in the execution phase, the copy reaches a handover end without passing a stage
// that leads there in the template. A handover end completes a case without any legally fixed line, because another
// body takes the matter over.
func (o orderCheck) checkHandoverEnds() {
	free := o.theirs.SearchAvoiding("", o.lines, true)
	early := o.theirs.Search("", func(a flow.Arc) bool { return a.From.Line.Phase != "" })
	for _, end := range o.template.Lines() {
		if !completesCase(end) || free.Find(end.Name) == nil {
			continue
		}

		var stages []string
		for _, v := range o.theirs.Nodes {
			if slices.ContainsFunc(v.Arcs, func(a flow.Arc) bool { return a.To != nil && a.To.Line.Name == end.Name }) {
				stages = append(stages, v.Line.Name)
			}
		}

		guard := o.names.translateLines(slices.Compact(stages))
		for _, l := range o.d.Lines() {
			theirs := o.names.templateName(l.Name)
			if theirs == "" || early.Find(theirs) != nil || slices.Contains(guard, l.Name) {
				continue
			}
			found := o.ours.Search(l.Name, func(a flow.Arc) bool { return slices.Contains(guard, a.From.Line.Name) })
			if v := found.Find(o.names[end.Name]); v != nil {
				o.reportBypass(found.PathTo(v), v.Line, guard, false)
				break
			}
		}
	}
}

// successWords matches the usual words for a vote that has passed.
var successWords = regexp.MustCompile(`(方案|表决|决定|会议|项目|已经?|获得?|一致)通过`)

// checkNoFalseSuccess adds a flaw for a notice that says a vote has passed but lies between a failed vote and
// the next meeting.
func (o orderCheck) checkNoFalseSuccess() {
	anew := o.names.translateLines(o.countingStages())
	for _, s := range o.meetings {
		anew = append(anew, o.names[s.stage])
	}

	before := o.ours.SearchAvoiding("", anew, true)
	for _, from := range o.ourFailures() {
		for _, v := range o.ours.SearchAvoiding(from, anew, true).Order {
			l := v.Line
			if l.Show != nil && before.Find(l.Name) == nil && successWords.MatchString(l.Show.Title+"\n"+l.Show.Text) {
				o.locateAtLine(*l)
				o.addFlaw("fixed", "本公告在到会人数不足或表决未通过时也会发布，不得含有“%s”",
					successWords.FindString(l.Show.Title+"\n"+l.Show.Text))
			}
		}
	}
}
