package figures_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

// This file checks the roster of both committees in the story of committees_test.go.

const unknownCommittees = "本平台未查到本社区党组织和居委会的选举结果，名单不全，请另行补充。"

// compareRoster counts the rows of one reader's roster, and compares them with the recount of the events.
func (a audit) compareRoster(when string, r reader, want numbers) {
	got := numbers{}
	rows := r.Get("/committees.xlsx").Sheets()["两委花名册"]
	rows = slices.DeleteFunc(rows, func(row map[string]string) bool { return row["姓名"] == "" })
	for _, row := range rows {
		got.addIf(row["党组织职务"] != "", "parties[].people")
		if row["居委会职务"] == "" {
			continue
		}

		got["total.people"]++
		got.addIf(row["性别"] == "女", "total.women")
		got.addIf(row["政治面貌"] == "中共党员", "total.party")
		got.addIf(row["一肩挑"] == "是", "total.both")
		got.addIf(row["交叉任职"] == "是", "total.cross")
		got.addIf(row["学历"] == "本科", "total.college")
		got.addIf(row["户籍"] == "外地户籍", "total.elsewhere")
	}

	for _, field := range []string{"people", "women", "party", "both", "cross", "college", "elsewhere"} {
		assert.Equal(a.t, want["total."+field], got["total."+field], "%s: the roster's %s", when, field)
	}
	assert.Equal(a.t, want["parties[].people"], got["parties[].people"], when)
	assert.Len(a.t, rows, want["total.people"]+want["parties[].people"]-want["total.cross"], when)
}

// checkRosterReaders checks who gets the private cells, and that the exports are in the audit log.
func checkRosterReaders(t *testing.T, e *elections.ScriptedElection) {
	read := func(actor *sim.Actor, query string) (lines []string, caveat string) {
		sheets := actor.Get("/committees.xlsx" + query).Sheets()
		for _, row := range sheets["两委花名册"] {
			assert.NotEmpty(t, row["街道"])
			assert.Equal(t, row["街道"] == "注", row["社区"] == "")
			cells := []string{row["姓名"], row["党组织职务"], row["居委会职务"], row["出生年月"], row["户籍"], row["说明"]}
			lines = append(lines, strings.Join(cells, "|"))
		}
		for _, row := range sheets["查看范围"] {
			caveat += row["查看范围"]
		}
		return lines, caveat
	}
	own := "?unit=" + elections.ScriptedCommunity

	lines, caveat := read(e.W.Auditor, own)
	require.NotEmpty(t, lines)
	assert.Equal(t, "主甲|书记|主任|1972年3月|外地户籍|", lines[0])
	assert.Contains(t, lines, "委乙|委员||1990年3月||", "takes nothing from her namesake")
	assert.Contains(t, lines[len(lines)-1], "未登记")
	assert.NotRegexp(t, "未查到|尚缺|备案", fmt.Sprint(lines))
	assert.Empty(t, caveat)

	street := e.W.StreetOf(elections.ScriptedCommunity)
	for _, actor := range []*sim.Actor{
		e.W.Actor(street, procedure.StreetHead), e.W.Appoint(street, procedure.StreetParty),
	} {
		whole, _ := read(actor, own)
		assert.Equal(t, lines, whole, actor.Name)
	}

	lines, caveat = read(e.Street, own)
	assert.Contains(t, lines, "主甲|书记|主任|1972年3月|外地户籍|")
	assert.Contains(t, lines, "委乙|委员||（无权查看）||")
	assert.Contains(t, caveat, "无权查看")

	worker := e.W.Appoint(elections.ScriptedCommunity, procedure.GridWorker)
	lines, _ = read(worker, own)
	assert.Contains(t, lines, "主甲|书记|主任|（无权查看）|（无权查看）|")
	assert.Contains(t, lines, "委甲|委员|委员|（无权查看）|（无权查看）|")
	assert.NotContains(t, sim.ReadPaper(t, worker, e.Case, "election.filing", "委甲"), "1976年3月")

	_, caveat = read(worker, "?unit="+e.W.StreetOf(elections.ScriptedCommunity))
	assert.Contains(t, caveat, "换届选举", "the view is partial")

	for _, other := range e.W.Communities {
		if other.Code != elections.ScriptedCommunity {
			lines, _ = read(e.W.Auditor, "?unit="+other.Code)
			assert.Equal(t, []string{"|||||" + unknownCommittees}, lines, other.Code)

			lines, _ = read(e.W.Actor(other.Code, procedure.CommunityDirector), "")
			assert.Equal(t, []string{"|||||" + unknownCommittees}, lines, "the director of %s", other.Code)
		}
	}
	lines, _ = read(e.W.Auditor, "")
	assert.Equal(t, len(e.W.Communities)-1, strings.Count(fmt.Sprint(lines), unknownCommittees))

	assert.Contains(t, string(e.W.Auditor.Get("/deeds?kind=export").Must().Body), "导出两委花名册")
}

