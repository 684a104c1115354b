package admission

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file validates a department's application to give work to communities. The district has three task lists: the
// communities' own duties, government work that they assist with, and work that must not be given to them (the
// negative list).

// Context is what a form is validated against.
type Context struct {
	Today       calendar.Date
	Calendar    *calendar.Calendar
	Figures     map[string]int64
	Sources     rules.Sources
	Items       []rules.Item // the three lists in force
	NoList      bool         // the district has no lists yet
	Running     []Running    // open applications for the same work, by any department
	Rejected    []Rejected   // the applications with an alike title that the joint meeting has rejected, newest first
	Communities []string     // unit codes of the district's communities
	// Uncovered maps the number of an admitted list item to the form's communities that the item does not bind.
	Uncovered map[string][]string
	// Earlier holds, by number, the cases that Form.Renews and Form.Reapplies name, if the applicant's unit filed them.
	Earlier map[string]Earlier
	// Filed is the filing day of a form that is being supplemented (补正), from which its lead time counts. It is
	// zero for a new form.
	Filed calendar.Date
}

// Earlier is a case that an application refers to.
type Earlier struct {
	State     procedure.CaseState
	Reapplied int    // how often its matter has been applied for again
	Reason    string // the joint meeting's reason for rejecting it
}

// Check returns the findings on an application, including its matches on the task lists. A finding at level Block
// refuses the form.
func Check(f Form, c Context) []procedure.Finding {
	var ch checker
	ch.checkTextFields(f)
	ch.checkDates(f, c)
	ch.checkNeededStart(f, c)
	ch.checkFundsAndWorkload(f)
	ch.checkCommunities(f, c)
	ch.warnOfDemands(f, "要求社区%s属于加重负担，会审时须说明理由")
	ch.checkRenewal(f, c)
	ch.checkReapplication(f, c)
	ch.checkLists(f, c)
	ch.warnOfDuplicates(f, c)
	return ch.Findings
}

type checker struct{ procedure.Findings }

func (ch *checker) checkTextFields(f Form) {
	for _, t := range []struct {
		field, label, text string
		limit              int
		need               bool
	}{
		{field: "title", label: "事项", text: f.Title, limit: maxTitle, need: true},
		{field: "legal", label: "依据", text: f.Legal, limit: maxText, need: true},
		{field: "need", label: "必要性", text: f.Need, limit: maxText, need: true},
		{field: "content", label: "社区工作内容", text: f.Content, limit: maxText, need: true},
		{field: "payer", label: "经费承担", text: f.Payer, limit: maxTitle, need: true},
		{field: "training", label: "培训与物资", text: f.Training, limit: maxText, need: false},
		{field: "systems", label: "台账与系统", text: f.Systems, limit: maxText, need: false},
		{field: "not_negative", label: "不属于负面清单的理由", text: f.NotNegative, limit: maxText, need: false},
		{field: "impact", label: "居民影响", text: f.Impact, limit: maxText, need: false},
		{field: "exit", label: "退出条件", text: f.Exit, limit: maxText, need: true},
		{field: "ordered_by", label: "通知的单位和人员", text: f.OrderedBy, limit: maxTitle, need: false},
		{field: "contact", label: "联系人", text: f.Contact, limit: maxTitle, need: true},
	} {
		ch.checkText(t.field, t.label, t.text, t.limit, t.need)
	}
}

// checkText blocks a text that is too long, or blank although need is true. A text whose limit is maxTitle
// must be one line.
func (ch *checker) checkText(field, label, text string, limit int, need bool) {
	switch n := utf8.RuneCountInString(text); {
	case need && strings.TrimSpace(text) == "":
		ch.Block("form.required", field, "请填写%s", label)
	case limit == maxTitle && strings.ContainsAny(text, "\r\n\u2028\u2029"):
		ch.Block("form.one_line", field, "%s不得换行", label)
	case n > limit:
		ch.Block("form.too_long", field, "%s最多 %d 字，当前 %d 字", label, limit, n)
	}
}

