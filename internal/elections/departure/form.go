package departure

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// Form is the application of a departure, with the figures of the meeting that considered a resignation.
type Form struct {
	Version procedure.StepsVersion `json:"version,omitempty"`

	Community string `json:"community"`
	Name      string `json:"name"`
	Cause     Cause  `json:"cause"`
	// the date of the written resignation, or of the event that ended the office
	Day     calendar.Date `json:"day,omitzero"`
	Proof   string        `json:"proof"`
	Serving int64         `json:"serving"` // members of the committee, this one included
	rules.Meeting
	Held     calendar.Date `json:"held,omitzero"`
	RollNote string        `json:"roll_note,omitempty"` // why Eligible differs from the last roll

	lacksYes bool // the votes in favour are not filled in, which is not the same as none
}

// Cause is why an office ends.
type Cause string

// The causes (arts. 21, 23, 37). Death counts as a loss of capacity.
const (
	Resignation Cause = "resignation"
	Incapacity  Cause = "incapacity"
	Sentence    Cause = "sentence"
	Appraisal   Cause = "appraisal"
	Death       Cause = committee.Death
)

var causes = map[Cause]string{
	Resignation: "辞职",
	Incapacity:  "丧失行为能力",
	Sentence:    "被判处刑罚",
	Appraisal:   "连续两次被评议为不称职",
	Death:       "去世",
}

// Parse decodes a form strictly.
func Parse(raw []byte) (Form, error) {
	f, err := procedure.Decode[Form](raw)
	if err != nil {
		return f, err
	}

	var entered struct{ Yes *int64 }
	err = json.Unmarshal(raw, &entered)
	f.lacksYes = entered.Yes == nil
	return f, err
}

// Facts holds the values of the form that the workflow needs for its decisions. It contains no personal names.
type Facts struct {
	Version procedure.StepsVersion `json:"version,omitempty"`

	Title     string        `json:"title"`
	Community string        `json:"community"`
	Street    string        `json:"street"`
	Cause     Cause         `json:"cause"`
	Serving   int64         `json:"serving"`
	Deemed    calendar.Date `json:"deemed,omitzero"` // a resignation that nobody has dealt with by then is accepted
	Doubt     string        `json:"doubt,omitempty"` // what the street must verify before it publishes the resignation
	// Ended is the day of the event or the meeting that has ended the office; zero if there is neither.
	Ended calendar.Date `json:"ended,omitzero"`
	// Vacancy says whether a by-election must follow. A correction notice quotes it.
	Vacancy string `json:"vacancy,omitempty"`
	rules.Meeting
}

// Facts returns the part of the form that the workflow decides on. community and street are the names of the community
// and street office.
func (f Form) Facts(community, street string, figures map[string]int64) Facts {
	facts := Facts{
		Title:     community + "居民委员会成员职务终止",
		Community: f.Community,
		Street:    street,
		Cause:     f.Cause,
		Serving:   f.Serving,
		Meeting:   f.Meeting,
		Version:   f.Version,
	}

	if f.Cause == Resignation && !f.Day.IsZero() {
		facts.Deemed = f.Day.AddMonths(int(figures["resignation"]))
	}

	switch {
	case f.Cause != Resignation:
		facts.Ended = f.Day
	case f.Valid() && f.Adopted():
		facts.Ended = f.Held
	}

	return facts
}

// Notice returns the notice that a member has left. Its text begins with follows, a VacancyNote; WriteNotice adds
// the member's name.
func (f Facts) Notice(follows string) procedure.Posted {
	return procedure.Posted{
		What:   committee.NoticeChange,
		Title:  f.Title + "公告",
		Signed: f.Street,
		Text:   follows + "下列人员不再担任居民委员会职务（" + causes[f.Cause] + "）：",
	}
}

// Context is what the form of a departure is validated against.
type Context struct {
	committee.Context
	Running map[string]string // numbers of the open departure cases, by the member's folded name
}

// Examine validates a form at a stage; the empty stage is the filing.
func Examine(f Form, stage string, c Context) []procedure.Finding {
	ch := checker{Form: f, Context: c}
	switch stage {
	case "":
		ch.checkFiling()
	case Adopt.Name:
		ch.checkMeeting()
	}
	return ch.Findings
}

// describeNext says what follows a meeting that has not accepted the resignation, and otherwise nothing.
func (f Form) describeNext(stage string) string {
	switch {
	case stage != Adopt.Name:
	case !f.Valid():
		return "下一步：重新召开会议，审议辞职。"
	case !f.Adopted() && !f.lacksYes:
		return "登记后，该成员继续任职，本办件结束。"
	}
	return ""
}

type checker struct {
	Form
	Context
	procedure.Findings
}

// checkFiling adds findings on a new departure's cause, member, day, proof and member count, and blocks a second open
// case for a member.
func (ch *checker) checkFiling() {
	if causes[ch.Cause] == "" {
		ch.Block("form.required", "cause", "请选择职务终止原因")
	}
	if strings.TrimSpace(ch.Name) == "" {
		ch.Block("form.required", "name", "请填写成员姓名")
	}

	committee.CheckMember(&ch.Findings, ch.Committee, "name", ch.Name)
	if number := ch.Running[identity.FoldName(ch.Name)]; number != "" {
		ch.Block("departure.running", "name", "%s的职务终止 %s 尚未办结", ch.Name, number)
	}
	if ch.Day.IsZero() || ch.Day.After(ch.Today) {
		ch.Block("departure.day", "day", "请填写提出书面辞职或事实发生的日期，不得晚于今天")
	}
	ch.BlockDistantDay("day", ch.Day, ch.Today)

	m, sits := ch.Committee.Find(ch.Name)
	if sits && ch.Cause == Resignation && !ch.Day.IsZero() && ch.Day.Before(ch.Committee.Elected[m.Name]) {
		ch.Block("departure.day", "day", "%s于%s当选，辞职日期不得早于当选日期（%s第二十一条）。请对照书面辞职材料核对日期",
			m.Name, ch.Committee.Elected[m.Name].Long(), elections.LawCommittee)
	} else if doubt := ch.deemedDoubt(); doubt != "" {
		ch.Warn("departure.deemed", "day", "%s", doubt)
	}

	if n := utf8.RuneCountInString(ch.Proof); strings.TrimSpace(ch.Proof) == "" || n > 500 {
		ch.Block("departure.proof", "proof",
			"请写明书面辞职或文书的名称和编号，最多 500 字（%s第二十一条、第二十三条）", elections.LawCommittee)
	}
	committee.CheckMemberCount(&ch.Findings, ch.Committee, ch.Serving)
}

