package personal

import (
	"context"
	"fmt"
	"time"

	"gongzhi/calendar"
)

// Part is what is erased of a roll at one time.
type Part string

// The parts, in the order in which they go.
const (
	Phones Part = "phones" // only the roll of a vote has any
	Names  Part = "names"  // with homes, identity numbers, objections and pictures of ballots
)

// Title is the part as a screen names it.
func (p Part) Title() string {
	if p == Phones {
		return "联系电话"
	}
	return "姓名、住址和证件号码"
}

// Grace is how many days lie between the announcement that a period is over and the erasure. An upgrade, a shorter period or a clock that is
// wrong for a night destroys nothing: the auditor reads of it first, and can hold the roll.
const Grace = 30

// Periods are the days for which the parts of a roll are kept after its case has ended (保存期限). 0: for ever.
type Periods struct{ Phones, Names int }

// Days is the period of a part. Telephones go with the names at the latest.
func (p Periods) Days(part Part) int {
	if part == Phones && p.Phones > 0 && (p.Names == 0 || p.Phones < p.Names) {
		return p.Phones
	}
	return p.Names
}

// Notice is what residents are told today, with the periods of this installation.
func (p Periods) Notice() Notice {
	n := Newest(Resident)
	n.Text += fmt.Sprintf("办结以后，电话%s，姓名和住址%s。", keptFor(p.Days(Phones)), keptFor(p.Names))
	return n
}

func keptFor(days int) string {
	switch {
	case days == 0:
		return "一直保存"
	case days%365 == 0:
		return fmt.Sprintf("保存 %d 年", days/365)
	}
	return fmt.Sprintf("保存 %d 天", days)
}

// Erasure is how one part of one roll stands. The zero time: not yet.
type Erasure struct {
	Part                     Part
	Ended, Announced, Erased time.Time // Ended: the case
}

// Hold keeps a roll beyond its periods, as for a lawsuit (暂缓删除).
type Hold struct {
	By  string    `json:"by"`
	Why string    `json:"why"`
	At  time.Time `json:"at"`
}

// Sentence says what has become of a part, or will.
func (p Periods) Sentence(e Erasure, held bool, now time.Time) string {
	days := p.Days(e.Part)
	switch {
	case !e.Erased.IsZero():
		return "保存期满，已于" + calendar.DateOf(e.Erased).Long() + "删除"
	case days == 0:
		return keptFor(days)
	case e.Ended.IsZero():
		return "办结以后" + keptFor(days)
	}
	last := calendar.DateOf(e.Ended).AddDays(days)
	switch {
	case !calendar.DateOf(now).After(last):
		return "保存到" + last.Long()
	case held:
		return "保存期满，暂缓删除"
	case e.Announced.IsZero():
		e.Announced = now
	}
	return "保存期满，" + calendar.DateOf(e.Announced).AddDays(Grace).Long() + "以后删除"
}

// Store knows how the rolls stand.
type Store interface {
	// Erasures are the parts of the roll of a case, and who holds it. A case without a roll has none.
	Erasures(ctx context.Context, number string) ([]Erasure, *Hold, error)
	// HoldRoll holds a roll, or lets it go; its grace then begins anew.
	HoldRoll(ctx context.Context, number string, held bool, h Hold) error
}
