package remedy

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file is the entry point through which the server validates a supplier's letter about a purchase and starts a
// case from it. An inquiry or a challenge goes to the buyer. A complaint follows a challenge, and goes to the
// district's finance department.

type intake struct {
	purchases.Reads
	definition func() procedure.Procedure
}

// InquiryIntake returns the functions that validate and file inquiries (询问).
func InquiryIntake(r purchases.Reads) hook.Intake { return intake{r, Inquiries}.asIntake() }

// ChallengeIntake returns the functions that validate and file challenges (质疑).
func ChallengeIntake(r purchases.Reads) hook.Intake { return intake{r, Challenges}.asIntake() }

// ComplaintIntake returns the functions that validate and file complaints (投诉).
func ComplaintIntake(r purchases.Reads) hook.Intake { return intake{r, Complaints}.asIntake() }

func (i intake) asIntake() hook.Intake {
	return hook.Intake{
		Check:          i.checkEncoded,
		File:           hook.FileParsed(Parse, i.File),
		RefusedAnswers: i.RefusedAnswers,
		NameSubject:    i.NameSubject,
		Announce:       hook.AnnounceParsed(Facts.announce),
		MarkNotices:    hook.KeepAllNotices,
		Corrections:    correctionRules(i.definition().Kind),
		Matter:         describeMatter,
		Brief:          i.brief,
		WriteNotice:    writeNotice,
		WarnsOnly:      map[string][]string{purchases.CodeLetterLate: nil}, // the brief says so
	}
}

// checkEncoded is Check for an encoded form. Only a stored one may have fields that the schema lacks.
func (i intake) checkEncoded(
	ctx context.Context, raw []byte, who procedure.Filer, now time.Time,
) (hook.Check, error) {
	parse := procedure.Decode[Form]
	if who.Case != "" || procedure.IsPast(ctx) {
		parse = Parse
	}
	return hook.CheckParsed(parse, i.Check)(ctx, raw, who, now)
}

// Check validates a letter against its purchase, and lists the deadlines from its receipt. It may suggest a
// missing purchase number.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	ch := checker{form: form, today: calendar.DateOf(now)}
	ch.checkLetterFields()
	if err := i.checkAgainstPurchase(ctx, &ch, who); err != nil {
		return hook.Check{}, err
	}

	check := hook.Check{Findings: ch.Findings}
	if form.Purchase == "" {
		var err error
		if check.Proposed, err = i.proposeOnlyPurchase(ctx, who); err != nil {
			return check, err
		}
	}

	pack, cal, err := procedure.LoadLaw(ctx, i, who, purchase.PackID)
	if err != nil {
		return check, err
	}
	t := schedule.Timetable{Seats: i, Calendar: cal, Who: who, Figures: pack.Values(), Sources: pack.Local}
	from := now
	received := form.Received
	if !received.IsZero() && !received.Before(ch.today.AddMonths(-maxLetterAge)) && !received.After(ch.today) {
		from = received.Start()
	}

	unused := Dismissal
	if slices.ContainsFunc(ch.Findings, purchases.IsInadmissible) {
		unused = Answer
	}
	for _, s := range i.definition().Stages { // each counts from the day on which the letter came
		if !slices.Contains([]string{Correction.Name, Refusal.Name, Defence.Name, Receipt.Name, unused.Name}, s.Name) {
			t.Stage(ctx, s, from)
		}
	}

	check.Plan = t.Plan
	return check, t.Err
}

// proposeOnlyPurchase returns a suggested value for the field purchase if the filer's office handles exactly
// one open purchase.
func (i intake) proposeOnlyPurchase(ctx context.Context, who procedure.Filer) (map[string]any, error) {
	merged, err := i.MergedInto(ctx, who.Actor.Unit)
	if err != nil {
		return nil, err
	}
	running, err := i.Running(ctx, who.District, purchase.Kind)
	own := slicex.FilterMap(running, func(p procedure.Filed) (string, bool) {
		return p.Number, i.isResponsible(p, who, merged)
	})
	if len(own) != 1 {
		return nil, err
	}
	return map[string]any{"purchase": own[0]}, err
}

