package opsstore

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file stores incidents. An incident is one cause that blocks cases, such as a vacant post or a failing activity.
// Periodic checks ("detectors") find incidents, and operators resolve them.

var _ ops.IncidentStore = (*Store)(nil)

// incidentRow is an incident. Body is its JSON without its cases and without when it was last seen; the other columns
// are what lists filter and sort by.
type incidentRow struct {
	ID       string `gorm:"primaryKey"`
	Kind     string
	Cause    string
	State    string
	Live     bool
	Quiet    bool // the incident was closed while its cause persists
	Version  int64
	Place    int64 // the result of sortKey
	Unit     string
	Assignee string
	Opened   int64
	Seen     int64
	Ended    int64
	Entries  int64  // the length of the history
	Affected string // the result of digestCases
	Search   string
	Body     string
}

func (incidentRow) TableName() string { return "incidents" }

const upsertIncidents = `INSERT INTO incidents (id, kind, cause, state, live, quiet, version, place, unit, assignee, opened, seen, ended,
	entries, affected, search, body) VALUES ?
	ON CONFLICT (id) DO UPDATE SET state = excluded.state, live = excluded.live, quiet = excluded.quiet,
		version = excluded.version, place = excluded.place, unit = excluded.unit, assignee = excluded.assignee,
		opened = excluded.opened, seen = excluded.seen, ended = excluded.ended, entries = excluded.entries,
		affected = excluded.affected, search = excluded.search, body = excluded.body`

func (r incidentRow) values() []any {
	return []any{
		r.ID, r.Kind, r.Cause, r.State, r.Live, r.Quiet, r.Version, r.Place, r.Unit, r.Assignee, r.Opened, r.Seen,
		r.Ended, r.Entries, r.Affected, r.Search, r.Body,
	}
}

type affectedRow struct {
	Incident   string
	CaseNumber string
	Task       string
}

const affectedTable = "incident_cases"

func (affectedRow) TableName() string { return affectedTable }

const insertAffected = `INSERT INTO ` + affectedTable + ` (incident, case_number, task) VALUES ? ON CONFLICT DO NOTHING`

func (r affectedRow) values() []any { return []any{r.Incident, r.CaseNumber, r.Task} }

type entryRow struct {
	Incident string
	N        int64
	At       int64
	ByUser   string
	ByName   string
	What     string
	Text     string
}

func (entryRow) TableName() string { return "incident_log" }

const insertEntries = `INSERT INTO incident_log (incident, n, at, by_user, by_name, what, text) VALUES ?`

func (r entryRow) values() []any {
	return []any{r.Incident, r.N, r.At, r.ByUser, r.ByName, r.What, r.Text}
}

func (r entryRow) entry() (ops.Entry, error) {
	return ops.Entry{
		Incident: r.Incident,
		At:       db.Moment(r.At),
		By:       r.ByUser,
		ByName:   r.ByName,
		What:     r.What,
		Text:     r.Text,
	}, nil
}

// kindSpan exceeds any time in microseconds, so that sortKey orders by kind first and then by age.
const kindSpan = 10_000_000_000_000_000

// sortKey returns an incident's position in lists: by kind first, and then by age.
func sortKey(i ops.Incident) int64 {
	kinds := ops.Kinds()
	rank := slices.Index(kinds, i.Kind) - slices.Index(kinds, ops.Code) // stored places count from this kind
	return int64(rank)*kindSpan + db.Micros(i.Since)
}

// newIncidentRow returns an incident's row. entries is the length of its history, and affected is the
// digestCases of its cases.
func newIncidentRow(i ops.Incident, entries int64, affected string) (incidentRow, error) {
	row := incidentRow{
		ID:       i.ID,
		Kind:     string(i.Kind),
		Cause:    i.Cause,
		State:    string(i.State),
		Live:     i.State != ops.Resolved,
		Quiet:    i.Quiet,
		Version:  i.Version,
		Place:    sortKey(i),
		Unit:     i.Unit,
		Assignee: i.Assignee,
		Opened:   db.Micros(i.Opened),
		Seen:     db.Micros(i.Seen),
		Ended:    db.MicrosOr(i.Ended, db.Never),
		Entries:  entries,
		Affected: affected,
		Search:   projection.SearchText(i.Sentence.Text, i.Cause, i.Responsible, i.Named),
	}

	i.Cases, i.Seen = nil, time.Time{}
	i.Opened = db.Clean(i.Opened)
	i.Since = db.Clean(i.Since)
	i.Missing = db.CleanPtr(i.Missing)
	i.Ended = db.CleanPtr(i.Ended)
	i.Cured = db.CleanPtr(i.Cured)
	var err error
	row.Body, err = db.Encode(i)
	return row, err
}

// incident decodes the row. seen has the time of each detector's last successful run, by kind. If the incident is live
// and its cause was still found, Seen is raised to that time, because a run does not rewrite unchanged rows.
func (r incidentRow) incident(seen map[string]int64) (ops.Incident, error) {
	i, err := db.Decode[ops.Incident](r.Body)
	at := r.Seen
	if r.Live && i.Missing == nil {
		at = max(at, seen[r.Kind])
	}
	i.Seen = db.Moment(at)
	return i, err
}

