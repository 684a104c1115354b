package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A meeting decides many cases at once, and keeps one set of minutes. Its secretariat is the office that prepares it.
// This file has the rights of that office. Package meetings lets it enter the results, and the convenor confirm them.

// Secretariat is the office that closes the review before a meeting (see procedure.Procedure.ClosableReview), and
// drafts the meeting's answers for a post of any unit.
type Secretariat struct {
	Role procedure.Role
	// Stage is the stage that the meeting answers.
	Stage string
	// Meeting is the meeting's name, and Page the console's page of its agenda.
	Meeting, Page string
	// Attendants are the other roles that may read the minutes. Auditors and supervisors may too.
	Attendants []procedure.Role
	// Expiry is the code of the refusal to approve work that has ended. It is judged by the meeting's day alone, which
	// no superior has to confirm for it.
	Expiry string
	// Settles are the codes of the application's warnings that end with the meeting's decision.
	Settles []string
}

// IsSecretariat reports whether a post enters the results of a procedure's meeting.
func (s *Service) IsSecretariat(post record.Post, p procedure.Procedure) bool {
	secretariat := s.ExtensionOf(p).Secretariat
	return secretariat != nil && post.Carries(secretariat.Role)
}

// SecretaryActor returns the user as an actor in the secretariat of the case's district, in person or as a deputy. For
// other users it returns the active post and false.
func (loaded Loaded) SecretaryActor() (procedure.Actor, bool) {
	if loaded.Secretariat == nil {
		return loaded.Who.Actor(), false
	}
	return preparations.FindActorInDistrict(loaded.Who, loaded.Secretariat.Role, loaded.Case.District, loaded.Case.Kind)
}

// closeReviewActions returns a list with the one action that closes the review, or nil if the procedure has no
// secretariat.
func (loaded Loaded) closeReviewActions() []Action {
	review, found := loaded.Proc.ClosableReview()
	if loaded.Secretariat == nil || !found {
		return nil
	}
	return []Action{loaded.closeReviewAction(review.Name)}
}

// closeReviewAction returns the action that closes the stage review. Whoever could not review the application may not
// cut its review short either.
func (loaded Loaded) closeReviewAction(review string) Action {
	by, isSecretary := loaded.SecretaryActor()
	view := ActionView{
		Action:     procedure.ActCloseReview,
		Label:      procedure.ActCloseReview.Title(),
		Next:       "下一步：送" + loaded.Secretariat.Meeting + "审定。尚未答复的部门记为未反馈，不视为同意。",
		Irrelevant: !isSecretary || !slices.Contains(loaded.Snapshot.Open, review),
	}
	o := loaded.authorize(Action{ActionView: view}, by)
	if !isSecretary {
		o = o.withRefusal(procedure.NotInPost(o.Action, loaded.Secretariat.Role, by.Role))
	}
	return o.withRefusal(loaded.checkStageRecusal(by, review, ""))
}

// isMeetingTask reports whether t asks for the decision of a meeting that has a secretariat.
func (loaded Loaded) isMeetingTask(t record.Task) bool {
	return loaded.Secretariat != nil && t.Stage == loaded.Secretariat.Stage && t.Added == ""
}

// isDecidedByMeeting reports whether the meeting's latest task has approved or rejected the case.
func (loaded Loaded) isDecidedByMeeting() bool {
	for _, t := range slices.Backward(loaded.Tasks) {
		if loaded.isMeetingTask(t) {
			return t.State == record.TaskDone && t.Answer != procedure.Return
		}
	}
	return false
}

// firstDayOfMeeting returns the first day on which the meeting that is now awaited can have been held: the one on which
// the hearings were over and the review began. It is zero if the case has come to the meeting without a review.
func (loaded Loaded) firstDayOfMeeting() (day calendar.Date) {
	review, _ := loaded.Proc.ClosableReview()
	for _, t := range slices.Backward(loaded.Tasks) {
		isUndecided := t.State != record.TaskDone || t.Added != ""
		switch {
		case t.Stage == review.Name:
			day = calendar.DateOf(t.OpenedAt)
		case t.Stage == procedure.ConfirmationStage:
		case loaded.Secretariat != nil && t.Stage == loaded.Secretariat.Stage && isUndecided:
		default:
			return day
		}
	}
	return day
}

