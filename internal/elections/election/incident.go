package election

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file deals with incidents at polling stations: officials can add a station, suspend or repeat the voting at
// one, or declare its ballot box void. A mobile box (流动票箱) is a ballot box that is carried to the voters.

// The keys of the settings for such incidents in the rule pack, the district's table of periods and limits. No law
// was found for any of them.
const (
	StationDeciderFigure = "station_decider"
	SuspendDeciderFigure = "suspend_decider"
	BoxDeciderFigure     = "box_decider"
	VoidTurnoutFigure    = "void_turnout"
	RepollFigure         = "repoll_days"
)

// WaitStationPoll is the wait for the day on which some stations of a ballot vote again, or go on voting.
const WaitStationPoll = "station_poll"

// Incidents is the part of a form that changes the polling stations. Added accumulates; the other fields hold
// the latest decision.
type Incidents struct {
	Added []Station `json:"added,omitempty"` // stations added after the announcement

	Boxes     []string          `json:"boxes,omitempty"`
	EveryBox  bool              `json:"every_box,omitempty"`
	Seal      string            `json:"seal,omitempty"`    // how the boxes of a suspended poll were sealed
	Outcome   elections.Measure `json:"outcome,omitempty"` // the ruling on a suspended poll
	PollDay   calendar.Date     `json:"poll_day,omitzero"`
	PollHours string            `json:"poll_hours,omitempty"`
	PollOpen  bool              `json:"poll_open,omitempty"` // see elections.Decision.Open
	// how many voted in a void box for which nothing is on record
	BoxVoters int64 `json:"box_voters,omitempty"`
}

// decisionFields are the fields of the latest decision.
var decisionFields = []string{
	"boxes", "every_box", "seal", "outcome", "poll_day", "poll_hours", "poll_open", "box_voters",
}

// AllStations returns announced followed by i.Added, with Added set. It skips an added station whose name is already in
// announced. A station with named voters becomes a mobile box for at least so many.
func (i Incidents) AllStations(announced []Station) []Station {
	all := slices.Clone(announced)
	for at, s := range all {
		if len(s.Voters) > 0 {
			all[at].Mobile = max(s.Mobile, int64(len(s.Voters)))
		}
	}
	for _, s := range i.Added {
		s.Added = true
		if !elections.HasName(stationNames(announced), s.Name) {
			all = append(all, s)
		}
	}
	return all
}

func stationNames(stations []Station) []string {
	return slicex.Map(stations, func(s Station) string { return s.Name })
}

var districtOffice = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}

// PollRuling is the stage that decides what follows a suspended poll. The same official decides as at VoidBox.
var PollRuling = procedure.Stage{
	Name:    "poll_ruling",
	Title:   "中止投票的处理",
	Segment: "投票",
	Does:    "对已中止的投票作出恢复、作废或重新投票的决定",
	Shows:   []string{"day", "hours", "seal"},
	Undated: "法律未规定期限，应当尽快决定",
	Basis: procedure.DefaultBasis(BoxDeciderFigure,
		"因未查到相关规定，中止的投票由街道决定恢复、作废或重新进行；决定人可在规则配置中修改"),
	Seat: street,
	Editing: procedure.Editing{
		EditsForm:   true,
		Asks:        []string{"boxes", "every_box", "outcome", "poll_day", "poll_hours", "poll_open", "box_voters"},
		Anew:        true,
		Irrevocable: true,
	},
	Binding:     true,
	RecusalRule: communityRecuses,
	Options: []procedure.Option{{
		Answer:  procedure.Submit,
		Label:   "写明理由，公布处理决定",
		Said:    "已决定",
		Effect:  procedure.Forward,
		Opinion: true,
		After:   "决定立即生效并公布",
	}},
}

