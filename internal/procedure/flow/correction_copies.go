package flow

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
)

// A case can send officials a short message for information (a "copy", 抄送). If the message quotes a value that is
// later corrected, it is sent again. The event of a copy does not name the step that sent it, so it is found by its
// text and its recipient.

// requotedCopy is a copy step on the case's path whose text changes with the correction.
type requotedCopy struct {
	line    Line
	was, is string
	units   []string // the units that the corrected form addresses; nil if it names none
}

// traceCopy notes a copy that has gone to the wrong unit, and one that quotes a corrected value.
func (tr *tracer) traceCopy(l Line, was, is Values, s *stretch) {
	d, who := tr.Definition, l.Copy.Who
	if tr.isMisaddressed(who, was, is) {
		s.copies = append(slices.Clip(s.copies), l.Name)
	}
	addressed := who.At
	if procedure.Where(who.At) == procedure.AtCommunities {
		addressed = d.Concerned
	}

	q := requotedCopy{line: l, was: was.Fill(l.Copy.Why), is: is.Fill(l.Copy.Why)}
	if named := is.Get(addressed); len(named.Holders) > 0 {
		q.units = unitsOf(named)
	}

	dropsUnit := func(outer EnclosingList) bool {
		return outer.Line.Each != nil && !slices.Contains(unitsOf(is.Get(outer.Line.Each.Of)), is.Get(Unit).Is)
	}
	if q.was != q.is && is.Hold(l.When) && !slices.ContainsFunc(d.EnclosingLists(l.Name), dropsUnit) {
		tr.requoted = append(tr.requoted, q)
	}
}

// isFor reports whether the corrected line addresses a holder.
func (q requotedCopy) isFor(to procedure.Holder) bool {
	role := q.line.Copy.Who.Role
	return (role == "" || role == to.Role || slices.Contains(role.Heads(), to.Role)) &&
		(q.units == nil || slices.Contains(q.units, to.Unit))
}

// redraftCopies returns one correction for each recipient of a requoted copy, unless its line is carried out again.
func (tr *tracer) redraftCopies() (all []procedure.Copied) {
	sent := tr.copiesInForce()
	for _, q := range tr.requoted {
		if tr.Closing == nil && slices.Contains(tr.rework.Lines, q.line.Name) {
			continue
		}
		for _, wrong := range slices.Backward(sent) {
			isTold := func(o procedure.Copied) bool { return o.To.IsSame(wrong.To) && o.Why == q.is }
			if wrong.Why == q.was && q.isFor(wrong.To) && !slices.ContainsFunc(all, isTold) {
				all = append(all, procedure.Copied{To: wrong.To, Why: q.is, Corrects: wrong.Copy})
			}
		}
	}
	return all
}

// copiesInForce returns the copies that the system has sent, each with the words of its last correction.
func (tr *tracer) copiesInForce() (all []procedure.Copied) {
	for _, e := range tr.Was {
		var sent procedure.Copied
		if e.Type != procedure.CaseCopied || !e.Actor.IsSystem() || json.Unmarshal(e.Data, &sent) != nil {
			continue
		}
		if i := slices.IndexFunc(all, func(o procedure.Copied) bool { return o.Copy == sent.Corrects }); i >= 0 {
			all[i].Why = sent.Why
		} else {
			all = append(all, sent)
		}
	}
	return all
}
