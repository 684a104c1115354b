package polls

import (
	"time"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// The ballots of a vote are stored outside the workflow, in a poll of package ballot. This file creates that poll and
// keeps the case in step with it.

// pollActivities names the activities of a vote by method; its value is never used.
var pollActivities *pollactivities.Activities

// preparePoll registers the case's poll, and has the case follow it: new versions of its roll, paper ballots that wait
// for their second entry, and corrections of its terms. The poll is void if the case ends early.
func (c consentCase) preparePoll() {
	caserun.OnSignal(c.Case, procedure.RollSignal, func(caserun.Case, any) { c.roll.versions++ })
	caserun.OnSignal(c.Case, procedure.SheetSignal, c.second.follow)
	c.EarlyEnd().SetPollCleanup(pollActivities.VoidPoll)
	c.Write("登记表决", pollActivities.PreparePoll, nil, c.pollTerms())
	c.OnCorrection(func(lane caserun.Case, _ procedure.Correction) {
		lane.Write("更正表决设定", pollActivities.CorrectPoll, nil, c.pollTerms())
	})
}

// pollTerms returns the question, rule and settings of the case's poll.
func (c consentCase) pollTerms() ballot.Terms {
	m := c.facts
	return ballot.Terms{
		Version:       m.Version,
		Number:        c.Filing().Case,
		District:      c.Filing().District,
		Unit:          m.Community,
		Host:          m.Host,
		LegalKind:     ballot.LegalKind(m.LegalKind),
		Title:         m.Title,
		Question:      m.Question,
		Effect:        m.Effect,
		Cost:          m.Cost,
		Estate:        m.Estate,
		Rule:          m.Rule,
		Options:       m.Options,
		Revisable:     m.Revisable,
		Hidden:        m.Hidden,
		Sealed:        m.Sealed,
		WithholdAreas: m.WithholdAreas,
		Proxies:       m.Proxies,
		Platform:      m.Platform,
		Extension:     m.Extension,
		Meeting:       m.Meeting,
		CoolOff:       int(c.Filing().Figures[consent.CoolOff]),

		CountsReceivedPaper: m.CountsReceivedPaper,
	}
}

// requirePollReady returns the option that refuses an answer until the poll meets the answer's precondition
// (Option.Requires). The API offers answers by the same check. shown points to the start of the roll's
// display, or is nil.
func requirePollReady(shown *time.Time) caserun.Option {
	return caserun.Provided(func(c caserun.Case, stage string, a procedure.Answer) error {
		option, _ := c.Declared(stage).Option(a)
		r := pollactivities.Answering{Number: c.Filing().Case, Stage: stage, Answer: a, Stands: option.Requires}
		if shown != nil {
			r.Shown = *shown
		}
		return c.CheckReady("核对办理条件", pollActivities.ReadyPoll, r)
	})
}
