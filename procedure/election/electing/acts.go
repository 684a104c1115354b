package electing

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/procedure"
)

// Act is the end of a stage.
type Act struct {
	Stage  string
	Answer procedure.Answer
	At     time.Time
	Unit   string // that held the stage's task
	Seq    int64
}

// Acts is the course of a case: how its stages have ended, which are open, and what has been counted.
type Acts struct {
	Filing  procedure.Filing
	Started time.Time
	ended   []Act
	open    map[string]bool
	counts  []Confirmed
	counted []int64 // Seq of each count
}

// ReadActs folds the events of a case.
func ReadActs(events []procedure.Event) (a Acts, err error) {
	a.open = map[string]bool{}
	units := map[string]string{}
	for _, e := range events {
		var about struct {
			Stage  string
			Answer procedure.Answer
			Holder procedure.Holder
		}
		switch e.Type {
		case procedure.CaseStarted:
			a.Started = e.At
		case procedure.StageEntered:
			err = json.Unmarshal(e.Data, &about)
			a.open[about.Stage] = true
		case procedure.TaskAnswered:
			err = json.Unmarshal(e.Data, &about)
			units[about.Stage] = about.Holder.Unit
		case procedure.StageLeft:
			err = json.Unmarshal(e.Data, &about)
			a.open[about.Stage] = false
			a.ended = append(a.ended, Act{about.Stage, about.Answer, e.At, units[about.Stage], e.Seq})
		case procedure.BallotCounted:
			c := Confirmed{At: e.At, Result: e.Fields}
			err = json.Unmarshal(e.Data, &c.Counted)
			a.counts, a.counted = append(a.counts, c), append(a.counted, e.Seq)
		}
		if err != nil {
			return a, fmt.Errorf("event %d of %s: %w", e.Seq, e.Case, err)
		}
	}
	a.Filing, err = procedure.FilingOf(events)
	return a, err
}

// Open reports whether one of the stages awaits its answer.
func (a Acts) Open(stages ...string) bool {
	return slices.ContainsFunc(stages, func(s string) bool { return a.open[s] })
}

// Last returns the latest act that ended one of the stages with the answer; zero if there is none.
func (a Acts) Last(answer procedure.Answer, stages ...string) Act {
	for _, act := range slices.Backward(a.ended) {
		if act.Answer == answer && slices.Contains(stages, act.Stage) {
			return act
		}
	}
	return Act{}
}

// Fact returns the fact that a stage has ended with the answer and has not been opened again.
func (a Acts) Fact(stage string, answer procedure.Answer, waitsFor string) Fact {
	if act := a.Last(answer, stage); act.Stage != "" && !a.Open(stage) {
		return Fact{At: act.At}
	}
	return Fact{WaitsFor: waitsFor}
}

// SinceCount returns the acts after the last count, or all if there is none.
func (a Acts) SinceCount() Acts {
	if n := len(a.counted); n > 0 {
		a.ended = slices.DeleteFunc(slices.Clone(a.ended), func(act Act) bool { return act.Seq < a.counted[n-1] })
	}
	return a
}

// Counts returns the announced results in order. listing are the stages that publish a ballot's day or candidates.
func (a Acts) Counts(listing ...string) []Confirmed {
	counts := slices.Clone(a.counts)
	for i := range counts {
		counts[i].Listed = a.latest(listing, a.counted[i])
	}
	return counts
}

// Latest returns when one of the stages last ended with an answer.
func (a Acts) Latest(stages ...string) time.Time { return a.latest(stages, 0) }

// latest ignores the events from before on, unless before is 0.
func (a Acts) latest(stages []string, before int64) time.Time {
	for _, act := range slices.Backward(a.ended) {
		answered := act.Answer != procedure.NoAnswer && act.Answer != procedure.Abandon
		if answered && slices.Contains(stages, act.Stage) && (before == 0 || act.Seq < before) {
			return act.At
		}
	}
	return time.Time{}
}
