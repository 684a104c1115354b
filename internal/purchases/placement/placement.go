// Package placement records where and when a purchase's notice was published outside this system, for example in the
// medium that the finance authority has designated for procurement notices.
package placement

import (
	"context"
	"fmt"
	"net/url"
	"strings"
	"time"
	"unicode"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Placement is one record about a notice. The last one of a notice counts, and earlier ones stay.
type Placement struct {
	ID     string          `json:"id"` // an id derived from the request's idempotency key
	Notice string          `json:"notice"`
	Medium string          `json:"medium,omitempty"`
	Where  string          `json:"where,omitempty"` // a web address, or a reference
	Day    calendar.Date   `json:"day,omitzero"`    // zero: the record retracts the one before
	Why    string          `json:"why,omitempty"`   // why the previous record is corrected or retracted
	By     procedure.Actor `json:"by"`
	At     time.Time       `json:"at"`
}

// Store stores the placements of cases.
type Store interface {
	// Placements returns the placements of a case, oldest first.
	Placements(ctx context.Context, number string) ([]Placement, error)
	PlacementsByCase(ctx context.Context, numbers []string) (map[string][]Placement, error)
	// AddPlacement appends a placement, and notes it in the audit log under the notice's title. A known
	// id changes nothing.
	AddPlacement(ctx context.Context, number, title string, p Placement) error
}

// Current returns the last placement of each notice by the notice's id, without the notices whose last
// record is a retraction.
func Current(all []Placement) map[string]Placement {
	current := map[string]Placement{}
	for _, p := range all {
		current[p.Notice] = p
		if p.Day.IsZero() {
			delete(current, p.Notice)
		}
	}
	return current
}

// Days returns the day of each notice's current placement, by the notice's id.
func Days(all []Placement) map[string]calendar.Date {
	days := map[string]calendar.Date{}
	for notice, p := range Current(all) {
		days[notice] = p.Day
	}
	return days
}

// Same reports whether two placements have the same medium, address and day.
func (p Placement) Same(o Placement) bool {
	return p.Medium == o.Medium && p.Where == o.Where && p.Day == o.Day
}

// Check refuses a placement that is incomplete, or dated after today or before its notice can have appeared.
func (p Placement) Check(earliest, today calendar.Date) error {
	switch {
	case p.Medium == "" || p.Where == "":
		return procedure.Errorf(procedure.Invalid, "placement.incomplete", "请填写发布媒体及网址或公告编号。")
	case !p.Day.Valid():
		return procedure.Errorf(procedure.Invalid, "placement.day", "请填写发布日期。")
	case p.Day.After(today):
		return procedure.Errorf(procedure.Invalid, "placement.day", "发布日期不得晚于今日，请在发布后登记。")
	case p.Day.Before(earliest):
		return procedure.Errorf(procedure.Invalid, "placement.day",
			"该公告不可能在%s以前发布。请核对日期和所选公告。", earliest.Long())
	}
	return nil
}

// Link returns p.Where if it is an http or https URL without credentials or spaces, and "" otherwise.
func (p Placement) Link() string {
	u, err := url.Parse(p.Where)
	if err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.Hostname() == "" || u.User != nil ||
		strings.ContainsFunc(p.Where, unicode.IsSpace) {
		return ""
	}
	return p.Where
}

// Text describes the placement in Chinese.
func (p Placement) Text() string {
	if p.Day.IsZero() {
		return procedure.FullStop("撤回此前的登记：" + p.Why)
	}
	text := fmt.Sprintf("%s在%s发布（%s）。", p.Day.Long(), p.Medium, p.Where)
	if p.Why != "" {
		text += procedure.FullStop("更正此前的登记：" + p.Why)
	}
	return text
}
