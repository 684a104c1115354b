package election

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// When an authority's ruling declares an election void, the election is held again as a new case (重新选举). This
// file works out what the new case keeps: the steps that the void election completed before the faulty one.

// RepeatFigure is the key of the setting for the period within which a void election must be held again.
const RepeatFigure = "void_repeat"

// Repeat is what a repeated election takes over, without names.
type Repeat struct {
	Of   string         `json:"of"` // number of the void election
	From elections.Step `json:"from"`
	Day  calendar.Date  `json:"day"` // the new election day, as it was filed
	// the days of the milestones that remain valid, by milestone key
	Taken map[string]calendar.Date `json:"taken,omitempty"`
	// the election day for which the roll was published; zero: no roll stands
	RollFor calendar.Date `json:"roll_for,omitzero"`
}

// Repeating is a ruling with the election that it has declared void.
type Repeating struct {
	elections.Ruling
	Void Held
}

// FindRepeatedRuling returns the ruling f.Repeats with the election that it voided, or nil if it voided
// none in f's community.
func (f Form) FindRepeatedRuling(ctx context.Context, r Records) (*Repeating, error) {
	rulings, err := r.RulingsIn(ctx, f.Community)
	i := slices.IndexFunc(rulings, func(o elections.Ruling) bool { return o.Case == f.Repeats && o.Scope != "" })
	if err != nil || i < 0 {
		return nil, err
	}
	void, err := FindHeld(ctx, r, rulings[i].Election)
	return &Repeating{rulings[i], void}, err
}

// Partial reports whether the repeat is a by-election: the ruling voids only some seats, or the void election
// was a by-election.
func (g Repeating) Partial() bool { return g.Scope != elections.Whole || g.Void.Asked.Partial }

// newRepeat returns the milestones and days of the void election that remain valid for the form.
func (g Repeating) newRepeat(f Form) Repeat {
	old := g.Void.history.progress.draft
	r := Repeat{Of: g.Void.Number, From: g.From, Day: f.Day, Taken: map[string]calendar.Date{}}
	if enrols := !f.Partial || f.Enrolled; enrols && old.RollFor.IsZero() { // no roll was published
		r.From = elections.FromCommittee
	} else if enrols && r.From != elections.FromCommittee {
		r.RollFor = old.RollFor
	}

	for _, milestone := range timetable.AllRules(false) {
		if day, taken := old.Chosen[milestone.Key]; taken && r.keepsMilestone(milestone.Key) {
			r.Taken[milestone.Key] = day
		}
	}

	if again, renewed := old.Chosen[timetable.RollAgain]; renewed && r.keepsMilestone(timetable.RollKey) {
		r.Taken[timetable.RollKey] = again
	}
	return r
}

// keepsMilestone reports whether a milestone of the void election remains valid, and so is not repeated. It returns
// false if r is nil.
func (r *Repeat) keepsMilestone(milestone string) bool {
	if r == nil {
		return false
	}
	first := map[elections.Step]string{
		elections.FromCommittee:  MeetingNotice.Name,
		elections.FromCandidates: timetable.NominationWindow.From,
		elections.FromVote:       Final.Name,
	}[r.From]
	all := timetable.AllRules(false)
	at := func(key string) int {
		return slices.IndexFunc(all, func(o timetable.Rule) bool { return o.Key == key })
	}
	return at(milestone) >= 0 && at(milestone) < at(first)
}

// initFromVoidElection copies the days that stay valid, decides whether the roll is published again, and fixes the
// nomination period if the nomination is repeated. on is the filing day of the repeated election.
func (p *progress) initFromVoidElection(r Repeat, on calendar.Date) error {
	for _, milestone := range p.draft.Rules(false) {
		if day, taken := r.Taken[milestone.Key]; taken {
			p.draft.Chosen[milestone.Key] = day
		}
	}
	p.draft.RollFor = r.RollFor
	p.draft.Renewed = !r.RollFor.IsZero() && r.Day.After(r.RollFor.AddDays(int(p.pack.Values()["postponement"])))
	if r.From != elections.FromCandidates {
		return nil
	}
	return p.fixWindows(reachedMilestone{on: on, electionDay: r.Day}, timetable.NominationWindow)
}

