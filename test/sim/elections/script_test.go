package elections

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	electionapi "gongzhi/features/elections/api"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// scriptedElection plays one election by hand through the API: election day 2026-11-22, 1,000 voters, a chair, a
// vice-chair and three members.
type scriptedElection struct {
	*sim.Case
	t                                    *testing.T
	street, director, organiser, witness *sim.Actor
}

const scriptedCommunity = "0101"

// scriptElection runs a script from 23 September on, and fails on any violation of the common invariants.
func scriptElection(t *testing.T, script func(e *scriptedElection)) {
	t.Helper()
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, electionScriptModel, func(w *sim.World) { script(newScriptedElection(t, w)) })
}

var electionScriptModel = sim.Model{
	Name:  "scripted",
	Kinds: []procedure.Kind{"election", "by-election", "recall", "departure"},
}

func newScriptedElection(t *testing.T, w *sim.World) *scriptedElection {
	e := &scriptedElection{t: t, Case: &sim.Case{W: w}}
	e.to("2026-09-23")
	e.street, e.director = w.Appoint(w.StreetOf(scriptedCommunity), procedure.StreetOffice),
		w.Appoint(scriptedCommunity, procedure.CommunityDirector)
	e.organiser, e.witness = w.Appoint(scriptedCommunity, procedure.ElectionCommittee),
		w.Appoint(scriptedCommunity, procedure.Witness)
	return e
}

func (e *scriptedElection) file(kind procedure.Kind, form sim.Object) {
	e.Case = sim.MustFile(e.street, kind, form)
}

// to advances to nine in the morning of a day.
func (e *scriptedElection) to(day string) {
	d, err := calendar.ParseDate(day)
	require.NoError(e.t, err)
	require.False(e.t, d.Before(e.W.Today()))
	e.W.Advance(d.Start().Add(9 * time.Hour))
}

func (e *scriptedElection) open(stage string) cases.TaskView { return sim.OpenTask(e.Case, stage) }

func (e *scriptedElection) openStages() (stages []string) {
	for _, t := range e.OpenTasks() {
		stages = append(stages, t.Stage)
	}
	return stages
}

// try answers a stage. With fields it sends the whole form.
func (e *scriptedElection) try(by *sim.Actor, stage string, answer procedure.Answer, fields sim.Object) *sim.Response {
	return sim.SendAnswer(e.Case, stage, answer, sim.Reply{By: by, Opinion: "台风", Form: sim.WholeForm(e.Case, fields)})
}

func (e *scriptedElection) do(by *sim.Actor, stage string, answer procedure.Answer, fields sim.Object) {
	e.t.Helper()
	r := e.try(by, stage, answer, fields)
	require.True(e.t, r.OK(), "%s: %s", stage, r)
}

func (e *scriptedElection) submit(stage string, fields sim.Object) {
	e.t.Helper()
	e.do(e.organiser, stage, "submit", fields)
}

// refused expects a refusal with a code and some words.
func (e *scriptedElection) refused(r *sim.Response, code, says string) {
	e.t.Helper()
	require.True(e.t, r.Says(code), "%s", r)
	require.Contains(e.t, r.String(), says)
}

// notices are the texts of the notices whose titles contain a word, in their order.
func (e *scriptedElection) notices(title string) (texts []string) {
	for _, n := range sim.EventsOf[procedure.Posted](e.Case, procedure.NoticePosted) {
		if strings.Contains(n.Value.Title, title) {
			texts = append(texts, n.Value.Text+"\n"+n.Note)
		}
	}
	return texts
}

func (e *scriptedElection) lastNotice(title string) string {
	e.t.Helper()
	texts := e.notices(title)
	require.NotEmpty(e.t, texts, title)
	return texts[len(texts)-1]
}

func (e *scriptedElection) board() (b electionapi.ElectionBoard) {
	e.street.Get("/elections/" + e.Number).Into(&b)
	return b
}

// days are the days that the board shows for some steps.
func (e *scriptedElection) days(keys ...string) []string {
	return e.marks(keys, func(m cases.DayMark) string { return m.Day.String() })
}

// states are the states that the board shows for some steps.
func (e *scriptedElection) states(keys ...string) []string {
	return e.marks(keys, func(m cases.DayMark) string { return m.State })
}

func (e *scriptedElection) marks(keys []string, read func(cases.DayMark) string) (values []string) {
	line := e.board().Line
	for _, key := range keys {
		values = append(values, read(line[slices.IndexFunc(line, func(m cases.DayMark) bool { return m.Key == key })]))
	}
	return values
}

// scriptedPeople are nominees. The first character of a name gives the office, and 委戊 is the only woman.
func scriptedPeople(names ...string) (people []sim.Object) {
	for _, name := range names {
		p := sim.Object{"name": name, "office": "member", "sex": "male", "by": "party"}
		if office, head := map[rune]string{'主': "chair", '副': "vice_chair"}[[]rune(name)[0]]; head {
			p["office"] = office
		}
		if name == "委戊" {
			p["sex"] = "female"
		}
		people = append(people, p)
	}
	return people
}

var scriptedNames = []string{"主甲", "主乙", "副甲", "副乙", "委甲", "委乙", "委丙", "委戊"}

// untilRoll plays to the morning on which the roll is due.
func (e *scriptedElection) untilRoll() {
	e.untilMethod()
	e.method()
	e.to("2026-10-28")
}

// untilNomination publishes a roll of 1,000 voters that is kept on paper.
func (e *scriptedElection) untilNomination() {
	e.untilRoll()
	e.submit("roll", sim.Object{"voters": 1000})
}