// isResponsible reports whether the filer's office handles letters about a purchase, as the buying street or, for a
// complaint, as the district's finance department. merged are the units that the office has taken over.
func (i intake) isResponsible(p procedure.Filed, who procedure.Filer, merged []string) bool {
	return p.Unit == who.Actor.Unit || slices.Contains(merged, p.Unit) ||
		(i.definition().Kind == purchase.Complaint && p.District == who.District)
}

// checkAgainstPurchase checks that the purchase exists and is the filer's to handle. A letter that cannot be admitted
// only gets a warning, because it needs a written answer too.
func (i intake) checkAgainstPurchase(ctx context.Context, ch *checker, who procedure.Filer) error {
	f := ch.form
	if f.Purchase == "" {
		ch.Block("form.required", "purchase", "请填写采购办件编号")
		return nil
	}

	bought, err := i.Filed(ctx, f.Purchase)
	if err != nil {
		return err
	}
	merged, err := i.MergedInto(ctx, who.Actor.Unit)
	if err != nil {
		return err
	}
	if bought == nil || bought.Kind != purchase.Kind || !i.isResponsible(*bought, who, merged) {
		ch.Block("remedy.purchase", "purchase", "未找到该编号的采购办件")
		return nil
	}
	if !bought.State.Open() {
		ch.Warn("remedy.ended", "purchase", "本次采购已结束。来函仍可登记，并须书面答复")
	}

	switch i.definition().Kind {
	case purchase.Challenge:
		r, _, err := i.readPurchase(ctx, bought.Number)
		if err != nil {
			return err
		}
		if err := i.checkChallengedCase(ctx, ch, r, who); err != nil || ch.hasBlockingFinding("purchase") {
			return err
		}
		if err := i.checkChallengeAdmissible(ctx, ch, r); err != nil {
			return err
		}
		return i.reportPaidMeanwhile(ctx, ch, r)
	case purchase.Complaint:
		if err := i.checkComplaintFollowsChallenge(ctx, ch, who); err != nil {
			return err
		}
		return i.warnOfUnfoundedComplaints(ctx, ch, who)
	}

	return nil
}

// warnOfUnfoundedComplaints warns that the supplier belongs on the bad-conduct list if enough of its recent
// complaints were rejected.
func (i intake) warnOfUnfoundedComplaints(ctx context.Context, ch *checker, who procedure.Filer) error {
	pack, _, err := procedure.LoadLaw(ctx, i, who, purchase.PackID)
	if err != nil {
		return err
	}

	earlier, err := i.Concerning(ctx, who.Actor.Unit, purchase.Complaint)
	first, n := ch.today.AddMonths(-int(pack.Figures["unfounded_within"].Value)), int64(0)
	for _, c := range earlier {
		old, wrong := Parse(c.Form)
		if wrong == nil && c.State == procedure.Rejected && old.supplier().Same(ch.form.supplier()) &&
			old.Received.After(first) {
			n++
		}
	}

	if n >= pack.Figures["unfounded"].Value {
		ch.Warn("remedy.abuse", "by", "%s在 %d 个月内已有 %d 次投诉查无实据，应列入不良行为记录名单（%s）",
			ch.form.By, pack.Figures["unfounded_within"].Value, n, pack.Figures["unfounded"].Source.Citation())
	}
	return err
}

