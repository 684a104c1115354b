package workflows

import (
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/procedure"
)

// Temporal refuses updates after 2,000 in one run, and suggests continue-as-new at 1,800 or when the history is long. A case that
// has applied this many commands continues as new when it is next idle.
const manyCommands = 1200

// remembered is how many command ids a new run keeps for deduplication: enough for every retry that can be under way.
const remembered = 300

// shouldContinueAsNew reports whether the history has grown long and nothing is open but rounds that the next run resumes. It is checked
// only between two periods of execution: during approval the case's position is its call stack, which a new run cannot restore.
func (c Case) shouldContinueAsNew(resumable ...*resumableRound) bool {
	long := workflow.GetInfo(c.ctx).GetContinueAsNewSuggested() || len(c.seen) > manyCommands
	watched := slices.ContainsFunc(c.clocks, func(k *clock) bool { return k.watched && !k.stopped })
	busy := slices.ContainsFunc(c.open(), func(t *task) bool {
		return !slices.ContainsFunc(resumable, func(r *resumableRound) bool { return r.round == t.round })
	})
	return long && !c.player.playing() && !busy && len(c.complaints) == 0 && c.suspended == nil && !watched && c.following == 0
}

// ContinueAsNew continues the case in a new run of the same workflow; its number, event log and commands are unaffected. Commands
// may arrive while it records: their events are recorded too, since the new run numbers on from there.
func (c Case) ContinueAsNew(period int, resumable ...*resumableRound) (procedure.Outcome, error) {
	idle := func() bool {
		return workflow.AllHandlersFinished(c.ctx) && (c.over() || !slices.ContainsFunc(resumable, (*resumableRound).betweenRounds))
	}
	for again := true; again && !c.over(); again = c.recorded < c.seq || c.hasNews() {
		c.move(c.lane)
		c.takeNews()
		c.record(c.ctx)
		c.rest(c.lane)
		c.fail(workflow.Await(c.ctx, idle))
	}
	if c.over() { // somebody ended the case meanwhile
		return c.Close(procedure.Terminated, "")
	}
	next := c.filing
	next.Clock = c.clock
	next.Resume = &procedure.Resume{Seq: c.recorded, Rounds: c.rounds, Seen: c.latest(),
		Executing: c.executing, Complaints: c.complaints, Suspended: c.suspended, Period: period, Published: c.published}
	open, err := saveRounds(resumable)
	if err != nil {
		return procedure.Outcome{}, err
	}
	next.Resume.Open = open
	for _, child := range c.children {
		next.Resume.Children = append(next.Resume.Children, *child)
	}
	for _, id := range c.copyIDs {
		if k := c.copies[id]; !k.read {
			next.Resume.Copies = append(next.Resume.Copies, procedure.UnreadCopy{ID: id, To: k.to})
		}
	}
	return procedure.Outcome{}, workflow.NewContinueAsNewError(c.ctx, string(c.filing.Kind), next)
}

// latest picks the commands that may still be repeated.
func (f *caseState) latest() map[string]procedure.Receipt {
	out := map[string]procedure.Receipt{}
	for _, id := range f.sent[max(0, len(f.sent)-remembered):] {
		out[id] = f.seen[id]
	}
	return out
}

// restore restores the state that the previous run passed on.
func (f *caseState) restore(r procedure.Resume) {
	f.seq, f.recorded, f.safe, f.executing, f.complaints = r.Seq, r.Seq, r.Seq, r.Executing, r.Complaints
	f.state, f.approved, f.published = procedure.Executing, true, r.Published
	f.rounds, f.seen, f.suspended = r.Rounds, r.Seen, r.Suspended
	for _, unread := range r.Copies {
		f.remember(unread.ID, unread.To)
	}
	for _, child := range r.Children {
		f.children = append(f.children, &child)
	}
}
