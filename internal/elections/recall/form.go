package recall

import (
	"context"
	"fmt"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Form holds everything that users enter for a recall: the residents' petition to remove committee members, and what
// later stages add.
type Form struct {
	Version procedure.StepsVersion `json:"version,omitempty"`

	Community string   `json:"community"`
	Clerks    []string `json:"clerks,omitempty"` // see procedure.ClerksField
	// when the committee or the street received the written petition
	Received calendar.Date `json:"received,omitzero"`
	// the group that signed: voters, households or representatives
	By       rules.ElectionMode `json:"by"`
	Signed   int64              `json:"signed"`
	All      int64              `json:"all"`                 // the size of that group
	RollNote string             `json:"roll_note,omitempty"` // why All or Verified differs from the last roll
	People   []Person           `json:"people"`
	Reasons  string             `json:"reasons"`
	Fresh    string             `json:"fresh,omitempty"` // what has come to light since a recall that failed
	Serving  int64              `json:"serving"`         // members of the committee

	Defence string `json:"defence,omitempty"` // empty: the member made no statement
	// who may vote, as the street has established it; 0: as on the last roll
	Verified int64 `json:"verified,omitempty"`

	Mode     rules.ElectionMode `json:"mode,omitempty"`
	Voters   int64              `json:"voters,omitempty"`
	Day      calendar.Date      `json:"day,omitzero"`
	Hours    string             `json:"hours,omitempty"`
	Stations []election.Station `json:"stations,omitempty"`
	Next     calendar.Date      `json:"next,omitzero"` // the day of a repeated vote, if the first was void

	Representatives []string `json:"representatives,omitempty"` // they give Voters, if they are the ones who vote

	election.Incidents
}

// Person is a member who is to be recalled.
type Person struct {
	Name   string       `json:"name"`
	Office rules.Office `json:"office"`
}

// Parse decodes a form strictly, and includes in Stations those that incidents have added.
func Parse(raw []byte) (Form, error) {
	f, err := procedure.Decode[Form](raw)
	f.Stations = f.AllStations(f.Stations)
	return f, err
}

func (f Form) memberNames() []string {
	names := make([]string, len(f.People))
	for i, p := range f.People {
		names[i] = p.Name
	}
	return names
}

// Parties returns the members who are to be recalled, as parties to the case.
func (intake) Parties(_ context.Context, raw []byte) ([]procedure.Party, error) {
	f, err := Parse(raw)
	var parties []procedure.Party
	for _, name := range f.memberNames() {
		parties = append(parties, procedure.Party{
			Kind: committee.Concerned,
			Name: name,
			Unit: f.Community,
			Why:  "是被提出罢免的成员",
		})
	}
	return parties, err
}

// knownVoters returns how many may vote in a mode (0: unknown) and the source. The street's figure
// overrides the last roll.
func (f Form) knownVoters(mode rules.ElectionMode, rolls committee.Rolls) (voters int64, source string) {
	if f.Verified > 0 {
		return f.Verified, "街道核定的"
	}
	return rolls[mode].Voters, rolls[mode].Case + " 的选民名单上"
}

// describePeople lists the members with their offices: 委员张三、副主任李四.
func (f Form) describePeople() string {
	return strings.Join(slicex.Map(f.People, func(p Person) string { return p.Office.Label() + p.Name }), "、")
}

// readElection parses a recall's form and returns the terms of its ballot and its polling stations.
func readElection(raw []byte, figures map[string]int64) (rules.Election, []elections.Station, error) {
	f, err := Parse(raw)
	if err != nil {
		return rules.Election{}, nil, err
	}
	rule, err := rules.NewElectionRule(figures)
	return rules.Recall{
		Mode:    f.Mode,
		Voters:  f.Voters,
		Rule:    rule,
		Members: f.memberNames(),
	}.Ballot(), election.Stations(f.Stations), err
}

// Facts holds what the workflow decides on: days and numbers, nobody's name.
type Facts struct {
	Version procedure.StepsVersion `json:"version,omitempty"`

	Title     string `json:"title"`
	Community string `json:"community"`
	Name      string `json:"name"` // the community's name
	Street    string `json:"street"`
	// the chair is among those to be recalled: others call the vote
	Chief   bool               `json:"chief,omitempty"`
	Serving int64              `json:"serving"`
	Latest  calendar.Date      `json:"latest"`  // the last day for the vote
	CallBy  calendar.Date      `json:"call_by"` // the last day for calling the vote with due notice
	Mode    rules.ElectionMode `json:"mode,omitempty"`
	Voters  int64              `json:"voters,omitempty"`
	Day     calendar.Date      `json:"day,omitzero"`
	Next    calendar.Date      `json:"next,omitzero"`
	// Unconfirmed is Form.All if the community has rolls, but the signing group's roll is missing or of another
	// size; otherwise 0.
	Unconfirmed int64 `json:"unconfirmed,omitempty"`
	// Reworded marks facts whose result notice says whether the vote is valid. Those of earlier releases
	// keep their words.
	Reworded bool `json:"reworded,omitempty"`
	// Decided is the decision about polling stations that the answer with these facts makes.
	Decided *election.Decided `json:"decided,omitempty"`
}

// Facts returns the part of the form that the workflow decides on. community and street are the names of the community
// and street office.
func (f Form) Facts(community, street string, figures map[string]int64) Facts {
	latest := f.lastVotingDay(figures)
	facts := Facts{
		Title:     community + "居民委员会成员罢免",
		Community: f.Community,
		Name:      community,
		Street:    street,
		Serving:   f.Serving,
		Latest:    latest,
		CallBy:    latest.AddDays(-int(figures["meeting_notice"])),
		Mode:      f.Mode,
		Voters:    f.Voters,
		Day:       f.Day,
		Next:      f.Next,
		Version:   f.Version,
		Reworded:  true,
	}

	for _, p := range f.People {
		facts.Chief = facts.Chief || p.Office == rules.Chair
	}
	return facts
}

// ResultText returns the opening of the notice of a ballot's result.
func (f Facts) ResultText(c procedure.Counted) string {
	if !f.Reworded {
		return c.Text() + "。"
	}
	text := fmt.Sprintf("罢免%s居民委员会成员的投票结果公布如下。名单共 %d 人，发出选票 %d 张，收回 %d 张",
		f.Name, c.Voters, c.Issued, c.Returned)
	switch c.State {
	case rules.ElectionVoid:
		return text + "，收回的选票多于发出的选票，投票无效。"
	case rules.ElectionTooFew:
		return text + "，参加投票的人数未达到规定，罢免未通过。"
	}
	return text + fmt.Sprintf("，投票有效。提出罢免 %d 人，通过 %d 人。", c.Seats, c.Filled)
}

// lastVotingDay returns the last lawful day of the vote, or zero if f.Received is empty. It may be a day off:
// people can vote then.
func (f Form) lastVotingDay(figures map[string]int64) calendar.Date {
	if f.Received.IsZero() {
		return f.Received
	}
	return f.Received.AddMonths(int(figures["recall_vote"]))
}

// WaitingPeriodClause returns the Chinese clause on how long a recall that failed on the day on bars another,
// or "" if it bars none.
func WaitingPeriodClause(state rules.ElectionState, on calendar.Date, figures map[string]int64) string {
	if state == rules.ElectionTooFew && figures["recall_again_few"] == 0 {
		return ""
	}
	return "，" + on.AddMonths(int(figures["recall_again"])).Long() + "前（含当日）不得以同一事实再次提出"
}

// The codes of its notices (procedure.Posted.What).
const (
	NoticeVote  = "vote"
	NoticeAgain = elections.NoticeAgain
)

// Notice returns the notice with the code what; any unknown code gives the notice of a vacancy. result is the ballot's
// result in numbers, or the sentence on the vacancy. The street signs if street is true, and always for a vacancy.
// WriteNotice adds the names.
func (f Facts) Notice(what, result string, street bool) procedure.Posted {
	p := procedure.Posted{What: what, Signed: f.Name + "居民委员会"}
	if street {
		p.Signed = f.Street
	}

	switch what {
	case NoticeVote:
		p.Title = "罢免投票公告"
		p.Text = fmt.Sprintf("居民联名要求罢免%s居民委员会成员，已核实。定于%s投票表决，由%s投票，方式与选举时相同：参加投票的人员达到法定人数，且其中过半数同意的，罢免通过。",
			f.Name, f.Day.Long(), f.Mode.Label())
	case NoticeMoved:
		p.Title, p.Text = "罢免投票改期公告", fmt.Sprintf("罢免投票改在%s进行。", f.Day.Long())
	case NoticeAgain:
		p.Title = "重新投票公告"
		p.Text = fmt.Sprintf("上次投票无效。重新投票定于%s进行，地点与上次相同。", f.Next.Long())
	case elections.NoticeResult:
		p.Title, p.Text = "罢免投票结果公告", result
	default:
		p.Title, p.Text = "居民委员会成员变动公告", result+"下列人员经居民投票罢免，不再担任居民委员会职务："
		p.Signed = f.Street
	}

	p.Title = f.Title + "：" + p.Title
	return p
}
