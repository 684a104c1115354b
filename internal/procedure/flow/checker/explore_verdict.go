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

// This part of the checker proves that the outcome of each path agrees with the answers given on it. A case must not be
// approved while a refusal or a return for rework is unresolved, or without the consent of somebody other than its
// filer. No payment may be made twice.

// verdict sums up the answers on a path. Its lists hold names of steps (lines), and are never changed in place.
type verdict struct {
	consent  string   // the earliest line that has consented, or has approved without consent; empty: none
	refusals []string // refusals that nobody has overruled
	returns  []string // returns that have neither led back nor been followed by consent
	payments []string
	update   string // the stage that has updated fields in the current change or period; empty: none
	rejecter string // the stage that has returned that update, until it is rewritten or reviewed again; empty: none
	effects
}

func withName(names []string, name string) []string {
	return slices.Compact(slices.Sorted(slices.Values(append(slices.Clip(names), name))))
}

// reopenLine returns the verdict when a case reaches l. Earlier answers of l and its nested lines are dropped, because
// they will be given again or are no longer needed. A return is resolved once the case is back at a stage, notice or
// linked case that is not after it. A refusal is kept if l is skipped only because of other answers.
func (e *explorer) reopenLine(l flow.Line, values flow.Values, v verdict) verdict {
	if !e.judges {
		return v
	}

	lines := flow.FlattenLines([]flow.Line{l})
	isReopened := func(name string) bool {
		return slices.ContainsFunc(lines, func(o *flow.Line) bool { return o.Name == name })
	}
	isFulfilled := func(name string) bool {
		return ((l.Ask != nil || l.Show != nil || l.Open != nil) && e.d.IsLater(name, l.Name)) || isReopened(name)
	}
	if isReopened(v.consent) {
		v.consent = ""
	}
	if values.Hold(l.When) || !values.Hold(testsOfForm(e.d, l.When)) {
		v.refusals = slices.DeleteFunc(slices.Clone(v.refusals), isReopened)
	}

	v.returns = slices.DeleteFunc(slices.Clone(v.returns), isFulfilled)
	return v
}

// testsOfForm returns those of tests that read no answer of a line.
func testsOfForm(d *flow.Definition, tests []flow.Test) []flow.Test {
	isLine := func(name string) bool { return d.Line(name) != nil }
	return slices.DeleteFunc(
		slices.Clone(tests),
		func(t flow.Test) bool { return slices.ContainsFunc(flow.NamesIn(t), isLine) },
	)
}

// noteRewinds adds to e.rewinds the states to which a correction after a payment can lead back. The sample forms differ
// only in what conditions test, but any changed field leads back to the first line that has read it. s is the state
// after the correction.
func (e *explorer) noteRewinds(s state) {
	if len(s.verdict.payments) == 0 {
		return
	}
	var read []string
	for i, visit := range s.Path {
		before := len(read)
		for _, input := range visit.Inputs {
			if e.d.IsFiledField(input.Name) || (input.Name == string(procedure.AtCommunities) && e.d.Concerned != "") {
				read = slicex.AppendMissing(read, input.Name)
			}
		}
		if len(read) > before {
			back := s
			back.Walk = flow.Walk{At: visit.At, Known: s.Known, Path: s.Path[:i]}
			e.addRewind(back)
		}
	}
}

func (e *explorer) addRewind(s state) {
	if key := e.stateKey(s); !e.rewound[key] {
		e.rewound[key], e.rewinds = true, append(e.rewinds, trail{state: s})
	}
}

// judgeResult returns the verdict after the stage or linked case l has ended with an answer, and adds the
// flaws of a payment.
func (e *explorer) judgeResult(l flow.Line, code procedure.Answer, v verdict) verdict {
	switch {
	case !e.judges:
	case l.Open != nil && code == procedure.Answer(procedure.Completed):
		v = e.addConsent(l, v)
	case l.Open != nil && code == procedure.Answer(procedure.Rejected) && l.Nonbinding == "" && e.isStrict():
		v.refusals = withName(v.refusals, l.Name) // earlier formats have the warning open.ignored
	case l.Ask != nil && l.Ask.Answer(code) != nil:
		v = e.judgeAnswer(l, *l.Ask.Answer(code), v)
	}
	return v
}

// addConsent returns v after l has consented. Keeping only the earliest line of the order keeps the
// number of states small.
func (e *explorer) addConsent(l flow.Line, v verdict) verdict {
	v.returns, v.rejecter = nil, ""
	if v.consent == "" || e.d.IsLater(v.consent, l.Name) {
		v.consent = l.Name
	}
	return v
}

// isIndependent reports whether the answer a to the stage l always comes from a person other than the applicant.
func (e *explorer) isIndependent(l flow.Line, a flow.Answer) bool {
	return a.Resident == "" && cached(e.independent, l.Name, func() bool {
		return flow.ExcludesFiler(e.compiled, *e.compiledStage(l.Name)) && flow.IsHumanStage(&l)
	})
}

