package notify

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file writes the messages that go out when a case ends. ending_recipients.go finds the groups who get them.
//
// A case is one run of an official procedure. The examples here use one in which a department applies to have
// communities (neighbourhood committees) carry out a survey. An office reviews the application, the communities and
// their streets (the subdistrict offices above them) are consulted, a meeting decides, and the work is handed out.
//
// Each step gives a task to a holder, which is a post such as a community's director, or a named person. A copy (抄送)
// is a message about the case that needs no answer. The applicant is not the concern of this file: he gets a message of
// the kind Closed.
//
// Nobody is told the same thing twice. This is ensured in two places:
//   - Here, among the messages about the end: a recipient gets only that of the first rule that names him.
//   - Later, among all messages that were ever sent: each has a key that says what it is about, and the outbox drops a
//     message if its recipient has had one with that key. The key is Message.Source. It is usually the event, such as
//     "XW-ZR-2026-014.7" for event 7 of that case. Message.Shares is an optional second key.

// reportEnd returns the messages about the event that closes a case. The rules run in the order of their importance. A
// community that was both given the survey and consulted about it is thus told to stop, and not merely of the result.
func (s CaseState) reportEnd(closing procedure.Event) ([]Message, error) {
	report, err := s.newEndReport(closing)
	if err != nil {
		return nil, err
	}

	if err := report.tellReadersOfReceipt(); err != nil {
		return nil, err
	}
	if err := report.tellWhoMayStopWorking(); err != nil {
		return nil, err
	}
	report.tellOverseersOfWork()
	report.tellParticipantsOfEarlyEnd()
	if err := report.tellContributorsOfEndByFollowUp(); err != nil {
		return nil, err
	}
	report.tellFollowersOfDecision()

	return report.messages, nil
}

// endReport collects the messages about the end of one case.
type endReport struct {
	state   CaseState
	closing procedure.Event // the event that has closed the case
	// result says how the case has ended, without a full stop, such as 到期自动退出 (ended on expiry).
	result string
	// template has what all messages share, such as the case's number and title. It has no recipient and no text.
	template Message
	messages []Message
}

// newEndReport returns a report without messages. Its messages will skip the applicant and the user who has just ended
// the case, such as the head who rejected it, since he knows what he did.
func (s CaseState) newEndReport(closing procedure.Event) (*endReport, error) {
	var closed procedure.Closed
	if err := json.Unmarshal(closing.Data, &closed); err != nil {
		return nil, err
	}

	// Brief is the result without its advice to the applicant. The last resort is a label such as 已办结 (completed).
	result := cmp.Or(closed.Outcome.Brief, s.Case.Result, s.Procedure.Ending(s.Case.State))

	template := newMessage(closing, s.Case)
	template.Kind = Ended
	template.Except = append(s.lastActors(closing), s.Case.Initiator)

	return &endReport{state: s, closing: closing, result: strings.TrimSuffix(result, "。"), template: template}, nil
}

// tellWhoMayStopWorking tells those who were asked to do something that they need not go on. If the survey is
// withdrawn, a community reads that "the work and the tasks given earlier need not be continued". If it is completed,
// the work is done, so the message speaks only of the case's tasks.
func (r *endReport) tellWhoMayStopWorking() error {
	instructed, err := r.state.listInstructed(r.closing)
	if err != nil {
		return err
	}

	advice := "。此前交办的工作和待办无需继续办理"
	if r.state.Case.State == procedure.Completed {
		advice = "。本办件的待办无需继续办理"
	}
	r.tell(r.template, r.result+advice, instructed)
	return nil
}

// tellOverseersOfWork applies if the case has handed out work. It tells the office that first reviewed the application,
// and the streets. That office also reads who has failed to report, such as a community that sent no progress report.
func (r *endReport) tellOverseersOfWork() {
	firstHandover := slices.IndexFunc(r.state.Tasks, r.state.handsOutWork)
	if firstHandover < 0 {
		return
	}

	tasksSinceHandover := r.state.Tasks[firstHandover:]
	r.tell(r.template, r.result+describeMissedReports(tasksSinceHandover), r.state.findFirstReviewer())
	r.tell(r.template, r.result, r.state.listStreets())
}

// describeMissedReports returns a sentence that names the holders who let one of the tasks expire unanswered, such as
// "。执行中，甲社区曾逾期未反馈" (during the work, community A failed to report in time). It returns "" if nobody did.
func describeMissedReports(tasks []record.Task) string {
	var names []string
	for _, task := range tasks {
		hasExpiredUnanswered := task.ClosedFor() == procedure.DropSilent && !task.Unmanned
		if hasExpiredUnanswered {
			names = record.AppendOnce(names, task.Holder.Title())
		}
	}

	if len(names) == 0 {
		return ""
	}
	return "。执行中，" + listNames(names) + "曾逾期未反馈"
}

