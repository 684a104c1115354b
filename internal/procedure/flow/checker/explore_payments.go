package checker

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// addRaisedFields adds to raised the fields that the answer a to the line l may set without anybody's approval, among
// the paid amounts and the fields from which they are computed. For example, if the applicant may update a quantity
// after the approval, he can raise the total that is paid, and so the quantity is added.
//
// It adds no field if somebody who is neither the filer nor the payer updates an amount or enters the first one. Nor
// does it add a corrected amount, which goes back to the approval anyway, unless that amount is private.
func (e *explorer) addRaisedFields(l flow.Line, a flow.Answer, raised []string) []string {
	if a.SkipsForm || len(e.amounts) == 0 { // an answer such as a refusal skips the form, and so enters nothing
		return raised
	}

	isSamePayer := func(o *flow.Line) bool { return o.Ask.RecordsPayment() && flow.EqualJSON(o.Ask.Who, l.Ask.Who) }
	isEarlierAmount := func(f flow.Field) bool { return f.Type == procedure.FieldMoney && e.d.IsLater(l.Name, f.At) }
	mayBeFilerOrPayer := !e.isIndependent(l, a) || e.d.HasLine(isSamePayer)
	for _, name := range e.d.WithSources(e.amounts) {
		f := cmp.Or(e.d.Field(name), &flow.Field{})
		isTyped := f.Computed == nil

		enters := f.At == l.Name && (mayBeFilerOrPayer || slices.ContainsFunc(e.d.Form, isEarlierAmount))
		correctsPrivateAmount := l.Ask.Corrects && f.At == "" && e.d.IsPrivate(name) && e.d.IsFinalAmount(*f)
		revises := slices.Contains(a.Revises, name) // the answer changes a choice that was made at the filing
		updates := mayBeFilerOrPayer && slices.Contains(l.Ask.Updates, name)
		if isTyped && (enters || correctsPrivateAmount || revises || updates) {
			raised = withName(raised, name)
		}
	}

	return raised
}

// unseenAt returns those of the fields that a consent at the line l does not cover. Either they are amounts that its
// stage may not read, or they are entered in a parallel branch, and so perhaps only after the consent.
func unseenAt(d *flow.Definition, l flow.Line, fields []string) []string {
	return slices.DeleteFunc(slices.Clone(fields), func(name string) bool {
		f := d.Field(name)
		mayRead := len(f.Only) == 0 || slices.Contains(f.Only, l.Name) || f.At == l.Name
		isHiddenAmount := l.Ask != nil && !mayRead && d.IsFinalAmount(*f)
		return !isHiddenAmount && !d.AreParallel(f.At, l.Name)
	})
}

// entersAmount reports whether one of the amounts that may be paid is entered at the line l.
func (e *explorer) entersAmount(l flow.Line) bool {
	return slices.ContainsFunc(e.amounts, func(name string) bool { return e.d.Field(name).At == l.Name })
}

// warnOfSecondPayment warns if the stage l pays the amount that another one has paid.
func (e *explorer) warnOfSecondPayment(l flow.Line, s state) {
	paid := s.verdict.paid // the stage that has already paid on this path, or ""
	if paid == "" || paid == l.Name || e.d.IsPeriodic(l) {
		return
	}

	// A stage may name the field that it pays in Payment. Unless both do, the sum is the same if the form has only one.
	isSameAmount := !e.hasSecondAmount()
	if first, second := e.d.Stage(paid).Payment, l.Ask.Payment; first != nil && second != nil {
		isSameAmount = first.Amount == second.Amount
	}
	if isSameAmount {
		e.warnOnPath(l.Name, s, "pays.again", e.d.DisplayName(paid)+"已付款，本环节将重复支付同一笔款项",
			"一次性付款的，请为两个环节设置互斥条件，或在前一环节付款后办结；分次付款的，请分别设置金额字段")
	}
}

// warnOfRaisedAmount warns if the stage l can pay more than anybody has approved. If it does not declare its amount,
// a payer who enters one pays that one.
func (e *explorer) warnOfRaisedAmount(l flow.Line, s state) {
	for _, name := range e.amounts {
		f := e.d.Field(name)
		isPaid := (f.At == l.Name || !e.entersAmount(l)) && e.d.IsFinalAmount(*f)
		if payment := l.Ask.Payment; payment != nil {
			isPaid = name == payment.Amount
		}
		isCapped := f.Most > 0 && len(e.amounts) == 1 // the definition itself sets the only limit
		hasConsent := s.verdict.consent != ""
		needsApproval := l.Unapproved == "" // Unapproved is the author's reason why this line needs none
		if hasConsent && needsApproval && isPaid && !isCapped && e.isUncovered(name, s) {
			e.warnOnPath(
				l.Name,
				s,
				"pays.amount",
				"待支付的"+e.d.DisplayName(name)+"未经批准：该金额在最终审批后仍可填写或修改，或审批人无权查看",
				"请在金额确定后添加可查看该金额的审批环节，或限定其不超过已批准的金额；分次付款的，合计也不得超过"+
					waiverAdvice,
			)
		}
	}
}

