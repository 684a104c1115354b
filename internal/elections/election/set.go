package election

import (
	_ "embed"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// An election publishes a series of numbered public notices (公告 no. 1 to 17), such as the list of voters and the
// list of candidates. This file loads their templates, and decides which notices are published when an official
// completes (answers) a stage.
//
// The numbers and texts are in JSON files, because localities number the notices differently. People's names are
// added only when a notice is stored: see Shared.writeNotice.

//go:embed notices.json
var notices []byte

// partialNotices holds the templates for a by-election, which fills vacant seats. Its notices do not form a numbered
// series.
//
//go:embed notices_partial.json
var partialNotices []byte

// noticeTemplate describes one kind of notice: its code (What), its text, who issues it and when.
type noticeTemplate struct {
	What  string `json:"what"`
	No    string `json:"no"` // 第几号; empty: it has no number
	Title string `json:"title"`
	By    string `json:"by"` // street, outgoing or committee
	// After names the stage whose completion publishes the notice. If it is empty, the notice is published when the
	// case is filed. If Answer is set, only that answer to the stage publishes it.
	After  string           `json:"after"`
	Answer procedure.Answer `json:"answer"`
	Day    string           `json:"day"` // milestone on which it is due; empty: nothing plans it
	If     string           `json:"if"`  // a key of noticeConditions; empty: every election has it
	// Added is true for a notice that the first releases did not have. Set it on every new notice. Otherwise an
	// election that is already running would, when its workflow is replayed, publish a notice that its recorded
	// events lack.
	Added bool   `json:"added"`
	Local bool   `json:"local"` // see procedure.Posted
	Text  string `json:"text"`
}

// condition says when an election has a notice. If holds is nil, only the answer that publishes the notice decides.
type condition struct {
	label string
	holds func(Facts) bool
}

var noticeConditions = map[string]condition{
	"assembly":       {"由居民会议推选选举委员会时", func(f Facts) bool { return f.Chooser != Representatives }},
	"delegates":      {"同时推选居民代表时", func(f Facts) bool { return f.Delegates > 0 }},
	"delegates_list": {"同时推选居民代表时", func(f Facts) bool { return f.Chosen > 0 }},
	"households":     {"每户派代表选举时", func(f Facts) bool { return f.Mode == rules.HouseholdReps }},
	"corrected":      {label: "选民名单有更正时"},
	"enrolled":       {"补选另行编制选民名单时", func(f Facts) bool { return !f.Days["registration_from"].IsZero() }},
	"replaced":       {"选举委员会成员被提名时", func(f Facts) bool { return f.Replace > 0 }},
	"crowded":        {"被提名人过多、须预选时", func(f Facts) bool { return f.Crowded }},
	"preselected":    {label: "被提名人过多、须预选时"},
	"stood_down":     {label: "有候选人退出或去世时"},
	"reprinted":      {label: "投票日发放选票前有候选人退出或去世时"},
	"retired":        {label: "发放选票后有人退出或去世时"},
	"renominated":    {label: "补充提名时"},
	"shifted":        {"选民名单晚于提名开始日公布时", func(f Facts) bool { return f.Shifted }},
	"staff":          {"已登记工作人员时", func(f Facts) bool { return f.Staff > 0 }},
	"mobile":         {"设流动票箱时", func(f Facts) bool { return f.Mobile > 0 }},
	"writers":        {"已登记代写人员时", func(f Facts) bool { return f.Writers > 0 }},
	"proxies":        {label: "可以委托投票时"},
	"again":          {label: "须再次投票时"},
	"new_day":        {label: "另定选举日时"},
	"barred":         {label: "有人当选无效时"},
}

// The codes of an election's notices (procedure.Posted.What).
const (
	NoticeDay         = "day"
	NoticeAudit       = "audit"
	NoticeMeeting     = "meeting"
	NoticeCommittee   = "committee"
	NoticeRoll        = "roll"
	NoticeDelegates   = "delegates_list"
	NoticeCorrected   = "corrected"
	NoticeReplaced    = "replaced"
	NoticeNominees    = "nominees"
	NoticePreselected = "preselected"
	NoticeFinal       = "final"
	NoticeStoodDown   = "stood_down"
	NoticeReprinted   = "reprinted"
	NoticeRetired     = "retired"
	NoticeRenominated = "renominated"
	NoticeAgain       = elections.NoticeAgain
	NoticeNewDay      = "new_day"
	NoticePlace       = "place"
	NoticeStaff       = "staff"
	NoticeMobile      = "mobile"
	NoticeWriters     = "writers"
	NoticeProxies     = "proxies"
	NoticeResult      = elections.NoticeResult
	NoticeBarred      = "barred"
	NoticeLeaders     = "leaders"

	noticeRegistration  = "registration"
	noticeDelegatesCall = "delegates"
	noticeHouseholds    = "households"
	noticeNomination    = "nomination"
	noticePreselection  = "preselection"
	noticeVoidRules     = "void"
)

// The codes of the notices that AmendmentNotice words. They have no number.
const (
	NoticeRollChanged      = "roll_changed"
	NoticeMobileAdded      = "mobile_added"
	NoticeOrganisers       = "organisers_changed"
	NoticeDisqualified     = "disqualified"
	NoticeDisqualifiedLate = "disqualified_late" // while a ballot is open, or if a result may change
)

// Registered is the pseudo-stage that triggers the notice of nomination: the first publication of the roll.
const Registered = "registered"

var (
	electionTemplates   = sync.OnceValue(func() []noticeTemplate { return mustParseTemplates(notices) })
	byElectionTemplates = sync.OnceValue(func() []noticeTemplate { return mustParseTemplates(partialNotices) })
)

func mustParseTemplates(raw []byte) (list []noticeTemplate) {
	if err := json.Unmarshal(raw, &list); err != nil {
		panic("notices of an election: " + err.Error()) // the files are embedded, and a test reads them
	}
	return list
}

// noticeTemplates returns the notices that the election can have, in their order.
func (f Facts) noticeTemplates() []noticeTemplate {
	if f.Partial {
		return byElectionTemplates()
	}
	return electionTemplates()
}

var templatesByCode = sync.OnceValue(func() map[string]noticeTemplate {
	all := map[string]noticeTemplate{}
	for _, p := range electionTemplates() {
		all[p.What] = p
	}
	return all
})

// noticeNumber returns the number of a notice in this election. A local numbering overrides the default.
func (f Facts) noticeNumber(p noticeTemplate) string {
	if own, has := f.Numbers[p.What]; has {
		return own
	}
	return p.No
}

// NoticeDue identifies a notice that an answer publishes. What is the notice's code.
type NoticeDue struct {
	What  string
	Added bool // elections that began before there was this notice have none
}

// NoticesAfter returns the notices that an answer to a stage publishes, in order; none if a further
// nomination must come first.
func (f Facts) NoticesAfter(stage string, answer procedure.Answer) (all []NoticeDue) {
	switch {
	case answer == procedure.Abandon || answer == Nominate:
		return nil
	case f.Lacking && (stage == Vetting.Name || stage == Revetting.Name || stage == Arrange.Name):
		return nil
	case stage == WriteInVetting.Name && f.Voided:
		stage = Bar.Name
	case stage == MoveDay.Name:
		stage = NewDay.Name
	case stage == MoveNext.Name:
		stage = Arrange.Name
	case stage == Revetting.Name && answer == procedure.Agree && f.ReplacesMore:
		all = append(all, NoticeDue{NoticeReplaced, true})
	case stage == Final.Name:
		for _, what := range f.Republished {
			all = append(all, NoticeDue{what, true})
		}
	}

	stages := f.stagesPublishedBy(stage, answer)
	for _, p := range f.noticeTemplates() {
		holds := noticeConditions[p.If].holds
		if slices.Contains(stages, p.After) && (p.Answer == "" || p.Answer == answer) && (holds == nil || holds(f)) {
			all = append(all, NoticeDue{p.What, p.Added})
		}
	}

	return all
}

// announce returns the notices that an answer publishes, without the parts that name people.
func (f Facts) announce(stage string, answer procedure.Answer, on hook.NoticeInputs) []procedure.Posted {
	if IsIncident(stage) {
		return f.Decided.Notices(answer)
	}
	if notice, has := f.AmendmentNotice(stage); has && answer == procedure.Submit {
		return []procedure.Posted{notice}
	}

	due := f.NoticesAfter(stage, answer)
	if stage == Roll.Name && f.Nominated == 0 {
		due = append(due, f.NoticesAfter(Registered, answer)...)
	}
	posted := make([]procedure.Posted, len(due))
	for i, h := range due {
		posted[i] = f.NoticeAfterCount(h.What, on.Counted)
	}

	return posted
}

// listNoticeSeries returns all notices that an election or a by-election can have.
func listNoticeSeries(facts []byte) ([]elections.Issue, error) {
	var f Facts
	if err := json.Unmarshal(facts, &f); err != nil {
		return nil, err
	}

	var all []elections.Issue
	for _, p := range f.noticeTemplates() {
		stage := f.publishingStage(p.After)
		all = append(all, elections.Issue{
			What:      p.What,
			No:        f.noticeNumber(p),
			Title:     p.Title,
			By:        f.issuer(p.By),
			Stage:     stage,
			Milestone: p.Day,
			If:        noticeConditions[p.If].label,
		})
	}

	return all, nil
}

// ReadNumbers parses local notice numbers, such as "result=17,leaders=17-1,void=" (empty: no number). It
// refuses an unknown notice.
func ReadNumbers(text string) (map[string]string, error) {
	numbers := map[string]string{}
	for part := range strings.SplitSeq(text, ",") {
		if part = strings.TrimSpace(part); part == "" {
			continue
		}
		what, no, ok := strings.Cut(part, "=")
		what, no = strings.TrimSpace(what), strings.TrimSpace(no)
		if _, known := templatesByCode()[what]; !known || !ok || len(no) > 20 {
			return nil, procedure.Errorf(procedure.Invalid, "election.notices",
				"公告编号“%.40s”无法识别：格式应为“名称=编号”，名称须为 %s 之一",
				part, strings.Join(slices.Sorted(maps.Keys(templatesByCode())), "、"))
		}
		numbers[what] = no
	}
	return numbers, nil
}

// stagesPublishedBy returns the stages whose notices an answer to a stage publishes.
func (f Facts) stagesPublishedBy(stage string, answer procedure.Answer) []string {
	switch {
	case stage == Vetting.Name && answer == procedure.Agree && !f.Has(NomineesByTask):
		return []string{stage, Nominees.Name}
	case stage != Final.Name || f.Has(ArrangementsByTask):
		return []string{stage}
	case f.Proxies > 0:
		return []string{stage, Place.Name, Proxies.Name}
	}
	return []string{stage, Place.Name}
}

// publishingStage returns the stage whose answer first publishes the notices of the given stage, or after which they
// can no longer be published. The two differ for Registered, and for stages that have no task in this version.
func (f Facts) publishingStage(stage string) string {
	switch {
	case stage == Registered:
		return Roll.Name
	case stage == Nominees.Name && !f.Has(NomineesByTask):
		return Vetting.Name
	case stage == Place.Name && !f.Has(ArrangementsByTask), stage == Objections.Name && !f.Has(ObjectionsByTask):
		return Final.Name
	}
	return stage
}
