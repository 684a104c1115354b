package election

import (
	"encoding/json"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity/strokes"
)

// State is the current state of an election or a by-election. Fold computes it by applying the case's stored events
// in order. Checks, notices and documents read it instead of the events.
type State struct {
	elections.State
	// recorded is the form as the last completed task has left it. It is zero while the form is unchanged since the
	// filing.
	recorded   Form
	repeat     *Repeat            // nil: it repeats no void election
	milestones []reachedMilestone // the milestones reached, in order
	// published has the code of each notice so far.
	published []string

	// roll is the form at the last publication of the roll (the list of voters). For a by-election without a roll of
	// its own, it is the form at the announcement of its plan.
	roll      Form
	rollSizes []int64 // the number of voters at each publication
	heard     bool    // the objections to that roll are answered
	corrected bool    // the objections were answered with a correction and its reason
	// finalAfterObjections is true if the final list was answered later than the objections.
	finalAfterObjections bool

	// Who is nominated.
	nominated    []elections.Person     // everybody who was put before the street
	unreviewed   []elections.Person     // the list that the street is about to vet
	preselection elections.Preselection // the offices of the last list that was too long
	vetted       []Person               // everybody whom the street has found eligible
	standing     []Person               // the list in force; a further nomination counts once it is vetted
	nominating   string                 // the stage that last asked for a further nomination
	sentBack     bool                   // the street has sent the last list back to have people replaced
	foundFit     []Person               // those of that list whom it has found eligible all the same
	met          bool                   // the candidates' meeting is recorded

	// Who has left: see state_leavers.go.
	withdrawn []string // everybody who has withdrawn or died
	leavers   []leaver
	// reinstatable are those who have left since the latest ballot was opened.
	reinstatable []string
	// offList are the reserve candidates and write-ins who have left since the last count. struck are those who left
	// before ballot papers were issued. They win no seat even if voters write their names in.
	offList, struck []string
	changes         candidateChanges
	removals        []removal // everybody who is off the list now, with the grounds
	revocable       []string  // who was disqualified since the latest ballot was opened, or while it was open

	// The ballots.
	last     *tally // the latest count; nil: nobody has voted
	voting   bool   // true from a count until another election day is set
	called   bool   // another ballot was announced since the latest one was opened
	counting bool   // a ballot is open, or open again
	// decided is true once a round of voting was valid. Later rounds are only about the seats that it left open.
	decided bool
	// dayAnswer is the last answer that has set or moved the day of a ballot.
	dayAnswer procedure.TaskAnswer
	// voidedBy is the last answer that may have voided the election of a winner.
	voidedBy procedure.TaskAnswer
}

// reachedMilestone is a stage that has ended, with the day on which it did and the election day at that time.
type reachedMilestone struct {
	stage           string
	on, electionDay calendar.Date
	// typedOn is the day on which its notices were published here, if they were posted on paper before; otherwise zero.
	typedOn calendar.Date
}

// newReachedMilestone returns the milestone that an answer reaches at now, for an election on day.
func newReachedMilestone(who procedure.Filer, now time.Time, day calendar.Date) reachedMilestone {
	milestone := reachedMilestone{stage: who.Stage, on: calendar.DateOf(now), electionDay: day}
	if !who.Typed.IsZero() {
		milestone.typedOn = calendar.DateOf(who.Typed)
	}
	return milestone
}

// Fold computes the state from the events of a case. Code that writes notices must not read reinstatable, called and
// counting, because it folds without the StageEntered events.
func Fold(events []procedure.Event) (s State, err error) {
	err = s.History.Fold(events, s.applyEvent)
	return s, err
}

