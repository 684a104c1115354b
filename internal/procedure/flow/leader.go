package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
)

// The task of a stage can go to a different manager depending on who filed the case (分工, division of work).
// Who.Leaders picks the manager by the filer's job role (post). Who.Leader picks the office head or superior from the
// filer's appointment. Either way the task goes to a named person, or to the stage's post if nobody is named.

// asksLeaders reports whether the definition names the filer's office head or superior anywhere.
func (d *Definition) asksLeaders() bool {
	return slices.ContainsFunc(d.AllWhos(), func(w LocatedWho) bool { return w.Leader != "" })
}

// PostOf returns w without its Leader: the post that is asked where nobody is named. If staff of several levels file,
// that is the head at the first level; the store replaces it by the head of the filer's unit.
func (d *Definition) PostOf(w Who) Who {
	if w.Leader == "" {
		return w
	}
	level := d.FirstStarter().Level()
	if procedure.Where(w.At) == procedure.AtStreets {
		level = procedure.Street
	}
	w.Role, w.Leader = cmp.Or(w.Role, procedure.HeadAt(level)), ""
	return w
}

// describeLeader returns who is asked for a Who with a Leader, and who stands in.
func (d *Definition) describeLeader(w Who) string {
	post := "单位负责人"
	if w.Role != "" {
		post = d.PostTitle(w.Role)
	}
	inStreet := phrase.If(procedure.Where(w.At) == procedure.AtStreets, "街道内")
	return inStreet + w.Leader.Title() + "〔空缺时为" + post + "〕" + d.describeLeaders(w.Leaders)
}

// keepsLeadersRequests reports whether the other leader of the filer's unit stands in for him at a stage. A community's
// leaders file its business together, so there it holds only for personal requests.
func (d *Definition) keepsLeadersRequests(seat procedure.Seat) bool {
	isPersonal := seat.Leader != "" || slices.ContainsFunc(d.Starts, procedure.Role.IsAllStaff)
	return isPersonal || seat.Role.Level() != procedure.Community
}
