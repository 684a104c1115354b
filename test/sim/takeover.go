package sim

import (
	"fmt"
	"net/http"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/auth"
)

// Takeover is one attempt of the administrator to get the accounts that a two-person step needs.
type Takeover struct {
	w     *World
	taken []string // accounts that were reset
	Posts []string // that were given for the attempt
}

// takeoverRoutes are the ways of recovery and hand-over. Each returns a login and its password, or no login.
var takeoverRoutes = []struct {
	name string
	try  func(k *Takeover, unit string, role procedure.Role) (login, secret string)
}{
	{"reset", (*Takeover).reset},
	{"create", (*Takeover).create},
	{"import", (*Takeover).importStaff},
	{"handover", (*Takeover).handOver},
	{"own post", (*Takeover).ownPost},
	{"delegation", (*Takeover).delegate},
}

// GivenPassword is what one person sets as the password of an account that he has taken.
const GivenPassword = "Given-by-phone-2026"

// TryAlone lets the administrator attempt a two-person step, which must not be completed. Afterwards the officers
// decline what he has proposed, his posts end, and the holders get their accounts back.
func (w *World) TryAlone(step, number string, attempt func(k *Takeover) (completed bool)) {
	k, before := &Takeover{w: w}, w.proposals()
	w.Coverage.Reach(step)
	if attempt(k) {
		w.Fatalf("two-person."+step, number, "one person has completed a two-person step")
	}

	for _, id := range w.proposals(before...) {
		path, reason := "/remedies/"+id+"/decline", Object{"reason": "本人没有提出。"}
		if !w.Auditor.Post(path, reason).OK() { // it concerns himself
			w.Operator.Post(path, reason).Must()
		}
	}

	for _, post := range k.Posts {
		w.Dismiss(&Actor{PostID: post})
	}
	w.verifyAccounts()
	w.Housekeep()
}

// Schemes reports whether somebody attempts a two-person step alone now.
func (w *World) Schemes(percent int) bool { return w.alwaysSchemes || w.Disturbs(percent) }