func (s *State) applyEvent(m procedure.Moment, payload any) error {
	if err := s.State.Apply(m, payload); err != nil {
		return err
	}
	switch p := payload.(type) {
	case procedure.Started:
		return s.setRepeatFromFiling(p.Filing)
	case procedure.Answered:
		p.Stage = continuedStage(p.Stage)
		return s.applyAnswer(procedure.TaskAnswer{Moment: m, Answered: p})
	case procedure.Entered:
		s.applyEntry(p.Stage)
	case procedure.Left:
		p.Stage = continuedStage(p.Stage)
		s.applyExit(p, m)
	case procedure.Posted:
		s.published = append(s.published, p.What)
		s.applyNotice(p.What)
	case procedure.Counted:
		s.last = lastTally(s.State)
		s.decided = slices.ContainsFunc(s.Standing(), func(c elections.Count) bool {
			return c.State == rules.ElectionValid
		})
		s.voting, s.counting = true, false
		s.leavers, s.offList = nil, nil
	}
	return nil
}

func (s *State) setRepeatFromFiling(filing procedure.Filing) error {
	if len(filing.Facts) == 0 {
		return nil
	}
	var facts Facts
	err := json.Unmarshal(filing.Facts, &facts)
	s.repeat = facts.Repeat
	if s.repeat != nil && facts.Voters > 0 {
		s.rollSizes = []int64{facts.Voters}
	}
	return err
}

func (s *State) applyAnswer(a procedure.TaskAnswer) error {
	s.changes.beginAnswer(a)
	if a.Amends != nil && len(a.Fields) > 0 {
		var form Form
		if err := json.Unmarshal(a.Fields, &form); err != nil {
			return err
		}
		form.Normalize()
		s.applyForm(a, form)
	}

	switch a.Stage {
	case Objections.Name, Final.Name:
		s.finalAfterObjections = a.Stage == Final.Name
	case Vetting.Name:
		s.nominated = s.allNominated()
	case Revetting.Name:
		s.nominated = s.allNominated()
		s.notePreselection(a.At)
	case Nominees.Name:
		s.notePreselection(a.At)
	case Bar.Name, WriteInVetting.Name:
		s.voidedBy = a
	case MoveDay.Name, MoveNext.Name, NewDay.Name, Arrange.Name:
		if a.Answer == procedure.Submit {
			s.dayAnswer = a
		}
	}

	return nil
}

// applyForm stores an answer's form in s.recorded, and updates the leavers, the published roll and the
// lists of people from it.
func (s *State) applyForm(a procedure.TaskAnswer, form Form) {
	s.applyLeavers(a.Stage, form)
	s.noteRemovals(a, form)
	switch a.Stage {
	case Roll.Name, SchemeStage:
		s.roll = form
		s.corrected = false
		s.heard = false
		if a.Stage == Roll.Name || !form.HasOwnRoll(s.Pinned.Figures) {
			s.rollSizes = append(slices.Clone(s.rollSizes), form.Voters)
		}
	case CorrectRoll.Name:
		s.roll.Voters = form.Voters
	case Disqualify.Name:
		s.standing, s.revocable = form.People, except(form.Disqualified, except(s.recorded.Disqualified, s.revocable))
	case Nomination.Name:
		s.standing = form.People
		s.noteNominees(form.People, a.At)
	case Renomination.Name:
		s.noteNominees(form.People, a.At)
	case Preselection.Name, Final.Name, StandDown.Name, EarlyLeave.Name:
		s.standing = form.People
	}

	s.standing = slices.DeleteFunc(slices.Clone(s.standing), func(p Person) bool { return p.isAmong(form.Withdrawn) })
	s.recorded = form
}

// applyEntry marks a ballot as open when the case enters the Count stage. Removals from before a new ballot can no
// longer be taken back.
func (s *State) applyEntry(stage string) {
	if stage != Count.Name {
		return
	}
	if s.called || (len(s.Counts) == 0 && !s.counting) {
		s.revocable = nil
	}
	s.counting = true
	if s.called {
		s.reinstatable, s.called = nil, false
	}
}

