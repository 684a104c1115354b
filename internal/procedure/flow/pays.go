package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file finds the stages of a definition that record a payment, and the form fields that hold its amount and its
// payee. It also warns the definition's author of unsafe payments, such as a sum that can be raised after its approval.
//
// A definition is a procedure that a district has written as data. Its steps are lines, and a line with an Ask is a
// stage, at which somebody answers. A field of its form is entered at the line that Field.At names, or at the filing if
// At is empty. A field is private if Field.Only lists the stages that may read it. A consent is an answer that approves
// the application.
//
// Before a definition is published, the explorer tries the paths that a case could take through it. It calls the warnOf
// functions below with a line l, and with the state s of a path that has reached l. s.verdict sums up that path, such
// as which line has consented. e.d is the definition, and e.amounts names the fields that it may pay.

// recordsPayment reports whether some answer of the stage says that money has been paid.
func (s *Stage) recordsPayment() bool {
	return s != nil && slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Pays })
}

// canPay is like recordsPayment, but also accepts a stage that only has an answer with the code procedure.Paid. The
// format in which definitions are stored has numbered versions, and many that were written before version 6 mark a
// payment by that code alone.
func (s *Stage) canPay() bool {
	return s.recordsPayment() || (s != nil && s.Answer(procedure.Paid) != nil)
}

func (d *Definition) recordsPayment() bool {
	return d.hasLine(func(l *Line) bool { return l.Ask.recordsPayment() })
}

// fieldsOfPayer returns the fields of some types that a paying stage may read, in the order in which they are entered.
func (d *Definition) fieldsOfPayer(types ...procedure.FieldType) []Field {
	lines := d.Lines()
	fields := slices.DeleteFunc(d.formMembers(), func(f Field) bool {
		return !slices.Contains(types, f.Type) || !slices.ContainsFunc(lines, func(l *Line) bool {
			isEnteredEarlier := d.isLater(l.Name, f.At)
			isEnteredHere := f.At == l.Name
			isOwnAmountOrPayee := isEnteredHere && (f.Type == procedure.FieldMoney || f.isTitledAsPayee())
			mayRead := len(f.Only) == 0 || slices.Contains(f.Only, l.Name) || isEnteredHere
			return l.Ask.canPay() && (isEnteredEarlier || isOwnAmountOrPayee) && mayRead
		})
	})

	place := func(f Field) int {
		return slices.IndexFunc(lines, func(l *Line) bool { return l.Name == f.At && f.At != "" })
	}
	slices.SortStableFunc(fields, func(a, b Field) int { return place(a) - place(b) })
	return fields
}

// paidAmounts returns the money fields of a definition that pays.
func (d *Definition) paidAmounts() []string {
	return slicex.Map(d.fieldsOfPayer(procedure.FieldMoney), func(f Field) string { return f.Name })
}