// checkTerm checks that the start and end dates agree with each other and with the kind of term
// (temporary or long-term).
func (ch *checker) checkTerm(f Form) {
	switch {
	case f.Term != Temporary && f.Term != LongTerm:
		ch.Block("form.term", "term", "请选择临时或长期")
	case f.Term == Temporary && f.End.IsZero():
		ch.Block("form.end_missing", "end", "临时事项须有结束日期")
	case f.Term == LongTerm && !f.End.IsZero():
		ch.Block("form.end_of_long_term", "end", "长期事项无需填写结束日期")
	}

	switch {
	case f.Start.IsZero():
		ch.Block("form.start_missing", "start", "请填写开始日期")
	case f.End.IsZero():
	case f.hasStrictDates() && !f.Start.Before(f.End):
		ch.Block("form.end_before_start", "end", "结束日期须在开始日期之后")
	case f.End.Before(f.Start):
		ch.Block("form.end_before_start", "end", "结束日期不得早于开始日期")
	}
}

// blockFarDates blocks a start or end date whose year is probably mistyped, and reports whether it found one.
func (ch *checker) blockFarDates(f Form, today calendar.Date) bool {
	switch lastStart, lastEnd := today.Year+5, today.Year+10; {
	case f.Start.Year > lastStart:
		ch.Block("form.date_far", "start", "开始日期过晚，最迟为 %d 年 12 月 31 日，请核对年份", lastStart)
	case f.Start.Year < today.Year-10, f.Urgent && f.Start.Year < today.Year-1:
		ch.Block("form.date_far", "start", "开始日期过早，请核对年份")
	case f.End.Year > lastEnd:
		ch.Block("form.date_far", "end", "结束日期过晚，最迟为 %d 年 12 月 31 日；无结束日期的请选择长期", lastEnd)
	default:
		return false
	}
	return true
}

// checkDates checks the term and the lead time, and blocks a start that is years away. An urgent application needs an
// order instead of the lead time.
func (ch *checker) checkDates(f Form, c Context) {
	ch.checkTerm(f)
	if f.Start.IsZero() {
		return
	}

	if f.hasStrictDates() {
		ch.checkStrictDates(f, c)
		return
	}
	if ch.blockFarDates(f, c.Today) {
		return
	}

	hasBegun := c.hasBegunBeforeFiling(f)
	if f.Urgent {
		ch.checkOrder(f, c.Today)
		if hasBegun {
			ch.Warn("admission.begun", "start", "该项工作在申请前已于 %s开始", f.Start.Long())
		}
		ch.Warn("admission.urgent", "urgent", "紧急事项先行开展并登记，须在 %d 个工作日内补办手续，逾期失效%s",
			c.Figures[Regularisation], c.Sources.Note(Regularisation))
		return
	}

	if hasBegun {
		ch.Irregular("form.start_past", "start", "该项工作未经准入，已于 %s开始。准入自公布之日起生效，此前社区可以拒绝",
			f.Start.Long())
	} else {
		ch.checkLeadTime(f, c)
	}
	ch.warnOfPassedDays(f, c)
}

// hasBegunBeforeFiling reports whether the work's first day lies before the day on which it was applied for.
func (c Context) hasBegunBeforeFiling(f Form) bool { return f.Start.Before(cmp.Or(c.Filed, c.Today)) }

// warnOfPassedDays warns of a last day that has passed, or of a first day that has passed since the filing.
func (ch *checker) warnOfPassedDays(f Form, c Context) {
	switch {
	case !f.End.IsZero() && f.End.Before(c.Today):
		ch.Warn("admission.ended", "end", "结束日期%s已过，联席会议须重新确定起止日期方可准入", f.End.Long())
	case !c.hasBegunBeforeFiling(f) && f.Start.Before(c.Today):
		ch.Warn("form.start_past", "start", startHasPassed, f.Start.Long())
	}
}

// startHasPassed is the warning of a first day that has passed while the application was under way.
const startHasPassed = "开始日期%s已过：各社区在事项公布并接收任务后开始执行"

// checkOrder blocks an emergency that names neither the document that declares it, nor who has ordered it and when.
func (ch *checker) checkOrder(f Form, today calendar.Date) {
	const code = "form.declaration"
	ch.BlockDistantDay("ordered_on", f.OrderedOn, today)

	hasDocument, hasName := strings.TrimSpace(f.Declaration) != "", strings.TrimSpace(f.OrderedBy) != ""
	switch {
	case f.OrderedOn.After(today):
		ch.Block(code, "ordered_on", "通知日期不得晚于今天")
	case hasDocument:
	case !hasName && f.OrderedOn.IsZero():
		ch.Block(code, "declaration", "请填写宣布突发事件的文号；电话或口头通知的，请填写通知的单位、人员和日期")
	case !hasName:
		ch.Block(code, "ordered_by", "请填写通知的单位和人员")
	case f.OrderedOn.IsZero():
		ch.Block(code, "ordered_on", "请填写通知日期")
	}
}