// isUncovered reports whether a field's value is neither approved nor limited on the path to s. It is limited if an
// approved field bounds it (Field.Within), as an approved budget bounds the sum that is spent. It is also limited if a
// later condition has found it to be below a figure, as on the path that a case takes only below 5,000 yuan.
func (e *explorer) isUncovered(name string, s state) bool {
	f, values := e.d.Field(name), s.values()
	isUncovered := func(other string) bool { return e.isUncovered(other, s) }
	limits := func(t flow.Test) bool {
		// Unless it lists choices in Is, a test asks whether the field t.Of reaches a bound, such as 5,000 yuan.
		isBelow := len(t.Is) == 0 && values.Get(t.Of).Is != "" && !values.MeetsIgnoringNot(t)
		limitsFieldOrItsResult := isBelow && slices.Contains(e.d.WithSources([]string{t.Of}), name)

		// If another number reaches a share of this field, such as half of it, the field is at most twice that number.
		limitsByShare := t.Share != nil && t.Share.Of == name && !isBelow
		return limitsFieldOrItsResult || limitsByShare
	}

	isLimiting := func(l *flow.Line) bool {
		return e.d.IsLater(l.Name, f.At) && slices.ContainsFunc(flow.FlattenTests(e.d.TestsOf(*l)), limits)
	}
	if f == nil {
		return false
	}

	isWithinCoveredField := f.Within != "" && !isUncovered(f.Within)
	switch {
	case isWithinCoveredField || (f.At != "" && e.d.HasLine(isLimiting)):
		return false
	case f.Op() == flow.OpDifference: // the field is computed as A minus B, so it is covered if A is
		return isUncovered(f.Computed.Of[0])
	}

	return slices.Contains(s.verdict.raised, name) || slices.ContainsFunc(f.Sources(), isUncovered)
}

// warnOfRequestedAmount warns if the line l is a letter of grant that states the requested amount, and not the one that
// an earlier approval has set within it. Such a letter would promise 8,000 yuan where only 6,000 were approved.
func (e *explorer) warnOfRequestedAmount(l flow.Line, s state) {
	// Issue is the document that the line issues. e.says has what its words announce: a consent, or perhaps a grant.
	if l.Issue == nil || (e.says[l.Name] != flow.MeansConsent && e.says[l.Name] != flow.MayGrant) {
		return
	}

	stated := e.d.WithSources(l.Issue.Variables())
	covered := slices.Clone(stated) // with the limits within which a stated field lies; a limit comes before its field
	for _, f := range slices.Backward(e.d.Form) {
		covered = slicex.AppendMissing(covered, phrase.If(slices.Contains(covered, f.Name), f.Within))

		// An approving stage that this path has passed enters f, within the limit of another field.
		isSetByApproval := f.Within != "" &&
			f.Type != procedure.FieldDate &&
			f.At != "" &&
			flow.AsksConsent(e.d.Line(f.At)) &&
			s.Known.Get(f.At).Is != ""
		if isSetByApproval && slices.Contains(stated, f.Within) && !slices.Contains(covered, f.Name) {
			e.warnOnPath(
				l.Name,
				s,
				"issue.amount",
				"本步骤引用的是"+e.d.DisplayName(f.Within)+"，但实际批准的是可能更低的"+e.d.DisplayName(f.Name),
				"请改为引用批准的数额",
			)
		}
	}
}

// isGivenByPayer reports whether one person can give the consent of the line l, and pay afterwards.
func isGivenByPayer(d *flow.Definition, l flow.Line) bool {
	if l.Ask == nil || l.Ask.Sign.IsCosigned() { // cosigned: several people must agree
		return false
	}
	return d.HasLine(func(o *flow.Line) bool {
		return o.Ask.RecordsPayment() && !d.IsLater(l.Name, o.Name) && d.IsSamePost(o.Ask, l.Ask)
	})
}

// warnOfApprovingPayer warns if only the post that pays at the stage l has consented.
func (e *explorer) warnOfApprovingPayer(l flow.Line, s state) {
	approval := e.d.Line(s.verdict.consent)
	wasApprovedAtStage := approval != nil && flow.AsksConsent(approval)
	hasOtherPostConsented := s.verdict.seconded
	needsApproval := l.Unapproved == ""
	if !wasApprovedAtStage || hasOtherPostConsented || !needsApproval || !e.d.IsSamePost(approval.Ask, l.Ask) {
		return
	}
	e.warnOnPath(
		l.Name,
		s,
		"pays.approver",
		"本办件仅经付款岗位在"+e.d.DisplayName(approval.Name)+"审批，审批和付款可能由同一人完成",
		"请将付款交由其他岗位办理，或在此前添加其他岗位的审批环节",
	)
}
