package election

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/rules"
)

// The organisers are the members of the election committee (选举委员会), which runs the election. A member who is
// nominated as a candidate must leave it, and a reserve member takes the place.

// ChangeOrganisers is the optional step that records who has left the election committee and who succeeds them (art.
// 15).
var ChangeOrganisers = procedure.Stage{
	Name:        "change_organisers",
	Title:       "选举委员会成员变动",
	Segment:     "筹备",
	Does:        "从名单中删除不再任职的人员，添加补推人员",
	Shows:       []string{"day"},
	Undated:     "出现缺额时办理",
	Basis:       legalBasis(elections.LawCommittee+"第十五条", rules.TextRead),
	Seat:        organisers,
	EscalateTo:  street,
	RecusalRule: candidatesRecuse,
	Editing:     procedure.Editing{EditsForm: true, Writes: []string{"organisers", "reserves"}},
	Optional:    true,
	Binding:     true,
	Options:     procedure.AmendmentOptions("写明原因和推选的会议，公布变动"),
	Amends: &procedure.Amendment{
		During: slices.Concat(fromRollToPoll, []string{
			Method.Name, WaitRegistration, Roll.Name, Count.Name, PollRuling.Name, WaitStationPoll, Witnessing.Name,
			Arrange.Name, WaitNextBallot, NewDay.Name, WriteInVetting.Name, Review.Name,
		}),
		Closed: "仅可在选举委员会名单公布后、备案前变动。姓名有误的，请点击「更正」",
	},
}

// nominatedOrganisers returns the members of the election committee who were nominated and so leave it (art. 15).
func (f Form) nominatedOrganisers() []string {
	return slices.DeleteFunc(slices.Clone(f.Organisers), func(name string) bool { return !f.isNominee(name, "") })
}

// freeReserves returns the reserves who are not nominees, in their order.
func (f Form) freeReserves() []string {
	return slices.DeleteFunc(slices.Clone(f.Reserves), func(name string) bool { return f.isNominee(name, "") })
}

// organiserSuccessors returns the first of freeReserves, at most one for each of nominatedOrganisers.
func (f Form) organiserSuccessors() []string {
	free := f.freeReserves()
	return free[:min(len(free), len(f.nominatedOrganisers()))]
}

// sittingOrganisers returns the election committee without its nominated members, and with their successors.
func (f Form) sittingOrganisers() []string {
	return union(except(f.Organisers, f.nominatedOrganisers()), f.organiserSuccessors()...)
}

// withAllNominees returns f with all previously vetted nominees added to its people. A member who left the election
// committee on being nominated does not return to it.
func (s State) withAllNominees(f Form) Form { return f.withPeople(slices.Concat(f.People, s.vetted)) }

// warnOfNominatedOrganisers says for each nominated member of the election committee who succeeds, or how to
// record a successor.
func (ch *checker) warnOfNominatedOrganisers() {
	next := ch.form.organiserSuccessors()
	for i, name := range ch.form.nominatedOrganisers() {
		follows := "无候补人员，请另行推选后在办件的「更多」中办理「" + ChangeOrganisers.Title + "」"
		if i < len(next) {
			follows = "由" + next[i] + "递补"
		}
		ch.Warn("election.organiser", "people", "%s是选举委员会成员，接受提名后不再担任，%s（%s第十五条）",
			name, follows, elections.LawCommittee)
	}
}

// describeTooFewOrganisers returns the sentence that nominations have left the election committee below its
// minimum size, or "".
func (s State) describeTooFewOrganisers(f Form, least int64) string {
	left := len(s.withAllNominees(f).sittingOrganisers())
	if left == len(f.Organisers) || int64(left) >= least {
		return ""
	}
	return fmt.Sprintf("有成员接受提名后，选举委员会仅剩 %d 人，不得少于 %d 人", left, least)
}

// checkEnoughOrganisers blocks the final list while the election committee is below its minimum size.
func (ch *checker) checkEnoughOrganisers(h *history) {
	if tooFew := h.describeTooFewOrganisers(ch.form, ch.figures["organisers_least"]); tooFew != "" && !ch.past {
		ch.Block("election.organiser", "people", "%s（%s第十五条）。请另行推选，在办件的「更多」中办理「%s」",
			tooFew, elections.LawCommittee, ChangeOrganisers.Title)
	}
}

