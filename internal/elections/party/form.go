package party

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// Form holds everything that users enter for the election of a community's Party committee. Its secretary, or the
// street (the subdistrict office) instead, starts the case with the number of the term, the day and the seats. Later
// stages add the other fields.
type Form struct {
	Version procedure.StepsVersion `json:"version,omitempty"`

	Community    string        `json:"community,omitempty"`    // empty for the filer's own community
	Organisation string        `json:"organisation,omitempty"` // its full name: 中共槐荫社区总支部委员会
	Term         int64         `json:"term"`                   // 第几届
	Day          calendar.Date `json:"day"`                    // the planned day of the members' meeting
	Seats        int64         `json:"seats"`
	Departments  []string      `json:"departments,omitempty"` // unit codes
	Clerks       []string      `json:"clerks,omitempty"`      // names or logins: see procedure.ClerksField
	People       []string      `json:"people,omitempty"`
	Particulars  []Particulars `json:"particulars,omitempty"`
	Contact      string        `json:"contact,omitempty"` // where the street takes opinions on the candidates
	Leavers
	Meeting
	RunoffMeeting
	RefillVotes
	Second    []Figure `json:"second,omitempty"`
	Secretary string   `json:"secretary,omitempty"`
	Deputies  []string `json:"deputies,omitempty"`
}

// maxCandidates is the most names that the schema takes in People.
const maxCandidates = 20

// Meeting is the attendance and the votes of the members' meeting.
type Meeting struct {
	Held     calendar.Date `json:"held,omitzero"`
	Due      int64         `json:"due,omitempty"` // 应到会
	Present  int64         `json:"present,omitempty"`
	Issued   int64         `json:"issued,omitempty"`
	Returned int64         `json:"returned,omitempty"`
	Votes    []Vote        `json:"votes,omitempty"`
	Again    []Vote        `json:"again,omitempty"` // the votes of tie-breaks
	More     []Vote        `json:"more,omitempty"`  // the votes of a second ballot for open seats
	Fewer    int64         `json:"fewer,omitempty"` // how many members agreed to leave seats open
	// Explanation says why implausible counts are right.
	Explanation string `json:"explanation,omitempty"`
}

// RunoffMeeting is the attendance of the later meeting that settles a tie after the street's ruling. Its
// votes are in Again.
type RunoffMeeting struct {
	RunoffHeld     calendar.Date `json:"runoff_held,omitzero"`
	RunoffPresent  int64         `json:"runoff_present,omitempty"`
	RunoffIssued   int64         `json:"runoff_issued,omitempty"`
	RunoffReturned int64         `json:"runoff_returned,omitempty"`
}

// Vote is one person's number of votes.
type Vote struct {
	Name string `json:"name"`
	For  *int64 `json:"for,omitempty"` // nil until it is filled in: that is not the same as nobody
}

// Facts holds what the workflow decides on: numbers, nobody's name.
type Facts struct {
	Version procedure.StepsVersion `json:"version,omitempty"`

	Title       string   `json:"title"`
	Community   string   `json:"community"`
	Host        string   `json:"host"` // the organisation, as its notices are signed
	Seats       int64    `json:"seats"`
	Departments []string `json:"departments,omitempty"`
	Valid       bool     `json:"valid,omitempty"`   // the meeting has elected
	Elected     int64    `json:"elected,omitempty"` // how many are elected under both readings of the majority
	Confirm     int64    `json:"confirm,omitempty"` // how many more are elected if a majority of those present suffices
	// Tied is true if, by a majority of those present, more people have equal votes than there are seats left for them.
	Tied    bool     `json:"tied,omitempty"`
	Due     int64    `json:"due,omitempty"` // members who should have come to the meeting
	Present int64    `json:"present,omitempty"`
	Doubts  []string `json:"doubts,omitempty"` // what is implausible in the counts

	// Unfilled is true if requiring a majority of all members leaves seats open, and the members
	// have not agreed to that.
	Unfilled bool  `json:"unfilled,omitempty"`
	Revoted  bool  `json:"revoted,omitempty"`  // the members have voted on those seats
	Refilled int64 `json:"refilled,omitempty"` // how many they have elected to them

	Listed           bool `json:"listed,omitempty"` // enough candidates stand
	TooFewCandidates bool `json:"short,omitempty"`  // candidates have dropped out, and too few are left
	// Led is true if the result needs no ruling, and the form names a secretary among the elected.
	Led        bool  `json:"led,omitempty"`
	Unseated   int64 `json:"unseated,omitempty"`    // how many of the elected have lost their seats
	LeaderLeft bool  `json:"leader_left,omitempty"` // the secretary or a deputy is one of them
}

