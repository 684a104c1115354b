package grant

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/rules"
)

// Context is what a form is judged by.
type Context struct {
	Today       calendar.Date
	Calendar    *calendar.Calendar
	Pack        rules.Pack
	Communities []string                // of the district, in use
	Offered     []procedure.OpenedOffer // in all rounds, once they are opened
}

// checker collects what stands against a form at a stage.
type checker struct {
	Context
	form     Form
	findings []procedure.Finding
}

func (k *checker) block(code, field, format string, args ...any) {
	k.findings = append(k.findings, procedure.Finding{Level: procedure.Block, Code: code, Field: field, Message: fmt.Sprintf(format, args...)})
}

// ruled takes up what package rules refuses.
func (k *checker) ruled(field string, err error) {
	var own *rules.Error
	switch {
	case errors.As(err, &own):
		k.block(own.Code, field, "%s", own.Text)
	case err != nil:
		k.block("grant.rule", field, "%v", err)
	}
}

func (k *checker) figure(key string) int64 { return k.Pack.Figures[key].Value }

// Check says what stands against a form at a stage; the empty stage is the filing.
func Check(f Form, stage string, c Context) []procedure.Finding {
	k := checker{Context: c, form: f}
	at := map[string]func(){
		"": k.filing, Revision.Name: k.filing, Notice.Name: k.notice, Change.Name: k.change, Screening.Name: k.screening,
		Review.Name: k.review, Selection.Name: k.selection,
	}
	if check := at[stage]; check != nil {
		check()
	}
	return k.findings
}

func (k *checker) text(field, name, text string, most int) {
	if n := utf8.RuneCountInString(text); strings.TrimSpace(text) == "" || n > most {
		k.block("form.required", field, "请填写%s，最多 %d 字", name, most)
	}
}

func (k *checker) filing() {
	f := k.form
	k.text("title", "名称", f.Title, 60)
	k.needs()
	k.text("source", "资金来源", f.Source, 80)
	k.text("conditions", "申报条件", f.Conditions, 2000)
	k.ruled("budget", rules.CheckMoney("总预算", f.Budget))
	k.ruled("ceiling", rules.CheckMoney("每个项目的上限", f.Ceiling))
	if f.Ceiling > f.Budget {
		k.block("grant.ceiling", "ceiling", "每个项目最多 %s 元，超过了总预算 %s 元", rules.Yuan(f.Ceiling), rules.Yuan(f.Budget))
	}
	if f.Expected < 1 || f.Expected > 200 {
		k.block("grant.expected", "expected", "预计资助的项目须在 1 至 200 个之间")
	}
	k.term()
	k.ruled("criteria", f.scoring().CheckTable())
}

func (k *checker) needs() {
	if len(k.form.Needs) == 0 {
		k.block("form.required", "needs", "请写明至少一个社区的需求")
	}
	seen := map[Need]bool{}
	for i, n := range k.form.Needs {
		if !slices.Contains(k.Communities, n.Community) {
			k.block("grant.community", "needs", "第 %d 项：请选择本区的社区", i+1)
		}
		for _, t := range []struct {
			name, text string
			most       int
		}{{"方向", n.Field, 30}, {"需求", n.Text, 1000}} {
			if strings.TrimSpace(t.text) == "" || utf8.RuneCountInString(t.text) > t.most {
				k.block("form.required", "needs", "第 %d 项：请填写%s，最多 %d 字", i+1, t.name, t.most)
			}
		}
		if seen[n] {
			k.block("grant.twice", "needs", "第 %d 项写了两次", i+1)
		}
		seen[n] = true
	}
}

// term leaves the time for proposals before the projects begin, and holds these to a year.
func (k *checker) term() {
	f, first := k.form, k.closing(k.Today)
	switch most := int(k.figure("project_term")); {
	case f.From.IsZero() || f.Until.IsZero():
		k.block("form.required", "until", "请填写项目开始和结束的日期")
	case f.Until.Before(f.From):
		k.block("grant.term", "until", "项目结束的日期早于开始的日期")
	case !f.Until.Before(f.From.AddMonths(most)):
		k.block("grant.term", "until", "项目最长 %d 个月，最迟%s结束（本平台设定）", most, f.From.AddMonths(most).AddDays(-1).Long())
	case f.From.After(k.Today.AddMonths(2 * most)):
		k.block("grant.term", "from", "项目开始的日期太远，最迟%s", k.Today.AddMonths(2*most).Long())
	case !f.From.After(first):
		k.block("grant.term", "from", "今天发布公告，申报也要到%s才截止，项目须在这以后开始", first.Long())
	}
}

