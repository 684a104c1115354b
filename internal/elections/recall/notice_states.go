package recall

import (
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure/hook"
)

// markNotices implements hook.Intake.MarkNotices.
func markNotices(b *hook.NoticeBoard) error {
	b.ReplaceRepeated(NoticeVote)
	b.Replace(NoticeMoved, "投票已再次改期", NoticeMoved, NoticeVote)
	b.Amend(NoticeVote, "投票已改期，所载投票日不再适用", NoticeMoved)
	election.MarkStationChanges(b, NoticeVote)
	if b.Has(committee.NoticeChange) {
		b.IsCalledOff = false
	}
	return elections.MarkBallotNotices(b)
}
