package figures_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
	electionapi "gongzhi/server/elections"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

// This file recounts the street's table of both committees. The events say who was elected. What they keep secret, such
// as identity numbers, comes from the people whom the story has typed in.

// Everybody is born in March, and elected in autumn.
const birthMonth = 3

func cardOf(year, serial int) string {
	return identity.NewCard("990101", calendar.Date{Year: year, Month: birthMonth, Day: 8}, serial)
}

// listVoterCards returns the identity numbers on the roll by name.
func listVoterCards() map[string]string {
	cards := map[string]string{}
	for i, name := range append([]string{"选乙", "居民"}, elections.ScriptedNames...) {
		cards[name] = cardOf(1970+i, 100+i)
	}
	return cards
}

// listPartyCards returns those of the Party's candidates. 委乙 is a namesake of the voter.
func listPartyCards() map[string]string {
	voters := listVoterCards()
	return map[string]string{"主甲": voters["主甲"], "委甲": voters["委甲"], "委乙": cardOf(1990, 202), "李四": cardOf(1991, 203)}
}

func TestTheTableOfBothCommitteesEqualsARecount(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilMethod()
		e.Method()
		party := electPartyCommittee(e)
		reached := map[string]bool{}
		check := func(when string) {
			e.W.Observe()
			want := recountCommittees(party, e.Case)
			head := e.W.Actor(e.W.StreetOf(elections.ScriptedCommunity), procedure.StreetHead)
			for _, actor := range []*sim.Actor{e.Street, head, e.W.Auditor} {
				a := audit{t: t, w: e.W, reached: reached}
				a.compareCommittees(when+", "+actor.Name, reader{Actor: actor, w: e.W}, want)
				a.compareRoster(when+", "+actor.Name, reader{Actor: actor, w: e.W}, want)
			}
		}
		check("after the Party election")
		roster := e.Street.Get("/committees.xlsx?unit=" + elections.ScriptedCommunity).Sheets()
		assert.Contains(t, fmt.Sprint(roster), "未查到本社区居委会的选举结果")

		checkCommunityFilter(t, e)

		nominateResidents(t, e)
		e.PublishFinal("一站")
		e.Submit("candidates_meeting", nil)
		e.To("2026-11-22")
		e.Vote(11, elections.EvenVotes(11, elections.FiveWinners...))
		check("after the count")
		assert.Contains(t, fmt.Sprint(e.Street.Get("/committees.xlsx").Sheets()), "尚未经街道备案")

		e.Do(e.Street, "review", "agree", nil)
		e.Do(e.Street, "handover", "submit", nil)
		e.Do(e.Street, "leaders", "submit", sim.Object{
			"supervisors":   []string{"监甲", "监乙", "监丙"},
			"group_leaders": []sim.Object{{"name": "居民", "group": "1组"}},
		})
		check("after the election has closed")

		assert.Contains(t, e.LastNotice("居务监督委员会名单"), "居民（1组）")
		e.Paper("filing", "", "1972年3月", "中共党员")
		assert.Equal(t, []string{"2"}, e.Cells("统计", "其中党员（已登记的）")[0], "主甲 and 委甲, by the Party election")
		e.Paper("certificates", "")
		readings := string(e.Street.Get("/elections/" + e.Number + "/roll").Must().Body)
		assert.Contains(t, readings, "打印备案表")
		assert.NotContains(t, readings, "打印当选证书")
		assert.Contains(t, readings, "打印两委花名册")
		checkRosterReaders(t, e)
		checkFilingForm(t, e)
		checkCommunityFilter(t, e)
		checkDeaths(t, e)

		for _, field := range numericFieldsOf(reflect.TypeFor[electionapi.Committees](), "") {
			_, name, _ := strings.Cut(field, ".")
			// These need a roll without identity numbers, or without the kinds of voters.
			isUnitTested := name == "both_open" || name == "cross_open" || name == "hukou_open"
			assert.NotEqual(t, isUnitTested, reached["committees:"+field], "%s is above zero in a recount", field)
		}
	})
}

