package forecast

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A forecast simulates a case without running its activities. This file stands in for those that count votes, and uses
// the counts in the case's event log where it has them.

// A forecast imports no family, so it declares what it needs of their activities' inputs and results. The JSON names
// are fixed by the recorded histories.
type (
	// dating is the input of DatePoll.
	dating interface {
		DatesWithDays(*calendar.Calendar, voting.VotingDays) (voting.Dates, error)
	}
	// postponing is the input of PostponePoll.
	postponing interface {
		Dates(*calendar.Calendar) voting.Dates
	}
	// ending is the input of EndVoting.
	ending struct {
		LateEntry bool `json:"late_entry"`
	}
	// tally is the result of CountPoll.
	tally struct {
		Passed bool   `json:"passed"`
		Why    string `json:"why,omitempty"`
	}
	// opening is the input of CountBallot.
	opening struct {
		N       int  `json:"n"`
		Revised bool `json:"revised"`
	}
	// judged is the result of CountBallot.
	judged struct {
		procedure.Counted
		Unvetted int  `json:"unvetted,omitempty"`
		Changed  bool `json:"changed,omitempty"`
	}
)

// judgeBallot simulates the activity CountBallot. It returns the result of p.nextCount, with Unvetted set if the event
// log shows that write-in candidates were vetted after that count. If o.Revised is set and the log has no new count, it
// returns the previous count.
func (p *simulation) judgeBallot(o opening) judged {
	var counts []int // where the record has them
	for i, e := range p.Events {
		if e.Type == procedure.BallotCounted {
			counts = append(counts, i)
		}
	}

	next := p.timeline.counts
	// A ballot that is counted with fewer people is recorded only if its result changes, and then
	// before the next answer.
	if o.Revised && next > 0 && next <= len(counts) &&
		(next == len(counts) || countAnswers(p.Events[:counts[next]]) > countAnswers(p.timeline.events)) {
		return judged{Counted: decodePayload[procedure.Counted](p.timeline, p.Events[counts[next-1]])}
	}

	j := p.nextCount(o)
	j.Changed = o.Revised
	if next >= len(counts) {
		return j
	}

	after := p.Events[counts[next]+1:]
	end := slices.IndexFunc(after, func(e procedure.Event) bool { return e.Type == procedure.BallotCounted })
	if end >= 0 {
		after = after[:end]
	}
	if record.FirstPayload(after, procedure.StageEntered, func(s procedure.Entered) bool {
		return s.Stage == "write_in_vetting"
	}) != nil {
		j.Unvetted = 1
	}

	return j
}

// recordedCountRefusal returns why the real case refused the poll count now simulated, as shown by a repeated
// 计票 task, or "".
func (p *simulation) recordedCountRefusal() string {
	played, all := p.countAndWitnessTasks(p.timeline.events), p.countAndWitnessTasks(p.Events)
	if n := len(played); n > 0 && n < len(all) && all[n-1].Stage == "count" && all[n].Stage == "count" {
		return all[n].Subject
	}
	return ""
}

// countAndWitnessTasks returns the tasks that events opened in the stages count and witness, in order, except
// for added signers.
func (p *simulation) countAndWitnessTasks(events []procedure.Event) (tasks []procedure.Opened) {
	for _, e := range events {
		if e.Type != procedure.TaskOpened {
			continue
		}
		o := decodePayload[procedure.Opened](p.timeline, e)
		if o.Added == "" && (o.Stage == "count" || o.Stage == "witness") {
			tasks = append(tasks, o)
		}
	}
	return tasks
}

// isNextTaskDue reports whether the next round of a vote's stage has a deadline in the event log. Beyond the log it
// assumes that there is something to decide, and so a deadline.
func (p *simulation) isNextTaskDue(stage string) bool {
	played := slicex.Count(p.timeline.events, func(e procedure.Event) bool {
		return e.Type == procedure.StageEntered && decodePayload[procedure.Entered](p.timeline, e).Stage == stage
	})
	task := record.FirstPayload(p.Events, procedure.TaskOpened, func(o procedure.Opened) bool {
		return o.Stage == stage && o.Round == played+1
	})
	return task == nil || task.Due != nil
}

func countAnswers(events []procedure.Event) int {
	return slicex.Count(events, func(e procedure.Event) bool { return e.Type == procedure.TaskAnswered })
}

// isRollUnchallenged returns the result of the workflow's next check for objections to an election's roll, as the event
// log shows it. The workflow checks before and after the wait for answers to objections, and opens the stage of
// objections if it finds any. Past the end of the log, the forecast assumes that nobody objects.
func (p *simulation) isRollUnchallenged() bool {
	const answersWait = "roll_answers"
	var looks []bool
	hasWaited := false
	for _, e := range p.Events {
		switch {
		case e.Type == procedure.WaitOpened && decodePayload[procedure.Waiting](p.timeline, e).What == "objections":
			hasWaited = false
		case e.Type == procedure.WaitOpened && decodePayload[procedure.Waiting](p.timeline, e).What == answersWait:
			looks, hasWaited = append(looks, true, true), true
		case e.Type != procedure.StageEntered || decodePayload[procedure.Entered](p.timeline, e).Stage != "decision":
		case hasWaited:
			looks[len(looks)-1] = false
		default:
			looks = append(looks, false)
		}
	}

	n := p.attempts[answersWait]
	p.attempts[answersWait]++
	return n >= len(looks) || looks[n]
}

// isChairAwaited reports whether the event log shows a wait for the elected chair beside the review that opens next.
// Beyond the log it assumes that the chair holds the director's post.
func (p *simulation) isChairAwaited() bool {
	// listEntries returns, for each round of a stage, how many answers were given before it.
	listEntries := func(events []procedure.Event, stage string) (answers []int) {
		for i, e := range events {
			if e.Type == procedure.StageEntered && decodePayload[procedure.Entered](p.timeline, e).Stage == stage {
				answers = append(answers, countAnswers(events[:i]))
			}
		}
		return answers
	}
	reviews := listEntries(p.Events, "review")
	next := len(listEntries(p.timeline.events, "review"))
	return next < len(reviews) && slices.Contains(listEntries(p.Events, "appointment"), reviews[next])
}
