package committee

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// This file loads and checks what every case needs that changes a committee between two regular elections: a recall
// (removal by vote), a departure (such as a resignation) or a by-election.

// Reads is the read access needed to validate a case between two elections.
type Reads interface {
	procedure.Calendars
	procedure.Seats
	procedure.Units
	procedure.Merges
	procedure.Cases
	elections.Electorates
}

// Context is what the form of a recall, a departure or a by-election is validated against.
type Context struct {
	Today     calendar.Date
	Figures   map[string]int64
	Sources   rules.Sources
	Committee Committee
	Rolls     Rolls
}

// LoadContext loads a form's Context. It declares a claims.Claim, which orders concurrent requests about the
// committee. Committee and Rolls are empty if community is "".
func LoadContext(
	ctx context.Context, r Reads, community string, who procedure.Filer, now time.Time,
) (c Context, err error) {
	pack, err := who.Load(election.PackID)
	c.Today = calendar.DateOf(now)
	c.Figures = pack.Values()
	c.Sources = pack.Local
	if err != nil || community == "" {
		return c, err
	}
	if c.Committee, err = Load(ctx, r, community); err != nil {
		return c, err
	}
	c.Rolls, err = RollsOf(ctx, r, r, community)
	return c, err
}

// CheckFiler adds a blocking finding to check unless a community is chosen and the filer's unit is that
// community or its street.
func (c Context) CheckFiler(
	ctx context.Context, r Reads, check *hook.Check, community string, who procedure.Filer,
) error {
	found := procedure.Findings(check.Findings)
	defer func() { check.Findings = found }()
	if community == "" {
		found.Block("form.required", "community", "请选择社区")
		return nil
	}
	if community == who.Actor.Unit {
		return nil
	}
	above, err := listStreetOfficeHolders(ctx, r, community, who.District, c.Today)
	if err == nil && !slices.ContainsFunc(above, func(h procedure.Holder) bool { return h.Unit == who.Actor.Unit }) {
		found.Block("election.community", "community", "该社区不在本单位管理范围内，请由该社区或其所在街道办理")
	}
	return err
}

func listStreetOfficeHolders(
	ctx context.Context, r Reads, community, district string, on calendar.Date,
) ([]procedure.Holder, error) {
	return r.Holders(ctx, procedure.HolderQuery{
		District:    district,
		Communities: []string{community},
		Day:         on.String(),
		Seat:        procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets},
	})
}

// Hosts is who signs the notices of a case, and the figures with which it is filed.
type Hosts struct {
	Community string // the community's name
	Office    string // the name of the street's office
	Figures   map[string]int64
}

// HostsOf returns the names of a community and of its street's office, which sign notices, and the figures of the
// filer's rule pack.
func HostsOf(ctx context.Context, r Reads, community string, who procedure.Filer, now time.Time) (h Hosts, err error) {
	names, err := r.UnitNames(ctx, community)
	if err != nil {
		return h, err
	}

	h.Community, h.Office = names[0], "街道办事处"
	above, err := listStreetOfficeHolders(ctx, r, community, who.District, calendar.DateOf(now))
	if err != nil {
		return h, err
	}

	if len(above) > 0 {
		h.Office = above[0].UnitName + "办事处"
	}
	pack, err := who.Load(election.PackID)
	h.Figures = pack.Values()
	return h, err
}
