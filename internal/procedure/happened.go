package procedure

import (
	"encoding/json"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
)

// Happened backdates an answer. It says that the step really took place on an earlier day, as when the result of a
// meeting is entered afterwards. Event.At stays the time of entry.
type Happened struct {
	Day calendar.Date `json:"day"`
	// Reason says why it was typed late. It does not pass through the workflow: the recorder adds it to the event.
	Reason string `json:"reason,omitempty"`
	// Backfilled says that the day meets a deadline which had passed when the answer was entered (事后补录).
	Backfilled bool `json:"backfilled,omitempty"`
}

// CodeHeldOnPaper is the code of the doubt that a period in which others speak was held outside the platform, on the
// days that a form states. Auditors find such a case among those with an earlier day.
const CodeHeldOnPaper = "happened.on_paper"

// Placed says that a notice from which deadlines count has appeared in an outside medium.
type Placed struct {
	Day calendar.Date `json:"day,omitzero"` // zero: not before the day of its step
	// What is the code of the notice. Earlier releases left it empty, and told a case only of its result.
	What  string        `json:"what,omitempty"`
	Later calendar.Date `json:"later,omitzero"` // its day, if that is after the day of its step
	// BeforeStep reports that Day precedes the day on which the case came to the notice's step.
	BeforeStep bool `json:"before_step,omitempty"`
	// Postpones reports that Later moves the first day of the publisher's own next step.
	Postpones bool `json:"postpones,omitempty"`
}

// Time returns the moment that stands for the day: its last second, so that a deadline within the day counts as missed.
func (h Happened) Time() time.Time { return h.Day.End().Add(-time.Second) }

// CorrectedDay is the correction of the earlier day that an answer has named. If it has named none, Was is the day of
// the entry for a payment, and zero for any other answer.
type CorrectedDay struct {
	Was        calendar.Date `json:"was"`
	Is         calendar.Date `json:"is"`
	Late       bool          `json:"late,omitempty"`       // the answer was late on that day
	Backfilled bool          `json:"backfilled,omitempty"` // the answer was late, and is timely on that day
	SameText   bool          `json:"same_text,omitempty"`  // the text of the opinion stands
	Unit       string        `json:"unit,omitempty"`       // the unit answered for, if each unit has a lane
}

// Concerns reports whether a task for a unit and period can follow from the corrected answer.
func (d CorrectedDay) Concerns(next Set) bool {
	return d.Unit == "" || next.Unit == "" || next.Unit == d.Unit
}

// ChangesWords reports whether the text of the opinion may have changed.
func (o CorrectedOpinion) ChangesWords() bool { return o.Day == nil || !o.Day.SameText }

// Redate gives the corrected day to the answer and to the end of its stage. It changes events in place.
func (o CorrectedOpinion) Redate(events []Event) {
	if o.Day == nil {
		return
	}

	for i, e := range events {
		if e.Seq < o.Answer || (e.Seq > o.Answer && e.Type != StageLeft) {
			continue
		}
		var step struct {
			Stage    string
			Happened Happened
		}
		if json.Unmarshal(e.Data, &step) != nil || step.Stage != o.Stage {
			continue
		}

		named := step.Happened.Day
		if named == o.Day.Was || (named.IsZero() && calendar.DateOf(e.At) == o.Day.Was) {
			events[i].Data = withHappenedDay(e.Data, o.Day.Is)
		}
		if e.Type == StageLeft {
			return
		}
	}
}

// withHappenedDay returns the payload of an answer or of the end of a stage with another day.
func withHappenedDay(payload json.RawMessage, day calendar.Date) json.RawMessage {
	var members map[string]json.RawMessage
	if json.Unmarshal(payload, &members) == nil && members["happened"] == nil {
		members["happened"] = json.RawMessage("{}")
		payload, _ = json.Marshal(members) // the members have just been decoded
	}
	return withMember(payload, "happened.day", day.String())
}

// DoneElsewhere returns a copy of the answers of a stage that records a meeting, a decision on paper, or a notice in
// another medium. All but a return may name its day.
func DoneElsewhere(options ...Option) []Option {
	return slicex.Map(options, func(o Option) Option {
		o.OffPlatform = o.Effect != Back
		return o
	})
}

// AllowsEarlierDay reports whether an answer records something that was done outside the platform, and so may
// have happened before it is typed. Decisions, opinions, revised applications and notices that exist only here
// are done by typing them.
func (p Procedure) AllowsEarlierDay(s Stage, o Option) bool {
	onPaper := p.Board == Elections // its notices hang on the community's board
	declared, _ := s.Option(o.Answer)
	switch {
	case s.NoEarlierDay, s.Amends != nil, s.System != "", s.Sign != Single && s.Sign != Any:
		return false
	case o.To != nil, o.Opens != nil, o.Joins, o.Revises, o.Resident != "":
		return false
	case declared.OffPlatform:
		return true
	case o.Effect != Forward, s.Silence != Duty:
		return false
	case onPaper:
		return o.Answer == Submit || o.Answer == Publish || o.Requires != ""
	case o.Requires != "", slices.Contains(s.Writes, Application), len(s.Writes) > 0 && len(s.Asks) == 0:
		return false
	}

	return slices.Contains([]Answer{Submit, CarriedOut, Paid, Received}, o.Answer)
}

// HearsOthers reports whether the stage's period is one in which others may speak. It runs from the day on which they
// are asked, and neither an earlier day of the previous step nor a correction shortens it. A stage in which work is
// done for a resident does not count merely because the case moves on when its holder is silent.
func (s Stage) HearsOthers() bool {
	isWork := slices.ContainsFunc(s.Options, func(o Option) bool { return o.Told && o.OffPlatform })
	return (s.Silence != Duty && !isWork) || s.Sign == Collect || s.Sign == ByQuorum || s.asksResident()
}

// happenedOf returns the earlier day that the payload of an answer or of the end of its stage names, or nil.
func happenedOf(payload any) *Happened {
	switch p := payload.(type) {
	case Answered:
		return p.Happened
	case Left:
		return p.Happened
	}
	return nil
}

// AsConfirmationOfDay returns the confirmation stage worded for an answer that names an earlier day.
func (s Stage) AsConfirmationOfDay() Stage {
	s.Title, s.Does = "确认办理日期", "核实并确认实际办理的日期"
	s.Options = []Option{
		{
			Answer: Agree,
			Label:  "情况属实",
			Said:   "日期属实",
			Effect: Forward,
			After:  "本环节按实际办理日期登记，办件继续办理",
		},
		{
			Answer:  Object,
			Label:   "不予确认",
			Said:    "不予确认",
			Effect:  Stop,
			Opinion: true,
			After:   "本环节不予登记，待办仍由原办理人办理",
		},
	}
	return s
}
