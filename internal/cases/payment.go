package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"gongzhi/procedure"
	"gongzhi/rules"
)

// Whoever pays is told who has approved which amount, and is warned if there is more to pay. Both come from the stored record, so
// they hold on whatever route an amount has reached the case. See procedure.FieldRules.Amounts.

// amounts are the values of a procedure's Amounts in fen, by field, without the empty ones.
type amounts map[string]int64

// approvedAmounts are the amounts to which a person has consented.
type approvedAmounts struct {
	answer  procedure.Event
	stage   string
	title   string
	amounts amounts
}

// readAmounts returns the amounts of a form.
func (m Loaded) readAmounts(form json.RawMessage) amounts {
	fields, found := decodeFields(form), amounts{}
	for _, field := range m.proc.Amounts {
		var fen int64
		if json.Unmarshal(fields[field], &fen) == nil && fen > 0 {
			found[field] = fen
		}
	}
	return found
}

// listApprovedAmounts returns the last standing consent of each stage, and the confirmed corrections of what they have approved,
// oldest first. A consent does not cover what its author has written before, and an applicant approves no amount of his own.
func (p casePast) listApprovedAmounts() (all []approvedAmounts) {
	var current amounts
	var confirmation procedure.Event
	authors := map[string]procedure.Actor{}
	for _, e := range p.stored {
		before, author := current, e.Actor
		made, _ := e.AsCorrected()
		if made.Proposal != 0 {
			author = p.stored[made.Proposal-1].Actor
		}
		if e.Type == procedure.CaseStarted || e.CarriedForm() != nil {
			current = p.readAmounts(e.Fields)
		}
		written := maps.Clone(current)
		maps.DeleteFunc(written, func(field string, fen int64) bool { return before[field] == fen })
		for field := range written {
			authors[field] = author
		}
		if made.Monetary && made.Proposal != 0 && len(written) > 0 && len(all) > 0 {
			confirmed := maps.Clone(all[len(all)-1].amounts)
			for field := range confirmed { // an amount that was never approved stays so
				confirmed[field] = cmp.Or(written[field], confirmed[field])
			}
			all = append(all, approvedAmounts{confirmation, procedure.ConfirmationStage, "确认更正", confirmed})
		}
		if e.Type != procedure.TaskAnswered {
			continue
		}
		t := p.findTask(answeredTask(e))
		if t.Stage == procedure.ConfirmationStage {
			confirmation = e
		}
		if !p.isConsent(t) || t.ActorUser != e.Actor.User || isSamePerson(p.Case.Filer(), e.Actor) && len(written) > 0 {
			continue
		}
		stage, _ := p.proc.Stage(t.Stage)
		approved := maps.Clone(current)
		maps.DeleteFunc(approved, func(field string, _ int64) bool {
			isShown := p.intake.Shows == nil || slices.Contains(p.intake.Shows[t.Stage], field)
			return written[field] == 0 && (!stage.IsReviewOf(field) || !isShown || isSamePerson(authors[field], e.Actor))
		})
		if len(approved) > 0 {
			all = slices.DeleteFunc(all, func(o approvedAmounts) bool { return o.stage == t.Stage })
			all = append(all, approvedAmounts{e, t.Stage, t.Title, approved})
		}
	}
	return all
}

// isSamePerson reports whether two actors are one user, or one has acted for the other.
func isSamePerson(a, b procedure.Actor) bool {
	return a.User != "" && (a.User == b.User || a.User == b.For || a.For == b.User)
}

// describePayment returns, for the payer of a form's amounts, a finding for each approval and a warning of what none covers.
func (s *Service) describePayment(ctx context.Context, m Loaded, stage string, form json.RawMessage) (found procedure.Findings, _ error) {
	if at, _ := m.proc.Stage(stage); !at.CanPay() || len(m.proc.Amounts)+len(m.proc.Payees) == 0 {
		return nil, nil
	}
	past, err := s.loadPast(ctx, m)
	if err != nil {
		return nil, err
	}
	fields := slices.DeleteFunc(slices.Clone(m.proc.Amounts), func(field string) bool { return slices.Contains(past.hidden, field) })
	describe := func(of amounts, fields ...string) string {
		entered := slices.DeleteFunc(slices.Clone(fields), func(field string) bool { return of[field] == 0 })
		return strings.Join(procedure.Map(entered, func(field string) string {
			return strings.TrimSuffix(m.fieldTitle(field), "（元）") + " " + rules.Yuan(of[field]) + " 元"
		}), "，")
	}
	approved, toPay := amounts{}, m.readAmounts(form)
	for _, a := range past.listApprovedAmounts() {
		if what := describe(a.amounts, fields...); what != "" {
			found.Fine("payment.approved", "", "%s", procedure.DescribeApproval(procedure.Moment{Event: a.answer}, a.title, what))
			maps.Copy(approved, a.amounts)
		}
	}
	if what := describe(toPay, fields...); len(approved) == 0 && what != "" {
		found.Warn("payment.unapproved", "", "%s，没有经过别人批准。请核实以后再付款", what)
	}
	limit := "" // an amount that was entered after the approval is compared with the last one before it
	for _, field := range fields {
		if approved[field] > 0 {
			limit = field
		}
		if limit != "" && toPay[field] > approved[limit] {
			found.Warn("payment.above_approval", "", "%s，高于批准的%s，多出的部分没有人批准过。请核实以后再付款",
				describe(toPay, field), describe(approved, limit))
		}
	}
	return append(found, past.warnOfNewPayees()...), nil
}

// warnOfNewPayees returns a warning for each payee that an answer has replaced since the last consent or payment.
func (p casePast) warnOfNewPayees() (found procedure.Findings) {
	hasConsent := false
	for _, answer := range p.progress.Answers {
		t := p.findTask(answer.Task)
		stage, _ := p.proc.Stage(t.Stage)
		option, _ := stage.Option(t.Answer)
		if option.IsPayment() || p.isConsent(t) && slices.ContainsFunc(p.proc.Payees, stage.IsReviewOf) {
			hasConsent, found = hasConsent || p.isConsent(t), nil
			continue
		}
		was, is := decodeFields(procedure.FormBefore(p.events, answer.Seq)), decodeFields(answer.CarriedForm())
		for _, field := range p.proc.Payees {
			if hasConsent && was[field] != nil && is[field] != nil && !procedure.IsSameJSON(was[field], is[field]) {
				found.Warn("payment.new_payee", "", "「%s」在批准以后由%s改过，没有再经批准。请核实以后再付款", p.fieldTitle(field), answer.Actor.Title())
			}
		}
	}
	return found
}
