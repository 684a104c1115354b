package elections

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/test/sim"
)

// TestAnOrdinaryPair_AsksOnlyWhatIsNotKnown fills in the forms of a community's first two elections on the platform,
// up to election day. It lists every value that the clerk wants, and which of them the forms have proposed.
// With the count sheets, which two people enter, at most 115 values may be typed.
func TestAnOrdinaryPair_AsksOnlyWhatIsNotKnown(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		w, clerk := e.W, &typist{}
		sim.AppointOnly(w, ScriptedCommunity, procedure.PartySecretary)

		form := sim.Object{"parts": "both"}
		clerk.fill("programme", form, func() *sim.Response {
			return e.Street.Post("/procedures/election-programme/check", sim.Object{"form": form})
		}, "communities.0="+ScriptedCommunity, "term=7", "day=2026-11-22", "chooser=representatives", "party_term=5",
			"party_day=2026-10-22", "party_seats=5")
		programme := sim.MustFile(e.Street, "election-programme", form)
		children := sim.EventsOf[procedure.Child](programme, procedure.ChildOpened)
		party := w.Case(children[0].Value.Case)
		e.Case = w.Case(children[1].Value.Case)

		candidates := []string{"主甲", "委甲", "丁一", "于二", "王三", "李四"}
		clerk.answer(party, "request", sim.Reply{}, append(eachOf("people.%d", candidates...),
			"organisation=中共东关街道新华社区委员会", "contact=街道党建办")...)
		sim.SendAnswer(party, "reply", procedure.Agree, sim.Reply{Form: sim.Object{}}).Must()
		sim.SendAnswer(party, "approve", procedure.Agree, sim.Reply{Attach: true}).Must()

		e.Do(e.Street, "audit", "publish", nil)
		meeting := func(row int, about string) []string {
			return inRow("meetings", row, "about="+about, "body=representatives", "held=2026-09-23", "eligible=50",
				"present=45")
		}
		clerk.answer(e.Case, "committee", sim.Reply{By: e.Director}, slices.Concat(
			eachOf("organisers.%d", e.Organiser.Name, "选乙", "选丙", "选丁", "选戊"), meeting(0, "committee"),
			[]string{"office_address=党群服务中心，每天 9:00 至 17:00", "office_phone=0571-00000000"})...)
		clerk.answer(e.Case, "method", sim.Reply{By: e.Organiser}, slices.Concat(
			meeting(1, "method"), []string{"meetings.1.yes=44", "mode=all_voters", "vices=1", "members=3"})...)

		e.To("2026-10-22")
		var votes []partyVote
		counts := []string{"held=2026-10-22", "due=50", "present=45", "issued=45", "returned=45", "secretary=主甲"}
		for i, name := range []string{"丁一", "于二", "王三", "主甲", "李四", "委甲"} { // in stroke order
			n := []int{40, 39, 38, 44, 10, 41}[i]
			votes, counts = append(votes, partyVote{name, n}), append(counts, fmt.Sprintf("votes.%d.for=%d", i, n))
		}
		clerk.answer(party, "meeting", sim.Reply{Attach: true}, counts...)
		second := partyMeeting{Due: 50, Present: 45, Issued: 45, Returned: 45, Votes: votes}.secondEntry()
		sim.SendAnswer(party, "recheck", procedure.Agree, sim.Reply{Form: sim.Object{"second": second}}).Must()
		sim.SendAnswer(party, "approval", procedure.Agree, sim.Reply{}).Must()

		e.To("2026-10-28")
		e.ImportGroupedRoll()
		e.Submit("roll", sim.Object{"voters": GroupedVoters})
		var cells []string
		for i, p := range ScriptedPeople(ScriptedNames...) {
			row := inRow("people", i, fmt.Sprint("name=", p["name"]), fmt.Sprint("office=", p["office"]), "by=party")
			cells = append(cells, row...)
		}
		nominees := e.Form()
		clerk.fill("nomination", nominees, checkOf(e.Case, "nomination", e.Organiser, nominees), cells...)
		e.Submit("nomination", sim.Object{"people": ScriptedPeople(ScriptedNames...)})
		e.To("2026-11-03")
		e.Vet()

		e.To("2026-11-16")
		clerk.answer(e.Case, "final", sim.Reply{By: e.Organiser}, slices.Concat(
			[]string{"hours=8:00 至 17:00", "stations.0.name=中心投票站", "stations.0.place=党群服务中心"},
			eachOf("stations.1.voters.%d", VoterName(1), VoterName(2), VoterName(3)),
			inRow("stations", 1, "name=流动票箱", "place=登记选民的住处", "why=行动不便，不能到投票站投票"))...)

		// Nothing is proposed for these. A sheet has the papers of two boxes, everybody's votes, and the void and blank
		// papers of three offices. The second entry of the Party's count has four totals and everybody's votes.
		sheet := 2*2 + len(ScriptedNames) + 3*2
		recheck := 4 + len(votes)
		voters := 1
		require.LessOrEqual(t, len(clerk.typed)+2*sheet+recheck+voters, 115)
		require.Equal(t, strings.Fields(`
			programme:party_day programme:party_seats request:organisation
			committee:meetings.0.about committee:meetings.0.body committee:meetings.0.held
			method:meetings.1.about method:meetings.1.body method:meetings.1.held method:meetings.1.eligible
			method:vices method:members
			meeting:held meeting:issued meeting:returned
			nomination:people.0.name nomination:people.0.office nomination:people.0.by
			nomination:people.1.office nomination:people.2.office nomination:people.2.by
			nomination:people.3.office nomination:people.3.by nomination:people.4.office nomination:people.4.by
			nomination:people.5.office nomination:people.5.by nomination:people.6.office nomination:people.6.by
			nomination:people.7.office nomination:people.7.by
			final:hours final:stations.0.name final:stations.0.place
			final:stations.1.name final:stations.1.place final:stations.1.why`,
		), clerk.proposed)
	})
}

