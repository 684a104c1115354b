package reporting

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/access/partial"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/reports/indicators"
	"gongzhi/server/rest"
)

// This file serves performance indicators (指标). Each district defines its own in a scorecard, which is computed for one
// unit at a time. No route compares units side by side, and none names a person.

// Indicators stores the districts' scorecards and counts their sources in the units that a scope oversees.
type Indicators interface {
	Scorecard(ctx context.Context, district string) (indicators.Scorecard, error)
	SaveScorecard(
		ctx context.Context, district record.Unit, scorecard indicators.Scorecard, changes []record.AuditChange,
	) error
	IndicatorTally(
		ctx context.Context, scope record.Scope, of indicators.Source, q indicators.Question,
	) (indicators.Tally, error)
	IsSourceInUse(ctx context.Context, of indicators.Source, q indicators.Question) (bool, error)
	IndicatorItems(
		ctx context.Context, scope record.Scope, of indicators.Source, q indicators.Question, l indicators.Listing,
	) (record.Page[indicators.Item], error)
}

// IndicatorChoice selects the unit and the period for which indicators are computed.
type IndicatorChoice struct {
	Unit string `query:"unit" maxLength:"32" doc:"the code of a unit, which includes those below it; by default one's district if one oversees it, or else one's own unit"`
	From string `query:"from" maxLength:"7" doc:"the first month, such as 2026-01; without from and to, the period is this year"`
	To   string `query:"to" maxLength:"7" doc:"the last month of the period"`
}

type indicatorItemsInput struct {
	IndicatorChoice
	rest.Paging
	Indicator string `query:"indicator" required:"true" minLength:"1" maxLength:"30" doc:"the title of the indicator"`
	Counts    string `query:"counts" enum:"yes,no" doc:"the choice between the items that count and the others; by default all that were looked at"`
}

// IndicatorsView is a district's scorecard, computed for a unit and a period.
type IndicatorsView struct {
	Unit        string         `json:"unit"`
	Name        string         `json:"name"`
	District    string         `json:"district"`
	Communities int            `json:"communities" doc:"the number of communities in use, at or below the unit"`
	From        string         `json:"from"`
	To          string         `json:"to"`
	Default     bool           `json:"default" doc:"whether weights and targets are product defaults (tag D): the district has not made its own"`
	Oversees    []string       `json:"oversees" doc:"the paths of the units that can be chosen, with all below them"`
	MayChange   bool           `json:"may_change"`
	Sum         indicators.Sum `json:"sum"`
	Systems     []ScoredSystem `json:"systems"`
	partial.View
}

// ScoredSystem is one indicator system (体系) with its scores.
type ScoredSystem struct {
	Title      string            `json:"title"`
	Sum        indicators.Sum    `json:"sum"`
	Indicators []ScoredIndicator `json:"indicators"`
}

// ScoredIndicator is an indicator with its score.
type ScoredIndicator struct {
	indicators.Indicator
	From   string           `json:"from" doc:"the source and the formula in words"`
	Absent bool             `json:"absent,omitempty" doc:"whether the catalogue lacks the indicator's procedure"`
	Unused bool             `json:"unused,omitempty" doc:"whether no unit of the district had used the register or procedure by the end of the period"`
	Score  indicators.Score `json:"score"`
}

// resolveIndicatorQuery returns the requested unit and period, with the district's scorecard. The default unit is
// an overseen district, or else the session's own unit. It refuses a unit that lies in no district or that the session
// does not oversee.
func (s *Service) resolveIndicatorQuery(
	ctx context.Context, in IndicatorChoice,
) (indicators.Question, indicators.Scorecard, error) {
	who := access.From(ctx).Prefer(access.SeesIndicators)
	units := who.Units()
	q := indicators.Question{Unit: in.Unit, Now: s.Clock.Now()}
	if q.Unit == "" {
		q.Unit = who.Active.Unit
		if all := districtsOf(who); len(all) > 0 && oversees(who, units[all[0]]) {
			q.Unit = all[0]
		}
	}

	// A city has no scorecard: each of its districts measures in its own way.
	if q.District = access.DistrictOf(q.Unit, units); q.District == "" || !oversees(who, units[q.Unit]) {
		return q, indicators.Scorecard{}, procedure.Errorf(procedure.NotFound, "unit.not_found",
			"指标按区、街道、社区查看。未找到该单位，或该单位不在您的查看范围内。")
	}
	var err error
	if q.Period, err = indicators.ReadPeriod(in.From, in.To, calendar.DateOf(q.Now)); err != nil {
		return q, indicators.Scorecard{}, err
	}

	scorecard, err := s.Indicators.Scorecard(ctx, q.District)
	return q, scorecard, err
}

