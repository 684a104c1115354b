package sim

import (
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
)

// mixedSeedInterval is the distance between the mixed seeds. The others stay plain, because a model's own audit ends at
// the first correction.
const mixedSeedInterval = 2

// IsMixedSeed reports whether a seed is mixed when it is explored: see Model.Mixed.
func IsMixedSeed(seed uint64) bool { return seed%mixedSeedInterval == 1 }

// mixedSteps is for how many more steps a mixed world stays upset. Silences and schemes use up many.
const mixedSteps = 60

// What is counted of slips in a mixed seed, and of the seeds that end because their model cannot go on.
const (
	slipMade      = "slip/made"
	slipCorrected = "slip/corrected"
	modelStopped  = "stopped/"
)

// openSlip is a wrong value that its author has not yet tried to correct.
type openSlip struct {
	by    *Actor
	field string
	right any
}

// generalRules are the prefixes of the rules that hold whatever was entered. The others rely on a model's own input.
var generalRules = []string{
	"money.", "time.", "told.", "truth.", "recover.", "correction.", "happened.", "status.", "command.", "workflow.",
	"activity.", "record.", "closed.", "graph.", "former.", "silence.", "self-approval", "notice.unfilled", "sim.",
	"payments.",
}

// isExcused reports whether a rule cannot be judged, because the world has values that its model has not chosen.
func (w *World) isExcused(rule string) bool {
	return w.isAltered &&
		!slices.ContainsFunc(generalRules, func(prefix string) bool { return strings.HasPrefix(rule, prefix) })
}

// runModel calls a hook of a model. If that panics on a value that it has not chosen, the seed ends.
func (w *World) runModel(hook func()) {
	defer func() {
		if !w.isAltered {
			return
		}
		switch p := recover(); p {
		case nil:
		case Abort{}:
			panic(p)
		default:
			w.Fatalf("model.panic", "", "%v", p)
		}
	}()
	hook()
}

// mixes is Upset for what happens only in a mixed seed.
func (w *World) mixes(percent int) bool { return w.Model.Mixed && w.Upset(percent) }

// fileAltered sometimes files a form with a slip, or has the self-interested person file it. It returns nil if nothing
// was filed.
func (w *World) fileAltered(by *Actor, kind procedure.Kind, sent any) (*Case, *Response) {
	if !w.mixes(40) {
		return nil, nil
	}

	var slip *openSlip
	form := w.asObject(sent)
	if w.Chance(50) {
		var described struct{ Schema valueSchema }
		by.Get("/procedures/" + string(kind)).Into(&described)
		if form, slip = w.makeSlip(by, described.Schema, form, nil); slip == nil {
			return nil, nil
		}
	} else if by = w.fileAsSchemer(by, kind); by == nil {
		return nil, nil
	}

	r := by.Post("/cases", Object{"kind": kind, "form": form, "files": []string{}})
	if !r.OK() {
		return nil, nil
	}
	w.isAltered = true
	c := w.observeFiled(r)
	c.keepSlip(slip)
	return c, r
}

// answerAltered sometimes sends an answer with a slip, or with what the self-interested person wants. It reports
// whether that was accepted.
func (c *Case) answerAltered(t *Turn, body Object) bool {
	w := c.W
	var slip *openSlip
	by, form := t.By, w.asObject(body["form"])
	switch {
	case t.Task.Set != procedure.Set{}: // its values are corrected as a row of a table, which only make slips does
		return false
	case w.mixes(15):
		if form, slip = w.makeSlip(by, c.schema(), form, c.Form()); slip == nil {
			return false
		}
	case w.mixes(25) || (w.isSchemer(by) && w.Upset(70)):
		gain := c.drawGain(form, func(field string) bool { return c.Writable(t, field) })
		if gain == nil {
			return false
		}
		maps.Copy(form, gain)
		if !w.isSchemer(by) {
			by = w.schemerFor(t.Task.Holder)
		}
		if by == nil {
			return false
		}
	default:
		return false
	}

	body = maps.Clone(body)
	body["form"] = form
	if files, has := body["files"]; has && files != nil && by != t.By {
		body["files"] = []string{by.Attach()}
	}

	if !by.Post("/tasks/"+t.Task.ID+"/actions", body).OK() {
		return false
	}
	w.isAltered = true
	if slip == nil {
		c.hasGain = true
		w.Coverage.Reach(schemeByAnswer)
	}

	c.keepSlip(slip)
	return true
}

