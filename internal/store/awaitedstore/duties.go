package awaitedstore

import (
	"context"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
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
	var delays []store.CaseDelay
	for i, d := range duties {
		if d.Unreported || d.Optional || d.Day.IsZero() || d.Day.String() >= day {
			continue
		}
		late = append(late, &duties[i])
		delay := record.Delay{Holders: d.Holders, Superior: d.Superior, Except: d.Except}
		delays = append(delays, store.CaseDelay{Delay: delay, Case: d.Case})
	}

	told, err := store.ReadFirstTold(r.db.Read(ctx), delays, day)
	for i := range told {
		late[i].FirstTold = told[i]
	}
	return err
}