// checkLeadTime warns of a start within the lead time. Those who review the application see the warning too.
func (ch *checker) checkLeadTime(f Form, c Context) {
	lead := c.Figures[FilingLead]
	usual, provisional := c.earliestStart()
	switch {
	case f.Start.Before(usual):
		ch.Warn("admission.short_lead", "start",
			"申请距开始日期不足 %d 个工作日%s，审批可能晚于开始日期。准入并公布前，社区不开展该项工作",
			lead, c.Sources.Note(FilingLead))
	case provisional:
		ch.Warn("admission.lead_provisional", "start", "已提前 %d 个工作日申请（暂定：所涉年度尚未公布放假安排）", lead)
	default:
		ch.Fine("admission.lead_kept", "start", "已提前 %d 个工作日申请", lead)
	}
}

// checkNeededStart checks the earlier day that the applicant asks for, and points it out to those who
// review the application.
func (ch *checker) checkNeededStart(f Form, c Context) {
	const code, field = "admission.needed_start", "needed_start"
	switch {
	case f.NeededStart.IsZero() || f.Start.IsZero():
	case f.NeededStart.Before(cmp.Or(c.Filed, c.Today)):
		ch.Block(code, field, "期望开始日期 %s已过", f.NeededStart.Long())
	case f.NeededStart.After(f.Start):
		ch.Block(code, field, "「期望开始日期」不得晚于开始日期；无需提前的请留空")
	case f.NeededStart.Before(f.Start):
		ch.Warn(code, field, "申请单位希望提前至 %s开始。如联席会议同意，请选择「附条件准入」并重新确定起止日期",
			f.NeededStart.Long())
	}
}

// earliestStart returns the first day that keeps the lead time, which counts from the filing. provisional: holidays are
// missing.
func (c Context) earliestStart() (day calendar.Date, provisional bool) {
	return c.Calendar.AddWorkdays(cmp.Or(c.Filed, c.Today), int(c.Figures[FilingLead]))
}

// checkFundsAndWorkload blocks funds or person-days per community that are out of range. It warns of zero
// funds, or notes the total.
func (ch *checker) checkFundsAndWorkload(f Form) {
	switch {
	case f.Fen < 0 || f.Fen > maxFen:
		ch.Block("form.money", "fen", "每社区经费须在 0 至 1 亿元之间")
	case f.Fen == 0 && f.Has(AsksToPayNothing):
		ch.Warn("admission.unfunded", "fen", "本事项无经费：按费随事转的要求，社区可拒绝接收")
	case f.Fen == 0:
		ch.Warn("admission.unfunded", "fen", "本事项无经费，不设拨付环节。请核对是否符合费随事转的要求")
	default:
		ch.Fine("admission.money", "fen", "每社区 %s 元，合计 %s 元", rules.Yuan(f.Fen), rules.Yuan(f.Money()))
	}
	f.noteLongTerm(&ch.Findings)
	if f.PersonDays < 1 || f.PersonDays > maxPersonDays {
		ch.Block("form.person_days", "person_days", "请填写每社区工作量（人·天），1 至 %d", maxPersonDays)
	}
}

func (ch *checker) checkCommunities(f Form, c Context) {
	if len(f.Communities) == 0 {
		ch.Block("form.communities", "communities", "请选择涉及的社区")
	}
	ch.blockRepeatedCommunities(f)
	ch.blockUnknownCommunities(f, c.Communities)
}

// blockRepeatedCommunities blocks too many communities, and one that is named twice.
func (ch *checker) blockRepeatedCommunities(f Form) {
	if len(f.Communities) > maxCommunities {
		ch.Block("form.communities_many", "communities", "一次最多选择 %d 个社区", maxCommunities)
		return
	}
	for i, code := range f.Communities {
		if slices.Contains(f.Communities[:i], code) {
			ch.Block("form.community_twice", "communities", "社区 %s 重复", code)
		}
	}
}

// blockUnknownCommunities blocks the communities that are not among known, as far as a form may have so many.
func (ch *checker) blockUnknownCommunities(f Form, known []string) {
	for _, code := range f.Communities[:min(len(f.Communities), maxCommunities)] {
		if !slices.Contains(known, code) {
			ch.Block("form.community_unknown", "communities", "本区未找到社区 %s", code)
		}
	}
}

// burden is one of the demands of a form, with its field and its name.
type burden struct {
	on    bool
	field string
	text  string
}