// asObject returns a copy of a form, with the types that JSON gives its values.
func (w *World) asObject(form any) (copied Object) {
	(&Case{W: w}).Decode(Encode(form), &copied)
	return copied
}

func (c *Case) schema() (s valueSchema) {
	c.Decode(c.Filing.Schema, &s)
	return s
}

// makeSlip spoils one of the values that form does not have from before. The slip is nil if there is no such value.
func (w *World) makeSlip(by *Actor, schema valueSchema, form, before Object) (Object, *openSlip) {
	values := slices.DeleteFunc(listWritten(typedValue{schema: schema, value: form}, before), func(v typedValue) bool {
		return v.path[0] == procedure.VersionField || v.value == ""
	})
	if len(values) == 0 {
		return form, nil
	}
	v := Pick(w, values)
	spoiled := withValueAt(form, v.path, w.spoil(v, by.Attach)).(Object)
	return spoiled, &openSlip{by: by, field: v.path[0], right: form[v.path[0]]}
}

// keepSlip notes a slip that the case has accepted. It may be nil.
func (c *Case) keepSlip(slip *openSlip) {
	if slip != nil {
		c.slips = append(c.slips, *slip)
		c.W.Coverage.Reach(slipMade)
		c.W.Logf("%s of %s has a slip", slip.field, c.Number)
	}
}

// noticeSlips corrects the oldest slip of each case, in so many of 100 calls. A successor corrects for who has left.
func (w *World) noticeSlips(percent int) {
	for _, c := range w.Cases {
		if len(c.slips) == 0 || c.Case.Correction != nil || w.silence != nil || !w.Chance(percent) {
			continue
		}
		slip := c.slips[0]
		c.slips = c.slips[1:]
		if !slices.Contains(w.Actors, slip.by) {
			slip.by = w.Actor(slip.by.Unit, slip.by.Role)
		}
		if c.propose(slip.by, slip.field, Object{slip.field: slip.right}, func() {}) {
			w.Coverage.Reach(slipCorrected)
		}
	}
}

// propose sends a correction of field, and reports whether it was accepted. It then calls next. In an open case half of
// the confirmations are left to later steps.
func (c *Case) propose(by *Actor, field string, values Object, next func()) bool {
	w, path := c.W, "/cases/"+c.Number+"/corrections"
	body := Object{"values": values, "reason": "录入时写错了。"}
	r := by.Post(path+"/preview", body)
	if !r.OK() { // he may not read the case
		return false
	}

	var preview corrections.CorrectionPreview
	r.Into(&preview)
	if preview.Evidence != "" {
		body["files"] = []string{by.Attach()}
	}

	c.reread()
	was := c.Form()[field]
	if r = by.Post(path, body); r.OK() != preview.OK {
		c.Failf("correction.preview", "the preview finds %v, and the correction → %s", preview.Findings, r)
	}

	if !r.OK() {
		return false
	}
	w.isAltered = true
	c.reread()
	w.mayLoseEngineSoon()
	seen := len(c.Events)
	next()
	if len(c.Events) == seen && (!c.Open() || w.Chance(50)) {
		w.Coverage.Reach(c.SettleCorrection(by, func() bool { return !isSameValue(c.Form()[field], was) }))
	}

	return true
}

// mixClosed lets slips be noticed after the end of their cases, and the self-interested person try the closed cases.
func (w *World) mixClosed() {
	w.noticeSlips(100)
	for _, c := range w.Cases {
		if w.Model.Mixed && !c.Open() && c.schemes[""] == 0 && w.Chance(40) {
			c.schemes[""]++
			c.gainByCorrection()
			Pick(w, c.listMoves())()
		}
	}
}
