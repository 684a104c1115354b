package purchase

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// A supplier can formally challenge (质疑) the procurement documents, a step of the process or the result. This file
// computes the deadlines for that, and finds the open challenges, which stop a contract from being signed or paid.

// ChallengeDeadline returns the last day for a challenge (质疑) of the documents, a step or the result, or zero
// until one is possible.
func (f Form) ChallengeDeadline(
	about purchases.LetterAbout, s State, cal *calendar.Calendar, pack rules.Pack,
) calendar.Date {
	from, begun := s.Days[Start]
	if !begun {
		return calendar.Date{}
	}

	switch about {
	case purchases.AboutOutcome:
		return calendar.Later(f.resultChallengeEnd(s, cal, pack), f.challengeEndHere(s, cal, pack))
	case purchases.AboutDocuments:
		from = calendar.Later(from, s.Documents)
		// anybody can get the documents until offers close (政府采购法实施条例 art. 53)
		if f.Channel != rules.SoleSource {
			from = calendar.Later(from, f.Open)
		}
	default:
		for _, step := range []string{Open, Reported, Decided} {
			from = calendar.Later(from, s.Days[step])
		}
	}

	day, _ := cal.AddWorkdays(from, int(pack.Figures["challenge"].Value))
	return day
}

// resultChallengeEnd returns the last day for challenging the result, or zero until it is announced. For a purchase
// below the procurement limit, that is the last day of the result's display.
func (f Form) resultChallengeEnd(s State, cal *calendar.Calendar, pack rules.Pack) calendar.Date {
	announced, done := s.Days[Result]
	if !done {
		return calendar.Date{}
	}
	if shown := s.Result().Typed; !f.isPublishedElsewhere() && !shown.IsZero() {
		announced = calendar.DateOf(shown)
	}
	if UnderProcurementLaw(f.Channel) {
		announced = calendar.Later(announced, s.placed.lateResult)
	}
	return f.challengeEndFrom(announced, cal, pack)
}

// challengeEndHere returns the last day for challenging a result that was entered late, counted from its entry. The
// suppliers who followed the tender on this platform keep that full period. It is zero if offers had closed before the
// invitation appeared here.
func (f Form) challengeEndHere(s State, cal *calendar.Calendar, pack rules.Pack) calendar.Date {
	result, invitation := s.Result(), s.currentRound().Invitation
	_, isAnnounced := s.Days[Result]
	ranHere := invitation != nil && invitation.Typed.Before(f.Closes())
	if !isAnnounced || !ranHere || !result.At.Before(result.Typed) {
		return calendar.Date{}
	}
	return f.challengeEndFrom(calendar.DateOf(result.Typed), cal, pack)
}

// challengeEndFrom returns the last day for challenging a result that was announced on a day.
func (f Form) challengeEndFrom(announced calendar.Date, cal *calendar.Calendar, pack rules.Pack) calendar.Date {
	days := pack.Figures["display"].Value
	if UnderProcurementLaw(f.Channel) {
		days = pack.Figures["result_notice"].Value + pack.Figures["challenge"].Value
	}
	day, _ := cal.AddWorkdays(announced, int(days))
	return day
}

// RefusedAnswers returns the answers that a stage must refuse now, with the reasons. It refuses signing after an
// unlawful result or while a timely challenge is unanswered, even one unknown to the workflow. It refuses renewing a
// contract that was terminated or failed, final prices or a count under a method that has none, and Unopposed after an
// objection.
func (i intake) RefusedAnswers(
	ctx context.Context, number, stage string, _ time.Time,
) (map[procedure.Answer]*procedure.Error, error) {
	if !slices.Contains([]string{FinalCall.Name, Count.Name, Objections.Name, Signature.Name, Appraisal.Name}, stage) {
		return nil, nil
	}

	r, err := Read(ctx, i, number)
	if err != nil || r == nil {
		return nil, err
	}

	switch {
	case stage == FinalCall.Name || stage == Count.Name:
		return r.Form.refuseUnderMethod(stage), nil
	case stage == Objections.Name:
		return i.refuseUnopposed(ctx, number, r)
	case stage == Appraisal.Name:
		return i.refuseRenewal(ctx, number, Appraisal)
	case r.Form.IsRenewal():
		return i.refuseRenewal(ctx, r.Form.Origin.Case, RenewalSignature(Signature))
	}

	refusal := r.Form.refuseUnlawfulAward(r.State)
	if refusal == nil {
		refusal, err = i.refuseIfChallenged(ctx, r)
	}
	if refusal == nil {
		return nil, err
	}

	return map[procedure.Answer]*procedure.Error{procedure.Submit: refusal}, nil
}

// doubtOpenChallenges records a doubt for each challenge (质疑) and complaint (投诉) that is undecided at the opening
// of the offers, after which the documents cannot change.
func (ch *checker) doubtOpenChallenges() {
	var seen []string
	for _, child := range ch.Children {
		isDecided := slices.ContainsFunc(ch.Outcomes, func(o procedure.ChildNews) bool { return o.Case == child.Case })
		if (child.Kind == Challenge || child.Kind == Complaint) && !isDecided && !slices.Contains(seen, child.Case) {
			seen = append(seen, child.Case)
			ch.Doubt("purchase.challenged", "bidders",
				"%s 尚未办结。开标后采购文件不得再修改，该事项成立且影响结果的，只能重新采购", child.Case)
		}
	}
}

