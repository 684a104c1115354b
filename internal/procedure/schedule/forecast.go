package schedule

import (
	"encoding/json"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Forecast is the projected course of a case if everybody agrees, each on the last day of their period or on an
// assumed day (日程推算).
type Forecast struct {
	Steps    []ForecastStep `json:"steps" doc:"the steps that are open or still to come, in the order in which they begin"`
	End      string         `json:"end,omitempty" doc:"the day on which the case ends, as YYYY-MM-DD; absent: it cannot be known yet"`
	Sentence string         `json:"sentence"`
	Supposed []string       `json:"supposed" doc:"the things that were taken for granted beside the days"`
	// Provisional is true while the days off of a year that it depends on are not published (暂定).
	Provisional bool `json:"provisional,omitempty"`
}

// ForecastStep is one round of a stage, or a time that has to pass.
type ForecastStep struct {
	Step      string         `json:"step" doc:"the same in every forecast of the case"`
	GraphStep string         `json:"graph_step,omitempty" doc:"the id of its step in the graph"`
	Title     string         `json:"title"`
	Bodies    []ForecastBody `json:"bodies" doc:"the bodies that answer; none where time passes"`
	From      string         `json:"from" doc:"the step's first day, as YYYY-MM-DD"`
	To        string         `json:"to,omitempty" doc:"the day on which the step ends, as YYYY-MM-DD; absent: it cannot be known yet"`
	Due       string         `json:"due,omitempty" doc:"the step's last lawful day"`
	Late      bool           `json:"late,omitempty"`
	Silent    bool           `json:"silent,omitempty" doc:"whether the step ends with its period although somebody has not answered"`
}

// PlaceOn sets GraphStep in the forecast's steps, whose ids are a stage or "wait:" with a code, and then
// "#" with the round.
func (f Forecast) PlaceOn(g *procedure.Graph) {
	for i, s := range f.Steps {
		name, _, _ := strings.Cut(s.Step, "#")
		step := g.StepOfStage(name)
		if what, isWait := strings.CutPrefix(name, "wait:"); isWait && len(g.StepsOfWait(what)) == 1 {
			step = g.StepsOfWait(what)[0]
		}
		if step != nil {
			f.Steps[i].GraphStep = step.ID
		}
	}
}

// ForecastBody is a unit that answers in a step.
type ForecastBody struct {
	Unit string `json:"unit"`
	Name string `json:"name"`
}

// Effects are what a correction would do to the open tasks and the deadlines of a running case.
type Effects struct {
	Removed []string // the ids of the open tasks that would close and not be asked again
	Moved   []string // the titles of the passed deadlines that would become later, or end unmet
}

// Assumption is the day on which a step is assumed to be answered. A day before the step begins means at once.
type Assumption struct {
	Step string        `json:"step" maxLength:"100"`
	Unit string        `json:"unit,omitempty" maxLength:"32" doc:"the code of the unit that answers; absent: all bodies of the step"`
	Day  calendar.Date `json:"day"`
}

// Supposing is the input of Intake.Suppose: a stage that a forecast is about to answer.
type Supposing struct {
	Stage       string
	District    string
	Day         calendar.Date
	Form, Facts json.RawMessage
	Figures     map[string]int64
	Calendar    *calendar.Calendar
}

// Supposed is the assumed result of a stage. The zero value changes nothing.
type Supposed struct {
	Facts   map[string]any // the facts that change, by JSON name
	Text    string         // the assumption in words: 会议人数够，表决通过
	Unused  bool           // the stage is left unanswered
	Unknown bool           // users choose a day at this stage, so no later date can be forecast
}

// SupposeAdopted returns the assumption that a meeting has its quorum and agrees: see rules.Meeting.
func SupposeAdopted() Supposed {
	return Supposed{Facts: map[string]any{"eligible": 1, "present": 1, "yes": 1}, Text: "到会人数符合规定，表决通过"}
}

// DiaryLine is one line of the transcript of a dry run (预演).
type DiaryLine struct {
	At   time.Time           `json:"at"`
	Type procedure.EventType `json:"type"`
	Text string              `json:"text"`
}
