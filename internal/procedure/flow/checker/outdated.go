package checker

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

// A district's copy does not follow its template. This file finds what the template has gained since the copy was made,
// so that the district can be told. A change of wording alone is not reported.

// revision is a change in a template's substance that adds no step. Added steps are found by comparing the editions.
type revision struct {
	// templates are the names of the changed templates.
	templates []string
	// advice says what has changed and what to do.
	advice string
	// isIn reports whether a definition has the change, also if a district has made it in words of its own.
	isIn func(*flow.Definition) bool
}

func revisions() []revision {
	return []revision{
		{
			templates: []string{"allowance", "claim", "expenses", "fund", "relief"},
			advice:    "模板已写明各环节的资金职责，不再按字段名称推测。请在付款环节选定金额和收款人，并标明仅提供意见的环节",
			isIn:      (*flow.Definition).DeclaresMoney,
		},
		{
			templates: []string{"allowance", "claim", "expenses", "fund", "relief"},
			advice:    "开户银行和账号未分别填写，发放表无法直接交银行。请分设收款人、开户银行和银行账号三个字段，并在付款环节的「资金」中选定",
			isIn:      namesBanks,
		},
		{
			templates: []string{"allowance"},
			advice:    "社区报告的新账号须由街道重新录入，否则仍按原账号发放。请参照模板分设新开户银行和新账号字段，并在核实环节的「更新字段」中采用",
			isIn:      func(d *flow.Definition) bool { return len(d.ReportsOf(d.PayeeFields())) > 0 },
		},
		{
			templates: []string{"allowance", "assembly"},
			advice:    "有的环节可以不予批准，却无权查看申请材料。请在材料、身份证号码等字段的「查看范围」中加入这些环节",
			isIn:      showsPapersToDeciders,
		},
		{
			templates: []string{"relief"},
			advice:    "已全额先行救助的办件仍须登记一笔 0 元的发放。请为发放环节添加条件：尚应发放的金额达到 0.01 元",
			isIn: func(d *flow.Definition) bool {
				return !d.HasLine(func(l *flow.Line) bool { return l.Name == "pay" && len(l.When) == 0 })
			},
		},
		{
			templates: []string{"subsistence"},
			advice:    "低保金没有发放环节，因此没有发放表。请参照模板添加开户银行和账号字段，并在按月发放的环节中选定",
			isIn:      func(d *flow.Definition) bool { return d.RecordsPayment() && namesBanks(d) },
		},
		{
			templates: []string{"allowance", "subsistence"},
			advice:    "去世后发放的款项不会列入有疑点的付款。请参照模板在登记去世时填写日期，并在付款环节的「资金」中选为停发日期",
			isIn: func(d *flow.Definition) bool {
				return d.HasLine(func(l *flow.Line) bool {
					return l.Ask != nil && l.Ask.Payment != nil && len(l.Ask.Payment.Until) > 0
				})
			},
		},
		{
			templates: []string{"membership"},
			advice:    "发展党员工作细则（2026年修订）第十六条规定了政审联审。请在政治审查环节的办理说明中写明联审要求",
			isIn:      func(d *flow.Definition) bool { return speaksOf(d, "联审", "联合审查") },
		},
		{
			templates: []string{"membership"},
			advice:    "发展党员工作细则（2026年修订）第十九条要求预审合格后 1 个月内提交支部大会。请添加自预审合格起算的全程时限",
			isIn:      func(d *flow.Definition) bool { return len(d.Clocks) > 0 },
		},
		{
			templates: []string{"membership"},
			advice:    "培养考察期已改为自确定为积极分子的实际日期起算，线下已开始的可以补录。请参照模板添加日期字段并修改等待步骤",
			isIn: func(d *flow.Definition) bool {
				return !d.HasLine(func(l *flow.Line) bool { return l.Name == "first_half" && lastDayField(*l) == "" })
			},
		},
		{
			templates: []string{"subsistence", "relief"},
			advice:    "社会救助法第四十条要求申请人报告刚性支出。请在申请表中增加这项内容",
			isIn:      func(d *flow.Definition) bool { return speaksOf(d, "刚性支出") },
		},
		{
			templates: []string{"subsistence"},
			advice:    "社会救助法第四十八条要求调减或停发前听取保障对象的意见。请在核查和调整环节的办理说明中写明",
			isIn:      func(d *flow.Definition) bool { return speaksOf(d, "听取", "申辩") },
		},
		{
			templates: []string{"subsistence"},
			advice:    "社会救助法第六十二条规定，可通过核对查明的情况不得要求申请人提供。请将户口簿改为选填",
			isIn:      func(d *flow.Definition) bool { return d.Field("hukou") == nil || d.Field("hukou").Optional },
		},
		{
			templates: []string{"relief"},
			advice:    "社会救助法第五十条规定，先行救助的事后补充说明情况。请允许社区以说明代替补办评议手续",
			isIn:      func(d *flow.Definition) bool { return speaksOf(d, "补充说明") },
		},
		{
			templates: []string{"deliberation", "lift"},
			advice:    "已有异议被认定成立时，模板不再允许答复“异议不成立”。请改用模板中处理异议的环节",
			isIn: func(d *flow.Definition) bool {
				return d.Expand().HasAnswer(func(a flow.Answer) bool { return a.Answer == flow.Unfounded })
			},
		},
		{
			templates: []string{"pairing"},
			advice:    "半年检查和协议期已改为自签订日期起算，协议到期后不再计为结对中。请参照模板修改这两处",
			isIn: func(d *flow.Definition) bool {
				return d.HasLine(func(l *flow.Line) bool { return l.Wait != nil && l.Wait.Until != "" })
			},
		},
		{
			templates: []string{"report"},
			advice:    "网格员办理一般报事的期限已由 24 小时改为 2 个工作日，休息日不再计时。请参照模板修改网格员和社区两个环节的期限",
			isIn:      func(d *flow.Definition) bool { return !usuallyCountsHours(d.Stage("grid")) },
		},
	}
}

