package grant

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// This file validates the form of a call for grant proposals at each stage. Each problem is reported as a finding,
// which either blocks the form or only warns the user.

// Context is what a form is validated against.
type Context struct {
	Now         time.Time
	Today       calendar.Date
	Calendar    *calendar.Calendar
	Pack        rules.Pack
	Communities []string                // the street's active communities
	Offered     []purchases.OpenedOffer // the online proposals of all rounds, once they are opened
	Served      []string                // the names of the communities with a need
	Screened    []Proposal              // the proposals as the screening registered them
	Objected    int                     // the letters that wait for the stage Objections
}

// checker collects the findings on a form at a stage.
type checker struct {
	Context
	form Form
	procedure.Findings
	derived map[string]any // the values that are stored with the answer
}

// blockOnRuleError adds any non-nil error as a blocking finding at field. A rules.Error keeps its own code.
func (ch *checker) blockOnRuleError(field string, err error) {
	if own, ok := errors.AsType[*rules.Error](err); ok {
		ch.Block(own.Code, field, "%s", own.Text)
	} else if err != nil {
		ch.Block("grant.rule", field, "%v", err)
	}
}

func (ch *checker) packFigure(key string) int64 { return ch.Pack.Figures[key].Value }

// stageCheck holds the functions that process the form at a stage. Only check is required.
type stageCheck struct {
	// load adds to the context what only this stage needs.
	load func(i intake, ctx context.Context, f Form, number string, c *Context) error
	// propose returns values for the fields that nobody has filled in yet.
	propose func(*checker) map[string]any
	check   func(*checker)
}

// stageChecks has the stages whose form is checked, by name; the empty stage is the filing.
var stageChecks = map[string]stageCheck{
	"":            {propose: (*checker).filingDefaults, check: (*checker).checkFiling},
	Revision.Name: {check: (*checker).checkFiling},
	Notice.Name:   {load: intake.loadServed, propose: (*checker).noticeDefaults, check: (*checker).checkNotice},
	Change.Name:   {check: (*checker).checkChange},
	Screening.Name: {
		load:    intake.loadOffered,
		propose: (*checker).proposeMissingRows,
		check:   (*checker).checkScreening,
	},
	Review.Name:     {load: intake.loadScreened, check: (*checker).checkReview},
	Selection.Name:  {propose: (*checker).selectionDefaults, check: (*checker).checkSelection},
	Objections.Name: {load: intake.loadObjected, check: (*checker).checkObjections},
}

// Check validates a form at a stage; the empty stage is the filing.
func Check(f Form, stage string, c Context) (result hook.Check) {
	at, checked := stageChecks[stage]
	if !checked {
		return result
	}
	if at.propose != nil {
		result.Proposed = at.propose(&checker{Context: c, form: f})
	}
	ch := checker{Context: c, form: f}
	at.check(&ch)
	result.Findings = ch.Findings
	result.Derived = ch.derived

	switch stage {
	case Notice.Name:
		ch.postponeProjects(&result, ch.earliestClosing(ch.Today))
	case Change.Name:
		ch.postponeClosing(&result)
	case Screening.Name:
		result.Next = f.describeAfterScreening()
	}
	return result
}

// postponeClosing proposes the earliest closing day that a correction allows, in place of one that is too near.
func (ch *checker) postponeClosing(result *hook.Check) {
	closing := ch.earliestClosingAfterChange()
	if ch.form.Last.IsZero() || !ch.form.Last.Before(closing) {
		return
	}

	result.Proposed = map[string]any{"last": closing}
	result.Outdated = []string{"last"}
	ch.postponeProjects(result, closing)
}

// postponeProjects proposes a later time of the same length for projects that would begin before the call can close.
func (ch *checker) postponeProjects(result *hook.Check, closing calendar.Date) {
	f := ch.form
	if f.From.IsZero() || f.Until.IsZero() || closing.Before(f.From) {
		return
	}

	from := calendar.Date{Year: closing.Year, Month: closing.Month, Day: 1}.AddMonths(1)
	if result.Proposed == nil {
		result.Proposed = map[string]any{}
	}
	result.Proposed["from"] = from
	result.Proposed["until"] = purchases.MovedEnd(f.From, f.Until, from)
	result.Outdated = append(result.Outdated, "from", "until")
}

