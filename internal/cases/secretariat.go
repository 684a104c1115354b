package cases

import (
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A meeting decides many cases at once, and keeps one set of minutes. Its secretariat is the office that prepares it.
// This file has the rights of that office. The files sheet*.go let it enter the results, and the convenor confirm them.

// Secretariat is the office that closes the review before a meeting (see procedure.Procedure.ClosableReview), and
// drafts the meeting's answers for a post of any unit.
type Secretariat struct {
	Role procedure.Role
	// Stage is the stage that the meeting answers.
	Stage string
	// Meeting is the meeting's name, and Page the console's page of its sheet.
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

// secretaryActor returns the user as an actor in the secretariat of the case's district, in person or as a deputy. For
// other users it returns the active post and false.
func (loaded Loaded) secretaryActor() (procedure.Actor, bool) {
	if loaded.secretariat == nil {
		return loaded.Who.Actor(), false
	}
	return preparations.FindActorInDistrict(loaded.Who, loaded.secretariat.Role, loaded.Case.District, loaded.Case.Kind)
}

// closeReviewActions returns a list with the one action that closes the review, or nil if the procedure has no
// secretariat.
func (loaded Loaded) closeReviewActions() []Action {
	review, found := loaded.Proc.ClosableReview()
	if loaded.secretariat == nil || !found {
		return nil
	}
	return []Action{loaded.closeReviewAction(review.Name)}
}

// closeReviewAction returns the action that closes the stage review. Whoever could not review the application may not
// cut its review short either.
func (loaded Loaded) closeReviewAction(review string) Action {
	by, isSecretary := loaded.secretaryActor()
	view := ActionView{
		Action:     procedure.ActCloseReview,
		Label:      procedure.ActCloseReview.Title(),
		Next:       "下一步：送" + loaded.secretariat.Meeting + "审定。尚未答复的部门记为未反馈，不视为同意。",
		Irrelevant: !isSecretary || !slices.Contains(loaded.Snapshot.Open, review),
	}
	o := loaded.authorize(Action{ActionView: view}, by)
	if !isSecretary {
		o = o.withRefusal(procedure.NotInPost(o.Action, loaded.secretariat.Role, by.Role))
	}
	return o.withRefusal(loaded.checkStageRecusal(by, review, ""))
}

// isMeetingTask reports whether t asks for the decision of a meeting that has a secretariat.
func (loaded Loaded) isMeetingTask(t record.Task) bool {
	return loaded.secretariat != nil && t.Stage == loaded.secretariat.Stage && t.Added == ""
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
		case loaded.secretariat != nil && t.Stage == loaded.secretariat.Stage && isUndecided:
		default:
			return day
		}
	}
	return day
}

// mayNotReadMinutes reports whether the case can have minutes of a meeting, and they would be withheld from the user.
// They speak of other cases too, so an applicant and the communities get only the decision on their own.
func (loaded Loaded) mayNotReadMinutes() bool {
	if loaded.secretariat == nil {
		return false
	}

	_, isSecretary := loaded.secretaryActor()
	decides := slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
		return t.Stage == loaded.secretariat.Stage && loaded.HoldsTask(t)
	})
	return !isSecretary && !decides && !loaded.Who.Has(slices.Concat(loaded.secretariat.Attendants, ExaminerRoles)...)
}

// hasMinutes reports whether the files of e are the minutes of a meeting.
func hasMinutes(e procedure.Event) bool {
	var payload struct{ Minutes bool }
	isAnswer := e.Type == procedure.TaskAnswered || e.Type == procedure.CorrectionProposed
	return isAnswer && json.Unmarshal(e.Data, &payload) == nil && payload.Minutes
}
