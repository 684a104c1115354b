package workflowtest

import (
	"time"

	"gongzhi/internal/procedure"
)

// This file schedules commands at given moments of a test, and checks whether they are accepted.

// Expect returns a callback that requires a command to be refused with code, or to succeed if code is "".
func (c *Harness) Expect(code string) func(error) {
	if code == "" {
		return c.Must
	}
	return c.Refused(code)
}

// On gives a command about the open task of a stage at a unit at a moment.
func (c *Harness) On(moment, stage, unit string, cmd procedure.Command, code string) {
	c.At(moment, func() {
		cmd.Task = c.Task(stage, unit).Task
		c.Send(cmd, c.Expect(code))
	})
}

// Say has an actor answer the open task of his unit at a moment.
func (c *Harness) Say(moment, stage string, by procedure.Actor, a procedure.Answer, code string) {
	c.On(moment, stage, by.Unit, procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: a}, code)
}

// Order gives a command about the case at a moment.
func (c *Harness) Order(moment string, cmd procedure.Command, code string) {
	c.At(moment, func() { c.Send(cmd, c.Expect(code)) })
}

// Again gives a command about a task that may be closed: the nth that a stage opened at a unit, from 0.
func (c *Harness) Again(moment, stage, unit string, nth int, cmd procedure.Command, code string) {
	c.At(moment, func() {
		cmd.Task = c.OpenedAt(stage, unit)[nth].Task
		c.Send(cmd, c.Expect(code))
	})
}

// At schedules something at a moment of the case's time. The case must last until then: the test fails otherwise.
func (c *Harness) At(moment string, f func()) {
	c.planned++
	c.RegisterDelayedCallback(func() {
		c.planned--
		f()
	}, At(moment).Sub(c.Now()))
}

// Later is a moment of the engine's time, counted from the start.
func (c *Harness) Later(d time.Duration, f func()) {
	c.planned++
	c.RegisterDelayedCallback(func() { c.planned--; f() }, d)
}
