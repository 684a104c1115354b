package elections

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// A ruling is an authority's decision about an election: on a complaint, on declaring it void (an annulment), or on
// postponing it. This file has the types through which other code sees such decisions.

// The procedures that rule on an election. Each is a case of its own, so it can follow an election that has closed.
const (
	Complaint    procedure.Kind = "election-complaint"    // 选举结果申诉
	Annulment    procedure.Kind = "election-void"         // 认定选举无效
	Postponement procedure.Kind = "election-postponement" // 换届延期
)

// RulingKinds returns the kinds of complaints, annulments and postponements.
func RulingKinds() []procedure.Kind { return []procedure.Kind{Complaint, Annulment, Postponement} }

// The notices with which a ruling takes effect (procedure.Posted.What).
const (
	NoticeDecided   = "complaint_decided"
	NoticeAnnulled  = "annulled"
	NoticePostponed = "postponed"
	NoticeReseated  = "reseated"
)

// RecountStage begins the names of the stages in which a complaint waits for a recount.
const RecountStage = "recount"

// DoubtLabel stands in the place of a result that an unreadable ruling may have changed.
const DoubtLabel = "结果无法确认"

// Scope is how much of an election is void.
type Scope string

// The scopes.
const (
	Whole   Scope = "whole"
	Offices Scope = "offices" // the election of some offices
	Winners Scope = "winners" // 当选无效
)

// Step is where a repeated election begins.
type Step string

// The steps, in the order of an election.
const (
	FromCommittee  Step = "committee"
	FromCandidates Step = "candidates"
	FromVote       Step = "vote"
)

// Ruling is the state of a complaint, an annulment or a postponement. It has no private field.
type Ruling struct {
	Case     string        `json:"case" doc:"the number of the case of the complaint, the annulment or the postponement"`
	Text     string        `json:"text" doc:"the state of the matter, as a sentence"`
	Pending  bool          `json:"pending,omitempty" doc:"whether nothing is decided yet"`
	InDoubt  bool          `json:"in_doubt,omitempty" doc:"whether the case cannot be read, and may have voided or corrected the result"`
	Scope    Scope         `json:"scope,omitempty" enum:"whole,offices,winners" doc:"the part of the election that was declared void"`
	Unseated []string      `json:"unseated,omitempty" doc:"winners who have lost their seats"`
	Until    calendar.Date `json:"-"` // the approved end of the term

	Reseated    []Reseat       `json:"-"` // the seats that a recount after the filing has given to their true winners
	Voters      int64          `json:"-"` // the corrected size of the roll; 0: it is as announced
	Erratum     string         `json:"-"` // any other correction of the filed result
	Own         bool           `json:"-"` // the authority corrects the result although nobody has complained
	Ballot      int            `json:"-"` // that a complaint is about; 0: it names none
	Kind        procedure.Kind `json:"-"`
	Communities []string       `json:"-"`
	Notice      string         `json:"-"` // the id of the notice of an annulment, a corrected result or a postponement
	Election    string         `json:"-"` // empty for a postponement
	From        Step           `json:"-"`
	At          time.Time      `json:"-"` // when the decision was published here; zero: there is none
	Decided     time.Time      `json:"-"` // the time that the decision on a complaint bears, which may be before At
	Recount     time.Time      `json:"-"` // when a recount was ordered that has not been reported yet

	Damage    error     `json:"-"` // why the case cannot be read; no decision is then known
	Ended     time.Time `json:"-"` // when the unreadable case ended; zero: it is open
	IsLeftOut bool      `json:"-"` // the checks of other cases go on without the unreadable case
}

// Reseat gives the seat of a person who was announced as elected to the person whom a recount shows to be elected.
type Reseat struct {
	Announced string `json:"announced"`
	Winner    string `json:"winner"`
	Votes     int64  `json:"votes"` // the votes of the winner, by the recount
}

