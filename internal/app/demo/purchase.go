package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/planning"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/remedy"
	"gongzhi/internal/sampleform"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// buyer plays the demo in which the street office 梧桐里街道 buys a service.
type buyer struct {
	*player
	form   purchase.Form
	letter string // number of the 质疑

	contract contractPage
}

// PurchaseFrom is when the demo must begin, because the intention to buy must be published thirty days before the
// purchase.
const PurchaseFrom = "2026-08-03T09:00:00+08:00"

const (
	buyerLogin   = "jd01.jin"
	headLogin    = "jd01.shao"
	financeLogin = "czj.bei"
)

func mustParseDate(s string) calendar.Date {
	d, err := calendar.ParseDate(s)
	if err != nil {
		panic(err) // a constant of this file
	}
	return d
}

// Purchase plays the purchase of home care for the elderly (居家养老) for three communities, by competitive
// consultation (竞争性磋商) across the National Day break of 2026. A supplier's challenge (质疑) stops the signing, an
// item of the first acceptance is refused, and a complaint (投诉) comes a day too late. It returns an error for every
// date that differs from what the law requires.
func Purchase(ctx context.Context, base string, out io.Writer) error {
	p := newPlayer(ctx, base, out)
	b := newHomeCareBuyer(p)
	if err := p.advanceTo("2026-08-03 09:10"); err != nil {
		return fmt.Errorf("采购意向要提前 30 日公开，演示须从 8 月开始：gongzhi up --demo --now %s：%w",
			PurchaseFrom, err)
	}
	p.beforeJump = p.placeNotices
	err := runSteps(b.expectOverlongServiceRefused, b.filePurchase, b.playReviews, b.inviteAndOpenOffers,
		b.evaluateAndAward, b.playChallenge, b.signContract, b.readContract, b.playService, b.evaluateAndArchive)
	return errors.Join(append(p.mismatches, err)...)
}

func newHomeCareBuyer(p *player) *buyer {
	f := sampleform.Purchase(mustParseDate("2026-08-03"), "0101", "0102", "0103")
	f.Contact = purchase.Contact{Name: personOf(buyerLogin).Name, Phone: "010-5550100", Address: "梧桐路 1 号"}
	f.Title = "三个社区居家养老服务"
	f.Item = "居家养老服务"
	f.Deposit = 10_000_00
	f.Start = mustParseDate("2026-09-24")
	f.From = mustParseDate("2026-12-01")
	f.Until = mustParseDate("2027-11-30")
	return &buyer{player: p, form: f}
}

// homeCareScoring returns the scoring rules that are reviewed with the need.
func homeCareScoring() purchase.ScoringRules {
	return purchase.ScoringRules{
		Weight:    20,
		Deduction: 10,
		Criteria: []purchases.Criterion{
			{
				Name:     "服务方案",
				Most:     50,
				Standard: "送餐、助浴、回访、应急四个方面都完整具体的得 50 分，每有一处欠缺酌情扣分，缺一个方面扣 12 分",
			},
			{Name: "同类业绩", Most: 30, Objective: true, Standard: "近三年每完成一个同类项目得 10 分，最多 30 分"},
		},
	}
}

// answerWithForm answers the street's task with the current form and an attachment.
func (b *buyer) answerWithForm(stage string, answer procedure.Answer) error {
	return b.answerWithFile(buyerLogin, stage, answer, "附件.pdf", "", b.form)
}

func (b *buyer) answerAndAttach(login, stage string, answer procedure.Answer, opinion string) error {
	return b.answerWithFile(login, stage, answer, "附件.pdf", opinion, nil)
}

// getSchedule fetches the dates of the current purchase, by DayStep.Key.
func (b *buyer) getSchedule() (map[string]schedule.DayStep, error) {
	var plan struct{ Line []schedule.DayStep }
	err := b.get(buyerLogin, "/cases/"+b.number+"/days", &plan)
	return slicex.Index(plan.Line, func(s schedule.DayStep) (string, schedule.DayStep) { return s.Key, s }), err
}

// advanceToDueDay checks that a stage's task is due on day, and advances the clock to it.
func (b *buyer) advanceToDueDay(stage, day string) error {
	s, _ := purchase.Procedure().Stage(stage)
	if err := b.expectDueDay(stage, s.Title+"的最后一天", day); err != nil {
		return err
	}
	return b.advanceTo(day + " 10:00")
}

