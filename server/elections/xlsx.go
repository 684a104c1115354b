package elections

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

type electionsExportInput struct {
	Unit string `query:"unit" maxLength:"32" doc:"the code of a unit, which includes everything below it"`
}

// partialTotalNote stands beside a total in the export of a reader who sees only some elections.
const partialTotalNote = "仅合计您可查看的选举，不是全部情况"

// electionsXLSX exports the board as a workbook: the schedules, counts and statistics of open and closed elections.
func (s *Service) electionsXLSX(ctx context.Context, in *electionsExportInput) (*rest.Stream, error) {
	votes := spreadsheet.Worksheet{
		Name:  "计票",
		Texts: []float64{36, 16, 12, 16},
		Heads: []any{
			"选举", "编号", "投票日", "场次", "发出选票", "收回选票", "职务", "应选", "姓名", "赞成票", "当选",
			"当选所需票数", "差几票", "本场结果", "说明",
		},
	}

	people := spreadsheet.Worksheet{
		Name:  "构成",
		Texts: []float64{36, 16, 12},
		Heads: []any{
			"选举", "编号", "选举日", "当选（人）", "妇女", "党员", "政治面貌未登记", "一肩挑", "外地户籍",
			"户籍未登记", "一肩挑未登记", "交叉任职", "交叉任职未确认", "平均年龄", "年龄未登记", "大专及以上",
			"学历未登记", "社区", "主任", "书记", "党组织委员（人）", "说明",
		},
	}

	turnouts := spreadsheet.Worksheet{
		Name:  "投票率",
		Texts: []float64{36, 16, 12, 20},
		Heads: []any{
			"选举", "编号", "投票日", "投票站", "名单人数", "发出选票", "收回选票", "领票登记", "场次", "参加投票",
			"投票率", "至少须参加", "还差（人）", "本场结果", "说明",
		},
	}

	groups := spreadsheet.Worksheet{
		Name:  "小组领票",
		Texts: []float64{36, 16, 12, 16, 12},
		Heads: []any{"选举", "编号", "投票日", "场次", "居民小组", "名单人数", "已领票"},
	}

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

	var progress []progressRow
	for i, c := range cases {
		p := planned[i]
		ballots, err := s.Counting.ElectionBallots(ctx, c.Number)
		if err != nil {
			return nil, err
		}

		if c.State.Open() || len(p.row.Line) > 0 { // a member's departure has no schedule
			p.row.Case.Case = c
			if len(ballots) > 0 {
				p.addLastBallot(&p.row, count.Held{Ballot: ballots[len(ballots)-1]})
				p.row.applyRulings(rulings.About(c.Number))
			}
			p.row.Rulings = rulingsOn(rulings, c, p.unit)
			kind, _ := s.Cases.Procedure(c.Kind)
			progress = append(progress, progressRow{ElectionRow: p.row, state: kind.StateName(c.State)})
		}

		for _, b := range ballots {
			sheets, err := s.Counting.CountSheets(ctx, c.Number, b.N)
			if err != nil {
				return nil, err
			}

			var papers electorate.Attendance
			if came[c.Number][b.N] > 0 {
				if papers, err = s.loadAttendance(ctx, c, b.N); err != nil {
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
				view := newBallotView(b, p.announced, rulings.About(c.Number), nil, "", false)
				view.Result.markVoided(ballots)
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
	totals, err := s.sumByStreet(ctx, in.Unit, cases, planned)
	if err != nil {
		return nil, err
	}

	caveat := s.describeView(ctx, in.Unit).Partial // last, since it counts the cases that could not be read
	total := append([]any{"合计", "", ""}, committees.Total.cells()...)
	if caveat != "" {
		total = append(total, "", "", "", "", partialTotalNote)
	}
	people.Rows = append(people.Rows, total)

	title := "换届选举 " + calendar.DateOf(s.Clock.Now()).String()
	sheets := []spreadsheet.Worksheet{
		buildProgressSheet(progress),
		turnouts,
		groups,
		votes,
		people,
		figures,
		meetings,
		totals.toWorksheet(),
		parties,
	}

	sheets = spreadsheet.WithCaveat(sheets, caveat)
	file, err := rest.Workbook(ctx, title, sheets, "选举日", "投票日", "日期")
	if err != nil {
		return nil, err
	}

	record.NoteExport(ctx, record.AuditEntry{What: "导出换届选举进度和计票", Thing: in.Unit}, caseNumbers(cases))
	return file, nil
}

// cells returns the figures in the order of the sheet's headings.
func (f CommitteeFigures) cells() []any {
	return []any{
		f.People, f.Women,
		blankIfUnknown(f.Party, f.PartyOpen, f.People), f.PartyOpen,
		blankIfUnknown(f.Both, f.BothOpen, f.Committees),
		blankIfUnknown(f.Elsewhere, f.HukouOpen, f.People), f.HukouOpen,
		f.BothOpen,
		blankIfUnknown(f.Cross, f.CrossOpen, f.People), f.CrossOpen,
		f.averageCell(), f.People - f.AgeKnown,
		blankIfUnknown(f.College, f.EducationOpen, f.People), f.EducationOpen,
	}
}

// blankIfUnknown returns the cell of n among all people. It is blank if the fact is unknown (open) of every one.
func blankIfUnknown(n, open, all int) any {
	if all > 0 && open == all {
		return ""
	}
	return n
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

	issued, returned, counted := count.Held{Ballot: b, Sheets: sheets}.Turnout()
	q := quorumView(b, sheets)
	if counted == 0 && b.Result == nil { // nobody knows yet how many have voted
		return append(rows, append(slices.Clone(about), "全部", b.Election.Voters, "", "", noted(papers.Came),
			b.Kind.Title(), "", "", blankIfZero(q.Need), "", outcome.Label))
	}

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
func countCells(
	c record.Case,
	b ElectionBallot,
	result rules.ElectionResult,
	rulings elections.Rulings,
) (rows [][]any) {
	about := []any{c.Title, c.Number, b.Day, b.Title, b.Result.Issued, b.Result.Returned}
	for _, o := range b.Result.Offices {
		for _, v := range o.Votes {
			elected := ""
			switch {
			case !v.Elected:
			case !b.Result.Confirmed:
				elected = unconfirmedLabel
			case rulings.IsInDoubt():
				elected = elections.DoubtLabel
			case o.Office == rules.Recalled:
				elected = "罢免通过"
			default:
				elected = "当选"
			}
			rows = append(rows, append(slices.Clone(about), o.Label, o.Seats, v.Name, v.For, elected,
				blankIfZero(o.Need), blankIfZero(v.Missing), b.Outcome.Label))
			if why := cmp.Or(v.Ruled, whyNoSeat(result, o.Office, v.Name)); why != "" {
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
func whyNoSeat(result rules.ElectionResult, office rules.Office, name string) string {
	for _, o := range result.Offices {
		switch {
		case o.Office != office:
		case slices.Contains(o.Retired, name):
			return "已经不是候选人"
		case slices.Contains(o.Related, name):
			return "近亲属已经当选"
		case slices.Contains(o.Voided, name):
			return "当选无效"
		}
	}
	return ""
}
