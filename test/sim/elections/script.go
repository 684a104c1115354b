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
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/sampleform"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

// ScriptedElection plays one election by hand through the API: election day 2026-11-22, 1,000 voters, a chair, a
// vice-chair and three members.
type ScriptedElection struct {
	*sim.Case
	T                                    *testing.T
	Street, Director, Organiser, Witness *sim.Actor
}

const ScriptedCommunity = "0101"

// ScriptElection runs a script from 23 September on, and fails on any violation of the common invariants.
func ScriptElection(t *testing.T, script func(e *ScriptedElection)) {
	t.Helper()
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, electionScriptModel, func(w *sim.World) { script(newScriptedElection(t, w)) })
}

var electionScriptModel = sim.Model{
	Name:  "scripted",
	Kinds: []procedure.Kind{"election", "by-election", "recall", "departure"},
}

func newScriptedElection(t *testing.T, w *sim.World) *ScriptedElection {
	e := &ScriptedElection{T: t, Case: &sim.Case{W: w}}
	e.To("2026-09-23")
	e.Street, e.Director = w.Appoint(w.StreetOf(ScriptedCommunity), procedure.StreetOffice),
		w.Appoint(ScriptedCommunity, procedure.CommunityDirector)
	e.Organiser, e.Witness = w.Appoint(ScriptedCommunity, procedure.ElectionCommittee),
		w.Appoint(ScriptedCommunity, procedure.Witness)
	return e
}

func (e *ScriptedElection) File(kind procedure.Kind, form sim.Object) {
	e.Case = sim.MustFile(e.Street, kind, form)
}

// FileElection files the scripted election.
func (e *ScriptedElection) FileElection() { e.File("election", ScriptedForm()) }

// ScriptedForm is the application of the scripted election.
func ScriptedForm() sim.Object {
	return sim.Object{"community": ScriptedCommunity, "term": 7, "day": "2026-11-22", "chooser": "representatives"}
}

// To advances to nine in the morning of a day.
func (e *ScriptedElection) To(day string) {
	d, err := calendar.ParseDate(day)
	require.NoError(e.T, err)
	require.False(e.T, d.Before(e.W.Today()))
	e.W.Advance(d.Start().Add(9 * time.Hour))
}

func (e *ScriptedElection) OpenTask(stage string) cases.TaskView { return sim.OpenTask(e.Case, stage) }

func (e *ScriptedElection) OpenStages() (stages []string) {
	for _, t := range e.OpenTasks() {
		stages = append(stages, t.Stage)
	}
	return stages
}

// Try answers a stage. With fields it sends the whole form.
func (e *ScriptedElection) Try(by *sim.Actor, stage string, answer procedure.Answer, fields sim.Object) *sim.Response {
	return sim.SendAnswer(e.Case, stage, answer, sim.Reply{By: by, Opinion: "台风", Form: sim.WholeForm(e.Case, fields)})
}

func (e *ScriptedElection) Do(by *sim.Actor, stage string, answer procedure.Answer, fields sim.Object) {
	e.T.Helper()
	r := e.Try(by, stage, answer, fields)
	require.True(e.T, r.OK(), "%s: %s", stage, r)
}

func (e *ScriptedElection) Submit(stage string, fields sim.Object) {
	e.T.Helper()
	e.Do(e.Organiser, stage, "submit", fields)
}

// Refused expects a refusal with a code and some words.
func (e *ScriptedElection) Refused(r *sim.Response, code, says string) {
	e.T.Helper()
	require.True(e.T, r.Says(code), "%s", r)
	require.Contains(e.T, r.String(), says)
}

// WarnsOfDay expects that the street may answer a stage with an election day, and is warned with a code and some words.
func (e *ScriptedElection) WarnsOfDay(stage, day, code, says string) {
	e.T.Helper()
	var check hook.Check
	form := sim.WholeForm(e.Case, sim.Object{"day": day})
	e.Street.Post("/tasks/"+e.OpenTask(stage).ID+"/check", sim.Object{"form": form}).Into(&check)
	require.True(e.T, check.OK, "%v", check.Findings)

	for _, f := range check.Findings {
		if f.Level == procedure.Warn && f.Code == code && strings.Contains(f.Message, says) {
			return
		}
	}
	e.T.Fatalf("no warning %s says %s: %v", code, says, check.Findings)
}

