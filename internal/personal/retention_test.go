package personal_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/personal"
)

func TestResidentsAreToldThePeriods(t *testing.T) {
	t.Parallel()
	for p, want := range map[personal.Periods]string{
		{Phones: 365, Names: 2190}: "电话保存 1 年，姓名和住址保存 6 年。",
		{Phones: 90}:               "电话保存 90 天，姓名和住址永久保存。",
		{Names: 730}:               "电话保存 2 年，姓名和住址保存 2 年。",
		{Phones: 1000, Names: 730}: "电话保存 2 年，姓名和住址保存 2 年。",
		{}:                         "电话永久保存，姓名和住址永久保存。",
	} {
		require.Contains(t, p.Notice(1).Text, want)
	}
}

func TestSentences(t *testing.T) {
	t.Parallel()
	day := func(month time.Month, d int) time.Time { return time.Date(2026, month, d, 23, 0, 0, 0, calendar.Zone) }
	for want, c := range map[string]struct {
		personal.Erasure
		held bool
	}{
		"办结后保存 10 天":             {},
		"保存至2026年3月11日（周三）":      {Erasure: personal.Erasure{Ended: day(3, 1)}},
		"保存期满，2026年4月10日（周五）后删除": {Erasure: personal.Erasure{Ended: day(2, 28)}},
		"保存期满，2026年3月31日（周二）后删除": {Erasure: personal.Erasure{Ended: day(1, 1), Announced: day(3, 1)}},
		"保存期满，暂缓删除":              {personal.Erasure{Ended: day(1, 1)}, true},
		"保存期满，已于2026年3月2日（周一）删除": {personal.Erasure{Ended: day(1, 1), Erased: day(3, 2)}, true},
	} {
		require.Equal(t, want, personal.Periods{Names: 10}.Sentence(c.Erasure, c.held, day(3, 11)))
	}
}
