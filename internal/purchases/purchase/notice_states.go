package purchase

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
)

// markNotices implements hook.Intake.MarkNotices.
func markNotices(b *hook.NoticeBoard) error {
	b.ReplaceRepeated(NoticeNeed, NoticeIntent)
	b.Amend(NoticeStart, "采购事项有更正", NoticeChange)
	b.Amend(NoticeChange, "采购事项此后又有更正", NoticeChange)
	b.Amend(NoticeContract, "合同有变更", NoticeContractChange)
	for _, code := range []string{NoticeContract, NoticeContractChange} {
		b.Amend(code, "合同已解除", NoticeTerminated)
	}
	for _, code := range []string{NoticeAccepted, NoticeCorrected} {
		b.Amend(code, "本项目的验收结果此后有更正，涉及本公告的部分不再适用", NoticeCorrected)
	}

	events, err := b.ReadEvents()
	if err != nil {
		return err
	}
	s, err := Fold(events)
	if err != nil {
		return err
	}
	for i, p := range s.Publications {
		if why := s.describeVoiding(p); why != "" {
			b.Mark(p.Notice, hook.Overtaking{State: hook.NoticeVoid, Why: why, By: s.findSuccessor(i)})
		}
	}

	b.EndsWith(NoticeVoid)
	b.IsCalledOff = s.Closing != nil && purchases.IsAborted(s.Closing.Outcome.State) && !s.outlivesCase()
	return nil
}

// describeVoiding says in Chinese why a notice is void, or returns "" if it is not.
func (s State) describeVoiding(p Publication) string {
	if (p.What != NoticeStart && p.What != NoticeChange) || p.Round > len(s.Rounds) {
		return p.Void.String()
	}
	if ended := s.Rounds[p.Round-1].Ended; !ended.IsZero() {
		return "本次采购已于" + ended.Long() + "终止"
	}
	return ""
}

// findSuccessor returns the id of the first result or cancellation that holds after the i-th publication, or "".
func (s State) findSuccessor(i int) string {
	for _, p := range s.Publications[i+1:] {
		if (awardedPlace(p.What) > 0 || p.What == NoticeVoid) && p.Void == (Voiding{}) {
			return p.Notice
		}
	}
	return ""
}

// outlivesCase reports whether the purchase goes on if its case ends early: a contract is signed, or it has lots and
// has published no cancellation.
func (s State) outlivesCase() bool {
	hasLots := slices.ContainsFunc(s.Children, func(c procedure.ChildNews) bool { return c.Kind == Kind })
	isCancelled := len(s.Notices) > 0 && s.Notices[len(s.Notices)-1].What == NoticeVoid
	return !isCancelled && (hasLots || s.hasContractInForce())
}
