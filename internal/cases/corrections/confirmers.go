package corrections

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
)

// chooseConfirmers decides who must confirm the correction of a wrong value, and who is affected but only gets a copy
// for information. It implements the table in docs/corrections.md. Every row that matches adds its confirmers, except
// for the last row, which applies only if no other does. waived.go has the exceptions.
func (a *assessment) chooseConfirmers(ctx context.Context, consequences []procedure.Consequence) error {
	effects, isKnown := a.findEffects(ctx)
	approvals, err := a.findApprovals()
	if err != nil {
		return err
	}

	grounds := confirmationGrounds{ofSuperior: a.whySuperiorConfirms(effects.Moved, isKnown)}
	if grounds.approvers, err = a.findApprovers(ctx, approvals); err != nil {
		return err
	}
	if grounds.holders, err = a.findHoldersOfRemoved(ctx, effects.Removed); err != nil {
		return err
	}
	if grounds.named, err = a.findNamed(ctx, consequences); err != nil {
		return err
	}
	if grounds.omitted, err = a.findOmittedApprovers(ctx); err != nil {
		return err
	}
	grounds.reliance = a.describeReliance(a.weightySlips())
	grounds.unapproved = a.listUnapprovedAmounts(approvals)

	all, err := a.listConfirmers(ctx, grounds)
	if err != nil {
		return err
	}
	a.Confirmers = all
	if a.AtOnce {
		if a.Confirmers, err = a.listDeciders(ctx, grounds, consequences); err != nil {
			return err
		}
	}

	if err := a.copyBackfilledDays(ctx); err != nil {
		return err
	}
	a.doubtRedatedPayments()
	a.copyToAffected(approvals)
	a.copyToSpared(all)
	return nil
}

// confirmationGrounds are the rows of the table of confirmers that match a correction.
type confirmationGrounds struct {
	approvers  []procedure.Confirmer
	holders    []procedure.Confirmer // of the tasks that the correction removes
	named      []procedure.Confirmer
	omitted    []procedure.Confirmer // see findOmittedApprovers
	ofSuperior string                // see whySuperiorConfirms
	reliance   string                // see describeReliance
	unapproved []slip                // the slips in amounts that nobody else has approved
}

// listConfirmers returns the posts that confirm on the grounds.
func (a *assessment) listConfirmers(ctx context.Context, grounds confirmationGrounds) ([]procedure.Confirmer, error) {
	wanted := slices.Concat(grounds.approvers, grounds.omitted, grounds.holders, grounds.named)
	hasOthers := len(wanted) > 0
	for _, s := range a.slips {
		why := grounds.ofSuperior
		if !hasOthers {
			why = cmp.Or(why, grounds.reliance)
		}
		// The confirmers of other fields do not replace the second person that an amount needs.
		if slices.ContainsFunc(grounds.unapproved, func(o slip) bool { return o.field == s.field }) {
			why = cmp.Or(why, a.describeReliance([]slip{s}))
		}
		if why == "" {
			continue
		}

		superior, err := a.findSuperior(ctx, s.entry.Task.Stage)
		if err != nil {
			return nil, err
		}
		wanted = append(wanted, procedure.Confirmer{Holder: superior, Why: why})
	}

	if a.formerConfirmers != nil { // only those who have answered since the proposal are added
		hasNotActed := func(c procedure.Confirmer) bool { return a.LastAnswerOf(c.Holder) < a.proposal }
		wanted = slices.Concat(a.formerConfirmers, slices.DeleteFunc(wanted, hasNotActed))
	}
	return a.seatConfirmers(ctx, wanted)
}

// simulationBudget is how long an assessment waits for the simulation of its case.
const simulationBudget = 10 * time.Second