// refuseUnlawfulAward returns a refusal if the announced winner's offer is missing or void, or too few are valid. Old
// releases allowed it.
func (f Form) refuseUnlawfulAward(s State) *procedure.Error {
	rule, pack := s.rule, s.pack
	const wayOn = "请选择「供应商拒绝签订」，在意见中写明实际原因；无可成交供应商的，转入重新采购。"
	switch won, found := f.winningOffer(rule, s.Result()); {
	case !found || won.Void:
		return procedure.Errorf(procedure.Conflict, "purchase.award",
			"公告的成交供应商无有效响应，不得签订合同（%s第六十三条）。%s", lawTender, wayOn)
	case f.hasFailed(rule, pack):
		return procedure.Errorf(procedure.Conflict, rules.CodeSuppliers, "有效响应不足，不得签订合同：%s。%s",
			errorMessage(f.checkEnoughSuppliers(rule, pack, f.countValid())), wayOn)
	}
	return nil
}

// refuseIfChallenged returns a refusal of the signing if a timely challenge is unanswered.
func (i intake) refuseIfChallenged(ctx context.Context, r *Record) (*procedure.Error, error) {
	open, err := i.listOpenChallenges(ctx, r)
	if err != nil || len(open) == 0 {
		return nil, err
	}

	first, wayOn := open[0], "请在「供应商的来函」中登记，答复后再签订"
	if first.number != "" {
		wayOn = "请先办结 " + first.number
	}
	return procedure.Errorf(procedure.Conflict, "purchase.challenged",
		"%s在%s提出的质疑尚未答复，不得签订合同（%s第五十四条）。%s。",
		first.by, first.raised.Long(), lawDetail, wayOn), nil
}

// openChallenge is a supplier's challenge that has no answer yet.
type openChallenge struct {
	number string // of its case; empty: it awaits registration
	by     string
	about  purchases.LetterAbout
	// raised decides whether it is in time. It is before received if the letter was posted.
	raised, received calendar.Date
}

// listOpenChallenges returns the timely challenges of a purchase that are unanswered, whether they await registration
// or are open cases.
func (i intake) listOpenChallenges(ctx context.Context, r *Record) ([]openChallenge, error) {
	letters, err := i.UnregisteredLetters(ctx, r.Filed.Number)
	if err != nil {
		return nil, err
	}
	var open []openChallenge
	for _, l := range letters {
		if l.About != purchases.AboutQuestion {
			open = append(open, openChallenge{by: l.By, about: l.About, raised: l.Received, received: l.Received})
		}
	}

	registered, err := i.listRegisteredChallenges(ctx, r.Filed)
	open = append(open, registered...)
	if err != nil || len(open) == 0 {
		return nil, err
	}

	pack, cal, err := procedure.LoadLaw(ctx, i, r.State.Pinned, PackID)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(open, func(c openChallenge) bool {
		return c.raised.After(r.Form.ChallengeDeadline(c.about, r.State, cal, pack))
	}), nil
}

// listRegisteredChallenges returns the open cases that challenge a purchase, except those that are being dismissed.
func (i intake) listRegisteredChallenges(ctx context.Context, filed procedure.Filed) (open []openChallenge, err error) {
	running, err := i.Running(ctx, filed.District, Challenge)
	if err != nil {
		return nil, err
	}

	for _, c := range running {
		var form struct {
			Purchase, By     string
			Received, Posted calendar.Date
			About            purchases.LetterAbout
		}
		if err := json.Unmarshal(c.Form, &form); err != nil {
			return nil, err
		}
		if form.Purchase != filed.Number {
			continue
		}

		challenge, err := procedure.ReadState(ctx, i, c.Number, purchases.FoldHistory)
		if err != nil {
			return nil, err
		}
		if !challenge.HasEntered(purchases.LetterDismissal) { // a later step does not make a dismissed one timely
			open = append(open, openChallenge{
				number:   c.Number,
				by:       form.By,
				about:    form.About,
				raised:   cmp.Or(form.Posted, form.Received),
				received: form.Received,
			})
		}
	}
	return open, nil
}

// refuseUnderMethod returns the refusal of FinalCall or Count in a case whose method lacks that stage; otherwise nil.
func (f Form) refuseUnderMethod(stage string) map[procedure.Answer]*procedure.Error {
	var no *procedure.Error
	switch {
	case stage == FinalCall.Name && !isNegotiated(f.Channel):
		no = procedure.Invalidf("purchase.final_channel",
			"仅竞争性磋商和竞争性谈判征集最后报价。请在评审报告中登记价格。")
	case stage == Count.Name && f.Channel != rules.Tender:
		no = procedure.Invalidf("purchase.count_channel", "仅公开招标须先清点投标文件。纸质文件请在「%s」中登记。",
			Opening.Title)
	default:
		return nil
	}
	return map[procedure.Answer]*procedure.Error{procedure.Submit: no}
}
