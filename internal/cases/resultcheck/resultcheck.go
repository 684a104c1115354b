// Package resultcheck finds stored cases whose result breaks a rule that can be read from their record. It
// changes nothing, and calls none of the code that computed the results. Where the law leaves room, it takes
// the most lenient reading.
package resultcheck

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// Case is a case's events with the related data that the checks need.
type Case struct {
	Events []procedure.Event
	// Procedure is the one that the case follows; the zero value if it is unknown.
	Procedure procedure.Procedure
	// Judges reports whether a stage decides on the application.
	Judges func(stage string) bool
	// SealedPrices are the prices in fen that suppliers handed in for a round (from 1), by name and by credit
	// code. It may be nil.
	SealedPrices func(round int) map[string][]int64
	// Challenges are the letters in which suppliers challenge the result.
	Challenges []Challenge
	// ChallengesEnd is the end of the period for challenging the last result. It counts where the case has not waited
	// for that period, so that no event states it.
	ChallengesEnd time.Time
}

// Challenge is a supplier's letter (质疑).
type Challenge struct {
	By   string
	At   time.Time
	Case string // as which it was registered; empty: it was not
}

// Finding is one broken rule.
type Finding struct {
	Code string // stable: "election.voided"
	Seq  int64  // the number of the event that shows it
	Text string // in Chinese, with the article
}

// entry is an event with the fields of its payload that the checks read.
type entry struct {
	procedure.Event `json:"-"`
	Filing          struct{ Kind procedure.Kind }
	Task            string
	Stage, Title    string
	Answer          procedure.Answer
	What            string
	Ballot          int
	Until           json.RawMessage // a moment of a wait; a day of a notice
	Outcome         procedure.Outcome
	Child           string `json:"case"`
}

func (e entry) isAnswer(stage string, answer procedure.Answer) bool {
	return e.Type == procedure.TaskAnswered && e.Stage == stage && e.Answer == answer
}

type checker struct {
	Case
	entries  []entry
	findings []Finding
	err      error
}

func (c *checker) addFinding(code string, at entry, format string, args ...any) {
	c.findings = append(c.findings, Finding{Code: code, Seq: at.Seq, Text: fmt.Sprintf(format, args...)})
}

// decode unmarshals raw, a part of the event e, into the last argument. It skips an empty raw, and keeps the
// first error in c.err.
func (c *checker) decode(e procedure.Event, raw json.RawMessage, into any) {
	if len(raw) == 0 {
		return
	}
	if err := json.Unmarshal(raw, into); err != nil && c.err == nil {
		c.err = fmt.Errorf("event %d: %w", e.Seq, err)
	}
}

// formAt decodes the last answer form recorded up to and including upTo, or returns the zero T. An
// error is kept in c.err.
func formAt[T any](c *checker, upTo entry) (f T) {
	for i := len(c.entries) - 1; i >= 0; i-- {
		if e := c.entries[i]; e.Seq <= upTo.Seq && e.Type == procedure.TaskAnswered && len(e.Fields) > 0 {
			c.decode(e.Event, e.Fields, &f)
			break
		}
	}
	return f
}

// Check returns what is wrong with the result of a case. It judges by the corrected values.
func Check(kase Case) ([]Finding, error) {
	kase.Events = slices.DeleteFunc(slices.Clone(procedure.Restate(kase.Events)), procedure.Event.IsOfCorrection)
	c := &checker{Case: kase}
	for _, e := range kase.Events {
		x := entry{Event: e}
		switch e.Type {
		case procedure.CaseStarted, procedure.TaskAnswered, procedure.NoticePosted, procedure.BallotCounted,
			procedure.WaitOpened, procedure.ChildOpened, procedure.CaseClosed:
			c.decode(e, e.Data, &x)
			c.entries = append(c.entries, x)
		default:
		}
	}

	if len(c.entries) == 0 || c.err != nil {
		return nil, c.err
	}
	c.checkSelfApproval()
	c.checkEnding()
	general := len(c.findings)

	switch c.entries[0].Filing.Kind {
	case "election", "by-election":
		c.checkSeats()
		c.checkElected()
	case "party":
		c.checkSeats()
		c.checkPartyLeaders()
	case "purchase":
		c.checkPurchase()
	}

	return append(c.findings[:general], slices.DeleteFunc(c.findings[general:], c.isSuperseded)...), c.err
}

// isSuperseded reports whether a finding is about an answer after which a correction has sent the case back, and which
// has been given again since, or still may be.
func (c *checker) isSuperseded(f Finding) bool {
	at := slices.IndexFunc(c.entries, func(e entry) bool { return e.Seq == f.Seq && e.Type == procedure.TaskAnswered })
	wentBack := slices.ContainsFunc(c.Events, func(e procedure.Event) bool {
		made, _ := e.AsCorrected()
		return e.Seq > f.Seq && made.GoesBack
	})
	if at < 0 || !wentBack {
		return false
	}
	isRepetition := func(e entry) bool { return e.Type == procedure.TaskAnswered && e.Stage == c.entries[at].Stage }
	return c.entries[len(c.entries)-1].Type != procedure.CaseClosed ||
		slices.ContainsFunc(c.entries[at+1:], isRepetition)
}

// checkSelfApproval reports applicants who decided on their own application, in person or through a deputy.
func (c *checker) checkSelfApproval() {
	applicant := c.entries[0].Actor
	for _, e := range c.entries {
		own := applicant.User != "" && (e.Actor.User == applicant.User || e.Actor.For == applicant.User)
		if e.Type == procedure.TaskAnswered && own && c.Judges(e.Stage) {
			c.addFinding("self_approval", e, "申请人%s自行办理「%s」，未回避", applicant.Name, e.Title)
		}
	}
}