// isInherited reports whether a milestone is taken over from the void election. Objections to a republished roll are
// not.
func (h *history) isInherited(milestone string) bool {
	return h.repeat.keepsMilestone(milestone) &&
		!(h.progress.draft.Renewed && (milestone == "objection" || milestone == Objections.Name))
}

// inherit adds the void election's deaths and unseated winners to a repeated election's history, and its roll and
// vetted nominees if those milestones remain valid. It does nothing for other elections.
func (h *history) inherit(ctx context.Context, r Records, f Form) error {
	if h.repeat == nil {
		return nil
	}

	void, err := FindHeld(ctx, r, h.repeat.Of)
	if err != nil {
		return err
	}

	// A person who is nominated here was recorded by mistake: see correctDeaths.
	h.diedBefore = Form{
		People: slices.Concat(h.recorded.entered, h.standing, h.vetted),
	}.notStanding(union(void.history.diedBefore, void.Asked.Died...))

	rulings, err := RulingsOn(ctx, r, h.repeat.Of)
	for _, ruling := range rulings {
		if ruling.Scope != elections.Whole {
			h.unseated = union(h.unseated, ruling.Unseated...)
		}
	}

	if err != nil || !h.repeat.keepsMilestone(timetable.RollKey) {
		return err
	}

	if h.roll.Community == "" {
		inherited, err := void.countVoters(ctx, r)
		if err != nil {
			return err
		}
		published := cmp.Or(h.roll.Voters, inherited) // CorrectRoll may have published another number
		h.roll, h.heard = void.Asked, true
		h.roll.Voters = published
	}

	if !h.repeat.keepsMilestone(Vetting.Name) {
		return nil
	}
	earlier := slices.DeleteFunc(f.eligiblePeople(void, void.history.vetted), func(p Person) bool {
		return indexOfPerson(h.vetted, p) >= 0
	})
	h.vetted = append(h.vetted, earlier...)
	if h.standing == nil {
		h.standing = f.eligiblePeople(void, void.Asked.People)
	}

	return nil
}

// countVoters returns how many people may vote in a repeat of the election. These are its listed representatives even
// if it has counted another number.
func (h Held) countVoters(ctx context.Context, r Records) (int64, error) {
	imported, err := r.VotersOn(ctx, h.Number)
	base := h.Asked.base()
	return cmp.Or(base.Listed(), base.Count(imported)), err
}

// eligiblePeople copies people, omitting leavers and barred people of the void election, sitting members, and offices
// with no seat in f.
func (f Form) eligiblePeople(void Held, people []Person) []Person {
	gone := slices.Concat(void.history.withdrawn, void.Asked.Retired, void.Asked.Barred, void.Asked.Disqualified)
	for _, m := range f.Sitting {
		gone = append(gone, m.Name)
	}
	return slices.DeleteFunc(slices.Clone(people), func(p Person) bool {
		return p.isAmong(gone) || !f.hasSeatsFor(p.Office)
	})
}

func (f Form) hasSeatsFor(o rules.Office) bool {
	return slices.ContainsFunc(f.offices(), func(c rules.Contest) bool { return c.Office == o })
}

// inheritVettingFailures copies who failed a vetting in the void election, and why: an annulment
// changes no eligibility.
func (f *Form) inheritVettingFailures(void Held) {
	f.Grounds, f.Unfit = void.Asked.Grounds, void.Asked.Unfit
}