// expectOverlongServiceRefused tries to file a service of 37 months, and checks that it is refused.
func (b *buyer) expectOverlongServiceRefused() error {
	long := b.form
	long.Steady, long.Until = true, mustParseDate("2029-12-31")
	_, err := b.file(buyerLogin, purchase.Kind, long)
	var problem *apiclient.Problem
	if !errors.As(err, &problem) {
		return fmt.Errorf("37 个月的服务没有被拦下：%w", err)
	}
	b.expect("服务 37 个月：被拦下", problem.HasCode(rules.CodeTerm), true)
	return nil
}

func (b *buyer) filePurchase() (err error) {
	b.number, err = b.file(buyerLogin, purchase.Kind, b.form)
	if err != nil {
		return err
	}
	b.logf("梧桐里街道（%s）购买「%s」，编号 %s", personOf(buyerLogin).Name, b.form.Title, b.number)
	return nil
}

// playReviews plays the stages from the communities' opinions to the last review.
func (b *buyer) playReviews() error {
	if err := b.answerAll(
		purchase.Voices.Name, procedure.Agree, "", directors[:len(b.form.Communities)]...,
	); err != nil {
		return err
	}
	if err := b.advanceTo("2026-08-11 10:00"); err != nil {
		return err
	}

	b.fillNeed(mustParseDate("2026-08-10"))
	b.form.Rhythm = "half_yearly"
	if err := b.answerWithForm(purchase.Need.Name, procedure.Submit); err != nil {
		return err
	}
	if err := b.answer(financeLogin, purchase.Funding.Name, procedure.Accept, ""); err != nil {
		return err
	}
	if err := b.answerAndAttach("jd01.rong", purchase.Counsel.Name, procedure.Agree, ""); err != nil {
		return err
	}

	plan, err := b.getSchedule()
	if err != nil {
		return err
	}
	b.expect("采购意向最迟公开", plan[purchase.Intent].Latest.String(), "2026-08-25")
	return runSteps(
		b.advanceStep("2026-08-25 10:00"),
		b.answerStep(purchase.Review.Name, procedure.Agree, "需求完整，评审办法没有歧视性条款。", "jd01.ren"))
}

// inviteAndOpenOffers publishes the notice before the National Day break, and opens the offers after it.
func (b *buyer) inviteAndOpenOffers() error {
	if err := b.advanceTo("2026-09-24 09:00"); err != nil {
		return err
	}

	b.fillInvitation(mustParseDate("2026-10-12"))
	if err := b.answerWithForm(purchase.Invitation.Name, procedure.Publish); err != nil {
		return err
	}
	plan, err := b.getSchedule()
	if err != nil {
		return err
	}

	b.expect("磋商文件至少提供到", plan[planning.Documents].Day.String(), "2026-10-09")
	b.expect("计入当天的算法", plan[planning.Documents].Earliest.String(), "2026-10-08")
	b.expect("最早开启响应文件", plan[purchase.Open].Earliest.String(), "2026-10-08")
	b.expect("更正而不推迟的最后一天", plan["clarify"].Day.String(), "2026-09-30")
	if err := b.advanceTo("2026-10-12 10:00"); err != nil {
		return err
	}

	b.fillBidders()
	return b.answerWithForm(purchase.Opening.Name, procedure.Submit)
}

// evaluateAndAward submits the report, the decision and the result notice, each on its last day.
func (b *buyer) evaluateAndAward() error {
	if err := b.advanceToDueDay(purchase.Reported, "2026-10-14"); err != nil {
		return err
	}

	b.fillEvaluation()
	if err := b.answerWithForm(purchase.Evaluation.Name, procedure.Submit); err != nil {
		return err
	}
	if err := b.advanceToDueDay(purchase.Decided, "2026-10-21"); err != nil {
		return err
	}
	if err := b.answer(headLogin, purchase.Award.Name, procedure.Agree, ""); err != nil {
		return err
	}
	if err := b.advanceToDueDay(purchase.Result, "2026-10-23"); err != nil {
		return err
	}

	b.fillAwardee()
	if err := b.answerWithForm(purchase.Notice.Name, procedure.Publish); err != nil {
		return err
	}
	plan, err := b.getSchedule()
	if err != nil {
		return err
	}

	for key, day := range map[string]string{"result_end": "2026-10-26", planning.Protest: "2026-11-04"} {
		b.expect(plan[key].Title, plan[key].Day.String(), day)
	}
	b.expect("没有质疑时签约的最后一天", plan[purchase.Signed].Latest.String(), "2026-11-23")
	if err := b.advanceToDueDay(purchase.Losers.Name, "2026-10-30"); err != nil {
		return err
	}

	return b.answer(buyerLogin, purchase.Losers.Name, procedure.Submit, "")
}

