package workflowtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file is the fake staff directory of the tests. It has the units and posts of an invented district.

var UnitNames = map[string]string{
	"XW-ZZB": "区委组织部", "XW-SGB": "区委社会工作部", "XW-MZJ": "区民政局", "XW-CZJ": "区财政局", "XW-SFJ": "区司法局", "XW-JW": "区纪委监委",
	"XW-TJJ": "区统计局", "XW-ZFB": "区政府办", "XW-LXH": "准入联席会议", "XW-DC": "区督查室", "XW-CY": "区城运中心", "XW-01": "梧桐里街道",
	"XW-02": "望潮街道", "0101": "槐荫社区", "0102": "石榴巷社区", "0103": "听雨社区", "0201": "潮声社区", "0202": "灯塔社区",
}

var seats = map[procedure.Role][]string{
	procedure.AdmissionOffice:  {"XW-SGB"},
	procedure.AdmissionMember:  {"XW-ZZB", "XW-SGB", "XW-MZJ", "XW-CZJ", "XW-SFJ", "XW-JW"},
	procedure.JointMeeting:     {"XW-LXH"},
	procedure.GovernmentOffice: {"XW-ZFB"},
	procedure.Supervision:      {"XW-DC"},
	procedure.StreetOffice:     {"XW-01", "XW-02"},
	procedure.DepartmentClerk:  {"XW-TJJ"},
	procedure.DepartmentHead:   {"XW-TJJ"},
	procedure.PurchaseOffice:   {"XW-CZJ"},
	procedure.Hotline:          {"XW-CY"},
	procedure.Organisation:     {"XW-ZZB"},
}

var Streets = []string{"XW-01", "XW-02"}

var Communities = []string{"0101", "0102", "0103", "0201", "0202"}

var Members = seats[procedure.AdmissionMember]

// Holder returns a post of the sample district.
func Holder(role procedure.Role, unit string) procedure.Holder {
	return procedure.Holder{Unit: unit, UnitName: UnitNames[unit], Role: role, RoleName: role.Title()}
}

func (c *Harness) Holders(_ context.Context, q record.HolderQuery) ([]procedure.Holder, error) {
	units := seats[q.Seat.Role]
	switch q.Seat.Where {
	case procedure.AtInitiator, procedure.AtFiler:
		units = []string{q.InitiatorUnit}
	case procedure.AtStreets:
		if c.Street != "" {
			units = []string{c.Street}
		}
	case procedure.AtCommunities:
		units = slices.DeleteFunc(slices.Clone(q.Communities), func(u string) bool { return u == c.Merged })
	case procedure.AtTarget:
		units = []string{q.Target}
	case procedure.AtNamed:
		units = q.Seat.Units.Codes()
	}

	var out []procedure.Holder
	for _, u := range units {
		out = append(out, Holder(q.Seat.Role, u))
	}
	return out, nil
}

func (c *Harness) Manned(_ context.Context, h procedure.Holder, _ string) (bool, error) {
	return !c.Vacant[h.Unit] && !c.Vacant[h.Unit+"/"+string(h.Role)], nil
}

func (c *Harness) IsInTerm(context.Context, procedure.Holder, string) (bool, error) { return true, nil }

func (c *Harness) Calendar(context.Context, string) (*calendar.Calendar, error) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	if c.FailingCalendars > 0 {
		c.FailingCalendars--
		return nil, errors.New("database is down")
	}
	return c.Cal, nil
}

func (c *Harness) ListOwner(_ context.Context, district string) (string, error) {
	return cmp.Or(c.Joined, district), nil
}

func (c *Harness) AllocateListVersion(_ context.Context, _ string, year int, _ string) (string, string, error) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	c.ListVersion++
	return fmt.Sprintf("%d.%d", year, c.ListVersion), fmt.Sprintf("%d.%d", year, c.ListVersion-1), nil
}

func (c *Harness) List(context.Context, string, string) (record.ListVersion, error) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	var v record.ListVersion
	for _, e := range c.Events {
		if e.Type == procedure.ListPublished {
			p := Payload[procedure.Published](e)
			for _, ch := range p.Changes {
				if ch.Op == "add" {
					v.Items = append(v.Items, ch.Item)
				}
			}
		}
	}
	return v, nil
}

// Connections has no connection with a service account, so only posts are asked.
func (*Harness) Connections(context.Context, string) ([]record.Connection, error) { return nil, nil }

// Call refuses the first attempt at 物业平台, and accepts all others.
func (*Harness) Call(_ context.Context, c procedure.SystemCall, _ time.Time) error {
	if c.Connection == "物业平台" && !c.Persistent {
		return &record.CallFailure{Reason: "对方返回 404，该地址不接收请求"}
	}
	return nil
}