// computeIndicators scores every indicator of the district's scorecard for one unit and period.
func (s *Service) computeIndicators(ctx context.Context, in *IndicatorChoice) (*rest.Reply[IndicatorsView], error) {
	units := access.From(ctx).Units()
	q, scorecard, err := s.resolveIndicatorQuery(ctx, *in)
	if err != nil {
		return nil, err
	}

	who := access.From(ctx).Prefer(access.InRole(access.Administers.Roles...))
	v := IndicatorsView{
		Unit:        q.Unit,
		Name:        units[q.Unit].Name,
		District:    q.District,
		Communities: countCommunities(units[q.Unit], units),
		From:        q.Period.First.Start().Format(indicators.MonthLayout),
		To:          q.Period.Last().Start().Format(indicators.MonthLayout),
		Default:     scorecard.Version == 0,
		MayChange: slices.Contains(access.Administers.Roles, who.Active.Role) &&
			access.InArea(units[q.District], who.Area),
	}

	for _, g := range who.Scope {
		if len(g.Kinds) == 0 {
			v.Oversees = append(v.Oversees, g.Paths...)
		}
	}

	communities := v.Communities
	if units[q.Unit].Level == procedure.Community { // a disabled community keeps its own targets
		communities = max(communities, 1)
	}

	for _, system := range scorecard.Systems {
		scored := ScoredSystem{Title: system.Title}
		for _, one := range system.Indicators {
			line, err := s.scoreIndicator(ctx, who.Scope, one, q, communities)
			if err != nil {
				return nil, err
			}
			scored.Sum.Add(one, line.Score)
			v.Sum.Add(one, line.Score)
			scored.Indicators = append(scored.Indicators, line)
		}
		v.Systems = append(v.Systems, scored)
	}

	v.View = partial.DescribeDamage(ctx)
	return rest.Answer(v), nil
}

// scoreIndicator scores one indicator. A source that the district lacks, or has not begun to use, gives no data.
func (s *Service) scoreIndicator(
	ctx context.Context, scope record.Scope, one indicators.Indicator, q indicators.Question, communities int,
) (ScoredIndicator, error) {
	catalog := s.Cases.Catalog()
	line := ScoredIndicator{
		Indicator: one,
		From:      one.Source.Formula(catalog),
		Absent:    isUnpublished(one.Source, catalog),
	}

	var tally indicators.Tally
	if !line.Absent {
		var err error
		if tally, err = s.Indicators.IndicatorTally(ctx, scope, one.Source, q); err != nil {
			return line, err
		}
	}

	if !line.Absent && tally.Whole == 0 {
		isInUse, err := s.Indicators.IsSourceInUse(ctx, one.Source, q)
		if err != nil {
			return line, err
		}
		line.Unused = !isInUse
	}

	line.Score = one.Score(tally, q.Period, communities)
	line.Score.Counted = line.Score.Counted && !line.Absent && !line.Unused
	return line, nil
}

// isUnpublished reports whether an indicator's source is a procedure that catalog lacks. It is false for a source
// that is a register.
func isUnpublished(source indicators.Source, catalog []procedure.Procedure) bool {
	_, known := source.Procedure(catalog)
	return !known && !source.Way.OfRegister()
}

// countCommunities counts the enabled communities at or below top.
func countCommunities(top record.Unit, units map[string]record.Unit) int {
	n := 0
	for _, u := range units {
		if u.Level == procedure.Community && !u.Disabled && access.InArea(u, top.Path) {
			n++
		}
	}
	return n
}

// listIndicatorItems lists the items from which one indicator is computed.
func (s *Service) listIndicatorItems(
	ctx context.Context, in *indicatorItemsInput,
) (*rest.Reply[record.Page[indicators.Item]], error) {
	q, scorecard, err := s.resolveIndicatorQuery(ctx, in.IndicatorChoice)
	if err != nil {
		return nil, err
	}

	one, known := scorecard.Find(in.Indicator)
	if !known {
		return nil, procedure.Errorf(procedure.NotFound, "indicator.not_found",
			"未找到该指标，其名称可能已修改。请刷新页面。")
	}
	if isUnpublished(one.Source, s.Cases.Catalog()) {
		return rest.Answer(record.Page[indicators.Item]{}), nil
	}

	l := indicators.Listing{After: in.After, Limit: in.Limit}
	if in.Counts != "" {
		l.Counts = new(in.Counts == "yes")
	}
	return rest.ReplyOf(s.Indicators.IndicatorItems(ctx, access.From(ctx).Scope, one.Source, q, l))
}
