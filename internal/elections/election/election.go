package election

import (
	_ "embed"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file declares the stages of an election. A stage is one step of the procedure, and says who acts, on which
// legal basis and by when. A procedure.Seat is the rule that finds the responsible official, and is not a seat on the
// elected committee.

// Kind is the workflow type of the procedure.
const Kind procedure.Kind = "election"

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var (
	street = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
	// Outgoing finds the director of the residents' committee whose term ends, and later that of the new one.
	// organisers finds the election committee (选举委员会), which runs the election.
	Outgoing   = procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtCommunities}
	organisers = procedure.Seat{Role: procedure.ElectionCommittee, Where: procedure.AtCommunities}
	witness    = procedure.Seat{Role: procedure.Witness, Where: procedure.AtCommunities}
)

// PaperVoting says who votes and who counts in an election, a by-election and a recall.
var PaperVoting = procedure.Voting{
	Voters:     "居民",
	Board:      procedure.Elections,
	Organisers: []procedure.Role{procedure.ElectionCommittee},
	Witnesses:  []procedure.Role{procedure.Witness, procedure.StreetOffice},
}

const (
	undatedPlanned      = "办理日期根据选举日倒排"
	undatedOnPollingDay = "投票当日办理"
)

// Replace is the answer with which the street sends a list of people back to have some of them replaced.
const Replace procedure.Answer = "replace"

// StandIn is the answer with which the street gives the new committee's work to whoever holds the director's post now.
const StandIn procedure.Answer = "stand_in"

func singleSubmitOption(label string) []procedure.Option {
	return []procedure.Option{{Answer: procedure.Submit, Label: label, Effect: procedure.Forward}}
}

func legalBasis(article string, tag rules.Confidence) procedure.Basis {
	return procedure.Basis{Text: article, Tag: tag}
}

