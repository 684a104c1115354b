package programme

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// This file builds the table of results for a programme, the case that runs the elections of several communities
// together.

// summaries reads the results of communities' elections, both of the Party organisation and of the residents'
// committee.
type summaries struct{ elections.Reads }

// Hooks returns the functions with which the elections module sums up a programme, and finds whom a community's
// posts should go to.
func Hooks(r elections.Reads) elections.Hooks {
	s := summaries{r}
	return elections.Hooks{Summary: s.summarize, Offices: s.listOffices}
}

// summarize returns the present result of each election that the programme with these events has opened, or
// of its replacement.
func (s summaries) summarize(ctx context.Context, events []procedure.Event) (summary elections.Summary, err error) {
	state, err := elections.Fold(events)
	if err != nil {
		return summary, err
	}

	summary.Opinion = state.LastOpinion(Conclude)
	for _, child := range state.Children {
		filed, err := s.Filed(ctx, child.Child.Case)
		if err != nil {
			return summary, err
		}
		if filed == nil {
			continue
		}

		last, err := findLastAttempt(ctx, s, *filed, events)
		if err != nil {
			return summary, err
		}
		if slices.ContainsFunc(summary.Rows, func(r elections.SummaryRow) bool { return r.Case == last.Number }) {
			continue
		}

		row, err := s.summarizeElection(ctx, last)
		if err != nil {
			return summary, fmt.Errorf("the result of %s: %w", last.Number, err)
		}
		summary.Rows = append(summary.Rows, row)
	}

	return summary, nil
}

// summarizeElection returns the row of one election. It names winners only once the street has accepted the result.
func (s summaries) summarizeElection(ctx context.Context, filed procedure.Filed) (row elections.SummaryRow, err error) {
	names, err := s.UnitNames(ctx, elections.ElectingCommunity(filed.Form, filed.Unit))
	if err != nil {
		return row, err
	}
	row = elections.SummaryRow{Community: names[0], Case: filed.Number, State: "办理中"}
	if !filed.State.Open() {
		row.State = "未选出"
	}
	if filed.Kind == Party {
		err = s.addPartyResult(ctx, filed, &row)
	} else {
		err = s.addCommitteeResult(ctx, filed, &row)
	}
	return row, err
}

func (s summaries) addPartyResult(ctx context.Context, filed procedure.Filed, row *elections.SummaryRow) error {
	row.Body = "党组织"
	r, err := party.ReadRecord(ctx, s, filed)
	if r.Reply.Known() && !r.Reply.Agreed {
		row.State = "暂不换届"
	}

	if err != nil || !r.Result.Known() || len(r.Meetings) == 0 {
		return err
	}
	members := []string{r.Secretary + "（书记）"}
	for _, name := range r.Deputies {
		members = append(members, name+"（副书记）")
	}

	for _, name := range r.Members {
		if name != r.Secretary && !slices.Contains(r.Deputies, name) {
			members = append(members, name+"（委员）")
		}
	}

	met := r.Meetings[0]
	row.Elected = true
	row.State = describeSeats(len(members), r.Seats)
	row.Members = strings.Join(members, "、")
	row.Day, row.Turnout = met.Held, describeTurnout(met.Present, met.Due)
	return nil
}

func (s summaries) addCommitteeResult(ctx context.Context, filed procedure.Filed, row *elections.SummaryRow) error {
	row.Body = "居民委员会"
	held, err := election.ReadHeld(ctx, s, filed)
	if err != nil {
		return err
	}

	rulings, err := election.RulingsOn(ctx, s, filed.Number)
	switch {
	case rulings.Void():
		row.State = "选举无效，以重新选举为准"
		return err
	case rulings.IsInDoubt():
		row.State = elections.DoubtLabel
		return err
	case err != nil || !held.State().IsOnFile():
		return err
	}

	var members []string
	for _, m := range held.Winners {
		if !rulings.Unseats(m.Name) {
			members = append(members, m.Name+"（"+m.Office.Label()+"）")
		}
	}

	seats := held.Asked.Chairs + held.Asked.Vices + held.Asked.Members
	row.Elected = true
	row.State = describeSeats(len(members), seats)
	row.Members = strings.Join(members, "、")
	counts := held.State().Standing()
	if i := slices.IndexFunc(counts, func(c elections.Count) bool { return c.State == rules.ElectionValid }); i >= 0 {
		row.Day, row.Turnout = counts[i].VotedOn(), describeTurnout(counts[i].Returned, counts[i].Voters)
	}

	return nil
}

func describeSeats(filled int, seats int64) string {
	return fmt.Sprintf("应选 %d 人，当选 %d 人", seats, filled)
}

func describeTurnout(took, all int64) string {
	return rules.Thousands(took) + "/" + rules.Thousands(all)
}

// brief returns the results of the elections to the street's summary and to the approval form.
func (s summaries) brief(ctx context.Context, in hook.Briefing) (b hook.Brief, err error) {
	if in.Stage == Again.Name {
		return b, nil
	}

	summary, err := s.summarize(ctx, in.Events)
	table := hook.BriefTable{
		Columns: []hook.BriefColumn{
			{Title: "社区", Main: true},
			{Title: "班子"},
			{Title: "结果"},
			{Title: "当选人"},
		},
	}

	for _, row := range summary.Rows {
		table.AddRow(row.Community, row.Body, row.State, cmp.Or(row.Members, "—"))
	}
	b.AddTable(table)
	b.AddPaper("总结报告", "programme.summary", in.Number)
	return b, err
}