// untilNominationOnRoll imports and publishes a roll of some voters, followed by the scripted nominees.
func (e *scriptedElection) untilNominationOnRoll(others ...string) {
	e.untilRoll()
	names := slices.Concat(others, scriptedNames)
	e.importRoll(names...)
	e.submit("roll", sim.Object{"voters": len(names)})
}

func (e *scriptedElection) untilMethod() {
	if e.Number == "" { // otherwise a programme has opened it
		e.file("election", sim.Object{
			"community": scriptedCommunity,
			"term":      7,
			"day":       "2026-11-22",
			"chooser":   "representatives",
		})
	}
	e.do(e.street, "audit", "publish", nil)
	e.do(e.director, "committee", "submit", sim.Object{
		"organisers": []string{e.organiser.Name, "选乙", "选丙"},
		"reserves":   []string{"选丁"},
	})
}

func (e *scriptedElection) method() {
	e.submit("method", sim.Object{"mode": "all_voters", "chairs": 1, "vices": 1, "members": 3})
}

// importRoll brings a roll whose numbers follow the order of the names.
func (e *scriptedElection) importRoll(names ...string) {
	e.uploadRoll(map[string]string{"accept": "true"}, names...)
}

func (e *scriptedElection) uploadRoll(fields map[string]string, names ...string) {
	table := "姓名,身份证号,出生日期,居民小组,房号,类别\n"
	for i, name := range names {
		table += fmt.Sprintf("%s,990101********%04d,1970-01-01,1组,%d-101,本地户籍\n", name, i, i+1)
	}
	e.organiser.Upload("/elections/"+e.Number+"/roll", fields, sim.File{
		Field:   "file",
		Name:    "选民.csv",
		Content: []byte(table),
	}).Must()
}

// untilFinal plays from the publication of the roll to the morning on which the candidates are due.
func (e *scriptedElection) untilFinal(people []sim.Object) {
	e.submit("nomination", sim.Object{"people": people})
	e.to("2026-11-03")
	e.submit("decision", nil)
	e.vetAndPublish()
	e.to("2026-11-16")
}

func (e *scriptedElection) vetAndPublish() {
	e.do(e.street, "vetting", "agree", nil)
	e.do(e.organiser, "nominees", "publish", nil)
}

// renominate adds a nominee, who passes the vetting.
func (e *scriptedElection) renominate(name string) {
	e.submit("renomination", sim.Object{"people": scriptedPeople(append(slices.Clone(scriptedNames), name)...)})
	e.do(e.street, "revetting", "agree", nil)
}

// untilPlace plays a plain election until its candidates are published.
func (e *scriptedElection) untilPlace() {
	e.untilNomination()
	e.untilFinal(scriptedPeople(scriptedNames...))
	e.submit("final", sim.Object{})
}

func (e *scriptedElection) place(stations ...string) {
	var all []sim.Object
	for _, name := range stations {
		all = append(all, sim.Object{"name": name, "place": "服务中心"})
	}
	e.submit("place", sim.Object{"hours": "8:00 至 18:00", "stations": all})
	e.submit("proxies", sim.Object{})
}

func (e *scriptedElection) untilPoll(stations ...string) {
	e.untilPlace()
	e.place(stations...)
	e.submit("candidates_meeting", nil)
	e.to("2026-11-22")
}

// untilElected fills all five seats in the first ballot.
func (e *scriptedElection) untilElected() {
	e.untilPoll("一站")
	e.vote(850, scriptedWinners)
}

// untilOneSeatIsOpen holds a first ballot in which 委乙 has too few votes.
func (e *scriptedElection) untilOneSeatIsOpen() {
	e.untilPoll("一站")
	votes := maps.Clone(scriptedWinners)
	votes["委乙"] = 400
	e.vote(850, votes)
}

// closePolls lets the time pass until the polls of the last ballot have closed, and returns its number.
func (e *scriptedElection) closePolls() int {
	ballots := e.board().Ballots
	last := ballots[len(ballots)-1]
	if last.Polling {
		e.W.Advance(last.Closes)
	}
	return last.N
}

// sheet has two people enter the votes of a station for the last ballot. Candidates who are not named have none.
func (e *scriptedElection) sheet(station string, issued, returned int, votes map[string]int) {
	e.agreeOn(e.sheetOf(station, issued, returned, votes))
}

// sheetOf returns the entry of a station's count sheet for the last ballot.
func (e *scriptedElection) sheetOf(station string, issued, returned int, votes map[string]int) sim.Object {
	ballots := e.board().Ballots
	var offices []sim.Object
	for _, c := range ballots[len(ballots)-1].Contests {
		lines := []sim.Object{}
		for _, name := range c.Candidates {
			lines = append(lines, sim.Object{"name": name, "for": votes[name]})
		}
		offices = append(offices, sim.Object{"office": c.Office, "votes": lines})
	}
	count := sim.Object{"issued": issued, "returned": returned, "offices": offices}
	return sim.Object{"station": station, "explanation": sheetExplanation, "count": count}
}

// vote enters and confirms a ballot with one station.
func (e *scriptedElection) vote(turnout int, votes map[string]int) {
	e.t.Helper()
	e.sheet("一站", turnout, turnout, votes)
	e.confirm()
}

func (e *scriptedElection) seated() (names []string) {
	ballots := e.board().Ballots
	for _, s := range ballots[len(ballots)-1].Result.Seated {
		names = append(names, s.Name)
	}
	return names
}

// move asks for another election day as the street.
func (e *scriptedElection) move(day string) *sim.Response {
	e.t.Helper()
	e.amend(e.street, "move_day")
	return e.try(e.street, "move_day", "submit", sim.Object{"day": day})
}
