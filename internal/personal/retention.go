package personal

import (
	"context"
	"fmt"
	"time"

	"gongzhi/calendar"
)

// Part is a group of personal data fields, in a voter list or a form, that are erased together when their retention
// period ends.
type Part string

// The parts, in the order in which they are erased.
const (
	Phones Part = "phones" // only the roll of a vote has any
	Names  Part = "names"  // with homes, identity numbers, objections and pictures of ballots

	Private Part = "private" // the private fields of a form
)

// Title returns the display name of the part.
func (p Part) Title() string {
	switch p {
	case Phones:
		return "联系电话"
	case Private:
		return "保密字段"
	}
	return "姓名、住址和证件号码"
}

// Grace is the number of days between announcing that a retention period is over and the erasure. An upgrade, a
// shortened period or a clock that is wrong for a night therefore destroys nothing: the auditor sees the announcement
// first, and can place a hold.
const Grace = 30

// Periods are the retention periods (保存期限) of the parts, in days after their case ends. 0 means for ever.
type Periods struct{ Phones, Names, Private int }

// Days returns the retention period of a part; 0 means for ever. Telephone numbers are erased no later than names.
func (p Periods) Days(part Part) int {
	if part == Private {
		return p.Private
	}
	if part == Phones && p.Phones > 0 && (p.Names == 0 || p.Phones < p.Names) {
		return p.Phones
	}
	return p.Names
}

// Notice returns a version of the residents' privacy notice, with this installation's periods.
func (p Periods) Notice(version int) Notice {
	n := NoticeVersion(Resident, version)
	n.Text += fmt.Sprintf("办结后，电话%s，姓名和住址%s。", retentionText(p.Days(Phones)), retentionText(p.Names))
	return n
}

// FilerNotice returns the current privacy notice of a Reporter or a Complainer, with this installation's period.
func (p Periods) FilerNotice(a Audience) Notice {
	n := CurrentNotice(a)
	n.Text += fmt.Sprintf("电话等保密信息加密存储，办结后%s。", retentionText(p.Private))
	return n
}

func retentionText(days int) string {
	switch {
	case days == 0:
		return "永久保存"
	case days%365 == 0:
		return fmt.Sprintf("保存 %d 年", days/365)
	}
	return fmt.Sprintf("保存 %d 天", days)
}

// Erasure is the retention state of one part of one roll. A zero time means not yet.
type Erasure struct {
	Part                     Part
	Ended, Announced, Erased time.Time // when the case ended, when the erasure was announced, and when it was done
}

// Hold is a legal hold (暂缓删除): it keeps a roll beyond its periods, for example for a lawsuit.
type Hold struct {
	By  string    `json:"by"`
	Why string    `json:"why"`
	At  time.Time `json:"at"`
}

// Sentence says in Chinese when e's part was or will be erased, or that it is kept. held means that a legal
// hold is in place.
func (p Periods) Sentence(e Erasure, held bool, now time.Time) string {
	days := p.Days(e.Part)
	switch {
	case !e.Erased.IsZero():
		return "保存期满，已于" + calendar.DateOf(e.Erased).Long() + "删除"
	case days == 0:
		return retentionText(days)
	case e.Ended.IsZero():
		return "办结后" + retentionText(days)
	}

	last := calendar.DateOf(e.Ended).AddDays(days)
	switch {
	case !calendar.DateOf(now).After(last):
		return "保存至" + last.Long()
	case held:
		return "保存期满，暂缓删除"
	case e.Announced.IsZero():
		e.Announced = now
	}

	return "保存期满，" + calendar.DateOf(e.Announced).AddDays(Grace).Long() + "后删除"
}

// Store keeps the retention state of rolls.
type Store interface {
	// Erasures returns the state of each part of a case's roll, and its hold. A case without a roll has none.
	Erasures(ctx context.Context, number string) ([]Erasure, *Hold, error)
	// HoldRoll places or releases a hold. After a release the grace period starts again.
	HoldRoll(ctx context.Context, number string, held bool, h Hold) error
}
