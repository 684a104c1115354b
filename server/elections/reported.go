package elections

import (
	"context"
	"maps"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// This file builds the worksheets of statistics and of meetings for the Excel export of elections.

// buildStatisticsSheet returns a row for each election of a whole committee: its preparation, voters and candidates.
func (s *Service) buildStatisticsSheet(
	ctx context.Context, cases []record.Case, planned []plannedElection,
) (spreadsheet.Worksheet, error) {
	all := spreadsheet.Worksheet{Name: "统计", Texts: []float64{36, 16, 12}, Heads: []any{"选举", "编号", "选举日"}}
	voters, err := s.Electorates.Compositions(ctx, caseNumbers(cases))
	if err != nil {
		return all, err
	}

	for i, c := range cases {
		report := s.Hooks[c.Kind].Reported
		if report == nil {
			continue
		}

		_, form, err := s.Cases.FiledForm(ctx, c.Number)
		if err != nil {
			return all, err
		}
		party, err := s.countPartyCandidates(ctx, c.Number, planned[i])
		if err != nil {
			return all, err
		}
		base, imported, err := s.loadBase(ctx, c)
		if err != nil {
			return all, err
		}
		figures, err := report(form, planned[i].done, base.Count(imported), party)
		if err != nil {
			return all, err
		}

		row := []any{c.Title, c.Number, planned[i].row.Day}
		for _, f := range figures {
			row = append(row, f.Value)
		}

		if len(all.Rows) == 0 {
			for _, f := range figures {
				all.Heads, all.Texts = append(all.Heads, f.Title), append(all.Texts, 12)
			}
			all.Heads = append(all.Heads, "选民中妇女", "性别未登记", "选民中党员", "政治面貌未登记", "选民中少数民族",
				"民族未登记", "登记选民（人）")
		}

		row = append(row, voterCells(voters[c.Number])...)
		all.Rows = append(all.Rows, append(row, registeredCell(base, imported)))
	}

	return all, nil
}

// countPartyCandidates returns how many candidates of an election are known to be Party members.
func (s *Service) countPartyCandidates(ctx context.Context, number string, p plannedElection) (n int64, err error) {
	if len(p.profiles) == 0 {
		return 0, nil
	}

	lines, err := s.Electorates.Bearers(ctx, number, slices.Sorted(maps.Keys(p.profiles)))
	if err != nil {
		return 0, err
	}
	party, err := elections.FindPartyResult(ctx, s.Hooks, p.unit)
	if err != nil {
		return 0, err
	}

	roll := elections.IndexRoll(lines)
	for name, entered := range p.profiles {
		if elections.DescribeResident(name, entered, roll, party).IsPartyMember() {
			n++
		}
	}
	return n, nil
}

// voterCells returns two cells each for women, Party members and ethnic minorities: how many voters belong to the
// group, and for how many that is unknown. Both cells are empty if it is unknown for all.
func voterCells(c electorate.Composition) (cells []any) {
	for _, f := range [][2]int{{c.Women, c.SexOpen}, {c.Party, c.PartyOpen}, {c.Minority, c.PeopleOpen}} {
		if f[1] == c.Voters {
			cells = append(cells, "", "")
			continue
		}
		cells = append(cells, f[0], f[1])
	}
	return cells
}

// registeredCell returns the number of registered residents. imported is the size of the imported roll, or 0. The
// cell is empty if the election knows only its households or representatives.
func registeredCell(base elections.Base, imported int64) any {
	switch {
	case base.Listed() > 0 && imported > base.Listed():
		return imported
	case base.Mode == rules.AllVoters && base.Count(imported) > 0:
		return base.Count(imported)
	}
	return ""
}

// buildMeetingsSheet lists the meetings of residents or representatives that elections and resignations record.
func (s *Service) buildMeetingsSheet(ctx context.Context, unit string) (spreadsheet.Worksheet, error) {
	all := spreadsheet.Worksheet{
		Name:  "会议",
		Texts: []float64{36, 16, 16, 16, 12},
		Heads: []any{"办件", "编号", "议题", "会议", "日期", "应到", "到会", "同意"},
	}

	f := record.CaseFilter{Unit: unit}
	for kind, hooks := range s.Hooks {
		if hooks.Meetings != nil {
			f.Kinds = append(f.Kinds, kind)
		}
	}

	cases, err := s.listAllCases(ctx, f)
	if err != nil {
		return all, err
	}

	for _, c := range cases {
		current, err := s.Reader.CaseForm(ctx, c.Number)
		if err != nil {
			return all, err
		}
		held, err := s.Hooks[c.Kind].Meetings(current)
		if err != nil {
			return all, err
		}
		for _, m := range held {
			row := []any{c.Title, c.Number, m.About, m.Body.Name(), m.Held.String(), m.Eligible, m.Present}
			if !m.YesIsBlank {
				row = append(row, m.Yes)
			}
			all.Rows = append(all.Rows, row)
		}
	}

	return all, nil
}
