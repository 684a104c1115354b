package election

import (
	"strings"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
)

// CheckHours blocks empty polling hours, and warns if they show no closing time, because no box may be opened before that time.
func CheckHours(hours string) (found procedure.Findings) {
	if strings.TrimSpace(hours) == "" {
		found.Block("form.required", "hours", "请填写投票时间")
	} else if _, ok := electing.ClosingTime(hours, calendar.Date{Year: 2000, Month: 1, Day: 1}); !ok {
		found.Doubt("election.hours", "hours", "从“%.60s”看不出投票几点开始、几点结束（如“8:00 至 17:00”），系统无法核对是不是投票结束以后才开箱计票", hours)
	}
	return found
}

func (k *checker) checkHours() { k.Findings = append(k.Findings, CheckHours(k.form.Hours)...) }

// checkNextHours applies CheckHours to a further ballot. If that is today, it warns that the hours may still be the last ballot's.
func (k *checker) checkNextHours() {
	k.checkHours()

	switch {
	case k.areNextHoursOver():
		k.Warn("election.hours", "hours", "今天再次投票，“%.60s”却已经过去：请填写这一次的投票时间", k.form.Hours)
	case k.form.Next == k.today:
		k.Warn("election.hours", "hours", "今天再次投票：请确认“%.60s”是这一次的投票时间，它结束以后才能计票", k.form.Hours)
	}
}

// areNextHoursOver reports whether a further ballot is set for today, with hours that have ended already.
func (k *checker) areNextHoursOver() bool {
	closes, isKnown := electing.ClosingTime(k.form.Hours, k.today)
	return k.form.Next == k.today && isKnown && k.now.After(closes)
}