// closing is the first day on which a call that is published on a day can end.
func (k *checker) closing(published calendar.Date) calendar.Date {
	d, err := k.Calendar.Deadline(published.Start(), calendar.Within(calendar.Period{N: int(k.figure("window")), Unit: calendar.Day}), nil)
	k.ruled("last", err)
	return d.Day
}

func (k *checker) notice() {
	first := k.closing(k.Today)
	switch last := k.form.Last; {
	case last.IsZero():
		k.block("form.required", "last", "请填写申报截止日")
	case last.Before(first):
		k.block("grant.window", "last", "申报至少 %d 日：最早%s截止（本平台设定）", k.figure("window"), first.Long())
	default:
		k.before(last)
		return
	}
	k.findings[len(k.findings)-1].Earliest = first.String()
}

// before keeps the end of the call ahead of the projects.
func (k *checker) before(last calendar.Date) {
	if !last.Before(k.form.From) {
		k.block("grant.window", "last", "申报截止日须早于项目开始的%s", k.form.From.Long())
	}
}

// change: one that comes late postpones the end.
func (k *checker) change() {
	k.text("change", "更正的内容", k.form.Change, 2000)
	if first, _ := k.Calendar.AddWorkdays(k.Today, int(k.figure("change"))); k.form.Last.Before(first) {
		k.block("grant.late_change", "last", "离截止太近：申报截止日至少顺延到%s（本平台设定）", first.Long())
		return
	}
	k.before(k.form.Last)
}

// screening: nobody who has handed in a proposal is left out, and whoever does not pass is told why.
func (k *checker) screening() {
	seen := map[string]bool{}
	for i, p := range k.form.Proposals {
		name := strings.TrimSpace(p.Name)
		switch {
		case name == "" || seen[name]:
			k.block("grant.name", "proposals", "第 %d 份没有写社会组织的名称，或者写了两次", i+1)
		case strings.TrimSpace(p.Title) == "":
			k.block("form.required", "proposals", "第 %d 份没有写项目名称", i+1)
		case rules.CheckMoney("", p.Price) != nil:
			k.block(rules.CodeMoney, "proposals", "第 %d 份没有写申请金额", i+1)
		case p.Passed && p.Price > k.form.Ceiling:
			k.block("grant.ceiling", "proposals", "%s申请 %s 元，超过上限 %s 元，不能通过初审", name, rules.Yuan(p.Price), rules.Yuan(k.form.Ceiling))
		case !p.Passed && strings.TrimSpace(p.Why) == "":
			k.block("grant.why", "proposals", "%s没有通过初审，请写明原因", name)
		}
		seen[name] = true
	}
	for _, o := range k.Offered {
		p, there := k.form.proposal(o.Name)
		switch {
		case !there:
			k.block("grant.left_out", "proposals", "%s递交了申报书，须登记；不合格的，不勾选「通过初审」", o.Name)
		case p.Price != o.Fen || p.Title != o.Project: // it has handed in another one since, or somebody has mistyped it
			k.findings = append(k.findings, procedure.Finding{Level: procedure.Warn, Code: "grant.differs", Field: "proposals",
				Message: fmt.Sprintf("%s网上递交的是《%s》，申请 %s 元，与登记的不同", o.Name, o.Project, rules.Yuan(o.Fen))})
		}
	}
}

// review: enough people judge, none of whom has to do with a proposal, and their sheets are whole.
func (k *checker) review() {
	k.screening() // an objection may have changed who passes
	f := k.form
	if n := int64(len(f.Judges)); n < k.figure("judges") || n%2 == 0 {
		k.block(rules.CodeCommittee, "judges", "评审人员须为 %d 人以上单数，现在 %d 人（本平台设定）", k.figure("judges"), n)
	}
	_, names := f.judged()
	seen := map[string]bool{}
	for i, j := range f.Judges {
		if strings.TrimSpace(j.Name) == "" || seen[j.Name] {
			k.block(rules.CodeCommittee, "judges", "第 %d 名评审人员没有姓名，或者写了两次", i+1)
		}
		seen[j.Name] = true
		for _, tie := range j.Ties {
			if slices.Contains(names, tie) {
				k.block(rules.CodeConflict, "judges", "%s与%s有利害关系，须回避并更换", j.Name, tie)
			}
		}
	}
	if slices.ContainsFunc(k.findings, func(found procedure.Finding) bool { return found.Level == procedure.Block }) {
		return
	}
	if len(f.Sheets) == 0 {
		k.block(rules.CodeScoreSheet, "sheets", "请录入每个人给每个项目的评分表")
		return
	}
	_, err := f.ranked()
	k.ruled("sheets", err)
}

