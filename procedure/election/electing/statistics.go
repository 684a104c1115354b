package electing

import (
	"gongzhi/calendar"
	"gongzhi/rules"
)

// Profiler is an Elector whose applications say of those who stand what is reported of a committee (统计).
type Profiler interface {
	// Profiles are those of the people who stand, by name.
	Profiles(form []byte) (map[string]Profile, error)
}

// Profile is what is reported of somebody who was elected. What nobody has said is empty.
type Profile struct {
	Woman bool
	Party string // secretary, member or none
	Hukou string // here or elsewhere
}

// Reporter is an Intake whose applications say what is reported of an election beside its result (统计).
type Reporter interface {
	// Reported are those figures, always under the same titles. done are the days on which stages ended. voters is the size of the
	// imported roll; 0: there is none, and the form says it.
	Reported(form []byte, done map[string]calendar.Date, voters int64) ([]Reported, error)
}

// Reported is one figure of a report: a number, a day or a word.
type Reported struct {
	Title string
	Value any
}

// Convener is an Intake whose cases stand on meetings of residents or their representatives.
type Convener interface {
	// Meetings are those of the application, as they were held.
	Meetings(form []byte) ([]Met, error)
}

// Met is a meeting that was held.
type Met struct {
	About string // 选举办法
	Held  calendar.Date
	rules.Meeting
}
