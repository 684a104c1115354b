package notify

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
)

// CaseState is a case as it is after an event. Its methods derive the progress messages ("news") for the people who
// wait for the case, such as the applicant and objectors, by rules that hold for every procedure.
type CaseState struct {
	Case      record.Case
	Procedure procedure.Procedure
	// Tasks are in the order in which they were opened. A long open case omits the tasks that a later task repeats.
	Tasks []record.Task
	// HeldBack has the ids of the tasks whose answers were backdated, and so had to wait for somebody to confirm the
	// date. Such an answer takes effect when it is confirmed, perhaps days after it was given.
	HeldBack []string
	// OpenedByAnswer is set for a linked case that its initiator has filed himself.
	OpenedByAnswer bool
	// Street is the office of the street in which a vote is held. It is empty in other cases.
	Street procedure.Holder
	// Settled is the correction that was pending before the event, or nil.
	Settled *procedure.PendingCorrection
	// Earlier reads the case's earlier events of a type.
	Earlier func(procedure.EventType) ([]procedure.Event, error)
}

// MayBeNews reports whether CaseState.News can return a message for e.
func MayBeNews(e procedure.Event) bool {
	switch e.Type {
	case procedure.TaskAnswered:
		return e.Actor.Role == procedure.Operator
	case procedure.WaitClosed:
		_, isReached := reachedWait(e)
		return isReached
	case procedure.StageLeft, procedure.CasePhased, procedure.CaseClosed, procedure.TaskClosed,
		procedure.CaseComplained, procedure.ClockPaused, procedure.ClockRedated, procedure.CaseSuspended,
		procedure.CaseContinued, procedure.CaseCorrected, procedure.CorrectionDropped:
		return true
	}
	return false
}

// News returns the messages that an event causes for the applicant, for those who follow the case or are affected by
// its end, and for the holders of tasks that have lapsed or were taken away.
func (s CaseState) News(e procedure.Event) ([]Message, error) {
	if e.Type == procedure.TaskClosed {
		return s.reportClosedTask(e)
	}
	if e.Type == procedure.TaskAnswered {
		return s.reportReturnedTask(e)
	}

	// A confirmation can refuse, but is no review of the case.
	s.Tasks = slices.DeleteFunc(slices.Clone(s.Tasks), func(t record.Task) bool {
		return t.Stage == procedure.ConfirmationStage
	})
	switch e.Type {
	case procedure.CaseCorrected:
		return s.reportCorrection(e)
	case procedure.CorrectionDropped:
		return s.reportDroppedCorrection(e)
	case procedure.StageLeft:
		return s.reportStage(e)
	case procedure.CasePhased:
		return s.reportExecution(e)
	case procedure.WaitClosed:
		return s.reportStart(e), nil
	case procedure.CaseClosed:
		return s.reportEnd(e)
	case procedure.CaseComplained:
		return s.reportComplaint(e), nil
	case procedure.ClockPaused, procedure.ClockRedated:
		return s.reportClock(e)
	case procedure.CaseSuspended:
		return s.reportSuspension(e), nil
	case procedure.CaseContinued:
		return s.reportLifting(e), nil
	}

	return nil, nil
}

// toApplicant returns a copy of m addressed to the applicant. It returns nil if the applicant is in m.Except, or is a
// resident or a service account, who have their own channels.
func toApplicant(m Message, c record.Case) []Message {
	if c.InitiatorRole == procedure.Resident || c.InitiatorRole == procedure.Service {
		return nil
	}
	if c.Initiator != "" && slices.Contains(m.Except, c.Initiator) {
		return nil
	}
	m.To, m.FiledAs = applicantOf(c), filingPostOf(c)
	return []Message{m}
}

// isApplicant reports whether a holder is the applicant, or the post in which the case was filed.
func isApplicant(h procedure.Holder, c record.Case) bool {
	return h.IsHeldBy(c.Filer())
}