// RulingStage edits the stage Base, in which the street rules whether a majority of those present is enough.
func (f Facts) RulingStage(stage procedure.Stage) procedure.Stage {
	if f.Due == 0 { // facts of an earlier release
		return stage
	}

	stage.Options = slices.Clone(stage.Options)
	for i, o := range stage.Options {
		switch {
		case o.Answer == procedure.Agree && f.Tied:
			stage.Options[i].Then = []string{Runoff.Name}
		case o.Answer == procedure.Object && f.Elected == 0:
			stage.Options[i].Then = []string{Assembly.Name}
		case o.Answer == procedure.Object && f.Unfilled:
			stage.Options[i].Then = []string{Refill.Name}
		}
	}

	return stage
}

// RulingSubject returns the subject of the task of Base, which says whom the ruling concerns.
func (f Facts) RulingSubject() string {
	if f.Due == 0 { // facts of an earlier release
		return ""
	}
	return fmt.Sprintf("应到 %d 人，实到 %d 人：得票不少于 %d 票、不足 %d 票的人是否当选",
		f.Due, f.Present, f.Present/2+1, f.Due/2+1)
}

// Parse decodes the JSON of a form, and refuses unknown fields.
func Parse(raw []byte) (Form, error) { return procedure.Decode[Form](raw) }

// checker collects the findings on a form at a stage.
type checker struct {
	form    Form
	stage   string
	figures map[string]int64
	today   calendar.Date
	state   State
	procedure.Findings
}

// rulesByStage has for each stage that brings a form its check, and the values that it proposes and derives. The empty
// stage is the filing.
var rulesByStage = map[string]struct {
	check   func(*checker)
	propose func(f Form, figures map[string]int64) map[string]any
	derive  func(Form) map[string]any
}{
	"":              {check: (*checker).checkTermDayAndSeats},
	Request.Name:    {check: (*checker).checkRequest, derive: Form.deriveParticulars},
	Reply.Name:      {check: (*checker).checkReply},
	Recommend.Name:  {check: (*checker).checkCandidates, derive: Form.deriveParticulars},
	Disqualify.Name: {check: (*checker).checkDisqualification},
	Unseat.Name:     {check: (*checker).checkUnseating},
	Recheck.Name: {
		check:   (*checker).checkSecondEntry,
		propose: proposeFigures(Recheck.Name),
		derive:  dropSecondEntry,
	},
	RunoffRecheck.Name: {
		check:   (*checker).checkSecondEntry,
		propose: proposeFigures(RunoffRecheck.Name),
		derive:  dropSecondEntry,
	},
	MoveDay.Name:  {check: (*checker).requireFutureMeetingDay},
	Assembly.Name: {check: (*checker).checkCount, propose: proposeCount, derive: Form.dropBlankVotes},
	Runoff.Name:   {check: (*checker).checkRunoff, propose: proposeRunoff},
	Refill.Name:   {check: (*checker).checkRefill},
	Session.Name:  {check: (*checker).checkSecretaryAndDeputies},
}

// Check returns the findings for f at a stage ("" is the filing), given the rule pack's figures and the case's state s.
func Check(f Form, stage string, figures map[string]int64, today calendar.Date, s State) []procedure.Finding {
	ch := checker{form: f, stage: stage, figures: figures, today: today, state: s}
	if check := rulesByStage[stage].check; check != nil {
		check(&ch)
	}
	return ch.Findings
}

