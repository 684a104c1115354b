package caserun

import (
	"slices"
	"time"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
)

// A correction of the form can change the path that a case should have taken. The workflow code then goes back: it
// leaves the current section (see Repeatable) and runs it again with the corrected values. The new pass reuses what the
// earlier one did. A stage whose answer is still valid ("standing") returns it without a new task, and the notices,
// copies, deadlines and waits after it are not repeated. Only what is new or no longer valid is done.

// section is a part of a workflow that can be run again. It adds nothing to the history until the case goes back.
type section struct {
	path      []pathEntry // what this pass has done, without the entries of loops that it has repeated
	earlier   []pathEntry // the entries of the earlier pass that this one has not taken over
	unwinding bool        // the pass is being left, so every verb on its lanes returns at once
	lapse     string      // why the pass is being left, if LapseSection does it
}

// pathEntry is a round or an effect on the path of a section.
type pathEntry struct {
	key   string
	lane  *Lane
	round *Round    // the round of a stage
	clock *Clock    // that the entry has started
	ended time.Time // the end of an effect
	// repeats holds the stage's previous round and the effects since then, if no other stage was answered between.
	// While this round is open, a correction of that answer may make the repetition needless.
	repeats []pathEntry
}

// Repeatable runs part as a section, to which a correction can go back. part must not close the case, and must set anew
// every variable that it changes. Write and Record act in every pass that reaches them. The procedure lists the
// section's stages in procedure.CorrectionRules.Sections. Within another section Repeatable only calls part. The
// package's documentation follows one correction through both passes.
func (c Case) Repeatable(part func()) {
	if c.section != nil {
		part()
		return
	}

	s := &section{}
	began := c.now(c.ctx)
	c.section, c.lane.section = s, s
	for {
		part()
		if c.isHeld() { // a section that has ended could not take the correction
			c.WaitUntil(nil, "更正", func() bool { return !c.isHeld() })
		}
		if !s.unwinding || c.caseState.isOver() {
			break
		}
		s.unwinding = false
		c.abandonRounds()
		c.lane.past = began
	}

	c.section = nil
	c.lane.section = nil
	c.lane.past = time.Time{}
}

// IsGoingBack reports whether the lane's section is being left.
func (c Corrections) IsGoingBack() bool { return c.lane.section != nil && c.lane.section.unwinding }

// IsHeld reports whether a correction that would send the case back awaits its confirmation. No section ends meanwhile.
func (c Corrections) IsHeld() bool { return c.isHeld() }

// abandonRounds closes the rounds that were open on the lane and its descendants when the section was left.
func (c Case) abandonRounds() {
	cause, why := procedure.DropUnneeded, WhyReplaced
	if s := c.lane.section; s != nil && s.lapse != "" {
		cause, why = procedure.DropCaseEnded, s.lapse
		s.lapse = ""
	}

	var rounds []*Round
	for _, t := range c.openTasksOn(c.lane) {
		c.dropTask(c.ctx, t, cause, why)
		if !slices.Contains(rounds, t.round) {
			rounds = append(rounds, t.round)
		}
	}

	for _, r := range rounds {
		if r.stage.Clock == "" {
			c.StopClock(r.clock)
		}
		c.emit(c.ctx, procedure.StageLeft, procedure.SystemEngine, "", procedure.Left{
			Stage: r.stage.Name,
			Title: r.stage.Title,
			Round: r.n,
		})
	}
}

// leave ends the current pass, so that the section runs again. The new pass cannot reuse the answers and notices that
// rework names.
func (s *section) leave(rework procedure.Rework) {
	hasLapsed := func(t pathEntry) bool {
		if t.round != nil {
			return slices.Contains(rework.Stages, t.round.stage.Name)
		}
		return slices.ContainsFunc(rework.Notices, func(what string) bool { return t.key == noticeKey(what) })
	}
	s.earlier = slices.DeleteFunc(slices.Concat(s.pathWithRepeatedRounds(), s.untouchedEntries()), hasLapsed)
	s.path = nil
	s.unwinding = true
}

// pathWithRepeatedRounds returns the path, with the entries that an open round repeats (pathEntry.repeats) inserted
// before that round.
func (s *section) pathWithRepeatedRounds() (path []pathEntry) {
	for _, t := range s.path {
		if t.round != nil && t.round.ended.IsZero() {
			path = append(path, t.repeats...)
		}
		path = append(path, t)
	}
	return path
}