// playChallenge files a supplier's challenge (质疑), checks that the contract cannot be signed meanwhile, and has the
// street reject it.
func (b *buyer) playChallenge() (err error) {
	if err := b.advanceTo("2026-11-02 10:00"); err != nil {
		return err
	}

	letter := remedy.Form{
		Purchase: b.number,
		By:       b.form.Asked[1],
		Received: mustParseDate("2026-11-02"),
		About:    purchases.AboutOutcome,
		Points:   "评分有误，请求复核。",
	}

	own := *b.player
	if own.number, err = b.file(buyerLogin, purchase.Challenge, letter); err != nil {
		return err
	}
	b.letter = own.number
	b.logf("收到%s的质疑，编号 %s", letter.By, own.number)
	if err := b.advanceTo("2026-11-05 09:00"); err != nil {
		return err
	}

	d, err := b.getCase()
	if err != nil {
		return err
	}
	b.logf("%s", d.Sentence.Text)
	_, err = b.dueDay(purchase.Signed)
	b.expect("质疑答复以前不能签订合同", err != nil, true)
	if err := own.expectDueDay(remedy.Answer.Name, "答复质疑的最后一天", "2026-11-11"); err != nil {
		return err
	}
	if err := b.advanceTo("2026-11-11 10:00"); err != nil {
		return err
	}

	return (&buyer{player: &own}).answerAndAttach(headLogin, remedy.Answer.Name, procedure.Object, "经复核，评分无误。")
}

// signContract signs the contract, performs each duty that follows on its last day, and checks that a
// late 投诉 is noticed.
func (b *buyer) signContract() error {
	if err := b.advanceTo("2026-11-20 10:00"); err != nil {
		return err
	}

	b.form.SignedOn = mustParseDate("2026-11-20")
	b.form.ContractNo = "WTL-2026-08"
	b.form.PayWithin = 30

	b.form.Parts = []purchase.Part{
		{Day: mustParseDate("2027-05-31"), Price: 456_000_00},
		{Day: mustParseDate("2027-11-30"), Price: 456_000_00},
	}
	if err := b.answerWithForm(purchase.Signature.Name, procedure.Submit); err != nil {
		return err
	}

	for _, duty := range []struct {
		stage, day string
		answer     procedure.Answer
	}{
		{stage: purchase.Contract.Name, day: "2026-11-24", answer: procedure.Publish},
		{stage: purchase.Winner.Name, day: "2026-11-27", answer: procedure.Submit},
	} {
		if err := b.advanceToDueDay(duty.stage, duty.day); err != nil {
			return err
		}
		if err := b.answer(buyerLogin, duty.stage, duty.answer, ""); err != nil {
			return err
		}
	}

	return b.expectLateComplaintNoticed()
}

// expectLateComplaintNoticed advances to the day after the deadline for a 投诉, and checks that the finance department
// is warned before it registers one.
func (b *buyer) expectLateComplaintNoticed() error {
	if err := b.advanceTo("2026-12-03 10:00"); err != nil {
		return err
	}

	letter := remedy.Form{
		Purchase:  b.number,
		Challenge: b.letter,
		By:        b.form.Asked[1],
		Received:  mustParseDate("2026-12-03"),
		Points:    "不服质疑答复。",
	}

	var check hook.Check
	path := "/procedures/" + string(purchase.Complaint) + "/check"
	if err := b.post(financeLogin, path, map[string]any{"form": letter}, &check); err != nil {
		return err
	}

	late := slicex.First(check.Findings, func(f procedure.Finding) bool { return f.Code == purchases.CodeLetterLate })
	b.logf("12 月 3 日收到的投诉：%s", late.Message)
	b.expect("投诉的最后一天是 12 月 2 日", strings.Contains(late.Message, "12月2日"), true)
	return nil
}
