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

// While the checker explores the paths through a definition, it tracks what each path pays, issues or enters into a
// register. It warns where that contradicts the decision, as when money is paid before the last approval.

// effects is what a path has paid, issued or entered so far. The explorer warns where it contradicts the decision.
type effects struct {
	given  string // the first line that has paid or granted, while a refusal would contradict it
	denied string // the line that has told of a refusal which nobody gave
	// the stage that has paid last, unless something has happened since that calls for another payment
	paid      string
	raised    []string              // the fields behind a paid amount that no consent has seen; never changed in place
	ofUnits   flow.Values           // the answers to the approvals in an `each`, which the walk does not pass on
	timed     map[string]clockState // the clocks as they stood at the approval
	executing bool                  // the approved case has passed a phase, or has begun its periods
	mayDeny   bool                  // since the last consent somebody has refused, or the execution has gone on
	seconded  bool                  // a post that does not pay has consented
}

const waiverAdvice = "；确需如此办理的，请在本步骤的「无需审批的办件」中写明原因"

// warnOnPath warns of a fault of the line called name, once. Its example is the path to the state s,
// which stands at e.at.
func (e *explorer) warnOnPath(name string, s state, code, fault, remedy string) {
	if slices.ContainsFunc(e.warnings, func(w flow.Flaw) bool {
		return w.Code == code && (w.Line == name || code == "clock.lapses")
	}) {
		return
	}
	delete(e.examples, e.at.Line) // it may be that of another path
	path := "发起" + e.describeExample(s.form)
	for _, v := range s.Known {
		path += phrase.If(e.d.Line(v.Name) != nil && v.Name != e.at.Line, " → "+e.d.DisplayName(v.Name)+v.Text)
	}
	message := e.d.DisplayName(name) + "：" + fault + "。示例路径：" + path + " → " + e.at.Message + "。" + remedy
	e.warnings = append(e.warnings, flow.Flaw{Code: code, Line: name, Message: message})
}

// warnOfEarlyEffect warns that the line called name pays or grants too early. but says in Chinese how the case stands.
func (e *explorer) warnOfEarlyEffect(name string, s state, but string) {
	if e.d.Stage(name) != nil {
		e.warnOnPath(name, s, "pays.early", "款项已支付，"+but, "请将付款移至最后一个审批环节之后"+waiverAdvice)
		return
	}
	e.warnOnPath(name, s, "grant.early", "本步骤的内容易被视为已批准，"+but,
		"请将本步骤移至最后一个审批环节之后并仅用于已批准的办件，或写明其并非最终决定"+waiverAdvice)
}

// followLine warns of what the line l does in the state s, and returns the effects after it.
func (e *explorer) followLine(l flow.Line, s state) effects {
	v := &s.verdict
	v.executing = v.executing || l.Phase != "" || (l.Every != nil && v.consent != "")
	if v.consent != "" && marksProgress(e.d, l, v.executing) {
		v.given = ""
		v.paid = ""
		v.mayDeny = v.mayDeny || v.executing
	}

	isInterim := l.Copy != nil || (l.Show != nil && l.Show.For != nil) // it may tell of the consent of an earlier stage
	isApproved := v.consent != "" && len(v.refusals)+len(v.returns) == 0 && !v.mayDeny && !v.executing
	switch says := e.says[l.Name]; {
	case says == flow.MeansConsent && len(v.refusals) > 0 && l.Unapproved == "":
		e.warnOfEarlyEffect(l.Name, s, "但此前已有环节不同意")
	case says == flow.MeansConsent && (v.consent == "" || !isInterim), says == flow.MayGrant && isApproved:
		v.given = e.noteGiven(l, s)
	case says == flow.MeansRefusal && !v.mayDeny && !isInterim:
		v.denied = l.Name
	}

	switch {
	case l.TurnsDown() && v.given != "":
		e.warnOfEarlyEffect(v.given, s, "但办件仍可能不通过")
	case flow.IsApproval(&l) && v.denied != "":
		e.warnOnPath(v.denied, s, "denial.approved", "本步骤适用于不予批准的办件，但已批准的办件也会经过本步骤",
			"请为批准和不予批准分别设置内容；不予批准的步骤仅可由不同意的答复转入，其后须紧接「未通过」的办结步骤")
	case flow.IsApproval(&l) && v.consent == "": // the line says why nobody consents
		v.given, v.raised = "", nil
	}

	e.warnOfLapse(l, s)
	e.warnOfMissingSigner(l, s)
	e.warnOfRequestedAmount(l, s)
	return v.effects
}

