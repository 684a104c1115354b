package admissions

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/meetings"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// MeetingItem is an application on the agenda of the joint meeting.
type MeetingItem struct {
	Number      string               `json:"number" doc:"the number of the case"`
	Title       string               `json:"title" doc:"the title of the work"`
	Applicant   string               `json:"applicant" doc:"the name of the unit that applies"`
	Form        json.RawMessage      `json:"form" doc:"the application as it now stands"`
	Step        string               `json:"step" enum:"hearing,review,decision,other" doc:"the step that the case is at: the hearings, the joint review, the meeting's decision, or any other"`
	LastDay     string               `json:"last_day,omitempty" doc:"the last day of that step"`
	Opinions    []MeetingOpinion     `json:"opinions" doc:"the opinions of streets, communities and reviewers, the objections first"`
	Brief       hook.Brief           `json:"brief" doc:"the warnings for the meeting, and what the communities already carry; empty unless the step is review or decision"`
	Reports     string               `json:"reports" doc:"the proposed value of the field reports"`
	EarliestDay calendar.Date        `json:"earliest_day,omitzero" doc:"the first day on which the meeting can have decided the application"`
	Enters      bool                 `json:"enters,omitempty" doc:"whether the session works in the office that enters the result"`
	WhyNot      string               `json:"why_not,omitempty" doc:"the reason why the session cannot enter a result now, although it works in that office"`
	Closes      bool                 `json:"closes,omitempty" doc:"whether the session may close the review now, with the action close_review"`
	Decides     bool                 `json:"decides,omitempty" doc:"whether the session holds the open task of the decision"`
	Entry       *meetings.SheetEntry `json:"entry,omitempty" doc:"the result that is entered and not yet confirmed"`
	Result      *MeetingResult       `json:"result,omitempty" doc:"the result that the case has recorded"`
	Deferrals   []MeetingDeferral    `json:"deferrals,omitempty" doc:"the meetings that have put the application off, in the order of their entry"`
	LapsesOn    calendar.Date        `json:"lapses_on,omitzero" doc:"the last day on which an emergency can be decided and published"`
	Extends     bool                 `json:"extends,omitempty" doc:"whether the session may move that day, with the action extend on the case"`
}

// MeetingOpinion is what one post has said about an application, or that it has said nothing.
type MeetingOpinion struct {
	Who     string           `json:"who" doc:"the name of the unit or the person that was asked"`
	Reviews bool             `json:"reviews,omitempty" doc:"whether the opinion belongs to the joint review, and not to a hearing"`
	Answer  procedure.Answer `json:"answer" doc:"the code of the answer; silent if there is none"`
	Label   string           `json:"label" doc:"the answer in Chinese"`
	Opinion string           `json:"opinion,omitempty" doc:"the text that was given with the answer"`
}

// MeetingResult is a decision of the joint meeting.
type MeetingResult struct {
	Day     string                   `json:"day" doc:"the civil day of the meeting"`
	Answer  procedure.Answer         `json:"answer" doc:"the code of the result"`
	Opinion string                   `json:"opinion,omitempty" doc:"the conditions, or the reason for a rejection"`
	Changes []procedure.ChangedValue `json:"changes,omitempty" doc:"the values in which the result differs from the application"`
	ByName  string                   `json:"by_name" doc:"the name of whoever has given or confirmed the result"`
}

func (item MeetingItem) hasResultOf(day string) bool {
	isEntered := item.Entry != nil && item.Entry.Day == day && item.Step == "decision"
	isDeferred := slices.ContainsFunc(item.Deferrals, func(d MeetingDeferral) bool { return d.Day.String() == day })
	return isEntered || isDeferred || (item.Result != nil && item.Result.Day == day)
}

// loadItem returns an application for the agenda, or nil if the user has no part in its meeting. On the agenda
// of a past meeting, it has that meeting's result even while it is being heard or decided again.
func (s *Service) loadItem(ctx context.Context, number, day string) (*MeetingItem, error) {
	c, err := s.meetings().ReadForAgenda(ctx, number)
	if c == nil || err != nil {
		return nil, err
	}

	d := c.Detail
	var term admissions.Term
	if err := json.Unmarshal(d.Filing.Form, &term); err != nil {
		return nil, err
	}

	item := &MeetingItem{
		Number:      number,
		Title:       d.Case.Title,
		Applicant:   d.Case.UnitName,
		Form:        d.Filing.Form,
		Opinions:    listOpinions(d.Tasks, s.Hooks.Stages),
		Brief:       c.Brief,
		Reports:     s.Hooks.ProposeReports(term, calendar.DateOf(s.Clock.Now())),
		EarliestDay: c.EarliestDay,
		Enters:      c.IsSecretary,
		WhyNot:      c.WhyNotEnter,
		Decides:     c.Task != nil && c.Task.My,
		Entry:       c.Entry,
		LapsesOn:    c.LapsesOn,
		Closes:      allowsOnCase(d, procedure.ActCloseReview),
		Extends:     allowsOnCase(d, procedure.ActExtend),
	}
	item.Step, item.LastDay = findStep(d.Tasks, s.Hooks.Stages)
	result := findResult(c, s.Hooks.Stages)
	isAnsweredAgain := item.Entry != nil && item.Entry.Day == day
	isOfMeeting := result != nil && result.Day == day && !isAnsweredAgain
	if item.Step == "other" || isOfMeeting {
		item.Result = result
	}

	item.Deferrals, err = s.loadDeferrals(ctx, number)
	return item, err
}