func (ch *checker) checkTermDayAndSeats() {
	f := ch.form
	if f.Term < 1 || f.Term > 99 {
		ch.Block("form.required", "term", "请填写届次")
	}
	if f.Day.IsZero() {
		ch.Block("party.day", "day", "请填写党员大会的日期")
	} else {
		ch.requireFutureMeetingDay()
	}

	switch {
	case f.Seats < 1:
		ch.Block("party.seats", "seats", "请填写委员名额")
	case rules.PartyCandidates(f.Seats) > maxCandidates:
		ch.Block("party.seats", "seats", "委员名额为 %d 人，所需候选人超过可登记的 %d 人，请核对", f.Seats, maxCandidates)
	case f.Seats < 3 || f.Seats > 11:
		ch.Warn("party.seats", "seats", "委员名额一般为 3 至 11 人，本次为 %d 人，请核对", f.Seats)
	}
}

// checkRequest checks the request, and the candidates if they come with it.
func (ch *checker) checkRequest() {
	ch.checkTermDayAndSeats()
	switch {
	case len(ch.form.People) > 0:
		ch.checkCandidates()
	case !ch.form.Has(CandidatesByTask):
		ch.Warn("party.no_people", "people",
			"已推荐出人选的，请一并填写，供街道党工委随后批准；未填写的，批复后另行办理「%s」", Recommend.Title)
	}
}

func (ch *checker) checkDepartments() {
	switch {
	case len(ch.form.Departments) > 0:
	case !ch.form.Has(NoVettingOnPaper):
		ch.Fine("party.on_paper", "departments", "未选择部门的，按线下联审办理：请打印联审表送各部门盖章，批准候选人时上传")
	default:
		ch.Block("form.required", "departments", "请选择参加联审的部门")
	}
}

func (ch *checker) blockBlankOrRepeatedNames(field, what string, names []string) {
	for i, name := range names {
		if strings.TrimSpace(name) == "" || indexOfName(names[:i], name) >= 0 {
			ch.Block("party.name", field, "%s第 %d 位姓名为空或重复：同名的请加以区别，如“王芳（大）”",
				what, i+1)
		}
	}
}

func (ch *checker) checkCandidates() {
	ch.blockBlankOrRepeatedNames("people", "候选人", ch.form.People)
	for _, f := range (rules.PartyElection{
		Due:        1,
		Seats:      max(ch.form.Seats, 1),
		Candidates: ch.form.standing(),
		Rule:       ch.loadRule(),
	}).Faults() {
		ch.Block(f.Code, "people", "%s", f.Text)
	}

	if left := without(ch.form.People, ch.form.standing()); len(left) > 0 {
		ch.Warn("party.leaver", "people", "%s已不再是候选人，不计入人数", strings.Join(left, "、"))
	}
	if !ch.form.Has(NoParticulars) {
		ch.checkParticulars()
	}
}

// loadRule returns the election rule from the figures. It adds a blocking finding if they are invalid.
func (ch *checker) loadRule() rules.PartyRule {
	r, err := rules.NewPartyRule(ch.figures)
	if err != nil {
		ch.Block("party.rule", "", "%v", err)
	}
	return r
}

func (ch *checker) checkSecretaryAndDeputies() {
	if strings.TrimSpace(ch.form.Secretary) == "" {
		ch.Block("form.required", "secretary", "请填写书记")
		return
	}

	leaders := ch.form.leaders()
	ch.blockBlankOrRepeatedNames("deputies", "书记、副书记", leaders)
	members := ch.form.electedMembers(ch.figures, ch.state.Ruling)
	for i, name := range leaders {
		field := "deputies"
		if i == 0 {
			field = "secretary"
		}
		if indexOfName(members, name) < 0 {
			ch.Block("party.leader", field, "%s不是新当选的委员：书记、副书记从委员中选举产生（%s）。请从%s中选举",
				name, law, strings.Join(members, "、"))
		}
	}
}

// indexOfName returns the index of a name in a list, ignoring spaces, or -1.
func indexOfName(names []string, name string) int {
	return slices.IndexFunc(names, func(n string) bool { return identity.SameName(n, name) })
}

// listedSpelling returns a name as the list spells it, or unchanged if it is not in the list.
func listedSpelling(names []string, name string) string {
	if i := indexOfName(names, name); i >= 0 {
		return names[i]
	}
	return name
}
