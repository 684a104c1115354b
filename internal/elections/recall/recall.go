// Package recall declares the procedure by which residents remove members of their residents' committee
// (罢免居民委员会成员). Residents sign a petition with their reasons, the member may give a defence, and the
// committee calls a vote. The vote is held in the same way as the election was, and more than half of those who vote
// decide.
package recall

import (
	_ "embed"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Kind is the name of the procedure.
const Kind = committee.Recall

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var (
	street     = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
	district   = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
	director   = procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtCommunities}
	organisers = procedure.Seat{Role: procedure.ElectionCommittee, Where: procedure.AtCommunities}
)

var concerned = procedure.RecusalRule{Excludes: []procedure.PartyKind{committee.Concerned}}

// The stages, in the order in which people go through them.
var (
	Check = procedure.Stage{
		Name:       "check",
		Title:      "核实",
		Segment:    "提出",
		Does:       "核实联名的人数和罢免的理由",
		Shows:      []string{"received", "people", "reasons", "fresh", "roll_note"},
		Seat:       street,
		EscalateTo: district,
		Basis: procedure.Basis{
			Text: elections.LawCommittee + "第二十条：联名达到法定人数，写明理由；期限为系统默认",
			Tag:  rules.Default,
		},
		Within:      procedure.Workdays("recall_check"),
		RemindDays:  2,
		RecusalRule: concerned,
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer: procedure.Accept,
				Label:  "联名属实，通知罢免对象申辩",
				Said:   "联名属实",
				Effect: procedure.Forward,
				Then:   []string{"defence"},
			},
			{
				Answer:  procedure.Refuse,
				Label:   "联名不足或未写明理由，不予受理",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		}...),
	}
	Defence = procedure.Stage{
		Name:       "defence",
		Title:      "申辩",
		Segment:    "提出",
		Does:       "听取并登记被提出罢免成员的申辩意见",
		Shows:      groundFields,
		Seat:       street,
		EscalateTo: district,
		Basis: procedure.Basis{
			Text: elections.LawCommittee + "第二十条：被提出罢免的成员有权提出申辩意见；期限为系统默认",
			Tag:  rules.Default,
		},
		Within:      procedure.Days("recall_defence"),
		RemindDays:  2,
		RecusalRule: concerned,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"defence", "verified"},
			Writes:    []string{"roll_note"},
		},
		Options: []procedure.Option{{
			Answer: procedure.Submit,
			Label:  "登记完毕，召集投票",
			Said:   "已登记",
			Effect: procedure.Forward,
			Then:   []string{"call"},
		}},
	}
	// Call is the stage in which the residents' committee calls the vote. It goes to the street instead if the
	// committee misses its deadline, or if the chair is to be recalled (see ByStreet).
	Call = procedure.Stage{
		Name:       "call",
		Title:      "召集投票",
		Segment:    "投票",
		Does:       "确定并公布投票的日期、时间和地点",
		Shows:      groundFields,
		Seat:       director,
		EscalateTo: street,
		Basis: procedure.Basis{
			Text:   elections.LawCommittee + "第二十条；期限为系统默认的 3 个月",
			Tag:    rules.Default,
			Figure: "recall_vote",
		},
		Undated: "收到罢免要求后 3 个月内投票，提前 10 日通知",
		Silence: procedure.Noted,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"mode", "representatives", "voters", "day", "hours", "stations"},
		},
		RecusalRule: concerned,
		Options: []procedure.Option{{
			Answer:      procedure.Submit,
			Label:       "公布投票的日期",
			Said:        "已公布",
			Effect:      procedure.Forward,
			Then:        []string{"count"},
			OffPlatform: true,
		}},
	}
	Count     = forRecall(election.Count)
	Witnesses = forRecall(election.Witnessing)
	Again     = procedure.Stage{
		Name:        "again",
		Title:       "重新投票",
		Segment:     "投票",
		Does:        "确定并公布重新投票的日期",
		Seat:        organisers,
		EscalateTo:  street,
		Basis:       procedure.DefaultBasis(election.ProvisionVoid, "收回的选票多于发出的，投票无效"),
		Undated:     "法律未规定期限",
		Editing:     procedure.Editing{EditsForm: true, Asks: []string{"next"}, Writes: []string{"hours"}},
		RecusalRule: concerned,
		Options: []procedure.Option{{
			Answer: procedure.Submit,
			Label:  "公布重新投票的日期",
			Said:   "已公布",
			Effect: procedure.Forward,
			Then:   []string{"count"},
		}},
	}
	Change = committee.ChangeStage("结果").Showing("people", "serving")
)

// forRecall adapts a counting stage of an election to a recall: it cites art. 20 and recuses the members concerned.
func forRecall(s procedure.Stage) procedure.Stage {
	s.Basis = procedure.Basis{Text: elections.LawCommittee + "第二十条", Tag: rules.TextRead}
	return committee.WithRecusal(s)
}

// ByStreet assigns the stage Call to the street, for a recall of the chair or after the committee's deadline. No law
// covers this.
func ByStreet(s procedure.Stage) procedure.Stage {
	s.Seat = street
	s.EscalateTo = district
	s.Silence = procedure.Duty
	s.Basis = procedure.Basis{
		Text: "系统默认：居民委员会逾期未召集，或主任被提出罢免的，由街道办事处召集",
		Tag:  rules.Default,
	}
	return s
}

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declaration }

var declaration = declareToday().WithVersions(election.MidtermVersions, declareSteps)

func declareToday() procedure.Procedure {
	p := procedure.Procedure{
		Kind:      Kind,
		Version:   1,
		Name:      "罢免居民委员会成员",
		Summary:   "登记居民联名提出的罢免要求，听取罢免对象的申辩，按选举时的方式投票表决。",
		Duration:  "收到罢免要求后 3 个月内投票；通过的，5 日内公布并备案",
		Prepare:   []string{"写明理由的联名罢免要求", "联名人数和全体人数", "选举时的方式和名单"},
		Decides:   []string{"街道核实联名", "居民委员会召集", "居民投票表决"},
		Voting:    election.PaperVoting,
		Prefix:    "BM",
		Pack:      election.PackID,
		Initiator: procedure.StreetOffice,
		Also:      []procedure.Role{procedure.CommunityDirector},

		ExOfficio: []procedure.Role{procedure.StreetOffice},

		Pauses:     procedure.StreetOffice,
		Withdrawal: procedure.Withdrawal{Sealed: Count.Name, SealedWhy: "居民已投票，罢免要求不得撤回。"},
		Stages: slices.Concat([]procedure.Stage{
			Check, Defence, Call, MoveDay, Vacated, Merged, Count,
		}, incidentStages(), []procedure.Stage{Witnesses, Again, Change}),
		Graph:         flowchart,
		Schema:        schema,
		PublicAnswers: procedure.PublicAnswers{Opinions: procedure.OpinionsOf(append(incidentStages(), MoveDay)...)},
		UI:            ui,
		WaitTexts:     election.Waits(),
	}
	p.Fixed = []string{procedure.ClerksField}
	p.Subjects = []string{"people.name"}
	election.DeclareClerks(&p)
	return p
}

// declareSteps changes today's declaration into that of the version with p's differences.
func declareSteps(p *procedure.Procedure) {
	election.DeclareClerks(p)
	election.RefuseEarlierDays(p, Call, Again)
	p.EditStage(election.CountEndsByAnswer, Count, func(s *procedure.Stage) { s.EndsWhenReady = false })
}
