// Package count tallies paper ballots: the rounds of an election, and for each polling station a count sheet (计票单)
// that two people enter independently. It never holds an individual's choice: no data links a voter to a vote.
package count

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Error codes.
const (
	CodeBallot  = "count.ballot"  // there is no such ballot, or it is counted
	CodeStation = "count.station" // no such polling station
	CodeOthers  = "count.others"  // a name that cannot receive votes
	CodeSame    = "count.same"    // both sheets would be one person's
	CodeSettled = "count.settled" // the sheet is agreed on
	CodeSheets  = "count.sheets"  // a sheet is missing, or two people disagree
	CodeResult  = "count.result"  // the sum of the sheets is impossible
	CodeClosed  = "count.closed"  // nobody collects a ballot paper any more
)

// Kind says why a ballot is held.
type Kind string

// The kinds.
const (
	First  Kind = "first"  // 选举
	Again  Kind = "again"  // the whole of it again (重新投票)
	Tied   Kind = "tied"   // among people with equal votes
	Second Kind = "second" // a ballot for the seats that are open (另行选举)
	Recall Kind = "recall" // a ballot on the recall of members (罢免)
)

var titles = map[Kind]string{
	First:  "选举",
	Recall: "罢免表决",
	Again:  "重新投票",
	Tied:   "得票相同的重新投票",
	Second: "另行选举",
}

// Title returns the kind in Chinese.
func (k Kind) Title() string { return titles[k] }

// Ballot is one round of voting.
type Ballot struct {
	N        int                 `json:"n"` // its number, from 1
	Kind     Kind                `json:"kind"`
	Day      calendar.Date       `json:"day"`
	Election rules.Election      `json:"election"`
	Tie      *rules.Revote       `json:"tie,omitempty"` // the tied candidates, in a tie-break
	Stations []elections.Station `json:"stations"`
	Result   *Result             `json:"result,omitempty"`
	Round    int                 `json:"round,omitempty"` // how often its sheets were set aside, to count again
	// Incidents are the decisions about its stations, oldest first.
	Incidents []elections.Incident `json:"incidents,omitempty"`
	// Closes is when the polls close. It is zero where the published hours cannot be read.
	Closes time.Time `json:"closes,omitzero"`
	// Unreturned is the value of UnreturnedFigure, or 0 for a case that was filed without it.
	Unreturned int64     `json:"unreturned,omitempty"`
	Recounts   []Recount `json:"recounts,omitempty"`
	// ClosedEarly is set if everybody has voted before Closes.
	ClosedEarly    *EarlyClose     `json:"closed_early,omitempty"`
	MistakenCloses []MistakenClose `json:"mistaken_closes,omitempty"`
	// Present is how many representatives had come to a meeting that closed early without the others; otherwise 0.
	Present int64 `json:"present,omitempty"`
	// Reopened is set once a correction has had its sheets entered again.
	Reopened *Reopening `json:"reopened,omitempty"`
	// Skips is the number of later ballots that a recount of this one has put on hold or discarded (see Standing).
	Skips int `json:"skips,omitempty"`
	// Spellings maps the spelling of a candidate's name that the sheets may have to the corrected name.
	Spellings map[string]string `json:"spellings,omitempty"`
}

// Contests returns the offices and candidates on the ballot paper.
func (b Ballot) Contests() []rules.Contest {
	if b.Tie != nil {
		return []rules.Contest{{Office: b.Tie.Office, Seats: b.Tie.Seats, Candidates: b.Tie.Names}}
	}
	return b.Election.Contests
}

// Result is the count of a ballot, with names.
type Result elections.Tally

// Held is the voting progress of a case: its last ballot with the sheets.
type Held struct {
	Ballot Ballot
	Sheets []Sheet
}

// Turnout returns the ballot papers issued and returned, and how many stations are counted or void. Before the result
// it adds up the agreed sheets that count, and the void boxes whose voters count as taking part.
func (h Held) Turnout() (issued, returned int64, stations int) {
	if r := h.Ballot.Result; r != nil {
		return r.Sheet.Issued, r.Sheet.Returned, len(h.Ballot.Stations)
	}

	void := h.Ballot.voidBoxTurnout(false)
	issued = void.Issued
	returned = void.Returned
	stations = len(h.Ballot.VoidStations())
	for _, s := range h.Sheets {
		if !s.Agreed() || h.Ballot.isVoid(s.Station) {
			continue
		}
		stations++
		if h.Ballot.WhyLeftOut(s) == "" {
			issued, returned = issued+s.First.Count.Issued, returned+s.First.Count.Returned
		}
	}

	return issued, returned, stations
}