// The stages, in the order in which people go through them.
var (
	MeetingNotice = procedure.Stage{
		Name:       "meeting_notice",
		Title:      "居民会议通知",
		Segment:    "筹备",
		Does:       "公布居民会议的时间和议题",
		Shows:      []string{"day", "chooser"},
		Undated:    undatedPlanned,
		Basis:      legalBasis(elections.LawCommittee+"第二十六条", rules.TextRead),
		Seat:       Outgoing,
		EscalateTo: street,
		Options: []procedure.Option{{
			Answer:  procedure.Publish,
			Label:   "公布会议通知",
			Effect:  procedure.Forward,
			Opinion: true,
		}},
	}
	Audit = procedure.Stage{
		Name:        "audit",
		Title:       "离任审计",
		Segment:     "筹备",
		Does:        "公布居民委员会主任的离任审计结果",
		Shows:       []string{"community", "term"},
		Undated:     undatedPlanned,
		Basis:       legalBasis(elections.LawCommittee+"第三十八条", rules.TextRead),
		Seat:        street,
		RecusalRule: communityRecuses,
		Options: []procedure.Option{
			{
				Answer:       procedure.Publish,
				Label:        "公布审计结果",
				Effect:       procedure.Forward,
				Opinion:      true,
				OpinionTitle: "审计结果",
			},
		},
	}
	Committee = procedure.Stage{
		Name:       "committee",
		Title:      "选举委员会",
		Segment:    "筹备",
		Does:       "推选居民选举委员会，登记并公布名单",
		Shows:      []string{"chooser"},
		Undated:    undatedPlanned,
		Basis:      legalBasis(elections.LawCommittee+"第十五条", rules.TextRead),
		Seat:       Outgoing,
		EscalateTo: street,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      slices.Concat([]string{"organisers", "reserves", "meetings"}, OfficeFields),
		},
		Options: singleSubmitOption("公布选举委员会名单"),
	}
	Method = procedure.Stage{
		Name:       "method",
		Title:      "选举办法",
		Segment:    "筹备",
		Does:       "提请居民（代表）会议通过选举办法，并登记选举方式和名额",
		Shows:      []string{"day"},
		Undated:    undatedPlanned,
		Basis:      legalBasis(elections.LawCommittee+"第十四条", rules.TextRead),
		Seat:       organisers,
		EscalateTo: street,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"meetings", "mode", "chairs", "vices", "members", "delegates"},
		},
		Options: singleSubmitOption("办法已通过，公布选民登记公告"),
	}

	Roll = procedure.Stage{
		Name:        elections.RollStage,
		Title:       "选民名单",
		Segment:     "登记",
		Does:        "核定并公布选民名单",
		Shows:       []string{"mode"},
		Undated:     undatedPlanned,
		RecusalRule: candidatesRecuse,
		Basis:       legalBasis(elections.LawCommittee+"第十六条、第十七条", rules.TextRead),
		Seat:        organisers,
		EscalateTo:  street,
		Editing:     procedure.Editing{EditsForm: true, Asks: []string{"voters", "representatives", "women"}},
		Options:     singleSubmitOption("公布选民名单"),
	}
	Objections = procedure.Stage{
		Name:        "decision",
		Title:       "名单申诉",
		Segment:     "登记",
		Does:        "答复对选民名单的申诉，公布更正",
		Shows:       []string{"voters"},
		Undated:     undatedPlanned,
		RecusalRule: candidatesRecuse,
		Basis:       legalBasis(elections.LawCommittee+"第十七条", rules.TextRead),
		Seat:        organisers,
		EscalateTo:  street,
		Options: []procedure.Option{
			{
				Answer:   procedure.Submit,
				Label:    "无申诉，或均已答复并公布",
				Effect:   procedure.Forward,
				Requires: elections.OnElectorate,
			},
			{
				Answer:   procedure.Publish,
				Label:    "名单有更正，公布补充公告",
				Said:     "已更正并公布",
				Effect:   procedure.Forward,
				Opinion:  true,
				Requires: elections.OnElectorate,
			},
		},
	}

	Nomination = procedure.Stage{
		Name:           "nomination",
		Title:          "提名",
		Segment:        "候选人",
		Does:           "登记被提名人",
		Shows:          []string{"chairs", "vices", "members"},
		Undated:        undatedPlanned,
		RecusalRule:    candidatesRecuse,
		OptionalDuring: WaitNominations,
		Basis:          legalBasis(elections.LawCommittee+"第十八条", rules.TextRead),
		Seat:           organisers,
		EscalateTo:     street,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"people", particularsField},
			Writes:    []string{"withdrawn", "deceased", "reinstated"},
		},
		Options: singleSubmitOption("保存名单，提名截止后交街道审查"),
	}
	Vetting = asVettingStage(procedure.Stage{
		Name:        "vetting",
		Title:       "资格审查",
		Segment:     "候选人",
		Does:        "审查被提名人的资格，合格的随即公布",
		Undated:     undatedPlanned,
		RecusalRule: communityRecuses,
		Basis:       legalBasis(elections.LawCommittee+"第十八条", rules.TextRead),
		Seat:        street,
		Options: []procedure.Option{
			{
				Answer:   procedure.Agree,
				Label:    "提交审查结论，公布被提名人名单",
				Said:     "已审查",
				Effect:   procedure.Forward,
				Requires: elections.OnDays,
			},
			sendBackOption("nomination"),
		},
	})
	Preselection = procedure.Stage{
		Name:    "preselection",
		Title:   "预选",
		Segment: "候选人",
		Does:    "组织预选，登记各被提名人的得票",
		Undated: undatedPlanned,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"pre_issued", "pre_returned", "pre_votes"},
			Anew:      true,
			Writes:    []string{"people"},
		},
		RecusalRule: candidatesRecuse,
		Basis:       procedure.DefaultBasis(timetable.ProvisionPreselection, "被提名人过多的，先预选"),
		Seat:        organisers,
		EscalateTo:  street,
		Options:     singleSubmitOption("登记预选结果"),
	}
	Final = procedure.Stage{
		Name:    "final",
		Title:   "正式候选人和投票安排",
		Segment: "候选人",
		Undated: undatedPlanned,
		Does:    "公布正式候选人，以及投票的时间、地点和方式",
		Shows:   []string{"day", "ranking", "unfit"},
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      slices.Concat(Place.Asks, Proxies.Asks),
			Writes:    []string{"people", "withdrawn", "deceased"},
		},
		RecusalRule: candidatesRecuse,
		Basis:       procedure.DefaultBasis("final_notice", "选举日的 5 日前公布"),
		Seat:        organisers,
		EscalateTo:  street,
		Reviews:     []string{},
		Options: withNominateOption([]procedure.Option{{
			Answer: procedure.Submit,
			Label:  "公布候选人、投票时间和地点",
			Effect: procedure.Forward,
			After:  "打印选票和选民证，组织候选人与居民见面，等待投票日",
		}}, "补充提名"),
	}

	Place = procedure.Stage{
		Name:           "place",
		Title:          "投票安排",
		Segment:        "投票",
		Does:           "公布投票的时间、地点和方式",
		Shows:          []string{"day", "voters"},
		Undated:        undatedPlanned,
		RecusalRule:    candidatesRecuse,
		OptionalDuring: WaitPlace,
		Basis:          procedure.DefaultBasis("place_notice", "选举日的 5 日前公布"),
		Seat:           organisers,
		EscalateTo:     street,
		Editing:        procedure.Editing{EditsForm: true, Asks: []string{"hours", "stations", "staff"}},
		Options:        singleSubmitOption("公布投票时间和地点"),
	}
	Proxies = procedure.Stage{
		Name:           "proxies",
		Title:          "委托投票",
		Segment:        "投票",
		Does:           "核对并公布委托投票名单",
		Shows:          []string{"day", "mode"},
		Undated:        undatedPlanned,
		RecusalRule:    candidatesRecuse,
		OptionalDuring: WaitProxies,
		Basis:          legalBasis(elections.LawCommittee+"第十九条", rules.TextRead),
		Seat:           organisers,
		EscalateTo:     street,
		Editing:        procedure.Editing{EditsForm: true, Asks: []string{"proxies"}},
		Options:        singleSubmitOption("公布委托投票名单"),
	}
	// Meeting is the stage in which the candidates meet the residents, while the poll is being prepared. It publishes
	// no notice. The questions and answers are only kept in the case's record.
	Meeting = procedure.Stage{
		Name:        "candidates_meeting",
		Title:       "候选人见面会",
		Segment:     "投票",
		Does:        "组织候选人与居民见面，回答居民的问题",
		Shows:       []string{"day"},
		Undated:     undatedPlanned,
		RecusalRule: candidatesRecuse,
		Basis:       legalBasis(elections.LawCommittee+"第十八条", rules.TextRead),
		Seat:        organisers,
		EscalateTo:  street,
		Options: []procedure.Option{{
			Answer:  procedure.Submit,
			Label:   "见面会已经召开，写明时间、地点和问答情况",
			Said:    "见面会已经召开",
			Effect:  procedure.Forward,
			Opinion: true,
		}},
	}
	Count = procedure.Stage{
		Name:               elections.CountStage,
		Title:              "投票计票",
		Segment:            "投票",
		Does:               "组织投票，当日开箱计票，两人分别录入计票单",
		Next:               "录入计票单",
		Shows:              stationFields,
		Undated:            undatedOnPollingDay,
		RecusalRule:        candidatesRecuse,
		EndsWhenReady:      true,
		EndsOnlyIfPrompted: true,
		Basis:              legalBasis(elections.LawCommittee+"第十九条", rules.TextRead),
		Seat:               organisers,
		EscalateTo:         street,
		Options: []procedure.Option{
			{
				Answer:   procedure.Submit,
				Label:    "计票单已核对一致，请监票人确认",
				Effect:   procedure.Forward,
				Requires: elections.OnSheets,
				Then:     []string{"witness"},
			},
		},
	}
	Witnessing = procedure.Stage{
		Name:        "witness",
		Title:       "监票",
		Segment:     "投票",
		Does:        "确认计票结果",
		Undated:     undatedOnPollingDay,
		RecusalRule: procedure.RecusalRule{Excludes: candidatesRecuse.Excludes, Confirms: []string{Count.Name}},
		Reviews:     []string{},
		Basis:       legalBasis(elections.LawCommittee+"第十九条", rules.TextRead),
		Seat:        witness,
		EscalateTo:  street,
		Options: []procedure.Option{
			{
				Answer:      procedure.Agree,
				Label:       "确认结果，当场公布",
				Said:        "已确认",
				Effect:      procedure.Forward,
				OffPlatform: true,
			},
			{
				Answer:  procedure.Object,
				Label:   "数字有疑问，重新清点",
				Said:    "重新清点",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"count"},
			},
		},
	}
	Arrange = procedure.Stage{
		Name:        "arrange",
		Title:       "再次投票",
		Segment:     "投票",
		Does:        "确定并公布再次投票的日期和候选人",
		Shows:       []string{"day"},
		Undated:     "另行选举最迟在选举日后 10 日",
		RecusalRule: candidatesRecuse,
		Basis:       procedure.DefaultBasis("second_ballot", "当日或选举日后 10 日内"),
		Seat:        organisers,
		EscalateTo:  street,
		Editing:     procedure.Editing{EditsForm: true, Asks: []string{"next", "runners"}, Writes: []string{"hours"}},
		Reviews:     []string{},
		Options:     withNominateOption(singleSubmitOption("公布再次投票的日期"), "候选人不足，先补充提名"),
	}
	NewDay = procedure.Stage{
		Name:        "new_day",
		Title:       "另定选举日",
		Segment:     "投票",
		Does:        "另定选举日并公布",
		Undated:     "法律未规定期限",
		Editing:     procedure.Editing{EditsForm: true, Writes: []string{"day"}},
		RecusalRule: candidatesRecuse,
		Basis:       legalBasis(elections.LawCommittee+"第十九条", rules.TextRead),
		Seat:        street,
		Options:     singleSubmitOption("公布新的选举日"),
	}

	Review = procedure.Stage{
		Name:             elections.ReviewStage,
		Title:            "备案",
		Segment:          "交接",
		Does:             "备案，颁发当选证书",
		Shows:            []string{"barred"},
		Undated:          "法律要求及时办理",
		AwaitsCorrection: true,
		RecusalRule:      communityRecuses,
		Basis:            procedure.DefaultBasis(provisionCertificates, "审查当选人的资格，颁发当选证书，备案"),
		Seat:             street,
		Options: []procedure.Option{
			{
				Answer:      procedure.Agree,
				Label:       "予以备案，颁发当选证书",
				Said:        "已备案",
				Effect:      procedure.Forward,
				After:       "打印当选证书并颁发；社区完成工作移交、公布监督委员会名单后，选举即办结",
				OffPlatform: true,
			},
			{
				Answer:  procedure.Object,
				Label:   "有人当选无效，重新确定",
				Said:    "有人当选无效",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"bar"},
			},
			{
				Answer:   Recount,
				Label:    "按申诉的处理要求，重新清点",
				Said:     "重新清点",
				Effect:   procedure.Forward,
				Opinion:  true,
				Danger:   true,
				Then:     []string{"count"},
				Replaced: true,
			},
		},
	}
	Bar = procedure.Stage{
		Name:        "bar",
		Title:       "当选无效",
		Segment:     "交接",
		Does:        "登记当选无效的人员名单",
		Undated:     "法律要求及时办理",
		RecusalRule: communityRecuses,
		Basis:       legalBasis(elections.LawCommittee+"第二十二条", rules.TextRead),
		Seat:        street,
		Editing:     procedure.Editing{EditsForm: true, Asks: []string{"barred"}, Irrevocable: true},
		Options: []procedure.Option{
			{
				Answer:  procedure.Submit,
				Label:   "公布当选无效及理由",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"review"},
			},
			{
				Answer:  procedure.Abandon,
				Label:   "无人当选无效，返回备案",
				Said:    "无人当选无效",
				Effect:  procedure.Stop,
				Opinion: true,
				After:   "结果不变，街道备案",
			},
		},
	}
	// Appointment waits for the elected chair to get the director's post, and is skipped if the post already matches
	// the result. The task ends by itself once an administrator has changed the post. It is assigned to the street so
	// that somebody is responsible for the delay. Only a version with WaitForChair asks it.
	Appointment = procedure.Stage{
		Name:          elections.AppointmentStage,
		Title:         "新主任任职",
		Segment:       "交接",
		Does:          "请系统管理员为当选的主任（主任暂缺时为主持工作的人员）办理任职；调整后本待办自动办结，工作移交等待办随即转交新任主任",
		Shows:         []string{"day"},
		AbsentIn:      NoWaitForChair,
		Undated:       undatedPlanned,
		RemindDays:    5,
		EndsWhenReady: true,
		NoEarlierDay:  true,
		Reviews:       []string{},
		Basis:         legalBasis("系统默认：新一届居民委员会的事务由当选的主任办理", rules.Default),
		Seat:          street,
		Options: []procedure.Option{
			{
				Answer:   procedure.Submit,
				Label:    "新主任已经任职",
				Said:     "新主任已经任职",
				Effect:   procedure.Forward,
				Requires: elections.OnDirector,
			},
			{
				Answer:  StandIn,
				Label:   "暂无法调整，写明原因，由现任「社区主任」代为登记",
				Said:    "由现任代为登记",
				Effect:  procedure.Forward,
				Opinion: true,
			},
		},
	}
	// Handover is recorded by the committee that takes over, whose members were candidates. The election
	// committee presides.
	Handover = procedure.Stage{
		Name:        "handover",
		Title:       "工作移交",
		Segment:     "交接",
		Does:        "在选举委员会主持、街道监督下移交工作，各方在清单上签字",
		Undated:     undatedPlanned,
		Basis:       legalBasis(elections.LawCommittee+"第二十五条", rules.TextRead),
		Seat:        Outgoing,
		EscalateTo:  street,
		RecusalRule: unseatedRecuse,
		Options:     singleSubmitOption("已移交，各方已在清单上签字"),
	}
	Leaders = procedure.Stage{
		Name:        elections.LeadersStage,
		Title:       "小组长和监督委员会",
		Segment:     "交接",
		Does:        "推选居民小组长和居务监督委员会，公布名单",
		Undated:     undatedPlanned,
		Basis:       procedure.DefaultBasis("leaders", "新一届居民委员会产生后 15 日内"),
		Seat:        Outgoing,
		EscalateTo:  street,
		RecusalRule: unseatedRecuse,
		Editing:     procedure.Editing{EditsForm: true, Asks: []string{"supervisors", "group_leaders"}},
		Options:     singleSubmitOption("公布名单"),
	}
)

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declaration }

