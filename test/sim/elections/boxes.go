package elections

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// The stages that decide about polling stations.
const (
	StageAddStation = "add_station"
	StageSuspend    = "suspend_poll"
	StageRuling     = "poll_ruling"
	StageVoidBox    = "void_box"
	StageRepoll     = "repoll"
	StageRevokeBox  = "revoke_box"
)

var boxAmendments = []string{StageAddStation, StageSuspend, StageVoidBox, StageRepoll, StageRevokeBox}

// boxLog follows the decisions about polling stations in a case's record.
type boxLog struct {
	seen    int
	counted int                         // ballots with an announced result
	inForce map[int]map[string][]string // measures, by ballot and station
	owed    *boxNotice                  // the notice of the last decision, until it is published
}

// boxNotice is what the notice of a decision must say.
type boxNotice struct {
	stage string
	words []string
}

// latest is the last measure in force at a station of a ballot; empty: none.
func (l *boxLog) latest(ballot int, station string) string {
	if list := l.inForce[ballot][station]; len(list) > 0 {
		return list[len(list)-1]
	}
	return ""
}

// stationsWith returns the stations of a ballot whose latest measure is one of some.
func (p *paperPoll) stationsWith(b pollBallot, measures ...string) (names []string) {
	for _, s := range b.Sheets {
		if slices.Contains(measures, p.log.latest(b.N, s.Station)) {
			names = append(names, s.Station)
		}
	}
	return names
}

func (p *paperPoll) isVoid(ballot int, station string) bool {
	return p.log.latest(ballot, station) == StageVoidBox
}

// stepBoxes lets something go wrong at a polling station, and the committee try to void a box by itself.
func (p *paperPoll) stepBoxes() {
	w := p.W
	if (!p.At("count") && !p.At("witness")) || p.Case.Case.Suspended != nil {
		return
	}
	for _, stage := range boxAmendments {
		if p.At(stage) || (!p.scenario.Take(stage) && !w.Upset(1)) {
			continue
		}

		organiser := w.Actor(p.community.code, procedure.ElectionCommittee)
		by := organiser
		if stage != StageAddStation && stage != StageSuspend {
			p.tryAsCommittee(organiser, stage)
			by = w.Actor(w.StreetOf(p.community.code), procedure.StreetOffice)
		}

		if p.Act(by, sim.Object{"action": "amend", "stage": stage}).OK() {
			w.Observe()
			p.opened = stage
			if i := slices.IndexFunc(p.OpenTasks(), func(t cases.TaskView) bool { return t.Stage == stage }); i >= 0 {
				p.TryAnswerBy(p.OpenTasks()[i], []*sim.Actor{by})
			}
			p.opened = ""
		}

		if w.Tape == nil { // the property needs the fields of all decisions before the count
			return
		}
		w.Observe()
		if i := slices.IndexFunc(p.OpenTasks(), func(t cases.TaskView) bool { return t.Stage == StageRuling }); i >= 0 {
			p.TryAnswer(p.OpenTasks()[i])
			w.Observe()
		}
	}
}

// tryAsCommittee has a member of the election committee try an amendment that is the street's. As the deputy of
// somebody in the street he can open it, and is recused from deciding it.
func (p *paperPoll) tryAsCommittee(member *sim.Actor, stage string) {
	w := p.W
	if slices.Contains(w.TwoLevels, member.User) || !p.Act(member, sim.Object{"action": "amend", "stage": stage}).OK() {
		return
	}

	forStreet := func(d sim.Delegation) bool {
		return d.Deputy.User == member.User &&
			(d.Of.Role.Level() != procedure.Community || slices.Contains(w.TwoLevels, d.Of.User))
	}
	if !slices.ContainsFunc(w.Deputies, forStreet) {
		p.Failf("box.decider", "the election committee opens %s", stage)
	}

	w.Observe()
	for _, t := range p.OpenTasks() {
		if t.Stage == stage &&
			member.Post("/tasks/"+t.ID+"/actions", sim.Object{
				"action": procedure.ActAnswer,
				"answer": procedure.Abandon,
			}).OK() {
			p.Failf("box.decider", "the election committee answers %s as a deputy", stage)
		}
	}
}

// decideBoxes answers a task about polling stations, and reports whether it is one.
func (p *paperPoll) decideBoxes(t *sim.Turn) bool {
	if t.Task.Stage != StageRuling && !slices.Contains(boxAmendments, t.Task.Stage) {
		return false
	}
	if t.Task.Stage == p.opened {
		t.Skip, t.Answer = false, procedure.Submit
	}
	if !t.Skip {
		p.fillDecision(t)
	}
	return true
}

