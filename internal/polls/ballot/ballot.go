package ballot

import (
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// LegalKind is the legal kind of a vote. The three kinds have different legal bases and must never be mixed.
type LegalKind string

// The legal kinds of a vote.
const (
	Owners278 LegalKind = "OWNER_278"     // a joint decision of owners (业主共同决定, 民法典第二百七十八条)
	Resident  LegalKind = "RESIDENT_POLL" // a vote of residents or households (居民（户）表决)
	UnitLift  LegalKind = "UNIT_LIFT"     // a vote on adding a lift to one stairwell (单元加装电梯)
)

// PollState is the state of a vote.
type PollState string

// The states of a vote.
const (
	Preparing PollState = "preparing" // voting has not begun
	Open      PollState = "open"
	Closed    PollState = "closed"  // no ballot is received any more; see Poll.Entering
	Counted   PollState = "counted" // the ballots are counted: see Poll.Outcome
	Final     PollState = "final"   // the period for queries and objections (异议期) is over
	Void      PollState = "void"    // the subdistrict office voided it, or the case ended before it was final
)

// Values lists the values of the type, for the API.
func (PollState) Values() []PollState { return States() }

// States lists the states of a vote in their order.
func States() []PollState { return []PollState{Preparing, Open, Closed, Counted, Final, Void} }

// Terms are the settings of a vote, chosen at the start and printed on the notice. See Poll.WithCorrected
// for what can change.
type Terms struct {
	// Version is the version of the case's steps: see Has.
	Version procedure.StepsVersion `json:"steps_version,omitempty" doc:"the version of the steps that the filing names"`

	Number    string            `json:"number" doc:"the number of the case, which has only this vote"`
	District  string            `json:"district" doc:"the unit code of the district"`
	Unit      string            `json:"unit" doc:"the code of the unit that organises the vote"`
	Host      string            `json:"host,omitempty" doc:"the name with which the organiser signs notices and documents"`
	LegalKind LegalKind         `json:"animal" doc:"the legal kind of the vote. OWNER_278: a joint decision of owners under article 278 of the Civil Code; RESIDENT_POLL: a vote of residents or households; UNIT_LIFT: a vote on adding a lift to one stairwell"`
	Title     string            `json:"title" doc:"the name of the scheme that is voted on: 听雨花园外墙与屋面改造"`
	Question  string            `json:"question" doc:"the question, as the ballot words it"`
	Effect    string            `json:"effect,omitempty" doc:"the work that is done if the vote passes"`
	Cost      string            `json:"cost,omitempty" doc:"the cost and who pays it, in words; if absent, effect may say so"`
	Estate    string            `json:"estate" doc:"the name of the housing estate: 听雨花园"`
	Rule      rules.ConsentRule `json:"rule" doc:"the rule that decides whether the vote passes. The ids seed75.* ask for the consent of at least 75 %: seed75.of_all of the whole roll, and seed75.of_participating of those who take part. That share is policy advice, not law"`
	Options   rules.RollOptions `json:"options" doc:"the settings for counting the roll: the unit of counting, and who is the same buyer"`
	Platform  string            `json:"platform,omitempty" doc:"the official platform on which the vote must be held, and whose certified result is then imported; absent: the vote is held here, and no result from outside can replace the ballots"`
	Revisable bool              `json:"revisable" doc:"whether a voter may replace a web ballot until the close. The last one counts"`
	Hidden    bool              `json:"hidden" doc:"whether running results are withheld from everybody until the close. This cannot be relaxed later"`
	// Sealed: see Lists for the published data, and Exposure for what its totals can reveal.
	Sealed        bool  `json:"sealed,omitempty" doc:"whether the published data links no ballot to a voter, although its totals still may; false for votes that began before sealing existed"`
	WithholdAreas bool  `json:"withhold_areas,omitempty" doc:"whether the floor area behind each choice stays unpublished, so that the public learns only if the thresholds are met. This can be switched on until the notice is published, and never off"`
	Proxies       int64 `json:"proxies" doc:"the number of other voters whom one person may represent; 0: voting by proxy is not allowed"`
	Extension     int   `json:"extension,omitempty" doc:"the number of days by which voting is extended, once, if turnout is too low; absent: no extension"`
	CoolOff       int   `json:"cool_off,omitempty" doc:"the number of days after a rejection in which a new vote on the same scheme gets a warning"`
	Meeting       bool  `json:"meeting,omitempty" doc:"whether the question concerns all residents, whose meeting decides after the vote has passed"`
	// CountsReceivedPaper: see ReceivedPaper.
	CountsReceivedPaper bool `json:"counts_received_paper,omitempty" doc:"whether ballots that have come in time and are not counted yet count towards the decision on an extension; false for votes that earlier releases filed"`
	// OutdatedRoll is the last version of the roll that was imported before Options were corrected. It
	// cannot be frozen.
	OutdatedRoll int `json:"outdated_roll,omitempty" doc:"the version of the roll that was counted by other options, and must be imported again"`
	// SmallChange is the last version of the roll that was imported as a small change: see RollChange.
	SmallChange int `json:"small_change,omitempty" doc:"the version of the roll that differs little from the displayed one, and needs no display of its own"`
	// Privacy is set when the roll is frozen: see Poll.PrivacyVersion.
	Privacy int `json:"privacy_version,omitempty" doc:"the version of the privacy notice that the voters are given; absent until the roll is frozen, and if an earlier release froze it"`
}

// Poll is one vote.
type Poll struct {
	Terms
	State    PollState    `json:"state" doc:"the vote's state. preparing: voting has not begun; open: ballots are received; closed: none is received any more; counted: the ballots are counted, and the result is not final; final: the time for objections is over; void: the street voided the vote, or the case ended before it was final"`
	Roll     int          `json:"roll" doc:"the version of the roll that is published or frozen; 0: none yet"`
	Frozen   bool         `json:"frozen" doc:"whether the roll can no longer change"`
	Opens    *time.Time   `json:"opens" doc:"the time at which voting begins, on the case's clock; null until it is fixed"`
	Closes   *time.Time   `json:"closes" doc:"the time from which no ballot counts, on the case's clock; null until it is fixed"`
	Extended int          `json:"extended" doc:"the number of times that voting was extended"`
	All      rules.Weight `json:"all" doc:"the total weight of the frozen roll"`
	Voters   int64        `json:"voters" doc:"the number of entries on the frozen roll, each of which has one ballot"`
	Leaves   int64        `json:"leaves" doc:"the number of entries in the ledger of ballots"`
	// Gaps counts how often the poll was Held.
	Held       bool       `json:"held,omitempty" doc:"whether no ballot is accepted, because signed entries are missing from the ledger"`
	Gaps       int        `json:"-"`
	Result     *Result    `json:"result,omitempty" doc:"the result of the count; absent before it"`
	Imported   *Certified `json:"imported,omitempty" doc:"the certificate, if the result comes from an official platform"`
	Entering   bool       `json:"entering,omitempty" doc:"whether the vote has closed but its ledger has not: paper ballots that were received in time are still being entered, and all totals and choices are hidden"`
	EntryUntil *time.Time `json:"entry_until,omitempty" doc:"the time from which, with entering, only the paper ballots whose entry was begun can be completed"`
	// Days are the voting days that the organiser has chosen for the notice; zero: those of the rule pack.
	Days voting.VotingDays `json:"-"`
	// Canvassers may take and witness ballots at the door, whatever their posts.
	Canvassers []Canvasser `json:"-"`
	// Enterers may enter paper ballots, whatever their posts.
	Enterers  []Canvasser `json:"-"`
	Anonymous bool        `json:"anonymous,omitempty" doc:"whether the retention period is over, and the roll's personal data is erased"`
	// Exposure is computed from the newest roll. It is nil if there is no roll, or if an earlier
	// release stored the roll.
	Exposure *Exposure `json:"-"`
	// ByReceipt tells clients of Terms.NeedsReceipt.
	ByReceipt bool `json:"needs_receipt,omitempty" doc:"whether reading or changing a web ballot needs its receipt, and paper replaces it without a signed list"`
	// SpoiledAbstains is Terms.CountsSpoiled, for clients.
	SpoiledAbstains bool `json:"spoiled_abstains,omitempty" doc:"whether a signed ballot whose choice cannot be read is entered as an abstention, and cannot be set aside for that"`
	// SpotCheck is set when the ledger of a poll with NeedsReceipt closes.
	SpotCheck *SpotCheck `json:"-"`
	// StatedPaper is nil until somebody has stated how many paper ballots are not entered yet.
	StatedPaper *StatedPaper `json:"-"`
	// WeighedPaper is the number of uncounted ballots at the close, if the vote would have been extended without them.
	WeighedPaper int64 `json:"-"`
}

// WithCorrected returns the terms that the poll has after a correction to t. A frozen roll keeps its options, and once
// the vote is announced only its names change, so that no ballot gets another meaning. Until voting opens, its effect
// and cost can change too, because the case then publishes a new notice.
func (p Poll) WithCorrected(t Terms) Terms {
	if p.State == Preparing {
		p.Effect = t.Effect
		p.Cost = t.Cost
	}
	if p.State != Preparing || p.Opens != nil {
		p.Title = t.Title
		p.Estate = t.Estate
		p.Host = t.Host
		return p.Terms
	}
	t.OutdatedRoll = p.OutdatedRoll
	t.SmallChange = p.SmallChange
	t.Privacy = p.Privacy
	if p.Frozen {
		t.Options = p.Options
	}
	if t.Options != p.Options {
		t.OutdatedRoll = p.Roll
	}
	return t
}

// Canvasser is a person whom the organiser has named to go from door to door, or to enter paper ballots.
type Canvasser struct {
	User string `json:"user" doc:"the id of the person's account"`
	Name string `json:"name" doc:"the person's name, for display"`
}

// TakesPapers reports whether paper and door ballots can be entered or set aside.
func (p Poll) TakesPapers() bool { return p.State == Open || (p.State == Closed && p.Entering) }

// Result is the result of the count. The verdict has every test's fraction.
type Result struct {
	Totals      rules.Totals  `json:"totals" doc:"the weight of the roll and of each choice"`
	Verdict     rules.Verdict `json:"verdict" doc:"the outcome under the voting rule, with each test's fraction"`
	Roll        int           `json:"roll" doc:"the version of the roll that was counted"`
	Fingerprint string        `json:"fingerprint" doc:"the fingerprint of that version of the roll"`
	Leaves      int64         `json:"leaves" doc:"the number of entries in the ledger that was counted, the closing entry included"`
	Root        string        `json:"root" doc:"the root hash of that ledger, in hex"`
	At          time.Time     `json:"at" doc:"the time of the count, on the case's clock"`
	Late        int64         `json:"late,omitempty" doc:"the number of ballots that were received in time, and entered after the close"`
	SetAside    int64         `json:"set_aside,omitempty" doc:"the number of paper ballots that do not count"`
	// WeighedPaper is taken from Poll.WeighedPaper.
	WeighedPaper int64 `json:"weighed_paper,omitempty" doc:"the number of ballots that had come at the close and were not counted yet, if the vote would have been extended without them"`
	// Uncounted is nil if no ballot was set aside, and in results that earlier releases counted.
	Uncounted *UncountedWeight `json:"uncounted,omitempty" doc:"the voters whose only ballot was set aside"`
	// Calls is taken from Poll.SpotCheck when the result is read. It can change until the result is final.
	Calls CallCounts `json:"calls,omitzero" doc:"the web voters whom the witness has asked whether they voted"`
	// AreasWithheld is set by Poll.PublicResult.
	AreasWithheld bool `json:"areas_withheld,omitempty" doc:"the area of each choice, and left in each test of the agreeing area, are not public and read 0"`

	withheldArea int64 // the sum of the areas that read 0, which is that of all ballots and so is public
}

// Certified is a result that an official owners' voting platform has certified, where a province requires it.
type Certified struct {
	Platform string       `json:"platform" doc:"the name of the official platform that held the vote"`
	Document string       `json:"document" doc:"the number of the platform's certificate"`
	File     string       `json:"file" doc:"the id of the attachment with the certificate"`
	Totals   rules.Totals `json:"totals" doc:"the weight of the roll and of each choice, as certified"`
	By       string       `json:"by" doc:"the user id of the person who entered the result"`
	Second   string       `json:"second,omitempty" doc:"the user id of the second person, who has confirmed the result by entering it again; absent until then, and meanwhile the weights in totals are zero for everybody but the first"`
}

// Choice is the option marked on a ballot.
type Choice string

// The choices.
const (
	Yes     Choice = "yes"     // 同意
	No      Choice = "no"      // 不同意
	Abstain Choice = "abstain" // 弃权
)

// Valid reports whether the choice is Yes, No or Abstain.
func (c Choice) Valid() bool { return c == Yes || c == No || c == Abstain }

// Label returns the choice in Chinese.
func (c Choice) Label() string {
	return map[Choice]string{Yes: "同意", No: "不同意", Abstain: "弃权"}[c]
}

// Channel is the way a ballot came in.
type Channel string

// The channels.
const (
	Web   Channel = "web"   // personal code
	Paper Channel = "paper" // numbered paper ballot, entered twice by two people
	Door  Channel = "door"  // 入户: photo of the signed paper, and a witness
)

// Label returns the channel in Chinese.
func (c Channel) Label() string {
	return map[Channel]string{Web: "网上", Paper: "纸质", Door: "入户"}[c]
}

// Line is one line of a roll (清册): a unit, a household or a resident.
type Line struct {
	Code     string        `json:"code"` // 1-1-101
	Building string        `json:"building"`
	Stair    string        `json:"stair,omitempty"`
	Floor    string        `json:"floor,omitempty"`
	Room     string        `json:"room,omitempty"`
	Use      rules.UnitUse `json:"use,omitempty"`  // the use of a unit
	Area     int64         `json:"area,omitempty"` // 0.01 m²; a household or a resident has none
	// AreaSource: register 登记簿, survey 实测, contract 合同 (最高法建筑物区分所有权解释 art. 8, in this order).
	AreaSource string  `json:"area_source,omitempty"`
	Owners     []Owner `json:"owners"`          // a unit's owners, a household's representative, or the resident
	Buyer      string  `json:"buyer,omitempty"` // buyer_key: the same text is the same buyer
	Developer  bool    `json:"developer,omitempty"`
	Delivered  bool    `json:"delivered,omitempty"`
	Voter      string  `json:"voter,omitempty"`    // the joint owner whom the others chose
	Guardian   string  `json:"guardian,omitempty"` // votes for a minor
	Contact    string  `json:"contact,omitempty"`
}

// Owner is one owner of a unit. Shares are whole numbers: 1/2 is {1, 2}; both 0 means not stated.
type Owner struct {
	Name string `json:"name"`
	ID   string `json:"id"` // masked
	Num  int64  `json:"num,omitempty"`
	Den  int64  `json:"den,omitempty"`
	// Person identifies a person within one vote where Name and ID are not enough. One person may be written in
	// several ways, and two people may look alike because their numbers are masked. It is a keyed digest, which does
	// not reveal the identity number.
	Person string `json:"person,omitempty" hidden:"true"`
}

// RollVersion is one version of a roll. A correction is a new version; none is ever changed.
type RollVersion struct {
	Version int `json:"version" doc:"the version's number, from 1. Each correction makes a new version"`
	// Fingerprint is computed by the function of that name.
	Fingerprint string       `json:"fingerprint" doc:"the hash of the roll's lines, which does not depend on their order"`
	Lines       int          `json:"lines" doc:"the number of lines, each a property unit, a household or a resident"`
	Voters      int          `json:"voters" doc:"the number of voters, each of whom has one ballot and may have several lines"`
	Total       rules.Weight `json:"total" doc:"the weight of all voters"`
	Excluded    int          `json:"excluded" doc:"the number of lines that do not count, such as excluded parking spaces"`
	Why         string       `json:"why" doc:"the reason for this version: 导入, 更正：…"`
	By          string       `json:"by" doc:"the person who imported it, as text for display"`
	At          time.Time    `json:"at" doc:"the time of the import, on the case's clock"`
	// IsSmallChange and Exposure are passed to the store's AddRoll and read back from Poll.
	IsSmallChange bool      `json:"-"`
	Exposure      *Exposure `json:"-"`
}

// WhoVotesAfterSale is part of every refusal to change a frozen roll.
const WhoVotesAfterSale = "本次表决以已确定的清册为准，此后房屋转让、居民迁入迁出的，仍由在册人员表决。"

// Voter is one entry of the frozen roll, entitled to one ballot.
type Voter struct {
	No        string       `json:"no"`        // number of the ballot paper: 0001
	Pseudonym string       `json:"pseudonym"` // stands for the voter in the ledger
	Key       string       `json:"key"`       // code of the voter's first unit
	Units     []string     `json:"units"`
	Building  string       `json:"building"` // the building of the voter's first unit
	Address   string       `json:"address"`  // the address for letters and visits
	Names     []string     `json:"names"`
	Masked    string       `json:"masked"` // 1-1-1** 张*
	Speaker   string       `json:"speaker"`
	Contact   string       `json:"contact,omitempty"`
	Weight    rules.Weight `json:"weight"`
	Developer bool         `json:"developer,omitempty"`
	// The ballot that currently counts.
	Choice  Choice  `json:"choice,omitempty"` // empty: no ballot
	Channel Channel `json:"channel,omitempty"`
	N       int     `json:"n,omitempty"`      // its position among the voter's ballots, from 1
	Signed  bool    `json:"signed,omitempty"` // has signed for a ballot paper, or opened the page with the code
	// Uncounted is read from the voter's paper ballot.
	Uncounted Uncounted `json:"-"`
}

// MaskedVoter is a voter as the public roll shows it.
type MaskedVoter struct {
	No        string // not public
	Pseudonym string
	Masked    string
	Building  string
	Weight    rules.Weight
	Signed    bool // public only where the rule counts it
}

// Cast is a submitted ballot.
type Cast struct {
	Number  string          `json:"number"` // the poll's number
	Voter   string          `json:"voter"`  // the voter's number
	Choice  Choice          `json:"choice"`
	Channel Channel         `json:"channel"`
	Request string          `json:"request"` // idempotency key: a repeated request returns the same receipt
	By      procedure.Actor `json:"by"`      // who entered it; for the web: procedure.Actor{}
	// who entered the paper the second time, or the witness at the door
	Second procedure.Actor `json:"second"`
	// who votes for the voter: the agent's voter number, or name if not a voter
	Proxy string   `json:"proxy,omitempty"`
	Files []string `json:"files,omitempty"` // photo of the paper ballot, mandate
	// version of the notice about personal data that the voter was shown
	Notice int    `json:"notice,omitempty"`
	Signed string `json:"signed,omitempty"` // the signed list (签字清单) that lets paper replace a web ballot
	// Receipt is the tracker of the web ballot that this one changes: see Terms.NeedsReceipt.
	Receipt string `json:"receipt,omitempty"`
	// Again is the reason for entering a paper or door ballot that is already counted.
	Again string `json:"again,omitempty"`
	// Received is when a paper ballot was handed in. Zero means now, or the last moment before the
	// close if that has passed.
	Received time.Time `json:"received,omitzero"`
	// DoorOnly means that By is a canvasser, who may only enter the door ballots that they took or witnessed.
	DoorOnly bool `json:"door_only,omitempty"`
	// PaperOnly means that By is one of Poll.Enterers, who may enter neither a door ballot nor one that was set aside.
	PaperOnly bool `json:"paper_only,omitempty"`
}

// AttachmentIDs returns the ids in files, followed by signed, the id of the signed list (签字清单),
// unless that is empty.
func AttachmentIDs(files []string, signed string) []string {
	if signed == "" {
		return files
	}
	return append(slices.Clip(files), signed)
}

// AgentKey normalizes the number or name of a proxy (Cast.Proxy) for comparison. It is empty if there is none.
func AgentKey(agent string) string { return identity.FoldName(agent) }

// Receipt is what the voter keeps.
type Receipt struct {
	Number   string    `json:"number" doc:"the number of the vote's case"`
	Tracker  string    `json:"tracker" doc:"the code by which the voter finds the ballot in the ledger: 16 characters of the leaf's hash"`
	Index    int64     `json:"index" doc:"the ballot's position in the ledger, from 0"`
	Leaf     string    `json:"leaf" doc:"the text of the ballot's entry in the ledger"`
	N        int       `json:"n" doc:"the ballot's position among those of the same voter, from 1"`
	Choice   Choice    `json:"choice" doc:"the choice that was recorded: yes, no or abstain"`
	Channel  Channel   `json:"channel" doc:"the way in which the ballot came: web, paper or door"`
	At       time.Time `json:"at" doc:"the time at which the ballot was recorded"`
	Replaces bool      `json:"replaces" doc:"whether an earlier ballot of the same voter no longer counts"`
	// OnSignedList is set if a signed list (签字清单) backs the ballot.
	OnSignedList bool `json:"-"`
}

// MayReviseOnWeb reports whether a web ballot replaces the voter's ballot that came through a channel. In a
// revisable vote it replaces a web or door ballot, because the voter's own word outranks the collectors', unless a
// signed list backs that. With NeedsReceipt it replaces no door ballot, whose receipt the collectors have.
func (t Terms) MayReviseOnWeb(counts Channel, onSignedList bool) bool {
	overrulesDoor := counts == Door && !onSignedList && !t.NeedsReceipt()
	return t.Revisable && (counts == Web || overrulesDoor)
}

// LeafRow is one row of the ledger.
type LeafRow struct {
	Index int64  `json:"index"`
	Text  string `json:"text"`
}

// Checkpoint is a signed statement of the ledger's size and root (sumdb/note).
type Checkpoint struct {
	Size int64     `json:"size" doc:"the number of the ledger's entries that the checkpoint covers"`
	Root string    `json:"root" doc:"the root hash of the Merkle tree over those entries, in hex"`
	Note string    `json:"note" doc:"the signed text, in the note format of Go's checksum database (sumdb/note)"`
	At   time.Time `json:"at" doc:"the time of signing, on the case's clock"`
}

// Objection is an objection (异议) to the roll or the provisional result, with its answer.
type Objection struct {
	ID       string     `json:"id"`
	About    string     `json:"about"` // roll or result
	Who      string     `json:"who"`   // the objector's name, unverified
	Line     string     `json:"line,omitempty"`
	Text     string     `json:"text"`
	At       time.Time  `json:"at"`
	Answer   string     `json:"answer,omitempty"`
	Upheld   bool       `json:"upheld,omitempty"`
	Answered *time.Time `json:"answered,omitempty"`
	By       string     `json:"by,omitempty"` // who answered
	Code     string     `json:"code,omitempty" doc:"the code with which the objector reads the answer on the public page"`
}

// Cell is the turnout of one building, or of several small ones merged.
type Cell struct {
	Building string       `json:"building" doc:"the building's name, or the names of the merged ones: 3、4、7 号楼"`
	All      rules.Weight `json:"all" doc:"the weight of all its voters"`
	Voters   int64        `json:"voters" doc:"the number of its entries on the roll"`
	Cast     rules.Weight `json:"cast" doc:"the weight of its voters who have voted"`
	Ballots  int64        `json:"ballots" doc:"the number of its ballots that count"`
	Quiet    bool         `json:"quiet,omitempty" doc:"whether the choices are omitted, because the ballots are too few or the caller may not read choices"`
	Yes      rules.Weight `json:"yes" doc:"the weight of the votes in favour; zero while results are hidden, and with quiet"`
	No       rules.Weight `json:"no" doc:"the weight of the votes against; zero while results are hidden, and with quiet"`
	Abstain  rules.Weight `json:"abstain" doc:"the weight of the abstentions; zero while results are hidden, and with quiet"`
}

// SmallCell is how many voters a building needs to be shown alone, and how many ballots for their choices to be shown:
// fewer would tell how a person voted.
const SmallCell = 10
