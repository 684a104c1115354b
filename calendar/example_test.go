package calendar_test

import (
	"fmt"
	"time"

	"gongzhi/calendar"
)

// The ledger explains each day. Sunday 20 September 2026 is a make-up working day, so it counts.
func ExampleCalendar_Deadline() {
	filed := time.Date(2026, 9, 17, 10, 0, 0, 0, calendar.Zone)
	deadline, err := calendar.Official().Deadline(filed, calendar.Within(calendar.Workdays(5)), nil)
	if err != nil {
		panic(err)
	}
	fmt.Println("last day:", deadline.Day)
	for _, day := range deadline.Ledger {
		fmt.Println(day.Date, day.Date.Weekday(), day.Count)
	}
	// Output:
	// last day: 2026-09-23
	// 2026-09-17 Thursday 0
	// 2026-09-18 Friday 1
	// 2026-09-19 Saturday 1
	// 2026-09-20 Sunday 2
	// 2026-09-21 Monday 3
	// 2026-09-22 Tuesday 4
	// 2026-09-23 Wednesday 5
}

// A result is provisional when it depends on a year whose holidays are not loaded.
func ExampleCalendar_AddWorkdays() {
	official := calendar.Official()
	fmt.Println(official.AddWorkdays(calendar.Date{Year: 2026, Month: time.September, Day: 30}, 1))
	fmt.Println(official.AddWorkdays(calendar.Date{Year: 2040, Month: time.March, Day: 1}, 1))
	// Output:
	// 2026-10-08 false
	// 2040-03-02 true
}
