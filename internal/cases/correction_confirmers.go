package cases

import (
	"context"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// findConfirmers returns who must confirm the correction: those who have reviewed the wrong values and are not asked again anyway,
// and the posts that the procedure names. If there are none but somebody has relied on the values, it is the superior.
func (a *assessment) findConfirmers(ctx context.Context, consequences []procedure.Consequence) ([]procedure.Confirmer, error) {
	wanted, err := a.findReviewers(ctx)
	if err != nil {
		return nil, err
	}
	for _, c := range consequences {
		if c.Confirmer.Role == "" {
			continue
		}
		holders, err := a.People.Holders(ctx, procedure.HolderQuery{
			District: a.Case.District, InitiatorUnit: a.Case.Unit, Communities: []string{a.by.Unit}, Seat: c.Confirmer, Day: a.Clock.Today(),
		})
		if err != nil {
			return nil, err
		}
		holders = append(holders, procedure.NoPost(a.Case.District, c.Confirmer.Role))
		wanted = append(wanted, procedure.Confirmer{Holder: holders[0], Why: c.Why})
	}
	if why := a.whySuperiorConfirms(); len(wanted) == 0 && why != "" {
		superior, err := a.findAbove(ctx, procedure.Holder{Unit: a.by.Unit, Role: a.by.Role}, a.slips[0].entry.task.Stage)
		return []procedure.Confirmer{{Holder: superior, Why: why}}, err
	}
	var confirmers []procedure.Confirmer
	for _, c := range wanted {
		if c.Holder, err = a.findAvailable(ctx, c.Holder); err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(confirmers, func(o procedure.Confirmer) bool { return o.Holder.IsSame(c.Holder) }) {
			confirmers = append(confirmers, c)
		}
	}
	return confirmers, nil
}

// weightySlips returns the slips that are not in clerical fields.
func (a *assessment) weightySlips() []slip {
	return slices.DeleteFunc(slices.Clone(a.slips), func(s slip) bool { return slices.Contains(a.intake.Corrections.Clerical, s.field) })
}

// tasksAnsweredAfter returns the tasks that other posts than the corrector's have decided since an entry.
func (a *assessment) tasksAnsweredAfter(e entry) (tasks []record.Task) {
	for _, answer := range a.progress.Answers {
		t := a.findTask(answer.Task)
		own := t.Post().IsHeldBy(a.by) || t.Holder.Role == procedure.Service
		ofOtherUnit := t.Set.Unit != "" && e.task.Set.Unit != "" && t.Set.Unit != e.task.Set.Unit
		if answer.Seq > e.Seq && !ofOtherUnit && t.State == record.TaskDone && t.Added == "" && !own {
			tasks = append(tasks, t)
		}
	}
	return tasks
}

// findReviewers returns the posts that have approved a wrong value, without those whose stage is asked again. A confirmer reads all
// that changes, so a reviewer from whom some of that is hidden is replaced by the post above.
func (a *assessment) findReviewers(ctx context.Context) (reviewers []procedure.Confirmer, err error) {
	for _, slip := range a.weightySlips() {
		for _, t := range a.sinceDecision(a.tasksAnsweredAfter(slip.entry), slip.field) {
			stage, _ := a.proc.Stage(t.Stage)
			option, _ := stage.Option(t.Answer)
			if !stage.IsReviewOf(slip.field) || option.IsRefusal() || a.Rework != nil && slices.Contains(a.Rework.Stages, t.Stage) {
				continue
			}
			hidden, err := a.proc.Hidden([]string{t.Stage})
			if err != nil {
				return nil, err
			}
			reviewer := procedure.Confirmer{Holder: t.Post(), Why: "在「" + t.Title + "」时审核过这些内容"}
			if slices.Contains(a.section, t.Stage) {
				reviewer.Review = t.Stage
			}
			if slices.Contains(hidden, slip.field) {
				continue
			}
			if reviewer, err = a.keepPrivate(ctx, reviewer, t); err != nil {
				return nil, err
			}
			reviewers = append(reviewers, reviewer)
		}
	}
	return reviewers, nil
}

// sinceDecision returns the answered tasks from the last one on that has decided on a field. It supersedes the reviews that prepared it.
func (a *assessment) sinceDecision(tasks []record.Task, field string) []record.Task {
	for i, t := range slices.Backward(tasks) {
		stage, _ := a.proc.Stage(t.Stage)
		option, _ := stage.Option(t.Answer)
		if stage.Decides && stage.IsReviewOf(field) && !option.IsRefusal() {
			return tasks[i:]
		}
	}
	return tasks
}

// keepPrivate returns the reviewer who has answered t, or the post above it if the correction changes a field that it may not read.
func (a *assessment) keepPrivate(ctx context.Context, reviewer procedure.Confirmer, t record.Task) (procedure.Confirmer, error) {
	var stages []string
	for _, held := range a.Loaded.Tasks {
		if held.Added == "" && held.Post().IsSame(reviewer.Holder) {
			stages = append(stages, held.Stage)
		}
	}
	hidden, err := a.proc.Hidden(stages)
	if err != nil || !slices.ContainsFunc(a.Fields, func(field string) bool { return slices.Contains(hidden, field) }) {
		return reviewer, err
	}
	above, err := a.findAbove(ctx, reviewer.Holder, t.Stage)
	return procedure.Confirmer{Holder: above, Why: "更正涉及保密栏目，办理「" + t.Title + "」的岗位不能查看，由上级确认"}, err
}

// whySuperiorConfirms returns why the correction needs a second person even without reviewers, or "".
func (a *assessment) whySuperiorConfirms() string {
	slips := a.weightySlips()
	switch {
	case !a.Case.State.Open():
		return "办件已经结束"
	case a.risk != "":
		return a.risk
	case a.Rework != nil && (len(a.Rework.Stages) > 0 || a.hasMovedOn()):
		return "更正以后有的环节要重新办理"
	case len(a.Correction.Notices) > 0:
		return "改动了已经公布的内容"
	case len(a.Letters) > 0:
		return "改动了已经出具的文书"
	case slices.ContainsFunc(slips, slip.replacesRequiredFile):
		return "换掉了办理时必须上传的文件"
	case slices.ContainsFunc(slips, a.isToldToResident):
		return "改动了已经告知居民的意见"
	case slices.ContainsFunc(slips, func(s slip) bool { return !s.entry.Actor.IsStaff() }):
		return "改动的不是本岗位自己填写的内容"
	case slices.ContainsFunc(slips, func(s slip) bool { return slices.ContainsFunc(a.tasksAnsweredAfter(s.entry), a.reliesOnForm) }):
		return "别的岗位已经按原来的内容办理过"
	}
	return ""
}

// hasMovedOn reports whether more has followed from the first slip than tasks that are still open.
func (a *assessment) hasMovedOn() bool {
	acts := []procedure.EventType{procedure.TaskAnswered, procedure.TaskClosed, procedure.NoticePosted, procedure.ListPublished,
		procedure.ReceiptIssued, procedure.ChildOpened, procedure.BallotCounted, procedure.RegisterEntered, procedure.LetterIssued,
		procedure.CallEnded, procedure.CasePhased}
	return slices.ContainsFunc(a.stored[a.Since:], func(e procedure.Event) bool { return slices.Contains(acts, e.Type) })
}

// replacesRequiredFile reports whether s is in a file that its answer had to bring, such as the plan on which people vote.
func (s slip) replacesRequiredFile() bool {
	option, _ := procedure.Stage{Options: s.entry.task.Options}.Option(s.entry.task.Answer)
	return option.Attachment && len(s.wrongFiles) > 0
}

// isToldToResident reports whether s is in an opinion that a resident reads.
func (a *assessment) isToldToResident(s slip) bool {
	option, _ := procedure.Stage{Options: s.entry.task.Options}.Option(s.entry.task.Answer)
	return s.isOpinion() && option.Told
}

// nameConfirmers returns the confirmers, each with the people in its post who can confirm.
func (a *assessment) nameConfirmers(ctx context.Context) ([]procedure.Confirmer, error) {
	seating, named := a.seatingOfConfirmers(), []procedure.Confirmer{}
	for _, c := range a.Confirmers {
		people, err := a.People.Incumbents(ctx, c.Holder, seating.Day)
		if err != nil {
			return nil, err
		}
		for _, p := range people {
			if seating.Recusal.Reason(p, c.Holder.Unit) == "" {
				c.People = append(c.People, p.Name)
			}
		}
		named = append(named, c)
	}
	return named, nil
}

// reliesOnForm reports whether the answer to t may rest on the form. An opinion does not, if its stage declares that it reviews nothing.
func (a *assessment) reliesOnForm(t record.Task) bool {
	stage, _ := a.proc.Stage(t.Stage)
	return stage.Sign != procedure.Collect || stage.Reviews == nil || len(stage.Reviews) > 0
}

// seatingOfConfirmers returns the rules for choosing confirmers, among whom the corrector is not.
func (a *assessment) seatingOfConfirmers() procedure.Seating {
	seating := a.newSeating(a.Loaded, procedure.ConfirmationStage, a.People)
	seating.Recusal.Parties = append(seating.Recusal.Parties, proposersAsParties(a.by)...)
	seating.Above = procedure.Seat{}
	return seating
}

// findAvailable returns post if somebody in it can confirm, and otherwise the nearest post above it.
func (a *assessment) findAvailable(ctx context.Context, post procedure.Holder) (procedure.Holder, error) {
	if post.IsMissing() {
		return post, nil
	}
	vacant, recused, err := a.seatingOfConfirmers().Check(ctx, post, post.Unit)
	if err != nil || !vacant && recused == "" {
		return post, err
	}
	return a.findAbove(ctx, post, "")
}

// findAbove returns the nearest post above post in which somebody can confirm. In its own unit that is the head, and elsewhere the
// superior of the stage, if that is not empty. Without any it returns a placeholder, whose task raises an incident.
func (a *assessment) findAbove(ctx context.Context, post procedure.Holder, stage string) (procedure.Holder, error) {
	seating := a.seatingOfConfirmers()
	at, _ := a.proc.Stage(stage)
	seating.Above = at.EscalateTo
	if head, has := heads[post.Role.Level()]; has && post.Role != head {
		seating.Above = procedure.Seat{Role: head, Where: procedure.AtTarget}
	}
	above, err := seating.FindSubstitute(ctx, post, nil)
	if above == nil {
		return procedure.NoPost(a.Case.District, procedure.GovernmentOffice), err
	}
	return *above, err
}

// heads are the posts that lead the units of a level, where the staff has a superior in its own unit.
var heads = map[procedure.Level]procedure.Role{procedure.Street: procedure.StreetHead, procedure.Department: procedure.DepartmentHead}
