package election

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Form holds everything that users enter for an election. The street (the subdistrict office) starts the case with
// the community, the number of the term and the election day. Later stages add the other fields.
type Form struct {
	Community string        `json:"community"`
	Term      int64         `json:"term"` // 第几届
	Day       calendar.Date `json:"day"`  // 选举日
	Chooser   Chooser       `json:"chooser"`
	Clerks    []string      `json:"clerks,omitempty"` // see procedure.ClerksField

	Version procedure.StepsVersion `json:"version,omitempty"`

	// Repeats is set if this election replaces one that was declared void. It is the case number of that decision:
	// see Repeat.
	Repeats string `json:"repeats,omitempty"`

	Organisers []string `json:"organisers,omitempty"` // 选举委员会, in the order of their votes
	Reserves   []string `json:"reserves,omitempty"`   // runners-up, who replace members that are nominated
	Office

	Meetings []Met `json:"meetings,omitempty"` // the meetings that chose the election committee and the method

	Mode    rules.ElectionMode `json:"mode,omitempty"`
	Chairs  int64              `json:"chairs,omitempty"`
	Vices   int64              `json:"vices,omitempty"`
	Members int64              `json:"members,omitempty"`

	Delegates int64 `json:"delegates,omitempty"` // 居民代表 that are chosen in the course of this election; 0: none

	Voters int64 `json:"voters,omitempty"` // the size of the roll after its last correction
	// RollNote says why Voters differs from the published number of voters, if the roll (the list of voters) is kept
	// on paper.
	RollNote string `json:"roll_note,omitempty"`
	// StruckVoters and AddedVoters are the changes of such a roll since its publication: see CorrectRoll.
	StruckVoters []StruckVoter `json:"struck_voters,omitempty"`
	AddedVoters  []string      `json:"added_voters,omitempty"`

	People []Person `json:"people,omitempty"` // nominees, and then candidates
	// Particulars is a private field with the identity numbers of the nominees.
	Particulars []Particulars `json:"particulars,omitempty"`
	// Withdrawn are candidates who have stood down after the final list: People has none of them once
	// the form is parsed.
	Withdrawn []string `json:"withdrawn,omitempty"`
	Selection

	Representatives []string `json:"representatives,omitempty"` // the 居民代表 that were chosen
	Women           int64    `json:"women,omitempty"`           // the number of women among the representatives

	Hours    string    `json:"hours,omitempty"`
	Stations []Station `json:"stations,omitempty"`
	Staff    []Staffer `json:"staff,omitempty"`
	Proxies  []Proxy   `json:"proxies,omitempty"`

	// MetOn is the day of the candidates' meeting, if LateMeeting has recorded it.
	MetOn calendar.Date `json:"met_on,omitzero"`

	Incidents

	Next   calendar.Date `json:"next,omitzero"`    // the day of a further ballot
	Barred []string      `json:"barred,omitempty"` // winners whose election is void

	Supervisors  []string      `json:"supervisors,omitempty"` // 居务监督委员会
	GroupLeaders []GroupLeader `json:"group_leaders,omitempty"`

	// Partial marks a by-election (补选), and Sitting are the members who stay. Only a by-election's own form sets
	// them. Enrolled is true if the by-election has a voters' roll of its own.
	Partial  bool     `json:"-"`
	Enrolled bool     `json:"-"`
	Sitting  []Member `json:"-"`
	// Deceased are former members and candidates whose death is on record.
	Deceased []string `json:"-"`
}

// Chooser is who chooses the election committee.
type Chooser string

// The bodies that may choose the election committee (art. 15). The assembly is called together ten days ahead.
const (
	Assembly        Chooser = "assembly"
	Representatives Chooser = "representatives"
)

// Name returns the Chinese name of the body that chooses the election committee.
func (c Chooser) Name() string {
	if c == Assembly {
		return "居民会议"
	}
	return "居民代表会议"
}

// Person is a nominee or candidate for an office.
type Person struct {
	Name string `json:"name"`
	No   string `json:"no,omitempty"` // the number on the voters' roll, which tells namesakes apart
	// Typed is the name as it was entered. It is set if Form.Normalize has added the roll number to Name.
	Typed    string       `json:"-"`
	Office   rules.Office `json:"office"`
	Sex      string       `json:"sex"` // female or male
	By       Nominator    `json:"by"`
	Signed   int64        `json:"signed,omitempty"`   // how many voters signed the nomination
	Relative string       `json:"relative,omitempty"` // a close relative who stands too
	// Party membership and household registration, for the report on a new committee; both optional. See Withheld.
	Party string `json:"party,omitempty"` // secretary, member or none
	Hukou string `json:"hukou,omitempty"` // here or elsewhere
	// For the forms of nomination (提名表), vetting (联审表) and filing (备案表); all optional. See Withheld.
	Born       string   `json:"born,omitempty"` // year and month: 1978-05
	Education  string   `json:"education,omitempty"`
	Reason     string   `json:"reason,omitempty"` // the reason for the nomination
	Nominators []string `json:"nominators,omitempty"`
}

