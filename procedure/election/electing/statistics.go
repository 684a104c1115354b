package electing

import (
	"gongzhi/calendar"
	"gongzhi/rules"
)

// Profiler is an Elector whose applications hold the candidates' attributes for committee statistics (统计).
type Profiler interface {
	// Profiles returns the candidates' profiles by name.
	Profiles(form []byte) (map[string]Profile, error)
}

// Profile holds the statistical attributes of an elected person. Unknown ones are empty.
type Profile struct {
	Woman bool
	Party string // secretary, member or none
	Hukou string // here or elsewhere
}

// Reporter is an Intake whose applications hold the election statistics (统计) that are reported with the result.
type Reporter interface {
	// Reported returns those figures, always under the same titles. done are the days on which stages ended. voters is the size of
	// the imported roll; 0: there is none, and the form gives the number.
	Reported(form []byte, done map[string]calendar.Date, voters int64) ([]Reported, error)
}

// Reported is one figure of a report: a number, a day or a word.
type Reported struct {
	Title string
	Value any
}

// Convener is an Intake whose cases depend on meetings of residents or their representatives.
type Convener interface {
	// Meetings returns the meetings recorded in the application.
	Meetings(form []byte) ([]Met, error)
}

// Met is a meeting that was held.
type Met struct {
	About string // 选举办法
	Held  calendar.Date
	rules.Meeting
}
