package contracts

import (
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// An entry is judged by its effect on the days of the milestones. A payment keeps a day that it has had, until the head of the
// street agrees to a later one.

// KeptDay is a payment's day that an entry has taken away or postponed, and that still holds.
type KeptDay struct {
	Milestone int           `json:"milestone"`
	Day       calendar.Date `json:"day"`
	Fen       int64         `json:"fen" doc:"the day holds until this much is paid for the milestone"`
}

// missedDay is a day that had passed when the entry seq met or moved it.
type missedDay struct {
	milestoneDay
	seq    int
	isWork bool
}

type milestoneDay struct {
	milestone int
	day       calendar.Date
}

// lateness is what a book derives about its days.
type lateness struct {
	kept   []KeptDay
	missed []missedDay
	setBy  map[milestoneDay]Entry // the entry that first gave a payment this day
	// postponedBy is, by milestone, the last entry that has changed the day of its payment to one after the kept day.
	postponedBy map[int]int
}

// applyWithLateness applies e, and notes the days that it takes away, postpones or meets late. Stage.PayBy remains the day that the
// entries in force give, until applyKeptDays.
func (b *Book) applyWithLateness(e Entry) {
	before := slices.Clone(b.Stages)
	for i := range before {
		if !b.isPayable(i) {
			before[i].PayBy = calendar.Date{}
		}
	}
	if e.Review != nil && e.Review.Approved {
		b.releaseKeptDays(e.Review.Seq)
	}
	b.apply(e)
	b.setOffAdvance(e.Seq)
	b.kept = append(b.kept, e.Kept...)
	for i, s := range b.Stages {
		var was Stage
		if i < len(before) {
			was = before[i]
		}
		b.judgeWorkDay(e, i+1, was)
		b.judgePayDay(e, i+1, was)
		if _, isKnown := b.setBy[milestoneDay{i + 1, s.PayBy}]; !isKnown {
			b.setBy[milestoneDay{i + 1, s.PayBy}] = e
		}
		if s.PayBy != was.PayBy && b.isPayable(i) && b.payDay(i+1, s) != s.PayBy {
			b.postponedBy[i+1] = e.Seq
		}
	}
}

// judgeWorkDay notes a milestone that gets a later day after its own has passed.
func (b *Book) judgeWorkDay(e Entry, milestone int, was Stage) {
	if !was.Due.IsZero() && was.Due.Before(calendar.DateOf(e.At)) && b.Stages[milestone-1].Due.After(was.Due) {
		b.missed = append(b.missed, missedDay{milestoneDay: milestoneDay{milestone, was.Due}, seq: e.Seq, isWork: true})
	}
}

// judgePayDay notes a payment that is late, and keeps a day that e takes away or postpones.
func (b *Book) judgePayDay(e Entry, milestone int, was Stage) {
	if was.PayBy.IsZero() {
		return
	}
	day, today := b.payDay(milestone, was), calendar.DateOf(e.At)
	missed := missedDay{milestoneDay: milestoneDay{milestone, day}, seq: e.Seq}
	if p := e.Payment; p != nil {
		if p.Milestone == milestone && p.Day.After(day) {
			b.missed = append(b.missed, missed)
		}
		return
	}
	next := b.Stages[milestone-1].PayBy
	isPostponed := next.IsZero() || next.After(was.PayBy)
	isFreshSlip := calendar.DateOf(b.setBy[milestoneDay{milestone, was.PayBy}].At) == today
	followsCase := e.By == procedure.SystemEngine // the case has had its correction confirmed
	if !isPostponed || isFreshSlip || followsCase {
		return
	}
	if day.Before(today) {
		b.missed = append(b.missed, missed)
	}
	if day.Before(today) || e.Undo != nil || e.Void != nil { // a final sum has its own period for what is not yet overdue
		b.kept = append(b.kept, KeptDay{Milestone: milestone, Day: day, Fen: was.Accepted})
	}
}

// payDay returns the day by which the milestone s must be paid: s.PayBy, or an earlier day that is kept.
func (b *Book) payDay(milestone int, s Stage) calendar.Date {
	day := s.PayBy
	for _, k := range b.kept {
		if !day.IsZero() && k.Milestone == milestone && s.Paid < k.Fen && k.Day.Before(day) {
			day = k.Day
		}
	}
	return day
}

// releaseKeptDays lets the later days of the entry seq take effect, and takes back that the kept days were missed.
func (b *Book) releaseKeptDays(seq int) {
	for _, k := range b.kept {
		if b.postponedBy[k.Milestone] == seq {
			b.missed = slices.DeleteFunc(b.missed, func(m missedDay) bool { return m.milestoneDay == milestoneDay{k.Milestone, k.Day} })
		}
	}
	b.kept = slices.DeleteFunc(b.kept, func(k KeptDay) bool { return b.postponedBy[k.Milestone] == seq })
}

// applyKeptDays gives each milestone the day by which it must be paid. It is the last step of a fold.
func (b *Book) applyKeptDays() {
	for i := range b.Stages {
		s := &b.Stages[i]
		if day := b.payDay(i+1, *s); day != s.PayBy {
			s.PayBy, s.laterDay = day, s.PayBy
		}
	}
}

// DescribePostponement says in Chinese which days the entry seq would postpone if the head agreed, or returns "".
func (b *Book) DescribePostponement(seq int) (text string) {
	for i, s := range b.Stages {
		if !s.laterDay.IsZero() && b.postponedBy[i+1] == seq {
			text += fmt.Sprintf("“%s”的付款期限仍是%s，复核同意以后才改为%s。", s.Name, s.PayBy.Long(), s.laterDay.Long())
		}
	}
	return text
}

// Postpones reports whether the entry seq gives a payment a later day than the one that is kept.
func (b *Book) Postpones(seq int) bool { return b.DescribePostponement(seq) != "" }

// isReviewOfDay reports whether e is the review of a postponement. Any other entry that is reviewed was stored as pending.
func (b *Book) isReviewOfDay(e Entry) bool {
	return e.Review != nil && b.HasEntry(e.Review.Seq) && !b.Entries[e.Review.Seq-1].Pending
}

// DescribeMissed returns a Chinese sentence for each day that had passed when it was met or moved.
func (b *Book) DescribeMissed() (list []string) {
	var told []milestoneDay
	for _, m := range b.missed {
		e := b.Entries[m.seq-1]
		if e.Payment != nil && b.Undone(m.seq) || slices.Contains(told, m.milestoneDay) {
			continue
		}
		told = append(told, m.milestoneDay)
		duty := "支付"
		if m.isWork {
			duty = "完成"
		}
		list = append(list, fmt.Sprintf("“%s”应在%s以前%s，第 %d 笔%s时已经逾期。", b.Stages[m.milestone-1].Name, m.day.Long(), duty, m.seq, e.What()))
	}
	return list
}

// KeptDaysFor returns the days of accepted work in a void book, for the terms with which its contract is registered again. A day goes
// to the milestone of the same name, or else to the first that is no advance.
func (b *Book) KeptDaysFor(t Terms) (days []KeptDay) {
	for _, k := range b.kept {
		s := b.Stages[k.Milestone-1]
		i := slices.IndexFunc(t.Milestones, func(m Milestone) bool { return !m.Advance && m.Name == s.Name })
		if i < 0 {
			i = slices.IndexFunc(t.Milestones, func(m Milestone) bool { return !m.Advance })
		}
		if !s.Advance && i >= 0 {
			k.Milestone = i + 1
			days = append(days, k)
		}
	}
	return days
}