// fillDecision gives up where no station is in a state for the decision.
func (p *paperPoll) fillDecision(t *sim.Turn) {
	w, stage := p.W, t.Task.Stage
	p.checkBoxes()
	if stage == StageAddStation {
		added, _ := t.Form["added"].([]any)
		t.Form = sim.Object{
			"added": append(added, sim.Object{"name": fmt.Sprintf("增设第 %d 站", len(added)+1), "place": "小区门口"}),
		}
		t.Doubtful = true // representatives vote in one meeting, and the count may have begun
		p.orGiveUp(t)
		return
	}

	ballots := p.ballots()
	b, measure := ballots[len(ballots)-1], stage
	fit := p.stationsWith(b, "", "resume", StageRepoll)
	switch stage {
	case StageRuling:
		fit, measure = p.stationsWith(b, StageSuspend), sim.Pick(w, []string{"resume", StageVoidBox, StageRepoll})
	case StageRevokeBox:
		fit = p.stationsWith(b, StageVoidBox, StageRepoll)
	}

	if measure == StageVoidBox && len(p.stationsWith(b, StageVoidBox))+1 == len(b.Sheets) {
		measure = "resume"
		if stage == StageVoidBox {
			fit = nil
		}
	}

	if len(fit) == 0 {
		t.Answer = procedure.Abandon
		return
	}

	station := sim.Pick(w, fit)
	t.Form = sim.Object{"boxes": []string{station}}
	switch measure {
	case StageSuspend:
		t.Form["seal"] = "监票人在场封存，存放在居委会。"
		if w.Chance(30) {
			t.Form["boxes"] = fit
		}
	case StageRepoll:
		t.Form["poll_day"], t.Form["poll_hours"] = w.Today().AddDays(1), "8:00 至 17:00"
	case StageRevokeBox:
		t.Doubtful = p.log.latest(b.N, station) == StageRepoll // it may have begun
		p.orGiveUp(t)
	}

	if stage == StageRuling {
		t.Form["outcome"] = measure
	}
	if isThorough(w) {
		maps.Copy(t.Form, optionalDecisionFields[measure])
	}
}

// optionalDecisionFields are what a thorough run adds to a decision, by its measure.
var optionalDecisionFields = map[string]sim.Object{
	StageSuspend: {"every_box": false}, StageRepoll: {"poll_open": true}, StageVoidBox: {"box_voters": 3},
}

// orGiveUp closes an amendment whose answer is refused.
func (p *paperPoll) orGiveUp(t *sim.Turn) {
	t.Done = func(r *sim.Response) {
		if !r.OK() {
			t.By.Post("/tasks/"+t.Task.ID+"/actions", sim.Object{
				"action": procedure.ActAnswer,
				"answer": procedure.Abandon,
			})
		}
	}
}

// awaitStation lets the poll of a station that votes on a later day close. It reports whether the station has a sheet
// to enter; the sheet of a void box must be refused.
func (p *paperPoll) awaitStation(b pollBallot, station string, sheet pollSheet) bool {
	w := p.W
	if p.isVoid(b.N, station) {
		by := p.streetClerk()
		if by != nil &&
			by.Post(p.sheetsPath(b.N), sim.Object{"station": station, "count": sheet, "explanation": SheetExplanation}).
				OK() {
			p.Failf("box.void_sheet", "a sheet is accepted for the void box of %s", station)
		}
		return false
	}

	closes := w.Today().Start().Add(17 * time.Hour)
	if slices.Contains(p.log.inForce[b.N][station], StageRepoll) && w.Now().Before(closes) {
		w.Advance(closes)
	}
	return true
}

// checkBoxes holds the invariants of decisions about stations: the community decides about no box, each decision is
// published with its reason, no result is announced while a poll is suspended, and the result names every void box.
func (p *paperPoll) checkBoxes() {
	for l := &p.log; l.seen < len(p.Events); l.seen++ {
		switch e := p.Events[l.seen].Event; e.Type {
		case procedure.TaskAnswered:
			p.boxDecided(e)
		case procedure.BallotCounted:
			var counted procedure.Counted
			p.Decode(e.Data, &counted)
			l.counted = counted.Ballot
			if l.owed != nil {
				p.Failf("box.notice", "%s has no notice", l.owed.stage)
			}
			if held := p.stationsWith(p.ballots()[l.counted-1], StageSuspend); len(held) > 0 {
				p.Failf("box.suspended", "a result is announced while %v is suspended", held)
			}
		case procedure.NoticePosted:
			var notice procedure.Posted
			p.Decode(e.Data, &notice)
			var words []string
			if notice.What == "result" {
				for _, station := range p.stationsWith(p.ballots()[l.counted-1], StageVoidBox) {
					words = append(words, strings.TrimSuffix(station, "票箱")+"票箱已作废")
				}
			} else if l.owed != nil && notice.What == l.owed.stage {
				words, l.owed = l.owed.words, nil
			}
			for _, word := range words {
				if !strings.Contains(notice.Text+e.Note, word) {
					p.Failf("box.notice", "%s does not say %s: %s", notice.Title, word, notice.Text+e.Note)
				}
			}
		}
	}
}

func (p *paperPoll) boxDecided(e procedure.Event) {
	var answer procedure.Answered
	p.Decode(e.Data, &answer)
	measure, l := answer.Stage, &p.log
	if answer.Amends == nil || (measure != StageRuling && !slices.Contains(boxAmendments, measure)) {
		return
	}

	var form struct {
		Boxes   []string
		Outcome string
	}
	p.Decode(e.Fields, &form)
	l.owed = &boxNotice{answer.Stage, append(slices.Clone(form.Boxes), e.Note)}
	if measure == StageRuling {
		measure = form.Outcome
	}
	if measure != StageAddStation && measure != StageSuspend && e.Actor.Unit == p.community.code {
		p.Failf("box.decider", "%s of the community decides on %s", e.Actor.Title(), measure)
	}

	n := l.counted + 1
	if l.inForce[n] == nil {
		l.inForce[n] = map[string][]string{}
	}

	for _, station := range form.Boxes {
		list := l.inForce[n][station]
		if measure == StageRevokeBox {
			l.inForce[n][station] = list[:len(list)-1]
		} else {
			l.inForce[n][station] = append(list, measure)
		}
	}
}
