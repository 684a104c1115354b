package admission

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// This file chooses what the page of a task shows to the official who must act on it: some fields of the form, and a
// brief, which is a summary of what the decision needs.

// The lists of fields that the tasks of several stages show: see procedure.Stage.Shows.
var (
	burdenFields = []string{
		"content", "communities", "start", "needed_start", "end", "person_days", "fen", "payer", "demands", "systems",
	}
	weighedFields = append([]string{
		"legal", "need", "term", "not_negative", "declaration", "renews", "reapplies", "new_facts",
	}, burdenFields...)
	admittedFields = []string{"content", "start", "end", "person_days", "fen", "demands", "systems", "reports"}
)

// warnedStages shows the warnings about matches with the task lists and with other applications only at the stages
// that judge them: see hook.Intake.WarnsOnly.
func warnedStages() map[string][]string {
	judges := []string{FormalReview.Name, JointReview.Name, Decision.Name}
	return map[string][]string{
		"admission.no_list":           {FormalReview.Name},
		"admission.on_list":           judges,
		"admission.near_negative":     judges,
		"admission.other_communities": judges,
		"admission.other_days":        judges,
		"admission.running":           judges,
		"admission.rejected_alike":    judges,
		formerFundsMissing:            judges,
		"admission.needed_start":      judges,
		"admission.short_lead":        {FormalReview.Name, Decision.Name},
		"admission.urgent": { // the meeting is told the last day instead
			FormalReview.Name, Supplement.Name, StreetHearing.Name, CommunityHearing.Name, JointReview.Name,
			Publication.Name,
		},
	}
}

// briefOfTask is brief with what a task must know of the terms of the work: the objections to an added community, the
// conditions of a decision that was reconsidered, and the period of long-term work's amounts. An inquiry leads with the
// complaint that it examines.
func (i intake) briefOfTask(ctx context.Context, in hook.Briefing) (hook.Brief, error) {
	b, err := brief(ctx, in)
	if err != nil {
		return b, err
	}
	s, err := Fold(in.Events)
	if err != nil {
		return b, err
	}

	isAdmitted := s.findAct(in.Events, Decision, procedure.Agree, procedure.AgreeIf) != nil
	if conditions := s.Conditions(); isAdmitted && len(s.decisions) > 1 && conditions != "" {
		b.Headline, b.Note = "联席会议议定的准入条件", conditions
	}

	switch in.Stage {
	case Decision.Name:
		s.warnOfObjections(&b)
	case Inquiry.Name:
		if err := i.leadWithComplaint(ctx, in, &b); err != nil {
			return b, err
		}
	}

	if form, err := Parse(in.Form); err == nil && in.Stage != "" {
		form.noteLongTerm(&b.Findings)
	}
	return b, nil
}

// leadWithComplaint puts the complaint that an inquiry examines at the head of b, and the conditions of the admission
// among its warnings.
func (i intake) leadWithComplaint(ctx context.Context, in hook.Briefing, b *hook.Brief) error {
	events, err := i.Events(ctx, in.Number, 0, 0) // those of the briefing end where the work begins
	if err != nil {
		return err
	}
	complaints, err := listUnexaminedComplaints(events)
	if err != nil || len(complaints) == 0 {
		return err
	}

	complaint := complaints[0]
	if in.IsHidden(complaint) { // the task was handed or added to the applicant's staff
		b.Findings.Warn("admission.complaint_hidden", "", "反映问题的社区及反映内容不向申请单位显示")
		return nil
	}

	names, err := i.UnitNames(ctx, complaint.Actor.Unit)
	if err != nil {
		return err
	}

	if b.Headline != "" {
		b.Findings.Warn("admission.condition", "", "%s：%s", b.Headline, b.Note)
	}
	day := procedure.WithoutWeekdays(calendar.DateOf(complaint.At).Long())
	b.Headline = names[0] + "反映加码"
	b.Note = complaint.Actor.Title() + "于" + day + "反映：\n" + complaint.Note

	b.Findings.Warn("admission.complainant", "", "申请单位可查看核查意见和附件，请勿写明反映问题的社区和人员")
	if waiting := len(complaints) - 1; waiting > 0 {
		b.Findings.Warn("admission.complaints", "", "另有 %d 条加码问题待核查，本条办结后依次办理", waiting)
	}
	return nil
}

// listUnexaminedComplaints returns the complaint of the latest inquiry, and the later ones. Round n of the inquiry
// examines the nth complaint.
func listUnexaminedComplaints(events []procedure.Event) ([]procedure.Event, error) {
	var h procedure.History
	if err := h.Fold(events, nil); err != nil {
		return nil, err
	}

	examined := 0
	for _, entry := range h.Entries {
		if entry.Stage == Inquiry.Name {
			examined = entry.Round - 1
		}
	}

	complaints := slicex.Filter(events, func(e procedure.Event) bool { return e.Type == procedure.CaseComplained })
	return complaints[min(examined, len(complaints)):], nil
}

