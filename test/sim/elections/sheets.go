package elections

import (
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

const SheetExplanation = "已对照纸质计票单核对"

func (p *paperPoll) sheetsPath(n int) string {
	return fmt.Sprintf("/elections/%s/ballots/%d/sheets", p.Number, n)
}

// streetClerk returns somebody of the street who may enter sheets, or nil.
func (p *paperPoll) streetClerk() *sim.Actor {
	for _, a := range p.W.Holders(p.W.StreetOf(p.community.code), procedure.StreetOffice) {
		if !p.recused(a) {
			return a
		}
	}
	return nil
}

// awaitClose lets the polls close. Until then no sheet is accepted.
func (p *paperPoll) awaitClose(b pollBallot) {
	w := p.W
	if b.Closes.Before(b.Day.Start().Add(17 * time.Hour)) { // the earliest close that the models publish
		p.Failf("count.closes", "the polls of %s close at %s", b.Day, b.Closes.In(calendar.Zone))
	}
	if !w.Now().Before(b.Closes) || p.allVoted[b.N] ||
		(p.boxes[b.N] == nil && p.scenario.Take("early close") && p.closeEarly(b)) {
		return
	}

	if by := p.streetClerk(); by != nil {
		early := pollSheet{}
		for _, c := range b.Contests {
			early.Offices = append(early.Offices, p.mark(c, c.Candidates, nil, 0))
		}
		if by.Post(p.sheetsPath(b.N), sim.Object{
			"station":     b.Sheets[0].Station,
			"count":       early,
			"explanation": SheetExplanation,
		}).OK() {
			p.Failf("count.early", "a sheet is accepted at %s, before the polls close", w.Now())
		}
	}

	w.Advance(b.Closes)
}

// post enters a sheet, and explains it when asked to. A sheet with more or fewer ballots than it accounts for must be
// questioned.
func (p *paperPoll) post(by *sim.Actor, n int, station string, sheet pollSheet, women []string) *sim.Response {
	body := sim.Object{"station": station, "count": sheet, "women": women}
	r := by.Post(p.sheetsPath(n), body)
	isUnusedBox := station == "流动票箱" && sheet.Issued == 0 && sheet.Returned == 0
	if r.OK() && sheet.unbalanced() && !isUnusedBox {
		p.Failf("count.unquestioned", "the sheet of %s is accepted without an explanation: %+v", station, sheet)
	}

	if r.Says("count.doubtful") {
		body["explanation"] = SheetExplanation
		return by.Post(p.sheetsPath(n), body)
	}
	return r
}

func (s pollSheet) unbalanced() bool {
	return s.Returned > s.Issued || s.Returned == 0 || slices.ContainsFunc(s.Offices, func(o pollOffice) bool {
		explained := o.Void + o.Blank
		for _, v := range o.Votes {
			explained += v.For + v.Against
		}
		return explained < s.Returned
	})
}

// judgeSheets checks that the witness is told of every unbalanced sheet. One who objects may choose a station; the
// others must stay agreed.
func (p *paperPoll) judgeSheets(t *sim.Turn) {
	ballots := p.ballots()
	b := ballots[len(ballots)-1]
	if b.Result == nil {
		return
	}

	b.Sheets = slices.DeleteFunc(b.Sheets, func(s pollStation) bool { return p.isVoid(b.N, s.Station) })
	reasoned := false
	for _, o := range t.Offers {
		reasoned = reasoned || (o.Answer == procedure.Agree && o.Needs.Opinion)
	}

	for _, s := range b.Sheets {
		told := slices.ContainsFunc(b.Result.Doubts, func(d struct{ Station string }) bool {
			return d.Station == s.Station
		})
		sheet, entered := p.entered[b.N][s.Station]
		if s.Station == "流动票箱" && sheet.Returned > 0 { // its votes are secret, so only its papers are doubted
			sheet.Offices = nil
		}
		if entered && sheet.unbalanced() && (!told || !reasoned) {
			p.Failf("count.untold", "the witness is not asked about the sheet of %s: %+v", s.Station, sheet)
		}
	}

	if t.Answer != procedure.Object || !p.W.Chance(70) {
		return
	}

	chosen := sim.Pick(p.W, b.Sheets).Station
	if !t.By.Do("PUT", fmt.Sprintf("/elections/%s/ballots/%d/recount", p.Number, b.N), sim.Object{
		"stations": []string{chosen},
	}).OK() {
		return // the task was handed to somebody who is no witness
	}

	done := t.Done
	t.Done = func(r *sim.Response) {
		if done != nil {
			done(r)
		}
		after := p.ballots()[b.N-1]
		for _, s := range after.Sheets {
			if r.OK() && after.Result == nil && !p.isVoid(b.N, s.Station) && s.Agreed == (s.Station == chosen) {
				p.Failf("count.recount", "%s is counted again; agreed at %s: %t", chosen, s.Station, s.Agreed)
			}
		}
	}
}
