package election

import (
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file checks the list of candidates. The law requires more candidates than seats, so further people must be
// nominated if too few are left.

// Nominate is the answer that asks for a further nomination before the stage is answered.
const Nominate procedure.Answer = "nominate"

// withNominateOption appends to options the answer Nominate, which asks for a further nomination first, with
// label on its button.
func withNominateOption(options []procedure.Option, label string) []procedure.Option {
	return append(options, procedure.Option{
		Answer:  Nominate,
		Label:   label,
		Said:    "先补充提名",
		Effect:  procedure.Stop,
		Opinion: true,
		After:   "选举委员会登记补充提名，街道审查后返回本环节",
	})
}

// The stages of a further nomination, which is held when too few of the vetted nominees are left (Sichuan's election
// rules, art. 23).
var (
	Renomination = procedure.Stage{
		Name:       "renomination",
		Title:      "补充提名",
		Segment:    "候选人",
		Does:       "登记补充提名人选",
		Shows:      []string{"day", "withdrawn", "deceased", "unfit"},
		Undated:    "须在投票前办结",
		Basis:      procedure.DefaultBasis(provisionRenomination, "候选人不足的，依次递补或补充提名"),
		Seat:       organisers,
		EscalateTo: street,
		Editing: procedure.Editing{
			EditsForm: true,
			Writes:    []string{"people", particularsField, "withdrawn", "deceased", "reinstated"},
		},
		RecusalRule: candidatesRecuse,
		Options: []procedure.Option{
			{Answer: procedure.Submit, Label: "提交资格审查", Effect: procedure.Forward, Then: []string{"revetting"}},
		},
	}
	Revetting = asVettingStage(procedure.Stage{
		Name:        "revetting",
		Title:       "补充提名审查",
		Segment:     "候选人",
		Does:        "审查补充提名人选的资格",
		Undated:     "须在投票前办结",
		Basis:       legalBasis(elections.LawCommittee+"第十八条", rules.TextRead),
		Seat:        street,
		RecusalRule: communityRecuses,
		Options: []procedure.Option{
			{
				Answer:      procedure.Agree,
				Label:       "提交审查结论，公布名单",
				Said:        "已审查",
				Effect:      procedure.Forward,
				OffPlatform: true,
			},
			sendBackOption("renomination"),
		},
	})
)

func joinNames(people []Person) string {
	return strings.Join(slicex.Map(people, func(p Person) string { return p.Name }), "、")
}

// checkVetted blocks candidates and newly withdrawn people who were not vetted, and candidates who fail checkUnchanged.
func (ch *checker) checkVetted(h *history) {
	const remedy = "如需增加或更正，请在「正式候选人」中点击「补充提名」，由街道审查"
	for _, p := range ch.form.People {
		at := indexOfPerson(h.vetted, p)
		if at < 0 {
			ch.Block("election.unvetted", "people", "%s未经提名或未通过资格审查，不得列为候选人（%s第十八条）。%s",
				p.Name, elections.LawCommittee, remedy)
			continue
		}
		ch.checkUnchanged(p, h.vetted[at], remedy)
	}
	for _, name := range except(ch.form.Withdrawn, h.withdrawn) {
		if !slices.ContainsFunc(h.vetted, func(p Person) bool { return p.isAmong([]string{name}) }) {
			ch.Block("election.withdrawn", "withdrawn", "%.30s不是被提名人，请按名单填写：%s",
				name, joinNames(h.vetted))
		}
	}
}

// checkUnchanged blocks a candidate p whose office, sex or close relative differs from the vetted entry, because the
// count depends on them. remedy is the advice that ends the message.
func (ch *checker) checkUnchanged(p, vetted Person, remedy string) {
	switch relative := ch.form.declaredRelativeOf(vetted); {
	case p.Office != vetted.Office:
		ch.Block("election.unvetted", "people", "%s被提名为%s，不得改为%s候选人（%s第十八条）。%s",
			p.Name, vetted.Office.Label(), p.Office.Label(), elections.LawCommittee, remedy)
	case p.Sex != vetted.Sex:
		ch.Block("election.unvetted", ch.form.personCell(p, "sex"), "%s的性别与资格审查时不同（%s第八条）。%s",
			p.Name, elections.LawCommittee, remedy)
	case relative != "" && ch.form.declaredRelativeOf(p) != relative:
		ch.Block("election.unvetted", "people", "资格审查时已登记%s为%s的近亲属（%s第八条）。%s",
			relative, p.Name, elections.LawCommittee, remedy)
	}
}

// checkNotStaffOrProxy blocks a new candidate who is election staff or votes as somebody's proxy. remedy
// ends the message.
func (ch *checker) checkNotStaffOrProxy(p Person, remedy string) {
	if slices.ContainsFunc(ch.form.Staff, func(s Staffer) bool { return p.matches(s.Name, s.No) }) {
		ch.Block("election.staff", "people", "%s已公布为选举工作人员，不得同时作为候选人（%s）。%s",
			p.Name, ch.sources.Citation(provisionStaff), remedy)
	}
	if slices.ContainsFunc(ch.form.Proxies, func(o Proxy) bool { return p.matches(o.Agent, o.AgentNo) }) {
		ch.Block("election.proxy", "people", "%s已接受委托，候选人不得接受委托（%s第十九条）。%s",
			p.Name, elections.LawCommittee, remedy)
	}
}

// checkRenomination checks a further nomination. Once the final list is published, people can only be added.
func (ch *checker) checkRenomination(h *history) {
	if hint := h.restoreHint(); hint != "" {
		ch.Warn("election.withdrawn", "people", "%s", hint)
	}
	if h.nominating == Final.Name {
		ch.checkNomination()
		return
	}

	var added []Person
	second := h.nominating == Arrange.Name || h.decided
	for _, p := range ch.form.People {
		at := indexOfPerson(h.standing, p)
		switch {
		case at < 0, second && p.Office != h.standing[at].Office: // who lost may stand for another office
			added = append(added, p)
			ch.checkNotStaffOrProxy(p, "请另行提名其他人选")
		default:
			ch.checkUnchanged(p, h.standing[at], "此处仅可增加人选")
		}
	}

	ch.checkNominees(added)
	if !second {
		ch.checkContests(exactly)
		return
	}

	ch.checkDistinct()
	ch.warnOfFewCandidates(h)
	next := h.last.nextContests(ch.form)
	for _, p := range added {
		if !slices.ContainsFunc(next, func(c rules.Contest) bool { return elections.HasName(c.Candidates, p.Name) }) {
			ch.Block("election.renomination", "people",
				"%s不得列入本次投票：补充提名仅限候选人不足的空缺职务；已当选、当选无效的人员及当选人的近亲属不得提名，妇女名额仅可提名妇女（%s第八条、第十九条）",
				p.Name, elections.LawCommittee)
		}
	}
}

// warnOfFewCandidates warns of a second ballot with too few candidates. It is lawful: voters can write a name in.
func (ch *checker) warnOfFewCandidates(h *history) {
	for _, c := range h.last.nextContests(ch.form) {
		if c.Short() {
			ch.Warn("election.renomination", "people",
				"%s缺 %d 人，候选人仅 %d 人：宜先补充提名，使候选人多于名额（%s）；不补充的，选民可以另选他人",
				c.Office.Label(), c.Seats, len(c.Candidates), ch.sources.Citation(provisionRenomination))
		}
	}
}

// checkBarredWinners blocks a list of void elections (Form.Barred) that adds a non-winner, drops a recorded name or has
// no current winner.
func (ch *checker) checkBarredWinners(h *history) {
	elected, found := h.last.winners(), false
	for _, name := range ch.form.Barred {
		switch near := slices.IndexFunc(elected, func(e string) bool {
			return identity.BareName(e) == identity.BareName(name)
		}); {
		case elections.HasName(elected, name):
			found = true
			ch.warnOfQuotaSeat(h, "barred", name)
		case elections.HasName(h.recorded.Barred, name):
		case near >= 0:
			ch.Block("election.barred", "barred", "“%.30s”与当选人%s姓名相近，请按选举结果填写姓名", name, elected[near])
			return
		default:
			ch.Block("election.barred", "barred", "%.30s未当选，无法宣布当选无效（%s第二十二条）。当选人为：%s",
				name, elections.LawCommittee, strings.Join(elected, "、"))
			return
		}
	}

	for _, name := range h.recorded.Barred {
		if !elections.HasName(ch.form.Barred, name) {
			ch.Block("election.barred", "barred", "%s的当选已公告无效，请保留在名单中，并在其后添加本次当选无效的人员", name)
		}
	}

	if !found && len(ch.form.Barred) > 0 {
		ch.Block("election.barred", "barred",
			"请填写本次当选无效的人员（当选人为：%s）。如无，请点击「无人当选无效，返回备案」",
			strings.Join(elected, "、"))
	}
}
