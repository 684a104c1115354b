package election

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/identity/strokes"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
)

// record returns what the papers of an election or a by-election state.
func (i Shared) record(raw []byte, events []procedure.Event) (r electing.Record, err error) {
	f, err := i.parse(raw)
	if err != nil {
		return r, err
	}
	acts, err := electing.ReadActs(events)
	if err != nil {
		return r, err
	}
	// These stages publish or change the day or the candidates of a ballot.
	listing := []string{Final.Name, StandDown.Name, EarlyLeave.Name, Revetting.Name, MoveDay.Name, Arrange.Name, MoveNext.Name, NewDay.Name}
	r = electing.Record{Community: f.Community, Subject: f.title(""), Figures: acts.Filing.Figures, Quota: f.quota(), Day: f.Day,
		Hours: f.Hours, Places: PlacesOf(f.Stations), Counts: acts.Counts(listing...),
		Counting: acts.Open(Count.Name, Witnessing.Name),
		Seats:    electing.Fact{WaitsFor: "定下选举方式和名额以后"},
		Arranged: acts.Fact(Place.Name, procedure.Submit, "公布投票时间和地点以后"),
		Filed:    acts.Fact(Review.Name, procedure.Agree, "街道备案以后"), FiledBy: acts.Last(procedure.Agree, Review.Name).Unit}
	if !f.Partial {
		r.Term = f.Term
	}
	if r.Election, err = f.Election(r.Figures); err != nil {
		return r, err
	}
	for _, c := range r.Election.Contests {
		if f.Preselected(c.Office) {
			r.Preselected = append(r.Preselected, c.Office)
		}
	}
	if f.Mode != "" {
		r.Seats = electing.Fact{At: cmp.Or(acts.Latest(Method.Name, SchemeStage), acts.Started)}
	}
	if f.Mode == rules.ResidentReps { // they vote themselves (art. 19)
		r.Representatives = f.Representatives
	} else {
		r.ProxyList = acts.Fact(Proxies.Name, procedure.Submit, "公布委托投票名单以后（没有人委托的，提交空的名单）")
		if acts.Open(Place.Name) { // the day has moved, and the list is published again
			r.ProxyList = r.Arranged
		}
	}
	for _, p := range f.Proxies {
		r.Proxies = append(r.Proxies, electing.Proxy{Voter: p.Voter, Agent: p.Agent, VoterNo: p.VoterNo, AgentNo: p.AgentNo})
	}
	if r.Coming = f.coming(acts, r.Counts); r.Coming.Known() {
		r.Coming.At = acts.Latest(listing...)
	}
	answered, err := answers(events)
	r.People, r.Preselection = everNominated(answered), lastPreselection(acts, answered)
	r.Nominated.At = acts.Latest(Nomination.Name, Renomination.Name)
	if len(r.People) == 0 {
		r.Nominated = electing.Fact{WaitsFor: "登记被提名人以后"}
	}
	for _, p := range f.People { // a repeated election may have taken its candidates over
		if !slices.ContainsFunc(r.People, p.onPaper().Is) {
			r.People = append(r.People, p.onPaper())
		}
	}
	return r, err
}

// coming returns the ballot that follows the counts.
func (f Form) coming(acts electing.Acts, counts []electing.Confirmed) electing.Coming {
	waits := func(what string) electing.Coming { return electing.Coming{Fact: electing.Fact{WaitsFor: what}} }
	called := acts.SinceCount().Last(procedure.Submit, Final.Name, Arrange.Name, NewDay.Name)
	switch {
	case acts.Open(Renomination.Name, Revetting.Name):
		return waits("补充提名经街道审查以后")
	case acts.Open(NewDay.Name):
		return waits("另定选举日以后")
	case len(counts) == 0 && (called.Stage == "" || acts.Open(Preselection.Name, Final.Name)):
		return waits("公布正式候选人以后")
	case called.Stage == "" && slices.Contains([]rules.ElectionNext{rules.NextCompleted, rules.NextMayRest}, counts[len(counts)-1].Next):
		return electing.Coming{}
	case called.Stage == "" || acts.Open(Arrange.Name):
		return waits("公布再次投票的日期以后")
	case called.Stage == Arrange.Name:
		return electing.Coming{Fact: electing.Fact{At: called.At}, Day: f.Next}
	}
	return electing.Coming{Fact: electing.Fact{At: called.At}, Day: f.Day, NewDay: true}
}