// CopyFromVoidElection copies the void election's mode, voter count, failed vettings, polling arrangements and eligible
// candidates into f, without winners whom the ruling unseats by name. It copies pre-selection votes only if just the
// vote is repeated. f's seats must be set.
func (f *Form) CopyFromVoidElection(ctx context.Context, r Records, g Repeating) (err error) {
	old := g.Void.Asked
	f.Mode = old.Mode
	f.Hours = old.Hours
	f.Stations = old.AllStations(old.Stations)
	f.Staff = old.Staff
	f.Office = old.Office
	if f.Mode == rules.ResidentReps {
		f.Representatives = old.Representatives
	}

	if f.Voters, err = g.Void.countVoters(ctx, r); err != nil {
		return err
	}
	f.inheritVettingFailures(g.Void)

	for _, v := range old.Ranking {
		if g.From == elections.FromVote && f.hasSeatsFor(v.Office) {
			f.Ranking = append(f.Ranking, v)
		}
	}

	for _, p := range f.eligiblePeople(g.Void, old.People) {
		if g.Scope != elections.Winners || !p.isAmong(g.Unseated) {
			p.Name, p.Typed = p.typedName(), ""
			f.People = append(f.People, p)
		}
	}

	f.inheritParticulars(old)
	return nil
}

// inheritParticulars copies the identity numbers of f's people from the void election.
func (f *Form) inheritParticulars(void Form) {
	f.Particulars = nil
	for _, p := range f.People {
		if card, _ := void.findCard(p); card != "" {
			f.Particulars = append(f.Particulars, Particulars{Name: p.Name, No: p.No, Card: card})
		}
	}
}

// Inherit returns a repeated election's form with the still valid values of the void election copied in, and any
// other form unchanged.
func (i intake) Inherit(ctx context.Context, raw []byte) ([]byte, error) {
	f, err := Parse(raw)
	if err != nil || f.Repeats == "" {
		return raw, err
	}

	g, err := f.FindRepeatedRuling(ctx, i)
	if err != nil || g == nil {
		return raw, err
	}
	old := g.Void.Asked
	f.inheritVettingFailures(g.Void)

	f.Term, f.Chooser = old.Term, old.Chooser
	if g.From != elections.FromCommittee {
		f.Organisers = old.Organisers
		f.Reserves = old.Reserves
		f.Representatives = old.Representatives
		f.Women = old.Women
		f.Chairs = old.Chairs
		f.Vices = old.Vices
		f.Members = old.Members
		if err := f.CopyFromVoidElection(ctx, i, *g); err != nil {
			return nil, err
		}
	}

	return json.Marshal(f)
}

// RepeatNotice returns the first notice of a repeated election.
func (f Facts) RepeatNotice() procedure.Posted {
	notice, r := f.Notice(NoticeDay), f.Repeat
	var seats []string
	for _, c := range (Form{Chairs: f.Chairs, Vices: f.Vices, Members: f.Members}).offices() {
		seats = append(seats, fmt.Sprintf("%s %d 名", c.Office.Label(), c.Seats))
	}

	notice.Text, notice.Missing = fmt.Sprintf("根据选举无效的认定，%s居民委员会定于%s重新选举",
		f.Name, f.Day.Long()), nil
	if f.Partial || f.Members > 0 { // until a method is settled, the form has only its default of one chair
		notice.Text += strings.Join(seats, "、")
	}

	switch r.From {
	case elections.FromCommittee:
		notice.Text += "。居民选举委员会重新推选，选民重新登记。"
	case elections.FromCandidates:
		notice.Text += fmt.Sprintf("。候选人重新提名，时间为%s至%s。",
			f.Days[timetable.NominationWindow.From].Long(), f.Days[timetable.NominationWindow.To].Long())
	default:
		notice.Text += "。候选人从原审查合格的人员中确定，另行公布。"
	}

	if _, renewed := f.Days[timetable.RollAgain]; renewed {
		notice.Text += "选民名单重新核实后公布。"
	} else if !r.RollFor.IsZero() {
		notice.Text += "原公布的选民名单继续有效。"
	}

	return notice
}
