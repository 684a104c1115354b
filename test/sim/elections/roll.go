package elections

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// residentGroups is how many residents' groups a roll has. No election has more polling stations.
const residentGroups = 3

func (e *electionRun) rollPath() string { return "/elections/" + e.Number + "/roll" }

// publishRoll imports the roll, or takes the last one over, and publishes its size. A few communities keep it on paper.
func (e *electionRun) publishRoll(t *sim.Turn) {
	w, mode := e.W, e.form().Mode
	eligible := e.community.eligible(mode)
	switch {
	case e.roll != nil && w.Chance(40):
		e.correctRoll()
	case e.roll != nil, e.audit.voters > 0, w.Chance(e.paperRollShare()):
	case e.audit.partial && w.Chance(60) && e.street().Post(e.rollPath()+"/former", nil).OK():
		e.readRoll()
	default:
		var table strings.Builder
		table.WriteString("姓名,身份证号,居民小组,楼栋,单元,房号,类别\n")
		for i, p := range eligible {
			fmt.Fprintf(&table, "%s,%s,%d组,%s,本地户籍\n",
				p.name, p.id, 1+i%residentGroups, strings.ReplaceAll(p.home, "-", ","))
		}
		e.street().Upload(e.rollPath(), map[string]string{"accept": "true"},
			sim.File{Field: "file", Name: "选民名单.csv", Content: []byte(table.String())}).Must()
		e.readRoll()
		if len(e.roll) != len(eligible) {
			e.Failf("election.roll.size", "%d eligible residents were imported, and the roll has %d",
				len(eligible), len(e.roll))
		}
	}

	t.Form["voters"] = len(e.voters())
	if mode == modeDelegates {
		t.Form["representatives"] = e.community.listNames(e.voters())
	}
	if e.roll != nil && w.Upset(6) {
		t.Form["voters"], t.Doubtful = mistypedCount(w, len(e.roll)), true
	}
}

// voters are those who may vote.
func (e *electionRun) voters() []*elector {
	if e.roll != nil {
		return e.roll
	}
	return e.community.eligible(e.form().Mode)
}

// readRoll looks up who is on the roll, under which number.
func (e *electionRun) readRoll() {
	var page struct{ Items []struct{ No, Home string } }
	e.street().Get(e.rollPath() + "/voters?limit=200").Into(&page)
	e.roll, e.numbers = nil, map[*elector]string{}
	for _, line := range page.Items {
		i := slices.IndexFunc(e.community.residents, func(p *elector) bool { return p.home == line.Home })
		if i < 0 {
			e.W.Fatalf("election.roll.stranger", e.Number, "nobody lives at %s, the home of voter %s",
				line.Home, line.No)
		}
		e.roll, e.numbers[e.community.residents[i]] = append(e.roll, e.community.residents[i]), line.No
	}
}

// correctRoll enrols a newcomer, or strikes off somebody who has moved away.
func (e *electionRun) correctRoll() {
	const why = "经核实更正"
	w := e.W
	body := sim.Object{"why": why}
	struck := ""
	if w.Chance(60) {
		p := e.community.add(w, w.PersonName())
		body["add"] = []sim.Object{{"name": p.name, "id": p.id, "group": "1组", "home": p.home, "kind": "local"}}
	} else {
		p := e.others(e.roll, 1)[0]
		body["strike"], struck = []string{e.numbers[p]}, p.name
	}

	e.street().Post(e.rollPath()+"/corrections", body).Must()
	e.readRoll()
	if struck != "" && e.At("decision") {
		e.checkStruck(struck, why)
	}

	e.community.rolls[e.form().Mode] = e.audit.electorate()
}

func (e *electionRun) objectToRoll() {
	var objection struct{ ID string }
	e.street().Post(e.rollPath()+"/objections", sim.Object{"who": sim.Pick(e.W, e.roll).name, "text": "名单有误，请核实。"}).
		Into(&objection)
	e.objections = append(e.objections, objection.ID)
}

// answerObjections answers what was said against the roll, and corrects it for those who are right.
func (e *electionRun) answerObjections(t *sim.Turn) {
	w := e.W
	if len(e.objections) > 0 && w.Upset(10) { // forgotten
		t.Doubtful = true
		return
	}

	for _, id := range e.objections {
		upheld := w.Chance(60)
		e.street().Post(e.rollPath()+"/objections/"+id+"/answer", sim.Object{"answer": "已经核实。", "upheld": upheld}).
			Must()
		if upheld {
			e.correctRoll()
			t.Answer = sim.Pick(w, []procedure.Answer{procedure.Publish, procedure.Publish, procedure.Submit})
		}
	}

	e.objections = nil
}

