package consent

import (
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure/hook"
)

// NoticeLateStart is the code of the notice that voting has begun late, and ends later (表决时间更正公告).
const NoticeLateStart = "corrected"

// markNotices implements hook.Intake.MarkNotices.
func markNotices(b *hook.NoticeBoard) error {
	b.Replace(NoticeRoll, "清册已重新公示", NoticeRoll)
	b.Replace(NoticeVote, "表决公告已重新发布", NoticeVote)
	b.Replace(NoticePostponed, "表决时间已另行公告", NoticeVote, NoticeNewDays)
	b.Replace(NoticeNewDays, "表决时间已另行公告", NoticeVote, NoticeNewDays, NoticeLateStart)
	b.Replace(NoticeProvisional, "", NoticeProvisional, NoticeResult)

	b.Amend(NoticeVote, "表决已推迟，所载表决时间不再适用", NoticePostponed, NoticeNewDays, NoticeLateStart)
	for _, code := range []string{NoticeVote, NoticeNewDays, NoticeLateStart} {
		b.Amend(code, "表决期已延长，所载截止日期不再适用", NoticeExtended)
	}

	if b.Has(NoticeResult) { // the vote holds, even if its project is given up
		b.IsCalledOff = false
	}
	if b.HasEndedAs(VoidState) {
		for _, n := range b.Notices {
			if n.What != polls.RulingNotice {
				b.Mark(n.Notice, hook.Overtaking{
					State: hook.NoticeVoid,
					Why:   "本次表决经认定无效",
					By:    b.Latest(n, polls.RulingNotice),
				})
			}
		}
	}
	return nil
}
