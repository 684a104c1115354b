package sim

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// madeCorrection is the correction of a slip, once it has taken effect.
type madeCorrection struct {
	preview    corrections.CorrectionPreview
	closed     bool // its case had ended before
	askedAgain bool // somebody has been
}

// clericalField matches the fields of built-in procedures that nobody reviews.
var clericalField = regexp.MustCompile(`^(contact|phone)$`)

// correctSlip has the post that made the slip send the true value, and everybody who is asked confirm it. It returns
// false if the correction is refused as final. No time passes.
func (s *slipRun) correctSlip() bool {
	s.racing = true
	defer func() { s.racing = false }()
	before := s.states[s.number]
	moment := "after the end (" + string(before.State) + ")"
	if before.State.Open() {
		moment = "at " + describeTasks(before.open)
	}

	s.slip.Story += ", and is corrected " + moment
	clean, values := s.translateObject(s.tape.writeFrom(s.position).before[s.number].form), Object{}
	for _, field := range s.fields {
		values[field] = s.trueValue(clean, field)
	}

	path, body := "/cases/"+s.number+"/corrections", Object{"values": s.withOwnRows(values), "reason": "录入时写错了。"}
	made := &madeCorrection{closed: !before.State.Open()}
	hashes := s.readHashes()
	substitutes := s.listSubstitutes(path, body)
	by := s.chooseCorrector(substitutes)
	s.checkOthersRefused(path, body, substitutes)
	by.Post(path+"/preview", body).Into(&made.preview)
	if made.preview.Evidence != "" {
		body["files"] = []string{by.Attach()}
	}

	r := by.Post(path, body)
	s.refresh()
	if r.OK() != made.preview.OK {
		s.Fatalf("slip.preview", s.number, "the preview finds %v, and the correction → %s", made.preview.Findings, r)
	}

	if !r.OK() {
		s.checkFinal(r, made.preview.Findings[0].Message, before)
		return false
	}
	s.made = made
	s.checkConfirmers(s.confirm(by))
	s.checkEffect(before, values, hashes)
	return true
}

// chooseCorrector returns who has made the slip, or the substitute of his post once that is recused. Somebody who was
// handed a task no longer reads its private fields once it has ended, so the post of the stage corrects those.
func (s *slipRun) chooseCorrector(substitutes []*Actor) *Client {
	typist, task := s.clientOf(s.entry), s.entry.task
	if len(substitutes) > 0 {
		return substitutes[0].Client
	}
	if task.ID == "" || task.Holder.IsSame(task.Post()) {
		return typist
	}
	var view corrections.CorrectionsView
	typist.Get("/cases/" + s.number + "/corrections").Into(&view)
	isRead := slices.ContainsFunc(view.Fields, func(f corrections.CorrectableField) bool {
		return f.Field == s.fields[0]
	})
	if holders := s.WhoMayAnswer(task.Post()); !isRead && len(holders) > 0 {
		return holders[0].Client
	}
	return typist
}

// listSubstitutes returns who acts for the post that made the slip, if its preview of the correction is refused
// because of a recusal: the colleagues who are not recused, or else the street's office for a community and its
// head for anybody else.
func (s *slipRun) listSubstitutes(path string, body Object) []*Actor {
	isRecused := func(c *Client) bool {
		var preview corrections.CorrectionPreview
		c.Post(path+"/preview", body).Into(&preview)
		return len(preview.Findings) > 0 && preview.Findings[0].Code == "task.recused"
	}

	post := s.entry.task.Post()
	if s.entry.task.ID == "" || !isRecused(s.clientOf(s.entry)) {
		return nil
	}
	colleagues := slices.DeleteFunc(s.WhoMayAnswer(post), func(a *Actor) bool { return isRecused(a.Client) })
	if len(colleagues) > 0 {
		return colleagues
	}
	if post.Role.Level() == procedure.Community {
		return s.Holders(s.StreetOf(post.Unit), procedure.StreetOffice)
	}

	return s.Holders(post.Unit, procedure.StreetHead)
}

// trueValue returns what a field would hold now without the slip. Of a table it leaves out the rows that the case
// does not have yet.
func (s *slipRun) trueValue(clean Object, field string) any {
	if s.isConsumed {
		return s.translateObject(s.entry.form)[field]
	}
	rows, isList := clean[field].([]any)
	current, _ := s.states[s.number].form[field].([]any)
	if isList && field != s.value.path[0] {
		return rows[:min(len(rows), len(current))]
	}
	return clean[field]
}

