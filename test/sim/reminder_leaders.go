package sim

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
)

// checkTold checks who gets the clock's report of a delay. It goes to nobody who is late himself, and does not pass
// over the head of a department or a street unless it reaches another leader.
func (a *reminderAudit) checkTold(t *auditedTask, p procedure.Reminded, e procedure.Event) {
	if p.To == nil || !e.Actor.IsSystem() {
		return
	}

	w := a.c.W
	holder := t.holder()
	told := p.Told(e)
	late := *cmp.Or(p.Late, &holder)
	lateUsers := w.usersOf(late)
	isLate := func(user string) bool { return slices.Contains(lateUsers, user) }

	var toldUsers []string
	for _, h := range told {
		toldUsers = append(toldUsers, w.usersOf(h)...)
	}
	if slices.ContainsFunc(toldUsers, isLate) {
		a.c.Failf("reminder.own", "the delay of %s at %s is reported to %+v", late.Post(), t.title, told)
	}

	heads := slices.Concat(
		w.usersOf(late.InRole(procedure.DepartmentHead)),
		w.usersOf(late.InRole(procedure.StreetHead)),
	)
	// The cases of a definition may be restricted, and then keep the superior that their stage names.
	hasHead := !a.c.Procedure.Defined && len(lateUsers) > 0 && len(heads) > 0 && !slices.ContainsFunc(heads, isLate)
	namesLeader := slices.ContainsFunc(told, func(h procedure.Holder) bool { return h.User != "" })
	if hasHead && !namesLeader && !slices.Contains(toldUsers, heads[0]) {
		a.c.Failf("reminder.leader", "the delay of %s at %s passes over his leader, to %+v", late.Post(), t.title, told)
	}
}

// usersOf returns the logins of those who are a holder, without their deputies.
func (w *World) usersOf(h procedure.Holder) (users []string) {
	if h.User != "" {
		return []string{h.User}
	}
	for _, a := range w.Actors {
		if a.Unit == h.Unit && a.carries(h.Role) {
			users = append(users, a.User)
		}
	}
	return users
}
