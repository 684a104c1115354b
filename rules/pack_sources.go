package rules

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
)

// This file finds the local document to cite for a rule. A figure is a rule with a number, such as a period, and a
// provision is a rule without one.

// These name the source of a rule that neither national law nor a local document sets.
const (
	// PlatformDefault is the Article of such a rule's Source. It keeps its released value, because callers compare it.
	PlatformDefault = "本平台设定"
	// SystemDefault is how screens and messages cite such a rule.
	SystemDefault = "系统默认"
)

// Citation returns the article as screens and messages cite it.
func (s Source) Citation() string {
	if s.Article == PlatformDefault {
		return SystemDefault
	}
	return s.Article
}

// Sources are the provincial and district rules in force, by the key of a figure or of a provision. A key that is
// absent follows the embedded pack.
type Sources map[string]Source

// Cite returns the local document that sets a figure or a provision, or PlatformDefault if there is none. Screens and
// messages use Citation instead.
func (s Sources) Cite(key string) string {
	if source, ok := s[key]; ok {
		return source.Article
	}
	return PlatformDefault
}

// Citation returns the result of Cite as screens and messages cite it.
func (s Sources) Citation(key string) string {
	return Source{Article: s.Cite(key)}.Citation()
}

// Note returns "（本地依据：…）" with the local documents that set the figures with these keys, or ""
// if there are none.
func (s Sources) Note(keys ...string) string {
	var articles []string
	for _, key := range keys {
		if source, ok := s[key]; ok && !slices.Contains(articles, source.Article) {
			articles = append(articles, source.Article)
		}
	}
	if len(articles) == 0 {
		return ""
	}
	return "（本地依据：" + strings.Join(articles, "；") + "）"
}

// Annotate appends to the text of an *Error the local documents that set the figures with these keys. Other errors are
// returned as they are.
func (s Sources) Annotate(err error, keys ...string) error {
	var own *Error
	if note := s.Note(keys...); note != "" && errors.As(err, &own) {
		text, stop := strings.CutSuffix(own.Text, "。")
		text += note
		if stop {
			text += "。"
		}
		return &Error{Code: own.Code, Text: text}
	}
	return err
}

// WithSources returns a copy of p with the local sources stored with a case.
func (p Pack) WithSources(local Sources) Pack {
	p.Figures, p.Local = maps.Clone(p.Figures), maps.Clone(local)
	for key, source := range local {
		if f, ok := p.Figures[key]; ok {
			f.Source = source
			p.Figures[key] = f
		}
	}
	return p
}

// Text returns the value with its unit, in Chinese: 15 个工作日.
func (f Figure) Text() string { return f.formatValue(f.Value) }

func (f Figure) formatValue(value int64) string {
	switch f.Unit {
	case UnitHour, UnitDay, UnitWorkday, UnitMonth, UnitYear:
		if value == 0 {
			return "不作规定"
		}
		return calendar.Period{N: int(value), Unit: calendar.Unit(f.Unit)}.String()
	case UnitPercent:
		return Thousands(value) + "%"
	case UnitYuan:
		return Thousands(value) + " 元"
	case UnitStated:
		return "以载明的为准"
	case UnitFlag:
		f.Choices = []string{"否", "是"}
	}
	if value >= 0 && value < int64(len(f.Choices)) {
		return f.Choices[value]
	}
	return Thousands(value)
}