// addRaisedFields adds to raised the fields that the answer a to the line l may set without anybody's approval, among
// the paid amounts and the fields from which they are computed. For example, if the applicant may update a quantity
// after the approval, he can raise the total that is paid, and so the quantity is added.
//
// It adds no field if somebody who is neither the filer nor the payer updates an amount or enters the first one. Nor
// does it add a corrected amount, which goes back to the approval anyway, unless that amount is private.
func (e *explorer) addRaisedFields(l Line, a Answer, raised []string) []string {
	if a.SkipsForm || len(e.amounts) == 0 { // an answer such as a refusal skips the form, and so enters nothing
		return raised
	}

	isSamePayer := func(o *Line) bool { return o.Ask.recordsPayment() && equalJSON(o.Ask.Who, l.Ask.Who) }
	isEarlierAmount := func(f Field) bool { return f.Type == procedure.FieldMoney && e.d.isLater(l.Name, f.At) }
	mayBeFilerOrPayer := !e.isIndependent(l, a) || e.d.hasLine(isSamePayer)
	for _, name := range e.d.withSources(e.amounts) {
		f := cmp.Or(e.d.Field(name), &Field{})
		isTyped := f.Computed == nil

		enters := f.At == l.Name && (mayBeFilerOrPayer || slices.ContainsFunc(e.d.Form, isEarlierAmount))
		correctsPrivateAmount := l.Ask.Corrects && f.At == "" && e.d.isPrivate(name) && e.d.isFinalAmount(*f)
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
func (d *Definition) unseenAt(l Line, fields []string) []string {
	return slices.DeleteFunc(slices.Clone(fields), func(name string) bool {
		f := d.Field(name)
		mayRead := len(f.Only) == 0 || slices.Contains(f.Only, l.Name) || f.At == l.Name
		isHiddenAmount := l.Ask != nil && !mayRead && d.isFinalAmount(*f)
		return !isHiddenAmount && !d.areParallel(f.At, l.Name)
	})
}

// isFinalAmount reports whether f is an amount from which nothing is computed.
func (d *Definition) isFinalAmount(f Field) bool {
	return f.Type == procedure.FieldMoney &&
		!slices.ContainsFunc(d.Form, func(o Field) bool { return slices.Contains(o.sources(), f.Name) })
}

// entersAmount reports whether one of the amounts that may be paid is entered at the line l.
func (e *explorer) entersAmount(l Line) bool {
	return slices.ContainsFunc(e.amounts, func(name string) bool { return e.d.Field(name).At == l.Name })
}

// warnOfSecondPayment warns if the stage l pays the amount that another one has paid.
func (e *explorer) warnOfSecondPayment(l Line, s state) {
	paid := s.verdict.paid // the stage that has already paid on this path, or ""
	if paid == "" || paid == l.Name || e.d.isPeriodic(l) {
		return
	}

	// A stage may name the field that it pays in Payment. Unless both do, the sum is the same if the form has only one.
	isSameAmount := !e.hasSecondAmount()
	if first, second := e.d.Stage(paid).Payment, l.Ask.Payment; first != nil && second != nil {
		isSameAmount = first.Amount == second.Amount
	}
	if isSameAmount {
		e.warnOnPath(l.Name, s, "pays.again", e.d.displayName(paid)+"已付款，本环节将重复支付同一笔款项",
			"一次性付款的，请为两个环节设置互斥条件，或在前一环节付款后办结；分次付款的，请分别设置金额字段")
	}
}

// warnOfRaisedAmount warns if the stage l can pay more than anybody has approved. If it does not declare its amount,
// a payer who enters one pays that one.
func (e *explorer) warnOfRaisedAmount(l Line, s state) {
	for _, name := range e.amounts {
		f := e.d.Field(name)
		isPaid := (f.At == l.Name || !e.entersAmount(l)) && e.d.isFinalAmount(*f)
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
				"待支付的"+e.d.displayName(name)+"未经批准：该金额在最终审批后仍可填写或修改，或审批人无权查看",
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
	limits := func(t Test) bool {
		// Unless it lists choices in Is, a test asks whether the field t.Of reaches a bound, such as 5,000 yuan.
		isBelow := len(t.Is) == 0 && values.Get(t.Of).Is != "" && !values.meetsIgnoringNot(t)
		limitsFieldOrItsResult := isBelow && slices.Contains(e.d.withSources([]string{t.Of}), name)

		// If another number reaches a share of this field, such as half of it, the field is at most twice that number.
		limitsByShare := t.Share != nil && t.Share.Of == name && !isBelow
		return limitsFieldOrItsResult || limitsByShare
	}

	isLimiting := func(l *Line) bool {
		return e.d.isLater(l.Name, f.At) && slices.ContainsFunc(flattenTests(e.d.testsOf(*l)), limits)
	}
	if f == nil {
		return false
	}

	isWithinCoveredField := f.Within != "" && !isUncovered(f.Within)
	switch {
	case isWithinCoveredField || (f.At != "" && e.d.hasLine(isLimiting)):
		return false
	case f.op() == OpDifference: // the field is computed as A minus B, so it is covered if A is
		return isUncovered(f.Computed.Of[0])
	}

	return slices.Contains(s.verdict.raised, name) || slices.ContainsFunc(f.sources(), isUncovered)
}

// warnOfRequestedAmount warns if the line l is a letter of grant that states the requested amount, and not the one that
// an earlier approval has set within it. Such a letter would promise 8,000 yuan where only 6,000 were approved.
func (e *explorer) warnOfRequestedAmount(l Line, s state) {
	// Issue is the document that the line issues. e.says has what its words announce: a consent, or perhaps a grant.
	if l.Issue == nil || (e.says[l.Name] != MeansConsent && e.says[l.Name] != mayGrant) {
		return
	}

	stated := e.d.withSources(l.Issue.variables())
	covered := slices.Clone(stated) // with the limits within which a stated field lies; a limit comes before its field
	for _, f := range slices.Backward(e.d.Form) {
		covered = appendMissing(covered, textIf(slices.Contains(covered, f.Name), f.Within))

		// An approving stage that this path has passed enters f, within the limit of another field.
		isSetByApproval := f.Within != "" &&
			f.Type != procedure.FieldDate &&
			f.At != "" &&
			asksConsent(e.d.Line(f.At)) &&
			s.Known.Get(f.At).Is != ""
		if isSetByApproval && slices.Contains(stated, f.Within) && !slices.Contains(covered, f.Name) {
			e.warnOnPath(
				l.Name,
				s,
				"issue.amount",
				"本步骤引用的是"+e.d.displayName(f.Within)+"，但实际批准的是可能更低的"+e.d.displayName(f.Name),
				"请改为引用批准的数额",
			)
		}
	}
}

// compileMoney tells p, the procedure that is built from the definition, which fields decide how much is paid, and to
// whom. For a total that is computed from a price and a quantity, those two are its sources, which people type.
func (d *Definition) compileMoney(p *procedure.Procedure) {
	p.Amounts, p.Payees = d.paidAmounts(), d.payeeFields()
	p.MoneyInputs = d.reportsOf(p.Payees)
	p.Invoices = d.invoiceFields()
	p.PeriodicStages = slicex.FilterMap(d.Lines(), func(l *Line) (string, bool) {
		return l.Name, l.Ask != nil && d.isPeriodic(*l)
	})
	d.compilePeriodRuns(p)

	p.AmountSources = map[string][]string{}
	isMoney := func(f Field) bool { return f.Type == procedure.FieldMoney }
	isComputed := func(name string) bool { return cmp.Or(d.Field(name), &Field{}).Computed != nil }
	for _, f := range d.formMembers() {
		if !isMoney(f) && !slices.ContainsFunc(f.Columns, isMoney) {
			continue
		}
		typed := slices.DeleteFunc(d.withSources([]string{f.Name}), isComputed)
		p.MoneyInputs = append(p.MoneyInputs, typed...)
		if f.Computed != nil {
			p.AmountSources[f.Name] = typed
		}
	}
}

// isSamePost reports whether two stages are given to the same post. In a case that a street files, "the filing unit"
// (AtInitiator) and "the streets concerned" (AtStreets) are the same street, so the two count as equal.
func (d *Definition) isSamePost(a, b *Stage) bool {
	normal := func(w Who) Who {
		if w.Role.Level() == procedure.Street && procedure.Where(w.At) == procedure.AtInitiator {
			w.At = string(procedure.AtStreets)
		}
		return w
	}
	return equalJSON(normal(a.Who), normal(b.Who))
}

// isGivenByPayer reports whether one person can give the consent of the line l, and pay afterwards.
func (d *Definition) isGivenByPayer(l Line) bool {
	if l.Ask == nil || l.Ask.Sign.IsCosigned() { // cosigned: several people must agree
		return false
	}
	return d.hasLine(func(o *Line) bool {
		return o.Ask.recordsPayment() && !d.isLater(l.Name, o.Name) && d.isSamePost(o.Ask, l.Ask)
	})
}

// warnOfApprovingPayer warns if only the post that pays at the stage l has consented.
func (e *explorer) warnOfApprovingPayer(l Line, s state) {
	approval := e.d.Line(s.verdict.consent)
	wasApprovedAtStage := approval != nil && asksConsent(approval)
	hasOtherPostConsented := s.verdict.seconded
	needsApproval := l.Unapproved == ""
	if !wasApprovedAtStage || hasOtherPostConsented || !needsApproval || !e.d.isSamePost(approval.Ask, l.Ask) {
		return
	}
	e.warnOnPath(
		l.Name,
		s,
		"pays.approver",
		"本办件仅经付款岗位在"+e.d.displayName(approval.Name)+"审批，审批和付款可能由同一人完成",
		"请将付款交由其他岗位办理，或在此前添加其他岗位的审批环节",
	)
}