// withOwnRows returns values with only the entry's row of each table that has one for each unit or period.
func (s *slipRun) withOwnRows(values Object) Object {
	own := Object{}
	for field, value := range values {
		own[field] = value
		if strings.HasPrefix(field, procedure.TablePrefix) {
			own[field] = procedure.RowsOf(Encode(value), []procedure.Set{s.entry.task.Set})
		}
	}
	return own
}

func (s *slipRun) readHashes() []string {
	var hashes []string
	for more := true; more; {
		var events []struct{ Hash string }
		s.Auditor.Get(fmt.Sprintf("/cases/%s/events?limit=%d&after_seq=%d", s.number, eventsPerPage, len(hashes))).
			Into(&events)
		for _, e := range events {
			hashes = append(hashes, e.Hash)
		}
		more = len(events) == eventsPerPage
	}
	return hashes
}

// checkOthersRefused has somebody of another unit, if possible with a task of the case, send the correction.
func (s *slipRun) checkOthersRefused(path string, body Object, substitutes []*Actor) {
	own := s.entry.actors[slices.IndexFunc(s.entry.actors, func(a *Actor) bool { return a.Client == s.entry.client })]
	isNear := func(a *Actor) bool {
		near := slices.Concat(s.Holders(own.Unit, ""), s.WhoMayAnswer(s.entry.task.Post()), substitutes)
		return slices.ContainsFunc(near, func(o *Actor) bool { return o.User == a.User })
	}
	others := []*Actor{s.Operator}
	couldFillIn := func(step *tapedStep) bool {
		return step.form != nil && step.task.Case == s.number &&
			slices.Contains(s.clean.w.Case(s.number).Stage(step.task.Stage).Writes, s.fields[0])
	}

	isSharedOmission := isSameValue(s.states[s.number].form[s.fields[0]], nil) &&
		slices.ContainsFunc(s.tape.steps[s.step+1:s.position], couldFillIn)
	for _, t := range s.states[s.number].open {
		if t.Stage != s.entry.task.Stage && !isSharedOmission {
			others = append(others, slices.DeleteFunc(s.WhoMayAnswer(t.Holder), isNear)...)
		}
	}

	if other := Pick(s.World, others); other.User != own.User && other.Post(path, body).OK() {
		s.Fatalf("slip.other-post", s.number, "%s corrects what %s has entered", other.name, own.name)
	}
}

// finalCodes are the refusals after a point of no return. That of a purchase's documents moves with the
// closing of its offers.
var finalCodes = []string{"correction.final", "purchase.late_change"}

// checkFinal holds that a correction is refused only as final, with a remedy, and without any effect. why is
// the refusal's text.
func (s *slipRun) checkFinal(r *Response, why string, before caseState) {
	if r.Problem.Code == "correction.not_yours" && s.leftFormAlone {
		s.slip.Verdict, s.slip.Why = Untested, "the answer has changed nothing, so the slip is that of an earlier entry"
		return
	}
	_, remedy, _ := strings.Cut(why, "。")
	switch now := s.states[s.number]; {
	case r.Status != http.StatusConflict || !slices.Contains(finalCodes, r.Problem.Code):
		s.Fatalf("slip.refused."+r.Problem.Code, s.number, "the true value → %s", r)
	case remedy == "":
		s.Fatalf("slip.final.remedy", s.number, "the refusal names no remedy: %s", r)
	case now.Seq != before.Seq || len(listChanges(before.form, now.form)) > 0:
		s.Fatalf("slip.final.changed", s.number, "the refused correction has changed the case")
	}
	s.slip.Verdict, s.slip.Why = Final, why
}