// modes maps each kind of meeting to the mode of the roll that lists its members.
var modes = map[rules.Body]rules.ElectionMode{
	rules.Residents:       rules.AllVoters,
	rules.Households:      rules.HouseholdReps,
	rules.Representatives: rules.ResidentReps,
}

// checkMeeting adds findings on the body, day and numbers of the meeting on a resignation, and one that says
// whether it was accepted.
func (ch *checker) checkMeeting() {
	if !ch.Body.Known() {
		ch.Block("form.required", "body", "请选择审议会议（%s第二十一条）", elections.LawCommittee)
	}
	if ch.Held.IsZero() || ch.Held.After(ch.Today) || ch.Held.Before(ch.Day) {
		ch.Block("departure.held", "held", "请填写会议日期，须在提出辞职之后且不晚于今天")
	}

	// More residents may attend an assembly than have registered to vote.
	mode := modes[ch.Body]
	if ch.Body.Known() && ch.Eligible > 0 &&
		(mode != rules.AllVoters || ch.Eligible < ch.Rolls.LowerBound(mode).Voters) {
		committee.CheckElectorate(&ch.Findings, ch.Rolls, mode, "eligible", ch.Eligible, ch.RollNote)
	}
	if doubt := ch.meetingSizeDoubt(); doubt != "" && len(ch.Findings) == 0 {
		ch.Warn("departure.base", "eligible", "%s", doubt)
	}

	valid := !slices.ContainsFunc(ch.Findings, func(f procedure.Finding) bool { return f.Level == procedure.Block })
	switch {
	case ch.Eligible < 1 || ch.Present < 0 || ch.Present > ch.Eligible || ch.Yes < 0 || ch.Yes > ch.Present:
		ch.Block("departure.meeting", "present", "请核对人数：到会人数不得多于应到人数，同意人数不得多于到会人数")
	case !ch.Valid():
		ch.Warn("departure.quorum", "present", "到会人数不足，会议无效：须至少到会 %d 人。登记后须重新召开",
			ch.Quorum().Least(ch.Eligible))
	case ch.lacksYes:
		ch.Block("form.required", "yes", "请填写同意人数，无人同意的填 0")
	case !ch.Adopted():
		ch.Warn("departure.result", "yes", "会议有效，辞职未获通过：须至少 %d 人同意。该成员继续任职",
			rules.MoreThanHalf.Least(ch.Present))
	case valid:
		ch.Fine("departure.adopted", "yes", "会议有效，辞职获得通过：%s。该成员职务终止", ch.Result())
	}
}

// deemedDoubt returns what the street must verify if a resignation is so old that it counts as accepted without
// a meeting, or "".
func (ch *checker) deemedDoubt() string {
	if day := ch.Facts("", "", ch.Figures).Deemed; ch.Figures["resignation"] == 0 || day.IsZero() ||
		!day.Before(ch.Today) {
		return ""
	}
	return fmt.Sprintf("书面辞职于%s提出，登记时已满 %d 个月，不经会议即视为辞职：请街道核实书面辞职和日期",
		ch.Day.Long(), ch.Figures["resignation"])
}

// meetingSizeDoubt returns what the street must verify if the community's rolls do not confirm a meeting's size, or "".
func (ch *checker) meetingSizeDoubt() string {
	mode := modes[ch.Body]
	switch roll, widest := ch.Rolls.LowerBound(mode), ch.Rolls.LowerBound(rules.AllVoters); {
	case !ch.Body.Known() || ch.Eligible < 1 || widest.Voters == 0:
	case roll.Voters == 0:
		return fmt.Sprintf("本平台无%s的名单，无法核对应到 %d 人（%s 的选民名单共 %d 人）：请街道核实",
			mode.Label(), ch.Eligible, widest.Case, widest.Voters)
	case ch.Eligible < roll.Voters:
		return fmt.Sprintf("会议应到 %d 人，少于 %s 的选民名单上的 %d 人：请街道核实变动的原因",
			ch.Eligible, roll.Case, roll.Voters)
	}
	return ""
}

// doubt returns what the street must verify before it publishes a resignation, at the filing or after a meeting, or "".
func (f Form) doubt(stage string, c Context) string {
	ch := checker{Form: f, Context: c}
	switch {
	case stage == "":
		return ch.deemedDoubt()
	case f.Adopted():
		return ch.meetingSizeDoubt()
	}
	return ""
}

// openDeparturesByMember maps identity.FoldName of each member with an open departure to its case number. It
// skips the case self.
func openDeparturesByMember(cases []procedure.Filed, self string) (map[string]string, error) {
	of := map[string]string{}
	for _, c := range slices.Backward(cases) {
		if c.Number == self || !c.State.Open() {
			continue
		}
		f, err := Parse(c.Form)
		if err != nil {
			return nil, err
		}
		of[identity.FoldName(f.Name)] = c.Number
	}
	return of, nil
}
