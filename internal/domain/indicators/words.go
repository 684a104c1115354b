package indicators

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// Text describes what a source counts, in Chinese.
func (s Source) Text(catalog []procedure.Procedure) string {
	p, _ := s.Procedure(catalog)
	name := "「" + cmp.Or(p.Name, s.Name, string(s.Kind)) + "」"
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

// Changes returns the differences between two sheets for the audit log, one per changed indicator.
func Changes(before, after Sheet, catalog []procedure.Procedure) []record.AuditChange {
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
func (s Sheet) describeIndicators(catalog []procedure.Procedure) (map[string]string, []string) {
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
