package party

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity/strokes"
)

// This file handles people who drop out of a Party election, as candidates or after being elected. Both steps are
// amendments: optional steps that are started on demand while the case runs.

// NoticeLeavers is the code of the notice that candidates no longer stand.
const NoticeLeavers = "leavers"

// Disqualify is the amendment that takes displayed candidates off the list. If too few are left, others are
// recommended and vetted.
var Disqualify = procedure.Stage{
	Name:        "disqualify",
	Title:       "候选人变动",
	Segment:     "候选人",
	Does:        "登记不宜作为候选人、退出或去世的人员",
	Shows:       []string{"day"},
	Undated:     "公示后至会议召开前，有变动时办理",
	Basis:       newBasis("系统默认：批准后的候选人变动，由街道党工委决定并公布", rules.Default),
	Seat:        partyOffice,
	Fallback:    street.Role,
	Editing:     procedure.Editing{EditsForm: true, Asks: []string{"unfit", "withdrawn", "deceased"}},
	Optional:    true,
	Binding:     true,
	RecusalRule: interested,
	Options:     procedure.AmendmentOptions("写明理由，公布变动"),
	Amends: &procedure.Amendment{
		During: []string{NoticeCandidates, Assembly.Name},
		Closed: "仅在候选人公示后、会议召开前办理。公示前，请在「批准候选人」中选择「更换人选」；选举后，请办理「当选人变动」",
	},
}

// Unseat is the amendment that takes elected members off the committee before the result is approved.
// Their seats stay open.
var Unseat = procedure.Stage{
	Name:        "unseat",
	Title:       "当选人变动",
	Segment:     "批准",
	Does:        "登记当选后经查不合格、辞职或去世的人员",
	Undated:     "批准前有变动时办理",
	Basis:       newBasis("系统默认：批准前的当选人变动，由街道党工委决定，名额空缺", rules.Default),
	Seat:        partyOffice,
	Fallback:    street.Role,
	Editing:     procedure.Editing{EditsForm: true, Asks: []string{"unseated"}},
	Optional:    true,
	Binding:     true,
	RecusalRule: interested,
	Options:     procedure.AmendmentOptions("写明理由（随结果公布），不列入新一届委员会"),
	Amends: &procedure.Amendment{
		During: []string{Session.Name, Approval.Name},
		Closed: "仅在委员选出后、批准前办理。会议召开前，请办理「候选人变动」",
	},
}

// Leavers are the people who have dropped out. A name that is taken out of a list stands again.
type Leavers struct {
	Unfit     []string `json:"unfit,omitempty"` // candidates whom the street has disqualified
	Withdrawn []string `json:"withdrawn,omitempty"`
	Deceased  []string `json:"deceased,omitempty"`
	Unseated  []string `json:"unseated,omitempty"` // elected members
}

// droppedOut returns those who no longer stand.
func (l Leavers) droppedOut() []string { return slices.Concat(l.Unfit, l.Withdrawn, l.Deceased) }

// standing returns the candidates who have not dropped out, in stroke order.
func (f Form) standing() []string { return strokes.Sorted(without(f.People, f.droppedOut())) }

// hasEnoughCandidates reports whether a fifth more people stand than there are seats.
func (f Form) hasEnoughCandidates() bool {
	return int64(len(f.standing())) >= rules.PartyCandidates(f.Seats)
}

// without returns the names that are not among others.
func without(names, others []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return indexOfName(others, name) >= 0 })
}