// reportClosedTask returns the messages about a task that has lapsed or was taken away, or nil if e closed it
// for another reason.
func (s CaseState) reportClosedTask(e procedure.Event) ([]Message, error) {
	var p procedure.Dropped
	if err := json.Unmarshal(e.Data, &p); err != nil {
		return nil, err
	}
	if p.Cause.IsCutOff() {
		return s.reportCutOff(e, p.Task), nil
	}
	if p.Reason() != procedure.DropSilent && !p.IsTakenAway() {
		return s.reportFellowOfReturnedTask(e, p.Task)
	}

	t, found := s.findTask(p.Task)
	if !found {
		return nil, fmt.Errorf("task %s is unknown", p.Task)
	}
	if p.IsTakenAway() {
		return s.reportTakenAway(e, t, p.Why), nil
	}

	return s.reportLapse(e, t), nil
}

// reportTakenAway tells the holder of t that he need not do it. A task that was optional, or open only for a
// moment, is no news.
func (s CaseState) reportTakenAway(e procedure.Event, t record.Task, why string) []Message {
	hasReader := !t.Holder.IsMissing() && t.Holder.Role != procedure.Service
	stage, _ := s.Procedure.Stage(t.Stage)
	if !hasReader || stage.MayBeOptional() || e.At.Sub(t.OpenedAt) < ownActWithin {
		return nil
	}
	m := newMessage(e, s.Case)
	m.Kind, m.To = Update, t.Holder
	m.Subject = "此前交由您办理"
	m.Remark = fmt.Sprintf("原待办「%s」无需继续办理（%s）。如仍需您办理，将另发待办", t.Title, why)
	return []Message{m}
}

// reportLapse returns a message to the holder of a task that lapsed unanswered. The first lapse of a deadline also
// gives one message to the applicant, about all other holders' tasks that lapse at that deadline.
func (s CaseState) reportLapse(e procedure.Event, lapsed record.Task) []Message {
	if lapsed.Stage == procedure.ConfirmationStage { // the proposer hears that the correction is dropped
		return nil
	}
	own := newMessage(e, s.Case) // without Task, because nothing is sent about a closed one
	own.Kind, own.To = Lapsed, lapsed.Holder
	own.TaskTitle = lapsed.Title
	own.Subject = lapsed.Subject
	own.Day = formatDeadline(lapsed)

	var steps, silent, unreached []string
	for _, t := range s.Tasks {
		if formatDeadline(t) != own.Day || t.Stage == procedure.ConfirmationStage {
			continue
		}
		if t.ID != lapsed.ID && t.ClosedFor() == procedure.DropSilent { // the applicant was told with that one
			return []Message{own}
		}
		stage, _ := s.Procedure.Stage(t.Stage)
		follows := t.ClosedAt == nil && (t.Stage == lapsed.Stage || stage.Silence == procedure.Noted)
		if (t.ID == lapsed.ID || follows) && !isApplicant(t.Holder, s.Case) {
			steps = record.AppendOnce(steps, "「"+t.Title+"」")
			if t.Unmanned {
				unreached = record.AppendOnce(unreached, t.Holder.Title())
			} else {
				silent = record.AppendOnce(silent, t.Holder.Title())
			}
		}
	}
	if len(steps) == 0 {
		return []Message{own}
	}

	m := newMessage(e, s.Case)
	m.Source += ".applicant"
	m.Kind = Update
	m.Remark = fmt.Sprintf("%s已于 %s 到期", strings.Join(steps, ""), formatDay(own.Day))
	if len(silent) > 0 {
		m.Remark += "，" + listNames(silent) + "未答复，记为逾期未反馈"
	}
	if len(unreached) > 0 {
		m.Remark += "。" + listNames(unreached) + "：" + procedure.WhyUnreached
	}
	return append(toApplicant(m, s.Case), own)
}