// Outdated returns advice on each change of substance that d's template has had since d was copied, and that d lacks.
func Outdated(d *flow.Definition) (advice []string) {
	origin, current := library.OriginAndCurrent(d)
	if origin == nil {
		return nil
	}

	isOlder := predates(d, origin)
	for _, l := range current.Lines() {
		if isNoticeable(*l) && (isOlder || !hasStepOf(origin, current, l)) && !hasStepOf(d, current, l) {
			advice = append(advice, describeAddedStep(current, l))
		}
	}
	for _, r := range revisions() {
		if slices.Contains(r.templates, d.Template) && (isOlder || !r.isIn(origin)) && !r.isIn(d) {
			advice = append(advice, r.advice)
		}
	}

	return advice
}

// predates reports whether d was copied before the edition origin existed, because it lacks the meanings or payments
// that origin declares. What d lacks of origin was then not removed by its district.
func predates(d *flow.Definition, origin *flow.Definition) bool {
	return !d.DeclaresMeanings() || (origin.DeclaresMoney() && !d.DeclaresMoney())
}

// isNoticeable reports whether l gives somebody a task, a notice or a letter.
func isNoticeable(l flow.Line) bool { return l.Ask != nil || l.Show != nil || l.Issue != nil }

// hasStepOf reports whether d has the line l of template. A notice or letter that d has added on its own counts
// whatever it is called, but a notice must last as long as the law demands.
func hasStepOf(d *flow.Definition, template *flow.Definition, l *flow.Line) bool {
	names := matchCounterparts(template, d)
	return d.HasLine(func(mine *flow.Line) bool {
		isSameKind := (l.Show != nil && mine.Show != nil) || (l.Issue != nil && mine.Issue != nil)
		standsIn := isSameKind && names[l.Name] == "" && names.templateName(mine.Name) == ""
		return (names[l.Name] == mine.Name || standsIn) && lastsAsLongAs(mine.Show, l.Show)
	})
}

// lastsAsLongAs reports whether n keeps the period of model, if the law fixes one. Either may be nil.
func lastsAsLongAs(n *flow.Notice, model *flow.Notice) bool {
	if model == nil || model.For == nil || !model.For.Fixed {
		return true
	}
	return n != nil && n.For != nil && isNeverShorter(*n.For, *model.For)
}

func describeAddedStep(d *flow.Definition, l *flow.Line) string {
	basis := cmp.Or(cmp.Or(l.Ask, &flow.Stage{}).Basis.Text, cmp.Or(l.Show, &flow.Notice{}).Basis.Text)
	return "模板新增了" + d.DisplayName(l.Name) + phrase.If(basis != "", "（"+basis+"）") + "。请参照模板添加"
}

// speaksOf reports whether a field or the instruction of a stage has one of words.
func speaksOf(d *flow.Definition, words ...string) bool {
	texts := slicex.Map(d.Form, func(f flow.Field) string { return f.Title + "\n" + f.Help })
	for _, l := range d.Lines() {
		if l.Ask != nil {
			texts = append(texts, l.Ask.Title, l.Ask.Does)
		}
	}

	all := strings.Join(texts, "\n")
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(all, word) })
}

// usuallyCountsHours reports whether s, which may be nil, has a period in hours where no condition gives it another.
func usuallyCountsHours(s *flow.Stage) bool {
	return s != nil && slices.ContainsFunc(s.Within, func(p flow.Period) bool {
		return len(p.When) == 0 && p.Unit == calendar.Hour
	})
}