// ReadRuling derives a ruling from its case.
func ReadRuling(filed procedure.Filed, events []procedure.Event) (Ruling, error) {
	var form struct {
		Community, Election  string
		Round, Erratum       string
		Voters               int64
		Communities, Winners []string
		Scope                Scope
		From                 Step
		Ballot               int
		Reseated             []Reseat
		Until                calendar.Date
	}
	if err := json.Unmarshal(filed.Form, &form); err != nil {
		return Ruling{}, fmt.Errorf("the form of %s: %w", filed.Number, err)
	}

	r := Ruling{
		Case:        filed.Number,
		Kind:        filed.Kind,
		Election:    form.Election,
		Communities: form.Communities,
		Ballot:      form.Ballot,
		Own:         form.Round == "own",
	}

	if form.Community != "" {
		r.Communities = []string{form.Community}
	}

	err := new(procedure.History).Fold(events, func(m procedure.Moment, payload any) error {
		switch p := payload.(type) {
		case procedure.Posted:
			switch p.What {
			case NoticeAnnulled:
				r.At, r.Notice = m.At, p.Notice
				r.Scope = form.Scope
				r.Unseated = form.Winners
				r.From = form.From
			case NoticePostponed:
				r.At, r.Notice = m.At, p.Notice
				r.Until = form.Until
			case NoticeReseated:
				r.At, r.Notice = m.At, p.Notice
				r.Reseated = form.Reseated
				r.Voters = form.Voters
				r.Erratum = strings.TrimSpace(form.Erratum)
			case NoticeDecided:
				r.At, r.Decided = m.At, p.From
			}
		case procedure.Entered:
			if strings.HasPrefix(p.Stage, RecountStage) && filed.State.Open() {
				r.Recount = m.At
			}
		case procedure.Left:
			r.Recount = time.Time{}
		}
		return nil
	})

	r.Pending = r.At.IsZero() && filed.State.Open()
	r.Text = r.sentence()
	return r, err
}

// ReadDamagedRuling returns what the remains of an unreadable case say: what it is about, and whether it may have
// changed anything. filed.Form may be damaged. events are its whole log, or nil.
func ReadDamagedRuling(filed procedure.Filed, events []procedure.Event, cause error) Ruling {
	about, _ := ReadRuling(filed, nil) // the zero value if the form is damaged
	r := Ruling{
		Case:        filed.Number,
		Kind:        filed.Kind,
		Election:    about.Election,
		Communities: about.Communities,
		Damage:      cause,
	}

	filed.Form = json.RawMessage("{}")
	logged, err := ReadRuling(filed, events)
	switch {
	case err == nil && len(events) > 0 && !slices.ContainsFunc(events, announcesChange):
		r.Text, r.IsLeftOut = logged.Text, !filed.State.Open()
	case r.Kind == Postponement:
		r.Text = "相关办件的数据无法读取，换届是否延期无法确认。"
	default:
		r.Text, r.InDoubt = "相关办件的数据无法读取，本次选举的结果是否有效、有无更正无法确认。", true
	}
	return r
}

// announcesChange reports whether an event posts a notice by which a ruling changes a result or a term.
func announcesChange(e procedure.Event) bool {
	var notice procedure.Posted
	return e.Type == procedure.NoticePosted && (json.Unmarshal(e.Data, &notice) != nil ||
		slices.Contains([]string{NoticeAnnulled, NoticeReseated, NoticePostponed}, notice.What))
}

// Day returns the day that the decision bears.
func (r Ruling) Day() calendar.Date { return calendar.DateOf(cmp.Or(r.Decided, r.At)) }

// sentence describes the state of the ruling in Chinese. It returns "" for a case that ended without a decision.
func (r Ruling) sentence() string {
	on := r.Day().Long()
	switch {
	case r.Scope == Whole:
		return "本次选举已于" + on + "认定无效，不产生当选人，须重新选举。"
	case r.Scope != "":
		return strings.Join(r.Unseated, "、") + "的当选已于" + on + "认定无效，缺额重新选举；其他人的当选有效。"
	case r.ChangesResult():
		return "选举结果已于" + on + "更正：" + r.describeCorrections()
	case !r.Until.IsZero():
		return "换届经批准延期，现任居民委员会的任期延长至" + r.Until.Long() + "。"
	case !r.At.IsZero():
		return "对选举结果的申诉已于" + on + "作出处理决定。"
	case !r.Pending:
		return ""
	case !r.Recount.IsZero():
		return "申诉处理机关要求重新清点选票；清点后，须由该机关在申诉办件中登记结果，申诉方可办结。"
	case r.Own:
		return "正在核实已备案的结果；更正前结果仍然有效。"
	case r.Kind == Complaint:
		return "已收到对选举结果的申诉，尚未作出处理决定；处理期间结果仍然有效。"
	case r.Kind == Annulment:
		return "正在认定本次选举是否有效；认定前结果仍然有效。"
	}
	return "已请示延期换届，尚未批复；批复前按原定日期进行。"
}

// ChangesResult reports whether the ruling has voided or corrected an announced result.
func (r Ruling) ChangesResult() bool {
	return r.Scope != "" || len(r.Reseated) > 0 || r.Voters > 0 || r.Erratum != ""
}

// MarksResult reports whether the ruling's text belongs with a result: it has changed the result, or may have.
func (r Ruling) MarksResult() bool { return r.ChangesResult() || r.InDoubt }

