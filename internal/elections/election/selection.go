package election

import (
	"slices"

	"gongzhi/internal/elections"
)

// Selection holds the form fields that narrow the nominees down to the candidates. They record the vetting (the check
// that a nominee is eligible), the pre-selection (a preliminary vote among too many nominees), and who has withdrawn
// or died.
type Selection struct {
	// Checks are the decisions of the latest vetting. They are stored without ground and reason, which go to Grounds.
	Checks []Decision `json:"checks,omitempty"`

	PreIssued   int64      `json:"pre_issued,omitempty"` // ballots of the latest pre-selection
	PreReturned int64      `json:"pre_returned,omitempty"`
	PreVotes    []PreVotes `json:"pre_votes,omitempty"`

	// Died are candidates who have died. Form.Withdrawn has them too once the form is parsed.
	Died []string `json:"deceased,omitempty"`
	// Reinstated are those whose withdrawal or death was recorded by mistake. The field is not stored. Its names are
	// removed from the lists of the withdrawn and the dead.
	Reinstated []string `json:"reinstated,omitempty"`
	// Runners are those who were not elected, each with a flag for declining to stand again. It is not stored:
	// decliners are withdrawn.
	Runners []Runner `json:"runners,omitempty"`

	// The computed fields.
	Grounds []Ground   `json:"grounds,omitempty"` // private
	Unfit   []string   `json:"unfit,omitempty"`   // everybody who has ever failed a vetting
	Cleared []string   `json:"cleared,omitempty"` // write-ins who have passed one
	Ranking []PreVotes `json:"ranking,omitempty"` // the votes of each office's latest pre-selection, most first
	// PreVoters is how many could take part in the latest pre-selection.
	PreVoters int64    `json:"pre_voters,omitempty"`
	Retired   []string `json:"retired,omitempty"` // the people who withdrew or died on a polling day or later
	// Disqualified are those whom the street has found unfit after their vetting: People has none of them once
	// the form is parsed.
	Disqualified []string `json:"disqualified,omitempty"`
	// Namesakes are the nominees and the staff who share their name with another voter, each with the
	// number on the roll.
	Namesakes []string `json:"namesakes,omitempty"`

	// entered is Form.People as it was sent: with those who have left, and without the numbers that
	// tell namesakes apart.
	entered []Person
}

// ComputedFields returns the form fields that the server computes and users cannot write.
func ComputedFields() []string {
	return []string{"grounds", "unfit", "cleared", "ranking", "pre_voters", "retired", "namesakes", "disqualified"}
}

// derive sets the value that a field will have in the stored form; nil removes the field.
func (ch *checker) derive(field string, value any) {
	if ch.derived == nil {
		ch.derived = map[string]any{}
	}
	ch.derived[field] = value
}

// deriveList sets a list field of the stored form, or removes the field if the list is empty.
func deriveList[T any](ch *checker, field string, list []T) {
	ch.derive(field, nil)
	if len(list) > 0 {
		ch.derive(field, list)
	}
}

// propose records a suggested value for a form field in ch.proposed. It does not change the form.
func (ch *checker) propose(field string, value any) {
	if ch.proposed == nil {
		ch.proposed = map[string]any{}
	}
	ch.proposed[field] = value
}

// setPeople replaces the list of people, in the form that is checked and in the stored one.
func (ch *checker) setPeople(people []Person) {
	people = slices.Clone(people)
	for i, p := range people {
		people[i].Name, people[i].Typed = p.typedName(), ""
	}
	ch.derive("people", people)
	ch.form.People = slices.Clone(people)
	ch.form.Normalize()
}

// filterPeople removes the people for whom keep is false. Leavers stay, so that their namesakes keep their numbers.
func (ch *checker) filterPeople(keep func(Person) bool) {
	out := slices.DeleteFunc(slices.Clone(ch.form.People), keep)
	ch.setPeople(slices.DeleteFunc(slices.Clone(ch.form.entered), func(p Person) bool {
		return indexOfPerson(out, p) >= 0
	}))
}

// fillPeople copies the recorded list of people into a form that omits it, at a stage where votes determine the list.
func (ch *checker) fillPeople(h *history) {
	if len(ch.form.entered) == 0 && h.votesDecideList(ch.stage) {
		ch.setPeople(h.recorded.entered)
	}
}

func (ch *checker) clearVettingDecisions(*history) { ch.derive("checks", nil) }

// warnIfNoWoman warns of a list without a woman (art. 8), unless a ballot was already valid or a
// by-election needs none.
func (ch *checker) warnIfNoWoman(h *history) {
	woman := slices.ContainsFunc(ch.form.People, func(p Person) bool { return p.Sex == female })
	if !woman && len(ch.form.People) > 0 && !h.decided && (!ch.form.Partial || ch.form.needsWoman()) {
		ch.Warn("election.no_woman", "people",
			"名单中无妇女：居民委员会成员中须至少有 1 名妇女（%s第八条），无妇女当选的，须留出一个名额另行选举。宜提名妇女",
			elections.LawCommittee)
	}
}

// union returns a copy of list with each name of more appended that it lacks. Names are compared with
// identity.SameName.
func union(list []string, more ...string) []string {
	list = slices.Clone(list)
	for _, name := range more {
		if !elections.HasName(list, name) {
			list = append(list, name)
		}
	}
	return list
}

// except returns a copy of list without the given names. Names are compared with identity.SameName.
func except(list, names []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(name string) bool { return elections.HasName(names, name) })
}
