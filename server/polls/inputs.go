package polls

import (
	"time"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/roll"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// PollPath names the poll of a case by the case's number.
type PollPath struct {
	Number string `path:"number" maxLength:"40"`
}

type rollLinesInput struct {
	PollPath
	rest.Paging
	Version int `query:"version" minimum:"0" doc:"the version of the roll; 0: the newest"`
}

type templateInput struct {
	Counting rules.Counting `query:"counting" required:"true" enum:"owner,household,resident18"`
	Format   string         `query:"format" enum:"xlsx,csv" default:"xlsx"`
}

type rollCheckInput struct {
	PollPath
	RawBody huma.MultipartFormFiles[struct {
		File    huma.FormFile `form:"file" required:"true" doc:"the table of voters, as a spreadsheet or a CSV file"`
		Answers string        `form:"answers" required:"false" maxLength:"200000" doc:"the answers to the questions that a check of this file has returned, as a JSON object: {\"<questions[].id>\": \"<choices[].value>\"}"`
		Add     bool          `form:"add" required:"false" doc:"whether to add the file to the current version; the file of rejected rows that a check offers for correction is always added"`
	}]
}

type rollImportInput struct {
	PollPath
	RawBody huma.MultipartFormFiles[struct {
		File    huma.FormFile `form:"file" required:"true" doc:"the table of voters, as a spreadsheet or a CSV file"`
		Accept  bool          `form:"accept" required:"false" doc:"whether the report was read, and the lines are to be stored"`
		SkipBad bool          `form:"skip_bad" required:"false" doc:"whether to leave out the lines that cannot be used"`
		Why     string        `form:"why" required:"false" maxLength:"200" doc:"a note on what is corrected; needed from the second version on"`
		Answers string        `form:"answers" required:"false" maxLength:"200000" doc:"the answers to the questions that a check of this file has returned, as a JSON object: {\"<questions[].id>\": \"<choices[].value>\"}"`
		Add     bool          `form:"add" required:"false" doc:"whether to add the file to the current version; the file of rejected rows that a check offers for correction is always added"`
	}]
}

// ObjectionInput is an objection to the roll or the result.
type ObjectionInput struct {
	About string `json:"about" enum:"roll,result"`
	Who   string `json:"who" minLength:"1" blank:"no" maxLength:"50" doc:"the objector's name, as stated"`
	Line  string `json:"line,omitempty" maxLength:"64" doc:"code of the line of the roll"`
	Text  string `json:"text" minLength:"1" blank:"no" maxLength:"2000" text:"lines"`
}

type objectionsInput struct {
	PollPath
	About string `query:"about" enum:"roll,result" doc:"the subject of the objections to list; both when left out"`
}

type answerObjectionInput struct {
	PollPath
	ID   string `path:"id" maxLength:"80"`
	Body roll.ObjectionAnswer
}

type votersInput struct {
	PollPath
	rest.Paging
	Building      string `query:"building" maxLength:"50"`
	Silent        bool   `query:"silent" doc:"whether to list only the voters without a ballot"`
	Text          string `query:"text" maxLength:"50" doc:"part of the address, a name or a unit"`
	IsForPrinting bool   `query:"print" doc:"the list is printed, which is put on record each time"`
}

// LettersInput selects the voters for whom letters with personal codes are printed.
type LettersInput struct {
	Building string `json:"building,omitempty" maxLength:"50" doc:"the building whose voters get letters; empty: all buildings"`
	Silent   bool   `json:"silent,omitempty" doc:"whether to print letters only for the voters without a ballot"`
	After    string `json:"after,omitempty" maxLength:"200" doc:"the cursor from next of the previous page; empty: the first page"`
	Limit    int    `json:"limit,omitempty" minimum:"1" maximum:"200" default:"50" doc:"the most letters on one page"`
}

type printSheetsInput struct {
	PollPath
	rest.Paging
	Building string `query:"building" maxLength:"50"`
	Silent   bool   `query:"silent" doc:"whether to print sheets only for the voters without a ballot"`
}

type sheetsInput struct {
	PollPath
	rest.Paging
	State ballot.PaperState `query:"state" enum:"once,different,counted,aside,late" doc:"the state of the sheets to list; all when left out; late: counted by an entry after the close"`
}

// SheetInput is one person's entry of a paper ballot.
type SheetInput struct {
	Voter    string        `json:"voter" minLength:"1" maxLength:"20" doc:"number of the sheet: 0001"`
	Choice   ballot.Choice `json:"choice" enum:"yes,no,abstain"`
	Files    []string      `json:"files,omitempty" maxItems:"10"`
	Proxy    string        `json:"proxy,omitempty" maxLength:"50" doc:"the proxy who votes for the voter: a voter's number, or a name"`
	Signed   string        `json:"signed,omitempty" maxLength:"80" doc:"the signed list (attachment) that lets paper replace a web ballot"`
	Received time.Time     `json:"received,omitzero" doc:"the time at which the ballot was handed in; if left out: now, or just before the close"`
	Again    string        `json:"again,omitempty" maxLength:"200" doc:"the reason why a counted ballot is entered again; only the first of the two people gives it"`
}

// DoorInput is a ballot taken at the door.
type DoorInput struct {
	Voter       string        `json:"voter" minLength:"1" maxLength:"20"`
	Choice      ballot.Choice `json:"choice" enum:"yes,no,abstain"`
	Files       []string      `json:"files,omitempty" maxItems:"10" doc:"photo of the signed sheet; the witness who confirms needs none"`
	Witness     string        `json:"witness,omitempty" maxLength:"50" doc:"name of the second person at the door, who confirms with an account of his own; left out by the witness"`
	Proxy       string        `json:"proxy,omitempty" maxLength:"50"`
	Signed      string        `json:"signed,omitempty" maxLength:"80" doc:"the signed list (attachment) that lets paper replace a web ballot"`
	WitnessUser string        `json:"witness_user,omitempty" maxLength:"64" doc:"the witness's account, in place of the name"`
	Received    time.Time     `json:"received,omitzero" doc:"the time at which the ballot was handed in; if left out: now, or just before the close"`
}

// AsideInput is a paper ballot that does not count, with the reason.
type AsideInput struct {
	Voter  string `json:"voter" minLength:"1" maxLength:"20"`
	Reason string `json:"reason,omitempty" minLength:"1" maxLength:"200" doc:"the explanation that the witness reads; required without ground"`
	// Ground is checked by ballot.Terms.CheckAsideGround.
	Ground ballot.AsideGround `json:"ground,omitempty" enum:"unsigned,late,not_own,unconfirmed" doc:"the ground for not counting the ballot, which is required with poll.spoiled_abstains unless an entry is withdrawn. unsigned: it has no signature; late: it came after the close; not_own: neither the voter nor a proxy has signed it; unconfirmed: two people could not enter it in time"`
	// Mistyped withdraws an entry instead of discarding a paper.
	Mistyped bool `json:"mistyped,omitempty" doc:"the entry was made under a wrong number; the result does not count it among the discarded ballots"`
}

// SignedInput names a voter who signed for a ballot sheet.
type SignedInput struct {
	Voter string `json:"voter" minLength:"1" maxLength:"20"`
}

type voterPath struct {
	PollPath
	No string `path:"no" maxLength:"20"`
}

// CertifiedInput is the result that an official platform certified.
type CertifiedInput struct {
	Platform string       `json:"platform" minLength:"1" blank:"no" maxLength:"100"`
	Document string       `json:"document" minLength:"1" blank:"no" maxLength:"100" doc:"number of the certificate"`
	File     string       `json:"file" minLength:"1" maxLength:"80" doc:"the id of the attachment with the certificate"`
	Totals   rules.Totals `json:"totals"`
}

// ReminderInput selects the voters to remind.
type ReminderInput struct {
	Building string `json:"building,omitempty" maxLength:"50"`
}

// ResumeInput is the reason for resuming a vote despite a gap in its ledger.
type ResumeInput struct {
	Reason string `json:"reason" minLength:"1" maxLength:"500" text:"lines" doc:"the reason for continuing, which everybody reads on the public page"`
}

// CodeInput carries a personal code in the body, which keeps it out of logs and browser history.
type CodeInput struct {
	Code    string `json:"code" minLength:"1" maxLength:"64"`
	Receipt string `json:"receipt,omitempty" maxLength:"32" doc:"the tracker of one of the voter's ballots"`
}

// VoteInput is a ballot cast with a personal code.
type VoteInput struct {
	Code    string        `json:"code" minLength:"1" maxLength:"64" doc:"the personal voting code from the voter's letter"`
	Choice  ballot.Choice `json:"choice" enum:"yes,no,abstain" doc:"the voter's answer to the question: yes (同意), no (不同意) or abstain (弃权)"`
	Notice  int           `json:"notice,omitempty" minimum:"0" doc:"version of the notice about personal data that the voter was shown"`
	Receipt string        `json:"receipt,omitempty" maxLength:"32" doc:"the tracker of the ballot that is changed"`
}

type receiptPath struct {
	PollPath
	Tracker string `path:"tracker" maxLength:"32"`
}
