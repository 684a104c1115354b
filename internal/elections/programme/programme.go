// Package programme declares the procedure by which a street (a subdistrict office) runs the regular elections of its
// communities together (换届工作). The communities first elect the committees of their Communist Party organisations,
// and then their residents' committees, all on one day. The programme opens a case for each election in one step, and
// waits for the outcome of each.
package programme

import (
	_ "embed"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Kind is the name of the procedure.
const Kind procedure.Kind = "election-programme"

// The kinds of case that a programme opens for each community.
const (
	Party     = party.Kind
	Committee = election.Kind
)

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

// Elections names the part of the progress bar in which the communities elect.
const Elections = "各社区选举"

var (
	street = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtInitiator}
	basis  = procedure.Basis{
		Text: "城市居民委员会组织法（2025年修订）第十五条：街道办事处指导居民委员会的选举；通过本平台统一部署",
		Tag:  rules.Default,
	}
)

// The stages. Again is reached only if an election could not be opened.
var (
	Again = procedure.Stage{
		Name:    "again",
		Title:   "补部署",
		Segment: Elections,
		Does:    "处理选举部署失败的社区",
		Shows:   []string{"parts", "communities", "day", "party_day"},
		Basis:   basis,
		Seat:    street,
		Undated: "视具体原因办理，无统一期限",
		Options: []procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "原因已消除，重新部署",
				Said:   "重新部署",
				Effect: procedure.Forward,
				Then:   []string{"conclude"},
			},
			{
				Answer:  procedure.Abandon,
				Label:   "这些社区不随本次换届",
				Said:    "不随本次换届",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"conclude"},
			},
		},
	}
	Conclude = procedure.Stage{
		Name:    "conclude",
		Title:   "总结",
		Segment: "总结",
		Does:    "总结换届工作，报区民政局",
		Shows:   []string{"parts", "communities"},
		Basis:   basis,
		Seat:    street,
		Undated: "各社区全部办结后",
		Options: []procedure.Option{{
			Answer:  procedure.Submit,
			Label:   "已总结上报",
			Effect:  procedure.Forward,
			Opinion: true,
			After:   "按当前结果统计；重新选举须在总结前办结，其结果方可计入",
		}},
	}
)

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declaration }

// declaration is shared by all cases.
var declaration = declareToday().WithVersions(versions, declareVersion)

func declareToday() procedure.Procedure {
	return procedure.Procedure{
		Kind:       Kind,
		Version:    1,
		Name:       "换届工作",
		Summary:    "统一部署多个社区的党组织和居民委员会换届，党组织先行换届，各社区进度集中展示。",
		Duration:   "选举日前约 60 日部署，选举日后 15 日内办结",
		Prepare:    []string{"换届社区", "党员大会日期和选举日", "党组织和居民委员会的届次"},
		Decides:    []string{"各社区分别选举", "街道汇总"},
		Voting:     procedure.Voting{Clerks: procedure.Clerking{ForChildren: true}},
		FieldRules: procedure.FieldRules{Fixed: []string{procedure.ClerksField}},
		Prefix:     "HJ",
		Pack:       election.PackID,
		Initiator:  procedure.StreetOffice,
		Pauses:     procedure.StreetOffice,
		Children:   []procedure.Kind{party.Kind, election.Kind},
		Stages:     []procedure.Stage{Again, Conclude},
		Graph:      flowchart,
		Schema:     schema,
		UI:         ui,
	}
}
