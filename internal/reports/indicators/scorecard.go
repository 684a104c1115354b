// Package indicators defines a district's performance indicators (指标) and computes their scores. Nobody reports a
// figure, because each is counted from the stored cases and registers on request. Indicators measure organisational
// units, never persons.
package indicators

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"strings"

	"gongzhi/internal/procedure"
)

// Scorecard is the complete list of a district's indicators, in groups.
type Scorecard struct {
	Version int64    `json:"version" minimum:"0" doc:"the number of times that the district has changed the sheet; 0 if it has the default"`
	Systems []System `json:"systems" minItems:"1" maxItems:"10"`
}

// System (体系) is a group of indicators.
type System struct {
	Title      string      `json:"title" maxLength:"20"`
	Indicators []Indicator `json:"indicators" minItems:"1" maxItems:"20"`
}

// Indicator (指标) is one thing that is counted, with what it is worth.
type Indicator struct {
	Title  string `json:"title" maxLength:"30" doc:"the title of the indicator, unique within its sheet"`
	Source Source `json:"source"`
	Target int    `json:"target" minimum:"1" maximum:"100000" doc:"the target: a percentage for a share, a number a year for cases, and a number at any time for rows"`
	Each   bool   `json:"each,omitempty" doc:"whether the target of a number is that of each community"`
	Weight int    `json:"weight" minimum:"1" maximum:"100" doc:"the points for reaching the target"`
}

// Way is the method by which a source is counted.
type Way string

// The counting methods. Each examines a set of items (the whole) and counts some of them (the part).
const (
	Cases Way = "cases" // the number of completed cases among those that ended in the period
	// Timely is the share of tasks that were done in time. It examines the tasks with a deadline that ended in the
	// period, or that were overdue in it and are still open.
	Timely Way = "timely"
	// Answers is the share of certain answers at a stage. It examines the answers from each case's last visit to the
	// stage, and the overdue cases that still owe one.
	Answers Way = "answers"
	// Rows is the number of rows that a register (a table that cases fill) has at the end of the period. It may count
	// only those in one state.
	Rows   Way = "rows"
	States Way = "states" // the share of a register's rows that are in a state at the end of the period
)

// Share reports whether the result is a ratio of part to whole, as opposed to a count.
func (w Way) Share() bool { return w == Timely || w == Answers || w == States }

// OfRegister reports whether w counts the rows of a register, as opposed to cases, tasks or answers.
func (w Way) OfRegister() bool { return w == Rows || w == States }

// Source (来源) says where an indicator is counted.
type Source struct {
	Way      Way                `json:"way" enum:"cases,timely,answers,rows,states"`
	Kind     procedure.Kind     `json:"kind,omitempty" maxLength:"64" doc:"the procedure"`
	Name     string             `json:"name,omitempty" maxLength:"100" doc:"the name of the procedure, for as long as the catalogue lacks it"`
	Stage    string             `json:"stage,omitempty" maxLength:"64"`
	Answers  []procedure.Answer `json:"answers,omitempty" maxItems:"20"`
	Except   []procedure.Answer `json:"except,omitempty" maxItems:"20" doc:"the answers that are left out of the whole"`
	Register string             `json:"register,omitempty" maxLength:"100"`
	State    string             `json:"state,omitempty" maxLength:"100"`
}

// The weights and targets are product defaults [D]: no rule gives them.
//
//go:embed default.json
var defaults []byte

// Default returns the scorecard of a district that has not saved its own. It refers to the template procedures as that
// district would publish them.
func Default(district string) Scorecard {
	var scorecard Scorecard
	d := json.NewDecoder(bytes.NewReader(defaults))
	d.DisallowUnknownFields()
	if err := d.Decode(&scorecard); err != nil {
		panic(fmt.Errorf("the default scorecard: %w", err)) // it is embedded, and a test reads it
	}
	for _, system := range scorecard.Systems {
		for i := range system.Indicators {
			if s := &system.Indicators[i].Source; s.Kind != "" {
				s.Kind = procedure.Kind(strings.ToLower(district)+"-") + s.Kind
			}
		}
	}
	return scorecard
}

// Find returns the indicator with a title.
func (s Scorecard) Find(title string) (Indicator, bool) {
	for _, system := range s.Systems {
		for _, one := range system.Indicators {
			if one.Title == title {
				return one, true
			}
		}
	}
	return Indicator{}, false
}
