package caserun

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file has the methods of Case that only read its state.

// Filing returns the filing with which the case began, with the facts of its last correction.
func (c Case) Filing() procedure.Filing { return c.filing }

// Declared returns the stage of that name as the case's version of the procedure declares it.
func (c Case) Declared(stage string) procedure.Stage {
	declared, _ := c.def.Stage(stage)
	return declared
}

// State returns the state that SetPhase has set, or Running.
func (c Case) State() procedure.CaseState { return c.state }

// Now returns the case time. While a branch passes its steps again after a correction, it is the original time of the
// last step whose result was reused.
func (c Case) Now() time.Time { return c.now(c.ctx) }

// Today returns the day of Now.
func (c Case) Today() calendar.Date { return calendar.DateOf(c.now(c.ctx)) }

// LaterOfTodayAnd returns d, or today if d has passed.
func (c Case) LaterOfTodayAnd(d calendar.Date) calendar.Date { return calendar.Later(c.Today(), d) }

// AsOf names the last correction. An activity that reads the form needs it.
func (c Corrections) AsOf() procedure.AsOf { return c.asOf }

// LastEvent returns the sequence number of the case's last event.
func (c Case) LastEvent() int64 { return c.seq }

// Rounds returns how often a stage has been asked. It does not count the rounds for a single unit or in a series.
func (c Case) Rounds(stage procedure.Stage) int { return c.rounds[stage.Name] }

// IsOpen reports whether a stage has an open task, or a wait with that code is open.
func (c Case) IsOpen(name string) bool { return slices.Contains(c.openNames(), name) }

// IsApproved reports whether Approve has been called, and not undone.
func (c Case) IsApproved() bool { return c.approved }

// IsIrrevocable reports whether MakeIrrevocable has been called.
func (c Case) IsIrrevocable() bool { return c.irrevocable }

// HasPosted reports whether the case has published a notice.
func (c Case) HasPosted() bool { return c.hasPosted }

// findLastConsent returns the title of the last stage at which somebody has consented to a definition's case, or "". A
// procedure in Go calls Approve instead.
func (c Case) findLastConsent() (title string) {
	for _, id := range c.order {
		t := c.tasks[id]
		option, _ := t.round.stage.Option(t.answer)
		if c.filing.Definition != "" && t.state == taskDone && t.added == "" &&
			t.round.stage.Name != procedure.ConfirmationStage && option.IsConsent() {
			title = t.round.stage.Title
		}
	}
	return title
}
