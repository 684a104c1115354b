package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/calendar"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// This file works out when the term of office of each community's residents' committee ends. It also stores end dates
// that users have entered, and the reminders that were sent.

// termRow holds a term's entered end and last reminder. Its days are civil dates, or empty.
type termRow struct {
	Community string `gorm:"primaryKey"`
	Ends      string
	Entered   string
	ByName    string
	Told      string
}

func (termRow) TableName() string { return "terms" }

func parseOptionalDay(text string) (calendar.Date, error) {
	if text == "" {
		return calendar.Date{}, nil
	}
	return calendar.ParseDate(text)
}

// TermRules returns a district's legal figures for committees' terms, or the zero value if no procedure elects
// whole committees.
func (r *Reader) TermRules(ctx context.Context, district string) (elections.TermRules, error) {
	loadRules := r.hooks[r.fullElectionKind()].TermRules
	if loadRules == nil {
		return elections.TermRules{}, nil
	}
	own, err := r.core.DistrictRules(ctx, district)
	if err != nil {
		return elections.TermRules{}, err
	}
	return loadRules(own)
}

// fullElectionKind returns the procedure that elects committees for a whole term, or "" if there is none.
func (r *Reader) fullElectionKind() procedure.Kind {
	for kind, hooks := range r.hooks {
		if hooks.TermRules != nil {
			return kind
		}
	}
	return ""
}

// Terms returns the current term of the committee of every active community, in tree order. With an error that names
// the communities whose terms cannot be read, it returns the others.
func (r *Reader) Terms(ctx context.Context) ([]elections.Term, error) {
	units, err := r.core.Units(ctx)
	if err != nil {
		return nil, err
	}

	var rows []termRow
	if err := r.db.Read(ctx).Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the terms: %w", err)
	}
	kept := slicex.Index(rows, func(row termRow) (string, termRow) { return row.Community, row })
	rulings, err := r.Rulings(ctx)
	if err != nil {
		return nil, err
	}

	elected, err := r.readTermElections(ctx, rulings)
	if err != nil {
		return nil, err
	}

	for _, u := range units { // a community without a term of its own continues that of one merged into it
		if row, entered := kept[u.Code]; entered && u.MergedInto != "" && kept[u.MergedInto].Ends == "" {
			if _, elects := elected[u.MergedInto]; !elects {
				kept[u.MergedInto] = row
			}
		}
	}

	kind := r.fullElectionKind()
	terms, rules := []elections.Term{}, map[string]elections.TermRules{}
	var unreadable each.Error
	for _, u := range units {
		if u.Level != procedure.Community || u.Disabled {
			continue
		}

		t := elected[u.Code]
		t.Community = u.Code
		t.Name = u.Name
		t.Street = u.Parent
		t.Path = u.Path
		t.Kind = kind
		if err := cmp.Or(kept[u.Code].copyTo(&t), rulings.In(u.Code).CheckReadable()); err != nil {
			unreadable.Add(u.Name+"的任期", err)
			continue
		}

		if _, read := rules[u.District]; !read {
			if rules[u.District], err = r.TermRules(ctx, u.District); err != nil {
				return nil, err
			}
		}

		t.Rules, t.Postponed = rules[u.District], rulings.In(u.Code).Postponed()
		t.ComputeEnd(t.Rules)
		terms = append(terms, t)
	}

	return terms, unreadable.OrNil()
}

func (r termRow) copyTo(t *elections.Term) (err error) {
	if t.Entry.Ends, err = parseOptionalDay(r.Ends); err != nil {
		return err
	}
	if t.Entry.On, err = parseOptionalDay(r.Entered); err != nil {
		return err
	}
	t.Entry.By = r.ByName
	t.Told, err = parseOptionalDay(r.Told)
	return err
}

// readTermElections returns a Term for each community, with only two fields set: Elected, the day of its last completed
// election that no ruling has declared void, and Case, the number of its running election.
func (r *Reader) readTermElections(ctx context.Context, rulings elections.Rulings) (map[string]elections.Term, error) {
	var rows []struct {
		Number, Form string
		Open         bool
		Ballot       string // a ballot with a result; empty: none
	}

	err := r.db.Read(ctx).Table("cases").
		Select("cases.number, cases.open, COALESCE(filings.form, '') AS form, COALESCE(ballots.body, '') AS ballot").
		Joins("LEFT JOIN filings ON filings.case_number = cases.number").
		Joins("LEFT JOIN ballots ON ballots.case_number = cases.number AND ballots.result <> ''").
		Where("cases.kind = ? AND (cases.open OR cases.state = ?)",
			string(r.fullElectionKind()), string(procedure.Completed)).
		Order("cases.number, ballots.n").
		Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the elections: %w", err)
	}

	all := map[string]elections.Term{}
	for _, row := range rows {
		community, err := r.findCommunity(ctx, row.Number, row.Form)
		if err != nil {
			return nil, err
		}

		t := all[community]
		if row.Open {
			t.Case = row.Number
		} else if row.Ballot != "" && !rulings.About(row.Number).Void() {
			b, err := db.Decode[count.Ballot](row.Ballot)
			if err != nil {
				return nil, err
			}
			// Only a first or repeated ballot starts the term. Members who are elected later to open
			// seats share that term.
			if (b.Kind == count.First || b.Kind == count.Again) && b.Day.After(t.Elected) {
				t.Elected = b.Day
			}
		}
		all[community] = t
	}

	return all, nil
}

