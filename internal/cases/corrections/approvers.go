package corrections

import (
	"context"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/invoices"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A correction fixes a wrong value (a slip) in a case, and people may have approved the case with that value. This
// file finds them, and decides which of them must confirm the correction and which are only informed.

// tasksAnsweredAfter returns the tasks that people have decided since an entry.
func (a *assessment) tasksAnsweredAfter(e cases.Entry) (tasks []record.Task) {
	for _, answer := range a.Progress.Answers {
		t := a.FindTask(answer.Task)
		ofOtherUnit := t.Set.Unit != "" && e.Task.Set.Unit != "" && t.Set.Unit != e.Task.Set.Unit
		if answer.Seq > e.Seq && !ofOtherUnit && t.State == record.TaskDone && t.Added == "" &&
			t.Holder.Role != procedure.Service {
			tasks = append(tasks, t)
		}
	}
	return tasks
}

// isConsent reports whether t is a step of the procedure that has been answered with a consent.
func (p casePast) isConsent(t record.Task) bool {
	stage, _ := p.Proc.Stage(t.Stage)
	option, _ := stage.Option(t.Answer)
	isDecision := t.State == record.TaskDone && t.Added == "" && stage.Sign != procedure.Collect
	return isDecision && t.Stage != procedure.ConfirmationStage && option.IsConsent()
}

// approval is the answered tasks that have followed one wrong value, oldest first.
type approval struct {
	slip    slip
	reviews []record.Task // they have passed the value
	obeyed  []record.Task // they have acted on it, and had no say in it
}

// hasObeyed reports whether the mistake s is in an approver's written opinion, and the later task t has merely
// followed that opinion. That is so if t has approved nothing itself, or its holder works under that approver.
func (a *assessment) hasObeyed(t record.Task, s slip) bool {
	if !s.isOpinion() || !a.isConsent(s.entry.Task) {
		return false
	}
	approver, later := s.entry.Task.Post(), t.Post()
	// The other bodies of a community do not work under its director.
	isHead := record.LeadsUnit(approver.Role) && approver.Role.Level() != procedure.Community
	isSubordinate := isHead && later.Unit == approver.Unit && !record.LeadsUnit(later.Role)
	return isSubordinate || !a.isConsent(t)
}

// findApprovals returns, for each wrong value, the tasks that have approved it or acted on it. It compares persons,
// not posts. So a colleague in the corrector's own post counts as an approver, and so does the corrector for a value
// that somebody else entered. Making a payment does not count as approving.
func (a *assessment) findApprovals() (approvals []approval, err error) {
	for _, slip := range a.weightySlips() {
		found := approval{slip: slip}
		for _, t := range a.tasksAnsweredAfter(slip.entry) {
			stage, _ := a.Proc.Stage(t.Stage)
			option, _ := stage.Option(t.Answer)
			hidden, err := a.Proc.Hidden([]string{t.Stage})
			if err != nil {
				return nil, err
			}
			isOfAuthor := t.ActorUser == a.by.User && slip.entry.Actor.User == a.by.User
			isOwn := t.Post().IsHeldBy(a.by) && (isOfAuthor || !option.IsConsent())
			hasPassed := stage.IsReviewOf(slip.field) && !option.IsRefusal() && !option.IsPayment()
			switch {
			case !hasPassed || isOwn || slices.Contains(hidden, slip.field):
			case a.hasObeyed(t, slip):
				found.obeyed = append(found.obeyed, t)
			default:
				found.reviews = append(found.reviews, t)
			}
		}
		approvals = append(approvals, found)
	}
	return approvals, nil
}

// selectApprovers chooses the reviews whose posts must confirm a correction. These are the last consent, the last
// consent at a stage that could have rejected the case, and the stages that declare Reviews. Reviews before a chosen
// stage with Decides are skipped. If none qualifies, it returns the last review.
func (a *assessment) selectApprovers(of []record.Task) (chosen []record.Task) {
	var hasLast, hasRejecter, hasChecker bool
	for _, t := range slices.Backward(of) {
		stage, _ := a.Proc.Stage(t.Stage)
		switch {
		case stage.Reviews != nil && (!hasChecker || a.Proc.Definition == ""):
			// In a definition only the last such stage counts, because all its signers may declare Reviews.
			hasChecker = true
		case stage.Reviews == nil && a.isConsent(t) && (!hasLast || (!hasRejecter && stage.CanReject())):
			hasLast, hasRejecter = true, stage.CanReject()
		default:
			continue
		}
		chosen = slices.Insert(chosen, 0, t)
		if stage.Decides {
			break
		}
	}

	if len(chosen) == 0 && len(of) > 0 { // the value has only been checked so far
		return of[len(of)-1:]
	}
	return chosen
}

// isAskedAgain reports whether the case goes back to the stage of t.
func (a *assessment) isAskedAgain(t record.Task) bool {
	return a.Rework != nil && slices.Contains(a.Rework.Stages, t.Stage)
}

// findApprovers returns the posts that confirm because they have approved a wrong value, without those that are asked
// again anyway. In a closed case only the approvers of an amount that was paid confirm, beside the superior.
func (a *assessment) findApprovers(
	ctx context.Context, approvals []approval,
) (approvers []procedure.Confirmer, err error) {
	for _, of := range approvals {
		isPaidAmount := a.isOfAmount(of.slip) && invoices.IsPaidOut(a.Case, a.Loaded.Tasks)
		if !a.Case.State.Open() && !isPaidAmount {
			continue
		}
		for _, t := range slices.DeleteFunc(slices.Clone(a.selectApprovers(of.reviews)), a.isAskedAgain) {
			post := t.Post()
			approver := procedure.Confirmer{Holder: post, Why: post.Post() + "在「" + t.Title + "」环节审核过相关内容"}
			if slices.Contains(a.section, t.Stage) {
				approver.Review = t.Stage
			}
			signers := slices.DeleteFunc(slices.Clone(of.reviews), func(o record.Task) bool {
				return o.Stage != t.Stage || o.Round != t.Round
			})
			if t.Sign.IsCosigned() && len(signers) > 1 {
				if approver, err = a.findSpokesman(ctx, signers, of.slip); err != nil {
					return nil, err
				}
			}
			// If another corrected field is hidden from him, he confirms the amount, and the post above him that field.
			if a.isOfAmount(of.slip) {
				approvers = append(approvers, approver)
			}

			if slices.ContainsFunc(signers, func(o record.Task) bool { return o.Post().IsSame(approver.Holder) }) {
				if approver, err = a.keepPrivate(ctx, approver, t); err != nil {
					return nil, err
				}
			}
			approvers = append(approvers, approver)
		}
	}
	return approvers, nil
}

// listUnapprovedAmounts returns the slips in amounts that nobody else has approved.
func (a *assessment) listUnapprovedAmounts(approvals []approval) []slip {
	return slicex.FilterMap(approvals, func(of approval) (slip, bool) {
		return of.slip, a.isOfAmount(of.slip) && len(of.reviews) == 0
	})
}

// findSpokesman returns the one post that confirms on behalf of several co-signers. If all are in one unit and one of
// them chairs it (see chairs), it is that signer's post. Otherwise it is the superior.
func (a *assessment) findSpokesman(ctx context.Context, signers []record.Task, s slip) (procedure.Confirmer, error) {
	first := signers[0]
	spokesman := procedure.Confirmer{Why: "「" + first.Title + "」的会签人审核过相关内容，由一人代为确认"}
	isElsewhere := func(t record.Task) bool { return t.Holder.Unit != first.Holder.Unit }
	for _, t := range signers {
		posts, err := a.people.PostsOf(ctx, t.ActorUser, a.clock.Today())
		if err != nil {
			return spokesman, err
		}
		leads := func(p record.Post) bool { return p.Unit == t.Holder.Unit && slices.Contains(chairs, p.Role) }
		if slices.ContainsFunc(posts, leads) && !slices.ContainsFunc(signers, isElsewhere) {
			spokesman.Holder = t.Post()
			return spokesman, nil
		}
	}

	superior, err := a.findSuperior(ctx, s.entry.Task.Stage)
	spokesman.Holder = superior
	return spokesman, err
}

// chairs are the posts that preside over the bodies of their unit.
var chairs = []procedure.Role{
	procedure.PartySecretary, procedure.CommunityDirector, procedure.StreetHead, procedure.DepartmentHead,
}

// copyToAffected adds a copy for each post that has approved a wrong value or has paid to a payee that is corrected,
// unless it confirms, is asked again or gets one anyway.
func (a *assessment) copyToAffected(approvals []approval) {
	var affected []procedure.Holder
	for _, of := range approvals {
		for _, t := range slices.DeleteFunc(slices.Concat(of.reviews, of.obeyed), a.isAskedAgain) {
			affected = append(affected, t.Post())
		}
	}

	for _, t := range a.Loaded.Tasks {
		stage, _ := a.Proc.Stage(t.Stage)
		if t.State == record.TaskDone && stage.CanPay() && slices.ContainsFunc(a.slips, a.changesApprovedPayee) {
			affected = append(affected, t.Post())
		}
	}

	for _, post := range affected {
		a.copyTo(post, "您经办的"+procedure.QuoteTitles(a.Titles)+"已更正，请以更正后的内容为准")
	}
}

// copyTo adds a copy for a post, unless it confirms, gets one already or is the corrector's.
func (a *assessment) copyTo(post procedure.Holder, why string) {
	confirms := slices.ContainsFunc(a.Confirmers, func(c procedure.Confirmer) bool { return c.Holder.IsSame(post) })
	isCopied := slices.ContainsFunc(a.Copies, func(c procedure.Copied) bool { return c.To.IsSame(post) })
	if !confirms && !isCopied && !post.IsHeldBy(a.by) {
		a.Copies = append(a.Copies, procedure.Copied{To: post, Why: why})
	}
}