// checkChallengeAdmissible blocks a challenge that has no valid subject. It warns if the challenge is too early or too
// late, or if the supplier challenges the process or result without having bid. A contract that was signed after the
// day on which the letter was received is recorded as irregular.
func (i intake) checkChallengeAdmissible(ctx context.Context, ch *checker, r *purchase.Record) error {
	f := ch.form
	if f.About != purchases.AboutDocuments && f.About != purchases.AboutSteps && f.About != purchases.AboutOutcome {
		ch.Block("form.required", "about", "请选择质疑对象")
		return nil
	}

	of, s := r.Form, r.State
	pack, cal, err := procedure.LoadLaw(ctx, i, s.Pinned, purchase.PackID)
	if err != nil {
		return err
	}

	if len(of.Bidders) > 0 && f.About != purchases.AboutDocuments && f.By != "" && !of.TookPart(f.supplier()) {
		ch.Warn("remedy.outsider", "by",
			"开标时登记的供应商中无%s。仅参加本次采购的供应商可质疑采购过程和结果，请核对名称；确未参加的，请在答复中说明（%s第十一条）",
			f.By, lawProtests)
	}

	end, hasEnded := of.ChallengeDeadline(f.About, s, cal, pack), !r.Filed.State.Open()
	if hasEnded && f.About != purchases.AboutDocuments {
		end = calendar.Later(end, cancellationDeadline(s, cal, pack))
	}
	surely, _ := cal.AddWorkdays(cmp.Or(s.Amended, s.Documents, f.Received), int(pack.Figures["challenge"].Value))
	article := pack.Figures["challenge"].Source.Citation()
	switch signed := cmp.Or(of.SignedOn, s.Days[purchase.Signed]); {
	case end.IsZero() && hasEnded:
		ch.Warn(purchases.CodeLetterEarly, "about", "本次采购未进行所质疑的环节，应答复不予受理")
	case end.IsZero():
		ch.Warn(purchases.CodeLetterEarly, "about",
			"所质疑的环节尚未结束，应答复不予受理，采购不暂停。该环节实际已结束的，请先在采购办件中补登，再登记本函")
	case f.raisedOn().After(end):
		ch.Warn(purchases.CodeLetterLate, "received", "质疑最迟须在%s提出（%s）。逾期的应答复不予受理，采购不暂停%s",
			end.Long(), article, f.postingHint())
	case s.Contracted && signed.After(f.Received):
		ch.Irregular("remedy.signed_meanwhile", "received",
			"合同于%s签订，当时该质疑已收到但尚未答复，本应暂停签订（%s第五十四条）。仍须登记和答复，并请向负责人和财政部门说明",
			signed.Long(), lawDetail)
	case f.About == purchases.AboutDocuments && f.raisedOn().After(surely):
		ch.Fine("remedy.from_receipt", "received",
			"期限自供应商获取采购文件之日起算；因文件在截止前均可下载，应照常登记。查明其此前已获取的，可在答复中说明（%s第五十三条）",
			lawDetail)
	}

	return nil
}

// reportPaidMeanwhile records as irregular what was paid after the day on which a challenge was received that holds
// the purchase.
func (i intake) reportPaidMeanwhile(ctx context.Context, ch *checker, r *purchase.Record) error {
	received := ch.form.Received
	if received.IsZero() || !r.Filed.State.Open() || slices.ContainsFunc(ch.Findings, purchases.IsInadmissible) {
		return nil
	}
	book, err := i.ContractBook(ctx, r.Filed.Number)
	if err != nil || book == nil {
		return err
	}

	for _, m := range book.Milestones {
		if m.PaidOn.After(received) {
			ch.Irregular("remedy.paid_meanwhile", "received",
				"合同的“%s”于%s支付，当时该质疑已收到但尚未答复，本应暂停支付（%s第五十四条）。仍须登记和答复，并请向负责人和财政部门说明",
				m.Name, m.PaidOn.Long(), lawDetail)
		}
	}
	return nil
}

// cancellationDeadline returns the last day for challenging the last cancellation that a purchase has published, or
// zero if there is none.
func cancellationDeadline(s purchase.State, cal *calendar.Calendar, pack rules.Pack) calendar.Date {
	for _, n := range slices.Backward(s.History.Notices) {
		if n.What == purchase.NoticeVoid {
			end, _ := cal.AddWorkdays(calendar.DateOf(n.At), int(pack.Figures["challenge"].Value))
			return end
		}
	}
	return calendar.Date{}
}

