// Package standing says where a case stands: for which tasks and parties it waits, which of them comes first, and why
// it
// was refused. The status sentence of a case and its row in a list are made of these parts.
//
// Begin with [Case.WaitsForTask].
package standing

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// Case is what is needed of a case.
type Case struct {
	Proc  procedure.Procedure
	Case  record.Case
	Tasks []record.Task
}

// WaitsForTask reports whether the case waits for the holder of t.
func (c Case) WaitsForTask(t record.Task) bool {
	return t.Unfinished() && !t.Optional && !t.IsSpare(c.Tasks) && !c.WaitsForCorrection(t)
}

// WaitsForCorrection reports whether t cannot be answered until the pending correction is confirmed or dropped.
func (c Case) WaitsForCorrection(t record.Task) bool {
	pending := c.Case.Correction
	stage, _ := c.Proc.Stage(t.Stage)
	return pending.IsHolding(stage) || pending.HasAnswerTo(t.ID)
}

// ListOpenWaits converts the open ones of waits to the input of a status sentence.
func (c Case) ListOpenWaits(waits []record.Wait) (open []procedure.Waiting) {
	for _, w := range waits {
		if w.Closed != nil {
			continue
		}

		w = WithAwaitedParty(c.Proc, w)
		_, begins := c.Proc.Beginnings[w.What]
		open = append(open, procedure.Waiting{
			Wait:         w.Wait,
			For:          w.For,
			AwaitedParty: w.AwaitedParty,
			Until:        w.Until,
			Basis:        w.Basis,
			Begins:       begins,
		})
	}
	return open
}

// FindRefusalReason returns the opinion of the answer that has refused or rejected the case, or "" if no answer has. A
// long one is cut short.
func (c Case) FindRefusalReason() string {
	const longest = 200
	if c.Case.State != procedure.Refused && c.Case.State != procedure.Rejected {
		return ""
	}

	var last record.Task
	for _, t := range c.Tasks {
		stage, _ := c.Proc.Stage(t.Stage)
		// Work that was done early is paid after the refusal.
		settlesDebt := c.Proc.WorkAcceptance != nil && stage.Binding
		if t.State != record.TaskDone || t.ClosedAt == nil || !t.IsDeciding() || settlesDebt {
			continue
		}
		if last.ClosedAt == nil || cmp.Or(t.ClosedAt.Compare(*last.ClosedAt), cmp.Compare(t.Seq, last.Seq)) > 0 {
			last = t
		}
	}

	option, _ := procedure.Stage{Options: last.Options}.Option(last.Answer)
	if option.Effect != procedure.Stop && !option.Danger {
		return ""
	}
	reason := []rune(strings.Join(strings.Fields(last.Opinion), " "))
	if len(reason) > longest {
		return string(reason[:longest]) + "……"
	}

	return string(reason)
}

// DistinguishingPost returns the title of a holder's post if another post of the same unit has filed the case or had a
// task in it. Otherwise the name of the unit is enough, and it returns "". An office is always named.
func (c Case) DistinguishingPost(h procedure.Holder) string {
	isColleague := func(unit string, role procedure.Role) bool { return unit == h.Unit && role != "" && role != h.Role }
	shared := isColleague(c.Case.Unit, c.Case.InitiatorRole) ||
		slices.ContainsFunc(c.Tasks, func(t record.Task) bool { return isColleague(t.Holder.Unit, t.Holder.Role) })
	if (!shared && !h.Role.IsOffice()) || h.User != "" || h.Role == "" {
		return ""
	}
	return h.PostTitle()
}

// WithWaitNotes returns said, followed by what p says of the open waits: see procedure.WaitTexts.Meanwhile.
func WithWaitNotes(said wording.Sentence, p procedure.Procedure, waits []record.Wait) wording.Sentence {
	for _, w := range waits {
		note := wording.Phrase{Text: p.Meanwhile[w.What]}
		if w.Closed == nil && note.Text != "" && !slices.Contains(said.Parts, note) {
			said.Text, said.Parts = said.Text+note.Text, append(said.Parts, note)
		}
	}
	return said
}

// DescribePlannedStart returns the status sentence of a case whose first open wait is listed in p.Beginnings, or is an
// execution without an end date. For any other case it returns false.
func DescribePlannedStart(p procedure.Procedure, waits []record.Wait, now time.Time) (wording.Sentence, bool) {
	i := slices.IndexFunc(waits, func(w record.Wait) bool { return w.Closed == nil })
	if i < 0 {
		return wording.Sentence{}, false
	}

	w := waits[i]
	if w.What == "execution" && w.Outside && w.Until == nil {
		const text = "长期执行，无结束日期。"
		return wording.Sentence{Text: text, Parts: []wording.Phrase{{Text: text}}, Tone: wording.ToneNormal}, true
	}
	if w.Until == nil || p.Beginnings[w.What] == "" {
		return wording.Sentence{}, false
	}

	lead := "当前等待至 "
	day := calendar.DateOf(*w.Until).Seen(now)
	rest := " " + p.Beginnings[w.What] + "。"
	parts := []wording.Phrase{{Text: lead}, {Text: day, Strong: true}, {Text: rest}}
	return wording.Sentence{Text: lead + day + rest, Parts: parts, Tone: wording.ToneNormal}, true
}

// WithAwaitedParty relabels a wait with the party that acts meanwhile and what it does, if the procedure names one.
func WithAwaitedParty(p procedure.Procedure, w record.Wait) record.Wait {
	if party, named := p.Awaits[w.What]; named {
		w.AwaitedParty = party.Who
		w.For = party.Does
	}
	w.For = cmp.Or(p.Beginnings[w.What], w.For)
	return w
}

// FindBeginning returns the day on which the thing that a case waits for begins, or "" if it waits for an end.
func FindBeginning(p procedure.Procedure, w record.Wait) string {
	if _, begins := p.Beginnings[w.What]; !begins || w.Until == nil {
		return ""
	}
	return calendar.DateOf(*w.Until).String()
}

// CompareByDue orders open tasks by deadline. Those without one come last, by their expected day.
func CompareByDue(a, b wording.Pending) int {
	switch {
	case a.Due == nil && b.Due == nil:
		return b.Expected.DaysUntil(a.Expected)
	case a.Due == nil:
		return 1
	case b.Due == nil:
		return -1
	}
	return a.Due.Compare(*b.Due)
}

// CompareTasksByDue orders tasks by their deadlines.
func CompareTasksByDue(a, b record.Task) int {
	return CompareByDue(wording.Pending{Due: a.Due}, wording.Pending{Due: b.Due})
}