// marksProgress reports whether time passes or work is reported at the line l, so that a later refusal concerns
// something new. Before the execution only the applicant's work counts, because the work of others may be the
// preparation of a further approval.
func marksProgress(d *flow.Definition, l flow.Line, executing bool) bool {
	if l.Ask == nil {
		return l.Wait != nil || l.Every != nil
	}
	isApplicants := l.Ask.Who.IsFiler() || slices.Contains(d.Starts, l.Ask.Who.Role)
	return l.Ask.Anytime || (!flow.AsksConsent(&l) && !l.Ask.RecordsPayment() && (executing || isApplicants))
}

// noteGiven returns the new value of effects.given after the line l has made a payment or a grant. It warns if a stage
// that runs parallel to l may not have consented yet.
func (e *explorer) noteGiven(l flow.Line, s state) string {
	v := s.verdict
	undecided := v.consent == "" || e.d.AreParallel(v.consent, l.Name)
	paysRest := func(o *flow.Line) bool { return l.Ask != nil && o.Ask.RecordsPayment() && e.d.IsLater(o.Name, l.Name) }
	if l.Unapproved != "" || (!undecided && (e.d.IsPeriodic(l) || e.d.HasLine(paysRest))) {
		return v.given
	}
	for _, o := range e.d.Lines() {
		mayRefuse := o.Nonbinding == "" && !v.executing &&
			(o.Open != nil || slices.Contains(e.d.MeaningsOf(*o), flow.MeansRefusal))
		if flow.CanConsent(o) && (undecided || mayRefuse) && e.d.AreParallel(o.Name, l.Name) {
			e.warnOfEarlyEffect(l.Name, s, "但同时办理的"+e.d.DisplayName(o.Name)+"可能尚未同意")
		}
	}
	return cmp.Or(v.given, l.Name)
}

// followResult warns of what the line l does by ending with an answer in the state s, and returns the effects after it.
func (e *explorer) followResult(l flow.Line, code procedure.Answer, s state) effects {
	v := &s.verdict
	consents := e.judgeResult(l, code, verdict{}).consent != ""
	a := cmp.Or(
		e.d.AnswerOf(flow.Value{Name: l.Name, Is: string(code)}),
		&flow.Answer{Means: flow.MeansDone, SkipsForm: true},
	)
	e.locateAtLine(l)
	v.raised = e.addRaisedFields(l, *a, v.raised)
	if flow.AsksConsent(&l) && l.Nonbinding == "" && e.d.EachAround(l.Name) != nil {
		v.ofUnits = v.ofUnits.With(flow.Value{Name: l.Name, Is: string(code)})
	}
	if consents && v.consent == "" && v.given != "" {
		e.warnOfEarlyEffect(v.given, s, "但办件尚未经任何人同意")
	}

	// A consent after a payment allows a further instalment. A payment with a condition is taken to be one of several
	// alternatives, and not an instalment.
	isInstalment := consents && v.paid != "" && len(e.d.Line(v.paid).When) == 0
	if isInstalment || (!a.SkipsForm && e.entersAmount(l)) {
		v.paid = ""
	}

	v.seconded = v.seconded || (consents && e.d.RecordsPayment() && !isGivenByPayer(e.d, l))
	if a.Pays {
		e.warnOfApprovingPayer(l, s)
		e.warnOfUntieredAmount(l, s)
		e.warnOfRaisedAmount(l, s)
		e.warnOfSecondPayment(l, s)
		v.given, v.paid = e.noteGiven(l, s), l.Name
	}

	switch means := e.d.MeaningOf(l, *a); {
	case means == flow.MeansReturn || code == procedure.Return: // the application is decided anew
		v.given, v.denied = "", ""
	case means == flow.MeansRefusal || e.soundsLikeDenial(a.Label):
		v.mayDeny = true
	case consents:
		v.raised, v.mayDeny = unseenAt(e.d, l, v.raised), false
	}

	if consents && (v.consent == "" || flow.LineIndex(e.d.Order, l.Name) >= 0) { // lanes after an approval carry it out
		v.timed = s.clocks
	}
	return v.effects
}

// soundsLikeDenial reports whether the label of an answer turns something down.
func (e *explorer) soundsLikeDenial(label string) bool {
	return cached(e.denials, label, func() bool { return flow.DenialPattern.MatchString(label) })
}

