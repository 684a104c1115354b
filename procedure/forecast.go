package procedure

import (
	"encoding/json"
	"time"

	"gongzhi/calendar"
)

// Forecast is how a case goes on if everybody agrees, on the last day of his period or on the day that is assumed for him (试算).
type Forecast struct {
	Steps    []ForecastStep `json:"steps" doc:"what is open or still to come, in the order in which it begins"`
	End      string         `json:"end,omitempty" doc:"civil day; absent: it cannot be known yet"`
	Sentence string         `json:"sentence"`
	Supposed []string       `json:"supposed" doc:"what was taken for granted beside the days"`
	// Provisional is true while the days off of a year that it rests on are not published (暂定).
	Provisional bool `json:"provisional,omitempty"`
}

// ForecastStep is one round of a stage, or a time that has to pass.
type ForecastStep struct {
	Step   string         `json:"step" doc:"the same in every forecast of the case"`
	Title  string         `json:"title"`
	Bodies []ForecastBody `json:"bodies" doc:"who answers; nobody where time passes"`
	From   string         `json:"from" doc:"civil day"`
	To     string         `json:"to,omitempty" doc:"civil day; absent: it cannot be known yet"`
	Due    string         `json:"due,omitempty" doc:"its last lawful day"`
	Late   bool           `json:"late,omitempty"`
	Silent bool           `json:"silent,omitempty" doc:"it ends with its period although somebody has not answered"`
}

// ForecastBody is a unit that answers in a step.
type ForecastBody struct {
	Unit string `json:"unit"`
	Name string `json:"name"`
}

// Assumption is the day on which a step is answered. One before the step has begun means: at once.
type Assumption struct {
	Step string        `json:"step" maxLength:"100"`
	Unit string        `json:"unit,omitempty" maxLength:"32" doc:"absent: all of its bodies"`
	Day  calendar.Date `json:"day"`
}

// Supposer is an Intake whose stages bring facts to light on which the order depends. It tells a forecast what they are when all goes well.
type Supposer interface {
	Suppose(Supposing) (Supposed, error)
}

// Supposing is a stage that a forecast is about to answer.
type Supposing struct {
	Stage       string
	District    string
	Day         calendar.Date
	Form, Facts json.RawMessage
	Figures     map[string]int64
	Calendar    *calendar.Calendar
}

// Supposed is what comes of a stage. The zero value: nothing that matters.
type Supposed struct {
	Facts   map[string]any // that change, by their names in JSON
	Text    string         // the same for people: 会议人数够，表决通过
	Unused  bool           // nobody answers it
	Unknown bool           // people fix a day there on which all that follows hangs
}

// Adopting is a meeting to which enough have come, and which agrees: see rules.Meeting.
func Adopting() Supposed {
	return Supposed{Facts: map[string]any{"eligible": 1, "present": 1, "yes": 1}, Text: "会议人数够，表决通过"}
}

// DiaryLine is one thing that happens in a rehearsal (预演).
type DiaryLine struct {
	At   time.Time `json:"at"`
	Type EventType `json:"type"`
	Text string    `json:"text"`
}