// checkSettledRoll holds that the roll has not settled itself while an objection has no answer.
func (e *electionRun) checkSettledRoll() {
	if e.roll == nil { // it is kept on paper
		return
	}

	var roll struct{ Settled bool }
	e.W.Auditor.Get(e.rollPath()).Into(&roll)
	if roll.Settled && len(e.objections) > 0 {
		e.Failf("election.roll.objection", "the roll is settled although an objection has no answer")
	}
}

// named adds a person to a row of a form: by name and, where the form takes one, by his number on the roll. A clerk may
// leave the number out when nobody else has the name.
func (e *electionRun) named(row sim.Object, nameField, numberField string, p *elector) sim.Object {
	row[nameField] = p.name
	namesake := slices.ContainsFunc(e.roll, func(o *elector) bool { return o != p && o.name == p.name })
	no := e.numbers[p]
	if no != "" && strings.Contains(string(e.Filing.Schema), `"agent_no"`) && (namesake || e.W.Chance(50)) {
		row[numberField] = no
	}
	return row
}

func (e *electionRun) place(t *sim.Turn) {
	w, f := e.W, e.form()
	if len(f.Stations) == 0 {
		t.Form["hours"], t.Form["stations"] = "8:00 至 18:00", e.withMobileVoters(pollingStations(w, f.Mode, f.Voters))
	}
	people := e.others(e.voters(), w.Between(0, 5))
	if len(people) > 0 && w.Upset(8) {
		people[0], t.Doubtful = e.anyCandidate(), true
	}

	staff := []sim.Object{}
	for _, p := range people {
		e.onDuty[p.name] = true
		staff = append(staff, e.named(sim.Object{
			"duty": sim.Pick(w, []string{"scrutineer", "issuer", "caller", "counter", "writer"}),
		}, "name", "no", p))
	}

	t.Form["staff"] = staff
	notices := len(e.Notices)
	t.Done = func(r *sim.Response) {
		if t.Task.Stage == "change_place" {
			e.checkPublished(t, r, notices)
		}
		if i := slices.IndexFunc(people, e.stands); r.OK() && i >= 0 {
			e.Failf("election.staff.candidate", "the candidate %s works at the poll", people[i].name)
		}
	}
}

// proxies lists who votes for whom: nobody for more than three, and no candidate for anybody (art. 19).
func (e *electionRun) proxies(t *sim.Turn) {
	const maxProxies = 3
	w := e.W

	if e.scenario["no proxies"] { // nobody looks at the task
		t.Skip = true
		return
	}
	people := e.others(e.voters(), 1+sim.Pick(w, []int{0, 0, 1, 2, 3, 3}))

	agent, away := people[0], people[1:]
	switch {
	case w.Upset(8):
		agent, t.Doubtful = e.anyCandidate(), true
	case w.Upset(8):
		away, t.Doubtful = e.others(e.voters(), maxProxies+1), true
	}

	inBox := e.mobileVoters(t)
	away = slices.DeleteFunc(away, func(p *elector) bool { return slices.Contains(inBox, p.name) })
	rows := []sim.Object{}
	e.onDuty[agent.name] = true
	for _, p := range away {
		row := e.named(e.named(sim.Object{}, "voter", "voter_no", p), "agent", "agent_no", agent)
		if w.Upset(12) {
			row["agent"], t.Doubtful = mistypedName(w, agent.name), true
		}
		rows = append(rows, row)
	}

	t.Form["proxies"] = rows
	notices := len(e.Notices)
	t.Done = func(r *sim.Response) {
		if t.Task.Stage == "more_proxies" && len(rows) > 0 {
			e.checkPublished(t, r, notices)
		}
		if r.OK() && (len(away) > maxProxies || (len(away) > 0 && e.stands(agent))) {
			e.Failf("election.proxy", "%s (candidate: %t) holds %d proxies", agent.name, e.stands(agent), len(away))
		}
	}
}

// mobileVoters returns the named voters of the mobile boxes, those of the turn's own form included. They have no proxy.
func (e *electionRun) mobileVoters(t *sim.Turn) (names []string) {
	for _, s := range e.form().Stations {
		names = append(names, s.Voters...)
	}
	entered, _ := t.Form["stations"].([]sim.Object)
	for _, s := range entered {
		voters, _ := s["voters"].([]string)
		names = append(names, voters...)
	}
	return names
}

// withMobileVoters names voters of every second mobile box: no more than its number, and nobody who has a namesake.
func (e *electionRun) withMobileVoters(stations []sim.Object) []sim.Object {
	box := stations[len(stations)-1]
	room, _ := box["mobile"].(int)
	if room%2 != 0 { // the choice draws nothing from the seed
		return stations
	}

	var names []string
	voters := e.voters()
	for _, v := range voters {
		if len(names) < room && !e.community.hasNamesake(v) {
			names = append(names, v.name)
		}
	}

	if len(names) > 0 {
		box["voters"] = names
	}
	return stations
}
