package flow

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
)

// A shorthand is a single setting that stands for a common pattern of steps. There are three: returning the application
// for correction, hearing objections to a notice, and sending a closing letter. expand.go turns them into ordinary
// steps.

// Supplement lets a stage return the application to the applicant for correction (补正).
type Supplement struct {
	Label  string   `json:"label,omitempty" doc:"the label of the button; absent: 一次告知要补正的内容"`
	Within []Period `json:"within,omitempty" doc:"the period in which the applicant corrects the application; absent: 10 working days"`
	Then   string   `json:"then,omitempty" doc:"the line at which the case goes on afterwards; absent: the first stage that has consented, or else this one"`
}

func (s *Supplement) label() string { return cmp.Or(s.Label, "一次告知要补正的内容") }

// Hearing lets a display take objections, which a stage of its own investigates when the period ends.
type Hearing struct {
	Who     Who      `json:"who" doc:"the post that investigates"`
	Within  []Period `json:"within,omitempty" doc:"the period for the investigation; absent: 5 working days"`
	Then    string   `json:"then,omitempty" doc:"the line to which an upheld objection returns the case; absent: the display"`
	Refuses string   `json:"refuses,omitempty" doc:"the end to which it may lead instead; absent: it cannot end the case"`
}

// ClosingLetter tells the applicant of an end in writing. Whoever has refused or consented signs it.
type ClosingLetter struct {
	Title string `json:"title,omitempty" doc:"the letter's title; absent: one that fits the state of the end"`
	To    string `json:"to,omitempty" doc:"the addressee; absent: the filer by name; 申请人 where residents or a schedule file"`
	Text  string `json:"text,omitempty" text:"lines" doc:"the letter's text; absent: the result; after a refusal also its reason and, for residents, the way of appeal"`
}

// AskSupplement is the code of the answer that Stage.Supplement adds.
const AskSupplement procedure.Answer = "more"

func (s *Supplement) periods() []Period { return periodsOrWorkdays(s.Within, 10) }
func (h *Hearing) periods() []Period    { return periodsOrWorkdays(h.Within, 5) }

func periodsOrWorkdays(given []Period, workdays int) []Period {
	if len(given) > 0 {
		return given
	}
	return []Period{{N: workdays, Unit: calendar.Workday}}
}

func (l Line) hasShorthand() bool {
	return (l.Ask != nil && l.Ask.Supplement != nil) || (l.Show != nil && l.Show.Hearing != nil) ||
		(l.End != nil && l.End.Letter != nil)
}

// AwaitsApplicant reports whether l, a line of an expanded definition, is the stage at which a Supplement is corrected.
func (d *Definition) AwaitsApplicant(l Line) bool {
	return l.Ask != nil && l.Ask.Corrects && strings.HasSuffix(l.Name, SupplySuffix) && d.DeclaresMeanings()
}

// WasIncomplete reports whether the answers in known are only those of one stage and of the correction that it has
// asked for. The application then counts as received on the day of that correction.
func (d *Definition) WasIncomplete(known Values) bool {
	answered := slices.DeleteFunc(slices.Clone(known), func(v Value) bool {
		return d.Stage(v.Name) == nil || v.Is == ""
	})
	isCorrection := func(v Value) bool { return d.AwaitsApplicant(*d.Line(v.Name)) }
	return len(answered) == 2 && slices.ContainsFunc(answered, isCorrection)
}

// CanFallThrough reports whether a case may go from l to the line below it.
func (l Line) CanFallThrough() bool {
	if l.Ask != nil && len(l.When) == 0 {
		return l.Ask.Silence == Onward ||
			slices.ContainsFunc(l.Ask.Answers, func(a Answer) bool { return a.Then == "" })
	}
	return len(l.When) > 0 || (l.End == nil && l.Go == "")
}

// describeSupplement returns how a stage returns the application for correction, in Chinese.
func (d *Definition) describeSupplement(l Line) string {
	s, then := l.Ask.Supplement, "本环节"
	if to := d.findResumption(l); to != l.Name {
		then = d.DisplayName(to)
	}
	return s.label() + " → 申请人在 " + d.describePeriods(s.periods()) + "内补正 → " + then
}

// describeHearing returns the clause on a Hearing that follows the description of its display.
func (d *Definition) describeHearing(h *Hearing) string {
	return "；有异议的，期满后由" + d.DescribeWho(h.Who) + "在 " + d.describePeriods(h.periods()) + "内核查" +
		phrase.If(h.Then != "", "，成立的退回"+d.DisplayName(h.Then)) + phrase.If(h.Refuses != "", "，也可不予批准")
}
