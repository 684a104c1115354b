package cases

import (
	"context"
	"slices"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/cases/invoices"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A user can tick several tasks of one stage and give them one answer. The client sends that answer to each task, so
// each case is checked and recorded alone. A built-in stage allows this with Stage.AllowsBatch. This file allows it for
// the approvals and payments of designed procedures, whose rows stand in for the page of the case.

// BatchOffer says on which terms a task of a designed procedure is answered together with others.
type BatchOffer struct {
	Seen     int64  `json:"seen" doc:"the last event of the case that the row takes into account; send it as seen with the answer"`
	Pays     bool   `json:"pays,omitempty" doc:"whether the stage records a payment"`
	Displays bool   `json:"displays,omitempty" doc:"whether a notice follows the stage, before the next stage that every case passes"`
	Singly   string `json:"singly,omitempty" doc:"the reason why this task must be opened and answered singly, in Chinese; none of its answers then has many"`
}

// OfferBatches completes those of the user's rows whose stage is an approval or a payment of a designed procedure.
func (s *Service) OfferBatches(ctx context.Context, rows []TaskRow) error {
	for i := range rows {
		row := &rows[i]
		if row.Task.State != record.TaskOpen || !row.Task.My {
			continue
		}

		if len(listBatchAnswers(s.ProcedureOfTask(row.Task.Task), row.Task.Task)) == 0 { // the case need not be read
			continue
		}
		// The task may have gone to somebody else since it was listed.
		if err := damage.Skip(ctx, s.offerBatch(ctx, row)); err != nil && !procedure.IsNotFound(err) {
			return err
		}
	}
	return nil
}

// offerBatch adds the offer, the sum and the payee to a row, and marks its batch answers unless the task must be
// answered singly. It reads the case before its form, so the row shows nothing that is older than BatchOffer.Seen.
func (s *Service) offerBatch(ctx context.Context, row *TaskRow) error {
	loaded, task, err := s.LoadTask(ctx, row.Task.ID)
	if err != nil {
		return err
	}

	answers := listBatchAnswers(loaded.Proc, task)
	if len(answers) == 0 {
		return nil
	}

	stage, _ := loaded.Proc.Stage(task.Stage)
	offer := BatchOffer{Seen: loaded.Case.Seq, Pays: stage.CanPay()}
	if offer.Singly, err = s.ExplainSingly(ctx, loaded, task); err != nil {
		return err
	}
	if offer.Displays, err = s.leadsToNotice(ctx, loaded.Proc, task.Stage); err != nil {
		return err
	}
	if row.Payment, err = s.findBatchSum(ctx, loaded, task); err != nil {
		return err
	}

	row.Batch = &offer
	for i, action := range row.Actions {
		row.Actions[i].AllowsBatch = offer.Singly == "" && slices.Contains(answers, action.Answer)
	}
	return nil
}

// leadsToNotice reports whether a notice follows a stage, before the next stage or end that has no condition.
func (s *Service) leadsToNotice(ctx context.Context, p procedure.Procedure, stage string) (bool, error) {
	published, err := s.Definitions.Published(ctx, p.Kind, p.Version)
	if published == nil {
		return false, err
	}

	lines := published.Definition.Lines()
	at := slices.IndexFunc(lines, func(l *flow.Line) bool { return l.Name == stage })
	next, found := slicex.Find(lines[at+1:], func(l *flow.Line) bool {
		stops := l.Ask != nil || l.End != nil
		return l.Show != nil || (stops && len(l.When) == 0)
	})
	return at >= 0 && found && next.Show != nil, nil
}

// listBatchAnswers returns the answers of a designed procedure's task that approve or pay, and that need nothing for
// the single case. The opinion and the voucher of a payment can be common to all.
func listBatchAnswers(p procedure.Procedure, t record.Task) []procedure.Answer {
	stage, _ := p.Stage(t.Stage)
	isReview := t.Stage == procedure.ConfirmationStage || slices.Contains(p.Investigations, t.Stage)
	isSpecial := stage.Amends != nil || stage.System != "" || stage.Sign == procedure.ByQuorum
	if p.Definition == "" || !t.IsDeciding() || isReview || isSpecial || stage.EditsForm {
		return nil
	}

	return slicex.FilterMap(t.Answers(), func(offered procedure.Option) (procedure.Answer, bool) {
		declared, _ := stage.Option(offered.Answer)
		if declared.IsPayment() {
			offered.Opinion, offered.Attachment = false, false
		}
		decides := declared.IsPayment() || declared.IsConsent() || passesCheck(stage, declared)
		return offered.Answer, decides && offered.IsPlainForward() && !offered.Joins && offered.Resident == ""
	})
}

// passesCheck reports whether an answer is the usual one of a stage that could also refuse or return the case, and says
// that its work is done, as 情况属实 does.
func passesCheck(stage procedure.Stage, answer procedure.Option) bool {
	holdsBack := func(o procedure.Option) bool { return o.IsRefusal() || o.Danger || o.Returns }
	return answer.OffPlatform && answer.Answer == stage.Options[0].Answer &&
		slices.ContainsFunc(stage.Options, holdsBack)
}

// findBatchSum returns the sum and the payee that a task pays or approves. An approval is about the next payment or,
// if that has no sum yet or none follows, about the last amount in the form.
func (s *Service) findBatchSum(ctx context.Context, loaded Loaded, t record.Task) (*awaited.Payment, error) {
	p := loaded.Proc
	at := slices.IndexFunc(p.Stages, func(stage procedure.Stage) bool { return stage.Name == t.Stage })
	paying, hasPayment := slicex.Find(p.Stages[at:], procedure.Stage.CanPay)
	if hasPayment {
		due, err := s.findDuePayout(ctx, loaded, paying, t)
		if due != nil || err != nil || paying.Name == t.Stage {
			return due, err
		}
	}

	form, err := s.loadPayoutForm(ctx, loaded, t)
	if err != nil {
		return nil, err
	}

	var payee string
	if hasPayment {
		amounts, payees := payouts.ListPaidFields(p, paying)
		payee = form.NamePayee(payees)
		if sum := form.ReadPayment(p, amounts, payee); sum != nil {
			return sum, nil
		}
	}

	amounts := slicex.FilterMap(form.Fields, func(f flow.Field) (string, bool) {
		return f.Name, f.Type == procedure.FieldMoney
	})
	return form.ReadPayment(p, amounts, payee), nil
}

// ExplainSingly returns why the user must open a task to answer it, or "" if he need not. The list of payments leaves
// out a due payment for the same reasons.
func (s *Service) ExplainSingly(ctx context.Context, loaded Loaded, t record.Task) (string, error) {
	if loaded.Case.Correction != nil {
		return "有待确认的更正，须单独办理", nil
	}
	if !t.Unfinished() { // its payment is due since a return, and has no page with warnings
		return "", nil
	}
	isWarned, err := s.hasMoneyWarning(ctx, loaded, t)
	if !isWarned {
		return "", err
	}
	return "有资金方面的提示，须单独办理", err
}

// hasMoneyWarning reports whether the user would be warned about money on the page of a task: of its payment, of a new
// standard, of a doubt that stands, or of an amount or a payee in the application.
func (s *Service) hasMoneyWarning(ctx context.Context, loaded Loaded, t record.Task) (bool, error) {
	ofPayment, err := s.describePayment(ctx, loaded, t.Stage, t.Set, nil)
	if err != nil {
		return false, err
	}
	ofStandard, err := s.warnOfNewStandard(ctx, loaded.Case, t.Stage)
	if err != nil {
		return false, err
	}
	isWarning := func(f procedure.Finding) bool { return f.Level == procedure.Warn }
	if slices.ContainsFunc(slices.Concat(ofPayment, ofStandard), isWarning) {
		return true, nil
	}

	hidden, err := loaded.HiddenFields()
	if err != nil {
		return false, err
	}
	doubts, err := s.currentDoubts(ctx, loaded, hidden)
	if err != nil {
		return false, err
	}

	filing, err := s.Reader.CaseFiling(ctx, loaded.Case.Number)
	if err != nil {
		return false, err
	}
	ofFiling, err := s.loadWarnings(ctx, loaded, filing)
	stage, _ := loaded.Proc.Stage(t.Stage)
	if err == nil && !stage.CanPay() { // ofPayment has covered the invoices
		ofFiling, err = s.Invoices().RenewWarnings(ctx, loaded.InvoiceClaim(), ofFiling)
	}
	isShown := func(f procedure.Finding) bool { return !slices.Contains(hidden, f.RootField()) }
	return len(listMoneyWarnings(loaded.Proc, t, doubts, slicex.Filter(ofFiling, isShown))) > 0, err
}

// listMoneyWarnings returns the standing doubts and the application's warnings about money, for which a task of a
// designed procedure is answered singly. The task shows them.
func listMoneyWarnings(
	p procedure.Procedure, t record.Task, doubts []AnswerDoubt, ofFiling []procedure.Finding,
) procedure.Findings {
	stage, _ := p.Stage(t.Stage)
	if p.Definition == "" || (!stage.CanPay() && len(listBatchAnswers(p, t)) == 0) {
		return nil
	}

	found := procedure.Findings(slicex.Filter(ofFiling, func(f procedure.Finding) bool {
		if invoices.IsRepeated(f) {
			return !stage.CanPay() // describePayment tells the payer
		}
		return !f.Doubt && slices.Contains(p.TypedMoney(), f.RootField())
	}))
	for _, doubt := range doubts {
		isJudgedAnew := doubt.Code == invoices.CodeRepeated || (stage.CanPay() && money.IsDoubt(doubt.Code))
		if !isJudgedAnew {
			found.Warn(doubt.Code, "", "%s：%s", doubt.Title, doubt.Message)
		}
	}
	return found
}

// checkBatch refuses an answer from a batch if its row would no longer be the same. The workflow compares the form once
// more when it applies the answer: see procedure.Command.Seen.
func (r *taskRequest) checkBatch(ctx context.Context) error {
	if r.sent.Seen == 0 {
		return nil
	}
	if r.sent.Action != procedure.ActAnswer ||
		!slices.Contains(listBatchAnswers(r.loaded.Proc, r.task), r.sent.Answer) {
		return procedure.Invalidf("seen.unexpected", "该操作不能批量办理。")
	}

	filing, err := r.service.Reader.CaseFiling(ctx, r.task.Case)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(filing.Versions, func(v record.FormVersion) bool { return v.Seq > r.sent.Seen }) {
		return procedure.ChangedSinceSeen()
	}

	why, err := r.service.ExplainSingly(ctx, r.loaded, r.task)
	if why == "" || err != nil {
		return err
	}
	return procedure.Conflictf("task.singly", "本办件%s。", why)
}