// checkComplaintFollowsChallenge warns of a complaint that is untimely, or follows no challenge or another supplier's.
// The finance department then refuses it at Admission (财政部令第94号 art. 21).
func (i intake) checkComplaintFollowsChallenge(ctx context.Context, ch *checker, who procedure.Filer) error {
	f := ch.form
	first, err := i.Filed(ctx, f.Challenge)
	if err != nil {
		return err
	}
	if first == nil || first.Kind != purchase.Challenge {
		ch.Warn("remedy.unchallenged", "challenge",
			"未找到此前的质疑，请核对质疑办件编号。确未提出质疑的，登记后不予受理（%s第五十五条）", lawBuy)
		return nil
	}

	old, err := Parse(first.Form)
	if err != nil || old.Purchase != f.Purchase {
		ch.Warn("remedy.unchallenged", "challenge", "该质疑并非针对本次采购%s",
			i.sameProjectHint(ctx, old.Purchase, f.Purchase))
		return nil
	}

	if f.By != "" && !old.supplier().Same(f.supplier()) {
		ch.Warn("remedy.other_supplier", "by",
			"该质疑的提出人为%s，与%s不符。投诉人须先以自己的名义依法提出质疑，请核对名称和编号；确未提出质疑的，登记后不予受理（%s第十九条）",
			old.By, f.By, lawProtests)
	}

	pack, cal, err := procedure.LoadLaw(ctx, i, who, purchase.PackID)
	if err != nil {
		return err
	}

	answered, end := complaintPeriod(old.Received, pack, cal)
	switch {
	case first.State.Open() && !f.Received.After(answered):
		ch.Warn("remedy.unanswered", "received", "质疑尚未答复，答复期至%s届满。此前提起的投诉，登记后不予受理",
			answered.Long())
	case f.raisedOn().After(end):
		ch.Warn(purchases.CodeLetterLate, "received",
			"投诉最迟须在%s提起：答复期满后 %d 个工作日内（%s）。逾期的登记后不予受理%s",
			end.Long(), pack.Figures["complaint"].Value, pack.Figures["complaint"].Source.Citation(), f.postingHint())
	}

	return nil
}

// complaintPeriod returns the last day for the answer to a challenge that was received on a day, and the last day for
// a complaint about it.
func complaintPeriod(
	received calendar.Date, pack rules.Pack, cal *calendar.Calendar,
) (answerBy, complainBy calendar.Date) {
	answerBy, _ = cal.AddWorkdays(received, int(pack.Figures["challenge_answer"].Value))
	complainBy, _ = cal.AddWorkdays(answerBy, int(pack.Figures["complaint"].Value))
	return answerBy, complainBy
}

// File returns the filing and the title of a remedy, as a child of its purchase. For a challenge, the facts say
// whether it is in time and suspends the purchase.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	r, _, err := i.readPurchase(ctx, form.Purchase)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	names, err := i.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	p := i.definition()
	title := r.Form.Title + "：" + p.Name

	facts := Facts{
		Title:    title,
		Buyer:    r.Filed.Unit,
		Host:     names[0],
		Received: form.Received,
		Online:   who.Actor.Role == procedure.Supplier,
	}

	if p.Kind == purchase.Challenge {
		facts.BelowLimit = !purchase.UnderProcurementLaw(r.Form.Channel)
		ch := checker{form: form, today: calendar.DateOf(now)}
		if err := i.checkChallengeAdmissible(ctx, &ch, r); err != nil {
			return procedure.Filing{}, "", err
		}
		facts.Early = slices.ContainsFunc(ch.Findings, func(f procedure.Finding) bool {
			return f.Code == purchases.CodeLetterEarly
		})
		facts.Ended = facts.Early && !r.Filed.State.Open()
		facts.Inadmissible = ch.hasBlockingFinding("about") ||
			slices.ContainsFunc(ch.Findings, purchases.IsInadmissible)
		facts.Holds = !facts.Inadmissible && r.Filed.State.Open()
	}

	if p.Kind == purchase.Complaint {
		buyer, err := i.UnitNames(ctx, r.Filed.Unit)
		if err != nil {
			return procedure.Filing{}, "", err
		}
		facts.BuyerName = buyer[0]
	}

	filing, err := p.File(who, facts)
	filing.Parent = &procedure.Parent{Case: r.Filed.Number}
	return filing, title, err
}
