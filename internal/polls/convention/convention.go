// Package convention declares the procedure for revising a residents' convention (居民公约修订), the rules of conduct
// that a community gives itself. The residents' committee writes a draft, residents comment on it, and their assembly
// decides. The street (the subdistrict office) then records the convention or has unlawful parts corrected, and it is
// published.
package convention

import (
	_ "embed"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Kind is the name of the procedure.
const Kind procedure.Kind = "convention"

// The id of the rule pack, which is the district's table of periods and limits, and the keys of its values.
const (
	PackID        = "cn.rcl2025.convention"
	StudyPeriod   = "study"          // 社区党组织研究
	OpinionPeriod = "opinions"       // 草案征求意见
	MeetingNotice = "meeting_notice" // 会议的通知
	ReportPeriod  = "report"         // 报送备案
	FilingPeriod  = "filing"         // 街道备案
	DisplayPeriod = "display"        // 公布后的居务公开
)

// The codes of its notices (procedure.Posted.What).
const (
	NoticeOpinions = "opinions" // 草案征求意见
	NoticeMeeting  = "notice"   // 会议通知
	NoticeAdopted  = "display"  // 居务公开
)

// Correct is the answer with which the street orders unlawful parts of a convention to be corrected.
const Correct procedure.Answer = "correct" // 责令改正

// CalledOnPaper is the answer that makes the draft final for a meeting whose notice has already been posted in the
// community.
const CalledOnPaper procedure.Answer = "called-on-paper" // 会议通知已张贴

const calledOnPaperLabel = "已定稿，会议通知此前已张贴"

// Redraft is the answer with which the committee revises a draft that the meeting has rejected.
const Redraft procedure.Answer = "redraft" // 修改草案

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var (
	committee = procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtInitiator}
	secretary = procedure.Seat{Role: procedure.PartySecretary, Where: procedure.AtInitiator}
	street    = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
	district  = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
)

// The stages. Their order is defined in workflows/polls/convention.go.
var (
	Study = procedure.Stage{
		Name:    "study",
		Title:   "党组织研究",
		Segment: "起草",
		Does:    "研究公约草案",
		Shows:   []string{"why", "text", "studied_on", "draft_posted"},
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第三十条：重要事项先经社区党组织研究；期限为系统默认的 5 个工作日",
			Tag:  rules.Default,
		},
		Seat:       secretary,
		Within:     procedure.Workdays(StudyPeriod),
		RemindDays: 2,
		EscalateTo: street,
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "同意，公示草案征求意见",
				Effect: procedure.Forward,
				Then:   []string{"draft"},
			},
			{Answer: procedure.Object, Label: "暂不修订", Effect: procedure.Stop, Opinion: true, Danger: true},
		}...),
	}
	Draft = procedure.Stage{
		Name:    "draft",
		Title:   "定稿",
		Segment: "起草",
		Does:    "汇总意见，确定公约文本",
		Shows:   []string{"why", "text"},
		Binding: true,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"body", "meeting_day", "meeting_time", "meeting_place"},
			Writes:    []string{procedure.Application},
		},
		Basis:      procedure.Basis{Text: "系统默认：汇总居民的意见，确定文本，再发出会议通知", Tag: rules.Default},
		Seat:       committee,
		EscalateTo: street,
		Undated:    "定稿时间视意见数量而定，无统一期限",
		Options: []procedure.Option{
			{
				Answer:  procedure.Submit,
				Label:   "已定稿，通知开会表决",
				Said:    "已定稿",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"assembly"},
			},
			{
				Answer:      CalledOnPaper,
				Label:       calledOnPaperLabel,
				OffPlatform: true,
				Said:        "已定稿",
				Effect:      procedure.Forward,
				Opinion:     true,
				Then:        []string{"assembly"},
			},
			{
				Answer:  procedure.Abandon,
				Label:   "不再修订",
				Said:    "不再修订",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
	Assembly = procedure.Stage{
		Name:    "assembly",
		Title:   "会议决定",
		Segment: "决定",
		Does:    "召开会议，登记到会和同意的人数",
		Shows:   []string{"body", "text"},
		Binding: true,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{calledField, "held", "eligible", "present", "yes", "next_meeting_day"},
			DayField:  "held",
			Anew:      true,
		},
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第二十七条、第二十九条、第三十条：居民会议过半数到会，或者受其授权的居民代表会议三分之二以上到会，到会的过半数同意",
			Tag:  rules.TextRead,
		},
		Seat:       committee,
		EscalateTo: street,
		Undated:    "会议召开后登记，开会日期由居民委员会确定",
		PlannedIn:  []string{"meeting_day", "next_meeting_day"},
		Options: []procedure.Option{
			{
				Answer:     procedure.Submit,
				Label:      "登记会议结果",
				Said:       "已登记会议结果",
				Effect:     procedure.Forward,
				Attachment: true,
				Then:       []string{"filing"},
			},
		},
	}
	// Rejection keeps the case open after a meeting that has not adopted the draft, so that mistyped numbers can still
	// be corrected.
	Rejection = procedure.Stage{
		Name:       "rejection",
		Title:      "未通过处理",
		Segment:    "决定",
		Does:       "核对会议人数，决定是否继续修订",
		Shows:      []string{"body"},
		AbsentIn:   RejectionEndsCase,
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：会议未通过的，由居民委员会决定是否继续修订", Tag: rules.Default},
		Seat:       committee,
		EscalateTo: street,
		Undated:    "是否继续修订由居民委员会决定，无统一期限",
		Options: []procedure.Option{
			{
				Answer: Redraft,
				Label:  "修改草案，再次表决",
				Said:   "修改草案",
				Effect: procedure.Forward,
				Then:   []string{"draft"},
			},
			{
				Answer:  procedure.Abandon,
				Label:   "人数无误，不再修订",
				Said:    "不再修订",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
	// Report is asked only in the versions that have ReportIsATask.
	Report = procedure.Stage{
		Name:    "report",
		Title:   "报送备案",
		Segment: "备案",
		Does:    "将通过的公约报送街道备案",
		Shows:   []string{"text"},
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第三十条、第三十一条：居民公约报街道备案；期限为系统默认的 10 日",
			Tag:  rules.Default,
		},
		Seat:       committee,
		Within:     procedure.Days(ReportPeriod),
		RemindDays: 3,
		EscalateTo: street,
		Options: []procedure.Option{
			{
				Answer:     procedure.Submit,
				Label:      "已报送街道",
				Said:       "已报送",
				Effect:     procedure.Forward,
				Attachment: true,
				Then:       []string{"filing"},
			},
		},
	}
	Filing = procedure.Stage{
		Name:    "filing",
		Title:   "街道备案",
		Segment: "备案",
		Does:    "审查公约是否合法并备案",
		Shows:   []string{calledField, "text"},
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第三十一条：违反法律、法规的，区、街道可以责令改正；期限为系统默认的 10 个工作日",
			Tag:  rules.Default,
		},
		Seat:       street,
		Within:     procedure.Workdays(FilingPeriod),
		RemindDays: 3,
		EscalateTo: district,
		Reviews:    []string{"title", "text", "body", "held", "eligible", "present", "yes"},
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer: procedure.Accept,
				Label:  "予以备案，可以公布",
				Said:   "已备案",
				Effect: procedure.Forward,
				Then:   []string{"publication"},
			},
			{
				Answer:  Correct,
				Label:   "有违法内容，责令改正",
				Said:    "责令改正",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"draft"},
			},
		}...),
	}
	Publication = procedure.Stage{
		Name:       "publication",
		Title:      "公布",
		Segment:    "公布",
		Does:       "公布居民公约",
		Shows:      []string{"text"},
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：备案后 5 个工作日内公布", Tag: rules.Default},
		Seat:       committee,
		Within:     procedure.Workdays("publication"),
		RemindDays: 2,
		EscalateTo: street,
		Options: procedure.DoneElsewhere(
			procedure.Option{Answer: procedure.Publish, Label: "公布并在居务公开栏公示", Effect: procedure.Forward},
		),
	}
)

