package election

import (
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// CheckHours blocks empty polling hours, and warns if they show no closing time, because no box may be opened
// before that time.
func CheckHours(hours string) (found procedure.Findings) {
	if strings.TrimSpace(hours) == "" {
		found.Block("form.required", "hours", "请填写投票时间")
	} else if _, ok := elections.ClosingTime(hours, calendar.Date{Year: 2000, Month: 1, Day: 1}); !ok {
		found.Doubt("election.hours", "hours",
			"无法从“%.60s”识别投票起止时间（格式如“8:00 至 17:00”），系统无法核对是否在投票结束后开箱计票",
			hours)
	}
	return found
}

func (ch *checker) checkHours() { ch.Findings = append(ch.Findings, CheckHours(ch.form.Hours)...) }

// checkNextHours applies CheckHours to a further ballot. If that is today, it warns that the hours may still be
// the last ballot's.
func (ch *checker) checkNextHours() {
	ch.checkHours()

	switch {
	case ch.areNextHoursOver():
		ch.Warn("election.hours", "hours", "再次投票定于今天，但“%.60s”已过，请填写本次投票时间", ch.form.Hours)
	case ch.form.Next == ch.today:
		ch.Warn("election.hours", "hours", "再次投票定于今天，请确认“%.60s”为本次投票时间；投票结束后方可计票",
			ch.form.Hours)
	}
}

// areNextHoursOver reports whether a further ballot is set for today, with hours that have ended already.
func (ch *checker) areNextHoursOver() bool {
	closes, isKnown := elections.ClosingTime(ch.form.Hours, ch.today)
	return ch.form.Next == ch.today && isKnown && ch.now.After(closes)
}
