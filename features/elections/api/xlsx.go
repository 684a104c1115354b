package api

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/features/elections/count"
	"gongzhi/features/elections/electorate"
	"gongzhi/internal/domain/table"
	"gongzhi/internal/record"
	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/slicex"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

type electionsExportInput struct {
	Unit string `query:"unit" maxLength:"32" doc:"the code of a unit, which includes everything below it"`
	rest.WorkbookQuery
}

// electionsXLSX exports the board as a workbook: the schedules of open elections, and the counts and statistics of all.
func (s *Service) electionsXLSX(ctx context.Context, in *electionsExportInput) (*rest.Stream, error) {
	days := table.Sheet{
		Name:  "进度",
		Texts: []float64{36, 16, 12, 9},
		Heads: []any{"选举", "编号", "选举日", "已过期（项）"},
	}

	votes := table.Sheet{
		Name:  "计票",
		Texts: []float64{36, 16, 12, 16},
		Heads: []any{
			"选举", "编号", "投票日", "场次", "发出选票", "收回选票", "职务", "应选", "姓名", "赞成票", "当选",
			"当选所需票数", "差几票", "本场结果", "说明",
		},
	}

	people := table.Sheet{
		Name:  "构成",
		Texts: []float64{36, 16, 12},
		Heads: []any{
			"选举", "编号", "选举日", "当选（人）", "妇女", "党员", "政治面貌未登记", "一肩挑", "外地户籍",
			"户籍未登记", "一肩挑未登记", "交叉任职", "交叉任职未确认", "平均年龄", "年龄未登记", "大专及以上",
			"学历未登记", "社区", "主任", "书记", "党组织委员（人）", "说明",
		},
	}

	turnouts := table.Sheet{
		Name:  "投票率",
		Texts: []float64{36, 16, 12, 20},
		Heads: []any{
			"选举", "编号", "投票日", "投票站", "名单人数", "发出选票", "收回选票", "领票登记", "场次", "参加投票",
			"投票率", "至少须参加", "还差（人）", "本场结果", "说明",
		},
	}

	groups := table.Sheet{
		Name:  "小组领票",
		Texts: []float64{36, 16, 12, 16, 12},
		Heads: []any{"选举", "编号", "投票日", "场次", "居民小组", "名单人数", "已领票"},
	}

	var steps []string // those of all elections, by their keys
	cases, err := s.listElectionCases(ctx, record.CaseFilter{Unit: in.Unit})
	if err != nil {
		return nil, err
	}

	planned, err := s.loadSchedules(ctx, cases)
	if err != nil {
		return nil, err
	}
	came, err := s.Electorates.Came(ctx, caseNumbers(cases))
	if err != nil {
		return nil, err
	}

	rulings, err := s.Terms.Rulings(ctx)
	if err != nil {
		return nil, err
	}

	var longest ElectionRow // its steps are the first columns
	for i, c := range cases {
		if row := planned[i].row; c.State.Open() && len(row.Line) > len(longest.Line) {
			longest = row
		}
	}

	dayCells(longest, &steps, &days.Heads)
	var outcomes [][]any // the outcomes for the rows of days
	for i, c := range cases {
		p := planned[i]
		ballots, err := s.Counting.ElectionBallots(ctx, c.Number)
		if err != nil {
			return nil, err
		}

		if c.State.Open() {
			p.row.Case.Case = c
			if len(ballots) > 0 {
				p.addLastBallot(&p.row, count.Held{Ballot: ballots[len(ballots)-1]})
				p.row.applyRulings(rulings.About(c.Number))
			}
			p.row.Rulings = rulingsOn(rulings, c, p.unit)
			days.Rows = append(days.Rows, dayCells(p.row, &steps, &days.Heads))
			outcomes = append(outcomes, p.row.outcomeCells())
		}

		for _, b := range ballots {
			sheets, err := s.Counting.CountSheets(ctx, c.Number, b.N)
			if err != nil {
				return nil, err
			}

			var papers electorate.Attendance
			if came[c.Number][b.N] > 0 {
				if papers, err = s.Electorates.Attendance(ctx, c.Number, b.N); err != nil {
					return nil, err
				}
			}

			b.Election.Voters = rulings.About(c.Number).TrueVoters(b.Election.Voters)
			turnouts.Rows = append(turnouts.Rows,
				turnoutCells(c, b, p.announced.outcome(b).afterRulings(rulings.About(c.Number)), sheets, papers)...)

			for _, g := range papers.Groups {
				groups.Rows = append(groups.Rows, []any{
					c.Title, c.Number, b.Day.String(), b.Kind.Title(), g.Name, g.Voters, g.Came,
				})
			}

			if b.Result != nil {
				b.Result.Result = rulings.About(c.Number).Reseat(b.Result.Result)
				view := newBallotView(b, p.announced, nil, "", false)
				view.Result.markVoided(ballots)
				view.applyRulings(rulings.About(c.Number))
				votes.Rows = append(votes.Rows, countCells(c, view, b.Result.Result, rulings.About(c.Number))...)
			}
		}
	}

	figures, err := s.buildStatisticsSheet(ctx, cases, planned)
	if err != nil {
		return nil, err
	}
	meetings, err := s.buildMeetingsSheet(ctx, in.Unit)
	if err != nil {
		return nil, err
	}

	committees, err := s.currentCommittees(ctx, cases, in.Unit)
	if err != nil {
		return nil, err
	}
	for _, v := range committees.Items {
		party := slicex.First(committees.Parties, func(p PartyCommitteeView) bool { return p.Community == v.Community })
		row := append([]any{v.Title, v.Number, v.Day}, v.cells()...)
		row = append(row, v.CommunityName, v.Chair, party.Secretary, blankIfZero(int64(party.People)))
		people.Rows = append(people.Rows, append(row, strings.Join(v.Notes, "")))
	}
	parties, err := s.buildPartySheet(ctx, in.Unit)
	if err != nil {
		return nil, err
	}

	people.Rows = append(people.Rows, append([]any{"合计", "", ""}, committees.Total.cells()...))
	totals, err := s.sumByStreet(ctx, cases, planned)
	if err != nil {
		return nil, err
	}

	days.Texts = append(days.Texts, slices.Repeat([]float64{16}, len(steps))...)
	for i, row := range days.Rows {
		days.Rows[i] = append(append(row, slices.Repeat([]any{""}, len(days.Heads)-len(row))...), outcomes[i]...)
	}
	days.Heads, days.Texts = append(days.Heads, "投票结果", "说明"), append(days.Texts, 28, 60)
	title := "换届选举 " + calendar.DateOf(s.Clock.Now()).String()

	content, err := table.Workbook(title, []table.Sheet{
		days,
		turnouts,
		groups,
		votes,
		people,
		figures,
		meetings,
		totals.toWorksheet(),
		parties,
	}, in.DateColumns("选举日", "投票日", "日期")...)
	if err != nil {
		return nil, err
	}

	return rest.File(title+".xlsx", rest.XLSX, content), nil
}