// warnOfLapse warns if an approved case waits at the line l while a lapsing clock runs. One that was started after the
// approval is a period of validity, which may run until the payment is due.
func (e *explorer) warnOfLapse(l flow.Line, s state) {
	v := s.verdict
	awaitsAnswer := l.Ask != nil && !l.Ask.Corrects
	awaitsPeriod := l.Ask == nil && l.Clock == nil && len(e.d.PeriodsOf(l)) > 0

	waits := awaitsAnswer || awaitsPeriod || l.Wait != nil
	isAhead := func(o *flow.Line) bool {
		return flow.CanConsent(o) && !e.d.IsLater(l.Name, o.Name) && !e.d.IsInChange(o.Name)
	}
	for _, clock := range e.d.Clocks {
		if !waits || clock.Lapses == "" || s.clocks[clock.Name] != clockRunning || v.consent == "" ||
			len(v.refusals)+len(v.returns) > 0 {
			continue
		}
		if l.Ask.RecordsPayment() ||
			(v.timed[clock.Name] != 0 && (v.executing || !e.d.HasLine(isAhead))) {
			e.warnOnPath(l.Name, s, "clock.lapses", "办件已批准，但时限「"+clock.Title+"」仍在计时，到期将导致办件失效",
				"请在本步骤之前添加结束该时限的步骤；批准后另有有效期的，请另设时限，自批准后起算")
		}
	}
}

// warnOfMissingSigner warns of a letter that its addressee signs. After several bodies have consented side by side, it
// also warns if the author has written no signature, or that of an earlier stage in a body which has decided nothing.
func (e *explorer) warnOfMissingSigner(l flow.Line, s state) {
	const remedy = "请在「出具文书」步骤中指定落款：由牵头单位落款的，选择其审批环节的办理单位；联合落款的，选择「同意的单位」"
	if l.Issue == nil {
		return
	}

	approvers, written := e.d.LastApprovers(l, s.Known.With(s.verdict.ofUnits...)), e.source.Line(l.Name)
	isOfUnits := func(name string) bool { return e.d.Stage(name).Who.At == flow.Unit && s.Known.Get(name).Is == "" }
	signer, _ := e.d.SplitAnswerVariable(strings.Trim(l.Issue.Signed, "{}"))
	coversSigner := func(name string) bool { return !e.d.IsLater(name, signer) || e.d.IsSameBody(name, signer) }
	switch {
	case l.Issue.Signed != "" && l.Issue.Signed == l.Issue.To:
		e.warnOnPath(l.Name, s, "issue.signer", "落款单位与收文单位相同",
			"请将落款改为「同意的单位」或作出决定环节的办理单位")
	case (len(approvers) < 2 && !slices.ContainsFunc(approvers, isOfUnits)) || e.d.IsSignedByChooser(l, s.Known):
	case (written == nil || written.IsUnsigned()) && slices.Contains(l.Issue.Variables(), flow.CaseApprover):
		e.warnOnPath(l.Name, s, "issue.signer", "多个单位同时同意，但文书未指定落款，将由各单位联合落款", remedy)
	case signer != "" && !flow.AsksConsent(e.d.Line(signer)) && !slices.ContainsFunc(approvers, coversSigner):
		e.warnOnPath(l.Name, s, "issue.signer",
			"多个单位同时同意，但落款为"+e.d.DisplayName(signer)+"的办理单位，该单位未作出决定", remedy)
	}
}

// warnOfEmptyField warns if a field that was left empty decides at the line l whether the case gets an approval.
func (e *explorer) warnOfEmptyField(l flow.Line, s state, values flow.Values) {
	isEmpty := func(name string) bool { return e.isLeftEmpty(name, values) }
	failsAnyway := func(t flow.Test) bool {
		return !values.HoldsTest(t) && !slices.ContainsFunc(flow.NamesIn(t), isEmpty)
	}
	isUpperLimit := func(t flow.Test) bool { return t.Not && len(t.Is) == 0 && isEmpty(t.Of) }
	var tests []flow.Test
	switch asks := slices.ContainsFunc(flow.FlattenLines([]flow.Line{l}), flow.CanConsent); {
	case slices.ContainsFunc(l.When, failsAnyway):
	case l.Go != "" || l.End != nil, asks && !values.Hold(l.When) && !slices.ContainsFunc(l.When, isUpperLimit):
		// Of the skipped approvals, only the top tier is checked. It is the one without an upper limit.
		tests = l.When
	case asks && values.Hold(l.When) && l.Ask != nil:
		tests = slices.Concat(slicex.Map(l.Ask.Answers, func(a flow.Answer) []flow.Test { return a.When })...)
	}

	if name := slicex.Locate(flow.NamesIn(tests...), isEmpty); name != nil {
		e.at = flow.Flaw{
			Line:    l.Name,
			Message: e.d.DisplayName(*name) + "未填写，" + phrase.If(!values.Hold(l.When), "跳过") + e.d.DisplayName(l.Name),
		}
		e.warnOnPath(
			l.Name,
			s,
			"when.empty",
			"条件引用的"+e.d.DisplayName(*name)+"允许留空，留空时可能绕过应有的审批",
			"请将该字段设为必填；属于计算字段的，请将其引用的字段设为必填",
		)
	}
}

