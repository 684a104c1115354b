// Package ruling declares the procedures in which an authority decides about an election: a complaint against its
// result (选举结果申诉), its annulment (认定选举无效), and the postponement of a regular election (换届延期). Each is
// a case of its own. The election sees its effect as an elections.Ruling.
package ruling

import (
	_ "embed"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

//go:embed complaint.json
var complaintSchema []byte

//go:embed complaint_ui.json
var complaintUI []byte

//go:embed annulment.json
var annulmentSchema []byte

//go:embed annulment_ui.json
var annulmentUI []byte

var (
	street   = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
	district = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
)

// Accused marks a person as involved in a case because the complaint is against them.
const Accused procedure.PartyKind = "accused"

var interestedRecuse = procedure.RecusalRule{
	Excludes: []procedure.PartyKind{election.Candidate, procedure.Electing, Accused},
}

// The keys of the settings in the rule pack, the district's table of legal periods and limits.
const (
	DecisionFigure = "complaint_decision"
	AppealFigure   = "complaint_appeal"
)

// Level holds the stages of the authority that decides, which is the street (the subdistrict office) or the district
// above it.
type Level struct{ Decide, Recount, Reseat, Annul procedure.Stage }

// The levels.
var (
	Street   = newLevel(street, "", "")
	District = newLevel(district, "_district", "区级")
)

// newLevel returns the stages for one authority. seat is the rule that finds its responsible official. suffix is
// appended to the names of the stages, and prefix precedes their titles.
func newLevel(seat procedure.Seat, suffix, prefix string) Level {
	forward := func(a procedure.Answer, label, said, after string) procedure.Option {
		return procedure.Option{
			Answer:  a,
			Label:   label,
			Said:    said,
			After:   after,
			Effect:  procedure.Forward,
			Opinion: true,
		}
	}

	// An answer that leaves the result as it is may have been decided on paper. The others take effect here.
	upholding := func(a procedure.Answer, label, said string) procedure.Option {
		option := forward(a, label, said, "公布处理结果；办理意见将写入对申诉人的书面答复")
		option.OffPlatform = true
		return option
	}

	decide := procedure.Stage{
		Name:        "decide" + suffix,
		Title:       prefix + "处理申诉",
		Segment:     "处理",
		Does:        "调查申诉，作出处理决定",
		Seat:        seat,
		EscalateTo:  district,
		Basis:       procedure.DefaultBasis(DecisionFigure, "收到书面申诉后 30 日内作出处理决定"),
		RecusalRule: interestedRecuse,
		Within:      procedure.Days(DecisionFigure),
		RemindDays:  5,
		Options: []procedure.Option{
			upholding(procedure.Object, "申诉不成立，维持选举结果", "不成立"),
			upholding(procedure.Keep, "反映的问题属实，不影响选举结果", "属实，不影响结果"),
			forward(election.Recount, "计票有疑问，重新清点", "重新清点", "清点后登记结果，再答复申诉人"),
			forward(election.Annul, "申诉成立，认定选举或者当选无效", "成立", "随后填写无效范围，公布后生效"),
			{Answer: procedure.Abandon, Label: "申诉人撤回申诉", Said: "已撤回", Effect: procedure.Stop, Opinion: true},
		},
	}

	unchanged := upholding(procedure.Keep, "已清点，以当前公布的结果为准", "已重新清点")
	unchanged.Attachment = true
	recount := procedure.Stage{
		Name:        elections.RecountStage + suffix,
		Title:       prefix + "重新清点",
		Segment:     "处理",
		Seat:        seat,
		EscalateTo:  district,
		Does:        "组织重新清点封存的选票，登记结果",
		Undated:     "在处理申诉的期限内办结",
		RecusalRule: interestedRecuse,
		Basis:       procedure.DefaultBasis(DecisionFigure, "申诉涉及计票的，重新清点封存的选票"),
		Options: []procedure.Option{
			unchanged,
			forward(Reseat, "已备案的结果有误，按清点的结果更正", "更正结果",
				"随后填写更正的当选人或数据，公布后生效"),
			forward(election.Annul, "公布的当选人有误，认定无效", "当选人有误", "随后填写无效范围，公布后生效"),
		},
	}

	annul := procedure.Stage{
		Name:         "annul" + suffix,
		Title:        prefix + "认定无效",
		Segment:      "处理",
		Does:         "填写无效范围和理由并公布",
		Seat:         seat,
		EscalateTo:   district,
		NoEarlierDay: true,
		Basis:        procedure.Basis{Text: "系统默认：选举违反程序的，由街道或区级机关认定无效", Tag: rules.Default},
		Undated:      "查清后及时认定",
		RecusalRule:  interestedRecuse,
		Editing: procedure.Editing{
			EditsForm:   true,
			Asks:        []string{"scope", "offices", "winners", "ground", "from", "reason"},
			Irrevocable: true,
		},
		Options: []procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "公布无效的认定",
				Said:   "认定无效",
				Effect: procedure.Forward,
				After:  "立即生效，不可撤回，也不可经复核撤销；街道随后确定重新选举的日期",
			},
			{
				Answer:  procedure.Abandon,
				Label:   "不认定无效",
				Said:    "不认定无效",
				Effect:  procedure.Stop,
				Opinion: true,
				After:   "选举结果不变",
			},
		},
	}

	return Level{Decide: decide, Recount: recount, Reseat: newReseatStage(seat, suffix, prefix), Annul: annul}
}

