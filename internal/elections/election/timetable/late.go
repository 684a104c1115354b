package timetable

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file tells which missed limits do not move the election: those that are defaults of this product, and not law.
// A notice with a shorter period is accepted, and the head of the street can waive the limit for the nominees.

// isWaivable reports whether the street's head may waive the limit of a milestone of a running election.
func (d Draft) isWaivable(s Milestone) bool {
	return d.Running && s.Key == nomineesKey && s.Basis.Tag == rules.Default
}

// needsWaiver reports whether a milestone that is yet to come may be late only with the consent of the street's head.
// He cannot be asked before the election has a day.
func (d Draft) needsWaiver(s Milestone) bool { return d.isWaivable(s) && !s.Chosen && !d.DayOpen }

// WaiverTitle is the title of the step in which the street's head gives that consent.
const WaiverTitle = "同意逾期审查"

// waiverHint says how to get that consent.
const waiverHint = "请街道负责人在办件中办理「" + WaiverTitle + "」，选举日不变；负责人不同意的，须办理「变更选举日」。"

// IsWaived reports whether the street's head has waived the limit of a milestone.
func (d Draft) IsWaived(s Milestone) bool { return d.VetsLate && d.isWaivable(s) }

// CodeShortNotice is the code of the finding about a notice that misses such a default.
const CodeShortNotice = "election.short_notice"

// publicationDay returns the day on which a milestone was reached, or else the first on which it is expected.
func (d Draft) publicationDay(s Milestone) calendar.Date {
	if s.Chosen {
		return s.Day
	}
	return calendar.Later(s.Day, d.Today)
}

// IsShortNotice reports whether a notice of a running election misses only a default period, and still comes before
// election day.
func (d Draft) IsShortNotice(r Rule, s Milestone) bool {
	if !d.Running || r.Limit == "" || s.Basis.Tag != rules.Default {
		return false
	}
	published := d.publicationDay(s)
	return published.After(s.Latest) && published.Before(d.Day)
}

// DescribeShortNotice returns the warning about a notice for which isShortNotice is true.
func (d Draft) DescribeShortNotice(s Milestone) procedure.Finding {
	message := fmt.Sprintf("%s距选举日不足 %d 日（%s）", s.Title, s.Latest.DaysUntil(d.Day), rules.SystemDefault)
	if d.isWaivable(s) && !s.Chosen {
		message += "，届时须经街道负责人同意"
	}
	return procedure.Finding{Level: procedure.Warn, Code: CodeShortNotice, Field: s.Key, Message: message + "。"}
}