// NoticeTexts are the texts of the notices whose titles contain a word, in their order.
func (e *ScriptedElection) NoticeTexts(title string) (texts []string) {
	for _, n := range sim.EventsOf[procedure.Posted](e.Case, procedure.NoticePosted) {
		if strings.Contains(n.Value.Title, title) {
			texts = append(texts, n.Value.Text+"\n"+n.Note)
		}
	}
	return texts
}

func (e *ScriptedElection) LastNotice(title string) string {
	e.T.Helper()
	texts := e.NoticeTexts(title)
	require.NotEmpty(e.T, texts, title)
	return texts[len(texts)-1]
}

func (e *ScriptedElection) Board() (b elections.ElectionBoard) {
	e.Street.Get("/elections/" + e.Number).Into(&b)
	return b
}

// Days are the days that the board shows for some steps.
func (e *ScriptedElection) Days(keys ...string) []string {
	return e.marks(keys, func(m dayplan.DayMark) string { return m.Day.String() })
}

// states are the states that the board shows for some steps.
func (e *ScriptedElection) states(keys ...string) []string {
	return e.marks(keys, func(m dayplan.DayMark) string { return m.State })
}

func (e *ScriptedElection) marks(keys []string, read func(dayplan.DayMark) string) (values []string) {
	line := e.Board().Line
	for _, key := range keys {
		values = append(
			values,
			read(line[slices.IndexFunc(line, func(m dayplan.DayMark) bool { return m.Key == key })]),
		)
	}
	return values
}

