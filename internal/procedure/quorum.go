package procedure

import (
	"fmt"
	"strings"

	"gongzhi/rules"
)

// Quorum is how many of those who are asked must agree at a stage with the Sign ByQuorum. It has
// one of Count and Share.
type Quorum struct {
	Count int64        `json:"count,omitempty" doc:"the least number who must agree"`
	Share *rules.Ratio `json:"share,omitempty" doc:"the share of all who are asked that must agree"`
}

// Needed returns how many must agree if seats holders are asked. A fixed q.Count is returned even if it exceeds seats.
func (q Quorum) Needed(seats int64) int64 {
	if q.Share != nil {
		return q.Share.Least(max(seats, 1))
	}
	return q.Count
}

// String describes the quorum in Chinese: 过半数同意.
func (q Quorum) String() string {
	switch s := q.Share; {
	case s == nil:
		return fmt.Sprintf("至少 %d 票同意", q.Count)
	case *s == rules.MoreThanHalf:
		return "过半数同意"
	case s.Strict:
		return fmt.Sprintf("超过 %d/%d 同意", s.Num, s.Den)
	default:
		return fmt.Sprintf("%d/%d 以上同意", s.Num, s.Den)
	}
}

// UnitList is a list of unit codes in one string, so that a Seat stays comparable.
type UnitList string

// ListUnits joins unit codes into a UnitList.
func ListUnits(codes ...string) UnitList { return UnitList(strings.Join(codes, " ")) }

// Codes returns the codes in their order.
func (l UnitList) Codes() []string { return strings.Fields(string(l)) }

// CanGrow reports whether a later appointment can add holders: the seat asks all units of a district, or
// everyone in a post.
func (s Seat) CanGrow() bool { return s.Where == AtDistrict || s.Everyone }
