package party

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/procedure"
	"gongzhi/rules"
)

// shownFields returns the fields that the task of each stage shows: see procedure.Intake.Shows.
func shownFields() map[string][]string {
	candidates := []string{"seats", "people"}
	return map[string][]string{
		Reply.Name: {"term", "day", "seats"}, Recommend.Name: {"seats"}, Vetting.Name: candidates, Approve.Name: candidates,
		Base.Name: {"explanation"}, Approval.Name: {"explanation"},
		"": {"community", "term", "day", "seats", "departments", "people", "explanation"},
	}
}

// brief returns the result of the members' meeting to the stages that follow it: who is elected with how many votes, and to which office.
func brief(_ context.Context, in procedure.Briefing) (b procedure.Brief, err error) {
	f, err := Parse(in.Form)
	follows := slices.Contains([]string{Base.Name, Runoff.Name, Session.Name, Approval.Name, Handover.Name, ""}, in.Stage)
	if err != nil || !follows || len(f.Votes) == 0 {
		return b, err
	}
	s, err := Fold(in.Events)
	if err != nil {
		return b, err
	}
	ruling := s.Ruling
	if in.Stage == Base.Name {
		ruling = procedure.NoAnswer
	}
	elected := f.electedMembers(s.Pinned.Figures, ruling)
	b.Headline = fmt.Sprintf("应选委员 %d 人，当选 %d 人", f.Seats, len(elected))
	b.Note = fmt.Sprintf("%s开会，%d/%d 人到会，发出选票 %d 张，收回 %d 张", f.Held.Long(), f.Present, f.Due, f.Issued, f.Returned)
	need := rules.MoreThanHalf.Least(f.Due)
	if ruling == procedure.Agree {
		need = rules.MoreThanHalf.Least(f.Present)
	}
	withOffices := in.Stage == Approval.Name || in.Stage == Handover.Name || in.Stage == ""
	for _, vote := range []struct {
		title string
		votes []Vote
	}{{"", f.Votes}, {"没有选满的再次投票", f.More}, {"得票相同的再次投票", f.Again}} {
		table := f.listVotes(vote.votes, need, elected, withOffices)
		table.Title = vote.title
		b.AddTable(table)
	}
	if waiting := f.countVotes(s.Pinned.Figures, f.Due).confirm; in.Stage == Base.Name && len(waiting) > 0 {
		b.Findings.Warn("party.base", "", "%s的得票超过实到会人数的一半，没有超过应到会人数的一半。", strings.Join(waiting, "、"))
	}
	return b, nil
}

// listVotes returns the table of one vote, the most votes first. withOffices names the secretary and the deputies as such.
func (f Form) listVotes(votes []Vote, need int64, elected []string, withOffices bool) procedure.BriefTable {
	table := procedure.BriefTable{
		Columns: []procedure.BriefColumn{{Title: "结果"}, {Title: "姓名", Main: true}, {Title: "得票", Numeric: true}},
		BarHead: fmt.Sprintf("需 ≥ %d 票", need),
	}
	counted := f.countSheet(votes).Offices[0].Votes
	slices.SortStableFunc(counted, func(a, b rules.Votes) int { return cmp.Compare(b.For, a.For) })
	for _, v := range counted {
		result := "委员"
		switch {
		case indexOfName(elected, v.Name) < 0:
			result = "未当选"
		case withOffices && indexOfName([]string{f.Secretary}, v.Name) >= 0:
			result = "书记"
		case withOffices && indexOfName(f.Deputies, v.Name) >= 0:
			result = "副书记"
		}
		table.AddBarRow(procedure.BriefBar{Value: v.For, Need: need, Total: f.Due}, result, v.Name, rules.Thousands(v.For))
	}
	return table
}