// describeAfterScreening says what follows a screening that too few proposals have passed, and otherwise nothing.
func (f Form) describeAfterScreening() string {
	switch passed := f.Facts("", nil).Passed; {
	case passed == 0:
		return "下一步：无合格申报，由街道负责人决定延长征集或终止征集。"
	case passed < f.Expected:
		return "下一步：合格的申报少于预计资助的项目数，由街道负责人决定延长征集或按现有申报评审。"
	}
	return ""
}

// filingDefaults returns the rule pack's score table as the suggested value of the field criteria, or nil if the
// form has criteria.
func (ch *checker) filingDefaults() map[string]any {
	if len(ch.form.Criteria) > 0 {
		return nil
	}
	var lines []purchases.Criterion
	for _, key := range []string{"score_need", "score_plan", "score_team", "score_budget", "score_lasting"} {
		lines = append(lines, purchases.Criterion{Name: ch.Pack.Figures[key].Title, Most: ch.packFigure(key)})
	}
	return map[string]any{"criteria": lines}
}

func (ch *checker) checkFiling() {
	f := ch.form
	ch.RequireText("title", "名称", f.Title, 60)
	ch.checkNeeds()
	ch.Findings = append(ch.Findings, f.Contact.Check("contact", "征集单位")...)
	ch.RequireText("source", "资金来源", f.Source, 80)
	ch.RequireText("conditions", "申报条件", f.Conditions, 2000)
	ch.blockOnRuleError("budget", rules.CheckMoney("总预算", f.Budget))
	ch.blockOnRuleError("ceiling", rules.CheckMoney("单个项目资助上限", f.Ceiling))
	if f.Ceiling > f.Budget {
		ch.Block("grant.ceiling", "ceiling", "单个项目资助上限 %s 元超过总预算 %s 元",
			rules.Yuan(f.Ceiling), rules.Yuan(f.Budget))
	}
	if f.Expected < 1 || f.Expected > 200 {
		ch.Block("grant.expected", "expected", "预计资助的项目须在 1 至 200 个之间")
	}

	ch.checkTerm()
	ch.blockOnRuleError("criteria", f.scoringRules().CheckTable())
}

func (ch *checker) checkNeeds() {
	if len(ch.form.Needs) == 0 {
		ch.Block("form.required", "needs", "请写明至少一个社区的需求")
	}
	seen := map[Need]bool{}
	for i, n := range ch.form.Needs {
		if !slices.Contains(ch.Communities, n.Community) {
			ch.Block("grant.community", purchase.CellPath("needs", i, "community"),
				"第 %d 项：请选择本街道的社区，其他社区由其所属街道征集", i+1)
		}
		for _, t := range []struct {
			name, text string
			most       int
		}{{name: "服务方向", text: n.Field, most: 30}, {name: "需求", text: n.Text, most: 1000}} {
			if strings.TrimSpace(t.text) == "" || utf8.RuneCountInString(t.text) > t.most {
				ch.Block("form.required", "needs", "第 %d 项：请填写%s，最多 %d 字", i+1, t.name, t.most)
			}
		}
		if seen[n] {
			ch.Block("grant.twice", "needs", "第 %d 项重复填写", i+1)
		}
		seen[n] = true
	}
}

// checkTerm checks the projects' dates, and blocks a start that is not after the earliest closing day of a
// call published today.
func (ch *checker) checkTerm() {
	if first := ch.earliestClosing(ch.Today); ch.checkProjectDates() && !ch.form.From.After(first) {
		ch.Block("grant.term", "from", "按今日发布公告计算，申报最早于%s截止，项目须在此后开始", first.Long())
	}
}