// Entry is one person's transcription of a polling station's count sheet.
type Entry struct {
	By    string           `json:"by"`
	Name  string           `json:"name"`
	At    time.Time        `json:"at"`
	Count rules.CountSheet `json:"count"`
	// Boxes are the other boxes on this sheet. Count has the station's own ballot papers, and the votes of all.
	Boxes []MixedBox `json:"boxes,omitempty"`
	// Uncounted is set if too few have taken part, and no votes were entered. Count has 0 for them.
	Uncounted bool `json:"uncounted,omitempty"`
	// LeftBlank are the optional cells that its author has not filled in. Count has 0 for them. Any
	// other 0 is a figure.
	LeftBlank []SheetCell `json:"left_blank,omitempty"`
	// Women lists the women among the write-in candidates (另选他人).
	Women []string `json:"women,omitempty"`
	// Third lets a third person's entry replace one of two entries that differ, for when their
	// authors cannot correct them.
	Third bool `json:"third,omitempty"`
	// Reopens lets the entry replace an agreed sheet that its author has entered. A second person must
	// then enter it again.
	Reopens bool `json:"reopens,omitempty"`
	// Explanation says why an implausible sheet is right.
	Explanation string `json:"explanation,omitempty"`
	// Came is the number of voters who were recorded as having collected a ballot paper at the station.
	Came int64 `json:"came,omitempty"`
	// Assigned is how many voters the residents' groups of the station have; 0 if it has no groups of its own. It is
	// not stored, because the groups can be corrected after the count: see Ballot.DescribeExcess.
	Assigned int64 `json:"-"`
}

// Sheet is the count of one polling station, as two people entered it.
type Sheet struct {
	Station string `json:"station"`
	First   *Entry `json:"first,omitempty"`
	Second  *Entry `json:"second,omitempty"`
	// Kept marks the unchanged copy of a sheet from the round before, when only other stations were set aside.
	Kept bool `json:"kept,omitempty"`
	// EnteredOn names the station on whose sheet this box has a line. Such a sheet has no votes, and is not stored: see
	// AddMixedBoxes. Apart is that of the line.
	EnteredOn string `json:"-"`
	Apart     bool   `json:"-"`
}

// Agreed reports whether two people have entered the sheet with the same figures.
func (s Sheet) Agreed() bool {
	return s.First != nil && s.Second != nil && len(s.Differences()) == 0
}

// Enter returns the sheet with entry e, which replaces the same person's earlier entry. It refuses an agreed sheet
// unless e.Reopens is set, and a third person unless e.Third is. A third person's entry replaces the one that differs
// from it, or the older if both do.
func (s Sheet) Enter(e Entry) (Sheet, error) {
	s.Kept = false
	switch {
	case s.Agreed() && e.Reopens && (s.First.By == e.By || s.Second.By == e.By):
		s.First, s.Second = &e, nil
	case s.Agreed():
		return s, procedure.Errorf(procedure.Conflict, CodeSettled,
			"%s的计票单已由%s和%s核对一致。如两人均录入有误，请其中一人点击「更正」。",
			s.Station, s.First.Name, s.Second.Name)
	case s.First == nil || s.First.By == e.By:
		s.First = &e
	case s.Second == nil || s.Second.By == e.By:
		s.Second = &e
	case !e.Third:
		return s, procedure.Errorf(procedure.Conflict, CodeSame,
			"%s的计票单已由%s和%s录入，应由原录入人核对；原录入人无法更正的，请点击「作为第三录入人录入」。",
			s.Station, s.First.Name, s.Second.Name)
	case Sheet{First: s.First, Second: &e}.Agreed():
		s.Second = &e
	case Sheet{First: &e, Second: s.Second}.Agreed(), !s.First.At.After(s.Second.At):
		s.First = &e
	default:
		s.Second = &e
	}
	return s, nil
}

