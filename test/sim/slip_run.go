package sim

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
)

// slipRun is a replay with one slip.
type slipRun struct {
	*replay
	Target
	clean  *CleanRun
	slip   Slip
	caught []Slip

	entry  *tapedStep
	moment int      // the position before which it is corrected; 0: a random one
	fields []string // the fields of the stored form that have the slip
	made   *madeCorrection
	// isConsumed: the server has not stored the wrong value, only what follows from it.
	isConsumed bool
	// leftFormAlone: the slip has undone the only change of an answer that revises the form.
	leftFormAlone bool
	// isEntryOutdated: the entry of the slip was asked again on a later day, and is refused with the days that it had.
	isEntryOutdated bool
}

// maxAttempts is how many wrong values are tried for one target.
const maxAttempts = 4

// play enters the slip, goes on until the moment of its correction, corrects it, and compares the ending. It sets the
// verdict, unless every value was caught or an invariant is broken.
func (s *slipRun) play() {
	s.entry = s.tape.steps[s.step]
	if !s.enterSlip() {
		return
	}

	loses := s.Chance(50)
	ended := len(s.states[s.number].ended)
	onCourse := s.goOnUntil(cmp.Or(s.moment, s.drawMoment()), loses)
	isDay := s.value.schema.Format == "date"
	havePeriodsRun := len(s.states[s.number].ended) > ended || isDay
	s.seatStaff()
	endedTenders, published := s.countTendersOnOldTerms(), s.ReadPage(s.number).Notices
	if !s.correctSlip() {
		return
	}

	othersKeepIt := slices.ContainsFunc(s.made.preview.Findings, func(f procedure.Finding) bool {
		return f.Code == procedure.CodeNotUndone
	})
	if othersKeepIt || (s.made.closed && (!onCourse || s.made.preview.AffectsResult)) {
		s.checkValuesOnly()
		s.slip.Verdict = Corrected
		return
	}

	omitted, uncompleted := s.listOmittedNotices(published), s.listUncompleted()
	if !s.finishTape(loses) {
		return
	}
	isOmitted := func(n cases.NoticeView) bool { return slices.Contains(omitted, n.What) }
	want := s.clean.ending.withoutTenders(s.number, endedTenders).withoutNotices(s.number, isOmitted)
	got := s.readEnding(s.states).withoutTenders(s.number, endedTenders).withoutNotices(s.number, isOmitted)

	c := comparison{
		w:            s.World,
		daysAside:    s.made.preview.GoesBack || s.lag > 0,
		periodsAside: havePeriodsRun,
		talliesAside: isDay,
		uncompleted:  uncompleted,
	}

	if s.made.closed { // its result stands, and so does what others have done with it
		c.compareContents(want.cases[s.number], got.cases[s.number])
		c.compareRegisters(want, got)
	} else {
		c.compare(want, got)
	}

	s.slip.Verdict = Corrected
}

