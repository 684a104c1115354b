// Package party declares the regular election of the committee of a community's Communist Party organisation
// (社区党组织换届选举). The organisation asks for permission, and candidates are recommended and checked for
// eligibility (vetted). A meeting of members elects the committee, which elects its secretary, and the superior Party
// committee approves the result.
//
// The official text of the regulation was not at hand, so its articles are not cited. Where the sources disagree, the
// district chooses in its rule pack (majority_base).
package party

import (
	_ "embed"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Kind is the name of the procedure.
const Kind procedure.Kind = "party"

// PackID identifies the rule pack, the district's table of periods and limits for this procedure.
const PackID = "local.xw.party"

// The codes of its notices (procedure.Posted.What).
const (
	NoticeCandidates = "candidates" // 候选人预备人选公示
	NoticeResult     = "result"
)

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

const law = "中国共产党基层组织选举工作条例（2020）"

var (
	secretary = procedure.Seat{Role: procedure.PartySecretary, Where: procedure.AtCommunities}
	street    = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
	district  = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
	members   = procedure.Seat{Role: procedure.AdmissionMember, Where: procedure.AtTarget}

	// partyOffice finds the official who acts for the superior committee. If the street (subdistrict) has no Party
	// office, its stages go to the official that the variable street finds.
	partyOffice = procedure.Seat{Role: procedure.StreetParty, Where: procedure.AtStreets}
)

// withoutPartyOffice gives a stage of the Party office to the street's community office.
func withoutPartyOffice(s procedure.Stage) procedure.Stage {
	if s.Seat == partyOffice {
		s.Seat, s.Fallback = street, ""
	}
	return s
}

// Candidate marks a person as involved in the case because they stand or were elected. The outgoing secretary still
// convenes the meeting, but no candidate vets, rules or approves.
const Candidate procedure.PartyKind = "candidate"

// interested bars the candidates and the electing community from the stages that judge the election.
var interested = procedure.RecusalRule{Excludes: []procedure.PartyKind{Candidate, procedure.Electing}}

func newBasis(text string, tag rules.Confidence) procedure.Basis {
	return procedure.Basis{Text: text, Tag: tag}
}

func submitOnlyOptions(label string) []procedure.Option {
	return []procedure.Option{{Answer: procedure.Submit, Label: label, Effect: procedure.Forward}}
}

// Amend is the answer with which the street returns a request to the secretary.
const Amend procedure.Answer = "amend"

// NoQuorum is the answer that records a meeting to which too few came. There is no count sheet to attach.
const NoQuorum procedure.Answer = "no_quorum"

// countFields are the fields with the count of a members' meeting.
var countFields = []string{
	"held", "due", "present", "issued", "returned", "votes", "again", "more", "fewer", "explanation",
}

// The stages. Their order is defined in workflows/elections/party.go.
var (
	// Request is asked if the street (the subdistrict office) has opened the case, because only the Party
	// organisation itself may ask to hold the election. It is also asked after the street has returned a request.
	Request = procedure.Stage{
		Name:       "request",
		Title:      "请示",
		Segment:    "请示",
		Seat:       secretary,
		Does:       "核对党组织名称、届次、名额和大会日期，请示换届；已推荐出人选的，一并填写",
		Shows:      []string{"community"},
		EscalateTo: street,
		Basis:      newBasis(law+"：换届选举先报上级党组织同意", rules.ExcerptRead),
		Undated:    "无统一期限，请为批复、推荐和联审留足时间",
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      Recommend.Asks,
			Writes:    []string{"organisation", "term", "day", "seats"},
		},
		Options: []procedure.Option{
			{Answer: procedure.Submit, Label: "向街道党工委请示", Said: "已请示", Effect: procedure.Forward},
		},
	}
	Reply = procedure.Stage{
		Name:       "reply",
		Title:      "批复",
		Segment:    "请示",
		Does:       "批复换届请示，选定联审部门",
		Shows:      []string{"organisation", "term", "day", "seats"},
		Seat:       partyOffice,
		Fallback:   street.Role,
		EscalateTo: district,
		Basis:      newBasis(law+"：换届选举先报上级党组织同意；期限为系统默认", rules.Default),
		Within:     procedure.Workdays("reply"),
		RemindDays: 3,
		Editing:    procedure.Editing{EditsForm: true, Asks: []string{departmentsField, procedure.ClerksField}},
		RecusalRule: procedure.RecusalRule{
			Excludes: interested.Excludes,
			Confirms: []string{Request.Name},
			Approves: true,
		},
		Options: []procedure.Option{
			{Answer: procedure.Agree, Label: "同意换届", Effect: procedure.Forward, OffPlatform: true},
			{
				Answer:    Amend,
				Label:     "退回修改",
				Said:      "退回修改",
				Effect:    procedure.Forward,
				Opinion:   true,
				SkipsForm: true,
				Returns:   true,
				Gained:    true,
				Then:      []string{Request.Name},
			},
			{
				Answer:      procedure.Object,
				Label:       "暂不换届",
				Effect:      procedure.Stop,
				Opinion:     true,
				Danger:      true,
				OffPlatform: true,
			},
		},
	}
	Recommend = procedure.Stage{
		Name:       "recommend",
		Title:      "推荐",
		Segment:    "候选人",
		Does:       "组织党员推荐和群众推荐，提出人选",
		Shows:      []string{"seats"},
		Seat:       secretary,
		EscalateTo: street,
		Basis:      newBasis("各地普遍做法：两推一选；期限为系统默认", rules.Default),
		Within:     procedure.Days("recommend"),
		RemindDays: 3,
		Editing:    procedure.Editing{EditsForm: true, Asks: []string{"people", particularsField, "contact"}},
		Options:    submitOnlyOptions("提交人选"),
	}
	Vetting = procedure.Stage{
		Name:        "vetting",
		Title:       "联审",
		Segment:     "候选人",
		Does:        "审查人选的资格",
		Shows:       []string{"term"},
		Seat:        members,
		EscalateTo:  district,
		RecusalRule: interested,
		Basis:       newBasis("系统默认：各部门同时审查，任一部门不同意即更换人选", rules.Default),
		Within:      procedure.Workdays("vetting"),
		RemindDays:  3,
		Options: []procedure.Option{
			{Answer: procedure.Agree, Label: "未发现问题", Effect: procedure.Forward},
			{
				Answer:  procedure.Object,
				Label:   "有人选不宜作为候选人",
				Said:    "有不宜人选",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
			},
		},
	}
	Approve = procedure.Stage{
		Name:        "approve",
		Title:       "批准候选人",
		Segment:     "候选人",
		Does:        "批准候选人预备人选；已在社区张贴公示的，请在「实际办理日期」中填写张贴日期",
		Shows:       []string{"day"},
		Seat:        partyOffice,
		Fallback:    street.Role,
		EscalateTo:  district,
		RecusalRule: interested,
		Basis:       newBasis(law+"：候选人预备人选报上级党组织批准；期限为系统默认", rules.Default),
		Within:      procedure.Workdays("approve"),
		RemindDays:  2,
		Options: procedure.DoneElsewhere([]procedure.Option{
			{Answer: procedure.Agree, Label: "批准，公示人选", Effect: procedure.Forward},
			{
				Answer:  procedure.Object,
				Label:   "更换人选",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"recommend"},
			},
		}...),
	}
	Assembly = procedure.Stage{
		Name:             "meeting",
		Title:            "党员大会",
		Segment:          "选举",
		Does:             "召开党员大会选举，登记计票结果；委员会已选出书记的，一并填写",
		Shows:            []string{"day", "seats"},
		Seat:             secretary,
		EscalateTo:       street,
		AwaitsCorrection: true,
		Basis:            newBasis(law+"：应到会人数的五分之四以上到会，无记名投票，差额选举", rules.ExcerptRead),
		Undated:          "公示期满后召开，日期由党组织确定",
		PlannedIn:        []string{"day"},
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      slices.Concat(countFields, Session.Asks),
			DayField:  "held",
			Anew:      true,
		},
		Options: []procedure.Option{
			{
				Answer:     procedure.Submit,
				Label:      "登记选举结果",
				Said:       "已登记",
				Effect:     procedure.Forward,
				Attachment: true,
			},
			{
				Answer: NoQuorum,
				Label:  "登记到会人数不足",
				Said:   "到会人数不足",
				Effect: procedure.Forward,
				After:  "重新召开党员大会",
				Gained: true,
			},
		},
	}
	Base = procedure.Stage{
		Name:        "base",
		Title:       "认定",
		Segment:     "选举",
		Does:        "认定得票超过实到会人数一半、但未超过应到会人数一半的人员是否当选",
		Shows:       []string{"explanation"},
		Seat:        partyOffice,
		Fallback:    street.Role,
		EscalateTo:  district,
		RecusalRule: interested,
		Basis:       newBasis(law+"的相关引文不一致：过半数的计算基数为应到会人数还是实到会人数，由上级党组织认定", rules.Default),
		Undated:     "须核对条例正式文本后认定",
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer:  procedure.Agree,
				Label:   "以实到会计算，当选",
				Said:    "当选",
				Effect:  procedure.Forward,
				Opinion: true,
			},
			{
				Answer:  procedure.Object,
				Label:   "以应到会计算，未当选",
				Said:    "未当选",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"session"},
			},
		}...),
	}
	// Runoff is asked only if the street's ruling would elect more people than there are seats, because the last of
	// them have equal votes.
	Runoff = procedure.Stage{
		Name:       "runoff",
		Title:      "再次投票",
		Segment:    "选举",
		Does:       "组织党员对得票相同者再次投票，登记结果",
		Seat:       secretary,
		EscalateTo: street,
		Basis:      newBasis(law+"：得票相同、不能确定当选人的，就得票相同的人重新投票", rules.ExcerptRead),
		Undated:    "认定后尽快召开，日期由党组织确定",
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"runoff_held", "runoff_present", "runoff_issued", "runoff_returned", "again"},
			DayField:  "runoff_held",
		},
		Options: []procedure.Option{{
			Answer:     procedure.Submit,
			Label:      "登记再次投票的结果",
			Said:       "已登记",
			Effect:     procedure.Forward,
			Attachment: true,
		}},
	}
	Session = procedure.Stage{
		Name:       "session",
		Title:      "选举书记",
		Segment:    "选举",
		Does:       "召开新委员会第一次会议，选举书记、副书记，报告结果",
		Seat:       secretary,
		EscalateTo: street,
		Basis:      newBasis(law+"：书记、副书记由委员会等额选举；期限为系统默认", rules.Default),
		Within:     procedure.Workdays("report"),
		RemindDays: 1,
		Editing:    procedure.Editing{EditsForm: true, Asks: []string{"secretary", "deputies"}},
		Options: []procedure.Option{{
			Answer:     procedure.Submit,
			Label:      "报告选举结果",
			Said:       "已报告",
			Effect:     procedure.Forward,
			Attachment: true,
		}},
	}
	Approval = procedure.Stage{
		Name:        "approval",
		Title:       "批准",
		Segment:     "批准",
		Does:        "批准书记、副书记",
		Shows:       []string{"explanation"},
		Seat:        partyOffice,
		Fallback:    street.Role,
		EscalateTo:  district,
		RecusalRule: interested,
		Basis:       newBasis("党章第三十一条：书记、副书记选举产生后报上级党组织批准；期限为系统默认", rules.Default),
		Within:      procedure.Workdays("approval"),
		RemindDays:  3,
		Options: procedure.DoneElsewhere([]procedure.Option{
			{Answer: procedure.Agree, Label: "批准，公布结果", Effect: procedure.Forward, Last: true},
			{
				Answer:  procedure.Object,
				Label:   "不批准，重新选举书记",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"session"},
			},
		}...),
	}
)

