package convention

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
)

// DisplayNotice returns the notice with the code what, such as NoticeMeeting, and the short title of
// its display period.
func (f Facts) DisplayNotice(what string) (title string, p procedure.Posted) {
	var text string
	switch what {
	case NoticeOpinions:
		title = "草案征求意见"
		text = "现公布公约草案。如有意见，请在公示期内向居民委员会提出，采纳情况在定稿时说明。"
	case NoticeMeeting:
		title, text = f.Body.Name()+"通知", f.MeetingNoticeText()
	case NoticeAdopted:
		title, text = "居务公开", f.describeAdoption()+"现予公布。"
	}
	return title, procedure.Posted{What: what, Title: f.Title + "：" + title, Signed: f.Host, Text: text}
}

func (f Facts) describeAdoption() string {
	return f.Body.Name() + "已通过本公约（" + f.Result() + "），并报街道备案。"
}

// PaperNotice returns the notice which states that the draft, the meeting's notice or the adopted text was posted in
// the community before it was entered here. It has no display period of its own.
func (f Facts) PaperNotice(what string) procedure.Posted {
	_, notice := f.DisplayNotice(what)
	switch what {
	case NoticeOpinions:
		notice.Text = "公约草案已于" + f.DraftPosted.Long() + "在社区张贴，征求居民意见。"
	case NoticeMeeting:
		notice.Text = "召开" + f.Body.Name() + "、表决《" + f.Title + "》的通知此前已在社区张贴。"
	case NoticeAdopted:
		notice.Text = f.describeAdoption() + "公约此前已在居务公开栏公布。"
	}
	return notice.WithFacts(noticeFacts{OnPaper: true})
}

// noticeFacts are stored with a notice.
type noticeFacts struct {
	OnPaper bool `json:"on_paper"`
}

// isOnPaper reports whether a notice is a PaperNotice.
func isOnPaper(notice procedure.Posted) bool {
	var facts noticeFacts
	return json.Unmarshal(notice.Facts, &facts) == nil && facts.OnPaper
}

// writeNotice returns what a notice takes from the form: the meeting's time and place, the committee's office, and the
// text of the convention as it then stands.
func writeNotice(notice procedure.Posted, raw []byte, _ []procedure.Event) (procedure.Content, error) {
	form, err := Parse(raw)
	if err != nil {
		return procedure.Content{}, err
	}

	rows, heading := form.NoticeRows(), "附：公约全文"
	switch notice.What {
	case NoticeOpinions:
		heading = "附：公约草案"
	case NoticeMeeting:
		heading = "附：提请表决的公约"
		if !isOnPaper(notice) {
			rows = blocks.Join(form.meetingRows(calendar.DateOf(notice.From)), rows)
		}
	}
	return procedure.Content{Body: blocks.Join(rows, blocks.Heading(heading), blocks.Text(form.Text))}, nil
}

// noticeForAnswer returns the code of the notice that an answer publishes, or "". A meeting without a
// quorum is called again.
func (f Facts) noticeForAnswer(stage string, answer procedure.Answer) string {
	switch {
	case stage == Study.Name && answer == procedure.Agree:
		return NoticeOpinions
	case stage == Draft.Name && answer == procedure.Submit, stage == Assembly.Name && lacksQuorum(f.Meeting):
		return NoticeMeeting
	case stage == Publication.Name:
		return NoticeAdopted
	}
	return ""
}

// lacksQuorum reports whether the meeting's attendance has been entered and is too low.
func lacksQuorum(m Meeting) bool { return m.Eligible > 0 && m.Present > 0 && !m.Valid() }

// previewNotices returns the notice that an answer to a stage would publish, or nil. It publishes nothing.
func (f Facts) previewNotices(stage string, answer procedure.Answer, _ hook.NoticeInputs) []procedure.Posted {
	what := f.noticeForAnswer(stage, answer)
	switch {
	case answer == CalledOnPaper:
		return []procedure.Posted{f.PaperNotice(NoticeMeeting)}
	case what == "":
		return nil
	case what == NoticeOpinions && !f.DraftPosted.IsZero():
		return []procedure.Posted{f.PaperNotice(what)}
	}
	_, p := f.DisplayNotice(what)
	return []procedure.Posted{p}
}

// markNotices implements hook.Intake.MarkNotices.
func markNotices(b *hook.NoticeBoard) error {
	b.ReplaceRepeated(NoticeOpinions, NoticeMeeting, NoticeAdopted)
	if b.Has(NoticeAdopted) {
		b.IsCalledOff = false
	}
	return nil
}
