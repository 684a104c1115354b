package flow

import (
	"slices"

	"gongzhi/internal/procedure"
)

// This file handles stages that an external system answers. Such a system may report facts and results, but only people
// may decide.

// compileAwaited returns the answers and fields that an external system may send for the stage l.
func (d *Definition) compileAwaited(l Line) procedure.Awaited {
	a := procedure.Awaited{Step: l.Name, Title: l.Ask.Title}
	for _, answer := range l.Ask.Answers {
		a.Answers = append(a.Answers, procedure.AwaitedValue{Name: string(answer.Answer), Title: answer.Label})
	}
	for _, f := range d.Form {
		if f.At == l.Name && f.Computed == nil {
			a.Fields = append(a.Fields, procedure.AwaitedValue{Name: f.Name, Title: f.Title, Type: f.Type})
		}
	}
	return a
}

// checkSystem refuses the migration if the new version replaces the external system of the line reached, or no longer
// accepts the answers and fields that this system was told to send.
func (m *migrator) checkSystem(reached Line) {
	system := reached.connectionName()
	for _, old := range m.old.Lines() {
		next := m.next.Line(old.Name)
		switch {
		case old.connectionName() != system || next == nil || (old.Call != nil && old.Name != reached.Name):
		case next.connectionName() != system && next.connectionName() != "":
			m.refuse("本办件已交「%s」处理，新版已改为「%s」", system, next.connectionName())
		case old.Ask != nil && next.Ask != nil && next.connectionName() == system &&
			!m.next.compileAwaited(*next).Accepts(m.old.compileAwaited(*old)):
			m.refuse("本办件已交「%s」处理，新版修改了其答复「%s」所用的代码", system, old.Ask.Title)
		}
	}
}

// checkSystemStage checks that a stage which another system answers does nothing that only people may do.
func (c *checker) checkSystemStage(l Line, in listContext) {
	s := l.Ask
	if s.System == "" {
		return
	}

	c.checkConnectionName(s.System)
	switch {
	case in.each != nil:
		c.addFlaw("system.stage", "分单位办理的步骤内不得等待外部系统答复。请将本步骤移出")
	case s.Undated != "":
		c.addFlaw("system.stage", "等待外部系统答复须设置期限，以便到期跟进")
	case (s.Sign != procedure.Single && s.Sign != procedure.Any) || s.Corrects || len(s.Back) > 0:
		c.addFlaw("system.stage", "外部系统不得会签、修改申请表或退回。请将其答复转至人工办理的环节")
	}

	for _, a := range s.Answers {
		switch {
		case a.isConsent():
			c.addFlaw("system.decides",
				"外部系统无权审批，答复不得为「%s」。请改为其反馈的事实或结果，如「已办结」「查有记录」，再由人工决定",
				a.Label)
		case a.Names != nil || a.Pays || a.Joins || a.Attachment || a.Resident != "" ||
			len(a.Revises)+len(a.Clocks) > 0:
			c.addFlaw("system.stage",
				"外部系统的答复「%s」不得派单、付款、并案、更正、调整时限或要求附件，也不得由居民作出", a.Label)
		}
	}

	for _, name := range c.d.fieldsAskedAt(l.Name) {
		if f := c.d.Field(name); f.Type == procedure.FieldFile && !f.Optional {
			c.addFlaw("system.stage", "外部系统无法上传材料，「%s」不得设为必填", f.Title)
		}
	}
}

// whySystemDecides returns a Chinese reason why the external system at the stage own would decide a case with these
// values, or "". It would if its answer alone can refuse the case, skip a person's approval, or approve a case that no
// person has handled.
func (d *Definition) whySystemDecides(own *Line, values Values) string {
	g := newRoutes(d, own, values)
	after := func(stops func(*Line) bool) (reached []*Line) {
		for _, a := range own.Ask.OfferedAnswers(values) {
			reached = append(reached, g.reachableAfter(a, stops)...)
		}
		return reached
	}

	undecided, unattended := after(isDecision), after(isHumanStage)
	if slices.ContainsFunc(undecided, func(l *Line) bool { return l.End != nil && !isApproval(l) }) {
		return "其答复将直接导致申请不获批准"
	}

	for _, approval := range undecided {
		if !isDecision(approval) {
			continue
		}
		for _, a := range approval.Ask.Answers {
			next := newRoutes(d, approval, values).reachableAfter(a, func(l *Line) bool {
				return l == own || isDecision(l)
			})
			skipped := func(l *Line) bool {
				return l != approval && (isApproval(l) || isDecision(l)) && slices.Contains(undecided, l)
			}
			if a.isConsent() && slices.ContainsFunc(next, skipped) {
				return "仅凭其答复即可跳过「" + approval.Ask.Title + "」"
			}
		}
	}

	chooses := len(own.Ask.Answers) > 1 || slices.ContainsFunc(d.fieldsAskedAt(own.Name), func(name string) bool {
		return slices.Contains(namesIn(d.allTests()...), name)
	})

	granted := slices.ContainsFunc(unattended, func(l *Line) bool {
		return l.Phase != "" || (chooses && isApproval(l))
	})
	if granted && slices.Contains(g.reachableAfter(Answer{Then: d.Order[0].Name}, isHumanStage), own) {
		return "申请未经人工办理，仅凭其答复即获批准"
	}

	return ""
}

// isHumanStage reports whether a line is a stage that people answer, not an external system.
func isHumanStage(l *Line) bool { return l.Ask != nil && l.Ask.System == "" }
