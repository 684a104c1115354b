package notify

import (
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file builds the notifications about a correction (更正), which fixes a wrongly entered value in a case. They
// name the corrected fields and never the values, which may be private.

// reportCorrection returns the messages that a value was corrected. They go to the proposer, the applicant, the
// holders of the open tasks that rely on the value, and those who got instructions in a copy (抄送). They share one
// source (the deduplication key), so a person gets only one.
func (s CaseState) reportCorrection(e procedure.Event) ([]Message, error) {
	var p procedure.Corrected
	if err := json.Unmarshal(e.Data, &p); err != nil {
		return nil, err
	}

	m := newMessage(e, s.Case)
	m.Kind, m.Except = Corrected, []string{e.Actor.User}
	m.Shares = commandSource(e)

	// This source sorts after those of the correction's copies, which say more.
	m.Source = fmt.Sprintf("%s.corrected.%d", e.Case, e.Seq)
	opinions := s.findCorrectedOpinions(p)
	m.Remark = procedure.QuoteTitles(p.Titles) + "已更正"
	if len(opinions) > 0 {
		m.Remark = opinions[0].Holder.Title() + "的" + m.Remark
	}

	if p.Transfer != nil {
		m.Remark = p.Transfer.Describe()
	}

	var list []Message
	if p.Proposal != 0 {
		list = s.toProposer(m)
	}

	list = append(list, toApplicant(m, s.Case)...)
	if p.Transfer != nil { // no task relies on it
		return list, nil
	}
	for _, t := range s.Tasks {
		follows := func(given record.Task) bool { return t.Stage != given.Stage && !t.OpenedAt.Before(*given.ClosedAt) }
		relies := len(opinions) == 0 || slices.ContainsFunc(opinions, follows)
		if t.Unfinished() && relies && t.Holder.Role != procedure.Service && !t.Holder.IsMissing() {
			m.To = t.Holder
			list = append(list, m)
		}
	}

	if len(opinions) > 0 {
		return list, nil
	}

	copied, err := s.listCopied(e)
	if s.Procedure.WorkAcceptance != nil { // its workflow tells the units that it has heard
		copied = slices.DeleteFunc(copied, func(h procedure.Holder) bool {
			return slices.ContainsFunc(s.Tasks, func(t record.Task) bool { return t.Holder.Unit == h.Unit })
		})
	}

	return append(list, addressTo(m, copied)...), err
}

// commandSource returns the source that a correction shares with its copies, or "" if no command has caused e.
func commandSource(e procedure.Event) string {
	if e.Command == "" {
		return ""
	}
	return e.Case + ".command." + e.Command
}

// findCorrectedOpinions returns the tasks whose opinions p corrects, or nil if it also corrects the form.
func (s CaseState) findCorrectedOpinions(p procedure.Corrected) (tasks []record.Task) {
	for _, t := range s.Tasks {
		isCorrected := slices.ContainsFunc(p.Opinions, func(o procedure.CorrectedOpinion) bool {
			return o.Task == t.ID
		})
		if isCorrected && len(p.Fields) == 0 && t.ClosedAt != nil {
			tasks = append(tasks, t)
		}
	}
	return tasks
}

// reportDroppedCorrection returns the message to the proposer of a correction that is not made, unless the proposer
// has withdrawn it.
func (s CaseState) reportDroppedCorrection(e procedure.Event) ([]Message, error) {
	var p procedure.Abandoned
	if err := json.Unmarshal(e.Data, &p); err != nil || s.Settled == nil {
		return nil, err
	}

	why := "已由" + e.Actor.Title() + "撤回"
	switch {
	case p.Refused:
		why = "未获确认，详见办件"
	case p.CaseEnded:
		why = "因办件结束而未生效。仍须更正的，请重新提出"
	}

	m := newMessage(e, s.Case)
	m.Kind, m.Except = Corrected, []string{e.Actor.User}
	m.Remark = "您对" + procedure.QuoteTitles(s.Settled.Titles) + "的更正" + why
	return s.toProposer(m), nil
}

// toProposer returns a copy of m for the person who proposed the correction that the event settles, or nil if
// none was pending.
func (s CaseState) toProposer(m Message) []Message {
	if s.Settled == nil {
		return nil
	}
	by := s.Settled.By
	m.To, m.FiledAs = procedure.Holder{Unit: by.Unit, User: by.User, UserName: by.Name}, by.Role
	if s.Case.Confined || by.Role == procedure.Member { // his colleagues may have no part in it
		m.FiledAs = ""
	}
	return []Message{m}
}
