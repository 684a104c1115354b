package ballot

import (
	"slices"
	"time"

	"gongzhi/procedure"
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
	Counted   PollState = "counted" // the preliminary result (初步统计结果) is known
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

	Number    string            `json:"number"`         // the case's number; a case has one poll
	District  string            `json:"district"`       // the district's unit code
	Unit      string            `json:"unit"`           // the unit that organises it
	Host      string            `json:"host,omitempty"` // the organiser's name as it signs notices and documents
	LegalKind LegalKind         `json:"animal"`
	Title     string            `json:"title"`            // 听雨花园外墙与屋面改造
	Question  string            `json:"question"`         // what is voted on, as on the ballot
	Effect    string            `json:"effect,omitempty"` // what is done when it passes
	Cost      string            `json:"cost,omitempty"`   // what it costs and who pays; if empty, Effect may say so
	Estate    string            `json:"estate"`           // 听雨花园
	Rule      rules.ConsentRule `json:"rule"`
	Options   rules.RollOptions `json:"options"` // the unit of counting and who is the same buyer
	// Platform is the official platform on which the vote must be held; its certified result is then imported. Empty:
	// the vote is held here, and no result from outside can take the place of the ballots.
	Platform string `json:"platform,omitempty"`
	// Revisable lets a voter replace a web ballot until the close. The last one counts.
	Revisable bool `json:"revisable"`
	// Hidden withholds running results from everybody until the close. It cannot be relaxed later.
	Hidden bool `json:"hidden"`
	// Sealed means that the published data links no ballot to a voter (see Lists); its totals still may (see Exposure).
	// It is false for votes that began before sealing existed.
	Sealed bool `json:"sealed,omitempty"`
	// WithholdAreas means that the floor area behind each choice is not published. The public learns only whether the
	// thresholds are met. It can be switched on until the notice is published, and never off.
	WithholdAreas bool `json:"withhold_areas,omitempty"`
	// Proxies is how many other voters one person may represent; 0: voting by proxy is not allowed.
	Proxies int64 `json:"proxies"`
	// Extension is the number of days by which voting is extended, once, if turnout is too low. 0 means no extension.
	Extension int `json:"extension,omitempty"`
	// CoolOff is the number of days after a failed vote in which the same scheme may not be voted on again.
	CoolOff int `json:"cool_off,omitempty"`
	// Meeting means that the question concerns all residents, whose meeting decides after the vote has passed.
	Meeting bool `json:"meeting,omitempty"`
	// OutdatedRoll is the last version of the roll that was imported before Options were corrected. It
	// cannot be frozen.
	OutdatedRoll int `json:"outdated_roll,omitempty" doc:"this version of the roll was counted by other options, and must be imported again"`
	// SmallChange is the last version of the roll that was imported as a small change: see IsSmallChange.
	SmallChange int `json:"small_change,omitempty" doc:"this version of the roll differs little from the displayed one, and needs no display of its own"`
}

// Poll is one vote.
type Poll struct {
	Terms
	State    PollState    `json:"state"`
	Roll     int          `json:"roll"`     // version that is published or frozen; 0: none yet
	Frozen   bool         `json:"frozen"`   // the roll cannot change any more
	Opens    *time.Time   `json:"opens"`    // case time
	Closes   *time.Time   `json:"closes"`   // case time; no ballot counts from this moment on
	Extended int          `json:"extended"` // times the window was extended
	All      rules.Weight `json:"all"`      // total weight of the frozen roll
	Voters   int64        `json:"voters"`   // entries of the frozen roll, each one ballot
	Leaves   int64        `json:"leaves"`   // size of the ledger
	// Held means that no ballot is accepted, because signed entries are missing from the ledger. Gaps counts how
	// often that was detected.
	Held     bool       `json:"held,omitempty"`
	Gaps     int        `json:"-"`
	Result   *Result    `json:"result,omitempty"`
	Imported *Certified `json:"imported,omitempty"` // the result comes from an official platform
	// Entering means that the vote has closed but its ledger has not: paper ballots received in time are still being
	// entered, and all totals and choices are hidden. From EntryUntil on, only those that were begun can be completed.
	Entering   bool       `json:"entering,omitempty"`
	EntryUntil *time.Time `json:"entry_until,omitempty"`
	// Days are the voting days that the organiser has chosen for the notice; zero: those of the rule pack.
	Days procedure.VotingDays `json:"-"`
	// Canvassers may take and witness ballots at the door, whatever their posts.
	Canvassers []Canvasser `json:"-"`
	// Enterers may enter paper ballots, whatever their posts.
	Enterers []Canvasser `json:"-"`
	// Anonymous means that the retention period is over and the roll's personal data is erased.
	Anonymous bool `json:"anonymous,omitempty"`
	// Exposure is computed from the newest roll. It is nil if there is no roll, or if an earlier
	// release stored the roll.
	Exposure *Exposure `json:"-"`
	// ByReceipt tells clients of Terms.NeedsReceipt.
	ByReceipt bool `json:"needs_receipt,omitempty" doc:"reading or changing a web ballot needs its receipt, and paper replaces it without a signed list"`
	// SpotCheck is set when the ledger of a poll with NeedsReceipt closes.
	SpotCheck *SpotCheck `json:"-"`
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
	User string `json:"user"`
	Name string `json:"name"`
}

