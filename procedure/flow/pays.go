package flow

import (
	"cmp"
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// This file finds the stages of a definition that record a payment, and the form fields that hold its amount and its
// payee.

// recordsPayment reports whether some answer of the stage says that money has been paid.
func (s *Stage) recordsPayment() bool {
	return s != nil && slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Pays })
}

// canPay is like recordsPayment, but also accepts the code of an answer, by which alone many stages before format 6 say
// that they pay.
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
			isEntered := d.isLater(l.Name, f.At) ||
				(f.At == l.Name && (f.Type == procedure.FieldMoney || f.isTitledAsPayee()))
			mayRead := len(f.Only) == 0 || slices.Contains(f.Only, l.Name) || f.At == l.Name
			return l.Ask.canPay() && isEntered && mayRead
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

// addRaisedFields returns the new value of effects.raised, the fields behind a paid amount that nobody has approved,
// after the answer a to the line l. It adds no field if somebody who is neither the filer nor the payer updates an
// amount or enters the first one. Nor does it add a corrected amount, which goes back to the approval anyway, unless
// that amount is private.
func (e *explorer) addRaisedFields(l Line, a Answer, raised []string) []string {
	if a.SkipsForm || len(e.amounts) == 0 {
		return raised
	}

	isSamePayer := func(o *Line) bool { return o.Ask.recordsPayment() && equalJSON(o.Ask.Who, l.Ask.Who) }
	isEarlier := func(f Field) bool { return f.Type == procedure.FieldMoney && e.d.isLater(l.Name, f.At) }
	isInterested := !e.isIndependent(l, a) || e.d.hasLine(isSamePayer)
	for _, name := range e.d.withSources(e.amounts) {
		f := cmp.Or(e.d.Field(name), &Field{})
		enters := f.At == l.Name && (isInterested || slices.ContainsFunc(e.d.Form, isEarlier))
		corrects := l.Ask.Corrects && f.At == "" && e.d.isPrivate(name) && e.d.isFinalAmount(*f)
		if f.Computed == nil &&
			(enters || corrects || slices.Contains(a.Revises, name) ||
				(isInterested && slices.Contains(l.Ask.Updates, name))) {
			raised = withName(raised, name)
		}
	}

	return raised
}

// unseenAt returns those of the fields that a consent at the line l does not cover: a lane beside it asks for them, or
// they are amounts that it may not read.
func (d *Definition) unseenAt(l Line, fields []string) []string {
	return slices.DeleteFunc(slices.Clone(fields), func(name string) bool {
		f := d.Field(name)
		isHidden := l.Ask != nil &&
			len(f.Only) > 0 &&
			!slices.Contains(f.Only, l.Name) &&
			f.At != l.Name &&
			d.isFinalAmount(*f)
		return !isHidden && !d.areParallel(f.At, l.Name)
	})
}

// isFinalAmount reports whether f is an amount from which nothing is computed.
func (d *Definition) isFinalAmount(f Field) bool {
	return f.Type == procedure.FieldMoney &&
		!slices.ContainsFunc(d.Form, func(o Field) bool { return slices.Contains(o.sources(), f.Name) })
}

func (e *explorer) entersAmount(l Line) bool {
	return slices.ContainsFunc(e.amounts, func(name string) bool { return e.d.Field(name).At == l.Name })
}

// warnOfSecondPayment warns if the stage l pays the amount that another one has paid.
func (e *explorer) warnOfSecondPayment(l Line, s state) {
	paid := s.verdict.paid
	if paid == "" || paid == l.Name || e.d.isPeriodic(l) {
		return
	}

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
		if s.verdict.consent != "" && l.Unapproved == "" && isPaid && !isCapped && e.isUncovered(name, s) {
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
// approved field bounds it, or if a later condition has found it to be below a figure.
func (e *explorer) isUncovered(name string, s state) bool {
	f, values := e.d.Field(name), s.values()
	isUncovered := func(other string) bool { return e.isUncovered(other, s) }
	limits := func(t Test) bool {
		isBelow := len(t.Is) == 0 && values.Get(t.Of).Is != "" && !values.meetsIgnoringNot(t)
		return (isBelow && slices.Contains(e.d.withSources([]string{t.Of}), name)) ||
			(t.Share != nil && t.Share.Of == name && !isBelow)
	}

	isLimiting := func(l *Line) bool {
		return e.d.isLater(l.Name, f.At) && slices.ContainsFunc(flattenTests(e.d.testsOf(*l)), limits)
	}
	switch {
	case f == nil || (f.Within != "" && !isUncovered(f.Within)) ||
		(f.At != "" && e.d.hasLine(isLimiting)):
		return false
	case f.op() == OpDifference:
		return isUncovered(f.Computed.Of[0])
	}

	return slices.Contains(s.verdict.raised, name) || slices.ContainsFunc(f.sources(), isUncovered)
}

// warnOfRequestedAmount warns if the line l is a letter of grant that states the requested amount, and not the one that
// an earlier approval has set within it.
func (e *explorer) warnOfRequestedAmount(l Line, s state) {
	if l.Issue == nil || (e.says[l.Name] != MeansConsent && e.says[l.Name] != mayGrant) {
		return
	}

	stated := e.d.withSources(l.Issue.variables())
	covered := slices.Clone(stated) // with the limits within which a stated field lies; a limit comes before its field
	for _, f := range slices.Backward(e.d.Form) {
		covered = appendMissing(covered, textIf(slices.Contains(covered, f.Name), f.Within))
		isSet := f.Within != "" &&
			f.Type != procedure.FieldDate &&
			f.At != "" &&
			asksConsent(e.d.Line(f.At)) &&
			s.Known.Get(f.At).Is != ""
		if isSet && slices.Contains(stated, f.Within) && !slices.Contains(covered, f.Name) {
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

// compileMoney names the fields of p that decide how much is paid, and to whom.
func (d *Definition) compileMoney(p *procedure.Procedure) {
	p.Amounts, p.Payees = d.paidAmounts(), d.payeeFields()
	p.PeriodicStages = slicex.FilterMap(d.Lines(), func(l *Line) (string, bool) {
		return l.Name, l.Ask != nil && d.isPeriodic(*l)
	})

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

// isSamePost reports whether two stages are given to the same post. A street has two names in the cases that it files.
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
	if l.Ask == nil || l.Ask.Sign.IsCosigned() {
		return false
	}
	return d.hasLine(func(o *Line) bool {
		return o.Ask.recordsPayment() && !d.isLater(l.Name, o.Name) && d.isSamePost(o.Ask, l.Ask)
	})
}

// warnOfApprovingPayer warns if only the post that pays at the stage l has consented.
func (e *explorer) warnOfApprovingPayer(l Line, s state) {
	approval := e.d.Line(s.verdict.consent)
	if approval == nil || !asksConsent(approval) || s.verdict.seconded || l.Unapproved != "" ||
		!e.d.isSamePost(approval.Ask, l.Ask) {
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
