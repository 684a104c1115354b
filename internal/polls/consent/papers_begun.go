package consent

import (
	"fmt"

	"gongzhi/internal/procedure"
)

// This file keeps the old wording of two notices, from before notices stated the voting dates and the totals of the
// roll (the list of who may vote). Votes that had already published them need it: Temporal replays a running case on
// today's code, and its events are compared with the recorded ones. These texts must therefore not change while such
// a case may run.

// formerReadBy is in the notices that were published before rolls were analysed. It is only ever replayed.
const formerReadBy = "截止以后，组织者和审计可以查看每户的选择，用来核对。对外公布的名单和票表，看不出谁选了什么。\n"

// formerReadEarly precedes formerReadBy in a poll that shows running totals.
const formerReadEarly = "表决截止以前，组织者可以随时查看各选项的票数和每户选了什么。"

// BareRollNotice returns the legacy roll notice without totals, for replay. until and objections are the last days to
// display and object.
func (f Facts) BareRollNotice(until, objections string) procedure.Posted {
	subjects := "单元、面积、业主或表决人"
	if f.IsResidentsVote() {
		subjects = "户、居民或表决人"
	}
	return procedure.Posted{
		What:       NoticeRoll,
		Title:      f.NoticeTitle(NoticeRoll),
		Until:      until,
		Objections: objections,
		Text: "清册已核定，现予公示。对" + subjects +
			"有异议的，请在公示期内向组织者提出，由组织者在表决前复核并答复。",
	}
}

// UndatedVoteNotice returns the legacy vote notice without voting dates, for replay. until is the last
// day of its display.
func (f Facts) UndatedVoteNotice(until string) (procedure.Posted, error) {
	rule, err := f.Rule.Notice(f.Options.Counting)
	if err != nil {
		return procedure.Posted{}, err
	}

	more := ""
	if f.Extension > 0 {
		more = fmt.Sprintf("参与不足规定比例的，表决期延长一次，共 %d 日。", f.Extension)
	}
	if f.Platform != "" {
		more += "本次表决在" + f.Platform + "进行，结果以该平台出具的为准。"
	}
	if !f.Revisable {
		more += "网上表决提交后不能更改。"
	}
	if f.Meeting {
		more += "事项涉及全体居民，表决通过以后由居民会议或者居民代表会议决定。"
	}
	if !f.IsResidentsVote() {
		more += "表决票无法送达的，在小区内公告（业主大会和业主委员会指导规则第二十二条）。"
	}

	return procedure.Posted{
		What:  NoticeVote,
		Title: f.NoticeTitle(NoticeVote),
		Until: until,
		Text:  fmt.Sprintf("提议人：%s。表决问题：「%s」。%s%s", f.ProposedBy(), f.Question, rule, more),
	}, nil
}