// stopUnreachedClocks waits until the new pass of s is idle, and then stops the clocks of the earlier pass that the new
// one has not reused. It must run on a detached lane.
func (c Case) stopUnreachedClocks(s *section) {
	c.WaitUntil(nil, "更正", c.areOtherLanesIdle)
	for _, t := range s.earlier {
		c.StopClock(t.clock)
	}
}

// untouchedEntries returns the entries of the earlier pass that this pass has not reached yet, except clocks. They
// remain reusable if the case goes back again.
func (s *section) untouchedEntries() []pathEntry {
	return slices.DeleteFunc(slices.Clone(s.earlier), func(t pathEntry) bool {
		return t.clock != nil || slices.ContainsFunc(s.path, func(o pathEntry) bool { return o.key == t.key })
	})
}

// lapseAnswers forgets the rounds of the earlier pass that this pass has not reused yet, because they were answered on
// a form that has since been rewritten. s may be nil.
func (s *section) lapseAnswers() {
	if s != nil {
		s.earlier = slices.DeleteFunc(s.earlier, func(t pathEntry) bool { return t.round != nil })
	}
}

// copyPath returns the entries of this pass. s may be nil.
func (s *section) copyPath() []pathEntry {
	if s == nil {
		return nil
	}
	return slices.Clone(s.path)
}

// restoreRounds puts the rounds of some stages back on the path, because the case skips those stages after a return and
// their answers remain valid. from is the path at the time of that return. s may be nil if from is nil.
func (s *section) restoreRounds(from []pathEntry, stages []string) {
	for _, t := range from {
		isOnPath := func(o pathEntry) bool { return o.round == t.round }
		if t.round != nil && slices.Contains(stages, t.round.stage.Name) && !slices.ContainsFunc(s.path, isOnPath) {
			s.path = append(s.path, t)
		}
	}
}

// KeepClock lets the clock of an earlier pass go on running in this one. Otherwise a pass stops the clocks that it
// does not start.
func (c Corrections) KeepClock(clock *Clock) {
	s := c.lane.section
	if s == nil {
		return
	}
	if i := slices.IndexFunc(s.earlier, func(t pathEntry) bool { return t.clock == clock }); i >= 0 {
		s.path = append(s.path, s.earlier[i])
		s.earlier = slices.Delete(s.earlier, i, i+1)
	}
}

// HasEarlierRound reports whether the earlier pass has a round of the stage that this pass has not reused.
func (c Corrections) HasEarlierRound(stage procedure.Stage) bool {
	return c.findEarlierRound(stage) != nil
}

// findEarlierRound returns a round of the stage in the earlier pass that this pass has not reused, or nil.
func (c Case) findEarlierRound(stage procedure.Stage) *Round {
	if c.lane.section == nil {
		return nil
	}
	for _, t := range c.lane.section.earlier {
		if t.round != nil && t.round.stage.Name == stage.Name {
			return t.round
		}
	}
	return nil
}

// ForgetEarlierPass makes the open section do everything again from here on, notices and copies too.
func (c Corrections) ForgetEarlierPass() {
	c.section.earlier = nil
	c.StopCatchingUp()
}

// takeEarlier removes and returns the entry with a key from the earlier pass. s may be nil.
func (s *section) takeEarlier(key string) (pathEntry, bool) {
	if s == nil {
		return pathEntry{}, false
	}
	i := slices.IndexFunc(s.earlier, func(t pathEntry) bool { return t.key == key })
	if i < 0 {
		return pathEntry{}, false
	}
	found := s.earlier[i]
	s.earlier = slices.Delete(s.earlier, i, i+1)
	return found, true
}

// noteEntry adds an entry to the path of the lane's section, if there is one. A round that is on the path already
// means a loop: the new round takes its place, and the later entries are removed, except those of lanes that run in
// parallel to this one.
func (c Case) noteEntry(t pathEntry) {
	s := c.lane.section
	if s == nil || c.IsOver() {
		return
	}

	t.lane = c.lane
	i := slices.IndexFunc(s.path, func(o pathEntry) bool { return o.key == t.key })
	if i < 0 || t.round == nil {
		s.path = append(s.path, t)
		return
	}

	loopsOnOwnLane := s.path[i].lane == c.lane
	isRepeated := func(o pathEntry) bool {
		isBeside := loopsOnOwnLane && !o.lane.isSelfOrDescendantOf(c.lane)
		return o.clock == nil && !isBeside && (o.lane.ended || c.lane.isSelfOrDescendantOf(o.lane))
	}
	t.repeats = keepIfOneAnswer(slices.DeleteFunc(slices.Clone(s.path[i:]), func(o pathEntry) bool {
		return !isRepeated(o)
	}))
	s.path = slices.Concat(s.path[:i], []pathEntry{t}, slices.DeleteFunc(slices.Clone(s.path[i:]), isRepeated))
}