// tellParticipantsOfEarlyEnd applies if the case was neither completed nor turned down, as when the department
// withdraws its survey. Those who have taken part would otherwise expect it to go on. They are whoever has approved it
// or done one of its steps, the streets, the head of the applying department, the consulted communities, and whoever
// still had a period in which he could act.
func (r *endReport) tellParticipantsOfEarlyEnd() {
	// Rejected: the application was examined and turned down. Refused: it was not accepted for examination (不予受理).
	regularEnds := []procedure.CaseState{procedure.Completed, procedure.Rejected, procedure.Refused}
	if slices.Contains(regularEnds, r.state.Case.State) {
		return
	}

	r.tell(r.template, r.result, r.state.listContributors())
	r.tell(r.template, r.result, r.state.listStreets())
	r.tell(r.template, r.result, r.state.findDepartmentHead())
	r.tell(r.template, r.result, r.state.listConsultedWorkers())
	r.tell(r.template, r.result, r.state.listInterrupted())
}

// tellContributorsOfEndByFollowUp applies if a follow-up has ended the case. A follow-up is a change or a periodic
// check of something that was granted. For example, the yearly check of an allowance finds that its recipient has moved
// away. Those who approved the allowance, or did another of its steps, learn that it has ended.
//
// The procedure may already have sent some of them a copy about the same follow-up, and nobody needs both. So the
// message takes the copy's source as a second key, in Message.Shares. A person who got the copy then counts as having
// got this message, and it is dropped for him.
func (r *endReport) tellContributorsOfEndByFollowUp() error {
	followUp, found := r.state.findEndingFollowUp(r.closing)
	if !found {
		return nil
	}

	copySource, err := r.state.sourceOfCopyAfter(followUp)
	if err != nil {
		return err
	}

	message := r.template
	message.Shares = copySource
	r.tell(message, r.result, r.state.listContributors())
	return nil
}

// findEndingFollowUp returns the task of the change or periodic check whose answer has ended the case. The closing
// event does not name its cause. So this takes the last answer, if it came less than a minute before the end: a check
// that was answered at 10:00 has not ended a case that closes at 10:05. An answer that only gives up a proposed change
// ends nothing, so it does not count either.
func (s CaseState) findEndingFollowUp(closing procedure.Event) (task record.Task, found bool) {
	isJustAnswered := func(t record.Task) bool { return closing.At.Sub(*t.ClosedAt) < ownActWithin }
	task, found = s.lastAnswered(isJustAnswered)

	stage, _ := s.Procedure.Stage(task.Stage)
	wasGivenUp := task.Answer == procedure.Abandon
	return task, found && stage.FollowsUp && !wasGivenUp
}

// sourceOfCopyAfter returns the source of the first copy that the system has sent since the task opened, or "" if it
// has sent none. Seq is the number of an event, which for a task is the one that opened it.
func (s CaseState) sourceOfCopyAfter(task record.Task) (string, error) {
	copies, err := s.Earlier(procedure.CaseCopied)
	if err != nil {
		return "", err
	}

	for _, sent := range copies {
		if sent.Seq > task.Seq && sent.Actor.IsSystem() {
			return newMessage(sent, s.Case).Source, nil
		}
	}
	return "", nil
}

// tellFollowersOfDecision tells the result to those who wait only for the decision: whoever has objected or set
// conditions, the streets, and the head of the applying department.
//
// If the case is not completed, as when the survey is rejected, the consulted communities are told too. A completed
// case has nothing new for them. Suppose that A and B were consulted, and only A was given the survey. A is told of the
// end by tellWhoMayStopWorking, and the workflow told B that it was left out when the approved survey was published.
func (r *endReport) tellFollowersOfDecision() {
	decision := r.newDecisionMessage()
	candidates := r.state.toFollowers(decision)

	if r.state.Case.State != procedure.Completed {
		decision.Subject = "曾征求本单位意见" // "on which your unit was consulted"
		candidates = append(candidates, addressTo(decision, r.state.listConsultedWorkers())...)
	}

	for _, message := range candidates {
		if !r.hasMessageFor(message.To) {
			r.messages = append(r.messages, message)
		}
	}
}

// newDecisionMessage returns the message that reports the result as the case's decision, without a recipient.
//
// All messages about a case's decision have the same key, so that each follower hears of the decision once. Somebody
// who set conditions and heard of the approval in March does not get this message when the case is completed in June.
// The exception is an application that was examined and rejected. That is news even to those who were told that an
// earlier review had passed, so the message keeps the key of the closing event.
func (r *endReport) newDecisionMessage() Message {
	decision := r.template
	decision.Kind = Decided
	decision.Remark = r.result

	if r.state.Case.State != procedure.Rejected {
		decision.Source = decisionSource(r.closing.Case)
	}
	return decision
}

// tell adds a copy of message, with text as its remark, for each of the recipients who still needs one.
func (r *endReport) tell(message Message, text string, recipients []procedure.Holder) {
	message.Remark = text
	for _, recipient := range recipients {
		if r.needsMessage(recipient) {
			message.To = recipient
			r.messages = append(r.messages, message)
		}
	}
}

// needsMessage reports whether a holder is yet to be told of the end. The applicant is told separately. Nobody would
// read a message to a post that no unit has set up, or to the account of another program, such as a payment system.
func (r *endReport) needsMessage(holder procedure.Holder) bool {
	hasReader := !holder.IsMissing() && holder.Role != procedure.Service
	return hasReader && !isApplicant(holder, r.state.Case) && !r.hasMessageFor(holder)
}

// hasMessageFor reports whether the report already has a message to the holder.
func (r *endReport) hasMessageFor(holder procedure.Holder) bool {
	return slices.ContainsFunc(r.messages, func(message Message) bool { return message.To.IsSame(holder) })
}