// findEffects simulates the correction, if the case goes back or has a deadline that has passed. isKnown is
// false if that fails.
func (a *assessment) findEffects(ctx context.Context) (effects schedule.Effects, isKnown bool) {
	if !a.Case.State.Open() {
		return effects, true
	}

	deadlines, err := a.reader.CaseDeadlines(ctx, a.Case.Number)
	hasPassed := func(d record.Deadline) bool {
		return d.Stopped == nil && !d.Deadline.Open && !d.Deadline.Due.After(a.Now)
	}

	mayRedate := (len(a.Fields) > 0 && !a.Intake.Corrections.AreClerical(a.Fields)) ||
		slices.ContainsFunc(a.slips, func(s slip) bool { return s.day != nil })
	if err == nil && a.Rework == nil && (!mayRedate || !slices.ContainsFunc(deadlines, hasPassed)) {
		return effects, true
	}

	var commands []procedure.Command
	if p := a.Case.Correction; p != nil {
		commands = append(commands, procedure.Command{
			ID:     "withdrawal",
			Action: procedure.ActDropCorrection,
			Actor:  p.By,
		})
	}

	made := a.Correction
	commands = append(commands, procedure.Command{
		ID:         "correction",
		Action:     procedure.ActCorrect,
		Actor:      a.by,
		Correction: &made,
		Amended:    &a.amended,
	})

	ctx, cancel := context.WithTimeout(ctx, simulationBudget)
	defer cancel()
	if effects, err = a.simulator.Effects(ctx, a.Progress.Pinned, a.impact.form, commands); err != nil {
		a.logger.WarnContext(ctx, "the effects of a correction are unknown", "case", a.Case.Number, "error", err)
	}

	return effects, err == nil
}

// findHoldersOfRemoved returns the other posts whose open tasks the correction removes. Tasks for which nobody
// waits do not count.
func (a *assessment) findHoldersOfRemoved(
	ctx context.Context, removed []string,
) (holders []procedure.Confirmer, err error) {
	for _, id := range removed {
		t := a.FindTask(id)
		stage, _ := a.Proc.Stage(t.Stage)
		post := t.Post()
		if t.ID == "" || t.Added != "" || stage.MayBeOptional() || post.Role == procedure.Service || post.IsMissing() ||
			post.IsHeldBy(a.by) {
			continue
		}
		holder, err := a.keepPrivate(ctx, procedure.Confirmer{
			Holder: post,
			Why:    "更正后，正在办理的「" + t.Title + "」将不再办理",
		}, t)
		if err != nil {
			return nil, err
		}
		holders = append(holders, holder)
	}
	return holders, nil
}

// findNamed returns the posts that the procedure names as confirmers.
func (a *assessment) findNamed(
	ctx context.Context, consequences []procedure.Consequence,
) (named []procedure.Confirmer, err error) {
	for _, c := range consequences {
		if c.Confirmer.Role == "" {
			continue
		}
		post, err := a.findHolder(ctx, c.Confirmer)
		if err != nil {
			return nil, err
		}
		named = append(named, procedure.Confirmer{Holder: post, Why: c.Why})
	}
	return named, nil
}

// whySuperiorConfirms returns why the superior must confirm in addition to any other confirmers, or "". moved lists the
// titles of the passed deadlines that the correction moves. isKnown is false if those could not be determined.
func (a *assessment) whySuperiorConfirms(moved []string, isKnown bool) string {
	switch {
	case !a.Case.State.Open():
		return "办件已结束"
	case len(moved) > 0:
		return procedure.QuoteTitles(record.AppendOnce(nil, moved...)) + "已超期，更正后期限重新计算"
	case slices.ContainsFunc(a.slips, a.decidesLateness):
		return "更改办理日期将影响本环节是否超期的认定"
	case slices.ContainsFunc(a.slips, a.backdatesNotice):
		return "公告日期提前，质疑、异议的期限随之提前届满"
	case !isKnown:
		return "更正可能影响当前待办或已届满的期限"
	}
	return ""
}

// weightySlips returns the slips that others may have reviewed. It omits slips in clerical fields, and those that
// change only the day on which an answer happened.
func (a *assessment) weightySlips() []slip {
	return slices.DeleteFunc(slices.Clone(a.slips), func(s slip) bool {
		return slices.Contains(a.Intake.Corrections.Clerical, s.field) ||
			(s.day != nil && s.day.SameText && len(s.wrongFiles) == 0)
	})
}

// keepPrivate returns reviewer, who held the task t. If the correction changes a private field that reviewer may not
// read, it returns the post above instead.
func (a *assessment) keepPrivate(
	ctx context.Context, reviewer procedure.Confirmer, t record.Task,
) (procedure.Confirmer, error) {
	var stages []string
	for _, held := range a.Loaded.Tasks {
		if held.Added == "" && held.Post().IsSame(reviewer.Holder) {
			stages = append(stages, held.Stage)
		}
	}

	hidden, err := a.Proc.Hidden(stages)
	if err != nil || !slices.ContainsFunc(hidden, a.changes) {
		return reviewer, err
	}
	above, err := a.core.FindConfirmerAbove(ctx, a.Loaded, a.by, reviewer.Holder, t.Stage)
	return procedure.Confirmer{
		Holder: above,
		Why:    "更正涉及保密字段，办理「" + t.Title + "」的岗位无权查看，由上级确认",
	}, err
}

