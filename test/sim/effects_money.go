package sim

import (
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// moneyFields says where a procedure has its money.
type moneyFields struct {
	amounts, payees []string          // that people type
	approvals       map[string]string // by stage, the amount that it approves; every one approves the payees too
	payments        map[string]string // by stage, the amount that it pays
}

// moneyByKind is written from the forms. The payments of purchases and grants are in the ledger, which has its own
// invariants.
var moneyByKind = map[procedure.Kind]moneyFields{
	"small-purchase": {
		amounts: []string{"amount", "final"},
		payees:  []string{"supplier", "payee", "account"},
		approvals: map[string]string{
			"review":           "amount",
			"approval":         "amount",
			"meeting":          "amount",
			"overrun_review":   "final",
			"overrun_approval": "final",
			"overrun_meeting":  "final",
		},
		payments: map[string]string{"payment": "final"},
	},
	"admission": {
		amounts:   []string{"fen"},
		approvals: map[string]string{"decision": "fen"},
		payments:  map[string]string{"funding": "fen"},
	},
	"purchase": {amounts: []string{"budget"}, approvals: map[string]string{"funding": "budget"}},
	"grant":    {amounts: []string{"budget"}, approvals: map[string]string{"approval": "budget"}},
	TemplateKind("expenses"): {
		amounts: []string{"receipts"},
		payees:  []string{"payee", "bank", "account"},
		approvals: map[string]string{
			"secretary_signs": "total",
			"director_signs":  "total",
			"peer_signs":      "total",
			"office_checks":   "total",
			"deputy_approves": "total",
			"chief_approves":  "total",
			"recheck":         "total",
		},
		payments: map[string]string{"pay": "total"},
	},
	TemplateKind("claim"): {
		amounts: []string{"receipts"},
		payees:  []string{"payee", "bank", "account"},
		approvals: map[string]string{
			"leader_signs":    "total",
			"deputy_approves": "total",
			"chief_approves":  "total",
			"recheck":         "total",
		},
		payments: map[string]string{"pay": "total"},
	},
	TemplateKind("fund"): {
		amounts:   []string{"budget", "spent"},
		approvals: map[string]string{"witness_signs": "spent", "head_signs": "spent"},
		payments:  map[string]string{"pay": "spent"},
	},
	TemplateKind("relief"): {
		amounts:   []string{"amount", "advanced"},
		approvals: map[string]string{"small": "amount", "large": "amount"},
		payments:  map[string]string{"advance": "advanced", "pay": "amount"},
	},
	TemplateKind("allowance"): {
		payees:    []string{"bank", "account"},
		approvals: map[string]string{"examine": "amount", "grant": "amount", "rebank": ""},
		// it rises with age, by the approved formula
		payments: map[string]string{"first_pay": "amount", "yearly_pay": ""},
	},
	TemplateKind("subsistence"): {payments: map[string]string{"monthly_pay": ""}}, // every review computes it anew
}

// consents are the answers with which those stages approve.
var consents = []procedure.Answer{procedure.Agree, procedure.AgreeIf, "changed"}

func (c *Case) money() moneyFields { return moneyByKind[c.Case.Kind] }

// moneyAudit is what has been approved in a case so far, and by whom.
type moneyAudit struct {
	writers    map[string]writer // by field
	approvals  []approval
	confirmers []signature     // the confirmers of the corrections of approved values
	approved   int64           // the most that may be paid
	reviewed   int64           // what a member of an admission's joint review has agreed to
	payees     Object          // the approved ones, by field
	isWarned   map[string]bool // by each task of a payer that was read
}

func newMoneyAudit() moneyAudit {
	return moneyAudit{writers: map[string]writer{}, payees: Object{}, isWarned: map[string]bool{}}
}

// writer is who has entered the current value of a field.
type writer struct {
	by           procedure.Actor
	seq          int64
	hasCorrected bool
	approvedAt   string // the stage at which he has set it with his consent
}

// includes reports whether somebody has written the value, had it written in his name, or drafted it.
func (w writer) includes(person procedure.Actor) bool {
	return isSamePerson(w.by, person) || isSamePerson(procedure.Actor{User: w.by.Preparer}, person)
}

// approval is a consent, and the values that it was given to.
type approval struct {
	signature
	values Object
}

func (a *effectsAudit) fen(field string) int64 {
	amount, _ := a.form[field].(float64)
	return int64(amount)
}

func (a *effectsAudit) followMoney(e cases.EventView, p procedure.Answered, signed signature) {
	money := a.money()
	amount, approves := money.approvals[p.Stage]
	fields := append([]string{amount}, money.payees...)
	if amount != "" && (slices.Contains(consents, p.Answer) || p.Answer == procedure.Accept) {
		a.checkAuthors(e, p.Stage, fields)
	}
	if approves && slices.Contains(consents, p.Answer) {
		a.approve(e, p.Stage, signed, fields)
	}
	if p.Stage == "joint-review" && slices.Contains(consents, p.Answer) && !a.isOwnValue(e, p.Stage, "fen") {
		a.reviewed = a.fen("fen")
	}
	if amount, pays := money.payments[p.Stage]; pays && p.Answer == procedure.Paid {
		a.checkPayment(p, amount)
		a.checkPaymentListed(e, amount)
	}
}

// isEndedEmergency reports whether an admission has ended but for the money that it owes for work that is done. That is
// paid without the meeting's decision, and is listed unless the joint review has agreed to it.
func (c *Case) isEndedEmergency() bool {
	endsCase := func(t cases.TaskView) bool {
		option, _ := c.Stage(t.Stage).Option(t.Answer)
		return t.ClosedFor() == procedure.DropCaseEnded ||
			(t.Stage != procedure.ConfirmationStage && option.Effect == procedure.Stop)
	}
	return c.Case.Kind == "admission" && c.Form()["urgent"] == true && slices.ContainsFunc(c.Tasks, endsCase)
}

// isOwnValue reports whether the person who consents with e has written a field before, and not as the
// approver of this stage.
func (a *effectsAudit) isOwnValue(e cases.EventView, stage, field string) bool {
	written, at := a.writers[field], a.Stage(stage)
	correctsOwnDecision := written.hasCorrected && written.by.Role == at.Seat.Role && slices.Contains(at.Writes, field)
	return written.seq != e.Seq && written.approvedAt != stage && !correctsOwnDecision && written.includes(e.Actor)
}

// checkAuthors holds that nobody approves an amount or a payee that he has written, in whichever post and name.
func (a *effectsAudit) checkAuthors(e cases.EventView, stage string, fields []string) {
	for _, field := range fields {
		if a.isOwnValue(e, stage, field) {
			a.Failf("money.author", "%s has written %s, and approves it at %s", e.Actor.Title(), field, stage)
		}
	}
}

// checkPaymentListed holds that the auditor finds a payment with its reason, unless another
// person than the payer has approved the amount and it goes to the supplier.
func (a *effectsAudit) checkPaymentListed(e cases.EventView, amount string) {
	isByOther := func(s signature) bool { return !isSamePerson(s.by, e.Actor) }
	hasOtherApprover := slices.ContainsFunc(a.confirmers, isByOther) ||
		slices.ContainsFunc(a.approvals, func(given approval) bool { return isByOther(given.signature) })
	isAlone := !hasOtherApprover && a.Case.Case.Kind != "admission" // its joint review approves too
	supplier, payee := a.form["supplier"], a.form["payee"]
	isDiverted := supplier != nil && !isSameValue(payee, nil) && !isSameValue(payee, supplier)
	if paid := a.fen(amount); !isDiverted && (paid == 0 || (paid <= max(a.approved, a.reviewed) && !isAlone)) {
		return
	}
	if PaymentWarnings(a.Case) == "" {
		a.Failf("money.unlisted", "%s pays what no other person has approved, and the auditor's list lacks it",
			e.Actor.Title())
	}
}

// approve notes a consent to an amount, which is the first of the fields, and to the payees. It does not count for a
// value that the same person has entered earlier. A stage without an amount vouches only for a payee that it enters.
func (a *effectsAudit) approve(e cases.EventView, stage string, signed signature, fields []string) {
	given := approval{signature: signed, values: Object{}}
	for i, field := range fields {
		written, isOwn := a.writers[field], a.isOwnValue(e, stage, field)
		if written.seq == e.Seq {
			written.approvedAt = stage
			a.writers[field] = written
		}
		isUntouched := fields[0] == "" && written.seq != e.Seq
		if isOwn || isUntouched || isSameValue(a.form[field], nil) {
			continue
		}
		given.values[field] = a.form[field]
		if i == 0 {
			a.approved = a.fen(field)
		} else {
			a.payees[field] = a.form[field]
		}
	}
	a.approvals = append(a.approvals, given)
}

// checkPayment holds that another person has approved the amount and the payee, and that no correction of them waits.
// Where a definition's own order allows a higher amount, the payer must have been warned.
func (a *effectsAudit) checkPayment(p procedure.Answered, amount string) {
	money := a.money()
	isWarned, isRead := a.isWarned[p.Task]
	switch paid := a.fen(amount); {
	case paid <= a.approved, a.isEndedEmergency():
	case !a.Procedure.Defined || a.writers[amount].hasCorrected:
		a.Failf("money.unapproved", "%s pays %d fen, and another person has approved %d", p.Title, paid, a.approved)
	case isRead && !isWarned:
		a.Failf("money.unwarned", "%s pays %d fen without a warning, and another person has approved %d",
			p.Title, paid, a.approved)
	}

	for _, field := range money.payees {
		if approved := a.payees[field]; approved != nil && !isSameValue(approved, a.form[field]) {
			a.Failf("money.payee", "%s pays to %v, and another person has approved %v",
				p.Title, a.form[field], approved)
		}
	}

	isMoney := func(field string) bool { return slices.Contains(slices.Concat(money.amounts, money.payees), field) }
	if a.pending != nil && slices.ContainsFunc(a.pending.fields, isMoney) {
		a.Failf("money.pending", "%s pays while a correction of %v waits", p.Title, a.pending.fields)
	}
}

// checkCorrectedMoney holds that an approved value is corrected only with an approver or the superior, unless the case
// goes back. Their confirmation approves the new value. was is the form before the correction.
func (a *effectsAudit) checkCorrectedMoney(made *change, was Object) {
	money := a.money()
	hasApproved := func(s signature) bool {
		return slices.ContainsFunc(a.approvals, func(o approval) bool { return isSamePost(o.post, s.post) })
	}

	isConfirmed := len(a.approvals) > 0 &&
		(slices.ContainsFunc(made.confirmed, hasApproved) || a.hasSuperiorConfirmed(made))
	for _, field := range made.fields {
		var approvers []signature
		for _, given := range a.approvals {
			if given.values[field] != nil && isSameValue(given.values[field], was[field]) {
				approvers = append(approvers, given.signature)
			}
		}

		if len(approvers) > 0 && !made.goesBack {
			a.checkApproversTold(made, field, approvers)
			if !isConfirmed {
				a.Failf("money.alone", "the approved %s goes from %v to %v without an approver or the superior",
					field, was[field], a.form[field])
			}
		}

		if field == "fen" && a.reviewed > 0 && len(made.confirmed) > 0 {
			a.reviewed = a.fen(field)
		}
		if !isConfirmed {
			continue
		}

		a.confirmers = append(a.confirmers, made.confirmed...)
		if slices.Contains(money.payees, field) {
			a.payees[field] = a.form[field]
		} else if money.isApprovedOrPaid(field) {
			a.approved = max(a.approved, a.fen(field))
		}
	}
}

func (m moneyFields) isApprovedOrPaid(field string) bool {
	for _, byStage := range []map[string]string{m.approvals, m.payments} {
		for _, amount := range byStage {
			if amount == field {
				return true
			}
		}
	}
	return false
}

// readPayersBriefs reads each open task of a payer as its holder does. It must name an approver and his amount.
func (a *effectsAudit) readPayersBriefs() {
	for _, t := range a.OpenTasks() {
		if _, pays := a.money().payments[t.Stage]; !pays || t.Added != "" {
			continue
		}

		brief := a.readBrief(t)
		if brief == nil {
			continue
		}
		a.isWarned[t.ID] = slices.ContainsFunc(brief.Findings, func(f procedure.Finding) bool {
			return f.Level == procedure.Warn && strings.Contains(f.Message, "批准")
		})
		text := strings.ReplaceAll(string(Encode(brief)), ",", "")
		namesApprover := slices.ContainsFunc(a.approvals, func(given approval) bool {
			return strings.Contains(text, given.by.Name)
		})
		namesAmount := strings.Contains(text, strconv.FormatInt(a.approved/100, 10))
		if a.approved > 0 && (!namesApprover || !namesAmount) {
			a.Failf("money.brief", "%s does not say who has approved %d fen: %s", t.Title, a.approved, Encode(brief))
		}
	}
}

// readBrief returns the brief of a task, or nil if it has no holder who gets one.
func (a *effectsAudit) readBrief(task cases.TaskView) *hook.Brief {
	for _, holder := range a.W.WhoMayAnswer(task.Holder) {
		var page cases.CaseDetail
		if r := holder.Get("/cases/" + a.Number); r.OK() {
			a.Decode(r.Body, &page)
		}
		for _, t := range page.Tasks {
			if t.ID == task.ID && t.Brief != nil {
				return t.Brief
			}
		}
	}
	return nil
}