// TakesSheets reports whether paper and door ballots can be entered or set aside.
func (p Poll) TakesSheets() bool { return p.State == Open || (p.State == Closed && p.Entering) }

// Result is the result of the count. The verdict has every test's fraction.
type Result struct {
	Totals      rules.Totals  `json:"totals"`
	Verdict     rules.Verdict `json:"verdict"`
	Roll        int           `json:"roll"`        // version of the roll
	Fingerprint string        `json:"fingerprint"` // the roll's fingerprint
	Leaves      int64         `json:"leaves"`      // size of the ledger it was counted from, with the closing leaf
	Root        string        `json:"root"`        // hex
	At          time.Time     `json:"at"`          // case time
	// Late counts the ballots that were received in time and entered after the close; SetAside, the paper ballots
	// that do not count.
	Late     int64 `json:"late,omitempty"`
	SetAside int64 `json:"set_aside,omitempty"`
	// Calls is taken from Poll.SpotCheck when the result is read. It can change until the result is final.
	Calls CallCounts `json:"calls,omitzero" doc:"the web voters whom the witness has asked whether they voted"`
	// AreasWithheld is set by Poll.PublicResult.
	AreasWithheld bool `json:"areas_withheld,omitempty" doc:"the area of each choice, and left in each test of the agreeing area, are not public and read 0"`
}

// Certified is a result that an official owners' voting platform has certified, where a province requires it.
type Certified struct {
	Platform string       `json:"platform"`
	Document string       `json:"document"` // number of the certificate
	File     string       `json:"file"`     // attachment
	Totals   rules.Totals `json:"totals"`
	By       string       `json:"by"` // who entered it
	Second   string       `json:"second,omitempty"`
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
	Paper Channel = "paper" // numbered sheet, entered twice by two people
	Door  Channel = "door"  // 入户: photo of the signed sheet, and a witness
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
	Use      rules.UnitUse `json:"use,omitempty"`  // of a unit
	Area     int64         `json:"area,omitempty"` // 0.01 m²; a household or a resident has none
	// AreaSource: register 登记簿, survey 实测, contract 合同 (最高法建筑物区分所有权解释 art. 8, in this order).
	AreaSource string  `json:"area_source,omitempty"`
	Owners     []Owner `json:"owners"`          // for a household, its representative; for a resident, the resident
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
	Version     int          `json:"version"`
	Fingerprint string       `json:"fingerprint"` // see Fingerprint
	Lines       int          `json:"lines"`
	Voters      int          `json:"voters"`
	Total       rules.Weight `json:"total"`
	Excluded    int          `json:"excluded"`
	Why         string       `json:"why"` // 导入, 更正：…
	By          string       `json:"by"`  // name
	At          time.Time    `json:"at"`  // case time
	// IsSmallChange and Exposure are passed to the store's AddRoll and read back from Poll.
	IsSmallChange bool      `json:"-"`
	Exposure      *Exposure `json:"-"`
}

// WhoVotesAfterSale is part of every refusal to change a frozen roll.
const WhoVotesAfterSale = "本次表决以已确定的清册为准，此后房屋转让、居民迁入迁出的，仍由在册人员表决。"

// Voter is one entry of the frozen roll, entitled to one ballot.
type Voter struct {
	No        string       `json:"no"`        // number of the ballot sheet: 0001
	Pseudonym string       `json:"pseudonym"` // stands for the voter in the ledger
	Key       string       `json:"key"`       // code of the voter's first unit
	Units     []string     `json:"units"`
	Building  string       `json:"building"` // the building of the voter's first unit
	Address   string       `json:"address"`  // for letters and visits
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
	Signed  bool    `json:"signed,omitempty"` // has signed for a ballot sheet, or opened the page with the code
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
	Files []string `json:"files,omitempty"` // photo of the sheet, mandate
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
	Number   string    `json:"number"`
	Tracker  string    `json:"tracker"` // 16 characters of the leaf's hash
	Index    int64     `json:"index"`   // place in the ledger
	Leaf     string    `json:"leaf"`    // its text
	N        int       `json:"n"`
	Choice   Choice    `json:"choice"`
	Channel  Channel   `json:"channel"`
	At       time.Time `json:"at"`
	Replaces bool      `json:"replaces"` // an earlier ballot of the same voter no longer counts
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
	Size int64     `json:"size"`
	Root string    `json:"root"` // hex
	Note string    `json:"note"` // signed text
	At   time.Time `json:"at"`   // case time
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
	Code     string     `json:"code,omitempty" doc:"with it the objector reads the answer on the public page"`
}

// Cell is the turnout of one building, or of several small ones merged.
type Cell struct {
	Building string       `json:"building"` // «3、4、7 号楼» when merged
	All      rules.Weight `json:"all"`
	Voters   int64        `json:"voters"`
	Cast     rules.Weight `json:"cast"`
	Ballots  int64        `json:"ballots"`
	// choices are omitted: the ballots are too few, or the caller may not read choices
	Quiet   bool         `json:"quiet,omitempty"`
	Yes     rules.Weight `json:"yes"` // zero while results are hidden, and where Quiet
	No      rules.Weight `json:"no"`
	Abstain rules.Weight `json:"abstain"`
}

// SmallCell is how many voters a building needs to be shown alone, and how many ballots for their choices to be shown:
// fewer would tell how a person voted.
const SmallCell = 10
