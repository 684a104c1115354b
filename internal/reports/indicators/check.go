package indicators

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file validates a Scorecard, which is the list of performance indicators that a district has defined.

// Error codes.
const (
	CodeScorecard = "indicators.sheet"
	CodeMoved     = "indicators.moved" // somebody else has changed the scorecard meanwhile
)

// MaxIndicators bounds the number of queries needed to compute a scorecard.
const MaxIndicators = 60

func newScorecardError(format string, args ...any) error {
	return procedure.Errorf(procedure.Invalid, CodeScorecard, format, args...)
}

// Normalize validates a scorecard and returns it with texts trimmed, and with the fields that a source does not
// use cleared. Errors have the code CodeSheet. A procedure missing from the catalogue is allowed, because
// it may be published later.
func (s Scorecard) Normalize(catalog []procedure.Procedure) (Scorecard, error) {
	clean := Scorecard{Version: s.Version}
	systems, titles := map[string]bool{}, map[string]bool{}
	for n, system := range s.Systems {
		kept := System{Title: strings.TrimSpace(system.Title)}
		switch {
		case kept.Title == "":
			return s, newScorecardError("第 %d 个指标体系未填写名称。", n+1)
		case systems[kept.Title]:
			return s, newScorecardError("指标体系名称「%s」重复，请修改。", kept.Title)
		}

		systems[kept.Title] = true
		for m, one := range system.Indicators {
			one.Title = strings.TrimSpace(one.Title)
			switch {
			case one.Title == "":
				return s, newScorecardError("「%s」的第 %d 项指标未填写名称。", kept.Title, m+1)
			case titles[one.Title]:
				return s, newScorecardError("指标名称「%s」重复，请修改。", one.Title)
			}
			titles[one.Title] = true
			one.Source = one.Source.withoutUnusedFields(catalog)
			one.Each = one.Each && !one.Source.Way.Share()
			if why := one.validate(catalog); why != "" {
				return s, newScorecardError("「%s」%s。", one.Title, why)
			}
			kept.Indicators = append(kept.Indicators, one)
		}

		clean.Systems = append(clean.Systems, kept)
	}

	if len(titles) > MaxIndicators {
		return s, newScorecardError("指标最多 %d 项，当前为 %d 项。", MaxIndicators, len(titles))
	}
	return clean, nil
}

func (s Source) withoutUnusedFields(catalog []procedure.Procedure) Source {
	if s.Way.OfRegister() {
		return Source{Way: s.Way, Register: strings.TrimSpace(s.Register), State: strings.TrimSpace(s.State)}
	}
	p, _ := s.Procedure(catalog)
	kept := Source{Way: s.Way, Kind: s.Kind, Name: cmp.Or(p.Name, s.Name)}
	if s.Way == Answers {
		kept.Stage, kept.Answers = s.Stage, s.Answers
		kept.Except = append(kept.Except, s.Except...) // none is nil, as when it is read back
	}
	return kept
}

// Procedure returns the source's procedure, if the catalogue has it.
func (s Source) Procedure(catalog []procedure.Procedure) (procedure.Procedure, bool) {
	return slicex.Find(catalog, func(p procedure.Procedure) bool { return p.Kind == s.Kind })
}

// validate returns why the indicator is invalid, as the rest of a Chinese sentence that begins with its title, or "".
func (i Indicator) validate(catalog []procedure.Procedure) string {
	s := i.Source
	switch {
	case s.Way.Share() && i.Target > 100:
		return "的目标为百分比，不得超过 100"
	case s.Way.OfRegister() && s.Register == "":
		return "尚未选择台账"
	case s.Way == States && s.State == "":
		return "尚未选择状态"
	case !s.Way.OfRegister() && s.Kind == "":
		return "尚未选择事项"
	case s.Way == Answers && (s.Stage == "" || len(s.Answers) == 0):
		return "尚未选择环节和计入的答复"
	case slices.ContainsFunc(s.Except, func(a procedure.Answer) bool { return slices.Contains(s.Answers, a) }):
		return "中同一答复不得同时计入和剔除"
	}

	p, known := s.Procedure(catalog)
	if s.Way != Answers || !known {
		return ""
	}

	// An answer that nobody can give would read as a share of nought.
	stage, _ := p.Stage(s.Stage)
	for _, answer := range slices.Concat(s.Answers, s.Except) {
		if !slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return o.Answer == answer }) {
			return "所选的环节或答复在「" + p.Name + "」中已不存在，请重新选择"
		}
	}

	return ""
}
