package polls

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// This file exports the table of households and their choices (表决明细表), which the housing authority asks for.

const (
	// maxTableVoters limits the table, because a workbook is built in memory.
	maxTableVoters = 20_000

	areaHead     = "专有部分面积（平方米）"
	castAtHead   = "投票或录入时间"
	minuteLayout = "2006-01-02 15:04"

	unannouncedTable = "本次表决的公告和表决票未告知表决人本表可能报送住房城乡建设主管部门。对外提供前，请先告知表决人。"
)

// ChoicesXLSX exports each voter's choice in a counted vote, for those who may read choices. It records a reading of
// the roll and an export.
func (h *Handlers) ChoicesXLSX(ctx context.Context, in *PollPath) (*rest.Stream, error) {
	m, err := h.loadForChoiceAccess(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if err := checkChoiceTable(m.poll); err != nil {
		return nil, err
	}

	voters, err := h.Store.Voters(ctx, in.Number, ballot.VoterFilter{}, "", maxTableVoters)
	if err != nil {
		return nil, err
	}
	arrivals, err := h.Store.Arrivals(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	sheets, err := h.Store.Sheets(ctx, in.Number, ballot.PaperAside, "", maxTableVoters)
	if err != nil {
		return nil, err
	}
	review, err := h.loadReview(ctx, m.poll)
	if err != nil {
		return nil, err
	}

	title := in.Number + " 表决明细表"
	file, err := rest.Workbook(ctx, title, []spreadsheet.Worksheet{
		buildChoicesSheet(m.poll, review, voters, arrivals, sheets),
		buildTotalsSheet(m.poll),
		buildAboutSheet(m, m.poll.Outcome(review), h.Clock.Now()),
	}, castAtHead)
	if err != nil {
		return nil, err
	}

	if err := h.Readings.Read(ctx, m.kase); err != nil {
		return nil, err
	}

	record.NoteExport(ctx, record.AuditEntry{What: "导出表决明细表", Thing: in.Number, Name: m.kase.Title}, nil)
	return file, nil
}

// checkChoiceTable returns a refusal unless a vote has a table of choices.
func checkChoiceTable(p ballot.Poll) error {
	switch {
	case p.Platform != "":
		return procedure.Conflictf(ballot.CodeTerms, "本次表决在官方平台进行，各户的表决意见请从该平台导出。")
	case !isExportable(p):
		return procedure.Conflictf(ballot.CodeNotOpen, "表决结束并完成计票后，方可导出表决明细表。")
	case p.Voters > maxTableVoters:
		return procedure.Invalidf("export.many", "表决人超过 %d 名，无法导出表决明细表。", maxTableVoters)
	}
	return nil
}

// buildChoicesSheet returns a row for each voter, and a last row with their sum. Its notes are on this sheet, because
// it is the one that is printed and handed in. papers are the ballots that were set aside or entered again.
func buildChoicesSheet(
	p ballot.Poll, review ballot.Review, voters []ballot.Voter, arrivals []ballot.Arrival, papers []ballot.PaperBallot,
) spreadsheet.Worksheet {
	arrivalOf := make(map[string]ballot.Arrival, len(arrivals))
	for _, a := range arrivals {
		arrivalOf[a.Voter] = a
	}
	paperOf := make(map[string]ballot.PaperBallot, len(papers))
	for _, paper := range papers {
		paperOf[paper.Voter] = paper
	}
	objectionOf, unplaced := markObjections(p, review, voters)

	sheet := spreadsheet.Worksheet{
		Name:  "表决明细",
		Texts: []float64{8, 26, 18, 18, 12, 8, 12, 16, 18, 26, 12},
		Heads: []any{"票号", "地址", "房号", "姓名", "投票人", "票数", "表决意见", "投票方式", castAtHead, "备注", areaHead},
	}

	var all rules.Weight
	for _, v := range voters {
		all.Heads += v.Weight.Heads
		all.Area += v.Weight.Area

		way, at := describeArrival(v, arrivalOf[v.No])
		sheet.Rows = append(sheet.Rows, []any{
			v.No,
			v.Address,
			strings.Join(v.Units, "、"),
			strings.Join(v.Names, "、"),
			v.Speaker,
			v.Weight.Heads,
			describeChoice(v),
			way,
			at,
			writeRemark(v, paperOf[v.No], p.Result.Verdict.Silent, objectionOf[v.No]),
			areaCell(v.Weight),
		})
	}
	sheet.Rows = append(sheet.Rows, []any{"合计", "", "", "", "", all.Heads, "", "", "", "", areaCell(all)})

	sheet = placeAreas(sheet, p, slices.Index(sheet.Heads, "票数"))
	for _, note := range listTableWarnings(p, review, unplaced) {
		sheet.Rows = append(sheet.Rows, []any{"注", note})
	}
	return sheet
}

// placeAreas moves a sheet's last column, which holds areas, to an index, or drops it if the vote counts no areas.
func placeAreas(s spreadsheet.Worksheet, p ballot.Poll, index int) spreadsheet.Worksheet {
	isKept := p.Options.Counting == rules.ByOwner
	s.Heads = moveLast(s.Heads, index, isKept)
	s.Texts = moveLast(s.Texts, index, isKept)
	for i, row := range s.Rows {
		s.Rows[i] = moveLast(row, index, isKept)
	}
	return s
}

func moveLast[T any](cells []T, index int, isKept bool) []T {
	last := len(cells) - 1
	if !isKept {
		return cells[:last]
	}
	return slices.Insert(cells[:last], index, cells[last])
}

// areaCell returns an area as a number of square metres.
func areaCell(w rules.Weight) any { return float64(w.Area) / 100 }

// describeChoice returns a voter's choice, or why there is none, in the words of the result's parts.
func describeChoice(v ballot.Voter) string {
	if v.Uncounted != "" {
		return "交票未计入"
	}
	return cmp.Or(v.Choice.Label(), "未表决")
}

// describeArrival returns how and when a voter's ballot came in. Both are empty if none counts.
func describeArrival(v ballot.Voter, a ballot.Arrival) (way, at string) {
	if v.Choice == "" {
		return "", ""
	}

	way = v.Channel.Label()
	if a.IsByProxy {
		way += "（受托代投）"
	}
	return way, a.At.In(calendar.Zone).Format(minuteLayout)
}

// writeRemark returns a voter's cell 备注. objection is the voter's remark from markObjections.
func writeRemark(v ballot.Voter, paper ballot.PaperBallot, rule rules.Silent, objection string) string {
	parts := []string{objection, describeReplacement(v, paper), describeUncounted(v, paper), describeSilence(v, rule)}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), "；")
}

