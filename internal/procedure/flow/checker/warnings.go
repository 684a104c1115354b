package checker

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

// Staffing counts the units of a district in which the assignment rule (seat) looks for somebody, and those among them
// where it finds nobody.
type Staffing func(procedure.Seat) (all, vacant int)

// Warnings returns likely mistakes in a valid definition. They do not block its publication.
func Warnings(d *flow.Definition, staff Staffing) []flow.Flaw {
	c := &checker{d: d}
	lines, p := d.Lines(), d.Procedure()
	for _, l := range lines {
		c.locateAtLine(*l)
		switch {
		case l.Ask != nil:
			c.warnAboutOwnApproval(*l, p)
			c.warnAboutMisleadingLabels(*l)
			c.warnAboutUndeclaredPayment(*l)
			c.warnAboutHiddenPapers(*l)
			if !d.FallsToHead(l.Ask) {
				c.warnAboutRarePost(d.PostOf(l.Ask.Who), staff)
			}
			c.warnAboutBlockedPeriods(*l)
			c.warnAboutCoauthor(l.Ask)
		case l.Issue != nil:
			c.warnAboutMisleadingLetter(l.Issue)
		case l.Call != nil:
			c.warnAboutCall(*l)
		case l.Enter != nil:
			c.warnAboutRegister(*l.Enter)
		case l.Open != nil && !d.DeclaresMeanings() && !slices.Contains(flow.NamesIn(d.AllTests()...), l.Name):
			c.addWarning("open.ignored", "后续步骤均未引用子办件的结果，其未通过时本办件仍将继续流转。请添加条件跳转")
		}
	}

	for _, clock := range d.Clocks {
		starts := func(a flow.Act) bool { return a.Do == flow.Start && a.Clock == clock.Name }
		if !slices.ContainsFunc(lines, func(l *flow.Line) bool { return slices.ContainsFunc(l.ClockActs(), starts) }) {
			c.at = flow.Flaw{Clock: clock.Name, Message: "时限「" + clock.Title + "」"}
			c.addWarning("clock.unstarted", "本时限缺少起算步骤，%s。请在办理步骤中添加「起算」步骤",
				describeUnstartedClock(clock))
		}
	}

	c.warnAboutEmptyOffices(staff)
	c.warnAboutNeedlessFields()
	c.warnAboutComputed()
	c.warnOfDisclosures()
	c.warnAboutOpenPapers()
	c.warnAboutUnexplainedRefusals()
	c.warnAboutOpenPersonalData()
	return c.warnings
}

// WithoutWarningsOfTemplate returns warnings without those on recusal and on private fields that d's template has word
// for word. A template takes these into account, so they matter only for what a copy has changed.
func WithoutWarningsOfTemplate(d *flow.Definition, warnings []flow.Flaw) []flow.Flaw {
	template := library.Origin(d)
	if template == nil {
		return warnings
	}
	intended := Warnings(template.Expand(), func(procedure.Seat) (all, vacant int) { return 0, 0 })
	return slices.DeleteFunc(slices.Clone(warnings), func(w flow.Flaw) bool {
		return (w.Code == "seat.own" || w.Code == "private.derived") && slices.Contains(intended, w)
	})
}

// WarnOfUnapprovedChild returns a warning if only linked cases consent in d, and the one that l opens can complete
// without anybody's consent. child is its definition, or nil if it has none.
func WarnOfUnapprovedChild(d *flow.Definition, l flow.Line, child *flow.Definition) []flow.Flaw {
	isWaived := func(o *flow.Line) bool { return flow.IsApproval(o) && o.Unapproved != "" }
	if child == nil || !child.HasLine(isWaived) || d.HasLine(flow.AsksConsent) ||
		d.HasLine(isWaived) {
		return nil
	}
	c := &checker{d: d}
	c.locateAtLine(l)
	c.addWarning("open.unapproved",
		"「%s」未经任何人同意即可办结，且本事项未设审批。如需审批，请添加审批环节", child.Name)
	return c.warnings
}

func describeUnstartedClock(clock flow.Clock) string {
	switch {
	case clock.Lapses != "":
		return "办件不会因超期而失效"
	case clock.Late != nil:
		return "超期后不会触发督办"
	}
	return "因此不会生效"
}