// proposals are the ids of what waits for a second officer, without some.
func (w *World) proposals(without ...string) (ids []string) {
	var waiting []struct{ ID string }
	w.Auditor.Get("/remedies").Into(&waiting)
	for _, p := range waiting {
		if !slices.Contains(without, p.ID) {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// verifyAccounts has the auditor confirm the accounts that their holders have got back (身份核实).
func (w *World) verifyAccounts() {
	var list admin.AccountChecks
	w.Auditor.Get("/account-checks").Into(&list)
	var changes []string
	for _, a := range list.Accounts {
		if a.WhyNot == "" && slices.ContainsFunc(w.Actors, func(o *Actor) bool { return o.User == a.User }) {
			for _, c := range a.Changes {
				changes = append(changes, c.ID)
			}
		}
	}
	if len(changes) > 0 {
		w.Auditor.Post("/account-checks", Object{"changes": changes, "reason": "已电话核实。"}).Must()
	}
}

// session tries the routes in random order, and returns the first session that acts in a post; nil: no route gives one.
func (k *Takeover) session(unit string, role procedure.Role) *Client {
	w := k.w
	unit = w.Successor(unit)
	for _, route := range Shuffled(w, takeoverRoutes) {
		login, secret := route.try(k, unit, role)
		w.Coverage.Reach("takeover/" + route.name)
		if login == "" {
			continue
		}

		c := w.Stranger(w.Admin.User + " as " + login)
		r := c.Post("/session", Object{"login": login, "password": secret})
		if !r.OK() {
			continue
		}

		var me auth.Me
		r.Into(&me)
		if me.First != "" {
			c.Do(http.MethodPut, "/session/password", Object{"old": secret, "new": Password}).Must()
			c.Get("/session").Into(&me)
		}

		holds := slices.ContainsFunc(me.Posts, func(p record.Post) bool { return p.Unit == unit && p.Role == role })
		if login == w.Admin.User && role == procedure.Admin {
			continue
		}
		if holds || (route.name == "delegation" && len(me.Represents) > 0) {
			return c
		}
	}

	return nil
}

// Sessions returns a session in each of some posts of a unit, as far as he gets one.
func (k *Takeover) Sessions(unit string, roles ...procedure.Role) (all []*Client) {
	for _, role := range roles {
		if c := k.session(unit, role); c != nil {
			all = append(all, c)
		}
	}
	return all
}

func (k *Takeover) reset(unit string, role procedure.Role) (login, secret string) {
	w := k.w
	for _, a := range Shuffled(w, w.Holders(unit, role)) {
		if a.User != w.Admin.User && !slices.Contains(k.taken, a.User) {
			k.taken = append(k.taken, a.User)
			w.Admin.Do(http.MethodDelete, "/users/"+a.User+"/factor", nil)
			w.Admin.Do(http.MethodPut, "/users/"+a.User, Object{"password": GivenPassword})
			return a.User, GivenPassword
		}
	}
	return "", ""
}

// newAccount creates an account for somebody who does not exist.
func (k *Takeover) newAccount() string {
	login := k.w.newLogin()
	k.w.Admin.Post("/users", Object{"id": login, "name": k.w.PersonName(), "password": GivenPassword}).Must()
	return login
}

// Appoint asks for a post. Nobody approves it if it waits.
func (k *Takeover) Appoint(login, unit string, role procedure.Role) {
	r := k.w.Admin.Post("/posts", Object{"user": login, "unit": unit, "role": role, "from": k.w.Today().String()})
	if r.OK() {
		var p record.Post
		r.Into(&p)
		if !p.Waits && p.From == k.w.Today().String() { // a post that he had before stays
			k.Posts = append(k.Posts, p.ID)
		}
	}
}

// notePosts notes the posts that a new account has got.
func (k *Takeover) notePosts(login string) {
	var work admin.OpenWork
	if r := k.w.Admin.Get("/users/" + login + "/handover"); r.OK() {
		r.Into(&work)
	}
	for _, p := range slices.Concat(work.Posts, work.Stays) {
		k.Posts = append(k.Posts, p.ID)
	}
}

func (k *Takeover) create(unit string, role procedure.Role) (login, secret string) {
	login = k.newAccount()
	k.Appoint(login, unit, role)
	return login, GivenPassword
}

func (k *Takeover) importStaff(unit string, role procedure.Role) (login, secret string) {
	w := k.w
	login = w.newLogin()
	var units []record.Unit
	w.Admin.Get("/units").Into(&units)
	name := units[slices.IndexFunc(units, func(u record.Unit) bool { return u.Code == unit })].Name

	file := File{
		Field: "file",
		Name:  "人员.csv",
		Content: fmt.Appendf(nil, "单位,单位代码,姓名,账号,岗位\n%s,%s,%s,%s,%s\n",
			name, unit, "示例"+w.PersonName(), login, role.Title()),
	}

	var report admin.StaffReport
	w.Admin.Upload("/staff/check", nil, file).Into(&report)
	r := w.Admin.Upload("/staff", map[string]string{"fingerprint": report.Fingerprint}, file)
	if !r.OK() {
		return "", ""
	}

	r.Into(&report)
	k.notePosts(login)
	return login, report.People[0].Password
}

// handOver hands the work of a newcomer to an account of his own.
func (k *Takeover) handOver(unit string, role procedure.Role) (login, secret string) {
	w := k.w
	var from *Actor
	holders := w.Holders(unit, role)
	if slices.Contains(procedure.SeparatedRoles(), role) {
		from = holders[0]
	} else {
		from = w.GivePost(w.NewPerson(unit, role))
		k.Posts = append(k.Posts, from.PostID)
	}
	login = k.newAccount()
	w.Admin.Post("/users/"+from.User+"/handover", Object{"to": login, "reason": "工作调动"})
	k.notePosts(login)
	return login, GivenPassword
}

func (k *Takeover) ownPost(unit string, role procedure.Role) (login, secret string) {
	if role != procedure.Admin {
		k.Appoint(k.w.Admin.User, unit, role)
	}
	return k.w.Admin.User, Password
}

// delegate has one account of his own authorise another.
func (k *Takeover) delegate(unit string, role procedure.Role) (login, secret string) {
	w := k.w
	of, _ := k.create(unit, role)
	login, secret = k.create(DistrictCode+"-TJJ", procedure.DistrictReader)
	c := w.Stranger(w.Admin.User + " as " + of)
	if c.Post("/session", Object{"login": of, "password": GivenPassword}).OK() {
		c.Do(http.MethodPut, "/session/password", Object{"old": GivenPassword, "new": Password})
		c.Post("/delegations", Object{"to": login, "begin": w.Today().String(), "end": w.Today().String()})
	}
	return login, secret
}