// describeReliance returns how others have relied on some slips, so that a second person is needed, or "".
func (a *assessment) describeReliance(slips []slip) string {
	switch {
	case a.risk != "":
		return a.risk
	case a.Rework != nil && (len(a.Rework.Stages) > 0 || a.hasMovedOn()):
		return "更正后部分环节需重新办理"
	case len(a.Correction.Notices) > 0:
		return "更正涉及已公布的内容"
	case len(a.Letters) > 0:
		return "更正涉及已出具的文书"
	case slices.ContainsFunc(slips, slip.replacesRequiredFile):
		return "更正将替换办理时上传的必备附件"
	case slices.ContainsFunc(slips, a.changesApprovedPayee):
		return "本件已批准，更正内容涉及付款"
	case slices.ContainsFunc(slips, a.changesSettledAmount):
		return "更正涉及已批准或已支付的金额"
	case slices.ContainsFunc(slips, a.isToldToResident):
		return "更正涉及已告知居民的意见"
	case slices.ContainsFunc(slips, func(s slip) bool { return !s.entry.Actor.IsStaff() }):
		return "更正内容非本岗位填写"
	case slices.ContainsFunc(slips, func(s slip) bool {
		return slices.ContainsFunc(a.tasksAnsweredAfter(s.entry), a.isRelianceOfOthers)
	}):
		return "其他岗位已按原内容办理"
	}
	return ""
}

// hasMovedOn reports whether anything has happened since the first slip beyond opening tasks, such as an answer, a
// notice or a child case.
func (a *assessment) hasMovedOn() bool {
	acts := []procedure.EventType{
		procedure.TaskAnswered, procedure.TaskClosed, procedure.NoticePosted, procedure.ListPublished,
		procedure.ReceiptIssued, procedure.ChildOpened, procedure.BallotCounted, procedure.RegisterEntered,
		procedure.LetterIssued, procedure.CallEnded, procedure.CasePhased,
	}
	return slices.ContainsFunc(a.Stored[a.Since:], func(e procedure.Event) bool {
		return slices.Contains(acts, e.Type)
	})
}

// replacesRequiredFile reports whether s is in a file that its answer had to bring, such as the plan on
// which people vote.
func (s slip) replacesRequiredFile() bool {
	option, _ := procedure.Stage{Options: s.entry.Task.Options}.Option(s.entry.Task.Answer)
	return option.Attachment && len(s.wrongFiles) > 0
}

// changesApprovedPayee reports whether s replaces a payee or an account in a case that somebody has approved.
func (a *assessment) changesApprovedPayee(s slip) bool {
	wasEntered := slices.Contains(jsontree.NewPatch(nil, a.casePast.Form).Members(), s.field)
	return slices.Contains(a.Proc.Payees, s.field) && wasEntered && slices.ContainsFunc(a.Loaded.Tasks, a.isConsent)
}

// changesSettledAmount reports whether s is in an amount that an approval has set, or that has been paid.
func (a *assessment) changesSettledAmount(s slip) bool {
	isApproved := slices.Contains(a.Proc.Amounts, s.field) && a.isConsent(s.entry.Task)
	isPaid := s.entry.Task.RecordsPayment() ||
		slices.ContainsFunc(a.tasksAnsweredAfter(s.entry), record.Task.RecordsPayment)
	return isApproved || (a.isMoney(s.field) && isPaid)
}

// isToldToResident reports whether s is in an opinion that a resident reads.
func (a *assessment) isToldToResident(s slip) bool {
	option, _ := procedure.Stage{Options: s.entry.Task.Options}.Option(s.entry.Task.Answer)
	return s.isOpinion() && option.Told
}

// isRelianceOfOthers reports whether t is the task of another post whose answer may rest on the form. A consultation
// (Collect) does not count if its stage declares an empty Reviews.
func (a *assessment) isRelianceOfOthers(t record.Task) bool {
	stage, _ := a.Proc.Stage(t.Stage)
	return !t.Post().IsHeldBy(a.by) &&
		(stage.Sign != procedure.Collect || stage.Reviews == nil || len(stage.Reviews) > 0)
}