// Merged is there only when the community is merged into another while the election runs.
var Merged = newMergedStage()

func newMergedStage() procedure.Stage {
	s := elections.MergedStage("批准")
	s.Seat, s.Fallback = partyOffice, street.Role
	return s.Showing("term", "day")
}

// Display is the basis for displaying the names before the meeting.
var Display = newBasis("系统默认：候选人预备人选公示 5 个工作日", rules.Default)

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declaration }

// declaration is shared by all cases.
var declaration = declareToday().WithVersions(versions, declareVersion)

func declareToday() procedure.Procedure {
	stages := []procedure.Stage{
		Request, Reply, Recommend, Vetting, Approve, Disqualify, MoveDay, Assembly, Recheck, Base, Runoff, Refill,
		RunoffRecheck, Session, Unseat, Merged, Approval, Handover,
	}
	return procedure.Procedure{
		Kind:      Kind,
		Version:   1,
		Name:      "社区党组织换届选举",
		Summary:   "涵盖请示、推荐、联审、党员大会选举和批准各环节。到会人数、差额比例和得票是否过半数由系统按规则判定。",
		Duration:  "约两个月：批复、推荐、联审、公示 5 个工作日、召开大会、批准",
		Prepare:   []string{"届次", "委员名额", "大会日期"},
		Decides:   []string{"街道党工委批复", "各部门联审", "党员大会选举", "街道党工委复核计票并批准"},
		Voting:    procedure.Voting{Voters: "党员", Clerks: declareClerks(stages)},
		Prefix:    "DZ",
		Pack:      PackID,
		Initiator: procedure.PartySecretary,

		ExOfficio: []procedure.Role{procedure.StreetOffice},

		Pauses:         procedure.StreetOffice,
		Withdrawal:     procedure.Withdrawal{Sealed: Assembly.Name, SealedWhy: "党员大会召开后，选举不得撤销。"},
		Stages:         stages,
		NoAddedSigners: true,
		Displays: []procedure.Display{
			{What: NoticeCandidates, Title: "人选公示", Basis: Display, Before: []string{Assembly.Name}},
		},
		Graph:         flowchart,
		Schema:        schema,
		PublicAnswers: procedure.PublicAnswers{Opinions: procedure.OpinionsOf(MoveDay, Unseat)},
		UI:            ui,
		Withheld:      withheld(),
	}
}
