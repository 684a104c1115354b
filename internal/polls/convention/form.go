package convention

import (
	"fmt"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Form holds what the residents' committee enters to revise a residents' convention (the community's own rules of
// conduct): the text, which body decides on it, and the result of that body's meeting.
type Form struct {
	Version procedure.StepsVersion `json:"version,omitempty"` // see versions.go

	Title string `json:"title"` // 公约名称
	Why   string `json:"why"`
	Text  string `json:"text"` // 公约全文
	// DraftPosted is the day on which the draft was posted in the community, if that was before the filing.
	DraftPosted calendar.Date `json:"draft_posted,omitzero"`
	// Studied is the day on which the Party organisation discussed that draft, if that was before the filing too.
	Studied calendar.Date `json:"studied_on,omitzero"`
	polls.Office
	Convening
	Meeting
	// Called is the day on which the meeting's notice was given. If it is zero, the notice on the platform counts.
	Called calendar.Date `json:"called_on,omitzero"`
	Held   calendar.Date `json:"held,omitzero"`
}

// Meeting is the attendance and the votes of the meeting that decides on the convention. Body is a kind of assembly
// that may do so.
type (
	Meeting = rules.Meeting
	Body    = rules.Body
)

// The bodies that may decide on a convention.
const (
	Residents       = rules.Residents
	Households      = rules.Households
	Representatives = rules.Representatives
)

// attendanceRules are the notice's sentences on who may attend each body, and on its quorum.
var attendanceRules = map[Body]string{
	Residents:       "本社区年满 18 周岁的居民均可参加，过半数到会，会议有效",
	Households:      "每户派一名代表参加，过半数到会，会议有效",
	Representatives: "受居民会议授权，由居民代表会议的组成人员参加，三分之二以上到会，会议有效",
}

// MeetingNoticeText returns the text of the notice that convenes the meeting.
func (f Facts) MeetingNoticeText() string {
	return "居民委员会将召开" + f.Body.Name() + "，表决《" + f.Title + "》。" + attendanceRules[f.Body] +
		"；到会人员过半数同意，公约通过。"
}

// Facts holds what the workflow decides on.
type Facts struct {
	Version procedure.StepsVersion `json:"version,omitempty"` // see versions.go

	Title     string `json:"title"`
	Community string `json:"community"`
	Host      string `json:"host"` // the committee as its notices are signed
	// DraftPosted and Studied are as in Form.
	DraftPosted calendar.Date `json:"draft_posted,omitzero"`
	Studied     calendar.Date `json:"studied_on,omitzero"`
	// FilerIsSecretary says that the filer is also the Party secretary, so that her filing stands for the stage Study.
	FilerIsSecretary bool `json:"filer_is_secretary,omitempty"`
	Meeting
	Held calendar.Date `json:"held,omitzero"` // the day of the meeting
	// Quorate and Carried repeat Meeting.Valid and Meeting.Adopted, so that a correction can tell whether
	// the path changes.
	Quorate bool `json:"quorate,omitempty"`
	Carried bool `json:"carried,omitempty"`
}

// Parse decodes a form from JSON, and refuses unknown fields.
func Parse(raw []byte) (Form, error) { return procedure.Decode[Form](raw) }

// Check validates a form at a stage; the empty stage is the filing.
func Check(f Form, stage string, today calendar.Date) []procedure.Finding {
	var out procedure.Findings
	out.RequireText("title", "公约名称", f.Title, 60)
	out.RequireText("why", "修订原因及内容", f.Why, 1000)
	out.RequireText("text", "公约全文", f.Text, 10_000)
	if strings.ContainsAny(f.Title, "\r\n") {
		out.Block("form.one_line", "title", "公约名称不得换行")
	}
	if f.DraftPosted.After(today) {
		out.Block("convention.draft_posted", "draft_posted", "草案张贴日期不得晚于今天。尚未张贴的无需填写")
	}
	if stage == "" { // no later stage can change these days
		out.BlockDistantDay("draft_posted", f.DraftPosted, today)
		out.BlockDistantDay("studied_on", f.Studied, today)
	}
	if f.Studied.After(today) {
		out.Block("convention.studied_on", "studied_on", "党组织研究日期不得晚于今天。尚未研究的无需填写")
	}
	if stage != "" && attendanceRules[f.Body] == "" {
		out.Block("convention.body", "body", "请选择表决主体")
	}

	if stage != Assembly.Name {
		return out
	}

	switch {
	case f.Held.IsZero():
		out.Block("convention.held", "held", "请填写会议日期")
	case f.Held.After(today):
		out.Block("convention.held", "held", "会议日期不得晚于今天")
	default:
		out.BlockDistantDay("held", f.Held, today)
	}

	switch {
	case f.Eligible < 1:
		out.Block("convention.eligible", "eligible", "请填写应到人数")
	case f.Present < 0 || f.Present > f.Eligible:
		out.Block("convention.present", "present", "到会人数应在 0 至 %d 之间", f.Eligible)
	case f.Present == 0 && f.Yes > 0:
		out.Block("convention.yes", "present", "请填写到会人数")
	case f.Yes < 0 || f.Yes > f.Present:
		out.Block("convention.yes", "yes", "同意人数应在 0 至 %d 之间", f.Present)
	default:
		out = append(out, outcomeFinding(f))
	}

	return out
}

// outcomeFinding returns the finding that says whether the meeting had a quorum and adopted the convention.
func outcomeFinding(f Form) procedure.Finding {
	m := f.Meeting
	advice := "请核对人数"
	if f.Has(RejectionEndsCase) {
		advice = "登记后办件即结束且无法恢复，请核对人数"
	}

	switch {
	case !m.Valid():
		return procedure.Finding{
			Level: procedure.Warn,
			Code:  "convention.quorum",
			Field: "present",
			Message: fmt.Sprintf("到会人数不足，会议无效：至少须 %d 人到会。登记后须重新通知召开",
				m.Quorum().Least(m.Eligible)),
		}
	case !m.Adopted():
		return procedure.Finding{
			Level: procedure.Warn,
			Code:  "convention.result",
			Field: "yes",
			Message: fmt.Sprintf("会议有效，公约未通过：至少须 %d 人同意。%s",
				rules.MoreThanHalf.Least(m.Present), advice),
		}
	}
	return procedure.Finding{
		Level:   procedure.Fine,
		Code:    "convention.result",
		Field:   "yes",
		Message: "会议有效，公约通过",
	}
}

// describeAfterMeeting says what follows a meeting, or nothing if that is a further task of the committee.
func describeAfterMeeting(f Form) string {
	switch {
	case !f.Valid():
		return "下一步：重新发出会议通知，再次开会。"
	case !f.Adopted() && f.Has(RejectionEndsCase):
		return "登记后，公约未通过，本办件结束。"
	case !f.Adopted():
		return "下一步：公约未通过，由居民委员会决定是否继续修订。"
	case !f.Has(ReportIsATask):
		return "下一步：公约连同会议记录报街道备案。"
	}
	return ""
}