// compiledStage returns the stage of a line as the workflow has it, or an empty stage.
func (e *explorer) compiledStage(name string) *procedure.Stage {
	return cached(e.stages, name, func() *procedure.Stage {
		stage, _ := e.compiled.Stage(name)
		return &stage
	})
}

// judgeAnswer returns the verdict after the answer a to the stage l.
func (e *explorer) judgeAnswer(l flow.Line, a flow.Answer, v verdict) verdict {
	stage := e.compiledStage(l.Name)
	independent := e.isIndependent(l, a)
	if a.Overrules && independent {
		v.refusals = slices.DeleteFunc(slices.Clone(v.refusals), func(name string) bool {
			return !e.d.AreParallel(name, l.Name)
		})
	}

	if v.rejecter == l.Name {
		v.rejecter = ""
	}

	switch means := e.d.MeaningOf(l, a); {
	case !l.Ask.DecidesCase(a):
	case means == flow.MeansConsent && independent:
		v = e.addConsent(l, v)
	case l.Nonbinding != "":
	case means == flow.MeansRefusal:
		v.refusals = withName(v.refusals, l.Name)
	case means == flow.MeansReturn:
		v.returns = withName(v.returns, l.Name)
		v.rejecter = phrase.If(v.update != "", l.Name)
	}

	takesForm := func(o procedure.Option) bool { return o.Answer == a.Answer && o.TakesForm() }
	if len(l.Ask.Updates) > 0 && stage.FollowsUp && slices.ContainsFunc(stage.Options, takesForm) {
		v.update, v.rejecter = l.Name, ""
	}

	if a.Pays {
		e.reportStanding(e.addRefusalsAround(l, v))
		if slices.Contains(v.payments, l.Name) {
			e.locateAtLine(l)
			e.addMeaningFinding("pays.twice",
				"付款后仍可返回本环节，将造成重复付款。请删除付款后的退回和补正；分期付款请使用「定期办理」")
		}
		v.payments = withName(v.payments, l.Name)
	}

	return v
}

// judgeLine adds the flaws of a line that is carried out in the state s, and returns the verdict after it.
func (e *explorer) judgeLine(l flow.Line, s state) verdict {
	v := s.verdict
	if !e.judges {
		return v
	}
	defer e.locateAtLine(l)

	e.checkQuotedReason(l, s)
	e.checkQuotedRefusal(l, v)
	e.checkUpdatedAmount(l)
	if !flow.IsApproval(&l) {
		return v
	}

	e.reportStanding(e.addRefusalsAround(l, v))
	e.locateAtLine(l)
	if v.consent == "" && l.Unapproved == "" && (e.isStrict() || e.d.HasLine(flow.AsksConsent)) {
		e.addMeaningFinding("consent.missing",
			"部分办件未经发起人以外的人员同意即可到达本步骤%s。请检查各审批环节的条件和答复含义；确实无需审批的，请在本步骤写明原因",
			e.describeExample(s.form))
	}

	// The new verdict drops the refusals and returns, so that the lines after a phase do not report
	// the same flaws again.
	return verdict{consent: cmp.Or(v.consent, l.Name), payments: v.payments, effects: v.effects}
}

// reportStanding adds a flaw for each refusal and each return that is still in force when the case is approved or paid.
func (e *explorer) reportStanding(v verdict) {
	outcome := phrase.If(e.d.RecordsPayment(), "付款、") + "获得批准"
	for _, name := range v.refusals {
		e.locateAtLine(*e.d.Line(name))
		if e.d.Line(name).Open != nil {
			e.addMeaningFinding("refusal.ignored",
				"子办件未通过时，本办件仍可能%s。请添加条件跳转；其结果仅供参考的，请在本步骤写明原因", outcome)
			continue
		}
		e.addMeaningFinding("refusal.ignored",
			"本环节不同意后，办件仍可能%s。请转至「未通过」的办结步骤或有权推翻该意见的环节；意见仅供参考的，请在本环节写明原因",
			outcome)
	}
	for _, name := range v.returns {
		e.locateAtLine(*e.d.Line(name))
		e.addMeaningFinding("return.ignored",
			"本环节退回后，办件未经本环节重审或他人同意即可能%s。请将该答复转至此前的环节", outcome)
	}
}

// checkQuotedReason adds a flaw if a document after a refusal quotes the opinion of a consent, and not
// that of the refusal.
func (e *explorer) checkQuotedReason(l flow.Line, s state) {
	quotesOpinion := func(stage string) bool {
		return slices.Contains(l.Issue.Variables(), stage+"."+procedure.PartOpinion)
	}
	if len(s.verdict.refusals) == 0 || slices.Contains(l.Issue.Variables(), flow.CaseReason) ||
		slices.ContainsFunc(s.verdict.refusals, quotesOpinion) {
		return
	}
	for _, name := range e.d.QuotedStages(l) {
		a := e.d.Stage(name).Answer(procedure.Answer(s.Known.Get(name).Is))
		if a != nil && quotesOpinion(name) && e.d.MeaningOf(*e.d.Line(name), *a) == flow.MeansConsent {
			e.addMeaningFinding("text.reason", "%s不同意时，文书仍引用%s的同意意见。请改用「%s」",
				e.d.DisplayName(s.verdict.refusals[0]), e.d.DisplayName(name), flow.CaseWords[flow.CaseReason])
		}
	}
}

