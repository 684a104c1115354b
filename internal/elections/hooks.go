package elections

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Hooks are the functions through which the elections module (the server code for voter lists, counting and
// documents) reads the cases of one procedure. A nil function means that the procedure has no such thing. In all of
// them, form is the case's current form as JSON, figures are the legal periods and limits that applied when it was
// filed, and number is its case number.
type Hooks struct {
	// Versions are the earlier versions of the steps: see State.Has.
	Versions procedure.Versions

	// Elect returns the election and its polling stations. It is set where people vote on paper ballots.
	Elect func(form []byte, figures map[string]int64) (rules.Election, []Station, error)
	// MobileBoxes returns the name of each mobile box, with the numbers of its registered and its struck voters.
	MobileBoxes func(ctx context.Context, number string, form []byte) ([]Station, error)
	// Hours returns the published polling hours (投票时间) as they were written. No count sheet is accepted
	// before their end.
	Hours func(form []byte) (string, error)
	// Franchise returns who may be on the voters' roll (选民名单). The zero value means that the case has no roll.
	Franchise func(form []byte, figures map[string]int64) (Franchise, error)
	// Base returns what the form says about who may vote.
	Base func(form []byte) (Base, error)
	// Choices returns the lists of people that the form offers, such as those who were vetted, by the names
	// that its layout uses.
	Choices func(ctx context.Context, number string, form []byte) (map[string][]Choice, error)

	// ResolveWriteIns maps each written-in name (另选他人) whose remark points to one line of the roll to the name
	// under which that person is counted.
	ResolveWriteIns func(ctx context.Context, number string, form []byte, names []string) (map[string]string, error)
	// Unlisted returns those of the elected whose right to be elected the roll puts in doubt.
	Unlisted func(ctx context.Context, number string, form []byte, elected []string) ([]string, error)
	// Unvetted returns those of the elected whom nobody has vetted.
	Unvetted func(form []byte, elected []string) ([]string, error)
	// Organisers returns the elected write-ins who have the name of a member of the election committee.
	Organisers func(form []byte, elected []string) ([]string, error)
	// Disqualified returns the people whom the street has found unfit after their vetting.
	Disqualified func(form []byte) ([]string, error)

	// Series returns the whole set of the case's numbered notices, in the order of posting.
	Series func(facts []byte) ([]Issue, error)
	// Outlasting returns the codes of the notices that hold if a ruling voids the election, and has it repeated from a
	// step.
	Outlasting func(from Step) []string
	// Record returns what the printed documents state, such as ballot papers and certificates. It needs all
	// events of the case.
	Record func(form []byte, events []procedure.Event) (Record, error)
	// PartyRecord is Record for the election of a Party organisation.
	PartyRecord func(form []byte, events []procedure.Event) (PartyRecord, error)
	// PartyResult returns the record of a community's last Party election whose result is approved, or nil.
	PartyResult func(ctx context.Context, community string) (*PartyRecord, error)
	// Residents returns what the latest election of a community's residents' committee knows of some names.
	Residents func(ctx context.Context, community string, names []string) (Residents, error)
	// Chairs returns who has chaired the election committee. It needs all events of the case.
	Chairs func(events []procedure.Event) (Chairs, error)
	// SittingOrganisers returns the election committee and its reserves after the nominations so far.
	SittingOrganisers func(ctx context.Context, number string, form []byte) (members, reserves []string, err error)

	// Summary returns how the elections that a programme has opened stand. It needs all events of the programme.
	Summary func(ctx context.Context, events []procedure.Event) (Summary, error)
	// Offices returns the posts of a community that its elections on this platform have settled.
	Offices func(ctx context.Context, community string) ([]Office, error)

	// Profiles returns the candidates' attributes for the statistics on committees (统计), by name.
	Profiles func(form []byte) (map[string]Profile, error)
	// Reported returns the figures that are reported with the result, always under the same titles. done are the days
	// on which stages ended. voters is how many may vote; 0: the form gives the number.
	// party is the number of candidates who are Party members, according to DescribeResident.
	Reported func(form []byte, done map[string]calendar.Date, voters, party int64) ([]Reported, error)
	// Meetings returns the meetings of residents or their representatives that the application records.
	Meetings func(form []byte) ([]Met, error)

	// TermRules returns a district's rules on terms. It is set for the one procedure that elects a committee for a
	// whole term (换届).
	TermRules func(r procedure.Rules) (TermRules, error)
	// Leaves returns the person whose office ends when the case is completed.
	Leaves func(form []byte) (Leaver, error)
	// MembersLeft returns how many members the committee has once the case has taken effect, from all
	// cases that concern it.
	MembersLeft func(ctx context.Context, number string, form []byte) (Remaining, error)
	// Moves returns the amendments of running elections that a postponement still has to make.
	Moves func(ctx context.Context, number string, form []byte) ([]Move, error)
}

// Leaver is a member who leaves a residents' committee during its term.
type Leaver struct {
	Community string // unit code
	Name      string
	HasDied   bool
}

// MarkStruck sets Struck in the stations of a case, in place.
func (h Hooks) MarkStruck(ctx context.Context, number string, form []byte, stations []Station) error {
	if h.MobileBoxes == nil {
		return nil
	}
	boxes, err := h.MobileBoxes(ctx, number, form)
	struck := slicex.Index(boxes, func(box Station) (string, int64) { return box.Name, box.Struck })
	for i, s := range stations {
		stations[i].Struck = struck[s.Name]
	}
	return err
}