// The legal bases of the display periods.
var (
	Opinions = procedure.Basis{Text: "系统默认：草案公示 7 日征求意见", Tag: rules.Default}
	Notice   = procedure.Basis{
		Text: "城市居民委员会组织法（2025年修订）第二十六条：居民会议提前 10 日通知；居民代表会议照此办理",
		Tag:  rules.TextRead,
	}
	Display = procedure.Basis{Text: "城市居民委员会组织法（2025年修订）第三十四条：居务公开不少于 15 日", Tag: rules.TextRead}
)

// Procedure returns today's declaration. ForFiling gives a case's own.
func Procedure() procedure.Procedure { return declaration }

var declaration = declareToday().WithVersions(versions, declareVersion)

// declareToday returns the procedure with today's steps.
func declareToday() procedure.Procedure {
	return procedure.Procedure{
		Kind:     Kind,
		Version:  1,
		Name:     "居民公约修订",
		Summary:  "修订居民公约：听取居民意见，由居民会议决定，报街道备案后公布。",
		Duration: "草案公示 7 日；居民会议提前 10 日通知；备案后公布，公示不少于 15 日",
		Prepare: []string{
			"公约草案全文",
			"修订原因及内容",
			"表决主体：全体居民、户代表，或受居民会议授权的居民代表",
		},
		Decides:    []string{"社区党组织先行研究", "居民会议或居民代表会议决定", "街道备案"},
		Voting:     procedure.Voting{Voters: "居民会议"},
		FieldRules: procedure.FieldRules{Early: []string{"body"}},
		Prefix:     "GY",
		Pack:       PackID,
		Initiator:  procedure.CommunityDirector,
		Pauses:     street.Role,
		Stages:     []procedure.Stage{Study, Draft, Assembly, Rejection, Report, Filing, Publication},
		Displays: []procedure.Display{
			{What: NoticeOpinions, Title: "草案公示", Basis: Opinions, Before: []string{Draft.Name}, MayBeOnPaper: true},
			{What: NoticeMeeting, Title: "会议通知", Basis: Notice, Before: []string{Assembly.Name}, MayBeOnPaper: true},
		},
		Graph:  drawFlowchart(nil),
		Schema: schema,
		UI:     ui,
	}
}
