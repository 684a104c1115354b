package calendar

import (
	"fmt"
	"time"
)

// Left returns the time remaining or overdue at now, in working days, calendar days (also for months and years) or
// hours. For a paused (Open) deadline it returns what remained when the pause began.
func (d Deadline) Left(c *Calendar, now time.Time) Left {
	l := Left{Unit: d.leftUnit(), Open: d.Open, Provisional: d.Provisional, Kind: d.Rule.Kind}
	if d.Open {
		l.N = d.Remaining
		return l
	}

	l.Late = !now.Before(d.Due)
	today := DateOf(now)
	switch {
	case l.Unit == Hour && l.Late:
		l.Overdue = floorHours(now.Sub(d.Due))
	case l.Unit == Hour:
		l.N = ceilHours(d.Due.Sub(now))
	case l.Unit == Workday:
		l.N, l.Overdue = c.WorkdaysBetween(today, d.Day), c.WorkdaysBetween(d.Day, today)
	default:
		l.N, l.Overdue = max(today.DaysUntil(d.Day), 0), max(d.Day.DaysUntil(today), 0)
	}

	return l
}

// String returns what is left in Chinese: 还剩 3 个工作日, 今日届满, 已超期 2 日. These words keep their released
// form, because callers can compare them.
func (l Left) String() string {
	if l.Open {
		return "暂停计时，恢复后还剩 " + formatAmount(l.N, l.Unit)
	}

	text := ""
	switch waits := l.Kind == NotBefore || l.Kind == MinPublicity; {
	case waits && l.Late:
		text = "期限已满"
	case waits && l.N == 0:
		text = "今日期满"
	case waits:
		text = "还须 " + formatAmount(l.N, l.Unit)
	case l.Late && l.Overdue == 0:
		text = "已超期"
	case l.Late:
		text = "已超期 " + formatAmount(l.Overdue, l.Unit)
	case l.N == 0:
		text = "今日届满"
	default:
		text = "还剩 " + formatAmount(l.N, l.Unit)
	}

	if l.Provisional {
		text += "（暂定）"
	}
	return text
}

// Text formats the deadline's last day in Chinese: 9月23日（周三）. It adds the year if that is not now's, the time for
// a period in hours, and 暂定 if the deadline is provisional. For a paused (Open) deadline it says how much time will
// remain after the pause.
func (d Deadline) Text(now time.Time) string {
	if d.Open {
		return "暂停计时，恢复后还剩 " + formatAmount(d.Remaining, d.leftUnit())
	}
	text := d.Day.Seen(now)
	if d.Rule.Period.Unit == Hour {
		text += d.Due.In(Zone).Format(" 15:04")
	}
	if d.Provisional {
		text += "（暂定）"
	}
	return text
}

// Sentence describes in Chinese the deadline's rule and its end: 自9月17日(周四)起 5 个工作日内,至9月23日(周三).
func (d Deadline) Sentence(now time.Time) string {
	start := DateOf(d.Anchor).Seen(now)
	if d.Rule.Period.Unit == "" && d.Day.Before(DateOf(d.Anchor)) { // a fixed day that had passed when it was set
		return fmt.Sprintf("期限已于%s届满", d.Text(now))
	}
	if d.Rule.Period.Unit == "" { // a fixed day
		return fmt.Sprintf("自%s起，至%s", start, d.Text(now))
	}
	if d.Rule.Direction == Before {
		return fmt.Sprintf("%s的 %s，%s", start, d.Rule, d.Text(now))
	}
	return fmt.Sprintf("自%s起 %s，至%s", start, d.Rule, d.Text(now))
}

// leftUnit returns the unit in which the remaining time is shown: hours, working days, or otherwise calendar days.
func (d Deadline) leftUnit() Unit {
	if u := d.Rule.Period.Unit; u == Hour || u == Workday {
		return u
	}
	return Day
}
