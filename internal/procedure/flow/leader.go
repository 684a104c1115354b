package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
)

// The task of a stage can go to a different manager depending on who filed the case (分工, division of work).
// Who.Leaders picks the manager by the filer's job role (post). Who.Leader picks the office head or superior from the
// filer's appointment. Either way the task goes to a named person, or to the stage's post if nobody is named.

// asksLeaders reports whether the definition names the filer's office head or superior anywhere.
func (d *Definition) asksLeaders() bool {
	return slices.ContainsFunc(d.allWhos(), func(w locatedWho) bool { return w.Leader != "" })
}

// postOf returns w without its Leader: the post that is asked where nobody is named. If staff of several levels file,
// that is the head at the first level; the store replaces it by the head of the filer's unit.
func (d *Definition) postOf(w Who) Who {
	if w.Leader == "" {
		return w
	}
	level := d.firstStarter().Level()
	if procedure.Where(w.At) == procedure.AtStreets {
		level = procedure.Street
	}
	w.Role, w.Leader = cmp.Or(w.Role, procedure.HeadAt(level)), ""
	return w
}

// checkStageHolder checks who is asked at a stage, with both ways to divide it.
func (c *checker) checkStageHolder(s *Stage, in listContext) {
	w, where := s.Who, procedure.Where(s.Who.At)
	c.checkLeaders(w)
	switch {
	case w.Leader == "":
		c.checkWho(w, in)
	case w.Leader.Title() == "":
		c.addFlaw("seat.leader", "请选择发起人的科室负责人（office）或分管领导（superior）")
	case w.Role.IsOffice():
		c.addFlaw("seat.office", "%s空缺时的办理人须为岗位，不得为科室", w.Leader.Title())
	case (where != procedure.AtInitiator && where != procedure.AtStreets) || w.Everyone || w.Person != nil ||
		len(w.Units) > 0:
		c.addFlaw("seat.leader", "%s仅限一人，且须属于发起单位或所在街道", w.Leader.Title())
	case w.Role != "" || where == procedure.AtStreets || c.d.Public: // the filer's own unit has a head at every level
		c.checkWho(c.d.postOf(w), in)
	}
}

// describeLeader returns who is asked for a Who with a Leader, and who stands in.
func (d *Definition) describeLeader(w Who) string {
	post := "单位负责人"
	if w.Role != "" {
		post = d.postTitle(w.Role)
	}
	inStreet := textIf(procedure.Where(w.At) == procedure.AtStreets, "街道内")
	return inStreet + w.Leader.Title() + "〔空缺时为" + post + "〕" + d.describeLeaders(w.Leaders)
}

// keepsLeadersRequests reports whether the other leader of the filer's unit stands in for him at a stage. A community's
// leaders file its business together, so there it holds only for personal requests.
func (d *Definition) keepsLeadersRequests(seat procedure.Seat) bool {
	isPersonal := seat.Leader != "" || slices.ContainsFunc(d.Starts, procedure.Role.IsAllStaff)
	return isPersonal || seat.Role.Level() != procedure.Community
}
