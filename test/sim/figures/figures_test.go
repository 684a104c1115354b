package figures_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/server/reporting"
	"gongzhi/test/sim"
)

// A story plays cases in a staffed district, and calls check whenever the figures are to be recounted.
type story func(w *sim.World, check func(when string))

func listStories() map[string]story {
	return map[string]story{"admissions": playAdmissions, "two streets": playTwoStreets}
}

func TestFiguresEqualARecountOfTheEvents(t *testing.T) {
	reached := map[string]bool{}
	for name, play := range listStories() {
		t.Run(name, func(t *testing.T) {
			sim.InCalmDistrict(t, func(w *sim.World) {
				audit := audit{t: t, w: w, first: w.Today(), reached: reached, readers: listReaders(w)}
				play(w, audit.check)
			})
		})
	}

	if t.Failed() { // a story that broke off has not reached its figures
		return
	}
	for _, field := range listNumericFields() {
		isListed := isAmong(field, notRecounted()) || isAmong(field, alwaysZero())
		assert.True(t, reached[field] || isListed, "%s is above zero in no recount, and no reason is listed", field)
		assert.False(t, reached[field] && isListed, "%s is recounted, so its reason can go", field)
	}
}

func TestThePagesSayWhoseWorkTheyCount(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		const decided = "临河区（含下级）的社区工作准入、年度清单调整"
		convenor := w.Actor(sim.SocialWorkOffice, procedure.JointMeeting)
		var overview reporting.OverviewView
		var own, narrowed, audited reporting.PerformanceView

		convenor.Get("/overview").Must().Into(&overview)
		convenor.Get("/reports/performance").Must().Into(&own)
		convenor.Get("/reports/performance?unit=" + sim.SocialWorkOffice).Must().Into(&narrowed)
		w.Auditor.Get("/reports/performance").Must().Into(&audited)

		assert.Equal(t, decided, overview.Besides)
		assert.Equal(t, "区委社会工作部的待办，以及"+decided+"待办", own.Scope)
		assert.Equal(t, own.Scope, overview.Scope)
		assert.Empty(t, overview.Streets, "a part of the district is not shown as its streets")
		assert.Nil(t, overview.Departments)
		assert.Equal(t, "区委社会工作部的待办", narrowed.Scope)
		assert.False(t, own.ShowsAltered)
		assert.True(t, audited.ShowsAltered)
	})
}

// reader is somebody who reads the figures, with what the handbook says that he sees.
type reader struct {
	*sim.Actor
	w             *sim.World
	seesDistrict  bool
	watches       bool     // has the monitor
	districtKinds []string // the procedures that he sees in the whole district
}

func listReaders(w *sim.World) map[string]reader {
	w.Admin.Post("/post-types", sim.Object{"title": "主要领导", "level": procedure.Street, "duties": []string{}}).Must()

	return map[string]reader{
		"the bureau's clerk":      {w: w, Actor: w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk)},
		"the bureau's head":       {w: w, Actor: w.Actor(sim.StatisticsBureau, procedure.DepartmentHead)},
		"a street's head":         {w: w, Actor: w.Actor(w.StreetOf("0101"), procedure.StreetHead)},
		"the other street's head": {w: w, Actor: w.Actor(w.StreetOf("0201"), procedure.StreetHead)},
		"the district's leader": {
			w:            w,
			Actor:        w.Actor(sim.GovernmentOffice, procedure.GovernmentOffice),
			seesDistrict: true,
		},
		"a reviewing bureau":  {w: w, Actor: w.Actor(sim.FinanceBureau, procedure.AdmissionMember)},
		"a director":          {w: w, Actor: w.Actor("0101", procedure.CommunityDirector)},
		"the auditor":         {w: w, Actor: w.Auditor, seesDistrict: true, watches: true},
		"the operator":        {w: w, Actor: w.Operator, seesDistrict: true, watches: true},
		"a street's top post": {w: w, Actor: w.Actor(w.StreetOf("0201"), "own.street.主要领导")},
		"the office's clerk": {
			w:            w,
			Actor:        w.Actor(sim.SocialWorkOffice, procedure.AdmissionOffice),
			seesDistrict: true,
		},
		"the convenor": {
			w:             w,
			Actor:         w.Actor(sim.SocialWorkOffice, procedure.JointMeeting),
			districtKinds: []string{"admission", "revision"},
		},
	}
}

// oversees reports whether the work of a unit on a case counts in the reader's board and report.
func (r reader) oversees(c *caseRecord, unit string) bool {
	return r.seesDistrict || slices.Contains(r.districtKinds, c.kind) || isWithin(r.w, unit, r.Unit)
}

func (r reader) sees(c *caseRecord) bool {
	return slices.ContainsFunc(c.units, func(unit string) bool { return r.oversees(c, unit) })
}

func (r reader) holds(h holder) bool {
	return h.User == r.User || (h.User == "" && h.Unit == r.Unit && h.Role == string(r.Role))
}

func isWithin(w *sim.World, unit, top string) bool {
	for _, community := range w.Communities {
		if community.Code == unit && community.Parent == top {
			return true
		}
	}
	return unit == top
}

// audit compares the figures of one district with their recount.
type audit struct {
	t       *testing.T
	w       *sim.World
	first   calendar.Date // of the report's period
	readers map[string]reader
	reached map[string]bool // the fields that were above zero in a recount
}

func (a audit) check(when string) {
	a.w.Observe()
	var records []*caseRecord
	for _, c := range a.w.Cases {
		record, err := readRecord(c)
		require.NoError(a.t, err)
		records = append(records, record)
	}

	for _, who := range slices.Sorted(maps.Keys(a.readers)) {
		count := recount{reader: a.readers[who], cases: records, now: a.w.Now(), first: a.first}
		for _, p := range listPages() {
			want := p.recount(count)
			shown := readPage(count.reader, strings.Replace(p.path, "PERIOD", count.periodQuery(), 1))
			a.compare(when+", "+who, p.name, want, shown.numbers)
			if p.export != nil {
				wantExported, exported := p.export(a.t, count, want, shown)
				a.compare(when+", the export of "+who, p.name, wantExported, exported)
			}
		}
	}
}

// compare expects the same numbers, where a missing one is zero.
func (a audit) compare(when, page string, want, got numbers) {
	all := maps.Clone(want)
	maps.Copy(all, got)
	for _, path := range slices.Sorted(maps.Keys(all)) {
		field := page + ":" + fieldOf(path)
		if want[path] != 0 {
			a.reached[field] = true
		}
		if want[path] != got[path] && !isAmong(field, notRecounted()) {
			a.t.Errorf("%s: %s shows %s = %d, and the events give %d", when, page, path, got[path], want[path])
		}
	}
}