// electPartyCommittee elects 主甲, 委甲 and 委乙, with 主甲 as their secretary.
func electPartyCommittee(e *elections.ScriptedElection) *sim.Case {
	secretary := e.W.Appoint(elections.ScriptedCommunity, procedure.PartySecretary)
	c := sim.MustFile(secretary, "party", sim.Object{"term": 5, "day": "2026-10-16", "seats": 3})
	answer := func(stage string, answer procedure.Answer, form sim.Object) {
		sim.SendAnswer(c, stage, answer, sim.Reply{Form: form, Attach: true}).Must()
	}

	names := []string{"主甲", "委甲", "委乙", "李四"}
	meeting := sim.Object{"held": "2026-10-16", "secretary": "主甲"}
	var particulars, votes, second []sim.Object
	for _, item := range []string{"due", "present", "issued", "returned"} {
		meeting[item], second = 50, append(second, sim.Object{"item": item, "count": 50})
	}
	for i, name := range names {
		particulars = append(particulars, sim.Object{"name": name, "card": listPartyCards()[name]})
		votes = append(votes, sim.Object{"name": name, "for": 45 - 8*i})
		second = append(second, sim.Object{"item": "votes", "name": name, "count": 45 - 8*i})
	}
	meeting["votes"] = votes

	answer("reply", procedure.Agree, sim.Object{})
	answer("recommend", procedure.Submit, sim.Object{"people": names, "particulars": particulars})
	answer("approve", procedure.Agree, nil)
	e.To("2026-10-16")
	answer("meeting", procedure.Submit, meeting)
	answer("recheck", procedure.Agree, sim.Object{"second": second})
	answer("approval", procedure.Agree, nil)
	return c
}

// nominateResidents publishes a roll of ten, adds a voter, and nominates a member of the election committee among
// others. The page of the case must show both changes.
func nominateResidents(t *testing.T, e *elections.ScriptedElection) {
	table := "姓名,身份证号,居民小组,房号,类别\n"
	for i, name := range slices.Sorted(maps.Keys(listVoterCards())) {
		table += fmt.Sprintf("%s,%s,1组,%d-101,本地户籍\n", name, listVoterCards()[name], i+1)
	}
	file := sim.File{Field: "file", Name: "选民.csv", Content: []byte(table)}
	roll := "/elections/" + e.Number + "/roll"
	e.To("2026-10-28")
	e.Organiser.Upload(roll, map[string]string{"accept": "true"}, file).Must()
	e.Submit("roll", sim.Object{"voters": 10})
	late := sim.Object{"name": "补登", "id": cardOf(1960, 300), "group": "1组", "kind": "local"}
	e.Organiser.Post(roll+"/corrections", sim.Object{"why": "漏登", "add": []sim.Object{late}}).Must()
	assert.NotContains(t, string(e.Organiser.Get(roll+"/voters").Must().Body), "1972-03")

	people := elections.ScriptedPeople(append([]string{"选乙"}, elections.ScriptedNames...)...)
	people[1]["education"], people[1]["hukou"] = "本科", "elsewhere"
	e.UntilFinal(people)

	var page struct {
		Matter procedure.Matter
		Filing struct {
			UI struct{ Present json.RawMessage }
		}
	}
	e.Street.Get("/cases/" + e.Number).Must().Into(&page)
	assert.Contains(t, page.Matter.Facts, procedure.MatterFact{Title: "名单人数", Text: "11 人", Fields: []string{"voters"}})
	assert.JSONEq(t, `{"voters": 11, "organisers": ["`+e.Organiser.Name+`", "选丙", "选丁"], "reserves": []}`,
		string(page.Filing.UI.Present))
}

// electionEvents is what the recount reads of the events of either election.
type electionEvents struct {
	People []struct{ Name, Sex, Education, Hukou string }
	Result struct {
		Seated []struct{ Name, Office string }
	}
}