// Difference is a number that two people entered differently.
type Difference struct {
	What   string `json:"what" doc:"the figure's name in Chinese: 主任 张三 赞成"`
	First  int64  `json:"first" doc:"the figure in the first entry; 0 unless the caller made the first entry"`
	Second int64  `json:"second" doc:"the figure in the second entry; 0 unless the caller made the second entry"`
}

// Differences returns the numbers on which the two entries differ, or nil while there is only one. It passes over a
// cell that one of them has left blank.
func (s Sheet) Differences() []Difference {
	if s.First == nil || s.Second == nil {
		return nil
	}

	known := spellings{}
	a, b := listFigures(*s.First, known), listFigures(*s.Second, known)
	var out []Difference
	for _, f := range a {
		if n := figureValue(b, f.what); n != f.n {
			out = append(out, Difference{What: f.what, First: f.n, Second: n})
		}
	}

	for _, f := range b {
		if !slices.ContainsFunc(a, func(o figure) bool { return o.what == f.what }) && f.n != 0 {
			out = append(out, Difference{What: f.what, First: 0, Second: f.n})
		}
	}

	return slices.DeleteFunc(out, func(d Difference) bool {
		return s.First.isBlank(d.What, d.First) || s.Second.isBlank(d.What, d.Second)
	})
}

type figure struct {
	what string
	n    int64
}

// figureValue returns the number that has the label what in list, or 0 if there is none.
func figureValue(list []figure, what string) int64 {
	return slicex.First(list, func(f figure) bool { return f.what == what }).n
}

// listFigures returns all numbers of an entry, each with its label. It spells names as known does, and adds
// new names to known.
func listFigures(e Entry, known spellings) []figure {
	s := known.respellSheet(e.Count)
	all := []figure{{cellTitles[SignedInCell], s.SignedIn}, {"发出选票", s.Issued}, {"收回选票", s.Returned}}
	for _, box := range e.Boxes {
		all = append(all,
			figure{box.Station + " 混合计票", 1},
			figure{box.Station + " 发出选票", box.Issued},
			figure{box.Station + " 收回选票", box.Returned},
			figure{box.Station + " " + cellTitles[SignedInCell], box.SignedIn})
	}

	for _, o := range s.Offices {
		all = append(all,
			figure{SheetCell{Kind: VoidCell, Office: o.Office, Name: ""}.label(), o.Void},
			figure{SheetCell{Kind: BlankCell, Office: o.Office, Name: ""}.label(), o.Blank})
		for _, v := range o.Votes {
			all = append(all,
				figure{o.Office.Label() + " " + v.Name + " 赞成", v.For},
				figure{SheetCell{Kind: AgainstCell, Office: o.Office, Name: v.Name}.label(), v.Against},
				figure{SheetCell{Kind: AbstainCell, Office: o.Office, Name: v.Name}.label(), v.Abstain})
		}
	}

	for _, name := range known.respellAll(e.Women) {
		all = append(all, figure{name + " 是妇女", 1})
	}
	return all
}

// CheckHandout returns an error unless a station may issue ballot papers: it must belong to the ballot, be neither
// suspended nor void, and its poll must not be closed by an agreed count sheet or a result.
func (b Ballot) CheckHandout(station string, sheets []Sheet) error {
	if err := b.checkStationExists(station); err != nil {
		return err
	}
	if err := b.checkBoxUsable(station); err != nil {
		return err
	}
	if b.Result != nil || SheetAt(sheets, station).Agreed() {
		return procedure.Errorf(procedure.Conflict, CodeClosed, "%s的投票已结束，计票单已核对，领票登记无法修改。",
			station)
	}
	return nil
}

func (b Ballot) checkStationExists(station string) error {
	if slices.ContainsFunc(b.Stations, func(o elections.Station) bool { return o.Name == station }) {
		return nil
	}
	return procedure.Errorf(procedure.Invalid, CodeStation, "本次投票未设置投票站“%.30s”。", station)
}

// Check refuses a count sheet with an unknown station, impossible figures or inadmissible write-ins. Figures that
// void the ballot pass.
func (b Ballot) Check(station string, s rules.CountSheet) error {
	if err := b.checkStationExists(station); err != nil {
		return err
	}

	e := b.Election
	e.Contests = b.Contests()
	// The sheet is checked twice: as it was entered, and with the lines for different spellings of one name added up.
	for _, f := range slices.Concat(e.Check(s), e.Check(b.knownSpellings().respellSheet(s))) {
		if !f.Voids {
			return procedure.Errorf(procedure.Invalid, f.Code, "%s。", f.Text)
		}
	}

	if b.Tie == nil {
		return b.checkWriteIns(s)
	}

	for _, v := range s.Offices[0].Votes {
		if !b.isCandidate(v.Name) {
			return procedure.Errorf(procedure.Invalid, CodeOthers, "本次仅在得票相同的%s之间投票，不得另选“%.30s”。",
				strings.Join(b.Tie.Names, "、"), v.Name)
		}
	}

	return nil
}