// findCommunity returns the community of an election. If the filed form is lost or damaged, it notes the case and asks
// the index of forms, and returns "" if that does not tell either.
func (r *Reader) findCommunity(ctx context.Context, number, form string) (string, error) {
	if community := elections.CommunityOf([]byte(form)); community != "" {
		return community, nil
	}
	damage.Note(ctx, damage.Of(number, errNoCommunity))

	named, err := r.listNamedCommunities(ctx, number)
	if len(named) != 1 {
		return "", err
	}
	return named[0], nil
}

var errNoCommunity = errors.New("its form names no community")

// EnterTerms stores manually entered end dates of terms, by community, and audits the changes. A zero date
// clears the entry.
func (w *Writer) EnterTerms(ctx context.Context, entries map[string]elections.TermEntry) error {
	rows := make([]termRow, 0, len(entries))
	for community, e := range entries {
		rows = append(rows, termRow{Community: community, Ends: e.Ends.String(), Entered: e.On.String(), ByName: e.By})
	}
	slices.SortFunc(rows, byCommunity)

	err := w.db.Script(ctx, func(script *db.Script) error {
		auditEntries, err := termAuditEntries(script.TX, rows)
		if err != nil {
			return err
		}
		if err := putTerms(script, rows, "ends", "entered", "by_name"); err != nil {
			return err
		}
		for _, d := range auditEntries {
			if err := core.Audit(script.TX, d); err != nil {
				return err
			}
		}
		return nil
	})

	return db.Wrap(err, "enter the terms")
}

// termAuditEntries returns one audit entry per street for the end dates that rows change, or nil if the
// context has no actor.
func termAuditEntries(tx *gorm.DB, rows []termRow) ([]record.AuditEntry, error) {
	if _, known := record.AuditActorOf(tx.Statement.Context); !known || len(rows) == 0 {
		return nil, nil
	}

	codes := make([]string, len(rows))
	entered := map[string]termRow{}
	for i, row := range rows {
		codes[i], entered[row.Community] = row.Community, row
	}

	var known []termRow
	if err := tx.Where("community IN ?", codes).Find(&known).Error; err != nil {
		return nil, fmt.Errorf("read the terms: %w", err)
	}
	before := slicex.Index(known, func(row termRow) (string, string) { return row.Community, row.Ends })
	var units []struct{ Code, Name, Parent, Path string }

	err := tx.Table("units").
		Select("code, name, parent, path").
		Where("code IN ?", codes).
		Order("path").
		Find(&units).Error
	if err != nil {
		return nil, fmt.Errorf("read the communities: %w", err)
	}

	var auditEntries []record.AuditEntry
	for _, u := range units {
		if n := len(auditEntries); n == 0 || auditEntries[n-1].Thing != u.Parent {
			auditEntries = append(auditEntries, record.AuditEntry{
				Kind:  record.AuditTerm,
				What:  "填写届满日期",
				Thing: u.Parent,
				Area:  strings.TrimSuffix(u.Path, u.Code+"/"),
			})
		}
		d := &auditEntries[len(auditEntries)-1]
		if after := entered[u.Code].Ends; after != before[u.Code] {
			d.Changes = append(d.Changes, record.AuditChange{Name: u.Name, Before: before[u.Code], After: after})
		}
	}

	return slices.DeleteFunc(auditEntries, func(d record.AuditEntry) bool { return len(d.Changes) == 0 }), nil
}

// RemindTerms queues the messages about ending terms and marks their communities as reminded today, in one transaction.
func (w *Writer) RemindTerms(ctx context.Context, today calendar.Date, list []notify.Message) error {
	var rows []termRow
	for _, m := range list {
		for _, e := range m.Ending {
			rows = append(rows, termRow{Community: e.Community, Told: today.String()})
		}
	}
	slices.SortFunc(rows, byCommunity)
	return w.db.Script(ctx, func(script *db.Script) error {
		if err := putTerms(script, rows, "told"); err != nil {
			return fmt.Errorf("keep who was reminded: %w", err)
		}
		return core.Enqueue(script, list)
	})
}

// putTerms upserts rows, changing only the named columns of existing ones.
func putTerms(script *db.Script, rows []termRow, columns ...string) error {
	if len(rows) == 0 {
		return nil
	}
	return script.TX.Clauses(clause.OnConflict{
		Columns:   []clause.Column{{Name: "community"}},
		DoUpdates: clause.AssignmentColumns(columns),
	}).
		CreateInBatches(rows, 500).Error
}

// byCommunity orders rows for locking, so that two transactions that write the same rows do not deadlock.
func byCommunity(a, b termRow) int { return strings.Compare(a.Community, b.Community) }
