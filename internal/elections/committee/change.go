package committee

import (
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
)

// This file has what a recall and a departure share when a member leaves the residents' committee before the end of
// the term: the public notice, and the rule on when a by-election must follow.

// NoticeChange is the notice that a member has left the committee: from then on the seat is vacant.
const NoticeChange = "change"

// Concerned marks a person as involved in a case because it would end their office.
const Concerned procedure.PartyKind = "member"

// WithRecusal returns a copy of s in which the members whose office the case would end may not act (recusal, 回避).
func WithRecusal(s procedure.Stage) procedure.Stage {
	s.Excludes = append(slices.Clone(s.Excludes), Concerned)
	return s
}

// ChangeStage returns the stage in which the end of an office is published and officially recorded. segment names its
// part of the progress bar on the case's page.
func ChangeStage(segment string) procedure.Stage {
	return procedure.Stage{
		Name:        "change",
		Title:       "公布和备案",
		Segment:     segment,
		Does:        "公布居民委员会成员变动，办理备案",
		Basis:       procedure.DefaultBasis("change_notice", "成员变动，5 日内公布并备案"),
		Seat:        procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets},
		EscalateTo:  procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict},
		Within:      procedure.Days("change_notice"),
		RemindDays:  1,
		RecusalRule: procedure.RecusalRule{Excludes: []procedure.PartyKind{Concerned}},
		Options: []procedure.Option{{
			Answer: procedure.Publish,
			Label:  "公布变动，已经备案",
			Said:   "已公布并备案",
			Effect: procedure.Forward,
			Last:   true,
		}},
	}
}

// IsTooSmall reports whether so few members are left that the vacant seats must be filled (四川 art. 43).
func IsTooSmall(left int64, figures map[string]int64) bool { return left < figures["committee_least"] }

// VacancyNote returns the sentence of a notice that says whether a by-election must follow. left is the number of
// remaining members.
func VacancyNote(left int64, figures map[string]int64) string {
	if IsTooSmall(left, figures) {
		return fmt.Sprintf("居民委员会现有成员 %d 人，不足 %d 人，须在 %d 个月内补选。",
			left, figures["committee_least"], figures["vacancy"])
	}
	return fmt.Sprintf("居民委员会现有成员 %d 人，缺额可以补选，也可以空缺至本届届满。", left)
}