var dayStates = map[string]string{
	"done":     " 已办",
	"late":     " 已过期",
	"today":    " 今天",
	dayFailed:  " 没有成立",
	daySkipped: " 不需要",
	dayRunning: " 进行中",
	dayHeld:    " 等投票结果",
}

// outcomeCells returns two cells: the outcome, and what has been decided about stations or ruled on the election.
func (r ElectionRow) outcomeCells() []any {
	label, notes := "", strings.Join(r.Boxes, "")
	if r.Outcome != nil {
		label = r.Outcome.Label
	}
	for _, ruling := range r.Rulings {
		notes += ruling.Text
	}
	return []any{label, notes}
}

// dayCells returns an election's spreadsheet row with each step's date and state. steps and heads hold the step keys
// and headings of the columns so far; dayCells appends to both for a step that has no column yet.
func dayCells(row ElectionRow, steps *[]string, heads *[]any) []any {
	named := len(*heads) - len(*steps)
	cells := []any{row.Case.Title, row.Case.Number, row.Day, row.Late}
	for _, d := range row.Line {
		i := slices.Index(*steps, d.Key)
		if i < 0 {
			i = len(*steps)
			*steps, *heads = append(*steps, d.Key), append(*heads, d.Title)
		}
		for len(cells) <= named+i {
			cells = append(cells, "")
		}
		cells[named+i] = d.Day.String() + dayStates[d.State]
	}
	return cells
}

