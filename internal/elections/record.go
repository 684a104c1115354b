package elections

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file has the data from which an election's documents, such as ballot papers and certificates, are printed.

// Fact is something that must have happened before a document can be printed. It holds either the time at which it
// was recorded, or what it still waits for. The zero value means that it will not happen in this case.
type Fact struct {
	At       time.Time
	WaitsFor string
}

// Known reports whether the fact is on record.
func (f Fact) Known() bool { return !f.At.IsZero() }

// And combines two preconditions of a document: it returns the first one that is not on record or, if both are on
// record, the later one.
func (f Fact) And(other Fact) Fact {
	if !f.Known() || (other.Known() && f.At.After(other.At)) {
		return f
	}
	return other
}

// Record is an election, a by-election or a recall, as its documents state it.
type Record struct {
	Community string // unit code
	Subject   string // follows the community's name in a title: 第 7 届居民委员会换届选举
	Term      int64  // 第几届; 0 in a by-election and a recall
	Figures   map[string]int64
	// Election has the seats and the candidates in force.
	Election rules.Election
	// Quota says how the seat for a woman binds a by-election; empty: it does not.
	Quota string
	// Preselected are the offices whose candidates stand in the order of a preselection's votes.
	Preselected []rules.Office
	Day         calendar.Date // election day
	Hours       string
	Places      []Place
	// People are everybody who was nominated, or the members whom a recall is about.
	People  []Person
	Proxies []Proxy
	// Chairs are those of the election committee, if the case records its members and has clerks.
	Chairs Chairs
	// Representatives are the residents' representatives (居民代表) whose names were entered, if they are the ones
	// who vote.
	Representatives []string
	// CountedVoters is State.CountedVoters, if they are.
	CountedVoters int64

	Seats        Fact // mode and seats are decided
	Nominated    Fact
	Preselection Preselection
	Coming       Coming
	Arranged     Fact // hours and places are published
	ProxyList    Fact
	Counts       []Confirmed
	Counting     bool   // a count is being entered or awaits the witness
	Filed        Fact   // the street has filed the result
	FiledBy      string // unit code

	// HeldUp is the day that is set for the next poll, if that poll cannot open until somebody has done a task.
	HeldUp calendar.Date

	Removals      []Removal
	StruckOnPaper int    // how many voters were struck off a roll that is kept on paper
	AddedOnPaper  int    // how many were added to it
	RollChange    string // compares the roll's published size with the counted one, in Chinese; empty if they are equal
}

// StruckGround is the Ground of a nominee who was struck off the voters' roll.
const StruckGround = "从选民名单上除名"

// Removal is a person who has left the list of nominees, or has lost a seat.
type Removal struct {
	Person
	Ground      string // the ground, in Chinese
	Unexplained bool   // the case records no ground
	On          calendar.Date
}

// Person is a person who was nominated for an office. All texts are in Chinese, and empty if unknown.
type Person struct {
	Name        string // the name, as on the ballot
	No          string // the number on the voters' roll
	Office      rules.Office
	Sex         string
	Party       string // 政治面貌: secretary, member, none or empty
	Affiliation Affiliation
	Born        string // 1978年5月
	Education   string
	Reason      string // the reason for the nomination
	Nominator   string
	// Nominators are the voters who signed, as far as their names were entered.
	Nominators []string
	Signed     int64     // voters who nominated together
	At         time.Time // when the nomination was entered
}

// Is reports whether p and other have the same name and are nominated for the same office.
func (p Person) Is(other Person) bool { return p.Name == other.Name && p.Office == other.Office }

// Preselection is the vote that reduces too many nominees (预选). The Seats of a contest are how many stay.
type Preselection struct {
	Fact
	Contests []rules.Contest
	Held     bool
}

// Coming is the ballot that follows the last confirmed count. Its Fact says when its day and candidates were published,
// or what that publication waits for.
type Coming struct {
	Fact
	Day    calendar.Date
	NewDay bool // another election day was set for it
}

// Confirmed is a result as it was announced. A ballot has several if a winner's election was voided afterwards.
type Confirmed struct {
	procedure.Counted
	At    time.Time
	Tally *Tally // nil: the event has only the numbers
	// Listed is when the candidates of the ballot were published.
	Listed time.Time
}

// PartyRecord is the election of a Party organisation, as its documents state it.
type PartyRecord struct {
	Case      string // set only by Hooks.PartyResult
	Community string // unit code
	// Organisation is its full name, if that was entered.
	Organisation string
	Term         int64
	Seats        int64
	// Candidates are in stroke order. Approved is when the street approved them.
	Candidates []string
	Approved   Fact
	Superior   string // code of the unit that approved them
	// Runoff is the later vote among those whom the street's ruling has left tied; RunoffDue is known
	// while it is awaited.
	Runoff    rules.Contest
	RunoffDue Fact
	// Elected is when the members of the committee were settled.
	Elected  Fact
	Meetings []PartyMeeting
	Members  []string
	// Ruling says what the street has ruled about candidates who got the votes of a majority of the members present,
	// but not of all members. It is empty if there were no such candidates.
	Ruling string
	// Fewer is the number of members who agreed to leave seats unfilled.
	Fewer int64
	// Explanation says why implausible counts are right.
	Explanation string
	// Secretary and Deputies are empty until they are reported.
	Secretary string
	Deputies  []string
	// Unseated are the elected who have lost their seats before the approval.
	Unseated []string

	// Day is the day of the meeting as it was requested, and Requested when that was.
	Day       calendar.Date
	Requested Fact
	Reply     PartyReply
	// Profiles are the candidates with their particulars, as far as the reader may see them. Listed is when
	// they were submitted.
	Profiles []PartyCandidate
	Listed   Fact
	// Displayed are the candidates whom the street has approved, including any who dropped out later. Approval is the
	// opinion that the street gave with its approval.
	Displayed []string
	Approval  string
	Result    PartyReply
	// HandoverDays is the period for the handover after the approval of the result.
	HandoverDays int64
}

// PartyReply is a decision of the street's Party committee.
type PartyReply struct {
	Fact
	Agreed  bool
	Opinion string
}

// PartyCandidate is a candidate of a Party election as vetting bodies need to know them. All texts are in Chinese, and
// empty if unknown.
type PartyCandidate struct {
	Name, Sex string
	Born      string // 1978-05
	Card      string // 身份证号
	Joined    string // 入党时间
	Post      string // 单位及职务
	Education string
}

// PartyMeeting is a meeting of members with its votes.
type PartyMeeting struct {
	Held                           calendar.Date
	Due, Present, Issued, Returned int64
	Rounds                         []PartyRound
}

// PartyRound is one vote of a meeting.
type PartyRound struct {
	Title string
	Votes []rules.Votes
}
