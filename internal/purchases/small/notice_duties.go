package small

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/slicex"
)

// NoticeDuties returns, by notice id, whether a public notice ends the purchase. No notice of a small purchase must
// appear in the officially designated medium.
func (intake) NoticeDuties(
	_ *calendar.Calendar, _ []byte, events []procedure.Event, _ map[string]calendar.Date,
) (map[string]purchases.NoticeDuty, error) {
	s, err := Fold(events)
	duties := map[string]purchases.NoticeDuty{}
	for _, n := range s.Notices {
		duties[n.Notice] = purchases.NoticeDuty{Cancels: n.What == purchase.NoticeVoid}
	}
	return duties, err
}

// markNotices implements hook.Intake.MarkNotices. The notice of an approval is void once the application is
// revised or the purchase ends early.
func markNotices(b *hook.NoticeBoard) error {
	b.Replace(NoticeOverrun, "实际金额有变", NoticeOverrun)
	b.Amend(NoticeChoice, "实际金额有变", NoticeOverrun)
	b.EndsWith(purchase.NoticeVoid)
	b.IsCalledOff = b.Closing != nil && purchases.IsAborted(b.Closing.Outcome.State)

	events, err := b.ReadEvents()
	if err != nil {
		return err
	}
	s, err := Fold(events)
	for _, n := range b.Find(NoticeChoice, NoticeOverrun) {
		isRevision := func(e procedure.StageEntry) bool { return e.Stage == Revision.Name && e.Seq > n.Seq }
		if revision, isRevised := slicex.Find(s.Entries, isRevision); isRevised {
			b.Mark(n.Notice, hook.Overtaking{
				State: hook.NoticeVoid,
				Why:   "情况有变，已于" + calendar.DateOf(revision.At).Long() + "退回修改、重新报批",
				By:    b.Latest(n, NoticeChoice, purchase.NoticeVoid),
			})
		}
	}
	return err
}
