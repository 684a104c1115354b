package purchase

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// PlanDays is part of procedure.Intake: a purchase is planned from the day of its notice.
func (intake) PlanDays(in procedure.Planning) (procedure.DayPlan, error) {
	f, err := Parse(in.Form)
	if err != nil {
		return procedure.DayPlan{}, err
	}
	pack, err := in.Filed.Load(PackID)
	if err != nil {
		return procedure.DayPlan{}, err
	}
	return f.plan(in.Calendar, pack, in.Done, in.Other, in.Today)
}

// plan takes the steps that were taken for what they are. A purchase that was started again has forgotten the days of its first round.
func (f Form) plan(cal *calendar.Calendar, pack rules.Pack, done map[string]calendar.Date, other, today calendar.Date) (procedure.DayPlan, error) {
	d := Draft{Channel: f.Channel, Start: f.Start, Today: today, Chosen: map[string]calendar.Date{}}
	began, begun := done[Start]
	switch {
	case begun:
		d.Start = began
	case !other.IsZero():
		d.Start = other
	default:
		if d.Start.Before(today) {
			d.Start = today
		}
		if day, public := done[Intent]; public && !f.Urgent {
			n := pack.Figures["intent"].Value
			if first := day.AddDays(int(n)); d.Start.Before(first) {
				d.Start = first
			}
		}
	}
	if begun && !f.Open.IsZero() {
		d.Chosen[Open] = f.Open
	}
	for _, r := range rows(f.Channel) {
		day, taken := done[r.key]
		if taken && r.of(f.Channel) && (r.free || r.event) && r.key != Start && (r.key == Intent || begun && !day.Before(d.Start)) {
			d.Chosen[r.key] = day
		}
	}
	if _, signed := d.Chosen[Signed]; signed && !f.SignedOn.IsZero() {
		d.Chosen[Signed] = f.SignedOn
	}
	p, err := Make(cal, d, pack)
	if f.IsRenewal() {
		p, err = f.renewalPlan(cal, done), nil
	}
	if f.Deposit == 0 {
		p.Steps = slices.DeleteFunc(p.Steps, func(s procedure.DayStep) bool { return strings.HasPrefix(s.Key, "bond_") })
	}
	for i, s := range p.Steps {
		if _, is := Procedure().Stage(s.Key); is {
			p.Steps[i].Stage = s.Key
		}
		if s.Key == Open && begun && f.OpenAt != "" {
			p.Steps[i].Title += "（" + f.OpenAt + "）"
		}
	}
	p.Steps = append(f.ownSteps(p.Steps, done), f.renewalStep(pack)...)
	for i, part := range f.Parts {
		p.Steps = append(p.Steps, procedure.DayStep{Key: fmt.Sprintf("part-%d", i+1), Title: fmt.Sprintf("第 %d 期服务期满", i+1), Day: part.Day, Basis: by("合同约定", "D")})
	}
	return p, err
}

// History is the state of a purchase, derived from its events.
type History struct {
	// Pinned is its filing, which has the rules that it runs on.
	Pinned procedure.Filing
	Days   map[string]calendar.Date // on which its stages ended, by name
	Award  int                      // which of the ranked suppliers was told that it has won, from 1
	// AwardNotice is what the notice of that result says of the winner.
	AwardNotice string
	// Announced is the day of the result that no later notice has declared void; zero: there is none. Contracted tells that a contract was
	// signed on it.
	Announced  calendar.Date
	Contracted bool
	// Candidate is the place in the ranking that the current round has come to; 0: nobody is ranked yet.
	Candidate int
	// ScoringPublished tells that a notice of the current round has published scoring rules.
	ScoringPublished bool
	Documents        calendar.Date // on which the documents were last published or corrected
	Holds            []Pause       // by remedies, ended ones only
	Serving          bool          // the service has begun
	Paid             int           // parts of the contract
	// Checked is when the part that is not paid yet was accepted last; zero: never.
	Checked time.Time
}

// Pause is a time for which a remedy held the purchase.
type Pause struct{ From, Until calendar.Date }

// CandidateSubject is the subject of the task that decides on a candidate. HistoryOf reads the place from it.
const CandidateSubject = "第 %d 名候选供应商"

// HistoryOf derives a History from a case's events.
func HistoryOf(events []procedure.Event) (h History, err error) {
	h.Days = map[string]calendar.Date{}
	if h.Pinned, err = procedure.FilingOf(events); err != nil {
		return h, err
	}
	var heldSince calendar.Date
	for _, e := range events {
		switch e.Type {
		case procedure.TaskOpened:
			var p procedure.Opened
			if err = json.Unmarshal(e.Data, &p); err == nil && p.Stage == Decided {
				_, _ = fmt.Sscanf(p.Subject, CandidateSubject, &h.Candidate) // the task of an added signer may have no subject
			}
		case procedure.WaitOpened, procedure.WaitClosed:
			var p procedure.Waiting
			if err = json.Unmarshal(e.Data, &p); err != nil || p.What != procedure.WaitRemedy {
				break
			}
			if e.Type == procedure.WaitOpened {
				heldSince = calendar.DateOf(e.At)
			} else {
				h.Holds = append(h.Holds, Pause{heldSince, calendar.DateOf(e.At)})
			}
		case procedure.CasePhased:
			var p procedure.Phased
			err = json.Unmarshal(e.Data, &p)
			h.Serving = h.Serving || p.State == procedure.Executing
		case procedure.StageEntered:
			var p procedure.Entered
			if err = json.Unmarshal(e.Data, &p); err == nil {
				delete(h.Days, p.Stage)
			}
		case procedure.StageLeft:
			var p procedure.Left
			if err = json.Unmarshal(e.Data, &p); err == nil && p.Answer != procedure.NoAnswer && p.Answer != Declined {
				h.Days[p.Stage] = calendar.DateOf(e.At)
				switch p.Stage {
				case Signature.Name:
					h.Contracted = true
				case Acceptance.Name:
					h.Checked = e.At
				case Payment.Name:
					h.Paid, h.Checked = h.Paid+1, time.Time{}
				}
			}
		case procedure.NoticePosted:
			var p procedure.Posted
			if err = json.Unmarshal(e.Data, &p); err == nil {
				h.notice(p.What, e)
			}
		}
		if err != nil {
			return h, err
		}
	}
	return h, nil
}

// notice takes up a published notice with the text that the recorder added to it.
func (h *History) notice(what string, e procedure.Event) {
	switch {
	case awardOf(what) > 0:
		h.Award, h.AwardNotice = awardOf(what), e.Note
		h.Announced, h.Contracted = calendar.DateOf(e.At), false
	case what == PaperVoid:
		h.Candidate, h.ScoringPublished = 0, false
		h.Announced, h.Contracted = calendar.Date{}, false
	case what == PaperStart || what == PaperChange:
		h.ScoringPublished = h.ScoringPublished || strings.Contains(e.Note, scoringHeading)
		h.Documents = calendar.DateOf(e.At)
	}
}

// awardOf is whom a notice of the result names, by his place in the evaluation; 0: it is another notice.
func awardOf(what string) int {
	place, is := strings.CutPrefix(what, PaperResult+"-")
	n, err := strconv.Atoi(place)
	if !is || err != nil {
		return 0
	}
	return n
}
