package querystore

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
)

// This file finds the segment of the stage bar that a case is in. The stored segment is the last one that an event has
// named, and most waits name none. So a case that only waits is placed by its procedure's graph, as on its own page.

// segmentExpr is the SQL for the segment of a case of one of the kinds, or of any kind if none is given.
func (r *Reader) segmentExpr(kinds ...procedure.Kind) clause.Expr {
	var branches []db.Condition
	add := func(p procedure.Procedure, isOfProcedure db.Condition) {
		if len(kinds) > 0 && !slices.Contains(kinds, p.Kind) {
			return
		}
		if segment, hasWaits := waitSegmentExpr(p.Graph); hasWaits {
			branches = append(branches, db.Where("WHEN ? THEN ?", asExpr(isOfProcedure), segment))
		}
	}

	for _, p := range r.core.BuiltInProcedures() {
		add(p, db.Where("cases.kind = ?", string(p.Kind)))
	}
	catalog, versions := r.core.Catalog(), r.core.PublishedVersions()
	for _, newest := range catalog {
		for i, v := range versions[newest.Kind] {
			add(v.Procedure, db.Where("cases.kind = ? AND CAST(? AS TEXT) = ?",
				string(newest.Kind), r.db.BodyMember("version"), strconv.Itoa(i+1)))
		}
	}

	stored := r.db.BodyMember("segment")
	if len(branches) == 0 {
		return stored
	}
	return gorm.Expr("coalesce(CASE WHEN cases.open = FALSE THEN NULL ? END, ?)",
		asExpr(db.JoinSQL(" ", branches)), stored)
}

// segmentOfOpenCases is segmentExpr for all kinds. It leaves out the graphs of those in which no case waits, because
// PostgreSQL takes longer to plan all graphs than to count a district's cases.
func (r *Reader) segmentOfOpenCases(tx *gorm.DB) (clause.Expr, error) {
	var waiting []procedure.Kind
	err := db.Fresh(tx).Raw("SELECT DISTINCT filed.kind" + waitsOfCases + "waits.open = TRUE").Scan(&waiting).Error
	if len(waiting) == 0 {
		return r.db.BodyMember("segment"), err
	}
	return r.segmentExpr(waiting...), err
}

func asExpr(c db.Condition) clause.Expr { return gorm.Expr(c.SQL(), c.Args()...) }

// waitSegmentExpr is the SQL for the segment that g gives to the newest open wait of a case. It is NULL while the case
// has a task that it must wait for. hasWaits is false if g places no wait.
func waitSegmentExpr(g *procedure.Graph) (_ clause.Expr, hasWaits bool) {
	if g == nil {
		return clause.Expr{}, false
	}

	var patterns, awaitedStages []string
	for _, step := range g.Steps {
		patterns = append(patterns, step.Waits...)
		if !step.Optional && !step.Offered {
			awaitedStages = append(awaitedStages, step.Stages...)
		}
	}
	if len(patterns) == 0 {
		return clause.Expr{}, false
	}

	// Of the patterns that match, the longest counts, as in Graph.StepsOfWait.
	slices.SortStableFunc(patterns, func(a, b string) int {
		return cmp.Compare(len(strings.TrimSuffix(b, "*")), len(strings.TrimSuffix(a, "*")))
	})
	branches := db.Map(patterns, func(pattern string) db.Condition {
		segment := segmentOfWait(g, strings.TrimSuffix(pattern, "*"))
		return db.Where("WHEN ? THEN CAST(? AS TEXT)", asExpr(mentionsWait(pattern)), segment)
	})

	openTasks := db.Where("tasks WHERE tasks.case_number = cases.number AND tasks.open = TRUE")
	isAwaited := db.Either(db.Map(awaitedStages, projection.MentionsStage))
	hasTask := db.Exists(db.JoinSQL(" AND ", []db.Condition{openTasks, isAwaited}))
	return gorm.Expr(`(SELECT placed.segment FROM (
			SELECT waits.seq, CASE ? END AS segment FROM waits
			WHERE waits.case_number = cases.number AND waits.open <> FALSE
		) AS placed WHERE placed.segment <> '' AND NOT ? ORDER BY placed.seq DESC LIMIT 1)`,
		asExpr(db.JoinSQL(" ", branches)), asExpr(hasTask)), true
}

// mentionsWait matches the waits whose code fits a pattern of GraphStep.Waits. Like MentionsStage, it reads the body as
// text, so that a damaged row does not fail the query.
func mentionsWait(pattern string) db.Condition {
	return db.Where("waits.body LIKE ?", jsonlike.WaitWithCode(pattern))
}

// segmentOfWait returns the segment of the wait with a code. It is empty if the wait is optional, or has steps in
// several segments, as the waits for linked cases may, whose events name their segment.
func segmentOfWait(g *procedure.Graph, code string) string {
	steps := g.StepsOfWait(code)
	isElsewhere := func(s *procedure.GraphStep) bool { return s.Optional || s.Phase != steps[0].Phase }
	if len(steps) == 0 || slices.ContainsFunc(steps, isElsewhere) {
		return ""
	}
	return steps[0].Phase
}

// placeOpenCases gives the open cases of a list the segments under which they are counted.
func (r *Reader) placeOpenCases(ctx context.Context, list []record.Case) error {
	var numbers []string
	var kinds []procedure.Kind
	for _, c := range list {
		if c.ClosedAt == nil {
			numbers = append(numbers, c.Number)
			kinds = append(kinds, c.Kind)
		}
	}
	if len(numbers) == 0 {
		return nil
	}

	var rows []struct{ Number, Segment string }
	result := r.db.Read(ctx).Table(projection.CasesTable).
		Select("number, ? AS segment", r.segmentExpr(kinds...)).
		Where("number IN ?", numbers).
		Scan(&rows)

	segments := map[string]string{}
	for _, row := range rows {
		segments[row.Number] = row.Segment
	}
	for i, c := range list {
		list[i].Segment = cmp.Or(segments[c.Number], c.Segment)
	}
	return db.ErrorOf(result, "read the segments of cases")
}