// applyExit updates the state for a stage that ended at a moment, and appends the stage to s.milestones if it counts
// for the plan.
func (s *State) applyExit(left procedure.Left, m procedure.Moment) {
	if left.Answer == procedure.NoAnswer || left.Answer == procedure.Abandon {
		return
	}

	if left.Stage == LateMeeting.Name {
		s.met = true
		s.milestones = append(s.milestones,
			reachedMilestone{stage: Meeting.Name, on: s.recorded.MetOn, electionDay: s.recorded.Day})
		return
	}

	s.met = s.met || left.Stage == Meeting.Name
	s.called = s.called || left.Stage == Arrange.Name || left.Stage == NewDay.Name
	if left.Stage == Vetting.Name || left.Stage == Revetting.Name {
		s.sentBack = left.Answer == Replace
		s.foundFit = slices.DeleteFunc(slices.Clone(s.recorded.People), func(p Person) bool {
			return !slices.ContainsFunc(s.recorded.Checks, func(d Decision) bool {
				return d.Result == fit && p.isAmong([]string{d.Name})
			})
		})
	}

	switch {
	case left.Answer == Nominate,
		slices.Contains([]string{StandDown.Name, EarlyLeave.Name, Arrange.Name, Disqualify.Name}, left.Stage):
		s.nominating = left.Stage
		return
	case left.Answer == Replace:
		return
	case left.Stage == Vetting.Name, left.Stage == Revetting.Name:
		people := s.recorded.People
		earlier := slices.DeleteFunc(s.vetted, func(p Person) bool { return indexOfPerson(people, p) >= 0 })
		s.vetted, s.standing = slices.Concat(people, earlier), people
	case left.Stage == Objections.Name:
		s.corrected, s.heard = left.Answer == procedure.Publish, true
	case left.Stage == NewDay.Name:
		s.voting = false
	}

	milestone := reachedMilestone{stage: left.Stage, on: calendar.DateOf(m.At), electionDay: s.recorded.Day}
	if left.Happened != nil {
		milestone.typedOn = calendar.DateOf(m.Typed)
	}
	s.milestones = append(s.milestones, milestone)
}

// noteNominees stores people in s.unreviewed, the list that the street is about to vet. New nominees get the
// nomination time at.
func (s *State) noteNominees(people []Person, at time.Time) {
	earlier := slices.Concat(s.nominated, s.unreviewed)
	s.unreviewed = nil
	for _, nominee := range people {
		p := nominee.forDocuments()
		p.At = at
		if i := slices.IndexFunc(earlier, p.Is); i >= 0 {
			p.At = earlier[i].At
		}
		s.unreviewed = append(s.unreviewed, p)
	}
}

// allNominated returns everybody whom the street has vetted or is about to. An entry that was corrected before the
// vetting is left out.
func (s State) allNominated() []elections.Person {
	all := slices.Clone(s.nominated)
	for _, p := range s.unreviewed {
		if i := slices.IndexFunc(all, p.Is); i >= 0 {
			all[i] = p
		} else {
			all = append(all, p)
		}
	}
	return all
}

// notePreselection stores in s.preselection the offices for which the current list has too many nominees,
// if there are any.
func (s *State) notePreselection(at time.Time) {
	crowded := s.recorded.preselectionContests(s.Pinned.Figures)
	if len(crowded) == 0 {
		return
	}
	for i, c := range crowded {
		crowded[i].Candidates = strokes.Sorted(c.Candidates)
	}
	s.preselection = elections.Preselection{Fact: elections.Fact{At: at}, Contests: crowded}
}

// applyNotice records the milestone that publishing the notice "what" reaches, unless that milestone has a task of its
// own in this version of the procedure. The milestone gets the days of the one that was reached last.
func (s *State) applyNotice(what string) {
	stage, isPlanned := map[string]string{
		NoticeNominees: Nominees.Name,
		NoticePlace:    Place.Name,
		NoticeProxies:  Proxies.Name,
	}[what]

	ownTask := ArrangementsByTask
	if what == NoticeNominees {
		ownTask = NomineesByTask
	}
	if !isPlanned || len(s.milestones) == 0 || s.recorded.Has(ownTask) {
		return
	}

	milestone := s.milestones[len(s.milestones)-1]
	milestone.stage = stage
	s.milestones = append(s.milestones, milestone)
	if what == NoticeNominees {
		s.notePreselection(s.Last.At)
	}
}