// mayNotReadMinutes reports whether the case can have minutes of a meeting, and they would be withheld from the user.
// They speak of other cases too, so an applicant and the communities get only the decision on their own.
func (loaded Loaded) mayNotReadMinutes() bool {
	if loaded.Secretariat == nil {
		return false
	}

	_, isSecretary := loaded.SecretaryActor()
	decides := slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
		return t.Stage == loaded.Secretariat.Stage && loaded.HoldsTask(t)
	})
	return !isSecretary && !decides && !loaded.Who.Has(slices.Concat(loaded.Secretariat.Attendants, ExaminerRoles)...)
}

// hasMinutes reports whether the files of e are the minutes of a meeting.
func hasMinutes(e procedure.Event) bool {
	var payload struct{ Minutes bool }
	isAnswer := e.Type == procedure.TaskAnswered || e.Type == procedure.CorrectionProposed
	return isAnswer && json.Unmarshal(e.Data, &payload) == nil && payload.Minutes
}

var errNotAtMeeting = procedure.Conflictf("meeting.not_waiting", "本件当前不在会审或审定环节。听取意见期满后方可审定。")

// FindMeetingTask returns the open task of the meeting. A unit that once had the convenor's post is asked too, so it
// prefers a task that somebody can answer.
func (loaded Loaded) FindMeetingTask() (record.Task, bool) {
	open := slicex.Filter(loaded.Tasks, func(t record.Task) bool { return t.Unfinished() && loaded.isMeetingTask(t) })
	if manned, found := slicex.Find(open, func(t record.Task) bool { return !t.Unmanned }); found {
		return manned, true
	}
	if len(open) == 0 {
		return record.Task{}, false
	}
	return open[0], true
}

// CheckEntering returns why by, who works in the secretariat, cannot enter a result now, whatever it is, or nil.
func (loaded Loaded) CheckEntering(by procedure.Actor) *procedure.Error {
	task, isAtMeeting := loaded.FindMeetingTask()
	if !isAtMeeting {
		return loaded.checkClosingForResult(by)
	}

	switch pending := loaded.Case.Correction; {
	case loaded.Case.Suspended != nil:
		return procedure.CaseIsSuspended(loaded.Case.Suspended.By)
	case pending != nil && pending.Task == task.ID:
		return procedure.Conflictf("meeting.day_pending", "会议结果已确认，会议日期待上级核实。")
	case task.Holder.IsMissing():
		return procedure.Conflictf("meeting.no_convenor", "本区未设%s，请系统管理员任命。", task.Holder.Role.Title())
	case task.Holder.User != "" || !task.IsDeciding():
		return procedure.Conflictf("meeting.handed_on", "本件已交由%s办理，须由其本人在办件中答复。", task.Holder.Title())
	}
	return loaded.checkStageRecusal(by, task.Stage, assignedPost(loaded.Tasks, task).Unit)
}

// checkClosingForResult returns why by cannot bring the case to the meeting by closing its review, or nil.
func (loaded Loaded) checkClosingForResult(by procedure.Actor) *procedure.Error {
	loaded = loaded.WithSnapshot()
	review, _ := loaded.Proc.ClosableReview()
	if !slices.Contains(loaded.Snapshot.Open, review.Name) {
		return errNotAtMeeting
	}
	if no := loaded.checkStageRecusal(by, loaded.Secretariat.Stage, ""); no != nil {
		return no
	}
	return loaded.closeReviewAction(review.Name).refusal
}

// EarliestMeetingDay returns the first day that the result of the awaited meeting may name.
func (loaded Loaded) EarliestMeetingDay() calendar.Date {
	if task, found := loaded.FindMeetingTask(); found {
		return loaded.StepDays().FirstDayOfStep(task)
	}
	return loaded.firstDayOfMeeting()
}

// checkWithdrawingEntry refuses a user who is recused from the meeting whose result p is.
func (s *Service) checkWithdrawingEntry(ctx context.Context, p record.Preparation) error {
	loaded, err := s.LoadWithoutDeadlines(ctx, p.Case)
	if err != nil {
		return err
	}

	by, _ := loaded.SecretaryActor()
	if no := loaded.checkStageRecusal(by, loaded.Secretariat.Stage, ""); no != nil {
		return no
	}
	return nil
}
