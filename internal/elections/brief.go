package elections

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file summarises the counted votes for the page of a task. Such a summary is called a brief.

// Brief returns the result of the counts that are in force as the rulings have left it, with the votes that a recount
// has changed. It is empty before the first count.
func (s State) Brief(mode rules.ElectionMode, rulings Rulings) hook.Brief {
	if rulings.Void() {
		return hook.Brief{Headline: "选举无效", Note: strings.Join(rulings.DescribeChanges(), "")}
	}

	standing := slices.DeleteFunc(s.Standing(), func(c Count) bool { return c.Tally == nil })
	tallies := slicex.Map(standing, func(c Count) Tally { return rulings.Amend(*c.Tally) })
	b := BriefOfTallies(tallies, mode)
	if len(tallies) > 0 && slices.ContainsFunc(rulings, func(r Ruling) bool { return len(r.Unseated) > 0 }) {
		b.Headline = fmt.Sprintf("已有当选被认定无效，现有当选人 %d 人", len(listWinners(tallies)))
	}

	for _, c := range standing {
		b.AddTable(s.listRecountedVotes(c))
	}
	for _, change := range rulings.DescribeChanges() {
		b.Findings.Warn("count.remark", "", "%s", change)
	}
	return b
}

// listRecountedVotes returns the votes in which a count differs from the first that was announced of its ballot.
func (s State) listRecountedVotes(now Count) hook.BriefTable {
	table := hook.BriefTable{
		Title: fmt.Sprintf("第 %d 次投票公布后更正的得票", now.Ballot),
		Columns: []hook.BriefColumn{
			{Title: "职务"},
			{Title: "姓名", Main: true},
			{Title: "更正前", Numeric: true},
			{Title: "更正后", Numeric: true},
		},
	}

	first := s.Counts[slices.IndexFunc(s.Counts, func(c Count) bool {
		return c.Ballot == now.Ballot && c.Tally != nil
	})]
	for _, is := range listVotes(*now.Tally) {
		if was := findVotes([]Tally{*first.Tally}, is.name, is.office); was.bar.Value != is.bar.Value {
			table.AddRow(is.office.Label(), is.name, rules.Thousands(was.bar.Value), rules.Thousands(is.bar.Value))
		}
	}

	return table
}

// BriefOfTallies returns the result after the ballots of an election or a recall, which are in their order: who is
// elected with how many votes, the turnout of the last ballot, and what is doubtful in it.
func BriefOfTallies(tallies []Tally, mode rules.ElectionMode) (b hook.Brief) {
	if len(tallies) == 0 {
		return b
	}

	last := tallies[len(tallies)-1]
	winners := listWinners(tallies)
	b.Headline, b.Note = describeResult(last, len(winners)), describeTurnout(last, mode)
	others := slices.DeleteFunc(listVotes(last), func(v personVotes) bool {
		return slices.ContainsFunc(winners, func(w personVotes) bool { return w.name == v.name })
	})
	slices.SortStableFunc(others, func(a, b personVotes) int { return cmp.Compare(b.bar.Value, a.bar.Value) })
	won, lost := "当选人", "未当选"
	if isRecall(last) {
		won, lost = "被罢免人员", "未被罢免"
	}

	b.AddTable(newVotesTable(won, winners))
	if len(others) > 0 {
		table := newVotesTable("姓名", others)
		table.Title = fmt.Sprintf("%s %d 人，最高 %s 票", lost, len(others), rules.Thousands(others[0].bar.Value))
		table.Folded = len(winners) > 0
		b.AddTable(table)
	}

	for _, remark := range slices.Concat(last.StationRemarks(), last.Incidents, describeSeatDoubts(last)) {
		b.Findings.Warn("count.remark", "", "%s", remark)
	}
	return b
}

// personVotes are the votes of one person for one office.
type personVotes struct {
	name   string
	office rules.Office
	bar    hook.BriefBar
}

// listVotes returns the votes of everybody whom a ballot names, from the highest office down.
func listVotes(t Tally) (all []personVotes) {
	for _, o := range t.Result.Offices {
		for _, test := range o.Tests {
			all = append(all, personVotes{
				name:   test.About,
				office: o.Office,
				bar:    hook.BriefBar{Value: test.Part, Need: min(o.Need, test.Whole+1), Total: test.Whole},
			})
		}
	}
	return all
}

// findVotes returns a person's votes for an office in the last of the ballots that has any, or else zero votes.
func findVotes(tallies []Tally, name string, office rules.Office) personVotes {
	for _, t := range slices.Backward(tallies) {
		for _, v := range listVotes(t) {
			if v.name == name && v.office == office {
				return v
			}
		}
	}
	return personVotes{name: name, office: office}
}

