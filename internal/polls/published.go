package polls

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file reads from a vote's stored events what its public notices have published. The roll is the list of who may
// vote.

// The codes of the notices that the polls module reads (procedure.Posted.What).
const (
	NoticeRoll        = "roll"        // 清册公示
	NoticeFrozen      = "frozen"      // 清册已确定
	NoticeVote        = "vote"        // 表决公告
	NoticeResult      = "result"      // 表决结果公告
	NoticeProvisional = "provisional" // 初步统计结果
	NoticeAccounts    = "accounts"    // 决算公告
	NoticeMeeting     = "meeting"     // 居民会议决定公告
)

// Enclosed is the text and the files that an official submitted with a task and that a notice publishes. It is stored
// as the notice's facts. No other file of a vote is public.
type Enclosed struct {
	Text  string   `json:"text,omitempty"`
	Files []string `json:"files,omitempty"` // ids of attachments
}

// Enclosure is a notice with what it encloses.
type Enclosure struct {
	Notice procedure.Posted
	Enclosed
}

// Published is what the notices of a vote have made public, as corrected.
type Published struct {
	Frozen     calendar.Date     // the day on which the roll was frozen
	QueriesEnd calendar.Date     // the last day for queries about the latest provisional result (异议期)
	Enclosures []Enclosure       // oldest first
	Meeting    string            // the decision of the residents' meeting, in the words of its notice
	End        procedure.Outcome // zero while the case runs; its Result may quote a reason that is not public
}

// ReadPublished returns what the notices among a case's events have made public.
func ReadPublished(events []procedure.Event) (Published, error) {
	var published Published
	var history procedure.History
	if err := history.Fold(events, nil); err != nil {
		return published, err
	}

	if history.Closing != nil {
		published.End = history.Closing.Outcome
	}

	for _, n := range history.Notices {
		switch {
		case n.What == NoticeMeeting, isFormerMeetingNotice(n.Posted):
			published.Meeting = n.Text
		case n.What == NoticeVote: // it replaces an earlier one
			isReplaced := func(e Enclosure) bool { return e.Notice.What == NoticeVote }
			published.Enclosures = slices.DeleteFunc(published.Enclosures, isReplaced)
		case n.What == NoticeFrozen:
			published.Frozen = calendar.DateOf(n.From)
		case n.What == NoticeProvisional && n.Objections != "":
			day, err := calendar.ParseDate(n.Objections)
			if err != nil {
				return published, err
			}
			published.QueriesEnd = day
		}

		enclosed, err := procedure.NoticeFacts[Enclosed](n.Event)
		if err != nil {
			return published, err
		}
		if enclosed != nil {
			published.Enclosures = append(published.Enclosures, Enclosure{n.Posted.Recorded(n.Event), *enclosed})
		}
	}

	return published, nil
}
