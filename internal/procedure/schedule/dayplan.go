package schedule

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// DayPlan is the schedule of a case that is planned backward from one day, such as an election day. Its steps are in
// their order.
type DayPlan struct {
	Steps []DayStep `json:"steps"`
	// Findings are what the law forbids (Block) and what is lawful but risky (Warn). Field is the Key of the step.
	Findings []procedure.Finding `json:"findings"`
	// RollHolds is the last election day for which the published roll of voters is valid. If the election is postponed
	// beyond it, the roll is verified and published again.
	RollHolds calendar.Date `json:"roll_holds"`
	Calendar  string        `json:"calendar"` // version
}

// DayStep is one day of a plan.
type DayStep struct {
	Key    string        `json:"key" doc:"the step's stable code, such as vote"`
	Title  string        `json:"title" doc:"the step's name in Chinese"`
	Stage  string        `json:"stage,omitempty" doc:"the name of the stage that ends with this step; absent: none"`
	Day    calendar.Date `json:"day" doc:"the day that is planned for the step, or on which it was taken"`
	Chosen bool          `json:"chosen,omitempty" doc:"whether people chose the day, or the step was taken on it; otherwise it is the proposed day, or the last one of a period"`
	// Done says whether the step is complete, if its stage is answered more than once; nil: when the stage is finished.
	Done        *bool           `json:"-"`
	Earliest    calendar.Date   `json:"earliest,omitzero" doc:"the first day that the law and the other steps, as they are now, allow"`
	Latest      calendar.Date   `json:"latest,omitzero" doc:"the last day that the law and the other steps, as they are now, allow"`
	Counted     calendar.Date   `json:"counted,omitzero" doc:"the computed day, if day differs from it because it is a day off or too close to the next step"`
	Safe        calendar.Date   `json:"safe,omitzero" doc:"the last working day before the end of a period that has moved over days off: finishing by then is in time under every interpretation"`
	Off         string          `json:"off,omitempty" doc:"the reason why the day is a day off, in Chinese; absent on a working day. People can register and vote on a day off"`
	Provisional bool            `json:"provisional,omitempty" doc:"whether the day depends on a year whose days off are not loaded (暂定)"`
	Basis       procedure.Basis `json:"basis" doc:"the source of the limit, or of the proposal where the law sets none"`
}

// Planning is the input of Intake.PlanDays.
type Planning struct {
	Calendar *calendar.Calendar
	Filed    procedure.Filing
	Form     []byte // the case's current form
	Events   []procedure.Event
	// Done maps the names of stages to the days on which they ended, and the empty name to the filing day.
	Done map[string]calendar.Date
	// Other is a day to plan from in place of the day in the form; zero: none.
	Other calendar.Date
	Today calendar.Date
}

// BasisOf converts a figure's source to the Basis printed on official forms. A product default is labelled as such.
func BasisOf(s rules.Source) procedure.Basis {
	if s.Tag == rules.Default {
		return procedure.DefaultBasis("", s.Text)
	}
	return procedure.Basis{Text: s.Citation(), Tag: s.Tag}
}

// Step finds a step by its key.
func (p DayPlan) Step(key string) (DayStep, bool) {
	return slicex.Find(p.Steps, func(s DayStep) bool { return s.Key == key })
}

// DayMove is a step whose day differs between two plans.
type DayMove struct {
	Key   string        `json:"key"`
	Title string        `json:"title"`
	From  calendar.Date `json:"from,omitzero"` // zero: a new step
	To    calendar.Date `json:"to,omitzero"`   // zero: no longer needed
}

// String describes the move in Chinese: 公布选民名单：2026年10月28日（周三） → 2026年11月4日（周三）.
func (m DayMove) String() string {
	switch {
	case m.From.IsZero():
		return fmt.Sprintf("%s：新增，%s", m.Title, m.To.Long())
	case m.To.IsZero():
		return fmt.Sprintf("%s：不再需要", m.Title)
	}
	return fmt.Sprintf("%s：%s → %s", m.Title, m.From.Long(), m.To.Long())
}

// Moves returns the steps whose day changes if other replaces p.
func (p DayPlan) Moves(other DayPlan) []DayMove {
	moves := []DayMove{}
	for _, s := range other.Steps {
		if old, _ := p.Step(s.Key); old.Day != s.Day {
			moves = append(moves, DayMove{Key: s.Key, Title: s.Title, From: old.Day, To: s.Day})
		}
	}
	for _, s := range p.Steps {
		if _, still := other.Step(s.Key); !still {
			moves = append(moves, DayMove{Key: s.Key, Title: s.Title, From: s.Day})
		}
	}
	return moves
}
