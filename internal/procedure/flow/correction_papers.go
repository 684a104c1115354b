package flow

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// When a value in a form is corrected, the public notices and letters that print it are wrong too. This file finds them
// and drafts their new text.

// Draft returns the notice of the line called name, without its dates. Definition.Signer gives signer.
func (n Notice) Draft(name, signer string, values Values) procedure.Posted {
	notice := procedure.Posted{What: name, Title: n.Title, Text: n.Text, Signed: signer}
	return notice.Fill(func(name string) string { return values.Fill("{" + name + "}") })
}

// redraftNotices returns the notices in force that print a corrected value.
func (tr *tracer) redraftNotices(ctx context.Context) (all []procedure.Redrafted, err error) {
	d := tr.Definition
	readAll := func() ([]procedure.Event, error) { return tr.Was, nil }
	board, err := hook.NewNoticeBoard(hook.Intake{MarkNotices: tr.markNotices}, tr.Was, readAll)
	if err != nil {
		return nil, err
	}

	for _, n := range tr.Notices {
		l := d.Line(n.What)
		if l == nil || l.Show == nil || !n.Actor.IsSystem() || board.IsReplaced(n.Notice) {
			continue
		}
		was, is, err := tr.readBoth(ctx, n.Seq)
		if err != nil {
			return nil, err
		}
		write := func(form storedForm, known Values) string {
			draft := l.Show.Draft(l.Name, "", tr.valuesAt(form, l.Name, known))
			return draft.Title + "\n" + draft.Text
		}
		known := tr.findLaneOf(n, was.values, func(known Values) string { return write(was, known) })
		if before, after := write(was, known), write(is, known); before != after {
			all = append(all, procedure.Redrafted{Notice: n.Recorded(n.Event), Was: before, Is: after})
		}
	}
	return all, nil
}

// findLaneOf returns the answers given before the notice n, with the unit and the period for which it was published.
// The notice's event names neither, so it picks the pair for which write produces the most similar text.
func (tr *tracer) findLaneOf(n procedure.PostedNotice, form Values, write func(known Values) string) Values {
	candidates := []Values{tr.answersBefore(n.Seq)}
	for _, outer := range tr.Definition.EnclosingLists(n.What) {
		var choices Values
		var wider []Values
		switch l := outer.Line; {
		case l.Each != nil:
			choices = slicex.Map(form.Get(l.Each.Of).Holders, UnitValue)
		case l.Every != nil:
			// a form has no rows of later periods, so the latest that fits is right
			for period := l.Every.Times; period > 0; period-- {
				choices = append(choices, Value{Name: Round, Is: strconv.Itoa(period)})
			}
		}

		for _, known := range candidates {
			for _, choice := range choices {
				wider = append(wider, known.With(choice))
			}
		}

		if len(wider) > 0 {
			candidates = wider
		}
	}

	best, most := candidates[0], -1
	for _, known := range candidates {
		if shared := countSharedEnds(write(known), n.Title+"\n"+n.Text); shared > most {
			best, most = known, shared
		}
	}

	return best
}

// countSharedEnds returns the number of bytes that two texts have in common at their beginnings and their ends.
func countSharedEnds(a, b string) int {
	head := 0
	tail := 0
	short := min(len(a), len(b))
	for head < short && a[head] == b[head] {
		head++
	}
	for tail < short && a[len(a)-1-tail] == b[len(b)-1-tail] {
		tail++
	}
	return head + tail
}

// redraftLetters returns the letters in force that quote a corrected value, with the right values and today's date.
func (tr *tracer) redraftLetters(ctx context.Context) (all []procedure.IssuedLetter, _ error) {
	for _, letter := range tr.lettersInForce() {
		was, is, err := tr.readBoth(ctx, letter.First)
		if err != nil {
			return nil, err
		}
		if tr.correctLetter(&letter, was, is) {
			all = append(all, letter)
		}
	}
	return all, nil
}

// lettersInForce returns the letters that are neither replaced nor withdrawn, each with its First set.
func (tr *tracer) lettersInForce() (all []procedure.IssuedLetter) {
	var seen []string
	for _, e := range slices.Backward(tr.Was) {
		var letter procedure.IssuedLetter
		if e.Type != procedure.LetterIssued || json.Unmarshal(e.Data, &letter) != nil ||
			slices.Contains(seen, letter.Line+" "+letter.Subject) {
			continue
		}
		seen = append(seen, letter.Line+" "+letter.Subject)
		letter.First = cmp.Or(letter.First, e.Seq)
		if !letter.Withdraws {
			all = slices.Insert(all, 0, letter)
		}
	}
	return all
}

// correctLetter replaces the values of a letter that differ between two forms, and reports whether it quotes any.
func (tr *tracer) correctLetter(letter *procedure.IssuedLetter, wasForm, isForm storedForm) bool {
	d := tr.Definition
	known := tr.answersBefore(letter.First).With(tr.valuesOfSubject(*letter, isForm.values)...)
	was, is := tr.valuesAt(wasForm, letter.Line, known), tr.valuesAt(isForm, letter.Line, known)
	corrected := differIn(was, is, letter.Encloses...)
	if l := d.Line(letter.Line); l != nil && l.Issue != nil && differIn(was, is, VariablesIn(l.Issue.Title)...) {
		letter.Title, corrected = d.Letter(*l, is).Title, true
	}

	for _, name := range slices.Sorted(maps.Keys(letter.Values)) {
		f := d.Field(name)
		switch {
		case name == CaseToday:
			letter.Values[name] = tr.Today.Long()
		case name == CaseTitle: // its reader takes this from the events
			corrected = corrected || differIn(was, is, VariablesIn(d.Title)...)
		case tr.isCorrectedOpinion(name, letter.First): // its reader takes these from the events
			corrected = true
		case f == nil || !differIn(was, is, name):
		case slices.Contains(letter.Private, name) || slices.Contains(letter.Tables, name):
			// These values are not stored in the letter. They are taken from the form when the letter is read.
			corrected = true
		default:
			letter.Values[name], corrected = cmp.Or(is.Fill("{"+name+"}"), f.EmptyText()), true
		}
	}

	return corrected
}

// isCorrectedOpinion reports whether a variable quotes the opinions of a stage, of which one before an
// event is being corrected.
func (tr *tracer) isCorrectedOpinion(variable string, before int64) bool {
	return slices.ContainsFunc(tr.Answers, func(a procedure.TaskAnswer) bool {
		isCorrected := func(e procedure.Event) bool { return e.Seq == a.Seq && e.Note != a.Note }
		return variable == a.Stage+"."+procedure.PartOpinion && a.Seq < before &&
			slices.ContainsFunc(tr.Is, isCorrected)
	})
}

// valuesOfSubject returns the unit and the period for which a letter was issued.
func (tr *tracer) valuesOfSubject(letter procedure.IssuedLetter, form Values) (values Values) {
	parts := strings.Fields(letter.Subject)
	for _, outer := range tr.Definition.EnclosingLists(letter.Line) {
		switch l := outer.Line; {
		case len(parts) == 0:
		case l.Every != nil:
			values = append(values, Value{Name: Round, Is: parts[len(parts)-1]})
		case l.Each != nil:
			listed := slicex.Locate(form.Get(l.Each.Of).Holders, func(h procedure.Holder) bool {
				return h.Unit == parts[0]
			})
			values = append(values, UnitValue(*cmp.Or(listed, &procedure.Holder{Unit: parts[0]})))
		}
	}
	return values
}
