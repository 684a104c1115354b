package elections

import (
	"fmt"
	"slices"

	"gongzhi/server/admin"
	"gongzhi/test/sim"
)

// GroupedVoters is the size of the roll that has groups. Its last lines are the nominees.
const GroupedVoters = 300

func VoterName(i int) string {
	return string([]rune{[]rune("陈林周吴郑王冯褚卫蒋沈韩杨朱秦")[i/20], []rune("安平原桦兰宁成亮和文明芳强丽军敏伟静磊燕")[i%20], '华'})
}

// ImportGroupedRoll brings a roll of three equal groups, in which only 主甲 is a Party member. It has the
// ScriptedNames and others.
func (e *ScriptedElection) ImportGroupedRoll(others ...string) {
	named := slices.Concat(others, ScriptedNames)
	table := "姓名,身份证号,出生日期,居民小组,房号,类别,政治面貌\n"
	for i := range GroupedVoters {
		name, party := VoterName(i), "群众"
		if at := i - (GroupedVoters - len(named)); at >= 0 {
			name = named[at]
		}
		if name == "主甲" {
			party = "中共党员"
		}
		table += fmt.Sprintf("%s,990101********%04d,1970-01-01,%d组,%d-101,本地户籍,%s\n", name, i, 1+i/100, i+1, party)
	}
	file := sim.File{Field: "file", Name: "选民.csv", Content: []byte(table)}
	e.Organiser.Upload("/elections/"+e.Number+"/roll", map[string]string{"accept": "true"}, file).Must()
}

// adoptRules has the administrator propose the district's next rules, and the auditor confirm them.
func adoptRules(w *sim.World, choices sim.Object) {
	var v admin.DistrictRules
	w.Admin.Get("/rules").Into(&v)
	w.Admin.Post("/rules/proposal", sim.Object{"base": v.Version, "choices": choices, "reason": "区里发了新文件"}).Into(&v)
	w.Auditor.Post("/remedies/"+v.Proposal.ID+"/confirm", sim.Object{"reason": "已核对文件"}).Must()
}

// AdoptProvince puts the elections that are filed from now on under the rules of a province.
func (e *ScriptedElection) AdoptProvince(name string) {
	adoptRules(e.W, sim.Object{"province": name, "settings": []sim.Object{}})
}

// untilGroupedVetting plays an election with the grouped roll until its nominees are entered.
func (e *ScriptedElection) untilGroupedVetting() {
	if e.Number == "" { // otherwise a programme has opened it, and its method is adopted
		e.UntilMethod()
		e.Method()
	}
	e.To("2026-10-28")
	e.ImportGroupedRoll()
	e.Submit("roll", sim.Object{"voters": GroupedVoters})
	e.Submit("nomination", sim.Object{"people": ScriptedPeople(ScriptedNames...)})
}

func (e *ScriptedElection) UntilGroupedFinal() {
	e.untilGroupedVetting()
	e.To("2026-11-03")
	e.Vet()
	e.To("2026-11-16")
}

// GroupedArrangements has 1组 vote at one station, and the other groups at a second.
func GroupedArrangements() sim.Object {
	return sim.Object{
		"hours": "8:00 至 18:00",
		"stations": []sim.Object{
			{"name": "一站", "place": "服务中心", "groups": []string{"1组"}}, {"name": "二站", "place": "小学"},
		},
		"proxies": []sim.Object{{"voter": VoterName(150), "agent": VoterName(0)}},
	}
}

func (e *ScriptedElection) UntilGroupedPoll() {
	e.UntilGroupedFinal()
	e.Submit("final", GroupedArrangements())
	e.Submit("candidates_meeting", nil)
	e.To("2026-11-22")
}
