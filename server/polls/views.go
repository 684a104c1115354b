package polls

import (
	"time"

	"gongzhi/internal/personal"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/roll"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// Board is what the organiser of a vote sees at any moment. What is hidden until the close is left out.
type Board struct {
	OutcomeView
	Poll       ballot.Poll        `json:"poll" doc:"the vote's settings, state and result"`
	Notice     string             `json:"notice" doc:"the voting rule in words, for the notice"`
	Channels   []ChannelCount     `json:"channels" doc:"the number of ballots that count, for each of web, paper and door"`
	Cells      []ballot.Cell      `json:"cells" doc:"the turnout by building; small buildings are merged"`
	Totals     *rules.Totals      `json:"totals,omitempty" doc:"the weight of each choice so far; absent whenever forecast is"`
	Forecast   *rules.Forecast    `json:"forecast,omitempty" doc:"the prospect under the voting rule, and what the vote still needs; absent while results are hidden, and if secrecy.restricted is set"`
	Prospects  Prospects          `json:"prospects" doc:"the vote's chance of passing, with a sentence for display"`
	Turnout    Turnout            `json:"turnout" doc:"the participation so far, which is shown even while results are hidden"`
	Measures   []MeasureView      `json:"measures" doc:"heads, and area where the rule asks for it, with their tests"`
	Left       *wording.TimeLeft  `json:"left,omitempty" doc:"the time that is left for voting, while the vote is open"`
	Checkpoint *ballot.Checkpoint `json:"checkpoint,omitempty" doc:"the newest signed checkpoint of the ledger of ballots; absent if there is none"`
	Witnesses  []ballot.Sent      `json:"witnesses" doc:"the outside parties that also keep the checkpoints, and what they have"`
	Letters    []ballot.LetterRun `json:"letters" doc:"runs of letters with personal codes, newest first, at most 20; empty for whoever may not know who is on the roll"`
	Reissues   []ballot.Reissue   `json:"reissues,omitempty" doc:"codes that were issued again, oldest first; left out like letters"`
	Readings   []roll.Reading     `json:"readings" doc:"the occasions on which somebody has seen who is on the roll, newest first, at most 50; empty for whoever may not know it"`
	Now        time.Time          `json:"now" doc:"the present time on the server's clock, which a demo can move forward"`
	May        PollRights         `json:"may" doc:"the actions that the caller may take now"`
	Secrecy    Secrecy            `json:"secrecy" doc:"the risk that the result reveals choices, and what the caller may see and decide about it"`
	Path       []PathStep         `json:"path" doc:"the way of the vote with its days"`
	Gaps       []GapView          `json:"gaps,omitempty" doc:"the entries that the ledger lacks since an older copy of the data was opened; no ballot is taken while a gap is not decided"`
	Next       *NextStep          `json:"next,omitempty" doc:"the next thing that the caller has to do; absent while it is somebody else's turn"`
	Paper      *Paper             `json:"paper,omitempty" doc:"the notice that the next answer publishes"`
	Sheets     ballot.PaperCounts `json:"sheets" doc:"the numbers of paper and door ballots that are waiting, late or set aside"`
	Canvassers []ballot.Canvasser `json:"canvassers,omitempty" doc:"the people who may take ballots at the door beside the posts that enter them"`
	Enterers   []ballot.Canvasser `json:"enterers,omitempty" doc:"the people who may enter paper ballots beside the posts that do so"`

	CanvassersRevision int64 `json:"canvassers_revision,omitempty" doc:"the revision to be sent with a change of the canvassers"`
	EnterersRevision   int64 `json:"enterers_revision,omitempty" doc:"the revision to be sent with a change of the enterers"`

	Days       *DaysView `json:"days,omitempty" doc:"the voting days of a notice that is published today; only while the caller may choose the voting days"`
	Art278Note string    `json:"art278_note,omitempty" doc:"the meaning of the result under article 278 of the Civil Code"`
	Conclusion string    `json:"conclusion,omitempty" doc:"the verdict of the count in Chinese, with a remark unless it is final: 通过（待监票）"`
	Marks      string    `json:"marks,omitempty" doc:"a Chinese text on the ballots that were entered late or set aside, and on the witness's calls"`

	Received *ReceivedView `json:"received,omitempty" doc:"the request for the paper ballots that have come; only for the organiser and the clerks, on the last day of a vote whose counted ballots are too few"`
}

// ChannelCount is the number of counting ballots that came through one channel.
type ChannelCount struct {
	Channel ballot.Channel `json:"channel" enum:"web,paper,door" doc:"the way in which the ballots came. web: with a personal code; paper: on a numbered sheet; door: collected at the door (入户)"`
	Label   string         `json:"label" doc:"the channel's name in Chinese"`
	Ballots int64          `json:"ballots" doc:"the number of ballots that came this way and count"`
}

// Turnout is the participation in a vote. The percentages are rounded down.
type Turnout struct {
	Voters       int64        `json:"voters" doc:"the number of entries on the frozen roll, each of which has one ballot"`
	Ballots      int64        `json:"ballots" doc:"the number of ballots that count, abstentions included"`
	Cast         rules.Weight `json:"cast" doc:"the weight of the voters who have voted, abstentions included"`
	All          rules.Weight `json:"all" doc:"the weight of the whole frozen roll"`
	HeadsPercent string       `json:"heads_percent" doc:"the share of heads that has voted, rounded down: 76.27%; a dash while there is no frozen roll"`
	AreaPercent  string       `json:"area_percent,omitempty" doc:"the share of floor area that has voted, rounded down: 76.27%; absent unless the vote counts owners"`
}

// PollRights is what the session may do to a vote now.
type PollRights struct {
	People     bool `json:"people" doc:"whether the caller may read the roll, the voters and the sheets"`
	Import     bool `json:"import" doc:"whether the caller may import a roll: the organiser or a clerk, until the roll is frozen"`
	Letters    bool `json:"letters" doc:"whether the caller may print the letters with the personal codes"`
	Enter      bool `json:"enter" doc:"whether the caller may enter paper ballots, ballots from the door, and who has signed"`
	Objections bool `json:"objections" doc:"whether the caller may note objections, and answer those to the roll"`
	Object     bool `json:"object,omitempty" doc:"whether the caller may note an objection to the result, as the witnesses may too"`
	Answer     bool `json:"answer,omitempty" doc:"whether the caller may answer objections to the result, which a named clerk may not"`
	Table      bool `json:"table,omitempty" doc:"whether the caller may export the table of households and their choices now"`
	Certify    bool `json:"certify" doc:"whether the caller may enter the result that an official platform has certified"`
	Remind     bool `json:"remind" doc:"whether the caller may have the voters without a ballot reminded: the organiser or a clerk, while voting is open"`
	Door       bool `json:"door,omitempty" doc:"whether the caller may take and witness ballots at the door"`
	Canvassers bool `json:"canvassers,omitempty" doc:"whether the caller may name the people who take ballots at the door, and those who enter paper ballots"`
	Paper      bool `json:"paper,omitempty" doc:"whether the caller may enter paper ballots as one whom the organiser has named"`
	Resume     bool `json:"resume,omitempty" doc:"whether the caller may decide that a vote goes on without what its ledger lacks"`
	Choices    bool `json:"choices,omitempty" doc:"whether the caller may read each voter's choice once it is no longer secret, which a named clerk may not"`

	Barred string `json:"barred,omitempty" doc:"the reason why the caller, although named as the case's clerk, may not work on this vote"`
}

// RollView is the versions of a roll and the objections to it.
type RollView struct {
	Versions   []ballot.RollVersion `json:"versions" doc:"the versions of the roll, newest first"`
	Objections []ballot.Objection   `json:"objections"`
}

// RollReport is the result of a dry run of a roll import.
type RollReport struct {
	spreadsheet.Summary
	Rows        int          `json:"rows"`
	Good        int          `json:"good"`
	Kept        int          `json:"kept" doc:"lines of the current version, to which the file is added; 0: it replaces them"`
	Voters      int          `json:"voters"`
	Total       rules.Weight `json:"total"`
	Excluded    []string     `json:"excluded" doc:"codes that do not count, at most 500"`
	Fingerprint string       `json:"fingerprint"`
	Reveals     bool         `json:"reveals,omitempty" doc:"whether exact area totals can reveal choices on this roll"`
	Risk        string       `json:"risk,omitempty" doc:"the same in words"`

	RestartsDisplay bool   `json:"restarts_display,omitempty" doc:"the import would start the roll's display again"`
	RestartReason   string `json:"restart_reason,omitempty" doc:"the lines that differ from the displayed roll, and the reason for a new display, in Chinese"`
}

// VoterView is one household of the door-to-door list. Its choice is omitted while results are hidden.
type VoterView struct {
	No        string         `json:"no"`
	Units     []string       `json:"units"`
	Building  string         `json:"building"`
	Address   string         `json:"address"`
	Names     []string       `json:"names"`
	Speaker   string         `json:"speaker,omitempty" doc:"the person who votes for joint owners or a minor"`
	Contact   string         `json:"contact,omitempty"`
	Weight    rules.Weight   `json:"weight"`
	Developer bool           `json:"developer,omitempty"`
	Signed    bool           `json:"signed"`
	Voted     bool           `json:"voted"`
	Channel   ballot.Channel `json:"channel,omitempty"`
	Choice    ballot.Choice  `json:"choice,omitempty"`

	Uncounted ballot.Uncounted `json:"uncounted,omitempty" enum:"waiting,aside" doc:"the state of a ballot that the voter has handed in, if none counts. waiting: two entries do not agree yet; aside: it is set aside"`
}

// PollHead is the header of every printout of a vote.
type PollHead struct {
	Number     string          `json:"number" doc:"the number of the vote's case"`
	Title      string          `json:"title" doc:"the name of the scheme that is voted on: 听雨花园外墙与屋面改造"`
	Question   string          `json:"question" doc:"the question, as the ballot words it"`
	Effect     string          `json:"effect,omitempty" doc:"the work that is done if the vote passes, with its cost and who pays"`
	Work       string          `json:"work,omitempty" doc:"the text of effect without that of cost"`
	Cost       string          `json:"cost,omitempty" doc:"the cost and who pays it, if that was given apart"`
	Estate     string          `json:"estate" doc:"the name of the housing estate: 听雨花园"`
	Organiser  string          `json:"organiser" doc:"the name with which the organiser signs notices and documents"`
	Notice     string          `json:"notice" doc:"the voting rule in Chinese, as the notice states it"`
	Spoiled    string          `json:"spoiled,omitempty" doc:"the rule for a paper ballot whose choice cannot be read, in Chinese"`
	Opens      *time.Time      `json:"opens" doc:"the time at which voting begins; null until it is fixed"`
	Closes     *time.Time      `json:"closes" doc:"the time from which no ballot counts; null until it is fixed"`
	Postponed  string          `json:"postponed,omitempty" doc:"the Chinese explanation for voters that voting cannot begin because the roll is not frozen or a correction of the notice awaits its confirmation"`
	Revisable  bool            `json:"revisable" doc:"whether a voter may replace a web ballot until the close"`
	ByProxy    bool            `json:"by_proxy" doc:"whether somebody else may vote with a written mandate"`
	Counting   string          `json:"counting" doc:"业主, 户 or 居民"`
	PublicLink string          `json:"public_link" doc:"the public page of the vote"`
	ReadBy     string          `json:"read_by,omitempty" doc:"a text on who can read how somebody voted, before the close and after it"`
	Caution    string          `json:"caution,omitempty" doc:"the text of read_by in one sentence"`
	Personal   personal.Notice `json:"personal" doc:"the privacy notice, which says what becomes of the data of voters"`
	Follows
}

// Letters is a page of letters.
type Letters struct {
	Poll  PollHead     `json:"poll" doc:"the facts about the vote that every letter prints"`
	Items []CodeLetter `json:"items" doc:"the letters of this page, one for each voter"`
	Next  string       `json:"next,omitempty" doc:"the cursor to send as after for the next page; absent on the last page"`
}

// CodeLetter is the letter with one voter's personal code.
type CodeLetter struct {
	No      string   `json:"no" doc:"the voter's number, which is also that of the ballot sheet: 0001"`
	Address string   `json:"address" doc:"the address to which the letter is delivered"`
	Names   []string `json:"names" doc:"the names of the people who share this one ballot, such as joint owners"`
	Units   []string `json:"units" doc:"the codes of the voter's lines on the roll: 1-1-101"`
	Code    string   `json:"code" doc:"the personal voting code, in four groups of four characters"`
	Link    string   `json:"link" doc:"the URL of the voting page, with the personal code as its fragment"`
}

// PrintSheets is a page of numbered ballot sheets.
type PrintSheets struct {
	Poll  PollHead     `json:"poll"`
	Items []PrintSheet `json:"items"`
	Next  string       `json:"next,omitempty"`
}

// PrintSheet is one ballot sheet to print.
type PrintSheet struct {
	No      string       `json:"no"`
	Address string       `json:"address"`
	Names   []string     `json:"names"`
	Speaker string       `json:"speaker,omitempty"`
	Units   []string     `json:"units"`
	Weight  rules.Weight `json:"weight"`
}

// SheetResult is the result of entering a paper ballot. Receipt is set if the ballot was accepted.
type SheetResult struct {
	Sheet   ballot.PaperBallot `json:"sheet"`
	Receipt *ReceiptView       `json:"receipt,omitempty"`
}

// ReceiptView is a receipt with the public link that verifies it.
type ReceiptView struct {
	ballot.Receipt
	Link string `json:"link" doc:"the public page that checks the receipt"`
}

// DoorResult is the receipt of a ballot from the door, empty until the witness has confirmed it.
type DoorResult struct {
	ReceiptView
	Sheet ballot.PaperBallot `json:"sheet"`
}

// BallotView is one version of a voter's ballot. What shows the choice is left out while results are hidden.
type BallotView struct {
	N       int            `json:"n"`
	Channel ballot.Channel `json:"channel"`
	At      time.Time      `json:"at"`
	Counts  bool           `json:"counts" doc:"the last one does"`
	Choice  ballot.Choice  `json:"choice,omitempty"`
	Tracker string         `json:"tracker,omitempty"`
	Leaf    string         `json:"leaf,omitempty"`
	// By, Second and Proxy name who handled a ballot on paper or at the door. A photo in Files shows the
	// choice.
	By     string              `json:"by,omitempty"`
	Second string              `json:"second,omitempty" doc:"the person who read the paper again, or the witness at the door"`
	Proxy  string              `json:"proxy,omitempty" doc:"the proxy who voted for the voter: a voter's number, or a name"`
	Notice int                 `json:"notice,omitempty" doc:"version of the notice about personal data that the voter was shown"`
	Files  []record.Attachment `json:"files"`
}

// Reminder counts the voters who have not voted, and links to their letters.
type Reminder struct {
	Silent  int64        `json:"silent" doc:"voters without a ballot"`
	Weight  rules.Weight `json:"weight"`
	Letters string       `json:"letters" doc:"page that prints the letters"`
	Told    []string     `json:"told" doc:"posts that were told, today at most once of each building"`
}

// OpenedVote is the voter's page, opened with a personal code.
type OpenedVote struct {
	Poll     OpenedPoll    `json:"poll"`
	Voter    OpenedVoter   `json:"voter"`
	Ballots  []ReceiptView `json:"ballots" doc:"every version of the voter's ballot, newest first: the first counts; at most 50. With needs_receipt, only the ballot of the given receipt and the web ballots before it"`
	Voted    bool          `json:"voted" doc:"the voter has a ballot, whether or not ballots shows it"`
	Locked   bool          `json:"locked,omitempty" doc:"a web ballot counts, and its receipt was not given"`
	Replaced bool          `json:"replaced,omitempty" doc:"whether a paper or door ballot has replaced a web ballot; only with needs_receipt"`
	MayVote  bool          `json:"may_vote" doc:"whether the voter may vote on the web now, or change an earlier ballot there"`
	Verifier string        `json:"verifier"`
	Now      time.Time     `json:"now"`

	Uncounted ballot.Uncounted `json:"uncounted,omitempty" enum:"waiting,aside" doc:"the state of a ballot that the voter has handed in, if none counts. waiting: two entries do not agree yet; aside: it is set aside"`
}

// OpenedPoll is the vote as its voter sees it.
type OpenedPoll struct {
	PollHead
	NoticeFacts
	OutcomeView
	State        ballot.PollState `json:"state"`
	NeedsReceipt bool             `json:"needs_receipt,omitempty" doc:"whether reading or changing a web ballot needs its receipt"`
	Result       string           `json:"result,omitempty" doc:"the label of the outcome, once voting is over"`
}

// OpenedVoter is the voter with a masked name, so that a code does not reveal its owner.
type OpenedVoter struct {
	No     string       `json:"no"`
	Masked string       `json:"masked"`
	Units  []string     `json:"units"`
	Weight rules.Weight `json:"weight"`
}

// PublicPoll is what everybody may know of a vote.
type PublicPoll struct {
	PollHead
	NoticeFacts
	OutcomeView
	LegalKind   ballot.LegalKind    `json:"animal"`
	State       ballot.PollState    `json:"state"`
	Extended    int                 `json:"extended"`
	Hidden      bool                `json:"hidden"`
	Proxies     int64               `json:"proxies"`
	Rule        rules.ConsentRule   `json:"rule"`
	Roll        *ballot.RollVersion `json:"roll,omitempty"`
	Frozen      bool                `json:"frozen"`
	Result      *ballot.Result      `json:"result,omitempty" doc:"the count, once the witness has answered"`
	ResultTitle string              `json:"result_title,omitempty" doc:"初步统计结果, or 结果"`
	Headline    string              `json:"headline,omitempty" doc:"the result as people pass it on: 通过：同意 45/59 人"`
	Bars        []ResultBar         `json:"bars,omitempty" doc:"the result drawn: heads, and area where the rule asks for it"`
	Certified   *PublicCertified    `json:"certified,omitempty"`
	Checkpoints []ballot.Checkpoint `json:"checkpoints" doc:"the ledger's signed checkpoints, newest first, at most 20"`
	Gaps        []GapView           `json:"gaps,omitempty" doc:"the entries that the ledger lacks since an older copy of the data was opened"`
	Verifier    string              `json:"verifier"`
	Export      string              `json:"export,omitempty" doc:"address of the export, once there is a result"`
	Now         time.Time           `json:"now"`

	counting rules.Counting
	platform string
	Listed   bool `json:"-"` // the list of ballots is published
}

// PublicCertified is a certified result without the names of officials.
type PublicCertified struct {
	Platform string       `json:"platform"`
	Document string       `json:"document"`
	Totals   rules.Totals `json:"totals"`
}