// describeCorrections says in Chinese what the ruling has corrected in a filed result.
func (r Ruling) describeCorrections() string {
	said := slicex.Map(r.Reseated, func(s Reseat) string {
		return fmt.Sprintf("%s得 %d 票，当选，%s未当选", s.Winner, s.Votes, s.Announced)
	})
	if r.Voters > 0 {
		said = append(said, fmt.Sprintf("名单人数为 %d 人", r.Voters))
	}
	if r.Erratum != "" {
		said = append(said, r.Erratum)
	}
	return procedure.FullStop(strings.Join(said, "；"))
}

// Rulings are rulings, the oldest first.
type Rulings []Ruling

// filter returns the rulings that keep accepts. It always drops those whose case ended without a decision.
func (rs Rulings) filter(keep func(Ruling) bool) Rulings {
	return slices.DeleteFunc(slices.Clone(rs), func(r Ruling) bool { return r.Text == "" || !keep(r) })
}

// About returns the pending or decided complaints and annulments about the election with this case number.
func (rs Rulings) About(election string) Rulings {
	return rs.filter(func(r Ruling) bool { return r.Election == election })
}

// In returns the pending or decided rulings that concern a community.
func (rs Rulings) In(community string) Rulings {
	return rs.filter(func(r Ruling) bool { return slices.Contains(r.Communities, community) })
}

// Void reports whether one of the rulings has declared the whole election void.
func (rs Rulings) Void() bool {
	return slices.ContainsFunc(rs, func(r Ruling) bool { return r.Scope == Whole })
}

// Doubt returns the first ruling that is InDoubt, or the zero value.
func (rs Rulings) Doubt() Ruling { return slicex.First(rs, func(r Ruling) bool { return r.InDoubt }) }

// IsInDoubt reports whether there is a Doubt.
func (rs Rulings) IsInDoubt() bool { return rs.Doubt().InDoubt }

// CheckReadable returns the damage of an unreadable ruling without which nothing may be decided, or nil.
func (rs Rulings) CheckReadable() error {
	return slicex.First(rs, func(r Ruling) bool { return r.Damage != nil && !r.IsLeftOut }).Damage
}

// Unseats reports whether one of the rulings has voided the election of the named winner, or the whole election.
func (rs Rulings) Unseats(name string) bool {
	return rs.Void() || slices.ContainsFunc(rs, func(r Ruling) bool { return HasName(r.Unseated, name) })
}

// TrueWinner returns who holds the seat for which the named person was announced, after the recounts of the rulings.
func (rs Rulings) TrueWinner(announced string) string {
	for _, r := range rs {
		i := slices.IndexFunc(r.Reseated, func(s Reseat) bool { return identity.SameName(s.Announced, announced) })
		if i >= 0 {
			announced = r.Reseated[i].Winner
		}
	}
	return announced
}

// Seating returns the votes with which a ruling has last seated the named person, and when. Both are zero if none has.
func (rs Rulings) Seating(name string) (votes int64, at time.Time) {
	for _, r := range slices.Backward(rs) {
		if i := slices.IndexFunc(r.Reseated, func(s Reseat) bool { return s.Winner == name }); i >= 0 {
			return r.Reseated[i].Votes, cmp.Or(r.Decided, r.At)
		}
	}
	return 0, time.Time{}
}

// TrueVoters returns the size of the roll as the rulings have last corrected it, or else announced.
func (rs Rulings) TrueVoters(announced int64) int64 {
	for _, r := range rs {
		announced = cmp.Or(r.Voters, announced)
	}
	return announced
}

// Reseat returns a copy of a result in which every winner is replaced by TrueWinner. The votes stay as
// they were announced.
func (rs Rulings) Reseat(result rules.ElectionResult) rules.ElectionResult {
	result.Seated, result.Offices = slices.Clone(result.Seated), slices.Clone(result.Offices)
	for i, s := range result.Seated {
		result.Seated[i].Name = rs.TrueWinner(s.Name)
	}
	for i, o := range result.Offices {
		result.Offices[i].Elected = slicex.Map(o.Elected, rs.TrueWinner)
	}
	return result
}

// Postponed returns the postponement that was approved last, or the zero value.
func (rs Rulings) Postponed() (last Ruling) {
	for _, r := range rs {
		if !r.Until.IsZero() && !r.At.Before(last.At) {
			last = r
		}
	}
	return last
}

// Move is the amendment that gives a running election a later day.
type Move struct {
	Case, Stage, Reason string
	Day                 calendar.Date
}

// ComplaintDecision holds the facts of the notice NoticeDecided, which the written answer to the complainant repeats.
type ComplaintDecision struct {
	Election string `json:"election"` // its name
	Decision string `json:"decision"` // the decision, with the period for an appeal
}