// typist fills in forms as a user of the console does, and notes which values had to be typed.
type typist struct{ typed, proposed []string }

// answer fills in the form of a task and submits it.
func (p *typist) answer(c *sim.Case, stage string, reply sim.Reply, wanted ...string) {
	form := c.Form()
	if stage == "method" {
		form["chairs"] = 1 // the default of the schema
	}
	by := reply.By
	if by == nil {
		by = c.W.Actor(ScriptedCommunity, procedure.PartySecretary)
	}

	p.fill(stage, form, checkOf(c, stage, by, form), wanted...)
	reply.Form = form
	sim.SendAnswer(c, stage, procedure.Submit, reply).Must()
}

func checkOf(c *sim.Case, stage string, by *sim.Actor, form sim.Object) func() *sim.Response {
	task := sim.OpenTask(c, stage).ID
	return func() *sim.Response { return by.Post("/tasks/"+task+"/check", sim.Object{"form": form}) }
}

// fill enters values, each written as path=value, in their order. It asks for the proposals before each.
func (p *typist) fill(name string, form sim.Object, ask func() *sim.Response, wanted ...string) {
	for _, entry := range wanted {
		path, text, _ := strings.Cut(entry, "=")
		keys := strings.Split(path, ".")
		var value any = text
		if n, err := strconv.Atoi(text); err == nil && text[0] != '0' {
			value = n
		}

		var check hook.Check
		ask().Must().Into(&check)
		if rows, isList := check.Proposed[keys[0]].([]any); isList && form[keys[0]] == nil {
			form[keys[0]] = rows
		}
		if len(keys) == 3 && valueAt(form, keys[:2]) == nil { // the user adds a row
			withValue(form, keys[:2], map[string]any{})
			ask().Must().Into(&check)
		}

		if fmt.Sprint(check.Proposed[path]) == text || fmt.Sprint(valueAt(form, keys)) == text {
			p.proposed = append(p.proposed, name+":"+path)
		} else {
			p.typed = append(p.typed, name+":"+path)
		}
		withValue(form, keys, value)
	}
}

func valueAt(at any, keys []string) any {
	for _, key := range keys {
		row, err := strconv.Atoi(key)
		rows, _ := at.([]any)
		members, _ := at.(map[string]any)
		at = members[key]
		if err == nil && row < len(rows) {
			at = rows[row]
		}
	}
	return at
}

// withValue sets the value at a path, and returns at or what replaces it. A list grows by one row at a time.
func withValue(at any, keys []string, value any) any {
	if len(keys) == 0 {
		return value
	}
	if row, err := strconv.Atoi(keys[0]); err == nil {
		rows, _ := at.([]any)
		if row == len(rows) {
			rows = append(rows, nil)
		}
		rows[row] = withValue(rows[row], keys[1:], value)
		return rows
	}

	members, isObject := at.(map[string]any)
	if !isObject {
		members = map[string]any{}
	}
	members[keys[0]] = withValue(members[keys[0]], keys[1:], value)
	return members
}

// eachOf returns an entry for each value, at the path that format gives for its index.
func eachOf(format string, values ...string) (entries []string) {
	for i, value := range values {
		entries = append(entries, fmt.Sprintf(format, i)+"="+value)
	}
	return entries
}

func inRow(list string, row int, cells ...string) (entries []string) {
	for _, cell := range cells {
		entries = append(entries, fmt.Sprintf("%s.%d.%s", list, row, cell))
	}
	return entries
}