// readPartyResult returns the members and the secretary from the notice of the result.
func readPartyResult(c *sim.Case) (members []string, secretary string) {
	for _, e := range c.Events {
		line, _, _ := strings.Cut(e.Note, "\n")
		if list, isResult := strings.CutPrefix(line, "委员："); isResult {
			list, secretary, _ = strings.Cut(list, "；书记：")
			members = strings.Split(list, "、")
		}
	}
	return members, secretary
}

func recountCommittees(party, residents *sim.Case) numbers {
	want := numbers{}
	ageOf := func(card string) int {
		year, _ := strconv.Atoi(card[6:10])
		return 2026 - year
	}

	members, secretary := readPartyResult(party)
	for _, name := range members {
		card := listPartyCards()[name]
		want["parties[].people"]++
		want["parties[].age_known"]++
		want["parties[].age_sum"] += ageOf(card)
		want.addIf(card[16]%2 == 0, "parties[].women")
	}

	var read electionEvents
	for _, e := range residents.Events {
		_ = json.Unmarshal(e.Fields, &read) // each event overwrites the members that it has
	}
	for _, seat := range read.Result.Seated {
		card := listVoterCards()[seat.Name]
		isOnBoth := slices.Contains(members, seat.Name) && listPartyCards()[seat.Name] == card
		for _, nominee := range read.People {
			if nominee.Name != seat.Name {
				continue
			}
			for _, row := range []string{"total.", "items[]."} {
				want[row+"committees"] = 1
				want[row+"people"]++
				want[row+"age_known"]++
				want[row+"age_sum"] += ageOf(card)
				want.addIf(nominee.Sex == "female", row+"women")
				want.addIf(isOnBoth, row+"cross")
				want.addIf(isOnBoth, row+"party")
				want.addIf(!isOnBoth, row+"party_open")
				want.addIf(isOnBoth && seat.Name == secretary && seat.Office == "chair", row+"both")
				want.addIf(nominee.Education == "本科", row+"college")
				want.addIf(nominee.Education == "", row+"education_open")
				want.addIf(nominee.Hukou == "elsewhere", row+"elsewhere")
			}
		}
	}
	return want
}

// compareCommittees compares the page and the export of one reader with the recount.
func (a audit) compareCommittees(when string, r reader, want numbers) {
	a.compare(when, "committees", want, readPage(r, "/committees").numbers)

	sheets := r.Get("/elections.xlsx").Sheets()
	require.Len(a.t, sheets["党组织"], 1, when)
	unknownOf := map[string]string{
		"party":     "party_open",
		"both":      "both_open",
		"elsewhere": "hukou_open",
		"cross":     "cross_open",
		"college":   "education_open",
	}
	compareRow := func(row map[string]string, path string, columns map[string]string) {
		for heading, field := range columns {
			cell := strconv.Itoa(want[path+field])
			all := want[path+"people"]
			if field == "both" {
				all = want[path+"committees"]
			}
			if all > 0 && want[path+unknownOf[field]] == all {
				cell = ""
			}
			assert.Equal(a.t, cell, row[heading], "%s: %s", when, heading)
		}
		if known := want[path+"age_known"]; known > 0 {
			mean, _ := strconv.ParseFloat(row["平均年龄"], 64)
			assert.InDelta(a.t, float64(want[path+"age_sum"])/float64(known), mean, 0.05, when)
		}
	}

	compareRow(sheets["党组织"][0], "parties[].", map[string]string{"当选（人）": "people", "妇女": "women"})
	for _, row := range sheets["构成"] { // that of the community, and the total
		compareRow(row, "total.", map[string]string{
			"当选（人）": "people", "妇女": "women", "党员": "party", "政治面貌未登记": "party_open", "一肩挑": "both",
			"一肩挑未登记": "both_open", "外地户籍": "elsewhere", "户籍未登记": "hukou_open", "交叉任职": "cross",
			"交叉任职未确认": "cross_open", "大专及以上": "college", "学历未登记": "education_open",
		})
	}
}