// reportClock returns the message to the applicant that a period was extended or paused. There is none for a pause that
// waits for the applicant, an automatic pause, or a day that moves because new holidays were loaded. An extended voting
// window gives VoteNews.
func (s CaseState) reportClock(e procedure.Event) ([]Message, error) {
	var p procedure.Clocked
	if err := json.Unmarshal(e.Data, &p); err != nil {
		return nil, err
	}

	m := newMessage(e, s.Case)
	m.Kind, m.Except = Delayed, []string{e.Actor.User}
	if e.Command != "" { // one command may change several clocks
		m.Source = e.Case + ".clocks." + e.Command
	}

	day := p.Deadline.Day.String()
	switch {
	case p.Ground == procedure.GroundGrace && p.Clock != procedure.EmergencyClock: // it only follows that clock
		return nil, nil
	case p.Ground == procedure.GroundDeferred:
		m.Remark = p.DescribeDeferral() + "。理由请打开办件查看"
	case e.Type == procedure.ClockPaused && p.Wait != procedure.Applicant && (p.Wait != "" || !e.Actor.IsSystem()):
		m.Remark = fmt.Sprintf("「%s」暂停计时（%s），恢复后期限顺延。详情请打开办件查看",
			p.Title, procedure.GroundTitle(p.Ground))
	case e.Type == procedure.ClockRedated && p.Clock == voting.VotingClock && e.Actor == procedure.SystemEngine &&
		day > p.Was:
		m.Kind, m.Subject = VoteNews, "表决期延长"
		m.Remark = fmt.Sprintf("%s，延至 %s。请继续走访尚未表决的住户。", p.Basis.Text, formatDay(day))
		return toApplicant(m, s.Case), nil
	case e.Type == procedure.ClockRedated && p.Was != "" && day > p.Was && e.Actor != procedure.SystemSchedule:
		m.Remark = fmt.Sprintf("「%s」的期限由 %s 延至 %s。详情请打开办件查看",
			p.Title, formatDay(p.Was), formatDay(day)+provisionalMark(p.Deadline.Provisional))
	default: // a period in hours may have moved within its day
		return s.reportRestoredDays(e, p), nil
	}

	if e.Actor.IsSystem() {
		m.Except = s.lastActors(e)
	}
	return append(toApplicant(m, s.Case), s.reportRestoredDays(e, p)...), nil
}

// maxNames is how many of several holders a message names.
const maxNames = 3

// listNames joins up to maxNames names with 、. If there are more, it appends their total number: 甲、乙、丙等 5 家.
func listNames(names []string) string {
	if len(names) <= maxNames {
		return strings.Join(names, "、")
	}
	return fmt.Sprintf("%s等 %d 家", strings.Join(names[:maxNames], "、"), len(names))
}

// lastAnswered returns the task that was answered last among those that match.
func (s CaseState) lastAnswered(match func(record.Task) bool) (last record.Task, found bool) {
	for _, t := range s.Tasks {
		if t.State != record.TaskDone || !match(t) {
			continue
		}
		if !found || cmp.Or(t.ClosedAt.Compare(*last.ClosedAt), cmp.Compare(t.Seq, last.Seq)) > 0 {
			last, found = t, true
		}
	}
	return last, found
}

// ownActWithin is how soon after a person's act the engine's events count as caused by it.
const ownActWithin = time.Minute

// lastActors returns the login of the user who caused e, for Message.Except: at most one. For an event of the engine it
// is the user who has just answered a task, or else filed the case. It returns nil if there is none, or another part of
// the system acted.
func (s CaseState) lastActors(e procedure.Event) []string {
	if !e.Actor.IsSystem() {
		return []string{e.Actor.User}
	}
	if e.Actor != procedure.SystemEngine {
		return nil
	}

	isRecentAct := func(t record.Task) bool {
		return e.At.Sub(*t.ClosedAt) < ownActWithin && !slices.Contains(s.HeldBack, t.ID)
	}
	if t, found := s.lastAnswered(isRecentAct); found {
		return []string{t.ActorUser}
	}

	isOwnFiling := s.Case.Parent == "" || s.OpenedByAnswer
	if isOwnFiling && e.At.Sub(s.Case.StartedAt) < ownActWithin {
		return []string{s.Case.Initiator}
	}
	return nil
}