// PlacesOf converts the form's polling stations for the papers.
func PlacesOf(stations []Station) []electing.Place {
	places := make([]electing.Place, len(stations))
	for i, s := range Stations(stations) {
		places[i] = electing.Place{Station: s, Address: stations[i].Place}
	}
	return places
}

// filedForm is the form that an answer brought.
type filedForm struct {
	Form
	stage string
	at    time.Time
	// filled is false for an answer without a form. Form is then the one before it.
	filled bool
}

// answers returns the answers of a case with the form as each left it.
func answers(events []procedure.Event) (all []filedForm, err error) {
	var form Form
	for _, e := range events {
		if e.Type != procedure.TaskAnswered {
			continue
		}
		var a procedure.Answered
		err := json.Unmarshal(e.Data, &a)
		filled := a.Amends != nil && len(e.Fields) > 0
		if err == nil && filled {
			form = Form{}
			err = json.Unmarshal(e.Fields, &form)
			form.Drop()
		}
		if err != nil {
			return nil, fmt.Errorf("event %d of %s: %w", e.Seq, e.Case, err)
		}
		all = append(all, filedForm{form, a.Stage, e.At, filled})
	}
	return all, nil
}

// everNominated returns everybody whom the street has vetted or is about to. An entry that was corrected before the vetting is left out.
func everNominated(answered []filedForm) (all []electing.Person) {
	var pending []electing.Person
	keep := func() {
		for _, p := range pending {
			if at := slices.IndexFunc(all, p.Is); at >= 0 {
				all[at] = p
			} else {
				all = append(all, p)
			}
		}
	}
	for _, a := range answered {
		switch {
		case a.stage == Vetting.Name, a.stage == Revetting.Name:
			keep()
		case a.filled && (a.stage == Nomination.Name || a.stage == Renomination.Name):
			earlier := slices.Concat(all, pending)
			pending = nil
			for _, nominee := range a.People {
				p := nominee.onPaper()
				p.At = a.at
				if slices.ContainsFunc(earlier, p.Is) {
					p.At = earlier[slices.IndexFunc(earlier, p.Is)].At
				}
				pending = append(pending, p)
			}
		}
	}
	keep()
	return all
}

// lastPreselection returns the pre-selection that is due or was held last. Its nominees are those of the last list that was too long.
func lastPreselection(acts electing.Acts, answered []filedForm) (pre electing.Preselection) {
	due := acts.Open(Preselection.Name)
	pre.Held = !due
	if !due && acts.Latest(Preselection.Name).IsZero() {
		return electing.Preselection{}
	}
	for _, a := range slices.Backward(answered) {
		if a.stage != Nominees.Name && a.stage != Revetting.Name || !a.crowded(acts.Filing.Figures) {
			continue
		}
		for _, c := range a.contests() {
			c.Seats += acts.Filing.Figures[marginFigure(c.Office)]
			if int64(len(c.Candidates)) > c.Seats {
				c.Candidates = strokes.Sorted(c.Candidates)
				pre.Contests = append(pre.Contests, c)
			}
		}
		pre.At = a.at
		break
	}
	return pre
}

func (p Person) onPaper() electing.Person {
	o := electing.Person{Name: p.Name, No: electing.RollNumber(p.No), Office: p.Office, Education: p.Education, Reason: p.Reason,
		Sex:       map[string]string{female: "女", "male": "男"}[p.Sex],
		Party:     map[string]string{"secretary": "中共党员", "member": "中共党员", "none": "非中共党员"}[p.Party],
		Nominator: map[Nominator]string{ByParty: "社区党组织", ByVoters: "选民联合"}[p.By]}
	if p.By == ByVoters {
		o.Signed, o.Nominators = max(p.Signed, int64(len(p.Nominators))), p.Nominators
	}
	if born, err := time.Parse("2006-01", p.Born); err == nil {
		o.Born = born.Format("2006年1月")
	}
	return o
}