// Member is a member of a residents' committee.
type Member struct {
	Name   string       `json:"name"`
	Office rules.Office `json:"office"`
	Sex    string       `json:"sex"` // female or male
}

// Nominator is who made a nomination (art. 18).
type Nominator string

// The possible nominators.
const (
	ByParty  Nominator = "party"
	ByVoters Nominator = "voters"
)

// Station is a place where people vote.
type Station struct {
	Name   string `json:"name"`
	Place  string `json:"place"`
	Mobile int64  `json:"mobile,omitempty"` // the number of voters announced for a mobile box; 0 for a fixed station
	Why    string `json:"why,omitempty"`    // the reason for a mobile box
	Added  bool   `json:"-"`                // added after the stations were announced: see Incidents.AllStations
	// Groups are the residents' groups (居民小组) that vote here: see elections.StationOf.
	Groups []string `json:"groups,omitempty"`
	// Voters are the named voters of a mobile box. If there are more of them than Mobile says, Incidents.AllStations
	// raises Mobile to their number.
	Voters []string `json:"voters,omitempty"`
}

// Staffer is a member of the election's staff.
type Staffer struct {
	Name string `json:"name"`
	No   string `json:"no,omitempty"` // the number on the voters' roll
	Duty Duty   `json:"duty"`
}

// Proxy pairs an absent voter with the agent who casts that voter's ballot.
type Proxy struct {
	Voter string `json:"voter"`
	Agent string `json:"agent"`
	// Their numbers on the voters' roll.
	VoterNo string `json:"voter_no,omitempty"`
	AgentNo string `json:"agent_no,omitempty"`
}

// Parse decodes a form strictly, normalises its people (see Form.Normalize) and appends the added stations to Stations.
func Parse(raw []byte) (Form, error) {
	f, err := procedure.Decode[Form](raw)
	f.Normalize()
	f.Stations = f.AllStations(f.Stations)
	return f, err
}

// Stations converts the form's polling stations to those that the count uses, with only their names and numbers
// of mobile voters.
func Stations(of []Station) []elections.Station {
	stations := make([]elections.Station, len(of))
	for i, s := range of {
		stations[i] = elections.Station{Name: s.Name, Mobile: s.Mobile}
	}
	return stations
}

// Election returns the terms of the ballot: mode, contests, counting rule, sitting members, women, relatives
// and who cannot win.
func (f Form) Election(figures map[string]int64) (rules.Election, error) {
	rule, err := rules.NewElectionRule(figures)
	e := rules.Election{
		Mode:      f.Mode,
		Voters:    f.Voters,
		Rule:      rule,
		Contests:  f.contests(),
		Barred:    f.Barred,
		Withdrawn: union(f.Withdrawn, slices.Concat(f.stillUnfit(), f.Disqualified)...),
		Retired:   union(f.retiredOrDead(), except(f.Disqualified, f.Barred)...),
	}

	for _, p := range f.People {
		if p.Sex == female {
			e.Women = append(e.Women, p.Name)
		}
		if p.Relative != "" {
			e.Relatives = append(e.Relatives, [2]string{p.Name, cmp.Or(f.declaredRelativeOf(p), p.Relative)})
		}
	}

	for _, m := range f.Sitting {
		e.Seated = append(e.Seated, rules.Seated{Name: m.Name, Office: m.Office, Sitting: true})
		if m.Sex == female {
			e.Women = append(e.Women, m.Name)
		}
	}

	return e, err
}

const female = "female"

// contests returns the offices with their candidates, in ballot order.
func (f Form) contests() []rules.Contest {
	all := f.offices()
	for i := range all {
		for _, p := range f.People {
			if p.Office == all[i].Office {
				all[i].Candidates = append(all[i].Candidates, p.Name)
			}
		}
		all[i].Candidates = f.inBallotOrder(all[i].Candidates)
	}
	return all
}

// needsPreselection reports whether an office has more nominees than may stand.
func (f Form) needsPreselection(figures map[string]int64) bool {
	return len(f.preselectionContests(figures)) > 0
}

// preselectionContests returns the offices with too many nominees. Their Seats are how many may stand.
func (f Form) preselectionContests(figures map[string]int64) (crowded []rules.Contest) {
	for _, c := range f.contests() {
		c.Seats += figures[marginFigure(c.Office)]
		if int64(len(c.Candidates)) > c.Seats {
			crowded = append(crowded, c)
		}
	}
	return crowded
}

