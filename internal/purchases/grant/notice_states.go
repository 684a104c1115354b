package grant

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases/purchase"
)

// markNotices implements hook.Intake.MarkNotices.
func markNotices(b *hook.NoticeBoard) error {
	b.ReplaceRepeated(NoticeCall)
	b.Amend(NoticeCall, "征集事项有更正", NoticeChange)
	b.Amend(NoticeChange, "征集事项此后又有更正", NoticeChange)
	b.Replace(NoticeList, "", NoticeList, NoticeResult, NoticeNobody)
	for _, n := range b.Notices {
		if strings.HasPrefix(n.What, NoticeNext+"-") {
			b.Amend(NoticeResult, "有社会组织放弃资助，已由他人递补", n.What)
		}
	}

	b.EndsWith(NoticeVoid)
	if b.Has(NoticeResult, NoticeNobody) && !b.Has(NoticeVoid) {
		b.IsCalledOff = false
	}

	events, err := b.ReadEvents()
	if err != nil {
		return err
	}
	s, err := Fold(events)
	for _, n := range b.Find(NoticeList) {
		isUpheld := func(e procedure.StageExit) bool {
			return e.Stage == Objections.Name && e.Answer == purchase.Hold && e.Seq > n.Seq
		}
		if slices.ContainsFunc(s.Exits, isUpheld) {
			b.Mark(n.Notice, hook.Overtaking{State: hook.NoticeVoid, Why: "异议成立，重新评审"})
		}
	}
	return err
}
