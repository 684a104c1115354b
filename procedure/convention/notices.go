package convention

import "gongzhi/procedure"

// DisplayNotice returns the notice with the code what, such as NoticeMeeting, and the short title of
// its display period.
func (f Facts) DisplayNotice(what string) (title string, p procedure.Posted) {
	var text string
	switch what {
	case NoticeOpinions:
		title = "草案征求意见"
		text = "公约草案随本公告张贴。对草案有意见的，请在公示期内向居民委员会提出；是否采纳，定稿时说明。"
	case NoticeMeeting:
		title, text = f.Body.Name()+"通知", f.MeetingNoticeText()
	case NoticeAdopted:
		title, text = "居务公开", f.Body.Name()+"已通过本公约（"+f.Result()+"），并报街道备案。全文随本公告张贴。"
	}
	return title, procedure.Posted{What: what, Title: f.Title + "：" + title, Signed: f.Host, Text: text}
}

// noticeForAnswer returns the code of the notice that an answer publishes, or "". A meeting without a
// quorum is called again.
func (f Facts) noticeForAnswer(stage string, answer procedure.Answer) string {
	switch {
	case stage == Study.Name && answer == procedure.Agree:
		return NoticeOpinions
	case stage == Draft.Name && answer == procedure.Submit, stage == Assembly.Name && !f.Valid():
		return NoticeMeeting
	case stage == Publication.Name:
		return NoticeAdopted
	}
	return ""
}

// previewNotices returns the notice that an answer to a stage would publish, or nil. It publishes nothing.
func (f Facts) previewNotices(stage string, answer procedure.Answer, _ procedure.NoticeInputs) []procedure.Posted {
	what := f.noticeForAnswer(stage, answer)
	if what == "" {
		return nil
	}
	_, p := f.DisplayNotice(what)
	return []procedure.Posted{p}
}
