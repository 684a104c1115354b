package polls

import (
	"cmp"
	"net/url"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
)

// This file builds the timeline of steps on the organiser's page of a vote, and picks the next thing for the user to
// do.

// PathStep is one step of a vote's timeline.
type PathStep struct {
	Key   string `json:"key" enum:"roll,display,scheme,notice,letters,vote,result" doc:"the step's code: import of the roll, its display, the scheme, the notice, the voters' letters, voting, or the result. A vote on an official platform has no letters"`
	Title string `json:"title" doc:"the step's name in Chinese"`
	State string `json:"state" enum:"done,now,todo" doc:"the step's progress. Several steps can be now at once, and in a void vote none is"`
	From  string `json:"from,omitempty" doc:"the step's first day, as YYYY-MM-DD"`
	Until string `json:"until,omitempty" doc:"the step's last day, as YYYY-MM-DD"`
}

// NextStep is the one thing that the session's person has to do next for a vote.
type NextStep struct {
	Label string `json:"label" doc:"the text of the button, in Chinese"`
	Link  string `json:"link" doc:"page of the console"`
	Why   string `json:"why,omitempty" doc:"a note on what the step is good for, or what it waits for"`
}

// buildTimeline returns a vote's steps with dates and states. imported is when the roll was imported, letters
// whether all are printed.
func buildTimeline(poll ballot.Poll, deadlines []record.Deadline, imported *time.Time, letters bool) []PathStep {
	clock := func(name string) (from, until, state string) {
		i := slices.IndexFunc(deadlines, func(d record.Deadline) bool { return d.Clock == name })
		if i < 0 {
			return "", "", ""
		}
		d := deadlines[i]
		return calendar.DateOf(d.Deadline.Anchor).String(), d.Deadline.Day.String(), d.State
	}

	roll := PathStep{Key: "roll", Title: "清册"}
	if imported != nil {
		roll.From = calendar.DateOf(*imported).String()
	}
	display, notice := PathStep{Key: "display", Title: "公示"}, PathStep{Key: "notice", Title: "公告"}
	display.From, display.Until, _ = clock("roll")
	noticed := ""
	notice.From, notice.Until, noticed = clock("notice")
	scheme := PathStep{Key: "scheme", Title: "方案", From: notice.From}

	vote := PathStep{Key: "vote", Title: "表决"}
	if poll.Opens != nil && poll.Closes != nil {
		vote.From = calendar.DateOf(*poll.Opens).String()
		vote.Until = calendar.DateOf(voting.LastMoment(*poll.Closes)).String()
	}

	result := PathStep{Key: "result", Title: "结果"}
	if poll.Result != nil {
		result.From = calendar.DateOf(poll.Result.At).String()
	}
	if poll.IsCountVoid() {
		result.Title = poll.Outcome(ballot.Review{}).Label
	}
	opened := poll.State != ballot.Preparing
	voted := (opened && poll.State != ballot.Open) || poll.Result != nil

	isSchemeDue := poll.Frozen || (display.From != "" && !poll.Has(polls.NoticeFollowsRoll))
	mayPrint := poll.Opens != nil && poll.Frozen

	steps := []struct {
		PathStep
		begun, done bool
	}{
		{PathStep: roll, begun: true, done: poll.Frozen || (poll.Roll > 0 && display.From != "")},
		{PathStep: display, begun: display.From != "", done: poll.Frozen},
		{PathStep: scheme, begun: isSchemeDue, done: notice.From != "" || opened},
		{PathStep: notice, begun: notice.From != "", done: noticed == "stopped" || opened},
		// The voters' letters are printed while the notice is on display.
		{PathStep: PathStep{Key: "letters", Title: "通知信"}, begun: mayPrint, done: letters || voted},
		{PathStep: vote, begun: opened || (noticed == "stopped" && poll.Frozen), done: voted},
		{PathStep: result, begun: voted, done: poll.State == ballot.Final || poll.IsCountVoid()},
	}

	path := make([]PathStep, 0, len(steps))
	for _, s := range steps {
		if s.Key == "letters" && poll.Platform != "" {
			continue // the platform asks its own voters
		}
		s.State = "todo"
		switch {
		case s.done:
			s.State = "done"
		case s.begun && poll.State != ballot.Void:
			s.State = "now"
		}
		path = append(path, s.PathStep)
	}

	return path
}

// findNextStep returns what the caller should do next, or nil if nothing. letters is whether voters' letters
// have been printed.
func findNextStep(p ballot.Poll, tasks []cases.OpenTask, may PollRights, letters bool) *NextStep {
	page := "/polls/" + url.PathEscape(p.Number)
	for _, t := range tasks {
		if !t.Mine {
			continue
		}

		step := NextStep{
			Label: cmp.Or(t.Next, t.Does),
			Link:  "/cases/" + url.PathEscape(p.Number) + "?act=" + url.QueryEscape(t.ID),
		}
		if p.Entering {
			step.Label = "完成录入并开票"
			step.Why = "截止前收到但尚未录入的纸质票，请先在「表决票」页签录入。开票后无法录入。"
		}

		for _, lack := range t.Refused {
			switch {
			case lack.First != nil:
				return &NextStep{Label: lack.First.Label, Link: lack.First.Link, Why: lack.Why.Message}
			case lack.Why.Code == ballot.CodeShown:
				step.Label, step.Why = "重新公示更正后的清册", lack.Why.Message
			}
		}

		return &step
	}

	switch {
	case may.Letters && !letters:
		return &NextStep{Label: "打印表决通知信", Link: page + "/letters", Why: "每户一封，须在表决开始前送达。"}
	case may.Enter && p.Entering:
		return &NextStep{Label: "录入截止前收到的表决票", Link: page + "?tab=ballots"}
	case may.Door && !may.Enter:
		return &NextStep{Label: "录入入户票", Link: doorPage(p.Number)}
	case may.Remind:
		return &NextStep{Label: "走访未表决住户", Link: page + "?tab=visits"}
	}

	return nil
}
