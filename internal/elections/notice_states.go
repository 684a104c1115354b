package elections

import (
	"slices"

	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// NoticeAgain is the code of the notice that calls another ballot.
const NoticeAgain = "again"

// MarkBallotNotices marks the notices of the ballots and results of a procedure that votes on paper. A result on file
// holds even if the case ends early.
func MarkBallotNotices(b *hook.NoticeBoard) error {
	b.EndsWith(NoticeEnded)
	for _, n := range b.Find(NoticeAgain) {
		switch next := b.Next(n, NoticeAgain, NoticeReopened, NoticeResult); next.What {
		case NoticeAgain:
			b.Mark(n.Notice, hook.Overtaking{State: hook.NoticeReplaced, Why: "投票已改期", By: next.Notice})
		case NoticeReopened:
			b.Mark(n.Notice, hook.Overtaking{
				State: hook.NoticeAmended,
				Why:   "因重新计票，所载投票安排暂停执行",
				By:    b.Latest(n, NoticeReopened, NoticeAgain),
			})
		}
	}
	if !b.Has(NoticeResult) {
		return nil
	}

	events, err := b.ReadEvents()
	if err != nil {
		return err
	}
	s, err := Fold(events)
	if s.IsOnFile() {
		b.IsCalledOff = false
	}
	s.markRecountedResults(b)
	s.markEarlierResults(b)
	return err
}

// markRecountedResults marks the result notices whose counts no longer stand. The successor is the new result of the
// same ballot or, without one, the notice that has reopened or set aside the ballot.
func (s State) markRecountedResults(b *hook.NoticeBoard) {
	standing := s.Standing()
	for _, c := range s.Counts {
		notice, isPosted := s.resultNotice(c)
		if !isPosted || slices.ContainsFunc(standing, func(o Count) bool { return o.Index == c.Index }) {
			continue
		}

		successor := b.Latest(notice, NoticeReopened, NoticeSetAside)
		if i := slices.IndexFunc(standing, func(o Count) bool { return o.Ballot == c.Ballot }); i >= 0 {
			recounted, _ := s.resultNotice(standing[i])
			successor = recounted.Notice
		}
		b.Mark(notice.Notice, hook.Overtaking{State: hook.NoticeReplaced, Why: "所载结果已失效", By: successor})
	}
}

// markEarlierResults leads from the result of each ballot to those of the later ballots.
func (s State) markEarlierResults(b *hook.NoticeBoard) {
	results := slicex.FilterMap(s.Standing(), s.resultNotice)
	for i, n := range results {
		for _, later := range results[i+1:] {
			b.Mark(n.Notice, hook.Overtaking{State: hook.NoticeAmended, Why: "此后已再次投票", By: later.Notice})
		}
	}
}

// MarkNotices marks the notices of the election that the rulings are about. outlasting returns the codes of those that
// hold if the election is repeated from a step.
func (rs Rulings) MarkNotices(b *hook.NoticeBoard, outlasting func(Step) []string) {
	for _, r := range rs {
		switch {
		case r.Scope == Whole:
			for _, n := range b.Notices {
				if !slices.Contains(outlasting(r.From), n.What) {
					b.Mark(n.Notice, r.overtaking())
				}
			}
		case r.ChangesResult():
			for _, n := range b.Find(NoticeResult) {
				b.Mark(n.Notice, r.overtaking())
			}
		}
	}

	if rs.IsInDoubt() {
		for _, n := range b.Find(NoticeResult) {
			b.Mark(n.Notice, hook.Overtaking{State: hook.NoticeCurrent, Why: rs.Doubt().Text})
		}
	}
}

// MarkOwnNotice marks the notice of the ruling with a case number, if later ones have ruled on the same matter.
func (rs Rulings) MarkOwnNotice(b *hook.NoticeBoard, number string) {
	own := slicex.First(rs, func(r Ruling) bool { return r.Case == number })
	for _, r := range rs {
		if r.Notice != "" && r.At.After(own.At) && r.hasMatterOf(own) {
			b.Mark(own.Notice, r.overtaking())
		}
	}
}

// hasMatterOf reports whether r is about the election of an earlier ruling, or about the term that it has extended.
func (r Ruling) hasMatterOf(earlier Ruling) bool {
	if r.Kind != Postponement || earlier.Kind != Postponement {
		return r.Election != "" && r.Election == earlier.Election
	}
	isShared := func(community string) bool { return slices.Contains(earlier.Communities, community) }
	return slices.ContainsFunc(r.Communities, isShared) && !r.Day().After(earlier.Until)
}

// overtaking returns what the ruling does to an earlier notice on its matter.
func (r Ruling) overtaking() hook.Overtaking {
	if r.Scope == Whole {
		return hook.Overtaking{State: hook.NoticeVoid, Why: r.Text, By: r.Notice}
	}
	why := r.Text + "本公告与此不一致的内容不再有效"
	return hook.Overtaking{State: hook.NoticeAmended, Why: why, By: r.Notice}
}
