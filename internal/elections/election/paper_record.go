package election

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file collects the data for an election's printed documents, such as ballot papers and certificates.

// documentRecord gathers from a form and its case's events what printed documents need: seats, people, places,
// proxies and counts.
func (i Shared) documentRecord(raw []byte, events []procedure.Event) (record elections.Record, err error) {
	form, err := i.parse(raw)
	if err != nil {
		return record, err
	}

	state, err := Fold(events)
	if err != nil {
		return record, err
	}

	// These stages publish or change the day or the candidates of a ballot.
	listing := []string{
		Final.Name, StandDown.Name, EarlyLeave.Name, Revetting.Name, MoveDay.Name, Arrange.Name, MoveNext.Name,
		NewDay.Name,
	}

	record = elections.Record{
		Community: form.Community,
		Subject:   form.caseTitle(""),
		Figures:   state.Pinned.Figures,
		Quota:     form.quotaNote(),
		Day:       form.Day,
		Hours:     form.Hours,
		Places:    PlacesOf(form.Stations),
		Counts:    state.Confirmed(listing...),
		Counting:  state.IsAnyUnfinished(Count.Name, Witnessing.Name),
		Seats:     elections.Fact{WaitsFor: "确定选举方式和名额后"},
		Arranged:  state.arrangement(Place, "公布投票时间和地点后"),
		Filed:     state.Fact(Review.Name, procedure.Agree, "街道备案后"),
		FiledBy:   state.DecidingUnit(Review.Name, procedure.Agree),
	}

	for at, p := range record.Places {
		record.Places[at].Voters = slices.DeleteFunc(p.Voters, form.isStruckOnPaper)
	}
	record.HeldUp = form.heldUpDay(state, record.Counts)
	if !form.Partial {
		record.Term = form.Term
	}

	if record.Chairs, err = listChairs(events); err != nil {
		return record, err
	}
	if record.Election, err = form.Election(record.Figures); err != nil {
		return record, err
	}
	record.Preselected = slicex.FilterMap(record.Election.Contests, func(c rules.Contest) (rules.Office, bool) {
		return c.Office, form.Preselected(c.Office)
	})
	if form.Mode != "" {
		record.Seats = elections.Fact{At: cmp.Or(state.LastPassed(Method.Name, SchemeStage), state.Started)}
	}

	if form.Mode == rules.ResidentReps { // they vote themselves (art. 19)
		record.Representatives, record.CountedVoters = form.Representatives, state.CountedVoters()
	} else {
		record.ProxyList = state.arrangement(Proxies, "公布委托投票名单后（无委托的，提交空名单）")
		isRepublished := !record.Arranged.Known() && state.HasEntered(Place.Name) // the day has moved
		if isRepublished || (!form.Has(ArrangementsByTask) && len(form.Proxies) == 0) {
			record.ProxyList = record.Arranged
		}
	}

	record.Proxies = form.standingProxies()
	record.Removals = slicex.Map(state.listRemovals(form, events), removal.forPapers)
	record.StruckOnPaper, record.AddedOnPaper = len(form.StruckVoters), len(form.AddedVoters)
	record.RollChange, _ = state.describeRollChange(form)
	record.Coming = form.comingBallot(state, record.Counts)
	if record.Coming.Known() {
		record.Coming.At = state.LastPassed(listing...)
	}

	record.People, record.Preselection = state.allNominated(), state.lastPreselection()
	record.Nominated.At = state.LastPassed(withAdditions(Nomination.Name, Renomination.Name)...)
	if len(record.People) == 0 {
		record.Nominated = elections.Fact{WaitsFor: "登记被提名人后"}
	}

	for _, p := range form.People { // a repeated election may have taken its candidates over
		if !slices.ContainsFunc(record.People, p.forDocuments().Is) {
			record.People = append(record.People, p.forDocuments())
		}
	}

	return record, nil
}