// CheckReady returns an error if a station is suspended, or lacks two equal entries of its sheet. Void
// boxes are skipped.
func (b Ballot) CheckReady(sheets []Sheet) error {
	for _, station := range b.Stations {
		if err := b.checkSheetReady(SheetAt(sheets, station.Name)); err != nil {
			return err
		}
	}
	return nil
}

func (b Ballot) checkSheetReady(s Sheet) error {
	switch {
	case b.isVoid(s.Station):
		return nil
	case b.checkBoxUsable(s.Station) != nil:
		return b.checkBoxUsable(s.Station)
	case s.EnteredOn != "": // it is ready when the sheet with its line is
		return nil
	case s.First == nil:
		return procedure.Errorf(procedure.Conflict, CodeSheets, "%s尚未录入计票单。", s.Station)
	case s.Second == nil:
		return procedure.Errorf(procedure.Conflict, CodeSheets, "%s的计票单仅由%s一人录入，须由另一人再次录入。",
			s.Station, s.First.Name)
	case !s.Agreed() && b.isMobile(s.Station): // the line could name whom its voters have written in
		return procedure.Errorf(procedure.Conflict, CodeSheets, "%s的计票单两人录入不一致。请对照纸质计票单改正。",
			s.Station)
	case !s.Agreed():
		return procedure.Errorf(procedure.Conflict, CodeSheets,
			"%s的计票单两人录入不一致：%s。请对照纸质计票单改正。", s.Station, s.Differences()[0].What)
	}
	return cmp.Or(b.checkStillMixed(s), b.checkVotesEntered(s))
}

// Next builds the following ballot of the given kind, without its day. For Tied and Second, b must have a result.
func (b Ballot) Next(kind Kind) Ballot {
	next := Ballot{N: b.nextNumber(), Kind: kind, Election: b.Election, Stations: b.Stations}
	switch kind {
	case Again:
		next.Tie = b.Tie
	case Tied:
		next.Tie = b.Result.Result.Revote
	case Second:
		e := b.Election
		e.Women, e.Barred = b.Result.Women, b.Result.Barred
		next.Election, _ = e.SecondBallot(b.Result.Result)
	}
	return next
}

// Reader reads counts.
type Reader interface {
	// ElectionBallots returns the ballots of a case that stand, in order: see Standing.
	ElectionBallots(ctx context.Context, number string) ([]Ballot, error)
	// CountSheets returns the sheets of a ballot, with those that Ballot.AddMixedBoxes derives.
	CountSheets(ctx context.Context, number string, n int) ([]Sheet, error)
}

// Store persists counts.
type Store interface {
	Reader
	// AllBallots returns the ballots of a case in order, with those that do not stand.
	AllBallots(ctx context.Context, number string) ([]Ballot, error)
	// OpenBallot adds a ballot. It is idempotent.
	OpenBallot(ctx context.Context, number string, b Ballot) error
	// CancelBallot deletes a ballot unless a ballot paper was handed out or a sheet entered, and reports whether it is
	// gone. It is idempotent.
	CancelBallot(ctx context.Context, number string, n int) (bool, error)
	// SettleBallot stores the result of a ballot. A nil result sets aside the sheets that the witness
	// has chosen, or all.
	SettleBallot(ctx context.Context, number string, n int, r *Result) error
	// AddIncident applies a decision about stations. stations are those of the form. It is idempotent.
	AddIncident(ctx context.Context, number string, n int, i elections.Incident, stations []elections.Station) error
	// ChangeBallot runs f while a ballot is locked, and saves what f changed of it.
	ChangeBallot(ctx context.Context, number string, n int, f func(*Ballot) error) error
	// ReopenSheets sets aside the sheets of one round of a ballot that has no result. It is idempotent.
	ReopenSheets(ctx context.Context, number string, n, round int) error
}