// listWinners returns those whom the ballots have seated or recalled. While a tie is open, it returns
// those who are certain.
func listWinners(tallies []Tally) (winners []personVotes) {
	result := tallies[len(tallies)-1].Result
	seats := slices.Clone(result.Seated)
	for _, o := range result.Offices {
		for _, name := range o.Elected {
			if !slices.ContainsFunc(seats, func(s rules.Seated) bool { return s.Name == name }) {
				seats = append(seats, rules.Seated{Name: name, Office: o.Office})
			}
		}
	}

	for _, seat := range seats {
		if !seat.Sitting {
			winners = append(winners, findVotes(tallies, seat.Name, seat.Office))
		}
	}

	return winners
}

// newVotesTable returns a row with a bar for each person. who is the heading of the names.
func newVotesTable(who string, people []personVotes) hook.BriefTable {
	table := hook.BriefTable{
		Columns: []hook.BriefColumn{{Title: "职务"}, {Title: who, Main: true}, {Title: "得票", Numeric: true}},
	}
	for _, p := range people {
		table.AddBarRow(p.bar, p.office.Label(), p.name, rules.Thousands(p.bar.Value))
	}
	if len(people) > 0 &&
		!slices.ContainsFunc(people, func(p personVotes) bool { return p.bar.Need != people[0].bar.Need }) {
		table.BarHead = "需 ≥ " + rules.Thousands(people[0].bar.Need) + " 票"
	}
	return table
}

func isRecall(t Tally) bool {
	return slices.ContainsFunc(t.Result.Offices, func(o rules.OfficeResult) bool { return o.Office == rules.Recalled })
}

// describeResult returns the result of a ballot in one line. winners counts those of earlier ballots too.
func describeResult(t Tally, winners int) string {
	open := slicex.Sum(t.Result.Offices, func(o rules.OfficeResult) int64 { return o.Open })
	switch {
	case t.Result.State == rules.ElectionVoid:
		return "收回的选票多于发出的，本次投票无效"
	case t.Result.State == rules.ElectionTooFew:
		return "参加投票的人数不足，本次投票不成立"
	case isRecall(t):
		return fmt.Sprintf("投票有效，%d 人被罢免", winners)
	case t.Result.Revote != nil:
		return strings.Join(t.Result.Revote.Names, "、") + "得票相同，须再次投票"
	case open > 0:
		return fmt.Sprintf("选举有效，当选 %d 人，缺额 %d 人", winners, open)
	}
	return fmt.Sprintf("选举有效，%d 个名额已选满", winners)
}

// describeTurnout returns the last day of a poll, and its turnout as a fraction with the least that is needed.
func describeTurnout(t Tally, mode rules.ElectionMode) string {
	text := "投票日" + calendar.Later(t.Day, t.LaterDay).Long()
	if t.Day.IsZero() { // a count of an earlier release
		text = calendar.DateOf(t.At).Long() + "计票"
	}

	unit := "人"
	if mode == rules.HouseholdReps {
		unit = "户"
	}
	if test, tested := t.Result.Turnout(); tested {
		text += fmt.Sprintf("，%s/%s %s投票（需 ≥ %s %s）", rules.Thousands(test.Part), rules.Thousands(test.Whole),
			unit, rules.Thousands(test.Least(test.Whole)), unit)
	}
	return text
}

// describeSeatDoubts returns a Chinese sentence for each part of a result that a reviewer should check, such as a
// winner who is not on the roll, or a person who has enough votes but gets no seat.
func describeSeatDoubts(t Tally) (said []string) {
	add := func(names []string, what string) {
		if len(names) > 0 {
			said = append(said, strings.Join(names, "、")+what)
		}
	}

	add(t.Unlisted, "已当选，但与选民名单不符，请核实其被选举权。")
	add(t.Organisers, "是选举委员会成员，作为另选人当选，请查明是否影响投票和计票。")
	add(t.Strangers, "有得票，但不在选民名单上，请核对姓名。")

	for _, o := range t.Result.Offices {
		if reason := o.DescribeWomanFirst(); reason != "" {
			said = append(said, reason)
		}
		add(o.WriteIns, "不是候选人，作为另选人当选。")
		add(o.Related, "达到当选票数，但因近亲属当选而不得任职。")
		add(o.Voided, "达到当选票数，但当选无效。")
		add(o.Retired, "达到当选票数，但已退出、去世或被取消资格。")
	}

	return said
}
