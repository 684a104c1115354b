package indicators

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Formula says in Chinese how a source is counted. It names everything that the store puts into the part and the whole.
func (s Source) Formula(catalog []procedure.Procedure) string {
	p, _ := s.Procedure(catalog)
	switch s.Way {
	case Cases:
		return s.quoteName(p) + "本期办结的件数，不含未通过、不予受理、撤销、失效和终止的办件"
	case Timely:
		return s.quoteName(p) + "本期按期办理的待办数 ÷（本期结束的有期限待办数 + 超期未办的待办数）；" +
			"事后补录和超期后转出的只计入分母"
	case Answers:
		return s.answersFormula(p)
	case States:
		return "台账「" + s.Register + "」期末" + s.State + "的条数 ÷ 期末的全部条数"
	}
	return "台账「" + s.Register + "」期末" + cmp.Or(s.State, "累计") + "的条数"
}

// answersFormula is the formula of a share of answers. p is the source's procedure, or zero if it is not published.
func (s Source) answersFormula(p procedure.Procedure) string {
	stage, _ := p.Stage(s.Stage)
	title := cmp.Or(stage.Title, "所选环节")
	counted := cmp.Or(joinAnswerLabels(stage, s.Answers, "或"), "所选结果")
	clauses := []string{
		fmt.Sprintf("%s本期%s答复为%s的次数 ÷（本期%[2]s的答复次数 + 已超期而尚无%[2]s答复的件数）", s.quoteName(p), title, counted),
		"每件只计最后一轮答复",
		"答复和超过全程时限的办件，均计入发起和经办的各单位",
	}

	if len(s.Except) > 0 {
		excepted := cmp.Or(joinAnswerLabels(stage, s.Except, "或"), "剔除项")
		clauses = append(clauses, "答复为"+excepted+"的不计")
	}
	if slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return o.Resident != "" }) {
		clauses = append(clauses, "办结后居民要求重办的，不论答复为何，只计入分母")
	}
	return strings.Join(clauses, "；")
}

// quoteName returns the name of the source's procedure p in quotation marks.
func (s Source) quoteName(p procedure.Procedure) string {
	return "「" + cmp.Or(p.Name, s.Name, string(s.Kind)) + "」"
}

// Text names a source in Chinese, for the audit log.
func (s Source) Text(catalog []procedure.Procedure) string {
	p, _ := s.Procedure(catalog)
	name := s.quoteName(p)
	switch s.Way {
	case Cases:
		return name + "办结的件数"
	case Timely:
		return name + "的待办按期办理比例"
	case Answers:
		stage, known := p.Stage(s.Stage)
		if !known {
			return name + "某一环节中某类答复的占比"
		}
		text := name + "在" + stage.Title + "时答复" + joinAnswerLabels(stage, s.Answers, "或") + "的比例"
		if len(s.Except) > 0 {
			text += "，剔除" + joinAnswerLabels(stage, s.Except, "和")
		}
		return text
	case States:
		return "台账「" + s.Register + "」中" + s.State + "的比例"
	}

	if s.State != "" {
		return "台账「" + s.Register + "」中" + s.State + "的条数"
	}
	return "台账「" + s.Register + "」的条数"
}

func joinAnswerLabels(stage procedure.Stage, answers []procedure.Answer, between string) string {
	list := slicex.FilterMap(stage.Options, func(o procedure.Option) (string, bool) {
		return "「" + o.Label + "」", slices.Contains(answers, o.Answer)
	})
	return strings.Join(list, between)
}

// Changes returns the differences between two scorecards for the audit log, one per changed indicator.
func Changes(before, after Scorecard, catalog []procedure.Procedure) []record.AuditChange {
	was, first := before.describeIndicators(catalog)
	is, second := after.describeIndicators(catalog)
	var list []record.AuditChange
	for _, title := range slices.Concat(second, first) {
		if was[title] != is[title] &&
			!slices.ContainsFunc(list, func(c record.AuditChange) bool { return c.Name == title }) {
			list = append(list, record.AuditChange{Name: title, Before: was[title], After: is[title]})
		}
	}
	return list
}

// describeIndicators returns a Chinese description of each indicator by its title, and the titles in order.
func (s Scorecard) describeIndicators(catalog []procedure.Procedure) (map[string]string, []string) {
	lines := map[string]string{}
	var titles []string
	for _, system := range s.Systems {
		for _, one := range system.Indicators {
			lines[one.Title] = fmt.Sprintf("%s，%s，目标%s，%d 分",
				system.Title, one.Source.Text(catalog), one.TargetText(), one.Weight)
			titles = append(titles, one.Title)
		}
	}
	return lines, titles
}

// TargetText formats the target as it was set: 每个社区每年 4 件.
func (i Indicator) TargetText() string {
	each := ""
	if i.Each {
		each = "每个社区"
	}
	switch {
	case i.Source.Way.Share():
		return fmt.Sprintf(" %d%%", i.Target)
	case i.Source.Way == Cases:
		return fmt.Sprintf("%s每年 %d 件", each, i.Target)
	}
	return fmt.Sprintf("%s %d 条", each, i.Target)
}
