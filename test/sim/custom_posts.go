package sim

import (
	"fmt"
	"net/http"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// definePost has the administrator create a custom post (自设岗位).
func (w *World) definePost(title string, duties ...procedure.Role) *record.CustomPost {
	var post record.CustomPost
	w.Admin.Post("/post-types", Object{"title": fmt.Sprintf("%s%d", title, w.Requests), "duties": duties}).Into(&post)
	return &post
}

// appointToCustomPost gives the duty for which a task waits to a new person in a custom post, often in place of those
// in the built-in one. He gets the task, and the post cannot lose the duty while the task is open.
func (c *Case) appointToCustomPost() {
	w := c.W
	tasks := slices.DeleteFunc(c.OpenTasks(), func(t cases.TaskView) bool {
		return t.Holder.User != "" ||
			t.Holder.Unit == DistrictCode ||
			t.Holder.Role.Own() ||
			t.Holder.Role.IsOffice() ||
			slices.Contains(procedure.SeparatedRoles(), t.Holder.Role)
	})
	if len(tasks) == 0 || !w.Quiet() {
		return
	}

	task := Pick(w, tasks)
	h, duties := task.Holder, []procedure.Role{task.Holder.Role}
	if w.Chance(30) {
		duties = append(duties, procedure.UnitReader)
	}

	post, others := w.definePost("专员", duties...), w.Holders(h.Unit, h.Role)
	a := w.NewPerson(h.Unit, h.Role)
	a.Custom = post

	w.Actors = append(w.Actors, w.GivePost(a))
	if w.Chance(50) {
		for _, o := range others {
			w.Dismiss(o)
		}
	}

	w.Observe()
	// it has gone back to a recused post
	if !c.TaskByID(task.ID).Holder.IsSame(h) || c.TaskByID(task.ID).State != record.TaskOpen {
		return
	}

	w.Coverage.Reach(customPostHeld)
	path := "/post-types/" + post.ID
	switch w.Between(1, 3) {
	case 1:
		w.Admin.Do(http.MethodPut, path, Object{
			"title":   "副" + post.Title,
			"duties":  post.Duties,
			"version": post.Version,
		}).Into(post)
	case 2:
		c.checkDutyKept(w.Admin.Do(http.MethodPut, path, Object{
			"title":   post.Title,
			"duties":  duties[1:],
			"version": post.Version,
		}))
	case 3:
		c.checkDutyKept(w.Admin.Do(http.MethodDelete, path, nil))
	}

	if !a.hasOnDesk(task.ID) {
		c.Failf("post.no-task", "%s carries the duty %s, and does not get %s", post.Title, h.Role, task.Title)
	}
}

func (c *Case) checkDutyKept(r *Response) {
	if r.OK() {
		c.W.Fatalf("post.duty-dropped", c.Number, "%s is accepted while the post has an open task", r.Request)
	}
}

// checkPostTitle: the record calls a custom post by the district's own title.
func (c *Case) checkPostTitle(e cases.EventView) {
	posts := slices.DeleteFunc(c.W.Holders(e.Actor.Unit, e.Actor.Role), func(a *Actor) bool {
		return a.User != e.Actor.User
	})
	if len(posts) == 1 && posts[0].Custom != nil && e.Actor.For == "" && e.Post != posts[0].Custom.Title {
		c.Failf("post.title", "%s is %s, and the record says %q", e.Actor.Name, posts[0].Custom.Title, e.Post)
	}
}