// ScriptedPeople are nominees. The first character of a name gives the office, and 委戊 is the only woman.
func ScriptedPeople(names ...string) (people []sim.Object) {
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

var ScriptedNames = []string{"主甲", "主乙", "副甲", "副乙", "委甲", "委乙", "委丙", "委戊"}

// UntilRoll plays to the morning on which the roll is due.
func (e *ScriptedElection) UntilRoll() {
	e.UntilMethod()
	e.Method()
	e.To("2026-10-28")
}

// UntilNomination publishes a roll of 1,000 voters that is kept on paper.
func (e *ScriptedElection) UntilNomination() {
	e.UntilRoll()
	e.Submit("roll", sim.Object{"voters": 1000})
}

// UntilNominationOnRoll imports and publishes a roll of some voters, followed by the scripted nominees.
func (e *ScriptedElection) UntilNominationOnRoll(others ...string) {
	e.UntilRoll()
	names := slices.Concat(others, ScriptedNames)
	e.ImportRoll(names...)
	e.Submit("roll", sim.Object{"voters": len(names)})
}

func (e *ScriptedElection) UntilMethod() {
	if e.Number == "" { // otherwise the story has filed it, or a programme
		e.FileElection()
	}
	e.Do(e.Street, "audit", "publish", nil)
	e.Do(e.Director, "committee", "submit", sim.Object{
		"organisers": []string{e.Organiser.Name, "选乙", "选丙"},
		"reserves":   []string{"选丁"},
	})
}

func (e *ScriptedElection) Method() {
	e.Submit("method", sim.Object{"mode": "all_voters", "chairs": 1, "vices": 1, "members": 3})
}

// ImportRoll brings a roll whose numbers follow the order of the names.
func (e *ScriptedElection) ImportRoll(names ...string) {
	e.uploadRoll(map[string]string{"accept": "true"}, names...)
}

func (e *ScriptedElection) uploadRoll(fields map[string]string, names ...string) {
	table := "姓名,身份证号,出生日期,居民小组,房号,类别\n"
	for i, name := range names {
		table += fmt.Sprintf("%s,990101********%04d,1970-01-01,1组,%d-101,本地户籍\n", name, i, i+1)
	}
	e.Organiser.Upload("/elections/"+e.Number+"/roll", fields, sim.File{
		Field:   "file",
		Name:    "选民.csv",
		Content: []byte(table),
	}).Must()
}

// UntilFinal plays from the publication of the roll to the morning on which the candidates are due.
func (e *ScriptedElection) UntilFinal(people []sim.Object) {
	e.Submit("nomination", sim.Object{"people": people})
	e.FromNominationToFinal()
}

// FromNominationToFinal is UntilFinal for an election whose nominees are entered.
func (e *ScriptedElection) FromNominationToFinal() {
	e.To("2026-11-03")
	if e.At("decision") { // a roll that is on paper or was challenged has this task
		e.Submit("decision", nil)
	}
	e.Vet()
	e.To("2026-11-16")
}

// Vet has the street find all nominees fit, which publishes them.
func (e *ScriptedElection) Vet() {
	e.T.Helper()
	e.Do(e.Street, "vetting", "agree", nil)
}

// Renominate adds a nominee, who passes the vetting.
func (e *ScriptedElection) Renominate(name string) {
	e.Submit("renomination", sim.Object{"people": ScriptedPeople(append(slices.Clone(ScriptedNames), name)...)})
	e.Do(e.Street, "revetting", "agree", nil)
}

// UntilPaperFinal plays a plain election, whose roll is on paper, to the morning on which the candidates are due.
func (e *ScriptedElection) UntilPaperFinal() {
	e.UntilNomination()
	e.UntilFinal(ScriptedPeople(ScriptedNames...))
}

// UntilArranged plays a plain election until its candidates and some stations are published.
func (e *ScriptedElection) UntilArranged(stations ...string) {
	e.UntilPaperFinal()
	e.PublishFinal(stations...)
}

// Arrangements are the polling hours and some stations.
func Arrangements(stations ...string) sim.Object {
	var all []sim.Object
	for _, name := range stations {
		all = append(all, sim.Object{"name": name, "place": "服务中心"})
	}
	return sim.Object{"hours": "8:00 至 18:00", "stations": all}
}

// PublishFinal publishes the candidates and some stations.
func (e *ScriptedElection) PublishFinal(stations ...string) {
	e.T.Helper()
	e.Submit("final", Arrangements(stations...))
}

// TryFinal is PublishFinal with the station 一站 and further fields, which may be refused.
func (e *ScriptedElection) TryFinal(fields sim.Object) *sim.Response {
	return e.Try(e.Organiser, "final", "submit", sampleform.Override(Arrangements("一站"), fields))
}

// Place publishes some stations for an election day that has been moved.
func (e *ScriptedElection) Place(stations ...string) {
	e.T.Helper()
	e.Submit("place", Arrangements(stations...))
}

func (e *ScriptedElection) UntilPoll(stations ...string) {
	e.UntilArranged(stations...)
	e.Submit("candidates_meeting", nil)
	e.To("2026-11-22")
}

// StagesAfterResult are open once a result fills all seats.
var StagesAfterResult = []string{"review", "handover", "leaders"}

// UntilElected fills all five seats in the first ballot.
func (e *ScriptedElection) UntilElected() {
	e.UntilPoll("一站")
	e.Vote(850, ScriptedWinners)
}

// UntilOneSeatIsOpen holds a first ballot in which 委乙 has too few votes.
func (e *ScriptedElection) UntilOneSeatIsOpen() {
	e.UntilPoll("一站")
	votes := maps.Clone(ScriptedWinners)
	votes["委乙"] = 400
	e.Vote(850, votes)
}

// ClosePolls lets the time pass until the polls of the last ballot have closed, and returns its number.
func (e *ScriptedElection) ClosePolls() int {
	ballots := e.Board().Ballots
	last := ballots[len(ballots)-1]
	if last.Polling {
		e.W.Advance(last.Closes)
	}
	return last.N
}

// Sheet has two people enter the votes of a station for the last ballot. Candidates who are not named have none.
func (e *ScriptedElection) Sheet(station string, issued, returned int, votes map[string]int) {
	e.AgreeOn(e.sheetOf(station, issued, returned, votes))
}

// sheetOf returns the entry of a station's count sheet for the last ballot.
func (e *ScriptedElection) sheetOf(station string, issued, returned int, votes map[string]int) sim.Object {
	ballots := e.Board().Ballots
	var offices []sim.Object
	for _, c := range ballots[len(ballots)-1].Contests {
		lines := []sim.Object{}
		for _, name := range c.Candidates {
			lines = append(lines, sim.Object{"name": name, "for": votes[name]})
		}
		offices = append(offices, sim.Object{"office": c.Office, "votes": lines})
	}
	count := sim.Object{"issued": issued, "returned": returned, "offices": offices}
	return sim.Object{"station": station, "explanation": SheetExplanation, "count": count}
}

// Vote enters and confirms a ballot with one station.
func (e *ScriptedElection) Vote(turnout int, votes map[string]int) {
	e.T.Helper()
	e.Sheet("一站", turnout, turnout, votes)
	e.Confirm()
}

func (e *ScriptedElection) Seated() (names []string) {
	ballots := e.Board().Ballots
	for _, s := range ballots[len(ballots)-1].Result.Seated {
		names = append(names, s.Name)
	}
	return names
}

// Move asks for another election day as the street.
func (e *ScriptedElection) Move(day string) *sim.Response {
	e.T.Helper()
	e.Amend(e.Street, "move_day")
	return e.Try(e.Street, "move_day", "submit", sim.Object{"day": day})
}