// The amendments for what goes wrong at polling stations. Each concerns one ballot; only an added station
// stays for later ones.
var (
	AddStation = incidentStage(elections.AddStation, "增设投票站", "增设投票站或流动票箱", StationDeciderFigure,
		"因未查到相关规定，由居民选举委员会决定并公告，开始计票后不再增设", []string{"added"},
		[]string{WaitPlace, Proxies.Name, WaitProxies, WaitPolling, WaitNextBallot, Count.Name, PollRuling.Name},
		"仅可在投票时间和地点公布后、开始计票前增设投票站。尚未公布的，请在公布时一并列入")
	SuspendPoll = incidentStage(
		elections.Suspend,
		"中止投票",
		"中止投票，封存票箱并报告",
		SuspendDeciderFigure,
		"因未查到相关规定，由居民选举委员会当场封存、记录并报告，等待处理决定",
		[]string{"boxes", "every_box", "seal"},
		[]string{Count.Name, PollRuling.Name, WaitStationPoll},
		"仅可在投票开始后、提交监票人确认前中止投票。投票日前需改期的，请变更投票日期；正在监票的，请先由监票人要求重新清点",
	)
	VoidBox = incidentStage(
		elections.VoidBox,
		"票箱作废",
		"作废票箱",
		BoxDeciderFigure,
		"因未查到相关规定，票箱作废由街道决定并公告，选举委员会不得自行决定",
		[]string{"boxes", "box_voters"},
		untilResult,
		afterResult,
	)
	Repoll = incidentStage(
		elections.Repoll,
		"投票站重新投票",
		"决定投票站重新投票",
		BoxDeciderFigure,
		"因未查到相关规定，投票站重新投票须有街道的决定并公告",
		[]string{"boxes", "every_box", "poll_day", "poll_hours", "poll_open"},
		untilResult,
		afterResult,
	)
	RevokeBox = incidentStage(elections.Revoke, "撤销票箱决定", "撤销票箱作废或重新投票的决定", BoxDeciderFigure,
		"因未查到相关规定，结果公布前，街道可以撤销错误的决定并公告", []string{"boxes"}, untilResult, afterResult)
)

var untilResult = []string{Count.Name, Witnessing.Name, PollRuling.Name, WaitStationPoll}

const afterResult = "仅可在投票开始后、监票人确认结果前办理。对已公布的结果有异议的，请向街道书面申诉"

// incidentStage returns the amendment stage for a measure at polling stations. figure is the key of the rule figure
// that says who decides; asks are its form fields, during are the stages and waits in which it is open, and closed is
// the message at other times.
func incidentStage(
	m elections.Measure, title, does, figure, basis string, asks, during []string, closed string,
) procedure.Stage {
	s := procedure.Stage{
		Name:        string(m),
		Title:       title,
		Segment:     "投票",
		Does:        does,
		Shows:       stationFields,
		Undated:     "发生相应情形时办理",
		Basis:       procedure.DefaultBasis(figure, basis+"；决定人可在规则配置中修改"),
		Seat:        organisers,
		EscalateTo:  street,
		Editing:     procedure.Editing{EditsForm: true, Asks: asks, Anew: m != elections.AddStation},
		Optional:    true,
		Binding:     true,
		RecusalRule: candidatesRecuse,
		Options:     procedure.AmendmentOptions("写明理由，" + does),
		Amends: &procedure.Amendment{
			During:   during,
			Closed:   closed,
			Figure:   figure,
			Deciders: map[int64]procedure.Seat{0: organisers, 1: street},
		},
	}

	s.Options[0].Said, s.Options[0].After = "已决定", "决定立即生效并公布"
	s.Options[1].Label, s.Options[1].Said = "不再办理", "不再办理"
	if figure == BoxDeciderFigure { // nobody in the community decides which of its boxes count
		s.Seat = street
		s.EscalateTo = procedure.Seat{}
		s.RecusalRule = communityRecuses
		s.Amends.Deciders = map[int64]procedure.Seat{0: street, 1: districtOffice}
	}

	return s
}

// IncidentStages returns the stages for incidents at polling stations, for a procedure that votes on paper.
func IncidentStages() []procedure.Stage {
	return []procedure.Stage{AddStation, SuspendPoll, PollRuling, VoidBox, Repoll, RevokeBox}
}

// IsIncident reports whether name is the name of one of IncidentStages, which is also the code of that stage's notice.
func IsIncident(name string) bool { return findIncidentStage(name).Name != "" }

func findIncidentStage(name string) procedure.Stage {
	return slicex.First(IncidentStages(), func(s procedure.Stage) bool { return s.Name == name })
}

// Decided is a decision about polling stations as the workflow gets it in the facts: what to do, and its notice
// without the reason.
type Decided struct {
	elections.Decision
	Notice procedure.Posted `json:"notice"`
}

// Notices returns the decision's notice if answer is Submit. It returns nil for any other answer, and for a nil d.
func (d *Decided) Notices(answer procedure.Answer) []procedure.Posted {
	if d == nil || answer != procedure.Submit {
		return nil
	}
	return []procedure.Posted{d.Notice}
}
