// Package schedule describes the days that lie ahead of a case. Begin with [Timetable], which computes who would act by
// when if an application were filed now. A [DayPlan] is counted back from one day, such as an election day, and a
// [Forecast] is the projected course of a running case.
package schedule
