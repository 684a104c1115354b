package burden

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file counts the refusals of work by the unit that has handed the work down, which is called its assigner.

// Refusals are the numbers of one assigner's row.
type Refusals struct {
	InForce  int `json:"in_force" doc:"refusals of the year that are valid, including those whose objection is undecided"`
	SetAside int `json:"set_aside" doc:"refusals of the year that have been set aside"`
}

// Plus returns the numbers of different refusals together.
func (r Refusals) Plus(other Refusals) Refusals {
	return Refusals{InForce: r.InForce + other.InForce, SetAside: r.SetAside + other.SetAside}
}

// Refusal is what the ledger needs of one refusal. It never changes once it is read.
type Refusal struct {
	Number    string
	Title     string
	Community string // unit code
	Assigner  string // unit code
	Day       calendar.Date
	Matter    string
	Demanded  string // the day on which the work was handed down, as YYYY-MM-DD
	Reason    string // in words; empty if only the receipt states it
	Course    Course
	// Figures are zero for a refusal that was withdrawn or terminated.
	Figures Refusals
}

// RefusalStages returns the stages whose tasks ReadRefusal needs.
func (s Source) RefusalStages() []string {
	return append([]string{s.Hooks.Refusal.Ruling}, s.Hooks.Refusal.Responses...)
}

// ReadRefusal returns the refusal of a stored case.
func (s Source) ReadRefusal(ctx context.Context, p record.CaseProgress) (*Refusal, error) {
	c := p.Case
	var form admissions.RefusedWork
	if err := json.Unmarshal(p.Form, &form); err != nil {
		return nil, fmt.Errorf("read the form of %s: %w", c.Number, err)
	}

	course, err := s.readCourse(ctx, p)
	if err != nil {
		return nil, fmt.Errorf("read the answers of %s: %w", c.Number, err)
	}

	day := calendar.DateOf(c.StartedAt)
	r := &Refusal{
		Number:    c.Number,
		Title:     c.Title,
		Community: c.Unit,
		Assigner:  form.Assigner,
		Day:       day,
		Matter:    form.Matter,
		Demanded:  cmp.Or(form.Demanded, day.String()),
		Reason:    s.Hooks.Refusal.Reasons[form.Reason],
		Course:    course,
	}
	switch {
	case c.EndCause == procedure.SetAside:
		r.Figures.SetAside = 1
	case c.State.Open() || c.State == procedure.Completed:
		r.Figures.InForce = 1
	}
	return r, nil
}

// Counts reports whether a refusal adds to the ledger.
func (of Selection) Counts(r *Refusal) bool {
	isIncluded := of.Includes(of.Units.Successor(r.Assigner), of.Units.Successor(r.Community))
	return isIncluded && r.Day.Year == of.Year && r.Figures != (Refusals{})
}