// cells returns the figures in the order of the sheet's headings.
func (f CommitteeFigures) cells() []any {
	return []any{
		f.People, f.Women, f.Party, f.PartyOpen, f.Both, f.Elsewhere, f.HukouOpen, f.BothOpen, f.Cross, f.CrossOpen,
		f.averageCell(), f.People - f.AgeKnown, f.College, f.EducationOpen,
	}
}

// turnoutCells returns a ballot's turnout as spreadsheet rows: one for each station that is agreed or excluded from the
// count, and one of totals. The cell of handouts is empty if none were recorded.
func turnoutCells(
	c record.Case, b count.Ballot, outcome BallotOutcome, sheets []count.Sheet, papers electorate.Attendance,
) [][]any {
	about := []any{c.Title, c.Number, b.Day.String()}
	noted := func(came int) any {
		if papers.Came == 0 {
			return ""
		}
		return came
	}

	var rows [][]any
	for _, station := range b.Stations {
		s := count.SheetAt(sheets, station.Name)
		row := append(slices.Clone(about), s.Station, "", "", "", noted(papers.Stations[s.Station]), b.Kind.Title())
		if s.Agreed() {
			row[len(about)+2], row[len(about)+3] = s.First.Count.Issued, s.First.Count.Returned
		}
		if why := b.WhyLeftOut(s); why != "" {
			rows = append(rows, append(row, "", "", "", "", why))
		} else if s.Agreed() {
			rows = append(rows, row)
		}
	}

	issued, returned, _ := count.Held{Ballot: b, Sheets: sheets}.Turnout()
	q := quorumView(b, sheets)
	total := append(slices.Clone(about), "全部", b.Election.Voters, issued, returned, noted(papers.Came),
		b.Kind.Title(), q.Took, q.Share, blankIfZero(q.Need), blankIfZero(q.Missing), outcome.Label)
	void := slicex.Sum(b.VoidStations(), func(station string) int { return papers.Stations[station] })
	if void > 0 {
		total = append(total, fmt.Sprintf("领票登记含票箱作废的投票站的 %d 人", void))
	}

	return append(rows, total)
}

func blankIfZero(n int64) any {
	if n == 0 {
		return ""
	}
	return n
}

// countCells returns a spreadsheet row for each person in a ballot's result, or a single row of ballot totals
// if it lists nobody.
func countCells(c record.Case, b ElectionBallot, result rules.ElectionResult, rulings electing.Rulings) (rows [][]any) {
	about := []any{c.Title, c.Number, b.Day, b.Title, b.Result.Issued, b.Result.Returned}
	for _, o := range b.Result.Offices {
		for _, v := range o.Votes {
			elected := ""
			switch {
			case !v.Elected:
			case !b.Result.Confirmed:
				elected = unconfirmedLabel
			case o.Office == rules.Recalled:
				elected = "罢免通过"
			default:
				elected = "当选"
			}
			rows = append(rows, append(slices.Clone(about), o.Label, o.Seats, v.Name, v.For, elected,
				blankIfZero(o.Need), blankIfZero(v.Missing), b.Outcome.Label))
			if why := whyNoSeat(result, rulings, o.Office, v.Name); why != "" {
				rows[len(rows)-1] = append(rows[len(rows)-1], why)
			}
		}
	}

	if len(rows) == 0 {
		return [][]any{about}
	}
	return rows
}

// whyNoSeat returns why a person with enough votes for an office is not marked as elected, or "" if
// that does not apply.
func whyNoSeat(result rules.ElectionResult, rulings electing.Rulings, office rules.Office, name string) string {
	for _, o := range result.Offices {
		switch {
		case o.Office != office:
		case slices.Contains(o.Retired, name):
			return "已经不是候选人"
		case slices.Contains(o.Related, name):
			return "近亲属已经当选"
		case slices.Contains(o.Voided, name), slices.Contains(o.Elected, name) && rulings.Unseats(name):
			return "当选无效"
		}
	}
	return ""
}