// changeOrganisers stores the election committee as it sits from now on: without nominees, with their successors, and
// filled up from the reserves to its former size.
func (ch *checker) changeOrganisers(h *history) {
	f, before := h.withAllNominees(ch.form), h.withAllNominees(h.recorded)
	for _, name := range except(f.nominatedOrganisers(), before.Organisers) {
		if len(before.Organisers) > 0 {
			ch.Block("election.organiser", "organisers", "%s是本次选举的被提名人，不得担任选举委员会成员（%s第十五条）",
				name, elections.LawCommittee)
		}
	}

	ch.checkNames("organisers", "选举委员会", f.Organisers, 0, 30)
	members := except(f.Organisers, f.nominatedOrganisers())
	for _, name := range f.freeReserves() {
		if elections.HasName(before.organiserSuccessors(), name) || len(members) < len(before.Organisers) {
			members = union(members, name)
		}
	}

	ch.form.Organisers, ch.form.Reserves = members, except(f.freeReserves(), members)
	ch.derive("organisers", members)
	deriveList(ch, "reserves", ch.form.Reserves)
	ch.checkNames("reserves", "候补人员", ch.form.Reserves, 0, 30)
	if n := int64(len(members)); n < ch.figures["organisers_least"] || n > ch.figures["organisers_most"] {
		ch.Block("election.count", "organisers", "扣除已接受提名的成员、计入递补人员后，选举委员会有 %d 人：应为 %d 至 %d 人",
			n, ch.figures["organisers_least"], ch.figures["organisers_most"])
	}
	hasNewChair := len(members) > 0 && len(before.Organisers) > 0 && members[0] != before.Organisers[0]
	if hasNewChair && f.Has(NoClerk) {
		ch.Warn("election.organiser", "organisers", "名列第一位的%s为主任，请管理员为其创建账号，岗位选择「选举委员会主任」",
			members[0])
	}
}

// chair returns the name of the election committee's chair, who is its first sitting member. It returns "" in a version
// without clerks, where the chair acts under an account of his own.
func (f Form) chair(s State) string {
	members := s.withAllNominees(f).sittingOrganisers()
	if f.Has(NoClerk) || len(members) == 0 {
		return ""
	}
	return members[0]
}

// listChairs returns the successive chairs of the election committee.
func listChairs(events []procedure.Event) (chairs elections.Chairs, err error) {
	var s State
	err = s.History.Fold(events, func(m procedure.Moment, payload any) error {
		if err := s.applyEvent(m, payload); err != nil {
			return err
		}
		if name := s.recorded.chair(s); name != chairs.AtEvent(m.Seq) {
			chairs = append(chairs, elections.Chair{Name: name, Seq: m.Seq, Since: m.At})
		}
		return nil
	})
	return chairs, err
}

// chairLine returns the paragraph that names the election committee's chair in a notice of that committee.
func (f Form) chairLine(notice procedure.Posted, s State) blocks.Body {
	chair := f.chair(s)
	if chair == "" || !strings.HasSuffix(notice.Signed, "选举委员会") {
		return nil
	}
	return blocks.Text("选举委员会主任：" + chair)
}

// replacedOrganiserRows returns the rows of a notice about the nominated members of the election committee and
// their successors.
func (f Form) replacedOrganiserRows() blocks.Body {
	gone, next := f.nominatedOrganisers(), f.organiserSuccessors()
	body := blocks.Join(blocks.NamesRow("不再担任", gone), blocks.NamesRow("递补", next))
	if open := len(gone) - len(next); open > 0 {
		body = blocks.Join(body, blocks.Text(fmt.Sprintf("缺额 %d 人另行推选，推选后公告。", open)))
	}
	return body
}

// changedOrganiserRows returns the rows of the notice of an answer to ChangeOrganisers.
func (f Form) changedOrganiserRows(s State) (body blocks.Body) {
	if before := s.formBefore(ChangeOrganisers).Organisers; len(before) > 0 {
		body = blocks.Join(blocks.NamesRow("不再担任", except(before, f.Organisers)),
			blocks.NamesRow("递补或补推", except(f.Organisers, before)))
	}
	return blocks.Join(body, blocks.NamesRow("现有成员", f.Organisers),
		blocks.Pair("原因", s.LastOpinion(ChangeOrganisers)))
}