// checkDisqualification requires that those who drop out are or were candidates, each with one ground, and warns if
// too few are left.
func (ch *checker) checkDisqualification() {
	if ch.state.awaitsSignerOfMeeting() {
		ch.Block("party.leaver", "unfit",
			"党员大会的结果已登记。当选人有变动的，请在加签完成后办理「当选人变动」")
		return
	}
	if ch.state.isCountReturned() {
		ch.Block("party.leaver", "unfit",
			"党员大会已投票，计票正在重新登记。当选人有变动的，请在复核计票后办理「当选人变动」")
		return
	}

	f, before := ch.form, ch.state.Leavers
	for _, list := range []struct {
		field string
		names []string
	}{{"unfit", f.Unfit}, {"withdrawn", f.Withdrawn}, {"deceased", f.Deceased}} {
		for _, name := range without(list.names, slices.Concat(f.People, before.droppedOut())) {
			ch.Block("party.leaver", list.field, "%s不是候选人，请核对姓名", name)
		}
	}

	all := f.droppedOut()
	for i, name := range all {
		if indexOfName(all[:i], name) >= 0 {
			ch.Block("party.leaver", "unfit", "%s已选择两种原因，请仅保留一种", name)
		}
	}

	if slices.Equal(f.Unfit, before.Unfit) && slices.Equal(f.Withdrawn, before.Withdrawn) &&
		slices.Equal(f.Deceased, before.Deceased) {
		ch.Block("amend.unchanged", "unfit", "请勾选有变动的人员。无需变更的，请选择不再变更")
	}
	if !f.hasEnoughCandidates() {
		ch.Warn("party.short", "unfit", "候选人仅剩 %d 人，至少须 %d 人：提交后由书记补充人选，重新联审、批准和公示",
			len(f.standing()), rules.PartyCandidates(f.Seats))
	}
}

// checkUnseating requires that those who lose their seats were elected, and that somebody is left.
func (ch *checker) checkUnseating() {
	f := ch.form
	for _, name := range without(f.Unseated, f.listWinners(ch.figures, ch.state.Ruling)) {
		ch.Block("party.leaver", "unseated", "%s未当选，请核对姓名", name)
	}
	switch {
	case slices.Equal(f.Unseated, ch.state.Leavers.Unseated):
		ch.Block("amend.unchanged", "unseated", "请勾选有变动的人员。无需变更的，请选择不再变更")
	case len(f.electedMembers(ch.figures, ch.state.Ruling)) == 0:
		ch.Block("party.leaver", "unseated", "变动后委员将全部空缺。请联系运行监控人员终止本办件，再重新发起")
	case f.hasUnseatedLeader():
		ch.Warn("party.leader", "unseated", "变动人员中含书记或副书记：提交后，委员会须重新选举书记、副书记")
	}
}

// leaders returns the secretary and the deputies.
func (f Form) leaders() []string { return append([]string{f.Secretary}, f.Deputies...) }

func (f Form) hasUnseatedLeader() bool {
	return len(without(f.leaders(), f.Unseated)) < len(f.leaders())
}

// refuseVotesForLeavers blocks a count with a row for somebody who no longer stands, and reports whether there is one.
func (ch *checker) refuseVotesForLeavers() bool {
	for _, v := range slices.Concat(ch.form.Votes, ch.form.More) {
		if indexOfName(ch.form.droppedOut(), v.Name) >= 0 {
			ch.Block("party.leaver", "votes",
				"%s已不再是候选人，得票不计，请删除该行。变动登记有误的，请街道党工委在「候选人变动」中取消勾选",
				v.Name)
			return true
		}
	}
	return false
}

// describeLeavers returns the body of NoticeLeavers.
func (f Form) describeLeavers() (body blocks.Body) {
	add := func(head string, names []string) {
		if len(names) > 0 {
			body = blocks.Join(body, blocks.Pair(head, strings.Join(names, "、")))
		}
	}
	add("不再作为候选人", f.Unfit)
	add("本人退出", f.Withdrawn)
	add("去世", f.Deceased)
	add("现有候选人", f.standing())
	if !f.hasEnoughCandidates() {
		body = blocks.Join(body, blocks.Text("候选人不足，补充后另行公示。"))
	}
	return body
}

// describeUnseated returns each member who has lost a seat, with the reason that the street gave for it: 丁一（去世）.
func (f Form) describeUnseated(s State) []string {
	return slicex.Map(f.Unseated, func(name string) string {
		for _, a := range slices.Backward(s.Answers) {
			was, _ := Parse(a.Previous) // both forms are stored
			is, _ := Parse(a.Form)
			if a.Stage == Unseat.Name && indexOfName(without(is.Unseated, was.Unseated), name) >= 0 {
				return name + "（" + strings.TrimRight(strings.TrimSpace(a.Note), "。") + "）"
			}
		}
		return name
	})
}
