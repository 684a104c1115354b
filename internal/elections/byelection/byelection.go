// Package byelection declares the by-election of a residents' committee (居民委员会补选), which fills vacant seats
// for the rest of the term. From the nominations on, it runs like a regular election.
package byelection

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
const Kind = committee.ByElection

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var schemeFields = append(
	[]string{"mode", "chairs", "vices", "members", "size", "sitting", "voters", "representatives", "day"},
	election.OfficeFields...)

// Scheme is the first stage, in which the seats to fill and the dates are set. It is needed because a by-election
// that is opened automatically knows only its community.
var Scheme = procedure.Stage{
	Name:       election.SchemeStage,
	Title:      "补选方案",
	Segment:    "筹备",
	Does:       "确定补选的名额、方式和投票日",
	Editing:    procedure.Editing{EditsForm: true, Asks: schemeFields},
	Seat:       procedure.Seat{Role: procedure.ElectionCommittee, Where: procedure.AtCommunities},
	EscalateTo: procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets},
	Basis: procedure.Basis{
		Text: elections.LawCommittee + "第二十四条：由居民会议或者居民代表会议补选；期限为系统默认",
		Tag:  rules.Default,
	},
	Within:     procedure.Workdays("vacancy_scheme"),
	RemindDays: 2,
	Options: []procedure.Option{
		{Answer: procedure.Submit, Label: "公布补选方案", Said: "已公布", Effect: procedure.Forward},
	},
}

// stages returns Scheme followed by an election's stages from the roll to the street's review, adapted to keep
// the scheme's seats.
func stages(shared procedure.Procedure) []procedure.Stage {
	all := []procedure.Stage{Scheme}
	for _, s := range []procedure.Stage{
		election.Roll, election.Objections, election.Nomination, election.Vetting, election.LateVetting,
		election.Nominees, election.Preselection, election.Final, election.StandDown, election.Renomination,
		election.Revetting, election.Place, election.Proxies, election.Meeting, election.MoveDay, election.AddStation,
		election.Count, election.SuspendPoll, election.PollRuling, election.VoidBox, election.Repoll,
		election.RevokeBox, election.Witnessing, election.Arrange, election.MoveNext, election.NewDay,
		election.EarlyLeave, election.LateLeave, election.Disqualify, election.CorrectRoll, election.AddMobileVoters,
		election.MoreNominees, election.ChangePlace, election.MoreProxies, election.LateMeeting,
		election.Merged, election.WriteInVetting, election.Review, election.Bar,
	} {
		s, _ = shared.Stage(s.Name)
		if s.Amends != nil { // a by-election never waits for a Party election
			s.Amends = new(*s.Amends)
			s.Amends.During, s.Amends.Unless = withoutPartyWait(s.Amends.During), withoutPartyWait(s.Amends.Unless)
		}

		switch s.Name {
		case election.Roll.Name:
			s.Asks = []string{"voters", "representatives"}
		case election.Final.Name:
			if shared.Differences.Has(election.RollChangesWithFinalList) {
				s.Writes = []string{"people", "withdrawn", "deceased", "voters", "roll_note"}
			}
		case election.CorrectRoll.Name: // no representatives are chosen, so their women are not counted
			s.Writes = []string{"representatives", "roll_note"}
		case election.Review.Name: // nothing is handed over
			s.Options = slices.Clone(s.Options)
			s.Options[0].Then = nil
			s.Options[0].After = ""
			s.Options[0].Last = true
		}

		all = append(all, s)
	}
	return all
}

func withoutPartyWait(steps []string) []string {
	return slices.DeleteFunc(slices.Clone(steps), func(step string) bool { return step == procedure.WaitChild })
}

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declaration }

var declaration = declareToday().WithVersions(election.MidtermVersions, declareSteps)

func declareToday() procedure.Procedure {
	p := procedure.Procedure{
		Kind:      Kind,
		Version:   1,
		Name:      "居民委员会补选",
		Summary:   "补选出缺的居民委员会成员，任期至本届届满；选民名单、提名、投票和计票与换届选举相同。",
		Duration:  "约一个半月；成员不足 5 人的，3 个月内补选",
		Prepare:   []string{"现任成员和缺额", "补选方式（居民会议或居民代表会议）", "投票日"},
		Decides:   []string{"居民选举委员会组织", "居民或居民代表投票", "街道备案并颁发当选证书"},
		Voting:    election.PaperVoting,
		Prefix:    "BX",
		Pack:      election.PackID,
		Initiator: procedure.StreetOffice,
		Also:      []procedure.Role{procedure.CommunityDirector},

		ExOfficio: []procedure.Role{procedure.StreetOffice, procedure.CommunityDirector},

		Pauses: procedure.StreetOffice,
		FieldRules: procedure.FieldRules{
			Fixed:    []string{procedure.ClerksField},
			Early:    []string{"day"},
			Computed: election.ComputedFields(),
		},
		Ends:          map[procedure.CaseState]string{election.VoidState: "选举无效"},
		Withdrawal:    procedure.Withdrawal{Sealed: election.Count.Name, SealedWhy: "居民已投票，补选不得撤销。"},
		WaitTexts:     election.Waits(),
		Schema:        schema,
		PublicAnswers: election.PublicAnswers(),
		UI:            ui,
		Withheld:      election.Withheld(),
	}
	declareSteps(&p)
	return p
}

// declareSteps gives p the stages and the flowchart of its version.
func declareSteps(p *procedure.Procedure) {
	shared := election.SharedBy(*p)
	p.Stages = stages(shared)
	p.Graph = newFlowchart(shared)
	p.NoAddedSigners = shared.NoAddedSigners
	p.UnusedFields = shared.UnusedFields
	p.Withheld = shared.Withheld
	election.DeclareClerks(p)
	election.RefuseEarlierDays(p, Scheme)
}