// confirm has everybody who is asked agree, after the proposer has tried to. It returns who was asked.
func (s *slipRun) confirm(proposer *Client) (asked []procedure.Holder) {
	agree := Object{"action": procedure.ActAnswer, "answer": procedure.Agree}
	for {
		open := s.states[s.number].open
		i := slices.IndexFunc(open, func(t record.Task) bool { return t.Stage == procedure.ConfirmationStage })
		if i < 0 {
			return asked
		}

		task := open[i]
		path := "/tasks/" + task.ID + "/actions"
		if proposer.Post(path, agree).OK() {
			s.Fatalf("slip.one-person", s.number, "the proposer confirms his own correction for %s", task.Holder.Post())
		}

		var r *Response
		for _, a := range s.WhoMayAnswer(task.Holder) {
			if r = a.Post(path, agree); r.OK() {
				break
			}
		}

		if r == nil && task.Holder.IsMissing() {
			s.slip.Verdict, s.slip.Why = Untested, "the district has nobody who could confirm"
			panic(Abort{})
		}
		if r == nil || !r.OK() {
			s.Fatalf("slip.unconfirmed", s.number, "%s cannot confirm: %v", task.Holder.Post(), r)
		}

		asked = append(asked, task.Holder)
		s.refresh()
		if s.clean.Losses > 0 && s.losses.IntN(4) == 0 {
			s.rebuildCases()
		}
	}
}

// checkConfirmers holds that those of the preview were asked, somebody if a second person is due, and nobody
// for a clerical field. No second person is due where he has nothing to decide.
func (s *slipRun) checkConfirmers(asked []procedure.Holder) {
	p := s.made.preview
	named := slicex.Map(p.Confirmers, func(c procedure.Confirmer) procedure.Holder { return c.Holder })
	isUnnamed := func(h procedure.Holder) bool { return !slices.ContainsFunc(named, h.IsSame) }
	hasAnswered := func(step *tapedStep) bool { return step.answers && step.task.Case == s.number }
	isDue := s.made.closed || (p.GoesBack && slices.ContainsFunc(s.tape.steps[s.step+1:s.position], hasAnswered)) ||
		len(p.Notices) > 0
	if s.clean.w.Case(s.number).maySpareConfirmers(s.fields, p.GoesBack) {
		isDue = false
	}
	isClerical := clericalField.MatchString(s.Field) &&
		slices.ContainsFunc(catalog.All(), func(p procedure.Procedure) bool {
			return string(p.Kind) == s.Procedure
		})

	switch {
	case len(asked) != len(named) || slices.ContainsFunc(asked, isUnnamed):
		s.Fatalf("slip.confirmers", s.number, "the preview names %v, and %v were asked", named, asked)
	case isDue && len(asked) == 0:
		s.Fatalf("slip.alone", s.number, "nobody confirms it, though it is published, has ended or goes back")
	case isClerical && !isDue && len(asked) > 0:
		s.Fatalf("slip.clerical", s.number, "%v must confirm a clerical field", asked)
	}
}

// checkEffect holds that the case has the true values, that the earlier record stands, and that a closed case
// keeps its result.
func (s *slipRun) checkEffect(before caseState, values Object, hashes []string) {
	now := s.states[s.number]
	for _, field := range s.fields {
		if !isSameValue(now.form[field], values[field]) {
			s.Fatalf("slip.value", s.number, "%s is %s after its correction to %s",
				field, Encode(now.form[field]), Encode(values[field]))
		}
	}

	var v cases.Verification
	s.Auditor.Get("/cases/" + s.number + "/verify").Into(&v)
	if later := s.readHashes(); !v.OK || len(later) <= len(hashes) || !slices.Equal(later[:len(hashes)], hashes) {
		s.Fatalf("slip.record", s.number, "the earlier events do not stand: %+v", v.Broken)
	}
	if s.made.closed && now.ResultNote == "" {
		s.Fatalf("slip.result", s.number, "its result does not say that the case has been corrected since")
	}
	if s.made.closed && (now.State != before.State || now.Result != before.Result) {
		s.Fatalf("slip.reopened", s.number, "it was %s, and is %s", before.State, now.State)
	}
}

// checkAskedAgain holds that a task is asked again only if the preview has said so. Later stages follow
// from the first one.
func (s *slipRun) checkAskedAgain(t record.Task) {
	p := s.made.preview
	isNamed := slices.ContainsFunc(p.Again, func(ref cases.StageRef) bool { return ref.Stage == t.Stage })
	if t.Case == s.number && !isNamed && !s.made.askedAgain {
		s.Fatalf("slip.asked-again."+t.Stage, s.number, "%s is asked again; the preview goes back: %t, to %v",
			t.Holder.Post(), p.GoesBack, p.Again)
	}
	s.made.askedAgain = true
}
