package sim

import (
	"bytes"
	"context"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// formerHolder is a person who has left a post for one that only reads, with a stranger who has the same new post.
type formerHolder struct{ person, stranger *Actor }

// changePost moves the filer of a case, or the holder of one of its tasks, to another post. He is dismissed or
// hands his work over.
func (c *Case) changePost() {
	w := c.W
	users := []string{c.Case.Initiator}
	for _, t := range c.Tasks {
		users = append(users, t.Holder.User, t.ActorUser)
	}

	people := slices.DeleteFunc(slices.Clone(w.Actors), func(a *Actor) bool {
		return !slices.Contains(users, a.User) || !w.mayMove(a)
	})
	if len(people) > 0 {
		leaver := Pick(w, people)
		if w.Chance(50) {
			w.handOver(leaver)
		} else {
			w.Dismiss(leaver)
		}
		unit, role := DistrictCode+"-ZFB", procedure.DistrictReader
		if w.Chance(50) {
			unit, role = Pick(w, w.Streets).Code, procedure.UnitReader
		}
		w.moveTo(leaver, unit, role)
	}

	for _, f := range w.formerHolders {
		c.checkFormerHolder(f)
	}
}

// mayMove reports whether an actor has one built-in post, which an administrator may end alone, and no
// part in a delegation.
func (w *World) mayMove(a *Actor) bool {
	guarded := append(procedure.SeparatedRoles(), procedure.Supervision, procedure.Hotline)
	delegates := func(d Delegation) bool { return d.Of.User == a.User || d.Deputy.User == a.User }
	alsoHolds := func(o *Actor) bool { return o != a && o.User == a.User }
	return a.Custom == nil &&
		!w.isSchemer(a) &&
		!slices.Contains(guarded, a.Role) &&
		!slices.ContainsFunc(w.Deputies, delegates) &&
		!slices.ContainsFunc(w.Actors, alsoHolds)
}

// handOver gives an actor's post and tasks to a new person (交接工作), and returns him.
func (w *World) handOver(leaver *Actor) *Actor {
	successor := w.NewPerson(leaver.Unit, leaver.Role)
	w.Admin.Post("/users/"+leaver.User+"/handover", Object{"to": successor.User, "reason": "工作调动"}).Must()
	posts, err := w.Program.Store.PostsOf(context.Background(), successor.User, w.Today().String())
	if err != nil || len(posts) == 0 {
		w.Fatalf("handover.no-post", "", "%s has no post after the handover: %v", successor.User, err)
	}
	successor.PostID = posts[0].ID
	w.Actors = append(slices.DeleteFunc(w.Actors, func(a *Actor) bool { return a == leaver }), successor)
	return successor
}

// moveTo gives a person who has left his post one that only reads. He is none of the Actors any more.
func (w *World) moveTo(leaver *Actor, unit string, role procedure.Role) formerHolder {
	f := formerHolder{w.GivePost(w.NewActor(leaver.User, leaver.Name, unit, role)), w.GivePost(w.NewPerson(unit, role))}
	w.formerHolders = append(w.formerHolders, f)
	w.Coverage.Reach(postChanged)
	w.Housekeep()
	return f
}

// checkFormerHolder: a former holder reads no more of a case than a stranger in his new post, and can do nothing on it.
func (c *Case) checkFormerHolder(f formerHolder) {
	path := "/cases/" + c.Number
	named := func(h procedure.Holder) bool {
		return h.User == f.person.User && c.W.Successor(h.Unit) == c.W.Successor(f.person.Unit)
	}
	if other := c.Case; other.IsPersonal() && named(procedure.Holder{Unit: other.Unit, User: other.Initiator}) {
		return // his own request stays his while he works in the unit
	}

	for _, copied := range c.Copies {
		if named(copied.To) {
			return // he still works in the unit in which he got the case by name
		}
	}

	if slices.ContainsFunc(c.Tasks, func(t cases.TaskView) bool { return named(t.Holder) }) {
		return
	}
	for _, a := range c.Filing.Attachments {
		if f.person.Get("/attachments/"+a.ID).Status != f.stranger.Get("/attachments/"+a.ID).Status {
			c.Failf("former.reads", "%s has left his post, and still gets the file %s", f.person.User, a.Name)
		}
	}

	if !bytes.Equal(readEvents(f.person, path), readEvents(f.stranger, path)) ||
		!bytes.Equal(readForm(f.person, path), readForm(f.stranger, path)) {
		c.Failf("former.reads", "%s has left his post, and reads more than others in his new one", f.person.User)
	}
	attempts := []*Response{
		f.person.Post(path+"/slip", Object{}),
		f.person.Post(path+"/actions", Object{"action": procedure.ActWithdraw, "opinion": "不再办理。"}),
	}

	for _, t := range c.OpenTasks() {
		for _, o := range c.Answers(f.person, t.ID) {
			if o.Allowed {
				c.Failf("former.acts", "%s has left his post, and is offered %s", f.person.User, o.Label)
			}
		}
	}

	for _, r := range attempts {
		if r.OK() {
			c.Failf("former.acts", "%s has left his post, and %s is accepted", f.person.User, r.Request)
		}
	}
}

// readEvents returns the record of a case as an actor gets it, or nil if he is refused.
func readEvents(by *Actor, path string) []byte {
	r := by.Get(path + "/events")
	if !r.OK() {
		return nil
	}
	return r.Body
}

// readForm returns the form of a case as an actor gets it, or nil if he is refused.
func readForm(by *Actor, path string) []byte {
	var page cases.CaseDetail
	if r := by.Get(path); r.OK() {
		r.Into(&page)
	}
	return page.Filing.Form
}
