package sim

import (
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/record"
)

// lawfulJoins are the stages in which a unit that has answered must wait for the others, each with the reason.
var lawfulJoins = map[string]string{}

// withSiblings returns a case and the other cases of its parent.
func (c *Case) withSiblings() []*Case {
	return slices.DeleteFunc(slices.Clone(c.W.Cases), func(o *Case) bool {
		return o != c && (c.Case.Parent == "" || o.Case.Parent != c.Case.Parent)
	})
}

// peerTask is a task of the same stage as another, for another unit or in a sibling case.
type peerTask struct {
	cases.TaskView
	c *Case
}

// peersOf returns the peers of a task that were open at the same time.
func (c *Case) peersOf(task cases.TaskView) (peers []peerTask) {
	for _, o := range c.withSiblings() {
		for _, t := range o.Tasks {
			own := o == c && c.W.successor(t.Holder.Unit) == c.W.successor(task.Holder.Unit)
			earlier := t.ClosedAt != nil && !t.ClosedAt.After(task.OpenedAt)
			if o.Case.Kind == c.Case.Kind && t.Stage == task.Stage && t.Added == "" && !own && !earlier {
				peers = append(peers, peerTask{t, o})
			}
		}
	}
	return peers
}

// nextTask returns the first task that the unit of an answered peer has got since, in its own case or else in a sibling.
func (p peerTask) nextTask(silent *Case) (next cases.TaskView, found bool) {
	w := p.c.W
	for _, c := range append([]*Case{p.c}, p.c.withSiblings()...) {
		i := slices.IndexFunc(c.Tasks, func(t cases.TaskView) bool {
			return w.successor(t.Holder.Unit) == w.successor(p.Holder.Unit) && t.OpenedAt.After(p.ClosedAt.Add(-sameMoment))
		})
		if i >= 0 && (c == p.c || c.Case.Unit != silent.Case.Unit) {
			return c.Tasks[i], true
		}
	}
	return next, false
}

// checkOthersWentOn checks, when the task has been answered, that no peer has been waiting for that. A peer has been waiting if it was
// answered before, and its unit gets its next task at this very moment.
func (s *silence) checkOthersWentOn() {
	silent := s.c.task(s.task)
	stage := string(s.c.Case.Kind) + "/" + silent.Stage
	if silent.State != record.TaskDone || lawfulJoins[stage] != "" {
		return
	}
	for _, peer := range s.c.peersOf(silent) {
		if peer.State != record.TaskDone {
			continue
		}
		s.c.W.coverage.reach("silence/peer")
		next, found := peer.nextTask(s.c)
		// The author of a random definition has chosen its joins: only what follows in the peer's own lane must not wait.
		chosen := s.c.driver.Coverage == NoCoverage && !strings.HasPrefix(next.Lane+".", peer.Lane+".")
		if found && !chosen && simultaneous(next.OpenedAt, *silent.ClosedAt) {
			s.failf("join."+stage, "%s answered at %s, and gets %s only when that is answered too, at %s",
				peer.Holder.Post(), formatMoment(*peer.ClosedAt), next.Stage, formatMoment(next.OpenedAt))
		}
	}
}

// endOfMatter returns the morning after the last day for which the district's list has the work of a case.
func (c *Case) endOfMatter() (end time.Time, dated bool) {
	if c.Case.Kind != "admission" {
		return time.Time{}, false
	}
	for _, item := range c.W.listedItems() {
		day, err := calendar.ParseDate(item.ValidUntil)
		if item.Case == c.Number && err == nil {
			return atHour(day.AddDays(1), morningHour), true
		}
	}
	return time.Time{}, false
}

// checkMatterEnded checks that the silence does not keep a matter going after its last day.
func (s *silence) checkMatterEnded() {
	end, dated := s.c.endOfMatter()
	if dated && !s.c.W.Now().Before(end) {
		s.failf("end-date", "the matter is still open at %s, after its last day", formatMoment(s.c.W.Now()))
	}
}