// Repeat sets the day on which a void election is held again.
var Repeat = procedure.Stage{
	Name:             "repeat",
	Title:            "重新选举",
	Segment:          "重新选举",
	Does:             "登记居民代表会议确定的日期，发起重新选举",
	Seat:             street,
	EscalateTo:       district,
	AwaitsCorrection: true,
	NoEarlierDay:     true,
	Basis:            procedure.DefaultBasis(election.RepeatFigure, "认定无效后 30 日内重新选举"),
	Within:           procedure.Days("void_scheduling"),
	RemindDays:       1,
	Editing:          procedure.Editing{EditsForm: true, Asks: []string{"day"}, Irrevocable: true},
	RecusalRule:      procedure.RecusalRule{Excludes: []procedure.PartyKind{election.Candidate, procedure.Electing}},
	Options: []procedure.Option{
		{
			Answer: procedure.Submit,
			Label:  "发起重新选举，公布选举日",
			Said:   "已定日期",
			Effect: procedure.Forward,
			Last:   true,
		},
		{Answer: procedure.Abandon, Label: "已经另行发起选举", Said: "另行发起", Effect: procedure.Stop, Opinion: true},
	},
}

// Complaints returns the procedure for a complaint about an election's result (选举结果申诉).
func Complaints() procedure.Procedure {
	p := baseProcedure()
	p.Kind = elections.Complaint
	p.Name = "选举结果申诉"
	p.Prefix = "XS"
	p.Summary = "居民对换届选举或补选结果有异议的，可向街道或区级机关书面申诉，选举办结后仍可提出。处理期间结果仍然有效。备案后自查发现登记有误的，也通过本事项更正。"
	p.Duration = "收到后 30 日内作出处理决定；不服的，15 日内向上一级申请复核"
	p.Prepare = []string{"书面申诉及收到日期", "申诉人的姓名和电话"}
	p.Decides = []string{"收到申诉的街道或区级机关处理", "对处理决定不服的，由上一级机关复核"}
	p.Bound, p.SealedWhy = true, "申诉只能由申诉人撤回，由办理人在办理时登记。"
	p.Stages = procedure.AllShowing(complaintFields,
		Street.Decide, District.Decide, Street.Recount, District.Recount, Street.Reseat, District.Reseat, Street.Annul,
		District.Annul, Repeat,
	)
	p.Graph = complaintFlowchart
	p.Schema, p.UI = complaintSchema, complaintUI
	return p
}

// Annulments returns the procedure that declares an election void (认定选举无效).
func Annulments() procedure.Procedure {
	p := baseProcedure()
	p.Kind = elections.Annulment
	p.Name = "认定选举无效"
	p.Prefix = "WX"
	p.Summary = "街道或区级机关发现选举违反程序的，认定整个选举、部分职务的选举或个别人员的当选无效；备案、办结后仍可认定。"
	p.Duration = "认定无效后 30 日内重新选举"
	p.Prepare = []string{"涉及的社区和选举", "查明的事实"}
	p.Decides = []string{"街道或区级机关认定", "街道发起重新选举"}
	p.Bound, p.SealedWhy = true, "不再认定的，请在待办中点击「不认定无效」。已公布的认定不可撤销。"
	p.Stages = procedure.AllShowing(annulmentFields, Street.Annul, District.Annul, Repeat)
	p.Graph = annulmentFlowchart
	p.Schema, p.UI = annulmentSchema, annulmentUI
	return p
}

// baseProcedure returns the settings that the procedures for complaints and annulments share.
func baseProcedure() procedure.Procedure {
	return procedure.Procedure{
		Version:   1,
		Pack:      election.PackID,
		Initiator: procedure.StreetOffice,
		Also:      []procedure.Role{procedure.GovernmentOffice},
		ExOfficio: []procedure.Role{procedure.StreetOffice, procedure.GovernmentOffice},
		Pauses:    procedure.GovernmentOffice,
		Ends:      map[procedure.CaseState]string{procedure.Rejected: "结果维持"},
	}
}