// arrangement returns when the notice of stage, which is Place or Proxies, was published for the current
// election day. If it was not, the Fact holds the text waitsFor. A publication still counts while the stage is
// open again for changes.
func (s State) arrangement(stage procedure.Stage, waitsFor string) elections.Fact {
	stages := withAdditions(stage.Name)
	if !s.recorded.Has(ArrangementsByTask) {
		stages = append(stages, Final.Name)
	}
	published, moved := s.LastExit(procedure.Submit, stages...), s.LastExit(procedure.Submit, MoveDay.Name, NewDay.Name)
	if published.Stage == "" || published.Index < moved.Index {
		return elections.Fact{WaitsFor: waitsFor}
	}
	return elections.Fact{At: published.At}
}

// comingBallot returns the next ballot's day, or what that ballot still waits for. It returns zero if no
// further ballot is due.
func (f Form) comingBallot(s State, counts []elections.Confirmed) elections.Coming {
	waits := func(what string) elections.Coming { return elections.Coming{Fact: elections.Fact{WaitsFor: what}} }
	called := s.SinceCount().LastExit(procedure.Submit, Final.Name, Arrange.Name, NewDay.Name)
	switch {
	case s.IsAnyUnfinished(Renomination.Name, Revetting.Name):
		return waits("补充提名经街道审查后")
	case s.IsUnfinished(NewDay.Name):
		return waits("另定选举日后")
	case len(counts) == 0 && (called.Stage == "" || s.IsAnyUnfinished(Preselection.Name, Final.Name)):
		return waits("公布正式候选人后")
	case called.Stage == "" &&
		slices.Contains([]rules.ElectionNext{rules.NextCompleted, rules.NextMayRest}, counts[len(counts)-1].Next):
		return elections.Coming{}
	case called.Stage == "" || s.IsUnfinished(Arrange.Name):
		return waits("公布再次投票的日期后")
	case called.Stage == Arrange.Name:
		return elections.Coming{Fact: elections.Fact{At: called.At}, Day: f.Next}
	}

	return elections.Coming{Fact: elections.Fact{At: called.At}, Day: f.Day, NewDay: true}
}

// heldUpDay returns the day set for the next poll if that poll cannot open until somebody has done a task, and
// otherwise the zero date.
func (f Form) heldUpDay(s State, counts []elections.Confirmed) calendar.Date {
	day, coming := calendar.Later(f.Day, f.Next), f.comingBallot(s, counts)
	hasOpened := s.IsAnyUnfinished(Count.Name, Witnessing.Name) || !s.LastCount().At.Before(day.Start())
	isArranged := s.arrangement(Place, "").Known() && (len(f.Proxies) == 0 || s.arrangement(Proxies, "").Known())
	isReady := coming.WaitsFor == "" && isArranged && !s.IsAnyUnfinished(Roll.Name, Objections.Name)
	if hasOpened || isReady {
		return calendar.Date{}
	}
	return day
}

// PlacesOf converts the form's polling stations for the documents.
func PlacesOf(stations []Station) []elections.Place {
	places := make([]elections.Place, len(stations))
	for i, s := range Stations(stations) {
		places[i] = elections.Place{
			Station: s,
			Address: stations[i].Place,
			Groups:  stations[i].Groups,
			Added:   stations[i].Added,
			Voters:  stations[i].Voters,
		}
	}
	return places
}

// lastPreselection returns the pre-selection that is due or was held last. Its nominees are those of the last list
// that was too long.
func (s State) lastPreselection() elections.Preselection {
	due := s.IsUnfinished(Preselection.Name)
	if !due && !s.HasPassed(Preselection.Name) {
		return elections.Preselection{}
	}
	pre := s.preselection
	pre.Held = !due
	return pre
}

func (p Person) forDocuments() elections.Person {
	o := elections.Person{
		Name:      p.Name,
		No:        elections.RollNumber(p.No),
		Office:    p.Office,
		Education: p.Education,
		Reason:    p.Reason,
		Sex:       map[string]string{female: "女", "male": "男"}[p.Sex],
		Party:     p.Party,
		Nominator: map[Nominator]string{ByParty: "社区党组织", ByVoters: "选民联合"}[p.By],
	}

	if p.By == ByVoters {
		o.Signed, o.Nominators = max(p.Signed, int64(len(p.Nominators))), p.Nominators
	}
	if born, err := time.Parse("2006-01", p.Born); err == nil {
		o.Born = born.Format("2006年1月")
	}

	return o
}