// checkQuotedRefusal adds a flaw if a document names a refuser or a reason, although no refusal stands and no end
// turns the case down.
func (e *explorer) checkQuotedRefusal(l flow.Line, v verdict) {
	for _, name := range l.Issue.Variables() {
		if (name != flow.CaseRefuser && name != flow.CaseReason) || len(v.refusals)+len(v.returns) > 0 {
			continue
		}
		if end := e.d.EndAfterDocuments(l); end == nil || !end.TurnsDown() {
			e.addFlaw("text.refusal",
				"到达本步骤时可能无人表示不同意，「%s」将无内容。请改用「%s」或某一环节的意见；不予批准的文书之后须紧接「未通过」的办结步骤",
				flow.CaseWords[name], flow.CaseWords[flow.CaseApprover])
		}
	}
}

// checkRefusedUpdate adds a flaw for each refusal and return that stands when a change has updated
// fields and goes back. A return that has led back still stands if nobody has rewritten the fields.
func (e *explorer) checkRefusedUpdate(v verdict) {
	if v.update == "" {
		return
	}
	for _, name := range slicex.AppendMissing(slices.Concat(v.refusals, v.returns), v.rejecter) {
		e.locateAtLine(*e.d.Line(name))
		e.addFlaw("change.refused",
			"本环节不同意或退回后，%s更新的字段仍然生效。请将「更新字段」设在该变更的最终审批环节，此前的环节仅填报变更情况",
			e.d.DisplayName(v.update))
	}
}

// closePeriod returns the verdict v as the next period begins with it, since each has its own payments and updates.
// before is the verdict before the first period.
func (e *explorer) closePeriod(v, before verdict, goesOn bool) verdict {
	if goesOn && v.update != before.update {
		e.checkRefusedUpdate(verdict{update: v.update, rejecter: v.rejecter})
	}

	v.payments = before.payments
	v.update, v.rejecter = before.update, before.rejecter
	return v
}

// addRefusalsAround returns v with the refusals that may stand in the lanes beside the line l, at any depth.
func (e *explorer) addRefusalsAround(l flow.Line, v verdict) verdict {
	for _, outer := range e.d.EnclosingLists(l.Name) {
		v = e.addRefusalsBeside(*outer.Line, outer.Lane, v)
	}
	return v
}

// addRefusalsBeside returns v with the refusals that other lanes of l may have given and gone on with when the lane own
// jumps out. The lines after l cannot test these, because they know only the answers of the lane that has left.
func (e *explorer) addRefusalsBeside(l flow.Line, own int, v verdict) verdict {
	for i, list := range l.Lists() {
		if !e.judges || (i == own && l.Each == nil) {
			continue
		}
		lane := flow.FlattenLines(list)
		for _, o := range lane {
			goesOn := func(a flow.Answer) bool {
				stays := a.Then == "" ||
					slices.ContainsFunc(lane, func(to *flow.Line) bool { return to.Name == a.Then && to.End == nil })
				return stays && e.d.MeaningOf(*o, a) == flow.MeansRefusal && o.Ask.DecidesCase(a)
			}
			if o.Ask != nil && o.Nonbinding == "" && slices.ContainsFunc(o.Ask.Answers, goesOn) {
				v.refusals = withName(v.refusals, o.Name)
			}
		}
	}
	return v
}

// Doubts returns the warnings that follow from the paths of a valid definition: of what a case can pay, issue or miss
// on its way and, without declared meanings, of how it can end against its answers. The search has a budget of its own,
// so it cannot make a definition too large to be published.
func Doubts(source *flow.Definition) []flow.Flaw {
	d := source.Expand()
	c := &checker{d: d.Clone(), source: source, borrows: !d.DeclaresMeanings()}
	if c.borrows {
		c.d.BorrowMeanings()
	}

	c.checkStructure()
	if len(c.flaws) > 0 {
		return nil
	}
	guesses := hasUntickedPayment(d)
	for _, l := range c.d.Lines() {
		for i, a := range cmp.Or(l.Ask, &flow.Stage{}).Answers {
			l.Ask.Answers[i].Pays = a.Pays || (guesses && paysWithoutTick(a))
		}
	}

	e := newExplorer(c)
	e.judges, e.compiled = true, d.Procedure()
	e.exploreAllFilings()
	return source.LocateInSource(c.warnings)
}

// belongsToSupplement reports whether l has the name of a line that expandSupplements adds. Parts of these lines may be
// unreachable, because the ways out of a supplement (补正) depend on whether the case has paid money.
func belongsToSupplement(l flow.Line) bool {
	return strings.HasSuffix(l.Name, flow.SupplySuffix) || strings.HasSuffix(l.Name, flow.DroppedSuffix) ||
		strings.HasSuffix(l.Name, flow.LapsedSuffix)
}