// brief returns the condition on which the joint meeting has admitted the work, which binds every later task. It also
// says when an emergency lapses, and tells the meeting who has not answered the joint review.
func brief(_ context.Context, in hook.Briefing) (b hook.Brief, err error) {
	var h procedure.History
	if err := h.Fold(in.Events, nil); err != nil {
		return b, err
	}

	decided := procedure.NoAnswer
	for _, exit := range h.Exits {
		if exit.Stage == Decision.Name {
			decided = exit.Answer
		}
	}

	if decided == procedure.AgreeIf && !h.IsUnfinished(Decision.Name) {
		b.Headline, b.Note = "联席会议议定的准入条件", h.LastOpinion(Decision)
	}
	if in.Stage == Decision.Name {
		if err := warnOfSilence(&b, h, in.Events); err != nil {
			return b, err
		}
	}
	if in.Stage != "" {
		err = warnOfLapse(&b, in.Events)
	}

	return b, err
}

// warnOfSilence names the members whose last task in the joint review has ended without an answer.
func warnOfSilence(b *hook.Brief, h procedure.History, events []procedure.Event) error {
	words, err := describeSilentTasks(events)
	if err != nil {
		return err
	}

	var last []procedure.OpenedTask
	for _, t := range h.Tasks {
		if t.Stage == JointReview.Name && t.Added == "" {
			isEarlier := func(o procedure.OpenedTask) bool { return o.Holder.Title() == t.Holder.Title() }
			last = append(slices.DeleteFunc(last, isEarlier), t)
		}
	}

	var clauses []string
	for _, word := range []string{procedure.WhySilent, procedure.Unanswered} {
		tasks := slicex.Filter(last, func(t procedure.OpenedTask) bool { return words[t.Task] == word })
		names := slicex.Map(tasks, func(t procedure.OpenedTask) string { return t.Holder.Title() })
		if len(names) > 0 {
			clauses = append(clauses, strings.Join(names, "、")+word)
		}
	}

	if len(clauses) > 0 {
		b.Findings.Warn("admission.silent", "", "评估会审中，%s，不视为同意", strings.Join(clauses, "，"))
	}
	return nil
}

// describeSilentTasks returns, by task, the word for its having ended without an answer. A task that was cut off, or
// that nobody could answer, is not called late.
func describeSilentTasks(events []procedure.Event) (map[string]string, error) {
	words := map[string]string{}
	unmanned := map[string]*procedure.Tasked{}
	for _, e := range events {
		var tasked procedure.Tasked
		var moved procedure.Moved
		var closed procedure.Dropped
		var err error
		switch e.Type {
		case procedure.TaskUnmanned:
			err = json.Unmarshal(e.Data, &tasked)
			unmanned[tasked.Task] = &tasked
		case procedure.TaskRead:
			err = json.Unmarshal(e.Data, &tasked)
			if was := unmanned[tasked.Task]; was != nil && !was.Recused {
				delete(unmanned, tasked.Task)
			}
		case procedure.TaskMoved:
			err = json.Unmarshal(e.Data, &moved)
			delete(unmanned, moved.Task)
		case procedure.TaskClosed:
			err = json.Unmarshal(e.Data, &closed)
		}

		isSilent := closed.Reason() == procedure.DropSilent
		switch {
		case err != nil:
			return nil, err
		case closed.Cause.IsCutOff(), isSilent && unmanned[closed.Task] != nil:
			words[closed.Task] = procedure.Unanswered
		case isSilent:
			words[closed.Task] = procedure.WhySilent
		}
	}
	return words, nil
}

// warnOfLapse says on which day an emergency lapses, or that it has lapsed.
func warnOfLapse(b *hook.Brief, events []procedure.Event) error {
	changes := []procedure.EventType{
		procedure.ClockStarted, procedure.ClockPaused, procedure.ClockResumed, procedure.ClockRedated,
		procedure.ClockStopped,
	}

	warning, runs := "", false
	for _, e := range events {
		if !slices.Contains(changes, e.Type) {
			continue
		}

		var k procedure.Clocked
		if err := json.Unmarshal(e.Data, &k); err != nil {
			return err
		}
		if k.Clock != EmergencyClock {
			continue
		}

		hasRunOut := runs && e.Type == procedure.ClockStopped && !e.At.Before(k.Deadline.Due)
		runs = e.Type != procedure.ClockPaused && e.Type != procedure.ClockStopped
		switch {
		case runs:
			warning = "应于" + k.Deadline.Day.Long() +
				"审定并公布，补办时限届满且未延长的，本紧急事项失效。如未获准入，须结清所涉经费后方可办结"
		case hasRunOut:
			warning = "本紧急事项逾期未补办手续，已失效；社区已开展工作的，申请单位仍须拨付所申请的经费"
		default:
			warning = ""
		}
	}

	if warning != "" {
		b.Findings.Warn("admission.lapse", "", "%s", warning)
	}
	return nil
}
