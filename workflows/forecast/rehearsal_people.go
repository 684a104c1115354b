package forecast

import (
	"cmp"
	"fmt"
	"strings"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// A rehearsal is a dry run of a definition. This file picks the units and people who appear in it.

// chooseFiler sets who files the rehearsed case, and in which unit. post is the one that the path needs, or
// "" if any will do.
func (r *rehearsal) chooseFiler(post procedure.Role) {
	d := r.def
	if d.Public {
		post = cmp.Or(post, procedure.Resident)
	}

	switch post = cmp.Or(post, d.Starts[0]); {
	case post == procedure.Resident:
		r.host = r.findHolder(flow.UsualPost(d.ResidentsLevel()))
		r.filer = procedure.ResidentOf(r.host.Unit)
		return
	case post.IsAllStaff():
		r.host = r.findHolder(flow.UsualPost(post.Level()))
		r.host.Role, r.host.RoleName = procedure.Member, ""
	default:
		r.host = r.findHolder(post)
	}

	r.filer = procedure.Actor{
		User: rehearsedFiler,
		Name: joinUnitAndPost(r.host.UnitName, r.host.PostTitle()),
		Unit: r.host.Unit,
		Role: r.host.Role,
	}
	if d.Schedule != nil {
		r.filer.User, r.filer.Name = "", procedure.SystemSchedule.Name
	}
}

// rehearsedFiler is the login of the member of staff who files a rehearsed case.
const rehearsedFiler = "rehearsal"

// findHolder returns the first holder of a role in the district, and within the street of a street's own procedure if
// that has any. It sets r.err if there is none.
func (r *rehearsal) findHolder(role procedure.Role) procedure.Holder {
	holders := r.findHolders(procedure.Seat{Role: role, Where: procedure.AtDistrict}, "")
	if len(holders) == 0 {
		r.err = cmp.Or[error](r.err,
			procedure.Errorf(procedure.Conflict, "rehearsal.vacant", "本区尚未任命%s，无法预演。", role.Title()))
		return procedure.Holder{}
	}

	for _, h := range holders {
		if r.def.Street == nil {
			break
		}
		streets := r.findHolders(procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}, h.Unit)
		if len(streets) > 0 && streets[0].Unit == r.def.Street.Code {
			return h
		}
	}

	return holders[0]
}

// findHolders returns the holders of a seat in a case that was filed in a unit and concerns it.
func (r *rehearsal) findHolders(seat procedure.Seat, unit string) []procedure.Holder {
	request := activities.PlanRequest{
		District:  r.Filing.District,
		Now:       r.now,
		People:    true,
		Seat:      seat,
		Initiator: unit,
	}
	if unit != "" {
		request.Communities = []string{unit}
	}
	p, err := r.Plan(r.request, request)
	r.err = cmp.Or(r.err, err)
	return p.Holders
}

// startChange opens the next stage of the rehearsed path, if that stage is one that is started on demand. early is set
// if the case has just been filed.
func (r *rehearsal) startChange(ctx workflow.Context, early bool) {
	if len(r.left) == 0 || r.over || r.left[0].Early != early {
		return
	}

	name := r.left[0].Line
	stage := r.def.Stage(name)
	if stage == nil || !stage.Anytime {
		return
	}

	by := r.filer
	if seat := r.def.Seat(stage.Who); seat.Where != procedure.AtFiler || !by.IsStaff() {
		for _, h := range r.findHolders(seat, r.host.Unit) {
			by = procedure.Actor{User: "rehearsal change", Name: h.PostTitle(), Unit: h.Unit, Role: h.Role}
		}
	}

	c := procedure.Command{
		ID:     fmt.Sprint("rehearsal ", r.timeline.seq),
		Action: procedure.ActAmend,
		Stage:  name,
		Actor:  by,
	}
	r.err = cmp.Or(r.err, r.sendCommand(ctx, c))
}

// joinUnitAndPost names a post with its unit, and its level only once: 桂花社区主任.
func joinUnitAndPost(unit, post string) string {
	for _, level := range []string{"社区", "街道"} {
		if strings.HasSuffix(unit, level) {
			return unit + strings.TrimPrefix(post, level)
		}
	}
	return unit + post
}
