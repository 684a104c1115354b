package notify

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// This file decides who is notified when a case ends. In every procedure, that is whoever was told to do something
// for the case or has approved it, and whoever was heard because he was to do its work. The applicant gets the message
// Closed instead.

// reportEnd returns the messages about a case that closes.
func (s CaseState) reportEnd(e procedure.Event) ([]Message, error) {
	var p procedure.Closed
	if err := json.Unmarshal(e.Data, &p); err != nil {
		return nil, err
	}
	instructed, err := s.listInstructed(e)
	if err != nil {
		return nil, err
	}
	m := newMessage(e, s.Case)
	m.Kind, m.Except = Ended, append(s.lastActors(e), s.Case.Initiator)
	result := strings.TrimSuffix(cmp.Or(p.Outcome.Brief, s.Case.Result, s.Procedure.Ending(s.Case.State)), "。")
	var list []Message
	add := func(remark string, holders ...procedure.Holder) {
		for _, to := range holders {
			isTold := slices.ContainsFunc(list, func(other Message) bool { return other.To.IsSame(to) })
			if !isTold && !isApplicant(to, s.Case) && !to.IsMissing() && to.Role != procedure.Service {
				m.To, m.Remark = to, remark
				list = append(list, m)
			}
		}
	}
	if s.Case.State == procedure.Completed {
		add(result+"。本办件的待办无需继续办理", instructed...)
	} else {
		add(result+"。此前交办的工作和待办无需继续办理", instructed...)
	}
	if slices.ContainsFunc(s.Tasks, s.handsOutWork) {
		add(result+s.describeLapses(), s.findAccepter()...)
		add(result, s.listStreets()...)
	}
	if s.hasEndedEarly() {
		add(result, slices.Concat(s.listContributors(), s.listStreets(), s.findDepartmentHead(), s.listHeard())...)
	}
	if change, found := s.findEndingFollowUp(e); found {
		if m.Shares, err = s.sourceOfCopyAfter(change); err != nil {
			return nil, err
		}
		add(result, s.listContributors()...)
	}

	// The other followers hear only of the decision. They have heard of it already, unless this ending is the
	// decision.
	m.Kind, m.Remark = Decided, result
	m.Shares = ""
	if s.Case.State != procedure.Rejected { // a rejection is news also after a review was passed
		m.Source = decisionSource(e.Case)
	}
	followers := s.toFollowers(m)
	if s.Case.State != procedure.Completed { // those left out of completed work were told when it was published
		m.Subject = "曾征求本单位意见"
		followers = append(followers, addressTo(m, s.listHeard())...)
	}
	for _, other := range followers {
		if !slices.ContainsFunc(list, func(told Message) bool { return told.To.IsSame(other.To) }) {
			list = append(list, other)
		}
	}
	return list, nil
}

// hasEndedEarly reports whether the case has ended otherwise than by its last step or by a decision against it.
func (s CaseState) hasEndedEarly() bool {
	return !slices.Contains([]procedure.CaseState{
		procedure.Completed, procedure.Rejected, procedure.Refused,
	}, s.Case.State)
}

// findEndingFollowUp returns the task of a change or a periodic check that has just ended what was granted,
// such as an allowance.
func (s CaseState) findEndingFollowUp(e procedure.Event) (record.Task, bool) {
	t, found := s.lastAnswered(func(t record.Task) bool { return e.At.Sub(*t.ClosedAt) < ownActWithin })
	stage, _ := s.Procedure.Stage(t.Stage)
	return t, found && stage.FollowsUp && t.Answer != procedure.Abandon
}

// sourceOfCopyAfter returns the source of the first copy that the system has sent since t opened, or "".
func (s CaseState) sourceOfCopyAfter(t record.Task) (string, error) {
	copies, err := s.Earlier(procedure.CaseCopied)
	for _, sent := range copies {
		if sent.Seq > t.Seq && sent.Actor.IsSystem() {
			return newMessage(sent, s.Case).Source, err
		}
	}
	return "", err
}

// handsOutWork reports whether t has given the matter to a unit that is to carry it out.
func (s CaseState) handsOutWork(t record.Task) bool {
	return s.Procedure.WorkAcceptance != nil && t.Stage == s.Procedure.WorkAcceptance.Stage
}

// listHeard returns the units that were asked for their opinion because they were to do the work.
func (s CaseState) listHeard() (holders []procedure.Holder) {
	if s.Procedure.WorkAcceptance == nil {
		return nil
	}

	handover, _ := s.Procedure.Stage(s.Procedure.WorkAcceptance.Stage)
	for _, t := range s.Tasks {
		if post := t.Post(); t.Sign == procedure.Collect && t.Added == "" && post.Role == handover.Seat.Role {
			holders = append(holders, post)
		}
	}
	return holders
}

// listInstructed returns who was told to do something that the end e has made unnecessary: the units that were given
// the work, the holders of the tasks that have closed with the case and, unless it is completed, those who got a copy.
func (s CaseState) listInstructed(e procedure.Event) (holders []procedure.Holder, err error) {
	for _, t := range s.Tasks {
		stage, _ := s.Procedure.Stage(t.Stage)
		if s.handsOutWork(t) || (t.ClosedFor() == procedure.DropCaseEnded && !stage.MayBeOptional()) {
			holders = append(holders, t.Holder)
		}
	}
	if s.Case.State == procedure.Completed {
		return holders, nil
	}
	copied, err := s.listCopied(e)
	return append(holders, copied...), err
}

// listCopied returns who was instructed by a copy (抄送) before the event e.
func (s CaseState) listCopied(e procedure.Event) (holders []procedure.Holder, err error) {
	copies, err := s.Earlier(procedure.CaseCopied)
	if err != nil {
		return nil, err
	}

	for _, sent := range copies {
		var p procedure.Copied
		if err := json.Unmarshal(sent.Data, &p); err != nil {
			return nil, err
		}
		// A colleague's copy instructs nobody, and one that comes with the end says so itself.
		if sent.Actor.IsSystem() && sent.At.Before(e.At) && p.To.Role != procedure.Supervision {
			holders = append(holders, p.To)
		}
	}

	return holders, nil
}

// listContributors returns who has consented to the case or done one of its steps. Those who only gave one of several
// opinions, at a stage that cannot turn the case down, have not.
func (s CaseState) listContributors() (holders []procedure.Holder) {
	for _, t := range s.Tasks {
		isHeard := t.Sign == procedure.Collect || (t.Sign == procedure.All && !isReview(t.Options))
		if t.State == record.TaskDone && !isHeard && t.Added == "" && !chosenOption(t).IsRefusal() {
			holders = append(holders, t.Holder)
		}
	}
	return holders
}

// findAccepter returns the holder of the first review that the case has passed, if there is one.
func (s CaseState) findAccepter() []procedure.Holder {
	if first := slices.IndexFunc(s.Tasks, s.passesReview); first >= 0 {
		return []procedure.Holder{s.Tasks[first].Holder}
	}
	return nil
}

// describeLapses returns a sentence that names who has let a task lapse since the work was handed out, or "".
func (s CaseState) describeLapses() string {
	var silent []string
	for _, t := range s.Tasks[slices.IndexFunc(s.Tasks, s.handsOutWork):] {
		if t.ClosedFor() == procedure.DropSilent {
			silent = record.AppendOnce(silent, t.Holder.Title())
		}
	}
	if len(silent) == 0 {
		return ""
	}
	return "。执行中，" + listNames(silent) + "曾逾期未反馈"
}
