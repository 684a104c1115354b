package elections

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"gongzhi/internal/access/partial"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// This file adds up the outcomes and the turnout of the communities' elections for each street (subdistrict).

const byElectionKind = "by-election"

// ElectionTotals adds up the latest election of each community, by street. By-elections and recalls are not in it.
type ElectionTotals struct {
	Streets []StreetTotal `json:"streets"`
	Total   StreetTotal   `json:"total"`
	partial.View
}

// StreetTotal is the sum of some elections. It counts only results that a witness has confirmed.
type StreetTotal struct {
	Street    string `json:"street"`
	Elections int    `json:"elections"`
	Decided   int    `json:"decided" doc:"the committee is elected"`
	Open      int    `json:"open" doc:"the number of valid elections in which seats wait for another ballot"`
	Failed    int    `json:"failed" doc:"the number of elections in which too few took part, or the ballot is void"`
	Waiting   int    `json:"waiting" doc:"the number of elections without a result yet"`

	Turnouts []ModeTurnout `json:"turnouts,omitempty" doc:"the turnout for each way of electing that has a result; voters, households and representatives are never added up"`
}

// ModeTurnout is the turnout of the elections in which the same kind of people vote.
type ModeTurnout struct {
	Mode   string `json:"mode" doc:"the way of electing: all_voters, household_reps or resident_reps"`
	Label  string `json:"label" doc:"the people who vote, in Chinese"`
	Voters int64  `json:"voters" doc:"the number of people who may vote"`
	Took   int64  `json:"took" doc:"the number of those who took part, in each election's last ballot that was neither a second ballot nor a tie-break"`
	Share  string `json:"share" doc:"the turnout as a percentage, rounded down to two places"`
}

// findTurnout returns the index of a mode in t.Turnouts, which are sorted by mode, or else where it belongs.
func (t *StreetTotal) findTurnout(mode rules.ElectionMode) (at int, isFound bool) {
	return slices.BinarySearchFunc(t.Turnouts, string(mode), func(m ModeTurnout, mode string) int {
		return cmp.Compare(m.Mode, mode)
	})
}

// addTurnout adds the turnout of one election.
func (t *StreetTotal) addTurnout(mode rules.ElectionMode, voters, took int64) {
	at, isFound := t.findTurnout(mode)
	if !isFound {
		t.Turnouts = slices.Insert(t.Turnouts, at, ModeTurnout{Mode: string(mode), Label: mode.Label()})
	}
	sum := &t.Turnouts[at]
	sum.Voters, sum.Took = sum.Voters+voters, sum.Took+took
	sum.Share = rules.PercentFloor(sum.Took, sum.Voters)
}

// add adds an election's outcome and turnout to t. refilled is when the community's latest completed by-election began;
// an election counts as open if a ruling has voided a seat since then, and as waiting if a ruling cannot be read. A
// void election has no turnout.
func (t *StreetTotal) add(a confirmedResults, rulings elections.Rulings, refilled time.Time) {
	t.Elections++
	first, _, voted := a.mainBallot()
	voted = voted && (rulings.Void() || !rulings.IsInDoubt())
	switch {
	case !voted:
		t.Waiting++
	case a.outcome(first).afterRulings(rulings).State == outcomeFailed:
		t.Failed++
	case slices.ContainsFunc(rulings, func(r elections.Ruling) bool { return r.Scope != "" && refilled.Before(r.At) }):
		t.Open++
	case a.outcome(a.ballots[len(a.ballots)-1]).afterRulings(rulings).State == outcomeDecided:
		t.Decided++
	default:
		t.Open++
	}

	if voted && !rulings.Void() {
		q := quorumView(first, nil)
		t.addTurnout(first.Election.Mode, rulings.TrueVoters(q.Voters), q.Took)
	}
}