// listBurdens returns, in a fixed order, the four extra demands on communities that get a warning; on is true
// for those f makes.
func listBurdens(f Form) []burden {
	return []burden{
		{on: f.Demands.Plaque, field: "plaque", text: "挂牌"},
		{on: f.Demands.Body, field: "body", text: "设立机构"},
		{on: f.Demands.Ledger, field: "ledger", text: "另建台账"},
		{on: f.Demands.Appraisal, field: "appraisal", text: "考核排名"},
	}
}

// warnOfDemands warns of each burden that a form asks for. format is the message, with a %s for the burden's name.
func (ch *checker) warnOfDemands(f Form, format string) {
	for _, d := range listBurdens(f) {
		if d.on {
			ch.Warn("admission.demand", "demands."+d.field, format, d.text)
		}
	}
}

// checkRenewal blocks a form that renews a case which is not the unit's own. It warns if that case is neither in
// execution nor completed.
func (ch *checker) checkRenewal(f Form, c Context) {
	if f.Renews == "" {
		return
	}
	switch e, known := c.Earlier[f.Renews]; {
	case !known:
		ch.Block("admission.renews_unknown", "renews", "未找到本单位的办件 %s", f.Renews)
	case e.State != procedure.Executing && e.State != procedure.Completed:
		ch.Warn("admission.renews_state", "renews", "续期的办件 %s 并非正在执行或已办结，请核对编号", f.Renews)
	}
}

// NoList is the message for a district that has no lists yet.
const NoList = "本区暂无清单"

// checkLists blocks work on the district's negative list (but see checkNegativeMention), and warns of other matches or
// of missing lists.
func (ch *checker) checkLists(f Form, c Context) {
	if c.NoList {
		ch.Warn("admission.no_list", "title",
			NoList+"，无法核对该事项是否已列入清单、是否属于负面清单；由准入办审查时判断")
		return
	}

	if ch.refuseNegativeTitle(f, c.Items) {
		return
	}

	hits := rules.Lookup(c.Items, f.Text())
	for _, hit := range hits {
		switch {
		case hit.Near && hit.Item.Kind == rules.Negative:
			ch.Warn("admission.near_negative", "title",
				"与%s相近，请核对：如属同一事项，不得交由社区办理", hit.Item.Citation())
		case hit.Near:
		case hit.Item.Kind == rules.Negative:
			ch.checkNegativeMention(f, hit)
		case len(c.Uncovered[hit.Item.No]) > 0:
			ch.Warn("admission.other_communities", "communities",
				"%s的准入范围仅限原申请的社区。所选社区中有 %d 个不在该范围内，须另行申请准入",
				hit.Item.Citation(), len(c.Uncovered[hit.Item.No]))
		case hit.Item.ValidUntil != nil && (f.End.IsZero() || f.End.String() > *hit.Item.ValidUntil):
			ch.Warn("admission.other_days", "title", "%s%s到期：如属同一事项，此后的工作须申请准入",
				hit.Item.Citation(), procedure.FormatLongDay(*hit.Item.ValidUntil))
		case !f.Start.IsZero() && f.Start.String() < hit.Item.Start:
			ch.Warn("admission.other_days", "title", "%s自 %s起执行：如属同一事项，此前的工作须申请准入",
				hit.Item.Citation(), procedure.FormatLongDay(hit.Item.Start))
		default:
			ch.Warn("admission.on_list", "title", "与%s相近：如属同一事项，无须申请准入",
				hit.Item.Citation())
		}
	}

	if strings.TrimSpace(f.Title) == "" ||
		slices.ContainsFunc(hits, func(h rules.Hit) bool { return !h.Near || h.Item.Kind == rules.Negative }) {
		return
	}

	ch.Findings = append(ch.Findings, procedure.Finding{
		Level:   procedure.Fine,
		Neutral: true,
		Code:    "admission.lists",
		Field:   "title",
		Message: "按文字比对，清单中未找到相同事项。系统无法识别表述不同的事项，以准入办审查为准",
	})
}

// warnOfDuplicates warns of running applications for the same work, so that communities do not do it twice.
func (ch *checker) warnOfDuplicates(f Form, c Context) {
	for _, r := range c.Running {
		if r.Number != f.Renews && r.Number != f.Reapplies && f.IsSameWork(r.Form) {
			ch.Warn("admission.running", "title", "%s已申请相同的工作：%s（%s）。请先核对该办件，避免社区重复承担",
				r.Department, r.Number, r.Stage())
		}
	}
}