// keepIfOneAnswer returns nil unless the first entry is an answered round and no other entry is. Otherwise it returns
// entries without the unanswered rounds.
func keepIfOneAnswer(entries []pathEntry) []pathEntry {
	isAnswered := func(t pathEntry) bool { return t.round != nil && t.round.answer != procedure.NoAnswer }
	if len(entries) == 0 || !isAnswered(entries[0]) || slices.ContainsFunc(entries[1:], isAnswered) {
		return nil
	}
	return slices.DeleteFunc(entries, func(t pathEntry) bool { return t.round != nil && !isAnswered(t) })
}

// IsCatchingUp reports whether the lane is reusing the entries of an earlier pass instead of doing them again.
// Meanwhile the lane's time is that of the last reused entry.
func (c Corrections) IsCatchingUp() bool { return !c.lane.past.IsZero() }

// StopCatchingUp returns the lane to the present, so that its effects are carried out again until it next reuses an
// answer.
func (c Corrections) StopCatchingUp() { c.lane.past = time.Time{} }

// takeOver moves the effect with the given key from the earlier pass to the current path, and returns it. It returns
// false if the lane is not catching up, or the earlier pass has no such effect.
func (c Case) takeOver(key string) (pathEntry, bool) {
	if !c.Corrections().IsCatchingUp() {
		return pathEntry{}, false
	}
	done, found := c.lane.section.takeEarlier(key)
	if found {
		c.lane.past = laterOf(c.lane.past, done.ended)
		c.noteEntry(done)
	}
	return done, found
}

// once calls effect, unless the case is over or the lane reuses that effect from an earlier pass. key identifies the
// effect within its section.
func (c Case) once(key string, effect func()) {
	if c.IsOver() {
		return
	}
	if _, done := c.takeOver(key); !done {
		effect()
		c.noteEntry(pathEntry{key: key, ended: c.now(c.ctx)})
	}
}

func noticeKey(what string) string { return "notice " + what }

// roundKey returns the key of a stage's round on the path of a section.
func roundKey(stage procedure.Stage, a askOptions) string {
	series := ""
	if a.series != nil {
		series = *a.series
	}
	return "stage " + stage.Name + "/" + a.target + "/" + series + "/" + a.set.Period
}

// takeOverRound returns the earlier pass's round of a stage if its answer is still valid. Otherwise it returns nil, and
// adds the individual answers that are still valid to a.keptAnswers, so that only the other holders are asked.
func (c Case) takeOverRound(stage procedure.Stage, a *askOptions) *Round {
	earlier, found := c.lane.section.takeEarlier(roundKey(stage, *a))
	r := earlier.round
	if !found || r.undone != nil || r.off || r.replaced {
		return nil
	}

	isOffered := func(answer procedure.Answer) bool {
		_, offered := stage.Option(answer)
		return offered || answer == procedure.Silent || answer == procedure.NoAnswer
	}
	if !r.ended.IsZero() && isOffered(r.answer) && c.hasSameHolders(r, stage, *a) {
		c.lane.past = r.ended
		c.noteEntry(earlier)
		return r
	}

	for _, t := range r.tasks {
		if (t.state == taskDone || t.state == taskSilent) && isOffered(t.answer) {
			a.keptAnswers = append(a.keptAnswers, t)
		}
	}

	return nil
}

// hasSameHolders reports whether a stage, if it opened now, would ask exactly the holders of the round r.
func (c Case) hasSameHolders(r *Round, stage procedure.Stage, a askOptions) bool {
	req := activities.PlanRequest{
		Seat:   stage.Seat,
		Target: a.target,
		Person: a.person,
		Chosen: a.people,
		System: stage.System,
		People: true,
	}

	req.Beside = a.beside
	p, ok := c.resolvePlan(req, stage.Title+"：核对办理人")
	asked := 0
	for _, t := range r.tasks {
		if t.added != "" || t.seat.IsMissing() {
			continue
		}
		if !slices.ContainsFunc(p.Holders, t.seat.IsSame) {
			return false
		}
		asked++
	}

	return ok && asked == len(p.Holders)
}

// StartAfresh stops the reuse of the earlier pass, so that whatever that pass did from here on is done again. It does
// nothing in a first pass.
func (c Corrections) StartAfresh() {
	if !c.IsOver() {
		c.lane.section.lapseAnswers()
		c.StopCatchingUp()
	}
}