// checkDeaths has two members of the residents' committee die: 委甲, who is on both committees, and 委乙, whose namesake
// is on the Party committee.
func checkDeaths(t *testing.T, e *elections.ScriptedElection) {
	for i, name := range []string{"委甲", "委乙"} {
		e.File("departure", sim.Object{
			"community": elections.ScriptedCommunity,
			"name":      name,
			"cause":     "death",
			"day":       "2026-11-22",
			"proof":     "死亡证明",
			"serving":   5 - i,
		})
		e.Do(e.Street, "verify", "agree", nil)
		e.Do(e.Street, "change", "publish", nil)
	}

	auditor := reader{Actor: e.W.Auditor, w: e.W}
	var party []string
	for _, row := range auditor.Get("/committees.xlsx").Sheets()["两委花名册"] {
		if row["党组织职务"] != "" {
			party = append(party, row["姓名"])
		}
	}
	assert.Equal(t, []string{"主甲", "委乙"}, party)
	assert.Contains(t, fmt.Sprint(e.Street.Get("/committees.xlsx").Sheets()), "居委会尚缺 2 人")
	assert.EqualValues(t, 2, readPage(auditor, "/committees").numbers["parties[].people"])
}

// checkFilingForm compares each row of the filing form (备案表) with that of the roster, for several readers.
func checkFilingForm(t *testing.T, e *elections.ScriptedElection) {
	tags := regexp.MustCompile(`<[^>]*>|\s`)
	worker := e.W.Appoint(elections.ScriptedCommunity, procedure.GridWorker)
	for _, actor := range []*sim.Actor{e.Street, e.W.Auditor, worker} {
		page := string(actor.Get("/documents/election.filing/html?case=" + e.Number).Must().Body)
		form := tags.ReplaceAllString(strings.ReplaceAll(page, "</td>", "|"), "")
		assert.Contains(t, form, "|主任|主甲|")

		for _, row := range actor.Get("/committees.xlsx").Sheets()["两委花名册"] {
			if row["居委会职务"] == "" {
				continue
			}
			var cells []string
			for _, heading := range []string{"居委会职务", "姓名", "性别", "出生年月", "政治面貌", "党组织职务", "学历"} {
				cells = append(cells, strings.TrimSuffix(row[heading], "（无权查看）"))
			}
			assert.Contains(t, form, "|"+strings.Join(cells, "|")+"|", actor.Name)
		}
	}
}

// checkCommunityFilter checks that the election, which the street has filed, is found under its community and no other.
func checkCommunityFilter(t *testing.T, e *elections.ScriptedElection) {
	list := "/committees"
	if e.Case.Case.State.Open() {
		list = "/elections"
	}

	for _, community := range e.W.Communities {
		isOwn, query := community.Code == elections.ScriptedCommunity, "?unit="+community.Code
		assert.Equal(t, isOwn, strings.Contains(string(e.W.Auditor.Get(list+query).Must().Body), e.Number), list+query)

		sheets := e.W.Auditor.Get("/elections.xlsx" + query).Sheets()
		assert.Equal(t, isOwn, strings.Contains(fmt.Sprint(sheets), e.Number), query)
		assert.Equal(t, isOwn, len(sheets["党组织"]) > 0, query)
	}
}
