package polls

import (
	"context"
	"fmt"
	"net/url"
	"slices"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// completeBrief adds to a task's brief, the summary that its holder reads before deciding. It adds the result of the
// vote, once it is counted, the objections that the stage decides on, and a link to the page on which the stage's work
// is done. For the printed approval form, stage is empty and the public result is used.
func (h *Handlers) completeBrief(ctx context.Context, kase record.Case, stage string, b *hook.Brief) error {
	if isAboutWorks(stage) {
		return nil
	}

	m, err := h.loadPoll(ctx, kase.Number)
	if procedure.AsError(err) != nil { // the workflow has not created the poll yet
		return nil
	}
	if err != nil {
		return err
	}

	if err := h.addObjections(ctx, m, stage, b); err != nil {
		return err
	}

	result := m.poll.Result
	if stage == "" || m.secrecy().Restricted {
		result = m.poll.PublicResult()
	}
	if result != nil {
		outcome, err := h.loadOutcome(ctx, m.poll)
		if err != nil {
			return err
		}
		b.Headline = "计票结果：" + outcome.Conclusion(*result)
		addResult(b, *result)
	}
	if stage == polls.RulingStage {
		warnOfPublishedGround(b)
		addSample(m.poll, b)
		if err := h.addPrinters(ctx, m.poll, b); err != nil {
			return err
		}
	}

	warnOfSpotCheck(m.poll, stage, b)
	if err := h.addReceivedPaper(ctx, m.poll, stage, b); err != nil {
		return err
	}

	board := "/polls/" + url.PathEscape(kase.Number)
	switch {
	case slices.Contains([]string{"roll", polls.RollObjectionsStage}, stage):
		b.AddLink("清册和异议", "%s?tab=roll", board)
	case slices.Contains([]string{voting.SecondEntryStage, "count", witnessStage}, stage):
		b.AddLink("已录入表决票", "%s?tab=ballots", board)
	case stage == "certify":
		b.AddLink("录入认证结果", "%s", board)
	case stage == polls.SettleStage, stage == polls.RulingStage:
		b.AddLink("异议记录", "%s?tab=objections", board)
	}

	if stage == polls.RollObjectionsStage {
		return h.warnOfUncorrectedRoll(ctx, kase.Number, b)
	}
	return nil
}

// isAboutWorks reports whether a stage follows the start of the building works, so that it no longer needs the count.
func isAboutWorks(stage string) bool {
	return slices.Contains([]string{"works", "accounts", "appraisal", "rectify"}, stage)
}

// addObjections adds the objections that a stage decides on, as its holder may read them. The unanswered ones come
// first. A ruling gets only those that were upheld.
func (h *Handlers) addObjections(ctx context.Context, m loadedPoll, stage string, b *hook.Brief) error {
	about := map[string]string{
		polls.RollObjectionsStage: "roll",
		polls.SettleStage:         "result",
		polls.RulingStage:         "result",
	}[stage]
	if about == "" {
		return nil
	}
	objections, err := h.loadObjections(ctx, m, about)
	if err != nil {
		return err
	}

	var open, answered []hook.BriefRow
	for _, o := range objections {
		switch {
		case o.Upheld:
			answered = append(answered, hook.BriefRow{Cells: []string{o.Text, "异议成立：" + o.Answer}})
		case stage == polls.RulingStage:
		case o.Answered == nil:
			open = append(open, hook.BriefRow{Cells: []string{o.Text, "未答复"}})
		default:
			answered = append(answered, hook.BriefRow{Cells: []string{o.Text, "异议不成立：" + o.Answer}})
		}
	}

	const mostUnfolded = 5
	rows := slices.Concat(open, answered)
	title := fmt.Sprintf("异议 %d 件，其中 %d 件未答复", len(rows), len(open))
	if stage == polls.RulingStage {
		title = fmt.Sprintf("成立的异议 %d 件", len(rows))
	}
	b.AddTable(hook.BriefTable{
		Title:   title,
		Folded:  len(rows) > mostUnfolded,
		Columns: []hook.BriefColumn{{Title: "异议内容"}, {Title: "答复"}},
		Rows:    rows,
	})
	return nil
}

// addResult adds the fraction of each threshold that decides a vote, and the parts of the roll.
func addResult(b *hook.Brief, r ballot.Result) {
	counting := r.Totals.Counting
	tests := hook.NewTestTable()
	for _, t := range r.Verdict.Tests {
		least := t.Needed(counting) + "（" + t.Ratio.String() + "）"
		switch {
		case !t.Decides:
		case r.Withholds(t) && t.Met:
			tests.AddRow("同意票面积不予公布", least, "达到")
		case r.Withholds(t):
			tests.AddRow("同意票面积不予公布", least, "未达到")
		default:
			// Left is the amount reached, and Right is the total. A threshold that cannot be reached, as with a total
			// of zero, is a huge number. The bar gets one more than the total instead, which is still out of reach.
			tests.AddTest(hook.BriefBar{
				Value: t.Left,
				Need:  min(t.Ratio.Least(t.Right), t.Right+1),
				Total: t.Right,
			}, t.Fraction(counting), least)
		}
	}

	b.AddTable(tests)
	choices := hook.BriefTable{
		Columns: []hook.BriefColumn{
			{Title: "意见", Main: true},
			{Title: measureTitle(counting, rules.Heads), Numeric: true},
		},
	}

	if r.Totals.All.Area > 0 && !r.AreasWithheld {
		choices.Columns = append(choices.Columns, hook.BriefColumn{Title: "面积（平方米）", Numeric: true})
	}
	add := func(choice string, w rules.Weight) {
		choices.AddRow([]string{choice, rules.Thousands(w.Heads), formatArea(w.Area)}[:len(choices.Columns)]...)
	}
	for _, part := range r.Parts() {
		add(part.Name, part.Weight)
	}
	add("清册总数", r.Totals.All)
	b.AddTable(choices)
	if r.MissesArt278() {
		b.Findings.Warn("poll.art278", "", "%s。", r.Art278Caveat())
	}
	if r.Verdict.Warning != "" {
		b.Findings.Warn("poll.rule", "", "%s", r.Verdict.Warning)
	}

	for _, condition := range r.Verdict.Conditions {
		b.Findings.Warn("poll.condition", "", "除票数达标外，还须具备以下条件：%s", condition)
	}
}