// describeReplacement says why the ballot that counts has replaced another. It is empty for a voter's first ballot.
func describeReplacement(v ballot.Voter, paper ballot.PaperBallot) string {
	switch {
	case v.N <= 1:
		return ""
	case v.Channel == ballot.Web:
		return "网上重新投票，以最后一次为准"
	case slices.ContainsFunc(paper.Earlier, func(e ballot.EarlierPaper) bool { return e.Counted }):
		return "经两人重新录入，以重新录入的为准"
	}
	return "此前已在网上投票，以" + v.Channel.Label() + "票为准"
}

// describeUncounted says why a ballot that a voter has handed in does not count. It is empty if there is none.
func describeUncounted(v ballot.Voter, paper ballot.PaperBallot) string {
	switch {
	case paper.Uncounted() == ballot.UncountedAside && paper.Aside != nil:
		return "所交表决票未计入：" + paper.Aside.Reason
	case v.Uncounted == ballot.UncountedWaiting:
		return "所交表决票未计入：未经两人录入一致"
	}
	return ""
}

// describeSilence says how the rule counts a voter who has no ballot. It is empty if he does not take part.
func describeSilence(v ballot.Voter, rule rules.Silent) string {
	switch {
	case v.Choice != "":
		return ""
	case rule == rules.SilentAbstains && v.Signed:
		return "已签收或已打开投票页，计入弃权"
	case rule == rules.SilentFollows:
		return "按规则计入多数意见"
	}
	return ""
}

// listTableWarnings returns what a reader must know before relying on the table or passing it on. unplaced is
// that of markObjections.
func listTableWarnings(p ballot.Poll, review ballot.Review, unplaced int) []string {
	var warnings []string
	if contested := p.DescribeObjections(review); contested != "" {
		warnings = append(warnings, contested)
	}
	if unplaced > 0 {
		warnings = append(warnings, fmt.Sprintf("成立的异议中有 %d 件未指明涉及哪一户，未在备注中标注。", unplaced))
	}
	if p.State != ballot.Final {
		warnings = append(warnings, p.Outcome(review).Text)
	}
	if !p.AnnouncesTable() {
		warnings = append(warnings, unannouncedTable)
	}
	return warnings
}

// buildTotalsSheet returns the parts of the stored result, with the areas that the public may not get.
func buildTotalsSheet(p ballot.Poll) spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{Name: "汇总", Texts: []float64{48, 10, 14}, Heads: []any{"表决意见", "票数", areaHead}}
	for _, part := range append(p.Result.Parts(), ballot.Part{Name: "合计", Weight: p.Result.Totals.All}) {
		sheet.Rows = append(sheet.Rows, []any{part.Name, part.Weight.Heads, areaCell(part.Weight)})
	}
	return placeAreas(sheet, p, len(sheet.Heads)-1)
}

// buildAboutSheet says of which vote the table is, and who has exported it.
func buildAboutSheet(m loadedPoll, outcome ballot.PollOutcome, now time.Time) spreadsheet.Worksheet {
	p := m.poll
	return spreadsheet.Worksheet{
		Name:  "说明",
		Texts: []float64{12, 80},
		Heads: []any{"项目", "内容"},
		Rows: [][]any{
			{"编号", p.Number},
			{"事项", p.Title},
			{"小区", p.Estate},
			{"组织单位", cmp.Or(p.Host, m.kase.UnitName)},
			{"表决事项", p.Question},
			{"状态", outcome.Text},
			{"计票结果", outcome.Qualify(p.Result.Tally().Text)},
			{"时间", "网上票为投票时间，纸质票和入户票为复录时间。更改过的，以计入的表决票为准。"},
			{"保密", "本表含个人信息和各户的表决意见，不得张贴或公开。"},
			{"导出", m.who.User.Name + "，" + now.In(calendar.Zone).Format(minuteLayout)},
		},
	}
}
