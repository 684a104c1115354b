package notify

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file finds the groups of people who are told when a case ends, by the part that they have had in it.
//
// A case is one run of an official procedure. The examples here use one in which a department applies to have
// communities (neighbourhood committees) carry out a survey. Each step, or stage, gives tasks to holders. A holder is a
// post such as a community's director, or a named person. He may add a signer (加签), who gets an extra task at the same
// stage. A copy (抄送) is a message about the case that needs no answer.
//
// The lists may name a holder twice, as when he has had two tasks.

// listInstructed returns those who were asked to do something that the end of the case makes unnecessary. If the survey
// is withdrawn, they are the communities that were given it, a reviewer whose task was still open, and the posts that
// the procedure has sent a copy. The copies do not count if the case is completed, since what they announced was done.
func (s CaseState) listInstructed(closing procedure.Event) ([]procedure.Holder, error) {
	var holders []procedure.Holder
	for _, task := range s.Tasks {
		if s.handsOutWork(task) || s.wasAwaitedAtEnd(task) {
			holders = append(holders, task.Holder)
		}
	}
	if s.Case.State == procedure.Completed {
		return holders, nil
	}

	copied, err := s.listCopied(closing)
	return append(holders, copied...), err
}

// handsOutWork reports whether the task gives a unit the work that the case is about, as when a community is asked to
// confirm that it has received the survey. Procedure.WorkAcceptance names the stage of such tasks. It is nil in a
// procedure that hands out no work.
func (s CaseState) handsOutWork(task record.Task) bool {
	return s.Procedure.WorkAcceptance != nil && task.Stage == s.Procedure.WorkAcceptance.Stage
}

// wasAwaitedAtEnd reports whether the end of the case has closed a task that its holder was expected to answer, such as
// a pending review. An optional task, such as the chance to request a change, has asked nothing of him.
func (s CaseState) wasAwaitedAtEnd(task record.Task) bool {
	stage, _ := s.Procedure.Stage(task.Stage)
	return task.ClosedFor() == procedure.DropCaseEnded && !stage.MayBeOptional()
}

// listInterrupted returns the holders of the tasks that the end of the case has closed. They include somebody who was
// given a period in which he may act, such as to object. They omit one who only had a standing chance to request a
// change.
func (s CaseState) listInterrupted() []procedure.Holder {
	var holders []procedure.Holder
	for _, task := range s.Tasks {
		stage, _ := s.Procedure.Stage(task.Stage)
		if task.ClosedFor() == procedure.DropCaseEnded && !stage.Optional {
			holders = append(holders, task.Holder)
		}
	}
	return holders
}

// listCopied returns those who may be acting on a copy that they got before the event, such as a community's director
// who was told that the survey is coming. Three kinds of copy give no reason to act:
//
//   - A copy that a user has sent to a colleague, for information. Only the procedure's own copies instruct.
//   - A copy that is sent together with the event, and so already reports it.
//   - A copy to the supervision office (督查), which only watches the other offices.
func (s CaseState) listCopied(event procedure.Event) ([]procedure.Holder, error) {
	copies, err := s.Earlier(procedure.CaseCopied)
	if err != nil {
		return nil, err
	}

	var holders []procedure.Holder
	for _, sent := range copies {
		var copied procedure.Copied
		if err := json.Unmarshal(sent.Data, &copied); err != nil {
			return nil, err
		}

		isFromProcedure := sent.Actor.IsSystem()
		isBeforeEvent := sent.At.Before(event.At)
		isForSupervision := copied.To.Role == procedure.Supervision
		if isFromProcedure && isBeforeEvent && !isForSupervision {
			holders = append(holders, copied.To)
		}
	}
	return holders, nil
}

// listConsultedWorkers returns the posts that were asked for their opinion because they were to do the work. If the
// survey is handed to communities' directors, these are the directors who were consulted, whether or not they answered
// or got the work in the end. A signer whom one of them has added is not included.
func (s CaseState) listConsultedWorkers() []procedure.Holder {
	if s.Procedure.WorkAcceptance == nil {
		return nil
	}
	handover, _ := s.Procedure.Stage(s.Procedure.WorkAcceptance.Stage)
	workersRole := handover.Seat.Role // the role of the posts that get the work, such as a community's director

	var posts []procedure.Holder
	for _, task := range s.Tasks {
		if post := task.Post(); isConsultation(task) && !isOfAddedSigner(task) && post.Role == workersRole {
			posts = append(posts, post)
		}
	}
	return posts
}

// listContributors returns those who have moved the case forward, by approving it or by doing one of its steps, such as
// the office that accepted the application. A reviewer who returned or refused it has not done so with that answer. Nor
// has an added signer, or somebody who only gave one opinion among several.
func (s CaseState) listContributors() []procedure.Holder {
	var holders []procedure.Holder
	for _, task := range s.Tasks {
		hasMovedForward := task.State == record.TaskDone && !chosenOption(task).IsRefusal()
		if hasMovedForward && !isOfAddedSigner(task) && !isOneOpinionAmongSeveral(task) {
			holders = append(holders, task.Holder)
		}
	}
	return holders
}

// isOneOpinionAmongSeveral reports whether the task's stage asks several holders, none of whom can turn the case down.
// That holds when the communities are consulted. It also holds when several departments must all answer, if none of the
// answers that they can choose stops the case.
func isOneOpinionAmongSeveral(task record.Task) bool {
	mustAllAnswer := task.Sign == procedure.All
	canStopCase := isReview(task.Options)
	return isConsultation(task) || (mustAllAnswer && !canStopCase)
}

// isConsultation reports whether the task only asks for an opinion, as when ten communities are asked about the survey.
// Task.Sign is the rule by which a stage combines the answers of its holders. Under the rule Collect, it gathers their
// opinions, and none of them decides.
func isConsultation(task record.Task) bool {
	return task.Sign == procedure.Collect
}

// isOfAddedSigner reports whether the task is that of an added signer, such as a lawyer whom a reviewer has asked to
// sign too. Task.Added is filled in only for such a task, and is empty for one that the stage itself has opened.
func isOfAddedSigner(task record.Task) bool {
	return task.Added != ""
}

// findFirstReviewer returns the holder of the first review that the case has passed, such as the office that accepted
// the application for the survey. The list has that one holder, or is empty if the case has passed no review.
func (s CaseState) findFirstReviewer() []procedure.Holder {
	first := slices.IndexFunc(s.Tasks, s.passesReview)
	if first < 0 {
		return nil
	}
	return []procedure.Holder{s.Tasks[first].Holder}
}