// warnOfSkippedTier warns if a figure lets a case skip the approval l although its amount is large: the figure is an
// upper limit above which no other condition holds, or it is compared with only a part of the amount that is paid.
func (e *explorer) warnOfSkippedTier(l flow.Line, s state, values flow.Values) {
	failed := slices.DeleteFunc(slices.Clone(l.When), values.HoldsTest)
	if len(failed) != 1 || !slices.ContainsFunc(flow.FlattenLines([]flow.Line{l}), flow.CanConsent) {
		return
	}

	t := failed[0]
	limit, _ := t.Threshold()
	takesOver := func(o flow.Test) bool {
		least, _ := o.Threshold()
		return o.Of == l.Name || (o.Of == t.Of && least >= limit && values.HoldsTest(o))
	}
	consentJumps := func(a flow.Answer) bool { return a.Agrees() && a.Then != "" }
	jumpsByAmount := func(o *flow.Line) bool { return o.Go != "" && slices.Contains(flow.NamesIn(o.When...), t.Of) }

	// A jump by amount, or after consent, also counts as a next tier. The lines that it skips are for larger amounts.
	hasNextTier := slices.ContainsFunc(e.conditions, takesOver) || e.d.HasLine(jumpsByAmount) ||
		(l.Ask != nil && slices.ContainsFunc(l.Ask.Answers, consentJumps))
	total := slicex.Locate(e.d.Form, func(o flow.Field) bool {
		return (o.Op() == flow.OpSum || o.Op() == flow.OpProduct) && slices.Contains(o.Sources(), t.Of) &&
			slices.Contains(e.amounts, o.Name)
	})

	e.at = flow.Flaw{Line: l.Name, Message: "跳过" + e.d.DisplayName(l.Name)}
	hasBothLimits := len(slices.Compact(flow.NamesIn(l.When...))) < len(l.When)
	switch {
	case limit <= 1 || (cmp.Or(e.d.Field(t.Of), &flow.Field{}).Type != procedure.FieldMoney && !hasBothLimits):
		// The condition does not mark an approval tier, so there is nothing to warn of.
	case t.Not && !hasNextTier:
		e.warnOnPath(
			l.Name,
			s,
			"tier.limit",
			e.d.DisplayName(t.Of)+"超过本档上限后无对应的审批档次，数额较大的办件将缺少审批",
			"请取消上限，或在上限之上增设一档",
		)
	case !t.Not && total != nil && !slices.Contains(flow.NamesIn(e.conditions...), total.Name):
		e.warnOnPath(
			l.Name,
			s,
			"tier.part",
			"条件仅依据"+e.d.DisplayName(t.Of)+"，但实际支付的是"+e.d.DisplayName(total.Name)+"，大额付款也可能不经过本环节",
			"请将条件改为依据"+e.d.DisplayName(total.Name),
		)
	}
}

// isLeftEmpty reports whether a field was asked for and has no value. An unticked checkbox or multiple choice does not
// count as empty. Neither does a number for which some condition tests whether it is above zero.
func (e *explorer) isLeftEmpty(name string, values flow.Values) bool {
	f := e.d.Field(name)
	asksForAny := func(t flow.Test) bool {
		least, ok := t.Threshold()
		return ok && t.Of == name && least <= 1
	}
	isUnasked := func(source string) bool {
		o := cmp.Or(e.d.Field(source), &flow.Field{})
		return !values.Hold(o.When) || (o.At != "" && values.Get(o.At).Is == "")
	}

	return f != nil &&
		values.Get(name).Is == "" &&
		f.Type != procedure.FieldYes &&
		f.Type != procedure.FieldChoices &&
		!slices.ContainsFunc(e.conditions, asksForAny) &&
		!slices.ContainsFunc(e.d.WithSources([]string{name}), isUnasked)
}