// electionTotals returns the outcomes and turnout of each community's latest full election, summed up by street.
func (s *Service) electionTotals(ctx context.Context, in *unitInput) (*rest.Reply[ElectionTotals], error) {
	cases, err := s.listElectionCases(ctx, record.CaseFilter{Unit: in.Unit})
	if err != nil {
		return nil, err
	}
	planned, err := s.loadSchedules(ctx, cases)
	if err != nil {
		return nil, err
	}
	return rest.ReplyOf(s.sumByStreet(ctx, in.Unit, cases, planned))
}

// sumByStreet sums up the latest full election of each community, by street. cases are those in or below unit, and
// planned holds their schedules, in order. The sums are partial also for a reader who sees only a part of a street.
func (s *Service) sumByStreet(
	ctx context.Context, unit string, cases []record.Case, planned []plannedElection,
) (ElectionTotals, error) {
	all := ElectionTotals{Streets: []StreetTotal{}, Total: StreetTotal{Street: "合计"}}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return all, err
	}

	latest := map[string]int{} // keyed by community
	refilled := map[string]time.Time{}
	for i, c := range cases {
		if c.Kind == byElectionKind && c.State == procedure.Completed && c.StartedAt.After(refilled[planned[i].unit]) {
			refilled[planned[i].unit] = c.StartedAt
		}
		whole := s.Hooks[c.Kind].TermRules != nil
		if !whole || (!c.State.Open() && len(planned[i].announced.ballots) == 0) { // or it ended without a vote
			continue
		}
		if j, known := latest[planned[i].unit]; !known || c.StartedAt.After(cases[j].StartedAt) {
			latest[planned[i].unit] = i
		}
	}

	rulings, err := s.Terms.Rulings(ctx)
	if err != nil {
		return all, err
	}

	streets := map[string]StreetTotal{}
	for community, i := range latest {
		street := units[community].Parent
		t := streets[street]
		t.Street = units[street].Name
		t.add(planned[i].announced, rulings.About(cases[i].Number), refilled[community])
		streets[street] = t
		all.Total.add(planned[i].announced, rulings.About(cases[i].Number), refilled[community])
	}

	all.View = s.describeView(ctx, unit)
	for _, street := range slices.Sorted(maps.Keys(streets)) {
		all.View = cmp.Or(all.View, s.describeView(ctx, street))
	}

	all.Streets = slices.AppendSeq(all.Streets, maps.Values(streets))
	slices.SortFunc(all.Streets, func(a, b StreetTotal) int { return cmp.Compare(a.Street, b.Street) })
	return all, nil
}

// toWorksheet returns the sheet 街道合计. In a partial view a last column says what the sums cover.
func (t ElectionTotals) toWorksheet() spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{
		Name:  "街道合计",
		Texts: []float64{20},
		Heads: []any{"街道", "社区（个）", "已选出", "须再次投票", "不成立或无效", "还没有结果"},
	}
	for _, mode := range totalledModes {
		who := "（" + mode.Label() + "）"
		sheet.Heads = append(sheet.Heads, "名单人数"+who, "参加投票"+who, "投票率"+who)
	}

	var note []any
	if t.Partial != "" {
		sheet.Heads = append(sheet.Heads, "说明")
		note = []any{partialTotalNote}
	}

	for _, s := range append(slices.Clone(t.Streets), t.Total) {
		row := []any{s.Street, s.Elections, s.Decided, s.Open, s.Failed, s.Waiting}
		sheet.Rows = append(sheet.Rows, slices.Concat(row, s.turnoutCells(), note))
	}
	return sheet
}

// totalledModes are the ways of electing, in the order of their columns.
var totalledModes = []rules.ElectionMode{rules.AllVoters, rules.HouseholdReps, rules.ResidentReps}

// turnoutCells returns the turnout of each way of electing.
func (t *StreetTotal) turnoutCells() (cells []any) {
	for _, mode := range totalledModes {
		if at, isFound := t.findTurnout(mode); isFound {
			cells = append(cells, t.Turnouts[at].Voters, t.Turnouts[at].Took, t.Turnouts[at].Share)
		} else {
			cells = append(cells, "", "", "")
		}
	}
	return cells
}
