package store

import (
	"context"
	"database/sql"
	"slices"
	"time"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file has the queries behind duties. A duty is work that somebody owes although no workflow task asks for it,
// such as reviewing a draft procedure. Duties are not stored, but derived from other data when they are needed.

// PlanDuties sets the superior of each duty, and who is told first of a late one, by the posts that are held on day. It
// also sets the expected day of those that have no day.
// A duty that cannot be planned gets no day, and is named in the error.
func (r *Reader) PlanDuties(ctx context.Context, duties []awaited.Duty, day string) error {
	if len(duties) == 0 {
		return nil
	}

	posts, err := r.readHeldPosts(ctx, day)
	if err != nil {
		return err
	}

	e := r.newExpectations()
	var failed each.Error
	for i, d := range duties {
		holder := d.Holders[0]
		if !d.Unreported {
			duties[i].Superior = posts.Superior(holder, procedure.Seat{}, holder.Unit)
		}
		if !d.Day.IsZero() || d.Optional {
			continue
		}

		planner, err := e.plannerOf(ctx, holder.Unit)
		if err != nil {
			failed.Add("单位 "+holder.Unit+" 的「"+d.Title+"」", err)
			continue
		}
		duties[i].Day = planner.ExpectedDay(d.Since)
	}

	if err := r.setFirstTold(ctx, duties, day); err != nil {
		return err
	}
	return failed.OrNil()
}

// setFirstTold sets Duty.FirstTold of the duties that are late on day and are reported.
func (r *Reader) setFirstTold(ctx context.Context, duties []awaited.Duty, day string) error {
	var late []*awaited.Duty
	var delays []CaseDelay
	for i, d := range duties {
		if d.Unreported || d.Optional || d.Day.IsZero() || d.Day.String() >= day {
			continue
		}
		late = append(late, &duties[i])
		delay := record.Delay{Holders: d.Holders, Superior: d.Superior, Except: d.Except}
		delays = append(delays, CaseDelay{Delay: delay, Case: d.Case})
	}

	told, err := ReadFirstTold(r.db.Read(ctx), delays, day)
	for i := range told {
		late[i].FirstTold = told[i]
	}
	return err
}

// RecentCases returns the cases of some kinds that are open or have changed since a moment, the one that has changed
// last first. units are those that have filed them; nil means all. Damaged cases are named as bad items.
func (r *Reader) RecentCases(
	ctx context.Context, kinds []procedure.Kind, units []string, since time.Time,
) ([]record.Case, error) {
	if len(kinds) == 0 {
		return nil, nil
	}
	recent := r.casesOfKinds(kinds, db.Where("open = FALSE AND changed_at >= ?", db.Micros(since)))
	q := r.db.JoinByLookup(r.db.Read(ctx), recent, "case_number", projection.CasesTable, "number")
	if units != nil {
		q = q.Where("unit IN ?", units)
	}
	q = q.Select("number AS case_number, body")
	return projection.ListOfCases[record.Case](q.Order("changed_at DESC, number"), "the recent cases")
}

// WaitingPreparations returns the preparations of some units that wait for their signers. nil means all units.
func (r *Reader) WaitingPreparations(ctx context.Context, units []string) ([]record.Preparation, error) {
	q := r.db.Read(ctx).Where("state = 'waiting'").Order("id")
	if units != nil {
		q = q.Where("unit || '' IN ?", units) // the index of units would lead through all that were ever submitted
	}
	list, err := db.List(q, "the waiting preparations", r.vault.decryptPreparation)
	isLost := func(p record.Preparation) bool { return p.State == "" }
	return slices.DeleteFunc(list, isLost), err
}

// ProposedDefinitions returns the drafts that wait for their review. Each was proposed at its proposer's last
// audit entry about it.
func (r *Reader) ProposedDefinitions(ctx context.Context) ([]record.ProposedDefinition, error) {
	scan := func(rows *sql.Rows) (p record.ProposedDefinition, err error) {
		var at int64
		err = rows.Scan(&p.Kind, &p.District, &p.Revision, &p.Proposer, &p.Name, &at)
		p.At = db.Moment(at)
		return p, err
	}
	return db.Gather(r.db.Read(ctx), "the proposed definitions", scan,
		`SELECT d.kind, d.district, d.revision, d.proposer,
		coalesce(deeds.name, d.kind), coalesce(deeds.at, 0) FROM definitions AS d
		LEFT JOIN deeds ON deeds.seq = (SELECT max(own.seq) FROM deeds AS own WHERE own.thing = d.kind AND own.by_user = d.proposer)
		WHERE d.proposer <> '' ORDER BY d.kind`)
}

// UnfinishedMigrations returns the orders to migrate cases that wait for their review, have not been carried out to
// their end, or have left arrears or deferred cases.
func (r *Reader) UnfinishedMigrations(ctx context.Context) ([]record.Migration, error) {
	states := []record.MigrationState{record.MigrationProposed, record.MigrationRunning}
	q := r.db.Read(ctx).Model(&definitionMigrationRow{}).
		Where("? IN ? OR ? IS NOT NULL OR ? IS NOT NULL",
			r.db.BodyMember("state"), states, r.db.BodyMember("arrears"), r.db.BodyMember("retries"))
	return db.Bodies[record.Migration](q.Order("kind"), "the unfinished migrations")
}