type runRow struct {
	Kind   string `gorm:"primaryKey"`
	At     int64
	Took   int64
	Found  int64
	Error  string
	LastOK int64 `gorm:"column:last_ok"`
	Stored int64 // engine time, unlike At and LastOK
}

// longestSweep is the time after which a sweep is given up.
const longestSweep = 10 * time.Minute

// hasOvertaken reports whether r began after run, and was stored while that was under way. A run that was stored
// under a wrong date has not overtaken any. now is engine time.
func (r runRow) hasOvertaken(run ops.Run, now time.Time) bool {
	return r.At > db.Micros(run.At) && now.Sub(db.Moment(r.Stored)).Abs() < longestSweep
}

func (runRow) TableName() string { return "detector_runs" }

func (r runRow) run() (ops.Run, error) {
	return ops.Run{
		Kind:   ops.Kind(r.Kind),
		At:     db.Moment(r.At),
		Took:   time.Duration(r.Took) * time.Microsecond,
		Found:  int(r.Found),
		Error:  r.Error,
		LastOK: db.MomentPtr(r.LastOK),
	}, nil
}

// lockKind blocks other changes to the incidents of a kind until the transaction ends, and returns the kind's last run.
func (s *Store) lockKind(tx *gorm.DB, kind ops.Kind) (runRow, error) {
	first := runRow{Kind: string(kind), LastOK: db.Never}
	if err := db.Once(tx, "kind").Create(&first).Error; err != nil {
		return first, fmt.Errorf("note the detector: %w", err)
	}
	return db.One[runRow](db.ForUpdate(tx).Where("kind = ?", string(kind)), "the detector's run",
		gorm.ErrRecordNotFound)
}

// Fold stores one run of a detector, for ops.IncidentStore. Under the kind's lock it calls f with the incidents that
// are live, ended after endedAfter, or were closed while their cause persists (quiet), and saves the changes that f
// returns. It ignores a run that a later one has overtaken. If the last run is dated in the future, so are the
// incidents that it has changed, and they get the time of this run.
func (s *Store) Fold(
	ctx context.Context, kind ops.Kind, endedAfter time.Time, run ops.Run, f func(known []ops.Incident) []ops.Change,
) error {
	return s.db.Script(ctx, func(script *db.Script) error {
		last, err := s.lockKind(script.TX, kind)
		if err != nil || last.hasOvertaken(run, s.core.EngineTime()) {
			return err
		}

		var rows []incidentRow
		err = script.TX.Where("kind = ? AND ended > ?", string(kind), db.Micros(endedAfter)).
			Or("kind = ? AND quiet = TRUE AND (live OR quiet)", string(kind)).Find(&rows).Error
		if err != nil {
			return fmt.Errorf("read the incidents: %w", err)
		}

		seen := map[string]int64{last.Kind: lastOK(last)}
		known, err := db.Convert(rows, func(r incidentRow) (ops.Incident, error) { return r.incident(seen) })
		if err != nil {
			return err
		}

		var changes []ops.Change
		if last.At > db.Micros(run.At) {
			changes = redateAndFold(known, run.At, f)
		} else {
			changes = f(known)
		}

		byID := slicex.Index(rows, func(row incidentRow) (string, incidentRow) { return row.ID, row })
		if err := saveChanges(script, byID, changes); err != nil {
			return err
		}

		next := runRow{
			Kind:   string(kind),
			At:     db.Micros(run.At),
			Took:   run.Took.Microseconds(),
			Found:  int64(run.Found),
			Error:  run.Error,
			LastOK: last.LastOK,
			Stored: db.Micros(s.core.EngineTime()),
		}

		isSuccessInFuture := lastOK(last) > next.At
		if run.Error == "" || isSuccessInFuture {
			next.LastOK = next.At
		}
		return script.Add(
			"UPDATE detector_runs SET at = ?, took = ?, found = ?, error = ?, last_ok = ?, stored = ? WHERE kind = ?",
			next.At, next.Took, next.Found, next.Error, next.LastOK, next.Stored, next.Kind)
	})
}

// redateAndFold moves the times of known that lie after now back to now, and then calls f. It returns the changes of
// f, and one for each other incident, so that all new times are stored. An incident whose cause is gone keeps its
// times: as one that has just ended it would be reopened, and nobody is told of that.
func redateAndFold(known []ops.Incident, now time.Time, f func([]ops.Incident) []ops.Change) []ops.Change {
	for n := range known {
		i := &known[n]
		if i.State == ops.Resolved && !i.Quiet {
			continue
		}

		for _, t := range []*time.Time{&i.Opened, &i.Since, &i.Seen, i.Missing, i.Ended, i.Cured} {
			if t != nil && t.After(now) {
				*t = now
			}
		}
	}

	changes := f(known)
	changed := slicex.Index(changes, func(c ops.Change) (string, bool) { return c.Incident.ID, true })
	for _, i := range known {
		if !changed[i.ID] {
			changes = append(changes, ops.Change{Incident: i})
		}
	}
	return changes
}