// selection: the list follows the ranking, and the budget has the money.
func (k *checker) selection() {
	f := k.form
	ranked, err := f.ranked()
	if k.ruled("grants", err); err != nil {
		return
	}
	if len(f.Grants) != len(ranked) {
		k.block("grant.ranking", "grants", "名单须有全部 %d 个合格的项目，不资助的填 0 元", len(ranked))
		return
	}
	sum, reserve := int64(0), false
	for i, r := range ranked {
		g := f.Grants[i]
		switch why := strings.TrimSpace(g.Why); {
		case g.Name != r.Bidder || g.Points != r.TotalShown:
			k.block("grant.ranking", "grants", "第 %d 名应为%s，%s 分：按得分排列", i+1, r.Bidder, r.TotalShown)
			return
		case g.Fen < 0 || g.Fen > r.Fen:
			k.block("grant.sum", "grants", "%s申请 %s 元，资助不能超过申请", g.Name, rules.Yuan(r.Fen))
			return
		case g.Fen > 0 && !r.Reaches(k.figure("pass_score")):
			k.block("grant.score", "grants", "%s得 %s 分，低于 %d 分，不能资助（本平台设定）", g.Name, g.Points, k.figure("pass_score"))
		case g.Fen > 0 && reserve:
			k.block("grant.order", "grants", "%s不能越过前面的项目。前面的不资助，须写明原因", g.Name)
		case g.Fen > 0 && g.Fen < r.Fen && why == "":
			k.block("grant.why", "grants", "%s的资助少于申请的 %s 元，请写明原因", g.Name, rules.Yuan(r.Fen))
		case g.Fen == 0 && why == "" && !r.Reaches(k.figure("pass_score")):
			k.block("grant.why", "grants", "%s得 %s 分，低于 %d 分，不能候补：请写明原因", g.Name, g.Points, k.figure("pass_score"))
		}
		reserve = reserve || g.Fen == 0 && strings.TrimSpace(g.Why) == ""
		sum += g.Fen
	}
	if sum > f.Budget {
		k.block("grant.budget", "grants", "资助合计 %s 元，超过总预算 %s 元", rules.Yuan(sum), rules.Yuan(f.Budget))
	}
}

// proposed are values for what nobody has filled in yet.
func proposed(f Form, stage string, c Context) map[string]any {
	k := checker{Context: c, form: f}
	switch {
	case stage == "" && len(f.Criteria) == 0:
		var lines []purchase.Criterion
		for _, key := range []string{"score_need", "score_plan", "score_team", "score_budget", "score_lasting"} {
			lines = append(lines, purchase.Criterion{Name: c.Pack.Figures[key].Title, Most: c.Pack.Figures[key].Value})
		}
		return map[string]any{"criteria": lines}
	case stage == Notice.Name && f.Last.IsZero():
		return map[string]any{"last": k.closing(c.Today)}
	case stage == Screening.Name: // those of an earlier round stand there already
		return missing(f.Proposals, c.Offered)
	case stage == Review.Name && len(f.Sheets) == 0 && len(f.Judges) > 0:
		_, names := f.judged()
		return map[string]any{"sheets": purchase.BlankSheets(f.experts(), names)}
	case stage == Selection.Name && len(f.Grants) == 0:
		if ranked, err := f.ranked(); err == nil {
			return map[string]any{"grants": f.spread(ranked, k.figure("pass_score"))}
		}
	}
	return nil
}

// missing are the proposals that were handed in and are not registered yet.
func missing(there []Proposal, offered []procedure.OpenedOffer) map[string]any {
	var fresh []Proposal
	for _, o := range offered {
		if !slices.ContainsFunc(there, func(p Proposal) bool { return p.Name == o.Name }) {
			fresh = append(fresh, Proposal{Name: o.Name, Title: o.Project, Price: o.Fen})
		}
	}
	switch {
	case len(fresh) == 0:
		return nil
	case len(there) == 0:
		return map[string]any{"proposals": fresh}
	}
	rows := map[string]any{}
	for i, p := range fresh {
		rows[fmt.Sprintf("proposals.%d", len(there)+i)] = p
	}
	return rows
}