// warnAboutOwnApproval warns of an approval that is held by a post which may also file the case.
func (c *checker) warnAboutOwnApproval(l flow.Line, p procedure.Procedure) {
	s, _ := p.Stage(l.Name)
	approves := !l.Ask.IsAdvisory() && slices.ContainsFunc(l.Ask.Answers, flow.Answer.IsConsent)
	switch role := s.Seat.Role; {
	case !p.CanBeOpenedFor(role):
	case p.ExcludesApplicant(s, role) && !slices.Contains(c.d.Starts, role):
		// If all staff may file, every approver may too. That needs no warning.
	case p.ExcludesApplicant(s, role):
		c.addWarning("seat.own", "%s既可发起，又负责本环节审批。发起人本人须回避，岗位无其他人员时交上一级办理。%s",
			c.d.PostTitle(role),
			"如本环节仅为受理或核实，且须由发起人办理，请在其后添加他人审批的环节，或将答复含义由「同意」改为「完成或转交」")
	case approves:
		c.addWarning("seat.own",
			"%s既可发起，又负责本环节审批，其发起的办件将由其自行审批%s。如需避免，请更换岗位",
			c.d.PostTitle(role), phrase.If(c.d.DeclaresMeanings(), "，另须经他人同意"))
	}
}

// warnAboutBlockedPeriods warns of a recurring stage at which one unit that does not answer delays the next
// repetition for all.
func (c *checker) warnAboutBlockedPeriods(l flow.Line) {
	frames := c.d.EnclosingLists(l.Name)
	every := slices.IndexFunc(frames, func(f flow.EnclosingList) bool {
		return f.Line.Every != nil && f.Line.Every.Times > 1
	})
	if every < 0 || l.Ask.Silence != "" {
		return
	}
	inEach := slices.ContainsFunc(frames[every:], func(f flow.EnclosingList) bool { return f.Line.Each != nil })
	if inEach || (l.Ask.Sign == procedure.Collect && c.d.MayAskSeveral(l.Ask.Who)) {
		c.addWarning("every.waits",
			"任一单位未办理时，其他单位均无法进入下一期。请改为各单位分别定期办理，或将本环节设为到期自动流转")
	}
}

// warnAboutRarePost warns of a post that is vacant in at least half of the units where it may be looked up.
func (c *checker) warnAboutRarePost(w flow.Who, staff Staffing) {
	// An answer can assign a case (派单) only to units that have the post, so such an assignee needs no warning.
	if c.d.FindNaming(w.At) != nil || w.IsFiler() || procedure.Where(w.At) == procedure.AtDistrict {
		return
	}
	all, lacking := staff(c.d.Seat(w))
	if lacking > 0 && 2*lacking >= all && !w.Role.IsOffice() {
		c.addVacancy(&c.warnings, "seat.rare",
			"%d 个%s中有 %d 个无%s，其办件在本环节将无人办理。请先设置任职或更换岗位",
			all, w.Role.Level().Title(), lacking, c.d.PostTitle(w.Role))
	}
}

// coauthorDays is the period in working days after which the silence of a co-authoring body is consent
// (政府信息公开条例, article 34).
const coauthorDays = 15

// checkCoauthor checks that a stage whose silence counts as consent leaves its holder the period of the law.
func (c *checker) checkCoauthor(s *flow.Stage) {
	isShort := func(p flow.Period) bool { return p.Unit != calendar.Workday || p.N < coauthorDays }
	if s.Coauthor && (s.Silence == "" || len(s.Within) == 0 || slices.ContainsFunc(s.Within, isShort)) {
		c.addFlaw("silence",
			"共同制作信息的机关 %d 个工作日内未提出意见的，方可视为同意（政府信息公开条例第三十四条）：请设置足够的期限，并选择到期不再等待",
			coauthorDays)
	}
}

// warnAboutCoauthor warns of silence as consent in a definition that is unlikely to be a request for
// government information.
func (c *checker) warnAboutCoauthor(s *flow.Stage) {
	if s.Coauthor && (!c.d.Public || c.d.RecordsPayment()) {
		c.addWarning("silence.coauthor",
			"到期视为同意仅适用于政府信息公开申请征求共同制作机关的意见。本事项可能不属于此类申请，请核对")
	}
}

// warnAboutNeedlessFields warns of an answer that forces the official to fill in a required number although it only
// refuses, takes a detour or extends a deadline.
func (c *checker) warnAboutNeedlessFields() {
	kit := c.d.Procedure()
	for _, l := range c.d.Lines() {
		f := slicex.Locate(c.d.Form, func(f flow.Field) bool {
			return f.At == l.Name && !f.Optional && f.Computed == nil && f.IsNumeric()
		})
		if l.Ask == nil || f == nil {
			continue
		}
		stage, _ := kit.Stage(l.Name)
		for i, a := range l.Ask.Answers {
			extends := slices.ContainsFunc(a.Clocks, func(act flow.Act) bool { return act.Do == flow.Extend })
			if (a.Danger || a.Aside || extends) && stage.Options[i].TakesForm() {
				c.locateAtLine(*l)
				c.addWarning("answer.form",
					"答复「%s」也须先填写「%s」。如无必要，请在该答复的「设置」中勾选「无需填表」", a.Label, f.Title)
			}
		}
	}
}
