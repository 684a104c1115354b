package election

import (
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// Vetting (资格审查) is the step in which the street (the subdistrict office) checks that each nominee is eligible.
// This file declares such stages and handles the decision on each person.

// asVettingStage makes a stage ask for a decision on each person. An answer without the form finds all
// of them eligible.
func asVettingStage(s procedure.Stage) procedure.Stage {
	s.EditsForm = true
	s.Anew = true
	s.Asks = []string{"checks"}
	s.Writes = []string{"checks"}
	return s
}

// sendBackOption returns the option that sends the nominations back to a stage, for a cause other than a
// nominee's failure.
func sendBackOption(stage string) procedure.Option {
	return procedure.Option{
		Answer:  Replace,
		Label:   "退回选举委员会更换或者更正",
		Said:    "须更换",
		Effect:  procedure.Forward,
		Opinion: true,
		Then:    []string{stage},
	}
}

// WriteInVetting vets a winner who was not on the list of candidates, but was written in by voters (Sichuan's
// election rules, art. 33). It comes before the street officially records the result.
var WriteInVetting = asVettingStage(procedure.Stage{
	Name:        "write_in_vetting",
	Title:       "另选人资格复核",
	Segment:     "交接",
	Does:        "审查候选人以外的当选人（另选人）的资格",
	Undated:     "须在备案前办结",
	Basis:       legalBasis(elections.LawCommittee+"第十八条", rules.TextRead),
	Seat:        street,
	RecusalRule: communityRecuses,
	Editing:     procedure.Editing{Irrevocable: true},
	Options: []procedure.Option{{
		Answer:      procedure.Agree,
		Label:       "提交复核结论",
		Said:        "已复核",
		Effect:      procedure.Forward,
		Then:        []string{"review"},
		OffPlatform: true,
	}},
})

// Decision is the result of vetting one person.
type Decision struct {
	Name   string       `json:"name"`
	Office rules.Office `json:"office,omitempty"`
	Result string       `json:"result,omitempty"` // fit or unfit
	Ground string       `json:"ground,omitempty"` // a key of the negative list
	Reason string       `json:"reason,omitempty"`
}

const (
	fit   = "fit"
	unfit = "unfit"
)

// Ground records why a person failed a vetting, or passed after an earlier failure.
type Ground struct {
	Decision
	Source string        `json:"source,omitempty"` // the ground's legal source on that day
	Day    calendar.Date `json:"day"`
}

// negativeList has the reasons for which a nominee is not eligible. One without a legal article applies only where
// the district has set it in its rules.
var negativeList = []struct{ key, text, article string }{
	{key: "expelled", text: "被开除党籍", article: "第十八条"},
	{key: "convicted", text: "受过刑事处罚", article: "第十八条"},
	{key: "gang", text: "利用黑恶势力从事非法活动", article: "第十八条"},
	{key: "cult", text: "组织或者参加非法宗教活动、邪教活动", article: "第十八条"},
	{key: "no_right", text: "无被选举权", article: "第十六条"},
	{key: "bully", text: "欺压群众的“村霸”", article: ""},
	{key: "defaulter", text: "失信被执行人", article: ""},
	{key: "building", text: "有违法建设", article: ""},
	{key: "local", text: "本区文件规定的其他情形", article: ""},
}

// applicableGrounds returns the legal source, by key, of each ground on which a nominee fails here, and a
// sentence that lists them.
func (ch *checker) applicableGrounds() (sources map[string]string, sentence string) {
	sources = map[string]string{}
	var said []string
	for _, g := range negativeList {
		switch figure := "ground_" + g.key; {
		case g.article != "":
			sources[g.key] = elections.LawCommittee + g.article
		case ch.figures[figure] == 1:
			sources[g.key] = ch.sources.Citation(figure)
		default:
			continue
		}
		said = append(said, g.text+"（"+sources[g.key]+"）")
	}
	return sources, strings.Join(said, "；")
}

// findVettingFailure returns the latest entry of f.Grounds for a name, and true only if that entry is a failure. A name
// without a roll number matches any namesake.
func (f Form) findVettingFailure(name string) (Ground, bool) {
	_, remark := identity.SplitRemark(name)
	for _, g := range slices.Backward(f.Grounds) {
		_, own := identity.SplitRemark(g.Name)
		if identity.SameName(g.Name, name) ||
			((own == "" || remark == "") && identity.BareName(g.Name) == identity.BareName(name)) {
			return g, g.Result == unfit
		}
	}
	return Ground{}, false
}

// numberedName returns a person's name with the roll number, if the form has one.
func (p Person) numberedName() string { return elections.WithRollNumber(p.typedName(), p.No) }

// recordVetting checks the form's decisions on the people in pending, stores them in "checks", "grounds" and "unfit",
// and returns those who fail. If the form has no new decisions, everybody passes, except that a person who has failed
// before blocks the form.
func (ch *checker) recordVetting(h *history, pending []Person) (failed []Person) {
	sources, list := ch.applicableGrounds()
	ch.Fine("election.negative_list", "checks",
		"有下列情形之一的，审查结论为不合格：%s。情形和理由仅审查、督查和审计岗位可查看，请勿写入办理意见", list)

	var rows, stored []Decision
	var undecided []Person
	grounds, names := slices.Clone(ch.form.Grounds), ch.form.Unfit
	checks := ch.newVettingDecisions(h, pending)

	for _, p := range pending {
		earlier, again := ch.form.findVettingFailure(p.numberedName())
		rows = append(rows, ch.proposeVettingRow(h, p))

		d := ch.findVettingDecision(checks, p)
		switch {
		case len(checks) == 0 && !again:
			continue
		case d.Result != fit && d.Result != unfit:
			undecided = append(undecided, p)
		case d.Result == unfit && sources[d.Ground] == "":
			ch.Block("election.ground", "checks", "请选择%s不合格的情形，须为法律或本区规则配置所列情形：%s",
				p.Name, list)
		case d.Result == unfit && d.Reason == "":
			ch.Block("election.reason", "checks", "请写明%s不合格的理由，包括核查单位和所依据的文书", p.Name)
		case d.Result == fit && d.Ground != "":
			ch.Block("election.ground", "checks", "%s的结论为合格，但已选择不合格的情形，请核对", p.Name)
		case d.Result == fit && again && (d.Reason == "" || d.Reason == earlier.Reason):
			ch.Block("election.reason", "checks", "%s此前审查不合格：改为合格的，请写明理由", p.Name)
		case d.Result == unfit:
			failed, names = append(failed, p), union(names, p.numberedName())
		}

		stored = append(stored, Decision{Name: p.Name, Office: p.Office, Result: d.Result})
		if d.Result == unfit || d.Reason != "" {
			d.Name, d.Office = p.numberedName(), p.Office
			grounds = append(grounds, Ground{Decision: d, Source: sources[d.Ground], Day: ch.today})
		}
	}
	if len(undecided) > 0 {
		ch.Block("election.check", "checks", "请写明%s是否合格", joinNames(undecided))
	}

	if len(rows) > 0 {
		ch.propose("checks", rows)
	}
	deriveList(ch, "checks", stored)
	if len(grounds) > 0 {
		ch.derive("grounds", grounds)
	}
	if len(names) > 0 {
		ch.derive("unfit", names)
	}
	return failed
}

// newVettingDecisions returns the form's new decisions on the people in pending. It blocks a decision on anybody else,
// unless that person passes.
func (ch *checker) newVettingDecisions(h *history, pending []Person) []Decision {
	if slices.Equal(ch.form.Checks, h.recorded.Checks) { // those of the round before, as a client sends them back
		ch.form.Checks = nil
	}

	return slices.DeleteFunc(slices.Clone(ch.form.Checks), func(d Decision) bool {
		if slices.ContainsFunc(pending, func(p Person) bool { return p.isAmong([]string{d.Name}) }) {
			return false
		}
		if d.Result != fit {
			ch.Block("election.check", "checks", "%.30s不在本次审查范围内。待审查人员：%s", d.Name, joinNames(pending))
		}
		return true
	})
}

// proposeVettingRow returns the row that the form proposes for a person, and warns of an earlier failure or a void
// election.
func (ch *checker) proposeVettingRow(h *history, p Person) Decision {
	row := Decision{Name: p.Name, Office: p.Office}
	if earlier, again := ch.form.findVettingFailure(p.numberedName()); again {
		row.Result = unfit
		row.Ground = earlier.Ground
		row.Reason = earlier.Reason
		ch.Warn("election.unfit", "checks", "%s在%s的资格审查中不合格", p.Name, earlier.Day.Long())
	}
	if p.isAmong(h.unseated) {
		ch.Warn("election.unseated", "checks", "%s上一次的当选被认定无效：请对照认定的理由，审查其是否仍可参选", p.Name)
	}
	return row
}

// findVettingDecision returns the last decision on a person, or the zero value. It blocks a second one.
func (ch *checker) findVettingDecision(checks []Decision, p Person) Decision {
	var found Decision
	for _, d := range checks {
		if !p.isAmong([]string{d.Name}) {
			continue
		}
		if found.Name != "" {
			ch.Block("election.check", "checks", "%s重复填写", p.Name)
		}
		found = d
	}
	found.Reason = strings.TrimSpace(found.Reason)
	return found
}

// vetNominees records the decisions on nominees who are not yet vetted for their office, and removes those who
// fail from the list.
func (ch *checker) vetNominees(h *history) {
	failed := ch.recordVetting(h, slices.DeleteFunc(slices.Clone(ch.form.People), func(p Person) bool {
		at := indexOfPerson(h.vetted, p)
		return at >= 0 && h.vetted[at].Office == p.Office
	}))
	if len(failed) == 0 {
		return
	}

	ch.filterPeople(func(p Person) bool { return indexOfPerson(failed, p) < 0 })
	then := "其余人员继续参选"
	if !h.decided && slices.ContainsFunc(ch.form.contests(), rules.Contest.Short) {
		then = "剩余候选人人数不多于应选名额，选举委员会随即补充提名"
		ch.next = "下一步：选举委员会补充提名，再交街道审查。"
	}

	ch.Warn("election.unfit", "checks", "%s不合格，提交后将从名单中移除；%s", joinNames(failed), then)
	ch.warnIfNoWoman(h)
}

// warnOfEarlierFailures warns of nominees who have failed a vetting. It names no ground: the election
// committee may not read it.
func (ch *checker) warnOfEarlierFailures(h *history) {
	for _, p := range ch.form.People {
		if _, again := ch.form.findVettingFailure(p.numberedName()); again && indexOfPerson(h.vetted, p) < 0 {
			ch.Warn("election.unfit", "people", "%s此前资格审查不合格：再次提名的，街道须写明理由方可改为合格", p.Name)
		}
	}
}

// unvettedWinners returns those of the elected who are not on the list of candidates and have passed no
// vetting as write-ins.
func (f Form) unvettedWinners(elected []string) []string {
	return f.notStanding(except(elected, f.Cleared))
}

// vetWriteIns records the decisions on elected write-ins: it adds those who pass to "cleared", and those who
// fail to "barred".
func (ch *checker) vetWriteIns(h *history) {
	var pending []Person
	names := ch.form.unvettedWinners(h.last.winners())
	for _, name := range names {
		p := Person{Name: name, Office: rules.Member}
		seat := h.last.Result.Seated[slices.IndexFunc(h.last.Result.Seated, func(s rules.Seated) bool {
			return s.Name == name
		})]
		if seat.Office != rules.WomanMember {
			p.Office = seat.Office
		}
		pending = append(pending, p)
	}

	void := slicex.Map(ch.recordVetting(h, pending), func(p Person) string { return p.Name })
	if cleared := union(ch.form.Cleared, except(names, void)...); len(cleared) > 0 {
		ch.derive("cleared", cleared)
	}
	if len(void) > 0 {
		ch.derive("barred", union(ch.form.Barred, void...))
		ch.Warn("election.unfit", "checks", "%s不合格：提交后公告当选无效，重新确定结果。公告不载明情形和理由",
			strings.Join(void, "、"))
	}
}

// stillUnfit returns those whose latest vetting failed, who cannot stand in a second ballot. Each is also listed
// without the roll number, unless a nominee has that name.
func (f Form) stillUnfit() (names []string) {
	for _, name := range f.Unfit {
		bare, _ := identity.SplitRemark(name)
		if _, failed := f.findVettingFailure(name); failed {
			names = union(names, name)
			if !f.isNominee(bare, "") {
				names = union(names, bare)
			}
		}
	}
	return names
}
