package worklist

import (
	"context"
	"encoding/json"
	"fmt"
	"iter"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// In an emergency, communities begin a department's work before it is admitted and put on the district's list. This
// file finds such work, so that nobody takes its absence from the list for a right to refuse it.

// LapseWarningDays is how many working days before the last day of the EmergencyClock people are warned.
const LapseWarningDays = 2

// admissionKind is the procedure by which a department applies to give work to communities.
const admissionKind procedure.Kind = "admission"

// EmergencyWork is work that communities have been told to begin, and that is not on the list yet.
type EmergencyWork struct {
	Case       string
	Title      string
	Department string // the name of the unit that has ordered it
	// Communities are the codes in the application. A unit may have been merged into another since.
	Communities []string
	// End is zero for long-term work.
	Start, End calendar.Date
	// Lapse is the last day on which the admission can be published.
	Lapse calendar.Date
	// Hit says how the searched text resembles the title.
	Hit procedure.ListHit
}

// Sentence says who has ordered the work, and for which days.
func (w EmergencyWork) Sentence() string {
	days := "自 " + w.Start.Long() + "起"
	if !w.End.IsZero() {
		days += "，至 " + w.End.Long()
	}
	return fmt.Sprintf("「%s」由%s按紧急通道交办，%s；%s仍未公布准入的，该事项失效",
		w.Title, w.Department, days, w.Lapse.Long())
}

// Emergencies is the read access needed to find emergency work.
type Emergencies interface {
	procedure.EventReader
	RunningTitled(
		ctx context.Context, district string, kind procedure.Kind, match func(title string) bool,
	) iter.Seq2[procedure.Filed, error]
}

// FindEmergencyWork returns a district's emergency work whose title text matches or resembles, unless it has ended
// before day. It checks no access.
func FindEmergencyWork(
	ctx context.Context, r Emergencies, district string, day calendar.Date, text string,
) ([]EmergencyWork, error) {
	hitsOn := func(title string) []procedure.ListHit {
		return procedure.Hits([]rules.Item{{Title: title, Kind: rules.Assist}}, text)
	}
	isAlike := func(title string) bool { return len(hitsOn(title)) > 0 }

	var found []EmergencyWork
	for filed, err := range r.RunningTitled(ctx, district, admissionKind, isAlike) {
		if err != nil {
			return nil, err
		}

		var form struct {
			Title       string
			Urgent      bool
			Communities []string
			Start, End  calendar.Date
		}
		if json.Unmarshal(filed.Form, &form) != nil || !form.Urgent {
			continue
		}
		hits := hitsOn(form.Title)
		hasEnded := !form.End.IsZero() && day.After(form.End)
		if hasEnded || len(hits) == 0 {
			continue
		}

		lapse, err := procedure.ReadState(ctx, r, filed.Number, findLapse)
		if err != nil {
			return nil, err
		}
		if lapse.IsZero() {
			continue
		}

		found = append(found, EmergencyWork{
			Case:        filed.Number,
			Title:       form.Title,
			Department:  filed.UnitName,
			Communities: form.Communities,
			Start:       form.Start,
			End:         form.End,
			Lapse:       lapse,
			Hit:         hits[0],
		})
	}

	return found, nil
}

// findLapse returns the last day of the EmergencyClock, or the zero day unless that clock runs.
func findLapse(events []procedure.Event) (last calendar.Date, err error) {
	for _, e := range events {
		if e.Type != procedure.ClockStarted && e.Type != procedure.ClockRedated && e.Type != procedure.ClockResumed &&
			e.Type != procedure.ClockStopped {
			continue
		}

		var p procedure.Clocked
		if err := json.Unmarshal(e.Data, &p); err != nil {
			return last, fmt.Errorf("read event %d of %s: %w", e.Seq, e.Case, err)
		}
		switch {
		case p.Clock != procedure.EmergencyClock:
		case e.Type == procedure.ClockStopped:
			last = calendar.Date{}
		default:
			last = p.Deadline.Day
		}
	}
	return last, nil
}