// declaration is built once, because drawing its flowchart takes time.
var declaration = declareToday().WithVersions(versions, declareVersion)

func declareToday() procedure.Procedure {
	p := procedure.Procedure{
		Kind:      Kind,
		Version:   1,
		Name:      "居民委员会换届选举",
		Summary:   "涵盖从部署到交接的全过程，日程根据选举日倒排；计票单由两人分别录入，系统依法判定当选结果。",
		Duration:  "选举日前约 60 日开始；选举日后 10 日内移交工作，15 日内推选小组长和居务监督委员会",
		Prepare:   []string{"选举日", "选举委员会推选方式（居民会议或居民代表会议）", "届次"},
		Decides:   []string{"居民选举委员会组织", "居民投票", "街道备案并颁发当选证书"},
		Voting:    PaperVoting,
		Prefix:    "XJ",
		Pack:      PackID,
		Initiator: procedure.StreetOffice,
		Pauses:    procedure.StreetOffice,

		ExOfficio: []procedure.Role{procedure.StreetOffice},

		Withdrawal: procedure.Withdrawal{
			Sealed:    Roll.Name,
			SealedToo: Count.Name,
			SealedWhy: "选民名单公布后，选举不得撤销；需要推迟的，请办理「变更选举日」或「再次投票改期」；" +
				"因社区即将撤销等原因不再选举的，请运行监控人员办理「终止办件」，系统随即发布终止公告。",
		},
		Ends: map[procedure.CaseState]string{VoidState: "选举无效"},
		Stages: []procedure.Stage{
			MeetingNotice, Audit, Committee, Method, Roll, Objections, Nomination, Vetting, LateVetting, Nominees,
			Preselection, Final, StandDown, Renomination, Revetting, Place, Proxies, Meeting, MoveDay, AddStation,
			Count, SuspendPoll, PollRuling, VoidBox, Repoll, RevokeBox, Witnessing, Arrange, MoveNext, NewDay,
			EarlyLeave, LateLeave, Disqualify, CorrectRoll, AddMobileVoters, ChangeOrganisers, Merged, WriteInVetting,
			MoreNominees, ChangePlace, MoreProxies, LateMeeting,
			Review, Bar, Appointment, Handover, Leaders,
		},
		NoAddedSigners: true,
		WaitTexts:      Waits(),
		Schema:         schema,
		PublicAnswers:  PublicAnswers(),
		UI:             ui,
		Withheld:       Withheld(),
		FieldRules:     procedure.FieldRules{Fixed: []string{procedure.ClerksField}, Computed: ComputedFields()},
	}
	DeclareClerks(&p)
	p.Graph = newFlowchart(p)
	return p
}

// offices returns the offices that the form has seats for, from the highest down, without candidates.
func (f Form) offices() []rules.Contest {
	var all []rules.Contest
	for _, c := range []rules.Contest{
		{Office: rules.Chair, Seats: f.Chairs},
		{Office: rules.ViceChair, Seats: f.Vices},
		{Office: rules.Member, Seats: f.Members},
	} {
		if c.Seats > 0 {
			all = append(all, c)
		}
	}
	return all
}

// The keys of rules without a number that a province may have written into law: see rules.Sources.
const (
	provisionOneOffice    = "one_office"
	provisionRenomination = "renomination"
	provisionStaff        = "staff"
	provisionCertificates = "certificates"

	// ProvisionVoid voids a vote with more ballots returned than issued.
	ProvisionVoid = "void"
)

// PackID identifies the rule pack of elections, the table of legal periods and limits from which the plan is made.
const PackID = "local.xw.election"