func allowsOnCase(d *cases.CaseDetail, action procedure.Action) bool {
	return slices.ContainsFunc(d.Actions, func(o cases.ActionView) bool {
		return o.Action == action && o.Task == "" && o.Allowed
	})
}

// findStep returns the step that the open tasks belong to, and the latest of their last days.
func findStep(tasks []cases.TaskView, stages admissions.Stages) (step, lastDay string) {
	steps := map[string]string{stages.JointReview: "review", stages.Decision: "decision"}
	for _, hearing := range stages.Hearings {
		steps[hearing] = "hearing"
	}

	step = "other"
	for _, t := range tasks {
		if name, found := steps[t.Stage]; found && t.Unfinished() {
			step, lastDay = name, max(lastDay, t.Day)
		}
	}
	return step, lastDay
}

// findResult returns the meeting's last answer, or nil unless that has admitted or rejected the application.
func findResult(c *meetings.AgendaCase, stages admissions.Stages) *MeetingResult {
	for _, t := range slices.Backward(c.Detail.Tasks) {
		if t.Stage != stages.Decision || t.Added != "" || t.Unfinished() {
			continue
		}
		if t.State != record.TaskDone || t.Answer == procedure.Return {
			return nil
		}
		return &MeetingResult{
			Day:     cmp.Or(t.HappenedOn, calendar.DateOf(*t.ClosedAt)).String(),
			Answer:  t.Answer,
			Opinion: t.Opinion,
			Changes: c.Changes,
			ByName:  t.ActorName,
		}
	}
	return nil
}

// opinionOrder is the order in which the agenda lists opinions.
var opinionOrder = []procedure.Answer{procedure.Object, procedure.AgreeIf, procedure.Silent, procedure.Agree}

// listOpinions returns the last word of each post that was asked in a hearing or the joint review.
func listOpinions(tasks []cases.TaskView, stages admissions.Stages) []MeetingOpinion {
	opinions := []MeetingOpinion{}
	for i, t := range tasks {
		isAsked := t.Stage == stages.JointReview || slices.Contains(stages.Hearings, t.Stage)
		if isAsked && isLastWord(t, tasks[i+1:]) {
			opinions = append(opinions, newOpinion(t, t.Stage == stages.JointReview))
		}
	}

	rank := func(o MeetingOpinion) int {
		if i := slices.Index(opinionOrder, o.Answer); i >= 0 {
			return i
		}
		return len(opinionOrder)
	}
	slices.SortStableFunc(opinions, func(a, b MeetingOpinion) int { return rank(a) - rank(b) })
	return opinions
}

// isLastWord reports whether the answer or the silence of t still stands after the later tasks. An added signer counts
// only with an answer.
func isLastWord(t cases.TaskView, later []cases.TaskView) bool {
	isUnanswered := t.State != record.TaskDone
	if isUnanswered && (t.Added != "" || t.ClosedFor() == procedure.DropSeated) {
		return false
	}

	return !slices.ContainsFunc(later, func(o cases.TaskView) bool {
		isRepeated := o.Stage == t.Stage && o.Round > t.Round
		wasReleased := t.ClosedFor() == procedure.DropUnneeded
		return isRepeated && (wasReleased || o.Post().IsSame(t.Post()))
	})
}

func newOpinion(t cases.TaskView, isReview bool) MeetingOpinion {
	o := MeetingOpinion{
		Who:     cmp.Or(t.Post().UnitName, t.Holder.Title()),
		Reviews: isReview,
		Answer:  procedure.Silent,
		Label:   procedure.Unanswered,
	}
	if t.Added != "" {
		o.Who = t.Holder.Title() + "（加签）"
	}

	if t.State == record.TaskDone {
		o.Answer = t.Answer
		o.Label = procedure.Option{Answer: t.Answer}.Word()
		o.Opinion = t.Opinion
	}
	return o
}
