// Package departure declares the procedure by which a member leaves a residents' committee during its term
// (居民委员会成员职务终止). Either the member resigns and the residents' meeting accepts that, or the office ends by
// law.
package departure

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
const Kind = committee.Departure

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var (
	street   = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
	district = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
	director = procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtCommunities}
)

var concerned = procedure.RecusalRule{Excludes: []procedure.PartyKind{committee.Concerned}}

// The stages. A resignation goes through Adopt, and an end of office by law through Verify.
var (
	Adopt = procedure.Stage{
		Name:       "adopt",
		Title:      "审议辞职",
		Segment:    "审议",
		Does:       "召开居民（代表）会议审议辞职，登记结果",
		Shows:      groundFields,
		Seat:       director,
		EscalateTo: street,
		Basis: procedure.Basis{
			Text: elections.LawCommittee +
				"第二十一条：书面提出，经居民会议或居民代表会议通过；系统默认：6 个月内未审议的，视为辞职",
			Tag:    rules.Default,
			Figure: "resignation",
		},
		Undated: "提出书面辞职后 6 个月内审议",
		Silence: procedure.Noted,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"held", "body", "eligible", "present", "yes", "roll_note"},
			Anew:      true,
		},
		RecusalRule: concerned,
		Options: []procedure.Option{
			{
				Answer:     procedure.Submit,
				Label:      "登记会议结果",
				Said:       "已登记会议结果",
				Effect:     procedure.Forward,
				Attachment: true,
				Then:       []string{"change"},
			},
			{
				Answer:  procedure.Abandon,
				Label:   "本人在会议通过前撤回辞职",
				Said:    "本人撤回辞职",
				Effect:  procedure.Stop,
				Opinion: true,
			},
		},
	}
	Verify = procedure.Stage{
		Name:       "verify",
		Title:      "核实",
		Segment:    "审议",
		Does:       "核实职务自行终止的事实和文书",
		Shows:      groundFields,
		Seat:       street,
		EscalateTo: district,
		Basis: procedure.Basis{
			Text: elections.LawCommittee + "第二十三条、第三十七条：职务自行终止；核实的期限为系统默认",
			Tag:  rules.Default,
		},
		Within:      procedure.Workdays("departure_check"),
		RemindDays:  1,
		RecusalRule: concerned,
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "事实清楚，职务终止",
				Said:   "职务终止",
				Effect: procedure.Forward,
				Then:   []string{"change"},
			},
			{
				Answer:  procedure.Object,
				Label:   "事实不成立，继续任职",
				Said:    "事实不成立",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		}...),
	}
	// Change is the stage that publishes the departure. The workflow offers its refusal only if Facts.Doubt is set.
	Change = withRefusal(committee.ChangeStage("公布")).Showing(groundFields...)
)

// withRefusal returns a copy of s with one more answer, which ends the case because the resignation has
// not taken effect.
func withRefusal(s procedure.Stage) procedure.Stage {
	s.Options = append(slices.Clone(s.Options), procedure.Option{
		Answer:  procedure.Object,
		Label:   "经核实不属实，继续任职",
		Said:    "辞职不成立",
		Effect:  procedure.Stop,
		Opinion: true,
		Danger:  true,
	})
	return s
}

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declaration }

var declaration = declareToday().WithVersions(election.MidtermVersions, nil)

func declareToday() procedure.Procedure {
	return procedure.Procedure{
		Kind:      Kind,
		Version:   1,
		Name:      "居民委员会成员职务终止",
		Summary:   "成员辞职的，由居民会议或居民代表会议审议；丧失行为能力、被判刑、连续两次不称职的，职务自行终止。",
		Duration:  "辞职申请在 6 个月内审议；职务终止后 5 日内公布并备案",
		Prepare:   []string{"书面辞职，或证明职务终止的文书", "居民委员会现有成员人数"},
		Decides:   []string{"居民会议或居民代表会议审议辞职", "街道核实、公布并备案"},
		Prefix:    "ZZ",
		Pack:      election.PackID,
		Initiator: procedure.CommunityDirector,
		Also:      []procedure.Role{procedure.StreetOffice},

		ExOfficio: []procedure.Role{procedure.StreetOffice},

		Pauses:      procedure.StreetOffice,
		EndsOffices: true,
		Withdrawal:  procedure.Withdrawal{Sealed: Adopt.Name, SealedWhy: "辞职已审议，无法撤回。"},
		Stages:      []procedure.Stage{Adopt, Verify, Change},
		Graph:       flowchart,
		Schema:      schema,
		UI:          ui,
		Withheld:    withheld(),
		Subjects:    []string{"name"},
	}
}
