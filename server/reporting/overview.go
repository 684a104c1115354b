package reporting

import (
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// overviewLines is how many cases the overview names below a number.
const overviewLines = 3

type overviewInput struct {
	Area string `query:"area" maxLength:"32" doc:"the code of a unit; it selects the cases that this unit, or one below it, has filed or ever held; empty: all that the session sees"`
}

// OverviewView counts the open cases of an area. Every number but LateTasks counts cases.
type OverviewView struct {
	Now     time.Time           `json:"now"`
	Name    string              `json:"name" doc:"the name of the area"`
	Besides string              `json:"besides,omitempty" doc:"the procedures that are also counted outside the area, in words"`
	Scope   string              `json:"scope" doc:"a description of whose tasks make a case late, stuck or due soon, in words"`
	Total   OverviewCounts      `json:"total"`
	Late    []caselist.CaseRow  `json:"late" doc:"the first few late cases, the longest overdue first"`
	Causes  []OverviewCause     `json:"causes" doc:"the reasons why cases are stuck; a case can have several causes"`
	Agenda  []record.AgendaLine `json:"agenda" doc:"the first few entries of the agenda"`
	Topics  []OverviewTopic     `json:"topics"`
	Others  []OverviewKind      `json:"others" doc:"the procedures outside the topics that have open cases"`
	Streets []OverviewStreet    `json:"streets" doc:"the streets in the order of the tree; only for an area above streets"`

	Departments *OverviewCounts `json:"departments,omitempty" doc:"the counts of the units that belong to no street, as with held_by=departments; only beside streets"`
	LateTasks   int             `json:"late_tasks" doc:"the number of overdue tasks in the late cases, which the deadline board lists"`
}

// OverviewCounts are the open cases, and those of them with focus=late, stuck and soon and held_by=own.
type OverviewCounts struct {
	Open  int `json:"open"`
	Late  int `json:"late"`
	Stuck int `json:"stuck"`
	Soon  int `json:"soon"`
}

// OverviewCause counts the cases that are stuck for one reason.
type OverviewCause struct {
	Focus record.Focus `json:"focus"`
	Title string       `json:"title"`
	Cases int          `json:"cases"`
}

// OverviewTopic is a group of procedures. It lists those with open cases, or with cases that ended this year.
type OverviewTopic struct {
	Title string         `json:"title"`
	Kinds []OverviewKind `json:"kinds"`
}

// OverviewKind counts the cases of one procedure.
type OverviewKind struct {
	Kind procedure.Kind `json:"kind"`
	Name string         `json:"name"`
	OverviewCounts
	Ended    int               `json:"ended" doc:"the number of cases that ended this year; counted within topics only"`
	Segments []OverviewSegment `json:"segments" doc:"the segments with open cases, in order"`
}

// OverviewSegment counts the open cases in one part of a stage bar.
type OverviewSegment struct {
	Segment string `json:"segment"`
	Cases   int    `json:"cases"`
}

// OverviewStreet counts the cases that concern a street, and those in which its own work is late, stuck or due soon. A
// case can count for several.
type OverviewStreet struct {
	Unit string `json:"unit"`
	Name string `json:"name"`
	OverviewCounts
}

func (c *OverviewCounts) add(n record.CaseCount) {
	c.Open += n.Open
	c.Late += n.Focus[record.FocusLate]
	c.Stuck += n.Focus[record.FocusStuck]
	c.Soon += n.Focus[record.FocusSoon]
}

// getOverview counts the open, late and stuck cases of an area, by procedure and by street.
func (s *Service) getOverview(ctx context.Context, in *overviewInput) (*rest.Reply[OverviewView], error) {
	scope := access.From(ctx).Scope
	units := access.From(ctx).Units()
	covered, err := unitsOfArea(scope, units, in.Area)
	if err != nil {
		return nil, err
	}

	v := OverviewView{Now: s.Clock.Now()}
	f := record.OverviewFilter{Now: v.Now, Area: in.Area, Lines: overviewLines}
	for _, code := range codesInTreeOrder(units, covered) {
		if _, isBelow := covered[units[code].Parent]; isBelow && units[code].Level == procedure.Street {
			f.Parts = append(f.Parts, code)
		}
	}

	v.Name = strings.Join(nameTopUnits(units, covered), "、")
	v.Besides = strings.Join(s.describeOverseenKinds(scope, units, in.Area), "，")
	v.Scope = s.describeScope(scope, units, in.Area)
	f.Ended = slicex.FlatMap(s.Topics, func(t record.Topic) []procedure.Kind { return t.Kinds })
	o, err := s.Reader.Overview(ctx, scope, f)
	if err != nil {
		return nil, err
	}

	if v.Late, err = s.caseList().Rows(ctx, o.Late); err != nil {
		return nil, err
	}
	own := record.CaseFilter{Area: in.Area, HeldBy: record.HeldByOwn, Now: v.Now}
	if err := s.caseList().AddOwnSteps(ctx, v.Late, own); err != nil {
		return nil, err
	}
	v.Late = slicex.Map(v.Late, caselist.CaseRow.WithOwnStep)

	v.Agenda, v.Causes = o.Agenda, causesOf(o)
	v.LateTasks = o.LateTasks
	for _, n := range o.Kinds {
		v.Total.add(n)
	}

	for _, code := range f.Parts {
		street := OverviewStreet{Unit: code, Name: units[code].Name}
		street.add(o.Parts[code])
		if street.Open > 0 || !units[code].Disabled {
			v.Streets = append(v.Streets, street)
		}
	}
	if len(v.Streets) > 0 {
		v.Departments = &OverviewCounts{}
		v.Departments.add(o.Departments)
	}

	v.Topics, v.Others = s.groupByTopic(o)
	return rest.Answer(v), nil
}

// unitsOfArea is coveredUnits, and refuses an area that the scope does not cover.
func unitsOfArea(scope record.Scope, units map[string]record.Unit, area string) (map[string]record.Unit, error) {
	covered := coveredUnits(scope, units, area)
	if _, ok := covered[area]; area != "" && !ok {
		return nil, procedure.Errorf(procedure.NotFound, "overview.area", "未找到该单位，或该单位不在您的查看范围内。")
	}
	return covered, nil
}

// coveredUnits returns the units all of whose cases a scope sees, within an area if one is named.
func coveredUnits(scope record.Scope, units map[string]record.Unit, area string) map[string]record.Unit {
	covered := map[string]record.Unit{}
	for code, u := range units {
		sees := func(g record.Grant) bool {
			return len(g.Kinds) == 0 &&
				(g.Everything ||
					slices.ContainsFunc(g.Paths, func(path string) bool { return strings.HasPrefix(u.Path, path) }))
		}
		if strings.HasPrefix(u.Path, units[area].Path) && slices.ContainsFunc(scope, sees) {
			covered[code] = u
		}
	}
	return covered
}

// causesOf returns the number of stuck cases for each cause that has any.
func causesOf(o record.Overview) (causes []OverviewCause) {
	for _, focus := range record.StuckCauses() {
		cause := OverviewCause{Focus: focus, Title: focus.Title()}
		for _, n := range o.Kinds {
			cause.Cases += n.Focus[focus]
		}
		if cause.Cases > 0 {
			causes = append(causes, cause)
		}
	}
	return causes
}

// groupByTopic returns the case counts of each procedure that has cases, grouped under s.Topics. others lists
// those without a topic.
func (s *Service) groupByTopic(o record.Overview) (topics []OverviewTopic, others []OverviewKind) {
	topics = slicex.Map(s.Topics, func(t record.Topic) OverviewTopic { return OverviewTopic{Title: t.Title} })
	for _, p := range s.Cases.Catalog() {
		k := countKind(p, o)
		if k.Open+k.Stuck+k.Ended == 0 {
			continue
		}
		i := slices.IndexFunc(s.Topics, func(t record.Topic) bool { return slices.Contains(t.Kinds, p.Kind) })
		if i >= 0 {
			topics[i].Kinds = append(topics[i].Kinds, k)
		} else {
			others = append(others, k)
		}
	}
	return topics, others
}

// countKind returns the counts of one procedure's cases, in total and by segment.
func countKind(p procedure.Procedure, o record.Overview) OverviewKind {
	k := OverviewKind{Kind: p.Kind, Name: p.Name, Ended: o.Ended[p.Kind]}
	k.add(o.Kinds[p.Kind])
	for _, n := range o.Segments {
		if n.Kind == p.Kind && n.Segment != "" { // a case that has entered no stage yet is in the total only
			k.Segments = append(k.Segments, OverviewSegment{Segment: n.Segment, Cases: n.Open})
		}
	}

	order := p.Segments()
	slices.SortStableFunc(k.Segments, func(a, b OverviewSegment) int {
		return slices.Index(order, a.Segment) - slices.Index(order, b.Segment)
	})
	return k
}

func (s *Service) caseList() caselist.Service {
	return caselist.Service{Cases: s.Cases, Reader: s.Cases.Reader, Lists: s.Cases.Lists, Clock: s.Cases.Clock}
}