// saveChanges writes the incidents that differ from their rows in known, with cases and history, and reports new
// history in the feed.
func saveChanges(script *db.Script, known map[string]incidentRow, changes []ops.Change) error {
	var rows []incidentRow
	var cases []affectedRow
	var entries []entryRow
	var moved []string // incidents whose cases have changed
	for _, change := range changes {
		i, old := change.Incident, incidentRow{}
		if change.New {
			i.ID = db.NewID("")
		} else if old = known[i.ID]; old.ID == "" {
			return fmt.Errorf("incident %s is not among those that were read", i.ID)
		}

		affected := old.Affected
		if change.Found {
			affected = digestCases(i.Cases)
		}
		row, err := newIncidentRow(i, old.Entries+int64(len(change.History)), affected)
		if err != nil {
			return err
		}
		isRowUnchanged := row.Body == old.Body && row.Affected == old.Affected && row.Place == old.Place
		if !change.New && isRowUnchanged && len(change.History) == 0 {
			continue
		}

		rows = append(rows, row)
		for n, e := range change.History {
			entries = append(entries, entryRow{
				Incident: i.ID,
				N:        old.Entries + int64(n) + 1,
				At:       db.Micros(e.At),
				ByUser:   e.By,
				ByName:   e.ByName,
				What:     e.What,
				Text:     e.Text,
			})
		}

		if affected == old.Affected {
			continue
		}
		if !change.New {
			moved = append(moved, i.ID)
		}

		for _, a := range i.Cases {
			cases = append(cases, affectedRow{Incident: i.ID, CaseNumber: a.Number, Task: a.Task})
		}
	}

	if len(rows) == 0 {
		return nil
	}
	if err := db.Insert(script, upsertIncidents, rows, incidentRow.values); err != nil {
		return fmt.Errorf("write the incidents: %w", err)
	}

	for part := range slices.Chunk(moved, 500) {
		if err := script.Add("DELETE FROM "+affectedTable+" WHERE incident IN ?", part); err != nil {
			return fmt.Errorf("clear the cases of incidents: %w", err)
		}
	}

	if err := db.Insert(script, insertAffected, cases, affectedRow.values); err != nil {
		return fmt.Errorf("write the cases of incidents: %w", err)
	}
	if err := db.Insert(script, insertEntries, entries, entryRow.values); err != nil {
		return fmt.Errorf("write the history of incidents: %w", err)
	}
	if len(entries) == 0 {
		return nil
	}

	return store.AppendToFeed(script, []procedure.Event{{Type: ops.ChangeType, At: db.Moment(entries[0].At)}})
}

// digestCases returns a hash of an incident's cases, in any order, to detect that they have changed.
func digestCases(cases []ops.Affected) string {
	if len(cases) == 0 {
		return ""
	}
	lines := db.Map(cases, func(a ops.Affected) string { return a.Number + "\n" + a.Task })
	slices.Sort(lines)
	return db.Hash([]byte(strings.Join(lines, "\n") + strconv.Itoa(len(lines))))
}

// ActOnIncident applies and audits a user's action, and returns the changed incident. It returns CodeIncident unless
// area sees that id.
func (s *Store) ActOnIncident(ctx context.Context, area, id string, a ops.Act) (ops.Incident, error) {
	a.At = db.Clean(a.At)
	err := s.db.Script(ctx, func(script *db.Script) error {
		row, err := readIncidentRow(script.TX, area, id)
		if err != nil {
			return err
		}

		last, err := s.lockKind(script.TX, ops.Kind(row.Kind))
		if err != nil {
			return err
		}
		if row, err = readIncidentRow(script.TX, area, id); err != nil { // again, under the lock
			return err
		}

		i, err := row.incident(map[string]int64{last.Kind: lastOK(last)})
		if err != nil {
			return err
		}
		var newest entryRow
		err = script.TX.Where("incident = ?", id).Order("n DESC").Take(&newest).Error
		if err != nil {
			return fmt.Errorf("read the history: %w", err)
		}

		e, err := newest.entry()
		if err != nil {
			return err
		}
		change, err := i.Act(a, e)
		if err != nil {
			return err
		}
		if err := saveChanges(script, map[string]incidentRow{id: row}, []ops.Change{change}); err != nil {
			return err
		}
		if err := script.Run(); err != nil { // first, so that no other lock is awaited while the audit log is locked
			return err
		}

		return store.Audit(script.TX, record.AuditEntry{
			Kind:  record.AuditOperation,
			What:  change.History[0].Text,
			Thing: id,
			Name:  i.Sentence.Text,
		})
	})
	if err != nil {
		return ops.Incident{}, err
	}

	return s.Incident(ctx, area, id)
}

// lastOK returns the time of a detector's last successful run in microseconds, or 0 if there was none.
func lastOK(r runRow) int64 {
	if r.LastOK == db.Never {
		return 0
	}
	return r.LastOK
}

func readIncidentRow(tx *gorm.DB, area, id string) (incidentRow, error) {
	return db.One[incidentRow](incidentsInArea(tx.Where("id = ?", id), area), "the incident",
		db.NotFound(store.CodeIncident, "未找到该卡点，或您无权查看"))
}
