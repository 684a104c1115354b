package polls

import (
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/document"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

//go:embed templates/tally.txt
var tallyTemplate string

var pollProcedures = []procedure.Kind{"consent"}

var legalKinds = map[ballot.LegalKind]string{
	ballot.Owners278: "业主共同决定",
	ballot.Resident:  "居民表决",
	ballot.UnitLift:  "单元加装电梯",
}

// tallySheet is the tally sheet (计票表) that the counters and the witness sign.
type tallySheet struct {
	printedPoll
	LegalKind string      `doc:"性质" help:"如：业主共同决定"`
	RuleTitle string      `doc:"规则" help:"表决规则的名称"`
	Extended  int         `doc:"延期次数" help:"未延期时为 0"`
	Counted   string      `doc:"计票时间" help:"日期和时间"`
	Internal  bool        `doc:"不得张贴,required" help:"表中含有不对外公布的面积"`
	Heads     string      `doc:"计数名称" help:"人数或户数"`
	ByArea    bool        `doc:"按面积" help:"同时按专有部分面积计票"`
	Rows      []countRow  `doc:"票数,required" help:"清册总数、收回的有效票、各选项和未表决等情况"`
	Channels  string      `doc:"途径" help:"网上、纸质、入户表决票的张数；官方平台的结果无此项"`
	Marks     string      `doc:"补录和不计入" help:"截止后录入的票数，以及注明原因不计入的票数"`
	Tests     []tallyTest `doc:"比例" help:"规则要求的各项比例"`
	Outcome   string      `doc:"结论,required" help:"如：通过"`
	Remarks   []string    `doc:"附注" help:"成立的异议和街道的决定、另须满足的条件、提示和官方平台的证书"`
	Proof     string      `doc:"核对信息" help:"清册的版本和核对码，投票记录的条数和核对码"`
	Printed   string      `doc:"打印时间" help:"日期和时间"`
}

type tallyTest struct {
	Title     string `doc:"名称" help:"比例名称"`
	Shown     string `doc:"数值" help:"百分比和分数"`
	Threshold string `doc:"要求" help:"如：不少于 2/3"`
	Decides   bool   `doc:"作为依据" help:"参与比例未达标时，同意比例不作为判定依据"`
	Met       bool   `doc:"达到" help:"已达到要求"`
}

// countRow is one line of the count, on the tally sheet and on the public page.
type countRow struct {
	Name  string `doc:"类别" help:"如：同意"`
	Heads string `doc:"数量" help:"人数或户数"`
	Area  string `doc:"面积" help:"平方米，或“不公布”"`
	Share string `doc:"占清册" help:"数量和面积的百分比，向下取整"`
}

// newCountRow formats weight w and its percentage of all as a row of the count. With withheld, the row shows no area.
func newCountRow(name string, w, all rules.Weight, withheld bool) countRow {
	row := countRow{
		Name:  name,
		Heads: rules.Thousands(w.Heads),
		Area:  "不公布",
		Share: rules.PercentFloor(w.Heads, all.Heads),
	}
	if withheld {
		return row
	}
	row.Area = formatArea(w.Area)
	if all.Area > 0 {
		row.Share += " / " + rules.PercentFloor(w.Area, all.Area)
	}
	return row
}

// countRows returns the lines of a result: the whole roll, and then the parts that add up to it.
func countRows(r ballot.Result) []countRow {
	all := r.Totals.All
	rows := []countRow{newCountRow("清册总数", all, all, false)}
	for _, part := range r.Parts() {
		rows = append(rows, newCountRow(part.Name, part.Weight, all, part.IsAreaWithheld))
	}
	return rows
}

func (h *Handlers) defineTallySheet() document.Kind {
	return document.Define(document.Spec[tallySheet]{
		Key:        "poll.tally",
		Title:      "计票表",
		Procedures: pollProcedures,
		Template:   tallyTemplate,
		NoArchive:  true,
		OnePage:    true,
		Sample: tallySheet{
			printedPoll: samplePoll,
			LegalKind:   "居民表决",
			RuleTitle:   "过半数同意",
			Heads:       "户数",
			Outcome:     "通过",
			Rows: []countRow{
				{Name: "清册总数", Heads: "80", Share: "100.00%"},
				{Name: "同意", Heads: "60", Share: "75.00%"},
			},
			Tests: []tallyTest{{
				Title:     "同意的户数占全体的比例",
				Shown:     "75.00%（60/80）",
				Threshold: "超过 1/2",
				Decides:   true,
				Met:       true,
			}},
		},
		MayRead: func(ctx context.Context, c document.Case) error {
			_, err := h.loadPoll(ctx, c.Number)
			return err
		},
		List: func(ctx context.Context, c document.Case) ([]document.Document[tallySheet], error) {
			p, err := h.Store.Poll(ctx, c.Number)
			switch {
			case err != nil, p.Result == nil && p.State == ballot.Void:
				return nil, err
			case p.Result == nil:
				return []document.Document[tallySheet]{{WaitsFor: "表决截止并计票后"}}, nil
			}
			read := func(ctx context.Context) (tallySheet, error) { return h.buildTallySheet(ctx, c.Number) }
			return []document.Document[tallySheet]{{At: p.Result.At, Data: read}}, nil
		},
	})
}

// buildTallySheet returns the template data of the tally sheet. It takes them from Board, which leaves out the areas
// that the session may not read.
func (h *Handlers) buildTallySheet(ctx context.Context, number string) (tallySheet, error) {
	board, err := h.Board(ctx, &PollPath{Number: number})
	if err != nil {
		return tallySheet{}, err
	}

	currentBoard := board.Body
	poll := board.Body.Poll
	r := board.Body.Poll.Result
	if r == nil {
		return tallySheet{}, procedure.Conflictf(ballot.CodeResult, "尚未计票。")
	}

	verdict := r.Verdict
	sheet := tallySheet{
		LegalKind: legalKinds[poll.LegalKind],
		RuleTitle: poll.Rule.Title,
		Extended:  poll.Extended,
		Counted:   formatDateTime(r.At),
		Internal:  poll.WithholdAreas && !r.AreasWithheld,
		Heads:     headUnit(poll.Options.Counting) + "数",
		ByArea:    poll.Options.Counting == rules.ByOwner,
		Rows:      slices.Insert(countRows(*r), 1, newCountRow("收回有效票", r.Cast(), r.Totals.All, false)),
		Marks:     r.Marks(),
		Outcome:   currentBoard.Conclusion,
		Proof: fmt.Sprintf("清册第 %d 版，核对码 %s。投票记录 %s 条（含改票和截止记录），核对码 %s。",
			r.Roll, r.Fingerprint, rules.Thousands(r.Leaves), r.Root),
		Printed: formatDateTime(currentBoard.Now),
	}

	for _, test := range verdict.Tests {
		sheet.Tests = append(sheet.Tests, tallyTest{
			Title:     test.Title,
			Shown:     test.Shown,
			Threshold: formatThreshold(test.Ratio),
			Decides:   test.Decides,
			Met:       test.Met,
		})
	}

	if currentBoard.Contested != "" {
		sheet.Remarks = append(sheet.Remarks, currentBoard.Contested)
	}
	if len(verdict.Conditions) > 0 {
		sheet.Remarks = append(sheet.Remarks, "另须："+strings.Join(verdict.Conditions, "；")+"。")
	}
	if verdict.Warning != "" {
		sheet.Remarks = append(sheet.Remarks, verdict.Warning)
	}
	if verdict.Art278 != nil {
		sheet.Remarks = append(sheet.Remarks, verdict.Art278.Text)
	}

	if poll.Imported != nil {
		sheet.Remarks = append(sheet.Remarks,
			"本结果由 "+poll.Imported.Platform+" 认证，证书 "+poll.Imported.Document+"。")
	} else {
		var channels []string
		for _, c := range currentBoard.Channels {
			channels = append(channels, c.Label+" "+rules.Thousands(c.Ballots)+" 张")
		}
		sheet.Channels = strings.Join(channels, "，")
	}

	sheet.printedPoll, err = h.describePoll(ctx, poll)
	return sheet, err
}
