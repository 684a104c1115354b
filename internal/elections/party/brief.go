package party

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// This file chooses what the page of a task shows to the official who must act on it: some fields of the form, and a
// brief, which is a summary of what the decision needs.

// approvalFormFields are the fields that the approval form (审批表) prints.
var approvalFormFields = []string{
	"community", "organisation", "term", "day", "seats", "departments", "people", "unfit", "withdrawn",
	"deceased", "unseated", "explanation",
}

// brief returns the candidates to the stages that judge them, the result to those that follow its second entry, and
// each one's papers.
func brief(_ context.Context, in hook.Briefing) (b hook.Brief, err error) {
	f, err := Parse(in.Form)
	if err != nil {
		return b, err
	}

	switch in.Stage {
	case Reply.Name:
		b.AddPaper("查看请示", "party.request", in.Number)
	case Vetting.Name, Approve.Name:
		b = f.briefOfCandidates()
		b.AddPaper("打印联审表", "party.vetting", in.Number)
	case Disqualify.Name:
		b = f.briefOfCandidates()
	case MoveDay.Name:
		b.Headline = "当前党员大会日期：" + f.Day.Long()
	case Assembly.Name:
		err = f.warnOfFailedMeeting(&b, in.Events)
		b.AddPaper("打印选票", "party.ballot", in.Number)
		b.AddPaper("打印计票结果报告单", "party.count_sheet", in.Number)
	case Recheck.Name, RunoffRecheck.Name:
		b.AddLink("查看社区上传的报告单", "/cases/%s?tab=files", in.Number)
	case Handover.Name:
		b, err = f.briefOfResult(in)
		b.Note += "。交接由新一届的书记" + f.Secretary + "登记；岗位尚未调整的，待办将在系统管理员调整后自动转交"
	case Base.Name, Runoff.Name, Refill.Name, Session.Name, Unseat.Name, Approval.Name, "":
		return f.briefOfResult(in)
	}

	return b, err
}

// warnOfFailedMeeting adds to b why the meeting that was registered last has elected nobody, if there
// is such a meeting.
func (f Form) warnOfFailedMeeting(b *hook.Brief, events []procedure.Event) error {
	s, err := Fold(events)
	if err != nil || f.Held.IsZero() {
		return err
	}
	if failure := f.countVotes(s.Pinned.Figures, f.Present).failure; failure != "" {
		b.Findings.Warn("party.invalid", "", "%s的会议应到 %d 人，实到 %d 人：%s。",
			f.Held.Long(), f.Due, f.Present, failure)
	}
	return nil
}

// briefOfResult returns the result of the members' meeting: who is elected with how many votes, and to which office.
func (f Form) briefOfResult(in hook.Briefing) (b hook.Brief, err error) {
	if len(f.Votes) == 0 {
		return b, nil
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
	b.Note = fmt.Sprintf("%s召开会议，%d/%d 人到会，发出选票 %d 张，收回 %d 张",
		f.Held.Long(), f.Present, f.Due, f.Issued, f.Returned)
	need := rules.MoreThanHalf.Least(f.Due)
	if ruling == procedure.Agree {
		need = rules.MoreThanHalf.Least(f.Present)
	}

	withOffices := in.Stage == Approval.Name || in.Stage == Handover.Name || in.Stage == ""
	for _, vote := range []struct {
		title string
		votes []Vote
		need  int64
	}{
		{votes: f.Votes, need: need},
		{title: "未选满名额的再次投票", votes: f.More, need: need},
		{title: "得票相同的再次投票", votes: f.Again},
		{title: "认定后对缺额的再次投票", votes: f.Refill, need: need},
		{title: "缺额选举平票后再次投票", votes: f.RefillAgain},
	} {
		table := f.listVotes(vote.votes, vote.need, elected, withOffices)
		table.Title = vote.title
		b.AddTable(table)
	}

	if waiting := f.countVotes(s.Pinned.Figures, f.Due).confirm; in.Stage == Base.Name && len(waiting) > 0 {
		b.Findings.Warn("party.base", "", "%s的得票超过实到会人数的一半，未超过应到会人数的一半。",
			strings.Join(waiting, "、"))
	}
	open := f.Seats - int64(len(f.listWinners(s.Pinned.Figures, ruling)))
	if in.Stage == Approval.Name && open > 0 && !f.hasConsentToFewer() && !f.refillMeeting(nil).hasConsentToFewer() {
		b.Findings.Warn("party.open", "", "有 %d 个名额未选出，且未登记党员同意减少名额的情况。", open)
	}

	return b, nil
}

// listVotes returns the table of one vote, the most votes first. need is the number of votes that elects, or 0 in a
// tie-break, which the most votes win. withOffices names the secretary and the deputies as such.
func (f Form) listVotes(votes []Vote, need int64, elected []string, withOffices bool) hook.BriefTable {
	table := hook.BriefTable{
		Columns: []hook.BriefColumn{{Title: "结果"}, {Title: "姓名", Main: true}, {Title: "得票", Numeric: true}},
	}
	if need > 0 {
		table.BarHead = fmt.Sprintf("需 ≥ %d 票", need)
	}

	counted := f.countSheet(votes).Offices[0].Votes
	slices.SortStableFunc(counted, func(a, b rules.Votes) int { return cmp.Compare(b.For, a.For) })

	for _, v := range counted {
		result := "委员"
		switch {
		case indexOfName(f.Unseated, v.Name) >= 0:
			result = "当选后不列入委员会"
		case indexOfName(elected, v.Name) < 0:
			result = "未当选"
		case withOffices && indexOfName([]string{f.Secretary}, v.Name) >= 0:
			result = "书记"
		case withOffices && indexOfName(f.Deputies, v.Name) >= 0:
			result = "副书记"
		}

		cells := []string{result, v.Name, rules.Thousands(v.For)}
		if need > 0 {
			table.AddBarRow(hook.BriefBar{Value: v.For, Need: need, Total: f.Due}, cells...)
		} else {
			table.AddRow(cells...)
		}
	}

	return table
}
