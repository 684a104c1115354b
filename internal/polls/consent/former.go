package consent

import (
	"strings"

	"gongzhi/internal/procedure"
)

// This file interprets the forms and the public notices of votes that earlier releases stored with other fields or in
// other words.

// storedForm is a form as any release has stored it.
type storedForm struct {
	Form
	// LateEntry chose whether paper ballots are entered after the close. Such a vote goes by its Facts.EntryDays.
	LateEntry *bool `json:"late_entry"`
}

// decodeStoredForm decodes a form strictly, but for the switch that only stored forms may have.
func decodeStoredForm(raw []byte) (Form, error) {
	stored, err := procedure.Decode[storedForm](raw)
	stored.hasFormerSwitch = stored.LateEntry != nil
	return stored.Form, err
}

// refuseFormerSwitch keeps a form with that switch from being filed. It does not keep a stored one from being
// corrected, because only the findings that a correction adds count there.
func (f Form) refuseFormerSwitch() (out procedure.Findings) {
	if f.hasFormerSwitch {
		out.Block("form.malformed", "late_entry", "表格中不存在字段 late_entry。截止前收到的纸质票，截止后均可录入。")
	}
	return out
}

// formerNotices identifies the notices of the first releases, which have no code, by the end of their titles.
var formerNotices = []struct {
	title string
	what  string
	shown func(Facts) (procedure.Span, procedure.Basis)
}{
	{title: "：清册公示", what: NoticeRoll, shown: Facts.RollDisplay},
	{title: "：表决公告", what: NoticeVote, shown: Facts.Display},
	{title: "：初步统计结果", what: NoticeProvisional, shown: Facts.Opinions},
	{title: "：表决结果公告", what: NoticeResult, shown: Facts.ResultDisplay},
	{title: "：居民会议决定公告", what: NoticeMeeting, shown: Facts.ResultDisplay},
	{title: "：决算公告", what: NoticeAccounts, shown: Facts.ResultDisplay},
}

// ReadFormerNotice completes a notice that an early release recorded without a code. It infers the code and basis from
// the title, and the minimum display period from the figures pinned in the filing.
func (intake) ReadFormerNotice(f procedure.Filing, notice procedure.Posted) (procedure.Posted, error) {
	if notice.Title == noticeNames[NoticeExtended] { // it has no display period of its own
		notice.What = NoticeExtended
	}

	for _, p := range formerNotices {
		if !strings.HasSuffix(notice.Title, p.title) {
			continue
		}
		facts, err := decodeFacts(f)
		if err != nil {
			return notice, err
		}
		span, basis := p.shown(facts)
		notice.What, notice.Basis = p.what, basis
		// without the figure nobody can say that its display is too short
		if least, err := span.Period(f.Figures); err == nil {
			notice.Least = &least
		}
		break
	}
	return notice, nil
}

// hasFormerProposer reports whether a vote's notice gives the label of a choice for the proposing body, as earlier
// releases did. A correction must quote those words.
func (f Facts) hasFormerProposer(notice procedure.Posted) bool {
	return strings.Contains(notice.Blocks().String(), "提议人："+proposers[f.Proposer]+"。")
}

// namesWhoTakesQueries reports whether the notice of a provisional result names the organiser in its text.
// Early ones do not.
func namesWhoTakesQueries(notice procedure.Posted) bool {
	return strings.Contains(notice.Blocks().String(), "24:00以前向")
}
