package checker

import (
	"slices"
	"strings"
	"sync"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

// Some parts of a library template are required by law, such as a quorum or the display period of a notice, and are
// marked Fixed. This file checks that a district's edited copy of the template keeps them.

// legalRules are the steps (lines) and fields that a copy must keep, derived from the Fixed marks of its template.
// law_order.go checks their order.
type legalRules struct {
	template *flow.Definition
	fields   []string // that a fixed test reads, or that must lie a fixed period ahead
	lines    []string // every line that a copy must keep, including those in the lists below
	failures []string // lines with a fixed test, which are carried out when a vote has failed
	votes    []string // the stages that enter the numbers which these read
	displays []string // notices with a fixed period
	meetings []meetingCall
}

// meetingCall is how a meeting is called: a stage sets its day, a notice announces it, and the case waits for it.
type meetingCall struct{ stage, notice, wait string }

// templateRules are the legal rules of all templates that have any.
var templateRules = sync.OnceValue(func() (all []*legalRules) {
	for _, name := range library.Templates() {
		if l := newLegalRules(library.Template(name).Expand()); len(l.lines) > 0 {
			all = append(all, l)
		}
	}
	return all
})

// CheckLaw returns a flaw for everything fixed by law that a definition changes, omits or bypasses. The law is taken
// from the library, never from the marks of the definition itself. Check must have found no flaw in d.
func CheckLaw(d *flow.Definition) (flaws []flow.Flaw) {
	expanded := d.Expand()
	for _, l := range applicableRules(expanded) {
		for _, f := range l.forEditionOf(d).violations(expanded) {
			if l.template.Template != d.Template {
				f.Message += "（本事项的环节或字段大多与模板「" + l.template.Name + "」相同，按该模板的法定要求检查）"
			}
			flaws = append(flaws, f)
		}
	}
	return flaws
}

// forEditionOf returns the rules to which d is held. A copy of an earlier edition keeps the rules of that edition, so
// that it can still be published. Definition.Outdated tells its district what the law has added since.
func (w *legalRules) forEditionOf(d *flow.Definition) *legalRules {
	nearest, _ := library.FindNearestEdition(d, w.template.Template)
	return newLegalRules(nearest.Expand())
}

// newLegalRules derives from the Fixed marks of the template definition the fields and lines that every copy must keep.
func newLegalRules(definition *flow.Definition) *legalRules {
	rules := &legalRules{template: definition}
	add := func(list *[]string, name string) { *list = slicex.AppendMissing(*list, name) }
	lines := definition.Lines()
	for _, f := range definition.Form {
		if f.Ahead == nil || !f.Ahead.Fixed {
			continue
		}

		s := meetingCall{stage: f.At}
		for _, l := range lines {
			if l.Wait != nil && l.Wait.Until == f.Name {
				s.wait = l.Name
				break
			}
			if l.Show != nil && slices.Contains(l.NeededNames(), f.Name) {
				s.notice = l.Name
			}
		}

		add(&rules.fields, f.Name)
		rules.meetings = append(rules.meetings, s)
		for _, name := range []string{s.stage, s.notice, s.wait} {
			add(&rules.lines, name)
		}
	}

	// A copy must keep each date that ends a legally fixed period. It must also keep the date from which that one is
	// computed, the dates that it limits, and the lines that wait for it or are due on it.
	for _, f := range definition.Form {
		if !endsFixedPeriod(f) {
			continue
		}
		for _, o := range definition.Form {
			if o.Name == f.Name || o.Name == f.Computed.Of[0] || o.Within == f.Name {
				add(&rules.fields, o.Name)
				add(&rules.lines, o.At)
			}
		}
		for _, l := range lines {
			if lastDayField(*l) == f.Name {
				add(&rules.lines, l.Name)
			}
		}
	}

	for _, l := range lines {
		if slices.ContainsFunc(l.When, func(t flow.Test) bool { return t.Fixed }) {
			for _, name := range definition.WithSources(definition.NamesRead(flow.Line{When: l.When})) {
				if f := definition.Field(name); f != nil {
					add(&rules.fields, name)
					add(&rules.lines, f.At)
					if f.Type == procedure.FieldNumber {
						add(&rules.votes, f.At)
					}
				}
			}
			add(&rules.failures, l.Name)
			add(&rules.lines, l.Name)
		}
		if (l.Open != nil && l.Open.Fixed) ||
			slices.ContainsFunc(definition.PeriodsOf(*l), func(p flow.Period) bool { return p.Fixed }) {
			add(&rules.lines, l.Name)
			if l.Show != nil {
				add(&rules.displays, l.Name)
			}
		}
	}

	return rules
}

// comparison holds the state of checking a copy against the legal rules of a template.
type comparison struct {
	*checker
	*legalRules
	names counterparts
	// quorums are the copy's own tests, for the kinds of meeting of which the law says nothing.
	quorums []string
}

// violations returns a flaw for each legally fixed field, line or order of steps that d, a copy of the template,
// changes or omits.
func (w *legalRules) violations(d *flow.Definition) []flow.Flaw {
	c := &comparison{checker: &checker{d: d}, legalRules: w, names: matchCounterparts(w.template, d)}
	for _, name := range w.fields {
		c.checkFieldKept(*w.template.Field(name))
	}
	for _, name := range w.lines {
		c.checkLineKept(*w.template.Line(name))
	}

	for _, name := range w.lines {
		if mine := d.Line(c.names[name]); mine != nil && mine.Ask != nil && !flow.IsHumanStage(mine) {
			c.locateAtLine(*mine)
			c.addFlaw("fixed", "本环节为法定环节，须人工办理，不得由外部系统答复")
		}
	}

	if len(c.flaws) == 0 {
		c.checkOrderKept()
	}
	return c.flaws
}

// checkFieldKept adds flaws if the copy lacks a legally required field of the template, or has changed
// more than its texts.
func (c *comparison) checkFieldKept(f flow.Field) {
	mine := c.d.Field(c.names[f.Name])
	c.at = flow.Flaw{Field: c.names[f.Name], Message: "字段「" + f.Title + "」"}
	if mine == nil {
		c.addFlaw("fixed", "本字段用于计算法定人数或期限，不得删除")
		return
	}

	if f.Ahead != nil && (mine.Ahead == nil || !isNeverShorter(*mine.Ahead, *f.Ahead)) {
		c.addFlaw("fixed", "法律规定至少提前 %s，不得缩短", f.Ahead.Length())
	}

	// All other settings are compared together, so that any setting added to the format later is protected too.
	want := f
	want.Name = mine.Name
	want.Title = mine.Title
	want.Help = mine.Help
	want.Choices = mine.Choices
	want.Ahead = mine.Ahead
	want.At = c.names[f.At]
	want.Within = c.names[f.Within]
	want.When = mine.When
	want.Computed = c.names.translateComputed(f.Computed)
	if endsFixedPeriod(f) && mine.Op() == flow.OpAfter && isNeverShorter(*mine.Computed.Period, *f.Computed.Period) {
		want.Computed.Period = mine.Computed.Period
	}

	want.Only = mine.Only // the checker refuses a private field that a line reads
	if !flow.EqualJSON(want, *mine) || !sameTests(c.names.translateTests(f.When), mine.When) {
		c.addFlaw("fixed",
			"本字段用于计算法定人数或期限，其类型、上限、限值字段、填写人、填写条件及是否必填须与模板一致")
	}
	if f.Type == procedure.FieldChoice {
		c.checkChoicesHaveQuorum(f, *mine)
	}
}

// checkChoicesHaveQuorum adds a flaw for each choice of mine, the copy of the template's field f, that no legal test
// covers. It accepts the choice if f has an uncovered one too and the copy has its own quorum test for it; that test's
// line is added to c.quorums.
func (c *comparison) checkChoicesHaveQuorum(f, mine flow.Field) {
	var named []string
	var model []flow.Test
	for _, name := range c.failures {
		if when := c.template.Line(name).When; when[0].Of == f.Name {
			named, model = append(named, when[0].Is...), c.names.translateTests(when)
		}
	}

	for _, choice := range mine.Choices {
		if model == nil || slices.Contains(named, choice.Title) {
			continue
		}
		if len(named) == len(f.Choices) ||
			slices.ContainsFunc(named, func(title string) bool { return strings.Contains(choice.Title, title) }) {
			c.addFlaw("fixed", "不得添加「%s」：法定选项为%s", choice.Title, strings.Join(named, "、"))
			continue
		}

		own := slicex.Locate(c.d.Order, func(l flow.Line) bool {
			if len(l.When) != len(model) || l.Go == "" || !slices.Contains(l.When[0].Is, choice.Title) {
				return false
			}
			want := slices.Clone(model)
			want[0].Is = l.When[0].Is
			for i, t := range l.When {
				if t.Share != nil && want[i].Share != nil { // the share is the district's to set
					want[i].Share = &flow.Share{Ratio: t.Share.Ratio, Of: want[i].Share.Of}
				}
			}
			return sameTests(want, l.When)
		})
		if own == nil {
			c.addFlaw("fixed", "「%s」未设置到会人数要求。请参照%s的相应步骤添加条件跳转，或删除该选项",
				choice.Title, named[0])
			continue
		}

		c.quorums = append(c.quorums, own.Name)
	}
}

// checkLineKept adds flaws if the copy lacks a legally required line of the template, has changed its conditions or
// periods, has nested it, or omits figures from its notice.
func (c *comparison) checkLineKept(l flow.Line) {
	t, mine := c.template, c.d.Line(c.names[l.Name])
	c.at = flow.Flaw{Line: c.names[l.Name], Message: t.DisplayName(l.Name)}
	if mine == nil || !sameTests(c.names.translateTests(l.When), mine.When) || !c.keepsPeriods(l, *mine) ||
		!isKeptBy(l.Open, mine.Open) || !c.keepsLastDay(l, *mine) {
		c.addFlaw("fixed", "法定步骤不得修改或删除：%s", t.DescribeCondition(l.When)+t.DescribeLine(l))
		return
	}

	if flow.LineIndex(t.Order, l.Name) >= 0 && flow.LineIndex(c.d.Order, mine.Name) < 0 {
		c.addFlaw("fixed", "法定步骤不得置于同时办理、分单位办理或定期办理之内")
	}

	// The checker proves that a notice's required fields have values, so keeping them also rules out a path on which
	// one of them is dropped.
	for _, name := range l.NeededNames() {
		f, ours := t.Field(name), c.names[name]
		figure := f != nil && (f.IsNumeric() || f.Type == procedure.FieldDate)
		switch {
		case l.Show == nil || (!figure && !slices.Contains(c.fields, name)) || ours == "":
		case !slices.Contains(mine.NeededNames(), ours):
			c.addFlaw("fixed", "正文须载明依法应公布的%s", c.d.DisplayName(ours))
		case c.d.Field(ours) != nil && c.d.Field(ours).EmptyText() != "" && f.EmptyText() == "":
			c.addFlaw("fixed", "%s依法应予公布，须设为必填", c.d.DisplayName(ours))
		}
	}
}

// lastDayField returns the date field until which l waits, or on which its stage is due, or "".
func lastDayField(l flow.Line) string {
	switch {
	case l.Wait != nil:
		return l.Wait.Until
	case l.Ask != nil:
		return l.Ask.Due
	}
	return ""
}

// keepsLastDay reports whether the copy's line mine ends on the same date field as the template's line l, if l is a
// wait or the law fixes that date.
func (c *comparison) keepsLastDay(l, mine flow.Line) bool {
	isFixed := l.Wait != nil || slices.Contains(c.fields, lastDayField(l))
	return !isFixed || lastDayField(mine) == c.names[lastDayField(l)]
}

// keepsPeriods reports whether the copy's line mine keeps the fixed periods of the template's line l. A notice or
// wait may be longer.
func (c *comparison) keepsPeriods(l, mine flow.Line) bool {
	theirs, ours := c.template.PeriodsOf(l), c.d.PeriodsOf(mine)
	if !slices.ContainsFunc(theirs, func(p flow.Period) bool { return p.Fixed }) {
		return true
	}
	return slices.EqualFunc(theirs, ours, func(p, o flow.Period) bool {
		long := p.Length() == o.Length() || ((l.Show != nil || l.Wait != nil) && isNeverShorter(o, p))
		return sameTests(c.names.translateTests(p.When), o.When) && (long || !p.Fixed)
	})
}

// isNeverShorter reports whether the period p is at least as long as least, on whichever day they begin.
func isNeverShorter(p, least flow.Period) bool {
	days := map[calendar.Unit]int{calendar.Workday: 1, calendar.Month: 28, calendar.Year: 365}[p.Unit]
	return (p.Unit == least.Unit && p.N >= least.N) || (least.Unit == calendar.Day && p.N*days >= least.N)
}

// sameTests reports whether two lists of tests are equal, ignoring Fixed.
func sameTests(a, b []flow.Test) bool {
	return slices.EqualFunc(a, b, func(t, o flow.Test) bool {
		t.Fixed = o.Fixed
		return flow.EqualJSON(t, o)
	})
}