// listUncompleted returns the other cases that have ended without being completed. Nobody is warned of
// what they have read.
func (s *slipRun) listUncompleted() (numbers []string) {
	for number, c := range s.states {
		if number != s.number && !c.State.Open() && c.State != procedure.Completed {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

// enterSlip takes the step of the entry with a wrong value, and reports whether the case now has one.
func (s *slipRun) enterSlip() bool {
	field := s.value.path[0]
	tried := []any{s.value.value}
	if !isSameValue(s.value.former, nil) { // leaving it would be a slip of an earlier entry
		tried = append(tried, s.value.former)
	}

	for attempt := range maxAttempts {
		wrong := s.spoil(s.value, s.clientOf(s.entry).Attach)
		if others := listNeighbours(s.entry.form, s.value.value); attempt >= maxAttempts/2 && len(others) > 0 {
			wrong = Pick(s.World, others)
		}
		if slices.ContainsFunc(tried, func(v any) bool { return isSameValue(v, wrong) }) {
			continue
		}

		tried = append(tried, wrong)
		s.slip.Story = fmt.Sprintf("%s of %s gets %s for %s at %s",
			strings.Join(s.value.path, "."), s.number, shorten(string(Encode(wrong)), 120),
			shorten(string(Encode(s.value.value)), 120), cmp.Or(s.entry.task.Stage, "the filing"))

		no := s.take(s.entry, Object{field: withValueAt(s.entry.form[field], s.value.path[1:], wrong)})
		if no == nil {
			s.position++
			return s.findSpoiledFields()
		}

		if no.response == nil {
			s.Fatalf("slip.misfit."+no.code, s.number, "%s", no.text)
		}
		caught := s.slip
		caught.Verdict = Caught
		s.caught = append(s.caught, caught)
	}

	return false
}

// findSpoiledFields finds where the stored form has the slip: in its own field, in the table that has a row for each
// unit or period, or only in what the server has derived from it. A slip that leaves no trace is caught.
func (s *slipRun) findSpoiledFields() bool {
	clean, field := s.tape.writeFrom(s.position).before[s.number].form, s.value.path[0]
	changes := listChanges(clean, s.states[s.number].form)
	if len(changes) == 0 {
		s.slip.Verdict = Caught
		return false
	}

	s.leftFormAlone = s.entry.task.Case == s.number &&
		len(listChanges(s.entry.before[s.number].form, s.states[s.number].form)) == 0 &&
		len(s.clean.w.Case(s.number).Stage(s.entry.task.Stage).Asks) == 0
	isStored := slices.Contains(changes, field)
	dropped := slices.DeleteFunc(slices.Clone(changes), func(other string) bool {
		return other == field || !s.hasDropped(other, clean)
	})
	s.fields = slices.DeleteFunc(changes, func(table string) bool {
		return !strings.Contains(string(Encode(clean[table])), `"`+field+`":`)
	})
	s.isConsumed = !isStored && len(s.fields) == 0
	if isStored || s.isConsumed {
		s.fields = append([]string{field}, dropped...)
	}

	return true
}

// hasDropped reports whether the server has discarded another value of the entry because of the slip, such as the
// reason for an overrun, or has made a choice itself. Whoever corrects the slip types it again. clean is the form that
// the entry should have left.
func (s *slipRun) hasDropped(field string, clean Object) bool {
	typed := slices.IndexFunc(s.clean.Targets, func(t Target) bool {
		return t.step == s.step && t.value.path[0] == field
	})
	if typed < 0 || !isSameValue(s.entry.form[field], clean[field]) {
		return false
	}
	stored, isChoice := s.states[s.number].form[field], len(s.clean.Targets[typed].value.schema.choices()) > 0
	return isChoice || isSameValue(stored, nil) || areDisjointNames(stored, clean[field])
}

// areDisjointNames reports whether a and b are lists of texts that have none in common.
func areDisjointNames(a, b any) bool {
	one, _ := a.([]any)
	other, _ := b.([]any)
	return len(one) > 0 && !slices.ContainsFunc(one, func(item any) bool {
		_, isText := item.(string)
		return !isText || slices.Contains(other, item)
	})
}

// drawMoment returns the position before which the slip is noticed: at once, before a later answer, or after
// the end of its case.
func (s *slipRun) drawMoment() int {
	steps := s.tape.steps
	moments := []int{s.position}
	for i := s.position + 1; i < len(steps); i++ {
		if steps[i].answers && steps[i].before[s.number].State.Open() {
			moments = append(moments, i)
		}
	}
	if s.Chance(12) {
		return len(steps)
	}
	return Pick(s.World, moments)
}

// goOnUntil takes the steps before a position with the slip. It stops early, and returns false, at a step that no
// longer fits. It also stops before a step that would replace the wrong value, or whose meaning depends on it.
func (s *slipRun) goOnUntil(moment int, loses bool) (onCourse bool) {
	steps := s.tape.steps
	for ; s.position < moment; s.position++ {
		step := steps[s.position]
		if s.replacesSlip(step) || s.marksOtherBidders(step) {
			return true
		}
		s.reach(step)
		if no := s.take(step, nil); no != nil {
			s.Logf("the tape no longer fits: %s", no.text)
			return false
		}
		s.mayLose(step, loses)
	}
	return true
}

// replacesSlip reports whether a step writes a field that has the slip.
func (s *slipRun) replacesSlip(step *tapedStep) bool {
	field := s.value.path[0]
	if step.request.Path == "/public/cases/correction" { // a resident sends his whole application again
		return true
	}
	if step.form == nil || step.task.Case == "" {
		return false
	}
	if step.task.Case != s.number { // a purchase passes a change on to its lots
		isOfParent := step.task.Case == s.states[s.number].Parent
		return isOfParent && slices.Contains(s.clean.w.Case(step.task.Case).Stage(step.task.Stage).Writes, field)
	}

	before, after := step.before[s.number].form, s.tape.writeFrom(s.position + 1).before[s.number].form
	isSameRow := step.task.Set == s.entry.task.Set && step.task.Stage == s.entry.task.Stage

	// The clean run shows no change where an empty value is written anew.
	isAskedAnew := isSameValue(before[field], nil) &&
		slices.Contains(s.clean.w.Case(s.number).Stage(step.task.Stage).Writes, field)

	// Nor does it where a value is typed again, and the server completes it as before.
	isTypedAgain := step.form[field] != nil && !isSameValue(step.form[field], before[field])
	return !isSameValue(before[field], after[field]) ||
		isTypedAgain ||
		(isAskedAnew && s.fields[0] == field) ||
		(s.fields[0] != field && isSameRow)
}

// marksOtherBidders reports whether a step begins the marking online while the slip changes who is marked. The tape has
// the marks by the bidders' positions.
func (s *slipRun) marksOtherBidders(step *tapedStep) bool {
	return (s.Field == "bidders" || s.Field == "bidders.passed") &&
		step.request.Path == "/cases/"+s.number+"/evaluation"
}

func (s *slipRun) mayLose(step *tapedStep, loses bool) {
	if loses && step.isWrite() && s.losses.IntN(100) < s.clean.Losses {
		s.Logf("the engine loses its data")
		s.rebuildCases()
	}
}

// finishTape takes the remaining steps. Whoever is asked again answers as before. It returns false if the
// slip stays untested.
func (s *slipRun) finishTape(loses bool) bool {
	for steps := s.tape.steps; s.position < len(steps); s.position++ {
		step := steps[s.position]
		no := s.takeAfterCorrection(step)
		if no != nil && no.response != nil &&
			(s.isEntryOutdated || calendar.DateOf(s.Now()) != calendar.DateOf(step.at)) {
			s.slip.Verdict, s.slip.Why = Untested, "the correction has cost days, and a later request has the old ones"
			return false
		}
		if no != nil && s.isReviewKeptByCorrection(no) {
			s.slip.Verdict, s.slip.Why = Untested, "the head must review the contract, which the tape does not"
			return false
		}
		if no != nil {
			s.Fatalf("slip.misfit."+no.code, s.number, "after the correction: %s", no.text)
		}
		s.mayLose(step, loses)
	}
	return true
}

// isReviewKeptByCorrection reports whether a step is refused because the slip has made a signing irregular, and nobody
// has confirmed its correction. The head's review of the contract stays then, so that no clerk can lift it alone.
func (s *slipRun) isReviewKeptByCorrection(no *misfit) bool {
	if no.response == nil || no.response.Problem.Code != contracts.CodeSecond {
		return false
	}
	contract := s.ReadPage(s.number).Contract
	return contract != nil && s.Auditor.Get("/contracts/"+contract.ID).Mentions("该更正未经他人确认")
}

// maxRetries bounds the answers that are given again, and the timers that are awaited, before one step.
const maxRetries = 300

// takeAfterCorrection takes a step when the cases have caught up with the clean run.
func (s *slipRun) takeAfterCorrection(step *tapedStep) (no *misfit) {
	isLast := step == s.tape.steps[len(s.tape.steps)-1]
	var first *misfit
	for range maxRetries {
		if again := s.findAskedAgain(); again != nil {
			s.checkAskedAgain(again.task)
			if no = s.take(again, nil); no != nil {
				s.isEntryOutdated = again == s.entry && calendar.DateOf(s.Now()) != calendar.DateOf(again.at)
				return no
			}
			continue
		}

		if step.at.Add(s.lag).After(s.Now()) {
			s.reach(step)
			continue
		}

		no = s.take(step, nil)
		if first == nil && no != nil && no.response != nil && no.response.Problem.Code == "poll.roll" {
			first = no
			if no = s.renewRoll(step); no != nil {
				return no
			}
			continue
		}

		if no != nil && no.response != nil && no.response.Problem.Code == contracts.CodeVoid && s.reopenContract(step) {
			continue
		}
		first = cmp.Or(first, no)
		lacksTask := no != nil && (no.response == nil || no.response.Problem.Code == "resident.not_asked")
		isBehind := lacksTask || (isLast && s.states[s.number].State.Open())
		if !isBehind {
			return no
		}
		if !s.awaitTimer(step) {
			break
		}
	}

	return first
}

// renewRoll does what the refusal of a step asks for when a correction has outdated the roll of a vote: it imports the
// latest file again and, if the display is over, has the roll displayed again.
func (s *slipRun) renewRoll(refused *tapedStep) *misfit {
	for _, step := range slices.Backward(s.tape.steps[:s.position]) {
		if !step.isWrite() || step.request.Path != "/polls/"+s.number+"/roll" {
			continue
		}
		if no := s.take(step, nil); no != nil || refused.task.Stage != consent.RollObjections.Name {
			return no
		}
		renewal, body := *refused, refused.body()
		body.Data = Encode(Object{"action": procedure.ActAnswer, "answer": consent.Renew, "opinion": "清册已经重新导入。"})
		renewal.request.Body = body
		return s.take(&renewal, nil)
	}
	return nil
}

// reopenContract opens the contract from its case again, because a correction has registered it anew. It reports
// whether the refused step now goes to another one.
func (s *slipRun) reopenContract(refused *tapedStep) bool {
	ids, current := findTokens([]byte(refused.request.Path)), s.ReadPage(s.number).Contract
	if len(ids) != 1 || current == nil || current.ID == "" || current.ID == string(s.translate([]byte(ids[0]))) {
		return false
	}
	s.tokens[ids[0]] = current.ID
	return true
}

// checkValuesOnly holds what is true if the slip has ended its case otherwise, or changed another case: it gets the
// notices of the preview.
func (s *slipRun) checkValuesOnly() {
	page := s.ReadPage(s.number)
	for _, n := range s.made.preview.Notices {
		if !slices.ContainsFunc(page.Notices, func(o cases.NoticeView) bool { return o.Title == n.Title }) {
			s.Fatalf("slip.notice.promised", s.number, "%s is not published", n.Title)
		}
	}
}

func shorten(text string, most int) string {
	if r := []rune(text); len(r) > most {
		return string(r[:most/2]) + " … " + string(r[len(r)-most/2:])
	}
	return text
}