// Facts holds what the workflow decides on: days and numbers, nobody's name.
type Facts struct {
	Title     string `json:"title"`
	Community string `json:"community"`
	Name      string `json:"name"` // the community's name
	Term      int64  `json:"term"`
	Street    string `json:"street"` // the street's name; its guidance group announces the election day

	Version procedure.StepsVersion `json:"version,omitempty"`

	Chooser Chooser                  `json:"chooser"`
	Day     calendar.Date            `json:"day"`
	Days    map[string]calendar.Date `json:"days"` // the plan, by milestone
	Mode    rules.ElectionMode       `json:"mode,omitempty"`
	Chairs  int64                    `json:"chairs,omitempty"`
	Vices   int64                    `json:"vices,omitempty"`
	Members int64                    `json:"members,omitempty"`
	Voters  int64                    `json:"voters,omitempty"`
	Crowded bool                     `json:"crowded,omitempty"` // a pre-selection is needed
	Next    calendar.Date            `json:"next,omitzero"`
	// members of the election committee who were nominated, and leave it
	Replace          int  `json:"replace,omitempty"`
	TooFewCandidates bool `json:"short,omitempty"`   // an office has too few candidates
	Proxies          int  `json:"proxies,omitempty"` // the number of proxies on the current list
	// Incomplete is true if nobody has been vetted yet, and an office has too few nominees.
	Incomplete bool `json:"incomplete,omitempty"`
	// Lacking is true if the answer has left too few candidates. A further nomination is then held before the answer's
	// notices are published.
	Lacking bool `json:"lacking,omitempty"`
	// Voided is true if the answer has found an elected write-in ineligible.
	Voided bool `json:"voided,omitempty"`
	// FillsOpenSeats is true if the answer announces a ballot for open seats (另行选举), and no tie-break or repetition.
	FillsOpenSeats bool `json:"fills_open_seats,omitempty"`
	// Revises is true if the answer has disqualified or restored a person, so that a result must be computed again.
	Revises bool `json:"revises,omitempty"`
	// ReplacesMore: a further nomination names a member of the election committee.
	ReplacesMore bool `json:"replaces_more,omitempty"`
	// Unlisted is how many nominees are missing from an imported roll of all voters.
	Unlisted int `json:"unlisted,omitempty"`
	// CutFrom is the published number of voters, if the final list has lowered it (RollChangesWithFinalList).
	CutFrom int64 `json:"cut_from,omitempty"`
	// Timed marks facts whose days follow from the acts on record. Those of earlier releases have the days of the plan.
	Timed bool `json:"timed,omitempty"`

	// Reworded marks facts whose notices name only the offices with seats, and say whether a ballot is valid. Those of
	// earlier releases keep their words, so that their cases replay.
	Reworded bool `json:"reworded,omitempty"`

	// Repeat is set at the filing of a repeated election.
	Repeat *Repeat `json:"repeat,omitempty"`

	// These fields decide which notices are published, and fill in their texts.
	OnRoll int64 `json:"on_roll,omitempty"` // voters on the roll, as corrected
	// notices about the roll that the final list corrects
	Republished []string `json:"republished,omitempty"`
	// the nominations begin later than the scheme of a by-election said
	Shifted bool `json:"shifted,omitempty"`
	// the election committee has moved the day, not the street
	OrganisersMoved bool `json:"organisers_moved,omitempty"`
	// Moved is set by an answer that sets another election day.
	Moved *Move `json:"moved,omitempty"`
	// the district's own notice numbers, by notice code
	Numbers   map[string]string `json:"numbers,omitempty"`
	Nominated int               `json:"nominated,omitempty"`
	Delegates int64             `json:"delegates,omitempty"`
	Chosen    int               `json:"chosen,omitempty"` // the number of representatives chosen
	Women     int64             `json:"women,omitempty"`  // the number of women among them
	// the number of staff, without Writers, who mark ballots for voters
	Staff   int  `json:"staff,omitempty"`
	Writers int  `json:"writers,omitempty"`
	Mobile  int  `json:"mobile,omitempty"` // the number of mobile boxes
	Partial bool `json:"partial,omitempty"`

	// MobileBoxes is set by an answer to AddMobileVoters.
	MobileBoxes []elections.Station `json:"mobile_boxes,omitempty"`

	// Decided is the decision about polling stations that the answer with these facts makes.
	Decided *Decided `json:"decided,omitempty"`

	// Residence is how many months residents without local hukou must have lived in the community; 0: no minimum.
	Residence int64 `json:"residence,omitempty"`
	// OvermarkVoidsAll and DualVoidsAll are the local rules on void ballots: see rules.ElectionRule.
	OvermarkVoidsAll bool `json:"overmark_voids_all,omitempty"`
	DualVoidsAll     bool `json:"dual_voids_all,omitempty"`
}

func (f Form) caseTitle(community string) string {
	again := ""
	if f.Repeats != "" {
		again = "（重新选举）"
	}
	if f.Partial {
		return community + "居民委员会补选" + again
	}
	return fmt.Sprintf("%s第 %d 届居民委员会换届选举%s", community, f.Term, again)
}

// marginFigure returns the key of the figure that says how many more candidates than seats an office may have (差额).
func marginFigure(o rules.Office) string {
	if o == rules.Chair || o == rules.ViceChair {
		return "margin_head"
	}
	return "margin_members"
}
