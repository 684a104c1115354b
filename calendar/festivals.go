package calendar

import (
	"slices"
	"strings"
	"sync"
	"time"
)

// festivals are the days, as month and day, of 春节 (first day of the first lunar month), 清明节 (the sun at 15°),
// 端午节 (fifth of the fifth month) and 中秋节 (fifteenth of the eighth). They were computed from the moments of new
// moon and of the solar terms in Chinese time (GB/T 33661-2017; Meeus, Astronomical Algorithms, chapters 25 and 49) and
// are the same as in the conversion table of the Hong Kong Observatory. No moment that they depend on lies closer to
// midnight than the computation's margin of error: the closest is the new moon of 6 February 2027, 23:56. The notices
// of 2008 to 2027 agree with them.
var festivals = map[int][4]int{
	2008: {207, 404, 608, 914}, 2009: {126, 404, 528, 1003}, 2010: {214, 405, 616, 922},
	2011: {203, 405, 606, 912}, 2012: {123, 404, 623, 930}, 2013: {210, 404, 612, 919},
	2014: {131, 405, 602, 908}, 2015: {219, 405, 620, 927}, 2016: {208, 404, 609, 915},
	2017: {128, 404, 530, 1004}, 2018: {216, 405, 618, 924}, 2019: {205, 405, 607, 913},
	2020: {125, 404, 625, 1001}, 2021: {212, 404, 614, 921}, 2022: {201, 405, 603, 910},
	2023: {122, 405, 622, 929}, 2024: {210, 404, 610, 917}, 2025: {129, 404, 531, 1006},
	2026: {217, 405, 619, 925}, 2027: {206, 405, 609, 915}, 2028: {126, 404, 528, 1003},
	2029: {213, 404, 616, 922}, 2030: {203, 405, 605, 912}, 2031: {123, 405, 624, 1001},
	2032: {211, 404, 612, 919}, 2033: {131, 404, 601, 908}, 2034: {219, 405, 620, 927},
	2035: {208, 405, 610, 916}, 2036: {128, 404, 530, 1004}, 2037: {215, 404, 618, 924},
	2038: {204, 405, 607, 913}, 2039: {124, 405, 527, 1002}, 2040: {212, 404, 614, 920},
	2041: {201, 404, 603, 910}, 2042: {122, 404, 622, 928}, 2043: {210, 405, 611, 917},
	2044: {130, 404, 531, 1005}, 2045: {217, 404, 619, 925}, 2046: {206, 404, 608, 915},
	2047: {126, 405, 529, 1004}, 2048: {214, 404, 615, 922}, 2049: {202, 404, 604, 911},
	2050: {123, 404, 623, 930}, 2051: {211, 405, 613, 919}, 2052: {201, 404, 601, 907},
	2053: {219, 404, 620, 926}, 2054: {208, 404, 610, 916}, 2055: {128, 405, 530, 1005},
	2056: {215, 404, 617, 924}, 2057: {204, 404, 606, 913}, 2058: {124, 404, 625, 1002},
	2059: {212, 405, 614, 921}, 2060: {202, 404, 603, 909},
}

// The years of festivals. Before 2008 three of them were no statutory days.
const (
	firstFestivals = 2008
	lastFestivals  = 2060
)

// statutoryDay is one statutory day off (法定休假日) of a year.
type statutoryDay struct {
	Date
	name string
}

// statutoryDaysOf lists the statutory days of a year by the measure in force then (全国年节及纪念日放假办法, revisions
// of 2007, 2013 and 2024).
func statutoryDaysOf(year int) []statutoryDay {
	var days []statutoryDay
	add := func(name string, first Date, n int) {
		for i := range n {
			days = append(days, statutoryDay{first.AddDays(i), name})
		}
	}

	on := func(monthDay int) Date {
		return Date{Year: year, Month: time.Month(monthDay / 100), Day: monthDay % 100}
	}
	f := festivals[year]

	eve := 0
	spring := 3
	labour := 1 // whether the eve (除夕) is one, how many days 春节 and 劳动节 have
	switch {
	case year >= 2025:
		eve = 1
		spring = 4
		labour = 2
	case year < 2014:
		eve = 1
	}

	add("元旦", on(101), 1)
	add("春节", on(f[0]).AddDays(-eve), spring)
	add("清明节", on(f[1]), 1)
	add("劳动节", on(501), labour)
	add("端午节", on(f[2]), 1)
	add("中秋节", on(f[3]), 1)
	add("国庆节", on(1001), 3)
	return days
}

// statutoryNames has the name of each statutory day in the years of festivals.
var statutoryNames = sync.OnceValue(func() map[Date]string {
	names := map[Date]string{}
	for year := range festivals {
		for _, day := range statutoryDaysOf(year) {
			names[day.Date] = day.name
		}
	}
	return names
})

// checkFestivals refuses t if a statutory day off is a working day, given t's days off and make-up working days. It
// accepts every year before 2008, and refuses every year after 2060, whose festivals are unknown.
func (t YearTable) checkFestivals(off, work map[Date]bool) error {
	if t.Year < firstFestivals {
		return nil
	}
	if t.Year > lastFestivals {
		return newError(CodeTableYear,
			"%d 年的春节、清明节、端午节和中秋节无法核对：内置节日表截至 %d 年，请先升级程序",
			t.Year, lastFestivals)
	}

	var names []string
	missing := map[string][]string{}
	for _, d := range statutoryDaysOf(t.Year) {
		if !work[d.Date] && (off[d.Date] || isWeekend(d.Date)) {
			continue
		}
		if !slices.Contains(names, d.name) {
			names = append(names, d.name)
		}
		missing[d.name] = append(missing[d.name], d.Short())
	}

	if len(names) == 0 {
		return nil
	}
	for i, name := range names {
		names[i] = name + " " + strings.Join(missing[name], "、")
	}

	return newError(CodeTableStatutory, "%d 年的数据中，以下法定休假日未列为放假：%s", t.Year, strings.Join(names, "；"))
}