// checkProjectDates blocks dates that are missing, reversed, too far apart or too far ahead, and reports
// whether they are valid.
func (ch *checker) checkProjectDates() bool {
	f := ch.form
	switch most := int(ch.packFigure("project_term")); {
	case f.From.IsZero() || f.Until.IsZero():
		purchases.RequireTerm(&ch.Findings, "项目", f.From, f.Until)
	case f.Until.Before(f.From):
		ch.Block("grant.term", "until", "项目结束日期不得早于开始日期")
	case !f.Until.Before(f.From.AddMonths(most)):
		ch.Block("grant.term", "until", "项目最长 %d 个月，最迟%s结束（%s）",
			most, f.From.AddMonths(most).AddDays(-1).Long(), ch.Pack.Local.Citation("project_term"))
	case f.From.After(ch.Today.AddMonths(2 * most)):
		ch.Block("grant.term", "from", "项目开始日期过晚，不得晚于%s", ch.Today.AddMonths(2*most).Long())
	default:
		return true
	}
	return false
}

// earliestClosing returns the first day on which a call published on the given day can close. A calendar
// error blocks the form.
func (ch *checker) earliestClosing(published calendar.Date) calendar.Date {
	d, err := ch.Calendar.Deadline(published.Start(), calendar.Within(calendar.Period{
		N:    int(ch.packFigure("window")),
		Unit: calendar.Day,
	}), nil)
	ch.blockOnRuleError("last", err)
	return d.Day
}

// loadServed sets c.Served to the names of the communities with a need.
func (i intake) loadServed(ctx context.Context, f Form, _ string, c *Context) (err error) {
	c.Served, err = i.UnitNames(ctx, f.Communities()...)
	return err
}

// noticeDefaults returns the earliest closing day as the suggested value of the field last, or nil if that
// field is filled in.
func (ch *checker) noticeDefaults() map[string]any {
	if !ch.form.Last.IsZero() {
		return nil
	}
	return map[string]any{"last": ch.earliestClosing(ch.Today)}
}

// checkNotice checks the call's closing day against the minimum period and the projects' start, and sets the
// form field "served".
func (ch *checker) checkNotice() {
	ch.derived = map[string]any{"served": ch.Served}
	first := ch.earliestClosing(ch.Today)
	switch last := ch.form.Last; {
	case last.IsZero():
		ch.Block("form.required", "last", "请填写申报截止日")
	case last.Before(first):
		ch.Block("grant.window", "last", "申报期不得少于 %d 日，最早于%s截止（%s）",
			ch.packFigure("window"), first.Long(), ch.Pack.Local.Citation("window"))
	default:
		ch.checkClosingBeforeProjects(last)
		return
	}
	ch.Findings[len(ch.Findings)-1].Earliest = first.String()
}

// checkClosingBeforeProjects blocks a closing day (last) that is not before the projects' start, and checks
// the projects' dates.
func (ch *checker) checkClosingBeforeProjects(last calendar.Date) {
	if !last.Before(ch.form.From) {
		ch.Block("grant.window", "last", "申报截止日须早于项目开始日期（%s），请顺延项目时间", ch.form.From.Long())
	}
	ch.checkProjectDates()
}

// checkChange requires a correction's text, and a closing day that leaves the pack's working days from today and
// precedes the projects.
func (ch *checker) checkChange() {
	ch.RequireText("change", "更正的内容", ch.form.Change, 2000)
	if first := ch.earliestClosingAfterChange(); ch.form.Last.Before(first) {
		ch.Block("grant.late_change", "last", "距截止时间过近，申报截止日须至少顺延至%s（%s）",
			first.Long(), ch.Pack.Local.Citation("change"))
		return
	}
	ch.checkClosingBeforeProjects(ch.form.Last)
}

// earliestClosingAfterChange returns the first day on which a call that is corrected today may close.
func (ch *checker) earliestClosingAfterChange() calendar.Date {
	first, _ := ch.Calendar.AddWorkdays(ch.Today, int(ch.packFigure("change")))
	return first
}
